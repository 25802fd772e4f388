"""Nodes in a ring elect a leader in phases, and at least half of the active nodes lose each phase.

## The idea

Several nodes form a ring and need one leader. Every node has a unique number, and the nodes elect
the node with the highest number. Messages travel round the ring in one direction only.

In the algorithm of Chang and Roberts, n nodes can need n(n + 1)/2 messages for an election.
Peterson's algorithm never needs more than about 2n · log₂ n messages, because at least half of the
active nodes leave the election in each phase.

## How it works

- Start: every node is active and adopts its own number. Each node sends its adopted number to the
  next node.
- First number: an active node receives the adopted number of the active node before it. The
  receiver compares this first number with its own adopted number, and sends the higher of the two
  to the next node.
- Second number: the active node then receives the result of the same comparison from the active
  node before it. A node stays active if the first number is at least as high as both the second
  number and the node's adopted number. A node that stays active adopts the first number and sends
  it to start the next phase. A node that does not stay active becomes a relay.
- Relay: a relay forwards every number unchanged.
- Win: a node that receives its own number becomes the leader, whether it is active or a relay.
- Announce: the leader sends an Elected message round the ring, so that every node learns the
  leader.

## Why half of the nodes leave in each phase

An active node stays active only if the active node before it has a local maximum. A local maximum
is an adopted number that is higher than the adopted numbers of both active neighbours. Two
neighbours cannot both have a local maximum, so at most half of the active nodes stay active.

The highest number is always a local maximum, so it reaches the next phase. With n nodes, at most
log₂ n phases have several active nodes.

## What it costs

In each phase, every node sends at most two messages. In the last phase, the highest number travels
at most once round the ring. The election therefore takes at most 2n · ⌊log₂ n⌋ + n messages.

- Best order: if the numbers rise or fall in the direction of travel, only one node stays active
  after phase 1. In this best case, the election takes 3n − 1 messages.
- Worst order: if high and low numbers alternate in every phase, exactly half of the active nodes
  stay active. In this worst case, an election among eight nodes takes 46 messages.

The announcement of the leader always takes n more messages.

## What it assumes

The messages from one node to the next arrive in the order in which they were sent. Messages do not
name their phase, so a node tells the first number from the second only by the order of arrival. If
one number overtakes another, two nodes can be elected.

The algorithm assumes that no message is lost and no node crashes. The algorithm has no timeouts and
never resends a message.

## The next election

“Start an election” begins a new election with the next election number. Every message names its
election, and a node forgets the old leader when the first message of a new election arrives. No
node notices by itself that the leader has crashed.

The original algorithm cannot skip a crashed node. With “Timeout to skip a node”, every node answers
the first message of each election with an Ack. A sender that gets no Ack skips the silent node and
sends to the following node. A restarted node takes part in the next election. A crash during an
election can still stop that election. A network partition can lead to one leader on each side.

## How this model differs from its source

This model follows the first algorithm in Peterson (1982). The paper treats one election without
failures, and also describes a faster version with about 1.44n · log₂ n messages. Parley adds the
Elected message, the numbered elections, the Ack and the skipping of nodes.

## What to look for

- Compare the orders “rising” and “alternating” with four, eight and sixteen nodes.
- Delay some messages: the number of messages stays the same, because it depends only on the order
  of the numbers.
- Drop the first two messages of Node 4 in a ring of four nodes with the order “alternating”: Node 3
  is then elected.

## Sources

- G. L. Peterson: An O(n log n) Unidirectional Algorithm for the Circular Extrema Problem. ACM
  Transactions on Programming Languages and Systems 4(4), 1982. https://doi.org/10.1145/69622.357194
"""

from __future__ import annotations

from math import log2

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Network,
    Seat,
    View,
    Violation,
    choice,
    faults,
    formula,
    listed,
    liveness,
    param,
    safety,
)

from .._shared.common.honest_nodes import without_traitors
from .._shared.common.shared_accidents import accidents_of
from .._shared.election.election_result import without_leader
from .._shared.election.election_ring import Ack, ElectionRing, skip_timeout
from . import display, lies, situation
from .narration import PAPER
from .presets import PRESETS
from .rules import LEADER, Elected, Member, Number

RISING, FALLING, ALTERNATING = "rising", "falling", "alternating"


def _has_winner(_: object, view: View) -> bool:
    return any(one.is_elected() for one in view.honest(Member))


def _has_live_node(_: object, view: View) -> bool:
    return bool(view.up(Member))


