"""Choreography: its messages, and the fields and handlers of its roles.

`subscriptions.py` says to which service the broker forwards each event. The handlers are written
for one order: each message carries the number of its order, and `per_order` names the fields that a
node keeps for each order.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    Explanation,
    Message,
    durable,
    recovered,
    request,
    started,
    timeout,
    upon,
)

from .._shared.workflow.repeated_orders import OrderKeeper
from . import narration
from .subscriptions import subject

if TYPE_CHECKING:
    from . import Choreography

OK, FAILED, SHIPPED, CANCELLED = "ok", "failed", "shipped", "cancelled"
WORK = 1  # ticks between a service's transaction and the message that reports it
STOCK = 3  # items in a full stock


class PlaceOrder(Message, says="I want to place an order"):
    """The customer asks the Order Service to accept a new order."""


class Event(Message):
    """An event has the colour of the service that publishes it, also after the broker."""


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


class Ack(Message, reply=True, says="I have received your message"):
    """The receiver of a message tells the sender that the message has arrived."""

    of: str


EVENTS = (OrderCreated, PaymentProcessed, InventoryReserved, OrderShipped, InventoryReleased,
          PaymentRefunded)  # fmt: skip


class Sender(OrderKeeper["Choreography"], added=("untimed",)):
    """A node that repeats its messages until they are acknowledged, if redelivery is on."""

    outbox: list[tuple[str, Message]] = durable([])
    # Sent while the timer ran for an earlier message. They wait for the timer's next start.
    untimed: list[tuple[str, Message]] = []

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} learns that {sender} has received its message."""
        acknowledged = (sender, ack.of, ack.instance)
        self.outbox = [
            (to, sent)
            for to, sent in self.outbox
            if (to, subject(sent), sent.instance) != acknowledged
        ]
        self.untimed = [entry for entry in self.untimed if entry in self.outbox]
        if not self.outbox:
            self.cancel_timer("again", why=f"all messages from {self.title} are acknowledged")
        elif self.outbox[0] in self.untimed:
            self.set_resend_timer()

    @recovered
    @timeout("again", title="resend timer", countdown=True)
    def resend_outbox(self) -> None:
        """{self} resends each message whose Ack is overdue."""
        if not self.outbox:  # only after a restart: the timer runs as long as there is a message
            self.narrate(f"{self.title} restarts, and its outbox is empty.")
            return
        for to, message in self.outbox:
            if (to, message) not in self.untimed:
                self.send_in(message.instance, to, message, narration.why_resend(self, to, message))
        self.set_resend_timer()

    def transmit(self, to: str, message: Message, why: Explanation) -> None:
        """Sends the message; with redelivery, the timer will repeat it."""
        self.send_in(message.instance, to, message, why)
        self.store_in_outbox(to, message)
        if not self.protocol.redelivery:
            return
        if self.outbox[0] == (to, message):
            self.set_resend_timer()
        else:  # a restart of the timer would postpone the resend of the oldest message
            self.untimed.append((to, message))

    def set_resend_timer(self) -> None:
        self.untimed = []
        self.set_timer("again", self.protocol.retry, why=narration.why_wait_for_ack(self))

    def store_in_outbox(self, to: str, message: Message) -> None:
        if self.protocol.redelivery and (to, message) not in self.outbox:
            self.outbox.append((to, message))

    def acknowledge(self, sender: str, message: Message) -> None:
        if self.protocol.redelivery:
            self.send(
                sender, Ack(subject(message)), narration.why_acknowledge(self, sender, message)
            )


class Customer(Sender):
    """The customer places an order and waits for an email about the result."""

    chips = per_order = ("news",)
    news: str | None = durable(None)

    @started
    def on_start(self) -> None:
        """{self} places an order."""
        self.transmit("order", PlaceOrder(), narration.why_place_order())

    @recovered
    def on_restart(self) -> None:
        """{self} sends every unacknowledged message again."""
        # A customer that was down at tick 0 has not placed order 1, and its disk does not show
        # that. Placing it again relies on deduplication: Order Service accepts each order once.
        if self.protocol.dedup and self.instance == 1 and not (self.news or self.outbox):
            why = narration.why_place_order_after_restart(self)
            self.narrate(why.narration)
            self.transmit("order", PlaceOrder(), why)
        else:
            self.resend_outbox()

    @request("Place the next order")
    def next_order(self) -> None:
        """{self} places order {instance}."""
        if not self.news:
            self.narrate(f"{self.title} still waits for an email about order {self.instance}.")
            return
        # Late events of the previous order change only its own records, which match its email.
        self.begin_instance(self.instance + 1)
        self.transmit("order", PlaceOrder().of_instance(self.instance), narration.why_place_order())

    @upon(Mail)
    def on_mail(self, sender: str, mail: Mail) -> None:
        """{self} learns from an email that the order has been {news}."""
        self.acknowledge(sender, mail)
        self.news = mail.news


class Broker(Sender):
    """The broker forwards each event to the service that has subscribed to the event."""

    @upon(*EVENTS)
    def on_event(self, sender: str, event: Message) -> None:
        """{self} forwards an event to the service that has subscribed to it."""
        self.acknowledge(sender, event)
        subscriber = self.protocol.subscriber_of(event)
        if subscriber is None:
            self.because(narration.why_discard(self, event))
        elif (subscriber, event) in self.outbox:
            self.because(narration.why_not_forward_copy(self, subscriber, event))
        else:
            why = narration.why_forward(self, subscriber, event)
            self.narrate(why.narration)
            self.transmit(subscriber, event, why)


