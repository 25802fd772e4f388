"""Validators finalise checkpoints by stake, and a conflict proves a third of the stake guilty.

## The idea

Casper FFG is the part of Ethereum's proof of stake that makes blocks final. It creates no blocks
itself. Each validator has deposited money, its stake, and its signed votes are weighted by that
stake. While traitors have less than a third of the stake, no two conflicting checkpoints become
final, however late messages are. More traitors can cause a conflict, but their own votes then prove
them guilty, and they can be slashed: they lose stake.

## Justified, then finalised

Time is divided into epochs. A chain has one checkpoint for each epoch. Here, g0 is genesis, a3 is
the block of epoch 3, and b3 is a traitor's second block of that epoch. If a chain gets no block in
an epoch, its last block is also that epoch's checkpoint. Block a3 as the checkpoint of epoch 4 is
written “a3 (epoch 4)” in texts, a3.4 in a run's link, and “empty 4” in pictures. Two checkpoints
conflict if no chain contains both, such as “empty 4” and a4.

- Head: a validator follows the longest chain from its highest justified checkpoint.
- Vote: once in each epoch, a validator votes source→target. The source is the validator's highest
  justified checkpoint, and the target is this epoch's checkpoint on the validator's chain. The
  source must be an ancestor of the target.
- Justify: votes with the same source and target form a link if they have at least two thirds of the
  stake. Genesis is justified, and a link from a justified source justifies its target. Late votes
  count too.
- Finalise: a link from a justified source to the very next epoch finalises that source. The
  ancestors of the source are then final too.

## The two slashing conditions

- Double vote: a validator casts two different votes with targets in the same epoch, such as 0→3 and
  1→3.
- Surround vote: one vote of a validator begins earlier and ends later than another, such as 0→3 and
  1→2.

A validator may vote both 0→2 and 1→3, because neither vote surrounds the other. An honest validator
breaks neither condition unless it loses its disk: it votes once in each epoch, and never uses an
older source than before.

Suppose that the link a1→a2 has finalised a1, and another branch finalises a later checkpoint. The
links of the other branch must lead from genesis to an epoch after epoch 2. One of these links
either ends in epoch 1 or 2, like the links to a1 and a2, or skips both epochs and surrounds a1→a2.
Validators with at least a third of the stake have voted for both of the conflicting links, and have
thus broken a slashing condition. This guarantee is called accountable safety.

## Finality is possible, not guaranteed

The paper proves only plausible liveness: two thirds of the stake can always finalise a new
checkpoint without breaking a slashing condition. Yet the validators may never finalise a
checkpoint, even if messages arrive in time. Once late messages have split the honest votes,
traitors with less than a third of the stake can keep the votes split by choosing when to vote. Such
timing breaks no slashing condition. The bouncing attack keeps the votes split between two branches.
The tour shows a simpler attack, which “Go on and catch up” defeats.

## The inactivity leak

If more than a third of the stake stops voting, nothing becomes final. The inactivity leak lowers
the stakes of the validators that do not vote, until the other validators have two thirds of the
stake again. But a partition looks just like a crash, so both sides may finalise, with nobody
guilty. With the leak, neither finality nor accountable safety is guaranteed. Honest validators
still break no slashing condition.

Here, each validator keeps its own record of all stakes. When an epoch begins, the validator
subtracts a quarter of the stake, rounded down, from each validator whose vote of the last epoch has
not arrived. The validator then recounts all stored votes with the new stakes. A stake of 3 leaks no
further, so very small stakes may never reach two thirds.

## Your own cases

Add these settings to the run's link, each after an &. Vote.3 means the third vote that the sender
sends to the receiver. Only a traitor that runs as two copies, a twin, can propose a second block.

- Other stakes: stakes=64-32-16-16
- A late block or vote: do=delay:v0~v1.Block:3 or do=delay:v0~v1.Vote.3:3
- A traitor: do=traitor:v3:person
- A traitor's false vote, up to epoch 10: do=say:v3~v0.Vote.3:source=g0,target=a2.3
- A traitor that proposes a1 to V2 and b1 to V3: do=twin:v0:v2/v3@0

## How this model differs from its source

This model follows Buterin and Griffith (2017), who leave open how blocks are made. Here, the
validators take turns to propose one block per epoch, and vote after a third of the epoch. Among
equally long chains, a validator chooses the chain with the newest block. Validators persist their
whole state. The page names the guilty validators, but does not remove their stake. In the paper, a
validator never reverts a final checkpoint. Here, after a conflict, a validator follows the highest
justified checkpoint even on the other branch. With “Go on and catch up”, a validator asks for what
it has missed (Fetch). In that mode, validators forget old votes, so accountable safety is checked
only for a recent fork. Validators also stop proposing while 20 blocks are not yet final.

In the paper and in Ethereum, validators join, leave and earn rewards. Leaving allows a long-range
attack: validators that have withdrawn their stake finalise another branch from an old checkpoint,
and have nothing left to lose. A node must therefore know a recent final checkpoint that it trusts.
Ethereum calls this weak subjectivity.

An epoch of Ethereum has 32 slots, each with at most one block, and committees vote slot by slot.
Votes and stakes are recorded in the chain. Starting at the justified checkpoint, a validator
follows the branch whose latest votes have the most stake (LMD GHOST). A link across two epochs also
finalises its source if the checkpoint in between is justified. Ethereum's inactivity leak is far
slower, and begins only after four epochs without finality. A vote expires after the next epoch.

## What to look for

- Without faults, the votes of each epoch justify that epoch's checkpoint and finalise the previous
  checkpoint.
- If every vote is one epoch late, checkpoints are justified, but never finalised.
- After a conflict, “Who can be slashed?” marks two votes of each guilty validator.

## Sources

- V. Buterin, V. Griffith: Casper the Friendly Finality Gadget. 2017. Sections 2 and 4.
  https://github.com/ethereum/research/tree/master/papers/casper-basics
- Ethereum consensus specifications: Phase 0, The Beacon Chain and Fork Choice.
  https://github.com/ethereum/consensus-specs
- R. Nakamura: Analysis of bouncing attack on FFG. Ethereum Research, 2019.
  https://ethresear.ch/t/analysis-of-bouncing-attack-on-ffg/6113
"""

