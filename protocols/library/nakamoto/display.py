"""Nakamoto consensus: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable
from itertools import pairwise
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    Arrow,
    Cell,
    Lasting,
    Scene,
    Sending,
    Status,
    Step,
    Tree,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    quantity,
    state_view,
    step_label,
)
from protocols.services.replicated_log import common_prefix

from .._shared.texts.shortened_lists import listed_or_counted, nodes_with_verb
from .constants import PAYS
from .narration import named
from .rules import (
    ATTACKER,
    DELIVERED,
    DOUBLE,
    GENESIS,
    NONE,
    SELFISH,
    SHOP,
    STOCKED,
    Attacker,
    Block,
    Follower,
    GetBlocks,
    Miner,
    Shop,
)

if TYPE_CHECKING:
    from . import Nakamoto

TREE_BLOCKS = 12  # of the shortest chain, in the view of the newest blocks; fewer fit the page
Rows = dict[str, tuple[str | None, Cell, tuple[()]]]


@display_of(Block).in_words
def block_in_words(message: Block, name_of: Callable[[str], str]) -> str:
    if missed := _missed_in(message):
        return f"Here is block {missed}, which you lack, with the blocks before it"
    parent = "the genesis block" if message.parent == GENESIS else f"block {named(message.parent)}"
    return f"Block {named(message.block)} extends {parent}"


@display_of(Block).drawn_as
def block_drawn_as(message: Block, sending: Sending) -> Arrow:
    """An honest node that sends a block while it handles a message answers that message."""
    label = f"Block {named(message.block)}, after {named(message.parent)}"
    if missed := _missed_in(message):
        label = f"missing blocks up to {missed}"
    is_answer = sending.cause is not None and sending.sender != ATTACKER
    return Arrow(label, _colour(message.block, message.parent), reply=is_answer)


def _missed_in(message: Block) -> str:
    """An answer to GetBlocks names the tip, but its blocks end with the one that was missing."""
    return "" if message.block in message.blocks[-1:] else named("".join(message.blocks[-1:]))


@display_of(GetBlocks).drawn_as
def get_blocks_drawn_as(message: GetBlocks, sending: Sending) -> Arrow:
    wanted = named(message.missing) or "the newest block"
    return Arrow(f"request for {wanted}", reply=True)


def _colour(block: str, parent: str | None) -> str:
    """That of its branch, unless the attacker has mined it."""
    return "attacker" if block[0] == ATTACKER else f"{named(parent or GENESIS)} ← {named(block)}"


def _tip_colour(chain: list[str]) -> str:
    return _colour(chain[-1], chain[-2] if chain[1:] else None)


@step_label
def labels(protocol: Nakamoto, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request:
        return f"receives payment {me.payments}"
    if step.timer:
        is_secret = isinstance(me, Attacker) and not was.over
        chain = me.own if is_secret and me.own else me.chain
        block = chain[-1]
        payment = f" with payment {block.partition(PAYS)[2]}" if PAYS in block else ""
        payment = payment or " with payment 1" * (protocol.confirmations(me.whole_chain()) == 1)
        note = "finds a secret block" if is_secret else f"finds a block{payment}"
        return Cell(named(block), _tip_colour(chain), FINAL, note)
    old, new = was.whole_chain(), me.whole_chain()
    delivers = isinstance(me, Shop) and (was.goods, was.served) != (me.goods, me.served)
    if old and old[-1:] != new[len(old) - 1 : len(old)]:
        discarded = old[common_prefix(old, new) :]
        what = listed_or_counted([named(one) for one in discarded], "block")
        what = f"{len(discarded)} blocks" if discarded[2:] else what
        return Cell(state=FINAL, note=f"discards {what}{' and delivers' * delivers}")
    return "delivers the goods" if delivers else None


@display_of(Shop).shown_as
def shop_shown_as(me: Shop) -> Status:
    """Whether the goods are delivered, and whether the chain still contains the payment."""
    reason = f"needs {quantity(me.protocol.enough, 'confirmation')}"
    if me.served < me.payments:
        return Status("waiting", f"payment {me.payments}", Lasting.WAITING, reason)
    if me.goods == DELIVERED:
        return Status("delivered", "paid" if me.confirmations else "payment lost")
    return Status("waiting", quantity(me.confirmations, "block"), Lasting.WAITING, reason)


@display_of(Shop).waits_for
def shop_waits_for(me: Shop) -> Waits | None:
    """For the confirmations that are missing."""
    if me.served < me.payments:
        missing = me.protocol.enough - me.confirmations_of(me.payments)
        return Waits(quantity(missing, "more confirmation"))
    missing = me.protocol.enough - me.confirmations
    return Waits(quantity(missing, "more confirmation")) if me.goods == STOCKED else None


@display_of(Miner).shown_as
def miner_shown_as(me: Miner) -> Status:
    """The block that this miner tries to extend."""
    if not me.protocol.odds(me.id):
        return Status("idle")
    if not me.chain:
        return Status("mining", f"on {GENESIS}")
    return Status("mining", f"on {named(me.chain[-1])}", colour=_tip_colour(me.chain))


@display_of(Attacker).shown_as
def attacker_shown_as(me: Attacker) -> Status:
    """How many blocks are secret. During an attack, the attacker extends its own chain."""
    if hidden := len(me.own) - me.shown:
        blocks, colour = quantity(hidden, "block"), _tip_colour(me.own)
        return Status("hiding", blocks, Lasting.HOLDING, "keeps a secret chain", colour)
    if me.own and not me.over and me.protocol.odds(me.id):
        return Status("mining", f"on {named(me.own[-1])}", colour=_tip_colour(me.own))
    return miner_shown_as(me)._replace(colour="attacker")  # so no branch takes that hue first


def result_of(protocol: Nakamoto, view: View) -> str:
    """What the attack has achieved in the shop's chain; without one, what a fork has cost."""
    shop = view.get(SHOP, Shop)
    if not shop.chain:
        return "The shop's chain has no block yet."
    chain = shop.whole_chain()
    blocks = quantity(len(chain), "block")
    if protocol.attack == SELFISH:
        won = sum(block[0] == ATTACKER for block in chain)
        return f"The attacker has mined {won} of {blocks} in the shop's chain."
    if protocol.attack == DOUBLE:
        confirmations = quantity(shop.confirmations, "confirmation")
        if shop.goods == STOCKED:
            return f"The shop has not delivered: the payment has {confirmations}."
        return f"The shop has delivered and keeps the payment, with {confirmations}."
    # An endless run would repeat the cost of a fork long after it.
    cost = "" if _shows_only_newest(protocol) else _cost_of_forks(view)
    return as_far_as_fits(f"The shop's chain has {blocks}.", cost)


