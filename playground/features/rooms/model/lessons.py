"""The rules for a prepared lesson in a room, and the changes that they write into the log.

Everybody receives the log, so it has only the position in the lesson, the runs and the questions.
Members ask for the texts (`lesson_pages.py`).
"""

from __future__ import annotations

from typing import Any, Final, NamedTuple

from msgspec.structs import asdict, replace

from playground.features.rooms.model import polls
from playground.features.rooms.model.game.state import paused_at
from playground.features.rooms.model.lesson_shapes import LessonPosition, RoomDisclose, RoomMoment
from playground.features.rooms.model.state import RoomState
from protocols import errors, limits, parse
from protocols.teaching.lessons.shapes import Lesson, LessonMoment, LessonQuestion, LessonStep
from protocols.teaching.lessons.spans import plain_text

Body = dict[str, Any]
NO_LESSON: Final = errors.NotEnabled("No tour is open.", "The teacher can open one.")
MOVED_ON: Final = errors.NotEnabled("The class is at another step by now.")


class StoredLesson(NamedTuple):
    """A lesson with the teacher's notes for each step. Each step's moment has a count."""

    key: str
    content: Lesson
    notes: list[str]

    def step(self, number: int) -> LessonStep | None:
        """The step with this number; None for the introduction and the table of results."""
        steps = self.content["steps"]
        return steps[number - 1] if 1 <= number <= len(steps) else None


def current(state: RoomState, lesson: StoredLesson | None) -> tuple[LessonPosition, StoredLesson]:
    """The position and the lesson. Raises NotEnabled unless this lesson is open."""
    if state.lesson is None or lesson is None or state.lesson.key != lesson.key:
        raise NO_LESSON
    return state.lesson, lesson


def room_moment(moment: LessonMoment) -> RoomMoment:
    """The part of a lesson's moment that a room can show."""
    return RoomMoment(moment["scenario"], moment["count"])


def open_lesson(state: RoomState, lesson: StoredLesson | None, key: str) -> Body:
    """The change that opens a lesson at its introduction; an empty key closes the open lesson."""
    if polls.is_open(state):
        raise errors.NotEnabled(polls.OPEN, polls.WAIT)
    if not key:
        return {"position": None, "visible": None}
    if lesson is None:
        raise errors.NotEnabled(f"This class has no tour {key}.", "Open the tour's file again.")
    steps = lesson.content["steps"]
    position = LessonPosition(key, len(steps), state.revision + 1)
    return {"position": asdict(position), **_shown(RoomMoment(steps[0]["moment"]["scenario"], 0))}


def go_to_step(state: RoomState, lesson: StoredLesson | None, number: int) -> Body:
    """The change that shows a step and asks its question. Raises errors.Refused."""
    position, lesson = current(state, lesson)
    if polls.is_open(state):
        raise errors.NotEnabled(polls.OPEN, polls.WAIT)
    last = position.steps + 1
    if not 1 <= number <= last:
        raise errors.Malformed(f"There is no step {number}.", f"Choose one from 1 to {last}.")
    following = LessonPosition(lesson.key, position.steps, state.revision + 1, number)
    body: Body = {"position": asdict(following)}
    step = lesson.step(number)
    if step is None:
        return body
    body |= _shown(room_moment(step["task"]["start"] if step["task"] else step["moment"]))
    if step["question"]:
        body |= {"count": step["moment"]["count"], **_asked(step["question"])}
    if step["task"]:
        body["mode"] = "explore"
    return body


def disclose(state: RoomState, lesson: StoredLesson | None, wanted: RoomDisclose) -> Body:
    """The change that shows hints, the explanation or another run. Raises errors.Refused."""
    position, lesson = current(state, lesson)
    step = lesson.step(position.step)
    if step is None or wanted.since != position.since:
        raise MOVED_ON
    if polls.is_open(state) and (wanted.explained or wanted.moment):
        raise errors.NotEnabled(polls.OPEN, polls.WAIT)
    if step["question"] and wanted.explained and not position.explained:
        raise errors.NotEnabled("This question was withdrawn.", "Go on to the next step.")
    hints = min(max(wanted.hints, position.hints), len(step["hints"]))
    position = replace(position, hints=hints, explained=wanted.explained or position.explained)
    return {"position": asdict(position), **(_shown(wanted.moment) if wanted.moment else {})}


def additions(state: RoomState, lesson: StoredLesson | None, kind: str, body: Body) -> Body:
    """What a lesson adds to a change: to the answer of its question the run that shows it, and to
    all that moves the playhead or ends a question the number of `visible` events.
    """
    position = LessonPosition(**body["position"]) if body.get("position") else state.lesson
    if lesson is None or position is None or position.key != lesson.key:
        return {}
    if not _sets_visible(state, kind, body):
        return {}
    added: Body = {}
    step = lesson.step(position.step)
    question = step["question"] if step else None
    if kind == "reveal" and question and body["question"] == position.since:
        outcome = question["options"][question["right"]]["moment"] or question["outcome"]
        added = _shown(room_moment(outcome)) if outcome else {}
        position = replace(position, explained=True)
        added["position"] = asdict(position)
    shown: Body = {"scenario": state.scenario, "playhead": asdict(state.playhead), **body, **added}
    playhead = body if kind == "playhead" else shown["playhead"]
    return added | {"visible": _visible(lesson, position, shown["scenario"], playhead)}


def _sets_visible(state: RoomState, kind: str, body: Body) -> bool:
    """An open question or a game decides by itself how many events are visible."""
    match kind:
        case "step":
            return "options" not in body
        case "reveal":
            return True
        case "phase":
            ended = state.question.number if state.question else 0
            return bool(body["to"] == "done" and body["question"] == ended)
    return kind in ("show", "playhead", "disclose") and not polls.is_open(state)


def _visible(lesson: StoredLesson, at: LessonPosition, scenario: str, playhead: Body) -> int | None:
    """The events up to the next question about this run; None is all. A withdrawn question counts,
    because it may be asked again. A task needs the whole run, and so does a host who plays it.
    """
    step = lesson.step(at.step)
    if playhead["playing"] or (step and step["task"]):
        return None
    done = at.step - 1 if step and not at.explained else at.step
    asked = [one["moment"] for one in lesson.content["steps"][done:] if one["question"]]
    counts = [one["count"] or 0 for one in asked if one["scenario"] == scenario]
    return min((count for count in counts if count >= playhead["count"]), default=None)


def _shown(moment: RoomMoment) -> Body:
    count = limits.events_max if moment.count is None else moment.count
    body: Body = {"scenario": parse(moment.scenario).text, "playhead": paused_at(count)}
    return body | ({"found": True} if moment.found else {})


def _asked(question: LessonQuestion) -> Body:
    options, right = question["options"], question["right"]
    return {
        "text": plain_text(question["text"]),
        "options": [plain_text(one["text"]) for one in options],
        "made": "lesson",
        "answer": right,
        "because": plain_text(options[right]["reply"]),
    }
