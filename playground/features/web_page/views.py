"""The pieces from which a browser puts a saved web page together."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, partial
from typing import Final

from django.http import Http404, HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from playground.features.pages.page_cache import conditional_response
from playground.features.sandbox.without_server import inline_python
from playground.features.web_page.shell import shell
from playground.infrastructure.body_store import Body, compressed

PYTHON_PIECES: Final = {"python": True, "python-without-own-code": False}
"""whether each is for a page with a person's own code"""
PIECES: Final[dict[str, Callable[[], str]]] = {
    "stage": partial(shell, embed=False),
    "embed": partial(shell, embed=True),
    **{name: partial(inline_python, own_code=own) for name, own in PYTHON_PIECES.items()},
}
"""by the name in /web-page/NAME.txt"""
GZIP_LEVEL: Final = 6


@require_safe
def piece(request: HttpRequest, name: str) -> HttpResponse:
    """As plain text, so that no browser runs it as a page of this server."""
    if name not in PIECES:
        raise Http404(name)
    response = conditional_response(request, _body(name), "text/plain; charset=utf-8")
    response["Cache-Control"] = "no-cache"
    return response


@cache
def _body(name: str) -> Body:
    return compressed(PIECES[name]().encode(), GZIP_LEVEL)
