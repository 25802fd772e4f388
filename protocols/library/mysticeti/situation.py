"""Mysticeti: how things stand, and the classic faults of free play."""

from __future__ import annotations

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

from .._shared.byzantine.finality import (
    cut_in_halves,
    cut_off,
    has_stalled,
    nothing_final,
    until_repaired,
)
from .blocks import Decision, Rounds, count_authors, round_of, shown
from .display import furthest
from .narration import grounds
from .rules import STALLED_REPEATS, Validator

if TYPE_CHECKING:
    from . import Mysticeti


@situation
def how_things_stand(protocol: Mysticeti, view: NetworkView) -> str | Problem:
    if protocol.endless:
        blocked = _too_few_connected(protocol, view) or _without_quorum(protocol, view)
        problem = blocked or _left_behind(view) or _stalled(view)
        return problem or _order_in_words(protocol, view)
    if view.idle and (missing := nothing_final(view, verb="ordered")):
        go_on = WayOut("Go on and catch up", parameters="endless=1")
        return Problem("Stuck", f"No more blocks are sent. {missing}", go_on)
    return _order_in_words(protocol, view)


def _too_few_connected(protocol: Mysticeti, view: NetworkView) -> Problem | None:
    """Rounds can also go on over links that work in one direction only."""
    blocked = view.blocked("no new round can be completed", None, view.nodes, protocol.quorum)
    senders = (sum(view.reaches(one, to) for one in view.nodes) for to in view.nodes)
    return blocked if blocked and min(senders) < protocol.quorum else None


def _without_quorum(protocol: Mysticeti, view: NetworkView) -> str | Problem | None:
    """Enough validators run, but traitors withhold blocks, or parents cannot be fetched."""
    honest = view.up(Validator)
    is_repeating = {one.repeats for one in honest} == {STALLED_REPEATS}
    if not (is_repeating and view.blocked("", None, view.honest(Validator), protocol.quorum)):
        return None
    needed = f"valid blocks from {protocol.quorum} of {protocol.n} validators are needed"
    so_far = f"The round has not been completed so far: {needed}."
    return until_repaired(view, f"No new round can be completed: {needed}.", so_far)


def _left_behind(view: NetworkView) -> Problem | None:
    """One anchor can decide many slots. Who keeps up with the rounds soon decides them too."""
    problem = cut_off(view)
    if problem is None:
        return None
    rounds = [one.round for one in view.up(Validator)]
    return problem if max(rounds) - min(rounds) > 1 else None


def _stalled(view: NetworkView) -> str | Problem | None:
    said = "The order does not grow, because too few leader blocks get enough certificates."
    if not has_stalled(view):
        return None
    may_end = any(one.backoff_ticks() for one in view.up(Validator) if not one.repeats)
    so_far = (
        "The order has not grown for many rounds: too few leader blocks got enough certificates."
    )
    return None if may_end else until_repaired(view, said, so_far)


def _order_in_words(protocol: Mysticeti, view: NetworkView) -> str:
    ahead = furthest(view)
    if not ahead.decided:
        return f"The leader block A1 needs {_support_needed(protocol)}."
    if max(ahead.decided) > ahead.next_slot:
        return _undecided_in_words(ahead, ahead.next_slot)
    count = quantity(ahead.output_start - 1 + len(ahead.output), "block")
    return as_far_as_fits(
        _decided_in_words(ahead, _latest_decided(ahead)), f"The order has {count}."
    )


def _support_needed(protocol: Mysticeti) -> str:
    """What commits the leader block of round 1 directly."""
    votes = f"{protocol.quorum} votes"
    if protocol.mutated("votes-suffice"):
        return f"only {votes} in round 2, and no certificate"
    if protocol.mutated("one-certificate"):
        return f"only 1 certificate in round 3: a block that refers to {votes} for it"
    return f"{protocol.quorum} certificates in round 3: blocks that refer to {votes} for it"


def _undecided_in_words(me: Validator, slot: int) -> str:
    dag, said = me.by_round(), f"{me.protocol.slot_name(slot)} is undecided"
    if blocks := dag.blocks_by(me.protocol.leader(slot), slot):
        said = f"{shown(blocks[0])} is undecided, with {_support(dag, blocks[0])}"
    anchor = me.protocol.slot_name(me.anchor_slot(slot))
    return f"{said}. The order waits for its anchor {anchor}."


def _decided_in_words(me: Validator, slot: int) -> str:
    dag, decision = me.by_round(), Decision(*me.decided[slot])
    if not decision.block:
        return f"{me.protocol.slot_name(slot)} is skipped: {grounds(me, dag, slot, decision)}."
    said = f"{shown(decision.block)} is committed"
    if decision.anchor:
        return f"{said}: {grounds(me, dag, slot, decision)}."
    others = [one for one in dag.blocks_by(me.protocol.leader(slot), slot) if one != decision.block]
    rival = f"; its rival {shown(others[0])} is not" if others else ""
    return f"{said}, with {_support(dag, decision.block)}{rival}."


def _support(dag: Rounds, block: str) -> str:
    votes = quantity(count_authors(dag.votes(block)), "vote")
    certificates = quantity(count_authors(dag.certificates(block)), "certificate")
    slot = round_of(block)
    return f"{votes} in round {slot + 1} and {certificates} in round {slot + 2}"


def _latest_decided(me: Validator) -> int:
    """The newest decided slot, or the slot that this one has decided as its anchor."""
    newest = max(me.decided)
    block, _ = me.decided[newest]
    anchored = (slot for slot, (_, anchor) in me.decided.items() if anchor and anchor == block)
    return max(anchored, default=newest)


@try_this(
    "The next leader crashes", "situation~is skipped", "situation=plain", when="now",
    saved="No block votes for a crashed leader, so its slots are skipped. The other leaders' "
    "blocks extend the order.",
)  # fmt: skip
def leader_crashes(protocol: Mysticeti, view: NetworkView) -> list[str]:
    return [f"crash:{protocol.leader(max(one.round for one in view.each(Validator)) + 1)}"]


@try_this(
    "A leader gets too few votes", "situation~A1 is skipped: the history", "situation=plain",
    when="start",
    saved="A1 had too few votes for a commit, and too many for a direct skip. The order waited "
    "until its anchor was committed.",
)  # fmt: skip
def too_few_votes(protocol: Mysticeti, view: NetworkView) -> list[str]:
    return [f"drop:a~{one}.Block" for one in list(view.nodes)[protocol.quorum - 1 :]]


@try_this("A partition leaves no quorum", "situation=Waiting", when="now")
def no_quorum(protocol: Mysticeti, view: NetworkView) -> list[str]:
    return cut_in_halves(view)
