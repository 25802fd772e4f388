"""Order services: its messages, and the fields and handlers of its roles.

The rules of a saga (the next step, retries and compensation) are in `protocols/services/saga.py`.
`path` and `undoing` in `__init__.py` list the steps of an order and their compensations.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    Message,
    Node,
    durable,
    ghost,
    recovered,
    request,
    started,
    timeout,
    upon,
)
from protocols.services import saga
from protocols.services.saga import CONFIRMED, ENDS, FAILED, PENDING, Orchestrator

from . import narration
from .names import client_of, key_of, named
from .timers import ORDER_TIMERS, assign_timer, timer_of

if TYPE_CHECKING:
    from . import Orders

SERVICE = {"user": "user", "pay": "payment", "refund": "payment"}  # all other steps: product
CENTS = {"A": 1250, "B": 399}  # prices are whole numbers
GAVE_UP = "gave up"
DELIVERY = 9  # pieces of an item that a supplier delivers


class OrderMessage(Message):
    """A message has the colour of its order, which its first field names."""


class CreateOrder(OrderMessage, says="Please process the order"):
    """The client sends an order to the gateway, and the gateway forwards it to Order Service."""

    key: str


class Reply(OrderMessage, label="{status}", reply=True):
    """Order Service tells the client, through the gateway, how the order has ended."""

    key: str
    status: str


class GetUser(OrderMessage, label="Customer active?", says="Is the customer of the order active?"):
    """Order Service asks User Service whether the customer of an order is active."""

    order: str


class GetProduct(
    OrderMessage, label="Stock of item {sku}?", says="How many units of item {sku} are in stock?"
):
    """Order Service asks Product Service for the current stock of an item."""

    order: str
    sku: str


class Reserve(
    OrderMessage,
    label="Reserve {quantity} of item {sku}",
    says="Please reserve item {sku} (quantity {quantity}) for the order",
):
    """Order Service asks Product Service to reserve items for an order."""

    order: str
    sku: str
    quantity: int


class Confirm(
    OrderMessage, label="Sell the items", says="Please mark the reserved items of the order as sold"
):
    """Order Service tells Product Service that the reserved items of an order are sold."""

    order: str


class Release(
    OrderMessage,
    label="Release the items",
    says="The order is cancelled; please undo your step",
):
    """Order Service asks for a compensation: released items or a refund."""

    order: str


class Pay(OrderMessage, says="Please charge {cents} cents for the order"):
    """Order Service asks Payment Service to charge the customer."""

    order: str
    cents: int


class Notify(
    OrderMessage,
    label="Send an email",
    says="Please send the customer an email about the order",
):
    """Order Service asks Notification Service once to send the customer an email."""

    order: str


class Ok(saga.Ok, label="{says}"):
    """A service tells Order Service that a step is done."""

    order: str
    step: str
    says: str
    number: int  # of items or cents


class Refused(saga.Refused, label="refused: {says}", reply=True):
    """A service tells Order Service that it refuses a step."""

    order: str
    step: str
    says: str


class Client(Node["Orders"], added=("number",)):
    """A client that places one order at a time, and again if it fails or gets no result."""

    chips = ("told",)
    start: int = durable(1)
    asked: int = durable(0)
    told: str = durable("")
    number: int = durable(1)  # of its current order
    results: dict[str, str] = ghost({}, in_events=False)  # what it was told about each order

    @property
    def key(self) -> str:
        """The name of its current order: c1, then c1-2."""
        return self.id if self.number == 1 else f"{self.id}-{self.number}"

    @started
    @recovered
    def on_start(self) -> None:
        """{self} starts and has an order to place."""
        if self.told:
            self.because(narration.why_not_order_again(self))
        else:
            self.set_timer("ask", self.start, why=f"{self.title} has an order to place")

    @request("Place an order")
    def order(self) -> None:
        """{self} places a new order."""
        if not self.told:
            self.because(narration.why_not_order_now(self))
            return
        self.number += 1
        self.asked, self.told = 0, ""
        self.on_order_timer()

    @timeout("ask", title="order timer")
    def on_order_timer(self) -> None:
        """{self} places its order."""
        if self.asked == self.protocol.asks:
            self.because(narration.why_give_up(self))
            self.told = GAVE_UP
            return
        self.asked += 1
        self.send("gateway", CreateOrder(self.key), narration.why_place_order(self))
        self.set_timer("ask", self.protocol.patience, why=narration.why_wait_for_result(self))

    @upon(Reply)
    def on_reply(self, sender: str, reply: Reply) -> None:
        """{self} receives the result of its order: {status}."""
        if reply.key != self.key:
            self.because(narration.why_ignore_reply(self, reply))
        elif reply.status != FAILED and self.told in ("", GAVE_UP):  # failed: it may try again
            self.told = self.results[self.key] = reply.status
            self.cancel_timer("ask", why=f"the order of {self.title} is {reply.status}")


class Gateway(Node["Orders"]):
    """The gateway forwards orders to Order Service, and results to the clients."""

    @upon(CreateOrder, Reply)
    def on_order_or_reply(self, sender: str, message: CreateOrder | Reply) -> None:
        """{self} forwards an order to Order Service, or a result to its client."""
        to = client_of(message.key) if sender == "order" else "order"
        why = narration.why_forward(self, sender, to)
        self.narrate(why.narration)
        self.send(to, message, why)


class Order(Orchestrator, added=("further_timers",)):
    """Order Service directs every order, and stores each step before it calls a service."""

    cents: dict[str, int] = durable({})
    further_timers: dict[str, str] = durable({})  # of orders that overlap with an earlier one
    # order -> the numbers of its last two calls whose answers came after the timeout
    late_calls: dict[str, list[int]] = ghost({}, in_events=False)

    @upon(CreateOrder)
    def on_create_order(self, sender: str, ask: CreateOrder) -> None:
        """{self} starts a saga for the order, unless it recognises a repeated order."""
        self.because(narration.why_receive_order(self, ask.key))
        earlier = [order for order in self.status if key_of(order) == ask.key]
        is_repeat = self.protocol.key and bool(earlier)
        if not is_repeat:
            order = f"{ask.key}.{len(earlier) + 1}" if earlier else ask.key
            self.cents[order] = 0
            assign_timer(order, self.pending_orders(), self.further_timers)
            self.begin(order)
        elif self.status[ask.key] != PENDING:
            self.send(
                "gateway",
                Reply(ask.key, self.status[ask.key]),
                narration.why_repeat_reply(self, ask.key),
            )

    @upon(Ok, Refused)
    def hear(self, sender: str, answer: saga.Ok | saga.Refused) -> None:
        """{self} receives the answer “{says}” from {sender}."""
        order = answer.order
        if self.status.get(order) == PENDING and answer.step == self.step[order]:
            earlier = self.late_calls.pop(order, [])
            if order not in self.calling:
                self.late_calls[order] = sorted({*earlier, self.tries[order]})[-2:]
        super().hear(sender, answer)

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and continues its unfinished orders."""
        # Each step was stored before its call, and takes effect once for each idempotency key.
        self.continue_sagas()

    @timeout(*ORDER_TIMERS, title="answer timeout", countdown=True)
    def on_answer_timeout(self, timer: str) -> None:
        """{self} repeats an unanswered call, or compensates the order after the last attempt."""
        self.narrate(narration.why_continue_sagas(self, timer).narration)
        self.continue_sagas(timer)

    @timeout("user", "product", "payment", title="breaker timer ({timer} service)", countdown=True)
    def on_breaker_timer(self, service: str) -> None:
        """{self} may make a test call."""
        self.because(narration.why_half_open(self, service))
        self.cooldown_is_over(service)

    def service(self, step: str) -> str:
        return SERVICE.get(step, "product")

    def clock(self, order: str) -> str:
        return timer_of(order, self.further_timers)

    def saga_name(self, order: str) -> str:
        return named(order)

    def in_words(self, step: str) -> str:
        return narration.step_in_words(step)

    def message(self, order: str, step: str) -> Message:
        match step.split():
            case "read", sku:
                return GetProduct(order, sku)
            case "reserve", sku:
                return Reserve(order, sku, self.protocol.items[sku])
            case ["pay"]:
                return Pay(order, self.cents[order])
        return {"user": GetUser, "confirm": Confirm}.get(step, Release)(order)

    def check_result(self, order: str, answer: saga.Ok) -> str:
        verb, _, sku = answer.step.partition(" ")
        if verb == "reserve":
            self.cents[order] += answer.number
        is_short = verb == "read" and answer.number < self.protocol.items[sku]
        return answer.says if is_short else ""

    def ended(self, order: str, why: str) -> None:
        status = self.status[order]
        self.send("gateway", Reply(key_of(order), status), narration.why_reply(self, order, why))
        if status == CONFIRMED and self.protocol.payment:
            self.send("notification", Notify(order), f"{named(order)} is confirmed", ENDS)
        # The saga has cancelled a timer that another order of the client may still need.
        timer = self.clock(order)
        self.further_timers.pop(order, None)
        left = [pending for pending in self.pending_orders() if self.clock(pending) == timer]
        if left:
            self.set_timer(timer, self.protocol.timeout, why=f"{named(left[0])} is still pending")

    def pending_orders(self) -> list[str]:
        return [order for order, status in self.status.items() if status == PENDING]


