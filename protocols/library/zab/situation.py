"""Zab (ZooKeeper): how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this

from .._shared.common.invented_values import never_requested
from .._shared.common.leader_situation import (
    absent_from,
    crashes_of_majority,
    partition_around,
    successors,
)
from .._shared.texts.shortened_lists import listed_or_counted
from .._shared.texts.verb_agreement import with_verb
from .display import result_of
from .reads import Client, Value
from .rules import Propose, Server
from .state import DISCOVERY, FOLLOWER, LEADER, LOOKING, SYNCHRONISATION
from .transactions import order, zxid_of

if TYPE_CHECKING:
    from . import Zab


@situation
def how_things_stand(protocol: Zab, view: NetworkView) -> str | Problem | None:
    if "durability" in view.broken and not protocol.force_sync:
        return Problem("Broken", way_out=WayOut("Flush the history", parameters="force_sync=1"))
    stated = _leadership(protocol, view)
    if isinstance(stated, Problem):
        return stated
    return _invented_write(view) or _invented_read(view) or stated


def _invented_write(view: NetworkView) -> Problem | None:
    """A follower with a false transaction can become the leader, and commit it."""
    for lie in view.lies(Propose):
        false = lie.message.transaction
        servers = [one for one in view.each(Server) if false in one.ever_committed]
        if servers and _commits_with_zxid_of(view, false) == {false}:
            return never_requested(servers, "ever_committed", f"committed {false}")
    return None


def _invented_read(view: NetworkView) -> Problem | None:
    seen = view.get("client", Client).seen
    if not (seen and view.lies(Value)) or seen in _commits_with_zxid_of(view, seen):
        return None
    values = {one[-1] for server in view.each(Server) for one in server.ever_committed}
    read = seen if seen[-1] in values else f"value {seen[-1]}"
    sentence = f"The Reader has read {read}, which no server has committed."
    return Problem("Inconsistent", sentence, kind="read", subjects=("client.seen",))


def _commits_with_zxid_of(view: NetworkView, transaction: str) -> set[str]:
    commits = (one for server in view.each(Server) for one in server.ever_committed)
    return {one for one in commits if zxid_of(one) == zxid_of(transaction)}


def _leadership(protocol: Zab, view: NetworkView) -> str | Problem | None:
    """A leader without a majority gives up by itself."""
    running, majority = view.up(Server), protocol.majority
    leader = protocol.newest_leader(running)
    if leader and sum(view.connected(leader, one) for one in running) >= majority:
        progress = _progress(protocol, view, leader)
        return as_far_as_fits(progress, _old_proposal(view, leader), _last_read(view))
    able = [view.get(one, Server) for one in successors(view, protocol.servers, majority)]
    able = able or _about_to_lead(protocol, view)
    if not able:
        return _without_majority(protocol, view, leader)
    for one in able:
        if one.role == LEADER:
            what = "a new epoch" if one.phase == DISCOVERY else "its history"
            return f"{one.title} is elected, and waits for a majority to accept {what}."
    return _election(view, able)


def _about_to_lead(protocol: Zab, view: NetworkView) -> list[Server]:
    """Finds the elected servers that wait only for flushes, and need to send nothing more."""
    running = [server for server in view.up(Server) if server.id not in view.paused]
    found = []
    for elected in running:
        if (elected.role, elected.phase) != (LEADER, SYNCHRONISATION):
            continue
        accepting = {elected.id, *elected.acked}
        for follower in running:
            is_flushing = follower.phase == SYNCHRONISATION and follower.writes_due
            if is_flushing and follower.leader == elected.id and view.reaches(follower, elected):
                accepting.add(follower.id)
        if len(accepting) >= protocol.majority:
            found.append(elected)
    return found


def _without_majority(
    protocol: Zab, view: NetworkView, leader: Server | None
) -> str | Problem | None:
    servers, majority = protocol.servers, protocol.majority
    if leader and (proposed := leader.history[leader.committed :]):
        consequence = f"{leader.title} cannot commit {listed_or_counted(proposed, 'transaction')}"
        return view.blocked(consequence, leader, servers, majority)
    if leader and not any(one.role == LOOKING for one in view.up(Server)):
        return as_far_as_fits(
            result_of(protocol, view), "A new write would have to wait for a majority."
        )
    consequence = f"no {'new ' if leader else ''}leader can be elected"
    return view.blocked(consequence, leader, servers, majority, kind="election")


def _progress(protocol: Zab, view: NetworkView, leader: Server) -> str:
    if proposed := leader.history[leader.committed :]:
        transactions = listed_or_counted(proposed, "transaction")
        said = f"{leader.title} leads epoch {leader.current_epoch} and proposes {transactions}."
        return as_far_as_fits(said, absent_from(view, leader, list(view.each(Server))))
    return result_of(protocol, view)


def _old_proposal(view: NetworkView, leader: Server) -> str:
    """The fate of a proposal that the leader has missed, until its epoch's second transaction."""
    epoch = leader.current_epoch
    if epoch == 1 or sum(order(zxid_of(one))[0] == epoch for one in leader.history[-2:]) > 1:
        return ""
    for lost in view.lost(Propose):
        old, proposal = view.get(lost.sender, Server), lost.message.transaction
        is_kept = proposal in leader.history or proposal in old.ever_committed
        if order(zxid_of(proposal))[0] == epoch - 1 and not is_kept:
            if proposal in old.history:
                return f"{old.title} must delete its uncommitted proposal {proposal} to rejoin."
            return f"{old.title} has deleted its uncommitted proposal {proposal}."
    return ""


