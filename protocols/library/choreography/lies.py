"""Choreography: what a traitor sends.

An Ack names the message that has arrived. With redelivery, a traitor's outbox therefore repeats the
true message until that message gets through, so the lies come in addition to it.
"""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .rules import (
    CANCELLED,
    FAILED,
    OK,
    Broker,
    InventoryReserved,
    Mail,
    Notification,
    Order,
    OrderCreated,
    OrderShipped,
    PaymentProcessed,
    Step,
)


@lie_of(Step, PaymentProcessed, InventoryReserved, OrderShipped)
def false_failure(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Reports its step both as done and as failed."""
    failure = lie.message.but(result=FAILED)
    if lie.repetition or failure == lie.message:
        return lie.message
    return [(lie.to, lie.message), (lie.to, failure)]


@lie_of(Broker, InventoryReserved)
def split_result(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Tells Shipping “reserved”, but Payment “failed”."""
    event = lie.message
    assert isinstance(event, InventoryReserved)
    if event.result != OK or lie.repetition:
        return event
    return [(lie.to, event), ("payment", event.but(result=FAILED))]


@lie_of((Order, Notification), OrderCreated, Mail)
def false_cancellation(lie: Lie) -> Message | list[tuple[str, Message]]:
    """Tells the customer that the order is cancelled."""
    honest = lie.message
    email = Mail(CANCELLED).of_instance(honest.instance)
    if isinstance(honest, OrderCreated):
        return honest if lie.repetition else [(lie.to, honest), ("customer", email)]
    if honest == email or not lie.node.protocol.redelivery:
        return email
    return [(lie.to, honest), (lie.to, email)]