class User(Node["Orders"]):
    """User Service knows which customers may order."""

    @upon(GetUser)
    def on_get_user(self, sender: str, ask: GetUser) -> None:
        """{self} checks the customer of the order."""
        why = narration.why_answer_about_customer(self, ask.order)
        if self.protocol.inactive:
            self.send(sender, Refused(ask.order, "user", "inactive"), why)
        else:
            self.send(sender, Ok(ask.order, "user", "active", 0), why)


class Product(Node["Orders"], added=("delivered", "further_timers")):
    """Product Service keeps the stock and the reservations of each order."""

    chips = ("shelf",)
    shelf: dict[str, int] = durable({})
    gone: dict[tuple[str, str], int] = durable({})  # (order, item) -> how many
    sold: set[str] = durable(set())  # orders whose items are sold; the items of others are reserved
    closed: set[str] = durable(set())  # orders that may reserve nothing more
    delivered: dict[str, int] = durable({})  # item -> deliveries minus sales elsewhere
    further_timers: dict[str, str] = durable({})  # of orders that overlap with an earlier one

    @request("Restock")
    def restock(self) -> None:
        """{self} gets a delivery of each item that is too short for an order."""
        short = self.short_items()
        self.because(
            narration.why_restock(self, short, DELIVERY)
            if short
            else narration.why_not_restock(self)
        )
        for sku in short:
            self.shelf[sku] += DELIVERY
            self.delivered[sku] = self.delivered.get(sku, 0) + DELIVERY

    @request("Sell out item B")
    def sell_out(self) -> None:
        """{self} sells its whole stock of item B elsewhere."""
        if self.shelf["B"] <= 0:
            self.because(narration.why_not_sell_out(self))
            return
        self.delivered["B"] = self.delivered.get("B", 0) - self.shelf["B"]
        self.shelf["B"] = 0

    def short_items(self) -> list[str]:
        return [sku for sku, count in self.protocol.items.items() if self.shelf[sku] < count]

    @upon(GetProduct)
    def on_get_product(self, sender: str, ask: GetProduct) -> None:
        """{self} reads the stock of item {sku}."""
        left = self.shelf[ask.sku]
        answer = Ok(ask.order, f"read {ask.sku}", f"{left} {ask.sku}", left)
        self.send(sender, answer, f"the stock of item {ask.sku} is {left}", narration.REPLY)

    @upon(Reserve)
    def on_reserve(self, sender: str, ask: Reserve) -> None:
        """{self} reserves {quantity} of item {sku} if enough items are in stock."""
        self.because(narration.why_receive_reserve(self, ask))
        order, step, left = ask.order, f"reserve {ask.sku}", self.shelf[ask.sku]
        reserved = Ok(order, step, "reserved", CENTS[ask.sku] * ask.quantity)
        if self.protocol.key and (order, ask.sku) in self.gone:
            self.send(sender, reserved, narration.why_already_reserved(ask))
        elif self.protocol.key and order in self.closed:
            self.send(
                sender, Refused(order, step, "closed"), narration.why_refuse_closed_order(ask)
            )
        elif self.protocol.conditional and left < ask.quantity:
            self.closed.add(order)
            self.send(
                sender, Refused(order, step, f"{left} left"), narration.why_out_of_stock(ask, left)
            )
        else:
            self.take_from_stock(order, ask.sku, ask.quantity)
            self.send(sender, reserved, narration.why_reserve(self, ask, left))

    @upon(Confirm)
    def on_confirm(self, sender: str, ask: Confirm) -> None:
        """{self} sells the reserved items of the order, unless the reservation has expired."""
        self.because(narration.why_receive_confirm(self, ask))
        order = ask.order
        has_items = any(owner == order for owner, _ in self.gone)
        # An expiry returns all items and closes the order, so an order with any item has them all.
        if has_items:
            self.sold.add(order)
            self.stop_expiry(order, f"the items of {named(order)} are sold")
            self.send(sender, Ok(order, "confirm", "sold", 0), narration.why_sell(order))
        else:
            self.send(sender, Refused(order, "confirm", "expired"), narration.why_not_sell(order))

    @upon(Release)
    def on_release(self, sender: str, ask: Release) -> None:
        """{self} releases the reservation of the order."""
        count = self.return_to_stock(ask.order)
        self.send(
            sender, Ok(ask.order, "release", "released", 0), narration.why_release(ask.order, count)
        )

    @timeout(*ORDER_TIMERS, title="reservation timer")
    def on_reservation_timer(self, timer: str) -> None:
        """{self} returns the items of an expired reservation to stock."""
        for order in self.unconfirmed_orders():
            if timer_of(order, self.further_timers) == timer:
                count = self.return_to_stock(order)
                self.because(narration.why_expire(self, order, count))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and sets a timer for each open reservation."""
        for order in self.unconfirmed_orders():
            self.set_reservation_timer(order)

    def set_reservation_timer(self, order: str) -> None:
        timer = timer_of(order, self.further_timers)
        self.set_timer(timer, self.protocol.expiry, why=narration.why_wait_for_confirm(order))

    def unconfirmed_orders(self) -> list[str]:
        return sorted({order for order, _ in self.gone} - self.sold)

    def take_from_stock(self, order: str, sku: str, count: int) -> None:
        if order not in self.sold and order not in self.unconfirmed_orders():
            assign_timer(order, self.unconfirmed_orders(), self.further_timers)
        self.shelf[sku] -= count
        self.gone[order, sku] = self.gone.get((order, sku), 0) + count
        if self.protocol.compensation:
            self.set_reservation_timer(order)
        else:
            self.sold.add(order)

    def return_to_stock(self, order: str) -> int:
        """Closes the order, and returns the number of items that it had."""
        items = {sku: count for (owner, sku), count in self.gone.items() if owner == order}
        for sku, count in items.items():
            self.shelf[sku] += count
            del self.gone[order, sku]
        self.closed.add(order)
        self.stop_expiry(order, f"{named(order)} has no reservation any more")
        return sum(items.values())

    def stop_expiry(self, order: str, why: str) -> None:
        """Cancels the order's timer, unless another reservation has that timer."""
        timer = timer_of(order, self.further_timers)
        self.further_timers.pop(order, None)
        needed = {timer_of(other, self.further_timers) for other in self.unconfirmed_orders()}
        if timer not in needed:
            self.cancel_timer(timer, why=why)


