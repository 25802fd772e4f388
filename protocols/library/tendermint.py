"""Validators vote in rounds to agree on one block, although some validators may lie.

## The idea

Several validators must agree on the next block of a blockchain. Fewer than a third of the
validators may be faulty. A faulty validator may crash, lie, or send different votes to different
validators. This playground shows the decision about one block, and writes each possible block as a
letter.

## One round

Each round has one proposer, and the validators take turns as proposer. The proposer sends a value
to all validators. Each validator answers with a first vote, called prevote: for the value, or for
nil, which means “no value”. A validator prevotes nil if no proposal arrives before the timeout.

The second vote is called precommit. A validator precommits the value if more than two thirds of the
validators have prevoted the value. A validator that does not receive enough prevotes precommits
nil. A validator decides a value when more than two thirds of the validators have precommitted the
value. If no value is decided, the validators start the next round with a longer timeout.

## Why two rounds cannot decide different values

Any two groups of more than two thirds of the validators have an honest validator in common.
Therefore one round cannot decide two different values. A second rule protects the decided value in
the rounds that follow the decision. A validator that precommits a value is locked on the value: the
validator may no longer prevote any other value. A lock from round 0 ends only when more than two
thirds of the validators prevote another value in round 1 or later. If a value was decided, more
than a third of the validators are honest and locked on the value, so no other value can get enough
prevotes.

## Why the locks do not stop the protocol

Validators that are locked on different values could refuse each other's proposals for ever. To
prevent such a deadlock, each validator remembers the last value that got prevotes from more than
two thirds of the validators. A proposer proposes the remembered value again, together with the
prevotes as proof. A validator may be locked on another value. If the prevotes in the proof are
newer than the lock, the validator may still prevote the proposed value.

In the original protocol, a gossip layer brings every message to every validator in the end. In this
playground, a proposer sends the prevotes for a remembered value together with the proposal. A
validator that has decided sends the deciding votes to every validator that has already started
another round.

## What to look for

- In a good round, n validators send (n - 1)(2n + 1) messages: 27 messages among four validators.
- A validator that is locked on a value stays locked after a round without a proposal. The lock ends
  only if more than two thirds of the validators prevote another value.
- A proposer that crashes costs one round, but no extra messages for choosing a new leader.

## Sources

- E. Buchman, J. Kwon, Z. Milosevic: The Latest Gossip on BFT Consensus. arXiv 1807.04938, 2018.
  https://arxiv.org/abs/1807.04938
- J. Kwon: Tendermint: Consensus without Mining. 2014.
  https://tendermint.com/static/docs/tendermint.pdf
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import combinations

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Action,
    Budget,
    Cell,
    CellState,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Lie,
    Message,
    Mutation,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Status,
    Tally,
    Timing,
    View,
    Violation,
    Waits,
    among,
    durable,
    formula,
    listed,
    liveness,
    param,
    quantity,
    recovered,
    safety,
    signed,
    started,
    state_view,
    strategy,
    timeout,
    upon,
)
from protocols.services import quorums
from protocols.services.shortened_lists import (
    all_or_named,
    listed_or_counted,
    still_missing,
)
from protocols.services.vote_count import Votes, add_vote, most_votes

VALUES = tuple("abcdefghij")  # the new values of rounds 0, 1, …
LIES = tuple("abcd")  # the values that a traitor may name
BAD, NIL = "bad", "nil"
PROPOSE, PREVOTE, PRECOMMIT, OVER = "propose", "prevote", "precommit", "over"
ROUND = "round"  # the timeout that ends a round in which too many messages were lost
ROUND_TIMES = 8  # how many times as long as the other timeouts it is
DECIDED = "Decided"  # the row of the view that shows the decisions
Vote = tuple[int, str]
"""A round and a value."""
Proof = tuple[int, str, tuple[str, ...]]
"""A round, a value, and the validators who voted for the value: more than two thirds of all."""


def _named(value: str) -> str:
    return value if value == NIL else f"value {value}"


class Proposal(Message, label="Proposal {value} in round {round}", tint="value"):
    """The proposer of a round sends a value to all validators.

    If the value is not new, the proposer adds the prevotes that the value got in an earlier round.
    """

    round: int
    value: str = among(*LIES, BAD)
    proof: Proof | None = signed()

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"In round {self.round}, I propose {_named(self.value)}"


class Prevote(Message, label="Prevote {value}", tint="value"):
    """The first vote in a round: a validator accepts the proposed value, or votes for nil."""

    round: int
    value: str = among(*LIES, NIL)

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"In round {self.round}, I prevote {_named(self.value)}"


class Precommit(Message, label="Precommit {value}", tint="value"):
    """The second vote in a round: for a value that got enough prevotes, or for nil."""

    round: int
    value: str = among(*LIES, NIL)

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"In round {self.round}, I precommit {_named(self.value)}"


class Commit(
    Message,
    label="Commit {value} from round {round}",
    tint="value",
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

    # Events. A validator stores each message, and then applies the rules.

    @started
    def on_start(self) -> None:
        """{self} starts round 0."""
        self.apply_rules(self.start_round(0, why_first_round(self)))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with the votes and the lock that it has stored."""
        if self.decision is None and self.step != OVER:
            has_voted = self.step != PROPOSE
            number = self.round + 1 if has_voted else self.round
            self.apply_rules(self.start_round(number, why_restart(self)))

    @upon(Proposal)
    def on_proposal(self, sender: str, proposal: Proposal) -> None:
        """{self} receives the proposal of value {value} from {sender}."""
        proof = proposal.proof
        valid_round = proof[0] if proof and proof[1] == proposal.value else -1
        if sender == self.protocol.proposer(proposal.round):
            self.proposals.setdefault(proposal.round, (valid_round, proposal.value))
        self.apply_rules()

    @upon(Prevote)
    def on_prevote(self, sender: str, vote: Prevote) -> None:
        """{self} receives a prevote for {value} from {sender}."""
        self.count_vote(self.prevotes, sender, vote)
        if (decided := self.precommit_quorum()) and vote.round > decided[0]:
            self.send(sender, Commit(*decided), why_send_commit(self, sender, vote, decided))

    @upon(Precommit)
    def on_precommit(self, sender: str, vote: Precommit) -> None:
        """{self} receives a precommit for {value} from {sender}."""
        self.count_vote(self.precommits, sender, vote)

    @upon(Commit)
    def on_commit(self, sender: str, commit: Commit) -> None:
        """{self} learns from {sender} that value {value} was decided in round {round}."""
        if self.decision is None:
            self.precommits[commit.round] = {commit.value: list(commit.voters)}
            self.apply_rules()

    @timeout(PROPOSE, PREVOTE, PRECOMMIT, ROUND, title="{timer} timeout", countdown=True)
    def on_timeout(self, timer: str) -> None:
        """{self} stops waiting."""
        if timer == PROPOSE:  # line 59
            self.apply_rules(self.vote(PREVOTE, NIL, why_no_proposal(self)))
        elif timer == PREVOTE:  # line 63
            self.apply_rules(self.vote(PRECOMMIT, NIL, why_no_prevote_quorum(self)))
        else:  # line 67
            self.apply_rules(self.start_round(self.round + 1, why_no_decision(self)))

    def count_vote(self, votes: dict[int, Votes], sender: str, vote: Prevote | Precommit) -> None:
        if self.decision is not None:
            self.because(why_ignore_vote(self, sender, vote))
            return
        tally = votes.setdefault(vote.round, {})
        is_first = add_vote(tally, sender, vote.value)
        if self.mutated("counts-copies") and not is_first:
            tally.setdefault(vote.value, []).append(sender)
        self.because(why_count_vote(self, sender, vote, tally, is_first))
        self.apply_rules()

    # The rules of Algorithm 1. One event can set off several, so each returns its sentence.

    def apply_rules(self, *earlier_steps: str) -> None:
        """Applies the paper's “upon” rules until none applies any more."""
        steps = list(earlier_steps)
        while self.decision is None:
            if decided := self.precommit_quorum():  # line 49
                steps.append(self.decide(decided))
            elif (later := self.round_to_join()) is not None:  # line 55
                steps.append(self.start_round(later, why_join_round(self, later)))
            elif self.step == PROPOSE and self.round in self.proposals:  # lines 22 and 28
                steps.append(self.prevote_on_proposal())
            elif valid := self.new_valid_value():  # line 36
                steps.append(self.lock_and_precommit(valid))
            elif self.step == PREVOTE and self.nil_has_prevote_quorum():  # line 44
                steps.append(self.vote(PRECOMMIT, NIL, why_precommit(self, NIL)))
            else:
                break
        self.because(why_steps(steps))
        if self.decision is None and self.step != OVER:
            self.set_vote_timeouts()

    def start_round(self, number: int, why: Explanation) -> str:
        self.cancel_timer(PROPOSE, PREVOTE, PRECOMMIT, why=f"round {self.round} is over")
        self.because(why)
        if number > self.protocol.last:
            self.step = OVER
            return f"{self.title} stops without a decision, because the last round is over."
        self.round, self.step, self.timed = number, PROPOSE, []
        self.set_timeout(ROUND, why_limit_round(self), ROUND_TIMES)
        if self.protocol.proposer(number) == self.id:
            return self.propose()
        if number not in self.proposals:
            self.set_timeout(PROPOSE, why_wait_for_proposal(self))
        return f"{self.title} starts round {number}."

    def propose(self) -> str:
        """Proposes the last value that got 2f + 1 prevotes, or else a new value."""
        valid = self.valid
        if self.mutated("forgets-valid"):
            valid = None
        valid_round, value = valid[:2] if valid else (-1, VALUES[self.round])
        self.proposals[self.round] = (valid_round, value)
        why = why_propose(self, value, valid)
        self.broadcast(Proposal(self.round, value, valid), why)
        return why.narration

    def prevote_on_proposal(self) -> str:
        """Prevotes the proposed value, or nil if the value is invalid or the lock forbids it."""
        valid_round, value = self.proposals[self.round]
        if value == BAD:
            return self.vote(PREVOTE, NIL, why_invalid(valid_round))
        if self.lock in (None, value):
            return self.vote(PREVOTE, value, why_no_other_lock(self, value, valid_round))
        if self.lock_round <= valid_round:
            return self.vote(PREVOTE, value, why_newer_than_lock(self, value, valid_round))
        if self.mutated("ignores-lock"):
            return self.vote(PREVOTE, value, why_ignore_lock(self))
        return self.vote(PREVOTE, NIL, why_locked(self, value, valid_round))

    def lock_and_precommit(self, valid: Proof) -> str:
        """A validator that has already precommitted in this round only remembers the value."""
        _round, value, _voters = self.valid = valid
        if self.step == PRECOMMIT:
            why = why_remember(self, value)
            self.because(why)
            return why.narration
        self.lock, self.lock_round = value, self.round
        return why_now_locked(self, self.vote(PRECOMMIT, value, why_precommit(self, value)))

    def vote(self, step: str, value: str, why: Explanation) -> str:
        """Enters the step, sends its vote to all validators, and counts the vote as well."""
        self.step = step
        self.cancel_timer(PROPOSE, PREVOTE, why=why_stop_waiting(self))
        if self.mutated("unlocks-on-nil") and (step, value) == (PRECOMMIT, NIL):
            self.lock, self.lock_round = None, -1
        kind, votes = (Prevote, self.prevotes) if step == PREVOTE else (Precommit, self.precommits)
        self.because(why)
        self.broadcast(kind(self.round, value), why)
        add_vote(votes.setdefault(self.round, {}), self.id, value)
        return f"{self.title} {step}s {_named(value)}, because {why.why}."

    def decide(self, decided: Proof) -> str:
        _round, self.decision, _voters = decided
        why = why_decide(self, decided)
        self.because(why)
        self.cancel_timer(PROPOSE, PREVOTE, PRECOMMIT, ROUND, why=why_stop_timeouts(self))
        return why.narration

    def set_vote_timeouts(self) -> None:
        """Lines 34 and 47: 2f + 1 votes of any kind start a timeout, once in each round."""
        for step, votes in (PREVOTE, self.prevotes), (PRECOMMIT, self.precommits):
            count = sum(map(len, votes.get(self.round, {}).values()))
            is_due = step in (self.step, PRECOMMIT) and step not in self.timed
            if is_due and count >= self.protocol.quorum:
                self.timed.append(step)
                self.set_timeout(step, why_wait_for_votes(self, step, count))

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
        senders = {self.protocol.proposer(number)} if number in self.proposals else set()
        for votes in (self.prevotes, self.precommits):
            senders.update(*votes.get(number, {}).values())
        return senders

    # What the page shows of a validator

    def shown_as(self) -> Status:
        """The decision; before it, the lock or else the role in the current round."""
        if self.decision is not None:
            return Status(f"decided {self.decision}", colour=self.decision, filled=True)
        now = f"round {self.round}"
        if self.step == OVER:
            return Status("gave up", f"after {now}")
        if self.lock is not None:
            reason = f"precommitted {self.lock} in round {self.lock_round}"
            return Status(f"locked on {self.lock}", now, Lasting.HOLDING, reason, self.lock)
        proposes = self.protocol.proposer(self.round) == self.id
        return Status("proposer" if proposes else "undecided", now)

    def waits_for(self) -> Waits | None:
        """The proposal, then enough prevotes, then enough precommits, then the next round."""
        if self.decision is not None or self.step == OVER:
            return None
        if self.step == PROPOSE:
            proposer = self.protocol.proposer(self.round)
            return Waits("a proposal", (proposer,)) if proposer != self.id else None
        tally = (self.prevotes if self.step == PREVOTE else self.precommits)[self.round]
        value, voters = most_votes(tally)
        need, heard = self.protocol.quorum, set().union(*tally.values())
        more = need - len(voters)
        what = (
            f"{more} more of {need} {self.step}s for {_named(value)}"
            if more > 0
            else "the next round"
        )
        return Waits(what, tuple(one for one in self.others if one not in heard))

    def leading_vote(self) -> Vote:
        """The deciding round and value; else this round's value with a quorum or most votes."""
        if decided := self.precommit_quorum():
            return decided[:2]
        first, second = self.prevotes.get(self.round, {}), self.precommits.get(self.round, {})
        for value, voters in map(most_votes, (second, first)):
            if len(voters) >= self.protocol.quorum:
                return self.round, value
        both = {value: first.get(value, []) + second.get(value, []) for value in first | second}
        return self.round, most_votes(both)[0]


