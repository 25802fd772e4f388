"""Several services fill an order together, and undo their steps if one of them fails.

## The idea

An order needs several services. User Service checks the customer, Product Service takes the items
from stock, and Payment Service charges the card. Each service has its own database, so no single
transaction can cover all three. A program that simply calls one service after the other fails if an
answer is lost, if the second item is sold out, or if two customers want the last item.

The solution is a saga: a sequence of local transactions, one in each service. Order Service is the
orchestrator: it tells each service which step to do. If one step fails, Order Service undoes the
earlier steps with compensating transactions, such as a refund.

## An order, step by step

- Order Service stores the new order and asks User Service whether the customer is active.
- Order Service asks Product Service to reserve each item.
- Order Service asks Payment Service to charge the card.
- Product Service marks the reserved items as sold, and the client learns that the order is
  confirmed.
- If a step fails, Payment Service refunds the customer, and Product Service returns the reserved
  items to stock.

## Four precautions

- Compensation: Order Service repeats each compensation until the called service acknowledges the
  request. A cancelled order can reserve nothing more, even if an old request arrives late. A
  reservation that is never confirmed expires.
- Idempotency key: every request carries the number of its order, so a service recognises a repeated
  request and does the step only once. Without an idempotency key, Order Service cannot safely
  repeat a request.
- Conditional update: Product Service checks and reduces the stock in one step. Without conditional
  updates, two orders can read the same stock and both take the last item.
- Circuit breaker: after several failures in a row, Order Service stops calling the failing service
  for some time. After this pause, one test call decides whether normal calls resume.

A circuit breaker saves time, but does not protect the stock. Compensation, idempotency keys and
conditional updates keep the stock correct.

## What it costs

A saga is not isolated: other customers can see that items are reserved for an order that is later
cancelled. Every step that changes data needs a compensation, and Order Service must store each step
before it calls another service.

## What to look for

- Drop an answer instead of a request: the called service has done its step, but Order Service does
  not know that.
- With compensation, idempotency keys and conditional updates on, no lost, late or duplicated
  message and no crash makes the stock wrong.
- Without compensation or idempotency keys, items can disappear from stock.
- Without conditional updates, the last item can be sold twice.
- Order c1 belongs to Client 1. If Client 1 orders again and Order Service does not recognise the
  repeated order, the second order is called c1.2.

## Sources

- C. Richardson: Microservices Patterns. Manning, 2018. Sagas, orchestration.
  https://www.manning.com/books/microservices-patterns
- M. Nygard: Release It!, 2nd edition. Pragmatic Bookshelf, 2018. Timeouts, circuit breaker.
  https://pragprog.com/titles/mnee2/release-it-second-edition/
- P. Helland: Idempotence Is Not a Medical Condition. ACM Queue 10(4), 2012.
  https://doi.org/10.1145/2181796.2187821
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from functools import cached_property

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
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
    choice,
    durable,
    faults,
    listed,
    liveness,
    param,
    quantity,
    recovered,
    safety,
    started,
    state_view,
    switch,
    timeout,
    upon,
)
from protocols.services import saga
from protocols.services.idempotence_reason import ONCE
from protocols.services.saga import BARE, CONFIRMED, ENDS, FAILED, PENDING, UNDO, Orchestrator
from protocols.services.verb_agreement import quantity_or_no

SERVICE = {"user": "user", "pay": "payment", "refund": "payment"}  # all other steps: product
STEPS = {
    "user": "check the customer",
    "read": "read the stock of item {sku}",
    "reserve": "reserve item {sku}",
    "pay": "charge the customer",
    "confirm": "sell the reserved items",
    "refund": "refund the customer",
    "release": "release the reserved items",
}
DONE = {
    "user": "The customer of order {order} is active",
    "read": "The stock of item {sku} is {number}",
    "reserve": "I have reserved item {sku} for order {order}",
    "confirm": "The items of order {order} are sold",
    "pay": "The customer has paid for order {order}",
    "release": "Order {order} has no reserved items any more",
    "refund": "I have cancelled the payment for order {order}",
}
NOT_DONE = {
    "user": "The customer of order {order} is inactive",
    "reserve": "I cannot reserve item {sku} for order {order}: {says}",
    "confirm": "The reservation of order {order} has expired",
    "pay": "The payment for order {order} is declined",
}
CENTS = {"A": 1250, "B": 399}  # prices are whole numbers
GAVE_UP = "gave up"
STOCK = "In stock"  # the last row of the view
CLIENTS = ("c1", "c2", "c3", "c4", "c5")  # an order has its client's id; each has its own timer


def client_of(order: str) -> str:
    """c1 for the order c1 and for its repetition c1.2."""
    return order[:2]


class OrderMessage(Message):
    """A message has the colour of its order, which its first field names."""

    def drawn_as(self, sending: Sending) -> Arrow:
        return super().drawn_as(sending)._replace(colour=f"order {self[1]}")


class CreateOrder(OrderMessage, label="Order {key}", says="Please process order {key}"):
    """The client sends an order to the gateway, and the gateway forwards it to Order Service."""

    key: str


class Reply(OrderMessage, label="{status}", reply=True):
    """Order Service tells the client, through the gateway, how the order has ended."""

    key: str
    status: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        ended = "has failed" if self.status == FAILED else f"is {self.status}"
        return f"Order {self.key} {ended}"


class GetUser(
    OrderMessage, label="Customer active?", says="Is the customer of order {order} active?"
):
    """Order Service asks User Service whether the customer of an order is active."""

    order: str


class GetProduct(
    OrderMessage, label="Stock of item {sku}?", says="How many of item {sku} are in stock?"
):
    """Order Service asks Product Service for the current stock of an item."""

    order: str
    sku: str


class Reserve(
    OrderMessage,
    label="Reserve {quantity} of item {sku}",
    says="Please reserve {quantity} of item {sku} for order {order}",
):
    """Order Service asks Product Service to reserve items for an order."""

    order: str
    sku: str
    quantity: int


class Confirm(OrderMessage, says="Please sell the reserved items to order {order}"):
    """Order Service tells Product Service that the reserved items of an order are sold."""

    order: str


class Release(OrderMessage, says="Order {order} is cancelled; please undo your step"):
    """Order Service asks for a compensation: released items or a refund."""

    order: str


class Pay(OrderMessage, label="Pay {cents}¢", says="Please charge {cents} cents for order {order}"):
    """Order Service asks Payment Service to charge the customer."""

    order: str
    cents: int


class Notify(OrderMessage, says="Please send the customer an email about order {order}"):
    """Order Service asks Notification Service once to send the customer an email."""

    order: str


class Ok(saga.Ok, label="{says}"):
    """A service tells Order Service that a step is done."""

    order: str
    step: str
    says: str
    number: int  # of items or cents

    def in_words(self, name_of: Callable[[str], str]) -> str:
        verb, _, sku = self.step.partition(" ")
        return DONE[verb].format(order=self.order, sku=sku, number=self.number)

    def drawn_as(self, sending: Sending) -> Arrow:
        label = f"{self.number} in stock" if self.step.startswith("read") else self.says
        return Arrow(label, f"order {self.order}", reply=True)


class Refused(saga.Refused, label="refused: {says}", reply=True):
    """A service tells Order Service that it refuses a step."""

    order: str
    step: str
    says: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        verb, _, sku = self.step.partition(" ")
        says = "the order is closed" if self.says == "closed" else self.says
        return NOT_DONE[verb].format(order=self.order, sku=sku, says=says)

    def drawn_as(self, sending: Sending) -> Arrow:
        return super().drawn_as(sending)._replace(colour=f"order {self.order}")


class Client(Node["Orders"]):
    """A client that places one order, and places it again if no result arrives."""

    chips = ("told",)
    start: int = durable(1)
    asked: int = durable(0)
    told: str = durable("")

    @started
    @recovered
    def on_start(self) -> None:
        """{self} starts and already knows the result of its order."""
        if not self.told:
            self.narrate(f"{self.title} starts and has an order to place.")
            self.set_timer("ask", self.start, why=f"{self.title} has an order to place")

    @timeout("ask", title="order timer")
    def on_order_timer(self) -> None:
        """{self} places its order."""
        if self.asked == self.protocol.asks:
            self.because(why_give_up(self))
            self.told = GAVE_UP
            return
        self.asked += 1
        self.send("gateway", CreateOrder(self.id), why_place_order(self))
        self.set_timer("ask", self.protocol.patience, why=why_wait_for_result(self))

    @upon(Reply)
    def on_reply(self, sender: str, reply: Reply) -> None:
        """{self} receives the result of its order: {status}."""
        if reply.status != FAILED and self.told in ("", GAVE_UP):  # failed: it may try again
            self.told = reply.status
            self.cancel_timer("ask", why=f"the order of {self.title} is {reply.status}")

    def shown_as(self) -> Status:
        colour = f"order {self.id}" if self.asked else ""
        if self.told or not self.asked:
            return Status(self.told or "idle", colour=colour, filled=self.told == CONFIRMED)
        attempt = f"attempt {self.asked}" if self.asked > 1 else ""
        return Status("waiting", attempt, Lasting.WAITING, "waits for its order", colour)


class Gateway(Node["Orders"]):
    """The gateway forwards orders to Order Service, and results to the clients."""

    @upon(CreateOrder, Reply)
    def on_order_or_reply(self, sender: str, message: CreateOrder | Reply) -> None:
        """{self} forwards a message."""
        to = message.key if sender == "order" else "order"
        why = why_forward(self, sender, to)
        self.narrate(why.narration)
        self.send(to, message, why)

    def shown_as(self) -> Status:
        return Status("stateless")


class Order(Orchestrator):
    """Order Service directs every order, and stores each step before it calls a service."""

    cents: dict[str, int] = durable({})

    @upon(CreateOrder)
    def on_create_order(self, sender: str, ask: CreateOrder) -> None:
        """{self} receives order {key}."""
        earlier = [order for order in self.status if client_of(order) == ask.key]
        is_repeat = self.protocol.key and bool(earlier)
        if not is_repeat:
            order = f"{ask.key}.{len(earlier) + 1}" if earlier else ask.key
            self.cents[order] = 0
            self.begin(order)
        elif self.status[ask.key] != PENDING:
            self.send(
                "gateway", Reply(ask.key, self.status[ask.key]), why_repeat_reply(self, ask.key)
            )

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and continues its unfinished orders."""
        self.continue_sagas()

    @timeout(*CLIENTS, title="answer timeout (order {timer})", countdown=True)
    def on_answer_timeout(self, client: str) -> None:
        """{self} has received no answer in time."""
        self.narrate(f"{self.title} has received no answer for order {client} in time.")
        self.continue_sagas(client)

    @timeout("user", "product", "payment", title="breaker timer ({timer} service)", countdown=True)
    def on_breaker_timer(self, service: str) -> None:
        """{self} may make a test call."""
        self.because(why_half_open(self, service))
        self.cooldown_is_over(service)

    def service(self, step: str) -> str:
        return SERVICE.get(step, "product")

    def in_words(self, step: str) -> str:
        verb, _, sku = step.partition(" ")
        return STEPS[verb].format(sku=sku)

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
        self.send("gateway", Reply(client_of(order), status), why_reply(self, order, why))
        if status == CONFIRMED and self.protocol.payment:
            self.send("notification", Notify(order), f"order {order} is confirmed", ENDS)


