"""Stores what may be too large for a socket's frame: `POST /room/CODE/lesson` a lesson's file, and
`POST /room/CODE/steps` a teacher's own steps.

The header `Parley-Seat` has the token of a host's seat. The answer `{"key": …}` is for the command
`lesson` or `own_steps`. Refusals are those of `/learn/read`.
"""

from __future__ import annotations

from asgiref.sync import async_to_sync
from django.core.handlers.asgi import ASGIRequest
from django.http import JsonResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from playground.features.lessons.reading import read_in_child
from playground.features.lessons.views import refusal, respond
from playground.features.rooms.live.process_hub import the_hub
from playground.features.rooms.model import access_codes, room_limits
from playground.features.rooms.model.own_steps import OwnSteps, read_own_steps
from playground.features.rooms.model.permissions import check_powers
from playground.features.rooms.model.refusals import NoRoom, NotAllowed
from playground.features.rooms.session.finished_run import finished_run, result_count
from playground.features.rooms.session.rights_on_join import seat_of_token
from playground.features.rooms.storage import lessons, own_steps
from playground.infrastructure.security.origin import allowed
from protocols import Refused
from protocols.teaching.lessons.shapes import LessonFile


@csrf_exempt  # no cookie gives any right
@require_POST
def upload_lesson(request: ASGIRequest, code: str) -> JsonResponse:
    """Read the lesson in the request's body and store it in the room."""

    def answer(text: str, address: str) -> dict[str, str]:
        room = async_to_sync(_hosted_room)(request, code, "lesson", "open a tour")
        return {"key": async_to_sync(_save)(room, read_in_child(text, address))}

    return respond(request, answer)


@csrf_exempt
@require_POST
def upload_steps(request: ASGIRequest, code: str) -> JsonResponse:
    """Check the steps in the request's body and store them in the room."""
    if not allowed(dict(request.scope)):
        return refusal(403, "Only the pages of this server can show steps in a class.")
    try:
        room = async_to_sync(_hosted_room)(request, code, "own_steps", "show steps")
        steps = read_own_steps(request.read(room_limits.own_steps_max_bytes + 1))
        return JsonResponse({"key": async_to_sync(_save_steps)(room, steps)})
    except Refused as refused:
        return refusal(400, str(refused))


async def _hosted_room(request: ASGIRequest, code: str, command: str, action: str) -> int:
    """The room's id. Raises NotAllowed, which does not tell a stranger whether the room exists."""
    hub, stranger = the_hub(), NotAllowed(f"Only a teacher of this class can {action} in it.")

    def nobody() -> None:
        """This request does not wait for changes."""

    if not access_codes.is_code(code):
        raise stranger
    try:
        room = await hub.enter(code, nobody)
    except NoRoom:
        raise stranger from None
    hub.leave(room, nobody)
    place = await seat_of_token(hub.database, room, request.headers.get("Parley-Seat", ""))
    if place is None or place.seat.number in room.state.removed:
        raise stranger
    check_powers(room.state.powers_of(place.seat), command)
    return room.row.id


async def _save_steps(room: int, steps: OwnSteps) -> str:
    return await the_hub().database.run(own_steps.save, room, steps)


async def _save(room: int, file: LessonFile) -> str:
    """To hide later events, a room needs a count for each step, even if its link has none."""
    moments = [step["moment"] for step in file["lesson"]["steps"]]
    unplaced = [moment for moment in moments if moment["count"] is None]
    scenarios = {moment["scenario"] for moment in unplaced}
    counts = {text: result_count(await finished_run(text)) for text in scenarios}
    for moment in unplaced:
        moment["count"] = counts[moment["scenario"]]
    return await the_hub().database.run(lessons.save, room, file)
