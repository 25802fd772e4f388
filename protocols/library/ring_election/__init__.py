"""Nodes in a ring elect the node with the highest number as their leader.

## The idea

Several nodes form a ring and need one leader. Each node knows only its neighbours in the ring.
Every node has a unique number, and the nodes elect the node with the highest number.

The simulation shows two algorithms: a simple algorithm by Chang and Roberts, and an algorithm by
Hirschberg and Sinclair that needs fewer messages in the worst case.

## How the algorithm of Chang and Roberts works

- Start: a node that starts an election sends its own number to the next node in the ring.
- Forward: a node that receives a number higher than its own forwards that number.
- Discard: a node that receives a number lower than its own discards that number.
- Join: if a node discards a lower number and has not taken part in the election yet, the node sends
  its own number.
- Win: a node that receives its own number becomes the leader.
- Announce: the leader sends an Elected message round the ring, so that every node learns the
  leader.

## Why only the highest number wins

A number returns to the node that sent it only after all other nodes have forwarded the number.
Every node discards numbers that are lower than its own, so only the highest number in the ring can
return to its node.

## What it costs

The number of messages depends on the order of the numbers in the ring. Suppose that all n nodes
start an election at the same time:

- Best order: if the numbers rise in the direction of travel, the election takes 2n − 1 messages,
  because every number except the highest is discarded after one step.
- Worst order: if the numbers fall in the direction of travel, the election takes n(n + 1)/2
  messages.
- Average over all orders of the numbers: the election takes n · (1 + 1/2 + … + 1/n) messages.

The announcement of the leader always takes n more messages.

## How the algorithm of Hirschberg and Sinclair works

The algorithm of Hirschberg and Sinclair sends numbers in both directions of the ring. Even in the
worst case, Hirschberg-Sinclair needs only O(n log n) messages.

- First phase, phase 0: every candidate sends its number one step in both directions.
- Later phases: every remaining candidate sends its number twice as far as in the phase before.
- Reply: if a candidate's number travels the full distance without meeting a higher number, the last
  node on its way sends a reply.
- Next phase: a candidate that receives replies from both sides starts the next phase, and all other
  candidates have lost.

After each phase, the remaining candidates are farther apart, so only a few numbers travel over long
distances. In small rings, the algorithm of Chang and Roberts usually needs fewer
messages.

## Where ring elections fail

A crashed node interrupts the ring. Messages to the crashed node are lost, so no number can return
to its node, and no leader is elected.

If two nodes share the highest number, each of them mistakes the number of the other node for its
own number, and both nodes become leaders.

In a variant of the algorithm of Chang and Roberts, a node that has not started an election only
forwards numbers. That variant elects the highest of the nodes that have started an election, not
necessarily the highest node in the ring.

## The next election

“Start an election” begins a new election with the next election number. Every message names its
election, and a node forgets the old leader when the first message of a new election arrives. No
node notices by itself that the leader has crashed.

The original algorithm cannot skip a crashed node. With “Timeout to skip a node”, every node answers
the first message of each election with an Ack. A sender that gets no Ack skips the silent node and
sends to the following node. A restarted node takes part in the next election. A crash during an
election can still stop that election. A network partition can lead to one leader on each side. If
an Ack is late or lost, a running node is skipped, and the election can stop too. The Ack timeout
must therefore be longer than a round trip. Only the algorithm of Chang and Roberts skips nodes
here.

## How this model differs from its source

This model follows Chang and Roberts (1979), in the form of the textbook by Coulouris et al.: a node
that joins an election sends its own number only if the received number is lower. The second
algorithm follows Hirschberg and Sinclair (1980), with two differences: a node discards a lower
number without a reply, and the leader is announced in one direction only. Both papers describe one
election without failures. Parley adds the numbered elections, the Ack and the skipping of nodes.

## What to look for

- Compare the orders “rising”, “textbook” and “falling” with eight nodes: the election takes 15, 22
  or 36 messages.
- Type your own ring as the order, such as 7-2-5-3, and predict the number of messages.
- Delay some messages while all nodes start an election: the number of messages stays the same.
- Let a single node start an election: the election takes the most messages if that node comes right
  after the highest node.

## Sources

- E. Chang, R. Roberts: An Improved Algorithm for Decentralized Extrema-Finding in Circular
  Configurations of Processes. Communications of the ACM 22(5), 1979.
  https://doi.org/10.1145/359104.359108
- D. Hirschberg, J. Sinclair: Decentralized Extrema-Finding in Circular Configurations of
  Processors. Communications of the ACM 23(11), 1980. https://doi.org/10.1145/359024.359029
- G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems: Concepts and Design, 5th
  edition. Addison-Wesley, 2011. Section 15.3: the form shown here. https://www.cdk5.net/wp/
"""

