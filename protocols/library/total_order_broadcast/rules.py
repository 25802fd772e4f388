"""Total order by agreed priorities (ISIS). The other ordering is in sequencer.py."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Message, durable, request, upon

from . import narration
from .member import Member
from .notation import Priority, sender_of

STARTING_NUMBERS: Final = tuple(map(str, range(1, 31)))


class Proposal(Message, label="{name}: proposed {number}.{member}", reply=True):
    """A member proposes a priority for a broadcast to the sender of that broadcast."""

    name: str
    number: int
    member: int


class Agreed(Message, label="{name}: agreed {number}.{member}"):
    """The sender of a broadcast announces the agreed priority: the largest of all proposals."""

    name: str
    number: int
    member: int


class IsisMember(Member):
    """A replica that proposes a priority for each broadcast, and delivers by agreed priority."""

    largest_proposed: int = durable(0)
    largest_agreed: int = durable(0)
    proposed: dict[str, Priority] = durable({})  # by this member
    agreed: dict[str, Priority] = durable({})  # a broadcast with an entry here is deliverable
    proposals: dict[str, dict[str, Priority]] = durable({})  # for its own open broadcasts

    def order(self, name: str) -> None:
        """Proposes a number above all that this member has proposed or has seen agreed."""
        largest = max(self.largest_proposed, self.largest_agreed)
        if self.mutated("ignores-agreed"):
            largest = self.largest_proposed
        priority = (largest + 1, self.index + 1)
        why = narration.why_propose(self, name, priority)
        self.because(why)
        self.largest_proposed = largest + 1
        self.proposed[name] = priority
        self.sort_queue()
        if sender_of(name) == self.id:
            self.proposals[name] = {self.id: priority}
        else:
            self.send(sender_of(name), Proposal(name, *priority), why.why, why.rule)

    @upon(Proposal)
    def on_proposal(self, sender: str, proposal: Proposal) -> None:
        """Once all members have proposed, {self} announces the largest proposal for {name}."""
        name = proposal.name
        if name not in self.proposals or sender in self.proposals[name]:
            self.because(
                narration.why_ignore_copy(
                    self, f"the proposal of {self.name_of(sender)} for {name}"
                )
            )
            return
        self.proposals[name][sender] = (proposal.number, proposal.member)
        if self.yet_to_propose(name):
            self.because(narration.why_wait_for_proposals(self, name, sender))
            return
        proposals = sorted(self.proposals.pop(name).values())
        agreed = max(proposals)
        self.broadcast(Agreed(name, *agreed), narration.why_announce(name))
        delivered = self.mark_deliverable(name, agreed)
        self.because(narration.why_agree(self, name, proposals, delivered))

    @upon(Agreed)
    def on_agreed(self, sender: str, message: Agreed) -> None:
        """{self} marks {name} as deliverable, and delivers from the head of its queue."""
        name, agreed = message.name, (message.number, message.member)
        if not self.has_received(name):  # only the other copy of a twin has proposed for it
            self.narrate(f"{self.title} has not received {name}, and ignores its priority.")
            return
        if name in self.agreed or self.has_delivered(name):
            self.because(narration.why_ignore_copy(self, f"the agreed priority of {name}"))
            return
        delivered = self.mark_deliverable(name, agreed)
        self.because(narration.why_mark_deliverable(self, name, agreed, delivered))

    def mark_deliverable(self, name: str, agreed: Priority) -> list[str]:
        """Returns the broadcasts that this member then delivers."""
        self.largest_agreed = max(self.largest_agreed, agreed[0])
        self.agreed[name] = agreed
        self.sort_queue()
        if self.mutated("skips-queue"):
            self.deliver(name)
            return [name]
        delivered = []
        while self.queue and (head := self.queue[0]) in self.agreed:
            self.deliver(head)
            delivered.append(head)
        return delivered

    def sort_queue(self) -> None:
        """By number; the proposer's number breaks a tie."""
        if self.mutated("no-tie-break"):
            self.queue.sort(key=lambda name: self.priority_of(name)[0])
            return
        self.queue.sort(key=self.priority_of)

    def priority_of(self, name: str) -> Priority:
        return self.agreed.get(name) or self.proposed[name]

    def yet_to_propose(self, name: str) -> list[str]:
        return [member for member in self.everyone if member not in self.proposals[name]]

    def held_back(self) -> list[str]:
        return [name for name in self.queue if name in self.agreed]

    def forget(self, name: str) -> None:
        super().forget(name)
        del self.proposed[name], self.agreed[name]

    # Outside the algorithm: exercises often begin with members that have proposed before.

    @request("Continue from a given number…", number=STARTING_NUMBERS)
    def continue_from(self, number: str) -> None:
        """{self} continues as if it had already proposed the number {number}."""
        self.because(narration.why_continue_from(self, int(number)))
        self.largest_proposed = max(self.largest_proposed, int(number))
