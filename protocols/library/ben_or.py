"""Nodes agree on 0 or 1 by tossing coins when their votes show no clear majority.

## The idea

Every node begins with an estimate, which is value 0 or value 1, and all nodes must decide the same
value. Messages may take any amount of time, and up to f of the n nodes may crash. A node cannot
distinguish a crashed node from a slow one. Therefore a node never waits for more than n - f
messages, its own included.

Fischer, Lynch and Paterson proved that no deterministic algorithm solves this problem: some order
of messages can always keep the nodes undecided. Ben-Or's algorithm avoids the impossibility with
random coin tosses. The nodes may need a long time, but they decide with probability 1.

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

A coin toss can only delay a decision, but never cause a wrong one. Sooner or later, enough coins
show the same value.

## Two variants

In the original algorithm, nodes go on sending messages after their decision. In this playground, a
node that decides sends its decision to all nodes and then stops. The other nodes count the decision
as a report and as a proposal in the next phase.

The second variant tolerates f nodes that lie, and needs n > 5f nodes instead of n > 2f. In the
second variant, a node proposes a value after more than (n + f) / 2 equal reports, adopts a value
after f + 1 equal proposals, and decides a value after more than (n + f) / 2 equal proposals.

## What to look for

- If all nodes begin with the same value, all nodes decide in phase 1 without a coin toss.
- If two nodes begin with value 0 and one node begins with value 1, the nodes may still decide value
  1. The order of the messages and the coin tosses determine the decision.
- Each phase costs 2n(n - 1) messages, and the decisions cost another n(n - 1) messages.
- With only n = 2f nodes, the nodes never decide: each node waits for n - f messages, which can
  never show a majority.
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
from collections.abc import Callable
from itertools import combinations
from math import comb

from protocols.kernel import (
    FINAL,
    HELD,
    Action,
    Arrow,
    Budget,
    Cell,
    CellState,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lie,
    Message,
    Mutation,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    View,
    Violation,
    Waits,
    among,
    choice,
    durable,
    faults,
    formula,
    liveness,
    param,
    quantity,
    safety,
    started,
    state_view,
    strategy,
    upon,
)
from protocols.services import quorums
from protocols.services.shortened_lists import (
    all_or_named,
    listed_or_counted,
    still_missing,
)

ZERO, ONE, UNSURE = "0", "1", "unsure"
REPORT, PROPOSAL = "Report", "Proposal"
CRASHES, LIES = "crashes", "lies"


class Report(
    Message,
    label="Report value {value}, phase {phase}",
    tint="value",
    says="My estimate in phase {phase} is value {value}",
):
    """The first message in a phase: a node tells all nodes its estimate."""

    phase: int
    value: str = among(ZERO, ONE)


class Proposal(Message, label="Proposal: {value}", tint="value"):
    """The second message in a phase: a node proposes the value of a majority, or is unsure."""

    phase: int
    value: str = among(ZERO, ONE, UNSURE)

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """Such as “My proposal in phase 2 is 1”."""
        if self.value == UNSURE:
            return f"I am unsure in phase {self.phase}"
        return f"My proposal in phase {self.phase} is {self.value}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"Proposal: {_colour(self.value)}", _colour(self.value))


class Decided(
    Message,
    label="Decided value {value}",
    tint="value",
    says="My decision in phase {phase} is {value}",
):
    """A node tells all nodes its decision, which also counts as its messages in the next phase."""

    phase: int
    value: str = among(ZERO, ONE)


class Peer(Node["BenOr"]):
    """A node reports, proposes, and then decides, adopts a proposed value, or tosses a coin."""

    chips = ("estimate", "decision")
    phase: int = 0
    estimate: str = ZERO
    decision: str | None = durable(None)
    decided_in: int = durable(0)
    awaits: str = ""  # REPORT or PROPOSAL; empty when the node has stopped
    heard: dict[str, dict[str, str]] = {}

    @started
    def on_start(self) -> None:
        """{self} begins with estimate {estimate}."""
        self.start_phase(why_begin(self))

    @upon(Report, Proposal)
    def on_vote(self, sender: str, vote: Report | Proposal) -> None:
        """Counts the message, unless the node has already finished this step."""
        if self.has_finished_step(vote):
            self.because(why_ignore_late_vote(self, sender, vote))
            return
        self.store_vote(vote.kind, vote.phase, sender, vote.value)
        self.because(why_count_vote(self, sender, vote))
        self.finish_steps()

    @upon(Decided)
    def on_decided(self, sender: str, decided: Decided) -> None:
        """Counts the decision as two votes in the next phase."""
        self.because(why_count_decision(self, sender, decided))
        if self.awaits and decided.phase + 1 >= self.phase:
            for kind in (REPORT, PROPOSAL):
                self.store_vote(kind, decided.phase + 1, sender, decided.value)
            self.finish_steps()

    def finish_steps(self) -> None:
        """Finishes every step that has n - f votes; votes may have come in advance."""
        actions = []
        while self.awaits and len(self.votes()) >= self.protocol.enough:
            count = Counter(self.votes().values())
            actions.append(self.propose(count) if self.awaits == REPORT else self.end_phase(count))
        self.because(why_steps(self, actions))

    # The steps of a phase. Steps 2 and 3 return their part of the narration.

    def start_phase(self, why: Explanation) -> None:
        """Step 1: reports the estimate."""
        for kind in (REPORT, PROPOSAL):
            self.heard.pop(f"{kind} {self.phase}", None)
        self.phase += 1
        self.send_vote(Report(self.phase, self.estimate), why)

    def propose(self, reports: Counter[str]) -> str:
        """Step 2: proposes the value that a majority of all n nodes reports, or “unsure”."""
        value = max((ZERO, ONE), key=reports.__getitem__)
        if reports[value] < self.protocol.majority:
            value = UNSURE
        why = why_propose(self, reports)
        self.because(why)
        self.send_vote(Proposal(self.phase, value), why)
        return f"proposes {_named(value)}"

    def end_phase(self, proposals: Counter[str]) -> str:
        """Step 3: decides, or adopts a proposed value, or tosses a coin."""
        value = max((ZERO, ONE), key=proposals.__getitem__)
        if self.mutated("unsure-counts"):
            value = max((ZERO, ONE, UNSURE), key=proposals.__getitem__)
        if proposals[value] >= self.protocol.certain:
            self.decide(value, why_decide(self, proposals))
            return f"decides {_named(value)}"
        if proposals[value] >= self.protocol.support:
            self.estimate = value
            why, action = why_adopt(self, proposals)
        else:
            self.estimate = self.choose("coin", (ZERO, ONE))
            why, action = why_toss_coin(self, proposals)
        self.because(why)
        self.start_phase(why)
        return action

    def decide(self, value: str, why: Explanation) -> None:
        """Decides, tells all nodes, and stops: the node ignores all later messages."""
        self.estimate = self.decision = value
        self.decided_in, self.awaits, self.heard = self.phase, "", {}
        self.because(why)
        if self.mutated("stops-at-once"):
            return
        self.broadcast(Decided(self.phase, value), why)

    # Votes

    def send_vote(self, vote: Report | Proposal, why: Explanation) -> None:
        """Sends a vote to all nodes, counts it as well, and then waits for the other votes."""
        self.awaits = vote.kind
        self.store_vote(vote.kind, vote.phase, self.id, vote.value)
        self.broadcast(vote, why)

    def store_vote(self, kind: str, phase: int, voter: str, value: str) -> None:
        """Only the first vote of a node in a step counts."""
        self.heard.setdefault(f"{kind} {phase}", {}).setdefault(voter, value)

    def votes(self) -> dict[str, str]:
        """The value of each node that has voted in the current step."""
        return self.heard[f"{self.awaits} {self.phase}"]

    def has_finished_step(self, vote: Report | Proposal) -> bool:
        if not self.awaits or vote.phase < self.phase:
            return True
        return vote.phase == self.phase and vote.kind == REPORT and self.awaits == PROPOSAL

    # What the page shows of a node

    def shown_as(self) -> Status:
        """The estimate or the decision, with its phase; a restarted node takes no further part."""
        if self.decision is not None:
            phase, colour = f"phase {self.decided_in}", _colour(self.decision)
            return Status(f"decided {self.decision}", phase, colour=colour, filled=True)
        if not self.awaits:
            return Status("undecided")
        return Status(
            f"estimate {self.estimate}", f"phase {self.phase}", colour=_colour(self.estimate)
        )

    def waits_for(self) -> Waits | None:
        """Messages from n - f nodes, its own included."""
        if not self.awaits:
            return None
        votes, need = self.votes(), self.protocol.enough
        silent = tuple(one for one in self.others if one not in votes)
        kind = f"{self.awaits} messages in phase {self.phase}"
        return Waits(f"{need - len(votes)} more of {need} {kind}", silent)


# Narration: the sentences for the steps above. None of them decides anything.

ESTIMATE = "Ben-Or 1983, step 1: a node sends its estimate to all nodes"
PROPOSE = {
    CRASHES: "Ben-Or 1983, step 2: a node proposes a value that a majority of all n nodes reports",
    LIES: "Ben-Or 1983, step 2: a node proposes a value that more than (n + f) / 2 nodes report",
}
ADOPT = {
    CRASHES: "Ben-Or 1983, step 3a: a node adopts a value that at least one node proposes",
    LIES: "Ben-Or 1983, step 3a: a node adopts a value that at least f + 1 nodes propose",
}
DECIDE = {
    CRASHES: "Ben-Or 1983, step 3b: a node decides a value that more than f nodes propose",
    LIES: "Ben-Or 1983, step 3b: a node decides a value that more than (n + f) / 2 nodes propose",
}
TOSS = "Ben-Or 1983, step 3c: a node that can adopt no value chooses 0 or 1 by a fair coin toss"
"""The rules of the paper; some differ between the variants against crashes and against lies."""


def why_begin(me: Peer) -> Explanation:
    return Explanation(f"{me.title} begins with estimate {me.estimate}", ESTIMATE)


def why_ignore_late_vote(me: Peer, sender: str, vote: Report | Proposal) -> Explanation:
    narration = f"{me.title} ignores a late {vote.kind} from {me.name_of(sender)}."
    if not me.awaits:
        return Explanation(f"{me.title} has decided and stopped", "", narration)
    votes = f"{me.protocol.enough} {vote.kind} messages"
    return Explanation(f"{me.title} has already finished this step with {votes}", "", narration)


def why_count_vote(me: Peer, sender: str, vote: Report | Proposal) -> Explanation:
    need = me.protocol.enough
    count = min(len(me.heard[f"{vote.kind} {vote.phase}"]), need)
    step = f"{vote.kind} messages that it needs in phase {vote.phase}"
    narration = f"{me.title} receives the {vote.kind} “{vote.value}” from {me.name_of(sender)}."
    return Explanation(f"{me.title} has {count} of the {need} {step}", "", narration)


def why_count_decision(me: Peer, sender: str, decided: Decided) -> Explanation:
    name = me.name_of(sender)
    counts = f"counts as its Report and its Proposal in phase {decided.phase + 1}"
    narration = f"{me.title} learns that {name} decides {_named(decided.value)}."
    return Explanation(f"the decision of {name} {counts}", "", narration)


def why_steps(me: Peer, actions: list[str]) -> Explanation:
    return Explanation(narration=f"{me.title} {' and '.join(actions)}." if actions else "")


def why_propose(me: Peer, reports: Counter[str]) -> Explanation:
    need = f"needs {me.protocol.majority} equal reports to propose a value"
    why = f"{me.title} counts {_tally(reports, 'report')}, and {need}"
    return Explanation(why, PROPOSE[me.protocol.against])


def why_decide(me: Peer, proposals: Counter[str]) -> Explanation:
    need = me.protocol.certain
    equal = "only 1 proposal" if need == 1 else f"{need} equal proposals"
    why = f"{me.title} counts {_tally(proposals, 'proposal')}, and needs {equal} to decide"
    return Explanation(why, DECIDE[me.protocol.against])


def why_adopt(me: Peer, proposals: Counter[str]) -> tuple[Explanation, str]:
    why = f"{me.title} counts {_tally(proposals, 'proposal')}"
    action = f"adopts {_named(me.estimate)} as its estimate"
    return Explanation(why, ADOPT[me.protocol.against]), action


def why_toss_coin(me: Peer, proposals: Counter[str]) -> tuple[Explanation, str]:
    why = f"{me.title} counts {_tally(proposals, 'proposal')}"
    return Explanation(why, TOSS), f"sets its estimate to value {me.estimate} by a coin toss"


def _named(value: str) -> str:
    return f"“{UNSURE}”" if value == UNSURE else f"value {value}"


def _colour(value: str) -> str:
    return value if value == UNSURE else f"value {value}"


def _estimate_cell(value: str, state: CellState = HELD) -> Cell:
    return Cell(value, _colour(value), state, derived=True)


def _decision_cells(*peers: Peer) -> dict[tuple[str, int], str]:
    return {
        (one.id, one.decided_in): f"decided {one.decision} in phase {one.decided_in}"
        for one in peers
    }


def _tally(count: Counter[str], kind: str) -> str:
    """Such as “1 proposal for value 0 and 2 proposals for “unsure””."""
    values = [value for value in sorted(count) if count[value]]
    return " and ".join(f"{quantity(count[v], kind)} for {_named(v)}" for v in values)


@strategy
def always_minority(lie: Lie) -> Message | None:
    """The traitor always votes for the value that fewer nodes have reported."""
    votes = lie.node.heard.get(f"{REPORT} {lie.message.body()['phase']}", {})
    count = Counter(votes.values())
    return lie.message.but(value=min((ZERO, ONE), key=count.__getitem__))


class BenOr(Protocol):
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

    n: int = param(3, lo=3, hi=9, label="Nodes", help="The number of nodes that must agree.")
    f: int = param(
        1, lo=0, hi=4, label="Faults tolerated (f)",
        help="At most this many nodes may fail, so each node waits for all nodes except this many.",
    )  # fmt: skip
    ones: int = param(
        1, lo=0, hi=9, label="Nodes with value 1 at the start",
        help="The last nodes, this many of them, begin with value 1; all other nodes begin with "
            "value 0.",
    )  # fmt: skip
    against: str = choice(
        CRASHES, LIES, label="Kind of faults",
        help="To tolerate f crashes takes more than 2f nodes; to tolerate f liars takes more than "
            "5f.",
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

    def result_of(self, view: View) -> str:
        """The decided value, and the phases of the decisions."""
        decided = _decided(view)
        if not decided:
            return "No honest node has decided." if view.traitors else "No node has decided."
        who = all_or_named(decided, self.n, "node", "decides", "decide")
        phases = [str(number) for number in sorted({one.decided_in for one in decided})]
        return f"{who} value {decided[0].decision} in {listed_or_counted(phases, 'phase')}."

    @state_view(
        "Do the estimates converge?", columns="after phase", keep=True, held="estimate",
        final="decision",
    )  # fmt: skip
    def estimates(self, view: Scene) -> Grid:
        """The view keeps the estimates of earlier phases, which the nodes forget."""
        rows = {}
        for one in view.each(Peer):
            if one.decision is None:
                rows[one.id] = {max(0, one.phase - 1): _estimate_cell(one.estimate)}
            else:
                rows[one.id] = {one.decided_in: _estimate_cell(one.decision, FINAL)}
            # A node that passes several phases in one step shows them only in its Reports.
            for *_, message in view.sent(one.id)[-1:]:
                if isinstance(message, Report) and one.id not in view.traitors:
                    rows[one.id][message.phase - 1] = _estimate_cell(message.value)
        caption = "Column 0 shows the initial values. The last cell of a row is the newest."
        return Grid(rows, caption=caption)

    @safety("No two honest nodes decide different values")
    def agreement(self, view: View) -> str | None:
        """Holds also for a node that crashes after its decision."""
        decided = _decided(view)
        for one, two in combinations(decided, 2):
            if one.decision != two.decision:
                said = (
                    f"{node.title} decides {_named(node.decision or '')}" for node in (one, two)
                )
                subjects = (f"{node.id}.decision" for node in (one, two))
                return Violation(
                    f"{', but '.join(said)}.", *subjects, cells=_decision_cells(one, two)
                )
        return None

    @safety("If an honest node decides a value, at least one honest node started with this value")
    def validity(self, view: View) -> str | None:
        """If all honest nodes begin with the same value, no other decision is possible."""
        begun = {s.fields["estimate"] for s in self.seats() if s.id not in view.traitors}
        odd = next((one for one in _decided(view) if one.decision not in begun), None)
        if odd is None:
            return None
        value = _named(odd.decision or "")
        said = f"{odd.title} decides {value}, but no honest node began with {value}."
        return Violation(said, f"{odd.id}.decision", cells=_decision_cells(odd))

    @safety(
        "No honest node decides more than one phase after the first decision",
        title="Bounded decision lag",
    )
    def close(self, view: View) -> str | None:
        """All nodes that do not decide in the first phase of a decision adopt the decided value."""
        phases = {one.decided_in: one for one in _decided(view)}
        first, last = min(phases, default=0), max(phases, default=0)
        if last <= first + 1:
            return None
        said = (f"{phases[phase].title} decides in phase {phase}" for phase in (first, last))
        cells = _decision_cells(phases[first], phases[last])
        return Violation(f"{', but '.join(said)}.", cells=cells)

    @liveness("Every honest node that does not crash decides a value", title="Termination")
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

    free_play = FreePlay()
    presets = (
        Preset(
            "three-coins", "Coin tosses let the minority's value win", "seed=236",
            "Two nodes begin with value 0 and one node begins with value 1. No node sees a "
            "majority, so all three toss coins. All coins show 1, and all nodes decide value 1.",
            "Change the coin toss of Node 0 to 0: the coins then differ, and after more coin "
            "tosses all nodes decide value 0.",
            action=Action("Change the coin of Node 0", "&do=choose:0.coin:0",
                ("decided=holds", "0.decision=0")),
        ),
        Preset(
            "alike", "Equal inputs: a decision without a coin toss", "ones=3",
            "All three nodes begin with value 1, so every node sees a majority. All nodes decide "
            "value 1 in phase 1 without a coin toss, after 18 messages.",
            "Set “Nodes with value 1 at the start” to 2: only Node 1 then sees a majority in phase "
            "1, and Nodes 0 and 2 toss coins.",
            action=Action("Let Node 0 begin with value 0", "ones=2",
                ("decided=holds", "0.decided_in=3")),
        ),
        Preset(
            "one-follows", "Two nodes decide, the third one phase later", "seed=4",
            "Nodes 0 and 1 receive two proposals for value 0, and decide value 0. Node 2 receives "
            "only one proposal for value 0, adopts value 0, and decides value 0 in the next phase.",
            "Crash Node 0 at tick 2: Nodes 1 and 2 still decide value 0.",
            action=Action("Crash Node 0", "&do=crash:0@2",
                ("0.decision=null", "1.decision=0", "2.decision=0")),
        ),
        Preset(
            "a-tick-late", "One late message changes the decision",
            "seed=236&do=delay:2~0.Report:1",
            "A Report from Node 2 to Node 0 takes one tick longer. Node 0 therefore sees a "
            "majority for value 0, and all nodes decide value 0 instead of value 1.",
            "Remove the delay: all three nodes then toss coins and decide value 1.",
            action=Action("Remove the delay", "seed=236", ("decided=holds", "0.decision=1")),
        ),
        Preset(
            "bad-luck", "Unlucky coin tosses: agreement takes five phases", "seed=17",
            "The coins of the three nodes differ three times in a row. Nodes 0 and 2 finally "
            "decide value 1 in phase 4, and Node 1 decides value 1 in phase 5.",
            "Set “Seed” to 18: Nodes 0 and 1 then see a majority for value 0, and decide in phase "
            "1.",
            action=Action("Try another seed", "seed=18",
                ("0.decision=0", "0.decided_in=1", "1.decided_in=1")),
        ),
        Preset(
            "two-crash", "Five nodes tolerate two crashes",
            "n=5&f=2&ones=2&seed=2&do=crash:0@0&do=crash:1@0",
            "Nodes 0 and 1 have crashed. Node 2 begins with value 0, and Nodes 3 and 4 begin with "
            "value 1. All three coins show 1, and the three nodes decide value 1 in phase 2.",
            "Crash Node 2 at tick 1: Nodes 3 and 4 then wait for ever for messages from a third "
            "node.",
            action=Action("Crash Node 2 too", "&do=crash:2@1",
                ("3.decision=null", "4.decision=null")),
        ),
        Preset(
            "half-may-crash", "With n = 2f, the nodes never decide", "n=4&f=2&ones=2&until=4",
            "Each node waits for only two of four nodes, but a majority needs three. The nodes "
            "toss coins for ever and never decide.",
            "Set “Faults tolerated (f)” to 1 and “Stop at tick” to 100: each node then waits for "
            "three nodes, and all four nodes decide.",
            action=Action("Tolerate only one crash", "n=4&f=1&ones=2", ("decided=holds",)),
        ),
        Preset(
            "one-liar", "One liar breaks the crash-tolerant variant",
            "ones=2&seed=5&do=traitor:2:split",
            "Node 2 lies and reports value 0 to Node 0 and value 1 to Node 1. Both nodes see a "
            "majority, but Node 0 decides value 0 and Node 1 decides value 1.",
            "Make Node 2 honest: all three nodes then decide value 1.",
            action=Action("Make Node 2 honest", "ones=2&seed=5",
                ("agreement=holds", "decided=holds", "0.decision=1")),
        ),
        Preset(
            "built-against-lies", "Byzantine variant: six nodes tolerate one liar",
            "n=6&ones=6&against=lies&until=2&do=traitor:5:always_minority",
            "This variant tolerates one liar among six nodes. The five honest nodes begin with "
            "value 1 and decide value 1 in phase 1, whatever Node 5 sends.",
            "Give Node 5 the strategy “random”: the honest nodes still decide value 1.",
            action=Action("Let Node 5 lie at random",
                "n=6&ones=6&against=lies&until=2&do=traitor:5:random",
                ("decided=holds", "0.decision=1", "sent=88")),
        ),
        Preset(
            "one-too-few", "Deciding after one proposal breaks agreement",
            "seed=14&mutation=one-too-few&do=hold:0~1,2@1&do=heal@6",
            "Node 0 decides value 0 after one proposal instead of two. Messages from Node 0 are "
            "delayed, so Nodes 1 and 2 toss coins and decide value 1.",
            "Fix the bug: Node 0 then waits for a second proposal, and all three nodes decide "
            "value 1.",
            action=Action("Fix the bug", "seed=14&do=hold:0~1,2@1&do=heal@6",
                ("agreement=holds", "decided=holds", "0.decision=1")),
        ),
        Preset(
            "half-of-heard", "Two false majorities decide different values",
            "n=4&ones=2&seed=10&mutation=half-of-heard",
            "Each of four nodes receives three reports, and treats two equal reports as a "
            "majority. Nodes 0 and 1 decide value 0, but Nodes 2 and 3 decide value 1.",
            "Fix the bug: a majority then needs three equal reports, and all nodes decide value 1.",
            action=Action("Fix the bug", "n=4&ones=2&seed=10",
                ("agreement=holds", "decided=holds", "0.decision=1")),
        ),
        Preset(
            "unsure-counts", "The nodes decide “unsure” instead of a value",
            "seed=236&mutation=unsure-counts",
            "No node sees a majority, so every node proposes “unsure”. The nodes count “unsure” "
            "as a value, and decide “unsure”.",
            "Fix the bug: the nodes then toss coins and decide value 1.",
            action=Action("Fix the bug", "seed=236", ("validity=holds", "0.decision=1")),
        ),
        Preset(
            "stops-at-once", "Two nodes stop early, and the third never decides",
            "seed=4&mutation=stops-at-once",
            "Nodes 0 and 1 decide value 0 and stop without telling Node 2. Node 2 needs one more "
            "Report in phase 2, and waits for ever.",
            "Fix the bug: Nodes 0 and 1 then send their decision, and Node 2 decides value 0 too.",
            action=Action("Fix the bug", "seed=4", ("decided=holds", "2.decision=0")),
        ),
    )  # fmt: skip


def _decided(view: View) -> list[Peer]:
    """The nodes that have decided, without traitors; a node that crashed later is included."""
    return [one for one in view.honest(Peer) if one.decision is not None]
