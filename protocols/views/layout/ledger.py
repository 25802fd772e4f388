"""Lays out a Ledger: lines with their cells at the right, a cursor, and totals under a rule."""

from __future__ import annotations

from functools import lru_cache
from math import ceil
from typing import Final

from protocols.kernel.authoring.state_view import Ledger, StateView
from protocols.kernel.common.values import text
from protocols.views.graphics.shapes import Line, Text
from protocols.views.layout import parts
from protocols.views.layout.parts import (
    FOLD,
    RIGHT_PX,
    SMALL_PX,
    Body,
    Group,
    Groups,
    small,
    widest,
)
from protocols.views.view_state import MAIN, ShownRow, ViewState

CELL_MIN_PX: Final = 32
CELL_MAX_PX: Final = 130
LINES_MAX: Final = 10
LINES_MIN: Final = 4  # empty slots fill up to so many lines
PITCH_PX: Final = 20
NUMBERED: Final = "no."


def lay_out(state: ViewState, ledger: Ledger, whole: bool, room: int) -> Body:
    """The body of the view. To fit the height `room`, old lines fold."""
    count = len(state.rows) - len(ledger.totals)
    count = count if whole else min(count, max(LINES_MIN, LINES_MAX - len(ledger.totals)))
    while (body := _body(state, ledger, count, room)).height > room > 0 and count > 2:
        count -= 1
    return body


def numbering(state: ViewState, ledger: Ledger) -> str:
    """The heading of the numbers before the lines; empty if they have none."""
    if {type(key) for key in state.rows if key not in ledger.totals} == {int}:
        return NUMBERED
    return "tick" if state.declared.keep else ""


def _body(state: ViewState, ledger: Ledger, count: int, room: int) -> Body:
    keys = [key for key in state.rows if key not in ledger.totals]
    first = numbering(state, ledger)
    numbered = first == NUMBERED
    if count < len(keys):
        pinned = {key for key, _ in state.marks} | set(ledger.cursor[:1] if ledger.cursor else ())
        keys = parts.folded(keys, pinned, count)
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
    shown = [state.rows[key] for key in (*keys, *ledger.totals) if key is not FOLD]
    even = max((_cell_width(row) for row in shown), default=0)
    for place, key in enumerate(keys):
        if key is FOLD:
            groups[f"fold {place}"] = parts.fold_group(left, y - 2)
            y += parts.FOLD_PX - 2
            continue
        number = numbers.get(key, "")
        line, height = _line(state.declared, state.rows[key], number, (left, y, even), False)
        groups |= line
        y += height
        if ledger.cursor and ledger.cursor[0] == key:
            groups["cursor"] = _cursor(ledger.cursor[1], y + 8)
            y += 16
    # Totals alone are a complete view.
    has_lines = keys or any(ledger.headings) or not ledger.totals
    # Above the marked totals of a violation, an empty slot would look like a missing line.
    if has_lines and not any(key in ledger.totals for key, _ in state.marks):
        free = (room - y) // PITCH_PX - len(ledger.totals) - 1
        for place in range(len(keys), min(LINES_MIN, len(keys) + free)):
            groups[f"slot {place}"] = Group(0, y + 2, (parts.slot(0, 0, RIGHT_PX, PITCH_PX - 4),))
            y += PITCH_PX
    if ledger.totals and has_lines:
        groups["rule"] = Group(0, y + 2, (Line(0, 0, RIGHT_PX, 0, "text", 1),))
        y += 7
    for key in ledger.totals:
        line, height = _line(state.declared, state.rows[key], "", (0, y, even), True)
        groups |= line
        y += height
    return Body(groups, RIGHT_PX, y + 3, [*keys, *ledger.totals])


@lru_cache(128)
def _line(
    declared: StateView,
    row: ShownRow,
    number: str,
    measures: tuple[int, int, int],
    total: bool,
) -> tuple[Groups, int]:
    """The groups of a line, and its height. Its cell is `even` px wide if the text allows it."""
    (left, y, even), cell = measures, row.cells.get(MAIN)
    size, width = SMALL_PX, _cell_width(row)
    if (
        cell
        and max(widest([row.detail], size, total), widest([cell.note])) < RIGHT_PX - left - even - 6
    ):
        width = even
    room, step = RIGHT_PX - left - width - 6, parts.LINE_PX
    lines = parts.wrap(row.detail, room, size, total, 3)
    notes = parts.wrap(cell.note if cell else "", room, SMALL_PX, False, 2)
    count = len(lines) + len(notes)
    height = max(PITCH_PX, 4 + step * count)
    top = (height - step * (count - 1)) // 2 if count else PITCH_PX // 2
    texts = (
        *parts.stacked([number], small(0, top, "", "start")),
        *parts.stacked(lines, Text(left, top, "", "text", total, "start", size), step),
        *parts.stacked(notes, small(left, top + step * len(lines), "", "start"), step),
    )
    groups = {f"line {text(row.key)}": Group(0, y, texts)}
    if cell:
        name, box = (
            parts.spoken(declared, cell, row.detail),
            (RIGHT_PX - width, y + 1, width, PITCH_PX - 2),
        )
        groups[parts.cell_id((row.key, MAIN))] = parts.cell_group(cell, name, box, size)
    return groups, height


def _cell_width(row: ShownRow) -> int:
    cell = row.cells.get(MAIN)
    inside = ceil(widest([cell.text], SMALL_PX, True)) + 12 if cell else 0
    return min(CELL_MAX_PX, max(CELL_MIN_PX, inside)) if cell else 0


def _cursor(words: str, y: int) -> Group:
    words = parts.shorten(words, RIGHT_PX - 26, SMALL_PX, True)
    end = ceil(widest([words], bold=True)) + 20
    rules = (Line(0, 0, 10, 0, "accent"), Line(end, 0, RIGHT_PX, 0, "accent"))
    return Group(0, y, (*rules, Text(15, 0, words, "accent", True, "start", SMALL_PX)))
