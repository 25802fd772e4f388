"""The page that shows two rows of “Which protocol?” side by side, with the same workload.

    compare/LEFT/RIGHT/?workload=command|leader&f=1|2

The page has the runs of all these choices, and its script reads the query. So a published folder
needs only one file for a pair.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render

from playground.features.pages.compare_drawing import drawing
from playground.features.pages.compare_link import SIDES
from playground.features.pages.errors import problem_page
from playground.features.pages.page_cache import cached_page
from playground.features.pages.protocol_list import description
from protocols import link_text
from protocols.search.comparison.costs import FAULT_COUNTS, WORKLOADS
from protocols.search.comparison.rows import rows

WORKLOAD: Final = "workload"
CHOICES: Final = {WORKLOAD: WORKLOADS, "f": tuple(map(str, FAULT_COUNTS))}
TEMPLATE: Final = "compare-costs.html"
NAMED_KEYS_MAX: Final = 5


def costs_address(left: str, right: str) -> str:
    """The address of a pair's costs, or "" unless the two are different rows of the table."""
    is_pair = left != right and {left, right} <= rows().keys()
    return f"/compare/{left}/{right}/?{WORKLOAD}={WORKLOADS[0]}&f=1" if is_pair else ""


def asks_for_costs(request: HttpRequest, left: str, right: str) -> bool:
    """An own protocol may have a parameter `workload`. The key then sets that parameter."""
    parameters = (one["name"] for slug in (left, right) for one in description(slug)["parameters"])
    return WORKLOAD in _query(request) and WORKLOAD not in parameters


def costs_page(request: HttpRequest, left: str, right: str) -> HttpResponse:
    """For a bad value, the page's script says what is wrong and shows the first valid one."""
    if not costs_address(left, right):
        return _no_pair(left, right)
    if wrong := wrong_query(request, CHOICES):
        return render(request, TEMPLATE, _context(left, right) | wrong, status=400)
    return cached_page(request, TEMPLATE, lambda: _context(left, right), variant=f"{left} {right}")


def wrong_query(request: HttpRequest, choices: Mapping[str, Sequence[str]]) -> dict[str, Any]:
    """The context of `_partials/address-problems.html`; empty if the query has only valid choices.

    The page's script reports a bad value, because a published folder has no server.
    """
    query = _query(request)
    left_out = [key[:60] for key in query if key not in choices][:NAMED_KEYS_MAX]
    is_wrong = left_out or any(query[key] not in choices[key] for key in query)
    return {"keys": list(choices), "left_out": left_out} if is_wrong else {}


def _query(request: HttpRequest) -> QueryDict:
    return QueryDict("&".join(link_text.query_pieces(request.META["QUERY_STRING"])))


def _no_pair(left: str, right: str) -> HttpResponse:
    unmeasured = [description(slug)["title"] for slug in (left, right) if slug not in rows()]
    sentence = (
        f"Parley does not measure the costs of {unmeasured[0]}."
        if unmeasured
        else "The link names the same protocol twice."
    )
    titles = ", ".join(row.title for row in rows().values())
    hint = f"Choose two of these: {titles}. Or remove “{WORKLOAD}” from the link."
    return problem_page(400, "These costs cannot be compared", sentence, hint)


def _context(left: str, right: str) -> dict[str, Any]:
    sides = [
        {"key": key, "slug": slug, "row": rows()[slug], "menu": _menu(left, right, key)}
        for key, slug in zip(SIDES, (left, right), strict=True)
    ]
    return {
        "title": " and ".join(rows()[slug].title for slug in (left, right)),
        "sides": sides,
        "fault_counts": FAULT_COUNTS,
        "measured": [_measured(slug) for slug in (left, right)],
    }


def _menu(left: str, right: str, side: str) -> list[dict[str, str]]:
    """All rows for one side. Choosing the other side's protocol swaps the two."""
    mine, other = (left, right) if side == SIDES[0] else (right, left)
    items = []
    for slug, row in rows().items():
        beside = mine if slug == other else other
        pair = (slug, beside) if side == SIDES[0] else (beside, slug)
        items.append({"slug": slug, "title": row.title, "href": costs_address(*pair)})
    return items


def _measured(slug: str) -> dict[str, Any]:
    """`Row` of static/js/compare/costs/measured.js."""
    row = rows()[slug]
    workloads = {}
    for name, words in zip(WORKLOADS, (row.command, row.leader), strict=True):
        workloads[name] = {
            "pattern": words.pattern if words else row.without_leader,
            "note": words.note if words else "",
            "runs": {f: drawing(slug, f, name) for f in FAULT_COUNTS},
        }
    lacks = "" if row.leader else "view change" if row.missed_turn else "leader"
    return {
        "title": row.title,
        "node": row.node,
        "lacks": lacks,
        "delaysNote": row.command.delays_note,
        "streamShare": row.command.stream_share,
        "workloads": workloads,
    }
