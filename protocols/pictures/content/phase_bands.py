"""Finds the stretches of ticks in which all messages have one phase. The stage does the same."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from itertools import pairwise
from typing import NamedTuple

from protocols.pictures.content.messages import Arrow


class Band(NamedTuple):
    """A phase from tick `start` to tick `end`. `hue` is from its first message."""

    name: str
    detail: str
    hue: int | None
    start: int
    end: int


def find_bands(arrows: Iterable[Arrow], headings: Collection[int], now: int) -> list[Band]:
    """The bands in order. `headings` are the ticks at which an instance begins.

    A message that is still in flight at the tick `now` counts until the next tick.
    """
    begin: defaultdict[int, list[Arrow]] = defaultdict(list)
    end: defaultdict[int, list[Arrow]] = defaultdict(list)
    for arrow in arrows:
        if arrow.look.phase and arrow.sent_at < (last := arrow.last_tick(now)):
            begin[arrow.sent_at].append(arrow)
            end[last].append(arrow)
    bands: list[Band] = []
    in_flight: dict[int, Arrow] = {}
    latest: set[tuple[str, str]] = set()  # the phases of the last tick in which messages were sent
    may_go_on = False
    for tick, next_tick in pairwise(sorted({*begin, *end, *headings})):
        for arrow in end[tick]:
            del in_flight[arrow.sent]
        in_flight |= {arrow.sent: arrow for arrow in begin[tick]}
        latest = {*_hues(begin[tick])} or latest
        phases = _hues(in_flight.values())
        may_go_on = may_go_on and tick not in headings and phases.keys() <= {bands[-1][:2]}
        if len(phases) != 1:
            continue
        ((words, hue),) = phases.items()
        if may_go_on:
            bands[-1] = bands[-1]._replace(end=next_tick)
        elif words in latest:  # a message that a later phase has overtaken begins no band
            bands.append(Band(*words, hue, tick, next_tick))
            may_go_on = True
    return bands


def _hues(arrows: Iterable[Arrow]) -> dict[tuple[str, str], int | None]:
    """The hue of each phase's first arrow, by the name and the detail."""
    phases = [one.look.phase for one in arrows if one.look.phase]
    return {(one["name"], one["detail"]): one["hue"] for one in reversed(phases)}
