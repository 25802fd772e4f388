"""Multi-Paxos: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of

from .._shared.common.invented_values import other_letter
from .._shared.paxos import paxos_ballots
from .._shared.paxos.paxos_acceptors import Nack
from .rules import LEADING, Accept, Accepted, Commit, Replica


def _commands(me: Replica, _: View) -> list[str]:
    """Without Commit messages and heartbeats, only the next Accept says what is chosen."""
    return ["submit"] if me.protocol.commits or me.protocol.t else ["submit", "submit@4"]


@lie_of(Replica, Accept, Commit, when=lambda me: me.phase == LEADING, needs=_commands)
def other_command(lie: Lie) -> Message:
    """Sends some followers another command."""
    message = lie.message
    assert isinstance(message, Accept | Commit)
    return message.but(value=other_letter(message.value)) if lie.deceives else message


@lie_of(Replica, Accepted, when=lambda me: me.phase != LEADING)
def higher_ballot(lie: Lie) -> Message:
    """Claims to have promised a higher ballot."""
    message, me = lie.message, lie.node
    assert isinstance(message, Accepted)
    return Nack(message.ballot, paxos_ballots.next_ballot(me.index, me.protocol.n, message.ballot))
