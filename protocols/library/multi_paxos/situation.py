"""Multi-Paxos: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this
from protocols.services.leader_situation import (
    absent_from,
    as_far_as_fits,
    crashes_of_majority,
    endless_disruption,
    partition_around,
    successors,
    without_majority,
)
from protocols.services.shortened_lists import listed_or_counted

from .display import result_of
from .rules import ASKING, LEADING, Replica

if TYPE_CHECKING:
    from . import MultiPaxos


@situation
def how_things_stand(protocol: MultiPaxos, view: NetworkView) -> str | Problem | None:
    ids, leader = list(view.nodes), protocol.newest_leader(view)
    loyal = [
        one.id
        for one in view.up(Replica)
        if leader and one.promised <= leader.ballot and view.reaches(leader, one)
    ]
    if protocol.t and view.partitioned:
        rivals = [
            one.id for one in view.up(Replica) if one.phase != LEADING and one.id not in loyal
        ]
        if problem := endless_disruption(view, rivals, successors(view, ids, protocol.majority)):
            return problem
    if leader and sum(view.reaches(one, leader) for one in loyal) >= protocol.majority:
        return as_far_as_fits(_progress(protocol, view, leader), _absent(view, leader))
    if able := successors(view, ids, protocol.majority, loyal):
        return _change_of_leader(protocol, view, [view.get(one, Replica) for one in able])
    consequence = "no command can be chosen" if leader else "no replica can become the leader"
    return without_majority(view, consequence, leader, ids, protocol.majority, "replicas")


def _progress(protocol: MultiPaxos, view: NetworkView, leader: Replica) -> str:
    if slots := leader.open_slots():
        commands = listed_or_counted([leader.asking_for[slot] for slot in slots], "command")
        return f"{leader.title} leads with ballot {leader.ballot} and proposes {commands}."
    return result_of(protocol, view)


def _absent(view: NetworkView, leader: Replica) -> str:
    for old in view.up(Replica):
        if old.phase == LEADING and old is not leader:
            return f"{old.title} still acts as the leader of ballot {old.ballot}."
    return absent_from(view, leader, list(view.each(Replica)), "replicas")


def _change_of_leader(
    protocol: MultiPaxos, view: NetworkView, able: list[Replica]
) -> str | Problem:
    if asking := [one for one in able if one.phase == ASKING]:
        candidate = max(asking, key=lambda one: one.ballot)
        return f"{candidate.title} asks for promises, to lead with ballot {candidate.ballot}."
    last = max(view.each(Replica), key=lambda one: one.ballot)
    if not last.ballot:
        return "There is no leader yet. A replica that receives a command starts a ballot."
    cause = "There is no leader"
    if leader := protocol.newest_leader(view):
        cause = f"{leader.title}, the leader, has lost its majority"
    elif last.id in view.down:
        cause = f"{last.title}, which started the last ballot, is down"
    if protocol.t:
        return f"{cause}. The replicas wait for a leader timeout."
    heir = max(able, key=lambda one: (one.phase != LEADING, one.promised))
    take_over = WayOut(f"Let {heir.title} take over", (f"request:{heir.id}:take_over",))
    return Problem("Waiting", f"{cause}, and no replica takes over by itself.", take_over)


def _after_accept(view: NetworkView) -> int:
    """The ticks from the latest command until its Accept messages arrive."""
    return 1 if view.get(view.requested, Replica).phase == LEADING else 3


@try_this("The leader crashes during a command", "situation~leader timeout", "situation=plain")
def leader_crashes(protocol: MultiPaxos, view: NetworkView) -> list[str] | str:
    """The next leader finds the command in the promises, and proposes it again."""
    if not view.requested:
        return "Send a command first."
    return [f"crash:{view.requested}@{_after_accept(view)}"]


@try_this("A partition isolates the leader", "situation~still acts as the leader", when="now")
def leader_is_isolated(protocol: MultiPaxos, view: NetworkView) -> list[str] | str:
    leader = protocol.newest_leader(view)
    return [partition_around(view, leader.id)] if leader else "There is no leader."


@try_this("A majority crashes during a command", "situation=Waiting")
def majority_crashes(protocol: MultiPaxos, view: NetworkView) -> list[str] | str:
    if not view.requested:
        return "Send a command first."
    ids, tick = list(view.nodes), _after_accept(view)
    return crashes_of_majority(view, view.requested, ids, protocol.majority, tick)
