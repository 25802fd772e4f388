"""What the columns of a text say about time, which runs from left to right in textbooks."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import pairwise
from typing import Final, NamedTuple

GAP_MAX_COLUMNS: Final = 2
"""between operations that are only listed, and not placed at a time"""
_AXIS: Final = re.compile(r"[-| ]*(?:time(?: *line)?|t) *-*[->→]+[| ]*", re.IGNORECASE)
_TABLE_RULE: Final = re.compile(r"[-|: ]*\|[-|: ]*")
_TIME_LABEL: Final = re.compile(r"(?:times?|t)?:?", re.IGNORECASE)
_TIME_CELL: Final = re.compile(r"(?:t[_= ]*)?([0-9]{1,9})", re.IGNORECASE)


class Place(NamedTuple):
    """Where an operation stands: from column `start` to before `end`, and in which table `cell`.

    `indent` is the number of columns since the operation or name of the same client before it.
    """

    line: int
    start: int
    end: int
    indent: int
    cell: int | None


def is_decoration(line: str) -> bool:
    """Whether the line is an axis such as `Time ---->`, or the rule below a table's heading."""
    return bool(_AXIS.fullmatch(line) or _TABLE_RULE.fullmatch(line))


def times_of_cells(line: str, *, is_heading: bool) -> dict[int, float]:
    """The time of each cell, if this is a row such as `| Time | t1 | t2 |`; else empty.

    The label of a heading may be any word, so that it can be in any language.
    """
    before, *cells = (one.strip() for one in line.rstrip("| ").split("|"))
    if before or len(cells) < 3:
        return {}
    label, *others = cells
    if not (_TIME_LABEL.fullmatch(label) or (is_heading and not re.search(r"[0-9(]", label))):
        return {}
    times = [float(found[1]) for one in others if (found := _TIME_CELL.fullmatch(one))]
    is_rising = all(first < second for first, second in pairwise(times))
    return dict(enumerate(times, 2)) if len(times) == len(others) and is_rising else {}


def times_by_columns(programs: Sequence[Sequence[Place]]) -> tuple[tuple[int, int], ...]:
    """A small start and end for each place, so that two overlap only if their columns do.

    `programs` has each client's places in program order. Empty if the text only lists them.
    """
    places = [one for program in programs for one in program]
    is_table = all(one.cell is not None for one in places)
    if not is_table and all(one.indent <= GAP_MAX_COLUMNS for one in places):
        return ()

    def span(one: Place) -> tuple[int, int]:
        if is_table and one.cell is not None:
            return 2 * one.cell, 2 * one.cell + 1
        return one.start, one.end - 1

    neighbours = (pair for program in programs for pair in pairwise(program))
    if any(span(first)[1] >= span(second)[0] for first, second in neighbours):
        return ()
    columns = sorted({column for one in places for column in span(one)})
    time = {column: rank for rank, column in enumerate(columns, 1)}
    return tuple((time[start], time[end]) for start, end in map(span, places))