def _last_read(view: NetworkView) -> str:
    answer = view.get("client", Client).answer
    if answer == "refused":
        return "The last read was refused."
    return f"The last read returned {answer}." if answer not in ("", "reading") else ""


def _election(view: NetworkView, able: list[Server]) -> str:
    if looking := [one.title for one in view.up(Server) if one.role == LOOKING]:
        rule = "A vote goes to the server with the newest history."
        if followers := [one for one in able if one.role == FOLLOWER]:
            leader = followers[0].leader or ""
            names = [one.title for one in followers if one.leader == leader]
            rule = f"{with_verb(names, 'follows', 'follow')} {view.name_of(leader)}."
        return f"{with_verb(looking, 'looks', 'look')} for a leader. {rule}"
    old = view.get(able[0].leader or "", Server)
    state = "is down" if old.id in view.down else "does not answer"
    return f"{old.title}, the leader, {state}. Its followers wait for their timeout."


def _leader_of_write(protocol: Zab, view: NetworkView) -> Server | None:
    return protocol.newest_leader(view.up(Server)) if view.requested else None


@try_this(
    "The leader crashes", "situation~the leader, is down", "situation~leads epoch",
    "situation=plain", when="now",
    saved="The leader crashed. A majority elected its server with the newest history, which "
    "started a new epoch.",
)  # fmt: skip
def leader_crashes(protocol: Zab, view: NetworkView) -> list[str] | str:
    leader = protocol.newest_leader(view.up(Server))
    return [f"crash:{leader.id}"] if leader else "No leader is ready."


@try_this(
    "The leader is isolated during a write", "situation~must delete", "situation=plain",
    saved="The leader was cut off, and commits nothing without a majority. The others elected a "
    "leader for a new epoch.",
)  # fmt: skip
def leader_is_isolated(protocol: Zab, view: NetworkView) -> list[str] | str:
    """Only the old leader has the transaction, and deletes it after the partition heals."""
    leader = _leader_of_write(protocol, view)
    return [f"{partition_around(view, leader.id)}@1"] if leader else "Write a value first."


@try_this("A majority crashes during a write", "situation=Waiting", "situation~cannot commit")
def majority_crashes(protocol: Zab, view: NetworkView) -> list[str] | str:
    leader = _leader_of_write(protocol, view)
    if leader is None:
        return "Write a value first."
    return crashes_of_majority(view, leader.id, protocol.servers, protocol.majority)
