"""Where the walls of a partition stand, and which messages share a cross at one of them.

A wall is given by its gap: gap 0 lies between the first and the second node. The copies of a twin
are one node, so no wall stands between them.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable
from itertools import pairwise
from typing import NamedTuple

from protocols.kernel.common.event_kinds import SENT_OR_DUPLICATED
from protocols.kernel.common.twins import is_second_copy
from protocols.kernel.simulation.event import Event, channel_of
from protocols.pictures.content.cut_links import is_partial
from protocols.run import Run


class Cross(NamedTuple):
    """The messages of one broadcast that a wall stops. `drops` are the numbers of these events."""

    gap: int
    drops: list[int]


def wall_gaps(partition: Event, nodes: Iterable[str]) -> list[int]:
    """The gaps between the groups of a partition; none if it is partial."""
    groups = dict(partition.more)["groups"]
    order = [one for one in nodes if not is_second_copy(one)]
    if is_partial(groups, order):
        return []
    sides = {node: side for side, group in enumerate(groups) for node in group}
    return [gap for gap, (one, other) in enumerate(pairwise(order)) if sides[one] != sides[other]]


def lifelines_before(gap: int, lifelines: Iterable[str]) -> int:
    """How many of the lifelines are to the left of a wall."""
    return [place for place, one in enumerate(lifelines) if not is_second_copy(one)][gap + 1]


def separates(partition: Event, sender: str, receiver: str) -> bool:
    """Whether the partition stops a message in this direction."""
    more = dict(partition.more)
    sides = {node: side for side, group in enumerate(more["groups"]) for node in group}
    if sender not in sides or receiver not in sides or sides[sender] == sides[receiver]:
        return False
    return not more["oneway"] or sides[sender] == 0


def find_crosses(run: Run, selected: range) -> dict[int, Cross]:
    """The cross of each selected event in which a wall drops a message.

    A message stops at the wall that is nearest to its sender.
    """
    places = run.scenario.protocol.places
    order = {node: index for index, node in enumerate(places)}
    cuts: list[tuple[Event, list[int]]] = []
    lasting = 0  # the place in `cuts` of the first one that has not healed
    sends: dict[str | None, tuple[int, int]] = {}  # by message: its event, and `lasting` then
    broadcasts: dict[Hashable, Cross] = {}
    found: dict[int, Cross] = {}
    for number, event in enumerate(run.events[: selected.stop]):
        if event.kind == "network-cut":
            cuts.append((event, wall_gaps(event, places)))
        elif event.kind == "network-healed":
            lasting = len(cuts)
        elif event.kind in SENT_OR_DUPLICATED:
            sends[event.message] = number, lasting
        elif event.kind == "message-dropped" and event.by == "partition" and number in selected:
            sent, first = sends[event.message]
            start, end = (order[node] for node in channel_of(event))
            between = [
                gap
                for cut, gaps in cuts[first:]
                for gap in gaps
                if min(start, end) <= gap < max(start, end) and separates(cut, *channel_of(event))
            ]
            if between:
                gap = min(between) if start < end else max(between)
                step, label = run.events[sent], run.beside(sent)["arrow"]["label"]
                key = step.sender, step.at, step.cause, step.honest is None, label, gap
                found[number] = broadcasts.setdefault(key, Cross(gap, []))
                found[number].drops.append(number)
    return found
