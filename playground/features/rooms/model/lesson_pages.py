"""What the class may see of a lesson's current step, and what only its hosts may see."""

from __future__ import annotations

from string import ascii_uppercase
from typing import Final

from playground.features.rooms.model.lesson_shapes import (
    LessonPosition,
    RoomMoment,
    RoomPage,
    RoomTask,
    RoomTeaching,
)
from playground.features.rooms.model.lessons import StoredLesson, room_moment
from protocols.teaching.lessons.shapes import LessonSpan, LessonStep, LessonTask
from protocols.teaching.lessons.spans import plain_text

END: Final = "The projector shows the results of the class."


def public_page(command_id: str, lesson: StoredLesson, position: LessonPosition) -> RoomPage:
    """The page for students and the projector."""
    step = lesson.step(position.step)
    if step is None:
        text = [[LessonSpan(text=END)]] if position.step else lesson.content["introduction"]
        return RoomPage(command_id, position, lesson.content["title"], _without_runs(text))
    task, moment = step["task"], step["moment"]
    # The other run could give the answer away, unless the question is about a node's view of both.
    hidden = step["question"] and not position.explained and "sees" not in moment
    return RoomPage(
        command_id,
        position,
        step["title"],
        text=_without_runs(step["text"]),
        hints=_without_runs(step["hints"][: position.hints]),
        explanation=_without_runs(step["explanation"] if position.explained else []),
        versus={moment["scenario"]: moment["versus"]} if moment["versus"] and not hidden else {},
        sees={moment["scenario"]: moment["sees"]} if "sees" in moment else {},
        view=step["view"],
        picture={moment["scenario"]: step["picture"]} if "picture" in step else {},
        task=_room_task(task) if task else None,
        exercise=step["exercise"],
    )


def _room_task(task: LessonTask) -> RoomTask:
    start, parameters, button = task["start"]["scenario"], task["parameters"], task["button"]
    if button and not parameters:  # the button makes a request
        parameters = {"do": task["interventions"][0]}
    return RoomTask(task["label"], start, task["allowed"], parameters, button)


def teaching(lesson: StoredLesson, at: LessonPosition, found: RoomMoment | None) -> RoomTeaching:
    """The hosts' part of the page."""
    titles = [one["title"] for one in lesson.content["steps"]]
    step = lesson.step(at.step)
    if step is None:
        return RoomTeaching(titles)
    question, task = step["question"], step["task"]
    return RoomTeaching(
        titles,
        notes=lesson.notes[at.step - 1],
        answer=plain_text(question["options"][question["right"]]["text"]) if question else "",
        hints=len(step["hints"]),
        has_explanation=bool(step["explanation"]),
        runs=_runs(step, at.explained),
        task_link=task["link"] if task else "",
        found=found,
    )


def _runs(step: LessonStep, explained: bool) -> dict[str, RoomMoment]:
    own = step["moment"]
    runs = {"The run of this step": room_moment(own)}
    if own["versus"]:
        runs["The run to compare it with"] = RoomMoment(own["versus"])
    for paragraph in step["text"] + (step["explanation"] if explained else []):
        for span in paragraph:
            if "moment" in span and span["moment"]["link"] != own["link"]:
                runs[span["text"]] = room_moment(span["moment"])
    options = step["question"]["options"] if step["question"] else []
    for letter, option in zip(ascii_uppercase, options, strict=False):
        if option["moment"]:
            runs[f"The run of option {letter}"] = room_moment(option["moment"])
    return runs


def _without_runs(paragraphs: list[list[LessonSpan]]) -> list[list[LessonSpan]]:
    """A link to a run could give an answer away, and only a host can show a run."""
    copies = [[span.copy() for span in paragraph] for paragraph in paragraphs]
    for paragraph in copies:
        for span in paragraph:
            span.pop("moment", None)
    return copies
