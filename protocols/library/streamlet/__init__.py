"""Validators vote on one block per epoch, and three consecutive epochs make a block final.

## The idea

Validators must agree on a chain of blocks, although fewer than a third of them may crash or lie.
Streamlet reaches agreement with three rules, and needs no separate procedure to replace a faulty
leader. Time is divided into epochs, which all validators enter at the same time. Each epoch has one
leader. A block is named after its epoch and its payload: block 3a is from epoch 3 and has payload
a. The first block, genesis, has epoch 0.

## The three rules

A block is notarised when at least two thirds of the validators have voted for it. A chain is
notarised if all its blocks are.

- Propose: the leader extends a longest notarised chain that it knows.
- Vote: a validator votes for the leader's first proposal of the current epoch, if that block
  extends a longest notarised chain that the validator knows.
- Finalise: if three adjacent blocks of a notarised chain have consecutive epochs, the middle block
  and all blocks before it are final.

## Why a notarised block is not final

Two quorums share an honest validator, so each epoch has at most one notarised block. But if the
votes for block 1a are late, the next leader does not know that 1a is notarised. That leader's block
2a also extends genesis, and can be notarised too. No validator has lied.

## Why three consecutive epochs are enough

Suppose that 5a, 6a and 7a follow each other in a notarised chain. Could another block at the height
of 6a be notarised? The other block cannot be from epochs 5 to 7, because each epoch notarises at
most one block. If the other block is older than 5a, its voters already knew a notarised chain as
long as the chain to 5a. They would therefore have refused 5a. If the other block is newer than 7a,
the voters for 7a already know the chain to 6a. They refuse the other block, because it extends a
shorter chain. Every longer notarised chain therefore contains 6a. This argument needs no bound on
message delays.

Progress does need a bound on message delays. Chan and Shi show that five epochs in a row with
honest leaders and timely messages finalise a new block.

## How this model differs from its source

This model follows Chan and Shi (2020). Here, the leaders take turns; the paper chooses them at
random. With one traitor among four or five validators, there are never five honest leaders in a
row, so progress is not guaranteed. A proposal also counts as the leader's vote. Among equally long
chains, a leader extends the chain with the newest block. A validator persists its notarised chains
and the last epoch in which it has received a proposal.

In the paper, each validator echoes every new message to all others, so an epoch costs about n³
messages. The proof of progress needs these echoes, as Cohen and Malkhi show. Parley leaves the echo
out, so lost votes or a traitor can leave an honest validator behind. With “Go on and catch up”, a
validator that is behind asks the next leader for the notarised chain (Fetch).

## What to look for

- Without faults, each epoch costs n(n − 1) messages here, and finalises the block of the epoch
  before.
- A crashed leader only leaves its epoch without a block. After such a gap, the first two blocks are
  notarised, but become final only when the third block is notarised.

## Sources

- B. Y. Chan, E. Shi: Streamlet: Textbook Streamlined Blockchains. Advances in Financial
  Technologies, 2020. https://eprint.iacr.org/2020/088
- B. Y. Chan, E. Shi: Streamlet: A Simple Textbook Blockchain Protocol. Decentralized Thoughts,
  2020. https://decentralizedthoughts.github.io/2020-05-14-streamlet/
- S. Cohen, D. Malkhi: What They Did not Teach you in Streamlet. Blog post, 2020.
"""

from __future__ import annotations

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
from .narration import SOURCE
from .presets import PRESETS
from .rules import EPOCH_MAX_TICKS, EPOCHS_MAX, Chain, Fetch, Propose, Validator, Vote, epoch_of


@strategy
def equivocate(lie: Lie) -> Message | None:
    """Proposes two different blocks. The validators that lead next get a, and the others b."""
    message, others = lie.message, (*lie.node.above, *lie.node.below)
    if isinstance(message, Propose) and others.index(lie.to) >= len(others) / 2:
        return message.but(block=f"{epoch_of(message.block)}b")
    return message


def _has_notarised(_: Streamlet, view: View) -> bool:
    return any(one.longest for one in view.honest(Validator))


