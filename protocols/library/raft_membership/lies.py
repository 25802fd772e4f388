"""Raft with membership changes: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of
from protocols.services.raft_core import LEADER, AppendEntries, AppendReply
from protocols.services.raft_properties import newest_leader

from .._shared.raft.raft_lies import rejection_in_next_term, with_other_commands
from .rules import Server


def _command_for_followers(me: Server, _: View) -> tuple[str, ...]:
    return ("submit",) if me.recipients() else ("add", "submit@1")


def _addition_of_spare(me: Server, view: View) -> tuple[str, ...]:
    """A leader writes to a spare only in order to add it."""
    leader = newest_leader(view.up(Server))
    if leader is None or me.id in (leader.id, *leader.recipients()):
        return ()
    return (f"request:{leader.id}:add:server={me.id}",)


@lie_of(Server, AppendEntries, when=lambda me: me.role == LEADER, needs=_command_for_followers)
def other_command(lie: Lie) -> Message:
    """Sends some followers another command."""
    assert isinstance(lie.node, Server)
    deceives = lie.is_single or lie.to in lie.node.recipients()[::2]  # `deceives` counts spares
    return with_other_commands(lie.message) if deceives else lie.message


@lie_of(Server, AppendReply, when=lambda me: me.role != LEADER, needs=_addition_of_spare)
def higher_term(lie: Lie) -> Message:
    """Rejects the leader by claiming a higher term."""
    return rejection_in_next_term(lie)