def _cost_of_forks(view: View) -> str:
    """A sentence; empty if no miner has discarded a block."""
    most = max(one.gave_up for one in view.each(Miner))
    if not most:
        return ""
    who = nodes_with_verb([one for one in view.each(Miner) if one.gave_up == most])
    return f"{who} discarded {quantity(most, 'block')}."


@state_view(
    "Which chain wins?",
    keep=GONE,
    final="in every node's chain",
    held="not in every chain",
    gone="abandoned",
)
def block_tree(protocol: Nakamoto, view: Scene) -> Tree | None:
    """All blocks from the genesis block on, where an attack begins."""
    if _shows_only_newest(protocol):
        return None
    chains = {one.title: [GENESIS, *one.whole_chain()] for one in view.each(Follower)}
    rows = _followed_blocks(protocol, view, chains)
    shop = view.get(SHOP, Shop)
    if shop.goods == DELIVERED and not shop.confirmations:
        blocks = (got.message for got in view.received(SHOP))
        firsts = [one.blocks[0] for one in blocks if isinstance(one, Block)]
        if protocol.fetch:
            firsts = [block for block, parent in shop.parents.items() if parent == GENESIS]
        for first in firsts:
            rows.setdefault(
                first, (GENESIS, Cell(named(first), _colour(first, None), GONE, "payment lost"), ())
            )
    return Tree(rows, caption=_caption(view, chains))


