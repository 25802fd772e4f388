"""The pages of rooms: where a code is typed, and the run as host, viewers and projector see it.

No page gives anybody rights: those come from the secrets and seat tokens that are sent on the
socket. A secret link has its secret behind the `#`, which browsers do not send, so it cannot get
into a log.
"""

from __future__ import annotations

import re
import secrets
from typing import Any, Final, Literal

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe

from playground.features.pages.errors import problem_page
from playground.features.pages.page_cache import cached_page
from playground.features.pages.phone_access import phone_access
from playground.features.pages.public_origin import public_origin
from playground.features.pages.site_links import teach_address
from playground.features.pages.stage import on_stage
from playground.features.pages.teach import listed_tracks
from playground.features.rooms.consumer import RoomSocket
from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.live.process_hub import the_hub
from playground.features.rooms.model import access_codes, room_limits
from playground.features.rooms.model.refusals import NoRoom, no_room
from playground.features.rooms.model.state import RoomState
from playground.features.rooms.session.rate_limits import TOO_MANY_CODES
from playground.infrastructure.database.refusals import Busy
from playground.infrastructure.render_pool.qr_code import qr_code
from playground.infrastructure.security.address_limits import request_address
from playground.infrastructure.transport.admission import Connections
from protocols import errors, parse

Mode = Literal["viewer", "host", "screen"]
CODE_MAX: Final = 40
"""characters of what may be typed for a code: blanks and strokes are forgiven"""


@require_safe
async def join(request: HttpRequest) -> HttpResponse:
    """The page on which a code is typed. With `?code=` it leads into the room or says what was
    wrong.
    """
    typed = _code_in(request.GET.get("code", ""))[:CODE_MAX]
    if not typed:
        return _join_page(request, {"code": ""})
    try:
        await _find(request, typed)
    except errors.Refused as why:
        return _no_way_in(request, why, typed)
    return HttpResponseRedirect(reverse("viewer", args=[access_codes.normalise(typed)]))


@require_safe
async def viewer(request: HttpRequest, code: str) -> HttpResponse:
    """The page of a viewer."""
    return await _room(request, code, "viewer")


@require_safe
async def host(request: HttpRequest, code: str) -> HttpResponse:
    """The page of the host, which the viewers follow."""
    return await _room(request, code, "host")


@require_safe
async def screen(request: HttpRequest, code: str) -> HttpResponse:
    """The page for a projector: it follows the host and always shows the code."""
    return await _room(request, code, "screen")


@require_safe
def privacy(request: HttpRequest) -> HttpResponse:
    """The page that says what is stored, for how long, and what is not stored."""
    return cached_page(request, "privacy.html", _lifetimes)


def _lifetimes() -> dict[str, int]:
    return {"hours": settings.ROOM_HOURS, "days": settings.RESULTS_DAYS}


async def _room(request: HttpRequest, code: str, mode: Mode) -> HttpResponse:
    code = _code_in(code)
    try:
        found = await _find(request, code)
    except errors.Refused as why:
        return _no_way_in(request, why, code)
    state = found.state
    tidy = access_codes.normalise(code)
    link = public_origin(request) + reverse("viewer", args=[tidy])
    place = (public_origin(request) + reverse("join")).split("://", 1)[1].rstrip("/")
    room: dict[str, Any] = {"code": tidy, "mode": mode, "link": link, "place": place}
    room |= {"spelt": f"{tidy[:4]} {tidy[4:]}", **_lifetimes()}
    room["qr"] = qr_code(link.upper())  # capitals need fewer squares
    if mode != "viewer":
        room["phones"] = phone_access(request)
    if mode == "host":
        room["tracks"] = listed_tracks()
        room["students_max"] = _students_allowed()
        room["keeps_results"] = found.row.keeps_results
    room["count"] = _place(state, mode)
    return render(request, "stage.html", on_stage(parse(state.scenario)) | {"room": room})


def _students_allowed() -> dict[str, int] | None:
    """How many can join, and how many if all explore, where the operating system allows fewer than
    a class holds.
    """
    sockets = Connections.for_students()
    if sockets >= 2 * room_limits.students_max:
        return None
    return {"joining": min(sockets, room_limits.students_max), "exploring": sockets // 2}


def _code_in(text: str) -> str:
    """The code without the link or the punctuation around it; the text itself if it has none."""
    code = re.sub(r"[?#].*|[^\w -]|_", "", text.rpartition("/j/")[2])
    return code if access_codes.is_code(access_codes.normalise(code)) else text


def _place(state: RoomState, mode: Mode) -> int:
    """How many events the page shows at first."""
    count, curtain = state.playhead.count, state.curtain
    return count if mode == "host" or curtain is None else min(count, curtain)


async def _find(request: HttpRequest, typed: str) -> LiveRoom:
    """The room as it is now. Raises NoRoom, also for a closed room, TOO_MANY_CODES or Busy."""
    code = access_codes.normalise(typed)
    try:
        if not access_codes.is_code(code):
            raise no_room()
        room = await _read(code)
        if room.state.closed:
            raise no_room()
    except NoRoom:
        if await RoomSocket.join_limits.wrong_codes.take(
            request_address(request), _form_id(request)
        ):
            raise
        raise TOO_MANY_CODES from None
    return room


async def _read(code: str) -> LiveRoom:
    hub = the_hub()

    def nobody() -> None:
        """This page does not wait for changes."""

    room = await hub.enter(code, nobody)
    hub.leave(room, nobody)
    return room


def _no_way_in(request: HttpRequest, why: errors.Refused, typed: str) -> HttpResponse:
    if isinstance(why, Busy):
        return problem_page(503, "Classes are not available just now", why.sentence, why.hint)
    status = 429 if why is TOO_MANY_CODES else 404
    context = {"code": typed[:CODE_MAX], "problem": why}
    return _join_page(request, context, status)


def _join_page(request: HttpRequest, context: dict[str, Any], status: int = 200) -> HttpResponse:
    form = _form_id(request) or secrets.token_hex(4)
    return render(
        request, "join.html", context | {"form": form, "teach": teach_address()}, status=status
    )


def _form_id(request: HttpRequest) -> str:
    """Tells the browsers behind one address apart when wrong codes are counted; may be empty."""
    return request.GET.get("form", "")[:CODE_MAX]
