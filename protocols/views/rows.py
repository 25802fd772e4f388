"""Turns each kind of content into rows of cells, and adds what a view retains from earlier."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from functools import lru_cache
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import (
    FINAL,
    HELD,
    Cell,
    CellState,
    Content,
    Dag,
    Grid,
    Intervals,
    Ledger,
    Tally,
    Tree,
)
from protocols.kernel.common.limits import nodes_max
from protocols.kernel.common.values import order
from protocols.kernel.simulation.event import Event
from protocols.views.dag_blocks import read_rows
from protocols.views.interval_map import IntervalMap
from protocols.views.view_state import MAIN, Instant, short_title


class Row(NamedTuple):
    """The author's cells by column; `detail` as in ShownRow."""

    cells: Mapping[Any, Cell]
    detail: Any = None


Rows = dict[Any, Row]
NO_ROW: Final = Row({}, {})
NO_INTERVALS: Final = Row(IntervalMap(), IntervalMap())


def rows_of(
    content: Content, earlier: Any, before: Rows, event: Event, titles: Mapping[str, str]
) -> Rows:
    """The rows after an event. Raises TypeError or ValueError if the content is malformed.

    `before` has the rows of the content `earlier`, which is of the same kind, or None.
    """

    def converted(rows: Mapping[Any, Any], convert: Callable[[Any], Row]) -> Rows:
        known = earlier.rows if earlier else {}
        return {
            key: before[key] if key in known and known[key] == row else convert(row)
            for key, row in rows.items()
        }

    match content:
        case Grid():
            return converted(content.rows, _grid_row)
        case Tally():
            return converted(content.rows, lambda row: _votes(titles, *row))
        case Tree():
            return converted(content.rows, lambda row: _tree_row(*row))
        case Dag():
            return {key: Row(cells, links) for key, cells, links in read_rows(content)}
        case Ledger():
            totals = {text: (text, cell) for text, cell in content.totals.items()}
            lines = {**content.rows, **totals}.items()
            return {
                key: Row({MAIN: cell} if cell else {}, str(text)) for key, (text, cell) in lines
            }
        case Intervals():
            return _intervals(content, before, event)
    kinds = "a Grid, Tally, Tree, Dag, Intervals, Ledger or None"
    raise TypeError(f"a view returns {kinds}, not {type(content).__name__}")


def with_retained(rows: Rows, before: Rows, keep: bool | CellState) -> Rows:
    """The rows, and the earlier cells that they lack; in the state `keep`, if that is one.

    Rows stay in order of appearance, unless all keys are numbers.
    """
    merged = before | rows
    for key, old in before.items():
        if merged[key] is old and (keep is True or key in rows):  # most rows of a long run
            continue
        new = rows.get(key) or Row({}, old.detail)
        if old.cells.keys() <= new.cells.keys():
            continue
        retained = {
            column: cell._replace(state=keep, note="")
            if isinstance(keep, CellState) and cell.state != keep
            else cell
            for column, cell in old.cells.items()
        }
        merged[key] = Row({**retained, **new.cells}, new.detail)
    return dict(sorted(merged.items())) if set(map(type, merged)) == {int} else merged


def with_retained_blocks(rows: Rows, before: Rows, keep: bool | CellState) -> Rows:
    """As `with_retained` for a Dag. A block keeps its links, and is only in its latest row."""
    current = {block for row in rows.values() for block in row.cells}
    merged = {}
    for key, row in with_retained(rows, before, keep).items():
        cells, links = dict(row.cells), before.get(key, NO_ROW).detail | row.detail
        for moved in (current - rows.get(key, NO_ROW).cells.keys()) & cells.keys():
            del cells[moved], links[moved]
        merged[key] = Row(cells, links)
    return merged


def _grid_row(cells: object) -> Row:
    if not isinstance(cells, dict):
        raise TypeError("a row of a Grid is a dict")
    return Row(cells)


def _tree_row(parent: Hashable, cell: Cell, inputs: Sequence[Cell] = ()) -> Row:
    return Row({MAIN: cell, **dict(enumerate(inputs))}, parent)


def _votes(
    titles: Mapping[str, str],
    subject: Cell | None,
    phases: Mapping[str, tuple[Collection[str], int]],
) -> Row:
    """A vote's column is (phase, voter, how often that voter was counted before)."""
    cells: dict[Any, Cell] = {MAIN: subject} if subject else {}
    colour = subject.colour if subject else None
    for phase, (given, needed) in phases.items():
        if isinstance(given, str) and len(given) > 1:
            raise TypeError("each letter of a text would count as a voter")
        voters = sorted(given, key=order) if isinstance(given, set | frozenset) else list(given)
        state = FINAL if len(voters) >= needed else HELD
        for place, voter in enumerate(voters):
            name = _voter_name(titles.get(voter) or str(voter))
            cell = Cell(name, colour, state)
            cells[phase, voter, voters[:place].count(voter)] = cell
    return Row(cells, {phase: needed for phase, (_, needed) in phases.items()})


@lru_cache(nodes_max)
def _voter_name(title: str) -> str:
    name = short_title(title)
    return name if len(name) <= len("R10") else name[0]


def _intervals(content: Intervals, before: Rows, event: Event) -> Rows:
    """An interval's column is (its key, its position in the row)."""
    if starts_anew(event):
        before = {}
    rows: dict[Any, Any] = dict.fromkeys(content.rows, NO_INTERVALS) | before
    latest = {key: last for key, row in rows.items() if (last := row.detail.last())}
    lasting = {key: (column, start) for key, (column, (start, end)) in latest.items() if not end}
    current = {key: one for key, one in content.rows.items() if one is not None}
    ending = [k for k, (col, _) in lasting.items() if k not in current or current[k][0] != col[0]]
    now: Instant = max([(event.at, 0), *(end or start for _, (start, end) in latest.values())])
    if any(lasting[key][1] == now for key in ending):
        now = (now[0], now[1] + 1)
    for key in ending:
        column, start = lasting.pop(key)
        rows[key] = Row(rows[key].cells, rows[key].detail.replaced(column, (start, now)))
    for key, (name, cell) in current.items():
        cells, spans = rows[key]
        column, start = lasting.get(key) or ((name, len(cells)), now)
        if cells.get(column) != cell:
            rows[key] = Row(cells.replaced(column, cell), spans.replaced(column, (start, None)))
    for (key, name), cell in content.results.items():
        cells, spans = rows.get(key, NO_INTERVALS)
        column = next((one for one in reversed(spans) if one[0] == name), None)
        if column and cells[column] != cell:
            rows[key] = Row(cells.replaced(column, cell), spans)
    return rows


def starts_anew(event: Event) -> bool:
    """Whether the event discards all intervals: nothing held before the nodes started."""
    return event.kind == "node-started" and event.at == 0
