"""The roles of durable execution for one order after another. Each order has its own workflow.

They extend the roles of `workflow_server` and `workflow_nodes`. The protocol has the parameter
`poll`, and GetResult among its messages.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, ClassVar, Final

from protocols.kernel import (
    Explanation,
    Message,
    Repeating,
    Status,
    durable,
    recovered,
    request,
    timeout,
    upon,
)
from protocols.services.idempotence_reason import ONCE

from . import workflow_nodes, workflow_server
from .repeated_orders import OrderKeeper
from .workflow_messages import ActivityTask, WorkflowClosed, WorkflowStarted

_POLL_TICKS: Final = 45  # longer than an order without faults takes
_POLLED: Final = "Temporal SDKs: a client asks the server for the result until it has the result"


class GetResult(Message, label="Result?", says="What is the result of my order?"):
    """The customer asks the server for the result of the workflow."""


class Client(Repeating[Any], workflow_nodes.Client):
    """The client places the next order when it knows the result of the previous order."""

    per_instance: ClassVar[tuple[str, ...]] = ("accepted", "news", "poll")
    news: str | None = durable(None)

    def knows_result(self) -> bool:
        """Whether `news` says how the latest order has ended."""
        return self.news is not None

    @request("Place the next order")
    def next_order(self) -> None:
        """{self} places order {instance}."""
        if not self.knows_result():
            self.narrate(f"{self.title} still waits for the result of order {self.instance}.")
            return
        # The client learns a result only when the money and the goods of its order are settled
        # (Atomicity), so the services may ignore late tasks of that order.
        self.begin_instance(self.instance + 1)
        self.place()

    @recovered
    def restart(self) -> None:
        """{self} asks the server to process an order."""
        self.place()
        self.await_result()

    @upon(WorkflowStarted)
    def trust(self, sender: str, answer: WorkflowStarted) -> None:
        """{self} learns that the server has recorded the order."""
        super().trust(sender, answer)
        self.await_result()

    @timeout("poll", title="result timer")
    def ask_for_result(self) -> None:
        """{self} asks the server for the result of order {instance}."""
        self.send("server", GetResult(), "the result of the order has not arrived", _POLLED)
        self.await_result()

    @upon(WorkflowClosed)
    def learn(self, sender: str, closed: WorkflowClosed) -> None:
        """{self} learns that the result of the order is “{result}”."""
        self.news = closed.result
        self.await_result()

    def await_result(self) -> None:
        """Keeps the timer running as long as the result is missing."""
        if self.knows_result():
            self.cancel_timer("poll", why=f"{self.title} knows the result of the order")
        elif self.protocol.poll and self.accepted:
            self.set_timer("poll", _POLL_TICKS, why="the result of the order may get lost")


class Server(OrderKeeper[Any], workflow_server.Server):
    """The server stores the history of the workflow, assigns tasks, and repeats failed tasks."""

    per_order = ("result",)
    per_instance = ("history", "task")

    def on_later_instance(self, sender: str, message: Message) -> None:
        """The customer repeats the next order, so the running workflow can end first."""
        if self.history and not self.result:
            self.narrate(f"{self.title} must finish order {self.instance} before the next order.")
        else:
            super().on_later_instance(sender, message)

    def on_late_message(self, sender: str, message: Message) -> None:
        """The workflow of an earlier order has ended."""
        self.narrate(f"{self.title} ignores the message, because order {self.instance} has ended.")

    @upon(GetResult)
    def tell_result(self, sender: str, question: GetResult) -> None:
        """{self} tells {sender} the result of the order."""
        if self.result:
            self.send(sender, WorkflowClosed(self.result), "the workflow has ended", _POLLED)
        else:
            self.narrate(f"{self.title} has no result yet, because the workflow is still running.")

    def send(
        self, to: str | Iterable[str], message: Message, why: str | Explanation = "", rule: str = ""
    ) -> None:
        """Each order has its own idempotency keys."""
        if isinstance(message, ActivityTask):
            message = message.but(key=message.key.replace("order-1/", f"order-{self.instance}/"))
        super().send(to, message, why, rule)

    def order_in_words(self) -> str:
        """From the second order on, the sentence has its number."""
        said = super().order_in_words()
        return said if self.instance == 1 else said.replace("The order", f"Order {self.instance}")


class Worker(Repeating[Any], workflow_nodes.Worker, added=("instance",)):
    """The worker finds the next step of the workflow by a replay, and stores no data."""

    instance: int = 1  # the order of the latest task, which the answer names

    def on_earlier_instance(self, sender: str, message: Message) -> None:
        """The worker answers for any order."""
        self.begin_instance(message.instance)


class Service(OrderKeeper[Any], workflow_nodes.Service, added=("accepts_next",)):
    """A service runs activities, and runs each activity with an idempotency key only once."""

    per_instance = ("doing", "pieces", "reports", "piece", "report")
    accepts_next: bool = durable(False)

    @request("Refuse all orders")
    def refuse(self) -> None:
        """{self} will refuse every order from now on."""
        if self.refusing and not self.accepts_next:
            self.narrate(f"{self.title} already refuses all orders.")
        super().refuse()
        self.accepts_next = False

    @request("Accept orders again")
    def accept_orders(self) -> None:
        """{self} will accept the next order."""
        # Not the current one: a late copy of a refused task would run, and nobody would undo it.
        if self.refusing and not self.accepts_next:
            self.accepts_next = True
        else:
            self.narrate(f"{self.title} already accepts new orders.")

    def begin_instance(self, number: int) -> None:
        """The first task of a new order has arrived."""
        super().begin_instance(number)
        if self.accepts_next:
            self.refusing = self.accepts_next = False

    def on_late_message(self, sender: str, message: Message) -> None:
        """Without a key, the task of an order that has ended looks like a new one."""
        assert isinstance(message, ActivityTask)
        task = f"a late request for {message.activity} of order {self.instance}"
        if message.key or self.refusing:
            self.narrate(f"{self.title} ignores {task}.")
            if message.key:
                self.because(f"the key {message.key} belongs to an order that has ended", ONCE)
        else:
            self.narrate(f"{self.title} runs {task}.")
            self.act(message.activity)

    def shown_as(self) -> Status:
        """Names the order of its effects, which stay until the next order reaches the service."""
        status = super().shown_as()
        if self.accepts_next and status.detail == "refusing":
            status = status._replace(detail="")
        if status.detail or (self.instance == 1 and not status.filled):
            return status
        return status._replace(detail=f"order {self.instance}")
