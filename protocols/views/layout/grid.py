"""Lays out a Grid. Cells grow into the room, and places without a cell are empty slots.

Where space is short, cells shrink first; then old columns fold, or fixed ones lose their text.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import accumulate
from math import ceil
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import MISSING, Grid, StateView
from protocols.kernel.common.values import text
from protocols.views.graphics.shapes import Box, Line, Text
from protocols.views.layout import parts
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
    two_lines,
    widest,
)
from protocols.views.view_state import ShownCell, ShownRow, ViewState, short_title


class Density(NamedTuple):
    """The least width of a cell, and the space around text and between cells."""

    least: int
    padding: int
    gap: int


ROOMY: Final = Density(33, 10, 4)
NARROW: Final = Density(25, 6, 3)
TIGHT: Final = Density(16, 3, 2)
CELL_MAX_PX: Final = 150
TILES_PER_LINE: Final = 8
LOG_SLOTS: Final = 6
SLOTS_MAX: Final = 90
BESIDE_CELL_PX: Final = 84  # the least width of a single column whose notes stand beside it
HEADINGS_PX: Final = 20
HEADING_GAP_PX: Final = 6  # the gap between two columns alone is no wider than a space
RULE_PX: Final = 8
TRAITORS: Final = "traitors"  # the key of the group that marks their columns


class Column(NamedTuple):
    """A visible column."""

    key: Any
    heading: str
    x: float
    width: float


class Frame(NamedTuple):
    """The measures of a grid. `size` is that of the cells' text; notes stand `beside` or under."""

    left: int
    columns: tuple[Column, ...]
    pitch: int
    size: int
    beside: bool = False


def lay_out(state: ViewState, grid: Grid, whole: bool, room: int) -> Body:
    """The body of the view. It grows to the height `room`; with 0 it is compact."""
    keys, order = parts.visible_rows(state, whole), _column_order(state, grid)
    if not order and grid.caption and not room:
        return Body({}, 0, 0)
    fixed = bool(order) and _is_fixed(state, grid, order)
    many_nodes = len(keys) > parts.ROWS_MAX and state.rows.keys() <= state.nodes.keys()
    if many_nodes and len(order) == 1 and fixed:
        return _tiles(state, order[0], room)
    with_empty, keys = keys, _fitting_rows(state, grid, keys, room)
    rows = {key: state.rows[key] for key in keys if key is not FOLD}
    if (
        room
        and not fixed
        and not state.declared.meanings[MISSING]
        and all(map(_is_blank, _cells(rows)))
    ):
        rows = {key: replace(row, cells={}) for key, row in rows.items()}  # they only number slots
    to_come = parts.EMPTY_ROWS - len(keys) if room and keys in ([], [grid.result]) else 0
    frame = _frame(state, grid, rows, order, (len(keys) + to_come, room), whole)
    columns, pitch = frame.columns, frame.pitch
    headings, y = _headings(state.declared.columns, columns, frame.left)
    right = columns[-1].x + columns[-1].width if columns else frame.left
    # Where an author draws the missing cells, the other places are never filled.
    has_slots = room > 0 and len(keys) * len(columns) <= SLOTS_MAX
    has_slots = has_slots and not (fixed and any(map(_is_blank, _cells(rows))))
    groups = dict(headings)
    for place in range(to_come):
        groups[f"empty row {place}"] = Group(0, y, _slots(columns, parts.cell_height(pitch), FOLD))
        y += pitch
    for place, key in enumerate(keys):
        if key is FOLD:
            groups[f"fold row {place}"] = parts.fold_group(0, y - 3)
            y += FOLD_PX
            continue
        if key == grid.result:
            groups["rule"] = Group(0, y + 1, (Line(0, 0, right, 0, "muted", 1),))
            y += RULE_PX
        row, middle = rows[key], y + parts.cell_height(pitch) / 2
        if parts.has_title(place, pitch):
            groups |= parts.title_group(row, middle, frame.left, pitch)
        if has_slots and not (fixed and key == grid.result and row.cells):
            own = key if key in state.nodes else FOLD
            groups[f"slots {text(key)}"] = Group(
                0, y, _slots(columns, parts.cell_height(pitch), own)
            )
        cells, height = _row(state.declared, row, frame, y)
        groups |= cells
        y += height
    groups |= _outlines([one for one in columns if one.key in state.traitors], y)
    shown = [one.key for one in columns if one.key is not FOLD][: len(order)]  # without slots
    return Body(groups, RIGHT_PX if frame.beside else right, y, with_empty, shown, order)


def _outlines(columns: list[Column], height: int) -> Groups:
    """Around the columns of traitors, as around their heads."""
    like = Box(0, height / 2, 0, height - 1, "none", "traitor", 0, 4, 2, "4 2")
    boxes = tuple(like._replace(x=one.x + one.width / 2, width=one.width + 3) for one in columns)
    return {TRAITORS: Group(0, 0, boxes)} if boxes else {}


