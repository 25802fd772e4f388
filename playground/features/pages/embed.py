"""The pages of a run and of a tour that other sites show in a frame. No other may be framed."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.csp import csp_override
from django.views.decorators.http import require_safe

from playground.features.pages import tours
from playground.features.pages.first_frame import first_frame
from playground.features.pages.page_cache import cached_page
from playground.features.pages.protocol_list import description, linked_scenarios, slugs_with_runs
from playground.features.pages.run_title import title_of_run
from playground.features.pages.stage import read_link
from playground.features.pages.tour_list import tour_cards
from protocols import catalogue


def may_be_framed[View: Callable[..., Any]](view: View) -> View:
    """Lets any site show the view's page in a frame."""
    # No directive at all: `*` would exclude slides that are opened from a file.
    policy = {**settings.SECURE_CSP, "frame-ancestors": []}
    return xframe_options_exempt(csp_override(policy)(view))


@may_be_framed
@require_safe
def embed(request: HttpRequest, slug: str) -> HttpResponse:
    """The run, or what is wrong with its link.

    Unlike the stage it does not show the nearest valid run, which the text around the frame would
    not describe.
    """
    if slug not in slugs_with_runs():
        return _bad_link(request, 404, f"No protocol is called “{slug[:60]}”.", "/")
    query = request.META["QUERY_STRING"]
    scenario, problem = read_link(slug, query)
    if problem:
        return _bad_link(request, 400, f"{problem.sentence} {problem.hint}", f"/{slug}/?{query}")

    def context() -> dict[str, Any]:
        return {
            "title": title_of_run(scenario),
            "description": description(slug),
            "scenario": scenario.text,
            "forerun": first_frame(scenario.text),
            "link": f"/{scenario.text}",
        }

    known = scenario.text in linked_scenarios(slug)
    return cached_page(request, "embed.html", context, variant=scenario.text, known=known)


@may_be_framed
@require_safe
def embedded_tour(request: HttpRequest, name: str, step: int = 0) -> HttpResponse:
    """A step of one of Parley's tours."""
    if name not in tour_cards():
        return _bad_link(request, 404, f"No tour is called “{name[:60]}”.", "/learn/", "tour")
    return tours.tour(request, name, step, embedded=True)


@may_be_framed
@require_safe
def embedded_lesson(request: HttpRequest, step: int = 0) -> HttpResponse:
    """A teacher's own lesson, never its editor. The page's script corrects protocol and step."""
    slug = request.GET.get("protocol", "")
    known = slug if slug in catalogue() else next(iter(catalogue()))
    return tours.own_lesson_stage(request, known, embedded=True)


def _bad_link(
    request: HttpRequest, status: int, problem: str, link: str, subject: str = "run"
) -> HttpResponse:
    context = {"title": "Parley", "subject": subject, "problem": problem, "link": link}
    return render(request, "embed.html", context, status=status)
