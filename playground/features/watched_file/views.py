"""What open pages ask about the file. No request can name a file or bring code."""

from __future__ import annotations

from typing import Any, Final
from urllib.parse import urlsplit

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.template import Library
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from playground.features.watched_file.watcher import WATCHER
from playground.infrastructure.child_processes import own_source
from playground.infrastructure.config.local_network import is_this_machine
from playground.infrastructure.monitoring.bug_log import log_bug
from playground.runs.simulator.simulation_thread import perform
from protocols import Refused, Run, describe, errors, salvage
from protocols.search.bug_parameters import offer_for_bug

register = Library()
ONLY_THE_AUTHOR: Final = (
    "Parley gives the protocol’s code only to its own computer, and never while it has a public "
    "address. Run “parley export FILE.py LINK --changes --output run.html” there."
)
PROXY_HEADERS: Final = ("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto")


@register.simple_tag
def file_state() -> dict[str, Any]:
    """The `FileState` with which a page is rendered."""
    return WATCHER.state._asdict()


@require_safe
@never_cache
def state(request: HttpRequest) -> JsonResponse:
    """The current `FileState`."""
    return JsonResponse(file_state())


@require_safe
@never_cache
def source(request: HttpRequest) -> HttpResponse:
    """`main` and `files` of the last good version, for a web page whose readers may change the run.

    403 for all but the author: a class may use this server, and the file may be a solution.
    """
    if not _is_author(request):
        return HttpResponse(ONLY_THE_AUTHOR, "text/plain; charset=utf-8", status=403)
    if (current := own_source.current()) is None:
        raise Http404
    return JsonResponse({"main": current[0], "files": current[1]})


def _is_author(request: HttpRequest) -> bool:
    """A request through a tunnel can look exactly like one from this computer."""
    if settings.BASE_URL or any(name in request.headers for name in PROXY_HEADERS):
        return False
    host = urlsplit(f"//{request.get_host()}").hostname or ""
    return is_this_machine(host) and is_this_machine(request.META.get("REMOTE_ADDR", ""))


@require_safe
@never_cache
async def nearest(request: HttpRequest) -> JsonResponse:
    """`?scenario=TEXT`: the nearest valid `scenario`, its protocol's `description`, and `problems`,
    a sentence for each part that was left out, perhaps with the `offer` of a value that the bug
    needs. Or only `mistake`, a sentence.
    """
    answer, _ = await perform(_answer, request.GET.get("scenario", ""), run=False)
    return JsonResponse(answer)


@require_safe
@never_cache
async def trial(request: HttpRequest) -> JsonResponse:
    """As `nearest`, but it also runs the scenario: a page keeps its run if the new one fails."""
    answer, _ = await perform(_answer, request.GET.get("scenario", ""), run=True)
    return JsonResponse(answer)


def _answer(text: str, *, run: bool) -> dict[str, Any]:
    if (slug := text.partition("/")[0]) not in WATCHER.state.slugs:
        return {"mistake": f"{WATCHER.path.name} defines no protocol “{slug[:60]}”."}
    try:
        scenario, problems = salvage(text)
        for problem in problems:
            if isinstance(problem.__cause__, errors.ProtocolMistake):
                return {"mistake": problem.sentence}
        offer = offer_for_bug(text)
        if run:
            Run(scenario).finish().report()
    except (Refused, errors.ProtocolBug) as error:
        log_bug(text, error)
        return {"mistake": error.sentence}
    sentences = [str(problem) for problem in problems]
    answer = {"scenario": scenario.text, "description": describe(slug), "problems": sentences}
    return {**answer, "offer": offer} if offer else answer
