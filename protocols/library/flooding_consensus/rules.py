"""Flooding consensus: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    durable,
    on_round,
    recovered,
    started,
    timeout,
    upon,
)

from . import narration
from .constants import NEW_VALUES

if TYPE_CHECKING:
    from . import FloodingConsensus


class Values(Message, label="{values}"):
    """In each round, a node sends values that it knows to all other nodes.

    The arrow has the colour of the value that wins among them.
    """

    round: int
    values: tuple[int, ...]  # the one that wins comes first


class Proposal(Message, label="Propose {value}", tint="value", says="I propose {value}"):
    """Without rounds: a node sends its own value to all other nodes."""

    value: int


class Relay(Message, label="Relay {value}", says="A node has proposed {value}"):
    """Without rounds: a node passes on a value when it receives the value for the first time.

    The arrow is grey if the sender already knows a value that wins over this one.
    """

    value: int
    is_winning: bool  # only the diagram reads it


class Peer(Node["FloodingConsensus"]):
    """A node collects the proposed values, and decides one of them by a fixed rule."""

    chips = ("known", "decision")
    proposal: int = durable(0)
    known: set[int] = set()  # W in FloodSet
    decision: int | None = durable(None)

    @recovered
    def on_restart(self) -> None:
        """A crash is final in this algorithm, so a restarted node takes no further part."""
        self.because(narration.why_stay_out(self))

    @property
    def takes_part(self) -> bool:
        """From its start until it decides or crashes. A crash empties `known`."""
        return bool(self.known) and self.decision is None

    @property
    def winner(self) -> int:
        """The value that the node would decide now."""
        return self.protocol.ranked(self.known)[0]

    def send_to_all(self, message: Message, why: Explanation) -> None:
        """One message after the other, beginning with the next node. A crash can come between."""
        self.send([*self.above, *self.below], message, why)

    def decide(self, occasion: str) -> None:
        """All nodes apply the same rule, so equal sets of values give equal decisions."""
        self.decision = self.winner
        self.because(narration.why_decide(self, occasion))


class RoundPeer(Peer):
    """A node sends values to all nodes in each of f + 1 rounds, and then decides."""

    round: int = 0
    sent: set[int] = set()

    @started
    def on_start(self) -> None:
        """{self} starts with its own proposal, value {proposal}."""
        self.known = {self.proposal}

    @on_round()
    def on_round_start(self, number: int, inbox: object) -> None:
        """Sends values to all nodes; after the last round, decides."""
        if not self.takes_part:
            self.because(narration.why_ignore(self))
            return
        if number > self.protocol.rounds():
            self.decide(narration.last_round(self, self.round))
            return
        new = self.known - self.sent
        if self.mutated("stops-early") and not new:
            self.decide(f"round {self.round} brought no new value")
            return
        values = new if self.protocol.variant == NEW_VALUES else self.known
        if self.mutated("never-relays"):
            values = values & {self.proposal}
        self.round, self.sent = number, set(self.known)
        message = Values(number, self.protocol.ranked(values))
        why = narration.why_send_values(self, message)
        self.because(why)
        self.send_to_all(message, why)

    @upon(Values)
    def on_values(self, sender: str, message: Values) -> None:
        """Adds the values to those that the node knows."""
        if not self.takes_part:
            self.because(narration.why_ignore(self))
            return
        self.because(narration.why_learn(self, sender, message.values))
        self.known |= set(message.values)


class TimeoutPeer(Peer):
    """A node relays each new value immediately, and decides when its timeout expires."""

    @started
    def on_start(self) -> None:
        """{self} proposes value {proposal}."""
        self.known = {self.proposal}
        self.set_timer("decide", self.protocol.timeout, why=narration.why_wait(self))
        self.send_to_all(Proposal(self.proposal), narration.why_propose(self))

    @upon(Proposal, Relay)
    def on_value(self, sender: str, message: Proposal | Relay) -> None:
        """Stores a new value, and relays it to all nodes."""
        if not self.takes_part:
            self.because(narration.why_ignore(self))
            return
        self.because(narration.why_learn(self, sender, (message.value,)))
        if message.value in self.known:
            return
        self.known.add(message.value)
        if self.mutated("never-relays"):
            return
        relay = Relay(message.value, is_winning=message.value == self.winner)
        self.send_to_all(relay, narration.why_relay(self, message.value))

    @timeout("decide", title="decision timeout", countdown=True)
    def on_timeout(self) -> None:
        """Decides among the values that have arrived so far."""
        self.decide(f"the timeout expires at tick {self.protocol.timeout}")
