"""Tendermint for a whole chain: one height after another, and the gossip that repairs losses."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    Message,
    Repeating,
    durable,
    recovered,
    request,
    signed,
    timeout,
    upon,
)
from protocols.services.vote_count import Votes, add_vote

from . import narration
from .constants import PRECOMMIT, PREVOTE, PROPOSE, RIVAL
from .rules import ROUND, VALUES, Proof, Validator

if TYPE_CHECKING:
    from . import Tendermint

BATCH_BLOCKS = 8  # in one message to a validator that is behind
RECENT_HEIGHTS = 8  # whose letters a proposer does not use again
BUSY_TIMEOUTS, IDLE_TIMEOUTS = 2, 6  # timeouts from one Status message to the next


class Transaction(Message, label="Transaction", reply=True, says="Height {height} is needed"):
    """A validator forwards a client's transaction, for which the validators decide a new block."""

    height: int


class Status(
    Message, label="status report", quiet=True, says="I am in round {round} of height {height}"
):
    """A validator tells all validators where it is, so that they send what it has missed.

    `height` is its first height without a decision, and `wanted` the last one with a transaction.
    """

    height: int
    round: int
    wanted: int
    prevoters: tuple[str, ...]
    precommitters: tuple[str, ...]


class MissedVotes(
    Message, label="Votes of round {round}", reply=True, says="These are the votes of round {round}"
):
    """A validator forwards the signed votes of a round to a validator that lacks some of them."""

    round: int
    prevotes: Votes = signed()
    precommits: Votes = signed()


class Blocks(
    Message, label="missed blocks", reply=True,
    says="These blocks were decided from height {first} on",
):  # fmt: skip
    """A validator sends decided blocks, with their precommits, to a validator that is behind."""

    first: int
    commits: tuple[Proof, ...] = signed()


