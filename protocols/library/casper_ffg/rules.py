"""Casper FFG: its messages, and the fields and handlers of a validator.

checkpoints.py explains the names of checkpoints, and slashing.py has the slashing conditions.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import InEpochs, Message, among, durable, signed, timeout, upon

from .._shared.byzantine.finality import Finaliser
from . import narration
from .checkpoints import (
    CHECKPOINTS,
    EPOCHS_MAX,
    GENESIS,
    Pair,
    ancestor,
    by_height,
    checkpoint_of,
    height,
    leads_to,
    longest_chain,
)

if TYPE_CHECKING:
    from . import CasperFfg

LEAK_DIVISOR = 4  # a missed vote costs a quarter of the stake
# These two bound the state of a run without a last epoch.
KEPT_EPOCHS = EPOCHS_MAX
PENDING_BLOCKS_MAX = 2 * EPOCHS_MAX

Link = tuple[str, int, int]
"""what justified a checkpoint: the source, the stake of the voters, and all stake at that time"""


def two_thirds_of(stake: int) -> int:
    """Rounded up."""
    return stake - stake // 3


class Block(
    Message, label="Block {block} after {parent}",
    says="I propose block {block}, which extends {parent}",
):  # fmt: skip
    """The proposer of an epoch sends its block to all other validators."""

    # The name stands for a hash, so not even a traitor can give it a second parent.
    block: str
    parent: str


class Vote(
    Message, label="Vote {source}→{target}", reply=True,
    says="I vote for the link from {source} to {target}",
):  # fmt: skip
    """A validator votes for a link from a justified checkpoint to a checkpoint of this epoch."""

    source: str = among(*CHECKPOINTS)
    target: str = among(*CHECKPOINTS)


class Fetch(Message, says="I have missed blocks or votes; please send me your chain"):
    """A validator asks for what has happened since its last final checkpoint."""

    since: int


class Chain(Message, says="Here are my blocks and checkpoints, with the votes as proof"):
    """A validator answers with its blocks and checkpoints, and with signed votes as proof."""

    final: list[str] = signed()
    parents: dict[str, str] = signed()
    justified: dict[str, Link] = signed()
    votes: dict[Pair, list[str]] = signed()


class Validator(InEpochs["CasperFfg"], Finaliser["CasperFfg"]):
    """Votes once in each epoch, from its highest justified checkpoint to its head."""

    chips: ClassVar[tuple[str, ...]] = ("finalised",)
    display: ClassVar[dict[str, str]] = {"final": "list", "votes": "senders"}
    parents: dict[str, str] = durable({})
    votes: dict[Pair, list[str]] = durable({})
    # A validator that forgot these in a crash would surround its own earlier votes.
    justified: dict[str, Link] = durable({GENESIS: ("", 0, 0)})
    finalised: list[str] = durable([GENESIS])  # by a link; `final` also has their ancestors
    leaked: dict[str, int] = durable({})  # the stake that each validator has lost
    asked: dict[str, int] = {}  # who got a Fetch in which of the last n epochs

    def stake_of(self, validators: Iterable[str]) -> int:
        deposits, leaked = self.protocol.deposits, self.leaked
        return sum([deposits[one] - leaked.get(one, 0) for one in validators])

    @property
    def total_stake(self) -> int:
        return self.protocol.total_deposit - sum(self.leaked.values())

    @property
    def source(self) -> str | None:
        """The highest justified checkpoint before this epoch. None if its clock is far behind."""
        highest_first = sorted(self.justified, key=by_height, reverse=True)
        return next((one for one in highest_first if height(one) < self.epoch), None)

    def head(self, source: str, epoch: int) -> str:
        """The fork choice, among the blocks up to that epoch."""
        if self.mutated("longest-chain"):
            return longest_chain(self.parents, self.oldest_kept, epoch)
        return longest_chain(self.parents, source, epoch)

    def on_epoch(self) -> None:
        if self.protocol.leak:
            self.leak()
        if self.protocol.endless:
            self.forget_old_epochs()
        if self.protocol.proposer(self.epoch) == self.id:
            self.propose()
        self.set_timer(
            "vote", self.protocol.vote_ticks, why="the epoch's block needs time to arrive"
        )

    def propose(self) -> None:
        self.note_turn(self.id, self.epoch)
        if sum(height(one) > self.final_count for one in self.parents) >= PENDING_BLOCKS_MAX:
            self.because(narration.why_no_block(self, PENDING_BLOCKS_MAX))
        elif source := self.source:
            name = f"{'b' if self.is_second_copy else 'a'}{self.epoch}"
            block = Block(name, self.head(source, self.epoch - 1))
            self.parents[name] = block.parent
            self.because(why := narration.why_propose(self, block))
            self.broadcast(block, why)

    @upon(Block)
    def on_block(self, sender: str, block: Block) -> None:
        """{self} stores block {block}."""
        self.parents[block.block] = block.parent
        self.follow_links()

    @timeout("vote", title="vote timer")
    def on_vote_timer(self) -> None:
        """{self} votes if it knows a justified checkpoint of an earlier epoch."""
        if (source := self.source) and not self.protocol.is_over(self.epoch):
            vote = Vote(source, checkpoint_of(self.head(source, self.epoch), self.epoch))
            self.because(why := narration.why_vote(self, vote))
            self.broadcast(vote, why)
            self.store((vote.source, vote.target), [self.id])
            self.follow_links()

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} stores the vote {source}→{target} of {sender}."""
        self.store((vote.source, vote.target), [sender])
        self.because(narration.why_count(self, vote))
        self.follow_links()
        if self.protocol.endless:
            self.fetch_if_behind(sender, vote)
            if sender == self.protocol.proposer(height(vote.target)):
                self.note_turn(sender, self.epoch)

    def store(self, pair: Pair, voters: Iterable[str]) -> None:
        self.votes[pair] = sorted({*self.votes.get(pair, ()), *voters})

    def follow_links(self) -> None:
        """Votes may have waited for a block, or for their source to be justified."""
        finalised, justified = set(self.finalised), self.justified
        unused = [
            (height(target), source, target)
            for source, target in self.votes
            if source not in finalised or target not in justified
        ]
        for _, source, target in sorted(unused):
            if source in self.justified and self.is_link(source, target):
                self.follow_link(source, target)

    def is_link(self, source: str, target: str) -> bool:
        stake = self.stake_of(self.votes[source, target])
        return stake >= two_thirds_of(self.total_stake) and leads_to(self.parents, source, target)

    def follow_link(self, source: str, target: str) -> None:
        if target not in self.justified:
            stake = self.stake_of(self.votes[source, target])
            self.justified[target] = (source, stake, self.total_stake)
            self.because(narration.why_justify(self, source, target))
        finalises = height(target) == height(source) + 1
        if self.mutated("finalises-across-gap"):
            finalises = True
        if finalises and source not in self.finalised:
            self.finalised.append(source)
            self.extend_final(self.new_ancestors(source))
            self.because(narration.why_finalise(self, source, target))

    def new_ancestors(self, checkpoint: str) -> list[str]:
        """Those that are not final yet, from the oldest to the checkpoint itself."""
        chain = []
        for epoch in range(height(checkpoint), 0, -1):
            one = ancestor(self.parents, checkpoint, epoch)
            if one is None or [one] == self.final_from(epoch)[:1]:
                break
            chain.append(one)
        return chain[::-1]

    def extend_final(self, chain: Iterable[str]) -> None:
        for one in chain:
            if height(one) <= self.final_count + 1:
                self.finalise(height(one), one)

    def leak(self) -> None:
        """Only a validator that took part in the last epoch can tell whose votes were missing."""
        last = (
            some for (_, target), some in self.votes.items() if height(target) == self.epoch - 1
        )
        present = set[str]().union(*last)
        absent = [one for one in self.others if one not in present]
        if absent and self.id in present:
            for one in absent:
                self.leaked[one] = self.leaked.get(one, 0) + self.stake_of([one]) // LEAK_DIVISOR
            self.because(narration.why_leak(self, absent))
            self.follow_links()

    # With “Go on and catch up”. Fetched final checkpoints rely on Finality. The highest justified
    # checkpoint is never forgotten, so no vote surrounds an earlier one (Fair slashing).

    def fetch_if_behind(self, sender: str, vote: Vote) -> None:
        """Once in an epoch, and not always the same validator: a traitor may not answer."""
        may_ask = sender not in self.asked and self.epoch not in self.asked.values()
        if may_ask and self.is_behind(vote):
            self.asked[sender] = self.epoch
            self.send(sender, Fetch(self.final_count), narration.why_fetch(self, vote))

    def is_behind(self, vote: Vote) -> bool:
        if height(vote.source) < max(map(height, self.justified)):
            return False
        lacks_block = ancestor(self.parents, vote.target, height(vote.source)) is None
        return lacks_block or vote.source not in self.justified

    @upon(Fetch)
    def on_fetch(self, sender: str, fetch: Fetch) -> None:
        """{self} sends its chain to {sender}."""
        final = self.final_from(max(fetch.since, 1))
        chain = Chain(final, self.parents, self.justified, self.votes)
        self.send(sender, chain, f"{self.name_of(sender)} has asked for what it has missed")

    @upon(Chain)
    def on_chain(self, sender: str, chain: Chain) -> None:
        """{self} adds the blocks, votes and checkpoints from {sender} that it lacks."""
        self.parents.update(chain.parents)
        self.justified = dict(chain.justified) | self.justified
        for pair, voters in dict(chain.votes).items():
            self.store(pair, voters)
        self.extend_final(chain.final)
        self.follow_links()
        self.forget_old_epochs()

    @property
    def oldest_kept(self) -> str:
        """The final checkpoint after which it still knows the blocks."""
        epoch = self.final_count - KEPT_EPOCHS
        return self.final_from(epoch)[0] if epoch > 0 else GENESIS

    def forget_old_epochs(self) -> None:
        self.asked = {
            one: at for one, at in self.asked.items() if at > self.epoch - self.protocol.n
        }
        oldest = height(self.oldest_kept)
        self.parents = {one: parent for one, parent in self.parents.items() if height(one) > oldest}
        for one in sorted(self.justified, key=by_height)[:-KEPT_EPOCHS]:
            del self.justified[one]
        self.finalised = [one for one in self.finalised if one in self.justified]
        for source, target in list(self.votes):
            if target not in self.justified and height(target) < self.epoch - KEPT_EPOCHS:
                del self.votes[source, target]
