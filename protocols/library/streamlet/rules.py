"""Streamlet: its messages, and the fields and handlers of a validator.

A block is named after its epoch and its payload, such as 3a. The name stands for its hash.
"""

from __future__ import annotations

from functools import lru_cache
from itertools import pairwise
from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import InEpochs, Message, among, durable, signed, upon

from .._shared.byzantine.finality import CACHED_NAMES, Finaliser
from . import narration

if TYPE_CHECKING:
    from . import Streamlet

GENESIS = "genesis"
EPOCHS_MAX = 14
EPOCH_MAX_TICKS = 40
KEPT_EPOCHS = 6  # in a run without a last epoch
BLOCKS = tuple(f"{epoch}{payload}" for epoch in range(1, EPOCHS_MAX + 1) for payload in "ab")


@lru_cache(CACHED_NAMES)
def epoch_of(block: str) -> int:
    return 0 if block == GENESIS else int(block[:-1])


def are_consecutive(blocks: list[str]) -> bool:
    return all(epoch_of(parent) + 1 == epoch_of(child) for parent, child in pairwise(blocks))


class Propose(
    Message, label="Propose {block} after {parent}",
    says="I propose block {block}, which extends {parent}",
):  # fmt: skip
    """The leader proposes the block of its epoch. The proposal is also the leader's vote."""

    block: str = among(*BLOCKS)
    parent: str = among(GENESIS, *BLOCKS)


class Vote(
    Message, label="Vote {block}", reply=True,
    says="I vote for block {block}, which extends {parent}",
):  # fmt: skip
    """A validator sends its vote for a block to all other validators."""

    block: str = among(*BLOCKS)
    parent: str = among(GENESIS, *BLOCKS)


class Fetch(Message, says="I have missed votes; please send me your notarised chain"):
    """A validator asks the leader for the blocks from its own last final block on."""

    height: int


class Chain(Message, label="Notarised chain", says="Here is my longest notarised chain"):
    """The leader answers with notarised blocks, and with their signed votes as proof."""

    blocks: tuple[str, ...] = signed()