def _fitting_rows(state: ViewState, grid: Grid, keys: list[Any], room: int) -> list[Any]:
    """Without the empty rows, if the view would otherwise have to scroll."""
    if not room or len(keys) * parts.PITCH_MIN_PX <= room - HEADINGS_PX:
        return keys
    return [key for key in keys if key in (FOLD, grid.result) or state.rows[key].cells] or keys


def _cells(rows: Mapping[Any, ShownRow]) -> Iterator[ShownCell]:
    return (cell for row in rows.values() for cell in row.cells.values())


def _is_blank(cell: ShownCell) -> bool:
    return cell.state == MISSING and not (cell.text or cell.note or cell.broken)


def _frame(
    state: ViewState,
    grid: Grid,
    by_key: Mapping[Any, ShownRow],
    order: list[Any],
    lines: tuple[int, int],
    whole: bool,
) -> Frame:
    """`lines` has the number of rows and folds, and the height that they may fill."""
    (count, room), rows, corner = lines, list(by_key.values()), state.declared.columns
    fixed = bool(order) and _is_fixed(state, grid, order)
    taken = HEADINGS_PX + RULE_PX * (grid.result in by_key)
    pitch = parts.row_pitch(count, whole, room - taken)
    for tall in (pitch > 2 * LINE_PX, False):  # headings and notes may leave the rows one line
        left = max(parts.titles_width(state, by_key, pitch), _corner_width(state) + 5)
        keys = order if fixed or not room else _with_next_numbers(rows, order, RIGHT_PX - left)
        columns = _columns(state, grid, rows, keys, (left, tall), whole)
        left = int(columns[0].x) if columns else left
        if not room:
            return Frame(left, columns, pitch, SMALL_PX)
        if not (order or corner):  # the columns to come may not be numbers
            columns = tuple(one._replace(heading="") for one in columns)
        beside = len(columns) == 1 and _fit_beside(columns[0], rows, pitch)
        columns = _widened(columns, beside=beside)
        notes = 0 if beside else LINE_PX * sum(_lines_under(row, columns) for row in rows)
        free = room - taken - notes + HEADINGS_PX - _headings(corner, columns, left)[1]
        pitch = parts.row_pitch(count, whole, max(1, free))
        if not tall or pitch > 2 * LINE_PX:
            break
    size = _largest_size(rows, columns, parts.cell_height(pitch))
    return Frame(left, columns, pitch, size, beside)


def _lines_under(row: ShownRow, columns: tuple[Column, ...]) -> int:
    noted = ((c.note, one.width) for one in columns if (c := row.cells.get(one.key)) and c.note)
    return max((len(_note_lines(*one)) for one in noted), default=0)


def _note_lines(note: str, width: float) -> Sequence[str]:
    """Nothing if the note does not fit; the cell's name has it too."""
    lines = (note,) if widest([note]) <= width + 1 else two_lines(note)
    return lines if widest(lines) <= width + 1 else ()


def _with_next_numbers(rows: list[ShownRow], order: list[Any], width: int) -> list[Any]:
    """Consecutive numbers, as of a log, go on as far as there is space for empty slots."""
    first = order[0] if order else 1
    if len(order) >= LOG_SLOTS or type(first) is not int:
        return order
    if order != list(range(first, first + len(order))):
        return order
    cells = frozenset((cell.text, cell.note) for row in rows for cell in row.cells.values())
    fitting = (width + ROOMY.gap) // (_width("", cells, ROOMY) + ROOMY.gap)
    return list(range(first, first + max(len(order), min(LOG_SLOTS, fitting))))


def _fit_beside(column: Column, rows: list[ShownRow], pitch: int) -> bool:
    """Whether a single column has notes, and each fits two lines beside its cell."""
    notes = [cell.note for row in rows if (cell := row.cells.get(column.key)) and cell.note]
    width = _beside_width(column._replace(width=max(column.width, BESIDE_CELL_PX)))
    fit = width > BESIDE_CELL_PX and all(len(parts.wrap(n, width, SMALL_PX)) <= 2 for n in notes)
    return bool(notes) and fit and pitch > 2 * LINE_PX


def _beside_width(column: Column) -> float:
    return parts.WIDTH_PX - column.x - column.width - 10


