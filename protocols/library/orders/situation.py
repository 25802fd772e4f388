"""Order services: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this
from protocols.services.circuit_breaker import CLOSED, OPEN
from protocols.services.saga import CANCELLED, CONFIRMED, FAILED, PENDING, REJECTED

from .._shared.texts.breaker_texts import open_breaker
from .display import is_in_doubt, order_name, order_title, result_of, stock_in_words, wrong_payments
from .names import by_number, key_of
from .narration import step_in_words
from .rules import GAVE_UP, Client, Ok, Order, Payment, Product, Refused, Reply

if TYPE_CHECKING:
    from . import Orders

USE_CONDITION = WayOut("Update conditionally", parameters="conditional=1")
USE_KEY = WayOut("Use idempotency keys", parameters="key=1")
COMPENSATE = WayOut("Turn on “Compensation”", parameters="compensation=1")
LONG_TIMEOUT = 20
WAIT_LONGER = WayOut(
    "Use a longer timeout", parameters=f"timeout={LONG_TIMEOUT}", extends_timeout=True
)
NO_PAYMENT = "“Payment” is turned off."
FEW_CALLS = "A circuit breaker limits calls."


@situation
def how_things_stand(protocol: Orders, view: NetworkView) -> str | Problem:
    if view.broken:
        return Problem("Broken", way_out=_missing_precaution(protocol, view))
    if problem := _no_result(protocol, view) or _no_service(protocol, view):
        return problem
    if problem := _answers_too_late(protocol, view):
        return problem
    if problem := _wrong_payment(protocol, view) or _wrong_rejection(protocol, view):
        return problem
    return _running(protocol, view) or as_far_as_fits(
        _settled(protocol, view), _next_order(protocol, view)
    )


def _missing_precaution(protocol: Orders, view: NetworkView) -> WayOut | None:
    if "never_below_zero" in view.broken and not protocol.conditional:
        return USE_CONDITION
    is_repeated = any(key_of(one) != one for one in view.get("order", Order).status)
    if "belongs" in view.broken and not is_repeated and not protocol.compensation:
        return COMPENSATE
    return None if protocol.key else USE_KEY


def _no_result(protocol: Orders, view: NetworkView) -> Problem | None:
    """Whether Order Service, or the way between it and a waiting client, is out of order."""
    orders = view.get("order", Order)
    for order in orders.pending_orders()[:1]:
        said = f"{order_name(protocol, order)} cannot go on"
        if problem := view.blocked(said, orders, [], kind=said):
            return problem
    for client in view.each(Client):
        if client.told or _will_be_answered(view, client):
            continue
        said = f"{client.title} gets no result for {order_name(protocol, client.key)}"
        if orders.status.get(client.key, PENDING) != PENDING:
            said = f"{_end(protocol, view, client.key)}, but {client.title} gets no result"
        if problem := view.blocked(said, "gateway", [client, orders], kind=said):
            return problem
    return None


def _will_be_answered(view: NetworkView, client: Client) -> bool:
    is_pending = view.get("order", Order).status.get(client.key) == PENDING
    senders = {one.sender for one in view.in_flight(Reply) if one.message.key == client.key}
    is_coming = (is_pending or "order" in senders) and view.reaches("order", "gateway")
    return view.reaches("gateway", client) and (is_coming or "gateway" in senders)


def _no_service(protocol: Orders, view: NetworkView) -> Problem | None:
    """The first call on the way of a pending order that cannot be answered."""
    orders, path = view.get("order", Order), protocol.path
    for order in orders.pending_orders():
        name, step = order_name(protocol, order), orders.step[order]
        for service in map(orders.service, path[path.index(step) :] if step in path else [step]):
            said = f"{name} cannot be confirmed without {view.name_of(service)}"
            if service == "payment" and is_in_doubt(view, order):
                said = f"Order Service cannot know whether {name} is paid"
            elif step not in path:
                said = f"{name} has failed and cannot be undone without {view.name_of(service)}"
            if problem := view.blocked(said, orders, [service], kind=said):
                breaker = "" if orders.breaker_of(service).state == CLOSED else FEW_CALLS
                return problem._replace(sentence=as_far_as_fits(problem.sentence, breaker))
    return None


def _answers_too_late(protocol: Orders, view: NetworkView) -> Problem | None:
    """No retry follows a test call, so its late answer finds no call that waits for it."""
    orders = view.get("order", Order)
    for order, calls in orders.late_calls.items():
        service = orders.service(orders.step[order])
        is_recent = len(calls) > 1 and calls[0] >= orders.tries[order] - 2
        if is_recent and orders.breaker_of(service).state != CLOSED:
            said = f"{view.name_of(service)} answers test calls only after the timeout"
            longer = WAIT_LONGER if protocol.timeout < LONG_TIMEOUT else None
            return Problem("Waiting", f"{said}, so its circuit breaker cannot close.", longer, said)
    return None


def _wrong_payment(protocol: Orders, view: NetworkView) -> Problem | None:
    """After a false answer, no compensation follows. Atomicity is judged only once all is idle.

    That is usually when the client has its result, so this problem shows only if more is going on.
    """
    if not view.idle and any((view.lies(Ok), view.lies(Refused))):
        being_told = {one.message.key for one in view.in_flight(Reply)}
        for order, said in wrong_payments(protocol, view):
            if key_of(order) in being_told:
                continue
            sides = ("payment.taken", "order.status")
            return Problem("Inconsistent", said, kind=f"payment for {order}", subjects=sides)
    return None


def _wrong_rejection(protocol: Orders, view: NetworkView) -> Problem | None:
    """Until the client places its next order."""
    statuses, current = view.get("order", Order).status, {one.key for one in view.each(Client)}
    for sender, _, refusal, fate, _ in view.lies(Refused):
        order = refusal.order
        is_rejected = statuses.get(order) == REJECTED and key_of(order) in current
        if sender == "user" and is_rejected and fate == "delivered":
            said = f"{_end(protocol, view, order)} after the answer “inactive”"
            said += ", but the customer is active."
            return Problem("Inconsistent", said, kind=order, subjects=("order.status",))
    return None


def _next_order(protocol: Orders, view: NetworkView) -> str:
    """A sentence, if it would not be confirmed."""
    orders = view.get("order", Order)
    clients = [one for one in view.up(Client) if one.id not in view.paused]
    is_cut_off = clients and view.blocked("", "gateway", clients, 1)
    if is_cut_off or not view.connected(orders, "gateway"):
        return "A new order would get no result."
    if breaker := open_breaker(orders, ", so a new order would fail"):
        return breaker
    if not all(view.connected(orders, orders.service(step)) for step in protocol.path):
        return "A new order would not be confirmed."
    # A prepared run may end with an empty stock. That matters only to a user who keeps ordering.
    short = view.get("product", Product).short_items() if view.requested else []
    return f"A new order would need a restock of item {short[0]}." if short else ""


def _running(protocol: Orders, view: NetworkView) -> str:
    orders = view.get("order", Order)
    pending, breaker = orders.pending_orders(), open_breaker(orders)
    if len(pending) > 1:
        return as_far_as_fits(f"Order Service works on {len(pending)} orders.", breaker)
    if pending:
        order, step = pending[0], orders.step[pending[0]]
        title = order_title(protocol, order)
        if step not in protocol.path:
            return f"{title} has failed. {_compensation(view, order)}"
        again = " again" if orders.tries[order] > 1 else ""
        asks = f"asks {view.name_of(orders.service(step))}{again} to {step_in_words(step)}"
        if breaker:
            return as_far_as_fits(f"Order Service works on {order_name(protocol, order)}.", breaker)
        return f"{title}: Order Service {asks}."
    waiting = [one for one in view.up(Client) if one.asked and not one.told]
    if waiting:
        return as_far_as_fits(_waiting_client(protocol, orders, waiting[0]), breaker)
    return ""


def _waiting_client(protocol: Orders, orders: Order, client: Client) -> str:
    """A client does not take “failed” as final, so it may wait although it has a result."""
    ends = {status for order, status in orders.status.items() if key_of(order) == client.key}
    if ends == {FAILED}:
        title = order_title(protocol, client.key)
        return f"{title} has failed, and {client.title} still waits for a confirmation."
    return f"{client.title} waits for the result of its order."


def _compensation(view: NetworkView, order: str) -> str:
    orders = view.get("order", Order)
    service = orders.service(orders.step[order])
    asks = f"{view.name_of(service)} to {step_in_words(orders.step[order])}"
    if order in orders.calling:
        return f"Order Service undoes its steps: it asks {asks}."
    if orders.breaker_of(service).state == OPEN:
        return f"A circuit breaker delays asking {asks}."
    return f"At its next attempt, Order Service will ask {asks}."


def _settled(protocol: Orders, view: NetworkView) -> str:
    statuses = view.get("order", Order).status
    latest = max(statuses, key=by_number, default="")
    if latest and open_breaker(view.get("order", Order)):
        return f"{_end(protocol, view, latest)}."
    for client in view.each(Client):
        if client.told == GAVE_UP:
            status = statuses.get(client.key)
            end = "has failed" if status == FAILED else f"is {status or 'unknown to Order Service'}"
            name = order_name(protocol, client.key)
            said = f"{client.title} has given up: {name} {end}."
            return as_far_as_fits(said, stock_in_words(protocol, view))
    if protocol.orders > 1 or not latest or statuses[latest] == CONFIRMED:
        return result_of(protocol, view)
    why = _why_cancelled if statuses[latest] == CANCELLED else _why_stopped
    said = f"{_end(protocol, view, latest)}: {why(protocol, view, latest)}."
    return as_far_as_fits(said, stock_in_words(protocol, view))


def _end(protocol: Orders, view: NetworkView, order: str) -> str:
    """“Order 2 is confirmed”."""
    status = view.get("order", Order).status[order]
    return f"{order_title(protocol, order)} {'has failed' if status == FAILED else f'is {status}'}"


def _why_stopped(protocol: Orders, view: NetworkView, order: str) -> str:
    """Of an order that has ended without compensation, and so has kept its last step."""
    orders = view.get("order", Order)
    verb, _, sku = orders.step[order].partition(" ")
    service = view.name_of(orders.service(orders.step[order]))
    if not orders.tries[order]:
        return f"the circuit breaker for {service} was open"
    if orders.status[order] == FAILED or (verb == "user" and not protocol.inactive):
        return f"no answer from {service} arrived in time"
    if not sku:
        return "the customer is inactive" if verb == "user" else "the card was declined"
    initial = protocol.a if sku == "A" else protocol.b
    was_in_stock = protocol.key and initial >= protocol.items[sku] * len(orders.status)
    was_in_stock = was_in_stock and sku not in view.get("product", Product).delivered
    if verb == "read":
        return f"{service} did not report enough of item {sku} in time"
    if was_in_stock:
        return "its reservation expired before Order Service could go on"
    is_first_call = orders.tries[order] == 1
    return f"item {sku} was out of stock" if is_first_call else f"{service} refused the reservation"


def _why_cancelled(protocol: Orders, view: NetworkView, order: str) -> str:
    """The failed step is not stored, but the price shows which items were reserved."""
    quoted = view.get("order", Order).cents[order]
    if 0 < quoted < protocol.price and "B" in view.get("product", Product).short_items():
        return "item B is sold out, so item A was released"
    if quoted < protocol.price:
        return "a reservation was not confirmed"
    if quoted > protocol.price:  # a false price does not show which step has failed
        return "a step has failed, so Order Service undid the steps"
    if not protocol.payment:
        return "its reservation had expired"
    if order in view.get("payment", Payment).closed:
        return "a step took too long, so Order Service undid the steps"
    breaker = "the circuit breaker for Payment Service was open"
    return "the card was declined" if protocol.declined else breaker


@try_this("Order Service crashes during an order", "situation=Waiting", "situation~cannot go on")
def orchestrator_crashes(protocol: Orders, view: NetworkView) -> list[str]:
    """Nothing is reserved yet, so nothing expires: a restart continues from the stored step."""
    return ["crash:order@order~user.GetUser"]


@try_this(
    "The answer “paid” is dropped",
    "situation~again to charge", "c1.told=confirmed", "once=holds",
    saved="The answer “paid” was dropped. The retry had the same idempotency key, so the card was "
    "charged only once.",
)  # fmt: skip
def charge_unanswered(protocol: Orders, view: NetworkView) -> list[str] | str:
    return ["drop:payment~order.Ok"] if protocol.payment else NO_PAYMENT


@try_this(
    "The second item is sold out", "situation~item B is sold out", "c1.told=cancelled",
    saved="Item A was reserved, but item B was sold out. Order Service compensated: item A "
    "returned to stock.",
)  # fmt: skip
def second_item_is_short(protocol: Orders, view: NetworkView) -> list[str] | str:
    """Without compensation, item A never returns to stock."""
    return ["request:product:sell_out@1"] if "B" in protocol.items else "The basket has one item."