class Payment(Node["Orders"]):
    """Payment Service charges the customer, or declines."""

    chips = ("taken",)
    taken: dict[str, int] = durable({})
    closed: set[str] = durable(set())

    @upon(Pay)
    def on_pay(self, sender: str, bill: Pay) -> None:
        """{self} charges {cents} cents for the order; with idempotency keys, only once."""
        self.because(narration.why_receive_bill(self, bill))
        order = bill.order
        declined, paid = Refused(order, "pay", "declined"), Ok(order, "pay", "paid", 0)
        if self.protocol.declined:
            self.send(sender, declined, "the bank declines the card", narration.REPLY)
        elif self.protocol.key and order in self.closed:
            self.send(
                sender,
                declined,
                f"{named(order)} is closed and may not be charged",
                narration.REPLY,
            )
        elif self.protocol.key and self.taken.get(order):
            self.send(sender, paid, narration.why_already_paid(self, order))
        else:
            self.taken[order] = self.taken.get(order, 0) + bill.cents
            self.send(sender, paid, narration.why_paid(self, order))

    @upon(Release)
    def on_release(self, sender: str, ask: Release) -> None:
        """{self} cancels the payment for the order."""
        cents = self.taken.pop(ask.order, 0)
        self.closed.add(ask.order)
        self.send(
            sender, Ok(ask.order, "refund", "refunded", 0), narration.why_refund(ask.order, cents)
        )


class Notification(Node["Orders"]):
    """Notification Service sends emails to customers."""

    mails: set[str] = durable(set())

    @upon(Notify)
    def on_notify(self, sender: str, ask: Notify) -> None:
        """{self} sends the customer an email about the order."""
        self.mails.add(ask.order)
