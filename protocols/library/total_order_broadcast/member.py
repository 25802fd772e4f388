"""What a member does with every ordering: it sends, receives and delivers broadcasts."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import Message, Node, durable, request, upon

from . import narration
from .account import OPENING_BALANCE, OPERATIONS, balance_after
from .notation import broadcast_name, count_of, sender_of

if TYPE_CHECKING:
    from . import TotalOrderBroadcast

REMEMBERED_DELIVERIES_MAX: Final = 20  # so that the state does not grow in a long run


class Broadcast(Message, label="{name}: {operation}"):
    """An operation on the account, which its sender sends to all other members."""

    name: str
    operation: str


class Member(Node["TotalOrderBroadcast"]):
    """A replica of the account that delivers each broadcast as soon as it arrives."""

    chips = ("queue", "balance")
    display = {"queue": "order", "delivered": "order"}
    balance: int = durable(OPENING_BALANCE)
    queue: list[str] = durable([])  # the hold-back queue: received, but not delivered yet
    delivered: list[str] = durable([])  # the latest deliveries
    delivered_count: int = durable(0)
    operations: dict[str, str] = durable({})
    # These two recognise duplicates: the highest count from each sender, and the gaps below it.
    highest: dict[str, int] = durable({})
    skipped: list[str] = durable([])

    @request("Broadcast an operation…", operation=OPERATIONS)
    def submit(self, operation: str) -> None:
        """{self} broadcasts an operation, and receives its own broadcast immediately."""
        name = broadcast_name(self.id, self.highest.get(self.id, 0) + 1)
        self.broadcast(Broadcast(name, operation), narration.why_broadcast(name))
        self.receive(name, operation)

    @upon(Broadcast)
    def on_broadcast(self, sender: str, message: Broadcast) -> None:
        """{self} receives {name} from {sender}."""
        if self.has_received(message.name):
            self.because(narration.why_ignore_copy(self, message.name))
            return
        self.receive(message.name, message.operation)

    def receive(self, name: str, operation: str) -> None:
        self.note_received(name)
        self.operations[name] = operation
        self.queue.append(name)
        self.order(name)

    def order(self, name: str) -> None:
        """Decides when a new broadcast is delivered. Each ordering replaces this method."""
        self.deliver(name)
        self.because(narration.why_deliver_on_arrival(self, name))

    def deliver(self, name: str) -> None:
        self.queue.remove(name)
        self.balance = balance_after(self.balance, self.operations[name])
        self.delivered.append(name)
        self.delivered_count += 1
        if len(self.delivered) > REMEMBERED_DELIVERIES_MAX:
            self.forget(self.delivered.pop(0))

    def forget(self, name: str) -> None:
        del self.operations[name]

    def note_received(self, name: str) -> None:
        sender, count = sender_of(name), count_of(name)
        highest = self.highest.get(sender, 0)
        if count < highest:
            self.skipped.remove(name)
        else:
            self.skipped += [broadcast_name(sender, gap) for gap in range(highest + 1, count)]
            self.highest[sender] = count

    def has_received(self, name: str) -> bool:
        return count_of(name) <= self.highest.get(sender_of(name), 0) and name not in self.skipped

    def has_delivered(self, name: str) -> bool:
        return self.has_received(name) and name not in self.queue

    def held_back(self) -> list[str]:
        """The broadcasts that have their final place in the order, and wait for an earlier one."""
        return []
