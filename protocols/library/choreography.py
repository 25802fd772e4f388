"""Services process an order by reacting to each other's events; no service directs the others.

## The idea

An online shop uses several services to process an order. The Payment Service charges the customer,
the Inventory Service reserves the goods, the Shipping Service ships the parcel, and the
Notification Service writes to the customer. In a choreography, no service directs the other
services.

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

With redelivery, a sender repeats each message until the receiver acknowledges the message. A
service stores an unacknowledged event in its outbox, a table in the service's own database. A
service writes its data and the event in one transaction, so a crash cannot lose the event and
keep the data.

If an acknowledgement is lost, the sender repeats an event that the receiver has already processed.
A repeated OrderCreated, for example, can make the Payment Service charge the customer twice. With
deduplication, a service remembers the events that it has processed, and ignores repeated events.

With compensation, services also subscribe to the events that report a failure. Without
compensation, the broker discards every event that reports a failure, and the customer gets no
refund.

## What it costs

After the event OrderCreated, a successful order needs three more events: one each for the payment,
the reservation and the shipping. If the third step fails, the services publish five events after
OrderCreated: two successes, one failure and two compensations.

Redelivery doubles the number of messages, because the receiver acknowledges every message. An order
without faults takes 10 messages without redelivery and 20 messages with redelivery.

## What to look for

- Drop any event: the order stops, and no service reports an error.
- Turn on “Redelivery” alone and drop the Ack from the Payment Service to the Broker: the customer
  pays twice.
- Turn on “Compensation” and let the Shipping Service refuse all orders: the customer gets a
  refund.
- Compare this protocol with durable execution, where a server records every step and notices that a
  message is missing.

## Sources

- H. Garcia-Molina, K. Salem: Sagas. SIGMOD, 1987. https://doi.org/10.1145/38713.38742
- C. Richardson: Microservices Patterns. Manning, 2018. Choreography, transactional outbox.
  https://www.manning.com/books/microservices-patterns
- P. Helland: Idempotence Is Not a Medical Condition. ACM Queue 10(4), 2012.
  https://doi.org/10.1145/2181796.2187821
"""

from __future__ import annotations

from protocols.kernel import (
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Lasting,
    Ledger,
    Message,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    View,
    Violation,
    Waits,
    durable,
    faults,
    liveness,
    param,
    quantity,
    recovered,
    request,
    safety,
    started,
    state_view,
    switch,
    timeout,
    upon,
    witness,
)
from protocols.services.idempotence_reason import ONCE
from protocols.services.shared_accidents import accidents_of
from protocols.services.side_effect_texts import (
    effect_cell,
    effect_status,
    payment_in_words,
    payment_status,
    repeated_effect,
)
from protocols.services.verb_agreement import quantity_or_no

OK, FAILED, SHIPPED, CANCELLED = "ok", "failed", "shipped", "cancelled"
WORK = 1  # ticks between a service's transaction and the message that reports it

# Which service has subscribed to which event, without compensation and with it.
LISTENERS = {"OrderCreated": "payment", "PaymentProcessed ok": "inventory",
    "InventoryReserved ok": "shipping", "OrderShipped ok": "notification"}  # fmt: skip
COMPENSATORS = LISTENERS | {"PaymentProcessed failed": "order", "PaymentRefunded": "order",
    "InventoryReserved failed": "payment", "OrderShipped failed": "inventory",
    "InventoryReleased": "payment"}  # fmt: skip
PUBLISHERS = {"OrderCreated": "order", "PaymentProcessed": "payment", "PaymentRefunded": "payment",
    "InventoryReserved": "inventory", "InventoryReleased": "inventory",
    "OrderShipped": "shipping"}  # fmt: skip


class PlaceOrder(Message, says="I want to place an order"):
    """The customer asks the Order Service to accept a new order."""


class Event(Message):
    """An event has the colour of the service that publishes it, also after the broker."""

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(subject(self), sending.name_of(PUBLISHERS[self.kind]))


