"""The page of a run, and the answers to its parameter form.

No page simulates a visitor's run: the socket does. For link previews see `link_preview.py`.
The exception is a drawn diagram, whose run has at most two events for each intervention.
"""

from __future__ import annotations

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from playground.features.pages.errors import unknown
from playground.features.pages.essay_sources import split_source
from playground.features.pages.first_frame import first_frame
from playground.features.pages.link_preview import preview_path, story_for, vary_by_crawler
from playground.features.pages.link_repair import Problem, nearest_scenario, with_fitting
from playground.features.pages.page_cache import cached_page
from playground.features.pages.parameter_form import ScenarioForm, form_of
from playground.features.pages.protocol_links import first_tour, protocol_links
from playground.features.pages.protocol_list import (
    description,
    families,
    first_scenario,
    linked_scenarios,
    slugs_with_runs,
)
from playground.features.pages.run_title import title_of_run
from protocols import Scenario, catalogue, header, link_text, own_slugs, parse
from protocols.search.bug_parameters import offer_for_bug

RUN_KEYS = ("seed=", "do=", "live=", "until=")  # every link that Parley writes has a seed


@require_safe
def stage(request: HttpRequest, slug: str) -> HttpResponse:
    """The page of a run. For a bad link it says what was wrong and shows the nearest valid run."""
    if slug not in slugs_with_runs():
        return unknown(slug)
    scenario, problem = read_link(slug, request.META["QUERY_STRING"])
    text = scenario.text
    known = text in linked_scenarios(slug)
    story = story_for(request, scenario, known=known)

    def context() -> dict[str, Any]:
        return on_stage(scenario) | {
            "forerun": first_frame(text),
            "summary": story.description(scenario),
            "image": preview_path(text),
        }

    if problem:
        return render(request, "stage.html", context() | {"problem": problem._asdict()}, status=400)
    variant = f"{text} {story}"
    page = cached_page(request, "stage.html", context, variant=variant, known=known)
    return vary_by_crawler(page, known=known)


def on_stage(scenario: Scenario) -> dict[str, Any]:
    """The template's context for a run."""
    slug = scenario.text.partition("/")[0]
    head = header(scenario)
    return _about(slug) | {
        "title_of_run": title_of_run(scenario),
        "families": families(),
        "protocol_links": protocol_links(slug),
        "first_tour": first_tour(slug),
        "scenario": scenario.text,
        "header": head,
        "offers_adversary": slug == "paxos" and slug not in own_slugs(),
        "editable": slug in catalogue() and slug not in own_slugs(),
        **form_of(scenario, description(slug)).template_context(),
    }


@require_safe
def parameters(request: HttpRequest, slug: str) -> HttpResponse:
    """The parameter form with its errors, or with the scenario that it stands for.

    The status is always 200, because the page takes any other for a failed request.
    """
    if slug not in slugs_with_runs():
        raise Http404(slug)
    form = ScenarioForm(description(slug), request.GET.getlist("do"), data=request.GET)
    scenario, problem = _judged(form) if form.is_valid() else (None, None)
    if scenario:
        notes, form = form.notes_for(scenario), form_of(scenario, description(slug))
        form.offer, form.notes = offer_for_bug(scenario.text), notes
    context = _about(slug) | {
        **form.template_context(),
        "scenario": scenario.text if scenario else "",
        "problem": problem and problem._asdict(),
    }
    return render(request, "_partials/parameter-form.html", context)


def _about(slug: str) -> dict[str, Any]:
    about = description(slug)
    return {
        "slug": slug,
        "description": about,
        "title": about["title"],
        "sources": [split_source(text) for text in about["sources"]],
    }


def read_link(slug: str, query: str) -> tuple[Scenario, Problem | None]:
    """The nearest valid scenario, and what was wrong. An empty query means the first preset.

    A given state without any of `RUN_KEYS` means free play, in which the user says what happens.
    """
    pieces = link_text.query_pieces(query, [one["name"] for one in description(slug)["parameters"]])
    if not pieces:
        return parse(first_scenario(slug)), None
    scenario, problem = nearest_scenario(slug, query)
    is_open = scenario.given_states and not any(one.startswith(RUN_KEYS) for one in pieces)
    return scenario.as_live() if is_open else scenario, problem


def _judged(form: ScenarioForm) -> tuple[Scenario | None, Problem | None]:
    """The scenario of a form whose fields are valid one by one.

    Interventions that do not fit the new parameters (node 7 of now 4) are left out and reported. If
    the fields do not fit together it is an error, so that nothing that was typed is silently
    ignored.
    """
    scenario, problem = nearest_scenario(form.slug, form.query())
    if problem:
        form.offer = offer_for_bug(f"{form.slug}/?{form.query()}")
        field = "mutation" if form.offer else form.refused_field(problem.sentence)
        # An error of a field removes its cleaned value, so this comes after `query`.
        form.add_error(field, f"{problem.sentence} {problem.hint}".strip())
        return None, None
    return with_fitting(scenario, form.changes)
