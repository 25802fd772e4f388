"""The results of a room's questions and tasks together."""

from __future__ import annotations

from playground.features.rooms.model.lesson_shapes import LessonPosition, RoomResult
from playground.features.rooms.storage import votes
from playground.features.rooms.storage.lessons import TaskResult, positions, task_results


def all_results(room: int, removed: list[int]) -> list[votes.Result | TaskResult]:
    """In the order in which they were shown. Passing through a lesson's step asks its question, so
    such a question is left out if nobody voted.
    """
    found: list[votes.Result | TaskResult] = [
        one
        for one in votes.results(room, removed)
        if one.body["made"] != "lesson" or any(map(any, one.rounds))
    ]
    found += task_results(room, removed)
    return sorted(found, key=lambda one: one.number)


def lesson_results(room: int, removed: list[int], at: LessonPosition) -> list[RoomResult]:
    """The table at the end of a lesson: the questions and tasks of its own steps."""
    steps = {one.since for one in positions(room) if one.key == at.key and one.since < at.since}
    return [_summary(one) for one in all_results(room, removed) if one.number in steps]


def _summary(result: votes.Result | TaskResult) -> RoomResult:
    if isinstance(result, TaskResult):
        return RoomResult(result.label, solved=result.solved)
    body, totals = result.body, [sum(counts) for counts in result.rounds]
    if result.withdrawn:
        return RoomResult(body["text"], votes=totals, withdrawn=True)
    if body["answer"] is None:
        return RoomResult(body["text"], votes=totals)
    right = [counts[body["answer"]] for counts in result.rounds]
    return RoomResult(body["text"], body["options"][body["answer"]], right, totals)