# Narration: the sentences for the steps above. None of them decides anything.

PAPER = "Buchman, Kwon & Milosevic 2018"
GOSSIP = f"{PAPER}, §2.1: every message that a correct validator receives must reach all others"
LINES = {
    10: "a validator starts with round 0",
    16: "a proposer proposes the last value that got 2f + 1 prevotes again, if there is one",
    18: "a proposer proposes a new value if it knows no value with 2f + 1 prevotes",
    24: "a validator prevotes a valid new value if it is not locked on another value",
    26: "a validator prevotes nil if the value is invalid or its lock forbids the value",
    30: "a validator prevotes a value that is proposed again, unless its lock forbids the value",
    32: "a validator prevotes nil if the value is invalid or its lock forbids the value",
    40: "a validator locks and precommits a value that has 2f + 1 prevotes",
    42: "a validator remembers a value that has 2f + 1 prevotes, to propose the value again",
    45: "a validator precommits nil if nil has 2f + 1 prevotes",
    49: "a validator decides a value that has 2f + 1 precommits in one round",
    55: "a validator moves to a later round when f + 1 validators are in that round",
    59: "a validator prevotes nil if no proposal arrives before the timeout",
    63: "a validator precommits nil if no value has 2f + 1 prevotes at the timeout",
    67: "a validator starts the next round if no value is decided at the timeout",
}
"""What the lines of the paper's Algorithm 1 say that are given as reasons."""


