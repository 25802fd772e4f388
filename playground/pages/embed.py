"""The page of a run that other sites show in a frame. No other page may be framed."""

from __future__ import annotations

from typing import Any

from csp.decorators import csp_replace
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.http import require_safe

from playground.pages.first_frame import first_frame
from playground.pages.page_cache import cached_page
from playground.pages.protocol_list import description, linked_scenarios
from playground.pages.run_title import title_of_run
from playground.pages.stage import read_link
from protocols import catalogue, header


@xframe_options_exempt
# No directive at all: `*` would exclude slides that are opened from a file.
@csp_replace({"frame-ancestors": None})  # type: ignore[arg-type]  # its types allow no `slug`
@require_safe
def embed(request: HttpRequest, slug: str) -> HttpResponse:
    """The run, or what is wrong with its link.

    Unlike the stage it does not show the nearest valid run, which the text around the frame would
    not describe.
    """
    if slug not in catalogue():
        return _bad_link(request, 404, f"No protocol is called “{slug[:60]}”.", "/")
    query = request.META["QUERY_STRING"]
    scenario, problem = read_link(slug, query)
    if problem:
        return _bad_link(request, 400, f"{problem.sentence} {problem.hint}", f"/{slug}/?{query}")

    def context() -> dict[str, Any]:
        return {
            "title": title_of_run(header(scenario)),
            "description": description(slug),
            "scenario": scenario.text,
            "forerun": first_frame(scenario.text),
            "link": f"/{scenario.text}",
        }

    known = scenario.text in linked_scenarios(slug)
    return cached_page(request, "embed.html", context, variant=scenario.text, known=known)


def _bad_link(request: HttpRequest, status: int, problem: str, link: str) -> HttpResponse:
    context = {"title": "Parley", "problem": problem, "link": link}
    return render(request, "embed.html", context, status=status)
