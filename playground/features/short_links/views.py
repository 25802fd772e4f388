"""Creates short links, and redirects from them to their runs."""

from __future__ import annotations

from time import monotonic
from typing import Final

from django.core.handlers.asgi import ASGIRequest
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST, require_safe

from playground.features.pages.errors import problem_page
from playground.features.short_links import store
from playground.features.short_links.target import canonical_target
from playground.infrastructure.database.database_threads import the_database
from playground.infrastructure.database.refusals import Busy
from playground.infrastructure.security.address_limits import AddressLimits, request_address
from playground.infrastructure.security.origin import allowed
from protocols import Refused

BODY_MAX_BYTES: Final = 32_000
"""enough for the escaped queries of two runs"""
REQUESTS_PER_HOUR: Final = 120
"""from one address to one worker; a whole class may share an address"""
HOUR_S: Final = 3_600
DATABASE_RETRY_S: Final = 5

CREATION_LIMITS: Final = AddressLimits(REQUESTS_PER_HOUR, HOUR_S)


@csrf_exempt  # a token would need a cookie; the Origin header is checked instead
@require_POST
async def create(request: ASGIRequest) -> HttpResponse:
    """Answers the body `/SLUG/?QUERY#FRAGMENT` with `{"path": "/s/ID"}`, or with a sentence."""
    if not allowed(dict(request.scope)):
        return _refusal(403, "Only the pages of this server can create short links.")
    if not CREATION_LIMITS.take(request_address(request), monotonic()):
        wait_s = HOUR_S // REQUESTS_PER_HOUR
        sentence = (
            f"Your address has asked for more than {REQUESTS_PER_HOUR} short links in an hour. "
            f"Try again in {wait_s} seconds, or use the full link."
        )
        return _refusal(429, sentence, wait_s)
    body = request.read(BODY_MAX_BYTES + 1)
    if len(body) > BODY_MAX_BYTES:
        return _refusal(413, f"This link is too long. It may have {BODY_MAX_BYTES:,} characters.")
    try:
        target = await canonical_target(body.decode("utf-8-sig", errors="replace"))
        link_id = await the_database().run(store.save, target)
    except Busy:
        sentence = "The server cannot store a short link just now. Try again, or use the full link."
        return _refusal(503, sentence, DATABASE_RETRY_S)
    except Refused as refused:
        return _refusal(400, f"{refused.sentence} {refused.hint}".strip())
    return JsonResponse({"path": f"/s/{link_id}"})


@never_cache  # a deleted link must stop working
@require_safe
async def follow(request: HttpRequest, link_id: str) -> HttpResponse:
    """Redirects to the run."""
    try:
        target = await the_database().run(store.find, store.read_id(link_id))
    except Busy:
        return problem_page(
            503,
            "Short links cannot be opened just now",
            "The database does not answer.",
            "Reload the page in a moment, or open one of these protocols:",
        )
    if target is None:
        return problem_page(
            404,
            "There is no such short link",
            f"The link “{link_id[:40]}” is mistyped, belongs to another server, or was deleted.",
            "You can open these protocols:",
        )
    if "text/html" in request.headers.get("Accept", ""):
        # A browser keeps the visitor's fragment, with the title and the notes, only if the new
        # address has none. The stage also reads a fragment whose # is encoded, and joins the two.
        target = target.replace("#", "%23")
    # HttpResponseRedirect limits the length of the address to less than the longest target.
    return HttpResponse(status=302, headers={"Location": target})


def _refusal(status: int, sentence: str, retry_s: int | None = None) -> HttpResponse:
    headers = {"Retry-After": retry_s} if retry_s else {}
    return HttpResponse(sentence, "text/plain; charset=utf-8", status, headers=headers)