def _widened(columns: tuple[Column, ...], *, beside: bool) -> tuple[Column, ...]:
    """The width that is left goes to the narrowest columns."""
    if beside:
        return (columns[0]._replace(width=max(columns[0].width, BESIDE_CELL_PX)),)
    spare = RIGHT_PX - columns[-1].x - columns[-1].width if columns else 0
    if spare <= 0 or any(one.key is FOLD for one in columns):
        return columns
    widths = sorted(one.width for one in columns)
    level = min((spare + total) // count for count, total in enumerate(accumulate(widths), 1))
    widened, more = [], 0.0
    for one in columns:
        widened.append(Column(one.key, one.heading, one.x + more, max(one.width, level)))
        more += widened[-1].width - one.width
    return tuple(widened)


def _largest_size(rows: list[ShownRow], columns: tuple[Column, ...], height: int) -> int:
    """The largest type that suits all cells."""
    if height < 2 * LINE_PX or len(columns) > parts.ROWS_MAX:
        return SMALL_PX
    texts = {(c.text, one.width) for one in columns for r in rows if (c := r.cells.get(one.key))}
    return min(
        (parts.largest_size(words, width, height) for words, width in texts), default=SMALL_PX
    )


@lru_cache(64)
def _slots(columns: tuple[Column, ...], height: int, own: Any) -> tuple[Box, ...]:
    """The slots of a row. A node has none in its `own` column."""
    wide = [one for one in columns if one.key not in (FOLD, own) and one.width >= SMALL_PX]
    radius = min(4, height / 4)
    return tuple(parts.slot(one.x, 0, one.width, height, radius) for one in wide)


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
    state: ViewState,
    grid: Grid,
    rows: list[ShownRow],
    order: list[Any],
    space: tuple[int, bool],
    whole: bool,
) -> tuple[Column, ...]:
    """The visible columns. `space` has their left edge, and whether cells hold two lines."""
    left, tall = space
    room, given = RIGHT_PX - left, grid.columns or {}
    headings: dict[Any, str] = {FOLD: ""}
    widths: dict[Any, float] = {FOLD: FOLD_PX - 4}

    def measure(key: Any, density: Density = NARROW) -> float:
        headings[key] = str(given[key]) if key in given else state.nodes.get(key) or text(key)
        cells = [row.cells[key] for row in rows if key in row.cells]
        short = key in state.nodes and density is TIGHT
        heading = short_title(headings[key]) if short else headings[key]
        widths[key] = _width(heading, frozenset([(c.text, c.note) for c in cells]), density, tall)
        return widths[key] + density.gap

    for density in (ROOMY, NARROW, TIGHT):
        if whole or len(order) * (density.least + density.gap) <= room + density.gap:
            total = sum(measure(key, density) for key in order)
            even = max((widths[key] for key in order), default=0)
            if (even + density.gap) * len(order) <= room + density.gap:
                widths = dict.fromkeys(order, even)
            if whole or total <= room + density.gap:
                return _placed(order, headings, widths, left, density.gap)
    if not _is_fixed(state, grid, order):
        pinned = {column for _, column in state.marks}
        shown = parts.folded(order, pinned, room - FOLD_PX * min(3, 1 + len(pinned)), measure)
        if sum(key is not FOLD for key in shown) >= min(grid.unfolded, len(order)):
            return _placed(shown, headings, widths, left, NARROW.gap)
        # The notes under the titles give way first, then the usual width.
        left = max(round(widest([one.title for one in rows], bold=True)), _corner_width(state)) + 5
        shown = parts.folded(order, pinned, grid.unfolded)
        kept = [key for key in shown if key is not FOLD]
        even = max(measure(key, TIGHT) for key in kept) - TIGHT.gap
        return _placed(shown, headings, widths | dict.fromkeys(kept, even), left, 1)
    many = len(order) > parts.ROWS_MAX
    if many:
        rows = []  # all get the same width, so their cells need not be measured
    total = sum(measure(key, TIGHT) for key in order)
    if not state.declared.columns:  # titles that are not bold need a tenth less
        left, room = left - left // 10, room + left // 10
    shares = {key: 1 / len(order) if many else (widths[key] + TIGHT.gap) / total for key in order}
    widths = {key: max(1, int((room + 1) * share) - 1) for key, share in shares.items()}
    return _placed(order, headings, widths, left, 1)


def _corner_width(state: ViewState) -> int:
    return round(widest(two_lines(state.declared.columns))) + 1


@lru_cache(1024)
def _width(
    heading: str, cells: frozenset[tuple[str, str]], density: Density, tall: bool = False
) -> int:
    lines = [
        line
        for one, _ in cells
        for line in ((one,) if density is ROOMY or not tall else two_lines(one))
    ]
    around = [line for one in (heading, *(note for _, note in cells)) for line in two_lines(one)]
    inside = widest(lines, bold=density is not TIGHT) + density.padding
    gap = HEADING_GAP_PX if heading.count(" ") > 1 and density is not TIGHT else 0
    return ceil(min(CELL_MAX_PX, max(density.least, inside, widest(around) + gap)))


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
    blocks += _heading_blocks(columns)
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


