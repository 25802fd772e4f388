"""Two-phase commit: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.commit.atomic_commitment import Vote
from .._shared.commit.false_votes import with_opposite_vote
from .rules import Coordinator, Decision, DecisionReq, Participant


@lie_of(Coordinator, Decision)
def split_decision(lie: Lie) -> Message:
    """Tells some sites commit, and others abort."""
    message = lie.message
    assert isinstance(message, Decision)
    opposite = "abort" if message.decision == "commit" else "commit"
    return message.but(decision=opposite) if lie.deceives else message


@lie_of(Participant, Vote)
def opposite_vote(lie: Lie) -> list[tuple[str, Message]]:
    """Sends the opposite vote, and after a no asks for the outcome."""
    return with_opposite_vote(lie, DecisionReq())
