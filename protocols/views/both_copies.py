"""Joins what a view shows of the first copies of twins with what it shows of the second copies.

A view knows one node for each id, so it is called once for each side and needs no code for twins.
A twin gets two rows or two columns. Any other row is shown twice if it depends on the copy; in a
Grid, only if the copies contradict each other. In a Dag, the blocks of both copies share a row.
In a Ledger, a line that the copies have inherited, or have got in the same step, stands once.
"""

from __future__ import annotations

from collections.abc import Container, Hashable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from protocols.kernel.authoring.state_view import (
    FINAL,
    MISSING,
    Cell,
    Content,
    Dag,
    Grid,
    Intervals,
    Ledger,
    Tally,
    Tree,
)
from protocols.kernel.common.twins import PRIME, SUFFIX, is_second_copy, second_copy
from protocols.kernel.common.values import order, text
from protocols.views.dag_blocks import with_blocks_of
from protocols.views.rows import Rows


def with_both_copies(
    first: Content | None,
    second: Content | None,
    titles: Mapping[str, str],
    retained: Rows,
    separate: frozenset[Hashable],
) -> Content | None:
    """`titles` has the nodes and their second copies. `retained` rows and columns stay.

    `separate` is from `separate_lines`.
    """
    if first is None or type(first) is not type(second):
        return first or second
    return _Join(first, second, titles, retained, separate).content()


def separate_lines(
    first: Content | None, second: Content | None, before: frozenset[Hashable]
) -> frozenset[Hashable]:
    """The keys of the lines of a Ledger that one copy has had while the other did not."""
    if not (isinstance(first, Ledger) and isinstance(second, Ledger)):
        return before
    return before.intersection(first.rows) | (first.rows.keys() ^ second.rows.keys())


def copies_together(rows: Rows) -> Rows:
    """Moves the row of each second copy behind that of the first."""
    keys = (one for key in rows for one in (key, second_copy(text(key))) if one in rows)
    return {key: rows[key] for key in keys}


