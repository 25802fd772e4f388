"""A shop processes a coffee order from payment to pickup, even if parts of the shop fail.

## The idea

A coffee order consists of four activities: take the payment, reserve the ingredients, brew the
coffee and serve the coffee. A customer must pick up the coffee within a limited time. Different
services run the activities, and every service can fail.

A coffee shop does not use two-phase commit, because every service would have to wait until all
services are ready to commit. The shop runs one activity after the other instead. If an activity
fails for good, the shop compensates the earlier activities, for example by a refund.

## The workflow

A program, called a workflow, decides which activity comes next. A worker runs the code of the
workflow, and a server records every step in a history. If the worker crashes, the worker can replay
the history after its restart and continue the order. The protocol “Durable execution” explains
replay in detail.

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
sees the signal at the same place.

The place of the signal “cancel” in the history decides how the shop compensates the order. If the
customer cancels before the start of brewing, the shop returns the ingredients and refunds the
payment. If the customer cancels after the start of brewing, the barista finishes the coffee and
discards it. For such a late cancellation, the customer gets a refund only if the parameter “Refund
after brewing” is on.

A query asks for the status of the order. The worker replays the history to answer a query, but the
server does not record a query in the history.

## What it costs

The history contains 28 events when the coffee is ready: 1 event for the start, 3 events for the
first task of the worker and 6 events for each activity. Event 29 starts the timer for the
pickup. The history ends with 35 events if the customer picks up the coffee, and with 34 events if
the customer never comes.

## What to look for

- Crash and restart the Worker at any tick: the order still ends, and no finished activity runs
  again.
- Turn off “Idempotency keys” and drop the result of the payment: the customer pays twice.
- Cancel the order at different ticks: the later the customer cancels, the more the shop must
  compensate.
- Let the Barista fail its next 2 attempts: the history has as many events as without a failure.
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

from collections.abc import Sequence

from protocols.kernel import (
    Action,
    Fault,
    FreePlay,
    Lasting,
    Ledger,
    Message,
    Preset,
    Scene,
    Seat,
    View,
    Violation,
    Waits,
    durable,
    faults,
    liveness,
    param,
    quantity,
    request,
    safety,
    state_view,
    switch,
    timeout,
    upon,
    usual_request,
    witness,
)
from protocols.kernel import Status as NodeStatus  # Status is a message of this protocol
from protocols.services import workflow_history, workflow_messages
from protocols.services.side_effect_texts import (
    effect_status,
    payment_in_words,
    payment_status,
    repeated_effect,
)
from protocols.services.verb_agreement import quantity_or_no
from protocols.services.workflow_history import Activity, HistoryEvent
from protocols.services.workflow_messages import WorkflowProtocol
from protocols.services.workflow_nodes import Client, Service, Worker
from protocols.services.workflow_server import Server
from protocols.services.workflow_view import history_ledger, wrong_effects

PAY, RESERVE, BREW, SERVE = "TakePayment", "ReserveIngredients", "Brew", "Serve"
REFUND, RETURN, DISCARD = "Refund", "ReturnIngredients", "DiscardDrink"
STEPS = (PAY, RESERVE, BREW, SERVE)
UNDOES = {REFUND: PAY, RETURN: RESERVE, DISCARD: BREW}
SERVICES = {PAY: "payment", RESERVE: "inventory", BREW: "barista", SERVE: "notifier"}
SERVED, EXPIRED, CANCELLED, REFUSED = "served", "expired", "cancelled", "refused"
CANCEL, PICKED_UP = "cancel", "picked_up"
BEANS = 5
EFFECTS = {"Payment": "payment", "Ingredients": "inventory", "Coffee": "barista"}
BOOKS = ("payment.charged", "payment.refunded", "barista.brewed", "inventory.stock")
SIGNALLED = "Temporal docs, Workflow Message Passing: a signal informs a running workflow"
QUERIED = "Temporal docs, Workflow Message Passing: a query reads the state of a workflow"


def coffee(patience: int, refund_late: bool) -> workflow_history.Program:
    """The whole code of the workflow: the activities in order, and their compensations."""

    def order(signals: Sequence[str]) -> workflow_history.Code:
        begun: list[str] = []
        outcome = REFUSED
        for step in STEPS:
            if CANCEL in signals:
                outcome = CANCELLED
                break
            end = yield Activity(step)
            if end.detail != workflow_messages.REFUSED:  # any other failure may have taken effect
                begun.append(step)
            if not end.ok:
                break
        else:
            end = yield workflow_history.Timer("pickup", patience, until=(PICKED_UP, CANCEL))
            if end.name != CANCEL:
                return SERVED if end.name == PICKED_UP else EXPIRED
            outcome = CANCELLED
        wasted = False
        if BREW in begun:
            wasted = (yield Activity(DISCARD)).detail != workflow_messages.NEVER_DONE
        if RESERVE in begun and not wasted:
            yield Activity(RETURN)
        if PAY in begun and (refund_late or outcome == REFUSED or not wasted):
            yield Activity(REFUND)
        return outcome

    return order


class Ready(Message, label="Coffee is ready", says="Your coffee is ready"):
    """The notifier tells the customer that the coffee is ready."""


class QueryStatus(Message, label="Status?", says="What is the status of the order?"):
    """The customer asks the server for the status, and the server asks the worker."""

    history: tuple[HistoryEvent, ...]


class Status(
    Message, label="Status: {status}", reply=True, says="The status of the order is ‘{status}’"
):
    """The worker answers the query, and the server forwards the answer to the customer."""

    status: str


class Customer(Client):
    """The customer orders a coffee, and picks it up or cancels the order."""

    chips = ("news",)
    news: str | None = durable(None)

    @request("Send a duplicate of the order")
    def order_again(self) -> None:
        """{self} sends the same order again."""
        why = "the customer is impatient; a repeated order starts no second workflow"
        self.send("server", workflow_messages.StartWorkflow(), why, workflow_messages.ONE_RUN)

    @request("Cancel the order")
    def cancel(self) -> None:
        """{self} cancels the order."""
        self.send(
            "server",
            workflow_messages.Signal(CANCEL),
            "the customer no longer wants the coffee",
            SIGNALLED,
        )

    @request("Ask for the status")
    def ask(self) -> None:
        """{self} asks for the status of the order."""
        self.send("server", QueryStatus(()), "the customer wants to know the status", QUERIED)

    @upon(Ready)
    def hear(self, sender: str, ready: Ready) -> None:
        """{self} hears that the coffee is ready."""
        self.news = "ready"
        if self.protocol.comes:
            why = f"the customer needs {quantity(self.protocol.comes, 'tick')} to reach the counter"
            self.set_timer("walk", self.protocol.comes, why=why)

    @timeout("walk", title="arrival timer")
    def pick_up(self) -> None:
        """{self} arrives to pick up the coffee."""
        why = "the customer has reached the counter"
        self.send("server", workflow_messages.Signal(PICKED_UP), why, SIGNALLED)

    @upon(Status)
    def read(self, sender: str, status: Status) -> None:
        """{self} learns that the status of the order is “{status}”."""

    @upon(workflow_messages.WorkflowClosed)
    def learn(self, sender: str, closed: workflow_messages.WorkflowClosed) -> None:
        """{self} learns that the result of the order is “{result}”."""
        self.news = closed.result

    def waits_for(self) -> Waits | None:
        """For the confirmation of the server, then for the coffee."""
        return super().waits_for() or (None if self.news else Waits("the coffee", ("notifier",)))

    def shown_as(self) -> NodeStatus:
        if self.news:
            return NodeStatus("informed", self.news)
        return NodeStatus("waiting", lasts=Lasting.WAITING, reason="waits for the coffee")


class Counter(Server):
    """The server stores the history of the order, assigns tasks, and repeats failed tasks."""

    @upon(QueryStatus)
    def look(self, sender: str, query: QueryStatus) -> None:
        """{self} sends the history to the worker to learn the status of the order."""
        asked = QueryStatus(tuple(self.history))
        events = quantity_or_no(len(self.history), "event")
        why = f"the worker must replay {events} to find the status"
        self.send("worker", asked, why, QUERIED)

    @upon(Status)
    def pass_on(self, sender: str, status: Status) -> None:
        """{self} forwards the status of the order to the customer."""
        self.send("customer", status, "the customer has asked for the status", QUERIED)


class Barkeeper(Worker):
    """The worker finds the next step of the workflow by a replay, and stores no data."""

    @upon(QueryStatus)
    def tell(self, sender: str, query: QueryStatus) -> None:
        """{self} replays the history to find the status of the order."""
        found = workflow_history.replay(self.protocol.program(self.code), query.history)
        ended = workflow_history.result(query.history)
        status = ended or f"waits for {found.waiting}" if query.history else "no order"
        events = quantity_or_no(len(query.history), "event")
        self.send(sender, Status(status), f"the replay of {events} shows the status", QUERIED)


class Payment(Service):
    """The Payment Service charges the customer, and refunds the customer if the order fails."""

    chips = ("charged", "refunded")
    charged: int = durable(0)
    refunded: int = durable(0)

    def act(self, activity: str) -> None:
        """Charges the customer, or refunds every charge."""
        if activity == PAY:
            self.charged += 1
            self.because(f"the coffee must be paid; this is charge number {self.charged}")
        else:
            self.refunded = self.charged
            charges = quantity_or_no(self.charged, "charge")
            self.because(f"the customer gets no coffee; {charges} must be refunded")

    def effects(self) -> NodeStatus:
        return payment_status(self.charged, self.refunded)


class Barista(Service):
    """The barista brews the coffee in several parts, and discards the coffee of a failed order."""

    chips = ("brewed", "discarded")
    brewed: int = durable(0)
    discarded: int = durable(0)

    def act(self, activity: str) -> str | None:
        """Finishes a coffee, or discards the coffee if there is one."""
        if activity == BREW:
            self.brewed += 1
            self.because(
                f"the last part of brewing is finished; this is coffee number {self.brewed}"
            )
            return None
        there = self.brewed > self.discarded
        self.discarded = self.brewed
        self.because(
            "the customer does not get the coffee" if there else "there is no coffee to discard"
        )
        return None if there else workflow_messages.NEVER_DONE

    def effects(self) -> NodeStatus:
        if self.brewed == self.discarded == 1:
            return NodeStatus("discarded")
        return effect_status("brewed", self.brewed)


class Inventory(Service):
    """The Inventory Service reserves the ingredients, and takes unused ingredients back."""

    chips = ("stock",)
    stock: int = durable(BEANS)

    def act(self, activity: str) -> None:
        """Takes the ingredients for one coffee from the stock, or puts them back."""
        self.stock = self.stock - 1 if activity == RESERVE else BEANS
        coffees = quantity_or_no(self.stock, "coffee")
        self.because(f"after {activity}, the stock contains the ingredients for {coffees}")

    def effects(self) -> NodeStatus:
        return effect_status("reserved", BEANS - self.stock)


class Notifier(Service):
    """The notifier calls the customer when the coffee is ready."""

    chips = ("calls",)
    calls: int = durable(0)

    def act(self, activity: str) -> None:
        """Calls the customer."""
        self.calls += 1
        why = f"the coffee is ready; this is call number {self.calls}"
        self.send("customer", Ready(), why, workflow_messages.COMMANDED)

    def effects(self) -> NodeStatus:
        return NodeStatus(quantity_or_no(self.calls, "call"), filled=self.calls > 0)


class CoffeeShop(WorkflowProtocol):
    """One coffee order that a workflow with four activities processes."""

    title = "Coffee shop"
    family = "Services"
    shelf = 100
    links = "may lose, delay and duplicate messages; server and services keep their databases"
    faults = frozenset(Fault) - faults(Fault.TRAITOR, Fault.OVERTAKE)
    roles = (Customer, Counter, Barkeeper, Payment, Barista, Inventory, Notifier)
    layout = "layers: Customer / Counter / Barkeeper / Payment Barista Inventory Notifier"
    messages = (*workflow_messages.MESSAGES, workflow_messages.Signal, Ready, QueryStatus, Status)
    undoes = UNDOES
    services = SERVICES

    keys: bool = switch(
        True, label="Idempotency keys",
        help="A service recognises a repeated request and does not run the activity again.",
    )  # fmt: skip
    attempts: int = param(
        0, lo=0, hi=10, label="Maximum attempts",
        help="An activity fails for good after this many attempts; 0 means no limit.",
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

    def result_of(self, view: View) -> str:
        """The result of the workflow, and what the customer has paid."""
        payment = view.get("payment", Payment)
        paid = payment_in_words(payment.charged, payment.refunded)
        said = view.get("server", Counter).order_in_words()
        discarded = view.get("barista", Barista).discarded
        return f"{said} The coffee is discarded. {paid}" if discarded else f"{said} {paid}"

    @usual_request("ask", "Ask for the status", "")
    def customers(self, view: View) -> list[Customer]:
        return list(view.each(Customer))

    @state_view("Was one coffee paid for and served?")
    def history(self, view: Scene) -> Ledger:
        """The server's history, above what the services have really done."""
        return history_ledger(view, EFFECTS)

    @safety(
        "The customer is charged at most once, and at most one coffee is brewed",
        title="At-most-once execution",
    )
    def at_most_once(self, view: View) -> str | None:
        """Needs idempotency keys, because the server repeats a request without an answer."""
        charged, brewed = view.get("payment", Payment).charged, view.get("barista", Barista).brewed
        if max(charged, brewed) <= 1:
            return None
        said = repeated_effect(charged, brewed, "coffee")
        cells = {"Payment" if charged > 1 else "Coffee": "repeated for one order"}
        return Violation(said, "payment.charged", "barista.brewed", cells=cells)

    @safety(
        "No order ends with a payment but no brewed coffee, with a coffee that is neither paid for "
        "nor discarded, with a second refund, or with a wrong stock",
        title="Atomicity",
    )
    def settled(self, view: View) -> str | None:
        """A second charge or coffee for a paid order is left to `at_most_once`."""
        result, payment = view.get("server", Counter).result, view.get("payment", Payment)
        barista, used = view.get("barista", Barista), BEANS - view.get("inventory", Inventory).stock
        paid, drinks = payment.charged - payment.refunded, barista.brewed - barista.discarded
        late = result == CANCELLED and not self.refund_late and barista.discarded
        good = (1, 1) if result in (SERVED, EXPIRED) else (int(bool(late)), 0)
        right_stock = used in (barista.brewed, min(barista.brewed, 1))
        if result is None or ((min(paid, 1), min(drinks, 1)) == good and right_stock):
            return None
        payments, coffees = quantity_or_no(paid, "payment"), quantity_or_no(drinks, "coffee")
        said = f"The result is “{result}”, but there are {payments}, {coffees} and "
        said += f"ingredients used for {quantity_or_no(used, 'coffee')}."
        cells = wrong_effects(EFFECTS, (paid, used, drinks), (good[0], barista.brewed, good[1]))
        return Violation(said, "server.result", *BOOKS, cells=cells)

    @liveness("The order eventually ends", title="Termination")
    def ends_well(self, view: View) -> str | None:
        """Needs the server, the worker and the services to restart after a crash."""
        if view.get("server", Counter).result:
            return None
        return Violation("The order has not ended yet.", "server", *BOOKS)

    @witness(
        "A situation to look for: the shop refunds a payment or discards a coffee",
        title="Compensation",
    )
    def made_good(self, view: View) -> str | None:
        """Happens after a cancellation, or after an activity that has failed for good."""
        payment, barista = view.get("payment", Payment), view.get("barista", Barista)
        if not payment.refunded and not barista.discarded:
            return None
        payments = quantity_or_no(payment.refunded, "payment")
        coffees = quantity_or_no(barista.discarded, "coffee")
        return f"The shop has refunded {payments} and discarded {coffees}."

    free_play = FreePlay()
    presets = (
        Preset(
            "lost-payment-result", "No idempotency keys: the customer pays twice",
            "keys=0&do=drop:payment~server.ActivityCompleted",
            "The result of the payment is dropped, so the server requests the payment again. "
            "Without idempotency keys, the Payment Service charges the customer twice.",
            "Turn on “Idempotency keys”: the customer then pays only once.",
            action=Action("Turn on “Idempotency keys”",
                "do=drop:payment~server.ActivityCompleted", ("payment.charged=1",)),
        ),
        Preset(
            "happy", "No faults: one coffee is paid for and served", "",
            "The shop takes the payment, reserves the ingredients, brews the coffee and calls the "
            "customer. The customer picks up the coffee, and the history ends with 35 events.",
            "Crash the Worker at tick 10 and restart it at tick 20: the coffee is still served.",
            action=Action("Crash and restart the Worker",
                "do=crash:worker@10&do=recover:worker@20",
                ("server.history~TaskTimedOut", "server.result=served")),
        ),
        Preset(
            "machine-broken", "Brewing fails three times: refund",
            "attempts=3&do=request:barista:break_down:times=3@0",
            "Brewing fails three times. The shop refuses the order, puts the ingredients back into "
            "stock and refunds the customer.",
            "Let the Barista fail only its next 2 attempts: the third attempt succeeds.",
            action=Action("Let the Barista fail only twice",
                "attempts=3&do=request:barista:break_down:times=2@0", ("server.result=served",)),
        ),
        Preset(
            "broken-twice", "Retries: the third attempt succeeds",
            "do=request:barista:break_down:times=2@0",
            "Brewing fails twice and succeeds at the third attempt. The history ends with 35 "
            "events, as without a failure: retries add no events.",
            "Set “Maximum attempts” to 2: the shop then refuses the order and refunds the "
            "customer.",
            action=Action("Set “Maximum attempts” to 2", "&attempts=2",
                ("server.result=refused", "payment.refunded=1")),
        ),
        Preset(
            "worker-dies", "Replay: the worker crashes after the payment",
            "do=crash:worker@6&do=recover:worker@20",
            "The worker crashes and loses its memory. After the restart, the worker replays the "
            "history, finds the finished payment, and reserves the ingredients next.",
            "Crash the Server at tick 6 instead and restart it at tick 20: the server still has "
            "the history after the restart.",
            at=27,
            action=Action("Crash the Server instead", "do=crash:server@6&do=recover:server@20",
                ("server.result=served", "server.history~TakePayment (attempt 2")),
        ),
        Preset(
            "barista-faints", "Heartbeats: brewing resumes after a crash",
            "pieces=9&do=crash:barista@21&do=recover:barista@25",
            "The barista crashes after 3 of 9 parts of brewing, and the heartbeats stop. The "
            "server starts a second attempt, and the barista continues with part 4.",
            "Restart the Barista only at tick 60: until tick 60, the server repeats its request.",
            action=Action("Restart the Barista only at tick 60",
                "pieces=9&do=crash:barista@21&do=recover:barista@60",
                ("server.result=served", "sent=37")),
        ),
        Preset(
            "out-of-milk", "Out of milk: the payment is refunded", "do=request:inventory:refuse@0",
            "The Inventory Service refuses to reserve the ingredients. The server does not retry "
            "after a refusal; the shop refunds the customer.",
            "Let the Payment Service refuse all orders too: the customer pays nothing and needs no "
            "refund.",
            action=Action("Let the Payment Service refuse too", "&do=request:payment:refuse@0",
                ("payment.charged=0", "payment.refunded=0")),
        ),
        Preset(
            "cancel-early", "Cancelled before brewing: refund", "do=request:customer:cancel@4",
            "The customer cancels the order during the payment. The shop finishes the payment, "
            "refunds the customer and does not brew a coffee.",
            "Cancel the order at tick 20 instead: the barista brews the coffee and discards it.",
            action=Action("Cancel the order at tick 20 instead", "do=request:customer:cancel@20",
                ("barista.discarded=1",)),
        ),
        Preset(
            "cancel-late", "Cancelled during brewing: no refund",
            "refund_late=0&do=request:customer:cancel@20",
            "The customer cancels the order during brewing. The barista finishes the coffee and "
            "discards it, and the shop keeps the money.",
            "Turn on “Refund after brewing”: the shop then refunds the customer.",
            action=Action("Turn on “Refund after brewing”", "do=request:customer:cancel@20",
                ("payment.refunded=1",)),
        ),
        Preset(
            "nobody-comes", "Durable timer: an uncollected order expires", "comes=0",
            "The shop calls the customer, but the customer never comes. The pickup timer fires "
            "after 40 ticks, and the order expires.",
            "Set “Customer arrives after” to 4: the customer then picks up the coffee in time.",
            action=Action("Set “Customer arrives after” to 4", "", ("server.result=served",)),
        ),
        Preset(
            "impatient", "A duplicate order starts no second workflow",
            "do=request:customer:order_again@1",
            "The customer sends the same order twice. The server recognises the order and starts "
            "only one workflow, so the customer pays once.",
            "Send the order a third time, during brewing: the customer still pays only once.",
            action=Action("Send the order a third time", "&do=request:customer:order_again@20",
                ("payment.charged=1", "sent=32")),
        ),
        Preset(
            "how-is-it", "A status query leaves the history unchanged",
            "do=request:customer:ask@16",
            "The customer asks for the status during brewing. The worker replays the history to "
            "find the status, and the query adds no event to the history.",
            "Crash the Worker at tick 15: no worker then replays the history, and the customer "
            "gets no answer.",
            action=Action("Crash the Worker at tick 15", "&do=crash:worker@15",
                ("customer.news=null", "not ends_well")),
        ),
    )  # fmt: skip
