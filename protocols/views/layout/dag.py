"""Lays out a Dag. Blocks of one row and column stand under each other, and old columns fold."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from itertools import accumulate
from math import ceil
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import StateView
from protocols.kernel.common.values import text
from protocols.views.dag_blocks import Keys, Links
from protocols.views.graphics.shapes import Symbol
from protocols.views.layout import parts
from protocols.views.layout.dag_edges import Point, Spacing, edges
from protocols.views.layout.parts import (
    FOLD,
    FOLD_PX,
    LINE_PX,
    RIGHT_PX,
    SMALL_PX,
    Body,
    Group,
    Groups,
    small,
    widest,
)
from protocols.views.view_state import ShownCell, ShownRow, ViewState

HEADINGS_PX: Final = 22
ROW_NOTES_PX: Final = 38  # so that blocks do not move when a node becomes a “traitor”
PITCH_MAX_PX: Final = 45  # more would make the edges too steep to follow
BLOCK_MIN_PX: Final = 24
BLOCK_PX: Final = 30
BLOCK_MAX_PX: Final = 70
GAP_MIN_PX: Final = 13
GAP_MAX_PX: Final = 32
FOLDED_PX: Final = 10
RELATED_LINE_PX: Final = parts.WIDTH_PX - 24  # the page puts a sample before it
COLUMNS_MIN: Final = 5  # empty slots fill up to so many columns
COLUMNS_MAX: Final = 6
NAMED_BLOCKS_MAX: Final = 16  # of one related group


class Columns(NamedTuple):
    """The left side of each visible column and of each fold, and the measures of the blocks."""

    xs: dict[int, int]
    folds: list[int]
    width: int
    gap: int


def lay_out(state: ViewState, whole: bool, room: int) -> Body:
    """The body of the view. It grows to the height `room`; with 0 it is compact."""
    keys = parts.visible_rows(state, whole)
    rows = [state.rows[key] for key in keys if key is not FOLD]
    used = sorted(set[int]().union(*map(by_column, rows)))
    pitch = parts.row_pitch(len(keys), whole, room - HEADINGS_PX)
    titles = parts.titles_width(state, keys, pitch, ROW_NOTES_PX)
    left = max(titles, min(parts.TITLES_MAX_PX, ceil(widest([state.declared.columns])) + 6))
    columns = _columns(state, rows, used, left, whole, bool(room))
    lines = [1 if key is FOLD else _lines(state.rows[key], columns) for key in keys]
    lines = lines or [1] * parts.EMPTY_ROWS * bool(room)
    pitch = PITCH_MAX_PX if whole else parts.row_pitch(sum(lines), whole, room - HEADINGS_PX)
    pitch = min(pitch, PITCH_MAX_PX)
    has_notes = pitch > LINE_PX + SMALL_PX + 2
    height = min(BLOCK_MIN_PX, pitch - LINE_PX - 1) if has_notes else pitch * 5 // 6
    *tops, bottom = accumulate((count * pitch for count in lines), initial=HEADINGS_PX)
    right = max(columns.xs.values(), default=left) + columns.width
    groups, places = _headings(state.declared.columns, columns, left), {}
    for place, (key, top, count) in enumerate(zip(keys, tops, lines, strict=False)):
        if key is FOLD:
            groups[f"fold row {place}"] = parts.fold_group(0, top)
            continue
        row, tall = state.rows[key], (count - 1) * pitch + height
        if parts.has_title(place, pitch):
            groups |= parts.title_group(row, top + tall / 2, titles, pitch)
        if count > 1:
            bracket = Symbol(0, 0, f"M2 0h-2v{tall}h2", "muted", width=1)
            groups[f"bracket {text(key)}"] = Group(left - 5, top, (bracket,))
        for column, x in columns.xs.items():
            for line, block in enumerate(by_column(row).get(column, ())):
                places[block] = (row, (x, top + line * pitch))
    if to_come := [x for column, x in columns.xs.items() if not used or column > used[-1]]:
        slots = tuple(parts.slot(0, y, columns.width, height) for y in tops)
        groups |= {f"slots {at}": Group(x, 0, slots) for at, x in enumerate(reversed(to_come))}
    spacing = Spacing(columns.width, height, columns.gap)
    groups |= _blocks(state, places, spacing, has_notes)
    return Body(groups, right, bottom, keys, list(columns.xs)[: len(used)], used)


@lru_cache(256)
def by_column(row: ShownRow) -> dict[int, list[Any]]:
    """The keys of a row's blocks in each column."""
    found: dict[int, list[Any]] = {}
    for key, links in row.detail.items():
        found.setdefault(links.column, []).append(key)
    return found


def _lines(row: ShownRow, columns: Columns) -> int:
    return max([1, *(len(by_column(row).get(column, ())) for column in columns.xs)])


