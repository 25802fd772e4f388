"""HotStuff: how things stand, and the classic faults of free play."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this
from protocols.services.replicated_log import last_term as view_of

from .._shared.byzantine import too_few_nodes
from .._shared.byzantine.lagging_replicas import left_behind
from .._shared.byzantine.missed_commits import after_commit
from .._shared.texts.shortened_lists import listed_or_counted, named_or_counted, nodes_with_verb
from .display import after_gap, result_of
from .pacemaker import EndlessReplica
from .rules import COMMANDS, RELAXED, SAME, Proposal, Replica

if TYPE_CHECKING:
    from . import HotStuff

STALLED_VIEWS = 3  # failed views without a commit, after which traitors count as missing
KEEP_RUNNING = WayOut("Let the views go on", parameters="endless=1")


@situation
def how_things_stand(protocol: HotStuff, view: NetworkView) -> str | Problem:
    return too_few_nodes.with_warning(_progress(protocol, view), protocol.tolerates(), view)


def _progress(protocol: HotStuff, view: NetworkView) -> str | Problem:
    """A commit needs a quorum, and several working leaders in a row."""
    running = view.up(Replica)
    blocked = view.blocked("no new block gets a quorum of votes", None, view.nodes, protocol.quorum)
    blocked = blocked or _too_few_honest(protocol, view) or _too_few_leaders(protocol, view)
    if running and all(one.now_in > protocol.last_view for one in running):
        return _after_last_view(protocol, view, blocked)
    if not protocol.endless:
        newest = max((one.now_in for one in running), default=1)
        return blocked or f"{_who_leads(protocol, view, newest)} {result_of(protocol, view)}"
    replicas = view.up(EndlessReplica)
    executed = {one.id: one.commands for one in view.each(EndlessReplica)}
    ahead = max(replicas, key=lambda one: len(one.executed), default=None)
    if ahead is None:
        return blocked or result_of(protocol, view)
    waiting = {one for each in replicas for one in each.missing_from(ahead.commands)}
    problem = _stopped_by_traitors(protocol, view, is_blocked=bool(blocked))
    if problem := problem or (blocked if waiting else None):
        return problem
    if behind := left_behind(view, {one: len(log) for one, log in executed.items()}):
        return after_commit(behind, view, executed, "replicas", "executed command {last}")
    if not waiting and any(len(one.commands) < len(ahead.commands) for one in replicas):
        last = ahead.commands[-1]
        return f"Command {last} is committed, but not all replicas have executed it yet."
    if not waiting and blocked:
        return as_far_as_fits(result_of(protocol, view), "A new command would have to wait.")
    if not waiting:
        return _at_rest(protocol, view, ahead)
    return _while_ordering(protocol, view, ahead, listed_or_counted(sorted(waiting), "command"))


def _while_ordering(protocol: HotStuff, view: NetworkView, ahead: Replica, commands: str) -> str:
    """A leader enters the next view as it proposes, so both leaders are named."""
    newest = max(one.now_in for one in view.honest(Replica) or view.each(Replica))
    leader, previous = (view.get(protocol.leader(at), Replica) for at in (newest, newest - 1))
    leads = f"{leader.title} leads view {newest}"
    if leader.id in view.down | view.paused:
        state = "down" if leader.id in view.down else "paused"
        return f"{leads}, but is {state}, so {commands} must wait for a view timeout."
    if ahead.failed:
        needs = f"it takes {_leaders_needed(protocol)} working leaders in a row"
        return f"A failed view delays the commit of {commands}: {needs}."
    if 0 < previous.led == newest - 1:
        leads = f"{previous.title} leads view {previous.led}; {leader.title} is next"
    return as_far_as_fits(f"The commit of {commands} is pending.", f"{leads}.")


def _at_rest(protocol: HotStuff, view: NetworkView, ahead: Replica) -> str:
    executed = result_of(protocol, view)
    if command := _counted_as_repeat(view):
        return as_far_as_fits(executed, f"A request for {command} counted as a repeat.")
    failed = view_of(after_gap(ahead.high)) - 1
    if failed > 0 and protocol.leader(failed) in view.down:
        return as_far_as_fits(executed, f"On the way, view {failed} timed out.")
    return executed


def _counted_as_repeat(view: NetworkView) -> str | None:
    """A command for which two replicas have given the same number to a request."""
    requests, numbers = Counter(COMMANDS[0]), Counter[str]()
    for one in view.each(EndlessReplica):
        requests += Counter(one.submitted)
        numbers |= Counter(one.requested)
    return max(requests - numbers, default=None)


def _who_leads(protocol: HotStuff, view: NetworkView, number: int) -> str:
    """A leader enters the next view as it proposes, but its head still says that it leads."""
    number = min(number, protocol.last_view)
    leader, previous = (view.get(protocol.leader(at), Replica) for at in (number, number - 1))
    state = ", but is down" if leader.id in view.down else ""
    if 0 < previous.led == number - 1 and leader.led < number and previous.id not in view.down:
        return f"{previous.title} leads view {previous.led}; {leader.title} is next{state}."
    return f"{leader.title} leads view {number}{state}."


def _after_last_view(
    protocol: HotStuff, view: NetworkView, blocked: Problem | None
) -> str | Problem:
    waiting = [one for one in view.correct(Replica) if not one.executed]
    if not waiting:
        return result_of(protocol, view)
    if not view.idle:
        return blocked or result_of(protocol, view)
    if blocked := _kept_lock(protocol, view) or blocked:
        return Problem("Stuck", blocked.sentence)
    over = f"View {protocol.views} was the last view, and {nodes_with_verb(waiting)} executed"
    way_out = None if protocol.mutation in protocol.mutations else KEEP_RUNNING
    return Problem("Stuck", f"{over} no block.", way_out)


def _kept_lock(protocol: HotStuff, view: NetworkView) -> Problem | None:
    """The newest chain lacks a quorum only because a replica never gives up its lock."""
    running = view.up(Replica)
    if not protocol.mutated("wants-both") or len(running) < protocol.quorum:
        return None
    newest = max((one.high for one in running), key=view_of)
    locked = [one for one in running if not one.extends_lock(newest)]
    if len(running) - len(locked) >= protocol.quorum:
        return None
    stays = f"{locked[0].title} stays locked on block {locked[0].lock[-1]}"
    return Problem("Stuck", f"{stays}, so no block after {newest[-1]} gets enough votes.")


def _leaders_needed(protocol: HotStuff) -> int:
    """Each certificate needs a proposer, and the last one may need the next leader too."""
    needs_next = (protocol.votes, protocol.rule) != (SAME, RELAXED)
    return (2 if protocol.mutated("two-chain") else 3) + needs_next


def _rotations(protocol: HotStuff, length: int) -> list[list[str]]:
    """The leaders of so many views in a row, from each replica on."""
    return [[protocol.leader(at + k) for k in range(length)] for at in range(protocol.size)]


def _in_a_row(protocol: HotStuff, length: int, faulty: Collection[str]) -> bool:
    return any(all(one not in faulty for one in row) for row in _rotations(protocol, length))


def _too_few_leaders(protocol: HotStuff, view: NetworkView) -> Problem | None:
    """There is a quorum, but the faulty replicas are spread over the whole rotation."""
    if not (view.down or view.paused or view.partitioned) or protocol.mutated("ignores-gaps"):
        return None
    needed = _leaders_needed(protocol)
    problems = {
        one: problem
        for one in view.nodes
        if (problem := view.blocked("", one, view.nodes, protocol.quorum))
    }
    has_failed = view.traitors and any(one.failed for one in view.honest(Replica))
    faulty = {*problems, *(view.traitors if has_failed else ())}
    rows = _rotations(protocol, needed)
    if any(faulty.isdisjoint(row[:-1]) and row[-1] not in problems for row in rows):
        return None
    found = next(iter(problems.values()), None)
    return found and found._replace(sentence=_needs_leaders(needed, "working"), kind="leaders")


def _needs_leaders(needed: int, which: str) -> str:
    needs = f"each needs {needed} {which} leaders in a row, and the leader rotates"
    return f"No new commit: {needs}."


def _too_few_honest(protocol: HotStuff, view: NetworkView) -> Problem | None:
    """A traitor may vote honestly or have stopped lying, so the sentence predicts nothing."""
    honest = view.honest(Replica)
    has_stalled = any(replica.failed >= STALLED_VIEWS for replica in honest)
    if not (0 < len(view.traitors) <= protocol.f and has_stalled):
        return None
    found = view.blocked("", None, honest, protocol.quorum, kind="votes")
    who = named_or_counted([view.nodes[one] for one in sorted(view.traitors)], "traitors")
    needs = f"A block needs {protocol.quorum} of {protocol.size} votes"
    return found and found._replace(
        sentence=f"Views keep failing. {needs}, so the next commit depends on {who}."
    )


def _stopped_by_traitors(
    protocol: HotStuff, view: NetworkView, *, is_blocked: bool
) -> str | Problem | None:
    """A traitor may also lead its views correctly, so this counts only after views have failed."""
    if not (liars := view.liars):
        return None
    busy = [one for one in view.honest(EndlessReplica) if one.is_busy()]
    failed, needed = max((one.failed for one in busy), default=0), _leaders_needed(protocol)
    # A traitor's block also spreads the last certificate, so one honest leader less may do.
    has_failed = failed >= STALLED_VIEWS or is_blocked
    is_hopeless = has_failed and not _in_a_row(protocol, needed - 1, liars)
    # Of three replicas, the traitor is in every row of leaders, also while blocks are committed.
    is_hopeless = is_hopeless and not protocol.too_few
    # A traitor that collects votes and passes on no certificate makes the next view fail too.
    enough = needed + (protocol.votes == SAME)
    has_stalled = failed >= STALLED_VIEWS and not _in_a_row(protocol, enough, liars)
    are_too_many = len(liars) > protocol.f and has_failed
    if not (busy and (is_hopeless or has_stalled or are_too_many)):
        return None
    if view.is_random:
        return (
            None if is_blocked else "Views have failed, and no further block is committed so far."
        )
    if not (is_hopeless or are_too_many):
        needs = f"With a traitor, a commit may need {enough} honest leaders in a row."
        return Problem("Waiting", f"Several views have failed. {needs}")
    if _in_a_row(protocol, needed, liars):
        return Problem("Stuck", "No further block is committed: too few replicas vote honestly.")
    return Problem("Stuck", _needs_leaders(needed, "honest"))


def _next_leader(protocol: HotStuff, view: NetworkView, later: int = 0) -> str:
    """The leader of the view that the replicas are in, or of a later view."""
    current = max(one.led for one in view.each(Replica)) + 1
    return protocol.leader(current + later)


@try_this(
    "A leader crashes", "situation~A failed view", "situation=plain", "progress=holds",
    saved="A leader crashed, and its view timed out. All replicas knew the command, so the next "
    "leaders committed it.",
)  # fmt: skip
def leader_crashes(protocol: HotStuff, view: NetworkView) -> list[str]:
    """While it collects the votes for the block with the command."""
    if not view.requested:
        return [f"crash:{protocol.leader(2)}@2"]
    later = 0 if view.in_flight(Proposal) else 1  # the command must first reach the leader
    return [f"crash:{_next_leader(protocol, view, later)}@{2 + later}"]


@try_this(
    "A leader proposes two different blocks", "situation~A failed view", "situation=plain",
    "progress=holds",
    saved="A leader proposed two blocks. Neither got a quorum, and later leaders committed.",
)  # fmt: skip
def leader_equivocates(protocol: HotStuff, view: NetworkView) -> list[str]:
    """Neither block gets a quorum certificate."""
    return [f"traitor:{_next_leader(protocol, view, 1)}:equivocate@1"]


@try_this("A partition leaves no quorum", "situation=Waiting")
def no_quorum(protocol: HotStuff, view: NetworkView) -> list[str] | str:
    """The replicas stay in their views until the network heals."""
    if protocol.too_few and protocol.f == 1:
        return too_few_nodes.QUORUM_REMAINS
    ids, half = list(view.nodes), protocol.size // 2
    return [f"cut:{','.join(ids[:half])}/{','.join(ids[half:])}@2"]
