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

STEPS = "Richardson 2018, choreography-based saga: the event of one service starts the next step"
UNDO = "Garcia-Molina & Salem 1987: if a step fails, the earlier steps are compensated in reverse"
ORDERED = "Richardson 2018, choreography-based saga: a request to one service starts the saga"
REACTS = "Richardson 2018, choreography-based saga: a service publishes the result of its step"
OUTBOX = "Richardson 2018, transactional outbox: a stored message is sent until it is acknowledged"
REPEATED = "Richardson 2018, at-least-once delivery: an unacknowledged message is sent again"
SUBSCRIBED = "Richardson 2018, publish-subscribe channel: an event goes to the subscribed services"
OK, FAILED, SHIPPED, CANCELLED = "ok", "failed", "shipped", "cancelled"
REFUSES = "{} refuses all orders and must publish the failure"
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
    def confirmed(self, sender: str, ack: Ack) -> None:
        """{self} learns that {sender} has received “{of}”."""
        left = [one for one in self.outbox if (one[0], subject(one[1])) != (sender, ack.of)]
        self.outbox = left
        if not left:
            self.cancel_timer("again", why=f"all messages of {self.title} are acknowledged")

    @recovered
    @timeout("again", title="resend timer", countdown=True)
    def send_again(self) -> None:
        """{self} sends every unacknowledged message again."""
        if not self.outbox:  # only after a restart: the timer runs as long as there is a message
            self.narrate(f"{self.title} restarts, and its outbox is empty.")
        for to, message in self.outbox:
            why = f"{self.name_of(to)} has not acknowledged “{subject(message)}” yet"
            self._emit(to, message, why, OUTBOX)

    def _emit(self, to: str, message: Message, why: str, rule: str) -> None:
        """Sends the message; with redelivery, the timer will repeat it."""
        self.send(to, message, why, rule)
        self._keep(to, message)
        if self.protocol.redelivery:
            waits = f"{self.title} waits {self.protocol.retry} ticks for an acknowledgement"
            self.set_timer("again", self.protocol.retry, why=waits)

    def _keep(self, to: str, message: Message) -> None:
        if self.protocol.redelivery and (to, message) not in self.outbox:
            self.outbox.append((to, message))

    def _acknowledge(self, sender: str, message: Message) -> None:
        if self.protocol.redelivery:
            again = f"{self.name_of(sender)} need not send this message again"
            why = f"{self.title} has received “{subject(message)}”, so {again}"
            self.send(sender, Ack(subject(message)), why, REPEATED)


