"""Total order by a sequencer: one member numbers the broadcasts as they reach it."""

from __future__ import annotations

from protocols.kernel import Message, durable, upon

from . import narration
from .member import Member


class Order(Message, label="{name} is number {number}"):
    """The sequencer announces the sequence number of a broadcast."""

    name: str
    number: int


class Follower(Member):
    """A replica that delivers the broadcasts in the order of the sequencer's numbers."""

    numbers: dict[str, int] = durable({})  # a number can arrive before its broadcast

    def order(self, name: str) -> None:
        delivered = self.deliver_in_sequence()
        self.because(narration.why_follow_numbers(self, name, delivered, has_number_arrived=False))

    @upon(Order)
    def on_order(self, sender: str, order: Order) -> None:
        """{self} learns the number of {name}, and delivers the broadcasts that are next."""
        if order.name in self.numbers or self.has_delivered(order.name):
            self.because(narration.why_ignore_copy(self, f"the number of {order.name}"))
            return
        self.numbers[order.name] = order.number
        delivered = self.deliver_in_sequence()
        self.because(
            narration.why_follow_numbers(self, order.name, delivered, has_number_arrived=True)
        )

    def deliver_in_sequence(self) -> list[str]:
        """Returns the broadcasts that it has delivered."""
        delivered = []
        while name := next(filter(self.is_next, self.queue), None):
            self.deliver(name)
            delivered.append(name)
        return delivered

    def is_next(self, name: str) -> bool:
        if self.mutated("ignores-gaps"):
            return name in self.numbers
        return self.numbers.get(name) == self.delivered_count + 1

    def held_back(self) -> list[str]:
        numbered = [name for name in self.queue if name in self.numbers]
        return sorted(numbered, key=self.numbers.__getitem__)

    def forget(self, name: str) -> None:
        super().forget(name)
        del self.numbers[name]


class Sequencer(Member):
    """The replica that numbers each broadcast on arrival, and so can deliver it immediately."""

    def order(self, name: str) -> None:
        number = self.delivered_count + 1
        self.deliver(name)
        why = narration.why_assign_number(self, name, number)
        self.because(why)
        self.broadcast(Order(name, number), why.why, why.rule)
