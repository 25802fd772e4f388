"""Services process an order by reacting to each other's events; no service directs the others.

## The idea

An online shop uses several services to process an order. The Payment Service charges the customer,
the Inventory Service reserves the goods, the Shipping Service ships the parcel, and the
Notification Service emails the customer. In a choreography, no service directs the other services.

Each service publishes an event when its own step is finished, and this event starts the step of the
next service. For example, the event OrderCreated makes the Payment Service charge the customer. The
Payment Service then publishes the event PaymentProcessed, and this event makes the Inventory
Service reserve the goods.

The services do not send events to each other directly. A message broker receives every event and
forwards the event to the service that has subscribed to it. Because of the broker, a service does
not need to know which service comes next.

## What happens when a step fails

An order is a saga: a sequence of transactions in several services. Each service commits its own
transaction immediately, so a later failure cannot roll the transaction back. If a step fails, the
services compensate the earlier steps instead: each service undoes the effect of its own step.

If the Shipping Service cannot ship the parcel, for example, the Inventory Service puts the goods
back into stock, and the Payment Service then refunds the customer. The compensations run in the
reverse order of the steps, and an event starts each compensation.

## What can go wrong

No service knows the state of the whole order. If the network loses the event PaymentProcessed, the
Inventory Service never learns that the customer has paid. The customer pays but receives no parcel,
and no service reports an error.

A crash can have the same effect as a lost event. A service may crash after its transaction, but
before the service publishes its event.

## Three precautions

With redelivery, a sender resends each message until the receiver acknowledges the message. A
service stores an unacknowledged event in its outbox, a table in the service's own database. A
service writes its data and the event in one transaction, so a crash cannot lose the event and
keep the data.

If an acknowledgement is lost, the sender resends an event that the receiver has already processed.
A duplicate OrderCreated event, for example, can make the Payment Service charge the customer twice.
With deduplication, a service remembers the events that it has processed, and ignores repeated
events.

With compensation, services also subscribe to the events that report a failure. Without
compensation, the broker discards every event that reports a failure, and the customer gets no
refund.

## One order after another

The customer can place the next order after receiving the email about the previous order. Each event
carries the number of its order, and each service keeps a record of each order. All orders share the
broker and the stock, and the Inventory Service refills an empty stock.

## What it costs

After the event OrderCreated, a successful order needs three more events: one each for the payment,
the reservation and the shipping. If the third step fails, the services publish five events after
OrderCreated: two successes, one failure and two compensations.

Redelivery doubles the number of messages, because the receiver acknowledges every message. An order
without faults takes 10 messages without redelivery and 20 messages with redelivery.

## How this model differs from its source

This model follows the choreography-based saga and the transactional outbox as Richardson (2018)
describes them. The services are Parley's own example. In this model, each event has at most one
subscriber, the Order Service never learns that an order was shipped, and a compensation never
fails. In this model, charging a card, shipping a parcel or sending an email is part of a service's
database transaction. In a real shop a charge happens outside the database, so deduplication alone
cannot prevent a second charge after a crash. The payment provider needs an idempotency key too.

## What to look for

- Drop any event: the order stops, and no service reports an error. Free play starts without
  redelivery.
- Turn on “Redelivery” alone and drop the Ack from the Payment Service to the Broker: the customer
  pays twice.
- Turn on “Compensation” and let the Shipping Service refuse all orders: the customer gets a
  refund.
- Compare this protocol with durable execution, where a server records every step and notices that a
  message is missing.

## Sources

- C. Richardson: Microservices Patterns. Manning, 2018. Choreography, transactional outbox.
  https://www.manning.com/books/microservices-patterns
- H. Garcia-Molina, K. Salem: Sagas. SIGMOD, 1987. https://doi.org/10.1145/38713.38742
- P. Helland: Idempotence Is Not a Medical Condition. ACM Queue 10(4), 2012.
  https://doi.org/10.1145/2181796.2187821
"""

from __future__ import annotations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Message,
    Node,
    Protocol,
    Seat,
    View,
    Violation,
    faults,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)

from .._shared.common.shared_accidents import accidents_of
from .._shared.texts.side_effect_texts import repeated_effect
from .._shared.texts.verb_agreement import quantity_or_no
from .._shared.workflow.order_subjects import in_this_order
from .._shared.workflow.repeated_orders import for_each_order
from . import display, lies, situation
from .presets import PRESETS
from .rules import (
    CANCELLED,
    EVENTS,
    SHIPPED,
    Ack,
    Broker,
    Customer,
    Inventory,
    Mail,
    Notification,
    Order,
    Payment,
    PlaceOrder,
    Service,
    Shipping,
)
from .subscriptions import COMPENSATORS, LISTENERS, subject


def _has_charged(_: Choreography, view: View) -> bool:
    return view.get("payment", Payment).charged > 0