class Customer(Sender):
    """The customer places an order and waits for an email about the result."""

    chips = ("news",)
    news: str | None = durable(None)

    @started
    def place(self) -> None:
        """{self} places an order."""
        self._emit("order", PlaceOrder(), "the customer has clicked the “Order” button", ORDERED)

    @upon(Mail)
    def read(self, sender: str, mail: Mail) -> None:
        """{self} learns from an email that the order has been {news}."""
        self._acknowledge(sender, mail)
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
    def route(self, sender: str, event: Message) -> None:
        """{self} receives an event from {sender}."""
        self._acknowledge(sender, event)
        about = subject(event)
        listener = self.protocol.subscriber_of(event)
        if listener is None:
            self.because(f"no service has subscribed to “{about}”", SUBSCRIBED)
            self.narrate(f"{self.title} discards “{about}”, to which no service has subscribed.")
            return
        name = self.name_of(listener)
        if (listener, event) in self.outbox:
            self.because(f"{self.title} is already sending “{about}” to {name}", REPEATED)
            self.narrate(f"{self.title} receives “{about}” again and ignores the copy.")
        else:
            self._emit(listener, event, f"{name} has subscribed to “{about}”", SUBSCRIBED)
            self.narrate(f"{self.title} forwards “{about}” to {name}.")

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

    @timeout("tell", title="send timer")
    def tell(self) -> None:
        """{self} reports that its step is finished."""
        told, self.to_tell = self.to_tell, []
        for to, message in told:
            duty = "tell the customer" if to == "customer" else "publish the result"
            why = f"{self.title} has finished its step and must {duty}"
            self._emit(to, message, why, REACTS)

    def effects(self) -> Status:
        """What its step has done so far: “charged”, “shipped twice”."""
        raise NotImplementedError

    def shown_as(self) -> Status:
        return self.effects()._replace(colour=self.title if self.done else "")

    def _heard_before(self, sender: str, event: Message) -> bool:
        """Acknowledges the message; says whether deduplication makes the service ignore it."""
        self._acknowledge(sender, event)
        about = subject(event)
        if about in self.done and self.protocol.dedup:
            self.because(f"{self.title} has already processed “{about}”", ONCE)
            self.narrate(f"{self.title} receives “{about}” again and ignores the copy.")
            return True
        self.done.add(about)
        return False

    def _tell(self, message: Message, why: str, rule: str = STEPS, to: str = "broker") -> None:
        """Sends the message one tick later; the outbox stores it in the same transaction."""
        self.because(why, rule)
        self.to_tell.append((to, message))
        self._keep(to, message)
        self.set_timer("tell", WORK, why=f"{self.title} must still send “{subject(message)}”")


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
    def create(self, sender: str, wanted: PlaceOrder) -> None:
        """{self} accepts the customer's order."""
        if not self._heard_before(sender, wanted):
            self.status = "placed"
            self._tell(OrderCreated(), "the customer has placed an order", ORDERED)

    @upon(PaymentRefunded, PaymentProcessed)
    def cancel(self, sender: str, event: Message) -> None:
        """{self} cancels the order."""
        if not self._heard_before(sender, event):
            self.status = CANCELLED
            why = f"“{subject(event)}” shows that no step is left to compensate"
            self._tell(Mail(CANCELLED), why, UNDO, "customer")

    def effects(self) -> Status:
        return Status(self.status or "no order", filled=self.status == "placed")


class Payment(Step):
    """The Payment Service charges the customer, and refunds the customer if the order fails."""

    chips = ("charged", "refunded")
    charged: int = durable(0)
    refunded: int = durable(0)

    @upon(OrderCreated)
    def charge(self, sender: str, event: OrderCreated) -> None:
        """{self} charges the customer."""
        if self._heard_before(sender, event):
            return
        if self.refuses:
            self.narrate(f"{self.title} declines the customer's payment.")
            self._tell(PaymentProcessed(FAILED), REFUSES.format(self.title), REACTS)
        else:
            self.charged += 1
            why = f"a new order must be paid; this is charge number {self.charged}"
            self._tell(PaymentProcessed(OK), why)

    @upon(InventoryReserved, InventoryReleased)
    def refund(self, sender: str, event: Message) -> None:
        """{self} refunds the customer."""
        if not self._heard_before(sender, event):
            self.refunded += 1
            why = f"“{subject(event)}” shows that the order cannot be shipped"
            self._tell(PaymentRefunded(), why, UNDO)

    def effects(self) -> Status:
        return payment_status(self.charged, self.refunded)


class Inventory(Step):
    """The Inventory Service reserves the goods, and releases them if they cannot be shipped."""

    chips = ("reserved",)
    stock: int = durable(3)
    reserved: int = durable(0)

    @upon(PaymentProcessed)
    def reserve(self, sender: str, event: PaymentProcessed) -> None:
        """{self} reserves the goods for the order."""
        if self._heard_before(sender, event):
            return
        if self.refuses or not self.stock:
            self.narrate(f"{self.title} has no goods for the order.")
            why = REFUSES.format(self.title) if self.refuses else "the stock is empty"
            self._tell(InventoryReserved(FAILED), why, REACTS)
        else:
            self.stock, self.reserved = self.stock - 1, self.reserved + 1
            why = f"the customer has paid; the stock falls to {quantity_or_no(self.stock, 'item')}"
            self._tell(InventoryReserved(OK), why)

    @upon(OrderShipped)
    def release(self, sender: str, event: OrderShipped) -> None:
        """{self} puts the reserved goods back into stock."""
        if not self._heard_before(sender, event):
            self.stock, self.reserved = self.stock + 1, self.reserved - 1
            self._tell(InventoryReleased(), "the reserved goods cannot be shipped", UNDO)

    def effects(self) -> Status:
        return effect_status("reserved", self.reserved)