class ChainValidator(Validator, Repeating["Tendermint"]):
    """Decides one height for each transaction. It stores the decided blocks on disk too."""

    per_instance = (
        "round", "step", "lock", "lock_round", "valid", "decision", "proposals", "prevotes",
        "precommits", "timed", PROPOSE, PREVOTE, PRECOMMIT,
    )  # fmt: skip
    outside_instances = (Transaction, Status, Blocks)
    commits: list[Proof] = durable([])  # one for each decided height
    chain: list[str] = durable([])  # only their values, which most steps read
    wanted: int = durable(1)  # the last height for which the validator knows a transaction

    @property
    def height(self) -> int:
        return self.instance

    def decisions(self) -> list[str]:
        return self.chain

    def store(self, commits: list[Proof]) -> None:
        self.commits += commits
        self.chain += [value for _, value, _ in commits]

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with its votes, its lock and its blocks, and asks what it has missed."""
        self.send_status(self.others, f"{self.title} may have missed messages while it was down")
        if self.decision is None and self.step == PROPOSE:
            self.set_timeout(PROPOSE, narration.why_wait_for_proposal(self))
        self.apply_rules()

    # Heights. A validator drops its lock only for a height whose decision is in `chain`.

    @request("Decide the next block")
    def submit(self) -> None:
        """{self} receives a transaction from a client, and forwards it to all validators."""
        self.wanted += 1
        self.broadcast(Transaction(self.wanted), "any validator may be the next proposer")
        self.start_next_height(f"{self.title} receives a transaction.")

    @upon(Transaction)
    def on_transaction(self, sender: str, transaction: Transaction) -> None:
        """{self} stores a transaction for height {height}."""
        if transaction.height <= len(self.chain):
            self.because(narration.why_repeat(self, transaction.height))
        self.wanted = max(self.wanted, transaction.height)
        self.start_next_height()

    def start_next_height(self, *earlier_steps: str) -> None:
        """Only after a decision, and only for a transaction: there are no empty blocks."""
        if self.decision is not None and self.wanted > self.height:
            self.begin_instance(self.height + 1)
            self.apply_rules(*earlier_steps, self.start_round(0, narration.why_next_height(self)))

    def new_value(self) -> str:
        """The letters go on after the last decided one."""
        letters = (value.removesuffix(RIVAL) for value in self.chain[-RECENT_HEIGHTS:])
        recent = [value for value in letters if value in VALUES]
        if not recent:
            return super().new_value()
        last = VALUES.index(recent[-1])
        unused = [one for one in VALUES[last:] + VALUES[:last] if one not in recent]
        return self.value_at(self.round, unused)

    def decide(self, decided: Proof) -> str:
        self.store([decided])
        self.set_status_timer()
        return super().decide(decided)

    def after_decision(self, steps: list[str]) -> None:
        self.start_next_height(*steps)

    def on_later_instance(self, sender: str, message: Message) -> None:
        """A validator never skips a height. Gossip repeats a message that comes too early."""
        self.wanted = max(self.wanted, message.instance)
        self.because(narration.why_ignore_later_height(self, sender, message))
        self.start_next_height()

    # Gossip. Forwarded blocks rely on Agreement. Forwarded votes rely on the invariant that a
    # validator stores only votes that their voters have cast at its own height.

    def set_timeout(self, timer: str, why: str, times: int = 1) -> None:
        """As in the paper, only votes end a round. Gossip repeats those that were lost."""
        if timer == ROUND:
            self.set_status_timer()
        else:
            super().set_timeout(timer, why, times)

    def set_status_timer(self) -> None:
        times = IDLE_TIMEOUTS if len(self.chain) >= self.wanted else BUSY_TIMEOUTS
        self.set_timer("status", times * self.protocol.timeout, why="messages may have been lost")

    @timeout("status", title="gossip timer")
    def on_status_timeout(self) -> None:
        """{self} tells all validators its height, its round and the votes that it has."""
        self.send_status(self.others, narration.why_report(self))

    def send_status(self, to: str | tuple[str, ...], why: str) -> None:
        height, number = len(self.chain) + 1, self.round if self.decision is None else 0
        votes = (self.prevotes, self.precommits) if self.decision is None else ({}, {})
        prevoters, precommitters = (voters_in(one.get(number, {})) for one in votes)
        self.send(
            to, Status(height, number, self.wanted, prevoters, precommitters), why, narration.GOSSIP
        )
        self.set_status_timer()

    @upon(Status)
    def on_status(self, sender: str, status: Status) -> None:
        """{self} learns that {sender} has not decided height {height}."""
        if commits := self.commits[status.height - 1 : status.height - 1 + BATCH_BLOCKS]:
            why = f"{self.name_of(sender)} has not decided height {status.height}"
            self.send(sender, Blocks(status.height, tuple(commits)), why, narration.GOSSIP)
        elif status.height == self.height:
            self.send_missed_votes(sender, status.round, status.prevoters, status.precommitters)
            if self.round > status.round:
                self.send_missed_votes(sender, self.round, (), ())
        self.wanted = max(self.wanted, status.wanted)
        self.start_next_height()

    def send_missed_votes(
        self, to: str, number: int, prevoters: tuple[str, ...], precommitters: tuple[str, ...]
    ) -> None:
        prevotes, precommits = self.prevotes.get(number, {}), self.precommits.get(number, {})
        has_prevotes = set(voters_in(prevotes)) <= set(prevoters)
        if not (has_prevotes and set(voters_in(precommits)) <= set(precommitters)):
            why = f"{self.name_of(to)} lacks votes of round {number}"
            self.send(to, MissedVotes(number, prevotes, precommits), why, narration.GOSSIP)

    @upon(MissedVotes)
    def on_missed_votes(self, sender: str, message: MissedVotes) -> None:
        """{self} receives the votes of round {round} that {sender} has stored."""
        if self.decision is not None:
            return
        pairs = (self.prevotes, message.prevotes), (self.precommits, message.precommits)
        for votes, forwarded in pairs:
            for value, voters in dict(forwarded).items():
                for voter in voters:
                    if voter != self.id:
                        add_vote(votes.setdefault(message.round, {}), voter, value)
        self.apply_rules()

    @upon(Blocks)
    def on_blocks(self, sender: str, message: Blocks) -> None:
        """{self} has already caught up, and does not need the blocks from {sender}."""
        known = len(self.chain) + 1 - message.first
        new = message.commits[known:] if known >= 0 else ()
        if not new:
            return
        *earlier, (number, value, voters) = new
        self.store(earlier)
        self.begin_instance(len(self.chain) + 1)
        self.wanted = max(self.wanted, self.height)
        self.precommits = {number: {value: list(voters)}}
        self.round = number
        self.apply_rules(narration.why_catch_up(self, sender, len(new)))
        if len(message.commits) == BATCH_BLOCKS:
            self.send_status(sender, f"{self.name_of(sender)} may have more blocks")


def voters_in(tally: Votes) -> tuple[str, ...]:
    return tuple(sorted(voter for voters in tally.values() for voter in voters))
