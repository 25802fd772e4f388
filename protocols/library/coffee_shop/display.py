"""Coffee shop: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from protocols.kernel import (
    Cell,
    Lasting,
    Ledger,
    Message,
    Phase,
    Scene,
    Sending,
    Step,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    message_phase,
    state_view,
    step_label,
)
from protocols.kernel import Status as NodeStatus

from .._shared.texts.side_effect_texts import payment_in_words
from .._shared.workflow.workflow_diagram import activity_phase, workflow_label
from .._shared.workflow.workflow_messages import Signal, TaskCompleted
from .._shared.workflow.workflow_orders import Client, Service
from .._shared.workflow.workflow_situation import current_order, order_ledger
from .rules import (
    BREW,
    DISCARD,
    PAY,
    PICKED_UP,
    REFUND,
    RESERVE,
    RETURN,
    SERVE,
    Barista,
    Counter,
    Customer,
    Inventory,
    Payment,
)

if TYPE_CHECKING:
    from . import CoffeeShop

# The text of a total in the view -> the id of its service
EFFECTS = {"Payment": "payment", "Ingredients": "inventory", "Coffee": "barista"}
ACTIVITY_LABELS = {
    PAY: "charges the card", RESERVE: "reserves ingredients", BREW: "finishes the coffee",
    REFUND: "refunds the money", RETURN: "restocks the ingredients",
    DISCARD: "discards the coffee",
}  # fmt: skip
REQUEST_LABELS = {"order_again": "repeats the order", "cancel": "cancels", "ask": "asks"}


@message_phase
def phases(protocol: CoffeeShop, message: Message, sending: Sending) -> Phase | None:
    starts_timer = isinstance(message, TaskCompleted) and message.wants == "pickup"
    if starts_timer or (isinstance(message, Signal) and message.name == PICKED_UP):
        return Phase("Pickup", "a timer limits the wait")
    phase = activity_phase(protocol, message)
    return (
        Phase(SERVE, "calls the customer", colour=SERVE) if phase and phase[0] == SERVE else phase
    )


@step_label
def labels(protocol: CoffeeShop, step: Step) -> Cell | str | None:
    if step.timer == "walk":
        return "comes too late" if step.before.knows_result() else "comes for the coffee"
    return REQUEST_LABELS.get(step.request) or workflow_label(step, ACTIVITY_LABELS)


@display_of(Customer).waits_for
def customer_waits_for(me: Customer) -> Waits | None:
    """For the confirmation of the server, then for the coffee."""
    return Client.waits_for(me) or (None if me.news else Waits("the coffee", ("notifier",)))


@display_of(Customer).shown_as
def customer_shown_as(me: Customer) -> NodeStatus:
    if me.news:
        return NodeStatus(f"told “{me.news}”")
    return NodeStatus("waiting", lasts=Lasting.WAITING, reason="waits for the coffee")


@display_of(Inventory).shown_as
def inventory_shown_as(me: Inventory) -> NodeStatus:
    """The stock, because the service does not know whether reserved ingredients are used up."""
    status = Service.shown_as(me)
    if status.name in ("reserved", "not reserved") and me.stock >= 0:
        return status._replace(name=f"stock for {me.stock}", detail="")
    return status


def result_of(protocol: CoffeeShop, view: View) -> str:
    """The result of the current workflow, and what the customer has paid for that order."""
    view = current_order(view)
    payment = view.get("payment", Payment)
    paid = payment_in_words(payment.charged, payment.refunded)
    said = view.get("server", Counter).order_in_words()
    discarded = view.get("barista", Barista).discarded
    return as_far_as_fits(f"{said[:-1]}; the coffee is discarded." if discarded else said, paid)


@state_view("Was one coffee paid and served?")
def history(protocol: CoffeeShop, view: Scene) -> Ledger:
    """The server's history, above what the services have really done."""
    current, ledger = current_order(view), order_ledger(view, EFFECTS)
    # The worker replays before every step, but that explains something only after an interruption.
    if not ledger.moments:
        ledger = replace(ledger, cursor=None, caption="")
    heading = f"Temporal's history of order {current.get('server', Counter).instance}"
    rows = {
        number: ("Serve (call customer)" if text == SERVE else text, cell)
        for number, (text, cell) in ledger.rows.items()
    }
    totals = dict(ledger.totals)
    if current.get("barista", Barista).brewed and totals["Ingredients"].text == "reserved":
        totals["Ingredients"] = totals["Ingredients"]._replace(text="used")
    return replace(ledger, rows=rows, totals=totals, headings=(heading, ""))
