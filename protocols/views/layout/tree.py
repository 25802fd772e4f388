"""Lays out a Tree from left to right. A first child continues the line of its parent."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import accumulate
from math import ceil
from typing import Any, Final

from protocols.kernel.authoring.state_view import FINAL, StateView, Tree
from protocols.kernel.common.values import text
from protocols.views.graphics.shapes import Line, Symbol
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
    widest,
)
from protocols.views.view_state import MAIN, ShownCell, ShownRow, ViewState

CELL_PX: Final = 22
LARGE_CELLS_PX: Final = (36, 28)
CELL_MAX_PX: Final = 90
EDGE_PX: Final = 12
NOTE_PX: Final = 66
NOTE_LINES_MAX: Final = 4
CHAIN_SLOTS: Final = 5
EMPTY_LEVELS_MAX: Final = 1000


def lay_out(state: ViewState, tree: Tree, whole: bool, room: int) -> Body:
    """The body of the view, with the largest cells that fit the height `room`.

    Raises ValueError if a cell is its own ancestor, or too many levels are empty.
    """
    depths = _depths(state, tree.levels)
    with_inputs = sum(_has_leaves(row) for row in state.rows.values())
    for height in LARGE_CELLS_PX:
        if max(1, with_inputs) * height < room:
            body = _body(state, tree, whole, depths, height)
            places = range(0 if tree.levels else 1, CHAIN_SLOTS)
            has_gap = any(f"fold {at}" in body.groups for at in places)
            if body.height <= room and not (has_gap and height > LARGE_CELLS_PX[-1]):
                return body
    return _body(state, tree, whole, depths, CELL_PX)


def _body(state: ViewState, tree: Tree, whole: bool, depths: dict[Any, int], height: int) -> Body:
    rows = state.rows
    levels: list[list[ShownRow]] = [[] for _ in range(max(depths.values(), default=-1) + 1)]
    for key, depth in depths.items():
        levels[depth].append(rows[key])

    def heading_of(level: int, is_first: bool) -> str:
        own = tree.headings[level : level + 1]
        return " ".join([state.declared.columns] * is_first + list(own)).strip() if own else ""

    def width_of(level: Any) -> int:
        if level is FOLD:
            return FOLD_PX - 4
        heading = ceil(widest([heading_of(level, level == 0)])) - EDGE_PX + 4
        cells = (_width(row, height) for row in levels[level])
        return max(heading, _least_width(height), *cells) + EDGE_PX

    shown: list[Any] = list(range(len(levels)))
    if not whole:
        shown = _fitting_levels(shown, _pinned_levels(state, depths), width_of)
    starts = list(accumulate(map(width_of, shown), initial=4))
    xs, end = dict(zip(shown, starts, strict=False)), starts[-1]
    parents, lines = _lines(state, depths, xs)
    heights = [height + 4] * (max(lines.values(), default=0) + 1)
    branching = {parent for key, parent in parents.items() if lines[key] != lines[parent]}
    for key, line in lines.items():
        below = LINE_PX * len(_note_lines(rows[key])) - height * (key in branching)
        heights[line] = max(heights[line], height + 6 + below if below else 0)
    ys = list(accumulate(heights, initial=22 if tree.headings else 8))

    places = {**xs, len(levels): end}
    first = next((level for level in shown if level is not FOLD), 0)
    headings = [
        small(places[at] + (width_of(at) - EDGE_PX) / 2, 7, heading_of(at, at == first))
        if at in xs
        else small(end, 7, one, "start")
        for at, one in enumerate(tree.headings)
        if at in places
    ]
    groups = {"headings": Group(0, 0, tuple(headings))}
    folds = [place for place, level in enumerate(shown) if level is FOLD]
    groups |= {f"fold {at}": parts.fold_group(starts[at] - 4, ys[0] - 6) for at in folds}
    with_inputs = [rows[key] for key in lines if _has_leaves(rows[key])]
    pitches = [(RIGHT_PX - end - _side_note(row)) // (len(row.cells) - 1) for row in with_inputs]
    pitch = max(3, min([height - 2, *pitches]))
    widths = {level: width_of(level) - EDGE_PX for level in xs}
    for key, line in lines.items():
        depth, parent = depths[key], parents.get(key)
        box = (xs[depth], ys[line], widths[depth], height)
        above = rows.get(rows[key].detail)
        under = f"child of {above.cells[MAIN].text}" if above else ""
        groups |= _node(state.declared, rows[key], under, box, pitch)
        if above:
            x = xs[depths[parent]] + widths[depths[parent]] if key in parents else 4
            rise = ys[lines.get(parent, line)] - ys[line]
            edge = _edge(x - xs[depth], rise, rows[key].cells[MAIN].hue, above.key in lines)
            groups[f"edge {text(key)}"] = Group(xs[depth], ys[line] + height // 2, edge)
    if height > CELL_PX and len(heights) == 1 and not with_inputs and not tree.headings:
        groups["slots"] = Group(0, ys[0], _slots(end, height, CHAIN_SLOTS - len(levels)))
    right = max(end - EDGE_PX, RIGHT_PX if with_inputs else 0)
    return Body(groups, right, ys[-1], list(lines), places=depths)


def _pinned_levels(state: ViewState, depths: dict[Any, int]) -> set[int]:
    """Those of violations, or else of the newest final cell and the newest cell with a note."""
    cells = [(depth, state.rows[key].cells[MAIN]) for key, depth in depths.items()]
    final = [depth for depth, cell in cells if cell.state == FINAL]
    noted = [depth for depth, cell in cells if cell.note]
    return {depths[key] for key, _ in state.marks} or {max(one) for one in (final, noted) if one}


def _fitting_levels(
    levels: list[int], pinned: set[int], width_of: Callable[[Any], int]
) -> list[Any]:
    """With FOLD for each gap, which takes room too."""
    for folds in range(len(pinned) + 2):
        shown = parts.folded(
            levels, pinned, RIGHT_PX + EDGE_PX - 4 - folds * width_of(FOLD), width_of
        )
        if shown.count(FOLD) <= folds:
            break
    return shown


@lru_cache(256)
def _votes(row: ShownRow) -> list[ShownCell]:
    """Inputs that have only a note are circles under their cell, so that the chain can go on."""
    inputs = [cell for at, cell in row.cells.items() if at != MAIN]
    return inputs if all(one.note and not one.text for one in inputs) else []


def _has_leaves(row: ShownRow) -> bool:
    return len(row.cells) > 1 and not _votes(row)


def _circles(votes: list[ShownCell], width: int, y: int) -> Iterator[parts.Shape]:
    pitch = max(3, min(LINE_PX - 2, (width + EDGE_PX // 2) // len(votes)))
    for at, one in enumerate(votes):
        circle, *_ = parts.cell_shapes(
            parts.Look("", one.hue, one.state), pitch - 2, pitch - 2, radius=pitch
        )
        yield circle._replace(x=(width + pitch * (2 * at + 1 - len(votes))) / 2, y=y)


def _slots(left: int, side: int, count: int) -> tuple[parts.Shape, ...]:
    """Empty places that continue a short chain."""
    lefts = range(left, RIGHT_PX - side, side + EDGE_PX)[: max(0, count)]
    return tuple(parts.slot(x, 0, side, side) for x in lefts)


def _depths(state: ViewState, levels: Mapping[Any, int]) -> dict[Any, int]:
    """The level of each key, in pre-order. A cell whose parent is unknown is a root."""
    children = defaultdict(list)
    for key, row in reversed(list(state.rows.items())):
        children[row.detail if row.detail in state.rows else FOLD].append(key)
    depths, stack = {}, [(key, 0) for key in children[FOLD]]
    while stack:
        key, least = stack.pop()
        depth = depths[key] = max(least, levels.get(key, 0))
        stack += [(child, depth + 1) for child in children[key]]
    if len(depths) < len(state.rows):
        raise ValueError("a cell of the tree is its own ancestor")
    if max(depths.values(), default=0) + 1 > len(set(depths.values())) + EMPTY_LEVELS_MAX:
        raise ValueError(f"a tree has at most {EMPTY_LEVELS_MAX} levels without a cell")
    return depths


def _lines(
    state: ViewState, depths: dict[Any, int], visible: dict[Any, int]
) -> tuple[dict[Any, Any], dict[Any, int]]:
    """For the visible cells: the nearest visible ancestor, if there is one, and the line."""
    nearest: dict[Any, Any] = {}
    parents, lines, line, previous = {}, {}, -1, None
    for key, depth in depths.items():
        above = nearest[key] = nearest.get(state.rows[key].detail, FOLD)
        if depth in visible:
            line += above != previous or _has_leaves(state.rows[above])
            nearest[key], lines[key], previous = key, line, key
            if above is not FOLD:
                parents[key] = above
    return parents, lines


def _note_lines(row: ShownRow) -> Sequence[str]:
    """The note under a cell and its votes, with a new line after each semicolon."""
    if _has_leaves(row):
        return ()
    pieces = row.cells[MAIN].note.split("; ")
    return [""] * bool(_votes(row)) + [
        line for one in pieces for line in parts.wrap(one, NOTE_PX, SMALL_PX, False, NOTE_LINES_MAX)
    ]


def _side_note(row: ShownRow) -> int:
    return ceil(widest([row.cells[MAIN].note]))


@lru_cache(256)
def _width(row: ShownRow, height: int) -> int:
    words = row.cells[MAIN].text
    inside = widest(parts.two_lines(words) if height > CELL_PX else [words], bold=True) + 6
    return ceil(min(CELL_MAX_PX, max(_least_width(height), inside, widest(_note_lines(row)) - 8)))


def _least_width(height: int) -> int:
    return max(26, height)


def _edge(x: float, y: float, hue: int | None, is_direct: bool) -> tuple[parts.Shape, ...]:
    """From the nearest visible ancestor at (x, y) to the origin, in the colour of the child."""
    colour, bend = "edge" if hue is None else f"hue-{hue}", x + EDGE_PX // 2
    if y and is_direct:
        return (Symbol(0, 0, f"M{x} {y}q6 0 6 6V-6q0 6 6 6H0", colour, width=1.5),)
    corners = [(x, y, bend, y), (bend, y, bend, 0), (bend, 0, 0, 0)] if y else [(x, 0, 0, 0)]
    dashes = "" if is_direct else "2 2"
    return tuple(Line(x1, y1, x2, y2, colour, dashes=dashes) for x1, y1, x2, y2 in corners)


@lru_cache(256)
def _node(
    declared: StateView, row: ShownRow, place: str, box: tuple[int, int, int, int], pitch: int
) -> Groups:
    x, y, width, height = box
    cell = row.cells[MAIN]
    group = parts.cell_group(cell, parts.spoken(declared, cell, place), box, SMALL_PX)
    around: list[parts.Shape] = [*parts.stacked(_note_lines(row), small(width / 2, height + 8, ""))]
    if votes := _votes(row):
        around += _circles(votes, width, height + 8)
        group = group._replace(name=", ".join([group.name, *(one.note for one in votes)]))
    if _has_leaves(row):
        around.append(Line(width, height // 2, width + EDGE_PX, height // 2, "edge", 1.2))
        around.append(small(parts.WIDTH_PX - x - 1, height / 2, cell.note, "end"))
    groups = {parts.cell_id((row.key, MAIN)): group._replace(shapes=(*group.shapes, *around))}
    for at, one in row.cells.items():
        if at != MAIN and not votes:
            name = parts.spoken(declared, one, cell.note, f"input {at + 1}")
            tall = min(height - 4, max(CELL_PX - 4, pitch))
            leaf = (x + width + EDGE_PX + at * pitch, y + (height - tall) // 2, pitch - 2, tall)
            groups[parts.cell_id((row.key, at))] = parts.cell_group(one, name, leaf, SMALL_PX, 3)
    return groups