class OrderCreated(Event):
    """The Order Service publishes that there is a new order."""


class PaymentProcessed(Event, label="PaymentProcessed {result}"):
    """The Payment Service publishes whether the customer has paid."""

    result: str


class InventoryReserved(Event, label="InventoryReserved {result}"):
    """The Inventory Service publishes whether the goods are reserved."""

    result: str


class OrderShipped(Event, label="OrderShipped {result}"):
    """The Shipping Service publishes whether the parcel is on its way."""

    result: str


class InventoryReleased(Event):
    """The Inventory Service publishes that the reserved goods are back in stock."""


class PaymentRefunded(Event):
    """The Payment Service publishes that the customer has received a refund."""


class Mail(Message, label="Email: {news}", says="Your order has been {news}"):
    """A service tells the customer whether the order was shipped or cancelled."""

    news: str


class Ack(Message, label="Ack {of}", reply=True, says="I have received {of}"):
    """The receiver of a message tells the sender that the message has arrived."""

    of: str


EVENTS = (OrderCreated, PaymentProcessed, InventoryReserved, OrderShipped, InventoryReleased,
          PaymentRefunded)  # fmt: skip


def subject(message: Message) -> str:
    """The message as subscriptions and acknowledgements name it: “PaymentProcessed ok”."""
    return " ".join(message)


