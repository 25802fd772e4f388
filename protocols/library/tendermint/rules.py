"""Tendermint: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    among,
    durable,
    recovered,
    signed,
    started,
    timeout,
    upon,
)
from protocols.services.vote_count import Votes, add_vote, most_votes

from . import narration
from .constants import BAD, NIL, OVER, PRECOMMIT, PREVOTE, PROPOSE

if TYPE_CHECKING:
    from . import Tendermint

VALUES = tuple("abcdefghijklmnopqrstuvwxyz")  # the new values of rounds 0, 1, … of height 1
LIES = tuple("abcd")  # the values that a traitor may name
ROUND = "round"  # the timeout that ends a round in which too many messages were lost
ROUND_TIMES = 8  # how many times as long as the other timeouts it is
Vote = tuple[int, str]
"""A round and a value."""
Proof = tuple[int, str, tuple[str, ...]]
"""A round, a value, and the validators who voted for the value: more than two thirds of all."""


class Proposal(Message, label="Proposal {value} in round {round}"):
    """The proposer of a round sends a value to all validators.

    If the value is not new, the proposer adds the prevotes that the value got in an earlier round.
    """

    round: int
    value: str = among(*LIES, BAD)
    proof: Proof | None = signed()


class Prevote(Message, label="Prevote {value}"):
    """The first vote in a round: a validator accepts the proposed value, or votes for nil."""

    round: int
    value: str = among(*LIES, NIL)


class Precommit(Message, label="Precommit {value}"):
    """The second vote in a round: for a value that got enough prevotes, or for nil."""

    round: int
    value: str = among(*LIES, NIL)


class Commit(
    Message,
    label="Commit {value} from round {round}",
    reply=True,
    says="The validators have decided value {value} in round {round}",
):
    """A validator that has decided sends the deciding votes to a validator that has not decided."""

    round: int
    value: str = signed()
    voters: tuple[str, ...] = signed()


class Validator(Node["Tendermint"]):
    """A validator votes twice in each round. It stores all votes and its lock on disk."""

    chips = ("round", "lock", "decision")
    round: int = durable(0)
    step: str = durable(PROPOSE)
    lock: str | None = durable(None)
    lock_round: int = durable(-1)
    valid: Proof | None = durable(None)
    decision: str | None = durable(None)
    proposals: dict[int, Vote] = durable({})  # the round that proves the value, or -1
    prevotes: dict[int, Votes] = durable({})
    precommits: dict[int, Votes] = durable({})
    timed: list[str] = []  # the votes of this round whose timeout is set

    @property
    def height(self) -> int:
        """The position of the block in the chain."""
        return 1

    def proposer(self, number: int) -> str:
        """Of that round. Each height begins with the next validator."""
        return self.protocol.proposer(self.height - 1 + number)

    def decisions(self) -> list[str]:
        """The decided values, from height 1 on."""
        return [] if self.decision is None else [self.decision]

    # Events. A validator stores each message, and then applies the rules.

    @started
    def on_start(self) -> None:
        """{self} starts round 0."""
        self.apply_rules(self.start_round(0, narration.why_first_round(self)))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with the votes and the lock that it has stored."""
        if self.decision is None and self.step != OVER:
            has_voted = self.step != PROPOSE
            number = self.round + 1 if has_voted else self.round
            self.apply_rules(self.start_round(number, narration.why_restart(self)))

    @upon(Proposal)
    def on_proposal(self, sender: str, proposal: Proposal) -> None:
        """{self} receives the proposal of value {value} from {sender}."""
        proof = proposal.proof
        valid_round = proof[0] if proof and proof[1] == proposal.value else -1
        if sender == self.proposer(proposal.round):
            self.proposals.setdefault(proposal.round, (valid_round, proposal.value))
        self.apply_rules()

    @upon(Prevote)
    def on_prevote(self, sender: str, vote: Prevote) -> None:
        """{self} counts the prevote of {sender}, and precommits a value with 2f + 1 prevotes."""
        self.count_vote(self.prevotes, sender, vote)
        if (decided := self.precommit_quorum()) and vote.round > decided[0]:
            self.send(
                sender, Commit(*decided), narration.why_send_commit(self, sender, vote, decided)
            )

    @upon(Precommit)
    def on_precommit(self, sender: str, vote: Precommit) -> None:
        """{self} counts the precommit of {sender}, and decides a value with 2f + 1 of them."""
        self.count_vote(self.precommits, sender, vote)

    @upon(Commit)
    def on_commit(self, sender: str, commit: Commit) -> None:
        """{self} learns from {sender} that value {value} was decided in round {round}."""
        if self.decision is None:
            self.precommits[commit.round] = {commit.value: list(commit.voters)}
            self.apply_rules()

    @timeout(PROPOSE, PREVOTE, PRECOMMIT, ROUND, title="{timer} timeout", countdown=True)
    def on_timeout(self, timer: str) -> None:
        """{self} times out, and votes for nil or starts the next round."""
        if timer == PROPOSE:  # line 59
            self.apply_rules(self.vote(PREVOTE, NIL, narration.why_no_proposal(self)))
        elif timer == PREVOTE:  # line 63
            self.apply_rules(self.vote(PRECOMMIT, NIL, narration.why_no_prevote_quorum(self)))
        else:  # line 67
            self.apply_rules(self.start_round(self.round + 1, narration.why_no_decision(self)))

    def count_vote(self, votes: dict[int, Votes], sender: str, vote: Prevote | Precommit) -> None:
        if self.decision is not None:
            self.because(narration.why_ignore_vote(self, sender, vote))
            return
        tally = votes.setdefault(vote.round, {})
        is_first = add_vote(tally, sender, vote.value)
        if self.mutated("counts-copies") and not is_first:
            tally.setdefault(vote.value, []).append(sender)
        self.because(narration.why_count_vote(self, sender, vote, tally, is_first))
        self.apply_rules()

    # The rules of Algorithm 1. One event can set off several, so each returns its sentence.

    def apply_rules(self, *earlier_steps: str) -> None:
        """Applies the paper's “upon” rules until none applies any more."""
        steps = list(earlier_steps)
        while self.decision is None:
            if decided := self.precommit_quorum():  # line 49
                steps.append(self.decide(decided))
            elif (later := self.round_to_join()) is not None:  # line 55
                steps.append(self.start_round(later, narration.why_join_round(self, later)))
            elif self.step == PROPOSE and self.round in self.proposals:  # lines 22 and 28
                steps.append(self.prevote_on_proposal())
            elif valid := self.new_valid_value():  # line 36
                steps.append(self.lock_and_precommit(valid))
            elif self.step == PREVOTE and self.nil_has_prevote_quorum():  # line 44
                steps.append(self.vote(PRECOMMIT, NIL, narration.why_precommit(self, NIL)))
            else:
                break
        self.because(narration.why_steps(steps))
        if self.decision is not None:
            self.after_decision(steps)
        elif self.step != OVER:
            self.set_vote_timeouts()

    def after_decision(self, steps: list[str]) -> None:
        """Line 52 starts the next height. This validator decides only one."""

    def start_round(self, number: int, why: Explanation) -> str:
        self.cancel_timer(PROPOSE, PREVOTE, PRECOMMIT, why=f"round {self.round} is over")
        self.because(why)
        if number > self.protocol.last and not self.protocol.endless:
            self.step = OVER
            return narration.why_give_up(self)
        self.round, self.step, self.timed = number, PROPOSE, []
        self.set_timeout(ROUND, narration.why_limit_round(self), ROUND_TIMES)
        if self.proposer(number) == self.id:
            return self.propose()
        if number not in self.proposals:
            self.set_timeout(PROPOSE, narration.why_wait_for_proposal(self))
        return narration.why_start_round(self)

    def propose(self) -> str:
        """Proposes the last value that got 2f + 1 prevotes, or else a new value."""
        valid = self.valid
        if self.mutated("forgets-valid"):
            valid = None
        valid_round, value = valid[:2] if valid else (-1, self.new_value())
        self.proposals[self.round] = (valid_round, value)
        why = narration.why_propose(self, value, valid)
        self.broadcast(Proposal(self.round, value, valid), why)
        return why.narration

    def new_value(self) -> str:
        return self.value_at(self.height - 1 + self.round, VALUES)

    def value_at(self, place: int, values: Sequence[str]) -> str:
        """The second copy of a twin counts from the end, so that it proposes another value."""
        return values[(-1 - place if self.is_second_copy else place) % len(values)]

    def prevote_on_proposal(self) -> str:
        """Prevotes the proposed value, or nil if the value is invalid or the lock forbids it."""
        valid_round, value = self.proposals[self.round]
        if value == BAD:
            return self.vote(PREVOTE, NIL, narration.why_invalid(valid_round))
        if self.lock in (None, value):
            return self.vote(PREVOTE, value, narration.why_no_other_lock(self, value, valid_round))
        if self.lock_round <= valid_round:
            return self.vote(
                PREVOTE, value, narration.why_newer_than_lock(self, value, valid_round)
            )
        if self.mutated("ignores-lock"):
            return self.vote(PREVOTE, value, narration.why_ignore_lock(self))
        return self.vote(PREVOTE, NIL, narration.why_locked(self, value, valid_round))

    def lock_and_precommit(self, valid: Proof) -> str:
        """A validator that has already precommitted in this round only remembers the value."""
        _round, value, _voters = self.valid = valid
        if self.step == PRECOMMIT:
            why = narration.why_remember(self, value)
            self.because(why)
            return why.narration
        self.lock, self.lock_round = value, self.round
        return narration.why_now_locked(
            self, self.vote(PRECOMMIT, value, narration.why_precommit(self, value))
        )

    def vote(self, step: str, value: str, why: Explanation) -> str:
        """Enters the step, sends its vote to all validators, and counts the vote as well."""
        self.step = step
        self.cancel_timer(PROPOSE, PREVOTE, why=narration.why_stop_waiting(self))
        if self.mutated("unlocks-on-nil") and (step, value) == (PRECOMMIT, NIL):
            self.lock, self.lock_round = None, -1
        kind, votes = (Prevote, self.prevotes) if step == PREVOTE else (Precommit, self.precommits)
        self.because(why)
        self.broadcast(kind(self.round, value), why)
        add_vote(votes.setdefault(self.round, {}), self.id, value)
        return narration.why_vote(self, value, why)

    def decide(self, decided: Proof) -> str:
        _round, self.decision, _voters = decided
        why = narration.why_decide(self, decided)
        self.because(why)
        self.cancel_timer(PROPOSE, PREVOTE, PRECOMMIT, ROUND, why=narration.why_stop_timeouts(self))
        return why.narration

    def set_vote_timeouts(self) -> None:
        """Lines 34 and 47: 2f + 1 votes of any kind start a timeout, once in each round."""
        for step, votes in (PREVOTE, self.prevotes), (PRECOMMIT, self.precommits):
            count = sum(map(len, votes.get(self.round, {}).values()))
            is_due = step in (self.step, PRECOMMIT) and step not in self.timed
            if is_due and count >= self.protocol.quorum:
                self.timed.append(step)
                self.set_timeout(step, narration.why_wait_for_votes(self, step, count))

    def set_timeout(self, timer: str, why: str, times: int = 1) -> None:
        """Sets a timeout, which grows in every round until it is long enough for the network."""
        ticks = self.protocol.timeout + self.round * self.protocol.growth
        self.set_timer(timer, times * ticks, why=why)

    # The conditions of the rules

    def precommit_quorum(self) -> Proof | None:
        """A value with 2f + 1 precommits in one round, which may be any round."""
        for number, tally in self.precommits.items():
            if self.mutated("this-round-only") and number != self.round:
                continue
            value, voters = most_votes(tally)
            if value != NIL and len(voters) >= self.protocol.quorum:
                return number, value, tuple(voters)
        return None

    def new_valid_value(self) -> Proof | None:
        """A value with 2f + 1 prevotes in this round: once, and only after the own prevote."""
        is_known = self.valid is not None and self.valid[0] == self.round
        if self.step not in (PREVOTE, PRECOMMIT) or is_known:
            return None
        value, voters = most_votes(self.prevotes.get(self.round, {}))
        if value != NIL and len(voters) >= self.protocol.quorum:
            return self.round, value, tuple(voters)
        return None

    def nil_has_prevote_quorum(self) -> bool:
        value, voters = most_votes(self.prevotes.get(self.round, {}))
        return value == NIL and len(voters) >= self.protocol.quorum

    def round_to_join(self) -> int | None:
        """The first later round that f + 1 validators are in; one of them is honest."""
        if self.step == OVER:
            return None
        for number in sorted({*self.proposals, *self.prevotes, *self.precommits}):
            if number > self.round and len(self.validators_in(number)) > self.protocol.f:
                return number
        return None

    def validators_in(self, number: int) -> set[str]:
        """The senders of all stored messages of a round."""
        senders = {self.proposer(number)} if number in self.proposals else set()
        for votes in (self.prevotes, self.precommits):
            senders.update(*votes.get(number, {}).values())
        return senders
