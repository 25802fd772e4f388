"""Coffee shop: what a traitor sends."""

from __future__ import annotations

from protocols.kernel import Lie, Message, lie_of

from .._shared.workflow.workflow_lies import as_refused, ended_instead_of
from .._shared.workflow.workflow_messages import ActivityCompleted, TaskCompleted, WorkflowClosed
from .rules import (
    BREW,
    CANCELLED,
    RESERVE,
    SERVE,
    SERVED,
    Barista,
    Barkeeper,
    Counter,
    Inventory,
    Notifier,
    Payment,
    Ready,
)


@lie_of((Payment, Inventory, Barista), ActivityCompleted)
def false_refusal(lie: Lie) -> Message:
    """Does its step, but reports a refusal."""
    return as_refused(lie)


@lie_of(Barkeeper, TaskCompleted)
def early_end(lie: Lie) -> Message:
    """Skips the remaining steps and reports “served”."""
    return ended_instead_of((RESERVE, BREW, SERVE), SERVED, lie.message)


@lie_of((Counter, Notifier), WorkflowClosed, Ready)
def false_cancellation(_lie: Lie) -> Message:
    """Tells the customer that the order is cancelled."""
    return WorkflowClosed(CANCELLED)
