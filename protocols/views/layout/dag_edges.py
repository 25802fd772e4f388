"""The edges of a Dag. They run between the blocks, so that none seems to end at a third block."""

from __future__ import annotations

from collections.abc import Collection
from functools import lru_cache
from typing import Final, NamedTuple

from protocols.views.graphics.shapes import Symbol

Point = tuple[int, int]
ABOVE_PX: Final = 3  # between a block and an edge that passes it
STUB_PX: Final = 7
FEW_PARENTS: Final = 4  # more edges of one block are thinner


class Spacing(NamedTuple):
    """The size of each block, and the space between two columns."""

    width: int
    height: int
    gap: int


@lru_cache(2048)
def edges(
    child: Point,
    parents: tuple[Point, ...],
    taken: frozenset[Point],
    spacing: Spacing,
    has_folded: bool,
) -> Symbol:
    """One shape at the child with a subpath for each parent, then a stub for those folded away.

    The points are the top left corners of blocks; `taken` has those of all.
    """
    path = "".join(_path(child, one, taken, spacing) for one in parents)
    path += f"M0 0h{-STUB_PX}" * has_folded
    width = 0.8 if len(parents) <= FEW_PARENTS else 0.4
    return Symbol(0, spacing.height // 2, path, "edge", width=width)


def _path(child: Point, parent: Point, taken: Collection[Point], spacing: Spacing) -> str:
    """Its origin is the middle of the child's left side."""
    width, height, gap = spacing
    left, right = sorted((child, parent))
    x, y = right[0] - child[0], right[1] - child[1]
    back, rise = right[0] - left[0] - width, left[1] - right[1]
    if back < 0:  # in one column
        return f"M{x} {y}q{-gap} {rise // 2} 0 {rise}"
    if back < 2 * gap + 1:  # in neighbouring columns; the ends spread, so that they can be counted
        spread = round(height / 2 * rise / (abs(rise) + 3 * height))
        return f"M{x} {y + spread}l{-back} {rise - 2 * spread}"
    blocked = {top for start, top in taken if left[0] < start < right[0]}
    if left[1] not in blocked:
        return f"M{x} {y}l{-gap} {rise}h{gap - back}"
    if right[1] not in blocked:
        return f"M{x} {y}h{gap - back}l{-gap} {rise}"
    passing = max(0, rise) - height // 2 - ABOVE_PX
    return f"M{x} {y}l{2 - gap} {passing}h{2 * gap - back - 4}l{2 - gap} {rise - passing}"
