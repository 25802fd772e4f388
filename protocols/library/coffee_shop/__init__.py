"""A shop processes a coffee order from payment to pickup, even if parts of the shop fail.

## The idea

A coffee order consists of four activities: take the payment, reserve the ingredients, brew the
coffee and serve the coffee. A customer must pick up the coffee within a time limit. Different
services run the activities, and every service can fail.

A coffee shop does not use two-phase commit, because every service would have to wait until all
services are ready to commit. The shop runs one activity after the other instead. If an activity
fails permanently, the shop compensates the earlier activities, for example by a refund.

## The workflow

A program, called a workflow, decides which activity comes next. A worker runs the code of the
workflow, and a server records every step in a history. If the worker crashes, the worker can replay
the history after its restart and continue the order. The protocol “Durable execution” explains
replay in detail. The server and the worker are modelled on Temporal, a system that runs workflows.

If the result of an activity does not arrive in time, the server requests the activity again. All
requests for one activity carry the same idempotency key. If the result of a payment gets lost, for
example, the Payment Service recognises the key of the second request and does not charge the
customer again.

Brewing takes longer than the other activities, so the barista brews in several parts and reports
each finished part with a message, called a heartbeat. If the heartbeats stop, the server starts a
new attempt. If heartbeats have reported parts 1 to 3, for example, the barista continues with part
4 in the new attempt.

## Signals and queries

A signal informs a running workflow of something that has happened. The customer can send two
signals: “cancel” and “picked_up”. The server records each signal in the history, so every replay
sees the signal at the same position in the history.

The position of the signal “cancel” in the history decides how the shop compensates the order. If
the customer cancels before the start of brewing, the shop returns the ingredients and refunds the
payment. If the customer cancels after the start of brewing, the barista finishes the coffee and
discards it. For such a late cancellation, the customer gets a refund only if the parameter “Refund
after brewing” is on.

The customer gets the coffee only if the signal “picked_up” reaches the server in time. Without the
signal “picked_up”, the order expires and the shop keeps the money. This happens even if the network
has lost the signal or the call “Coffee is ready”. If the server never learns whether the notifier
has called the customer, the shop still waits for the pickup. If the customer then does not come,
the shop refunds the payment.

A query asks for the status of the order. The worker replays the history to answer a query, but the
server does not record a query in the history.

## One order after another

The customer can order the next coffee when the previous order has ended. Each order has its own
workflow, its own history and its own idempotency keys. All orders share the worker and the stock,
and the Inventory Service refills an empty stock.

## What it costs

The history contains 28 events when the coffee is ready: 1 event for the start, 3 events for the
first task of the worker and 6 events for each activity. Event 29 starts the timer for the
pickup. The history ends with 35 events if the customer picks up the coffee, and with 34 events if
the customer never comes.

## How this model differs from its source

This model follows the pattern that Hohpe (2005) describes: retries and compensation instead of
two-phase commit. Hohpe's shop has no central workflow: the cashier puts cups into a queue, and
several baristas work on different orders at the same time. Here one workflow directs one order at a
time, and the services are Parley's own example.

The history, signals, queries and heartbeats come from Temporal, with the differences listed on the
page “Durable execution”. Temporal also has a request that cancels a workflow; here “cancel” is an
ordinary signal. This model assumes the Workflow ID reuse policy REJECT_DUPLICATE, which is not
Temporal's default. With Temporal's default policy, resending a finished order runs the order again,
including the payment.

## What to look for

- Crash and restart the Worker at any tick: the order still ends, and no finished activity runs
  again.
- Turn off “Idempotency keys” and drop the result of the payment: the customer pays twice.
- Cancel the order at different ticks: the later the customer cancels, the more the shop must
  compensate.
- Let the Barista fail its next 2 attempts: the history has as many events as without a failure.
- Let the Barista fail its next 3 attempts: free play allows only three attempts, so the shop
  refunds the customer.
- Ask for the status of the order: the history is the same before and after the query.

## Sources

- G. Hohpe: Your Coffee Shop Doesn't Use Two-Phase Commit. IEEE Software 22(2), 2005.
  https://doi.org/10.1109/MS.2005.52
- Temporal documentation: Event History. https://docs.temporal.io/encyclopedia/event-history
- Temporal documentation: Workflow Message Passing. Signals, queries.
  https://docs.temporal.io/encyclopedia/workflow-message-passing
- Temporal documentation: Detecting Activity Failures. Heartbeats.
  https://docs.temporal.io/encyclopedia/detecting-activity-failures
- Temporal documentation: Retry Policies. https://docs.temporal.io/encyclopedia/retry-policies
- Temporal documentation: Workflow Id and Run Id.
  https://docs.temporal.io/workflow-execution/workflowid-runid
- P. Helland: Idempotence Is Not a Medical Condition. ACM Queue 10(4), 2012.
  https://doi.org/10.1145/2181796.2187821
"""

