"""Order services: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this
from protocols.services.circuit_breaker import CLOSED, OPEN

from .._shared.breaker_texts import open_breaker
from .display import is_in_doubt, order_name, order_title, result_of
from .names import key_of
from .narration import step_in_words
from .rules import Client, Order, Product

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
    return _blocked(protocol, view) or _running(protocol, view) or _settled(protocol, view)


def _missing_precaution(protocol: Orders, view: NetworkView) -> WayOut | None:
    if "never_below_zero" in view.broken and not protocol.conditional:
        return USE_CONDITION
    is_repeated = any(key_of(one) != one for one in view.get("order", Order).status)
    if "belongs" in view.broken and not is_repeated and not protocol.compensation:
        return COMPENSATE
    return None if protocol.key else USE_KEY


def _blocked(protocol: Orders, view: NetworkView) -> Problem | None:
    """The first call on the way of an order that cannot be answered."""
    orders, clients = view.get("order", Order), list(view.each(Client))
    pending = orders.pending_orders()
    waiting = [one for one in clients if not one.told]
    resting = (
        f"{order_name(protocol, pending[0])} cannot go on" if pending else "no order is processed"
    )
    problem = (
        view.blocked(resting, orders, ["order"])
        or view.blocked("no order gets a result", "gateway", waiting or clients, 1)
        or view.blocked("no order gets a result", "gateway", ["order"])
    )
    if problem:
        return problem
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
            if problem := view.blocked(unknown, orders, [service]):
                first = "It must cancel the payment first."
                return problem._replace(sentence=f"{problem.sentence} {first}")
        consequence = consequences.get(service, "no order can be confirmed")
        if problem := view.blocked(consequence, orders, [service]):
            state = orders.breaker_of(service).state
            breaker = "" if state == CLOSED else f" The circuit breaker is {state}."
            return problem._replace(sentence=problem.sentence + breaker)
    return None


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
        return Problem("Waiting", said, RESTOCK)
    return result_of(protocol, view)


@try_this("Payment Service crashes", "situation=Waiting", "situation~cannot know whether")
def payment_crashes(protocol: Orders, view: NetworkView) -> list[str] | str:
    return ["crash:payment@1"] if protocol.payment else "“Payment” is turned off."


@try_this("The answer “reserved” is dropped", "situation~again to reserve", "once=holds")
def reservation_unanswered(protocol: Orders, view: NetworkView) -> list[str]:
    reads_first = protocol.path[1].startswith("read")
    return ["drop:product~order.Ok.2" if reads_first else "drop:product~order.Ok"]


@try_this("Order Service crashes during an order", "situation=Waiting", "situation~cannot go on")
def orchestrator_crashes(protocol: Orders, view: NetworkView) -> list[str]:
    return ["crash:order@order~product.Reserve"]
