"""The database queries for a room's lessons and for the solutions of their tasks."""

from __future__ import annotations

import json
from collections.abc import Iterable
from hashlib import sha256
from typing import NamedTuple

from django.db import IntegrityError
from django.db.models import QuerySet
from django.db.models.functions import Length
from msgspec import convert

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.lesson_shapes import LessonPosition, RoomMoment
from playground.features.rooms.model.lessons import StoredLesson
from playground.features.rooms.model.refusals import no_room
from playground.models import Change, Lesson, Solution
from protocols import errors
from protocols.teaching.lessons.shapes import LessonFile


class TaskResult(NamedTuple):
    """A task or exercise, the revision that first showed it, and how many have solved it."""

    number: int
    label: str
    solved: int


def save(room: int, file: LessonFile) -> str:
    """Store a lesson unless the room has it already; its key. Raises errors.Refused."""
    stored = {name: part for name, part in file.items() if name != "warnings"}
    body = json.dumps(stored, separators=(",", ":"))
    if len(body) > room_limits.lesson_max_bytes:
        most = f"A class takes {room_limits.lesson_max_bytes} bytes. Split the tour."
        raise errors.LimitReached(f"With its links this tour has {len(body)} bytes.", most)
    key = sha256(body.encode()).hexdigest()[:16]
    if Lesson.objects.filter(room_id=room).exclude(key=key).count() >= room_limits.lessons_max:
        most = f"A class holds {room_limits.lessons_max} tours."
        raise errors.LimitReached(most, "Start another class.")
    _insert_once(Lesson(room_id=room, key=key, body=body))
    return key


def load(room: int, key: str) -> StoredLesson | None:
    """The room's lesson with this key."""
    row = Lesson.objects.filter(room_id=room, key=key).first()
    return _stored(row) if row else None


def save_solution(room: int, at: LessonPosition, seat: int, scenario: str, count: int) -> None:
    """Store a solution, unless this seat has solved the task before."""
    task = {"room_id": room, "lesson": at.key, "step": at.step}
    _insert_once(Solution(**task, seat=seat, scenario=scenario, count=count))


def has_solved(room: int, at: LessonPosition, seat: int) -> bool:
    """Whether this seat has solved the step's task."""
    return _solutions(room, at, ()).filter(seat=seat).exists()


def count_solved(room: int, at: LessonPosition, removed: Iterable[int]) -> int:
    """How many have solved the step's task."""
    return _solutions(room, at, removed).count()


def shortest_solution(room: int, at: LessonPosition, removed: Iterable[int]) -> RoomMoment | None:
    """The solution with the shortest link, which usually has the fewest changes."""
    rows = _solutions(room, at, removed).exclude(scenario="")
    row = rows.order_by(Length("scenario"), "seat").first()
    return RoomMoment(row.scenario, row.count, found=True) if row else None


def positions(room: int) -> list[LessonPosition]:
    """Every step of a lesson that the class was shown, in order."""
    steps = Change.objects.filter(room_id=room, kind="step").order_by("revision")
    found = (json.loads(body)["position"] for body in steps.values_list("body", flat=True))
    return [convert(position, LessonPosition) for position in found if position]


def task_results(room: int, removed: list[int]) -> list[TaskResult]:
    """The results of all tasks and exercises that the class was shown."""
    stored = {row.key: _stored(row) for row in Lesson.objects.filter(room_id=room)}
    first_shown: dict[tuple[str, int], LessonPosition] = {}
    for at in positions(room):
        first_shown.setdefault((at.key, at.step), at)
    return [
        TaskResult(at.since, task["label"], count_solved(room, at, removed))
        for at in first_shown.values()
        if (step := stored[at.key].step(at.step)) and (task := step["task"] or step["exercise"])
    ]


def _stored(row: Lesson) -> StoredLesson:
    file = json.loads(row.body)
    return StoredLesson(row.key, file["lesson"], file["notes"])


def _solutions(room: int, at: LessonPosition, removed: Iterable[int]) -> QuerySet[Solution]:
    rows = Solution.objects.filter(room_id=room, lesson=at.key, step=at.step)
    return rows.exclude(seat__in=list(removed))


def _insert_once(row: Lesson | Solution) -> None:
    rows: QuerySet[Lesson | Solution] = type(row).objects.all()
    try:
        rows.bulk_create([row], ignore_conflicts=True)
    except IntegrityError:  # the room was deleted meanwhile
        raise no_room() from None