class Sender(Node["Choreography"]):
    """A node that repeats its messages until they are acknowledged, if redelivery is on."""

    outbox: list[tuple[str, Message]] = durable([])

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} learns that {sender} has received “{of}”."""
        acknowledged = (sender, ack.of)
        self.outbox = [
            (to, sent) for to, sent in self.outbox if (to, subject(sent)) != acknowledged
        ]
        if not self.outbox:
            self.cancel_timer("again", why=f"all messages of {self.title} are acknowledged")

    @recovered
    @timeout("again", title="resend timer", countdown=True)
    def resend_outbox(self) -> None:
        """{self} sends every unacknowledged message again."""
        if not self.outbox:  # only after a restart: the timer runs as long as there is a message
            self.narrate(f"{self.title} restarts, and its outbox is empty.")
        for to, message in self.outbox:
            self.transmit(to, message, why_resend(self, to, message))

    def transmit(self, to: str, message: Message, why: Explanation) -> None:
        """Sends the message; with redelivery, the timer will repeat it."""
        self.send(to, message, why)
        self.store_in_outbox(to, message)
        if self.protocol.redelivery:
            self.set_timer("again", self.protocol.retry, why=why_wait_for_ack(self))

    def store_in_outbox(self, to: str, message: Message) -> None:
        if self.protocol.redelivery and (to, message) not in self.outbox:
            self.outbox.append((to, message))

    def acknowledge(self, sender: str, message: Message) -> None:
        if self.protocol.redelivery:
            self.send(sender, Ack(subject(message)), why_acknowledge(self, sender, message))


class Customer(Sender):
    """The customer places an order and waits for an email about the result."""

    chips = ("news",)
    news: str | None = durable(None)

    @started
    def on_start(self) -> None:
        """{self} places an order."""
        self.transmit("order", PlaceOrder(), why_place_order())

    @upon(Mail)
    def on_mail(self, sender: str, mail: Mail) -> None:
        """{self} learns from an email that the order has been {news}."""
        self.acknowledge(sender, mail)
        self.news = mail.news

    def waits_for(self) -> Waits | None:
        return None if self.news else Waits("an email about the order", ("order", "notification"))

    def shown_as(self) -> Status:
        if self.news:
            return Status("informed", self.news)
        return Status("waiting", lasts=Lasting.WAITING, reason="waits for an email")


class Broker(Sender):
    """The broker forwards each event to the service that has subscribed to the event."""

    @upon(*EVENTS)
    def on_event(self, sender: str, event: Message) -> None:
        """{self} receives an event from {sender}."""
        self.acknowledge(sender, event)
        subscriber = self.protocol.subscriber_of(event)
        if subscriber is None:
            self.because(why_discard(self, event))
        elif (subscriber, event) in self.outbox:
            self.because(why_not_forward_copy(self, subscriber, event))
        else:
            why = why_forward(self, subscriber, event)
            self.narrate(why.narration)
            self.transmit(subscriber, event, why)

    def shown_as(self) -> Status:
        if not self.outbox:
            return Status("idle")
        return Status(
            "delivering", quantity(len(self.outbox), "event"), Lasting.WAITING, "waits for an Ack"
        )


class Service(Sender):
    """A service that does its part of the order when it receives the right event."""

    done: set[str] = durable(set())
    to_tell: list[tuple[str, Message]] = []

    def accept(self, sender: str, event: Message) -> bool:
        """Acknowledges and records the event; False for a copy that deduplication filters out."""
        self.acknowledge(sender, event)
        if self.protocol.dedup and subject(event) in self.done:
            self.because(why_ignore_duplicate(self, event))
            return False
        self.done.add(subject(event))
        return True

    def finish_step(self, result: Message, why: Explanation, to: str = "broker") -> None:
        """Sends the result one tick later; the outbox stores it in the same transaction."""
        self.because(why)
        self.to_tell.append((to, result))
        self.store_in_outbox(to, result)
        self.set_timer("tell", WORK, why=f"{self.title} must still send “{subject(result)}”")

    @timeout("tell", title="send timer")
    def on_send_timer(self) -> None:
        """{self} reports that its step is finished."""
        results, self.to_tell = self.to_tell, []
        for to, result in results:
            self.transmit(to, result, why_report(self, to))

    def effects(self) -> Status:
        """What its step has done so far: “charged”, “shipped twice”."""
        raise NotImplementedError

    def shown_as(self) -> Status:
        return self.effects()._replace(colour=self.title if self.done else "")


class Step(Service):
    """A service whose step may fail."""

    refuses: bool = durable(False)

    @request("Refuse all orders")
    def refuse(self) -> None:
        """{self} will refuse every order from now on."""
        self.refuses = True


class Order(Service):
    """The Order Service accepts a new order and publishes the first event."""

    chips = ("status",)
    status: str | None = durable(None)

    @upon(PlaceOrder)
    def on_place_order(self, sender: str, order: PlaceOrder) -> None:
        """{self} accepts the customer's order."""
        if self.accept(sender, order):
            self.status = "placed"
            self.finish_step(OrderCreated(), why_create_order())

    @upon(PaymentRefunded, PaymentProcessed)
    def on_payment_failed_or_refunded(self, sender: str, event: Message) -> None:
        """{self} cancels the order."""
        if self.accept(sender, event):
            self.status = CANCELLED
            self.finish_step(Mail(CANCELLED), why_cancel(event), to="customer")

    def effects(self) -> Status:
        return Status(self.status or "no order", filled=self.status == "placed")


class Payment(Step):
    """The Payment Service charges the customer, and refunds the customer if the order fails."""

    chips = ("charged", "refunded")
    charged: int = durable(0)
    refunded: int = durable(0)

    @upon(OrderCreated)
    def on_order_created(self, sender: str, event: OrderCreated) -> None:
        """{self} charges the customer."""
        if not self.accept(sender, event):
            return
        if self.refuses:
            self.finish_step(PaymentProcessed(FAILED), why_decline(self))
        else:
            self.charged += 1
            self.finish_step(PaymentProcessed(OK), why_charge(self))

    @upon(InventoryReserved, InventoryReleased)
    def on_reservation_failed_or_released(self, sender: str, event: Message) -> None:
        """{self} refunds the customer."""
        if self.accept(sender, event):
            self.refunded += 1
            self.finish_step(PaymentRefunded(), why_refund(event))

    def effects(self) -> Status:
        return payment_status(self.charged, self.refunded)