@dataclass(frozen=True)
class _Join:
    first: Any
    second: Any
    titles: Mapping[str, str]
    retained: Rows
    separate: frozenset[Hashable]

    def content(self) -> Content:
        first, second = self.first, self.second
        shared: dict[str, Any] = {
            "caption": self._caption(),
            "moments": _united(first.moments, second.moments, self._twins),
            "facts": _united(first.facts, second.facts, self._twins),
        }
        if isinstance(first, Dag):
            return replace(with_blocks_of(first, second), **shared)
        titles, notes, rows = dict(first.titles), dict(first.notes), {}
        for key in {**first.rows, **second.rows}:
            for new_key, row in self._rows(key):
                rows[new_key] = row
                if new_key not in first.rows:
                    titles[new_key] = self._title(key, new_key)
                    notes |= {new_key: second.notes[key]} if key in second.notes else {}
                    if new_key != key and new_key not in self.titles:
                        notes[new_key] = f"with {self._copies}"
                elif self._in_columns and key in second.notes and key not in self.titles:
                    notes.setdefault(key, second.notes[key])
        joined: Content = replace(
            first,
            rows=rows,
            titles=titles,
            notes=notes,
            **shared,
            **self._other_fields(),
        )
        return joined

    def _caption(self) -> str:
        """One that depends on the copy is left out, except a tree's note on the second copy."""
        caption: str = self.second.caption
        is_note = isinstance(self.second, Tree) and self._copies in caption
        return caption if is_note or caption == self.first.caption else ""

    @cached_property
    def _twins(self) -> set[str]:
        return {node for node in self.titles if second_copy(node) in self.titles}

    @cached_property
    def _in_columns(self) -> set[str]:
        """The twins that get two columns. With a row too, it is not known which has their state,
        so the column is doubled only if it differs.
        """
        if not isinstance(self.first, Grid):
            return set()

        def column(grid: Grid, twin: str) -> list[object]:
            rows = (
                row for key, row in grid.rows.items() if key in self.titles.keys() - self._twins
            )
            return [row[twin].text for row in rows if twin in row and row[twin].text != ""]

        return {
            twin
            for twin in self._twins
            if twin not in self.first.rows
            or column(self.first, twin) != column(self.second, twin)
            or any(second_copy(twin) in row.cells for row in self.retained.values())
        }

    def _rows(self, key: Hashable) -> Iterator[tuple[Hashable, Any]]:
        """The rows that the two calls give for one key."""
        given = [one.rows[key] for one in (self.first, self.second) if key in one.rows]
        one, two = given[0], given[-1]
        other_key = _renamed(key, self._twins)
        is_of_no_node = other_key == key and key not in self.titles
        if isinstance(self.first, Tally) and is_of_no_node and _subject(one) == _subject(two):
            if given[1:] or one[0]:  # “No candidate” on one side is not true of both
                yield key, _all_votes(one, two)
        elif key not in self.second.rows or isinstance(self.first, Tree):
            yield key, one
        elif self._in_columns and other_key == key and self._in_columns & {*one, *two}:
            # What a quorum with the second copy has made final is final in the shared columns too.
            final = {
                _renamed(column, self._in_columns): cell
                for column, cell in two.items()
                if cell.state == FINAL
            }
            yield key, _united(self.first.rows.get(key, {}), two, self._in_columns) | final
        elif is_of_no_node and given[1:] and self._fit_one_row(one, two):
            yield key, _furthest_cells(one, two)
        else:
            other_key = (key, SUFFIX) if is_of_no_node else other_key
            if key in self.first.rows or other_key == key:
                yield key, one
            is_alike = bool(given[1:]) and self._are_alike(one, two)
            may_be_shared = is_of_no_node or key in self._in_columns or self._is_common_line(key)
            if other_key != key and (
                other_key in self.retained or not (is_alike and may_be_shared)
            ):
                is_line = isinstance(self.first, Ledger)
                yield other_key, (self._marked(two[0]), two[1]) if is_line else two

    def _is_common_line(self, key: Hashable) -> bool:
        """A line with the id of a twin as its key is that copy's state, and no past event."""
        return isinstance(self.first, Ledger) and key not in self._twins | self.separate

    def _fit_one_row(self, one: Any, two: Any) -> bool:
        """A retained row could not be divided later, when the copies contradict each other."""
        if not isinstance(self.first, Grid) or self.retained:
            return False
        pairs = ((one[column], two[column]) for column in one.keys() & two.keys())
        return all(
            a.text == b.text or (a.state == MISSING) != (b.state == MISSING) for a, b in pairs
        )

    def _other_fields(self) -> dict[str, Any]:
        first, second = self.first, self.second
        match first:
            case Grid(columns=columns) if columns is not None:
                headings = {
                    key: _primed(heading) if key in self._in_columns else heading
                    for key, heading in (second.columns or {}).items()
                }
                return {"columns": _united(columns, headings, self._in_columns)}
            case Tree():
                return {"levels": {**second.levels, **first.levels}}
            case Intervals():
                return {"results": _united(first.results, second.results, self._twins)}
            case Ledger():
                return {"totals": dict(self._totals())}
        return {}

    def _totals(self) -> Iterator[tuple[str, Cell]]:
        for words in {**self.first.totals, **self.second.totals}:
            one, two = self.first.totals.get(words), self.second.totals.get(words)
            is_doubled = two and (one != two or self._marked(words) in self.retained)
            if one and is_doubled:
                note = "; ".join(filter(None, [str(one.note), f"without {self._copies}"]))
                one = one._replace(note=note)
            if one:
                yield words, one
            if is_doubled:
                yield self._marked(words), two

    def _title(self, key: Any, new_key: Any) -> str:
        title: str = self.second.titles.get(key) or self.titles.get(key) or text(key)
        return title if new_key == key else _primed(title)

    @cached_property
    def _copies(self) -> str:
        return ", ".join(title for node, title in self.titles.items() if is_second_copy(node))

    def _marked(self, words: str) -> str:
        return words if PRIME in words else f"{words} (with {self._copies})"

    def _are_alike(self, one: Any, two: Any) -> bool:
        """A ledger's line may differ only in that it names the second copy."""
        if isinstance(self.first, Ledger):
            two = (two[0].replace(PRIME, ""), two[1])
        return bool(one == two)


def _primed(title: str) -> str:
    return title if PRIME in title else title + PRIME


def _renamed(key: Hashable, twins: Container[str]) -> Hashable:
    """The key for the second copy, if it is the id of a twin or begins with one."""
    if isinstance(key, tuple) and key:
        return (_renamed(key[0], twins), *key[1:])
    return second_copy(key) if isinstance(key, str) and key in twins else key


def _united(
    first: Mapping[Any, Any], second: Mapping[Any, Any], twins: Container[str]
) -> dict[Any, Any]:
    found = {}
    for key in second if first.keys() < second.keys() else {**first, **second}:
        if key in first:
            found[key] = first[key]
        if key in second:
            found.setdefault(_renamed(key, twins), second[key])
    return found


def _furthest_cells(first: Mapping[Any, Cell], second: Mapping[Any, Cell]) -> dict[Any, Cell]:
    """What either copy has done has happened."""
    return {
        column: max(
            (row[column] for row in (first, second) if column in row),
            key=lambda cell: (cell.state != MISSING, cell.state == FINAL),
        )
        for column in {**first, **second}
    }


def _subject(row: Any) -> object:
    cell, phases = row
    return cell and cell.text, phases.keys()


def _all_votes(first: Any, second: Any) -> tuple[Any, ...]:
    """A twin has voted if either copy has. The subject is from the row with more votes."""
    subject, _ = max(first, second, key=lambda row: sum(len(one) for one, _ in row[1].values()))
    return subject, {
        phase: (sorted({*voters, *second[1][phase][0]}, key=order), needed)
        for phase, (voters, needed) in first[1].items()
    }
