"""Redirects an address such as `/Raft/`, `/two_phase_commit` or `/J/CODE/` to its page."""

from __future__ import annotations

import re
from typing import Final
from urllib.parse import quote

from django.http import HttpRequest, HttpResponse, HttpResponsePermanentRedirect
from django.urls.converters import PathConverter
from django.views.decorators.http import require_safe

from playground.features.pages.protocol_list import slugs_with_runs
from playground.features.pages.tour_list import TOURS
from protocols import catalogue, link_text
from protocols.exercises.worksheet import NAMES as EXERCISES

PAGES: Final = (
    *("challenges", "exercises", "new", "write", "glossary", "privacy", "join", "learn"),
    "history",
    "teach",
    "compare",
)
LESSONS: Final = (*TOURS, "own")


class MistypedPath(PathConverter):
    """Matches only a path that is another spelling of a page's, and yields the page's address."""

    def to_python(self, value: str) -> str:
        """Raises ValueError for any other path, so that Django tries the next route."""
        # A `?` or `#` is part of the path if it was percent-encoded.
        path = re.split("[?#&]", value)[0]
        page = _page([part for part in path.split("/") if link_text.as_slug(part)])
        if page is None or page in (f"/{value}", f"/{value}/"):  # Django appends a missing slash
            raise ValueError(value)
        return quote(page) + re.sub("^&", "?", value.removeprefix(path))


@require_safe
def redirect_to_page(request: HttpRequest, address: str) -> HttpResponse:
    """Redirects to the corrected address, with the request's query."""
    place, mark, fragment = address.partition("#")
    if query := request.META["QUERY_STRING"]:
        place += f"{'&' if '?' in place else '?'}{query}"
    return HttpResponsePermanentRedirect(place + mark + fragment)


def _page(parts: list[str]) -> str | None:
    match [link_text.as_slug(part) for part in parts]:
        case []:
            return "/"
        case ["j" | "room", _]:
            return f"/j/{parts[1]}"
        case ["room", _, "host" | "screen" as mode]:
            return f"/room/{parts[1]}/{mode}"
        case ["embed", *rest]:
            page = _run_or_lesson(rest)
            return page and f"/embed{page}"
        case slugs:
            return _run_or_lesson(slugs) or _other_page(slugs)


def _run_or_lesson(slugs: list[str]) -> str | None:
    match slugs:
        case [name] if name in slugs_with_runs():
            return f"/{name}/"
        case ["learn", name] if name in LESSONS:
            return f"/learn/{name}/"
        case ["learn", name, step] if name in LESSONS and re.fullmatch("[0-9]+", step):
            return f"/learn/{name}/{step}"
        case _:
            return None


def _other_page(slugs: list[str]) -> str | None:
    match slugs:
        case [name] if name in PAGES:
            return f"/{name}/"
        case [name, "edit"] if name in catalogue():
            return f"/{name}/edit/"
        case ["exercises", name] if name in (*EXERCISES, "own"):
            return f"/exercises/{name}/"
        case ["compare", left, right] if left in catalogue() and right in catalogue():
            return f"/compare/{left}/{right}/"
        case _:
            return None
