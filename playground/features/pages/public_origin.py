"""The scheme and host for absolute addresses."""

from __future__ import annotations

from django.conf import settings
from django.http import HttpRequest
from django.template import Library

register = Library()


def public_origin(request: HttpRequest) -> str:
    """Such as "https://parley.example": the public address if one is set, else the request's."""
    return settings.BASE_URL or f"{request.scheme}://{request.get_host().lower()}"


@register.simple_tag
def tunnel_origin() -> str:
    """The address of `--public`, for links that are made at a local address; else empty."""
    return settings.BASE_URL if settings.ENVIRONMENT.tunnel else ""


def needs_og_url(request: HttpRequest) -> bool:
    """WhatsApp's documentation requires og:url for a link preview. Others do not get it, because
    some sites would link to it and lose the part after "#". nginx has the same rule.
    """
    return request.headers.get("User-Agent", "").startswith("WhatsApp/")


def origin_context(request: HttpRequest) -> dict[str, str]:
    """The context processor that gives templates `origin`, and `og_url` if it is needed."""
    origin = public_origin(request)
    og_url = origin + request.get_full_path() if needs_og_url(request) else ""
    return {"origin": origin, "og_url": og_url}
