"""Choreography: how things stand, and the classic faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    Message,
    NetworkView,
    Problem,
    View,
    Violation,
    WayOut,
    as_far_as_fits,
    situation,
    try_this,
)

from .._shared.texts.side_effect_texts import payment_in_words
from .._shared.workflow.order_subjects import in_this_order
from .._shared.workflow.repeated_orders import for_each_order, view_of_order
from .._shared.workflow.workflow_lies import was_falsely_told
from .display import message_name
from .rules import (
    CANCELLED,
    SHIPPED,
    Ack,
    Customer,
    Event,
    Inventory,
    Mail,
    Order,
    Payment,
    PlaceOrder,
    Sender,
    Service,
    Shipping,
    Step,
)
from .subscriptions import subject

if TYPE_CHECKING:
    from . import Choreography

DEDUPLICATE: Final = WayOut("Turn on “Deduplication”", parameters="dedup=1")
COMPENSATE: Final = WayOut("Turn on “Compensation”", parameters="compensation=1")
REDELIVER: Final = WayOut("Turn on “Redelivery”", parameters="redelivery=1")
CHARGE: Final = "payment.charged"
SHIPMENT: Final = "shipping.shipped"
# The message that a service has processed -> how far the order is then; the latest step first
NOT_ARRIVED: Final = "Order {} has not reached Order Service yet."
STAGES: Final = {
    "PaymentRefunded": "Order {} is cancelled, and Order Service writes to the Customer.",
    "PaymentProcessed failed": "The payment for order {} has failed, and the order is cancelled.",
    "OrderShipped failed": "Order {} cannot be shipped, so the services compensate their steps.",
    "InventoryReserved failed": "Order {} has no goods, so the Customer gets a refund.",
    "OrderShipped ok": "Order {} is shipped, and Notification Service writes to the Customer.",
    "InventoryReserved ok": "Order {} has reached Shipping Service.",
    "PaymentProcessed ok": "Order {} has reached Inventory Service.",
    "OrderCreated": "Order {} has reached Payment Service.",
    "PlaceOrder": "Order Service has accepted order {}.",
}
Hop = tuple[str, str, Message]  # sender, receiver, message


@situation
def how_things_stand(protocol: Choreography, view: NetworkView) -> str | Problem:
    """How far the latest order is, or where it has stopped."""
    if view.broken:
        return Problem("Broken", way_out=None if protocol.dedup else DEDUPLICATE)
    customer = view.get("customer", Customer)
    order = customer.instance
    records, has_lies = view_of_order(view, order), bool(view.lies(Message))
    if customer.news:
        if has_lies and (belief := _false_belief_in_any_order(protocol, view)):
            return _inconsistent(belief)._replace(kind="false belief")
        if customer.news == SHIPPED and was_falsely_told(view, Mail(CANCELLED).of_instance(order)):
            said = "The Customer was first told “cancelled”, but the parcel is shipped."
            said = f"Order {order}: " * (order > 1) + said
            sides = (*in_this_order(records, SHIPMENT), "customer.news")
            return Problem("Inconsistent", said, kind="false belief", subjects=sides)
        refusing = [one.title for one in view.each(Step) if one.refuses]
        said, payment = protocol.result_of(view), records.get("payment", Payment)
        if refusing and customer.news == CANCELLED:
            said = f"Order {order} is cancelled; {refusing[0]} refuses all orders."
            said = as_far_as_fits(said, payment_in_words(payment.charged, payment.refunded))
        if view.idle and (contradiction := _contradiction(protocol, view)):
            return _inconsistent(contradiction)._replace(way_out=DEDUPLICATE)
        return said
    done = {one for service in records.each(Service) for one in service.done}
    stage = next((STAGES[one] for one in STAGES if one in done), NOT_ARRIVED)
    problem = _stopped(protocol, view, records, order)
    if has_lies and not problem and (belief := _false_belief(protocol, records)):
        said = f"Order {order}: " * (order > 1) + belief
        return _inconsistent(belief)._replace(sentence=said, kind="false belief")
    return problem or _repeated(view) or _from_outbox(view) or stage.format(order)


def _inconsistent(found: str) -> Problem:
    """Makes a problem of what `_false_belief` or `_contradiction` has found."""
    assert isinstance(found, Violation)
    return Problem("Inconsistent", str(found), subjects=found.subjects)


def _from_outbox(view: NetworkView) -> str:
    """A service that has crashed before is publishing an event."""
    for one in view.up(Service):
        for _, message in one.outbox if one.id in view.faulty and not one.to_tell else ():
            if isinstance(message, Event):
                stored = f"the stored event “{message_name(message)}” from its outbox"
                return f"{one.title} publishes {stored}, which survives a crash."
    return ""


def _outboxes(view: NetworkView) -> list[Hop]:
    return [(one.id, to, message) for one in view.each(Sender) for to, message in one.outbox]


def _repeated(view: NetworkView) -> str:
    """A message that its sender repeats, because the message or its Ack has not arrived."""
    lost = {one[:3] for one in view.lost(Message)}
    for sender, receiver, message in _outboxes(view) if lost else ():
        again = f"so {view.name_of(sender)} repeats the message until an Ack arrives"
        if (receiver, sender, Ack(subject(message)).of_instance(message.instance)) in lost:
            return f"The Ack for “{message_name(message)}” was lost, {again}."
        if (sender, receiver, message) in lost:
            return f"“{message_name(message)}” was lost, {again}."
    return ""


@for_each_order
def _contradiction(protocol: Choreography, view: View) -> str | None:
    """Without deduplication, one copy of an event can succeed while another one fails."""
    payment, shipped = view.get("payment", Payment), view.get("shipping", Shipping).shipped
    was_cancelled = view.get("order", Order).done - {PlaceOrder.kind}
    if not was_cancelled or not (shipped or payment.charged > payment.refunded):
        return None
    effect = "shipped" if shipped else "paid"
    said = f"The order was cancelled, but a duplicate event has left the order {effect}."
    return Violation(said, "order.done", *in_this_order(view, SHIPMENT if shipped else CHARGE))


def _false_belief(protocol: Choreography, view: View) -> str | None:
    """What a node has concluded about one order, if the records of the services contradict it."""
    order, payment = view.get("order", Order), view.get("payment", Payment)
    inventory, shipped = view.get("inventory", Inventory), view.get("shipping", Shipping).shipped
    is_paid = payment.charged > payment.refunded
    truth = "the parcel is shipped" if shipped else "the payment is not refunded" * is_paid
    effect = in_this_order(view, SHIPMENT if shipped else CHARGE)
    if shipped and payment.refunded:
        said = "The Customer has received a refund, but the parcel is shipped."
        return Violation(said, "payment.refunded", *effect)
    if view.get("customer", Customer).news == CANCELLED and (truth or order.status != CANCELLED):
        said = f"The Customer was told “cancelled”, but {truth or 'the order is still open'}."
        other_side = effect if truth else in_this_order(view, "order.done")
        return Violation(said, "customer.news", *other_side)
    if order.status == CANCELLED and truth:
        said = f"Order Service has cancelled the order, but {truth}."
        return Violation(said, "order.status", *effect)
    if "OrderShipped failed" in inventory.done and shipped:
        said = "Inventory Service has released the goods, but the parcel is shipped."
        return Violation(said, "inventory.done", *effect)
    if "InventoryReserved failed" in payment.done and inventory.reserved > 0:
        said = "The Customer has received a refund for missing goods, but the goods are reserved."
        return Violation(said, "payment.done", *in_this_order(view, "inventory.reserved"))
    return None


_false_belief_in_any_order = for_each_order(_false_belief)


def _stopped(
    protocol: Choreography, view: NetworkView, records: View, order: int
) -> Problem | None:
    """None as long as a message of the order can still bring it further."""

    def is_new(hop: Hop) -> bool:
        return hop[2].instance == order and _is_awaited(protocol, view, records, hop)

    for service in view.each(Service):
        if any(one.instance == order for _, one in service.to_tell):
            return view.blocked(f"order {order} cannot go on", service, [], kind=service.id)
    flying = [*filter(is_new, (one[:3] for one in view.in_flight(Message)))]
    stored = [*filter(is_new, _outboxes(view))]
    if any(view.reaches(sender, receiver) for sender, receiver, _ in (*flying, *stored)):
        return None
    # Without redelivery, a message to a node that is down is about to be lost.
    is_held = bool(flying) and flying[0][1] in view.paused
    if flying and not (is_held or view.partitioned or (stored and flying[0][1] in view.down)):
        return None
    if stored or is_held or (flying and view.idle):
        sender, receiver, message = (stored or flying)[0]
        fate = f"cannot get from {view.name_of(sender)} to {view.name_of(receiver)}"
        if stored and sender in view.down:
            fate = f"stays in the outbox until {view.name_of(sender)} restarts"
        consequence = f"“{message_name(message)}” of order {order} {fate}"
        return view.blocked(consequence, sender, [receiver], kind=consequence)
    return None if flying or view.paused else _dead_end(protocol, view, records, order)


def _is_awaited(protocol: Choreography, view: NetworkView, records: View, hop: Hop) -> bool:
    """Whether the receiver has yet to get the message. The broker keeps no record of its events."""
    _, receiver, message = hop
    if isinstance(message, Ack | Mail):
        return isinstance(message, Mail)
    if receiver == "broker":
        receiver = protocol.subscriber_of(message) or ""
        if not receiver or (receiver, message) in view.get("broker", Sender).outbox:
            return False
    return subject(message) not in records.get(receiver, Service).done


def _dead_end(protocol: Choreography, view: NetworkView, records: View, order: int) -> Problem:
    payment = records.get("payment", Payment)
    is_paid = payment.charged > payment.refunded and not records.get("shipping", Shipping).shipped
    effect = f"order {order} is paid but never shipped" if is_paid else f"order {order} never ends"
    lost = [one for one in view.lost(Message) if one.message.instance == order]
    lost = [one for one in lost if _is_awaited(protocol, view, records, one[:3])]
    if order == 1 and "customer" in view.faulty and not records.get("order", Order).done:
        if protocol.dedup and (problem := view.blocked("order 1 cannot start", "customer", [])):
            return problem
        if not (protocol.dedup or lost):
            said = (
                "The Customer has not placed order 1, and does not risk a duplicate after a crash."
            )
            return Problem("Stuck", said, DEDUPLICATE, "not placed")
    if lost and not protocol.redelivery:
        said = f"“{message_name(lost[-1].message)}” is lost and never repeated, so {effect}."
        return Problem("Stuck", said, REDELIVER, said)
    if not protocol.compensation and (protocol.redelivery or _has_failed(records)):
        said = f"A step has failed and no service has subscribed to failures, so {effect}."
        return Problem("Stuck", said, COMPENSATE, "no compensation")
    said = f"No node will send the next message, so {effect}."
    return Problem("Stuck", said, REDELIVER if not protocol.redelivery else None)


def _has_failed(records: View) -> bool:
    """Whether a service has reacted to the order without an effect."""
    effects = {"payment": "charged", "inventory": "reserved", "shipping": "shipped"}
    steps = ((records.get(node, Service), field) for node, field in effects.items())
    return any(service.done and not getattr(service, field) for service, field in steps)


@try_this("“Payment processed” is dropped", "situation=Stuck", "situation~is lost and never")
def event_is_dropped(protocol: Choreography, view: NetworkView) -> list[str]:
    """The customer has paid, and no service notices the loss. Redelivery would repeat the event."""
    return ["drop:payment~broker.PaymentProcessed"]


@try_this("Payment crashes before it publishes", "situation=Stuck", "situation~No node will send")
def payment_crashes(protocol: Choreography, view: NetworkView) -> list[str]:
    """The customer is charged at tick 4. Only with redelivery does an outbox keep the event."""
    return ["crash:payment@5", "recover:payment@9"]


@try_this(
    "Shipping Service refuses all orders",
    "situation~cannot be shipped", "customer.news=cancelled", "payment.refunded=1",
    saved="Shipping Service refused the order. The other services compensated: they released the "
    "goods and refunded the payment.",
)  # fmt: skip
def shipping_refuses(protocol: Choreography, view: NetworkView) -> list[str]:
    """The services compensate their steps."""
    return ["request:shipping:refuse@1"]
