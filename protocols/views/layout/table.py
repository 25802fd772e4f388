"""A view as a table for screen readers. It says in words what colour, outline and position show."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import groupby
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Dag,
    Grid,
    Intervals,
    Ledger,
    StateView,
    Tree,
)
from protocols.kernel.common.values import text
from protocols.views.layout import dag, intervals, ledger, parts
from protocols.views.layout.parts import Body
from protocols.views.palette import BRANCH
from protocols.views.view_state import MAIN, ShownCell, ShownRow, ViewState

HEADER: Final = ""
"""the key of the row and of the column that have the headers"""
EMPTY: Final = "empty"
LOOKS: Final = {FINAL: "solid", HELD: "pale", MISSING: "dotted", GONE: "struck through"}
PLACES_MAX: Final = 20_000  # rows times columns
Entry = tuple[str, str]
"""words, and the key of the group that shows them, if the view has that group"""
Row = dict[str, tuple[Entry, ...]]
"""by the keys of the columns; a row lacks its empty cells"""
Rows = dict[Any, Row]
Headers = dict[str, str]


class Table(NamedTuple):
    """Rows in reading order, and sentences that follow them. The row HEADER has every column."""

    rows: Mapping[str, Row]
    notes: tuple[str, ...]

    def texts(self) -> list[list[str]]:
        """The words of each cell, row by row."""
        return [
            ["; ".join(words for words, _ in row.get(at, ())) or EMPTY for at in self.rows[HEADER]]
            for row in self.rows.values()
        ]


NO_TABLE: Final = Table({}, ())


def table_of(state: ViewState, body: Body, violations: Iterable[str]) -> Table:
    """What the body shows, and what it leaves out."""
    rows = [state.rows[key] for key in body.rows if key is not parts.FOLD]
    rows = rows[: PLACES_MAX // (1 + len(body.columns))]
    headers, cells = _headers_and_cells(state, body, rows)
    words = (str(state.content.caption), _legend(state.declared, body))
    notes = tuple(filter(None, (*violations, *_left_out(state, body, rows), *words)))
    if not rows:
        return Table({}, ("The view is empty.", *notes))
    first = {key: _plain(words) for key, words in headers.items()}
    return Table({HEADER: first} | {_key(key): row for key, row in cells.items()}, notes)


def _headers_and_cells(state: ViewState, body: Body, rows: list[ShownRow]) -> tuple[Headers, Rows]:
    match state.content:
        case Tree():
            return _tree(state, state.content, body, rows)
        case Ledger():
            return _ledger(state, state.content, rows)
        case Grid():
            headers, cells = _grid(state, state.content, body, rows)
        case Dag():
            headers, cells = _dag(state, body, rows)
        case Intervals():
            headers, cells = _intervals(state, body, rows)
        case _:
            headers, cells = _tally(state, rows)
    corner = "node" if any(row.key in state.nodes for row in rows) else "name"
    return {HEADER: corner} | (headers or {"content": "content"}), cells


@lru_cache(1024, typed=True)
def _key(key: Any) -> str:
    """Never HEADER, whatever key an author chooses."""
    return f":{text(key)}"


@lru_cache(1024, typed=True)
def _plain(*words: str) -> tuple[Entry, ...]:
    return ((_joined(*map(str, words)) or EMPTY, ""),)


def _joined(*words: str) -> str:
    return ", ".join(dict.fromkeys(filter(None, words)))


@lru_cache(4096)
def _words(declared: StateView, cell: ShownCell, headers: str = "") -> str:
    """“2b, committed, colour: term 2”."""
    if cell.state == MISSING and not cell.text:
        words = _joined(EMPTY, declared.meanings[MISSING], cell.note, *parts.flags(cell))
    elif cell.state in (MISSING, GONE) and not declared.meanings[cell.state]:
        # The name of the state could contradict the text, as in “waits, missing”.
        words = _joined(cell.text, LOOKS[cell.state], cell.note, *parts.flags(cell))
    else:
        words = parts.spoken(declared, cell) or "filled"
    return _with_colour(words, cell, headers)


def _with_colour(words: str, cell: ShownCell, headers: str) -> str:
    """Adds what the colour stands for, unless the words or the headers name that."""
    around = f" {words} {headers} ".replace(",", "").lower()
    is_named = f" {cell.colour} ".replace(",", "").lower() in around
    if not cell.colour or is_named or cell.colour.endswith(f" {cell.text}"):
        return words
    if cell.state == MISSING:  # “got 0 yes, colour: commit” would suggest a commit
        return words
    return f"{words}, colour: {cell.colour}"


def _column_name(state: ViewState, key: Any) -> str:
    given = (state.content.columns if isinstance(state.content, Grid) else None) or {}
    heading = str(given[key]) if key in given else state.nodes.get(key) or text(key)
    noun = state.declared.columns or "column" * heading.isdigit()
    return f"{noun} {heading}".strip() or "value"


def _legend(declared: StateView, body: Body) -> str:
    """Teachers and tours speak of how cells look."""
    states = {group.cell.state for group in body.groups.values() if group.cell}
    meanings = [(one, words) for one, words in declared.meanings.items() if words and one in states]
    looks = "; ".join(f"{LOOKS[one]} means “{words}”" for one, words in meanings)
    return looks and f"In the picture, {looks}."


def _left_out(state: ViewState, body: Body, rows: list[ShownRow]) -> Iterator[str]:
    if count := len(state.rows) - len(rows):
        yield f"Left out: {count} of {len(state.rows)} rows."
    if len(body.all_columns) > len(body.columns):
        runs = groupby(body.all_columns, set(body.columns).__contains__)
        gaps = [list(keys) for is_shown, keys in runs if not is_shown]
        ends = (dict.fromkeys(_column_name(state, gap[at]) for at in (0, -1)) for gap in gaps)
        yield f"Left out: {', '.join(map(' to '.join, ends))}."
        if titles := [row.title for row in rows if f"fold {text(row.key)}" in body.groups]:
            yield f"All cells of these rows are left out: {', '.join(titles)}."


def _grid(state: ViewState, grid: Grid, body: Body, rows: list[ShownRow]) -> tuple[Headers, Rows]:
    columns = tuple((key, _column_name(state, key)) for key in body.columns)
    headers = {
        _key(key): _joined(name, "traitor" * (key in state.traitors), state.faults.get(key, ""))
        for key, name in columns
    }
    return headers, {
        row.key: _grid_row(state.declared, row, columns, row.key == grid.result) for row in rows
    }


@lru_cache(256)
def _grid_row(
    declared: StateView, row: ShownRow, columns: tuple[tuple[Any, str], ...], is_result: bool
) -> Row:
    cells = {HEADER: _plain(row.title, row.note, "result" * is_result)}
    for key, name in columns:
        # A single column may be drawn as tiles, of which the empty ones can be selected too.
        if (cell := row.cells.get(key)) or len(columns) == 1:
            words = _words(declared, cell, f"{row.title} {name}") if cell else EMPTY
            cells[_key(key)] = ((words, parts.cell_id((row.key, key))),)
    return cells


def _tally(state: ViewState, rows: list[ShownRow]) -> tuple[Headers, Rows]:
    headers = {"for": "for"} if any(MAIN in row.cells for row in rows) else {}
    headers |= {_key(phase): str(phase) for row in rows for phase in row.detail}
    nodes = tuple(state.nodes.items())
    return headers, {row.key: _tally_row(row, nodes) for row in rows}


@lru_cache(128)
def _tally_row(row: ShownRow, nodes: tuple[tuple[str, str], ...]) -> Row:
    cells, titles = {HEADER: _plain(row.title, row.note)}, dict(nodes)
    if subject := row.cells.get(MAIN):
        # The legend is about the votes.
        state = LOOKS[subject.state] if subject.text and subject.state != HELD else ""
        words = _joined(subject.text or EMPTY, state, *parts.flags(subject))
        cells["for"] = ((_with_colour(words, subject, row.title), parts.cell_id((row.key, MAIN))),)
    for phase, needed in row.detail.items():
        votes = {key: cell for key, cell in row.cells.items() if key and key[0] == phase}
        count = f"has {len(votes)}, needs {needed}"
        cells[_key(phase)] = _plain(count, "enough" * (len(votes) >= needed)) + tuple(
            (
                _joined(titles.get(key[1], str(key[1])), *parts.flags(cell)),
                parts.cell_id((row.key, key)),
            )
            for key, cell in votes.items()
        )
    return cells


def _tree(state: ViewState, tree: Tree, body: Body, rows: list[ShownRow]) -> tuple[Headers, Rows]:
    names = _distinct_names(rows)
    children = Counter(row.detail for row in rows)
    cells: Rows = {}
    for row in rows:
        parent = "none in this view"
        if above := state.rows.get(row.detail):
            parent = names.get(above.key) or _joined(above.cells[MAIN].text, "not listed here")
        count = children[row.detail]
        fork = f"which has {count} children" if above and count > 1 else ""
        cells[row.key] = _tree_row(state.declared, row) | {"parent": _plain(parent, fork)}
        if (depth := body.places[row.key]) < len(tree.headings):
            cells[row.key]["level"] = _plain(str(tree.headings[depth]))
    headers = {HEADER: "name and status", "parent": "parent"}
    if tree.headings:
        headers["level"] = state.declared.columns or "level"
    if any(len(row.cells) > 1 for row in rows):
        after_levels = tree.headings[max(body.places.values()) + 1 :]
        headers["inputs"] = str(after_levels[0]) if after_levels else "inputs"
    return headers, cells


def _distinct_names(rows: Sequence[ShownRow]) -> dict[Any, str]:
    """Equal texts get the number of their row. Screen readers count the headers as row 1."""
    texts = {row.key: row.cells[MAIN].text for row in rows}
    counts = Counter(texts.values())
    return {
        key: words if words and counts[words] == 1 else f"{words} in row {number}".strip()
        for number, (key, words) in enumerate(texts.items(), 2)
    }


@lru_cache(256)
def _tree_row(declared: StateView, row: ShownRow) -> Row:
    entries = {}
    for at, cell in row.cells.items():
        # The parents tell the branches apart.
        shown = cell._replace(colour="") if cell.colour.startswith(BRANCH) else cell
        is_vote = at != MAIN and cell.note and not cell.text
        words = cell.note if is_vote else _words(declared, shown)
        entries[at] = (words, parts.cell_id((row.key, at)))
    own: Row = {HEADER: (entries.pop(MAIN),)}
    return own | {"inputs": tuple(entries.values())} if entries else own


def _dag(state: ViewState, body: Body, rows: list[ShownRow]) -> tuple[Headers, Rows]:
    names, cells = dag.block_names(state), {}
    for row in rows:
        own = cells[row.key] = {HEADER: _plain(row.title, row.note)}
        for column in body.columns:
            if keys := dag.by_column(row).get(column):
                own[_key(column)] = tuple(_block(state.declared, row, key, names) for key in keys)
    return {_key(column): _column_name(state, column) for column in body.columns}, cells


def _block(declared: StateView, row: ShownRow, key: Any, names: Mapping[Any, str]) -> Entry:
    links = row.detail[key]
    sets = dict.fromkeys((("parents", links.parents), *links.related))
    related = [dag.related_words(name, tuple(map(names.get, keys))) for name, keys in sets]
    words = _words(declared, row.cells[key], row.title)
    return "; ".join([words, *related]), parts.cell_id((row.key, key))


def _intervals(state: ViewState, body: Body, rows: list[ShownRow]) -> tuple[Headers, Rows]:
    """One cell has all intervals of a row, so that none changes its place when it ends."""
    return {"all": "intervals, oldest first"}, {
        row.key: _intervals_row(state.declared, row, tuple(body.places[row.key]), state.over)
        for row in rows
    }


@lru_cache(128)
def _intervals_row(
    declared: StateView, row: ShownRow, columns: tuple[Any, ...], over: frozenset[Any]
) -> Row:
    count = len(row.detail) - len(columns)
    entries = [(f"{count} left out", "")] if count else []
    for column in sorted(columns, key=lambda one: one[1]):
        cell, at = row.cells[column], (row.key, column)
        words = _words(declared, cell._replace(broken=False) if at in over else cell, row.title)
        words = _joined(words, intervals.when(row, column), parts.EARLIER * (at in over))
        entries.append((words, parts.cell_id(at)))
    if all(row.detail[column][1] for column in columns):
        entries.append(("nothing now", ""))
    return {HEADER: _plain(row.title, row.note), "all": tuple(entries)}


def _ledger(state: ViewState, content: Ledger, rows: list[ShownRow]) -> tuple[Headers, Rows]:
    noun, cells = ledger.numbering(state, content), {}
    for row in rows:
        number = f"{noun} {row.key if noun == ledger.NUMBERED else row.since}" if noun else ""
        header = _plain("summary" if row.key in content.totals else number, row.detail)
        if content.cursor and content.cursor[0] == row.key:
            header += _plain(f"after this line: {content.cursor[1]}")
        own = cells[row.key] = {HEADER: header}
        if cell := row.cells.get(MAIN):
            words = _words(state.declared, cell, row.detail)
            own["value"] = ((words, parts.cell_id((row.key, MAIN))),)
    texts, values = content.headings[:2]
    return {HEADER: str(texts) or "line", "value": str(values) or "value"}, cells
