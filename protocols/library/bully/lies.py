"""Bully election: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of

from .rules import Coordinator, Election, Peer


def _own_election(me: Peer, view: View) -> list[str]:
    """A node that would skip the only higher node has nothing to lie about in its own election."""
    if me.protocol.skips and not me.above[1:]:
        return _election_below(me, view)
    return [f"request:{me.id}:elect"]


def _election_below(me: Peer, view: View) -> list[str]:
    """At the next lower node, because its election is the shortest."""
    return [f"request:{one}:elect" for one in me.below if one not in view.down][-1:]


@lie_of(Peer, Election, when=lambda me: me.above, needs=_own_election)
def claims_leadership(lie: Lie) -> list[tuple[str, Message]]:
    """Declares itself the leader instead of asking higher nodes.

    It then gets no Ok, so it really leads. The lowest node can tell only higher nodes, which hold
    an election instead. It tells the highest node, whose election is the shortest.
    """
    me = lie.node
    announces = lie.is_single or lie.to == me.above[0]  # once for all messages of an election
    receivers = me.below or [lie.to if lie.is_single else me.above[-1]]
    return [(one, Coordinator(me.id)) for one in receivers] if announces else []


@lie_of(Peer, Coordinator, when=lambda me: not me.above, needs=_election_below)
def withholds_announcement(lie: Lie) -> Message | None:
    """Answers Ok, but withholds its announcement from some nodes."""
    return None if lie.is_single or lie.to in lie.node.below[::-2] else lie.message
