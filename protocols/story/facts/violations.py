"""Which violations Parley shows as such."""

from __future__ import annotations

from protocols.kernel.authoring.property import Nature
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
