"""Validators build a DAG of blocks, and each reads the same order from it without vote messages.

## The idea

Validators must agree on an order of blocks, although f of 3f + 1 may crash or lie. In PBFT or
HotStuff, one leader proposes a block and the others send votes. In Mysticeti, the consensus
protocol of the Sui blockchain, every validator sends one block in every round. B2 is the block of
validator B in round 2. B2 refers to blocks of round 1 from a quorum of 2f + 1 validators: its
parents. The blocks form a directed acyclic graph (DAG). A block and all its ancestors are that
block's history. A validator adds a block to its DAG only when it has the whole history.

## Votes and certificates

Each round has a slot for one leader block: A1, B2, C3, D4, A5 and so on. Before a validator makes
its next block, it waits for the leader block until a timeout.

- A block that refers to the previous round's leader block is a vote for that leader block.
- A block is a certificate for a leader block if its parents include a quorum of votes for that
  leader block.

## From the DAG to the order

- Direct rule: certificates from a quorum commit the leader block. The slot is skipped if the next
  round has a quorum of blocks that vote for no block of the slot.
- Indirect rule: a slot that the direct rule leaves undecided is decided by its anchor. The anchor
  is the first slot at least three rounds later that is not skipped. While the anchor is undecided,
  so is the slot. A committed anchor commits the slot's leader block if the anchor's history
  contains a certificate for that block, and otherwise skips the slot.
- Order: a validator goes through the slots, and stops at the first undecided one. Each committed
  leader block adds the not yet ordered blocks of its history to the order, sorted by round and then
  by author. A skipped leader block can still be ordered in this way, as an ordinary block.

## Why all validators agree

An honest validator makes only one block in a round, and that block refers to at most one block of
each author. An honest validator therefore never votes for both A1 and a traitor's second block A1′.
Two quorums share an honest validator, so at most one block of a slot has a certificate. For the
same reason, no block of a directly skipped slot has a certificate. Suppose that a validator commits
A1 directly. Round 3 then has certificates for A1 from a quorum, and every block of round 4 refers
to at least one of these certificates. Every possible anchor therefore commits A1. Validators that
use the indirect rule find the same anchor, with the same history. Only the guarantee of progress
needs timely messages.

## Building your own DAG

With the default timing, round 1 begins at tick 0, round 2 at tick 4, and so on. To make D3 omit A2,
drop the message that carries A2 to D, or delay it by 5 ticks or more. In the run's URL, this drop
is written do=drop:a~d.Block.2. An honest validator always refers to its own block of the round
before, if it has made one.

A traitor can change three fields for each receiver. With payload=b, the traitor sends A2′ in place
of A2. With omits=c, the block does not refer to C1. With extends=b, the block refers to A1′ in
place of A1. A star marks a block whose parents a traitor has changed. With extends=a, the traitor's
next block refers to the starred block. An example for the run's URL is
do=traitor:a:person&do=say:a~d.Block.2:payload=b,omits=c.

## How this model differs from its source

This model follows Babel and others (2023), with the decision rules of Sui's code. The paper allows
several leaders in a round, and adds a fast path for some transactions. Here, all validators have
the same stake, and take turns as the only leader of a round. A quorum is all but f validators. A
timer starts each round. A new block refers to the previous round's blocks that have arrived by
then, one per author. In the paper and in Sui, a block can also refer to blocks of older rounds, so
late blocks are ordered too. The paper's validators also wait, until a timeout, for a quorum of
votes for the leader block. Here, validators do not wait for a quorum of votes. A traitor and late
votes can therefore prevent the direct commit of an honest leader's block, even with a long timeout.

With “Go on and catch up”, a validator resends its block while it lacks a quorum of blocks, and
makes no blocks for rounds that are already decided. A leader block orders only blocks of the six
rounds before it, and older blocks are deleted. A validator that needs deleted blocks gets a
snapshot, which a traitor cannot forge in this model. Blocks after an undecided slot cannot be
deleted. With “Leader timeout grows”, the timeout starts to grow when a slot has been undecided for
more than eight rounds. It grows in every round until leaders get enough votes.

## What to look for

- Without faults, a round costs n(n − 1) messages. The same block can be a proposal, a vote for the
  previous leader block, and a certificate for the leader block before that.
- A crashed leader costs one timeout in each of its rounds. There is no view change.
- One undecided slot stops the ordering of blocks, even if later leader blocks are committed.

## Sources

- K. Babel and others: Mysticeti: Reaching the Limits of Latency with Uncertified DAGs. arXiv
  2310.14821, 2023. https://arxiv.org/abs/2310.14821
- Mysten Labs: Sui's consensus code, the files base_committer.rs, linearizer.rs and
  block_verifier.rs. https://github.com/MystenLabs/sui/tree/main/consensus/core
- A. Sonnino and others: the reference implementation of Mysticeti, the file committer.rs.
  https://github.com/asonnino/mysticeti
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Lie,
    Message,
    Mutation,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    evidence,
    formula,
    liveness,
    param,
    safety,
    strategy,
    switch,
    witness,
)
from protocols.services import quorums

from .._shared.byzantine import finality
from .._shared.texts.shortened_lists import still_missing
from . import display, situation
from .blocks import AUTHORS, round_of, shown
from .messages import Ancestors, Block, Fetch, Snapshot
from .narration import SOURCE
from .presets import PRESETS
from .rules import STALLED_REPEATS, Validator


@strategy
def equivocate(lie: Lie) -> Message | None:
    """Sends two different leader blocks. The last of the other validators gets the second one."""
    message, me = lie.message, lie.node
    leads = isinstance(message, Block) and message.leads
    return message.but(payload="b") if leads and lie.to == me.others[-1] else message


def _disagreements(view: View, *, with_skip: bool) -> Iterator[Violation]:
    """Slots that two honest validators have decided differently."""
    first: dict[int, tuple[Validator, str]] = {}
    for one in view.honest(Validator):
        for slot, (block, _) in one.decided.items():
            other, its_block = first.setdefault(slot, (one, block))
            if block != its_block and with_skip == ("" in (block, its_block)):
                skipped = f"skipped {one.protocol.slot_name(slot)}"
                a, b = (f"committed {shown(it)}" if it else skipped for it in (its_block, block))
                said = f"{other.title} has {a}, but {one.title} has {b}."
                cells = {(other.id, slot): a, (one.id, slot): b}
                yield Violation(said, f"{other.id}.decided", f"{one.id}.decided", cells=cells)


def _different_outputs(view: View) -> Violation | None:
    for one, two in combinations(view.honest(Validator), 2):
        if (one.output_start, one.output) == (two.output_start, two.output):
            continue
        start = max(one.output_start, two.output_start)
        outputs = (it.output[start - it.output_start :] for it in (one, two))
        for position, (a, b) in enumerate(zip(*outputs, strict=False), start):
            if a != b:
                both = f"{one.title} has {shown(a)}, but {two.title} has {shown(b)}"
                said = f"At position {position} of the order, {both}."
                return Violation(said, f"{one.id}.output", f"{two.id}.output")
    return None


def _different_leaders(view: View) -> Violation | None:
    for one, two in combinations(view.honest(Validator), 2):
        for a, b in finality.differences(one, two):
            both = f"{one.title} has {a} where {two.title} has {b}"
            said = f"The sequences of committed leader blocks differ: {both}."
            return Violation(said, f"{one.id}.final", f"{two.id}.final")
    return None


def _has_decided(_: Mysticeti, view: View) -> bool:
    return any(one.decided for one in view.honest(Validator))


def _has_committed(_: Mysticeti, view: View) -> bool:
    return any(block for one in view.honest(Validator) for block, _ in one.decided.values())


class Mysticeti(Protocol, parts=(display, situation)):
    """Mysticeti with one leader in each round."""

    title = "Mysticeti"
    family = "Consensus"
    timing = Timing.PARTIAL_SYNCHRONY
    links = "the network may lose, delay and duplicate messages; all blocks are signed"
    faults = frozenset(Fault)
    roles = (Validator,)
    layout = "clique"
    horizon = 150
    messages = (Block, Fetch, Ancestors, Snapshot)
    own_strategies = (equivocate,)

    n: int = param(
        4, lo=4, hi=len(AUTHORS), label="Validators",
        help="The number of validators. Fewer than a third of them may crash or lie.",
    )  # fmt: skip
    last_round: int = param(
        6, lo=3, hi=16, label="Rounds", varied=(10,),
        help="Without “Go on and catch up”, the run ends after this many rounds.",
    )  # fmt: skip
    round_ticks: int = param(
        4, lo=1, hi=9, label="Ticks per round", varied=(1,),
        help="A validator tries to make its next block at intervals of this many ticks.",
    )  # fmt: skip
    leader_timeout: int = param(
        1, lo=1, hi=40, label="Leader timeout",
        help="A validator waits this many ticks longer if it lacks the leader's block.",
    )  # fmt: skip
    endless: bool = switch(
        False, label="Go on and catch up", varied=(False,),
        help="There is no last round, and a validator resends its block while it lacks a quorum.",
    )  # fmt: skip
    backoff: bool = switch(
        False, label="Leader timeout grows", added=True, varied=(False,),
        help="While a slot stays undecided, a validator waits longer for each new leader block.",
    )  # fmt: skip

    @property
    def quorum(self) -> int:
        """2f + 1 of 3f + 1."""
        return self.n - quorums.traitors_tolerated(self.n)

    def leader(self, slot: int) -> str:
        return AUTHORS[(slot - 1) % self.n]

    def slot_name(self, slot: int) -> str:
        return f"{self.leader(slot).upper()}{slot}"

    def seats(self) -> list[Seat]:
        return [Seat(one, Validator, one.upper()) for one in AUTHORS[: self.n]]

    def tolerates(self) -> Budget:
        return quorums.byzantine_budget(quorums.traitors_tolerated(self.n), self.faults)

    @formula("messages sent", "n(n−1) a round", source=SOURCE)
    def messages_sent(self) -> float | None:
        """Each validator sends its block to all others."""
        return None if self.endless else self.n * (self.n - 1) * self.last_round

    @safety(
        "No slot is committed by one honest validator and skipped by another", premise=_has_decided
    )
    def agreement(self, view: View) -> str | None:
        return next(_disagreements(view, with_skip=True), None)

    @safety(
        "Honest validators commit at most one block of each slot",
        title="Unique commit",
        premise=_has_committed,
    )
    def one_per_slot(self, view: View) -> str | None:
        return next(_disagreements(view, with_skip=False), None)

    @safety(
        "Honest validators order the same blocks, and the same leader blocks, in the same sequence",
        title="Total order",
        premise=finality.has_final_block,
    )
    def total_order(self, view: View) -> str | None:
        return _different_outputs(view) or _different_leaders(view)

    @liveness(
        "Every honest validator that does not crash orders a block, "
        "and keeps ordering blocks in an endless run",
        premise=finality.has_correct_validator,
    )
    def progress(self, view: View) -> str | None:
        """With a last round, one block is enough. Without a quorum, the rounds stop too."""
        if (missing := finality.nothing_final(view, verb="ordered")) or not self.endless:
            return missing
        stalled = [
            one
            for one in view.correct(Validator)
            if one.round - round_of(one.final[-1]) > finality.RECENT_TURNS * self.n
            or one.repeats == STALLED_REPEATS
        ]
        return still_missing(stalled, "ordered a block recently")

    @witness("An honest validator decides a slot through its anchor", title="Indirect decision")
    def indirect(self, view: View) -> str | None:
        for one in view.honest(Validator):
            for slot, (_, anchor) in one.decided.items():
                if anchor:
                    return f"The anchor {shown(anchor)} has decided {self.slot_name(slot)}."
        return None

    @evidence(Block)
    def two_blocks(self, who: str, one: Block, other: Block) -> str | None:
        if round_of(one.name) == round_of(other.name) and one.content() != other.content():
            return f"{who} signed two different blocks of round {round_of(one.name)}."
        return None

    mutations = {
        "one-certificate": Mutation("One certificate commits a leader block directly",
            "The anchor's history may lack this certificate, so other validators skip the slot.",
            ("agreement", "total_order"), small="round_ticks=1"),
        "votes-suffice": Mutation("A quorum of votes commits a leader block",
            "The other validators may see too few of these votes, and skip the slot.",
            ("agreement", "total_order"), small="round_ticks=1"),
        "passes-undecided": Mutation("The order goes on past an undecided slot",
            "Another validator may have committed that slot, so their orders differ.",
            ("total_order",)),
    }  # fmt: skip

    free_play = FreePlay("endless=1&backoff=1", strategy="equivocate", introduction="steady")

    presets = PRESETS