class PetersonRing(ElectionRing, parts=(display, lies, situation)):
    """The first version of Peterson's algorithm, with an announcement of the leader."""

    title = "Peterson's ring election"
    family = "Election"
    shelf = 33
    links = "no message is lost, and messages between two nodes keep their order"
    faults = frozenset(Fault) - {Fault.TRAITOR, Fault.TIMER}
    network = Network(fifo=True)
    roles = (Member,)
    layout = "ring"
    messages = (Number, Elected, Ack)
    compare = ("ring-election",)
    accidents = accidents_of("peterson-ring")

    n: int = param(8, lo=2, hi=16, label="Nodes", help="The number of nodes in the ring.")
    order: str = choice(
        RISING, FALLING, ALTERNATING, label="Order of the numbers",
        help="The node numbers rise, fall, or alternate between high and low in the direction of "
        "travel. Alternating numbers take the most phases.",
    )  # fmt: skip
    skip: int = skip_timeout()

    def seats(self) -> list[Seat]:
        """In the order of the ring; the last node sends to the first node."""
        rising = list(range(1, self.n + 1))
        ring = {RISING: rising, FALLING: rising[::-1], ALTERNATING: _alternating(self.n)}
        return [Seat(str(one), Member, f"Node {one}", {"adopted": one}) for one in ring[self.order]]

    def tolerates(self) -> Budget:
        """Any delay; a lost message or a crashed node can prevent an election."""
        if self.skips():
            return Budget(0, delay=(self.skip - 1) // 2)
        return Budget(0, free=faults(Fault.DELAY, Fault.PAUSE))

    @formula(
        "messages sent", "3n−1 + n", source=PAPER, given="order=rising",
        about="The numbers rise in the direction of travel",
    )  # fmt: skip
    def fewest(self) -> float | None:
        """2n in phase 1, and n − 1 until the highest number returns; the announcement makes n."""
        return None if self.skips() else 4 * self.n - 1

    @formula(
        "messages sent", "2n·log₂ n − n/2 + 2 + n", source=PAPER, given="order=alternating",
        about="High and low numbers alternate, and n is a power of two",
    )  # fmt: skip
    def most(self) -> float | None:
        """2n in each of log₂ n phases, without the last n/2 − 2; the announcement makes n."""
        phases = log2(self.n)
        is_known = phases.is_integer() and not self.skips()
        return 2 * self.n * phases + self.n / 2 + 2 if is_known else None

    @safety("At most one node is elected", title="Unique leader", premise=_has_winner)
    def one_leader(self, view: View) -> Violation | None:
        """Two numbers cannot both return: active nodes replace the lower one by the higher one."""
        leaders = self.elected_together(without_traitors(view))
        if not leaders:
            return None
        names = listed([one.title for one in sorted(leaders, key=lambda one: one.number)])
        cells = {one.id: "elected" for one in leaders}
        return Violation(f"{names} have been elected.", *cells, cells=cells)

    @safety(
        "Only the node with the highest number is elected", title="Validity", premise=_has_winner
    )
    def highest(self, view: View) -> Violation | None:
        """A node that the others have skipped does not count."""
        for one in (one for one in view.honest(Member) if one.mode == LEADER):
            top = max(rival.number for rival in self.rivals(view, one))
            if one.number < top:
                said = f"{one.title} has been elected, but number {top} is higher."
                return Violation(said, one.id, cells={one.id: "elected, but not the highest"})
        return None

    @liveness(
        "Every live node eventually learns the leader", title="Termination", premise=_has_live_node
    )
    def known(self, view: View) -> str | None:
        """A crashed node need not learn the leader."""
        return without_leader(view)

    mutations = {
        "keeps-its-number": Mutation(
            "A node that stays active keeps its own number",
            "The node should adopt the first number. Otherwise the highest number gets lost.",
            ("highest",)),
    }  # fmt: skip

    free_play = FreePlay(
        "n=4&order=alternating&skip=7", instance="Election", introduction="four-nodes"
    )

    presets = PRESETS


def _alternating(n: int) -> list[int]:
    """The numbers 1 to n in an order of which ⌊n/2⌋ numbers are local maxima, in every phase.

    The higher half of the numbers has such an order itself, and a low number follows each of these
    numbers. In rings of up to eight nodes, no order takes more messages.
    """
    if n == 1:
        return [1]
    half = n // 2
    pairs = [(n - half + high, low) for low, high in enumerate(_alternating(half), 1)]
    return [number for pair in pairs for number in pair] + list(range(half + 1, n - half + 1))
