"""What the row of a twin says that it does, and why it has had no effect."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.scenario.intervention import Twin
from protocols.story.words.faults import nodes_named

TWO_COPIES: Final = "it runs as two copies that talk to different nodes"


def why_no_effect(protocol: Protocol, twin: Twin, channels: Collection[tuple[str, str]]) -> str:
    """`channels` have carried a message since the node became a twin."""
    ends = {end for channel in channels if twin.node in channel for end in channel}
    partners = [one for one in protocol.places if one in ends and one != twin.node]
    if not partners:
        return "No node has talked to it."
    if len({one in twin.sides[1] for one in partners}) > 1:
        return "Its copies have sent what one honest node would send."
    return f"It has talked only to {nodes_named(protocol, partners)}, so only one copy was used."
