"""Mysticeti: how things stand, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, quantity, situation, try_this

from .._shared.finality import cut_off, has_stalled, nothing_final
from .blocks import Decision, shown
from .display import furthest
from .narration import grounds
from .rules import STALLED_REPEATS, Validator

if TYPE_CHECKING:
    from . import Mysticeti


@situation
def how_things_stand(protocol: Mysticeti, view: NetworkView) -> str | Problem:
    if protocol.endless:
        blocked = view.blocked("no new round can be completed", None, view.nodes, protocol.quorum)
        problem = blocked or _without_quorum(protocol, view) or cut_off(view) or _stalled(view)
        return problem or _order_in_words(protocol, view)
    if view.idle and (missing := nothing_final(view, verb="ordered")):
        go_on = WayOut("Go on and catch up", parameters="endless=1")
        return Problem("Stuck", f"No more blocks are sent. {missing}", go_on)
    return _order_in_words(protocol, view)


def _without_quorum(protocol: Mysticeti, view: NetworkView) -> Problem | None:
    """Enough validators run, but the honest ones need blocks that traitors do not send."""
    honest = view.up(Validator)
    is_short = view.blocked("", None, view.honest(Validator), protocol.quorum) if honest else None
    if not (is_short and all(one.repeats == STALLED_REPEATS for one in honest)):
        return None
    needed = f"valid blocks from {protocol.quorum} of {protocol.n} validators are needed"
    return _until_repaired(view, f"No new round can be completed: {needed}.")


def _stalled(view: NetworkView) -> Problem | None:
    said = "The order does not grow, because too few leader blocks get enough certificates."
    return _until_repaired(view, said) if has_stalled(view) else None


def _until_repaired(view: NetworkView, said: str) -> Problem:
    repair = view.repair(view.nodes, heal=True)
    return Problem("Waiting" if repair else "Stuck", said, repair, "stalled")


def _order_in_words(protocol: Mysticeti, view: NetworkView) -> str:
    ahead = furthest(view)
    first = protocol.slot_name(ahead.next_slot)
    if not ahead.decided:
        needs = f"needs votes in round 2, and {protocol.quorum} certificates in round 3"
        return f"Nothing is ordered yet. The leader block {first} {needs}."
    if max(ahead.decided) > ahead.next_slot:
        anchor = protocol.slot_name(ahead.anchor_slot(ahead.next_slot))
        return f"{first} is undecided, so the order waits until its anchor {anchor} is decided."
    slot = _latest_decided(ahead)
    decision = Decision(*ahead.decided[slot])
    name = shown(decision.block) or protocol.slot_name(slot)
    verdict = f"{name} is {'committed' if decision.block else 'skipped'}"
    count = quantity(ahead.output_start - 1 + len(ahead.output), "block")
    return f"{verdict}: {grounds(ahead, ahead.by_round(), slot, decision)}. The order has {count}."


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
    ids, half = list(view.nodes), protocol.n // 2
    return [f"cut:{','.join(ids[:half])}/{','.join(ids[half:])}"]
