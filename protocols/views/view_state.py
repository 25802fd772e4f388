"""A state view after one event. All kinds have this form: rows of cells with their history."""

from __future__ import annotations

from collections.abc import Hashable, Mapping
from dataclasses import dataclass
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import CellState, Content, StateView
from protocols.kernel.common.twins import PRIME

MAIN: Final = ""
"""the column of a row's own cell: a node of a tree, a line of a ledger, the subject of a tally"""
CellKey = tuple[Any, Any]
"""row and column"""
Instant = tuple[int, int]
"""a tick, and a count that separates the ends of an interval within one tick"""


class ShownCell(NamedTuple):
    """A cell. `wrote` and `final` are the numbers of the events that wrote it and made it final.

    `broken`: it takes part in a violation. `of_twin`: it is the vote of a twin.
    """

    text: str
    colour: str
    hue: int | None
    state: CellState
    note: str = ""
    wrote: int | None = None
    final: int | None = None
    lie: bool = False
    broken: bool = False
    of_twin: bool = False


class MarkedCell(NamedTuple):
    """A cell for the diagram, with its label as the note.

    With a `subject` of a Violation, the label is about the step that last changed that subject.
    """

    cell: ShownCell
    subject: str = ""
    is_fact: bool = False


@dataclass(frozen=True, eq=False, slots=True)
class ShownRow:
    """A row. It stays the same object while it does not change, so its layout can be cached.

    `detail` depends on the kind: a tally's `{phase: needed}`, a tree's parent, a ledger's text, the
    intervals' `{column: (start, end or None)}`, or a Dag's `{key: Links}`, whose cells have the
    same keys. `since` is the tick at which the row appeared.
    """

    key: Hashable
    title: str
    note: str
    cells: Mapping[Any, ShownCell]
    detail: Any
    since: int


class ViewState(NamedTuple):
    """`marks` has the violations' words for each broken cell, and `nodes` the nodes' titles.

    `over`: the marked intervals that broke a property together, until one of them ended.
    `traitors`: those without a row, whose note would name them. A Grid marks their columns.
    `faults`: “down”, “paused” or “traitor” by node, for the spoken headers of a Grid's columns.
    """

    declared: StateView
    question: str
    content: Content
    rows: Mapping[Any, ShownRow]
    marks: Mapping[CellKey, str]
    nodes: Mapping[str, str]
    over: frozenset[CellKey] = frozenset()
    traitors: tuple[str, ...] = ()
    faults: Mapping[str, str] = {}


def short_title(title: str) -> str:
    """“Replica 2” as “R2”; a single word stays."""
    if title.endswith(PRIME):
        return short_title(title.removesuffix(PRIME)) + PRIME
    first, _, last = title.rpartition(" ")
    return f"{first[0]}{last if len(last) <= len('99') else last[0]}" if first else title
