"""Streamlet: how things stand, and the classic faults of free play."""

from __future__ import annotations

from itertools import product
from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this

from .._shared.byzantine.finality import (
    conflict,
    cut_in_halves,
    cut_off,
    has_stalled,
    newest_final,
    nothing_final,
    until_repaired,
)
from .display import furthest
from .rules import EPOCH_MAX_TICKS, GENESIS, Validator, Vote, are_consecutive, epoch_of

if TYPE_CHECKING:
    from . import Streamlet


@situation
def how_things_stand(protocol: Streamlet, view: NetworkView) -> str | Problem:
    if "consistency" in view.broken and (worst := conflict(view)):
        return Problem("Broken", str(worst), kind="conflict")
    running = view.up(Validator)
    if running and all(protocol.is_over(one.epoch) for one in running):
        if view.idle and (missing := nothing_final(view)):
            go_on = WayOut("Let the epochs go on", parameters="endless=1")
            return Problem("Stuck", f"Epoch {protocol.epochs} was the last one. {missing}", go_on)
        return _chain_in_words(view)
    blocked = view.blocked("no new block gets enough votes", None, view.nodes, protocol.quorum)
    if blocked and view.partitioned and _may_notarise(protocol, view):
        blocked = None
    behind = cut_off(view) if protocol.endless else None
    return blocked or behind or _stalled(protocol, view) or _chain_in_words(view)


def _may_notarise(protocol: Streamlet, view: NetworkView) -> bool:
    """Whether a proposal reaches enough voters, and their votes one validator, perhaps one way."""
    for leader, counter in product(view.nodes, repeat=2):
        voters = [voter for voter in view.nodes if view.reaches(leader, voter)]
        if sum(view.reaches(voter, counter) for voter in voters) >= protocol.quorum:
            return True
    return False


def _stalled(protocol: Streamlet, view: NetworkView) -> str | Problem | None:
    if not has_stalled(view):
        return None
    said = "No further block becomes final: no three consecutive epochs extend a notarised chain."
    ticks = min(3 * protocol.epoch_ticks, EPOCH_MAX_TICKS)
    longer = WayOut(
        "Make the epochs longer", parameters=f"epoch_ticks={ticks}", extends_timeout=True
    )
    may_help = not (view.traitors or view.lost(Vote)) and ticks > protocol.epoch_ticks
    ahead = furthest(view)
    epochs = ahead.epoch - max(map(epoch_of, ahead.final[-1:]), default=0)
    needed = "That needs notarised blocks of three consecutive epochs."
    so_far = f"No block of the last {epochs} epochs is final. {needed}"
    return until_repaired(view, said, so_far, longer if may_help else None)


def _chain_in_words(view: NetworkView) -> str:
    ahead = furthest(view)
    tip, final = ahead.tip, newest_final(view)
    if tip == GENESIS:
        return f"No block is notarised. A validator needs {ahead.protocol.quorum} votes for that."
    if tip in ahead.final:
        return final
    if rivals := [one for one in ahead.tips if one != tip]:
        return f"The conflicting blocks {rivals[0]} and {tip} are both notarised. Neither is final."
    three = ahead.chain_to(tip)[-3:]
    if not are_consecutive(three) and three[-2] not in ahead.final:
        before, after = map(epoch_of, three[:2] if are_consecutive(three[-2:]) else three[-2:])
        gap = f"epoch {after - 1}" if after == before + 2 else f"epochs {before + 1} to {after - 1}"
        return f"Block {tip} is notarised, but finalises nothing: its chain skips {gap}."
    return f"{final} Block {tip} is notarised, but not final."


@try_this(
    "The next leader crashes", "situation~finalises nothing", "situation=plain", when="now",
    saved="The crashed leader's epochs have no block. After each gap, three consecutive epochs "
    "are needed to finalise again.",
)  # fmt: skip
def leader_crashes(protocol: Streamlet, view: NetworkView) -> list[str]:
    return [f"crash:{protocol.leader(max(one.epoch for one in view.each(Validator)) + 1)}"]


@try_this(
    "Late votes fork the chain", "situation~are both notarised", "situation=plain", "v0.final~2a",
    when="start",
    saved="The votes for 1a came late, so 2a also extended genesis. Both were notarised, but only "
    "2a became final.",
)  # fmt: skip
def late_votes(protocol: Streamlet, view: NetworkView) -> list[str]:
    pairs = ((one, to) for one in view.nodes for to in view.nodes if one not in (to, "v0"))
    return [f"delay:{one}~{to}.Vote:{protocol.epoch_ticks}" for one, to in pairs]


@try_this("A partition leaves no quorum", "situation=Waiting", when="now")
def no_quorum(protocol: Streamlet, view: NetworkView) -> list[str]:
    return cut_in_halves(view)
