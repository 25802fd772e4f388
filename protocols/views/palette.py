"""Gives a hue to each thing that colour stands for in a run, such as “term 2”."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final, Self

from protocols.kernel.authoring.message import tint_name
from protocols.kernel.authoring.protocol import Protocol

HUES: Final = (1, 2, 0, 3, 5, 4)
"""the numbers of the tokens `--hue-N`, in the order of their use"""
FIXED_HUES: Final = {"attacker": 0, "in doubt": 0}
"""names that have the same hue in every run"""
EXTENDS: Final = " ← "
"""in the colour of a block, between its parent and its own name"""
BRANCH_HUES: Final = (1, 0, 2, 3)  # those that differ most, also as thin arrows
BRANCH: Final = "branch of "


class Palette(dict[str, int | None]):
    """`palette[name]` is the hue, given in order of appearance. The empty name has none."""

    def __init__(self, hues: Iterable[tuple[str, int | None]] = ()) -> None:
        super().__init__(hues)
        self._branches: dict[str, str] = {}  # by block
        self._tips: dict[str, str] = {}  # by branch
        self._by_age: tuple[int | None, ...] = BRANCH_HUES  # that of the newest block is last

    def __copy__(self) -> Self:
        """A copy that can follow other blocks."""
        made = type(self)(self.items())
        made._branches, made._tips = dict(self._branches), dict(self._tips)
        made._by_age = self._by_age
        return made

    def name_of(self, colour: str) -> str:
        """What a colour stands for: “a5 ← a6” for the branch of block a6, any other for itself.

        The first child of a block continues its branch, and each further one begins a new branch.
        """
        parent, is_block, block = colour.rpartition(EXTENDS)
        if not is_block:
            return colour
        if block not in self._branches:
            old = self._branches.get(parent, "")
            branch = old if self._tips.get(old) == parent else BRANCH + block
            self._branches[block], self._tips[branch] = branch, block
            if branch != old:
                near = (self[old], *map(self.get, FIXED_HUES))
                self[branch] = next(one for one in self._by_age if one not in near)
            self._by_age = tuple(sorted(self._by_age, key=lambda one: one == self[branch]))
        return self._branches[block]

    def __missing__(self, name: str) -> int | None:
        """Takes the next hue."""
        if not name:
            return None
        if EXTENDS in name:
            return self[self.name_of(name)]
        taken = len(self) - sum(one in self for one in FIXED_HUES)
        hue = self[name] = FIXED_HUES.get(name, HUES[taken % len(HUES)])
        return hue


def palette_of(protocol: Protocol) -> Palette:
    """Starts with the values that messages declare, so that “attack” has one hue in every run."""
    names = dict.fromkeys(
        tint_name(field.name, value)
        for kind in protocol.messages
        for field in kind.fields
        if field.name == kind.tint and field.domain
        for value in field.domain.values
    )
    return Palette(zip(filter(None, names), HUES, strict=False))
