"""Nakamoto consensus: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, quantity

from .._shared.texts.shortened_lists import listed_or_counted
from .constants import PAYS

if TYPE_CHECKING:
    from .rules import Attacker, Block, Follower, Miner, Shop

MOST_WORK = "Nakamoto 2008, section 5: nodes extend the chain with the most work"
FOUND = "Nakamoto 2008, section 5: a miner that solves the puzzle sends its block to all nodes"
MISSED = "Nakamoto 2008, section 5: a node requests a missed block when it receives the next block"
WAIT = "Nakamoto 2008, section 11: the recipient waits until several blocks confirm the payment"
ATTACK = "Nakamoto 2008, section 11: the attacker builds a secret chain to take back a payment"
BEHIND = (
    "Nakamoto 2008, section 11: the further an attacker is behind, the less likely it catches up"
)
HIDE = "Eyal & Sirer 2014, algorithm 1: a selfish miner publishes when another miner finds a block"
RACE = "Eyal & Sirer 2014, algorithm 1: after a tie, a selfish miner publishes its next block"


def why_accept_block(me: Follower, block: Block, lost: list[str]) -> Explanation:
    narration = f"{me.title} adds block {named(block.block)} to its chain."
    if lost:
        discards = f"discards {listed_or_counted([named(one) for one in lost], 'block')}"
        narration = (
            f"{me.title} switches to the chain of block {named(block.block)} and {discards}."
        )
    why, has_more_work = _compare_chains(me, block)
    if has_more_work:
        return Explanation(f"{why}, so {me.title} accepts the block", MOST_WORK, narration)
    why = f"{why}, but with the deliberate bug, {me.title} accepts the block"
    return Explanation(why, "", narration)


def why_keep_chain(me: Follower, block: Block) -> Explanation:
    narration = f"{me.title} receives block {named(block.block)} and does not change its chain."
    why, has_more_work = _compare_chains(me, block)
    if has_more_work:
        why = f"{why}, but with the deliberate bug, {me.title} refuses the block"
        return Explanation(why, "", narration)
    return Explanation(f"{why}, so {me.title} keeps its own chain", MOST_WORK, narration)


def _compare_chains(me: Follower, block: Block) -> tuple[str, bool]:
    """The comparison in words, and whether the block's chain has more work."""
    new, old = me.protocol.work(block.blocks), me.protocol.work(me.whole_chain())
    why = (
        f"the chain of block {named(block.block)} contains {_compared(new, old)} {me.title}'s chain"
    )
    return why, new > old


def why_deliver_goods(me: Shop) -> Explanation:
    confirmations = quantity(me.confirmations, "confirmation")
    need = f"and the shop requires {me.protocol.z}"
    if me.mutated("counts-from-0"):
        need = f"but the shop counts {me.confirmations + 1}"
    payment = "payment 1" if me.payments > 1 else "the payment"
    narration = f"{me.title} delivers the goods after {confirmations} of {payment}."
    return Explanation(f"{payment} has {confirmations}, {need}", WAIT, narration)


def why_deliver_order(me: Shop) -> Explanation:
    confirmations = quantity(me.confirmations_of(me.served), "confirmation")
    narration = f"{me.title} delivers the goods for payment {me.served}."
    return Explanation(f"payment {me.served} has {confirmations}", WAIT, narration)


def why_ask_for_blocks(me: Follower, sender: str, block: Block, missing: str) -> Explanation:
    lacked = f"block {named(missing)}, which {me.title} lacks"
    why = f"the chain of block {named(block.block)} contains {lacked}"
    return Explanation(why, MISSED, f"{me.title} asks {me.name_of(sender)} for the missing blocks.")


def why_mine(me: Miner, odds: int) -> str:
    return f"{me.title} finds a block with a probability of 1 in {odds} per tick"


def why_publish_block(me: Miner, block: str) -> Explanation:
    return Explanation(f"{me.title} has solved the puzzle of block {named(block)}", FOUND)


def why_first_secret_block(me: Attacker) -> Explanation:
    why = "the secret block pays the shop's money to somebody else"
    return Explanation(why, ATTACK, f"{me.title} starts with the secret block {me.own[0]}.")


def why_receive_block(me: Attacker, block: Block) -> Explanation:
    return Explanation(narration=f"{me.title} receives block {named(block.block)}.")


def why_keep_secret(me: Attacker) -> Explanation:
    if me.beats(me.own, me.whole_chain()):
        why = "the shop has not delivered the goods yet"
    else:
        work = _compared(me.protocol.work(me.own), me.protocol.work(me.whole_chain()))
        why = f"the secret chain contains {work} the public chain"
    return Explanation(f"{why}, so the attacker keeps its chain secret", ATTACK)


def why_keep_secret_despite(me: Attacker, block: Block) -> Explanation:
    narration = f"{me.title} receives block {named(block.block)} and keeps its secret chain."
    return why_keep_secret(me)._replace(narration=narration)


def why_take_payment_back() -> Explanation:
    why = "the shop has delivered, and the other nodes will accept the secret chain"
    return Explanation(why, ATTACK)


def why_give_up(me: Attacker, behind: int) -> Explanation:
    why = f"the secret chain is {behind} units of work behind the public chain"
    narration = f"{me.title} gives up the attack and mines honestly."
    return Explanation(f"{why}, and is unlikely to catch up", BEHIND, narration)


def why_win_tie() -> Explanation:
    return Explanation("the attacker's chain is now longer than the rival chain", RACE)


def why_keep_lead(me: Attacker) -> Explanation:
    longer = f"{quantity(len(me.own), 'block')} instead of {len(me.whole_chain())}"
    why = f"the attacker's chain is longer than the public chain ({longer})"
    return Explanation(f"{why}, so the new block can stay secret", HIDE)


def why_reveal(lead: int) -> Explanation:
    if lead == 0:
        why = "the public chain is now as long as the attacker's chain"
    elif lead == 1:
        why = "the attacker's chain is only one block longer than the public chain"
    else:
        why = f"the attacker still keeps {lead} more blocks secret"
    return Explanation(why, HIDE)


def _compared(one: int, other: int) -> str:
    """Compares the work of two chains, such as “more work (3 units instead of 2) than”."""
    if one == other:
        return f"the same work ({quantity(one, 'unit')}) as"
    units = f"{quantity(one, 'unit')} instead of {other}"
    return f"{'more' if one > other else 'less'} work ({units}) than"


def named(block: str) -> str:
    """The name of a block without its payments: “b3”."""
    return block.partition(PAYS)[0]
