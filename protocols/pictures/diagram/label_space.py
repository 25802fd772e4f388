"""Records which parts of a diagram are taken, and finds free places for labels."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from math import cos, radians, sin
from typing import Final

from protocols.pictures.diagram.layout import Layout
from protocols.views.graphics.shapes import Box, Line

COLUMN_PX: Final = 6


class LabelSpace:
    """The diagram in narrow columns. Each is an integer whose bit y says that height y is taken."""

    def __init__(self, layout: Layout) -> None:
        self._layout = layout
        self._reserved: defaultdict[int, int] = defaultdict(int)
        self._lines: defaultdict[int, int] = defaultdict(int)

    def reserve(self, box: Box) -> None:
        """No later label may touch this box."""
        for column, bits in _columns(box):
            self._reserved[column] |= bits

    def add_line(self, line: Line) -> None:
        """Labels avoid this line if they can."""
        if line.x == line.x2:
            self._lines[int(line.x // COLUMN_PX)] |= _bits(line.y, line.y2)
            return
        slope = (line.y2 - line.y) / (line.x2 - line.x)
        left, right = sorted((line.x, line.x2))
        for column in range(round(left / COLUMN_PX), round(right / COLUMN_PX)):
            self._lines[column] |= 1 << int(line.y + slope * ((column + 0.5) * COLUMN_PX - line.x))

    def take_best(self, boxes: Iterable[Box], covered_max: int) -> Box | None:
        """Reserves the first free box that covers lines in the fewest columns.

        Returns None if each free box covers lines in more than `covered_max` columns.
        """
        best = None
        for box in boxes:
            covered = self._covered(box, covered_max)
            if covered is not None and self._is_free(box):
                best, covered_max = box, covered - 1
                if not covered:
                    break
        if best is not None:
            self.reserve(best)
        return best

    def _covered(self, box: Box, covered_max: int) -> int | None:
        covered = 0
        slope = sin(radians(box.angle)) / cos(radians(box.angle))
        for column in _column_range(box):
            y = box.y + slope * ((column + 0.5) * COLUMN_PX - box.x)
            bits = _bits(y - box.height / 2 + 1, y + box.height / 2 - 1)
            covered += min((self._lines[column] & bits).bit_count(), 3)
            if covered > covered_max or self._reserved[column] & bits:
                return None
        return covered

    def _is_free(self, box: Box) -> bool:
        layout = self._layout
        dx, dy = _reach(box)
        return (
            layout.lanes.left + dx <= box.x <= layout.lanes.width - dx - 4
            and layout.top + dy - 4 <= box.y <= layout.bottom - dy + 4
            and not any(self._reserved[column] & bits for column, bits in _columns(box))
        )


def _reach(box: Box) -> tuple[float, float]:
    """How far the turned box reaches from its centre, in x and in y."""
    along, across = cos(radians(box.angle)) / 2, abs(sin(radians(box.angle))) / 2
    return box.width * along + box.height * across, box.width * across + box.height * along


def _column_range(box: Box) -> range:
    dx, _ = _reach(box)
    return range(int((box.x - dx) // COLUMN_PX), int((box.x + dx) // COLUMN_PX) + 1)


def _columns(box: Box) -> Iterator[tuple[int, int]]:
    """Each column that the box touches, with at least the heights that it takes there."""
    along = cos(radians(box.angle))
    slope = sin(radians(box.angle)) / along
    half = (box.height / along + abs(slope) * COLUMN_PX) / 2
    for column in _column_range(box):
        y = box.y + slope * ((column + 0.5) * COLUMN_PX - box.x)
        yield column, _bits(y - half, y + half)


def _bits(top: float, bottom: float) -> int:
    return ((2 << int(bottom) - int(top)) - 1) << max(int(top), 0)
