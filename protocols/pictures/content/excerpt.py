"""What a picture draws of a run if it shows the short version, or a caption's step."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from protocols.kernel.common.event_kinds import PARTITIONS, SENDS
from protocols.kernel.common.wording import quantity
from protocols.kernel.simulation.event import Event
from protocols.story.facts.folds import Fold
from protocols.story.short_version.short_version import ShortVersion


class Excerpt(NamedTuple):
    """`events` are drawn, and `start` begins the first of their ticks.

    `causes` is that of the ShortVersion. `gaps` fold the ticks between, and have no words.
    """

    events: frozenset[int]
    start: int
    causes: tuple[tuple[int, int], ...]
    gaps: tuple[Fold, ...]
    title: str


def read_excerpt(events: Sequence[Event], short: ShortVersion) -> Excerpt:
    """Finds it for a picture that ends with the last of these events."""
    excerpt = excerpt_of(events, {*short.events, *_late_ends(events, short)}, short.seq)
    drawn = sum(events[number].kind in SENDS for number in excerpt.events)
    sent = quantity(sum(event.kind in SENDS for event in events), "message")
    return excerpt._replace(causes=short.causes, title=f"Short version: {drawn} of {sent}")


def excerpt_of(events: Sequence[Event], chosen: set[int], stop: int) -> Excerpt:
    """Takes at least one chosen event, and the traitors that have turned before the event `stop`.

    It has no causes and no title.
    """
    # A lie needs its liar, and the bar of an office would cover that of a traitor.
    kept = chosen | {seq for seq in range(stop) if events[seq].kind == "node-turned"}
    kept.update(list(_partitions_around(events, kept)))
    start = bisect_left(events, events[min(chosen)].at, key=lambda event: event.at)
    gaps = tuple(_gaps(events, start, {events[number].at for number in kept}))
    return Excerpt(frozenset(kept), start, (), gaps, "")


def _late_ends(events: Sequence[Event], short: ShortVersion) -> Iterator[int]:
    """Finds the ends of the chosen messages that were still in flight at the harm."""
    chosen = {events[number].message for number in short.events if events[number].kind in SENDS}
    for number in range(short.seq + 1, len(events)):
        if events[number].message in chosen:
            yield number


def _partitions_around(events: Sequence[Event], kept: set[int]) -> Iterator[int]:
    """Finds the partitions that last at a drawn event, because a wall needs its caption."""
    lasting: list[int] = []
    for number, event in enumerate(events):
        if event.kind in PARTITIONS:
            lasting.append(number)
        if number in kept:
            yield from lasting
        if number in kept or event.kind == "network-healed":
            lasting.clear()


def _gaps(events: Sequence[Event], start: int, ticks: set[int]) -> Iterator[Fold]:
    for is_drawn, group in groupby(range(start, len(events)), lambda seq: events[seq].at in ticks):
        if not is_drawn:
            numbers = list(group)
            first, last = numbers[0], numbers[-1]
            yield Fold(events[first].at, events[last].at, "", first, last + 1)
