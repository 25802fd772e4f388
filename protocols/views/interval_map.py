"""The intervals of one row, which can be thousands in a live run."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import chain, repeat, zip_longest
from typing import Any, Final

Column = tuple[Any, int]
"""the key of an interval, and its position in the row"""
BLOCK_INTERVALS: Final = 32


class IntervalMap[V](Mapping[Column, V]):
    """An immutable mapping in the order of the positions.

    A changed copy shares all blocks but one, so an event need not copy or compare the whole row.
    """

    __slots__ = ("_blocks",)

    def __init__(self, blocks: tuple[dict[Column, V], ...] = ()) -> None:
        """Empty by default."""
        self._blocks = blocks

    def __getitem__(self, column: Column) -> V:
        try:
            return self._blocks[column[1] // BLOCK_INTERVALS][column]
        except IndexError, TypeError:
            raise KeyError(column) from None

    def __len__(self) -> int:
        blocks = self._blocks
        return BLOCK_INTERVALS * (len(blocks) - 1) + len(blocks[-1]) if blocks else 0

    def __iter__(self) -> Iterator[Column]:
        return chain.from_iterable(self._blocks)

    def __reversed__(self) -> Iterator[Column]:
        return chain.from_iterable(map(reversed, reversed(self._blocks)))

    def __eq__(self, other: object) -> bool:
        if isinstance(other, IntervalMap):
            return self._blocks == other._blocks
        return super().__eq__(other)

    __hash__ = None  # type: ignore[assignment]

    def last(self) -> tuple[Column, V] | None:
        """The latest interval."""
        return next(reversed(self._blocks[-1].items())) if self._blocks else None

    def replaced(self, column: Column, value: V) -> IntervalMap[V]:
        """A copy with this value at an existing column, or at the next position."""
        blocks, number = self._blocks, column[1] // BLOCK_INTERVALS
        block = {**blocks[number], column: value} if number < len(blocks) else {column: value}
        return IntervalMap((*blocks[:number], block, *blocks[number + 1 :]))

    def changes_since(self, old: IntervalMap[V]) -> list[tuple[Column, V]]:
        """The items that differ from those of a mapping from which this one was derived."""
        return [
            item
            for block, before in zip(self._blocks, chain(old._blocks, repeat({})), strict=False)
            if block is not before
            for item, value in zip_longest(block.items(), before.values())
            if item[1] is not value
        ]
