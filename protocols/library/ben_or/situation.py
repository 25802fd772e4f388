"""Ben-Or: how things stand, and the classic faults."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    Message,
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    quantity,
    situation,
    try_this,
)

from .._shared.common.reliable_channels import blocked_by_network
from .._shared.texts.shortened_lists import named_or_counted, nodes_with_verb
from .constants import LIES
from .display import result_of
from .narration import named
from .rules import REPORT, Decided, Peer, Proposal, Report

if TYPE_CHECKING:
    from . import BenOr

NODES_MAX: Final = 9
"""that the parameter n allows"""


@situation
def how_things_stand(protocol: BenOr, view: NetworkView) -> str | Problem | None:
    if view.broken:
        return Problem("Broken", _wrong_decisions(protocol, view), _enough_nodes(protocol, view))
    peers = view.correct(Peer)
    waiting = [one for one in peers if one.decision is None]
    if not waiting:
        return _settled(protocol, view)
    if not view.idle:
        return _held_up_by_pause(view, waiting) or _progress(protocol, peers, waiting)
    budget = protocol.budget()
    is_safe = len(view.faulty) <= protocol.f and not (budget.nothing or view.traitors)
    problem = blocked_by_network(view, waiting, "decide", is_within_budget=is_safe)
    if problem and problem.word == "Waiting" and len(waiting) < len(peers):
        return problem._replace(sentence=f"{result_of(protocol, view)} {problem.sentence}")
    if problem and problem.word == "Waiting":
        need = f"Each needs {quantity(protocol.enough, 'vote')}, with its own."
        return problem._replace(sentence=f"{problem.sentence} {need}")
    if view.in_flight(Message):
        return problem
    way_out = _enough_nodes(protocol, view) if len(view.faulty) > protocol.f else None
    has_decision = any(one.decision is not None for one in view.each(Peer))
    kind = ("left behind" if has_decision else "decide", *(one.id for one in waiting))
    return Problem("Stuck", _missing_votes(protocol, view, waiting), way_out, kind)


def _missing_votes(protocol: BenOr, view: NetworkView, waiting: list[Peer]) -> str:
    """Explains the node that is furthest behind, because the others may be waiting for it."""
    me = min(waiting, key=lambda one: (one.phase, one.awaits != REPORT))
    cannot = f"{named_or_counted(waiting)} cannot decide."
    if not me.awaits:
        return cannot
    votes = view.lost(Report) if me.awaits == REPORT else view.lost(Proposal)
    lost = {(one.sender, one.receiver, one.message.phase) for one in votes}
    lost |= {(one.sender, one.receiver, one.message.phase + 1) for one in view.lost(Decided)}
    silent: dict[str, list[Peer]] = {}
    for one in (view.get(node, Peer) for node in me.others if node not in me.votes()):
        if (one.id, me.id, me.phase) in lost:
            why = "none from {} got through"
        elif one.decision is not None and one.decided_in < me.phase:
            why = "{} decided and stopped"
        else:
            has_crashed = one.id in view.faulty - view.traitors
            why = "{} crashed" if has_crashed else "none has come from {}"
        silent.setdefault(why, []).append(one)
    reasons = " and ".join(why.format(named_or_counted(who)) for why, who in silent.items())
    needs = f"{me.title if waiting[1:] else 'It'} needs {quantity(protocol.enough, me.awaits)}"
    return as_far_as_fits(
        cannot,
        f"{needs} in phase {me.phase}, but {reasons}.",
        f"{needs}, but {reasons}.",
        f"{needs} in phase {me.phase}, but has only {len(me.votes())}.",
    )


def _wrong_decisions(protocol: BenOr, view: NetworkView) -> str:
    """Names all nodes that violate agreement or validity; empty for another violation."""
    done = protocol.decided_nodes(view)
    sides = {one.decision or "": [x for x in done if x.decision == one.decision] for one in done}
    said = [f"{nodes_with_verb(x, 'decides', 'decide')} {named(v)}" for v, x in sides.items()]
    if len(said) == 1 and "validity" in view.broken:
        return as_far_as_fits(
            f"{said[0]}, but no honest node began with {named(*sides)}.",
            "A traitor's value does not count." if view.traitors else "",
        )
    return f"{', but '.join(said)}." if said[1:] else ""


def _progress(protocol: BenOr, peers: list[Peer], waiting: list[Peer]) -> str:
    phase = max(one.phase for one in waiting) or 1
    if len(waiting) < len(peers):
        return f"{nodes_with_verb(waiting)} not decided yet in phase {phase}."
    ahead = [one for one in waiting if one.phase == phase] or waiting
    if all(one.awaits == REPORT for one in ahead):
        wait = "wait" if ahead[1:] else "waits"
        return f"Phase {phase}: {quantity(len(ahead), 'node')} {wait} for reports."
    return (
        f"Phase {phase}: a node proposes a value if it counts {protocol.majority} equal "
        "reports, and is unsure otherwise."
    )


def _held_up_by_pause(view: NetworkView, waiting: list[Peer]) -> Problem | None:
    """A run with a paused node is never idle, although no running node can take a step."""
    moving = (one for one in view.in_flight(Message) if view.reaches(one.sender, one.receiver))
    if not view.paused or any(moving) or view.paused.issuperset(one.id for one in waiting):
        return None
    said = f"{named_or_counted(waiting)} cannot decide."
    if done := [one for one in view.correct(Peer) if one not in waiting]:
        said = f"{nodes_with_verb(done)} decided, but {said}"
    return Problem("Waiting", said)


def _settled(protocol: BenOr, view: NetworkView) -> str:
    restarted = [one for one in view.up(Peer) if one.id in view.faulty - view.traitors]
    left_out = [one for one in restarted if one.decision is None]
    if not left_out or view.traitors:
        phases = {one.decided_in for one in protocol.decided_nodes(view)}
        if len(phases) > 1 and not protocol.mutated("stops-at-once"):
            return f"{result_of(protocol, view)} “Decided” counts as a vote in the next phase."
        return result_of(protocol, view)
    return f"{result_of(protocol, view)} {named_or_counted(left_out)} cannot rejoin after a crash."


def _enough_nodes(protocol: BenOr, view: NetworkView) -> WayOut | None:
    """The parameters that tolerate the faulty nodes, where those can help."""
    f, lies = len(view.faulty), bool(view.traitors) or protocol.against == LIES
    n = max(protocol.n, (5 if lies else 2) * f + 1)
    is_tolerated = f <= protocol.f and n == protocol.n and lies == (protocol.against == LIES)
    if is_tolerated or n > NODES_MAX or view.partitioned or protocol.mutation in protocol.mutations:
        return None
    if lies:
        return WayOut(f"Use {n} nodes, for lies", parameters=f"n={n}&f={f}&against={LIES}")
    return WayOut(f"Use {n} nodes and f = {f}", parameters=f"n={n}&f={f}")


@try_this("A partition separates all nodes", "situation=Waiting", when="start")
def slow_network(protocol: BenOr, view: NetworkView) -> list[str]:
    """No node can go ahead, so all nodes go through the phases together after the repair."""
    return [f"hold:{'/'.join(view.nodes)}@0"]


@try_this("Two nodes crash", "situation=Stuck", when="start")
def two_crashes(protocol: BenOr, view: NetworkView) -> list[str]:
    return ["crash:0@1", "crash:1@1"]


@try_this(
    "One node crashes", "situation=plain", "decided=holds", "situation~Nodes 0",
    when="start",
    saved="A node crashed. Each node waits for only n − f votes, so the others decided without it.",
)  # fmt: skip
def one_crash(protocol: BenOr, view: NetworkView) -> list[str]:
    return [f"crash:{protocol.n - 1}@1"]
