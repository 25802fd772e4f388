"""Middleware for requests whose host or scheme does not fit the server's settings."""

from __future__ import annotations

import re
from inspect import iscoroutinefunction
from typing import Any, Final

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.http.request import split_domain_port
from django.middleware.common import CommonMiddleware
from django.utils.decorators import sync_and_async_middleware

from playground.features.pages.errors import problem_page
from playground.infrastructure.config.environment import LOCAL_HOSTS
from playground.infrastructure.monitoring.address_advice import TRUST_PROXY, advise_once
from playground.infrastructure.security.headers import Answer

PROBES: Final = ("/healthz", "/readyz")
FORWARDING_HEADERS: Final = ("X-Forwarded-For", "X-Forwarded-Proto", "Forwarded")
HTTPS_UNKNOWN: Final = (
    "PARLEY_BASE_URL demands https, but no proxy that Parley trusts says that the request used it."
)


class HostCheck(CommonMiddleware):
    """Django's check of the host, except for probes: supervisors ask by an address of their own."""

    def process_request(self, request: HttpRequest) -> Any:
        """Raises DisallowedHost."""
        return None if request.path in PROBES else super().process_request(request)


@sync_and_async_middleware
def stop_endless_redirect(get_response: Answer) -> Answer:
    """Middleware before Django's redirect to https. It names the setting that is missing."""
    if iscoroutinefunction(get_response):

        async def later(request: HttpRequest) -> HttpResponseBase:
            return _explanation(request) or await get_response(request)

        return later
    return lambda request: _explanation(request) or get_response(request)


def _explanation(request: HttpRequest) -> HttpResponse | None:
    if request.is_secure() or not _would_come_back(request):
        return None
    if any(re.search(one, request.path.lstrip("/")) for one in settings.SECURE_REDIRECT_EXEMPT):
        return None
    advise_once(HTTPS_UNKNOWN, TRUST_PROXY)
    sentence = f"{HTTPS_UNKNOWN} This request came from {request.META.get('REMOTE_ADDR')}."
    return problem_page(
        400, "This server is not set up for its proxy", sentence, TRUST_PROXY, links=False
    )


def _would_come_back(request: HttpRequest) -> bool:
    """Whether the request would look the same after a redirect to https."""
    headers = request.headers
    if not settings.ENVIRONMENT.proxies and any(name in headers for name in FORWARDING_HEADERS):
        return True
    # Browsers send Sec-Fetch-Dest only over https, and to their own machine.
    name, _ = split_domain_port(headers.get("Host", ""))
    local = name in LOCAL_HOSTS or name.endswith(".localhost")
    return "https" in headers.get("X-Forwarded-Proto", "") or (
        "Sec-Fetch-Dest" in headers and not local
    )
