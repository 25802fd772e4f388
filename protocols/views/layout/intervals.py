"""Lays out Intervals. The axis keeps the order of ticks, and stretches so that each text fits."""

from __future__ import annotations

from collections import defaultdict
from functools import lru_cache
from itertools import islice, pairwise
from math import ceil, inf
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import StateView
from protocols.kernel.common.limits import ticks_max
from protocols.views.graphics.shapes import Line
from protocols.views.layout import parts
from protocols.views.layout.parts import (
    FOLD,
    RIGHT_PX,
    SMALL_PX,
    Body,
    Group,
    small,
    two_lines,
    widest,
    width_of,
)
from protocols.views.view_state import Instant, ShownCell, ShownRow, ViewState

NOW: Final[Instant] = (ticks_max + 1, 0)
TICKS_APART_PX: Final = 16  # closer, “1” and “4” read as 14
STEP_MIN_PX: Final = 5
LAST_STEP_MIN_PX: Final = 32  # so that an interval that has ended does not seem to last
BAR_MAX_PX: Final = 130
BARS_MAX: Final = 16  # of one row; more do not fit with their texts
BARS_FEW: Final = 3  # of one row; with several busy rows, these fill the axis
TOP_PX: Final = 22


class Bar(NamedTuple):
    """One interval."""

    row: ShownRow
    column: Any
    cell: ShownCell
    start: Instant
    end: Instant


def lay_out(state: ViewState, whole: bool, room: int) -> Body:
    """The body of the view. It grows to the height `room`; with 0 it is compact.

    To keep a marked interval, past ones lose their text or fold away.
    """
    keys = parts.visible_rows(state, whole)
    pitch = parts.row_pitch(len(keys), whole, room - TOP_PX - parts.LINE_PX)
    titles = parts.titles_width(state, keys, pitch)
    left = max(titles, 40)
    rows = [state.rows[key] for key in keys if key is not FOLD]
    tall = pitch > 2 * parts.LINE_PX
    few = None if whole or state.marks else _few_bars(rows, left, tall)
    bars, xs = few or _all_bars(state, rows, left, whole, tall)
    tops = {key: TOP_PX + place * pitch for place, key in enumerate(keys)}
    bottom, height = TOP_PX + len(keys) * pitch, parts.cell_height(pitch)
    cut = sum(bar.start in xs for bar in bars) < sum(len(row.detail) for row in rows)
    groups = {"axis": _axis_group(xs, bottom, left + 12 if cut else 0)}
    if room and tall:
        groups["tracks"] = _tracks(left, tuple(tops[row.key] for row in rows), height)
        groups["axis"] = groups.pop("axis")  # its lines lie above the tracks
    if cut:
        groups["fold"] = parts.fold_group(left - 8, 0)
    for place, key in enumerate(keys):
        if key is FOLD:
            groups[f"fold row {place}"] = parts.fold_group(0, TOP_PX + place * pitch)
        elif parts.has_title(place, pitch):
            groups |= parts.title_group(state.rows[key], tops[key] + height / 2, titles, pitch)
    visible: dict[Any, list[Any]] = {row.key: [] for row in rows}
    for row, column, cell, start, end in bars:
        if end in xs:
            visible[row.key].append(column)
            key, name = _names(state.declared, row, column, cell)
            x = xs.get(start, left)
            box = (x + 1, tops[row.key], max(2, xs[end] - x - 2), height)
            # A bar may be too short for its text, of which a part would mislead.
            lines = two_lines(cell.text) if tall else (cell.text,)
            shown = cell if widest(lines) <= box[2] - 3 else cell._replace(text="")
            groups[key] = parts.cell_group(shown, name, box)._replace(cell=cell)
    return Body(groups, xs[NOW], bottom + parts.LINE_PX, keys, places=visible)


def _few_bars(
    rows: list[ShownRow], left: int, tall: bool
) -> tuple[list[Bar], dict[Instant, int]] | None:
    """As `_all_bars` in a view without marks, if all but the latest few bars are out of sight."""
    latest = [_latest_bars(row) for row in rows]
    bars = [bar for own in latest for bar in own]
    xs = _axis(bars, left, False, tall=tall)
    complete = all(len(own) < BARS_FEW or own[-1].end not in xs for own in latest)
    return (bars, xs) if complete else None


def _all_bars(
    state: ViewState, rows: list[ShownRow], left: int, whole: bool, tall: bool
) -> tuple[list[Bar], dict[Instant, int]]:
    """The bars that may be visible, and their axis."""
    newest = None if whole else BARS_MAX
    places = [(row.key, column) for row in rows for column in islice(reversed(row.detail), newest)]
    keys = {row.key for row in rows}
    marked = [at for at in state.marks if at[0] in keys]
    bars = [
        _bar(state.rows[key], column, (key, column) in state.over)
        for key, column in dict.fromkeys([*places, *marked])
    ]
    xs = _axis(bars, left, whole, tall=tall)
    if any(bar.cell.broken and bar.end not in xs for bar in bars):
        bars = [bar for bar in bars if bar.cell.broken or bar.end == NOW]
        xs = _axis(bars, left, whole, tall=tall)
    return bars, xs


