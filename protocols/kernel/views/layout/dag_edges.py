"""The edges of a Dag. They run between the blocks, so that none seems to end at a third block."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final, NamedTuple

Point = tuple[int, int]
ABOVE_PX: Final = 3  # between a block and an edge that passes it
STUB: Final = "M0 0h-7"
"""the beginning of the edges to parents that are folded away"""


class Spacing(NamedTuple):
    """The size of each block, and the space between two columns."""

    width: int
    height: int
    gap: int


def edge_path(child: Point, parent: Point, taken: Collection[Point], spacing: Spacing) -> str:
    """An SVG path with one `M`, whose origin is the middle of the child's left side.

    The points are the top left corners of blocks; `taken` has those of all.
    """
    width, height, gap = spacing
    left, right = sorted((child, parent))
    x, y = right[0] - child[0], right[1] - child[1]
    back, rise = right[0] - left[0] - width, left[1] - right[1]
    if back < 0:  # in one column
        return f"M{x} {y}q{-gap} {rise // 2} 0 {rise}"
    if back < 2 * gap + 1:
        return f"M{x} {y}l{-back} {rise}"
    blocked = {top for start, top in taken if left[0] < start < right[0]}
    if left[1] not in blocked:
        return f"M{x} {y}l{-gap} {rise}h{gap - back}"
    if right[1] not in blocked:
        return f"M{x} {y}h{gap - back}l{-gap} {rise}"
    passing = max(0, rise) - height // 2 - ABOVE_PX
    return f"M{x} {y}l{2 - gap} {passing}h{2 * gap - back - 4}l{2 - gap} {rise - passing}"
