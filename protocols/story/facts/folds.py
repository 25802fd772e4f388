"""The stretches of quiet ticks that a diagram draws as bands, as in static/js/run/folds.js."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from protocols.kernel.simulation.event import Event

FOLD_MIN_TICKS: Final = 5
ROUND_MIN_TICKS: Final = 2
ROUND_MAX_TICKS: Final = 4
"""ticks with events after which a round ends; earlier if a tick begins with no arrival"""


class Fold(NamedTuple):
    """All events from `first_tick` to `last_tick`: those from `start` to before `stop`."""

    first_tick: int
    last_tick: int
    words: str
    start: int
    stop: int

    @property
    def text(self) -> str:
        """“ticks 19–28: heartbeats”."""
        return f"ticks {self.first_tick}–{self.last_tick}: {self.words}"


def folds(
    events: Sequence[Event], beside: Callable[[int], Mapping[str, Any]], count: int
) -> list[Fold]:
    """The folds as the first `count` events show them. `beside` is that of the run."""
    found: list[Fold] = []
    words: list[tuple[int, str]] = []  # of the present stretch, by event

    def close(stop: int) -> None:
        start = words[0][0]
        if stop > start and events[stop - 1].at - events[start].at + 1 >= FOLD_MIN_TICKS:
            said = next(text for number, text in reversed(words) if number < stop)
            found.append(Fold(events[start].at, events[stop - 1].at, said, start, stop))
        words.clear()

    for number in range(count):
        news = beside(number)
        if "quiet" in news:
            words.append((number, news["quiet"]))
        elif "loud" in news and words:
            close(bisect_left(events, news["loud"], hi=number, key=lambda event: event.at))
    if words:
        close(count)
    return found


def round_starts(events: Sequence[Event], fold: Fold, last: int) -> Iterator[int]:
    """The first event of each round of a fold, up to the event `last`.

    A playhead in a fold shows its round below the band.
    """
    yield fold.start
    ticks = 1
    for seq in range(fold.start + 1, last + 1):
        if events[seq].at == events[seq - 1].at:
            continue
        if ticks >= (ROUND_MAX_TICKS if events[seq].message else ROUND_MIN_TICKS):
            ticks = 0
            yield seq
        ticks += 1
