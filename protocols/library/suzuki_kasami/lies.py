"""Suzuki-Kasami: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, View, lie_of

from .._shared.mutex.critical_section import OUTSIDE
from .._shared.mutex.entry_lies import requests_once_idle
from .rules import Peer, Token


def _two_others_wait(me: Peer, view: View) -> list[str]:
    """They ask as soon as the token is with the traitor, or on its way there."""
    keeps_token = me.token and all(one.section == OUTSIDE for one in view.up(Peer) if one is not me)
    tick = 0 if keeps_token else 1
    others = [one.id for one in view.up(Peer) if one is not me]
    return requests_once_idle(view, (me.id, 0), *((one, tick) for one in others[:2]))


@lie_of(Peer, Token, when=lambda me: me.protocol.n > 2, needs=_two_others_wait)
def two_tokens(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Sends the token to two waiting nodes at the same time.

    Each token counts the request of the other node as served.
    """
    token = lie.message
    assert isinstance(token, Token)
    if not token.queue:
        return token
    second, *rest = token.queue

    def without(rival: str) -> Token:
        served = list(token.served)
        served[lie.node.everyone.index(rival)] += 1
        return Token(served, rest)

    return [(lie.to, without(second)), (second, without(lie.to))]
