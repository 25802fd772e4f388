"""Maekawa: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of

from .._shared.mutex.entry_lies import HANDOVER_TICKS, requests_once_idle
from .rules import Fail, Locked, Peer


def _two_need_its_lock(me: Peer, view: View) -> list[str]:
    """The request with the later timestamp must arrive second, or it gets no Fail."""
    rivals = [one for one in view.each(Peer) if one is not me and me.id in one.quorum]
    if rivals[1:]:
        first, second, *_ = sorted(rivals, key=lambda one: (one.clock, one.index))
        return requests_once_idle(view, (first.id, 0), (second.id, 1))
    # Among three nodes, the traitor has only one rival, whose clock the third node must advance.
    rival, third = rivals[0], view.get(me.quorum[1], Peer)
    needed_clock = me.clock + (rival.index < me.index)
    entries = max(needed_clock - third.clock, 1) if rival.clock < needed_clock else 0
    entry_ticks = me.protocol.cs + 2 * HANDOVER_TICKS
    earlier = [(third.id, number * entry_ticks) for number in range(entries)]
    start = entries * entry_ticks
    return requests_once_idle(view, *earlier, (me.id, start), (rival.id, start))


@lie_of(Peer, Fail, needs=_two_need_its_lock)
def double_grant(_lie: Lie) -> Message:
    """Grants its lock although another request goes first."""
    return Locked()
