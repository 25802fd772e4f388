"""The views of pictures. Any site may show or fetch them. Errors are sentences in plain text."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import wraps
from typing import Final

from django.core.handlers.asgi import ASGIRequest
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.log import log_response
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from playground.features.pages.link_preview import known_story, rendered_story
from playground.features.pages.page_cache import conditional_response
from playground.features.pages.protocol_list import description, linked_scenarios
from playground.features.pages.public_origin import public_origin
from playground.features.pages.run_title import name_of_run
from playground.features.pictures.picture_link import (
    read_picture_query,
    read_qr_path,
    read_scenario,
)
from playground.infrastructure.render_pool import render_limits
from playground.infrastructure.render_pool.job import Job, RenderBug, TooManyPictures, Unavailable
from playground.infrastructure.render_pool.renderer import RENDERER
from playground.infrastructure.security.address_limits import request_address
from playground.infrastructure.security.origin import allowed
from protocols import Refused, errors, get, parse
from protocols.pictures.options import PictureOptions, sender_fields

TEXT: Final = "text/plain; charset=utf-8"
CONTENT_TYPES: Final = {
    "svg": "image/svg+xml",
    "png": "image/png",
    "gif": "image/gif",
    "mmd": TEXT,
    "txt": TEXT,
    "json": "application/json",
}
NEUTRAL_TITLES: Final = {
    "parley": "See how distributed protocols work",
    "challenges": "Challenges: break a protocol",
    "glossary": "Glossary of distributed protocols",
    "class": "Join the class",
}
"""by the page's name, so that nobody can put a text of their own on a picture"""
PROXY_SECONDS: Final = 1
"""how long nginx answers with a picture before it asks a worker whether that has changed"""
REVALIDATE: Final = {"X-Accel-Expires": str(PROXY_SECONDS), "Cache-Control": "no-cache"}
"""An update can correct a run. In this order: nginx 1.22 stores nothing after `no-cache`."""
RETRY_SECONDS: Final = 60
WORDS_MAX_BYTES: Final = 300_000
"""enough for the longest title, notes and labels; escaped, a letter takes up to 12 bytes"""


class NotFound(Refused):
    """The path names no protocol or no format."""


class Forbidden(Refused):
    """The request comes from a page of another site."""


View = Callable[..., HttpResponse]


def with_sentences(answer: View) -> View:
    """The view that any site may fetch, and that answers a refusal with its sentence."""

    @wraps(answer)
    def view(request: HttpRequest, **route: str) -> HttpResponse:
        try:
            response = answer(request, **route)
        except Refused as refused:
            response = _refusal(refused)
        except RenderBug:
            response = _sentence(
                500, "Drawing this picture failed. The server has logged the error."
            )
        response["Cross-Origin-Resource-Policy"] = "cross-origin"
        response["Access-Control-Allow-Origin"] = "*"
        return response

    return view


def _file_view(read_job: Callable[..., Job]) -> View:
    @wraps(read_job)
    def view(request: HttpRequest, **route: str) -> HttpResponse:
        return _file(request, read_job(request, **route), route.get("slug", "parley"))

    return with_sentences(view)


def picture_view(read_job: Callable[..., Job]) -> View:
    """The view that answers with the file of the job that `read_job` finds in the request."""
    return require_safe(_file_view(read_job))


def export_view(read_job: Callable[..., Job]) -> View:
    """As `picture_view`. It also takes a POST, whose body has a sender's title and notes."""
    # A token would need a cookie; `_words` checks the Origin header instead.
    return csrf_exempt(require_http_methods(["GET", "HEAD", "POST"])(_file_view(read_job)))


@export_view
def run_file(request: HttpRequest, slug: str, suffix: str) -> Job:
    """`/SLUG/run.SUFFIX?SCENARIO&theme=dark&ticks=A-B&events=N&show=all`"""
    _check_suffix(suffix, *CONTENT_TYPES)
    return _job(request, slug, f"run.{suffix}", ("theme", "ticks", "events", "show"))


@picture_view
def state_view(request: HttpRequest, slug: str) -> Job:
    """`/SLUG/view.svg?SCENARIO&theme=dark&view=ID&event=N`"""
    return _job(request, slug, "view.svg", ("theme", "view", "event"))


@export_view
def slide(request: HttpRequest, slug: str, suffix: str) -> Job:
    """`/SLUG/slide.SUFFIX?SCENARIO&view=ID`, and the options of `run_file`"""
    _check_suffix(suffix, "svg", "png")
    return _job(request, slug, f"slide.{suffix}", ("theme", "ticks", "events", "show", "view"))


