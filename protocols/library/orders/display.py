"""Order services: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Message,
    Phase,
    Scene,
    Sending,
    Status,
    Step,
    View,
    as_far_as_fits,
    display_of,
    listed,
    message_phase,
    quantity,
    state_view,
    step_label,
)
from protocols.services import saga
from protocols.services.circuit_breaker import CLOSED, HALF_OPEN, OPEN, Breaker
from protocols.services.saga import CONFIRMED, FAILED, PENDING

from .._shared.texts.verb_agreement import quantity_or_no
from .names import by_number, client_of, dollars, named, number_of
from .rules import (
    Client,
    Confirm,
    CreateOrder,
    Gateway,
    Notification,
    Notify,
    Ok,
    Order,
    OrderMessage,
    Pay,
    Payment,
    Product,
    Refused,
    Release,
    Reply,
    Reserve,
    User,
)
from .timers import ORDER_TIMERS

if TYPE_CHECKING:
    from . import Orders

STOCK = "In stock"  # the last row of the view
SHOWN_ORDERS_MAX = 10  # the view shows so many of the latest orders
DONE = {
    "user": "The customer of the order is active",
    "read": "The stock of item {sku} is {number}",
    "reserve": "I have reserved item {sku}{price} for the order",
    "confirm": "The items of the order are sold",
    "pay": "The customer has paid for the order",
    "release": "The order has no reserved items any more",
    "refund": "I have cancelled the payment for the order",
}
NOT_DONE = {
    "user": "The customer of the order is inactive",
    "reserve": "I cannot reserve item {sku} for the order: {says}",
    "confirm": "The reservation of the order has expired",
    "pay": "The payment for the order is declined",
}


def order_name(protocol: Orders, order: str) -> str:
    """Names the client only if there are several."""
    return named(order, with_client=protocol.orders > 1)


def order_title(protocol: Orders, order: str) -> str:
    """The name at the start of a sentence."""
    return f"O{order_name(protocol, order)[1:]}"


@display_of(OrderMessage).drawn_as
def order_message_drawn_as(message: OrderMessage, sending: Sending) -> Arrow:
    arrow = Message.drawn_as(message, sending)._replace(colour=named(message[1]))
    match message:
        case CreateOrder(key=key):
            return arrow._replace(label=f"Place order {number_of(key)}")
        case Pay(cents=cents):
            return arrow._replace(label=f"Charge {dollars(cents)}")
        case Release() if sending.receiver == "payment":
            return arrow._replace(label="Cancel the payment")
        case _:
            return arrow


@display_of(Reply).in_words
def reply_in_words(message: Reply, name_of: Callable[[str], str]) -> str:
    ended = "has failed" if message.status == FAILED else f"is {message.status}"
    return f"Order {number_of(message.key)} of {name_of(client_of(message.key))} {ended}"


@display_of(Ok).in_words
def ok_in_words(message: Ok, name_of: Callable[[str], str]) -> str:
    verb, _, sku = message.step.partition(" ")
    price = message.says.removeprefix("reserved") if verb == "reserve" else ""
    return DONE[verb].format(sku=sku, number=message.number, price=price)


@display_of(Ok).drawn_as
def ok_drawn_as(message: Ok, sending: Sending) -> Arrow:
    label = f"{message.number} in stock" if message.step.startswith("read") else message.says
    if message.step == "refund":  # the answer does not say whether there was anything to refund
        label = "payment cancelled"
    return Arrow(label, named(message.order), reply=True)


@display_of(Refused).in_words
def refused_in_words(message: Refused, name_of: Callable[[str], str]) -> str:
    verb, _, sku = message.step.partition(" ")
    says = "the order is closed" if message.says == "closed" else message.says
    return NOT_DONE[verb].format(sku=sku, says=says)


@display_of(Refused).drawn_as
def refused_drawn_as(message: Refused, sending: Sending) -> Arrow:
    return saga.Refused.drawn_as(message, sending)._replace(colour=named(message.order))


@message_phase
def phases(protocol: Orders, message: Message, sending: Sending) -> Phase | None:
    """The result and the email belong to no phase, because both outcomes have them."""
    if isinstance(message, Reply | Notify):
        return None
    order = message[1]
    is_answer = isinstance(message, Ok) and message.step not in protocol.path
    if is_answer or isinstance(message, Release):
        return Phase("Compensation", f"undoes {order_name(protocol, order)}", named(order))
    return Phase(order_title(protocol, order), colour=named(order))


@step_label
def labels(protocol: Orders, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    match me:
        case Client() if step.timer and was.asked:
            return "gives up" if me.told else "has no confirmation and retries"
        case Client() if step.timer:
            return ""
        case Client() if step.request:
            return f"places order {me.number}" if was.told else None
        case Order():
            return _saga_label(step)
        case Product() if step.timer:
            return "the reservation expires"
        case Product() if step.request:
            change = "restocks" if step.request == "restock" else "sells out item B"
            return change if me.shelf != was.shelf else None
        case Product():
            return _stock_label(step.message, was, me)
        case Notification() if isinstance(notify := step.message, Notify):
            return Cell("", named(notify.order), FINAL, "sends an email")
        case Payment() if isinstance(ask := step.message, Pay | Release):
            return _payment_label(was.taken.get(ask.order, 0), me.taken.get(ask.order, 0), ask)
    return None


def _stock_label(ask: Message | None, was: Product, me: Product) -> Cell | None:
    match ask:
        case Reserve() if me.shelf != was.shelf:
            verb = "takes" if ask.order in me.sold else "reserves"
            return Cell("", named(ask.order), FINAL, f"{verb} {ask.quantity} of item {ask.sku}")
        case Reserve() if me.protocol.key and (ask.order, ask.sku) in was.gone:
            return Cell(note="ignores the duplicate")
        case Confirm() if me.sold != was.sold:
            return Cell("", named(ask.order), FINAL, "makes the sale final")
        case Release() if me.shelf != was.shelf:
            return Cell("", named(ask.order), FINAL, "returns the items to stock")
        case Release():
            return Cell(note="has nothing to release")
    return None


def _payment_label(cents_before: int, cents: int, ask: Pay | Release) -> Cell | None:
    if cents > cents_before:
        return Cell(
            "$", named(ask.order), FINAL, "charges the card" + " again" * bool(cents_before)
        )
    if cents < cents_before:
        return Cell("$", named(ask.order), GONE, "refunds the money")
    if isinstance(ask, Release):
        return Cell(note="has nothing to refund")
    return Cell(note="ignores the duplicate") if cents else None


def _saga_label(step: Step) -> Cell | str | None:
    """Order Service has a timer for the calls of each open order, and one for each breaker."""
    was, me = step.before, step.after
    if isinstance(ask := step.message, CreateOrder):
        return _new_order_label(ask, was, me)
    if (
        step.message
        and was.breaker_of(step.sender).state != CLOSED == me.breaker_of(step.sender).state
    ):
        return "closes the breaker"
    if step.timer not in ORDER_TIMERS:
        return f"allows a test call to {me.name_of(step.timer)}" if step.timer else None
    for to, breaker in me.breakers.items():
        if breaker.state == OPEN != was.breaker_of(to).state:
            return f"stops calling {me.name_of(to)}"
    is_calling = any(was.clock(order) == step.timer for order in was.calling)
    return "times out" if is_calling else ""


def _new_order_label(ask: CreateOrder, was: Order, me: Order) -> Cell | str | None:
    new = me.status.keys() - was.status.keys()
    if not new:
        return Cell(note=f"already has order {number_of(ask.key)}")
    if me.status[min(new)] != PENDING:  # only an open breaker ends an order before its first call
        return "rejects it: breaker open"
    return "counts it as a new order" if ask.key in was.status else None


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    colour = named(me.key) if me.asked else ""
    if me.told or not me.asked:
        return Status(me.told or "idle", colour=colour, filled=me.told == CONFIRMED)
    attempt = f"attempt {me.asked}" if me.asked > 1 else ""
    return Status("waiting", attempt, Lasting.WAITING, "waits for its order", colour)


@display_of(Gateway).shown_as
def gateway_shown_as(me: Gateway) -> Status:
    return Status("stateless")


@display_of(User).shown_as
def user_shown_as(me: User) -> Status:
    return Status("user inactive" if me.protocol.inactive else "user active")


@display_of(Product).shown_as
def product_shown_as(me: Product) -> Status:
    """The stock of the ordered items; no other order can have an item that is reserved."""
    stock = ", ".join(f"{sku}: {me.shelf[sku]}" for sku in me.protocol.items)
    if min(me.shelf.values()) < 0:
        return Status("oversold", stock)
    if held := sum(count for (order, _), count in me.gone.items() if order not in me.sold):
        return Status("reserved", quantity(held, "item"), Lasting.HOLDING, "until sold or released")
    if len(me.protocol.items) == 1:
        return Status(f"{me.shelf[min(me.protocol.items)]} in stock")
    return Status("in stock", stock)


@display_of(Payment).shown_as
def payment_shown_as(me: Payment) -> Status:
    cents = sum(me.taken.values())
    if cents:
        return Status(f"{dollars(cents)} charged", "in total", filled=True)
    return Status("no charge", "cancelled" if me.closed else "")


@display_of(Notification).shown_as
def notification_shown_as(me: Notification) -> Status:
    return Status(quantity_or_no(len(me.mails), "email"))


def is_in_doubt(view: View, order: str) -> bool:
    """Whether Order Service cancels a payment to which it has received no answer.

    The only other reason to cancel a payment is a reservation that has expired.
    """
    orders = view.get("order", Order)
    if orders.status[order] != PENDING or orders.step[order] != "refund":
        return False
    payment = view.get("payment", Payment)
    was_never_paid = order not in payment.taken and order not in payment.closed
    return was_never_paid or order not in view.get("product", Product).closed


def wrong_payments(protocol: Orders, view: View) -> Iterator[tuple[str, str]]:
    """Each finished order that has taken other money than it should, with a sentence."""
    statuses = view.get("order", Order).status
    for order, cents in (pair for one in view.honest(Payment) for pair in one.taken.items()):
        status, paid = statuses.get(order, "unknown"), f"customer has paid {dollars(cents)}"
        if status not in (CONFIRMED, PENDING):
            end = "has failed" if status == FAILED else f"is {status}"
            yield order, f"{order_title(protocol, order)} {end}, but the {paid} for it."
        elif status == CONFIRMED and cents != protocol.price:
            cost = f"the items cost {dollars(protocol.price)}"
            yield order, f"The {paid} for {order_name(protocol, order)}, but {cost}."


def result_of(protocol: Orders, view: View) -> str:
    """How the orders have ended, whether an email is missing, and the stock of the items."""
    ends = Counter(view.get("order", Order).status.values())
    missing = _missing_emails(protocol, view)
    if not ends:
        said = "No order has reached Order Service."
    elif ends.total() == 1 and missing:
        said = "The order is confirmed, but its email never arrived."
    elif ends.total() == 1:
        said = "The order has failed." if FAILED in ends else f"The order is {min(ends)}."
    else:
        counted = (f"{quantity(count, 'order')} {end}" for end, count in sorted(ends.items()))
        emails = f"; {quantity(missing, 'email')} never arrived" if missing else ""
        said = f"{', '.join(counted)}{emails}."
    return as_far_as_fits(said, stock_in_words(protocol, view))


def _missing_emails(protocol: Orders, view: View) -> int:
    """Counts the confirmed orders without an email, once no request for one can be in flight."""
    if not protocol.payment or not view.idle:
        return 0
    return len(set(protocol.confirmed(view)) - view.get("notification", Notification).mails)


def stock_in_words(protocol: Orders, view: View) -> str:
    shelf = view.get("product", Product).shelf
    return f"In stock: {listed(f'{shelf[sku]} of item {sku}' for sku in protocol.items)}."


@state_view("Do stock and money add up?", gone="returned or refunded")
def books(protocol: Orders, view: Scene) -> Grid:
    """The services delete what they undo, so their answers show what an order once had."""
    product = view.get("product", Product)
    columns = {sku: f"item {sku}" for sku in protocol.items}
    columns |= {"pay": "paid"} if protocol.payment else {}
    statuses = sorted(view.get("order", Order).status.items(), key=lambda one: by_number(one[0]))
    rows = {
        order: dict.fromkeys(columns, Cell("none", state=MISSING))
        | {"status": Cell(status, named(order), FINAL if status == CONFIRMED else HELD)}
        for order, status in statuses[-SHOWN_ORDERS_MAX:]
    }
    for order, step in view.get("order", Order).step.items():
        if order in rows and rows[order]["status"].text == PENDING and step not in protocol.path:
            rows[order]["status"] = Cell("undoing", named(order))
    price = protocol.price
    for sent in (*view.sent("product"), *view.sent("payment")):
        if (
            isinstance(ok := sent.message, Ok)
            and ok.order in rows
            and ok.says.startswith(("reserved", "paid"))
        ):
            column = ok.step.removeprefix("reserve ")
            rows[ok.order][column] = Cell(
                protocol.items.get(column, dollars(price)), named(ok.order), GONE
            )
    for (order, sku), count in product.gone.items():
        if order in rows:
            how, state = ("taken", FINAL) if order in product.sold else ("held", HELD)
            rows[order][sku] = Cell(f"{count} {how}", named(order), state)
    for payment in view.each(Payment):
        for order in filter(payment.taken.__contains__, rows):
            rows[order]["pay"] = Cell(dollars(payment.taken[order]), named(order), FINAL)
    start = {"A": protocol.a, "B": protocol.b}
    had = {sku: count + product.delivered.get(sku, 0) for sku, count in start.items()}
    stock = {sku: Cell(product.shelf[sku], note=f"of {had[sku]}") for sku in protocol.items}
    latest = list(rows)
    return Grid(
        {f"Order {order}": rows[order] for order in latest} | {STOCK: stock},
        columns | {"status": "status"},
        result=STOCK,
        titles={f"Order {one}": order_title(protocol, one) for one in latest},
        caption=_caption(protocol, [one for one in latest if is_in_doubt(view, one)], price),
    )


def _caption(protocol: Orders, in_doubt: list[str], price: int) -> str:
    if in_doubt:
        return (
            f"Order Service has no answer to the charge for {order_name(protocol, in_doubt[0])}. "
            "It cannot know whether the card was charged, so it cancels the payment."
        )
    basket = listed(f"{count} of item {sku}" for sku, count in protocol.items.items())
    return (
        f"A confirmed order takes {basket}{f' for {dollars(price)}' * protocol.payment}. "
        "An unsuccessful one must keep nothing."
    )


@state_view("Which circuit breaker is open?", final="current state")
def breakers(protocol: Orders, view: Scene) -> Grid | None:
    """Order Service has one circuit breaker for each service that it calls."""
    if not protocol.breaker:
        return None
    orders = view.get("order", Order)
    rows = {}
    for service in map(orders.service, protocol.path):
        breaker = orders.breaker_of(service)
        rows[service] = {breaker.state: _breaker_cell(breaker, protocol.threshold)}
    return Grid(
        rows,
        {state: state for state in (CLOSED, OPEN, HALF_OPEN)},
        caption=f"A breaker opens after {quantity(protocol.threshold, 'failed call')} in a row. "
        f"After {quantity(protocol.rest, 'tick')} it is half-open, and a successful test call "
        "closes it.",
    )


def _breaker_cell(breaker: Breaker, threshold: int) -> Cell:
    if breaker.state == CLOSED:
        return Cell(f"{breaker.failures} of {threshold}", state=FINAL, note="failures")
    if breaker.state == OPEN:
        return Cell("no calls", state=FINAL)
    return Cell("testing" if breaker.probing else "allows 1", state=FINAL)
