"""Causal broadcast: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of

from .lines import text_of
from .rules import BUTTON_WORDS, Peer, Post


def _own_broadcast(me: Peer, _: View) -> list[str]:
    used = [text_of(line).split()[0] for line in me.delivered]
    return [f"request:{me.id}:write:text={min(BUTTON_WORDS, key=used.count)}"]


@lie_of(Peer, Post, needs=_own_broadcast)
def invented_dependency(lie: Lie) -> Message:
    """Makes some nodes wait for a broadcast that it never sent."""
    message = lie.message
    assert isinstance(message, Post)
    stamp = list(message.stamp)
    stamp[lie.node.index] += 1
    return message.but(stamp=tuple(stamp)) if lie.deceives else message
