"""Answers what members ask about a lesson that is not in the room's log: texts and solutions."""

from __future__ import annotations

from msgspec.structs import replace

from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.lesson_pages import public_page, teaching
from playground.features.rooms.model.lesson_shapes import RoomPage, RoomSolve, RoomVerdict
from playground.features.rooms.model.lessons import MOVED_ON, StoredLesson, current
from playground.features.rooms.session.finished_run import finished_run, result_count
from playground.features.rooms.storage import lessons
from playground.features.rooms.storage.results import lesson_results
from playground.runs.simulator.simulation_thread import perform_on
from protocols import errors
from protocols.teaching.lessons.tasks import is_solution


async def stored_lesson(hub: Hub, room: LiveRoom, key: str | None = None) -> StoredLesson | None:
    """The room's lesson with this key; by default the open one."""
    if key is None and room.state.lesson:
        key = room.state.lesson.key
    if not key:
        return None
    if room.lesson is None or room.lesson.key != key:
        room.lesson = await hub.database.run(lessons.load, room.row.id, key)
    return room.lesson


async def student_page(hub: Hub, room: LiveRoom, command_id: str, seat: int) -> RoomPage:
    """The current step for a viewer. Raises errors.Refused."""
    at, lesson = current(room.state, await stored_lesson(hub, room))
    page = public_page(command_id, lesson, at)
    if not (page.task or page.exercise):
        return page
    return replace(page, solved=await hub.database.run(lessons.has_solved, room.row.id, at, seat))


async def host_page(hub: Hub, room: LiveRoom, command_id: str, *, screen: bool) -> RoomPage:
    """The current step for a host or the projector. Raises errors.Refused."""
    at, lesson = current(room.state, await stored_lesson(hub, room))
    page, removed = public_page(command_id, lesson, at), room.state.removed
    if at.step > at.steps:
        results = await hub.database.run(lesson_results, room.row.id, removed, at)
        page = replace(page, results=results)
    if screen:
        return page
    found = await hub.database.run(lessons.shortest_solution, room.row.id, at, removed)
    return replace(page, teaching=teaching(lesson, at, found))


async def judge(
    hub: Hub, room: LiveRoom, command_id: str, seat: int, attempt: RoomSolve
) -> RoomVerdict:
    """Simulate an attempt, and store it if it solves the task. The server runs nobody's code, so
    for an exercise it accepts the result of the browser's check. Raises errors.Refused.
    """
    at, lesson = current(room.state, await stored_lesson(hub, room))
    step = lesson.step(at.step)
    if attempt.since != at.since:
        raise MOVED_ON
    if step is None or at.explained or not (step["task"] or step["exercise"]):
        raise errors.NotEnabled("No task is open.")
    scenario, count, solved = "", 0, True
    if step["task"]:
        if len(attempt.scenario) > room_limits.solution_max_chars:
            most = f"At most {room_limits.solution_max_chars} are allowed. Undo some changes."
            raise errors.LimitReached(f"This run has {len(attempt.scenario)} characters.", most)
        run = await finished_run(attempt.scenario)
        scenario, count = run.scenario.text, result_count(run)
        solved, _ = await perform_on([run.scenario], is_solution, step["task"], run)
    if solved:
        await hub.database.run(lessons.save_solution, room.row.id, at, seat, scenario, count)
    return RoomVerdict(command_id, at.since, attempt.scenario, solved)