def _line(number: int) -> str:
    """A line of the paper's algorithm as a source."""
    return f"{PAPER}, Algorithm 1, line {number}: {LINES[number]}"


def why_steps(steps: list[str]) -> Explanation:
    return Explanation(narration=" ".join(steps))


def why_first_round(me: Validator) -> Explanation:
    return Explanation(f"{me.title} starts with round 0", _line(10))


def why_restart(me: Validator) -> Explanation:
    return Explanation(f"{me.title} has restarted, and does not vote twice in one round")


def why_join_round(me: Validator, number: int) -> Explanation:
    names = listed(map(me.name_of, sorted(me.validators_in(number))))
    return Explanation(f"{names} are already in round {number}", _line(55))


def why_no_proposal(me: Validator) -> Explanation:
    proposer = me.name_of(me.protocol.proposer(me.round))
    return Explanation(f"no proposal from {proposer} arrived before the timeout", _line(59))


def why_no_prevote_quorum(me: Validator) -> Explanation:
    value, voters = most_votes(me.prevotes[me.round])
    why = f"no value has the required {me.protocol.quorum} prevotes"
    return Explanation(f"{why}: {_named(value)} has {len(voters)}", _line(63))


def why_no_decision(me: Validator) -> Explanation:
    return Explanation(f"no value was decided in round {me.round} before the timeout", _line(67))


