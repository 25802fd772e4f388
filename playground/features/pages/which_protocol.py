"""`/compare/`: the table “Which protocol?”, and the list of pairs under the same fault."""

from __future__ import annotations

from itertools import groupby
from typing import Any, Final

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from playground.features.pages.compare_costs import CHOICES, wrong_query
from playground.features.pages.compare_link import opens_on, pairs
from playground.features.pages.page_cache import cached_page
from playground.features.pages.protocol_list import description
from playground.features.pages.stage import stage
from playground.features.pages.table_cells import COLUMNS, cells, row_cells
from playground.features.pages.thumbnails import thumbnail
from protocols import own_slugs
from protocols.search.comparison.costs import FAULT_COUNTS
from protocols.search.comparison.rows import group_of, rows

TEMPLATE: Final = "which-protocol.html"


@require_safe
def table_or_own_protocol(request: HttpRequest) -> HttpResponse:
    """`parley compare.py` had this address first. The table is also at `/compare/table/`."""
    return stage(request, "compare") if "compare" in own_slugs() else table(request)


@require_safe
def table(request: HttpRequest) -> HttpResponse:
    """One page has the cells for every f, so that it also works in a published folder."""
    if wrong := wrong_query(request, {"f": CHOICES["f"]}):
        return render(request, TEMPLATE, _context() | wrong, status=400)
    return cached_page(request, TEMPLATE, _context)


@require_safe
def picture(_request: HttpRequest, slug: str, f: int, column: str) -> HttpResponse:
    """A cell's thumbnail. All of them would make the page large, so the page asks for each."""
    if slug not in rows() or f not in FAULT_COUNTS or column not in COLUMNS:
        raise Http404(slug)
    cell = row_cells(slug, f)[column]
    first, last = cell.ticks
    svg = thumbnail(cell.link.partition("#")[0], first_tick=first, last_tick=last)
    return HttpResponse(svg, content_type="text/plain; charset=utf-8")  # needs the page's colours


def picture_path(slug: str, f: int, column: str) -> str:
    """Where `picture` answers."""
    return f"/compare/table/{slug}.{f}.{column}.txt"


def _context() -> dict[str, Any]:
    tables = {f: cells(f) for f in FAULT_COUNTS}

    def shown(slug: str, f: int, column: str) -> dict[str, Any]:
        cell = tables[f][slug][column]
        nodes = int(cell.value) if column == "nodes" and cell.value.isdigit() else 0
        return cell._asdict() | {
            "f": f,
            "picture": picture_path(slug, f, column),
            "are_faulty": [number >= nodes - f for number in range(nodes)],
        }

    def line(slug: str) -> dict[str, Any]:
        columns = [
            {
                "key": key,
                "label": label,
                "cells": [shown(slug, f, key) for f in FAULT_COUNTS],
            }
            for key, label in COLUMNS.items()
        ]
        return {"slug": slug, "row": found[slug], "columns": columns}

    def delays(slug: str) -> int:
        return tables[FAULT_COUNTS[0]][slug]["delays"].number or 0

    found = rows()
    groups = groupby(found, lambda slug: group_of(slug, found[slug]))
    return {
        "fault_counts": FAULT_COUNTS,
        "groups": [[line(slug) for slug in sorted(slugs, key=delays)] for _, slugs in groups],
        "pairs": [
            {
                "left": description(left),
                "right": description(right),
                "fault": opens_on(left, right).get("title", ""),
            }
            for left, right in pairs()
        ],
    }
