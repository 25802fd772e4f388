"""Lamport's mutual exclusion: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of

from .._shared.mutex.entry_lies import requests_once_idle
from .rules import Ack, Peer, Release


def _another_asks_later(me: Peer, view: View) -> list[str]:
    rival = (*me.above, *me.below)[0]
    return requests_once_idle(view, (me.id, 0), (rival, 1))


@lie_of(Peer, Ack, needs=_another_asks_later)
def early_release(lie: Lie) -> Message:
    """Sends a Release while it still waits or is inside.

    The Release replaces an Ack. It has the same timestamp, so its receiver misses no Ack.
    """
    ack, me = lie.message, lie.node
    assert isinstance(ack, Ack)
    assert isinstance(me, Peer)
    place = me.place()
    return Release(ack.stamp, place[0]) if place else ack