from __future__ import annotations

from math import factorial

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Seat,
    View,
    Violation,
    choice,
    faults,
    formula,
    given_state,
    liveness,
    param,
    safety,
    switch,
)

from .._shared.common.honest_nodes import without_traitors
from .._shared.common.shared_accidents import accidents_of
from .._shared.election.election_result import without_leader
from .._shared.election.election_ring import Ack, ElectionRing, skip_timeout
from .._shared.texts.shortened_lists import named_or_counted
from . import display, lies, situation
from .given_order import read_order
from .narration import PAPER
from .presets import PRESETS
from .rules import CR, HS, Elected, Election, Member, Probe, Reply

RISING, FALLING, SHUFFLED, TEXTBOOK = "rising", "falling", "shuffled", "textbook"
FIGURE = (3, 17, 24, 1, 28, 15, 9, 4)  # Coulouris et al., figure 15.7
STRIDE = 2_654_435_761  # a prime, so that each `deal` gives a different order of up to 8 numbers


def _has_winner(_: object, view: View) -> bool:
    return any(one.leader for one in view.honest(Member))


def _has_started(_: object, view: View) -> bool:
    return bool(view.up(Member)) and any(one.is_participant() for one in view.each(Member))


class RingElection(ElectionRing, parts=(display, lies, situation)):
    """The algorithm of Chang and Roberts, and that of Hirschberg and Sinclair as a variant."""

    title = "Ring election"
    family = "Election"
    shelf = 32
    links = "no message is lost, but messages may take any time; each node knows its neighbours"
    faults = frozenset(Fault) - {Fault.TRAITOR, Fault.TIMER}
    roles = (Member,)
    layout = "ring"
    messages = (Election, Elected, Probe, Reply, Ack)
    accidents = accidents_of("ring-election")

    n: int = param(5, lo=2, hi=16, label="Nodes", help="The number of nodes in the ring.")
    algorithm: str = choice(
        CR, HS, label="Algorithm",
        help="“chang-roberts” sends numbers in one direction; “hirschberg-sinclair” uses both "
        "directions and needs fewer messages in the worst case if the ring is large.",
        varied=("hirschberg-sinclair",),
    )  # fmt: skip
    order: str = given_state(
        RISING, FALLING, SHUFFLED, TEXTBOOK, read=read_order, example="7-2-5-3", nodes="n",
        always_reachable=True, label="Order of the numbers",
        help="Type the node numbers in the direction of travel, such as 7-2-5-3, or one of "
        "“rising”, “falling”, “shuffled” and “textbook”.",
    )  # fmt: skip
    deal: int = param(
        1, lo=1, hi=40_320, label="Shuffle number",
        help="Selects one random order of the nodes. Only the order “shuffled” uses this number.",
    )  # fmt: skip
    everybody: bool = switch(
        True, label="All nodes start",
        help="All nodes start an election at tick 0. Otherwise, a node starts only on request.",
        varied=(False,),
    )  # fmt: skip
    skip: int = skip_timeout()

    def skips(self) -> bool:
        """The probes of Hirschberg and Sinclair need fixed neighbours on both sides."""
        return super().skips() and self.algorithm == CR

    def sends_as_in_the_paper(self) -> bool:
        """Whether the formulas of Chang and Roberts count all messages."""
        return self.algorithm == CR and not self.skips()

    def ring(self) -> tuple[int, ...]:
        """The numbers in the direction of travel."""
        if self.order == TEXTBOOK:
            return FIGURE
        if self.order not in (RISING, FALLING, SHUFFLED):
            return read_order(self.order)
        rest, found = list(range(1, self.n + 1)), []
        if self.order != SHUFFLED:
            return tuple(rest if self.order == RISING else rest[::-1])
        code = self.deal * STRIDE % factorial(self.n)
        while rest:
            place, code = divmod(code, factorial(len(rest) - 1))
            found.append(rest.pop(place))
        return tuple(found)

    def number_of(self, node: str) -> str:
        """The id of the node; with the bug `cloned`, the second highest has the highest number."""
        if not self.mutated("cloned"):
            return node
        second, highest = map(str, sorted(self.ring())[-2:])
        return highest if node == second else node

    def seats(self) -> list[Seat]:
        """In the order of the ring; the last node sends to the first node."""
        nodes = [(node, self.number_of(node)) for node in map(str, self.ring())]
        return [
            Seat(node, Member, f"Node {node}" if node == number else f"Clone of {number}")
            for node, number in nodes
        ]

    def tolerates(self) -> Budget:
        """Any delay; a lost message or a crashed node can prevent an election."""
        if self.skips():
            return Budget(
                0, free=faults(Fault.OVERTAKE, Fault.DUPLICATE), delay=(self.skip - 1) // 2
            )
        slow = faults(Fault.DELAY, Fault.OVERTAKE, Fault.PAUSE, Fault.DUPLICATE)
        return Budget(0, free=slow)

    def check(self) -> str | None:
        """Two directions need three nodes, and the ring of the textbook has eight nodes."""
        if self.algorithm == HS and self.n < 3:
            return f"{HS} needs three nodes or more: two nodes have only one connection."
        if self.order == TEXTBOOK and self.n != len(FIGURE):
            return f"The ring of the textbook has {len(FIGURE)} nodes, but n={self.n}."
        return super().check()

    @formula(
        "messages sent", "n(n+1)/2 + n", source=PAPER,
        about="All nodes start, and the numbers fall in the direction of travel",
        given="order=falling",
    )  # fmt: skip
    def most(self) -> float | None:
        """The k-th lowest number makes k steps; the announcement makes n steps."""
        return self.n * (self.n + 1) / 2 + self.n if self.sends_as_in_the_paper() else None

    @formula(
        "messages sent", "n·Hₙ + n, on the average", source=PAPER, exact=False,
        about="All nodes start, in a random order of the numbers; Hₙ is 1 + 1/2 + … + 1/n",
        given="order=shuffled&deal={seed}",
    )  # fmt: skip
    def usual(self) -> float | None:
        """Hₙ = 1 + 1/2 + … + 1/n; the announcement makes n steps."""
        harmonic = sum(1 / k for k in range(1, self.n + 1))
        return self.n * harmonic + self.n if self.sends_as_in_the_paper() else None

    @formula(
        "messages sent", "2n−1 + n", source=PAPER,
        about="All nodes start, and the numbers rise in the direction of travel",
        given="order=rising",
    )  # fmt: skip
    def fewest(self) -> float | None:
        """All numbers but the highest make one step; the announcement makes n steps."""
        return 3 * self.n - 1 if self.sends_as_in_the_paper() else None

    @safety("At most one node is elected", title="Unique leader", premise=_has_winner)
    def one_leader(self, view: View) -> str | None:
        """Two numbers cannot both return: the node with the higher number discards the lower."""
        leaders = self.elected_together(without_traitors(view))
        if not leaders:
            return None
        said = f"{named_or_counted(leaders)} have {'' if leaders[2:] else 'both '}been elected."
        cells = {one.id: "elected" for one in leaders}
        return Violation(said, *cells, cells=cells)

    @safety(
        "Only the node with the highest number is elected", title="Validity", premise=_has_winner
    )
    def highest(self, view: View) -> str | None:
        """Holds also if few nodes start: the others take part when a lower number arrives."""
        members = view.honest(Member)
        if view.traitors:  # the node behind a traitor was misled first, and has the marks
            members = sorted(members, key=lambda one: one.before not in view.traitors)
        for one in members:
            if one.leader is None:
                continue
            top = max(int(rival.number) for rival in self.rivals(view, one))
            if int(one.leader) < top:
                follows = f"follows the leader with number {one.leader}"
                what = "has been elected" if one.leader == one.number else follows
                cells = {one.id: f"number {top} is higher than {one.leader}"}
                return Violation(f"{one.title} {what}, but number {top} is higher.", cells=cells)
        return None

    @liveness(
        "Once an election has started, every live node eventually learns the leader",
        title="Termination",
        premise=_has_started,
    )
    def known(self, view: View) -> str | None:
        """Only required after some node has started an election."""
        return without_leader(view) if _has_started(self, view) else None

    mutations = {
        "forwards-lower": Mutation(
            "A node forwards lower numbers too",
            "Every number then returns to its node, and every node is elected.",
            ("one_leader", "highest"), needs=lambda p: p.algorithm == CR),
        "stays-out": Mutation(
            "A node that has not started an election only forwards numbers",
            "A node without the highest number can then win.",
            ("highest",), needs=lambda p: p.algorithm == CR),
        "cloned": Mutation(
            "Two nodes have the same number",
            "Each of the two nodes mistakes the number of the other node for its own number.",
            ("one_leader",)),
        "beaten-is-silent": Mutation(
            "A node that has lost the election forwards nothing",
            "The numbers of the remaining candidates then cannot pass this node.", ("known",),
            needs=lambda p: p.algorithm == HS),
    }  # fmt: skip

    free_play = FreePlay("skip=7", instance="Election", introduction="falling")

    presets = PRESETS
