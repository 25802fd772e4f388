"""Ben-Or: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from protocols.kernel import Explanation, Message, Node, among, durable, started, upon

from . import narration
from .constants import ONE, UNSURE, ZERO

if TYPE_CHECKING:
    from . import BenOr

REPORT, PROPOSAL = "Report", "Proposal"


class Report(
    Message,
    label="Report {value}, phase {phase}",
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


class Decided(
    Message,
    label="Decided {value}",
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
        self.start_phase(narration.why_begin(self))

    @upon(Report, Proposal)
    def on_vote(self, sender: str, vote: Report | Proposal) -> None:
        """Counts the message, unless the node has already finished this step."""
        if self.has_finished_step(vote):
            self.because(narration.why_ignore_late_vote(self, sender, vote))
            return
        self.store_vote(vote.kind, vote.phase, sender, vote.value)
        self.because(narration.why_count_vote(self, sender, vote))
        self.finish_steps()

    @upon(Decided)
    def on_decided(self, sender: str, decided: Decided) -> None:
        """Counts the decision as two votes in the next phase."""
        self.because(narration.why_count_decision(self, sender, decided))
        # By Bounded decision lag, no honest node needs the sender's votes after the next phase.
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
        self.because(narration.why_steps(self, actions))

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
        why = narration.why_propose(self, reports)
        self.because(why)
        self.send_vote(Proposal(self.phase, value), why)
        return f"proposes {narration.named(value)}"

    def end_phase(self, proposals: Counter[str]) -> str:
        """Step 3: decides, or adopts a proposed value, or tosses a coin."""
        value = max((ZERO, ONE), key=proposals.__getitem__)
        if self.mutated("unsure-counts"):
            value = max((ZERO, ONE, UNSURE), key=proposals.__getitem__)
        if proposals[value] >= self.protocol.certain:
            self.decide(value, narration.why_decide(self, proposals))
            return f"decides {narration.named(value)}"
        if proposals[value] >= self.protocol.support:
            self.estimate = value
            why, action = narration.why_adopt(self, proposals)
        else:
            self.estimate = self.choose("coin", (ZERO, ONE))
            why, action = narration.why_toss_coin(self, proposals)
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
