"""Choreography: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Message
from protocols.services.idempotence_reason import ONCE

from .._shared.texts.verb_agreement import quantity_or_no
from .subscriptions import subject

if TYPE_CHECKING:
    from .rules import Broker, Inventory, Notification, Payment, Sender, Service, Shipping, Step

STEPS = "Richardson 2018, choreography-based saga: the event of one service starts the next step"
UNDO = "Garcia-Molina & Salem 1987: if a step fails, the earlier steps are compensated in reverse"
ORDERED = "Richardson 2018, choreography-based saga: a request to one service starts the saga"
REACTS = "Richardson 2018, choreography-based saga: a service publishes the result of its step"
OUTBOX = "Richardson 2018, transactional outbox: a stored message is sent until it is acknowledged"
REPEATED = "Richardson 2018, at-least-once delivery: an unacknowledged message is sent again"
SUBSCRIBED = "Richardson 2018, publish-subscribe channel: an event goes to the subscribed services"


def why_resend(me: Sender, to: str, message: Message) -> Explanation:
    return Explanation(f"{me.name_of(to)} has not acknowledged “{subject(message)}” yet", OUTBOX)


def why_wait_for_ack(me: Sender) -> str:
    return f"{me.title} waits {me.protocol.retry} ticks for an acknowledgement"


def why_acknowledge(me: Sender, sender: str, message: Message) -> Explanation:
    again = f"{me.name_of(sender)} need not send this message again"
    return Explanation(f"{me.title} has received “{subject(message)}”, so {again}", REPEATED)


def why_place_order() -> Explanation:
    return Explanation("the customer has clicked the “Order” button", ORDERED)


def why_place_order_after_restart(me: Sender) -> Explanation:
    why = "the customer has no email about the order, and Order Service ignores a duplicate"
    return Explanation(why, ONCE, f"{me.title} restarts and sends its order.")


def why_discard(me: Broker, event: Message) -> Explanation:
    about = subject(event)
    narration = f"{me.title} discards “{about}”, to which no service has subscribed."
    return Explanation(f"no service has subscribed to “{about}”", SUBSCRIBED, narration)


def why_not_forward_copy(me: Broker, subscriber: str, event: Message) -> Explanation:
    why = f"{me.title} is already sending “{subject(event)}” to {me.name_of(subscriber)}"
    return Explanation(why, REPEATED, _ignores_copy(me, event))


def why_forward(me: Broker, subscriber: str, event: Message) -> Explanation:
    name, about = me.name_of(subscriber), subject(event)
    narration = f"{me.title} forwards “{about}” to {name}."
    return Explanation(f"{name} has subscribed to “{about}”", SUBSCRIBED, narration)


def why_ignore_duplicate(me: Service, event: Message) -> Explanation:
    why = f"{me.title} has already processed “{subject(event)}”"
    return Explanation(why, ONCE, _ignores_copy(me, event))


def why_report(me: Service, to: str) -> Explanation:
    duty = "tell the customer" if to == "customer" else "publish the result"
    return Explanation(f"{me.title} has finished its step and must {duty}", REACTS)


def why_create_order() -> Explanation:
    return Explanation("the customer has placed an order", ORDERED)


def why_cancel(event: Message) -> Explanation:
    return Explanation(f"“{subject(event)}” shows that no step is left to compensate", UNDO)


def why_decline(me: Payment) -> Explanation:
    return Explanation(_refuses(me), REACTS, f"{me.title} declines the customer's payment.")


def why_charge(me: Payment) -> Explanation:
    return Explanation(f"a new order must be paid for; this is charge number {me.charged}", STEPS)


def why_refund(event: Message) -> Explanation:
    return Explanation(f"“{subject(event)}” shows that the order cannot be shipped", UNDO)


def why_not_reserve(me: Inventory) -> Explanation:
    why = _refuses(me) if me.refuses else "the stock is empty"
    return Explanation(why, REACTS, f"{me.title} has no goods for the order.")


def why_reserve(me: Inventory) -> Explanation:
    items = quantity_or_no(me.stock, "item")
    return Explanation(f"the customer has paid; the stock falls to {items}", STEPS)


def why_release() -> Explanation:
    return Explanation("the reserved goods cannot be shipped", UNDO)


def why_not_ship(me: Shipping) -> Explanation:
    return Explanation(_refuses(me), REACTS, f"{me.title} cannot ship the parcel.")


def why_ship(me: Shipping) -> Explanation:
    return Explanation(f"the goods are reserved; this is parcel number {me.shipped}", STEPS)


def why_mail(me: Notification) -> Explanation:
    return Explanation(f"the parcel is on its way; this is email number {me.mails}", STEPS)


def _ignores_copy(me: Sender, event: Message) -> str:
    return f"{me.title} receives “{subject(event)}” again and ignores the copy."


def _refuses(me: Step) -> str:
    return f"{me.title} refuses all orders and must publish the failure"