class Shipping(Step):
    """The Shipping Service ships the parcel."""

    chips = ("shipped",)
    shipped: int = durable(0)

    @upon(InventoryReserved)
    def ship(self, sender: str, event: InventoryReserved) -> None:
        """{self} ships the parcel."""
        if self._heard_before(sender, event):
            return
        if self.refuses:
            self.narrate(f"{self.title} cannot ship the parcel.")
            self._tell(OrderShipped(FAILED), REFUSES.format(self.title), REACTS)
        else:
            self.shipped += 1
            why = f"the goods are reserved; this is parcel number {self.shipped}"
            self._tell(OrderShipped(OK), why)

    def effects(self) -> Status:
        return effect_status("shipped", self.shipped)


class Notification(Service):
    """The Notification Service writes to the customer when the parcel is on its way."""

    chips = ("mails",)
    mails: int = durable(0)

    @upon(OrderShipped)
    def write(self, sender: str, event: OrderShipped) -> None:
        """{self} writes an email to the customer."""
        if not self._heard_before(sender, event):
            self.mails += 1
            why = f"the parcel is on its way; this is email number {self.mails}"
            self._tell(Mail(SHIPPED), why, STEPS, "customer")

    def effects(self) -> Status:
        return Status(quantity_or_no(self.mails, "email"), filled=self.mails > 0)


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
        "The customer is charged at most once, and at most one parcel is shipped",
        title="At-most-once execution",
    )
    def at_most_once(self, view: View) -> str | None:
        """Needs deduplication as soon as a message can arrive twice."""
        charged, shipped = view.get("payment", Payment).charged, _books(view)[1]
        if max(charged, shipped) <= 1:
            return None
        cells = {"payment" if charged > 1 else "shipping": "repeated its step"}
        said = repeated_effect(charged, shipped, "parcel")
        return Violation(said, "payment.charged", "shipping.shipped", cells=cells)

    @liveness(
        "The order is eventually shipped, or cancelled and refunded, and the customer learns the "
        "result",
        title="Termination",
    )
    def ends_well(self, view: View) -> str | None:
        """Compares the databases of the services with what the customer was told."""
        news = view.get("customer", Customer).news
        paid, shipped, reserved = _books(view)
        if news and (paid, shipped, reserved) == ((1, 1, 1) if news == SHIPPED else (0, 0, 0)):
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
                ("ends_well", "shipping.shipped=1")),
        ),
        Preset(
            "happy", "No faults: the order is shipped", "",
            "Each service finishes its step and publishes an event for the next service. At tick "
            "15, after 10 messages, the customer learns that the order has been shipped.",
            "Drop the event InventoryReserved: the order stops, and no service reports an error.",
            action=Action("Drop the event InventoryReserved",
                "do=drop:inventory~broker.InventoryReserved",
                ("stuck_unseen", "shipping.shipped=0")),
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
                ("at_most_once", "payment.charged=1")),
        ),
        Preset(
            "out-of-stock", "Out of stock without compensation: no refund",
            "do=request:inventory:refuse@0",
            "The Inventory Service has no goods and publishes a failure. No service has subscribed "
            "to this event, so the customer gets neither a parcel nor a refund.",
            "Turn on “Compensation”: the Payment Service refunds the customer.",
            action=Action("Turn on “Compensation”", "&compensation=1",
                ("ends_well", "payment.refunded=1")),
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
                ("stuck_unseen", "payment.refunded=0")),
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
                ("at_most_once", "payment.charged=1")),
        ),
        Preset(
            "dies-silent", "A crash before publishing: paid, never shipped",
            "do=crash:payment@5&do=recover:payment@25",
            "The Payment Service charges the customer, but crashes before it publishes the event. "
            "After its restart at tick 25, it does not know that the event is missing.",
            "Turn on “Redelivery”: the restarted service finds the event in its outbox and "
            "publishes it.",
            action=Action("Turn on “Redelivery”", "&redelivery=1",
                ("ends_well", "shipping.shipped=1")),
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
