"""The scheme and host for absolute addresses."""

from __future__ import annotations

from django.conf import settings
from django.http import HttpRequest


def public_origin(request: HttpRequest) -> str:
    """Such as "https://parley.example": PARLEY_BASE_URL if it is set, else the request's."""
    return settings.BASE_URL or f"{request.scheme}://{request.get_host().lower()}"


def origin_context(request: HttpRequest) -> dict[str, str]:
    """The context processor that gives templates `origin`."""
    return {"origin": public_origin(request)}