class Inventory(Step):
    """The Inventory Service reserves the goods, and releases them if they cannot be shipped."""

    chips = ("reserved",)
    stock: int = durable(3)
    reserved: int = durable(0)

    @upon(PaymentProcessed)
    def on_payment_processed(self, sender: str, event: PaymentProcessed) -> None:
        """{self} reserves the goods for the order."""
        if not self.accept(sender, event):
            return
        if self.refuses or not self.stock:
            self.finish_step(InventoryReserved(FAILED), why_not_reserve(self))
        else:
            self.stock, self.reserved = self.stock - 1, self.reserved + 1
            self.finish_step(InventoryReserved(OK), why_reserve(self))

    @upon(OrderShipped)
    def on_shipping_failed(self, sender: str, event: OrderShipped) -> None:
        """{self} puts the reserved goods back into stock."""
        if self.accept(sender, event):
            self.stock, self.reserved = self.stock + 1, self.reserved - 1
            self.finish_step(InventoryReleased(), why_release())

    def effects(self) -> Status:
        return effect_status("reserved", self.reserved)


class Shipping(Step):
    """The Shipping Service ships the parcel."""

    chips = ("shipped",)
    shipped: int = durable(0)

    @upon(InventoryReserved)
    def on_inventory_reserved(self, sender: str, event: InventoryReserved) -> None:
        """{self} ships the parcel."""
        if not self.accept(sender, event):
            return
        if self.refuses:
            self.finish_step(OrderShipped(FAILED), why_not_ship(self))
        else:
            self.shipped += 1
            self.finish_step(OrderShipped(OK), why_ship(self))

    def effects(self) -> Status:
        return effect_status("shipped", self.shipped)


class Notification(Service):
    """The Notification Service writes to the customer when the parcel is on its way."""

    chips = ("mails",)
    mails: int = durable(0)

    @upon(OrderShipped)
    def on_order_shipped(self, sender: str, event: OrderShipped) -> None:
        """{self} writes an email to the customer."""
        if self.accept(sender, event):
            self.mails += 1
            self.finish_step(Mail(SHIPPED), why_mail(self), to="customer")

    def effects(self) -> Status:
        return Status(quantity_or_no(self.mails, "email"), filled=self.mails > 0)


# Narration: the sentences for the steps above. None of them decides anything.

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
    return Explanation(f"a new order must be paid; this is charge number {me.charged}", STEPS)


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


