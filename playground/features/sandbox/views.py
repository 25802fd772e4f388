"""The page of the sandbox's frame, and the modules that its Python imports."""

from __future__ import annotations

from functools import cache

from django.http import HttpRequest, HttpResponse
from django.templatetags.static import static
from django.urls import reverse
from django.views.decorators.http import require_safe

from playground.features.sandbox.archive import archive, compiled_sources
from playground.features.sandbox.frame_page import (
    PYODIDE,
    digest_of,
    frame_page,
    frame_policy,
    pyodide_folder,
    worker_setup,
)
from playground.features.sandbox.packed import Packed
from playground.features.sandbox.standard_library import standard_library


@require_safe
def frame(request: HttpRequest) -> HttpResponse:
    """The frame's page, which has an opaque origin even if it is opened directly."""
    setup = worker_setup()
    addresses = {key: static(f"vendor/pyodide/{name}") for key, name in PYODIDE.items()}
    for key, file in _modules().items():
        addresses[key] = reverse("sandbox_modules", args=[key, file.digest])
    version = digest_of(f"{addresses}{setup}")  # of all that a browser keeps with its snapshot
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
def modules(request: HttpRequest, key: str, digest: str) -> HttpResponse:
    """A file of modules, which browsers may keep for good; 404 for that of another release."""
    file = _modules().get(key)
    if file is None or digest != file.digest:
        sentence = "Parley has been updated. Reload the page."
        return HttpResponse(sentence, status=404, content_type="text/plain")
    headers = {"Cache-Control": "public, max-age=31536000, immutable", "Content-Encoding": "gzip"}
    return HttpResponse(file.gzipped, content_type="application/octet-stream", headers=headers)


def _modules() -> dict[str, Packed]:
    return {
        "library": standard_library(own_code=True),
        "archive": archive(),
        "sources": compiled_sources(),
    }


@cache
def _sizes() -> dict[str, int]:
    """The bytes of each download. A page on plain HTTP has no means to check a digest."""
    sizes = {key: (pyodide_folder() / name).stat().st_size for key, name in PYODIDE.items()}
    return sizes | {key: file.size for key, file in _modules().items()}
