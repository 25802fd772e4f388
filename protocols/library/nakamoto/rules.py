"""Nakamoto consensus: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from itertools import pairwise
from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    durable,
    ghost,
    recovered,
    request,
    started,
    timeout,
    upon,
)
from protocols.services.replicated_log import common_prefix

from . import narration
from .constants import PAYS

if TYPE_CHECKING:
    from . import Nakamoto

ATTACKER, SHOP = "x", "shop"
NONE, DOUBLE, SELFISH = "none", "double-spend", "selfish"
STOCKED, DELIVERED = "in the shop", "delivered"
GENESIS = "genesis"  # the first block, which every chain extends
BATCH_BLOCKS = 12  # in one answer to GetBlocks
ARCHIVE_BLOCKS = 32  # that move to the archive at once; at least as many stay in `chain`


class Block(Message, label="Block {block}, after {parent}"):
    """A miner sends a new block to all other nodes, with all or some earlier blocks."""

    block: str
    parent: str
    finder: str
    blocks: tuple[str, ...]


class GetBlocks(
    Message, label="request for blocks", reply=True, says="Which blocks have I missed?"
):
    """A node asks for the blocks before `missing` in the chain of `tip`, or for the newest one."""

    tip: str
    missing: str


class Payment(
    Message, label="Payment {number}", reply=True, says="Please put payment {number} into a block"
):
    """The shop sends a customer's payment, and all earlier unconfirmed ones, to all miners."""

    number: int


