"""The front page: a search, a running diagram, a first tour, and the protocols."""

from __future__ import annotations

from functools import cache
from typing import Any, Final
from urllib.parse import urlencode

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe
from django.views.decorators.vary import vary_on_headers

from playground.features.pages.catalogue.search import nearest_searches, search
from playground.features.pages.catalogue.search_index import Index
from playground.features.pages.catalogue.showcase import (
    family_rows,
    featured,
    featured_failures,
    is_in_library,
)
from playground.features.pages.catalogue.stemming import stems
from playground.features.pages.catalogue.synonyms import EXAMPLE
from playground.features.pages.catalogue.tools import TOOLS, matching_tools
from playground.features.pages.compare_link import pairs
from playground.features.pages.known_results import result_of
from playground.features.pages.page_cache import cached_page
from playground.features.pages.protocol_list import (
    FAMILIES,
    OWN_FAMILY,
    cards,
    description,
    families,
)
from playground.features.pages.tour_list import tour_cards
from playground.infrastructure.security.headers import may_contain_frames
from protocols import __version__
from protocols.search.comparison.rows import rows
from protocols.story import glossary

DEMO_SLUG: Final = "byzantine-generals"
QUERY_MAX: Final = 100
"""characters of a query; the rest is ignored"""
SCENARIOS_PER_PAGE: Final = 12
"""also the most presets that one search simulates"""


@may_contain_frames
@require_safe
@vary_on_headers("HX-Request")
def catalogue(request: HttpRequest) -> HttpResponse:
    """`?q=` searches, `?family=` keeps to one family, `?page=` shows further scenarios.

    While the visitor types, htmx asks for the same address and gets only the results.
    """
    query = " ".join(request.GET.get("q", "")[:QUERY_MAX].split())
    chosen = request.GET.get("family", "")
    family = chosen if chosen in families() else ""
    page_number = request.GET.get("page")
    if "HX-Request" in request.headers:
        context = _results_context(query, family, page_number)
        results = render(request, "_partials/catalogue-results.html", context)
        results["Cache-Control"] = "no-store"  # or Back may show this part instead of the page
        return results
    return cached_page(
        request,
        "catalogue.html",
        lambda: _page_context(query, family, page_number),
        variant=repr((query, family, page_number)),
        known=not query and page_number is None,
    )


def published_context() -> dict[str, Any]:
    """For a published folder, whose script chooses among `all_cards`."""
    tools = [one for one in TOOLS if not one.needs_server]
    published = {"all_cards": list(cards().values()), "tools": tools}
    return _page_context("", "", None) | published


def _page_context(query: str, family: str, page_number: str | None) -> dict[str, Any]:
    return _results_context(query, family, page_number) | {
        "example": EXAMPLE,
        "query_max": QUERY_MAX,
        "tours": list(tour_cards().values()),
        "demo": cards()[DEMO_SLUG] if is_in_library(DEMO_SLUG) else None,
        "own_cards": families().get(OWN_FAMILY),
        "version": __version__,
    }


def _results_context(query: str, family: str, page_number: str | None) -> dict[str, Any]:
    context: dict[str, Any] = {
        "query": query,
        "family": family,
        "purpose": FAMILIES.get(family, ""),
        "featured": featured,
        "failures": featured_failures,
        "families": family_rows,
        "protocol_count": len(cards()),
        "tools": matching_tools(query) if query or family else TOOLS,
    }
    if query or family:
        context |= _results(query, family, page_number)
    return context


def _results(query: str, family: str, page_number: str | None) -> dict[str, Any]:
    found = search(_index(), query, family)
    query_stems = stems(query)
    definitions = [term for term in glossary.TERMS if stems(term.name) == query_stems]
    if found.is_empty:
        return {"nearest": nearest_searches(_index(), query), "definitions": definitions}
    slugs = [about["slug"] for about in found.protocols]
    page = Paginator(found.scenarios, SCENARIOS_PER_PAGE).get_page(page_number)
    return {
        "cards": [cards()[slug] for slug in slugs],
        "found_tours": found.tours,
        "is_answer": found.is_answer,
        "free_play": found.free_play,
        "nearest": nearest_searches(_index(), query) if found.free_play else [],
        "page": page,
        "search_query": urlencode({k: v for k, v in (("q", query), ("family", family)) if v}),
        "scenarios": [
            {"protocol": about, "preset": preset, "result": result_of(preset["query"])}
            for about, preset in page
        ],
        "definitions": definitions,
        "pairs": [(cards()[a], cards()[b]) for a, b in pairs() if query and {a, b} <= {*slugs}],
        "are_in_table": len(rows().keys() & slugs) > 1,
    }


@cache
def _index() -> Index:
    return Index(map(description, cards()), tour_cards().values())