def _heading_blocks(columns: Sequence[Column]) -> list[tuple[Text, list[str]]]:
    """The style and the lines of each heading for which there is room."""
    blocks: list[tuple[Text, list[str]]] = []
    free = 0.0
    for column in columns:
        lines, middle = _heading_lines(column), column.x + column.width / 2
        half = widest(lines) / 2
        # No neighbour can stand for a node's letter, as it can for a number: they use two lines.
        if len(letter := "".join(lines)) == 1 and letter.isalpha() and column.width < SMALL_PX:
            lines, half = [letter] if len(blocks) % 2 else [letter, ""], half / 2
        if middle - half >= free and middle + half <= max(parts.WIDTH_PX, column.x + column.width):
            blocks.append((small(middle, 0, ""), list(lines)))
            free = middle + half + (1 if 2 * half <= column.width + 1 else 4)
    return blocks


def _heading_lines(column: Column) -> Sequence[str]:
    heading = column.heading
    if not heading:
        return ()
    last = heading.rpartition(" ")[2]
    numbered = len(last) <= len("S10")
    forms = [(heading,), two_lines(heading), *([(short_title(heading),)] if numbered else [])]
    fitting = (lines for lines in forms if widest(lines) <= column.width + 1)
    cut = [parts.cut(line, column.width + 1, SMALL_PX) for line in two_lines(heading)]
    # A heading that cannot be cut stays whole: its neighbours give way.
    return next(fitting, (last,) if numbered else cut if all(cut) else two_lines(heading))


@lru_cache(256)
def _row(declared: StateView, row: ShownRow, frame: Frame, y: int) -> tuple[Groups, int]:
    """The cells of a row with their notes, and its height."""
    _, columns, pitch, size, beside = frame
    groups: Groups = {}
    height, note_lines = parts.cell_height(pitch), 0
    # Dotted outlines of tiny cells would hide the filled ones: one band stands for all of them.
    tiny = bool(columns) and columns[-1].width < SMALL_PX
    if tiny:
        width = columns[-1].x + columns[-1].width - columns[0].x
        band = Box(width / 2, height / 2, width, height, "hover", radius=1)
        groups[f"band {text(row.key)}"] = Group(columns[0].x, y, (band,))
    for column in columns:
        cell = row.cells.get(column.key)
        if cell is None or (tiny and cell.state == MISSING and not cell.broken):
            continue
        key, group, lines = _cell(
            declared, row.key, row.title, column, cell, (y, height, size), beside
        )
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
    beside: bool,
) -> tuple[str, Group, int]:
    """The key and the group of a cell, and the number of lines under it."""
    y, height, size = measures
    name = parts.spoken(declared, cell, title, f"{declared.columns} {column.heading}".strip())
    group = parts.cell_group(cell, name, (column.x, y, column.width, height), size)
    lines: Sequence[str] = ()
    if beside:
        like = small(column.width + 10, height / 2, "", "start")
        note = parts.centred(parts.wrap(cell.note, _beside_width(column), SMALL_PX), like)
        group = group._replace(shapes=(*group.shapes, *note))
    elif cell.note and height > LINE_PX:
        lines = _note_lines(cell.note, column.width)
        note = parts.stacked(lines, small(column.width / 2, height + 8, ""))
        group = group._replace(shapes=(*group.shapes, *note))
    return parts.cell_id((row, column.key)), group, len(lines)


def _tiles(state: ViewState, column: Any, room: int) -> Body:
    """One column of many rows wraps, and each cell shows the title of its row."""
    count, groups = len(state.rows), {}
    fitting = (n for n in range(4, TILES_PER_LINE) if ceil(count / n) * _tile_pitch(n)[1] <= room)
    per_line = next(fitting, TILES_PER_LINE)
    for place, row in enumerate(state.rows.values()):
        groups[parts.cell_id((row.key, column))] = _tile(
            state.declared, row, column, place, per_line
        )
    height = 7 + _tile_pitch(per_line)[1] * ceil(count / per_line)
    return Body(groups, RIGHT_PX, height, list(state.rows), [column])


def _tile_pitch(per_line: int) -> tuple[int, int]:
    across = (RIGHT_PX - 4) // per_line
    return across, min(parts.PITCH_MAX_PX, across - 5)


@lru_cache(256)
def _tile(declared: StateView, row: ShownRow, column: Any, place: int, per_line: int) -> Group:
    (line, at), (across, down) = divmod(place, per_line), _tile_pitch(per_line)
    cell = row.cells.get(column) or ShownCell("", "", None, MISSING)
    name = parts.spoken(declared, cell, row.title, row.note)
    shown = cell._replace(text=f"{short_title(row.title)}{' down' * (row.note == 'down')}")
    box = (4 + across * at, 7 + down * line, across - 3, down - 4)
    return parts.cell_group(shown, name, box, SMALL_PX)
