"""A stream of pseudo-random numbers for the random walks, equal for equal keys on every machine.

Only the choice of runs uses it. Within a run, `common/randomness.py` computes every random number.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final

from protocols.kernel.common.randomness import WORD, keyed

STEP: Final = 0x9E3779B97F4A7C15


class RandomStream:
    """SplitMix64 (Steele, Lea, Flood 2014)."""

    def __init__(self, *key: str | int) -> None:
        """Equal keys give equal streams."""
        self._state = keyed(*key)

    def below(self, bound: int) -> int:
        """A number in 0 … bound - 1."""
        self._state = (self._state + STEP) % WORD
        mixed = (self._state ^ self._state >> 30) * 0xBF58476D1CE4E5B9 % WORD
        mixed = (mixed ^ mixed >> 27) * 0x94D049BB133111EB % WORD
        return (mixed ^ mixed >> 31) % bound

    def choice[T](self, options: Sequence[T]) -> T:
        """One of the options."""
        return options[self.below(len(options))]

    def shuffled[T](self, items: Iterable[T]) -> list[T]:
        """The items in a random order."""
        left = list(items)
        return [left.pop(self.below(count)) for count in range(len(left), 0, -1)]

    def happens(self, percent: int) -> bool:
        """True with a chance of `percent` in 100."""
        return self.below(100) < percent
