"""Nodes agree on 0 or 1 by tossing coins when their votes show no clear majority.

## The idea

Every node begins with an estimate, which is value 0 or value 1, and all nodes must decide the same
value. Messages may take any amount of time, but are not lost. Up to f of the n nodes may crash,
where n > 2f. A node cannot distinguish a crashed node from a slow one. Therefore a node never waits
for more than n - f messages, its own included.

Fischer, Lynch and Paterson proved that no deterministic algorithm solves consensus with unbounded
delays and one possible crash: some order of messages can always keep the nodes undecided. Ben-Or's
algorithm avoids the impossibility with random coin tosses. The nodes may need a long time, but they
decide with probability 1.

## One phase

The algorithm runs in phases, and each phase has two steps. In the first step, each node sends its
estimate to all nodes in a Report. A node that has received n - f reports looks for a majority. If
more than half of all n nodes report the same value, the node proposes the value. Otherwise the node
proposes “unsure”.

In the second step, each node sends its Proposal to all nodes and waits for n - f proposals. A node
that receives more than f proposals for one value decides the value. A node that receives at least
one proposal for a value adopts the value as its estimate. A node that receives only “unsure” tosses
a coin to choose its estimate. Nodes that have not decided start the next phase.

## Why all nodes decide the same value

Two majorities of all n nodes have a node in common, so no two nodes can propose different values in
the same phase. If a node decides, more than f nodes have proposed the value. Every other node
misses at most f proposals, and therefore receives at least one proposal for the decided value.
After the first decision, all nodes therefore start the next phase with the decided value as their
estimate, and decide in the next phase at the latest.

A coin toss can delay a decision, but can never cause a wrong decision. Sooner or later, the coins
give all nodes the same estimate, and the nodes decide. Each node tosses its own coin, so with f
close to n / 2, the expected number of phases can grow exponentially with n.

## Nodes that lie

A second variant tolerates f nodes that lie, and needs n > 5f nodes instead of n > 2f. In this
Byzantine variant, a node proposes a value after receiving more than (n + f) / 2 equal reports. A
node adopts a value after receiving f + 1 equal proposals, and decides after receiving more than (n
+ f) / 2 equal proposals.

## How this model differs from its source

This model follows Ben-Or (1983), whose paper has both variants. In the original algorithm, nodes go
on sending messages after their decision. Here, a node that decides sends its decision to all nodes
and then stops. The other nodes count the decision as a report and as a proposal in the next phase.
A node counts its own report and proposal without sending itself a message. A node that restarts
takes no further part.

## What to look for

- If all nodes begin with the same value, all nodes decide in phase 1 without a coin toss.
- If two nodes begin with value 0 and one node begins with value 1, the nodes may still decide value
  1. The order of the messages and the coin tosses determine the decision.
- Each phase costs 2n(n - 1) messages, and the decisions cost another n(n - 1) messages.
- With only n = 2f nodes, the nodes never decide: each node waits for n - f messages, and n - f
  nodes are only half of all nodes, not a majority.
- The order of the messages also determines how soon the nodes decide. Suppose that two of three
  nodes begin with value 0, the third node begins with value 1, and every message takes 1 tick. A
  node then decides in phase 1 in about 25 % of all runs. If “Delay in ticks” is 1-3, the messages
  arrive in a random order, and a node decides in phase 1 in only about 20 % of all runs.

## Sources

- M. Ben-Or: Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols. PODC,
  1983. https://doi.org/10.1145/800221.806707
- M. Fischer, N. Lynch, M. Paterson: Impossibility of Distributed Consensus with One Faulty Process.
  Journal of the ACM 32(2), 1985. https://doi.org/10.1145/3149.214121
- M. Aguilera, S. Toueg: The Correctness Proof of Ben-Or's Randomized Consensus Algorithm.
  Distributed Computing 25(5), 2012. https://doi.org/10.1007/s00446-012-0162-z
"""

from __future__ import annotations

