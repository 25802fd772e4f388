"""SWIM: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .member_status import DEAD, MemberStatus
from .rules import Ack, Member, Ping


@lie_of(Member, Ping, Ack)
def false_death(lie: Lie) -> Message:
    """Reports another member as dead, without evidence."""
    message, me = lie.message, lie.node
    assert isinstance(message, Ping | Ack)
    assert isinstance(me, Member)
    victim = me.others[-1]
    is_from_victim = isinstance(message, Ack) and message.member == victim
    if lie.to == victim or is_from_victim or victim in me.dead():
        return message
    report = MemberStatus(DEAD, me.status_of(victim).incarnation)
    return message.but(news=dict(message.news) | {victim: report})