@export_view
def storyboard(request: HttpRequest, slug: str, suffix: str) -> Job:
    """`/SLUG/storyboard.SUFFIX?SCENARIO&view=ID&panels=A,B,C`, and the options of `run_file`"""
    _check_suffix(suffix, "svg", "png")
    names = ("theme", "ticks", "events", "show", "view", "panels")
    return _job(request, slug, f"storyboard.{suffix}", names)


@picture_view
def run_preview(request: HttpRequest, slug: str) -> Job:
    """`/SLUG/preview.png?SCENARIO`: the picture of a link preview."""
    _check_protocol(slug)
    return Job("preview.png", read_scenario(slug, request.META["QUERY_STRING"]))


@require_safe
@with_sentences
def preview_texts(request: HttpRequest, slug: str) -> HttpResponse:
    """`/SLUG/preview.json?SCENARIO`: the texts that a chat shows with that picture."""
    _check_protocol(slug)
    scenario = read_scenario(slug, request.META["QUERY_STRING"])
    if scenario in linked_scenarios(slug):
        story = known_story(scenario)
    else:
        story = rendered_story(scenario, request_address(request), render_limits.answer_seconds)
    parsed = parse(scenario)
    texts = {
        "site": f"Parley · {description(slug)['title']}",
        "title": name_of_run(parsed),
        "description": story.description(parsed),
    }
    return JsonResponse(texts, headers=REVALIDATE)


@picture_view
def neutral_preview(request: HttpRequest) -> Job:
    """`/preview.png?page=NAME`: the picture of a link preview that shows no run."""
    page = request.GET.get("page", "parley")
    if page not in NEUTRAL_TITLES:
        known = f"Known: {', '.join(NEUTRAL_TITLES)}."
        raise errors.Malformed(f"There is no preview of the page “{page[:60]}”.", known)
    return Job("neutral.png", NEUTRAL_TITLES[page])


@picture_view
def qr(request: HttpRequest, suffix: str) -> Job:
    """`/qr.SUFFIX?path=PATH`: the QR code of a run or a short link on this server."""
    _check_suffix(suffix, "svg", "png")
    return Job(f"qr.{suffix}", public_origin(request) + read_qr_path(request.GET.get("path", "")))


def _job(request: HttpRequest, slug: str, kind: str, options: tuple[str, ...]) -> Job:
    _check_protocol(slug)
    query = request.META["QUERY_STRING"]
    scenario, chosen = read_picture_query(slug, query, public_origin(request), options)
    return Job(kind, scenario, replace(chosen, words=_words(request)))


def _words(request: HttpRequest) -> str:
    """No address and no other site's form can make this server show a stranger's words."""
    if request.method != "POST":
        return ""
    if not (isinstance(request, ASGIRequest) and allowed(dict(request.scope))):
        raise Forbidden("Only the pages of this server can add a title and notes to a picture.")
    body = request.read(WORDS_MAX_BYTES + 1)
    if len(body) > WORDS_MAX_BYTES:
        sentence = f"The title and the notes may have {WORDS_MAX_BYTES:,} bytes together."
        raise errors.LimitReached(sentence, "Shorten some notes.")
    return sender_fields(PictureOptions(words=body.decode(errors="replace")))


def _check_protocol(slug: str) -> None:
    try:
        get(slug)
    except Refused as refused:
        raise NotFound(refused.sentence, refused.hint) from None


def _check_suffix(suffix: str, *known: str) -> None:
    if suffix not in known:
        raise NotFound(f"There is no format “{suffix[:60]}”.", f"Known: {', '.join(known)}.")


def _file(request: HttpRequest, job: Job, name: str) -> HttpResponse:
    body = RENDERER.render(job, request_address(request))
    response = conditional_response(request, body, CONTENT_TYPES[job.kind.partition(".")[2]])
    if response.has_header("ETag"):  # 200 or 304, not 412
        caching = {"Cache-Control": "no-store"} if request.method == "POST" else REVALIDATE
        for header, value in caching.items():
            response[header] = value
        response["Content-Disposition"] = f'inline; filename="{name}-{job.kind}"'
    return response


def _refusal(refused: Refused) -> HttpResponse:
    if not isinstance(refused, Unavailable):
        return _sentence({NotFound: 404, Forbidden: 403}.get(type(refused), 400), str(refused))
    response = _sentence(429 if isinstance(refused, TooManyPictures) else 503, str(refused))
    response["Retry-After"] = RETRY_SECONDS
    # Otherwise Django logs each 503 as an error, and a flood of requests fills the log.
    log_response("A picture was refused: %s", refused.sentence, response=response, level="info")
    return response


def _sentence(status: int, text: str) -> HttpResponse:
    return HttpResponse(f"{text}\n", TEXT, status, headers={"Cache-Control": "no-store"})
