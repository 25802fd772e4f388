"""Raft: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of
from protocols.services.raft_core import LEADER

from .rules import AppendEntries, AppendReply, Server


@lie_of(Server, AppendEntries, when=lambda me: me.role == LEADER)
def other_command(lie: Lie) -> Message:
    """Sends some followers another command."""
    message = lie.message
    assert isinstance(message, AppendEntries)
    if not lie.deceives:
        return message
    return message.but(entries=tuple(f"{entry[:-1]}z" for entry in message.entries))


@lie_of(Server, AppendReply, when=lambda me: me.role != LEADER)
def higher_term(lie: Lie) -> Message:
    """Claims a higher term."""
    message = lie.message
    assert isinstance(message, AppendReply)
    return message.but(term=message.term + 1)
