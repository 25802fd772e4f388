"""Ring election: its messages, and the fields and handlers of its roles.

`services/election_ring.py` numbers the elections and skips crashed nodes.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Message, request, started, upon

from .._shared.election.election_ring import RingMember
from . import narration

if TYPE_CHECKING:
    from . import RingElection


CR, HS = "chang-roberts", "hirschberg-sinclair"


class Election(
    Message,
    label="Election: no. {number}",
    tint="number",
    says="Is your number higher than {number}?",
):
    """A node sends its own number, or a higher number that it forwards, to the next node."""

    number: str


class Elected(
    Message, label="Elected: no. {number}", tint="number", says="The leader has number {number}"
):
    """The announcement of the leader travels once round the ring."""

    number: str


class Probe(
    Message,
    label="Probe no. {number}, step {hop}",
    tint="number",
    says="Is your number higher than {number}?",
):
    """The number of a candidate travels one way, twice as far in each phase; `hop` counts steps."""

    number: str
    phase: int
    hop: int


class Reply(Message, label="Reply to no. {number}", tint="number", reply=True):
    """The last node that a Probe reaches tells the candidate that no node has a higher number."""

    number: str
    phase: int


class Member(RingMember["RingElection"]):
    """Forwards higher numbers, discards lower numbers, and leads if its own number returns."""

    chips = ("leader",)
    per_instance = (*RingMember.per_instance, "leader", "candidate", "beaten", "phase", "replies")
    leader: str | None = None
    candidate: bool = False
    beaten: bool = False
    phase: int = 0
    replies: list[str] = []

    @property
    def number(self) -> str:
        """The number that is compared; the highest number wins."""
        return self.protocol.number_of(self.id)

    def other_neighbour(self, neighbour: str) -> str:
        return self.after if neighbour == self.before else self.before

    def is_participant(self) -> bool:
        """Whether this node has sent its own number or has seen a higher one."""
        return self.candidate or self.beaten

    def uses_probes(self) -> bool:
        """Whether the algorithm is that of Hirschberg and Sinclair."""
        return self.protocol.algorithm == HS

    def pass_to(self, neighbour: str, message: Message, why: Explanation) -> None:
        self.because(why)
        self.send(neighbour, message, why)

    def pass_on(self, message: Message, why: Explanation) -> None:
        self.because(why)
        self.send_on(message, why)

    # Starting an election

    @started
    def on_start(self) -> None:
        """{self} starts an election."""
        if self.protocol.everybody:
            self.become_candidate(narration.why_start_with_all(self))
        else:
            self.because(narration.why_start_idle(self))

    @request("Become a candidate")
    def elect(self) -> None:
        """{self} starts an election."""
        if self.is_participant() or self.leader:
            self.narrate(f"{self.title} already takes part in an election.")
        else:
            self.become_candidate(narration.why_start_on_request(self))

    @request("Start an election")
    def elect_again(self) -> None:
        """{self} starts an election."""
        is_first = self.instance == 1 and not (self.protocol.everybody or self.is_participant())
        if not is_first:
            self.begin_instance(self.instance + 1)
        self.become_candidate(narration.why_start_on_request(self))

    def become_candidate(self, why: Explanation) -> None:
        self.because(why)
        self.candidate = True
        if self.uses_probes():
            self.send_probes(why)
        else:
            self.send_on(Election(self.number), why)

    # Chang and Roberts

    @upon(Election)
    def on_election(self, sender: str, election: Election) -> None:
        """{self} forwards a higher number, discards a lower one, and leads if its own returns."""
        if not self.accepts(sender):
            return
        number = election.number
        if number == self.number:
            self.become_leader()
        elif int(number) > int(self.number):
            self.beaten = True
            self.pass_on(election, narration.why_forward_higher(self, number))
        # The number is lower: a participant discards it, and any other node sends its own instead.
        elif self.mutated("forwards-lower"):
            self.pass_on(election, narration.why_forward_lower(self, number))
        elif self.is_participant():
            self.because(narration.why_discard(self, number))
        elif self.mutated("stays-out"):
            self.pass_on(election, narration.why_stay_out(self, number))
        else:
            self.become_candidate(narration.why_replace_number(self, number))

    # Hirschberg and Sinclair

    def send_probes(self, why: Explanation) -> None:
        self.send((self.before, self.after), Probe(self.number, self.phase, hop=1), why)

    @upon(Probe)
    def on_probe(self, sender: str, probe: Probe) -> None:
        """{self} discards a lower number, and forwards a higher one or replies to it."""
        number = probe.number
        if number == self.number:
            self.become_leader()
        elif int(number) < int(self.number):
            if self.is_participant():
                self.because(narration.why_discard(self, number))
            else:
                self.become_candidate(narration.why_replace_probe(self, number))
        elif self.mutated("beaten-is-silent") and self.beaten:
            self.because(narration.why_stay_silent(self, number))
        elif probe.hop < 2**probe.phase:
            self.beaten = True
            forwarded = probe.but(hop=probe.hop + 1)
            self.pass_to(
                self.other_neighbour(sender), forwarded, narration.why_forward_probe(self, probe)
            )
        else:
            self.beaten = True
            self.pass_to(sender, Reply(number, probe.phase), narration.why_reply(self, number))

    @upon(Reply)
    def on_reply(self, sender: str, reply: Reply) -> None:
        """A candidate starts its next phase after both replies; other nodes forward a reply."""
        if reply.number != self.number:
            self.because(narration.why_receive_reply_for_other(self, reply))
            self.send(self.other_neighbour(sender), reply, narration.why_forward_reply(reply))
            return
        if reply.phase == self.phase and sender not in self.replies:
            self.replies.append(sender)
        self.because(narration.why_count_reply(self, reply))
        if len(self.replies) == 2:
            self.phase, self.replies = self.phase + 1, []
            self.send_probes(narration.why_next_phase(self))

    # Announcing the leader

    def become_leader(self) -> None:
        if self.leader == self.number:
            self.because(narration.why_already_leader(self))
            return
        self.leader = self.number
        why = narration.why_win(self)
        self.because(why)
        self.send_on(Elected(self.number), why.why, narration.NEWS)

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
