"""Total-order broadcast: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .account import DEPOSIT, INTEREST
from .member import Broadcast, Member


@lie_of(Member, Broadcast, needs=lambda me, _: [f"request:{me.id}:submit:operation={DEPOSIT}"])
def other_operation(lie: Lie) -> Message:
    """Sends some members another operation."""
    message = lie.message
    assert isinstance(message, Broadcast)
    other = INTEREST if message.operation == DEPOSIT else DEPOSIT
    return message.but(operation=other) if lie.deceives else message
