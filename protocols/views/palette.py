"""Gives a hue to each thing that colour stands for in a run, such as “term 2”."""

from __future__ import annotations

from typing import Final

from protocols.kernel.authoring.message import tint_name
from protocols.kernel.authoring.protocol import Protocol

HUES: Final = (1, 2, 0, 3, 5, 4)
"""the numbers of the tokens `--hue-N`, in the order of their use"""
FIXED_HUES: Final = {"attacker": 0, "in doubt": 0}
"""names that have the same hue in every run"""


class Palette(dict[str, int | None]):
    """`palette[name]` is the hue, given in order of appearance. The empty name has none."""

    def __missing__(self, name: str) -> int | None:
        """Takes the next hue."""
        if not name:
            return None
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