class Follower(Node["Nakamoto"], added=("parents", "archive")):
    """Follows the chain with the most work.

    If the nodes fetch blocks, `chain` has only its newest blocks, and `archive` the older ones.
    """

    chips: ClassVar[tuple[str, ...]] = ("tip",)
    chain: list[str] = durable([])
    tip: str = durable("")
    gave_up: int = durable(0)
    swap: str = ghost("")
    parents: dict[str, str] = durable({})  # of the known blocks that are not archived
    archive: str = durable("")

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with the chain that it has stored."""
        if self.protocol.fetch:
            self.broadcast(GetBlocks("", ""), f"{self.title} may have missed blocks")

    @upon(Block)
    def on_block(self, sender: str, block: Block) -> None:
        """{self} adopts the chain of block {block} if that chain has more work than its own."""
        mine = self.whole_chain()
        if self.protocol.fetch:
            # A name stands for a hash and has one parent, so answers may arrive in any order.
            self.parents |= _parents_in(block.blocks)
            start, *chain = self.known_chain(block.block)
            if start != GENESIS:
                why = narration.why_ask_for_blocks(self, sender, block, start)
                self.because(why)
                self.send(sender, GetBlocks(block.block, start), why)
                return
            is_rival = mine[: len(chain)] != chain and not self.beats(chain, mine)
            if is_rival and self.beats(mine, chain):
                self.send_tip(sender, f"{self.name_of(sender)} follows a chain with less work")
            block = block.but(blocks=tuple(chain))
        if self.beats(block.blocks, mine):
            self.because(narration.why_accept_block(self, block, _discarded(mine, block.blocks)))
            self.follow(block.blocks)
        else:
            self.because(narration.why_keep_chain(self, block))

    @upon(GetBlocks)
    def on_get_blocks(self, sender: str, asked: GetBlocks) -> None:
        """{self} answers {sender} with the blocks that it has."""
        if asked.missing and not self.known_chain(asked.tip)[1:]:  # its twin has sent that block
            self.narrate(f"{self.title} does not have block {narration.named(asked.tip)}.")
        elif asked.missing:
            blocks = self.known_chain(asked.missing)[-BATCH_BLOCKS - 1 :]
            parent = self.known_chain(asked.tip)[-2]
            answer = Block(asked.tip, parent, asked.tip[0], tuple(blocks))
            self.send(sender, answer, f"{self.name_of(sender)} lacks block {asked.missing}")
        elif self.chain:
            self.send_tip(sender, f"{self.name_of(sender)} has restarted")

    def send_tip(self, to: str, why: str) -> None:
        self.send(to, self.announcement(self.chain), why)

    def announcement(self, chain: Sequence[str]) -> Block:
        """The last block. If the nodes fetch blocks, it names only its parent."""
        blocks = (GENESIS, *chain[-2:])[-2:] if self.protocol.fetch else tuple(chain)
        return Block(chain[-1], chain[-2] if len(chain) > 1 else GENESIS, chain[-1][0], blocks)

    def known_chain(self, tip: str) -> list[str]:
        """It begins with the genesis block, or with the newest block whose parent is unknown."""
        chain = [tip]
        while chain[-1] in self.parents:
            chain.append(self.parents[chain[-1]])
        archived = (GENESIS, *_blocks_in(self.archive))
        if chain[-1] == archived[-1]:  # nearly always, and it needs no search
            return [*archived[:-1], *reversed(chain)]
        older = archived[: archived.index(chain[-1])] if chain[-1] in archived else ()
        return [*older, *reversed(chain)]

    def whole_chain(self) -> list[str]:
        return [*_blocks_in(self.archive), *self.chain]

    def beats(self, new: Sequence[str], old: Sequence[str]) -> bool:
        """Whether a node replaces the old chain by the new one."""
        if self.mutated("counts-blocks"):
            return len(new) > len(old)
        ahead = self.protocol.work(new) - self.protocol.work(old)
        if self.mutated("equal-will-do") and ahead == 0:
            return [*new] != [*old]
        return ahead > 0

    def follow(self, chain: Sequence[str]) -> None:
        """Replaces the chain, and records for the properties what the node has discarded."""
        old = self.whole_chain()
        discarded = _discarded(old, chain)
        if discarded and self.protocol.work(chain) <= self.protocol.work(old):
            self.swap = f"{old[-1]} for {chain[-1]}"
        self.gave_up = max(self.gave_up, len(discarded))
        self.store(chain)

    def store(self, chain: Sequence[str]) -> None:
        """A step copies and logs every field that it changes, so old blocks have their own."""
        count = max(0, len(chain) // ARCHIVE_BLOCKS - 1) * ARCHIVE_BLOCKS
        count = count if self.protocol.fetch else 0
        if (archive := ".".join(chain[:count])) != self.archive:
            known = self.parents | _parents_in([GENESIS, *_blocks_in(self.archive)])
            self.parents = {one: known[one] for one in sorted(known.keys() - chain[:count])}
            self.archive = archive
        self.chain, self.tip = list(chain[count:]), _tail(chain)


class Shop(Follower, added=("payments", "served")):
    """The shop is paid in the first block, and delivers the goods after enough confirmations."""

    chips = ("goods", "confirmations")
    confirmations: int = durable(0)
    goods: str = durable(STOCKED)
    confirmed: int = ghost(0)
    payments: int = durable(1)  # the number of the newest one
    served: int = durable(1)  # the newest payment after the first for which it has delivered

    @request("Make a payment")
    def pay(self) -> None:
        """{self} receives payment {payments} from a customer, and sends it to all miners."""
        self.payments += 1
        self.broadcast(Payment(self.payments), "any miner may find the next block")

    def confirmations_of(self, payment: int) -> int:
        """The number of blocks from the one that contains a later payment than the first."""
        count = 0
        for depth, block in enumerate(reversed(self.whole_chain()), 1):
            if PAYS in block:
                if last_payment([block]) < payment:
                    break
                count = depth
        return count

    @upon(Block)
    def on_block(self, sender: str, block: Block) -> None:
        """{self} follows the chain with the most work, and delivers after enough confirmations."""
        old_tip = self.tip
        super().on_block(sender, block)
        if self.tip != old_tip and self.payments > 1:
            self.follow_payments()
        self.confirmations = self.protocol.confirmations(self.whole_chain())
        if self.goods == STOCKED and self.confirmations >= self.protocol.enough:
            self.goods, self.confirmed = DELIVERED, self.confirmations
            self.because(narration.why_deliver_goods(self))

    def follow_payments(self) -> None:
        """Delivers for confirmed payments, and repeats those that the new chain lacks."""
        chain = self.whole_chain()
        confirmed = last_payment(chain[: max(0, len(chain) - self.protocol.enough + 1)])
        if confirmed > self.served:
            self.served = confirmed
            self.because(narration.why_deliver_order(self))
        if last_payment(chain) < self.payments:
            why = f"payment {self.payments} is in no block of the shop's chain"
            self.broadcast(Payment(self.payments), why)


class Miner(Follower, added=("mempool",)):
    """A miner tries to find the next block of its chain."""

    found: int = durable(0)
    mempool: int = 1  # the newest payment that the miner knows

    @recovered
    def on_restart(self) -> None:
        """{self} starts mining."""
        super().on_restart()
        self.mine()

    @upon(Payment)
    def on_payment(self, sender: str, payment: Payment) -> None:
        """{self} keeps payment {number} for its next block."""
        self.mempool = max(self.mempool, payment.number)

    @started
    def mine(self) -> None:
        """{self} starts mining."""
        if odds := self.protocol.odds(self.id):
            self.set_chance("block", odds, why=narration.why_mine(self, odds))

    @timeout("block", title="mining timer")
    def on_block_found(self) -> None:
        """{self} finds a block."""
        chain, block = self.whole_chain(), self.next_block()
        if self.mempool > 1 and self.mempool > last_payment(chain):
            block = f"{block}{PAYS}{self.mempool}"
        chain.append(block)
        self.follow(chain)
        self.publish(chain, narration.why_publish_block(self, block))
        self.narrate(f"{self.title} finds block {narration.named(block)}.")
        self.mine()

    def next_block(self) -> str:
        """The name of the block that this miner has just found.

        The name stands for a hash, so the two copies of a twin must not use the same one.
        """
        self.found += 1
        return f"{self.id}{self.found}{'′' if self.is_second_copy else ''}"

    def publish(self, chain: Sequence[str], why: Explanation) -> None:
        """Sends the last block to all miners and to the shop."""
        if self.protocol.fetch:
            archived = common_prefix(_blocks_in(self.archive), chain)
            self.parents |= _parents_in([GENESIS, *chain][archived:])
        self.broadcast(self.announcement(chain), why)


class Attacker(Miner):
    """The attacker keeps its blocks secret until the other nodes will accept them."""

    chips = ("secret",)
    own: list[str] = durable([])
    shown: int = durable(0)
    secret: str = durable("")
    over: bool = durable(False)

    @started
    def on_start(self) -> None:
        """{self} starts mining."""
        if self.protocol.attack == DOUBLE:
            self.set_own_chain([self.next_block()], published=0)
            self.because(narration.why_first_secret_block(self))
        self.mine()

    @upon(Block)
    def on_block(self, sender: str, block: Block) -> None:
        """{self} follows the public chain, and decides whether to publish its secret blocks."""
        old_chain = self.whole_chain()
        super().on_block(sender, block)
        if self.whole_chain() == old_chain:
            self.because(narration.why_receive_block(self, block))
        if self.over:
            return
        if self.protocol.attack == DOUBLE:
            self.because(narration.why_keep_secret_despite(self, block))
            self.try_double_spend()
        elif len(self.whole_chain()) > len(old_chain):
            self.answer_public_block()

    @timeout("block", title="mining timer")
    def on_block_found(self) -> None:
        """{self} finds a block and keeps the block secret."""
        if self.over:
            super().on_block_found()
            return
        was_tied = self.shown == len(self.own) and self.own != self.whole_chain()
        self.set_own_chain([*self.own, self.next_block()], published=self.shown)
        if self.protocol.attack == DOUBLE:
            self.because(narration.why_keep_secret(self))
            self.try_double_spend()
        elif was_tied:
            self.reveal(len(self.own), narration.why_win_tie())
        else:
            self.because(narration.why_keep_lead(self))
        self.mine()

    def try_double_spend(self) -> None:
        """Publishes a chain with more work after the shop has delivered, or gives up."""
        public = self.whole_chain()
        behind = self.protocol.work(public) - self.protocol.work(self.own)
        has_delivered = self.protocol.confirmations(public) >= self.protocol.enough
        if has_delivered and self.beats(self.own, public):
            self.over = True
            self.reveal(len(self.own), narration.why_take_payment_back())
        elif behind >= self.protocol.patience:
            self.over = True
            self.set_own_chain([], published=0)
            self.because(narration.why_give_up(self, behind))

    def answer_public_block(self) -> None:
        """Selfish mining: publishes just enough to make the other miners waste their work."""
        public = self.whole_chain()
        lead = len(self.own) - len(public)
        if lead < 0:
            self.set_own_chain(public, published=len(public))
        elif lead <= 1:
            self.reveal(len(self.own), narration.why_reveal(lead))
        else:
            self.reveal(len(public), narration.why_reveal(lead))

    def reveal(self, count: int, why: Explanation) -> None:
        """Publishes the first `count` blocks of the attacker's chain."""
        self.set_own_chain(self.own, published=count)
        revealed = self.own[:count]
        self.publish(revealed, why)
        self.because(why)
        self.narrate(
            f"{self.title} publishes its chain up to block {narration.named(revealed[-1])}."
        )
        if self.beats(revealed, self.whole_chain()):
            self.follow(revealed)

    def set_own_chain(self, chain: Sequence[str], published: int) -> None:
        """The other nodes know the first `published` blocks of the chain."""
        self.own, self.shown, self.secret = list(chain), published, _tail(chain[published:])


def last_payment(chain: Sequence[str]) -> int:
    """The newest payment in the chain. Payment 1, which is in no block's name, if there is none."""
    return next((int(one.partition(PAYS)[2]) for one in reversed(chain) if PAYS in one), 1)


@lru_cache(16)
def _blocks_in(archive: str) -> tuple[str, ...]:
    return tuple(archive.split(".")) if archive else ()


def _parents_in(chain: Sequence[str]) -> dict[str, str]:
    return {block: parent for parent, block in pairwise(chain)}


def _discarded(old: list[str], new: Sequence[str]) -> list[str]:
    """The blocks of the old chain from the first one in which the new chain differs."""
    is_extension = old[-1:] == [*new[len(old) - 1 : len(old)]]  # a block determines its ancestors
    shared = len(old) if is_extension else common_prefix(old, new)
    return old[shared:] if shared < len(new) else []


def _tail(chain: Sequence[str]) -> str:
    """The last blocks, in the order of the chain."""
    return ".".join(chain) if len(chain) < 4 else f"…{chain[-2]}.{chain[-1]}"
