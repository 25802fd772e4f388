"""Health checks: `/healthz` says that the process answers, `/readyz` that it takes visitors."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import ClassVar

from django.http import HttpRequest, JsonResponse
from django.views.decorators.http import require_safe


class Readiness:
    """`stopping` is set once, when the process is told to stop."""

    stopping: ClassVar[bool] = False


@require_safe
def healthz(request: HttpRequest, wire: int) -> JsonResponse:
    """For a supervisor: the process answers. Also tells the version of the wire."""
    return JsonResponse({"status": "ok", "wire": wire})


@require_safe
async def readyz(request: HttpRequest, problem: Callable[[], Awaitable[str]]) -> JsonResponse:
    """For a proxy: whether this process takes new visitors. It does not while it is stopping, or
    while `problem` gives a reason.
    """
    reason = "stopping" if Readiness.stopping else await problem()
    return JsonResponse({"status": reason or "ready"}, status=503 if reason else 200)
