"""`GET /history/` and `POST /history/check`."""

from __future__ import annotations

import gzip
from typing import Final

from django.core.handlers.asgi import ASGIRequest
from django.http import HttpRequest, HttpResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST, require_safe

from playground.features.pages.page_cache import cached_page
from playground.features.pages.stage import stage
from playground.infrastructure.render_pool.job import Job, RenderBug, TooManyPictures
from playground.infrastructure.render_pool.renderer import RENDERER
from playground.infrastructure.security.address_limits import request_address
from playground.infrastructure.security.origin import allowed
from protocols import Refused, own_slugs
from protocols.exams.history import limits
from protocols.exams.history.examples import EXAMPLES, FIRST_EXAMPLE

_BODY_MAX_BYTES: Final = limits.LOG_MAX_BYTES + 1
"""enough of a longer text for the parser to refuse it"""


@require_safe
def history_page(request: HttpRequest) -> HttpResponse:
    """The history is in the link's fragment, so the page is the same for everybody."""
    if "history" in own_slugs():  # `parley history.py` had this address first
        return stage(request, "history")
    context = {"examples": EXAMPLES, "example": EXAMPLES[FIRST_EXAMPLE], "limits": limits}
    return cached_page(request, "history.html", lambda: context)


@csrf_exempt  # a token would need a cookie; the Origin header is checked instead
@require_POST
def check(request: ASGIRequest) -> HttpResponse:
    """Answers a text with its verdicts or its mistake, as JSON. A refusal is plain text.

    A child process of the renderer does the work, so each address has a limited share of time.
    """
    if not allowed(dict(request.scope)):
        return _refusal(403, "Only the pages of this server can check a history.")
    text = request.read(_BODY_MAX_BYTES).decode(errors="replace")
    try:
        body = RENDERER.render(Job("history.json", text), request_address(request))
    except TooManyPictures as refused:
        return _refusal(429, str(refused))
    except Refused:  # the renderer's other sentences speak only of pictures
        return _refusal(503, "The server is busy. Try again in a minute.")
    except RenderBug:
        return _refusal(500, "Checking this history failed. The server has logged the error.")
    return HttpResponse(gzip.decompress(body.gzipped), content_type="application/json")


def _refusal(status: int, sentence: str) -> HttpResponse:
    return HttpResponse(sentence, status=status, content_type="text/plain; charset=utf-8")
