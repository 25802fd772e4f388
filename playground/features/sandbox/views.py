"""The page of the sandbox's frame, and the archive of protocols/."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from typing import Any, TypeVar, cast

from csp.constants import SELF
from csp.decorators import csp_update
from django.http import HttpRequest, HttpResponse
from django.templatetags.static import static
from django.urls import reverse
from django.views.decorators.http import require_safe

from playground.features.sandbox.archive import archive
from playground.features.sandbox.frame_page import (
    PYODIDE,
    digest_of,
    frame_page,
    frame_policy,
    pyodide_folder,
    worker_setup,
)

View = TypeVar("View", bound=Callable[..., Any])


def allows_sandbox(view: View) -> View:
    """Lets the view's page contain the frame. The frame cannot navigate to another site."""
    return cast(View, csp_update({"frame-src": [SELF]})(view))


@require_safe
def frame(request: HttpRequest) -> HttpResponse:
    """The frame's page, which has an opaque origin even if it is opened directly."""
    setup = worker_setup()
    addresses = {key: static(f"vendor/pyodide/{name}") for key, name in PYODIDE.items()}
    addresses["archive"] = reverse("sandbox_archive", args=[archive().digest])
    version = digest_of(f"{addresses}{setup['worker']}")  # of all that a snapshot depends on
    manifest = {"addresses": addresses, "sizes": _sizes(), "version": version, "setup": setup}
    policy = f"sandbox allow-scripts; {frame_policy()}; frame-ancestors 'self'"
    return HttpResponse(
        frame_page(manifest),
        headers={
            "Content-Security-Policy": policy,
            "X-Frame-Options": "SAMEORIGIN",
            "Cache-Control": "no-cache",
        },
    )


@require_safe
def protocols_archive(request: HttpRequest, digest: str) -> HttpResponse:
    """The archive, which browsers may keep for good; 404 for that of another release."""
    if digest != archive().digest:
        sentence = "Parley has been updated. Reload the page."
        return HttpResponse(sentence, status=404, content_type="text/plain")
    headers = {"Cache-Control": "public, max-age=31536000, immutable", "Content-Encoding": "gzip"}
    return HttpResponse(archive().gzipped, content_type="application/json", headers=headers)


@cache
def _sizes() -> dict[str, int]:
    """The bytes of each download. A page on plain HTTP has no means to check a digest."""
    sizes = {key: (pyodide_folder() / name).stat().st_size for key, name in PYODIDE.items()}
    return sizes | {"archive": archive().size}
