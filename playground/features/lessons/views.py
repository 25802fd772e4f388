"""`POST /learn/read` and `POST /learn/solve`. Both refuse with `{"errors": [LessonError]}`."""

from __future__ import annotations

from collections.abc import Callable

from django.core.handlers.asgi import ASGIRequest
from django.http import JsonResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from playground.features.lessons.reading import read_in_child, solve_in_child
from playground.infrastructure.render_pool.job import RenderBug, TooManyPictures, Unavailable
from playground.infrastructure.security.address_limits import request_address
from playground.infrastructure.security.origin import allowed
from protocols import Refused
from protocols.teaching.lessons.errors import BadLesson
from protocols.teaching.lessons.file_text import decode
from protocols.teaching.lessons.limits import FILE_MAX_BYTES


@csrf_exempt  # a token would need a cookie; the Origin header is checked instead
@require_POST
def read(request: ASGIRequest) -> JsonResponse:
    """Answers a lesson's file with a LessonFile."""
    return respond(request, read_in_child)


@csrf_exempt
@require_POST
def solve(request: ASGIRequest) -> JsonResponse:
    """Answers a task's link with `{"steps": [SolutionStep]}`."""
    return respond(request, lambda link, address: {"steps": solve_in_child(link, address)})


def respond(request: ASGIRequest, answer: Callable[[str, str], object]) -> JsonResponse:
    """Responds with `answer(text of the body, client's address)`, or with its refusal."""
    if not allowed(dict(request.scope)):
        return refusal(403, "Only the pages of this server can open tours.")
    try:
        text = decode(request.read(FILE_MAX_BYTES + 1))
        return JsonResponse(answer(text, request_address(request)))
    except BadLesson as bad:
        return JsonResponse({"errors": bad.errors}, status=400)
    except Unavailable as refused:
        return refusal(429 if isinstance(refused, TooManyPictures) else 503, str(refused))
    except Refused as refused:
        return refusal(400, str(refused))
    except RenderBug:
        return refusal(500, "Reading this tour failed. The server has logged the error.")


def refusal(status: int, sentence: str) -> JsonResponse:
    """A refusal for which no line of a file is at fault."""
    return JsonResponse({"errors": [{"line": 1, "sentence": sentence}]}, status=status)
