"""Lays out a Ledger: lines with their cells at the right, a cursor, and totals under a rule."""

from __future__ import annotations

from functools import lru_cache
from math import ceil
from typing import Final

from protocols.kernel.authoring.state_view import Ledger, StateView
from protocols.kernel.common.values import text
from protocols.kernel.graphics.shapes import Line, Text
from protocols.kernel.views.layout import parts
from protocols.kernel.views.layout.parts import (
    FOLD,
    LINE_PX,
    RIGHT_PX,
    SMALL_PX,
    Body,
    Group,
    Groups,
    small,
    widest,
)
from protocols.kernel.views.view_state import MAIN, ShownRow, ViewState

CELL_MAX_PX: Final = 120
LINES_MAX: Final = 10


def lay_out(state: ViewState, ledger: Ledger, whole: bool) -> Body:
    """The body of the view."""
    keys = [key for key in state.rows if key not in ledger.totals]
    numbered = bool(keys) and all(type(key) is int for key in keys)
    first = "no." if numbered else "tick" if state.declared.keep else ""
    if not whole:
        pinned = {key for key, _ in state.marks} | set(ledger.cursor[:1] if ledger.cursor else ())
        keys = parts.folded(keys, pinned, LINES_MAX)
    numbers = {
        k: str(k if numbered else state.rows[k].since) for k in keys if first and k is not FOLD
    }
    left = ceil(widest([first, *numbers.values()])) + 8 if first else 0
    headings = (
        Line(0, 17, RIGHT_PX, 17, "lane", 1),
        small(0, 7, first, "start"),
        small(left, 7, str(ledger.headings[0]), "start"),
        small(RIGHT_PX, 7, str(ledger.headings[1]), "end"),
    )
    groups, y = (
        ({"headings": Group(0, 0, headings)}, 21) if first or any(ledger.headings) else ({}, 5)
    )
    for place, key in enumerate([*keys, *ledger.totals]):
        if place == len(keys) and keys:
            groups["rule"] = Group(0, y + 2, (Line(0, 0, RIGHT_PX, 0, "text", 1),))
            y += 7
        if key is FOLD:
            groups[f"fold {place}"] = parts.fold_group(left, y - 2)
            y += parts.FOLD_PX - 2
            continue
        total = place >= len(keys)
        line, height = _line(state.declared, state.rows[key], numbers.get(key, ""), left, y, total)
        groups |= line
        y += height
        if ledger.cursor and ledger.cursor[0] == key:
            groups["cursor"] = _cursor(ledger.cursor[1], y + 9)
            y += 19
    return Body(groups, RIGHT_PX, y + 3)


@lru_cache(128)
def _line(
    declared: StateView, row: ShownRow, number: str, left: int, y: int, total: bool
) -> tuple[Groups, int]:
    """The groups of a line, and its height."""
    cell = row.cells.get(MAIN)
    width = min(CELL_MAX_PX, max(32, ceil(widest([cell.text], bold=True)) + 12)) if cell else 0
    room = RIGHT_PX - left - width - 6
    lines = parts.wrap(row.detail, room, SMALL_PX, total, 2)
    notes = parts.wrap(cell.note if cell else "", room, SMALL_PX, False, 2)
    texts = (
        *parts.stacked([number], small(0, 11, "", "start")),
        *parts.stacked(lines, Text(left, 11, "", "text", total, "start", SMALL_PX)),
        *parts.stacked(notes, small(left, 11 + LINE_PX * len(lines), "", "start")),
    )
    groups = {f"line {text(row.key)}": Group(0, y, texts)}
    if cell:
        name, box = parts.spoken(declared, cell, row.detail), (RIGHT_PX - width, y + 2, width, 19)
        groups[parts.cell_id((row.key, MAIN))] = parts.cell_group(cell, name, box, SMALL_PX)
    return groups, max(23, 8 + LINE_PX * (len(lines) + len(notes)))


def _cursor(words: str, y: int) -> Group:
    words = parts.shorten(words, RIGHT_PX - 26, SMALL_PX, True)
    end = ceil(widest([words], bold=True)) + 20
    rules = (Line(0, 0, 10, 0, "accent"), Line(end, 0, RIGHT_PX, 0, "accent"))
    return Group(0, y, (*rules, Text(15, 0, words, "accent", True, "start", SMALL_PX)))
