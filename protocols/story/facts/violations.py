"""Which violations Parley shows as such."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from operator import attrgetter

from protocols.kernel.authoring.property import Nature, Property
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.simulation.event import Event


def is_only_pending(protocol: Protocol, event: Event, *, is_live: bool) -> bool:
    """Whether the event reports a violated liveness property in a live run.

    The user can still repair such a run, so the property is shown as not satisfied yet.
    """
    if not is_live or event.kind != "property-violated":
        return False
    name = dict(event.more)["property"]
    return any(one.name == name and one.nature is Nature.LIVENESS for one in protocol.properties)


def violated_later_in_tick(
    protocol: Protocol, events: Sequence[Event], number: int
) -> list[Property]:
    """The safety properties whose violations follow the event with that number in its tick."""
    last = bisect_right(events, events[number].at, number, key=attrgetter("at")) - 1
    names = []
    while last > number and events[last].node is None:
        if events[last].kind == "property-violated":
            names.append(dict(events[last].more)["property"])
        last -= 1
    return [one for one in protocol.properties if one.name in names and one.nature is Nature.SAFETY]
