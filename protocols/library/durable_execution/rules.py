"""Durable execution: the code of the workflow, and what each service does in an activity.

The rules of the engine are in `protocols/services/`: replay in `workflow_history.py`, timeouts and
retries in `workflow_server.py`, the worker and idempotency keys in `workflow_nodes.py`, and the
step from one order to the next in `workflow_orders.py`.
"""

from __future__ import annotations

from collections.abc import Sequence

from protocols.kernel import Message, Status, durable, request, upon

from .._shared.texts.side_effect_texts import effect_status, payment_status
from .._shared.texts.verb_agreement import quantity_or_no
from .._shared.workflow import workflow_history, workflow_messages
from .._shared.workflow.workflow_orders import Client, Service, Worker

PAY, RESERVE, SHIP, TELL = "ProcessPayment", "ReserveInventory", "ShipOrder", "NotifyCustomer"
REFUND, RELEASE, RECALL = "RefundPayment", "ReleaseInventory", "RecallParcel"
STEPS = (PAY, RESERVE, SHIP, TELL)
UNDOES = {REFUND: PAY, RELEASE: RESERVE, RECALL: SHIP}
UNDONE_BY = {step: undo for undo, step in UNDOES.items()}
SERVICES = {PAY: "payment", RESERVE: "inventory", SHIP: "shipping", TELL: "notification"}
SHIPPED, CANCELLED, DONE = "shipped", "cancelled", "done"
ORIGINAL, SWAPPED = "original", "swapped"
STOCK = 3  # items in a full stock


def order_flow(steps: Sequence[str], pause: int) -> workflow_history.Program:
    """The whole code of the workflow: the activities in order, and their compensations."""

    def order(_signals: Sequence[str]) -> workflow_history.Code:
        compensations: list[str] = []
        for step in steps:
            if step == SHIP and pause:
                yield workflow_history.Timer("pause", pause)
            end = yield workflow_history.Activity(step)
            if step == TELL:
                break  # the parcel is on its way, even if the email to the customer fails
            if end.detail != workflow_messages.REFUSED:  # any other failure may have taken effect
                compensations.append(UNDONE_BY[step])
            if not end.ok:
                for undo in reversed(compensations):
                    yield workflow_history.Activity(undo)
                return CANCELLED
        return SHIPPED if SHIP in steps else DONE

    return order


class Mail(Message, label="Email: {news}", says="Your order has been {news}"):
    """The Notification Service tells the customer that the parcel is on its way."""

    news: str


class Customer(Client):
    """The customer places an order and waits for news of the order."""

    chips = ("news",)

    @upon(Mail)
    def read(self, sender: str, mail: Mail) -> None:
        """{self} learns from an email that the order has been {news}."""
        self.news = mail.news
        self.await_result()


class Coder(Worker):
    """The worker finds the next step of the workflow by a replay, and stores no data."""

    @request("Deploy code", code=(ORIGINAL, SWAPPED))
    def deploy(self, code: str) -> None:
        """{self} now has the {code} version of the workflow code."""
        self.code = code


class Payment(Service):
    """The Payment Service charges the customer, and refunds the customer if the order fails."""

    chips = per_order = ("charged", "refunded")
    charged: int = durable(0)
    refunded: int = durable(0)

    def act(self, activity: str) -> None:
        """Charges the customer, or refunds every charge."""
        if activity == PAY:
            self.charged += 1
            self.because(f"the order must be paid for; this is charge number {self.charged}")
        else:
            self.refunded = self.charged
            self.because(
                f"the order has failed; {quantity_or_no(self.refunded, 'charge')} must be refunded"
            )

    def effects(self) -> Status:
        return payment_status(self.charged, self.refunded)


class Inventory(Service):
    """The Inventory Service reserves the goods, and releases them if the order fails."""

    chips = per_order = ("reserved",)
    stock: int = durable(STOCK)
    reserved: int = durable(0)

    def begin_instance(self, number: int) -> None:
        """An empty stock is refilled for a new order."""
        super().begin_instance(number)
        if not self.stock:
            self.stock = STOCK
            self.narrate(f"{self.title} refills its empty stock for order {number}.")

    def act(self, activity: str) -> None:
        """Takes one item from the stock, or puts the reserved items back."""
        taken = min(1, self.stock) if activity == RESERVE else -self.reserved
        self.stock, self.reserved = self.stock - taken, self.reserved + taken
        self.because(f"after {activity}, the stock contains {quantity_or_no(self.stock, 'item')}")

    def effects(self) -> Status:
        return effect_status("reserved", self.reserved)


class Shipping(Service):
    """The Shipping Service packs and ships the parcel."""

    chips = per_order = ("shipped",)
    shipped: int = durable(0)

    def act(self, activity: str) -> None:
        """Ships the parcel, or recalls it."""
        self.shipped = self.shipped + 1 if activity == SHIP else 0
        self.because(f"the number of shipped parcels is now {self.shipped}")

    def effects(self) -> Status:
        return effect_status("shipped", self.shipped)


class Notification(Service):
    """The Notification Service writes to the customer."""

    chips = per_order = ("mails",)
    mails: int = durable(0)

    def act(self, activity: str) -> None:
        """Sends an email to the customer."""
        self.mails += 1
        why = f"the server has requested {activity}; this is email number {self.mails}"
        self.send("customer", Mail(SHIPPED), why, workflow_messages.COMMANDED)

    def effects(self) -> Status:
        return Status(quantity_or_no(self.mails, "email"), filled=self.mails > 0)