class Streamlet(Protocol, parts=(display, situation)):
    """Streamlet; the validators take turns as the leader."""

    title = "Streamlet"
    family = "Consensus"
    timing = Timing.PARTIAL_SYNCHRONY
    links = "the network may lose, delay and duplicate messages; all votes are signed"
    faults = frozenset(Fault)
    roles = (Validator,)
    horizon = 150
    layout = "clique"
    messages = (Propose, Vote, Fetch, Chain)
    own_strategies = (equivocate,)

    n: int = param(
        4, lo=4, hi=10, label="Validators",
        help="The number of validators. Fewer than a third of them may crash or lie.",
    )  # fmt: skip
    epochs: int = param(
        6, lo=2, hi=EPOCHS_MAX, label="Epochs", varied=(8,),
        help="Without “Go on and catch up”, the run ends after this many epochs.",
    )  # fmt: skip
    epoch_ticks: int = param(
        2, lo=2, hi=EPOCH_MAX_TICKS, label="Ticks per epoch",
        help="For progress, an epoch must last at least two message delays.", varied=(2,),
    )  # fmt: skip
    endless: bool = switch(
        False, label="Go on and catch up", varied=(False,),
        help="There is no last epoch, and a validator asks for the blocks that it has missed.",
    )  # fmt: skip

    @property
    def last_epoch(self) -> int | None:
        return None if self.endless else self.epochs

    def is_over(self, epoch: int) -> bool:
        return not self.endless and epoch > self.epochs

    @property
    def quorum(self) -> int:
        """At least two thirds."""
        return self.n - self.n // 3

    def leader(self, epoch: int) -> str:
        return f"v{(epoch - 1) % self.n}"

    def seats(self) -> list[Seat]:
        return [Seat(f"v{i}", Validator, f"V{i}") for i in range(self.n)]

    def tolerates(self) -> Budget:
        return quorums.byzantine_budget(quorums.traitors_tolerated(self.n), self.faults)

    @formula("messages sent", "n(n−1) an epoch", source=SOURCE)
    def messages_sent(self) -> float | None:
        """Each validator sends its vote to all others."""
        return None if self.endless else self.n * (self.n - 1) * self.epochs

    @safety(
        "Of any two chains that honest validators finalise, one is a prefix of the other",
        premise=finality.has_final_block,
    )
    def consistency(self, view: View) -> str | None:
        return finality.conflict(view)

    @safety(
        "At most one block of each epoch is notarised",
        title="Unique notarisation",
        premise=_has_notarised,
    )
    def one_per_epoch(self, view: View) -> str | None:
        blocks: dict[int, tuple[str, str]] = {}
        for one in view.honest(Validator):
            for block, (parent, _) in one.notarised.items():
                other, its_parent = blocks.setdefault(epoch_of(block), (block, parent))
                if (other, its_parent) != (block, parent):
                    both = f"{other} after {its_parent}, and {block} after {parent}"
                    said = f"Two blocks of epoch {epoch_of(block)} are notarised: {both}."
                    return Violation(said, f"{one.id}.notarised")
        return None

    @liveness(
        "Every honest validator that does not crash finalises a block, "
        "and keeps finalising blocks in an endless run",
        premise=finality.has_correct_validator,
    )
    def progress(self, view: View) -> str | None:
        """With a last epoch, one block is enough."""
        if (missing := finality.nothing_final(view)) or not self.endless:
            return missing
        recent = finality.RECENT_TURNS * self.n
        stalled = [one for one in view.correct(Validator) if one.epoch - one.final_epoch > recent]
        return still_missing(stalled, f"finalised a block of the last {recent} epochs")

    @witness("An honest validator knows two notarised blocks of the same height")
    def fork(self, view: View) -> str | None:
        for one in view.honest(Validator):
            blocks: dict[int, str] = {}
            for block, (_, height) in one.notarised.items():
                if (other := blocks.setdefault(height, block)) != block:
                    return f"The conflicting blocks {other} and {block} are both notarised."
        return None

    @evidence(Propose, Vote)
    def two_blocks(self, who: str, one: Propose | Vote, other: Propose | Vote) -> str | None:
        if epoch_of(one.block) == epoch_of(other.block):
            return f"{who} signed two different blocks of epoch {epoch_of(one.block)}."
        return None

    mutations = {
        "ignores-gaps": Mutation("Any three adjacent notarised blocks finalise the middle one",
            "In the epochs between them, a conflicting chain may have grown just as long.",
            ("consistency",)),
        "finalises-third": Mutation("The third of the three blocks is final too",
            "The other validators may not know that it is notarised, and replace it.",
            ("consistency",)),
        "any-chain": Mutation("A validator also votes for a block on a shorter chain",
            "A leader that has missed votes can then start a chain without a final block.",
            ("consistency",)),
    }  # fmt: skip

    free_play = FreePlay("epoch_ticks=4&endless=1", strategy="equivocate", introduction="steady")

    presets = PRESETS
