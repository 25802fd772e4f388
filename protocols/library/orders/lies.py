"""Order services: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of
from protocols.services.saga import CANCELLED, CONFIRMED

from .names import dollars
from .rules import Gateway, Ok, Order, Payment, Product, Refused, Reply, User


@lie_of((Gateway, Order), Reply)
def false_cancellation(lie: Lie) -> Message:
    """Reports a confirmed order as cancelled."""
    message = lie.message
    assert isinstance(message, Reply)
    return message.but(status=CANCELLED) if message.status == CONFIRMED else message


@lie_of(User, Ok)
def inactive_customer(lie: Lie) -> Message:
    """Reports an active customer as inactive."""
    message = lie.message
    assert isinstance(message, Ok)
    return Refused(message.order, message.step, "inactive")


@lie_of(Product, Ok)
def double_price(lie: Lie) -> Message:
    """Quotes double the price."""
    message = lie.message
    assert isinstance(message, Ok)
    if not message.step.startswith("reserve"):
        return message
    cents = 2 * message.number
    return message.but(says=f"reserved for {dollars(cents)}", number=cents)


@lie_of(Payment, Ok)
def false_decline(lie: Lie) -> Message:
    """Reports a charged card as declined."""
    message = lie.message
    assert isinstance(message, Ok)
    return Refused(message.order, message.step, "declined") if message.step == "pay" else message