from __future__ import annotations

from functools import cached_property
from itertools import accumulate, combinations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    HardwareFault,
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
    given_state,
    liveness,
    param,
    safety,
    strategy,
    switch,
    witness,
)
from protocols.services import quorums

from .._shared.byzantine.finality import (
    RECENT_TURNS,
    conflict,
    has_correct_validator,
    has_final_block,
    nothing_final,
)
from .._shared.texts.shortened_lists import still_missing
from . import display, situation
from .checkpoints import EPOCHS_MAX, are_conflicting, block_of, checkpoint_of, height, short_name
from .narration import SOURCE, offence, who_can_be_slashed
from .presets import PRESETS
from .rules import Block, Chain, Fetch, Validator, Vote
from .slashing import convicted, proof_from

EQUAL_STAKE_COINS = 32
STAKE_COINS_MAX = 9999


def read_stakes(text: str) -> list[int]:
    parts = text.split("-")
    if not all(one.isdecimal() and 1 <= int(one) <= STAKE_COINS_MAX for one in parts):
        raise ValueError(f"each stake must be a whole number from 1 to {STAKE_COINS_MAX}")
    return [int(one) for one in parts]


@strategy
def double_vote(lie: Lie) -> Message | None:
    """Votes for two targets. Every second validator gets a vote without the new blocks, or none."""
    vote = lie.message
    if isinstance(vote, Vote) and lie.receiver_index % 2:
        other = checkpoint_of(block_of(vote.source), height(vote.target))
        return None if other == vote.target else vote.but(target=other)
    return vote


def _conflict(view: View) -> Violation | None:
    """Names two checkpoints that links have finalised, or else where the final chains part."""
    if not (parting := conflict(view, "checkpoint")):
        return None
    finalised = [
        (checkpoint, one) for one in view.honest(Validator) for checkpoint in one.finalised
    ]
    for (a, one), (b, two) in combinations(sorted(finalised, key=lambda pair: height(pair[0])), 2):
        if are_conflicting(two.parents, a, b):
            other = "also" if one is two else two.title
            first, second = (
                it if it == block_of(it) else f"“{short_name(it)}” after {block_of(it)}"
                for it in (a, b)
            )
            said = f"{one.title} has finalised {first}, and {other} the conflicting {second}."
            cells = {a: f"finalised by {one.title}", b: f"finalised by {two.title}"}
            # The page marks the last change of a field, which may be about a later checkpoint.
            fields = [
                f"{me.id}.final" for me, its in ((one, a), (two, b)) if me.final[-1:] == [its]
            ]
            return Violation(said, *fields, cells=cells)
    return parting


