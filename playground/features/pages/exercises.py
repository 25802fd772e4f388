"""The list of exercises and the page of each. Answers stay in the browser, which checks them."""

from __future__ import annotations

from typing import Any, Final

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from playground.features.pages.editor import sandbox_stage
from playground.features.pages.errors import not_found
from playground.features.pages.page_cache import cached_page
from playground.features.pages.tracks import offered_tracks
from playground.infrastructure.security.headers import may_contain_frames
from protocols.exercises.worksheet import NAMES, worksheets

OWN: Final = "own"
"""the name of the page for a teacher's exercise, whose file is in the link's fragment"""


@require_safe
def exercises(request: HttpRequest) -> HttpResponse:
    """All exercises in their order. The page's script marks those that are solved."""
    return cached_page(request, "exercises.html", _list_context)


def _list_context() -> dict[str, Any]:
    tracks = [track for track in offered_tracks() if track.exercises]
    sheets = [
        {**sheet, "tracks": [track.key for track in tracks if name in track.exercises]}
        for name, sheet in worksheets().items()
    ]
    return {"sheets": sheets, "tracks": tracks}


@require_safe
@may_contain_frames
def exercise(request: HttpRequest, name: str) -> HttpResponse:
    """The task and the handler beside the stage."""
    if name not in (*NAMES, OWN):
        return not_found(request)
    return cached_page(request, "exercise.html", lambda: _context(name), variant=name)


def _context(name: str) -> dict[str, Any]:
    context = sandbox_stage(None) | {"sheets": worksheets().values()}
    if name == OWN:
        return context | {"sheet": None}
    number = NAMES.index(name) + 1
    following = NAMES[number] if number < len(NAMES) else ""
    return context | {"sheet": worksheets()[name], "number": number, "following": following}
