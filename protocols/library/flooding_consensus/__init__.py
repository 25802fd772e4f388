"""Nodes exchange their values for f + 1 rounds, and agree although f nodes crash.

## The idea

Every node proposes a value, and all nodes must decide the same one. If no node could fail, one
exchange would be enough: each node sends its value to all nodes, and decides the minimum.

But a node can crash in the middle of a broadcast. Some nodes then know the crashed node's value,
and others do not. The nodes therefore relay the values that they receive, for long enough that all
running nodes know the same values. The algorithm needs a synchronous system, in which every message
arrives within a known time.

## The algorithm

Each node keeps the set of values that it knows. At first the set holds only the node's own
proposal. In each round, every node sends its set to all other nodes, and adds the values that it
receives. After f + 1 rounds, every node decides the minimum of its set. Any other decision rule
works too, if all nodes use the same rule. This algorithm is known as FloodSet.

It tolerates f crashes among any number of nodes, and needs no majority. Without a crash, n nodes
send (f + 1) · n(n − 1) messages. In the variant “rounds-new-values”, a node sends only the values
that it has not sent before. The messages are smaller, and the decisions are the same.

## Why f + 1 rounds are enough

At most f nodes crash, so at least one of the f + 1 rounds has no crash. In a round without a crash,
every running node's message reaches all other running nodes. Afterwards all running nodes know the
same values, and later rounds cannot bring a new value.

## Why f rounds are not enough

If the nodes run only f rounds, there can be a crash in every round. Node 1 sends the minimum only
to Node 2 and crashes. In round 2, Node 2 sends the minimum only to Node 3 and crashes, and so on.
After round f, one running node knows the minimum, and the other running nodes do not.

No other algorithm can guarantee agreement in f rounds. With at least f + 2 nodes, every
deterministic algorithm that tolerates f crashes has a run with at least f + 1 rounds.

## A timeout instead of rounds

In the variant “timeout”, a node relays each new value immediately, and all nodes decide at a fixed
tick. If a message takes at most d ticks, each crash can hold a value back for another d ticks. A
timeout of (f + 1) · d ticks therefore tolerates f crashes.

A disagreement needs two nodes that decide, so at most n − 2 crashes matter. A timeout of
(n − 1) · d ticks is therefore safe for any number of crashes: 8 ticks for five nodes and d = 2.

## What a late message does

A node cannot tell a late message from a message that a crashed node never sent. But the sender of a
late message is still running, and bases its decision on values that the receiver lacks. Late
messages can therefore break agreement even if no node crashes. Paxos and Raft wait for a majority
instead of a deadline, so late messages only delay their decisions.

## Setting up your own run

Enter one value for each node under “Proposals”. “Delay in ticks” sets how long a message takes, and
a round lasts as long as the longest delay. A message that arrives at the very tick of the decision
still counts.

A node sends in the order of the node numbers, starting with the next higher number: Node 3 of four
sends to Nodes 4, 1 and 2, in this order. To interrupt a broadcast, select an arrow and let the
sender crash after that message. To let a crashing node reach a later receiver but not an earlier
one, also drop the message to the earlier receiver. The nodes then decide as if the dropped messages
had never been sent, but the page counts the dropped messages as additional faults.

## How this model differs from its source

This model follows FloodSet in Lynch's “Distributed Algorithms” (1996). In the book's basic version,
a node that knows several values decides a fixed default value; here it decides the minimum or the
maximum. The variant “timeout” has no rounds and is not FloodSet. Parley also lets you delay or drop
messages, although the proof assumes that neither happens. A crash is final, as in the book: a node
that restarts has lost its values, and takes no further part.

## What to look for

- Without a crash, all nodes know all values after round 1. The nodes still run the remaining
  rounds, because no node knows that its messages have reached the others, or that the others have
  heard from all nodes.
- A node that crashes before it sends anything does no harm: no running node learns its value.
- A value stays hidden only while every node that knows it crashes during its next broadcast.
- The nodes may decide the proposal of a node that has crashed.

## Sources

- N. Lynch: Distributed Algorithms. Morgan Kaufmann, 1996. Chapter 6, “Distributed Consensus with
  Process Failures”: FloodSet.
- CS 9668, Western University, hints for assignment 4, question 1: the round without a crash.
  http://www.csd.uwo.ca/courses/CS9668b/asmt4/hints.html
- Decentralized Thoughts, 15 December 2019, Theorem 1: the lower bound, with the proof of Aguilera
  and Toueg. https://decentralizedthoughts.github.io/2019-12-15-synchrony-uncommitted-lower-bound/
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Network,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    choice,
    faults,
    formula,
    given_state,
    liveness,
    param,
    safety,
)

from .._shared.texts.shortened_lists import nodes_with_verb, still_missing
from . import display, lies, situation
from .constants import (
    ALL_VALUES,
    DELAY_MAX_TICKS,
    MAXIMUM,
    MINIMUM,
    NEW_VALUES,
    NO_ROUNDS,
    NODES_MAX,
    TIMEOUT_MAX_TICKS,
)
from .presets import PRESETS
from .proposals import read_proposals
from .rules import Peer, Proposal, Relay, RoundPeer, TimeoutPeer, Values


def _has_correct_node(_: object, view: View) -> bool:
    return bool(view.correct(Peer))


class FloodingConsensus(Protocol, parts=(display, lies, situation)):
    """Consensus in a synchronous system with crashes: in rounds, or with a timeout."""

    title = "Flooding consensus"
    family = "Consensus"
    shelf = 28
    timing = Timing.SYNCHRONOUS
    links = "reliable; every message arrives within a known time"
    faults = faults(
        Fault.CRASH, Fault.RECOVER, Fault.DROP, Fault.DELAY, Fault.DUPLICATE, Fault.PARTITION
    )
    network = Network(2, 2)
    roles = (RoundPeer, TimeoutPeer)
    layout = "clique"
    messages = (Values, Proposal, Relay)

    values: str = given_state(
        read=read_proposals, example="5-9-7-8", always_reachable=True, label="Proposals",
        help="One value for each node, from Node 1 on. There are as many nodes as values.",
    )  # fmt: skip
    variant: str = choice(
        ALL_VALUES, NEW_VALUES, NO_ROUNDS, label="Variant",
        help="In rounds, a node sends all values that it knows, or only the new ones. With a "
        "timeout there are no rounds, and a node relays each new value immediately.",
        varied=(NEW_VALUES,),
    )  # fmt: skip
    f: int = param(
        1, lo=0, hi=NODES_MAX - 1, label="Crashes tolerated (f)",
        help="The nodes decide after f + 1 rounds. The variant “timeout” does not use f.",
        varied=(2,),
    )  # fmt: skip
    timeout: int = param(
        4, lo=1, hi=TIMEOUT_MAX_TICKS, label="Decision timeout",
        help="In the variant “timeout”, all nodes decide at this tick.",
    )  # fmt: skip
    d: int = param(
        2, lo=1, hi=DELAY_MAX_TICKS, label="Delay that the timeout assumes (d)",
        help="In the variant “timeout”, a message that takes more ticks counts as late. Set the "
        "real delay under “Delay in ticks”.",
    )  # fmt: skip
    decide: str = choice(
        MINIMUM, MAXIMUM, label="Decision rule",
        help="Each node decides the smallest or the largest value that it knows.",
    )  # fmt: skip

    @cached_property
    def proposals(self) -> tuple[int, ...]:
        """The value of each node, from Node 1 on."""
        return read_proposals(self.values)

    def seats(self) -> list[Seat]:
        """One node for each proposal."""
        role = TimeoutPeer if self.variant == NO_ROUNDS else RoundPeer
        numbered = enumerate(self.proposals, 1)
        return [Seat(str(i), role, f"Node {i}", {"proposal": value}) for i, value in numbered]

    def rounds(self) -> int:
        """One more than the crashes, so that one round has no crash."""
        if self.variant == NO_ROUNDS:
            return 0
        if self.mutated("one-round-short"):
            return self.f
        return self.f + 1

    def ranked(self, values: Iterable[int]) -> tuple[int, ...]:
        """The values in the order of the decision rule: the first one wins."""
        return tuple(sorted(values, reverse=self.decide == MAXIMUM))

    @property
    def hops(self) -> int:
        """How many messages in a row can pass on a value before the nodes decide."""
        return self.timeout // self.d if self.variant == NO_ROUNDS else self.f + 1

    def tolerates(self) -> Budget:
        """One crash fewer than hops. With n - 1 hops any number: one node cannot disagree."""
        others = len(self.proposals) - 1
        crashes = others if self.hops >= others else max(0, self.hops - 1)
        free = faults(Fault.DUPLICATE, Fault.RECOVER)
        budget = Budget(crashes, faults(Fault.CRASH), free)
        if self.variant != NO_ROUNDS:
            return budget
        too_short = f"The timeout is shorter than the {self.d} ticks that a message may take."
        nothing = "" if self.hops else too_short
        return budget._replace(delay=self.d, nothing=nothing, tight=crashes < others)

    def check(self) -> str | None:
        """Two of the deliberate bugs are about rounds."""
        if self.mutation in ("one-round-short", "stops-early") and self.variant == NO_ROUNDS:
            return f"mutation={self.mutation} needs a variant with rounds; variant={self.variant}."
        if self.mutated("one-round-short") and not self.f:
            return "mutation=one-round-short needs f of at least 1; f=0."
        return None

    @formula("messages sent", "(f+1) · n(n−1)", over="f", about="In rounds, without a crash")
    def messages_sent(self) -> float | None:
        """In each round, every node sends one message to every other node."""
        n = len(self.proposals)
        return self.rounds() * n * (n - 1) or None

    def decided_nodes(self, view: View) -> list[Peer]:
        """A node that crashed after its decision is included."""
        return [one for one in view.honest(Peer) if one.decision is not None]

    def _honest_result(self, view: View) -> str:
        if not self.decided_nodes(view):
            return ""
        return f"{self.result_of(view)} A traitor's decision does not count."

    def disagreement(self, view: View) -> Violation | None:
        """Two different decisions, each with all nodes that have made it."""
        groups: dict[int | None, list[Peer]] = {}
        for one in self.decided_nodes(view):
            groups.setdefault(one.decision, []).append(one)
        if len(groups) < 2:
            return None
        two = list(groups.values())[:2]
        said = (f"{nodes_with_verb(some, 'decides', 'decide')} {some[0].decision}" for some in two)
        cells = {(one.id, display.DECISION): "" for some in two for one in some}
        subjects = (f"{some[0].id}.decision" for some in two)
        return Violation(f"{', but '.join(said)}.", *subjects, cells=cells)

    @safety("No two nodes decide different values", premise=decided_nodes)
    def agreement(self, view: View) -> str | None:
        """Holds also for a node that crashes after its decision."""
        return self.disagreement(view)

    @safety("A node decides only a value that some node has proposed", premise=decided_nodes)
    def validity(self, view: View) -> str | None:
        """The node that proposed the value may have crashed."""
        for one in self.decided_nodes(view):
            if one.decision not in self.proposals:
                said = f"{one.title} decides {one.decision}, which no node has proposed."
                return Violation(said, f"{one.id}.decision")
        return None

    @liveness(
        "Every node that does not crash decides a value",
        title="Termination",
        premise=_has_correct_node,
    )
    def decided(self, view: View) -> str | None:
        """No node waits for another one, so no fault can delay a decision."""
        return still_missing([one for one in view.correct(Peer) if one.decision is None], "decided")

    mutations = {
        "one-round-short": Mutation("The nodes decide after f rounds", "If one node crashes in "
            "each round, a value can reach only some nodes in the last round.", ("agreement",)),
        "stops-early": Mutation("A node decides after a round without a new value", "Another node "
            "may have received a new value from a crashing node in that round.", ("agreement",),
            needs=lambda p: p.f > 0),
        "never-relays": Mutation("A node sends only its own proposal", "The value of a node that "
            "crashes during its broadcast then reaches only some nodes.", ("agreement",)),
    }  # fmt: skip

    free_play = FreePlay("net=3&d=3&timeout=6", introduction="one-crash")

    presets = PRESETS
