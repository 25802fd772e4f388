"""Peterson's ring election: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.election.false_winners import with_wrong_winner
from .rules import Elected, Member


@lie_of(Member, Elected)
def wrong_winner(lie: Lie) -> Message:
    """Announces a wrong winner of the election."""
    me = lie.node
    assert isinstance(me, Member)
    return with_wrong_winner(lie, int(me.before))
