"""Redirects an address such as `/Raft/`, `/two_phase_commit` or `/J/CODE/` to its page."""

from __future__ import annotations

import re
from typing import Final
from urllib.parse import quote

from django.http import HttpRequest, HttpResponse, HttpResponsePermanentRedirect
from django.urls.converters import PathConverter
from django.views.decorators.http import require_safe

from protocols import catalogue, link_text

PAGES: Final = ("challenges", "exercises", "new", "write", "glossary", "privacy", "join", "learn")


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
        case [name] if name in PAGES or name in catalogue():
            return f"/{name}/"
        case ["compare", left, right] if left in catalogue() and right in catalogue():
            return f"/compare/{left}/{right}/"
        case ["j", _]:
            return f"/j/{parts[1]}"
        case ["room", _, "host" | "screen" as mode]:
            return f"/room/{parts[1]}/{mode}"
        case _:
            return None
