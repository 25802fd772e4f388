"""Lays out a Tally: the subject of each row, then a slot for each vote that a phase needs."""

from __future__ import annotations

from functools import lru_cache
from math import ceil
from typing import Final, NamedTuple

from protocols.kernel.authoring.state_view import MISSING, StateView
from protocols.kernel.common.limits import nodes_max
from protocols.kernel.common.values import text
from protocols.views.graphics.shapes import Text
from protocols.views.layout import parts
from protocols.views.layout.parts import (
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
from protocols.views.view_state import MAIN, ShownRow, ViewState

SLOT_MAX_PX: Final = 46
COMPACT_SLOT_MAX_PX: Final = 26
NAMED_SLOT_MIN_PX: Final = 21  # smaller slots have their count under them instead of names
SURPLUS_PX: Final = 19  # after a phase, for “+1”
SUBJECT_MAX_PX: Final = 64
TWO_LINES_PITCH_PX: Final = 32
HEADINGS_PX: Final = 2 * LINE_PX + 6


class Columns(NamedTuple):
    """Where the subject and each phase begin, and the distance between slots."""

    left: int
    subject_width: int
    phases: tuple[tuple[str, int], ...]
    slot: int


def lay_out(state: ViewState, whole: bool, room: int) -> Body:
    """The body of the view. It grows to the height `room`; with 0 it is compact."""
    keys = parts.visible_rows(state, whole)
    rows = [state.rows[key] for key in keys if key is not FOLD]
    pitch = max(NAMED_SLOT_MIN_PX + 3, parts.row_pitch(len(keys), whole, room - HEADINGS_PX))
    needed: dict[str, frozenset[int]] = {}
    for row in rows:
        for phase, count in row.detail.items():
            needed[phase] = needed.get(phase, frozenset()) | {count}
    subjects = [row.cells[MAIN].text for row in rows if MAIN in row.cells]
    if room and pitch >= TWO_LINES_PITCH_PX:
        subjects = [line for one in subjects for line in parts.two_lines(one)]
    subject = min(SUBJECT_MAX_PX, max(24, ceil(widest(subjects, bold=True)) + 4))
    titles = parts.titles_width(state, keys, pitch)
    slot_max = min(SLOT_MAX_PX, pitch - 3) if room else COMPACT_SLOT_MAX_PX
    columns, headings, right = _columns(
        titles, subject if subjects else 0, tuple(needed.items()), slot_max, bool(room)
    )
    groups, y = {"headings": headings}, HEADINGS_PX
    height = max(22, slot_max - 2)
    for place, key in enumerate(keys):
        if key is FOLD:
            groups[f"fold row {place}"] = parts.fold_group(0, y - 3)
            y += parts.FOLD_PX
            continue
        groups |= parts.title_group(state.rows[key], y + height / 2, titles, pitch)
        groups |= _row(state.declared, state.rows[key], columns, y, height)
        y += pitch
    return Body(groups, right, y, keys)


@lru_cache(64)
def _columns(
    left: int,
    subject: int,
    needed: tuple[tuple[str, frozenset[int]], ...],
    slot_max: int,
    fills: bool,
) -> tuple[Columns, Group, int]:
    """The columns with the largest slots that fit, their headings, and their right edge."""
    x = left + (subject + 8 if subject else 0)
    under = {phase: f"{min(counts)} needed" if len(counts) == 1 else "" for phase, counts in needed}
    share = (RIGHT_PX - x) / max(1, len(needed))
    least = {p: min(share, max(widest([p], bold=True), widest([under[p]])) + 8) for p in under}
    for slot in range(slot_max, 2, -1):
        widths = {p: int(max(least[p], slot * max(counts) + SURPLUS_PX)) for p, counts in needed}
        if x + sum(widths.values()) <= parts.WIDTH_PX:
            break
    spare = max(0, parts.WIDTH_PX - x - sum(widths.values())) if fills else 0
    wider = min(spare, SUBJECT_MAX_PX - subject) if subject else 0
    subject, x = subject + wider, x + wider
    widths = {phase: width + (spare - wider) // len(widths) for phase, width in widths.items()}
    texts, phases = [small(left + subject / 2, 20, "for")] if subject else [], []
    for phase, width in widths.items():
        bold = widest([phase], bold=True) <= width - 3
        texts.append(Text(x, 7, parts.cut(phase, width - 3, SMALL_PX, bold), "text", bold, "start"))
        if widest([under[phase]]) <= width - 2:
            texts.append(small(x, 21, under[phase], "start"))
        phases.append((phase, x))
        x += width
    return Columns(left, subject, tuple(phases), slot), Group(0, 0, tuple(texts)), min(x, RIGHT_PX)


@lru_cache(128)
def _row(declared: StateView, row: ShownRow, columns: Columns, y: int, height: int) -> Groups:
    groups: Groups = {}
    named = columns.slot >= NAMED_SLOT_MIN_PX
    side = columns.slot - 1 - columns.slot // 30 if named else min(columns.slot - 1, 10)
    top = y + (height - (side if named else 24)) // 2
    tall = max(22, height - 2)
    box = (columns.left, y + (height - tall) // 2, columns.subject_width, tall)
    if subject := row.cells.get(MAIN):
        name = f"{row.title}, for {subject.text}{', a lie' * subject.lie}"
        name += ", breaks a property" * subject.broken
        size = parts.largest_size(subject.text, *box[2:])
        groups[parts.cell_id((row.key, MAIN))] = parts.cell_group(subject, name, box, size)
    elif columns.subject_width:
        groups[f"subject {text(row.key)}"] = Group(0, 0, (parts.slot(*box),))
    empty = parts.cell_shapes(parts.Look("", None, MISSING), side, side, radius=side / 2)
    for phase, x in columns.phases:
        if phase not in row.detail:
            continue
        needed, where = row.detail[phase], f"{text(row.key)}/{phase}"
        votes = [(key, cell) for key, cell in row.cells.items() if key and key[0] == phase]
        for at, (key, cell) in enumerate(votes[:needed]):
            name = parts.spoken(declared, cell, row.title, f"{phase} {at + 1} of {needed}")
            box = (x + at * columns.slot, top, side, side)
            groups[parts.cell_id((row.key, key))] = parts.cell_group(
                cell, name, box, SMALL_PX, side / 2
            )
        for at in range(len(votes), min(needed, nodes_max)):
            groups[f"slot {where}/{at}"] = Group(x + at * columns.slot, top, empty)
        if not named:
            words = f"{len(votes)} votes" if len(votes) > needed else f"{len(votes)} of {needed}"
            count = small(0, side + 7, words, "start")
            groups[f"count {where}"] = Group(x, top, (count,))
        elif len(votes) > needed:
            count = small(needed * columns.slot, side / 2, f"+{len(votes) - needed}", "start")
            groups[f"count {where}"] = Group(x, top, (count,))
    return groups