def _has_all_links_since(view: View, fork: Violation) -> bool:
    """A run without a last epoch forgets old links, and with them the evidence."""
    epoch = min(map(height, fork.cells))
    return all(min(map(height, one.justified)) < epoch for one in view.honest(Validator))


def _has_votes(_: CasperFfg, view: View) -> bool:
    return any(one.votes for one in view.honest(Validator))


def _has_conflict_with_links(_: CasperFfg, view: View) -> bool:
    return (fork := _conflict(view)) is not None and _has_all_links_since(view, fork)


class CasperFfg(Protocol, parts=(display, situation)):
    """Casper FFG with a fixed set of validators, which take turns to propose a block."""

    title = "Casper FFG"
    family = "Consensus"
    timing = Timing.PARTIAL_SYNCHRONY
    links = "the network may lose, delay and duplicate messages; all votes are signed"
    faults = frozenset((*Fault, HardwareFault.EMPTY_DISK))
    roles = (Validator,)
    layout = "clique"
    horizon = 150
    messages = (Block, Vote, Fetch, Chain)
    own_strategies = (double_vote,)

    n: int = param(
        4, lo=3, hi=10, label="Validators",
        help="The number of validators. Faulty ones must hold less than a third of the stake.",
    )  # fmt: skip
    stakes: str = given_state(
        "equal", read=read_stakes, example="64-32-16-16", nodes="n", always_reachable=True,
        label="Stakes", help=f"One stake per validator; “equal” gives each {EQUAL_STAKE_COINS}.",
    )  # fmt: skip
    leak: bool = switch(
        False, label="Inactivity leak",
        help="A validator loses a quarter of its stake for each epoch in which it does not vote.",
    )  # fmt: skip
    epochs: int = param(
        6, lo=2, hi=EPOCHS_MAX, label="Epochs",
        help="Without “Go on and catch up”, the run ends after this many epochs.",
    )  # fmt: skip
    epoch_ticks: int = param(
        3, lo=3, hi=horizon // EPOCHS_MAX, label="Ticks per epoch", varied=(3,),
        help="Validators vote after a third of the epoch, so the block should arrive by then.",
    )  # fmt: skip
    first: int = param(
        0, lo=0, hi=9, label="First proposer",
        help="The number of the validator that proposes in epoch 1. The others follow in turn.",
    )  # fmt: skip
    endless: bool = switch(
        False, label="Go on and catch up", varied=(False,),
        help="There is no last epoch, and a validator asks for the blocks that it has missed.",
    )  # fmt: skip

    def check(self) -> str | None:
        if self.first >= self.n:
            return (
                f"The first proposer is V{self.first}, but the validators are V0 to V{self.n - 1}."
            )
        return None

    @property
    def last_epoch(self) -> int | None:
        return None if self.endless else self.epochs

    def is_over(self, epoch: int) -> bool:
        return not self.endless and epoch > self.epochs

    @property
    def vote_ticks(self) -> int:
        return self.epoch_ticks // 3

    def proposer(self, epoch: int) -> str:
        return f"v{(self.first + epoch - 1) % self.n}"

    @cached_property
    def deposits(self) -> dict[str, int]:
        """The stakes before any leak."""
        is_equal = self.stakes == "equal"
        stakes = [EQUAL_STAKE_COINS] * self.n if is_equal else read_stakes(self.stakes)
        return {f"v{i}": stake for i, stake in enumerate(stakes)}

    @cached_property
    def total_deposit(self) -> int:
        return sum(self.deposits.values())

    def seats(self) -> list[Seat]:
        return [Seat(f"v{i}", Validator, f"V{i}") for i in range(self.n)]

    def tolerates(self) -> Budget:
        """Less than a third of the stake."""
        most = quorums.traitors_tolerated(self.total_deposit)
        largest = accumulate(sorted(self.deposits.values(), reverse=True))
        budget = quorums.byzantine_budget(sum(one <= most for one in largest), frozenset(Fault))
        if len(set(self.deposits.values())) > 1:
            budget = budget._replace(stakes=tuple(self.deposits.items()), faulty_stake=most)
        if self.leak:
            return budget._replace(nothing="With the inactivity leak, finality is not guaranteed.")
        return budget

    @formula("messages sent", "n²−1 an epoch", source=SOURCE)
    def messages_sent(self) -> float | None:
        """One block and n votes, each to all other validators."""
        return None if self.endless else (self.n**2 - 1) * self.epochs

    @safety("Honest validators finalise no two conflicting checkpoints", premise=has_final_block)
    def finality(self, view: View) -> str | None:
        if not (fork := _conflict(view)):
            return None
        guilty = convicted(self, view.honest(Validator))
        if not (guilty or _has_all_links_since(view, fork)):
            return fork
        has_leaked = not guilty and any(one.leaked for one in view.honest(Validator))
        leak = "The leak lowered the quorums; no one is slashed."
        said = f"{fork} {leak if has_leaked else who_can_be_slashed(self, guilty)}"
        return Violation(said, *fork.subjects, cells=fork.cells)

    @safety(
        "If conflicting checkpoints are finalised, a third of the stake or more can be slashed",
        premise=_has_conflict_with_links,
    )
    def accountable_safety(self, view: View) -> str | None:
        if not (fork := _conflict(view)) or not _has_all_links_since(view, fork):
            return None
        stake = sum(self.deposits[one] for one in convicted(self, view.honest(Validator)))
        if 3 * stake >= self.total_deposit:
            return None
        who = f"Only a stake of {stake} of {self.total_deposit}" if stake else "Nobody"
        return Violation(f"{fork} {who} can be slashed.", *fork.subjects, cells=fork.cells)

    @safety(
        "No honest validator breaks a slashing condition", title="Fair slashing", premise=_has_votes
    )
    def no_honest_slashed(self, view: View) -> str | None:
        for voter, proof in convicted(self, view.honest(Validator)).items():
            if voter not in view.traitors:
                who = view.nodes[voter].title
                said = f"{who} is honest, but has signed {offence(proof)}."
                cells = {(who, height(target)): "" for _, target in (proof.one, proof.other)}
                return Violation(said, voter, cells=cells)
        return None

    @liveness(
        "Every honest validator that does not crash finalises a checkpoint after genesis, "
        "and keeps finalising in an endless run",
        premise=has_correct_validator,
    )
    def progress(self, view: View) -> str | None:
        """With a last epoch, one checkpoint after genesis is enough."""
        if (missing := nothing_final(view, "new checkpoint")) or not self.endless:
            return missing
        recent = RECENT_TURNS * self.n
        stalled = [one for one in view.correct(Validator) if one.epoch - one.final_count > recent]
        return still_missing(stalled, f"finalised a checkpoint of the last {recent} epochs")

    @witness("The votes stored by honest validators prove that a validator can be slashed")
    def slashable(self, view: View) -> str | None:
        guilty = convicted(self, view.honest(Validator)) if view.faulty else {}
        return who_can_be_slashed(self, guilty) if guilty else None

    @evidence(Vote)
    def two_votes(self, who: str, one: Vote, other: Vote) -> str | None:
        proof = proof_from(self, (one.source, one.target), (other.source, other.target))
        if proof is None:
            return None
        stake = next(self.deposits[seat.id] for seat in self.seats() if seat.title == who)
        return f"{who} (stake {stake} of {self.total_deposit}) signed {offence(proof)}."

    mutations = {
        "finalises-across-gap": Mutation("A link that skips epochs also finalises its source",
            "Another branch can use the skipped epochs, and nobody breaks a slashing condition.",
            ("finality", "accountable_safety"), small="n=3&epochs=6"),
        "only-double-votes": Mutation("Surround votes are no evidence",
            "Traitors can finalise one branch after another, and keep their stake.",
            ("accountable_safety",),
            small="stakes=96-16-16&epochs=5", faults=(HardwareFault.EMPTY_DISK,)),
        "longest-chain": Mutation("The head ignores justified checkpoints",
            "If the longest chain lacks the justified checkpoint, no vote for it is valid.",
            ("progress",)),
    }  # fmt: skip

    free_play = FreePlay("epoch_ticks=4&endless=1", strategy="double_vote", introduction="steady")

    presets = PRESETS