from __future__ import annotations

from protocols.kernel import (
    Fault,
    FreePlay,
    Seat,
    View,
    Violation,
    faults,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)

from .._shared.texts.side_effect_texts import repeated_effect
from .._shared.texts.verb_agreement import quantity_or_no
from .._shared.workflow import workflow_history, workflow_messages
from .._shared.workflow.order_subjects import in_this_order
from .._shared.workflow.repeated_orders import for_each_order
from .._shared.workflow.workflow_history import Kind
from .._shared.workflow.workflow_messages import WorkflowProtocol
from .._shared.workflow.workflow_orders import Client, GetResult
from .._shared.workflow.workflow_situation import next_customer
from . import display, lies, situation
from .presets import PRESETS
from .rules import (
    BREW,
    CANCEL,
    CANCELLED,
    DISCARD,
    EXPIRED,
    PICKED_UP,
    SERVED,
    SERVICES,
    UNDOES,
    Barista,
    Barkeeper,
    Counter,
    Customer,
    Inventory,
    Notifier,
    Payment,
    QueryStatus,
    Ready,
    Status,
    coffee,
)

PAYMENTS = ("payment.charged", "payment.refunded")
BREWED, STOCK = "barista.brewed", "inventory.stock"
BOOKS = (*PAYMENTS, BREWED, STOCK)


def _was_picked_up(history: workflow_history.History) -> bool:
    """Whether the customer came while the coffee was still on the counter."""
    for event in history:
        if event.name in (PICKED_UP, CANCEL, DISCARD) or event.kind is Kind.TIMER_FIRED:
            return event.name == PICKED_UP
    return False


def _has_charged(_: CoffeeShop, view: View) -> bool:
    return view.get("payment", Payment).charged > 0


def _has_ended(_: CoffeeShop, view: View) -> bool:
    return view.get("server", Counter).result is not None