class Choreography(Protocol):
    """One order that passes through several services, with three precautions to turn on."""

    title = "Choreography"
    family = "Services"
    shelf = 90
    links = "may lose, delay and duplicate messages; a crashed service keeps its database"
    faults = frozenset(Fault) - faults(Fault.TRAITOR, Fault.OVERTAKE)
    roles = (Customer, Order, Broker, Payment, Inventory, Shipping, Notification)
    messages = (PlaceOrder, *EVENTS, Mail, Ack)

    redelivery: bool = switch(
        False, label="Redelivery",
        help="A sender repeats each message until the receiver acknowledges the message.",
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
        help="A sender waits this many ticks for an acknowledgement before it repeats a message.",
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

    def result_of(self, view: View) -> str:
        """What the services have done, whether or not the customer knows it."""
        payment = view.get("payment", Payment)
        if view.get("shipping", Shipping).shipped:
            end = SHIPPED
        else:
            end = CANCELLED if view.get("order", Order).status == CANCELLED else "unfinished"
        return f"The order is {end}. {payment_in_words(payment.charged, payment.refunded)}"

    @state_view("How far has the order come?", final="in effect", missing="not reached")
    def steps(self, view: Scene) -> Ledger:
        """Each service's step. The cursor follows the node whose message has not arrived."""
        news = view.get("customer", Customer).news
        cells = {"customer": Cell(f"told “{news}”" if news else "waiting")}
        cells |= {one.id: _step_cell(one) for one in view.each(Service)}
        rows, cursor = {}, None
        for node, cell in cells.items():
            note = self._undelivered(view, node) or _unsent(view, node)
            rows[node] = (view.nodes[node].title, cell._replace(note=note or cell.note))
            cursor = (node, f"Latest step: {rows[node][0]}") if note else cursor
        kept = sorted({sent.kind for one in view.each(Sender) for _, sent in one.outbox})
        caption = f"Repeated until acknowledged: {', '.join(kept)}." if kept else ""
        return Ledger(rows, cursor, caption=caption)

    def _undelivered(self, view: Scene, node: str) -> str:
        """Which message of the node is lost or still on its way, in words."""
        for to, message in dict.fromkeys((one.receiver, one.message) for one in view.sent(node)):
            if isinstance(message, Ack):
                continue
            for stop in (to, self.subscriber_of(message)) if to == "broker" else (to,):
                if stop is None:
                    return f"“{subject(message)}” has no subscriber"
                if all(one.message != message for one in view.received(stop)):
                    return f"“{subject(message)}” has not reached {stop.title()}"
        return ""

    @safety(
        "The customer is charged and refunded at most once, and at most one parcel is shipped",
        title="At-most-once execution",
    )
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
        return Violation(
            f"{said} The customer {told}.", "payment.charged", "shipping.shipped", "customer.news"
        )

    @witness(
        "A situation to look for: the customer has paid for a parcel "
        "that no service is going to ship",
        title="Unnoticed failure",
    )
    def stuck_unseen(self, view: View) -> str | None:
        """No service will notice: no timer runs, and no message is on its way."""
        paid, shipped, _ = _books(view)
        if not view.quiet or paid <= shipped:
            return None
        counts = f"{quantity_or_no(paid, 'payment')} but {quantity_or_no(shipped, 'parcel')}"
        return f"The order has led to {counts}, and no service has anything left to do."

    accidents = accidents_of("choreography")

    free_play = FreePlay("redelivery=1&dedup=1&compensation=1", button=False)
    presets = (
        Preset(
            "lost-event", "A lost event: paid, but never shipped",
            "do=drop:payment~broker.PaymentProcessed",
            "The event PaymentProcessed is dropped. The customer has paid, but the other services "
            "never learn of the payment, and no service reports an error.",
            "Turn on “Redelivery”: the Payment Service sends the event again, and the parcel is "
            "shipped.",
            action=Action("Turn on “Redelivery”", "&redelivery=1",
                ("ends_well=holds", "shipping.shipped=1")),
        ),
        Preset(
            "happy", "No faults: the order is shipped", "",
            "Each service finishes its step and publishes an event for the next service. At tick "
            "15, after 10 messages, the customer learns that the order has been shipped.",
            "Drop the event InventoryReserved: the order stops, and no service reports an error.",
            action=Action("Drop the event InventoryReserved",
                "do=drop:inventory~broker.InventoryReserved",
                ("stuck_unseen=holds", "shipping.shipped=0")),
        ),
        Preset(
            "lost-event-redelivered", "Outbox: a lost event is sent again",
            "redelivery=1&dedup=1&do=drop:payment~broker.PaymentProcessed",
            "The event PaymentProcessed is dropped. The Payment Service has stored the event in "
            "its outbox, receives no acknowledgement, and sends the event again at tick 11.",
            "Drop the first Ack from the Inventory Service to the Broker too: the Inventory "
            "Service then ignores the repeated event.",
            action=Action("Drop the Inventory Service's Ack", "&do=drop:inventory~broker.Ack",
                ("inventory.reserved=1", "sent=23")),
        ),
        Preset(
            "ack-lost", "A lost Ack: the customer pays twice",
            "redelivery=1&do=drop:payment~broker.Ack",
            "The Ack from the Payment Service to the Broker is dropped, so the Broker repeats the "
            "event OrderCreated. The customer is charged twice and receives two parcels.",
            "Turn on “Deduplication”: the Payment Service ignores the repeated event.",
            action=Action("Turn on “Deduplication”", "&dedup=1",
                ("at_most_once=holds", "payment.charged=1")),
        ),
        Preset(
            "out-of-stock", "Out of stock without compensation: no refund",
            "do=request:inventory:refuse@0",
            "The Inventory Service has no goods and publishes a failure. No service has subscribed "
            "to this event, so the customer gets neither a parcel nor a refund.",
            "Turn on “Compensation”: the Payment Service refunds the customer.",
            action=Action("Turn on “Compensation”", "&compensation=1",
                ("ends_well=holds", "payment.refunded=1")),
            group="beyond",
        ),
        Preset(
            "out-of-stock-refunded", "Out of stock with compensation: refund",
            "compensation=1&do=request:inventory:refuse@0",
            "The Inventory Service has no goods and publishes a failure. The Payment Service then "
            "refunds the customer, and the Order Service cancels the order.",
            "Drop the event “InventoryReserved failed”: the Payment Service then learns of no "
            "failure, and the customer gets no refund.",
            action=Action("Drop “InventoryReserved failed”",
                "&do=drop:inventory~broker.InventoryReserved",
                ("stuck_unseen=holds", "payment.refunded=0")),
        ),
        Preset(
            "last-step-fails", "Saga: shipping fails, earlier steps are undone",
            "compensation=1&do=request:shipping:refuse@0",
            "The parcel cannot be shipped. The services undo the earlier steps in reverse order: "
            "the Inventory Service releases the goods, then the Payment Service refunds the "
            "customer.",
            "Drop the event PaymentRefunded: the Order Service then does not cancel the order, "
            "and the customer never learns that the order failed.",
            action=Action("Drop the event PaymentRefunded",
                "&do=drop:payment~broker.PaymentRefunded",
                ("order.status=placed", "customer.news=null")),
        ),
        Preset(
            "duplicate", "A duplicate event: the customer pays twice",
            "do=copy:broker~payment.OrderCreated",
            "The network duplicates the event OrderCreated. The customer is charged twice and "
            "receives two parcels.",
            "Turn on “Deduplication”: the Payment Service ignores the second copy of the event.",
            action=Action("Turn on “Deduplication”", "&dedup=1",
                ("at_most_once=holds", "payment.charged=1")),
        ),
        Preset(
            "dies-silent", "A crash before publishing: paid, never shipped",
            "do=crash:payment@5&do=recover:payment@25",
            "The Payment Service charges the customer, but crashes before it publishes the event. "
            "After its restart at tick 25, it does not know that the event is missing.",
            "Turn on “Redelivery”: the restarted service finds the event in its outbox and "
            "publishes it.",
            action=Action("Turn on “Redelivery”", "&redelivery=1",
                ("ends_well=holds", "shipping.shipped=1")),
        ),
    )  # fmt: skip


def _title(role: type[Node[Choreography]]) -> str:
    return f"{role.__name__} Service" if issubclass(role, Service) else role.__name__


def _step_cell(service: Service) -> Cell:
    effect = service.effects()
    if effect.filled or not service.done:
        return effect_cell(effect, service.title)
    if len(service.done) == 1:  # it has reacted to one event, without an effect
        return Cell("failed", service.title)
    undone = "released" if isinstance(service, Inventory) else effect.name
    return Cell(undone, service.title, note=effect.detail)


def _unsent(view: Scene, node: str) -> str:
    """A note for a service that has sent nothing but Acks since its latest new message."""
    first_at = {one.message: one.at for one in reversed(view.received(node))}
    steps = [at for message, at in first_at.items() if not isinstance(message, Ack | Mail)]
    sends = [one.at for one in view.sent(node) if not isinstance(one.message, Ack)]
    return "has not sent its result" if max(steps, default=0) > max(sends, default=0) else ""


def _books(view: View) -> tuple[int, int, int]:
    """The numbers of payments without refunds, of parcels, and of reserved items."""
    payment, reserved = view.get("payment", Payment), view.get("inventory", Inventory).reserved
    return payment.charged - payment.refunded, view.get("shipping", Shipping).shipped, reserved
