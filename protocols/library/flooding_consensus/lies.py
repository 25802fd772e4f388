"""Flooding consensus: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .constants import MAXIMUM
from .rules import Peer, Proposal, Values


@lie_of(Peer, Values, Proposal, replays=True)
def invented_value(lie: Lie) -> Message:
    """Sends some nodes an invented value that wins.

    With rounds, it lies in the last one, so that no node can relay the value.
    """
    message, protocol = lie.message, lie.node.protocol
    if not lie.deceives:
        return message
    invented = protocol.ranked(protocol.proposals)[0] + (1 if protocol.decide == MAXIMUM else -1)
    if isinstance(message, Proposal):
        return Proposal(invented)
    assert isinstance(message, Values)
    if message.round < protocol.rounds() and not lie.is_single:
        return message
    return message.but(values=protocol.ranked({invented, *message.values}))