def why_ignore_vote(me: Validator, sender: str, vote: Prevote | Precommit) -> Explanation:
    why = f"{me.title} has already decided value {me.decision}"
    return Explanation(why, "", _receives(me, sender, vote))


def why_count_vote(
    me: Validator, sender: str, vote: Prevote | Precommit, tally: Votes, is_first: bool
) -> Explanation:
    kind = vote.kind.lower()
    if is_first:
        votes = f"{quantity(len(tally[vote.value]), kind)} in round {vote.round}"
        why = f"{_named(vote.value)} now has {votes}, and needs {me.protocol.quorum}"
    else:
        why = f"only the first {kind} from {me.name_of(sender)} in round {vote.round} counts"
    return Explanation(why, "", _receives(me, sender, vote))


def _receives(me: Validator, sender: str, vote: Prevote | Precommit) -> str:
    what = f"{vote.kind.lower()} for {_named(vote.value)}"
    return f"{me.title} receives a {what} from {me.name_of(sender)}."


def why_send_commit(me: Validator, sender: str, vote: Prevote, decided: Proof) -> Explanation:
    number, value, _voters = decided
    late = f"{me.name_of(sender)} still votes in round {vote.round}"
    why = f"{late}, and must learn that value {value} was decided in round {number}"
    return Explanation(why, GOSSIP)


