"""The results of expired rooms, for their teachers.

Each request is a POST of `{"code": …, "secret": …}`, or of a list of these for the listing, so that
no secret gets into a log or a cache. A wrong secret gets the same answer as a wrong code.
"""

from __future__ import annotations

from collections.abc import Callable, Coroutine
from functools import wraps
from typing import Annotated, Any, Final

import msgspec
from django.conf import settings
from django.core.handlers.asgi import ASGIRequest
from django.http import HttpResponse, JsonResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.frames import Secret
from playground.features.rooms.storage import kept_results
from playground.features.rooms.storage.expiry import DAY_S
from playground.features.rooms.storage.votes_csv import csv_file_name
from playground.infrastructure.database.database_threads import the_database
from playground.infrastructure.database.erasure import erase_deleted_rows
from playground.infrastructure.database.refusals import Busy
from playground.infrastructure.security.origin import allowed

View = Callable[[ASGIRequest], Coroutine[Any, Any, HttpResponse]]
NO_RESULTS: Final = "The server has no results of this class for you."


class TeacherKey(msgspec.Struct, frozen=True):
    """A room's code, and the secret of a link for its teacher or co-teachers."""

    code: Annotated[str, msgspec.Meta(pattern=r"\A[0-9A-Z]{8}\Z")]
    secret: Secret


TeacherKeys = Annotated[list[TeacherKey], msgspec.Meta(max_length=room_limits.teacher_keys_max)]


def _endpoint(view: View) -> View:
    @csrf_exempt  # no cookie gives any right
    @require_POST
    @wraps(view)
    async def guarded(request: ASGIRequest) -> HttpResponse:
        if not allowed(dict(request.scope)):
            return _refusal(403, "Only the pages of this server can ask for results.")
        try:
            return await view(request)
        except (msgspec.DecodeError, UnicodeDecodeError) as wrong:
            return _refusal(400, f"This is no valid request for results: {wrong}")
        except Busy:
            return _refusal(503, "The server cannot read its database just now. Try again.")

    return guarded


@_endpoint
async def listing(request: ASGIRequest) -> HttpResponse:
    """The `kept` results that the keys open, the codes of the rooms that are still `open`, and the
    `seconds` for which results are kept.
    """
    keys = [(one.code, one.secret) for one in msgspec.json.decode(request.body, type=TeacherKeys)]
    still_open = await the_database().run(kept_results.open_rooms, keys)
    found = await the_database().run(kept_results.opened_by, keys)
    fields = ("code", "secret", "creator", "title", "created", "expired")
    kept = [{name: getattr(one, name) for name in fields} for one in found]
    seconds = settings.RESULTS_DAYS * DAY_S
    return JsonResponse({"kept": kept, "open": still_open, "seconds": seconds})


@_endpoint
async def table(request: ASGIRequest) -> HttpResponse:
    """The CSV table, and the name of its file."""
    key = msgspec.json.decode(request.body, type=TeacherKey)
    text = await the_database().run(kept_results.table, (key.code, key.secret))
    if text is None:
        return _refusal(404, NO_RESULTS)
    return JsonResponse({"file": csv_file_name(key.code), "text": text})


@_endpoint
async def delete(request: ASGIRequest) -> HttpResponse:
    """Delete the results. Only the room's creator may."""
    key = msgspec.json.decode(request.body, type=TeacherKey)
    if not await the_database().run(kept_results.delete, (key.code, key.secret)):
        return _refusal(404, NO_RESULTS)
    await erase_deleted_rows(the_database())
    return JsonResponse({})


def _refusal(status: int, sentence: str) -> HttpResponse:
    return HttpResponse(sentence, status=status, content_type="text/plain; charset=utf-8")
