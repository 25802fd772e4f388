"""The QR code of a link, as the path of an SVG in squares of size one."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from itertools import groupby
from typing import NamedTuple

import segno

QUIET = 4
"""squares of white around it, as the standard asks; with fewer some phones do not find it"""


class QrCode(NamedTuple):
    """The width in squares with the white border, and the path of the dark squares."""

    side: int
    path: str


@lru_cache(maxsize=256)
def qr_code(link: str) -> QrCode:
    """The link's QR code."""
    rows = [list(row) for row in segno.make(link, error="m", micro=False).matrix]
    path = "".join(run for y, row in enumerate(rows) for run in _runs(row, y + QUIET))
    return QrCode(len(rows) + 2 * QUIET, path)


def _runs(row: list[int], y: int) -> Iterator[str]:
    """The path of a row's dark squares; neighbours are one rectangle."""
    x = QUIET
    for dark, squares in groupby(row):
        wide = len(list(squares))
        if dark:
            yield f"M{x} {y}h{wide}v1h-{wide}z"
        x += wide
