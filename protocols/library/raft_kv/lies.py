"""Key-value store on Raft: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of
from protocols.services.raft_core import LEADER

from .._shared.raft.raft_lies import rejection_in_next_term, with_other_commands
from .messages import AppendEntries, AppendReply
from .rules import Server


@lie_of(Server, AppendEntries, when=lambda me: me.role == LEADER, needs=("write",))
def other_value(lie: Lie) -> Message:
    """Sends some followers another value than the client wrote."""
    return with_other_commands(lie.message) if lie.deceives else lie.message


@lie_of(Server, AppendReply, when=lambda me: me.role != LEADER, needs=())
def higher_term(lie: Lie) -> Message:
    """Rejects the leader by claiming a higher term."""
    return rejection_in_next_term(lie)
