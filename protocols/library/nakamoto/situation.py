"""Nakamoto consensus: how things stand, and the classic faults of free play."""

from __future__ import annotations

from itertools import combinations
from typing import TYPE_CHECKING

from protocols.kernel import (
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    quantity,
    situation,
    try_this,
)
from protocols.services.replicated_log import common_prefix

from .._shared.texts.shortened_lists import listed_or_counted
from .display import result_of
from .narration import named
from .rules import (
    ATTACKER,
    DOUBLE,
    NONE,
    SHOP,
    STOCKED,
    Attacker,
    Block,
    Follower,
    GetBlocks,
    Miner,
    Shop,
    last_payment,
)

if TYPE_CHECKING:
    from . import Nakamoto

NO_ATTACK = WayOut("Remove the attacker", parameters=f"attack={NONE}")


@situation
def how_things_stand(protocol: Nakamoto, view: NetworkView) -> str | Problem:
    """A fork is normal for a moment. It lasts while a partition separates its branches."""
    shop = view.get(SHOP, Shop)
    if "paid" in view.broken and protocol.mutation not in protocol.mutations:
        return Problem("Broken", way_out=NO_ATTACK)
    if shop.served > 1 and last_payment(shop.whole_chain()) < shop.served:
        said = f"Payment {shop.served} was in a block that is now discarded"
        said, sides = f"{said}, but the shop has delivered.", (f"{SHOP}.served", f"{SHOP}.chain")
        return Problem("Inconsistent", said, kind="payment", subjects=sides)
    honest = [one for one in view.up(Follower) if one.id != ATTACKER]
    forks = [(one, two) for one, two in combinations(honest, 2) if _have_forked(one, two)]
    for one, two in forks:
        if _are_apart(view, one.id, two.id) and view.paused.isdisjoint((one.id, two.id)):
            tips = f"{view.name_of(one)} follows block {named(one.chain[-1])}"
            tips = f"{tips}, but {view.name_of(two)} follows block {named(two.chain[-1])}"
            said = f"The chain has forked: {tips}."
            sides = (f"{one.id}.chain", f"{two.id}.chain")
            return Problem("Inconsistent", said, view.repair(heal=True), subjects=sides)
    miners = [one for one in view.each(Miner) if protocol.odds(one.id)]
    # Blocks need to travel only towards the shop.
    is_cut_off = miners and not any(view.reaches(one, shop) for one in miners)
    if blocked := is_cut_off and view.blocked("the Shop gets no new confirmation", shop, miners, 1):
        if shop.served < shop.payments or shop.goods == STOCKED:
            return blocked
        done = f"The Shop has delivered the goods for payment {shop.served}."
        return f"{done} A new payment would have to wait."
    if forks:
        return _fork(protocol, view, forks[-1])
    news = _attack(protocol, view)
    if not news and shop.served == shop.payments:
        news = _reorganisation(protocol, view)
    if not news and len(miners) > 1 and len(running := view.up(Miner)) == 1:
        return as_far_as_fits(_payments(protocol, view, shop), f"{running[0].title} mines alone.")
    return news or _payments(protocol, view, shop)


def _are_apart(view: NetworkView, one: str, two: str) -> bool:
    """Whether no block can get from either node to the other, not even through further nodes."""
    for sender, receiver in ((one, two), (two, one)):
        reached = [sender]
        for node in reached:  # grows
            reached += [x for x in view.nodes if x not in reached and view.reaches(node, x)]
        if receiver in reached:
            return False
    return True


def _fork(protocol: Nakamoto, view: NetworkView, pair: tuple[Follower, Follower]) -> str:
    behind, ahead = sorted(pair, key=lambda one: protocol.work(one.whole_chain()))
    short, long = named(behind.chain[-1]), named(ahead.chain[-1])
    if protocol.work(behind.whole_chain()) == protocol.work(ahead.whole_chain()):
        neither = f"neither {view.name_of(behind)} nor {view.name_of(ahead)}"
        return f"The branches of {short} and {long} have equal work, so {neither} switches."
    more = f"The branch of {long} has more work than that of {short}"
    if view.partitioned or any(view.in_flight(kind) for kind in (Block, GetBlocks)):
        return f"{more}, but {view.name_of(behind)} has not switched to it yet."
    return f"{more}, but {view.name_of(behind)} can learn that only when a new block is sent."


def _reorganisation(protocol: Nakamoto, view: NetworkView) -> str:
    """Names the blocks that their own miners have discarded, until the next block is found."""
    if protocol.mutation in protocol.mutations:
        return ""
    dropped = {one.message.block for one in view.lost(Block)}
    miners = [one for one in view.up(Miner) if one.id != ATTACKER]
    for miner in miners:
        cut_off = dropped if not dropped.isdisjoint(miner.chain[-2:]) else set()
        newest = f"{miner.id}{miner.found}"
        own = [one for one in miner.parents.keys() - miner.chain if one[0] == miner.id]
        for block in sorted(own, reverse=True):
            if block not in cut_off and named(block) != newest:
                continue
            branch, chain = miner.known_chain(block)[1:], miner.whole_chain()
            lost = [named(one) for one in branch[common_prefix(branch, chain) :]]
            if lost and (block in cut_off or len(branch) >= len(chain) - 1):
                discarded = (
                    f"{view.name_of(miner)} has discarded {listed_or_counted(lost, 'block')}"
                )
                return f"{discarded}, because the branch of {named(miner.chain[-1])} has more work."
    return ""


def _have_forked(one: Follower, two: Follower) -> bool:
    first, second = (one.chain, two.chain)
    if one.archive != two.archive:
        first, second = one.whole_chain(), two.whole_chain()
    shared = min(len(first), len(second))
    return bool(shared) and first[shared - 1] != second[shared - 1]


def _attack(protocol: Nakamoto, view: NetworkView) -> str:
    for attacker in view.each(Attacker):
        if hidden := len(attacker.own) - attacker.shown:
            purpose = " without the shop's payment" if protocol.attack == DOUBLE else ""
            public = f"The public chain has {quantity(len(attacker.whole_chain()), 'block')}."
            return f"The attacker hides {quantity(hidden, 'block')}{purpose}. {public}"
    return ""


def _payments(protocol: Nakamoto, view: NetworkView, shop: Shop) -> str:
    if shop.payments == 1:
        return result_of(protocol, view)
    payment, count = f"Payment {shop.payments}", shop.confirmations_of(shop.payments)
    if not count:
        return f"{payment} is in no block of the shop's chain yet."
    if count < protocol.enough:
        return f"{payment} has {count} of the {protocol.enough} confirmations that the shop needs."
    confirmations = quantity(count, "confirmation")
    return f"The shop has delivered. {payment} now has {confirmations}."


@try_this("A partition splits the miners", "situation=Inconsistent", when="now")
def miners_split(protocol: Nakamoto, view: NetworkView) -> list[str]:
    """The chain forks as soon as both sides have found a block."""
    ids, size = list(view.nodes), 1 + protocol.n // 2
    return [f"cut:{','.join(ids[:size])}/{','.join(ids[size:])}"]


@try_this(
    "All miners but one crash", "situation~mines alone", "situation=plain", when="now",
    saved="All miners but one crashed. Mining needs no majority, so the chain can still grow.",
)  # fmt: skip
def miners_crash(protocol: Nakamoto, view: NetworkView) -> list[str] | str:
    """The chain still grows, but more slowly: no majority is needed."""
    running = view.up(Miner)
    return [f"crash:{one.id}" for one in running[1:]] or "At most one miner is running."
