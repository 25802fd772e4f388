"""Judges, repairs and counts cuts. A cut says how many events of each process it includes."""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Sequence
from typing import Final

from protocols.exams.diagram.clocks import Vector
from protocols.exams.diagram.events import Diagram, DrawnMessage

Cut = tuple[int, ...]
COUNTING_STEPS_MAX: Final = 20_000
"""partial cuts that one count may try, which takes a few hundredths of a second"""


def whole(diagram: Diagram) -> Cut:
    """The cut that includes all events."""
    return tuple(len(diagram.indexes_at(process)) for process in range(diagram.processes))


def includes(diagram: Diagram, cut: Cut, index: int | None) -> bool:
    """Whether the event with that index exists and lies before the cut."""
    return index is not None and diagram.events[index].number <= cut[diagram.events[index].process]


def orphans(diagram: Diagram, cut: Cut) -> list[DrawnMessage]:
    """The messages received before the cut and sent after it. A consistent cut has none."""
    return [
        one
        for one in diagram.messages
        if includes(diagram, cut, one.receipt) and not includes(diagram, cut, one.send)
    ]


def in_transit(diagram: Diagram, cut: Cut) -> list[DrawnMessage]:
    """The messages that are sent before the cut, and received after it or never."""
    return [
        one
        for one in diagram.messages
        if includes(diagram, cut, one.send) and not includes(diagram, cut, one.receipt)
    ]


def repaired(diagram: Diagram, vectors: Sequence[Vector], cut: Cut) -> Cut:
    """The smallest consistent cut that includes all events of this one."""
    included = (one for index, one in enumerate(vectors) if includes(diagram, cut, index))
    return tuple(max(counts) for counts in zip(cut, *included, strict=True))


def count_consistent(
    diagram: Diagram, vectors: Sequence[Vector], least: Cut, most: Cut
) -> int | None:
    """The number of consistent cuts from `least` to `most`; None if counting takes too many steps.

    It chooses the last event of one process after the other. Each choice narrows the ranges of the
    remaining processes, and choices that leave equal ranges are continued together.
    """
    by_process = [
        [vectors[index] for index in diagram.indexes_at(process)]
        for process in range(diagram.processes)
    ]
    ranges, steps = Counter({(least, most): 1}), 0
    for process in range(diagram.processes - 1):
        bounds = _bounds(by_process, process)
        narrowed: Counter[tuple[Cut, Cut]] = Counter()
        for (lows, highs), ways in ranges.items():
            choices = bounds[lows[0] : highs[0] + 1]
            if (steps := steps + len(choices)) > COUNTING_STEPS_MAX:
                return None
            for low, high in choices:
                narrowed[
                    tuple(map(max, lows[1:], low)),
                    tuple(map(min, highs[1:], high)),
                ] += ways
        ranges = narrowed
    return sum(ways * max(high - low + 1, 0) for ((low,), (high,)), ways in ranges.items())


def _bounds(by_process: Sequence[Sequence[Vector]], process: int) -> list[tuple[Cut, Cut]]:
    """For each number of included events of a process: how many events of each later process a
    consistent cut includes at least, and at most.
    """
    later = by_process[process + 1 :]
    return [
        (
            vector[process + 1 :],
            tuple(bisect_right(theirs, count, key=lambda one: one[process]) for theirs in later),
        )
        for count, vector in enumerate([(0,) * len(by_process), *by_process[process]])
    ]
