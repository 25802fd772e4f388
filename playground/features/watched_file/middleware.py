"""Adapts the ordinary views to a protocol that changes, and that may have a mistake."""

from __future__ import annotations

from typing import Any, Final

from django.http import HttpRequest, HttpResponse
from django.utils.deprecation import MiddlewareMixin

from playground.features.pages.errors import problem_page
from playground.features.watched_file.watcher import WATCHER
from protocols import Refused, errors

HINT: Final = "Correct the file and save it. This page then shows the run."


class WatchedFileMiddleware(MiddlewareMixin):
    """Comes last, so it does not see static files."""

    def process_view(
        self, request: HttpRequest, _view: Any, _args: Any, named: dict[str, Any]
    ) -> HttpResponse | None:
        """Until the file has loaded once, its address shows the mistake."""
        is_own = named.get("slug") == WATCHER.slug or request.path == f"/{WATCHER.slug}/"
        if is_own and not WATCHER.state.slugs:
            return problem_page(409, "Your protocol has a mistake", WATCHER.state.mistake, HINT)
        return None

    def process_exception(self, _request: HttpRequest, error: Exception) -> HttpResponse | None:
        """For example, a room's scenario names a parameter that the file no longer has."""
        if isinstance(error, Refused | errors.ProtocolMistake):
            return problem_page(409, "This run does not work with your file", error.sentence, HINT)
        return None
