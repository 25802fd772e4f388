"""Three-phase commit: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.commit.atomic_commitment import DONE, Vote
from .._shared.commit.false_votes import with_opposite_vote
from .rules import Abort, Coordinator, DoCommit, Inquiry, Leader, Participant


def _coordinates(me: Leader) -> bool:
    """A site does from its takeover to the next transaction, unless another one had decided."""
    if not isinstance(me, Participant):
        return True
    return bool(me.heard) and set(me.heard.values()).isdisjoint(DONE)


@lie_of((Coordinator, Participant), DoCommit, Abort, when=_coordinates)
def split_decision(lie: Lie) -> Message:
    """Tells some sites commit, and others abort."""
    if not lie.deceives:
        return lie.message
    return Abort() if isinstance(lie.message, DoCommit) else DoCommit()


@lie_of(Participant, Vote, when=lambda me: not _coordinates(me))
def opposite_vote(lie: Lie) -> list[tuple[str, Message]]:
    """Sends the opposite vote, and after a no asks for the outcome."""
    return with_opposite_vote(lie, Inquiry())
