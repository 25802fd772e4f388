"""Gossip: what a traitor sends."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Lie, Message, lie_of

from .rules import Call, Compare, Peer, Person, Push, Reply, Tell
from .versions import age

INVENTED_STEP: Final = 100  # the invented versions have the numbers 99, 199, …


@lie_of(Peer, Compare, Push, Tell)
def invented_version(lie: Lie) -> Message:
    """Spreads a version that no peer has written.

    Once the version has come back to it, it invents the next one only after a real write.
    """
    message, me = lie.message, lie.node
    assert isinstance(message, Compare | Push | Tell)
    assert isinstance(me, Peer)
    held = age(me.holds)[0] if me.holds else 0
    number = (held // INVENTED_STEP + 1) * INVENTED_STEP - 1
    # The receiver is never named as the writer, because it would know better.
    writer = next(one for one in (*me.others, me.id) if one != lie.to)
    keeps_one_writer = lie.to == me.others[0] and len(me.others) > 1 and not lie.is_single
    if number == held or keeps_one_writer:
        return message
    return message.but(news=message.news | {f"v{number}-{writer}"})


@lie_of(Person, Call, Reply, replays=True)
def own_secret_only(lie: Lie) -> Message:
    """Claims to know only its own secret."""
    return lie.message.but(secrets=frozenset({lie.node.id}), amount=1)