@state_view(
    "Which chain wins?", final="in every node's chain", held="not in every chain", gone="abandoned"
)
def newest_blocks(protocol: Nakamoto, view: Scene) -> Tree | None:
    """The end of a chain that may grow for hours. The nodes still know the abandoned blocks."""
    if not _shows_only_newest(protocol):
        return None
    whole = {one.title: [GENESIS, *one.whole_chain()] for one in view.each(Follower)}
    shared = common_prefix(min(whole.values()), max(whole.values()))  # these two differ first
    first = max(0, min(shared - 1, min(map(len, whole.values())) - TREE_BLOCKS))
    chains = {title: chain[first:] for title, chain in whole.items()}
    rows = _followed_blocks(protocol, view, chains)
    levels = max(map(len, chains.values()))
    for miner in view.each(Miner):
        # Each block of a miner is higher than its previous one, so older ones are out of view.
        recent = {f"{miner.id}{miner.found - age}" for age in range(levels)}
        abandoned = miner.parents.keys() - miner.chain - rows.keys()
        for tip in sorted(one for one in abandoned if named(one) in recent):
            for parent, block in pairwise([None, *miner.known_chain(tip)[first:]]):
                if block and block not in rows:
                    note = _payment_in(protocol, block, parent)
                    rows[block] = (
                        parent,
                        Cell(named(block), _colour(block, parent), GONE, note),
                        (),
                    )
    if len({one[shared] for one in whole.values() if one[shared:]}) > 1:
        rows = _with_branches(rows, [one[shared:] for one in whole.values() if one[shared:]])
    return Tree(rows, caption=_caption(view, chains))


def _with_branches(rows: Rows, branches: list[list[str]]) -> Rows:
    """Folds the older blocks of each branch, so that the common block stays in view.

    `branches` has each node's blocks after the last common one.
    """
    children = Counter(parent for parent, _, _ in rows.values())
    older = {block for branch in branches if branch[3:] for block in branch[:-2]}
    older -= {branch[-1] for branch in branches}
    folds: dict[str | None, list[str]] = {}  # of each folded block, all blocks of its cell
    shown: Rows = {}
    for block, (parent, cell, _) in rows.items():
        if block in older and children[block] == 1:
            fold = folds[block] = folds.get(parent, [])
            fold.append(block)
            if fold[1:]:
                folded = Cell("…", cell.colour, HELD, f"{len(fold)} blocks")
                shown[fold[0]] = (shown[fold[0]][0], folded, ())
                continue
        above = folds[parent][0] if parent in folds else parent
        shown[block] = (above, cell, ())
    return shown


def _shows_only_newest(protocol: Nakamoto) -> bool:
    return protocol.fetch and protocol.attack == NONE


def _followed_blocks(protocol: Nakamoto, view: Scene, chains: dict[str, list[str]]) -> Rows:
    """Under a block stand the nodes whose chains end there. All chains begin at the same height."""
    own = [[GENESIS, *one.own] for one in view.each(Attacker)]
    secret = {block for one in view.each(Attacker) for block in one.own[one.shown :]}
    agreed = set.intersection(*map(set, chains.values()))
    parents: dict[str, str | None] = dict.fromkeys(chain[0] for chain in chains.values())
    parents |= {b: parent for chain in (*chains.values(), *own) for parent, b in pairwise(chain)}
    tips = defaultdict(list)
    for title, chain in chains.items():
        tips[chain[-1]].append(title)
    rows: Rows = {}
    for block, parent in parents.items():
        if block == GENESIS:
            rows[block] = (None, Cell(GENESIS, state=FINAL), ())
            continue
        notes = tips[block]
        if len(notes) > 2:
            notes = [] if len(notes) == len(chains) else [f"{len(notes)} nodes"]
        if block in secret:
            notes = ["secret"]
        note = "; ".join(filter(None, [_payment_in(protocol, block, parent), *notes]))
        cell = Cell(named(block), _colour(block, parent), FINAL if block in agreed else HELD, note)
        rows[block] = (parent, cell, ())
    return rows


def _caption(view: Scene, chains: dict[str, list[str]]) -> str:
    """Each copy of a twin mines as fast as the whole node did, which no real miner can."""
    miners = (one for one in view.each(Miner) if one.protocol.odds(one.id))
    if copies := [one.title for one in miners if one.is_second_copy]:
        extra = f"The extra computing power of {', '.join(copies)} exists only in this simulation"
        return f"{extra}: a real cheater must split its power."
    caption = "Each node follows the chain with the most work that it knows."
    if len({chain[-1] for chain in chains.values()}) > 1:
        caption += " Under a block: the nodes whose chain ends there."
    return caption


def _payment_in(protocol: Nakamoto, block: str, parent: str | None) -> str:
    """The first block of a chain pays the shop, unless the attacker spends that money again."""
    if PAYS in block:
        return f"payment {block.partition(PAYS)[2]}"
    if parent != GENESIS:
        return ""
    return "payment" if protocol.confirmations([block]) else "double spend"