class Service(Sender):
    """A service that does its part of the order when it receives the right event."""

    done: set[str] = durable(set())
    to_tell: list[tuple[str, Message]] = []

    def accept(self, sender: str, event: Message) -> bool:
        """Acknowledges and records the event; False for a copy that deduplication filters out."""
        self.acknowledge(sender, event)
        if self.protocol.dedup and subject(event) in self.done:
            self.because(narration.why_ignore_duplicate(self, event))
            return False
        self.done.add(subject(event))
        return True

    def finish_step(self, result: Message, why: Explanation, to: str = "broker") -> None:
        """Sends the result one tick later; the outbox stores it in the same transaction."""
        self.because(why)
        result = result.of_instance(self.instance)
        self.to_tell.append((to, result))
        self.store_in_outbox(to, result)
        self.set_timer("tell", WORK, why=f"{self.title} must still send “{subject(result)}”")

    @timeout("tell", title="send timer")
    def on_send_timer(self) -> None:
        """{self} reports that its step is finished."""
        results, self.to_tell = self.to_tell, []
        for to, result in results:
            self.transmit(to, result, narration.why_report(self, to))


class Step(Service):
    """A service whose step may fail."""

    refuses: bool = durable(False)

    @request("Refuse all orders")
    def refuse(self) -> None:
        """{self} will refuse every order from now on."""
        if self.refuses:
            self.narrate(f"{self.title} already refuses all orders.")
        self.refuses = True

    @request("Accept orders again")
    def accept_orders(self) -> None:
        """{self} accepts orders again."""
        if not self.refuses:
            self.narrate(f"{self.title} already accepts orders.")
        self.refuses = False


class Order(Service):
    """The Order Service accepts a new order and publishes the first event."""

    chips = ("status",)
    per_order = ("done", "status")
    status: str | None = durable(None)

    @upon(PlaceOrder)
    def on_place_order(self, sender: str, order: PlaceOrder) -> None:
        """{self} accepts the customer's order."""
        if self.accept(sender, order):
            self.status = "placed"
            self.finish_step(OrderCreated(), narration.why_create_order())

    @upon(PaymentRefunded, PaymentProcessed)
    def on_payment_failed_or_refunded(self, sender: str, event: Message) -> None:
        """{self} cancels the order."""
        if self.accept(sender, event):
            self.status = CANCELLED
            self.finish_step(Mail(CANCELLED), narration.why_cancel(event), to="customer")


class Payment(Step):
    """The Payment Service charges the customer, and refunds the customer if the order fails."""

    chips = ("charged", "refunded")
    per_order = ("done", "charged", "refunded")
    charged: int = durable(0)
    refunded: int = durable(0)

    @upon(OrderCreated)
    def on_order_created(self, sender: str, event: OrderCreated) -> None:
        """{self} charges the customer."""
        if not self.accept(sender, event):
            return
        if self.refuses:
            self.finish_step(PaymentProcessed(FAILED), narration.why_decline(self))
        else:
            self.charged += 1
            self.finish_step(PaymentProcessed(OK), narration.why_charge(self))

    @upon(InventoryReserved, InventoryReleased)
    def on_reservation_failed_or_released(self, sender: str, event: Message) -> None:
        """{self} refunds the customer."""
        if self.accept(sender, event):
            self.refunded += 1
            self.finish_step(PaymentRefunded(), narration.why_refund(event))


class Inventory(Step):
    """The Inventory Service reserves the goods, and releases them if they cannot be shipped."""

    chips = ("reserved",)
    per_order = ("done", "reserved")
    stock: int = durable(STOCK)
    reserved: int = durable(0)

    def begin_instance(self, number: int) -> None:
        """An empty stock is refilled for a new order."""
        super().begin_instance(number)
        if not self.stock:
            self.stock = STOCK
            self.narrate(f"{self.title} refills its empty stock for order {number}.")

    @upon(PaymentProcessed)
    def on_payment_processed(self, sender: str, event: PaymentProcessed) -> None:
        """{self} reserves the goods for the order."""
        if not self.accept(sender, event):
            return
        if self.refuses or not self.stock:
            self.finish_step(InventoryReserved(FAILED), narration.why_not_reserve(self))
        else:
            self.stock, self.reserved = self.stock - 1, self.reserved + 1
            self.finish_step(InventoryReserved(OK), narration.why_reserve(self))

    @upon(OrderShipped)
    def on_shipping_failed(self, sender: str, event: OrderShipped) -> None:
        """{self} puts the reserved goods back into stock."""
        if self.accept(sender, event):
            self.stock, self.reserved = self.stock + 1, self.reserved - 1
            self.finish_step(InventoryReleased(), narration.why_release())


class Shipping(Step):
    """The Shipping Service ships the parcel."""

    chips = ("shipped",)
    per_order = ("done", "shipped")
    shipped: int = durable(0)

    @upon(InventoryReserved)
    def on_inventory_reserved(self, sender: str, event: InventoryReserved) -> None:
        """{self} ships the parcel."""
        if not self.accept(sender, event):
            return
        if self.refuses:
            self.finish_step(OrderShipped(FAILED), narration.why_not_ship(self))
        else:
            self.shipped += 1
            self.finish_step(OrderShipped(OK), narration.why_ship(self))


class Notification(Service):
    """The Notification Service writes to the customer when the parcel is on its way."""

    chips = ("mails",)
    per_order = ("done", "mails")
    mails: int = durable(0)

    @upon(OrderShipped)
    def on_order_shipped(self, sender: str, event: OrderShipped) -> None:
        """{self} writes an email to the customer."""
        if self.accept(sender, event):
            self.mails += 1
            self.finish_step(Mail(SHIPPED), narration.why_mail(self), to="customer")
