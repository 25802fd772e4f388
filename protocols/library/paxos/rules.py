"""Paxos: the fields and handlers of a proposer (phases 1a and 2a).

The messages, the acceptors (phases 1b and 2b) and the learners are in
`services/paxos_acceptors.py`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import Node, durable, ghost, recovered, request, timeout, upon

from .._shared.paxos import paxos_ballots
from .._shared.paxos.paxos_acceptors import Accept, Accepted, Nack, Prepare, Promise
from .._shared.paxos.paxos_ballots import Vote
from . import narration

if TYPE_CHECKING:
    from . import Paxos

# A proposer is ASKING in phase 1, has ASKED when a quorum has promised, and is then PROPOSING.
IDLE, ASKING, ASKED, PROPOSING = "idle", "asking", "asked", "proposing"
REFUSED, DONE = "refused", "done"  # how a ballot ends


class Proposer(Node["Paxos"]):
    """Proposes a value in numbered ballots, and learns which value is chosen."""

    chips: ClassVar[tuple[str, ...]] = ("value", "decision")
    ballot: int = durable(0)
    wish: str | None = None  # the proposer's own value
    phase: str = IDLE
    promises: dict[str, Vote | None] = {}
    value: str | None = None
    accepts: list[str] = []
    seen: int = 0  # the highest ballot that a refusal or the initial state has named
    decision: str | None = None
    wished: list[str] = ghost([])
    proposed: list[Vote] = ghost([])
    learnt: list[str] = ghost([])

    # Phase 1a: ask the acceptors for promises

    @request("Propose a value", value=("x", "y", "z"))
    def propose(self, value: str) -> None:
        """{self} wants value {wish} to be chosen and starts ballot {ballot}."""
        if not self.takes_value():
            self.because(narration.why_ignore_second_value(self, value))
            return
        self.wish, self.decision = value, None
        self.wished.append(value)
        self.start_ballot(narration.why_first_ballot(self))

    def takes_value(self) -> bool:
        """With learners, a proposer has finished as soon as it has sent Accept."""
        last_phase = PROPOSING if self.protocol.learners else DONE
        return self.wish is None or (self.protocol.again and self.phase == last_phase)

    def start_ballot(self, why: str) -> None:
        """Uses the next higher ballot number that belongs to this proposer alone."""
        highest_known = max(self.ballot, self.seen)
        self.ballot = paxos_ballots.next_ballot(self.index, self.protocol.proposers, highest_known)
        self.phase, self.promises, self.accepts, self.value = ASKING, {}, [], None
        self.because(why)
        self.cancel_timer("think", why=f"{self.title} starts a new ballot")
        if self.mutated("skips-phase-1"):
            self.set_timer("retry", self.protocol.wait, why=narration.why_wait_for_quorum(self))
            self.start_phase_2()
            return
        self.send(
            self.protocol.acceptor_ids, Prepare(self.ballot), narration.why_prepare(self, why)
        )
        self.set_timer("retry", self.protocol.wait, why=narration.why_wait_for_quorum(self))

    # Phase 2a: with promises from a quorum, propose a value

    @upon(Promise)
    def on_promise(self, sender: str, promise: Promise) -> None:
        """{self} receives the promise of {sender} for ballot {ballot}."""
        if promise.ballot != self.ballot or self.phase != ASKING:
            self.because(narration.why_ignore_promise(self, promise))
            return
        self.promises[sender] = promise.accepted
        self.because(narration.why_count_promise(self))
        if len(self.promises) >= self.protocol.awaited.promises:
            self.phase = ASKED
            if self.protocol.think:
                self.set_timer("think", self.protocol.think, why=narration.why_pause(self))
            else:
                self.start_phase_2()

    @timeout("think", title="phase 2 timer")
    def on_phase_2_timeout(self) -> None:
        """{self} starts phase 2 and proposes {value}."""
        self.start_phase_2()

    def start_phase_2(self) -> None:
        self.phase, self.value = PROPOSING, self.value_to_propose()
        self.proposed.append((self.ballot, self.value))
        why = narration.why_propose(self)
        self.because(why)
        self.send(self.protocol.acceptor_ids, Accept(self.ballot, self.value), why)
        if self.protocol.learners:
            self.cancel_timer("retry", why=f"the learners count the votes, not {self.title}")

    def value_to_propose(self) -> str:
        """The reported value with the highest ballot; the proposer's own if none is reported."""
        reported = [vote for vote in self.promises.values() if vote is not None]
        if self.mutated("ignores-accepted"):
            reported = []
        if not reported:
            assert self.wish is not None
            return self.wish
        _ballot, value = max(reported)
        if self.mutated("adopts-lowest"):
            _ballot, value = min(reported)
        return value

    # Learning: a value is chosen when a quorum has accepted it in the same ballot

    @upon(Accepted)
    def on_accepted(self, sender: str, accepted: Accepted) -> None:
        """{self} learns that {sender} has accepted value {value} in ballot {ballot}."""
        if accepted.ballot != self.ballot or self.phase != PROPOSING:
            self.because(narration.why_ignore_vote(self, accepted))
            return
        if sender not in self.accepts:
            self.accepts.append(sender)
        self.because(narration.why_count_vote(self, accepted))
        if len(self.accepts) >= self.protocol.awaited.votes:
            self.phase, self.decision = DONE, self.value
            self.learnt.append(accepted.value)
            self.because(narration.why_learn(self, accepted))
            self.cancel_timer("retry", why=narration.why_stop_retrying(self, accepted))

    # After a refusal, a timeout or a crash

    @upon(Nack)
    def on_nack(self, sender: str, nack: Nack) -> None:
        """{self} gives up ballot {ballot}."""
        is_current = nack.ballot == self.ballot and self.phase not in (IDLE, DONE)
        if not is_current or nack.promised <= self.ballot:
            self.because(narration.why_ignore_nack(self, sender, nack))
            return
        self.seen = max(self.seen, nack.promised)
        if self.phase == REFUSED:
            self.because(narration.why_already_given_up(self, sender, nack))
        else:
            self.because(narration.why_give_up(self, sender, nack))
            self.phase = REFUSED
            self.cancel_timer("think", why=f"{self.title} has given up ballot {self.ballot}")
            self.set_timer("retry", 1, self.protocol.backoff, narration.why_back_off(self))

    @timeout("retry", title="retry timer", countdown=True)
    def on_retry_timeout(self) -> None:
        """{self} tries again with ballot {ballot}."""
        # A retry may adopt another value, so Ballot uniqueness requires a new ballot.
        why = narration.why_retry(
            self, was_refused=self.phase == REFUSED, is_between_phases=self.phase == ASKED
        )
        self.start_ballot(why)

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with its last ballot number, {ballot}, but without its own value."""
        if self.mutated("reuses-ballots"):
            self.ballot = 0
            self.narrate(f"{self.title} restarts and has forgotten its ballot numbers.")
