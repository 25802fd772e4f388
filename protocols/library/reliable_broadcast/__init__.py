"""Either all honest nodes deliver the same value from a sender, or no honest node delivers a value.

## The idea

One node, the sender, wants to give a value to all other nodes. An honest sender sends the same
value to every node. A traitor may send different values to different nodes, or send a value only to
some nodes. The nodes cannot know whether the sender is honest, and a message may take any amount of
time to arrive. The protocol assumes that no message between honest nodes is lost, and that a
receiver knows who sent a message.

Reliable broadcast guarantees that no two honest nodes deliver different values. If one honest node
delivers a value, every other honest node delivers the value too. If the sender is honest, every
honest node delivers the sender's value. If the sender is a traitor, the honest nodes may all wait
forever and deliver nothing.

## Three steps: Init, Echo, Ready

Bracha's protocol works with n nodes, of which at most f are traitors, as long as n > 3f. To deliver
a value means to accept the value permanently.

The sender starts with an Init message to every node. Each node answers the first Init with an Echo,
which tells all nodes what value the sender sent. A node sends only one Echo.

A node becomes ready to deliver a value when more than (n + f) / 2 nodes have echoed the value. The
node then sends a Ready message to all nodes. A node also becomes ready when f + 1 other nodes are
ready to deliver the same value. A node delivers a value when 2f + 1 nodes are ready to deliver the
value.

## Why no two nodes deliver different values

Any two groups of more than (n + f) / 2 nodes have more than f nodes in common, so at least one
common node is honest. If two different values both got enough Echo messages, an honest node would
have echoed both values. An honest node echoes only one value, so two different values can never
both get enough Echo messages. The first honest node that becomes ready for a value needs enough
Echo messages, because the traitors alone cannot send f + 1 Ready messages. Honest nodes therefore
become ready for only one value, and deliver no other.

## Why all honest nodes deliver

A traitor can send its Echo only to some nodes, so one honest node may get enough Echo messages
while another honest node does not. Ready messages help the honest nodes that do not get enough Echo
messages.

Suppose that one honest node delivers a value, because 2f + 1 nodes are ready. At least f + 1 of the
2f + 1 ready nodes are honest and send their Ready messages to every node. Every honest node
therefore learns of f + 1 ready nodes and becomes ready too. The rule that f + 1 ready nodes make
another node ready is called amplification. As soon as all honest nodes are ready, all honest nodes
deliver.

## How this model differs from its source

This model follows the broadcast protocol of Bracha (1987), without the consensus protocol that the
paper builds on top of the broadcast. In the paper, a node that has received no Init also sends an
Echo when it has enough Echo or Ready messages. Here, a node echoes only an Init, as in the book of
Cachin, Guerraoui and Rodrigues. A run has one broadcast, of value a or b. A node counts its own
Echo and Ready without sending itself a message.

## What to look for

- If all nodes are honest, n nodes send (n - 1)(2n + 1) messages: 27 messages among four nodes.
- If a traitor sends two different values and then stops, the nodes may never deliver a value, and
  the protocol allows this outcome.
- If a lying sender sends two different values and echoes one of them, all honest nodes can deliver
  the echoed value. Even a node that received the other value then delivers the echoed value.

## Sources

- G. Bracha: Asynchronous Byzantine Agreement Protocols. Information and Computation 75(2), 1987.
  https://doi.org/10.1016/0890-5401(87)90054-X
- C. Cachin, R. Guerraoui, L. Rodrigues: Introduction to Reliable and Secure Distributed
  Programming. Springer, 2011. Chapter 3. https://doi.org/10.1007/978-3-642-15260-3
"""

from __future__ import annotations

from itertools import combinations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Lie,
    Message,
    Mutation,
    Protocol,
    Seat,
    View,
    Violation,
    choice,
    faults,
    formula,
    liveness,
    param,
    safety,
    strategy,
)
from protocols.services import quorums

from .._shared.texts.shortened_lists import still_missing
from . import display, situation
from .presets import PRESETS
from .rules import SENDER, A, B, Echo, Init, Peer, Ready, Sender


@strategy
def starts_only(lie: Lie) -> Message | None:
    """Sends only its Init messages."""
    return lie.message if isinstance(lie.message, Init) else None


@strategy
def never_ready(lie: Lie) -> Message | None:
    """Sends no Ready message."""
    return None if isinstance(lie.message, Ready) else lie.message


def _has_delivery(_: object, view: View) -> bool:
    return any(one.delivered for one in view.honest(Peer))


def _has_delivery_at_correct_node(_: object, view: View) -> bool:
    return any(one.delivered for one in view.correct(Peer))


def _has_correct_sender(_: object, view: View) -> bool:
    return SENDER not in view.faulty


def _has_delivery_from_correct_sender(protocol: object, view: View) -> bool:
    return _has_correct_sender(protocol, view) and _has_delivery(protocol, view)


