"""Choreography: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import compress
from operator import attrgetter
from typing import TYPE_CHECKING, Any

from protocols.kernel import (
    FINAL,
    Arrow,
    Cell,
    Lasting,
    Ledger,
    Message,
    Phase,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
)
from protocols.services.plain_names import plain_name

from .._shared.common.instances import transfers_of
from .._shared.texts.side_effect_texts import (
    effect_cell,
    effect_status,
    payment_in_words,
    payment_status,
)
from .._shared.texts.verb_agreement import quantity_or_no
from .._shared.workflow.repeated_orders import view_of_order
from .rules import (
    CANCELLED,
    FAILED,
    SHIPPED,
    WORK,
    Ack,
    Broker,
    Customer,
    Event,
    Inventory,
    InventoryReleased,
    Mail,
    Notification,
    Order,
    Payment,
    PaymentRefunded,
    PlaceOrder,
    Sender,
    Service,
    Shipping,
)
from .subscriptions import subject

if TYPE_CHECKING:
    from . import Choreography

PUBLISHERS = {"OrderCreated": "order", "PaymentProcessed": "payment", "PaymentRefunded": "payment",
    "InventoryReserved": "inventory", "InventoryReleased": "inventory",
    "OrderShipped": "shipping"}  # fmt: skip
FAILURES = {"PaymentProcessed": "Payment failed", "InventoryReserved": "Reservation failed",
    "OrderShipped": "Shipping failed"}  # fmt: skip
# A service's answer to an event -> what the service has done
EFFECT_LABELS = {
    "OrderCreated": "creates the order", "PaymentProcessed ok": "charges the card",
    "InventoryReserved ok": "reserves the goods", "OrderShipped ok": "ships the parcel",
    "InventoryReleased": "releases the goods", "PaymentRefunded": "refunds the money",
    "Mail cancelled": "cancels the order",
}  # fmt: skip
REQUEST_LABELS = {"refuse": "starts to refuse orders", "accept_orders": "accepts orders again"}


def message_name(message: Message) -> str:
    """“Payment processed”, “Payment failed”, “Email”."""
    if isinstance(message, Mail):
        return "Email"
    return FAILURES[message.kind] if _is_failure(message) else plain_name(message.kind)


def _is_failure(message: Message) -> bool:
    return subject(message).endswith(FAILED)


@display_of(Event).drawn_as
def event_drawn_as(message: Event, sending: Sending) -> Arrow:
    return Arrow(message_name(message), sending.name_of(PUBLISHERS[message.kind]))


@display_of(PlaceOrder).drawn_as
def place_order_drawn_as(message: PlaceOrder, sending: Sending) -> Arrow:
    return Arrow(message_name(message))


@display_of(Ack).drawn_as
def ack_drawn_as(message: Ack, sending: Sending) -> Arrow:
    return Arrow("Ack", sending.cause.drawn_as(sending).colour if sending.cause else "", reply=True)


@message_phase
def phases(protocol: Choreography, message: Message, sending: Sending) -> Phase | None:
    if not isinstance(message, Event):
        return None
    if not _is_failure(message) and not isinstance(message, InventoryReleased | PaymentRefunded):
        return Phase("Forward steps", "each event starts the next")
    return Phase("Compensation", "undoes the earlier steps") if protocol.compensation else None


@step_label
def labels(protocol: Choreography, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if step.timer:
        return "gets no Ack and resends" if step.timer == "again" else ""
    if step.request == "next_order":
        return f"places order {me.instance}" if me.instance > was.instance else None
    if step.request:
        return REQUEST_LABELS[step.request] if me.refuses != was.refuses else None
    if not isinstance(me, Service) or step.message is None or isinstance(step.message, Ack):
        return None
    if len(me.to_tell) == len(was.to_tell):
        return Cell(note="ignores the duplicate")
    effect = EFFECT_LABELS.get(subject(me.to_tell[-1][1]))
    is_repeated = subject(step.message) in was.in_order(step.message.instance).done
    return effect and Cell("", me.title, FINAL, effect + " again" * is_repeated)


@display_of(Customer).waits_for
def customer_waits_for(me: Customer) -> Waits | None:
    return None if me.news else Waits("an email about the order", ("order", "notification"))


@display_of(Customer).shown_as
def customer_shown_as(me: Customer) -> Status:
    if me.news:
        return Status(f"told “{me.news}”")
    return Status("waiting", lasts=Lasting.WAITING, reason="waits for an email")


@display_of(Broker).shown_as
def broker_shown_as(me: Broker) -> Status:
    if not me.outbox:
        return Status("idle")
    return Status(
        "delivering", quantity(len(me.outbox), "event"), Lasting.WAITING, "waits for an Ack"
    )


def _effects(service: Service) -> Status:
    """What its step has done so far: “charged”, “shipped twice”."""
    match service:
        case Order():
            return Status(service.status or "no order", filled=service.status == "placed")
        case Payment():
            return payment_status(service.charged, service.refunded)
        case Inventory():
            return effect_status("reserved", service.reserved)
        case Shipping():
            return effect_status("shipped", service.shipped)
        case Notification():
            return Status(quantity_or_no(service.mails, "email"), filled=service.mails > 0)
    raise NotImplementedError(f"`_effects` has no case for {type(service).__name__}")


@display_of(Service).shown_as
def service_shown_as(me: Service) -> Status:
    """Names the order of its effects, which stay until the next order reaches the service."""
    status = _effects(me)._replace(colour=me.title if me.done else "")
    if status.detail or not me.done:
        return status
    return status._replace(detail=f"order {me.instance}")


def result_of(protocol: Choreography, view: View) -> str:
    """What the services have done for the latest order, whether or not the customer knows it."""
    order = view.get("customer", Customer).instance
    view = view_of_order(view, order)
    payment = view.get("payment", Payment)
    if view.get("shipping", Shipping).shipped:
        end = SHIPPED
    else:
        end = CANCELLED if view.get("order", Order).status == CANCELLED else "unfinished"
    name = "The order" if order == 1 else f"Order {order}"
    return as_far_as_fits(f"{name} is {end}.", payment_in_words(payment.charged, payment.refunded))


@state_view("How far has the order come?", final="in effect", missing="not reached")
def steps(protocol: Choreography, view: Scene) -> Ledger:
    """The steps of the latest order. The cursor follows the node whose message has not arrived."""
    customer = view.get("customer", Customer)
    news, order = customer.news, customer.instance
    cells = {"customer": Cell(f"told “{news}”" if news else "waiting")}
    cells |= {one.id: _step_cell(one.in_order(order)) for one in view.each(Service)}
    rows, cursor, recent = {}, None, _with_messages_of(view, order)
    for node, cell in cells.items():
        note = _undelivered(protocol, recent, node) or _unsent(recent, node)
        rows[node] = (view.nodes[node].title, cell._replace(note=note or cell.note))
        cursor = (node, f"Latest step: {rows[node][0]}") if note else cursor
    restored = _sent_after_restart(view, order)
    moments = {
        (node, message): Cell("", view.nodes[node].title, FINAL, "publishes the stored event")
        for node, message in restored
    }
    headings, caption = (f"order {order}" * (order > 1), ""), _outbox_caption(view, restored)
    return Ledger(rows, cursor, headings=headings, caption=caption, moments=moments)


def _with_messages_of(view: Scene, order: int) -> Scene:
    """No message of an order is earlier than the first request for the order before it."""
    sent, previous = view.sent("customer"), PlaceOrder().of_instance(order - 1)
    requests = compress(sent, map(previous.__eq__, map(attrgetter("message"), sent)))
    since = next((one.at for one in requests), 0)

    def transfers(kind: str, node: str) -> Sequence[Any]:
        found = view.sent(node) if kind == "message-sent" else view.received(node)
        return transfers_of(order, found, since)

    return Scene(view, transfers, {})


def _sent_after_restart(view: Scene, order: int) -> list[tuple[str, Message]]:
    """The events that a restarted service has first sent later than its send timer was due."""
    found: list[tuple[str, Message]] = []
    for node in (one.id for one in view.each(Service) if one.id in view.faulty):
        received = [one for one in view.received(node) if not isinstance(one.message, Ack)]
        due = {one.at + WORK for one in received}
        first_at = {one.message: one.at for one in reversed(view.sent(node))}
        found += [
            (node, message)
            for message, at in first_at.items()
            if isinstance(message, Event) and message.instance == order and at not in due
        ]
    return found


def _outbox_caption(view: Scene, restored: list[tuple[str, Message]]) -> str:
    for one in view.each(Sender):
        if one.outbox and one.id in view.down:
            stored = f"{one.title} has stored “{message_name(one.outbox[0][1])}” in its outbox"
            return f"{stored}, and will send it after the restart."
    for node, message in restored:
        stored = f"{view.nodes[node].title} had stored “{message_name(message)}” in its outbox"
        return f"{stored}, and published it after the restart."
    kept = {f"“{message_name(sent)}”" for one in view.each(Sender) for _, sent in one.outbox}
    return f"Stored until acknowledged: {', '.join(sorted(kept))}." if kept else ""


def _undelivered(protocol: Choreography, view: Scene, node: str) -> str:
    """Which message of the node is lost or still on its way, in words."""
    for to, message in dict.fromkeys((one.receiver, one.message) for one in view.sent(node)):
        if isinstance(message, Ack):
            continue
        for stop in (to, protocol.subscriber_of(message)) if to == "broker" else (to,):
            if stop is None:
                return f"“{message_name(message)}” has no subscriber"
            if all(one.message != message for one in view.received(stop)):
                return f"“{message_name(message)}” has not reached {stop.title()}"
    return ""


def _step_cell(service: Service) -> Cell:
    effect = _effects(service)
    if effect.filled or not service.done:
        return effect_cell(effect, service.title)
    if len(service.done) == 1:  # it has reacted to one event, without an effect
        return Cell("failed", service.title)
    undone = "released" if isinstance(service, Inventory) else effect.name
    return Cell(undone, service.title, note=effect.detail)


def _unsent(view: Scene, node: str) -> str:
    """A note for a service that has sent nothing but Acks since its latest new message."""
    received, sent = view.received(node), view.sent(node)
    first_at = {one.message: one.at for one in reversed(received)}
    steps = [at for message, at in first_at.items() if not isinstance(message, Ack | Mail)]
    sends = [one.at for one in sent if not isinstance(one.message, Ack)]
    return "has not sent its result" if max(steps, default=0) > max(sends, default=0) else ""
