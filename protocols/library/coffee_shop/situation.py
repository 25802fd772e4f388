"""Coffee shop: how things stand, and the classic faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this

from .._shared.workflow.order_subjects import in_this_order
from .._shared.workflow.workflow_lies import situation_with_lies
from .._shared.workflow.workflow_payments import retried_but_charged_once
from .._shared.workflow.workflow_situation import current_order
from .._shared.workflow.workflow_timeouts import answers_too_late
from .rules import CANCELLED, EXPIRED, PAY, PICKED_UP, SERVED, Counter, Customer, Payment

if TYPE_CHECKING:
    from . import CoffeeShop

COME_SOONER = WayOut("Come for the coffee", parameters="comes=1")
REFUND_LATE = WayOut("Refund after brewing", parameters="refund_late=1")


@situation
def how_things_stand(protocol: CoffeeShop, view: NetworkView) -> str | Problem:
    """How far the current order is, or which node it waits for."""
    stated = situation_with_lies(view, "The coffee of order {order} is ready for pickup.")
    if isinstance(stated, Problem):
        return stated
    current = current_order(view)
    server, payment = current.get("server", Counter), current.get("payment", Payment)
    return (
        answers_too_late(view)
        or _paid_for_nothing(protocol, view)
        or retried_but_charged_once(server, PAY, payment.charged)
        or stated
    )


def _paid_for_nothing(protocol: CoffeeShop, view: NetworkView) -> Problem | None:
    """The shop keeps the money for an expired order, and may keep it after a late cancellation."""
    current = current_order(view)
    server, payment = current.get("server", Counter), current.get("payment", Payment)
    if payment.charged <= payment.refunded:
        return None
    order, loss = f"Order {server.instance}", "The Customer has paid, but gets no coffee."
    sides = (*in_this_order(current, "payment.charged"), "server.result")
    if server.result == EXPIRED and not view.get("customer", Customer).was_called:
        untold = "the Customer has paid, but “Coffee is ready” never arrived; no step checks it"
        return Problem("Lost", f"{order} has expired: {untold}.", kind=EXPIRED, subjects=sides)
    if server.result == EXPIRED:
        way_out = None if 0 < protocol.comes <= protocol.pickup else COME_SOONER
        said = f"{order} has expired without a pickup. {loss}"
        return Problem("Lost", said, way_out, EXPIRED, sides)
    if server.result == SERVED and all(one.name != PICKED_UP for one in server.history):
        said = f"{order} is “served” without a pickup. {loss}"
        return Problem("Lost", said, kind=SERVED, subjects=sides)
    if server.result == CANCELLED and not protocol.refund_late:
        said = f"{order} was cancelled too late for a refund. {loss}"
        return Problem("Lost", said, REFUND_LATE, CANCELLED, sides)
    return None


@try_this("Worker crashes after the payment", "situation=Waiting", "situation~cannot continue")
def worker_crashes(protocol: CoffeeShop, view: NetworkView) -> list[str]:
    """The result of the payment arrives at tick 6. The restarted worker replays the history."""
    return ["crash:worker@6"]


@try_this(
    "The result of the payment is dropped",
    "situation~retries “Take payment”", "situation~“Take payment” took", "payment.charged=1",
    saved="The result was dropped. The retry had the same key, so the card was charged once.",
)  # fmt: skip
def result_is_dropped(protocol: CoffeeShop, view: NetworkView) -> list[str]:
    """The idempotency key prevents a second charge."""
    return ["drop:payment~server.ActivityCompleted"]


@try_this(
    "The coffee machine fails three times",
    "situation~retries “Brew”", "server.result=refused", "payment.refunded=1",
    saved="All three attempts to brew failed. The workflow compensated: it returned the "
    "ingredients and refunded the payment.",
)  # fmt: skip
def machine_breaks(protocol: CoffeeShop, view: NetworkView) -> list[str]:
    """Free play allows three attempts. With a higher limit, the fourth attempt succeeds."""
    return ["request:barista:break_down:times=3@1"]
