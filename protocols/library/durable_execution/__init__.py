"""A server records each step of an order, so the order can continue after any crash.

## The idea

A program processes an order in four steps: charge the customer, reserve the goods, ship the parcel
and email the customer. If a step fails, the program must undo the earlier steps. An ordinary
program loses its progress when its machine crashes.

In durable execution, a program can continue after a crash; such a program is called a workflow. The
steps that affect other systems, such as charging the customer, are called activities. The workflow
itself only decides which activity comes next.

A server records the progress of the workflow in a history, which is a list of events. The history
shows which activities the workflow has requested and how each activity ended. The server only
appends events to the history, and never changes an old event.

## How the workflow continues after a crash

A worker runs the code of the workflow, but stores no data about the workflow. The server sends the
whole history to the worker and asks for the next step; this request is called a workflow task. To
find the next step, the worker runs the code again from its first line. Running the code again with
the recorded history is called replay.

During a replay, the code requests its activities again. If the history contains the result of an
activity, the code continues with this result, and the activity does not run again. If the history
does not contain the activity, the worker reports the activity to the server as the next step.

A replay works only if the code is deterministic: in every replay, the code must request the same
activities in the same order. If changed code requests activities that differ from those in the
history, the worker reports an error, and the workflow waits until the worker has the right code.

## Retries and idempotency keys

The server asks a service to run an activity and waits for the result. If the result does not arrive
in time, the server cannot know whether the service has run the activity, and requests the activity
again. The wait before a retry doubles each time: 1 tick, 2 ticks, 4 ticks and so on. The server
ignores the result of an attempt that has timed out, so the timeout must be longer than a round
trip. The timeout of a workflow task, 10 ticks, must also be longer than a round trip.

Because of retries, a service may receive the same request several times. All requests for one
activity carry the same idempotency key. When an activity is finished, the service stores its
effect, its idempotency key and its result in one transaction. If another request with the same
idempotency key arrives, the service only reports the stored result, and the activity does not run
again.

A long activity, such as packing a large parcel, has several parts. During a long activity, the
service regularly sends the server a heartbeat, which says how many parts are finished. If the
heartbeats stop, the server requests the activity again without waiting for the full activity
timeout. If heartbeats have reported parts 1 to 3, for example, the second attempt continues with
part 4.

## Compensation

If an activity fails permanently, the workflow compensates the earlier activities in reverse order.
For example, if the parcel cannot be shipped, the workflow first releases the reserved goods and
then refunds the payment. If only the email to the customer fails, the workflow does not cancel the
order, because the parcel is already on its way.

An activity that a service refuses has had no effect and needs no compensation. The workflow also
compensates an activity whose attempts have all failed, because one of the attempts may have taken
effect before the failure. If an activity never ran, its compensation has nothing to undo. The
compensation still makes the service ignore a late request for that activity.

Without idempotency keys, the customer can still pay for a cancelled order. The service may charge
the customer but refuse the retry, so that no refund follows. A delayed payment request may also
arrive after the refund.

## One order after another

The customer can place the next order when the previous order has ended. Each order has its own
workflow, its own history and its own idempotency keys. All orders share the worker and the stock,
and the Inventory Service refills an empty stock.

## What it costs

The history contains 5 events for the workflow, 6 events for each activity and 5 events for each
timer. Retries add no events, because the history records only the last attempt of each activity. If
the worker crashes during a workflow task, the history grows by 3 more events.

## How this model differs from its source

This model follows the documentation of Temporal, a system for durable execution; the shop is
Parley's own example. A Temporal worker usually keeps the running workflow in memory and replays the
history only when necessary. Here the worker replays the history for every step, and the services
run their activities themselves. In Temporal, workers run the activities as well as the code of the
workflow. The diagram labels a workflow task “Task”. A task that the server resends after a timeout
or a failure is labelled “Replay”.

Temporal's workers fetch their tasks from a queue, and an attempt's timeout starts only when its
task is fetched. Here the server sends each task and starts its timeout immediately, so a service
that is down uses up attempts. Temporal's SDKs do not send every heartbeat, so a retry in Temporal
may redo finished parts of an activity.

This model assumes the Workflow ID reuse policy REJECT_DUPLICATE, which is not Temporal's default.
With Temporal's default policy, resending a finished order starts a new workflow, and every activity
runs again, including the payment. Temporal answers a rejected duplicate with an error; here the
server confirms the order again.

Temporal does not make an activity idempotent: the application must pass a key, and the service must
check it. In Temporal, a timer keeps its deadline when the server restarts; here the timer starts
again from the beginning.

## What to look for

- Drop any message, or crash and restart any node: the order is still shipped, or cancelled and
  compensated.
- Crash and restart the Worker at any tick: no finished activity runs again.
- Turn off “Idempotency keys” and drop the result of the payment: the customer pays twice, although
  the history shows only one finished payment.
- After the payment, deploy the swapped code, which reserves the goods first: the Worker refuses to
  continue.
- Compare this protocol with a choreography, where no service notices a lost event.

## Sources

- Temporal documentation: Event History. https://docs.temporal.io/encyclopedia/event-history
- Temporal documentation: Detecting Activity Failures. Activity timeouts.
  https://docs.temporal.io/encyclopedia/detecting-activity-failures
- Temporal documentation: Retry Policies. https://docs.temporal.io/encyclopedia/retry-policies
- Temporal documentation: Workflow Definition. Determinism.
  https://docs.temporal.io/workflow-definition#deterministic-constraints
- Temporal documentation: Workflow Id and Run Id.
  https://docs.temporal.io/workflow-execution/workflowid-runid
- H. Garcia-Molina, K. Salem: Sagas. SIGMOD, 1987. https://doi.org/10.1145/38713.38742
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
    formula,
    listed,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)

from .._shared.common.shared_accidents import accidents_of
from .._shared.texts.side_effect_texts import how_often, repeated_effect
from .._shared.workflow import workflow_history, workflow_messages
from .._shared.workflow.order_subjects import in_this_order
from .._shared.workflow.repeated_orders import for_each_order
from .._shared.workflow.workflow_messages import WorkflowProtocol
from .._shared.workflow.workflow_orders import Client, GetResult, Server, Service
from .._shared.workflow.workflow_situation import next_customer
from .._shared.workflow.workflow_view import wrong_effects
from . import display, lies, situation
from .presets import PRESETS
from .rules import (
    CANCELLED,
    SERVICES,
    SHIP,
    STEPS,
    SWAPPED,
    UNDOES,
    Coder,
    Customer,
    Inventory,
    Mail,
    Notification,
    Payment,
    Shipping,
    order_flow,
)

# A total of the view -> the fields that it counts
BOOKS = {
    "Payment": ("payment.charged", "payment.refunded"),
    "Goods": ("inventory.reserved",),
    "Parcel": ("shipping.shipped",),
}
# A total of the view -> what is wrong with it, in a sentence and beside its cell
NOT_DONE = {
    "Payment": ("the customer has not paid", "missing"),
    "Goods": ("nothing is reserved", "missing"),
    "Parcel": ("no parcel is shipped", "missing"),
}
NOT_UNDONE = {
    "Payment": ("the payment is not refunded", "not refunded"),
    "Goods": ("the goods are still reserved", "not released"),
    "Parcel": ("the parcel is on its way", "not recalled"),
}


def _has_charged(_: DurableExecution, view: View) -> bool:
    return view.get("payment", Payment).charged > 0


def _has_ended(_: DurableExecution, view: View) -> bool:
    return view.get("server", Server).result is not None


class DurableExecution(WorkflowProtocol, parts=(display, lies, situation)):
    """Orders, each of which a workflow with four activities processes."""

    title = "Durable execution"
    family = "Services"
    shelf = 91
    links = "may lose, delay and duplicate messages; server and services keep their databases"
    faults = frozenset(Fault) - faults(Fault.TRAITOR, Fault.OVERTAKE)
    roles = (Customer, Server, Coder, Payment, Inventory, Shipping, Notification)
    layout = "layers: Customer / Server / Coder / Payment Inventory Shipping Notification"
    messages = (*workflow_messages.MESSAGES, Mail, GetResult)
    undoes = UNDOES
    services = SERVICES

    keys: bool = switch(
        True, label="Idempotency keys",
        help="A service recognises a repeated request and does not run the activity again.",
    )  # fmt: skip
    steps: int = param(
        4, lo=1, hi=4, label="Activities",
        help="The workflow runs this many activities, in the order pay, reserve, ship, notify.",
    )  # fmt: skip
    attempts: int = param(
        0, lo=0, hi=10, label="Maximum attempts",
        help="An activity fails permanently after this many attempts; 0 means no limit.",
    )  # fmt: skip
    backoff: int = param(
        1, lo=1, hi=20, label="First retry after",
        help="The server waits this many ticks before the first retry, and doubles the wait "
        "before each further retry.",
    )  # fmt: skip
    timeout: int = param(
        5, lo=4, hi=60, label="Activity timeout",
        help="The server waits this many ticks for the result of one attempt, and longer if there "
        "are several parts to pack.",
    )  # fmt: skip
    packing: int = param(
        1, lo=1, hi=9, label="Parts to pack",
        help="The parcel has this many parts; the service sends a heartbeat after packing each "
        "part except the last.",
    )  # fmt: skip
    pause: int = param(
        0, lo=0, hi=200, label="Pause before shipping",
        help="The workflow waits this many ticks before the parcel is shipped.",
    )  # fmt: skip
    poll: bool = switch(
        False, label="Customer asks for the result", added=True,
        help="A customer who receives no result keeps asking the server for the result.",
    )  # fmt: skip

    def program(self, code: str) -> workflow_history.Program:
        """The swapped code runs the first two activities in the other order."""
        steps = STEPS[: self.steps]
        if code == SWAPPED:
            steps = (*reversed(steps[:2]), *steps[2:])
        return order_flow(steps, self.pause)

    def retry(self, activity: str) -> workflow_history.Retry:
        """A compensation is repeated until it succeeds."""
        attempts = 0 if activity in UNDOES else self.attempts
        return workflow_history.Retry(self.backoff, attempts=attempts)

    def parts_of(self, activity: str) -> int:
        """Only shipping has several parts."""
        return self.packing if activity == SHIP else 1

    def seats(self) -> list[Seat]:
        """The services have the same IDs as in the choreography, for the comparison of both."""
        names = ("Worker" if role is Coder else role.__name__ for role in self.roles)
        return [
            Seat(name.lower(), role, f"{name} Service" if issubclass(role, Service) else name)
            for role, name in zip(self.roles, names, strict=True)
        ]

    @usual_request("next_order", "Place an order", "")
    def next_customer(self, view: View) -> Client | str:
        return next_customer(view)

    @safety(
        "The customer is charged at most once, and at most one parcel is shipped",
        title="At-most-once execution",
        trusts=(Payment, Shipping),
        premise=_has_charged,
    )
    @for_each_order
    def at_most_once(self, view: View) -> str | None:
        """Needs idempotency keys, because the server repeats a request without an answer."""
        charged, shipped = view.get("payment", Payment).charged, _books(view)[2]
        if max(charged, shipped) <= 1:
            return None
        said = repeated_effect(charged, shipped, "parcel")
        cells = {"Payment" if charged > 1 else "Parcel": "repeated for one order"}
        return Violation(said, "payment.charged", "shipping.shipped", cells=cells)

    @formula("messages sent", "4a + 5 for a activities, and 1 email if a = 4", over="steps")
    def messages_sent(self) -> float:
        """Four for each activity, and five to start and to end the workflow."""
        return 4 * self.steps + 5 + (self.steps == len(STEPS))

    @safety(
        "When the workflow has ended, the stock is correct, and either payment, reservation and "
        "shipment all took effect, or each finished step was undone once",
        title="Atomicity",
        trusts=(Server, Payment, Inventory, Shipping),
        premise=_has_ended,
    )
    @for_each_order
    def settled(self, view: View) -> str | None:
        """A second charge or parcel for a completed order is left to `at_most_once`."""
        result, books = view.get("server", Server).result, _books(view)
        good = (0, 0, 0) if result == CANCELLED else tuple(int(self.steps > i) for i in range(3))
        counts = (min(books[0], 1), books[1], min(books[2], 1))
        if result is None or counts == good:
            return None
        cells, clauses = wrong_effects(display.EFFECTS, counts, good), []
        for total, count, expected in zip(display.EFFECTS, counts, good, strict=True):
            if count and expected and count != expected:
                clauses.append(f"the goods are reserved {how_often(count)}")
            elif count != expected:
                clause, cells[total] = (NOT_DONE if expected else NOT_UNDONE)[total]
                clauses.append(clause)
        said = f"The result is “{result}”, but {listed(clauses)}."
        wrong = (field for total in cells for field in BOOKS[total])
        return Violation(said, "server.result", *in_this_order(view, *wrong), cells=cells)

    @liveness(
        "The workflow eventually ends, and its email is sent unless the order is cancelled or the "
        "attempts are limited",
        title="Termination",
    )
    @for_each_order
    def ends_well(self, view: View) -> str | None:
        """Only a workflow with all four activities has an email."""
        result, mails = view.get("server", Server).result, view.get("notification", Notification)
        announced = self.steps < len(STEPS) or mails.mails or result == CANCELLED
        if not result:
            return Violation("The workflow is still running.", "server")
        if not (announced or self.attempts):
            return Violation("No email was sent to the customer.", "notification.mails")
        return None

    @witness(
        "A situation to look for: changed workflow code no longer matches the history",
        title="Changed code detected",
    )
    def blocked(self, view: View) -> str | None:
        """The workflow waits for matching code, and no activity runs meanwhile."""
        problem = view.get("server", Server).problem
        return (
            f"The worker cannot continue: {workflow_messages.mismatch_in_words(problem)}."
            if problem
            else None
        )

    compare = ("choreography",)
    accidents = accidents_of("durable-execution")

    free_play = FreePlay("poll=1", instance="Order", introduction="three-steps")

    presets = PRESETS


def _books(view: View) -> tuple[int, int, int]:
    """The numbers of payments without refunds, of reserved items, and of parcels."""
    payment, reserved = view.get("payment", Payment), view.get("inventory", Inventory).reserved
    return payment.charged - payment.refunded, reserved, view.get("shipping", Shipping).shipped