def _bar(row: ShownRow, column: Any, over: bool = False) -> Bar:
    start, end = row.detail[column]
    cell = row.cells[column]
    if end is None and over:
        cell = cell._replace(broken=False)
    return Bar(row, column, cell, start, end or NOW)


@lru_cache(64)
def _latest_bars(row: ShownRow) -> list[Bar]:
    return [_bar(row, column) for column in islice(reversed(row.detail), BARS_FEW)]


@lru_cache(128)
def _names(declared: StateView, row: ShownRow, column: Any, cell: ShownCell) -> tuple[str, str]:
    """The key and the spoken name of an interval's group."""
    name = parts.spoken(declared, cell, row.title, when(row, column))
    return parts.cell_id((row.key, column)), name


def when(row: ShownRow, column: Any) -> str:
    """The ticks of an interval, in words."""
    start, end = row.detail[column]
    return f"tick {start[0]} to {end[0]}" if end else f"since tick {start[0]}"


@lru_cache(64)
def _tracks(left: int, tops: tuple[int, ...], height: int) -> Group:
    slots = (parts.slot(left, top, RIGHT_PX - left, height) for top in tops)
    return Group(0, 0, tuple(one._replace(stroke="") for one in slots))


def _axis(bars: list[Bar], left: int, whole: bool, *, tall: bool) -> dict[Instant, int]:
    """The x of each visible instant, the latest first."""
    room = inf if whole else RIGHT_PX - left
    back = _distances(bars, bars, room, tall)
    if any(bar.cell.broken and bar.start not in back for bar in bars):
        important = [bar for bar in bars if bar.cell.broken or bar.end == NOW]
        squeezed = _distances(bars, important, room, tall)
        back = squeezed if all(b.end in squeezed for b in important) else back
    if any(bar.start not in back for bar in bars):
        return {at: RIGHT_PX - far for at, far in back.items() if far <= room - STEP_MIN_PX}
    # What is left over goes to the steps in proportion to their ticks.
    if len(back) == 1:
        return {NOW: RIGHT_PX}
    needed, ticks = max(back.values()), [at[0] for at in back if at != NOW]
    spare, now = max(0, RIGHT_PX - left - needed), ticks[0] + 1 + (ticks[0] - ticks[-1]) // 5
    return {
        at: left + needed - far + spare * (min(at[0], now) - ticks[-1]) // (now - ticks[-1])
        for at, far in back.items()
    }


def _distances(bars: list[Bar], labelled: list[Bar], room: float, tall: bool) -> dict[Instant, int]:
    """How far before the right edge each instant must be, for those within the room."""
    starting = defaultdict(list)
    for bar in labelled:
        if bar.start[0] < bar.end[0] or bar.cell.broken:  # no text makes an instant look long
            starting[bar.start].append(bar)
    instants = sorted({NOW, *(bar.start for bar in bars), *(bar.end for bar in bars)}, reverse=True)
    back = {NOW: 0}
    for later, at in pairwise(instants):
        far = max(back[later] + STEP_MIN_PX, LAST_STEP_MIN_PX)
        for bar in starting[at]:
            far = max(far, back[bar.end] + _least_width(bar.cell.text, tall))
        if far > room:
            break
        back[at] = far
    return back


@lru_cache(1_024)
def _least_width(words: str, tall: bool) -> int:
    lines = two_lines(words) if tall else (words,)
    return min(BAR_MAX_PX, ceil(widest(lines, SMALL_PX, True)) + 9)


def _axis_group(xs: dict[Instant, int], bottom: int, first: int) -> Group:
    """A line and a number for each tick that has room for one, to the right of `first`.

    A tick in which an interval begins and ends has a width: it gets a line at each side, and a
    bracket under its number.
    """
    shapes: list[parts.Shape] = [
        small(0, 7, "tick", "start"),
        small(xs[NOW] + 4, 7, "now", "end"),
    ]
    places = defaultdict(list)
    for (tick, _), x in xs.items():
        places[tick].append(x)
    if len(places) > 1:
        shapes.append(small(xs[NOW], bottom + parts.LINE_PX / 2, "ticks not to scale", "end"))
    free = xs[NOW] - width_of("now", SMALL_PX, False)
    for tick, own in places.items():
        start, end, half = min(own), max(own), width_of(str(tick), SMALL_PX, False) / 2
        middle = (start + end) / 2
        if tick != NOW[0] and first <= middle - half and middle + half <= free:
            shapes += [Line(x, 15, x, bottom, "line", 1) for x in sorted({start, end})]
            shapes += [Line(start, 15, end, 15, "muted", 1)] if start < end else []
            shapes.append(small(middle, 7, str(tick)))
            free = middle - half - TICKS_APART_PX
    return Group(0, 0, tuple(shapes))
