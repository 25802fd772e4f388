"""Multi-Paxos: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this

from .._shared.common.invented_values import never_requested
from .._shared.common.leader_situation import (
    absent_from,
    crashes_of_majority,
    endless_disruption,
    partition_around,
    successors,
)
from .._shared.paxos.paxos_acceptors import Nack
from .._shared.paxos.paxos_ballots import chosen_votes
from .._shared.texts.shortened_lists import listed_or_counted
from .display import result_of
from .rules import ASKING, LEADING, NO_OP, Accept, Replica

if TYPE_CHECKING:
    from . import MultiPaxos

NO_TAKEOVER: Final = "no takeover"


@situation
def how_things_stand(protocol: MultiPaxos, view: NetworkView) -> str | Problem | None:
    stated = _leadership(protocol, view)
    # After a false refusal, a takeover would only be refused again.
    if isinstance(stated, Problem) and stated.kind != NO_TAKEOVER:
        return stated
    return _invented_command(view) or _invented_ballot(view) or stated


def _invented_command(view: NetworkView) -> Problem | None:
    """The next leader can adopt a false command, which all replicas then execute."""
    if not view.lies(Accept):
        return None
    replicas = list(view.each(Replica))
    for slot, command in sorted({pair for one in replicas for pair in one.chosen.items()}):
        votes = (vote for one in replicas for vote in one.votes.get(slot, ()))
        first = min((vote for vote in votes if vote[1] == command), default=None)
        all_agree = all(one.learnt.get(slot, command) == command for one in replicas)
        if all_agree and not any(first in one.asked.get(slot, ()) for one in replicas):
            learners = [one for one in replicas if one.chosen.get(slot) == command]
            return never_requested(learners, "chosen", f"learned command {command}")
    return None


def _invented_ballot(view: NetworkView) -> Problem | None:
    """Lasts until a replica really starts a ballot."""
    for lie in view.lies(Nack):
        deposed, claimed = view.get(lie.receiver, Replica), lie.message.promised
        is_latest = all(one.ballot <= lie.message.ballot for one in view.each(Replica))
        if is_latest and deposed.promised == claimed:
            stepped_down = f"{deposed.title} has stopped leading because of ballot {claimed}"
            sentence = f"{stepped_down}, which no replica has started."
            sides = (f"{deposed.id}.promised",)
            return Problem("Inconsistent", sentence, kind="invented ballot", subjects=sides)
    return None


def _leadership(protocol: MultiPaxos, view: NetworkView) -> str | Problem | None:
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
        progress = _progress(protocol, view, leader)
        if sum(one.phase == LEADING for one in view.up(Replica)) > 1 and not leader.open_slots():
            progress = f"{leader.title} leads with ballot {leader.ballot}."  # leaves the rival room
        return as_far_as_fits(progress, _not_chosen(view, leader), _absent(view, leader))
    if able := successors(view, ids, protocol.majority, loyal):
        return _change_of_leader(protocol, view, [view.get(one, Replica) for one in able])
    return _without_majority(protocol, view, leader)


def _without_majority(
    protocol: MultiPaxos, view: NetworkView, leader: Replica | None
) -> str | Problem | None:
    """A majority may have accepted a command, although the leader does not get the votes."""
    ids, running = list(view.nodes), view.up(Replica)
    if leader and (slots := leader.open_slots()):
        commands = listed_or_counted([leader.asking_for[slot] for slot in slots], "command")
        consequence = f"{leader.title} lacks the votes for {commands}, and nobody can take over"
        return view.blocked(consequence, leader, ids, protocol.majority)
    if leader and not any(one.waiting or one.phase == ASKING for one in running):
        return f"{leader.title} leads. A new command would have to wait for a majority."
    consequence = (
        f"no replica can {f'take over from {leader.title}' if leader else 'become the leader'}"
    )
    return view.blocked(consequence, leader, ids, protocol.majority, kind="election")


def _progress(protocol: MultiPaxos, view: NetworkView, leader: Replica) -> str:
    if slots := leader.open_slots():
        commands = listed_or_counted([leader.asking_for[slot] for slot in slots], "command")
        return f"{leader.title} leads with ballot {leader.ballot} and proposes {commands}."
    return result_of(protocol, view)


def _not_chosen(view: NetworkView, leader: Replica) -> str:
    """The commands of ended ballots that this leader has not taken over."""
    ended = (one for one in view.each(Replica) if one is leader or one.phase != LEADING)
    votes = (vote for one in ended for slot in one.asked.values() for vote in slot)
    earlier = {command for ballot, command in votes if ballot < leader.ballot}
    earlier -= {NO_OP, *leader.chosen.values(), *leader.asking_for.values()}
    # With a deliberate bug, the leader can overlook a command that a majority has accepted.
    replicas, majority = list(view.each(Replica)), leader.protocol.majority
    for slot in {slot for one in replicas for slot in one.votes} if earlier else ():
        chosen = chosen_votes((one.votes.get(slot, []) for one in replicas), majority)
        earlier -= {command for _, command in chosen}
    left = sorted(earlier)
    if not left:
        return ""
    commands = listed_or_counted(left, "command").capitalize()
    return f"{commands} {'were' if left[1:] else 'was'} not chosen."


def _absent(view: NetworkView, leader: Replica) -> str:
    for old in view.up(Replica):
        if old.phase == LEADING and old is not leader:
            if old.id in view.paused:
                return f"{old.title}, the leader of ballot {old.ballot}, is paused."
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
        state = "is paused" if leader.id in view.paused else "has lost its majority"
        cause = f"{leader.title}, the leader, {state}"
    elif last.id in view.down:
        cause = f"{last.title}, which started the last ballot, is down"
    if protocol.t:
        return f"{cause}. The replicas wait for a leader timeout."
    heir = max(able, key=lambda one: (one.phase != LEADING, one.promised))
    take_over = WayOut(f"Let {heir.title} take over", (f"request:{heir.id}:take_over",))
    sentence = "No leader has a majority, and without a leader timeout no replica takes over."
    return Problem("Waiting", sentence, take_over, NO_TAKEOVER)


def _after_accept(view: NetworkView) -> int:
    """The ticks from the latest command until its Accept messages arrive."""
    return 1 if view.get(view.requested, Replica).phase == LEADING else 3


@try_this(
    "The leader crashes during a command", "situation~wait for a leader timeout", "done",
    "situation=plain",
    saved="The leader crashed. Another ballot collected promises from a majority, and finished "
    "the slots that they reported.",
)  # fmt: skip
def leader_crashes(protocol: MultiPaxos, view: NetworkView) -> list[str] | str:
    """The next leader finds the command in the promises, and proposes it again."""
    if not view.requested:
        return "Send a command first."
    return [f"crash:{view.requested}@{_after_accept(view)}"]


@try_this(
    "A partition isolates the leader", "situation~still acts as the leader", "situation=plain",
    when="now",
    saved="The leader was cut off. A majority promised a higher ballot to a new leader, so it "
    "refuses the old leader's proposals.",
)  # fmt: skip
def leader_is_isolated(protocol: MultiPaxos, view: NetworkView) -> list[str] | str:
    leader = protocol.newest_leader(view)
    return [partition_around(view, leader.id)] if leader else "There is no leader."


@try_this("A majority crashes during a command", "situation=Waiting", "situation~lacks the votes")
def majority_crashes(protocol: MultiPaxos, view: NetworkView) -> list[str] | str:
    if not view.requested:
        return "Send a command first."
    ids, tick = list(view.nodes), _after_accept(view)
    return crashes_of_majority(view, view.requested, ids, protocol.majority, tick)
