"""The page that compares two protocols under the same accident. The browser opens a socket for
each.
"""

from __future__ import annotations

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from playground.features.pages.compare_costs import asks_for_costs, costs_address, costs_page
from playground.features.pages.compare_link import (
    BOTH,
    SIDES,
    Pair,
    Piece,
    accident_of,
    partners,
    read_pair,
    shared_accidents,
)
from playground.features.pages.errors import unknown
from playground.features.pages.link_preview import preview_path, story_for, vary_by_crawler
from playground.features.pages.page_cache import cached_page
from playground.features.pages.protocol_list import description
from protocols import catalogue, header


@require_safe
def compare(request: HttpRequest, left: str, right: str) -> HttpResponse:
    """The page with both runs. For a bad link it says what was wrong and shows the nearest valid
    runs. A link with `workload` compares costs instead.
    """
    for slug in (left, right):
        if slug not in catalogue():
            return unknown(slug)
    if asks_for_costs(request, left, right):
        return costs_page(request, left, right)
    found = read_pair(left, right, request.META["QUERY_STRING"])
    known = not found.pieces and right in partners(left)
    sentences = [story_for(request, one, known=known).result for one in found.scenarios]

    def context() -> dict[str, Any]:
        return told(found) | _preview(found, sentences) | {"costs": costs_address(left, right)}

    if found.problem:
        return render(request, "compare.html", context(), status=400)
    runs = [run.text for run in found.scenarios]
    variant = repr((found.text, found.pieces, found.refused, runs, sentences))
    page = cached_page(request, "compare.html", context, variant=variant, known=known)
    return vary_by_crawler(page, known=known)


@require_safe
def pair(request: HttpRequest, left: str, right: str) -> HttpResponse:
    """The part of the page beside the runs, for htmx. A refusal is shown there and changes nothing.

    The status is always 200, because the page takes any other for a failed request.
    """
    for slug in (left, right):
        if slug not in catalogue():
            raise Http404(slug)
    found = read_pair(left, right, request.META["QUERY_STRING"], is_action=True)
    return render(request, "_partials/compare-faults.html", told(found))


def told(found: Pair) -> dict[str, Any]:
    """The context of both templates."""
    names = _names(found)
    sentences = {
        one["text"]: one["sentence"] for run in found.scenarios for one in header(run)["do"]
    }
    return {
        "pair": found.text,
        "title": " and ".join(description(slug)["title"] for slug in found.slugs),
        "sides": [_side(found, index, names) for index in range(len(SIDES))],
        "accident": found.accident,
        "accidents": shared_accidents(*found.slugs),
        "happening": accident_of(found.slugs[0], found.accident),
        "lines": [_line(piece, names, sentences) for piece in found.pieces],
        "problem": found.problem and found.problem._asdict(),
    }


def _preview(found: Pair, sentences: list[str]) -> dict[str, str]:
    """The link preview has both results in its text, and the left run in its picture."""
    named = zip(_names(found).values(), sentences, strict=True)
    summary = " ".join(f"{name}: {result}" for name, result in named if result)
    return {
        "summary": summary or "Two runs with the same fault, on one time axis.",
        "image": preview_path(found.scenarios[0].text),
    }


def _names(found: Pair) -> dict[str, str]:
    """The name of each side. If both have the same protocol, the name says which side it is."""
    titles = [description(slug)["title"] for slug in found.slugs]
    if titles[0] == titles[1]:
        titles = [f"{title} ({side})" for title, side in zip(titles, SIDES, strict=True)]
    return dict(zip(SIDES, titles, strict=True))


def _side(found: Pair, index: int, names: dict[str, str]) -> dict[str, Any]:
    side, run = SIDES[index], found.scenarios[index]
    about = description(found.slugs[index])
    mine = accident_of(found.slugs[index], found.accident)["do"]
    return {
        "key": side,
        "name": names[side],
        "about": about,
        "scenario": run.text,
        "mishap": [one for one in header(run)["do"] if one["text"] in mine],
        "refused": [why for where, why in found.refused if where == side],
    }


def _line(piece: Piece, names: dict[str, str], sentences: dict[str, str]) -> dict[str, Any]:
    """A piece of the link as a sentence, and the sides where it applies."""
    plain = f"{piece.key} = {piece.value}"
    return {
        "text": piece.value if piece.key == "do" else "",
        "sentence": sentences.get(piece.value, piece.value) if piece.key == "do" else plain,
        "sides": " ".join(piece.taken),
        "where": "Both" if len(piece.taken) == len(SIDES) else f"{names[piece.taken[0]]} only",
        "notes": [(names[side], why) for side, why in piece.refused if piece.scope == BOTH],
        "piece": piece.text,
    }