class User(Node["Orders"]):
    """User Service knows which customers may order."""

    @upon(GetUser)
    def on_get_user(self, sender: str, ask: GetUser) -> None:
        """{self} checks the customer of order {order}."""
        why = why_answer_about_customer(self, ask.order)
        if self.protocol.inactive:
            self.send(sender, Refused(ask.order, "user", "inactive"), why)
        else:
            self.send(sender, Ok(ask.order, "user", "active", 0), why)

    def shown_as(self) -> Status:
        return Status("user inactive" if self.protocol.inactive else "user active")


class Product(Node["Orders"]):
    """Product Service keeps the stock and the reservations of each order."""

    chips = ("shelf",)
    shelf: dict[str, int] = durable({})
    gone: dict[tuple[str, str], int] = durable({})  # (order, item) -> how many
    sold: set[str] = durable(set())  # orders whose items are sold; the items of others are reserved
    closed: set[str] = durable(set())  # orders that may reserve nothing more

    @upon(GetProduct)
    def on_get_product(self, sender: str, ask: GetProduct) -> None:
        """{self} reads the stock of item {sku}."""
        left = self.shelf[ask.sku]
        answer = Ok(ask.order, f"read {ask.sku}", f"{left} {ask.sku}", left)
        self.send(sender, answer, f"the stock of item {ask.sku} is {left}", REPLY)

    @upon(Reserve)
    def on_reserve(self, sender: str, ask: Reserve) -> None:
        """{self} receives the request to reserve {quantity} of item {sku}."""
        order, step, left = ask.order, f"reserve {ask.sku}", self.shelf[ask.sku]
        reserved = Ok(order, step, "reserved", CENTS[ask.sku] * ask.quantity)
        if self.protocol.key and (order, ask.sku) in self.gone:
            self.send(sender, reserved, why_already_reserved(ask))
        elif self.protocol.key and order in self.closed:
            self.send(sender, Refused(order, step, "closed"), why_refuse_closed_order(ask))
        elif self.protocol.conditional and left < ask.quantity:
            self.closed.add(order)
            self.send(sender, Refused(order, step, f"{left} left"), why_out_of_stock(ask, left))
        else:
            self.take_from_stock(order, ask.sku, ask.quantity)
            self.send(sender, reserved, why_reserve(self, ask, left))

    @upon(Confirm)
    def on_confirm(self, sender: str, ask: Confirm) -> None:
        """{self} receives the request to sell the reserved items of order {order}."""
        order = ask.order
        has_items = any(owner == order for owner, _ in self.gone)
        if has_items:
            self.sold.add(order)
            self.cancel_timer(client_of(order), why=f"the items of order {order} are sold")
            self.send(sender, Ok(order, "confirm", "sold", 0), why_sell(order))
        else:
            self.send(sender, Refused(order, "confirm", "expired"), why_not_sell(order))

    @upon(Release)
    def on_release(self, sender: str, ask: Release) -> None:
        """{self} releases the reservation of order {order}."""
        count = self.return_to_stock(ask.order)
        self.send(sender, Ok(ask.order, "release", "released", 0), why_release(ask.order, count))

    @timeout(*CLIENTS, title="reservation timer (order {timer})")
    def on_reservation_timer(self, client: str) -> None:
        """{self} returns the items of an expired reservation to stock."""
        for order in self.unconfirmed_orders():
            if client_of(order) == client:
                count = self.return_to_stock(order)
                self.because(why_expire(self, order, count))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and sets a timer for each open reservation."""
        for order in self.unconfirmed_orders():
            self.set_timer(client_of(order), self.protocol.expiry, why=why_wait_for_confirm(order))

    def unconfirmed_orders(self) -> list[str]:
        return sorted({order for order, _ in self.gone} - self.sold)

    def take_from_stock(self, order: str, sku: str, count: int) -> None:
        self.shelf[sku] -= count
        self.gone[order, sku] = self.gone.get((order, sku), 0) + count
        if self.protocol.compensation:
            self.set_timer(client_of(order), self.protocol.expiry, why=why_wait_for_confirm(order))
        else:
            self.sold.add(order)

    def return_to_stock(self, order: str) -> int:
        """Closes the order, and returns the number of items that it had."""
        items = {sku: count for (owner, sku), count in self.gone.items() if owner == order}
        for sku, count in items.items():
            self.shelf[sku] += count
            del self.gone[order, sku]
        self.closed.add(order)
        self.cancel_timer(client_of(order), why=f"order {order} has no reservation any more")
        return sum(items.values())

    def shown_as(self) -> Status:
        """The stock of the ordered items; no other order can have an item that is reserved."""
        stock = ", ".join(f"{self.shelf[sku]} {sku}" for sku in self.protocol.items)
        if min(self.shelf.values()) < 0:
            return Status("oversold", stock)
        if held := sum(count for (order, _), count in self.gone.items() if order not in self.sold):
            return Status(
                "reserved", quantity(held, "item"), Lasting.HOLDING, "until sold or released"
            )
        return Status("in stock", stock)


class Payment(Node["Orders"]):
    """Payment Service charges the customer, or declines."""

    chips = ("taken",)
    taken: dict[str, int] = durable({})
    closed: set[str] = durable(set())

    @upon(Pay)
    def on_pay(self, sender: str, bill: Pay) -> None:
        """{self} receives the request to charge {cents} cents for order {order}."""
        order = bill.order
        declined, paid = Refused(order, "pay", "declined"), Ok(order, "pay", "paid", 0)
        if self.protocol.declined:
            self.send(sender, declined, "the bank declines the card", REPLY)
        elif self.protocol.key and order in self.closed:
            self.send(sender, declined, f"order {order} is closed and may not be charged", REPLY)
        elif self.protocol.key and self.taken.get(order):
            self.send(sender, paid, why_already_paid(self, order))
        else:
            self.taken[order] = self.taken.get(order, 0) + bill.cents
            self.send(sender, paid, why_paid(self, order))

    @upon(Release)
    def on_release(self, sender: str, ask: Release) -> None:
        """{self} cancels the payment for order {order}."""
        cents = self.taken.pop(ask.order, 0)
        self.closed.add(ask.order)
        self.send(sender, Ok(ask.order, "refund", "refunded", 0), why_refund(ask.order, cents))

    def shown_as(self) -> Status:
        cents = sum(self.taken.values())
        if cents:
            return Status("charged", f"{cents}¢", filled=True)
        return Status("no charge", "cancelled" if self.closed else "")


class Notification(Node["Orders"]):
    """Notification Service sends emails to customers."""

    mails: set[str] = durable(set())

    @upon(Notify)
    def on_notify(self, sender: str, ask: Notify) -> None:
        """{self} sends the customer an email about order {order}."""
        self.mails.add(ask.order)

    def shown_as(self) -> Status:
        return Status(quantity_or_no(len(self.mails), "email"))


# Narration: the sentences for the steps above. None of them decides anything.

ROUTE = "Richardson 2018, API gateway: clients reach all services through one entry point"
REPLY = "Richardson 2018, saga: a service does its step and sends the orchestrator the result"
EXPIRY = (
    "an unconfirmed reservation expires, so that an unfinished order cannot block stock forever"
)
ATOMIC = "a conditional update reduces the stock only if enough items are left"
BLIND = "a plain update reduces the stock without checking whether enough items are left"


def why_give_up(me: Client) -> Explanation:
    requests = quantity(me.asked, "request")
    return Explanation(narration=f"{me.title} gives up after {requests} without a result.")


def why_place_order(me: Client) -> Explanation:
    if me.asked == 1:
        return Explanation(f"{me.title} has not placed its order yet", ROUTE)
    rule = ONCE if me.protocol.key else ROUTE
    return Explanation(f"{me.title} has received no result for its order", rule)


def why_wait_for_result(me: Client) -> str:
    return f"{me.title} orders again if no result arrives"


def why_forward(me: Gateway, sender: str, to: str) -> Explanation:
    what, receiver = "result" if sender == "order" else "order", me.name_of(to)
    narration = f"{me.title} forwards the {what} from {me.name_of(sender)} to {receiver}."
    return Explanation(f"the {what} is for {receiver}", ROUTE, narration)


def why_repeat_reply(me: Order, order: str) -> Explanation:
    return Explanation(f"order {order} is already {me.status[order]}", ONCE)


def why_half_open(me: Order, service: str) -> Explanation:
    name = me.name_of(service)
    test = f"the next call tests whether {name} works again"
    return Explanation(narration=f"The circuit breaker for {name} becomes half-open: {test}.")


def why_reply(me: Order, order: str, why: str) -> Explanation:
    is_done_or_undone = me.status[order] == CONFIRMED or me.protocol.compensation
    return Explanation(why, ENDS if is_done_or_undone else BARE)


def why_answer_about_customer(me: User, order: str) -> Explanation:
    state = "inactive" if me.protocol.inactive else "active"
    return Explanation(f"the customer of order {order} is {state}", REPLY)


def why_already_reserved(ask: Reserve) -> Explanation:
    return Explanation(f"order {ask.order} has already reserved item {ask.sku}", ONCE)


def why_refuse_closed_order(ask: Reserve) -> Explanation:
    return Explanation(f"order {ask.order} is closed and may reserve nothing", ONCE)


def why_out_of_stock(ask: Reserve, left: int) -> Explanation:
    why = f"order {ask.order} needs {ask.quantity} of item {ask.sku}, but the stock is {left}"
    return Explanation(why, ATOMIC)


def why_reserve(me: Product, ask: Reserve, before: int) -> Explanation:
    why = f"the stock of item {ask.sku} changes from {before} to {me.shelf[ask.sku]}"
    return Explanation(why, ATOMIC if me.protocol.conditional else BLIND)


def why_wait_for_confirm(order: str) -> str:
    return f"the items return to stock if order {order} is not confirmed"


def why_sell(order: str) -> Explanation:
    return Explanation(f"the items of order {order} were still reserved", REPLY)


def why_not_sell(order: str) -> Explanation:
    return Explanation(f"the reservation of order {order} has expired", REPLY)


def why_release(order: str, count: int) -> Explanation:
    items = quantity(count, "item") if count else "no items"
    return Explanation(f"{items} of order {order} returned to stock, and the order is closed", UNDO)


def why_expire(me: Product, order: str, count: int) -> Explanation:
    items, ticks = quantity(count, "item"), me.protocol.expiry
    return Explanation(f"{items} of order {order} stayed unconfirmed for {ticks} ticks", EXPIRY)


def why_already_paid(me: Payment, order: str) -> Explanation:
    why = f"the customer has already paid {me.taken[order]} cents for order {order}"
    return Explanation(why, ONCE)


def why_paid(me: Payment, order: str) -> Explanation:
    return Explanation(f"the customer has paid {me.taken[order]} cents for order {order}", REPLY)


def why_refund(order: str, cents: int) -> Explanation:
    why = f"{cents} cents of order {order} are refunded, and the order is closed"
    return Explanation(why, UNDO)


class Orders(Protocol):
    """Orders that several services fill together; each precaution can be switched off."""

    title = "Order services"
    family = "Services"
    shelf = 94
    links = "may lose, delay and duplicate messages; services keep their databases on disk"
    faults = frozenset(Fault) - faults(Fault.TRAITOR, Fault.OVERTAKE)
    roles = (Client, Gateway, Order, User, Product, Payment, Notification)
    layout = "layers: Client / Gateway / Order / User Product Payment Notification"
    steadfast = ("confirm", "refund", "release")
    messages = (
        CreateOrder, Reply, GetUser, GetProduct, Reserve, Confirm, Release, Pay, Ok, Refused,
        Notify,
    )  # fmt: skip

    a: int = param(
        5,
        lo=0,
        hi=9,
        label="Stock of item A",
        help="Product Service starts with this many of item A.",
    )
    b: int = param(
        5,
        lo=0,
        hi=9,
        label="Stock of item B",
        help="Product Service starts with this many of item B.",
    )
    basket: str = choice(
        "2A-1B",
        "1A",
        label="Basket",
        help="What each client orders; “2A-1B” means two of item A and one of item B.",
    )
    orders: int = param(
        1, lo=1, hi=5, label="Orders", help="This many clients place one order each."
    )
    gap: int = param(
        0,
        lo=0,
        hi=40,
        label="Time between orders",
        help="Each client places its order this many ticks after the client before.",
    )
    compensation: bool = switch(
        True,
        label="Compensation",
        help="If a step fails, Order Service undoes the earlier steps, and reserved items return "
        "to stock.",
    )
    key: bool = switch(
        True,
        label="Idempotency key",
        help="Services recognise a repeated request by its order number and process it only once.",
    )
    conditional: bool = switch(
        True,
        label="Conditional update",
        help="Product Service checks and reduces the stock in one step.",
    )
    reads: bool = switch(
        False,
        label="Read stock first",
        help="Order Service always reads the stock before it reserves items, not only when "
        "“Conditional update” is off.",
    )
    breaker: bool = switch(
        True,
        label="Circuit breaker",
        help="After several failures in a row, Order Service stops calling a service for a while.",
    )
    threshold: int = param(
        3,
        lo=1,
        hi=9,
        label="Breaker threshold (T)",
        help="A circuit breaker opens after this many failed calls in a row.",
    )
    rest: int = param(
        10,
        lo=1,
        hi=99,
        label="Breaker cool-down (D)",
        help="An open circuit breaker blocks all calls to its service for this many ticks.",
    )
    payment: bool = switch(
        True,
        label="Payment",
        help="The order also includes a payment and an email to the customer.",
    )
    declined: bool = switch(False, label="Card declined", help="The bank declines every card.")
    inactive: bool = switch(
        False,
        label="Customer inactive",
        help="User Service reports every customer as inactive, so no order is accepted.",
    )
    timeout: int = param(
        5,
        lo=3,
        hi=60,
        label="Service timeout",
        help="Order Service waits this many ticks for the answer of another service.",
    )
    tries: int = param(
        2,
        lo=1,
        hi=5,
        label="Calls per step",
        help="Order Service sends the request for a step at most this many times; without "
        "idempotency keys it sends each request only once.",
    )
    expiry: int = param(
        60,
        lo=5,
        hi=300,
        label="Reservation time",
        help="Reserved items return to stock after this many ticks without a confirmation.",
    )
    asks: int = param(
        2,
        lo=1,
        hi=5,
        label="Client attempts",
        help="A client places its order at most this many times.",
    )
    patience: int = param(
        40,
        lo=10,
        hi=200,
        label="Client timeout",
        help="A client places its order again after this many ticks without a result.",
    )

    def seats(self) -> list[Seat]:
        shelf = {"shelf": {"A": self.a, "B": self.b}}
        starts = [{"start": 1 + i * self.gap} for i in range(self.orders)]
        clients = [Seat(f"c{i}", Client, f"Client {i}", one) for i, one in enumerate(starts, 1)]
        services = [
            Seat(
                role.__name__.lower(),
                role,
                "Gateway" if role is Gateway else f"{role.__name__} Service",
                shelf if role is Product else {},
            )
            for role in self.roles[1 : 7 if self.payment else 5]
        ]
        return clients + services

    def tolerates(self) -> Budget:
        """With the first three precautions on, any fault; with one of them off, none."""
        if not (self.compensation and self.key and self.conditional):
            return Budget(
                nothing="Compensation, idempotency key or conditional update is off, so nothing is "
                "guaranteed."
            )
        return Budget(len(self.places), faults(Fault.CRASH), self.faults - faults(Fault.CRASH))

    def result_of(self, view: View) -> str:
        """How the orders have ended, and the stock of the ordered items."""
        ends, shelf = (
            Counter(view.get("order", Order).status.values()),
            view.get("product", Product).shelf,
        )
        if not ends:
            said = "No order has reached Order Service."
        elif ends.total() == 1:
            said = "The order has failed." if FAILED in ends else f"The order is {min(ends)}."
        else:
            said = f"Orders: {', '.join(f'{count} {end}' for end, count in sorted(ends.items()))}."
        return f"{said} In stock: {listed(f'{shelf[sku]} of item {sku}' for sku in self.items)}."

    def undoing(self, done: list[str]) -> list[str]:
        reserved = any(one.startswith("reserve") for one in done)
        return ["refund"] * ("pay" in done) + ["release"] * reserved

    @cached_property
    def items(self) -> dict[str, int]:
        return {part[1]: int(part[0]) for part in self.basket.split("-")}

    @cached_property
    def path(self) -> list[str]:
        """The steps forward; without the conditional update Order reads each stock first."""
        verbs = ("read", "reserve") if self.reads or not self.conditional else ("reserve",)
        items = [f"{verb} {sku}" for sku in self.items for verb in verbs]
        return ["user", *items, *["pay"][: self.payment], *["confirm"][: self.compensation]]

    @state_view(
        "Do stock and money match the orders?", colour="order {}", gone="returned or refunded"
    )
    def books(self, view: Scene) -> Grid:
        """The services delete what they undo, so their answers show what an order once had."""
        product = view.get("product", Product)
        columns = {sku: f"item {sku}" for sku in self.items}
        columns |= {"pay": "paid"} if self.payment else {}
        rows = {
            order: dict.fromkeys(columns, Cell("none", state=MISSING))
            | {"status": Cell(status, order, FINAL if status == CONFIRMED else HELD)}
            for order, status in view.get("order", Order).status.items()
        }
        price = sum(CENTS[sku] * count for sku, count in self.items.items())
        for sent in (*view.sent("product"), *view.sent("payment")):
            if isinstance(ok := sent.message, Ok) and ok.says in ("reserved", "paid"):
                column = ok.step.removeprefix("reserve ")
                rows[ok.order][column] = Cell(self.items.get(column, f"{price}¢"), ok.order, GONE)
        for (order, sku), count in product.gone.items():
            how, state = ("taken", FINAL) if order in product.sold else ("held", HELD)
            rows[order][sku] = Cell(f"{count} {how}", order, state)
        for payment in view.each(Payment):
            for order, cents in payment.taken.items():
                rows[order]["pay"] = Cell(f"{cents}¢", order, FINAL)
        start = {"A": self.a, "B": self.b}
        stock = {sku: Cell(product.shelf[sku], note=f"of {start[sku]}") for sku in self.items}
        basket = listed(f"{count} of item {sku}" for sku, count in self.items.items())
        return Grid(
            {f"Order {order}": cells for order, cells in rows.items()} | {STOCK: stock},
            columns | {"status": "status"},
            result=STOCK,
            caption=f"A confirmed order takes {basket}{f' for {price}¢' * self.payment}. "
            "An unsuccessful one must keep nothing.",
        )

    @safety("The stock of an item never falls below zero", title="Non-negative stock")
    def never_below_zero(self, view: View) -> str | None:
        shelf = view.get("product", Product).shelf
        for sku, count in shelf.items():
            if count < 0:
                cells = {(STOCK, sku): f"Item {sku} is oversold"}
                return Violation(f"The stock of item {sku} is {count}.", cells=cells)
        return None

    @safety(
        "Each client has at most one confirmed order, with exactly the items that the client "
        "ordered",
        title="At-most-once order",
    )
    def once(self, view: View) -> str | None:
        good, gone = self.confirmed(view), view.get("product", Product).gone
        if len({one[:2] for one in good}) < len(good):
            said = f"One client has several confirmed orders, among {', '.join(good)}."
            counts = Counter(one[:2] for one in good)
            cells = {(f"Order {one}", "status"): "" for one in good if counts[one[:2]] > 1}
            return Violation(said, cells=cells)
        for one in good:
            for sku, count in self.items.items():
                if gone.get((one, sku)) != count:
                    cells = {(f"Order {one}", sku): f"asked for {count} of item {sku}"}
                    said = f"Order {one} has received the wrong number of items."
                    return Violation(said, cells=cells)
        return None

    @safety(
        "Once the system is idle and no order is pending, only confirmed orders have taken stock "
        "or money, and no order has taken another amount than its price",
        title="Atomicity",
    )
    def belongs(self, view: View) -> str | None:
        order, good = view.get("order", Order), self.confirmed(view)
        if not view.idle or PENDING in order.status.values():
            return None
        gone = view.get("product", Product).gone
        if one := min({one for one, _ in gone} - {*good}, default=""):
            said = f"Order {one} is not confirmed, but its items have left the stock."
            cells = {(f"Order {one}", sku): "" for sku in self.items if (one, sku) in gone}
            cells[f"Order {one}", "status"] = f"{order.status[one]}, but keeps its items"
            return Violation(said, cells=cells)
        for one, cents in (pair for each in view.each(Payment) for pair in each.taken.items()):
            if one not in good or cents != order.cents[one]:
                said = f"The customer has paid the wrong amount for order {one}."
                return Violation(said, cells={(f"Order {one}", "pay"): "wrong amount paid"})
        return None

    @liveness(
        "Every order ends, and every client learns the result or gives up", title="Termination"
    )
    def ends(self, view: View) -> str | None:
        status = view.get("order", Order).status.items()
        left = [f"order {order} is pending" for order, status in status if status == PENDING]
        left += [f"{one.title} has no result" for one in view.each(Client) if not one.told]
        return f"Not finished: {', '.join(left)}." if left else None

    def confirmed(self, view: View) -> list[str]:
        return [one for one, end in view.get("order", Order).status.items() if end == CONFIRMED]

    free_play = FreePlay()
    presets = (
        Preset(
            "four-gone",
            "No idempotency key: stock is taken twice",
            "compensation=0&key=0&payment=0&do=drop:product~order.Ok",
            "Product Service takes two of item A from stock, but its answer is dropped. The order "
            "fails, the client orders again, and two more are taken.",
            "Turn on “Idempotency key”: Order Service repeats the request, and only two of item A "
            "are taken.",
            action=Action(
                "Turn on “Idempotency key”",
                "compensation=0&payment=0&do=drop:product~order.Ok",
                ("belongs=holds", 'product.shelf~"A": 3'),
            ),
        ),
        Preset(
            "happy",
            "No faults, no precautions: the order succeeds",
            "compensation=0&key=0&conditional=0&payment=0",
            "Order Service checks the customer, then reads and reserves the stock of each item. "
            "The run takes 14 messages.",
            "Drop the first answer “reserved”: the order fails, but two of item A have left the "
            "stock.",
            action=Action(
                "Drop the first answer “reserved”",
                "&do=drop:product~order.Ok.2",
                ("belongs=violated", "order.status~failed"),
            ),
        ),
        Preset(
            "one-order",
            "Saga: one item is reserved, then sold",
            "basket=1A&payment=0",
            "Order Service checks the customer, reserves one item, and confirms the sale. With all "
            "precautions on, the run takes 10 messages.",
            "Set “Stock of item A” to 0: Product Service cannot reserve the item, and the order is "
            "rejected.",
            action=Action("Set “Stock of item A” to 0", "&a=0", ("c1.told=rejected",)),
        ),
        Preset(
            "last-unit",
            "Race condition: the last item is sold twice",
            "a=1&basket=1A&orders=2&conditional=0",
            "Two orders read a stock of 1 before either of them reserves the item. The last item "
            "is sold twice, and the stock falls to -1.",
            "Turn on “Conditional update”: only one of the two orders is confirmed.",
            action=Action(
                "Turn on “Conditional update”",
                "a=1&basket=1A&orders=2",
                ("never_below_zero=holds", "order.status~confirmed", "order.status~rejected"),
            ),
        ),
        Preset(
            "second-item-short",
            "No compensation: a rejected order keeps stock",
            "b=0&compensation=0&payment=0",
            "Product Service takes two of item A from stock, but item B is sold out. The order is "
            "rejected, and the two items never return to stock.",
            "Turn on “Compensation”: the two items return to stock.",
            action=Action(
                "Turn on “Compensation”", "b=0&payment=0", ("belongs=holds", 'product.shelf~"A": 5')
            ),
        ),
        Preset(
            "answer-lost",
            "Idempotency key: a retry reserves only once",
            "payment=0&do=drop:product~order.Ok",
            "Product Service reserves two items, but its answer is dropped. Order Service repeats "
            "the request with the same order number, and no items are reserved twice.",
            "Turn off “Idempotency key”: the request is not repeated, and the order is cancelled.",
            action=Action("Turn off “Idempotency key”", "&key=0", ("c1.told=cancelled",)),
        ),
        Preset(
            "declined",
            "Card declined: the items never return to stock",
            "compensation=0&declined=1",
            "All items have left the stock when the bank declines the card. The order is rejected, "
            "and the items never return to stock.",
            "Turn on “Compensation”: all items return to stock.",
            action=Action(
                "Turn on “Compensation”",
                "declined=1",
                ("belongs=holds", 'product.shelf={"A": 5, "B": 5}'),
            ),
        ),
        Preset(
            "user-down",
            "User Service is down: the circuit breaker opens",
            "orders=4&gap=8&tries=1&do=crash:user@0",
            "Three orders each wait 5 ticks for User Service, which is down. The circuit breaker "
            "then opens, and the fourth order fails without waiting.",
            "Turn off “Circuit breaker”: the fourth order waits 5 ticks too.",
            action=Action("Turn off “Circuit breaker”", "&breaker=0", ('order.tries~"c4": 1',)),
        ),
        Preset(
            "breaker",
            "A circuit breaker opens, tests and closes",
            "basket=1A&orders=5&gap=20&tries=3&payment=0"
            "&do=drop:user~order.Ok.2&do=drop:user~order.Ok.3"
            "&do=drop:user~order.Ok.5&do=drop:user~order.Ok.6&do=drop:user~order.Ok.7",
            "After three failed calls in a row, the circuit breaker blocks all calls to User "
            "Service, so the fourth order fails. The test call for the fifth order succeeds.",
            "Drop the last answer from User Service to Order Service: the test call fails, and the "
            "breaker opens again.",
            action=Action(
                "Drop the answer to the test call",
                "&do=drop:user~order.Ok.8",
                ("c5.told=rejected",),
            ),
        ),
        Preset(
            "late-reserve",
            "A reservation after cancellation is refused",
            "tries=1&do=delay:order~product.Reserve:12",
            "The request to reserve item A is delayed, so Order Service cancels the order. Product "
            "Service refuses the late request, because the order is already cancelled.",
            "Turn off “Idempotency key”: the late request reserves two items, which stay blocked "
            "until the reservation expires.",
            action=Action(
                "Turn off “Idempotency key”",
                "&key=0",
                ("c1.told=cancelled", 'product.shelf~"A": 5', 'tick 77: product.shelf~"A": 3'),
            ),
        ),
        Preset(
            "expired",
            "A reservation expires: the payment is refunded",
            "expiry=20&do=crash:order@10&do=recover:order@40",
            "Order Service is down for 30 ticks, but a reservation lasts only 20 ticks. Product "
            "Service then refuses to sell the items, and the customer gets the money back.",
            "Restart Order Service 10 ticks after its crash instead of 30 ticks: the order is "
            "confirmed.",
            action=Action(
                "Restart Order Service earlier",
                "expiry=20&do=crash:order@10&do=recover:order@20",
                ("c1.told=confirmed",),
            ),
        ),
    )
