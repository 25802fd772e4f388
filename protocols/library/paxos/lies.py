"""Paxos: what a traitor sends."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import Lie, Message, View, lie_of

from .._shared.common.invented_values import other_letter
from .._shared.paxos.paxos_acceptors import Accept, Accepted, Acceptor, Promise
from .._shared.paxos.paxos_ballots import Vote
from .rules import Proposer

if TYPE_CHECKING:
    from . import Paxos

AFTER_FIRST_BALLOT_TICKS: Final = 8
DURING_FIRST_VOTE_TICKS: Final = 2


def _proposal(proposer: str, ticks: int) -> str:
    return f"request:{proposer}:propose:value={'x' if proposer == 'p1' else 'y'}@{ticks}"


def _own_proposal(me: Proposer, _: View) -> list[str]:
    ticks = 0 if me.id == "p1" else AFTER_FIRST_BALLOT_TICKS + me.protocol.think
    return [] if me.wish else [_proposal(me.id, ticks)]


@lie_of(Proposer, Accept, needs=_own_proposal, replays=True)
def other_value(lie: Lie) -> Message:
    """Sends some acceptors another value.

    A majority gets the true value, so a later ballot can replace a chosen value by the false one.
    """
    message, protocol = lie.message, lie.node.protocol
    assert isinstance(message, Accept)
    deceived = protocol.acceptor_ids[protocol.majority :] or protocol.acceptor_ids[-1:]
    deceives = lie.is_single or lie.to in deceived
    return message.but(value=other_letter(message.value)) if deceives else message


def _second_proposal(me: Acceptor[Paxos], _: View) -> list[str]:
    """P2 must have started its ballot when the early promise arrives."""
    ticks = DURING_FIRST_VOTE_TICKS + me.protocol.think
    return [_proposal("p2", ticks)] if me.protocol.proposers > 1 else []


def _false_promise(ballot: int, accepted: Vote | None) -> Promise:
    """Reports a vote that the proposer prefers to the true one."""
    value = other_letter(accepted[1] if accepted else "")
    earlier = (ballot - 1, value)
    is_preferred = ballot > 1 and (accepted is None or earlier > accepted)
    return Promise(ballot, earlier if is_preferred else (ballot, value))


@lie_of(Acceptor, Promise, Accepted, needs=_second_proposal, replays=True)
def invented_vote(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Reports a value that it never accepted, even unasked.

    A proposer ignores the promises after its quorum. To be among the first, the acceptor promises
    ballot 2 as soon as it has voted in ballot 1.
    """
    message, me = lie.message, lie.node
    assert isinstance(me, Acceptor)
    has_rivals = me.protocol.proposers > 1
    if isinstance(message, Promise):
        # The truth in ballot 1 lets a first value be chosen, which the lie then replaces.
        is_first = message.ballot == 1 and has_rivals
        return message if is_first else _false_promise(message.ballot, message.accepted)
    assert isinstance(message, Accepted)
    is_first_vote = message.ballot == 1 and lie.to in ("p1", "l1")
    if is_first_vote and has_rivals and not lie.is_single:
        return [(lie.to, message), ("p2", _false_promise(2, me.accepted))]
    return message