class ReliableBroadcast(Protocol, parts=(display, situation)):
    """Bracha's protocol for n > 3f nodes: its parameters, properties, bugs and presets."""

    title = "Reliable broadcast"
    family = "Agreement"
    shelf = 14
    links = "reliable, with any delay; the receiver knows who sent a message"
    faults = frozenset(Fault) - {Fault.TIMER}
    roles = (Sender, Peer)
    layout = "clique"
    messages = (Init, Echo, Ready)
    own_strategies = (starts_only, never_ready)

    n: int = param(
        4,
        lo=4,
        hi=10,
        label="Nodes",
        help="The number of nodes, including the sender.",
        varied=(5, 7),
    )
    f: int = param(
        1, lo=0, hi=3, label="Faults tolerated (f)",
        help="At most this many nodes may be traitors or crash: fewer than a third of all nodes.",
    )  # fmt: skip
    value: str = choice(
        A, B, label="Value", help="An honest sender sends this value to every node."
    )

    @property
    def quorum(self) -> int:
        """How many nodes must have echoed a value to make a node ready: more than (n + f) / 2."""
        if self.mutated("small-quorum"):
            return 2 * self.f + 1
        return quorums.byzantine_quorum(self.n, self.f)

    @property
    def deliver(self) -> int:
        """How many nodes must be ready for a value before a node delivers it: 2f + 1."""
        if self.mutated("delivers-early"):
            return self.f + 1
        return 2 * self.f + 1

    def seats(self) -> list[Seat]:
        """Node 0 is the sender."""
        peers = [Seat(str(i), Peer, f"Node {i}") for i in range(1, self.n)]
        return [Seat(SENDER, Sender, "Sender"), *peers]

    def tolerates(self) -> Budget:
        """Up to f faulty nodes, perhaps with the sender; messages may be slow, but not lost."""
        free = faults(Fault.DELAY, Fault.DUPLICATE, Fault.PAUSE, Fault.OVERTAKE, Fault.RECOVER)
        return Budget(self.f, faults(Fault.TRAITOR, Fault.CRASH), free)

    def check(self) -> str | None:
        """Two quorums must share an honest node, and the honest nodes alone must form a quorum."""
        if self.f <= quorums.traitors_tolerated(self.n):
            return None
        return f"f={self.f} needs more than {3 * self.f} nodes; n={self.n}."

    @formula(
        "messages sent",
        "(n−1)(2n+1)",
        source="Bracha 1987",
        about="There are n nodes, all nodes are honest, and no node crashes",
    )
    def messages_sent(self) -> float:
        """One Init to every other node; then each node sends an Echo and a Ready to every other."""
        return (self.n - 1) * (2 * self.n + 1)

    @safety("No two honest nodes deliver different values", premise=_has_delivery)
    def consistency(self, view: View) -> str | None:
        """Holds even if the sender sent different values."""
        delivered = [one for one in view.honest(Peer) if one.delivered]
        for one, two in combinations(delivered, 2):
            if one.delivered != two.delivered:
                said = (f"{node.title} delivers value {node.delivered}" for node in (one, two))
                cells = {node.id: f"delivered {node.delivered}" for node in (one, two)}
                return Violation(f"{', but '.join(said)}.", one.id, two.id, cells=cells)
        return None

    @safety(
        "If the sender is honest and does not crash, no honest node delivers a value that the "
        "sender did not send",
        premise=_has_delivery_from_correct_sender,
    )
    def integrity(self, view: View) -> str | None:
        """Traitors cannot replace the value of an honest sender."""
        if SENDER in view.faulty:
            return None
        odd = (one for one in view.honest(Peer) if one.delivered not in ("", self.value))
        one = next(odd, None)
        if one is None:
            return None
        said = f"The honest sender sent {self.value}, but {one.title} delivers {one.delivered}."
        return Violation(said, cells={one.id: f"delivered {one.delivered}, not {self.value}"})

    @liveness(
        "Of the honest nodes that do not crash, all deliver a value if one of them does",
        premise=_has_delivery_at_correct_node,
    )
    def totality(self, view: View) -> str | None:
        """Satisfied as long as no honest node, or every honest node, has delivered."""
        peers = view.correct(Peer)
        behind = [one for one in peers if not one.delivered]
        first = next((one for one in peers if one.delivered), None)
        return still_missing(behind, f"delivered a value, but {first.title} has") if first else None

    @liveness(
        "If the sender is honest and does not crash, every honest node that does not crash "
        "delivers a value",
        premise=_has_correct_sender,
    )
    def validity(self, view: View) -> str | None:
        """A traitor as the sender may prevent every delivery."""
        behind = [one for one in view.correct(Peer) if not one.delivered]
        return None if SENDER in view.faulty else still_missing(behind, "delivered a value")

    mutations = {
        "best-effort": Mutation("A node delivers the sender's value immediately", "If the sender "
            "crashes while it sends its value, only some of the nodes deliver the value.",
            ("totality",)),
        "no-amplification": Mutation("A node ignores that f + 1 other nodes are ready", "A traitor "
            "can help one honest node to deliver and leave the others waiting.", ("totality",)),
        "delivers-early": Mutation("A node delivers when only f + 1 nodes are ready", "Only one of "
            "the f + 1 nodes may be honest, which does not make the other honest nodes ready.",
            ("totality",)),
        "small-quorum": Mutation("A node becomes ready after only 2f + 1 Echo messages", "Among "
            "more than 3f + 1 nodes, two different values can both get 2f + 1 Echo messages.",
            ("consistency",), needs=lambda p: p.n > 3 * p.f + 1),
    }  # fmt: skip

    free_play = FreePlay(introduction="honest")

    presets = PRESETS