from collections import Counter
from itertools import combinations
from math import comb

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
from .constants import CRASHES, LIES, ONE, ZERO
from .narration import named
from .presets import PRESETS
from .rules import REPORT, Decided, Peer, Proposal, Report


def _decision_cells(*peers: Peer) -> dict[tuple[str, int], str]:
    return {
        (one.id, one.decided_in): f"decided {one.decision} in phase {one.decided_in}"
        for one in peers
    }


@strategy
def always_minority(lie: Lie) -> Message | None:
    """Votes for the minority's value. That is the value that fewer nodes have reported."""
    votes = lie.node.heard.get(f"{REPORT} {lie.message.body()['phase']}", {})
    count = Counter(votes.values())
    return lie.message.but(value=min((ZERO, ONE), key=count.__getitem__))


def _has_correct_node(_: object, view: View) -> bool:
    return bool(view.correct(Peer))


class BenOr(Protocol, parts=(display, situation)):
    """The paper's protocols A, which tolerates crashes, and B, which tolerates lies."""

    title = "Ben-Or"
    family = "Consensus"
    shelf = 28
    links = "reliable, with any delay and in any order; the receiver knows who sent a message"
    faults = frozenset(Fault) - {Fault.TIMER}
    horizon = 100
    roles = (Peer,)
    layout = "clique"
    messages = (Report, Proposal, Decided)
    own_strategies = (always_minority,)

    n: int = param(
        3, lo=3, hi=9, label="Nodes", help="The number of nodes that must agree.", varied=(4,)
    )
    f: int = param(
        1, lo=0, hi=4, label="Faults tolerated (f)",
        help="At most this many nodes may fail, so each node waits for messages from n - f nodes.",
    )  # fmt: skip
    ones: int = param(
        1, lo=0, hi=9, label="Nodes with value 1 at the start",
        help="This many nodes, those with the highest numbers, begin with value 1; all other "
            "nodes begin with value 0.", varied=(2,),
    )  # fmt: skip
    against: str = choice(
        CRASHES, LIES, label="Kind of faults",
        help="Tolerating f crashes needs more than 2f nodes; tolerating f liars needs more than "
            "5f nodes.",
    )  # fmt: skip

    def seats(self) -> list[Seat]:
        """The nodes with the highest numbers begin with 1."""
        zeros = self.n - self.ones
        first = {str(i): ZERO if i < zeros else ONE for i in range(self.n)}
        return [Seat(i, Peer, f"Node {i}", {"estimate": value}) for i, value in first.items()]

    @property
    def enough(self) -> int:
        """How many nodes a node waits for in each step, itself included: the others may be down."""
        return self.n - self.f

    @property
    def majority(self) -> int:
        """How many equal reports a proposal needs: two such majorities share an honest node."""
        among = self.n
        if self.mutated("half-of-heard"):
            among = self.enough
        return quorums.byzantine_quorum(among, self.f if self.against == LIES else 0)

    @property
    def support(self) -> int:
        """How many equal proposals make a node adopt the value: one of them must be honest."""
        return quorums.one_honest(self.f) if self.against == LIES else 1

    @property
    def certain(self) -> int:
        """How many equal proposals a decision needs: every other node sees enough to adopt it."""
        need = self.majority if self.against == LIES else self.f + 1
        if self.mutated("one-too-few"):
            return need - 1
        return need

    def tolerates(self) -> Budget:
        """Up to f nodes that crash, or also lie; messages may be slow, but not lost."""
        counting = faults(Fault.CRASH)
        if self.against == LIES:
            counting |= faults(Fault.TRAITOR)
        free = faults(Fault.DELAY, Fault.DUPLICATE, Fault.PAUSE, Fault.OVERTAKE, Fault.RECOVER)
        times = 5 if self.against == LIES else 2
        few = (
            f"More than {times}f = {times * self.f} nodes are needed, but there are only {self.n}."
        )
        return Budget(self.f, counting, free, nothing="" if self.n > times * self.f else few)

    def check(self) -> str | None:
        """A node must wait for at least one other node."""
        if self.f > self.n - 2:
            return f"f={self.f} needs at least {self.f + 2} nodes; n={self.n}."
        too_many = f"ones={self.ones} needs at least {self.ones} nodes; n={self.n}."
        return too_many if self.ones > self.n else None

    @property
    def phases(self) -> float | None:
        """The mean number of phases until a decision; None if the order of messages matters."""
        if self.enough - min(self.ones, self.n - self.ones) >= self.majority:
            return 1
        if self.f:
            return None
        return 1 + 1 / (1 - comb(self.n, self.n // 2) / (1 << self.n))

    @formula("messages sent", "n(n−1) · (2 · phases + 1)", exact=False)
    def messages_sent(self) -> float | None:
        """2n(n - 1) in each phase; at the end, each node sends its decision to every other node."""
        each = self.n * (self.n - 1)
        return None if self.phases is None else each * (2 * self.phases + 1)

    def decided_nodes(self, view: View) -> list[Peer]:
        """The nodes that have decided, without traitors; a node that crashed later is included."""
        return [one for one in view.honest(Peer) if one.decision is not None]

    @safety("No two honest nodes decide different values", premise=decided_nodes)
    def agreement(self, view: View) -> str | None:
        """Holds also for a node that crashes after its decision."""
        decided = self.decided_nodes(view)
        for one, two in combinations(decided, 2):
            if one.decision != two.decision:
                said = (f"{node.title} decides {named(node.decision or '')}" for node in (one, two))
                subjects = (f"{node.id}.decision" for node in (one, two))
                return Violation(
                    f"{', but '.join(said)}.", *subjects, cells=_decision_cells(one, two)
                )
        return None

    @safety(
        "If an honest node decides a value, at least one honest node started with this value",
        premise=decided_nodes,
    )
    def validity(self, view: View) -> str | None:
        """If all honest nodes begin with the same value, no other decision is possible."""
        begun = {s.fields["estimate"] for s in self.seats() if s.id not in view.traitors}
        odd = next((one for one in self.decided_nodes(view) if one.decision not in begun), None)
        if odd is None:
            return None
        value = named(odd.decision or "")
        said = f"{odd.title} decides {value}, but no honest node began with {value}."
        return Violation(said, f"{odd.id}.decision", cells=_decision_cells(odd))

    @safety(
        "No honest node decides more than one phase after the first decision",
        title="Bounded decision lag",
        premise=decided_nodes,
    )
    def close(self, view: View) -> str | None:
        """All nodes that do not decide in the first phase of a decision adopt the decided value."""
        phases = {one.decided_in: one for one in self.decided_nodes(view)}
        first, last = min(phases, default=0), max(phases, default=0)
        if last <= first + 1:
            return None
        said = (f"{phases[phase].title} decides in phase {phase}" for phase in (first, last))
        cells = _decision_cells(phases[first], phases[last])
        return Violation(f"{', but '.join(said)}.", cells=cells)

    @liveness(
        "Every honest node that does not crash decides a value",
        title="Termination",
        premise=_has_correct_node,
    )
    def decided(self, view: View) -> str | None:
        """Reached with probability 1, but after an unknown number of phases."""
        waiting = [one for one in view.correct(Peer) if one.decision is None]
        return still_missing(waiting, "decided")

    mutations = {
        "one-too-few": Mutation("A node decides with one proposal too few", "If only f nodes "
            "propose the value, another node may miss all of these proposals.", ("agreement",)),
        "half-of-heard": Mutation("A node counts a majority of the received reports only", "Two "
            "groups of more than half of n - f nodes need not have a node in common.",
            ("agreement",)),
        "unsure-counts": Mutation("A node counts “unsure” as a value", "The nodes can then decide "
            "“unsure”, although no node began with it.", ("validity",)),
        "stops-at-once": Mutation("A node that decides stops without a last message", "Other nodes "
            "may still need its messages in the next phase, and wait for ever.", ("decided",)),
    }  # fmt: skip

    # All nodes toss a coin, and decide in phase 2.
    free_play = FreePlay("seed=8", introduction="three-coins")

    presets = PRESETS
