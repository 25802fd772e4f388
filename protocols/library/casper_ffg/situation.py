"""Casper FFG: how things stand, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, quantity, situation, try_this

from .._shared.byzantine.finality import cut_off, has_stalled, nothing_final, until_repaired
from .._shared.texts.shortened_lists import named_or_counted
from .checkpoints import GENESIS, height, named
from .display import highest_justified, last_final, result_of, witnesses
from .rules import LEAK_DIVISOR, Validator, two_thirds_of
from .slashing import convicted

if TYPE_CHECKING:
    from . import CasperFfg


@situation
def how_things_stand(protocol: CasperFfg, view: NetworkView) -> str | Problem:
    if protocol.leak and "finality" in view.broken and not view.traitors:
        return Problem("Broken", way_out=WayOut("Turn off the leak", parameters="leak=0"))
    running = view.up(Validator)
    if running and all(protocol.is_over(one.epoch) for one in running):
        if view.idle and (missing := nothing_final(view, "new checkpoint")):
            return Problem("Stuck", f"Epoch {protocol.epochs} was the last one. {missing}")
        return _progress(protocol, view)
    behind = cut_off(view) if protocol.endless else None
    hindered = _too_little_stake(protocol, view) or behind or _stalled(view)
    if isinstance(hindered, Problem) and running and not protocol.endless:
        # With a final checkpoint everywhere, the last epoch ends the run well without a repair.
        return hindered if nothing_final(view) else hindered.sentence
    return hindered or _progress(protocol, view)


def _too_little_stake(protocol: CasperFfg, view: NetworkView) -> str | Problem | None:
    if not (view.down or view.paused or view.partitioned):
        return None
    near = {me: [one for one in view.nodes if view.connected(me, one)] for me in view.nodes}
    me = max(view.each(Validator), key=lambda one: one.stake_of(near[one.id]) / one.total_stake)
    stake, total = me.stake_of(near[me.id]), me.total_stake
    if stake >= two_thirds_of(total):
        return None
    share = f"connected validators have a stake of only {stake} of {total}"
    absent = [me.stake_of([one]) for one in view.nodes if one not in near[me.id]]
    if protocol.leak and stake and max(absent) >= LEAK_DIVISOR:
        return f"The {share}. The leak drains the absent stake."
    said = f"The {share}. Finalising needs two thirds: {two_thirds_of(total)}."
    return Problem("Waiting", said, view.repair(view.nodes, heal=True))


def _stalled(view: NetworkView) -> str | Problem | None:
    if not has_stalled(view):
        return None
    so_far = "No checkpoint has become final for many epochs: too few equal votes arrive in time."
    said = "Nothing more becomes final: too few equal, valid votes lead from one epoch to the next."
    return until_repaired(view, said, so_far)


def _progress(protocol: CasperFfg, view: NetworkView) -> str:
    validators, final = witnesses(view), result_of(protocol, view)
    if view.traitors and (guilty := convicted(protocol, validators)):
        who = named_or_counted([view.nodes[one] for one in guilty], "validators")
        return f"{final} {who} can be slashed for contradicting votes."
    ahead = validators[0]
    highest = highest_justified(ahead)
    if (waited := ahead.epoch - 1 - height(highest)) > 1:
        return f"{final} The last {waited} epochs have justified nothing."
    if highest == GENESIS:
        return (
            "Only genesis is final. Votes with two thirds of the stake justify the next checkpoint."
        )
    source = ahead.justified[highest][0]
    skipped = height(highest) - height(source) - 1
    if skipped and (source == GENESIS or source != last_final(ahead)):
        gap = f"its link from {named(source)} skips {quantity(skipped, 'epoch')}"
        return f"Checkpoint {named(highest)} is justified, but {gap} and finalises nothing."
    return f"{final} Checkpoint {named(highest)} is justified, but not final."


def _with_over_a_third(protocol: CasperFfg) -> list[str]:
    """The fewest validators without which the others have no supermajority."""
    deposits, chosen = protocol.deposits, []
    for one in sorted(deposits, key=lambda one: -deposits[one]):
        chosen.append(one)
        if 3 * sum(deposits[one] for one in chosen) > protocol.total_deposit:
            break
    return chosen


@try_this("Over a third of the stake crashes", "situation=Waiting", when="now")
def stake_crashes(protocol: CasperFfg, view: NetworkView) -> list[str] | str:
    running = [one for one in _with_over_a_third(protocol) if one not in view.down]
    return [f"crash:{one}" for one in running] or "These validators are down already."


@try_this("Traitors vote on two branches", "finality=violated", "situation=Broken", when="start")
def two_branches(protocol: CasperFfg, view: NetworkView) -> list[str] | str:
    deposits = protocol.deposits
    order = sorted(deposits, key=lambda one: -deposits[one])
    for count in range(1, protocol.n - 1):
        traitors, left, right = order[:count], order[count::2], order[count + 1 :: 2]
        if sum(deposits[one] for one in traitors + right) >= two_thirds_of(protocol.total_deposit):
            sides = f"{','.join(left)}/{','.join(right)}"
            return [*(f"twin:{one}:{sides}@0" for one in traitors), f"cut:{sides}@0"]
    return "With these stakes, no two honest validators can both get a link."


@try_this(
    "Votes arrive one epoch late", "situation~finalises nothing", "situation=Stuck", when="start"
)
def late_votes(protocol: CasperFfg, view: NetworkView) -> list[str]:
    return [f"lag:{'/'.join(view.nodes)}:{protocol.epoch_ticks + 1}:Vote"]
