"""Peterson's ring election: its messages, and the fields and handlers of its roles.

`services/election_ring.py` numbers the elections and skips crashed nodes.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Message, ghost, recovered, request, started, upon

from .._shared.election.election_ring import RingMember
from . import narration

if TYPE_CHECKING:
    from . import PetersonRing

ACTIVE, RELAY, LEADER, RESTARTED = "active", "relay", "leader", "restarted"


class Number(Message, label="Number {number}", tint="number", says="Here is number {number}"):
    """An active node sends a number to the next active node, and relays forward the number."""

    number: int


class Elected(
    Message, label="Elected: no. {number}", tint="number", says="The leader has number {number}"
):
    """The announcement of the leader travels once round the ring."""

    number: int


class Member(RingMember["PetersonRing"]):
    """Compares numbers while it is active, then forwards them, and leads if its own returns."""

    chips = ("mode", "adopted")
    per_instance = (*RingMember.per_instance, "mode", "adopted", "first", "leader", "phase")
    mode: str = ACTIVE
    adopted: int = 0
    first: int | None = None
    leader: int | None = None
    phase: int = ghost(1)

    @property
    def number(self) -> int:
        """The node's own number, which never changes."""
        return int(self.id)

    def is_elected(self) -> bool:
        return self.mode == LEADER

    @started
    def on_start(self) -> None:
        """{self} is active and sends its own number."""
        why = "all nodes start the election at the same time"
        self.send_on(Number(self.number), why, narration.START)

    @request("Start an election")
    def elect_again(self) -> None:
        """{self} starts an election: it is active and sends its own number."""
        self.begin_instance(self.instance + 1)
        why = f"{self.title} has been asked to start an election"
        self.send_on(Number(self.number), why, narration.START)

    def on_later_instance(self, sender: str, message: Message) -> None:
        """The first message of an election makes a node active."""
        super().on_later_instance(sender, message)
        self.send_on(
            Number(self.number), f"{self.title} joins election {self.instance}", narration.START
        )

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and waits for the next election."""
        self.mode = RESTARTED
        self.because(narration.why_sit_out(self).why)

    @upon(Number)
    def on_number(self, sender: str, message: Number) -> None:
        """An active node compares the two numbers of each phase, and a relay forwards them."""
        number = message.number
        if self.mode == RESTARTED:
            self.because(narration.why_sit_out(self))
        elif not self.accepts(sender):
            return
        elif self.mode == LEADER:
            self.because(narration.why_ignore_number(self, number))
        elif number == self.number:
            self.become_leader()
        elif self.mode == RELAY:
            self.pass_on(number, narration.why_relay(self, number))
        elif self.first is None:
            self.first = number
            self.pass_on(max(self.adopted, number), narration.why_send_higher(self, number))
        else:
            self.end_phase(self.first, second=number)

    def pass_on(self, number: int, why: Explanation) -> None:
        self.because(why)
        self.send_on(Number(number), why)

    def end_phase(self, first: int, second: int) -> None:
        is_local_maximum = first >= max(self.adopted, second)
        if not is_local_maximum:
            self.because(narration.why_become_relay(self, first, second))
            self.mode = RELAY
            return
        self.because(narration.why_stay_active(self, first, second))
        if not self.mutated("keeps-its-number"):
            self.adopted = first
        self.first = None
        self.phase += 1
        self.send_on(Number(self.adopted), narration.why_start_phase(self))

    def become_leader(self) -> None:
        self.because(narration.why_win(self))
        self.mode, self.leader = LEADER, self.number
        self.send_on(Elected(self.number), f"{self.title} has been elected", narration.NEWS)

    @upon(Elected)
    def on_elected(self, sender: str, elected: Elected) -> None:
        """{self} learns that the node with number {number} is the leader."""
        if not self.accepts(sender):
            return
        if elected.number == self.number:
            self.because(narration.why_end_announcement(self))
            return
        self.leader = elected.number
        self.because(f"the node with number {elected.number} has been elected", narration.NEWS)
        self.send_on(elected, "the next node may not know the leader yet", narration.NEWS)
