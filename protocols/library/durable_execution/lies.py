"""Durable execution: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.workflow.workflow_lies import as_refused, ended_instead_of
from .._shared.workflow.workflow_messages import ActivityCompleted, TaskCompleted, WorkflowClosed
from .._shared.workflow.workflow_orders import Server
from .rules import (
    CANCELLED,
    DONE,
    SHIP,
    SHIPPED,
    STEPS,
    Coder,
    Inventory,
    Mail,
    Notification,
    Payment,
    Shipping,
)


@lie_of((Payment, Inventory, Shipping), ActivityCompleted)
def false_refusal(lie: Lie) -> Message:
    """Does its step, but reports a refusal."""
    return as_refused(lie)


@lie_of(Coder, TaskCompleted)
def early_end(lie: Lie) -> Message:
    """Skips the remaining steps and reports success.

    It lets the payment run, unless the workflow has no other step.
    """
    steps = STEPS[: lie.node.protocol.steps]
    return ended_instead_of(steps[1:] or steps, SHIPPED if SHIP in steps else DONE, lie.message)


@lie_of(Server, WorkflowClosed)
def false_cancellation(lie: Lie) -> Message:
    """Tells the customer that the order is cancelled."""
    return lie.message.but(result=CANCELLED)


@lie_of(Notification, Mail)
def false_email(lie: Lie) -> Message:
    """Writes that a shipped order is cancelled."""
    return lie.message.but(news=CANCELLED)
