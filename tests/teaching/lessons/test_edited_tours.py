"""Seeded slips and editors' transformations of the tours change nothing without a message."""

import json
import re
from functools import cache
from pathlib import Path

import pytest

from playground.features.rooms.model.lesson_pages import public_page
from playground.features.rooms.model.lesson_shapes import LessonPosition
from playground.features.rooms.model.lessons import StoredLesson
from protocols.teaching.lessons import reader, runs
from protocols.teaching.lessons.errors import BadLesson
from protocols.teaching.lessons.file_text import decode
from protocols.teaching.lessons.reader import read_lesson
from tests.support.lessons.outline import outline
from tests.support.seeds import seeded

FOLDER = Path(__file__).parents[3] / "protocols/teaching/lessons/tours"
TOURS = {path.stem: path.read_text("utf-8") for path in sorted(FOLDER.glob("*.md"))}
SECRET = "SECRET"
# What to look for, and what people and editors make of it. None of them gives another well-formed
# lesson, as deleting the > of a hint would.
EDITS = {
    "<!--": [
        r"\\<!--",
        r"\\<\\!--",
        "&lt;!--",
        "<!—",
        "<!\u2013",
        "<!-",
        "<--",
        "!--",
        "< !--",
        "",
    ],
    "-->": [r"--\\>", r"\\--\\>", "--&gt;", "—>", "→", "->", "-- >", "--", ""],
    r"(?s)<!--(.*?)-->": [
        r"%%\1%%",
        r"\\<!--\1--\\>",
        r"<!—\1—>",
        r"<!-- A --> B\1-->",
        r"{/*\1*/}",
        r"```\n\g<0>",
    ],
    "^## ": [
        "##",
        r"\\## ",
        r"\\#\\# ",
        "### ",
        "# ",
        "    ## ",
        "##\xa0",
        "##\t",
        "\u200b## ",
        "> ## ",
    ],
    r"^## (.*)": [
        r"\1\n---",
        r"## \1 ##",
        r"## **\1**",
        r"## \1 {#id}",
        r"---\nlayout: x\n---\n\n\g<0>",
    ],
    r"(?<=[^>\n])\n+(?=## )": [" "],
    r"\n+(?=## )": ["\n", "\n---\n", "\n\n```\n\n", "\n\n~~~\n"],
    r"^- (?=\[[ x]\])": [
        "-",
        "",
        "* ",
        "+ ",
        "1. ",
        "a) ",
        "• ",
        "\u2013 ",
        r"\\- ",
        "  - ",
        "\t- ",
        "-   ",
        "> - ",
    ],
    r"^- \[( |x)\] ": [
        r"- [\1]",
        r"- \\[\1\\] ",
        r"- (\1) ",
        r"- [\1 ] ",
        r"- \1] ",
        r"- [\1 ",
        "- ",
        r"- **[\1]** ",
    ],
    r"^- \[x\] (.*)": [
        r"- [x] ~~\1~~",
        r"- ☒ \1",
        r"- [X] \1",
        r"- ✅ \1",
        r"- [✓] \1",
        r"- [*] \1",
    ],
    r"\n(?=- \[[ x]\])": [" ", "\n\n"],
    "^  > ": ["> ", " > ", "\t> ", "      > ", r"  \\> ", "  >", "  &gt; ", "&#x20; > "],
    "^> ": [r"\\> ", "&gt; ", ">", "    > ", "- > ", "> [!TIP]\n> "],
    r"^([^>\n].*)\n\n(?=> )": [r"\1\n", r"\1 "],
    r"^( *> .*)\n\n(?!>)": [r"\1\n"],  # two hints would become one, which is well-formed
    r"\n\n---": ["\n---", "\n\n\\\\---", "\n\n—", "\n\n***", "\n\n--"],
    r"\]\(": ["] (", r"\\](", r"]\\(", "]"],
    r"\]\[": ["] [", r"\\]\\["],
    r"\[([^\[\]]+)\]([(\[])": [r"\\[\1]\2", r"\1]\2"],
    r"^\[(?=[\w-]+\]: )": [r"\\[", ""],
    "https://parley.example": ["parley.example", "localhost:8000", "", "http://10.0.0.1"],
    r"#(?=goal=|e=|do=|set=)": ["%23", r"\\#", " #"],
    "&": ["&amp;", r"\\&"],
    "\n": ["\r\n", " \n"],
}
ENCODINGS = ["utf-8", "utf-8-sig", "utf-16"]


@pytest.fixture(autouse=True)
def shared_runs(monkeypatch):
    """Simulates each run once for all edits."""
    monkeypatch.setattr(runs, "EVENTS_MAX", 10**9)
    monkeypatch.setattr(reader, "Runs", cache(runs.Runs))


def edited(text, random):
    """The text with one kind of edit, in one place or everywhere, and a description of it."""
    pattern = random.choice([one for one in EDITS if re.search(one, text, re.MULTILINE)])
    new = random.choice(EDITS[pattern])
    if random.random() < 0.25 and new:
        return re.sub(pattern, new, text, flags=re.MULTILINE), (pattern, new)
    found = random.choice(list(re.finditer(pattern, text, re.MULTILINE)))
    line = text.count("\n", 0, found.start()) + 1
    return text[: found.start()] + found.expand(new) + text[found.end() :], (pattern, new, line)


def sent_to_students(file):
    lesson = StoredLesson("", file["lesson"], file["notes"])
    steps = len(file["lesson"]["steps"])
    places = (LessonPosition("", steps, 0, step, 99, True) for step in range(steps + 1))
    questions = [step["question"] for step in file["lesson"]["steps"]]
    return (
        f"{[public_page('', lesson, at) for at in places]}{json.dumps(questions)}{file['markdown']}"
    )


def check_edits(name, seeds):
    source = TOURS[name].replace("<!-- ", f"<!-- {SECRET} ").replace(" -->", f" {SECRET} -->")
    original = read_lesson(source)
    assert original["warnings"] == []
    expected = outline(original)
    for seed in seeds:
        random = seeded(f"{name} {seed}")
        text, edit = edited(source, random)
        try:
            file = read_lesson(decode(text.encode(random.choice(ENCODINGS))))
        except BadLesson as bad:
            messages = bad.errors
        else:
            messages = file["warnings"]
            assert messages or outline(file) == expected, (seed, edit)
            assert SECRET not in sent_to_students(file), (seed, edit)
        assert all(1 <= one["line"] <= text.count("\n") + 1 for one in messages), (seed, edit)


@pytest.mark.slow
@pytest.mark.parametrize("name", TOURS)
def test_a_tour_has_no_warning_and_survives_edits(name):
    check_edits(name, range(1))


@pytest.mark.long_soak
@pytest.mark.parametrize("name", TOURS)
def test_a_tour_survives_many_edits(name):
    check_edits(name, range(1, 150))
