"""Order services: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this
from protocols.services.circuit_breaker import CLOSED, OPEN
from protocols.services.saga import CANCELLED, CONFIRMED, FAILED, PENDING

from .._shared.breaker_texts import open_breaker
from .display import is_in_doubt, order_name, order_title, result_of, stock_in_words
from .names import key_of
from .narration import step_in_words
from .rules import CENTS, GAVE_UP, Client, Order, Payment, Product, Reply

if TYPE_CHECKING:
    from . import Orders

RESTOCK = WayOut("Restock", ("request:product:restock",))
USE_CONDITION = WayOut("Turn on “Conditional update”", parameters="conditional=1")
USE_KEY = WayOut("Turn on “Idempotency key”", parameters="key=1")
COMPENSATE = WayOut("Turn on “Compensation”", parameters="compensation=1")


@situation
def how_things_stand(protocol: Orders, view: NetworkView) -> str | Problem:
    if view.broken:
        return Problem("Broken", way_out=_missing_precaution(protocol, view))
    running = _running(protocol, view)
    problem = _no_result(protocol, view) or _no_service(protocol, view)
    if problem and not running and (latest := _latest_end(protocol, view)):
        return problem._replace(sentence=f"{latest}. {problem.sentence}")
    return problem or running or _settled(protocol, view)


def _missing_precaution(protocol: Orders, view: NetworkView) -> WayOut | None:
    if "never_below_zero" in view.broken and not protocol.conditional:
        return USE_CONDITION
    is_repeated = any(key_of(one) != one for one in view.get("order", Order).status)
    if "belongs" in view.broken and not is_repeated and not protocol.compensation:
        return COMPENSATE
    return None if protocol.key else USE_KEY


def _no_result(protocol: Orders, view: NetworkView) -> Problem | None:
    """Whether Order Service, or the way between it and the clients, is out of order."""
    pending, clients = view.get("order", Order).pending_orders(), list(view.each(Client))
    waiting = [one for one in clients if not one.told]
    if pending:
        resting = f"{order_name(protocol, pending[0])} cannot go on"
        if problem := view.blocked(resting, "order", [], kind="no result"):
            return problem
    new, away = "a new order would get no result", view.down | view.paused
    callers = waiting or [one for one in clients if one.id not in away]
    problem = view.blocked(new, "gateway", callers, 1, kind="no result") if callers else None
    problem = problem or view.blocked(new, "order", ["gateway"], kind="no result")
    if not problem or not waiting or _will_be_answered(view, waiting[0]):
        return (_no_service(protocol, view) if problem and pending else None) or problem
    name = order_name(protocol, waiting[0].key)
    return problem._replace(sentence=f"{waiting[0].title} gets no result for {name}.")


def _will_be_answered(view: NetworkView, client: Client) -> bool:
    is_pending = view.get("order", Order).status.get(client.key) == PENDING
    senders = {one.sender for one in view.in_flight(Reply) if one.message.key == client.key}
    is_coming = (is_pending or "order" in senders) and view.reaches("order", "gateway")
    return view.reaches("gateway", client) and (is_coming or "gateway" in senders)


def _no_service(protocol: Orders, view: NetworkView) -> Problem | None:
    """The first call on the way of an order that cannot be answered."""
    orders = view.get("order", Order)
    pending = orders.pending_orders()
    consequences = {
        orders.service(orders.step[one]): _held_up(protocol, one, orders.step[one])
        for one in pending
        if orders.step[one] in protocol.steadfast
    }
    for service in (*consequences, *map(orders.service, protocol.path)):
        in_doubt = [one for one in pending if service == "payment" and is_in_doubt(view, one)]
        if in_doubt:
            name = order_name(protocol, in_doubt[0])
            unknown = f"Order Service cannot know whether {name} is paid"
            if problem := view.blocked(unknown, orders, [service], kind=service):
                first = "It must cancel the payment first."
                return problem._replace(sentence=f"{problem.sentence} {first}")
        consequence = consequences.get(service, _unconfirmed(protocol, orders, service))
        if problem := view.blocked(consequence, orders, [service], kind=service):
            state = orders.breaker_of(service).state
            breaker = "" if state == CLOSED else f" The circuit breaker is {state}."
            return problem._replace(sentence=problem.sentence + breaker)
    return None


def _unconfirmed(protocol: Orders, orders: Order, service: str) -> str:
    """An order that no longer needs the service can still be confirmed."""
    for order in orders.pending_orders():
        path, step = protocol.path, orders.step[order]
        if step in path and service in map(orders.service, path[path.index(step) :]):
            return _held_up(protocol, order, step)
    return "no new order can be confirmed"


def _held_up(protocol: Orders, order: str, step: str) -> str:
    goal = "confirmed" if step in protocol.path else "undone"
    return f"{order_name(protocol, order)} cannot be {goal}"


def _running(protocol: Orders, view: NetworkView) -> str:
    orders = view.get("order", Order)
    pending, breaker = orders.pending_orders(), open_breaker(orders)
    if len(pending) > 1:
        return f"Order Service works on {len(pending)} orders.{breaker}"
    if pending:
        order, step = pending[0], orders.step[pending[0]]
        title = order_title(protocol, order)
        if step not in protocol.path:
            return f"{title} has failed. {_compensation(view, order)}"
        again = " again" if orders.tries[order] > 1 else ""
        asks = f"asks {view.name_of(orders.service(step))}{again} to {step_in_words(step)}"
        if breaker:
            return f"Order Service works on {order_name(protocol, order)}.{breaker}"
        return f"{title}: Order Service {asks}."
    waiting = [one for one in view.up(Client) if one.asked and not one.told]
    if waiting:
        return f"{waiting[0].title} waits for the result of its order.{breaker}"
    return ""


def _compensation(view: NetworkView, order: str) -> str:
    orders = view.get("order", Order)
    service = orders.service(orders.step[order])
    asks = f"{view.name_of(service)} to {step_in_words(orders.step[order])}"
    if order in orders.calling:
        return f"Order Service undoes its steps: it asks {asks}."
    if orders.breaker_of(service).state == OPEN:
        return f"The circuit breaker is open, so Order Service waits before it asks {asks}."
    return f"At its next attempt, Order Service will ask {asks}."


def _settled(protocol: Orders, view: NetworkView) -> str | Problem:
    if breaker := open_breaker(view.get("order", Order)):
        return f"{breaker.strip()} New orders fail without a call to that service."
    short = view.get("product", Product).short_items()
    # A prepared run may end with an empty stock. It is a problem for a user who keeps ordering.
    if short and view.requested:
        said = f"The stock of item {short[0]} is too low, so the next order would be refused."
        return Problem("Waiting", said, RESTOCK, "no stock")
    statuses = view.get("order", Order).status
    latest = next(reversed(statuses), "")
    for client in view.each(Client):
        if client.told == GAVE_UP:
            status = statuses.get(client.key)
            end = f"is {status}" if status and status != FAILED else "has failed"
            name = order_name(protocol, client.key)
            said = f"{client.title} has given up without a result: {name} {end}."
            return f"{said} {stock_in_words(protocol, view)}"
    if protocol.orders > 1 or not latest or statuses[latest] == CONFIRMED:
        return result_of(protocol, view)
    why = _why_cancelled if statuses[latest] == CANCELLED else _why_stopped
    said = f"{_latest_end(protocol, view)}: {why(protocol, view, latest)}."
    return f"{said} {stock_in_words(protocol, view)}"


def _latest_end(protocol: Orders, view: NetworkView) -> str:
    """“Order 2 is confirmed”; empty before the first order."""
    order, status = next(reversed(view.get("order", Order).status.items()), ("", ""))
    end = "has failed" if status == FAILED else f"is {status}"
    return order and f"{order_title(protocol, order)} {end}"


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
    if verb == "read":
        return f"{service} did not report enough of item {sku} in time"
    if was_in_stock:
        return "its reservation expired before Order Service could go on"
    is_first_call = orders.tries[order] == 1
    return f"item {sku} was out of stock" if is_first_call else f"{service} refused the reservation"


def _why_cancelled(protocol: Orders, view: NetworkView, order: str) -> str:
    """The failed step is not stored, but the price shows which items were reserved."""
    price = sum(CENTS[sku] * count for sku, count in protocol.items.items())
    if view.get("order", Order).cents[order] < price:
        return "Order Service got no confirmation of a reservation"
    if not protocol.payment:
        return "its reservation had expired"
    if order in view.get("payment", Payment).closed:
        return "a step took too long, so Order Service undid the steps"
    breaker = "the circuit breaker for Payment Service was open"
    return "the card was declined" if protocol.declined else breaker


@try_this("Payment Service crashes", "situation=Waiting", "situation~cannot know whether")
def payment_crashes(protocol: Orders, view: NetworkView) -> list[str] | str:
    return ["crash:payment@1"] if protocol.payment else "“Payment” is turned off."


@try_this(
    "The answer “reserved” is dropped",
    "situation~again to reserve", "c1.told=confirmed", "once=holds",
    saved="The answer was dropped. The retry had the same key, so the items were reserved only "
    "once.",
)  # fmt: skip
def reservation_unanswered(protocol: Orders, view: NetworkView) -> list[str]:
    reads_first = protocol.path[1].startswith("read")
    return ["drop:product~order.Ok.2" if reads_first else "drop:product~order.Ok"]


@try_this("Order Service crashes during an order", "situation=Waiting", "situation~cannot go on")
def orchestrator_crashes(protocol: Orders, view: NetworkView) -> list[str]:
    return ["crash:order@order~product.Reserve"]
