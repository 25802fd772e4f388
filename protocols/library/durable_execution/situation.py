"""Durable execution: how things stand, and the classic faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this

from .._shared.workflow import workflow_history
from .._shared.workflow.order_subjects import in_this_order
from .._shared.workflow.workflow_lies import situation_with_lies, was_falsely_told
from .._shared.workflow.workflow_messages import REFUSED
from .._shared.workflow.workflow_orders import Server
from .._shared.workflow.workflow_payments import retried_but_charged_once
from .._shared.workflow.workflow_situation import current_order
from .._shared.workflow.workflow_timeouts import answers_too_late
from .rules import (
    CANCELLED,
    ORIGINAL,
    PAY,
    SHIP,
    SHIPPED,
    STEPS,
    SWAPPED,
    TELL,
    Coder,
    Mail,
    Notification,
    Payment,
)

if TYPE_CHECKING:
    from . import DurableExecution


@situation
def how_things_stand(protocol: DurableExecution, view: NetworkView) -> str | Problem:
    """How far the current order is, or which node it waits for."""
    stated = situation_with_lies(view, "The workflow of order {order} pauses before shipping.")
    server, code = view.get("server", Server), view.get("worker", Coder).code
    if isinstance(stated, Problem):
        return stated
    if too_late := answers_too_late(view):
        return too_late
    if not server.problem:
        return _false_email(view) or _no_email(protocol, view) or _charged_once(view) or stated
    if not workflow_history.replay(protocol.program(code), server.history).problem:
        return stated
    other = ORIGINAL if code == SWAPPED else SWAPPED
    deploy = WayOut(f"Deploy the {other} code", (f"request:worker:deploy:code={other}",))
    said = f"The Worker's code does not match the history, so order {server.instance} cannot go on."
    return Problem("Waiting", said, deploy, "changed code")


def _charged_once(view: NetworkView) -> str:
    current = current_order(view)
    server, payment = current.get("server", Server), current.get("payment", Payment)
    return retried_but_charged_once(server, PAY, payment.charged)


def _false_email(view: NetworkView) -> Problem | None:
    """The true result from the server does not take the email back."""
    server = current_order(view).get("server", Server)
    email = Mail(CANCELLED).of_instance(server.instance)
    if server.result != SHIPPED or not was_falsely_told(view, email):
        return None
    said = f"The Customer was first told “cancelled”, but order {server.instance} is shipped."
    sides = ("customer.news", "server.result")
    return Problem("Inconsistent", said, kind="false result", subjects=sides)


def _no_email(protocol: DurableExecution, view: NetworkView) -> Problem | None:
    """The workflow does not cancel an order whose email has failed for good."""
    current = current_order(view)
    server, mails = current.get("server", Server), current.get("notification", Notification).mails
    if server.result != SHIPPED or protocol.steps < len(STEPS) or mails or not view.idle:
        return None
    if any(one.detail == REFUSED for one in server.history):
        return None  # a refusal is no fault, and the usual sentence names it
    sides = (*in_this_order(current, "shipping.shipped"), "server.result")
    if all(one.name != TELL for one in server.history):
        said = f"Order {server.instance} is shipped, but its workflow has ended without the email."
        return Problem("Lost", said, kind="email skipped", subjects=sides)
    said = f"Order {server.instance} is shipped, but the Server has given up on the email about it."
    retry = WayOut("Retry without a limit", parameters="attempts=0")
    return Problem("Lost", said, retry, subjects=sides)


@try_this("Worker crashes after the payment", "situation=Waiting", "situation~cannot continue")
def worker_crashes(protocol: DurableExecution, view: NetworkView) -> list[str]:
    """The result of the payment arrives at tick 6. The restarted worker replays the history."""
    return ["crash:worker@6"]


@try_this(
    "The result of the payment is dropped",
    "situation~retries “Process payment”", "situation~“Process payment” took", "payment.charged=1",
    saved="The result was dropped. The retry had the same key, so the card was charged once.",
)  # fmt: skip
def result_is_dropped(protocol: DurableExecution, view: NetworkView) -> list[str]:
    """The idempotency key prevents a second charge."""
    return ["drop:payment~server.ActivityCompleted"]


@try_this(
    "Shipping Service refuses all orders",
    "situation~“Ship order” was refused", "server.result=cancelled", "payment.refunded=1",
    saved="Shipping Service refused the order. The workflow compensated: it released the goods and "
    "refunded the payment.",
)  # fmt: skip
def shipping_refuses(protocol: DurableExecution, view: NetworkView) -> list[str] | str:
    """The workflow compensates the reservation and the payment."""
    if SHIP not in STEPS[: protocol.steps]:
        return "This workflow ships no parcel."
    return ["request:shipping:refuse@1"]