def _columns(
    state: ViewState, rows: list[ShownRow], used: list[int], left: int, whole: bool, fills: bool
) -> Columns:
    """The marked and the latest columns that fit. With `fills`, empty ones follow a few."""
    pinned = {state.rows[row].detail[key].column for row, key in state.marks}
    measured = used if whole else [*pinned, *used[-COLUMNS_MAX:]]
    cells = [r.cells[key] for r in rows for one in measured for key in by_column(r).get(one, ())]
    inside = widest({cell.text for cell in cells}, SMALL_PX, True)
    around = widest({cell.note for cell in cells}, SMALL_PX), widest(map(str, measured))
    needed = max(BLOCK_MIN_PX, inside + 4, max(around) - GAP_MIN_PX + 2)
    width, room = min(BLOCK_MAX_PX, ceil(needed)), RIGHT_PX - left
    fitting = min(COLUMNS_MAX, (room + GAP_MIN_PX) // (width + GAP_MIN_PX))
    shown: list[Any] = list(used)
    if fills:
        following = used[-1] + 1 if used else 1
        shown += range(following, following + min(COLUMNS_MIN, fitting) - len(used))
    if not whole and len(used) > fitting:
        free = room + GAP_MIN_PX - FOLDED_PX * min(fitting, 1 + len(pinned))
        shown = parts.folded(used, pinned, min(fitting, free // (width + GAP_MIN_PX)))
    count, room = len(shown) - shown.count(FOLD), room - FOLDED_PX * shown.count(FOLD)
    if whole:
        width, gap = max(BLOCK_PX, width + 4), GAP_MAX_PX
    else:  # the edges need the free room more than the blocks do
        width = max(width, min(BLOCK_PX, room * 5 // (8 * max(1, count))))
        gap = min(GAP_MAX_PX, (room - count * width) // max(1, count - 1))
    starts = accumulate((FOLDED_PX if one is FOLD else width + gap for one in shown), initial=left)
    placed = list(zip(shown, starts, strict=False))
    return Columns(
        {one: x for one, x in placed if one is not FOLD},
        [min(x - gap // 2 * (x > left), RIGHT_PX - FOLDED_PX) for one, x in placed if one is FOLD],
        width,
        gap,
    )


def _headings(corner: str, columns: Columns, left: int) -> Groups:
    texts = [small(x + columns.width / 2, 7, str(column)) for column, x in columns.xs.items()]
    noun = small(0, 7, parts.cut(corner, left - 4, SMALL_PX), "start")
    return {"headings": Group(0, 0, (noun, *texts))} | {
        f"fold column {at}": parts.fold_group(x + (FOLDED_PX - FOLD_PX) / 2 - 2, 0)
        for at, x in enumerate(columns.folds)
    }


def _blocks(
    state: ViewState,
    places: Mapping[Any, tuple[ShownRow, Point]],
    spacing: Spacing,
    has_notes: bool,
) -> Groups:
    """The visible blocks, each with the edges to its parents."""
    names = block_names(state)
    points = {key: point for key, (_, point) in places.items()}
    ids = {key: parts.cell_id((row.key, key)) for key, (row, _) in places.items()}
    taken, look, groups = frozenset(points.values()), (spacing, has_notes), {}
    for key, (row, at) in places.items():
        links: Links = row.detail[key]
        related = tuple([
            (related_words(name, tuple(map(names.get, keys))), _found(ids, keys))
            for name, keys in links.related or (("parents", links.parents),)
        ])  # fmt: skip
        where = (row.title, links.column)
        groups[ids[key]] = _block(state.declared, row.cells[key], where, related, at, look)
        parents = _found(points, links.parents)
        has_folded = len(_found(names, links.parents)) > len(parents)
        if parents or has_folded:
            shapes = (edges(at, parents, taken, spacing, has_folded),)
            ends = (ids[key], *_found(ids, links.parents))
            groups[f"edges {ids[key]}"] = Group(*at, shapes, ends=ends)
    return groups


def block_names(state: ViewState) -> dict[Any, str]:
    """By key, also of the blocks that are folded away."""
    names: dict[Any, str] = {}
    for row in state.rows.values():
        names |= _names(row)
    return names


def _found[V](values: Mapping[Any, V], keys: Keys) -> tuple[V, ...]:
    return tuple(filter(None, map(values.get, keys)))


@lru_cache(256)
def _names(row: ShownRow) -> dict[Any, str]:
    return {
        key: cell.text or f"{row.title} {row.detail[key].column}" for key, cell in row.cells.items()
    }


@lru_cache(2048)
def _block(
    declared: StateView,
    cell: ShownCell,
    where: tuple[str, int],
    related: tuple[tuple[str, tuple[str, ...]], ...],
    at: Point,
    look: tuple[Spacing, bool],
) -> Group:
    (title, column), ((width, height, gap), has_notes) = where, look
    name = parts.spoken(declared, cell, title, f"{declared.columns or 'column'} {column}")
    name = "; ".join([name, *(line for line, _ in related)])
    group = parts.cell_group(cell, name, (*at, width, height))
    words = parts.cut(cell.note, width + min(gap, GAP_MIN_PX) - 2, SMALL_PX) if has_notes else ""
    note = parts.stacked([words], small(width / 2, height + 7, ""))
    lines = tuple((parts.shorten(line, RELATED_LINE_PX, SMALL_PX), ids) for line, ids in related)
    return group._replace(shapes=(*group.shapes, *note), related=lines)


@lru_cache(1024)
def related_words(name: str, blocks: tuple[str | None, ...]) -> str:
    """“votes (3): A2, B2, C2”. None stands for a key that the view lacks."""
    names = [one for one in blocks if one][:NAMED_BLOCKS_MAX]
    if not names:
        return f"{name} ({len(blocks)}): not shown" if blocks else f"{name}: none"
    more = f" and {len(blocks) - len(names)} more" if len(names) < len(blocks) else ""
    return f"{name} ({len(blocks)}): {', '.join(names)}{more}"