class Choreography(Protocol, parts=(display, lies, situation)):
    """Orders that pass through several services, with three precautions to turn on."""

    title = "Choreography"
    family = "Services"
    shelf = 90
    links = "may lose, delay and duplicate messages; a crashed service keeps its database"
    faults = frozenset(Fault) - faults(Fault.TRAITOR, Fault.OVERTAKE)
    roles = (Customer, Order, Broker, Payment, Inventory, Shipping, Notification)
    messages = (PlaceOrder, *EVENTS, Mail, Ack)

    redelivery: bool = switch(
        False, label="Redelivery",
        help="A sender resends each message until the receiver acknowledges the message.",
    )  # fmt: skip
    dedup: bool = switch(
        False, label="Deduplication",
        help="A service ignores a message that it has already processed.",
    )  # fmt: skip
    compensation: bool = switch(
        False, label="Compensation",
        help="If a step of the order fails, the services undo the earlier steps.",
    )  # fmt: skip
    retry: int = param(
        6, lo=3, hi=60, label="Resend interval",
        help="A sender waits this many ticks for an acknowledgement before it resends a message.",
    )  # fmt: skip

    def seats(self) -> list[Seat]:
        return [Seat(role.__name__.lower(), role, _title(role)) for role in self.roles]

    def subscriber_of(self, event: Message) -> str | None:
        """The id of the service that has subscribed to the event."""
        return (COMPENSATORS if self.compensation else LISTENERS).get(subject(event))

    def tolerates(self) -> Budget:
        """With redelivery and deduplication every fault that ends; otherwise delays."""
        slow = faults(Fault.DELAY, Fault.PAUSE, Fault.TIMER)
        if self.redelivery and self.dedup:
            lossy = faults(Fault.DROP, Fault.DUPLICATE, Fault.RECOVER, Fault.PARTITION)
            return Budget(len(self.roles), faults(Fault.CRASH), slow | lossy)
        if self.redelivery:  # a late Ack makes the sender repeat a message
            return Budget(delay=(self.retry - 1) // 2)
        return Budget(free=slow | (faults(Fault.DUPLICATE) if self.dedup else faults()))

    @usual_request("next_order", "Place an order", "")
    def next_customer(self, view: View) -> Customer | str:
        customer = view.get("customer", Customer)
        return customer if customer.news else f"Order {customer.instance} has not ended yet."

    @safety(
        "The customer is charged and refunded at most once, and at most one parcel is shipped",
        title="At-most-once execution",
        trusts=(Payment, Shipping),
        premise=_has_charged,
    )
    @for_each_order
    def at_most_once(self, view: View) -> str | None:
        """Needs deduplication as soon as a message can arrive twice."""
        payment = view.get("payment", Payment)
        charged, shipped = payment.charged, _books(view)[1]
        if max(charged, shipped) <= 1:
            if payment.refunded <= 1:
                return None
            said = f"The customer has received {payment.refunded} refunds for one payment."
            return Violation(said, "payment.refunded", cells={"payment": "repeated its refund"})
        cells = {"payment" if charged > 1 else "shipping": "repeated its step"}
        said = repeated_effect(charged, shipped, "parcel")
        return Violation(said, "payment.charged", "shipping.shipped", cells=cells)

    @liveness(
        "The order is eventually shipped, or cancelled and refunded, and the customer learns the "
        "result",
        title="Termination",
    )
    @for_each_order
    def ends_well(self, view: View) -> str | None:
        """The customer's email must be true. Repeated steps are left to `at_most_once`."""
        news = view.get("customer", Customer).news
        paid, shipped, reserved = _books(view)
        if (news == SHIPPED and shipped) or (news == CANCELLED and not shipped and paid <= 0):
            return None
        counts = (
            quantity_or_no(abs(paid), "payment" if paid >= 0 else "extra refund"),
            quantity_or_no(reserved, "reservation"),
            quantity_or_no(shipped, "parcel"),
        )
        said = "The order has led to {}, {} and {}.".format(*counts)
        told = f"was told “{news}”" if news else "has received no email"
        effects = in_this_order(view, "payment.charged", "shipping.shipped")
        return Violation(f"{said} The customer {told}.", *effects, "customer.news")

    @witness(
        "A situation to look for: the customer has paid for a parcel "
        "that no service is going to ship",
        title="Unnoticed failure",
    )
    @for_each_order
    def stuck_unseen(self, view: View) -> str | None:
        """No service will notice: no timer runs, and no message is on its way."""
        paid, shipped, _ = _books(view)
        if not view.quiet or paid <= shipped:
            return None
        counts = f"{quantity_or_no(paid, 'payment')} but {quantity_or_no(shipped, 'parcel')}"
        return f"The order has led to {counts}, and no service has anything left to do."

    accidents = accidents_of("choreography")

    free_play = FreePlay("dedup=1&compensation=1", instance="Order", introduction="happy")

    presets = PRESETS


def _title(role: type[Node[Choreography]]) -> str:
    return f"{role.__name__} Service" if issubclass(role, Service) else role.__name__


def _books(view: View) -> tuple[int, int, int]:
    """The numbers of payments without refunds, of parcels, and of reserved items."""
    payment, reserved = view.get("payment", Payment), view.get("inventory", Inventory).reserved
    return payment.charged - payment.refunded, view.get("shipping", Shipping).shipped, reserved
