"""Symmetry reduction: of positions that differ only in the names of equal nodes, one is visited.

Only for a search that proves nothing. Broadcasts reach nodes in the order of their ids, so runs
with other names may differ, and the reduction may hide a violation.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Mapping, Sequence
from itertools import islice, permutations
from typing import Any, Final

from protocols.kernel.authoring.seat import Place
from protocols.kernel.common.memo import Memo
from protocols.kernel.common.values import FrozenDict, order

ARRANGEMENTS_MAX: Final = 120
"""with more arrangements than this there is no reduction"""
NOBODY: Final = "?"
Arrangement = tuple[int, ...]
"""for each position, the node that takes it"""
Renaming = tuple[Arrangement, Memo[int, int]]
"""an arrangement, and the number of each cell in it"""


class SymmetryReduction:
    """Finds out which positions are equal except for names."""

    def __init__(
        self,
        places: Mapping[str, Place],
        asked: Sequence[Hashable],
        look: Callable[[int], Hashable],
    ) -> None:
        """`asked` lists each node's requests; `look(cell)` returns the state behind a cell."""
        roles = [one.seat.role for one in places.values()]
        kinds = [
            (role, said) if role.alike else (role, said, number)
            for number, (role, said) in enumerate(zip(roles, asked, strict=True))
        ]
        same = (
            one for one in permutations(range(len(kinds)))
            if all(kinds[node] == kinds[place] for place, node in enumerate(one))
        )  # fmt: skip
        found = list(islice(same, ARRANGEMENTS_MAX + 1))
        usual = found[:1] if len(found) > ARRANGEMENTS_MAX else found
        nodes = tuple(places)
        self._numbers: dict[Hashable, int] = {}
        self._all = [(one, Memo(self._renamer(nodes, one, look))) for one in usual]
        self._nameless: Memo[int, int] = Memo(
            lambda cell: self._number(renamed(look(cell), dict.fromkeys(nodes, NOBODY)))
        )
        self._fitting: Memo[tuple[int, ...], list[Renaming]] = Memo(self._that_fit)

    def key(self, cells: Sequence[int], more: Sequence[tuple[int, ...]]) -> Hashable:
        """Equal for equal positions: `cells` has one for each node, `more` what else counts."""
        marks = [(self._nameless[cell], one) for cell, one in zip(cells, more, strict=True)]
        ranks = tuple(map(sorted(marks).index, marks))
        return min(
            tuple([(names[cells[node]], more[node]) for node in one])
            for one, names in self._fitting[ranks]
        )

    def _that_fit(self, ranks: tuple[int, ...]) -> list[Renaming]:
        """The arrangements that only exchange nodes whose states are equal except for names."""
        rows = [[ranks[node] for node in one] for one, _ in self._all]
        lowest = min(rows)
        return [one for one, row in zip(self._all, rows, strict=True) if row == lowest]

    def _renamer(
        self, nodes: tuple[str, ...], one: Arrangement, look: Callable[[int], Hashable]
    ) -> Callable[[int], int]:
        names = {nodes[node]: nodes[place] for place, node in enumerate(one)}
        return lambda cell: self._number(renamed(look(cell), names))

    def _number(self, value: Hashable) -> int:
        return self._numbers.setdefault(value, len(self._numbers))


def renamed(value: Any, names: Mapping[str, str]) -> Any:
    """The frozen value with every name replaced."""
    kind = type(value)
    if kind is str:
        return names.get(value, value)
    if kind is FrozenDict:
        pairs = [(renamed(key, names), renamed(item, names)) for key, item in value]
        return FrozenDict(sorted(pairs, key=lambda pair: order(pair[0])))
    if isinstance(value, tuple):  # not by its constructor: that of a message takes its fields
        return tuple.__new__(kind, (renamed(one, names) for one in value))
    if isinstance(value, frozenset):
        return frozenset(renamed(one, names) for one in value)
    return value
