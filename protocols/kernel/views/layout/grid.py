"""Lays out a Grid. Cells shrink first; then old columns fold, or fixed ones lose their text."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import lru_cache
from math import ceil
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import MISSING, Grid, StateView
from protocols.kernel.common.values import text
from protocols.kernel.graphics.shapes import Box, Line, Text
from protocols.kernel.views.layout import parts
from protocols.kernel.views.layout.parts import (
    FOLD,
    FOLD_PX,
    LINE_PX,
    RIGHT_PX,
    SMALL_PX,
    Body,
    Group,
    Groups,
    small,
    two_lines,
    widest,
)
from protocols.kernel.views.view_state import ShownCell, ShownRow, ViewState, short_title


class Density(NamedTuple):
    """The size of text, the least width of a cell, and the space around text and between cells."""

    size: int
    least: int
    padding: int
    gap: int


ROOMY: Final = Density(13, 36, 12, 5)
NARROW: Final = Density(11, 25, 8, 3)
TIGHT: Final = Density(10, 16, 3, 2)
CELL_MAX_PX: Final = 150
TILES_PER_LINE: Final = 8


class Column(NamedTuple):
    """A visible column."""

    key: Any
    heading: str
    x: float
    width: float


def lay_out(state: ViewState, grid: Grid, whole: bool) -> Body:
    """The body of the view."""
    keys, order = parts.visible_rows(state, whole), _column_order(state, grid)
    if not order and grid.caption:
        return Body({}, 0, 0)
    many_nodes = len(keys) > parts.ROWS_MAX and state.rows.keys() <= state.nodes.keys()
    if many_nodes and len(order) == 1 and _is_fixed(state, grid, order):
        return _tiles(state, order[0])
    pitch, corner = parts.row_pitch(len(keys), whole), state.declared.columns
    left = max(parts.titles_width(state, keys, pitch), round(widest(two_lines(corner))) + 6)
    rows = [state.rows[key] for key in keys if key is not FOLD]
    columns, size = _columns(state, grid, rows, order, left, whole)
    headings, y = _headings(corner, columns, left)
    right = columns[-1].x + columns[-1].width if columns else left
    groups, middles = dict(headings), {}
    for place, key in enumerate(keys):
        if key is FOLD:
            groups[f"fold row {place}"] = parts.fold_group(0, y - 3)
            y += FOLD_PX
            continue
        if key == grid.result:
            groups["rule"] = Group(0, y + 1, (Line(0, 0, right, 0, "muted", 1),))
            y += 8
        row, middles[key] = state.rows[key], y + _cell_height(pitch) / 2
        if place % ceil(parts.SMALLEST_PX / pitch) == 0:
            groups |= parts.title_group(row, middles[key], left, pitch)
        cells, height = _row(state.declared, row, columns, y, pitch, size)
        groups |= cells
        y += height
    return Body(groups, right, y, middles if pitch > 2 * LINE_PX else None)


def _column_order(state: ViewState, grid: Grid) -> list[Any]:
    used: dict[Any, Any] = dict(grid.columns or {})
    for row in state.rows.values():
        used.update(row.cells)
    if grid.columns is None and set(map(type, used)) == {int}:
        return sorted(used)
    if grid.columns is None and used.keys() <= state.nodes.keys():
        return [node for node in state.nodes if node in used]
    return list(used)


def _is_fixed(state: ViewState, grid: Grid, order: Sequence[Any]) -> bool:
    return grid.columns is not None or all(key in state.nodes for key in order)


def _columns(
    state: ViewState, grid: Grid, rows: list[ShownRow], order: list[Any], left: int, whole: bool
) -> tuple[tuple[Column, ...], int]:
    """The visible columns, and the size of their text."""
    room, given = RIGHT_PX - left, grid.columns or {}
    headings: dict[Any, str] = {FOLD: ""}
    widths: dict[Any, float] = {FOLD: FOLD_PX - 4}

    def measure(key: Any, density: Density = NARROW) -> float:
        headings[key] = str(given[key]) if key in given else state.nodes.get(key) or text(key)
        cells = [row.cells[key] for row in rows if key in row.cells]
        short = key in state.nodes and density is TIGHT
        heading = short_title(headings[key]) if short else headings[key]
        widths[key] = _width(heading, frozenset([(c.text, c.note) for c in cells]), density)
        return widths[key] + density.gap

    for density in (ROOMY, NARROW, TIGHT):
        if whole or len(order) * (density.least + density.gap) <= room + density.gap:
            total = sum(measure(key, density) for key in order)
            even = max((widths[key] for key in order), default=0)
            if (even + density.gap) * len(order) <= room + density.gap:
                widths = dict.fromkeys(order, even)
            if whole or total <= room + density.gap:
                return _placed(order, headings, widths, left, density.gap), density.size
    if not _is_fixed(state, grid, order):
        pinned = {column for _, column in state.marks}
        shown = parts.folded(order, pinned, room - FOLD_PX * min(3, 1 + len(pinned)), measure)
        return _placed(shown, headings, widths, left, NARROW.gap), NARROW.size
    many = len(order) > parts.ROWS_MAX
    if many:
        rows = []  # all get the same width, so their cells need not be measured
    total = sum(measure(key, TIGHT) for key in order)
    gap = 1 if many else TIGHT.gap
    shares = {key: 1 / len(order) if many else (widths[key] + gap) / total for key in order}
    widths = {key: max(1, int(room * share) - gap) for key, share in shares.items()}
    return _placed(order, headings, widths, left, gap), TIGHT.size


@lru_cache(1024)
def _width(heading: str, cells: frozenset[tuple[str, str]], density: Density) -> int:
    lines = [line for one, _ in cells for line in ((one,) if density is ROOMY else two_lines(one))]
    around = [line for one in (heading, *(note for _, note in cells)) for line in two_lines(one)]
    inside = widest(lines, density.size, True) + density.padding
    return ceil(min(CELL_MAX_PX, max(density.least, inside, widest(around))))


def _placed(
    keys: list[Any], headings: Mapping[Any, str], widths: Mapping[Any, float], x: float, gap: int
) -> tuple[Column, ...]:
    columns = []
    for key in keys:
        columns.append(Column(key, headings[key], x, widths[key]))
        x += widths[key] + gap
    return tuple(columns)


@lru_cache(64)
def _headings(corner: str, columns: tuple[Column, ...], left: int) -> tuple[Groups, int]:
    """The headings, and their height. Of very narrow columns only some have one."""
    blocks = [(small(0, 0, "", "start"), parts.wrap(corner, left, SMALL_PX, False, 2))]
    sizes = (_heading_blocks(columns, size) for size in range(SMALL_PX, parts.SMALLEST_PX - 1, -1))
    complete = next((one for one in sizes if len(one) == len(columns)), None)
    blocks += complete or _heading_blocks(columns, SMALL_PX)
    height = LINE_PX * max(len(lines) for _, lines in blocks)
    texts = [
        one
        for like, lines in blocks
        for one in parts.stacked(lines, like._replace(y=height + 7 - LINE_PX * len(lines)))
    ]
    groups = {"headings": Group(0, 0, tuple(texts))}
    for place, column in enumerate(columns):
        if column.key is FOLD:
            groups[f"fold column {place}"] = parts.fold_group(column.x - 2, 0)
    return groups, height + 7


def _heading_blocks(columns: Sequence[Column], size: int) -> list[tuple[Text, list[str]]]:
    """The style and the lines of each heading for which there is room at this size."""
    blocks, free = [], 0.0
    for column in columns:
        lines, middle = _heading_lines(column), column.x + column.width / 2
        half = widest(lines, size) / 2
        if middle - half >= free and middle + half <= max(parts.WIDTH_PX, column.x + column.width):
            blocks.append((small(middle, 0, "")._replace(size=size), list(lines)))
            free = middle + half + (1 if 2 * half <= column.width else 5)
    return blocks


def _heading_lines(column: Column) -> Sequence[str]:
    heading = column.heading
    if not heading:
        return ()
    last = heading.rpartition(" ")[2]
    numbered = len(last) <= len("S10")
    forms = [(heading,), two_lines(heading), *([(short_title(heading),)] if numbered else [])]
    fitting = (lines for lines in forms if widest(lines) <= column.width + 1)
    cut = [parts.shorten(line, column.width + 1, SMALL_PX) for line in two_lines(heading)]
    return next(fitting, (last,) if numbered else cut)


def _cell_height(pitch: int) -> int:
    return pitch - max(1, pitch // 7)


@lru_cache(256)
def _row(
    declared: StateView, row: ShownRow, columns: tuple[Column, ...], y: int, pitch: int, size: int
) -> tuple[Groups, int]:
    """The cells of a row with their notes, and its height."""
    groups: Groups = {}
    height, note_lines = _cell_height(pitch), 0
    # Dotted outlines of tiny cells would hide the filled ones: one band stands for all of them.
    tiny = bool(columns) and columns[-1].width < parts.SMALLEST_PX
    if tiny:
        width = columns[-1].x + columns[-1].width - columns[0].x
        band = Box(width / 2, height / 2, width, height, "hover", radius=1)
        groups[f"band {text(row.key)}"] = Group(columns[0].x, y, (band,))
    for column in columns:
        cell = row.cells.get(column.key)
        if cell is None or (tiny and cell.state == MISSING and not cell.broken):
            continue
        key, group, lines = _cell(declared, row.key, row.title, column, cell, (y, height, size))
        groups[key], note_lines = group, max(note_lines, lines)
    if row.cells and not groups:
        groups[f"fold {text(row.key)}"] = parts.fold_group(columns[0].x - 2, y, height=height)
    return groups, pitch + LINE_PX * note_lines


@lru_cache(4096)
def _cell(
    declared: StateView,
    row: Any,
    title: str,
    column: Column,
    cell: ShownCell,
    measures: tuple[int, int, int],
) -> tuple[str, Group, int]:
    """The key and the group of a cell, and the number of lines of its note."""
    y, height, size = measures
    name = parts.spoken(declared, cell, title, f"{declared.columns} {column.heading}".strip())
    group = parts.cell_group(cell, name, (column.x, y, column.width, height), size)
    lines: Sequence[str] = ()
    if cell.note and column.width >= NARROW.least and height > LINE_PX:
        lines = parts.wrap(cell.note, column.width + 2, SMALL_PX, False, 2)
        note = parts.stacked(lines, small(column.width / 2, height + 9, ""))
        group = group._replace(shapes=(*group.shapes, *note))
    return parts.cell_id((row, column.key)), group, len(lines)


def _tiles(state: ViewState, column: Any) -> Body:
    """One column of many rows wraps, and each cell shows the title of its row."""
    groups: Groups = {}
    for place, row in enumerate(state.rows.values()):
        if column in row.cells:
            groups[parts.cell_id((row.key, column))] = _tile(state.declared, row, column, place)
    return Body(groups, RIGHT_PX, 7 + 30 * ceil(len(state.rows) / TILES_PER_LINE))


@lru_cache(256)
def _tile(declared: StateView, row: ShownRow, column: Any, place: int) -> Group:
    line, at = divmod(place, TILES_PER_LINE)
    cell = row.cells[column]
    name = parts.spoken(declared, cell, row.title, row.note)
    shown = cell._replace(text=f"{short_title(row.title)}{' down' * (row.note == 'down')}")
    return parts.cell_group(shown, name, (4 + 35 * at, 7 + 30 * line, 32, 26), SMALL_PX)
