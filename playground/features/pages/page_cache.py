"""Answers with pages that are the same for every visitor, each rendered and compressed once.

Views call it after they have read the address. So all spellings of a link share one page, and the
middleware checks the host and sets the security headers as for any other answer.
nginx caches these pages too. Browsers revalidate them by a hash of the HTML, so all workers agree.
"""

from __future__ import annotations

import gzip
import re
from collections.abc import Callable
from threading import Lock
from typing import Any, Final

import brotli
from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.middleware.gzip import re_accepts_gzip
from django.template.loader import render_to_string
from django.utils.cache import get_conditional_response

from playground.features.pages.public_origin import needs_og_url, public_origin
from playground.infrastructure.body_store import Body, BodyStore, compressed

PROXY_SECONDS: Final = 10
"""how long nginx keeps a page, and so how long it may serve the previous release after an update"""
KNOWN_GZIP_LEVEL: Final = 9
OTHER_GZIP_LEVEL: Final = 1
"""Many of these pages are sent only once, so the time to compress them counts more than size."""
KNOWN_BROTLI_QUALITY: Final = 9
"""A stage becomes a sixth smaller than with gzip. The next quality takes four times as long."""
RENDER_ONCE: Final = "parley.render_once"
"""in the META of a request from `parley publish`, which needs no compressed page"""
_ACCEPTS_BROTLI: Final = re.compile(r"\bbr\b(?!\s*;\s*q=0(?![.0]*[1-9]))")  # q=0 refuses it

# Two stores, so that no number of other links displaces a known page.
KNOWN_PAGES: Final = BodyStore(bytes_max=32_000_000)
OTHER_PAGES: Final = BodyStore(bytes_max=8_000_000)

# Those who ask for a page while it is rendered wait for it. The key's hash chooses the lock.
_RENDER_LOCKS: Final = tuple(Lock() for _ in range(64))


def cached_page(
    request: HttpRequest,
    template: str,
    context: Callable[[], dict[str, Any]],
    *,
    variant: str = "",
    known: bool = True,
) -> HttpResponse:
    """The rendered template, or 304 if the browser has it.

    `variant` must contain everything from the request that `context` depends on. A page is `known`
    if it is one of the limited number that Parley itself links to.
    """
    # With DEBUG, templates change while the server runs. og:url differs between spellings.
    if settings.DEBUG or needs_og_url(request) or RENDER_ONCE in request.META:
        return HttpResponse(render_to_string(template, context(), request))
    store = KNOWN_PAGES if known else OTHER_PAGES
    origin = public_origin(request)
    key = f"{origin} {template} {variant}"
    if (page := store.get(key)) is None:
        with _RENDER_LOCKS[hash(key) % len(_RENDER_LOCKS)]:
            if (page := store.get(key)) is None:
                html = render_to_string(template, context() | {"origin": origin})
                page = _compressed_page(html.encode(), known=known)
                store.add(key, page)
    response = conditional_response(request, page)
    if response.has_header("ETag"):  # 200 or 304; nginx must not keep one client's 412 for all
        # In this order: nginx 1.22 stores nothing if it reads "no-cache" first.
        response["X-Accel-Expires"] = PROXY_SECONDS
        response["Cache-Control"] = "no-cache"  # browsers revalidate, so they notice an update
    return response


def _compressed_page(html: bytes, *, known: bool) -> Body:
    if not known:
        return compressed(html, OTHER_GZIP_LEVEL)
    smaller = brotli.compress(html, quality=KNOWN_BROTLI_QUALITY)
    return compressed(html, KNOWN_GZIP_LEVEL)._replace(brotli=smaller)


def conditional_response(
    request: HttpRequest, body: Body, content_type: str | None = None
) -> HttpResponse:
    """The body (by default HTML) in an encoding that the client accepts, or 304 or 412."""
    accepted = request.META.get("HTTP_ACCEPT_ENCODING", "")
    if body.brotli and _ACCEPTS_BROTLI.search(accepted):
        whole = HttpResponse(body.brotli, content_type, headers={"Content-Encoding": "br"})
    elif re_accepts_gzip.search(accepted):
        whole = HttpResponse(body.gzipped, content_type, headers={"Content-Encoding": "gzip"})
    else:
        whole = HttpResponse(gzip.decompress(body.gzipped), content_type)
    whole["ETag"] = body.etag
    whole["Vary"] = "Accept-Encoding"
    return get_conditional_response(request, etag=body.etag, response=whole) or whole