class Validator(InEpochs["Streamlet"], Finaliser["Streamlet"]):
    """Votes once in each epoch, for a block that extends a longest notarised chain."""

    chips: ClassVar[tuple[str, ...]] = ("final",)
    display: ClassVar[dict[str, str]] = {"final": "list", "votes": "senders"}
    answered: int = durable(0)  # the last epoch whose proposal it has accepted or refused
    votes: dict[tuple[str, str], list[str]] = {}  # by block and parent, until it is in a chain
    # The parent and the height of each block in a notarised chain. A validator that forgot them
    # in a crash would vote for a shorter chain.
    notarised: dict[str, tuple[str, int]] = durable({GENESIS: ("", 0)})

    def height(self, block: str) -> int:
        return self.notarised[block][1]

    @property
    def longest(self) -> int:
        """The height of the longest notarised chains."""
        return max(height for _, height in self.notarised.values())

    @property
    def tips(self) -> list[str]:
        longest = self.longest
        return [block for block, (_, height) in self.notarised.items() if height == longest]

    @property
    def tip(self) -> str:
        """Of a longest notarised chain; of several, the newest."""
        return max(sorted(self.tips, reverse=True), key=epoch_of)

    def chain_to(self, block: str) -> list[str]:
        """The oldest block first."""
        chain = []
        while block in self.notarised:
            chain.append(block)
            block = self.notarised[block][0]
        return chain[::-1]

    def on_epoch(self) -> None:
        if self.protocol.endless:
            self.forget_old_blocks()
        if self.protocol.leader(self.epoch) == self.id:
            proposal = Propose(f"{self.epoch}{'b' if self.is_second_copy else 'a'}", self.tip)
            self.note_turn(self.id, self.epoch)
            self.because(why := narration.why_propose(self, proposal))
            self.broadcast(proposal, why)
            self.count_vote(self.id, proposal)

    @upon(Propose)
    def on_propose(self, sender: str, proposal: Propose) -> None:
        """{self} votes for block {block}."""
        epoch = epoch_of(proposal.block)
        self.note_turn(sender, self.epoch)
        if sender != self.protocol.leader(epoch) or epoch_of(proposal.parent) >= epoch:
            self.because(narration.why_invalid(self, sender, proposal))
            return
        if epoch != self.epoch or epoch == self.answered:
            self.because(narration.why_not_now(self, proposal, epoch))
        else:
            self.answered = epoch
            self.vote_or_refuse(proposal)
        self.count_vote(sender, proposal)
        if self.protocol.endless and self.has_missed(proposal.parent):
            self.send(sender, Fetch(self.final_count), narration.why_fetch(self, proposal))

    def vote_or_refuse(self, proposal: Propose) -> None:
        if self.ends_longest_chain(proposal.parent):
            self.because(why := narration.why_vote(self, proposal))
            self.broadcast(Vote(proposal.block, proposal.parent), why)
            self.count_vote(self.id, proposal)
        else:
            self.because(narration.why_refuse(self, proposal))

    def ends_longest_chain(self, block: str) -> bool:
        if self.mutated("any-chain"):
            return block in self.notarised
        return block in self.notarised and self.height(block) == self.longest

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} counts the vote of {sender} for block {block}."""
        self.because(narration.why_count(self, sender, vote))
        self.count_vote(sender, vote)

    def count_vote(self, voter: str, vote: Propose | Vote) -> None:
        if vote.block not in self.notarised and epoch_of(vote.parent) < epoch_of(vote.block):
            key = (vote.block, vote.parent)
            self.votes[key] = sorted({*self.votes.get(key, ()), voter})
            self.notarise_quorums()

    def notarise_quorums(self) -> None:
        """A block with a quorum may have waited for the votes for its parent."""
        for block, parent in sorted(self.votes, key=lambda key: epoch_of(key[0])):
            if len(self.votes.get((block, parent), ())) >= self.protocol.quorum:
                self.extend_chain(block, parent)

    def extend_chain(self, block: str, parent: str) -> None:
        if parent in self.notarised and block not in self.notarised:
            self.notarised[block] = (parent, self.height(parent) + 1)
            self.votes.pop((block, parent), None)
            chain = self.chain_to(block)
            final = self.final_part(chain)
            self.because(narration.why_notarise(self, chain, final))
            for one in final:
                if one != GENESIS:
                    self.finalise(self.height(one), one)

    def final_part(self, chain: list[str]) -> list[str]:
        """Three blocks with consecutive epochs finalise the middle one and its ancestors."""
        without_gap = are_consecutive(chain[-3:])
        if self.mutated("ignores-gaps"):
            without_gap = True
        if len(chain) < 3 or not without_gap:
            return []
        if self.mutated("finalises-third"):
            return chain
        return chain[:-1]

    # With “Go on and catch up”. A fetched chain adds only what late votes could add.
    # Forgetting relies on the invariant that every longest chain contains the last final block.

    def has_missed(self, block: str) -> bool:
        return block not in self.notarised and epoch_of(block) > self.final_epoch

    @property
    def final_epoch(self) -> int:
        return epoch_of(self.final[-1]) if self.final else 0

    @upon(Fetch)
    def on_fetch(self, sender: str, fetch: Fetch) -> None:
        """{self} sends its longest notarised chain to {sender}."""
        recent = self.chain_to(self.tip)
        older = [GENESIS, *self.final_from(1)][: self.height(recent[0])]
        self.send(
            sender, Chain((*older, *recent)[fetch.height :]), narration.why_help(self, sender)
        )

    @upon(Chain)
    def on_chain(self, sender: str, chain: Chain) -> None:
        """{self} checks the votes in the chain of {sender}, and adds the blocks that it lacks."""
        for parent, block in pairwise(chain.blocks):
            self.extend_chain(block, parent)
            self.forget_old_blocks()
        self.notarise_quorums()

    def forget_old_blocks(self) -> None:
        oldest = self.final_epoch - KEPT_EPOCHS
        for block in [one for one in self.notarised if epoch_of(one) < oldest]:
            del self.notarised[block]
        for key in [one for one in self.votes if epoch_of(one[0]) < self.epoch - KEPT_EPOCHS]:
            del self.votes[key]
