"""Lays out a Tally: the subject of each row, then a slot for each vote that a phase needs."""

from __future__ import annotations

from functools import lru_cache
from math import ceil
from typing import Final, NamedTuple

from protocols.kernel.authoring.state_view import MISSING, StateView
from protocols.kernel.common.limits import nodes_max
from protocols.kernel.common.values import text
from protocols.kernel.graphics.shapes import Text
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

SLOT_MAX_PX: Final = 26
NAMED_SLOT_MIN_PX: Final = 19  # smaller slots have their count under them instead of names
SURPLUS_PX: Final = 16  # after a phase, for “+1”
SUBJECT_MAX_PX: Final = 64


class Columns(NamedTuple):
    """Where the subject and each phase begin, and the distance between slots."""

    left: int
    subject_width: int
    phases: tuple[tuple[str, int], ...]
    slot: int


def lay_out(state: ViewState, whole: bool) -> Body:
    """The body of the view."""
    keys = parts.visible_rows(state, whole)
    rows = [state.rows[key] for key in keys if key is not FOLD]
    pitch = min(31, max(27, parts.row_pitch(len(keys), whole)))
    needed: dict[str, frozenset[int]] = {}
    for row in rows:
        for phase, count in row.detail.items():
            needed[phase] = needed.get(phase, frozenset()) | {count}
    subjects = [row.cells[MAIN].text for row in rows if MAIN in row.cells]
    subject = min(SUBJECT_MAX_PX, max(24, ceil(widest(subjects, SMALL_PX, True)) + 8))
    left = parts.titles_width(state, keys, pitch)
    columns, headings, right = _columns(left, subject, tuple(needed.items()))
    groups, y = {"headings": headings}, 2 * LINE_PX + 6
    for place, key in enumerate(keys):
        if key is FOLD:
            groups[f"fold row {place}"] = parts.fold_group(0, y - 3)
            y += parts.FOLD_PX
            continue
        groups |= parts.title_group(state.rows[key], y + 12, left, pitch)
        groups |= _row(state.declared, state.rows[key], columns, y)
        y += pitch
    return Body(groups, right, y)


@lru_cache(64)
def _columns(
    left: int, subject: int, needed: tuple[tuple[str, frozenset[int]], ...]
) -> tuple[Columns, Group, int]:
    """The columns with the largest slots that fit, their headings, and their right edge."""
    x = left + subject + 8
    under = {phase: f"{min(counts)} needed" if len(counts) == 1 else "" for phase, counts in needed}
    share = (RIGHT_PX - x) / max(1, len(needed))
    least = {p: min(share, max(widest([p], bold=True), widest([under[p]])) + 8) for p in under}
    for slot in range(SLOT_MAX_PX, 2, -1):
        widths = {p: int(max(least[p], slot * max(counts) + SURPLUS_PX)) for p, counts in needed}
        if x + sum(widths.values()) <= parts.WIDTH_PX:
            break
    texts, phases = [small(left + subject / 2, 20, "for")], []
    for phase, width in widths.items():
        heading = parts.shorten(phase, width - 3, SMALL_PX, True)
        texts.append(Text(x, 7, heading, "text", True, "start", SMALL_PX))
        texts.append(small(x, 20, parts.shorten(under[phase], width, SMALL_PX), "start"))
        phases.append((phase, x))
        x += width
    return Columns(left, subject, tuple(phases), slot), Group(0, 0, tuple(texts)), min(x, RIGHT_PX)


@lru_cache(128)
def _row(declared: StateView, row: ShownRow, columns: Columns, y: int) -> Groups:
    groups: Groups = {}
    if subject := row.cells.get(MAIN):
        name = f"{row.title}, for {subject.text}{', a lie' * subject.lie}"
        name += ", breaks a property" * subject.broken
        box = (columns.left, y + 1, columns.subject_width, 22)
        groups[parts.cell_id((row.key, MAIN))] = parts.cell_group(subject, name, box, SMALL_PX)
    named = columns.slot >= NAMED_SLOT_MIN_PX
    side = columns.slot - 1 if named else min(columns.slot - 1, 11)
    top = y + (24 - side) // 2 if named else y
    empty = parts.cell_shapes(parts.Look("", None, MISSING), side, side, radius=side / 2)
    for phase, x in columns.phases:
        if phase not in row.detail:
            continue
        needed, where = row.detail[phase], f"{text(row.key)}/{phase}"
        votes = [(key, cell) for key, cell in row.cells.items() if key and key[0] == phase]
        for at, (key, cell) in enumerate(votes[:needed]):
            name = parts.spoken(declared, cell, row.title, f"{phase} {at + 1} of {needed}")
            box = (x + at * columns.slot, top, side, side)
            groups[parts.cell_id((row.key, key))] = parts.cell_group(cell, name, box, 10, side / 2)
        for at in range(len(votes), min(needed, nodes_max)):
            groups[f"slot {where}/{at}"] = Group(x + at * columns.slot, top, empty)
        if not named:
            words = f"{len(votes)} votes" if len(votes) > needed else f"{len(votes)} of {needed}"
            count = small(0, side + 7, words, "start")
            groups[f"count {where}"] = Group(x, y, (count._replace(size=10),))
        elif len(votes) > needed:
            count = small(needed * columns.slot, 12, f"+{len(votes) - needed}", "start")
            groups[f"count {where}"] = Group(x, y, (count._replace(size=parts.SMALLEST_PX),))
    return groups