def why_propose(me: Validator, value: str, valid: Proof | None) -> Explanation:
    proposes = f"{me.title} starts round {me.round} and proposes value {value}"
    if valid is None:
        why = f"{me.title} is the proposer of round {me.round}, and value {value} is new"
        return Explanation(why, _line(18), f"{proposes}.")
    valid_round, _value, voters = valid
    why = f"value {value} got {len(voters)} prevotes in round {valid_round}"
    return Explanation(why, _line(16), f"{proposes} again, because {why}.")


def why_invalid(valid_round: int) -> Explanation:
    return Explanation("the proposed value is not valid", _line(26 if valid_round < 0 else 32))


def why_no_other_lock(me: Validator, value: str, valid_round: int) -> Explanation:
    why = f"value {value} is valid, and {me.title} is not locked on another value"
    return Explanation(why, _line(24 if valid_round < 0 else 30))


def why_newer_than_lock(me: Validator, value: str, valid_round: int) -> Explanation:
    why = f"value {value} got enough prevotes in round {valid_round}, after {me.title}'s lock"
    return Explanation(why, _line(24 if valid_round < 0 else 30))


def why_ignore_lock(me: Validator) -> Explanation:
    return Explanation(f"{me.title} ignores its lock on value {me.lock}")


def why_locked(me: Validator, value: str, valid_round: int) -> Explanation:
    locked = f"{me.title} has been locked on value {me.lock} since round {me.lock_round}"
    why = f"{locked}, and may not prevote value {value}"
    return Explanation(why, _line(26 if valid_round < 0 else 32))


def why_precommit(me: Validator, value: str) -> Explanation:
    return Explanation(_has_prevotes(me, value), _line(45 if value == NIL else 40))


def why_now_locked(me: Validator, precommit_sentence: str) -> str:
    return f"{precommit_sentence} {me.title} is now locked on value {me.lock}."


def why_remember(me: Validator, value: str) -> Explanation:
    why = _has_prevotes(me, value)
    narration = f"{me.title} will propose value {value} as the next proposer, because {why}."
    return Explanation(why, _line(42), narration)


def _has_prevotes(me: Validator, value: str) -> str:
    return f"{_named(value)} has {len(me.prevotes[me.round][value])} prevotes in round {me.round}"


def why_decide(me: Validator, decided: Proof) -> Explanation:
    number, value, voters = decided
    why = f"value {value} has {len(voters)} precommits in round {number}"
    return Explanation(why, _line(49), f"{me.title} decides value {value}, because {why}.")


def why_limit_round(me: Validator) -> str:
    return f"if too many messages are lost, only this timeout ends round {me.round}"


def why_wait_for_proposal(me: Validator) -> str:
    return f"{me.title} waits for a proposal by {me.name_of(me.protocol.proposer(me.round))}"


def why_wait_for_votes(me: Validator, step: str, count: int) -> str:
    return f"{count} {step}s have arrived, but no value has {me.protocol.quorum} of them"


def why_stop_waiting(me: Validator) -> str:
    arrived = "the proposal has" if me.step == PREVOTE else "enough prevotes have"
    return f"{arrived} arrived in round {me.round}, so {me.title} stops waiting"


def why_stop_timeouts(me: Validator) -> str:
    return f"{me.title} has decided value {me.decision}"


def _value_cell(value: str | None, state: CellState = HELD, note: str = "") -> Cell:
    return Cell(value, value, state, note, derived=True) if value else Cell(state=MISSING)


