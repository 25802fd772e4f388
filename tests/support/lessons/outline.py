"""What a lesson says and does, without the lines and styles that an edit may change."""

from protocols.teaching.lessons.spans import plain_text


def words(spans):
    return " ".join(plain_text(spans).split())


def outline(file):
    steps = [step_outline(step) for step in file["lesson"]["steps"]]
    notes = [note.split() for note in file["notes"]]
    return {"title": file["lesson"]["title"], "steps": steps, "notes": notes}


def step_outline(step):
    texts = {part: list(map(words, step[part])) for part in ("text", "hints", "explanation")}
    question = step["question"] and {
        **step["question"],
        "text": words(step["question"]["text"]),
        "options": [
            (words(one["text"]), words(one["reply"]), one["moment"])
            for one in step["question"]["options"]
        ],
    }
    return {**step, **texts, "question": question, "line": None}
