"""State views: pictures that answer one question about the nodes, such as “What is in each log?”.

A view returns cells under stable keys, as a Grid, Tally, Tree, Dag, Intervals or Ledger. A key that
is the id of a node is shown as its title. Views change no event, and searches never call them.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.node import Node
from protocols.kernel.common.errors import Misdeclared


class CellState(StrEnum):
    """How a cell is drawn. Each view says in its legend what the states mean."""

    HELD = "held"  # outlined
    FINAL = "final"  # filled
    MISSING = "missing"  # dotted
    GONE = "gone"  # struck through


HELD: Final = CellState.HELD
"""the state of an outlined cell"""
FINAL: Final = CellState.FINAL
"""the state of a filled cell"""
MISSING: Final = CellState.MISSING
"""the state of a dotted cell"""
GONE: Final = CellState.GONE
"""the state of a cell that is struck through"""


class Cell(NamedTuple):
    """One box of a view, with a short `text` in it and a `note` next to it.

    `colour` is what the colour stands for (“term 2”, “attack”): cells, arrows and statuses that
    name the same get the same hue, and None is grey. A cell that shows a value which a traitor has
    falsified is marked as a lie, unless it is `derived`, as a majority or a decision is.

    The colour “parent ← block” stands for the branch of a block, which its first child continues.
    """

    text: str | int = ""
    colour: Hashable = None
    state: CellState = HELD
    note: str = ""
    derived: bool = False

    def __repr__(self) -> str:
        """Short, for the sentences about a view's mistakes."""
        return f"Cell({self.text!r})" if self == Cell(self.text) else f"Cell({self.text!r}, …)"


@dataclass(frozen=True, kw_only=True)
class Content:
    """What all kinds of view accept.

    `titles` and `notes` replace the title of a row and the word under it, which for a node is its
    lasting status. `caption` is a sentence under the view. The diagram marks each of the `moments`
    once, at the event after which its key first appears: the cell, and its note as the label.
    `facts` are moments that no node knows of. Their notes are drawn across the lifelines.
    """

    titles: Mapping[Any, str] = field(default_factory=dict)
    notes: Mapping[Any, str] = field(default_factory=dict)
    caption: str = ""
    moments: Mapping[Any, Cell] = field(default_factory=dict)
    facts: Mapping[Any, Cell] = field(default_factory=dict)


@dataclass(frozen=True)
class Grid(Content):
    """Cells in rows and columns: `{row: {column: Cell}}`.

    `columns` gives the order and the headings of columns that are always shown. Without it, the
    oldest columns fold away. `result` is the key of a row that stands under a line. At least
    `unfolded` columns are shown before any folds, even if the view must become wider for that.
    """

    rows: Mapping[Any, Mapping[Any, Cell]]
    columns: Mapping[Any, str] | None = None
    result: Hashable = None
    unfolded: int = 0


@dataclass(frozen=True)
class Tally(Content):
    """One slot for each vote that is needed: `{row: (subject, {phase: (voters, needed)})}`."""

    rows: Mapping[Any, tuple[Cell | None, Mapping[str, tuple[Collection[str], int]]]]


@dataclass(frozen=True)
class Tree(Content):
    """Cells with a parent: `{key: (parent, Cell)}`. The parent of a root is None.

    In `(parent, Cell, inputs)`, the inputs are leaves that are drawn in one line. `headings` stand
    above the levels and the inputs. A cell stands one level after its parent, or at the later level
    that `levels` has for its key; the first level is 0. The view's `columns` stands before the
    first heading.
    """

    rows: Mapping[Any, tuple[Hashable, Cell] | tuple[Hashable, Cell, Sequence[Cell]]]
    headings: Sequence[str] = ()
    levels: Mapping[Any, int] = field(default_factory=dict)


@dataclass(frozen=True)
class Dag(Content):
    """Blocks with several parents: `{row: {key: (column, parent_keys, Cell)}}`.

    A key is unique in the view. A column is a whole number, and blocks may share a row and column.
    Pointing at a block shows its groups in `related`, `{key: {name: keys}}`, or else its parents.
    """

    rows: Mapping[Any, Mapping[Any, tuple[int, Collection[Hashable], Cell]]]
    related: Mapping[Any, Mapping[str, Collection[Hashable]]] = field(default_factory=dict)


@dataclass(frozen=True)
class Intervals(Content):
    """What holds now: `{row: (key, Cell)}`, or None. An interval lasts until its row's key changes.

    `results` replaces the cell of the latest interval with that `(row, key)`, for what is known
    only at its end, such as the value of a read.
    """

    rows: Mapping[Any, tuple[Hashable, Cell] | None]
    results: Mapping[tuple[Any, Any], Cell] = field(default_factory=dict)


@dataclass(frozen=True)
class Ledger(Content):
    """Lines in order: `{key: (text, Cell)}`; the cell may be None.

    A line starts with its key if that is a number, and otherwise, in a view with `keep`, with the
    tick at which it appeared. `cursor` is `(key, text)`: a rule under that line. `totals` are
    `{text: Cell}`. `headings` stand above the texts and above the cells.
    """

    rows: Mapping[Any, tuple[str, Cell | None]]
    cursor: tuple[Hashable, str] | None = None
    totals: Mapping[str, Cell] = field(default_factory=dict)
    headings: tuple[str, str] = ("", "")


ViewMethod = Callable[..., Content | None]


@dataclass(frozen=True, eq=False)
class StateView:
    """A declared view; see `state_view`."""

    name: str
    question: str
    method: ViewMethod
    columns: str
    colour: str
    meanings: Mapping[CellState, str]
    keep: bool | CellState
    per: type[Node[Any]] | None


def state_view(
    question: str,
    *,
    columns: str = "",
    colour: str = "{}",
    held: str = "",
    final: str = "",
    missing: str = "",
    gone: str = "",
    keep: bool | CellState = False,
    per: type[Node[Any]] | None = None,
) -> Callable[[ViewMethod], StateView]:
    """Declares a method `(self, view: Scene)` of a protocol as a view. Returning None hides it.

    `columns` is the noun for a Grid's or Dag's columns, `colour` a template for the colours of the
    cells (“term {}”). `held`, `final`, `missing` and `gone` are the legend. `keep=True` retains
    cells that the method no longer returns; `keep=GONE` also strikes them through. With `per`,
    each node of that role has the view: the method also gets the node, `{node}` in the question
    is its title, and the page shows the view of the selected node.

    A click on a cell shows the event that wrote it. If the method raises an exception, the page
    shows the failing line in place of the view.
    """
    given: object = question  # the method itself, where an author forgets the question
    if not isinstance(given, str):
        raise Misdeclared('@state_view needs a question. Write `@state_view("Who has voted?")`.')
    meanings = {FINAL: final, HELD: held, MISSING: missing, GONE: gone}
    return lambda method: StateView(
        method.__name__, question, method, columns, colour, meanings, keep, per
    )