@strategy
def amnesia(lie: Lie) -> Message | None:
    """The traitor votes for every proposed value, and ignores its lock."""
    if not isinstance(lie.message, Prevote | Precommit):
        return lie.message
    value = lie.node.proposals.get(lie.message.round, (-1, NIL))[1]
    return lie.message.but(value=value if value in LIES else NIL)


class Tendermint(Protocol):
    """The decision about one block: parameters, properties, bugs and presets."""

    title = "Tendermint"
    family = "Consensus"
    shelf = 29
    timing = Timing.PARTIAL_SYNCHRONY
    links = "reliable; delays have no limit at first, but are short in the end; votes are signed"
    faults = frozenset(Fault)
    roles = (Validator,)
    layout = "clique"
    messages = (Proposal, Prevote, Precommit, Commit)
    own_strategies = (amnesia,)

    n: int = param(
        4, lo=4, hi=10, label="Validators",
        help="The number of validators. Fewer than a third of them may be faulty.",
    )  # fmt: skip
    timeout: int = param(
        3, lo=2, hi=30, label="Timeout",
        help="In round 0, a validator waits this many ticks for a proposal or for missing votes.",
    )  # fmt: skip
    growth: int = param(
        2, lo=0, hi=10, label="Timeout growth",
        help="In each new round, the timeout is this many ticks longer than in the previous round.",
    )  # fmt: skip
    last: int = param(
        4, lo=0, hi=9, label="Last round",
        help="The validators give up after this round, so that the run ends.",
    )  # fmt: skip

    @property
    def f(self) -> int:
        """How many faulty validators are tolerated: fewer than a third."""
        return quorums.traitors_tolerated(self.n)

    @property
    def quorum(self) -> int:
        """How many equal votes are enough: more than two thirds, such as 2f + 1 of 3f + 1."""
        return self.n - self.f

    def proposer(self, number: int) -> str:
        """The validators take turns: Validator 0 in round 0, Validator 1 in round 1, …"""
        return str(number % self.n)

    def seats(self) -> list[Seat]:
        """All nodes have the same role."""
        return [Seat(str(i), Validator, f"Validator {i}") for i in range(self.n)]

    def tolerates(self) -> Budget:
        """Up to f faulty validators. Agreement holds with any loss and delay of messages."""
        return quorums.byzantine_budget(self.f, self.faults)

    def result_of(self, view: View) -> str:
        """The decided value, and the round that the validators were in when they decided."""
        decided = [one for one in view.honest(Validator) if one.decision is not None]
        if not decided:
            return "No honest validator has decided."
        who = all_or_named(decided, self.n, "validator", "decides", "decide")
        rounds = [str(number) for number in sorted({one.round for one in decided})]
        return f"{who} value {decided[0].decision} in {listed_or_counted(rounds, 'round')}."

    @formula("messages sent", "(n−1)(2n+1)", source=PAPER)
    def messages_sent(self) -> float:
        """One proposal to every other validator; then each sends two votes to every other one."""
        return (self.n - 1) * (2 * self.n + 1)

    failover = formula("messages sent", "(n−1)(4n−3)", source=PAPER, given="do=crash:0@0",
        about="The first proposer is down")(lambda one: (one.n - 1) * (4 * one.n - 3))  # fmt: skip

    @state_view("Who is locked on what?", missing="none")
    def locks(self, view: Scene) -> Grid:
        """Under each lock stands the round in which it was taken."""
        locks, decisions = {}, {}
        for one in view.each(Validator):
            locks[one.id] = _value_cell(one.lock, note=f"since round {one.lock_round}")
            decisions[one.id] = _value_cell(one.decision, FINAL)
        return Grid({"Locked on": locks, DECIDED: decisions}, result=DECIDED)

    @state_view("Who has a quorum?", held="voter", final="quorum reached")
    def quorum_votes(self, view: Scene) -> Tally:
        """The votes that each validator has counted in its own round."""
        rows, notes = {}, {}
        for one in view.each(Validator):
            number, value = one.leading_vote()
            counted = {
                Prevote.kind: (one.prevotes.get(number, {}).get(value, []), self.quorum),
                Precommit.kind: (one.precommits.get(number, {}).get(value, []), self.quorum),
            }
            rows[one.id], notes[one.id] = (_value_cell(value), counted), f"round {number}"
        return Tally(rows, notes=notes, caption="Each row counts only its leading value.")

    @safety("No two honest validators decide different values")
    def agreement(self, view: View) -> str | None:
        """Holds also for decisions in different rounds."""
        for one, two in combinations(view.honest(Validator), 2):
            if None not in (one.decision, two.decision) and one.decision != two.decision:
                decided = (f"{node.title} decides value {node.decision}" for node in (one, two))
                said = f"{', but '.join(decided)}."
                cells = {(DECIDED, v.id): f"{v.title} decided {v.decision}" for v in (one, two)}
                return Violation(said, f"{one.id}.decision", f"{two.id}.decision", cells=cells)
        return None

    @safety("No honest validator decides an invalid value")
    def validity(self, view: View) -> str | None:
        """Holds also if a traitor proposes an invalid value."""
        found = next((one for one in view.honest(Validator) if one.decision == BAD), None)
        if found is None:
            return None
        cells = {(DECIDED, found.id): "an invalid value"}
        return Violation(f"{found.title} decides an invalid value.", cells=cells)

    @liveness("Every honest validator that does not crash decides a value", title="Termination")
    def decided(self, view: View) -> str | None:
        """Reached in the first round with an honest proposer in which no message is late."""
        waiting = [one for one in view.correct(Validator) if one.decision is None]
        return still_missing(waiting, "decided")

    mutations = {
        "ignores-lock": Mutation("A validator ignores its lock", "The validators can then decide "
            "different values in different rounds.", ("agreement",), "last=1", (Fault.DROP,) * 4),
        "unlocks-on-nil": Mutation("A validator drops its lock when it precommits nil",
            "Another validator may already have decided the locked value, and the others can then "
            "decide a different value.", ("agreement",)),
        "forgets-valid": Mutation("A proposer always proposes a new value", "A validator that is "
            "locked on an older value never prevotes the new value, so the new value may get too "
            "few votes.",
            ("decided",)),
        "this-round-only": Mutation("A validator decides only in its current round", "A validator "
            "in round 1 then ignores the proof that a value was decided in round 0.",
            ("decided",)),
        "counts-copies": Mutation("A validator counts duplicated votes", "A validator whose vote "
            "is duplicated then counts twice, so too few validators can decide a value.",
            ("agreement",), "last=1", (Fault.TRAITOR, *(Fault.DUPLICATE,) * 20)),
    }  # fmt: skip

    free_play = FreePlay()

    ONE = "seed=6&do=drop:0~3.Proposal&do=drop:0~3.Prevote&do=drop:1~2.Prevote&do=drop:2~1.Prevote"
    HIDDEN = "do=cut:0~1@0&do=cut:0~2,3@3"  # nobody learns that Validator 0 decides
    SILENCE = "do=cut:0~2@0&do=cut:0~1,3@3&do=drop:1~2.Proposal&do=drop:1~3.Proposal"
    ALONE = "do=drop:0~2.Proposal&do=drop:3~0.Prevote&do=crash:3@3~1.Prevote"

    presets = (
        Preset(
            "one-locked", "A validator locks value a, but decides value b", ONE,
            "Only Validator 0 gets enough prevotes for value a, and is locked on value a. In round "
            "1, the other three validators prevote value b, and all four decide value b.",
            "Let the dropped Prevote from Validator 2 to Validator 1 arrive: Validator 1 then also "
            "gets 3 prevotes for value a, and all validators decide value a.",
            action=Action("Deliver the Prevote to Validator 1",
                "seed=6&do=drop:0~3.Proposal&do=drop:0~3.Prevote&do=drop:1~2.Prevote",
                ("agreement=holds", "decided=holds", "1.decision=a")),
        ),
        Preset(
            "honest", "Normal case: propose, prevote, precommit", "",
            "Validator 0 proposes value a. All four validators prevote, precommit and decide value "
            "a, after 27 messages.",
            "Set “Validators” to 7: the validators then send 90 messages.",
            action=Action("Use seven validators", "n=7", ("sent=90",)),
        ),
        Preset(
            "dead-proposer", "The proposer crashes, and the next round decides", "do=crash:0@0",
            "Validator 0 has crashed and proposes nothing. In round 0, the other three validators "
            "vote for no value (nil). In round 1, they decide the value that Validator 1 proposes.",
            "Crash Validator 1 too: four validators tolerate only one fault, and no value is "
            "decided.",
            action=Action("Crash Validator 1 too", "&do=crash:1@0",
                ("2.decision=null", "3.decision=null")),
        ),
        Preset(
            "hidden-decision", "Locks protect a decision that others have missed", HIDDEN,
            "Validator 0 decides value a, but no other validator learns of the decision. "
            "Validators 2 and 3 are locked on value a, refuse value b in round 1, and decide value "
            "a in round 2.",
            "Turn on the bug “A validator ignores its lock”: Validators 2 and 3 then accept value "
            "b, and Validators 1, 2 and 3 decide value b.",
            action=Action("Turn on the bug", "&mutation=ignores-lock",
                ("agreement=violated", "2.decision=b")),
        ),
        Preset(
            "two-faced", "The proposer equivocates, but validators agree", "do=traitor:0:split",
            "Validator 0 proposes value b to Validators 1 and 3, but value a to Validator 2. "
            "Validators 1 and 3 decide value b, and later send Validator 2 the votes that prove "
            "the decision.",
            "Give Validator 0 the strategy “silent”: round 0 then has no proposal, and the other "
            "validators decide value b in round 1.",
            action=Action("Make Validator 0 silent", "do=traitor:0:silent",
                ("decided=holds", "1.decision=b", "1.round=1")),
        ),
        Preset(
            "slow", "The timeout grows until a round succeeds", "net=4",
            "Every message takes 4 ticks, but the timeout in round 0 is 3 ticks, so no value is "
            "decided. In round 1, the timeout is 5 ticks, and all validators decide value b.",
            "Set “Delay in ticks” to 9: the timeout is then long enough only in round 3, and the "
            "validators decide in round 3.",
            action=Action("Delay every message by 9 ticks", "net=9",
                ("decided=holds", "0.round=3")),
        ),
        Preset(
            "ignores-lock", "Ignored locks lead to two decisions",
            "mutation=ignores-lock&" + HIDDEN,
            "Validator 0 decides value a in round 0. Validators 2 and 3 ignore their locks on "
            "value a, prevote value b in round 1, and decide value b.",
            "Fix the bug: Validators 2 and 3 then refuse value b, and all validators decide value "
            "a.",
            action=Action("Fix the bug", HIDDEN,
                ("agreement=holds", "decided=holds", "2.decision=a")),
        ),
        Preset(
            "unlocks-on-nil", "Unlocking on nil leads to two decisions",
            "mutation=unlocks-on-nil&" + SILENCE,
            "Validator 0 decides value a. No value is decided in round 1, so Validators 1 and 3 "
            "drop their locks on value a. Both decide value c in round 2.",
            "Fix the bug: the locks on value a then remain, and Validators 1, 2 and 3 decide value "
            "a in round 3.",
            action=Action("Fix the bug", SILENCE, ("agreement=holds", "1.decision=a", "1.round=3")),
        ),
        Preset(
            "forgets-valid", "No validator proposes the locked value again",
            "last=2&mutation=forgets-valid&" + ALONE,
            "Validator 1 is locked on value a, but proposes value b and must vote against its own "
            "proposal. Validator 3 has crashed, so no value gets enough votes.",
            "Fix the bug: Validator 1 then proposes value a again, and Validators 0, 1 and 2 "
            "decide value a.",
            action=Action("Fix the bug", f"last=2&{ALONE}", ("decided=holds", "1.decision=a")),
        ),
        Preset(
            "this-round-only", "A validator ignores an earlier round's decision",
            "last=1&mutation=this-round-only&do=traitor:0:split",
            "Validators 1 and 3 decide value b in round 0, and send the proof to Validator 2. "
            "Validator 2 is already in round 1, and ignores the proof.",
            "Fix the bug: Validator 2 then accepts the proof and decides value b.",
            action=Action("Fix the bug", "last=1&do=traitor:0:split",
                ("decided=holds", "2.decision=b")),
        ),
        Preset(
            "counts-copies", "Duplicated votes lead to two decisions",
            "mutation=counts-copies&do=traitor:0:split"
            "&do=copy:0~2.Prevote:1&do=copy:0~2.Precommit:1",
            "The network duplicates the votes of a traitor for value a. Validator 2 counts the "
            "copies as votes and decides value a, but Validators 1 and 3 decide value b.",
            "Fix the bug: Validator 2 then counts each vote once, and decides value b too.",
            action=Action("Fix the bug",
                "do=traitor:0:split&do=copy:0~2.Prevote:1&do=copy:0~2.Precommit:1",
                ("agreement=holds", "2.decision=b")),
        ),
    )  # fmt: skip
