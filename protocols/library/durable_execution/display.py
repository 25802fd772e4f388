"""Durable execution: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    Cell,
    Lasting,
    Ledger,
    Message,
    Phase,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    message_phase,
    state_view,
    step_label,
)

from .._shared.texts.side_effect_texts import payment_in_words
from .._shared.workflow.workflow_diagram import activity_phase, workflow_label
from .._shared.workflow.workflow_orders import Client, Server
from .._shared.workflow.workflow_situation import current_order, order_ledger
from .rules import PAY, RECALL, REFUND, RELEASE, RESERVE, SHIP, Customer, Payment

if TYPE_CHECKING:
    from . import DurableExecution

# The text of a total in the view -> the id of its service
EFFECTS = {"Payment": "payment", "Goods": "inventory", "Parcel": "shipping"}
ACTIVITY_LABELS = {
    PAY: "charges the card", RESERVE: "reserves the goods", SHIP: "ships the parcel",
    REFUND: "refunds the money", RELEASE: "releases the goods",
    RECALL: "recalls the parcel",
}  # fmt: skip


@message_phase
def phases(protocol: DurableExecution, message: Message, sending: Sending) -> Phase | None:
    return activity_phase(protocol, message)


@step_label
def labels(protocol: DurableExecution, step: Step) -> Cell | str | None:
    if step.request == "deploy":
        return f"gets the {step.after.code} code"
    return workflow_label(step, ACTIVITY_LABELS)


@display_of(Customer).waits_for
def customer_waits_for(me: Customer) -> Waits | None:
    """For the confirmation of the server, then for news of the order."""
    news = None if me.news else Waits("news of the order", ("notification", "server"))
    return Client.waits_for(me) or news


@display_of(Customer).shown_as
def customer_shown_as(me: Customer) -> Status:
    if me.news:
        return Status(f"told “{me.news}”")
    return Status("waiting", lasts=Lasting.WAITING, reason="waits for news of the order")


def result_of(protocol: DurableExecution, view: View) -> str:
    """The result of the current workflow, and what the customer has paid for that order."""
    view = current_order(view)
    payment = view.get("payment", Payment)
    paid = payment_in_words(payment.charged, payment.refunded)
    return as_far_as_fits(view.get("server", Server).order_in_words(), paid)


@state_view("What does a replay find?")
def history(protocol: DurableExecution, view: Scene) -> Ledger:
    """The server's history, above what the services have really done."""
    return order_ledger(view, EFFECTS)