class CoffeeShop(WorkflowProtocol, parts=(display, lies, situation)):
    """Coffee orders, each of which a workflow with four activities processes."""

    title = "Coffee shop"
    family = "Services"
    shelf = 100
    links = "may lose, delay and duplicate messages; server and services keep their databases"
    faults = frozenset(Fault) - faults(Fault.TRAITOR, Fault.OVERTAKE)
    roles = (Customer, Counter, Barkeeper, Payment, Barista, Inventory, Notifier)
    layout = "layers: Customer / Counter / Barkeeper / Payment Barista Inventory Notifier"
    messages = (
        *workflow_messages.MESSAGES, workflow_messages.Signal, Ready, QueryStatus, Status,
        GetResult,
    )  # fmt: skip
    undoes = UNDOES
    services = SERVICES

    keys: bool = switch(
        True, label="Idempotency keys",
        help="A service recognises a repeated request and does not run the activity again.",
    )  # fmt: skip
    attempts: int = param(
        0, lo=0, hi=10, label="Maximum attempts",
        help="An activity fails permanently after this many attempts; 0 means no limit.",
    )  # fmt: skip
    timeout: int = param(
        5, lo=4, hi=60, label="Activity timeout",
        help="The server waits this many ticks for the result of one attempt, and longer for "
        "brewing.",
    )  # fmt: skip
    pieces: int = param(
        4, lo=1, hi=9, label="Parts of brewing",
        help="The barista brews in this many parts, with a heartbeat after each part but the last.",
    )  # fmt: skip
    pickup: int = param(
        40, lo=1, hi=200, label="Pickup time limit",
        help="The order expires if the customer does not pick up the coffee within this many "
        "ticks.",
    )  # fmt: skip
    comes: int = param(
        4, lo=0, hi=200, label="Customer arrives after",
        help="The customer needs this many ticks to reach the counter; 0 means that the customer "
        "never comes.",
    )  # fmt: skip
    refund_late: bool = switch(
        True, label="Refund after brewing",
        help="A customer who cancels after the start of brewing still gets a refund.",
    )  # fmt: skip
    poll: bool = switch(
        False, label="Customer asks for the result", added=True,
        help="A customer who receives no result keeps asking the server for the result.",
    )  # fmt: skip

    def program(self, code: str) -> workflow_history.Program:
        """The code of the workflow has only one version."""
        return coffee(self.pickup, self.refund_late)

    def retry(self, activity: str) -> workflow_history.Retry:
        """A compensation is repeated until it succeeds."""
        return workflow_history.Retry(attempts=0 if activity in UNDOES else self.attempts)

    def parts_of(self, activity: str) -> int:
        """Only brewing has several parts."""
        return self.pieces if activity == BREW else 1

    def seats(self) -> list[Seat]:
        """The server and the worker have the IDs that the shared roles expect."""
        titles = ("Customer", "Server", "Worker", *(role.__name__ for role in self.roles[3:]))
        services = (Payment, Inventory)
        return [
            Seat(title.lower(), role, f"{title} Service" if role in services else title)
            for role, title in zip(self.roles, titles, strict=True)
        ]

    @usual_request("next_order", "Order a coffee", "")
    def next_customer(self, view: View) -> Client | str:
        return next_customer(view)

    @usual_request("ask", "Ask for the status", "")
    def customers(self, view: View) -> list[Customer]:
        return list(view.each(Customer))

    @safety(
        "The customer is charged at most once, and at most one coffee is brewed",
        title="At-most-once execution",
        trusts=(Payment, Barista),
        premise=_has_charged,
    )
    @for_each_order
    def at_most_once(self, view: View) -> str | None:
        """Needs idempotency keys, because the server repeats a request without an answer."""
        charged, brewed = view.get("payment", Payment).charged, view.get("barista", Barista).brewed
        if max(charged, brewed) <= 1:
            return None
        said = repeated_effect(charged, brewed, "coffee")
        cells = {"Payment" if charged > 1 else "Coffee": "repeated for one order"}
        return Violation(said, "payment.charged", "barista.brewed", cells=cells)

    @safety(
        "When an order ends, a paid coffee is brewed, a brewed coffee is paid for or discarded, a "
        "picked-up coffee is served, the stock is correct, and no refund is paid twice",
        title="Atomicity",
        trusts=(Counter, Payment, Inventory, Barista),
        premise=_has_ended,
    )
    @for_each_order
    def settled(self, view: View) -> str | None:
        """A second charge or coffee for a paid order is left to `at_most_once`."""
        result, payment = view.get("server", Counter).result, view.get("payment", Payment)
        barista, used = view.get("barista", Barista), view.get("inventory", Inventory).reserved
        paid, drinks = payment.charged - payment.refunded, barista.brewed - barista.discarded
        late = result == CANCELLED and not self.refund_late and barista.discarded
        good = (1, 1) if result in (SERVED, EXPIRED) else (int(bool(late)), 0)
        if result not in (None, SERVED) and _was_picked_up(view.get("server", Counter).history):
            said = f"The result is “{result}”, but the customer has picked up the coffee."
            books = in_this_order(view, *BOOKS)
            return Violation(said, "server.result", *books, cells={"Coffee": "picked up"})
        right_stock = used in (barista.brewed, min(barista.brewed, 1))
        if result is None or ((min(paid, 1), min(drinks, 1)) == good and right_stock):
            return None
        if min(paid, 1) != good[0]:
            wrong = "the payment is not refunded" if paid else "the customer has not paid"
            cells = {"Payment": "not refunded" if paid else "missing"}
            fields: tuple[str, ...] = PAYMENTS
        elif min(drinks, 1) != good[1]:
            wrong = "the brewed coffee is not discarded" if drinks else "no coffee has been brewed"
            cells = {"Coffee": "not discarded" if drinks else "missing"}
            fields = (BREWED,)
        else:
            brewed = quantity_or_no(barista.brewed, "coffee")
            wrong = f"the shop has brewed {brewed} and taken ingredients for {used}"
            cells = {"Ingredients": "not returned" if used > barista.brewed else "too few taken"}
            fields = (BREWED, STOCK)
        said = f"The result is “{result}”, but {wrong}."
        return Violation(said, "server.result", *in_this_order(view, *fields), cells=cells)

    @liveness("The order eventually ends", title="Termination")
    @for_each_order
    def ends_well(self, view: View) -> str | None:
        """Needs the server, the worker and the services to restart after a crash."""
        if view.get("server", Counter).result:
            return None
        return Violation("The order has not ended yet.", "server", *BOOKS)

    @witness(
        "A situation to look for: the shop refunds a payment or discards a coffee",
        title="Compensation",
    )
    @for_each_order
    def made_good(self, view: View) -> str | None:
        """Happens after a cancellation, or after an activity that has failed for good."""
        payment, barista = view.get("payment", Payment), view.get("barista", Barista)
        if not payment.refunded and not barista.discarded:
            return None
        payments = quantity_or_no(payment.refunded, "payment")
        coffees = quantity_or_no(barista.discarded, "coffee")
        return f"The shop has refunded {payments} and discarded {coffees}."

    free_play = FreePlay("attempts=3&poll=1", instance="Order", introduction="happy")

    presets = PRESETS
