"""Coffee shop: the code of the workflow, and what each service does in an activity.

The rules of the engine are in `protocols/services/`: replay in `workflow_history.py`, timeouts and
retries in `workflow_server.py`, the worker and idempotency keys in `workflow_nodes.py`, and the
step from one order to the next in `workflow_orders.py`.
"""

from __future__ import annotations

from collections.abc import Sequence

from protocols.kernel import Message, durable, ghost, quantity, recovered, request, timeout, upon
from protocols.kernel import Status as NodeStatus

from .._shared.texts.side_effect_texts import effect_status, payment_status
from .._shared.texts.verb_agreement import quantity_or_no
from .._shared.workflow import workflow_history, workflow_messages
from .._shared.workflow.workflow_history import Activity, HistoryEvent
from .._shared.workflow.workflow_orders import Client, Server, Service, Worker

PAY, RESERVE, BREW, SERVE = "TakePayment", "ReserveIngredients", "Brew", "Serve"
REFUND, RETURN, DISCARD = "Refund", "ReturnIngredients", "DiscardDrink"
STEPS = (PAY, RESERVE, BREW, SERVE)
UNDOES = {REFUND: PAY, RETURN: RESERVE, DISCARD: BREW}
SERVICES = {PAY: "payment", RESERVE: "inventory", BREW: "barista", SERVE: "notifier"}
SERVED, EXPIRED, CANCELLED, REFUSED = "served", "expired", "cancelled", "refused"
CANCEL, PICKED_UP = "cancel", "picked_up"
READY = "ready"
BEANS = 5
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
            if not end.ok and SERVE not in begun:  # after an unconfirmed call the customer may come
                break
        else:
            if_nobody_comes = EXPIRED if end.ok else REFUSED
            end = yield workflow_history.Timer("pickup", patience, until=(PICKED_UP, CANCEL))
            outcome = {PICKED_UP: SERVED, CANCEL: CANCELLED}.get(end.name, if_nobody_comes)
            if outcome in (SERVED, EXPIRED):
                return outcome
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
    per_instance = (*Client.per_instance, "walk", "was_called")
    was_called: bool = ghost(False, in_events=False)

    def knows_result(self) -> bool:
        """A coffee that is ready can still expire or be cancelled."""
        return self.news not in (None, READY)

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
        self.was_called = True
        if self.knows_result():
            self.narrate(f"{self.title} ignores the call, because the order has already ended.")
            return
        self.news = READY
        self.await_result()
        self.walk_to_counter()

    @recovered
    def restart(self) -> None:
        """{self} asks the server to process an order."""
        super().restart()
        # The customer may have sent “picked_up” before: only the first signal ends the wait.
        if self.news == READY:
            self.walk_to_counter()

    def walk_to_counter(self) -> None:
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
        ended = workflow_history.result((*query.history, *found.commands))
        status = ended or f"waits for {found.waiting}" if query.history else "no order"
        events = quantity_or_no(len(query.history), "event")
        self.send(sender, Status(status), f"the replay of {events} shows the status", QUERIED)


class Payment(Service):
    """The Payment Service charges the customer, and refunds the customer if the order fails."""

    chips = per_order = ("charged", "refunded")
    charged: int = durable(0)
    refunded: int = durable(0)

    def act(self, activity: str) -> None:
        """Charges the customer, or refunds every charge."""
        if activity == PAY:
            self.charged += 1
            self.because(f"the coffee must be paid for; this is charge number {self.charged}")
        else:
            self.refunded = self.charged
            charges = quantity_or_no(self.charged, "charge")
            self.because(f"the customer gets no coffee; {charges} must be refunded")

    def effects(self) -> NodeStatus:
        return payment_status(self.charged, self.refunded)


class Barista(Service):
    """The barista brews the coffee in several parts, and discards the coffee of a failed order."""

    chips = per_order = ("brewed", "discarded")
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


class Inventory(Service, added=("available",)):
    """The Inventory Service reserves the ingredients, and takes unused ingredients back."""

    chips = ("stock",)
    per_order = ("stock", "available")
    stock: int = durable(BEANS)
    available: int = durable(BEANS)  # the stock with what this order has reserved

    @property
    def reserved(self) -> int:
        """For how many coffees this order has taken ingredients."""
        return self.available - self.stock

    def turn_to(self, order: int) -> None:
        """All orders share the stock. A record counts from a full one, so that records repeat."""
        stock = self.stock
        self.stock, self.available = BEANS - self.reserved, BEANS
        super().turn_to(order)
        self.stock, self.available = stock, stock + self.reserved

    def begin_instance(self, number: int) -> None:
        """An empty stock is refilled for a new order."""
        super().begin_instance(number)
        if self.stock <= 0:
            self.stock = self.available = BEANS
            self.narrate(f"{self.title} refills its empty stock for order {number}.")

    def act(self, activity: str) -> None:
        """Takes the ingredients for one coffee from the stock, or puts them back."""
        self.stock = self.stock - 1 if activity == RESERVE else self.available
        coffees = quantity_or_no(self.stock, "coffee")
        self.because(f"after {activity}, the stock contains the ingredients for {coffees}")

    def effects(self) -> NodeStatus:
        return effect_status("reserved", self.reserved)


class Notifier(Service):
    """The notifier calls the customer when the coffee is ready."""

    chips = per_order = ("calls",)
    calls: int = durable(0)

    def act(self, activity: str) -> None:
        """Calls the customer."""
        self.calls += 1
        why = f"the coffee is ready; this is call number {self.calls}"
        self.send("customer", Ready(), why, workflow_messages.COMMANDED)

    def effects(self) -> NodeStatus:
        return NodeStatus(quantity_or_no(self.calls, "call"), filled=self.calls > 0)
