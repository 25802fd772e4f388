"""PBFT: how things stand, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this
from protocols.services import quorums

from .._shared.byzantine import too_few_nodes
from .._shared.byzantine.byzantine_replication import (
    CLIENT,
    Client,
    Reply,
    Request,
    executed_in_words,
)
from .._shared.byzantine.lagging_replicas import left_behind
from .._shared.byzantine.missed_commits import after_commit
from .._shared.texts.shortened_lists import nodes_with_verb
from .constants import NULL
from .display import reporters
from .rules import Replica

if TYPE_CHECKING:
    from . import PBFT

KEEP_RUNNING = WayOut("Let the nodes retry", parameters="endless=1")


@situation
def how_things_stand(protocol: PBFT, view: NetworkView) -> str | Problem:
    return too_few_nodes.with_warning(_progress(protocol, view), protocol.tolerates(), view)


def _progress(protocol: PBFT, view: NetworkView) -> str | Problem:
    """An operation needs a quorum of replicas, and the client needs f + 1 of them."""
    client, replicas = view.get(CLIENT, Client), list(view.each(Replica))
    op = client.asking.partition(" ")[0]
    blocked = _without_quorum(protocol, view, op)
    if not blocked and _has_stalled(view, client) and 0 < len(view.traitors) <= protocol.f:
        blocked = view.blocked(
            "too few honest replicas vote",
            None,
            view.honest(Replica),
            protocol.quorum,
            kind="votes",
        )
    if not blocked or not any(view.reaches(client, one) for one in replicas):
        blocked = _client_is_cut_off(protocol, view, op) or blocked
    if op and (client.tries or blocked) and (stuck := _stopped_by_traitors(protocol, view, op)):
        return stuck
    if not protocol.endless and op and view.idle:
        return _nobody_repeats(op, blocked)
    if blocked and op:
        return blocked
    logs = {one.id: one.executed for one in replicas}
    executed = {one: len(log) for one, log in logs.items()}
    if protocol.endless and (behind := left_behind(view, executed)):
        ends_with_null = any(log[-1:] == [NULL] for log in logs.values())
        done = "sequence number {length}" if ends_with_null else "operation {last}"
        return after_commit(behind, view, logs, "replicas", f"executed {done}")
    running = view.up(Replica) or replicas
    entered = max(one.entered for one in running)
    primary = view.get(running[0].primary(entered), Replica)
    if op:
        return _while_ordering(view, op, primary, running)
    if blocked:
        return as_far_as_fits(executed_in_words(view), "A new operation would have to wait.")
    if protocol.endless and len({executed[one.id] for one in running}) > 1:
        late = [one for one in running if executed[one.id] < max(executed.values())]
        return as_far_as_fits(
            "The Client has its result.", f"{nodes_with_verb(late)} yet to catch up."
        )
    return _at_rest(view, client, primary, entered)


def _at_rest(view: NetworkView, client: Client[PBFT], primary: Replica, entered: int) -> str:
    executed = executed_in_words(view)
    if caught_up := [one for one in view.up(Replica) if reporters(one)]:
        return as_far_as_fits(
            f"{nodes_with_verb(caught_up)} caught up from equal reports.", executed
        )
    if asking := [one for one in view.up(Replica) if one.view > entered]:
        waits = nodes_with_verb(asking, "waits", "wait")
        return as_far_as_fits("No operation is open.", f"{waits} for others to join a view change.")
    if entered:
        return as_far_as_fits(f"A view change made {primary.title} the primary.", executed)
    if primary.id in view.down:
        return executed
    if not (client.results and primary.executed):
        return as_far_as_fits(f"{primary.title} is the primary of view 0.", executed)
    results = "results" if len(client.results) > 1 else "result"
    return f"{executed.removesuffix('.')}, and the Client has its {results}."


def _while_ordering(view: NetworkView, op: str, primary: Replica, running: list[Replica]) -> str:
    entered = max(one.entered for one in running)
    changing = [one.view for one in running if one.view > entered]
    if any(op in one.executed for one in running):
        needed = quorums.one_honest(primary.protocol.f)
        return as_far_as_fits(
            f"Operation {op} is committed.", f"The Client waits for {needed} equal replies."
        )
    if len(changing) > primary.protocol.f:
        successor = view.name_of(primary.primary(min(changing)))
        asked = f"{len(changing)} replicas have asked for a view change"
        return as_far_as_fits(
            f"Operation {op} is late.", f"{asked}; {successor} is next as the primary."
        )
    if primary.id in view.down | view.paused:
        silent = f"{primary.title}, the primary, does not answer"
        return as_far_as_fits(
            f"{silent}.", f"If that lasts, operation {op} must wait for a view change."
        )
    if primary.id in view.traitors:
        return _with_lying_primary(op, primary, running)
    who = f"{primary.title}, the primary of view {entered},"
    did = f"has {'' if op in primary.asked else 'not '}received operation {op}."
    if is_numbered := any(at == entered and one == op for (at, _), one in primary.accepted.items()):
        did = f"has numbered operation {op}."
    if entered:
        return as_far_as_fits(f"A view change made {primary.title} the primary.", f"It {did}")
    if is_numbered or op in primary.asked:
        return f"{who} {did}"
    return as_far_as_fits(f"The Client waits for operation {op}.", f"{who} has not received it.")


def _with_lying_primary(op: str, primary: Replica, running: list[Replica]) -> str:
    given = {key for one in running for key, its in one.accepted.items() if its == op}
    if sum(at == primary.entered for at, _ in given) > 1:
        return f"{primary.title}, the primary, has given operation {op} conflicting numbers."
    return as_far_as_fits(
        f"The Client waits for operation {op}.", f"{primary.title}, the primary, is a traitor."
    )


def _without_quorum(protocol: PBFT, view: NetworkView, op: str) -> Problem | None:
    """An operation that enough replicas have executed needs no quorum any more."""
    replicas = view.each(Replica)
    blocked = view.blocked(f"operation {op} cannot be committed", None, replicas, protocol.quorum)
    if not (blocked and (done := [one for one in view.honest(Replica) if op in one.executed])):
        return blocked
    if sum(view.reaches(one, CLIENT) for one in done) > protocol.f:
        return None
    return blocked._replace(sentence=_no_result(view, op), kind="client")


def _client_is_cut_off(protocol: PBFT, view: NetworkView, op: str) -> Problem | None:
    """The request must reach enough replicas to replace a primary, and so must their replies."""
    needed = quorums.one_honest(protocol.f)
    replying = {reply.sender for reply in view.in_flight(Reply) if reply.message.op == op}
    if _needs_no_repeat(protocol, view, op):
        replying |= {replica.id for replica in view.honest(Replica) if op not in replica.executed}
        replying |= set(view.get(CLIENT, Client).replies)
    if sum(view.reaches(replica, CLIENT) for replica in replying) >= needed:
        return None
    blocked = view.blocked("", CLIENT, view.each(Replica), needed, kind="client")
    return blocked and blocked._replace(sentence=_no_result(view, op))


def _needs_no_repeat(protocol: PBFT, view: NetworkView, op: str) -> bool:
    """Tells whether a primary has the operation, or else enough replicas to replace a primary."""
    informed = [
        replica
        for replica in view.honest(Replica)
        if replica.id not in view.down | view.paused
        and (op in replica.asked or op in replica.accepted.values())
    ]
    has_primary = any(replica.id == replica.primary(replica.view) for replica in informed)
    return has_primary or len(informed) > protocol.f


def _no_result(view: NetworkView, op: str) -> str:
    if done := [one for one in view.honest(Replica) if op in one.executed]:
        return f"{nodes_with_verb(done)} executed operation {op}, but the Client gets no result."
    return f"The Client gets no result for operation {op}."


def _stopped_by_traitors(protocol: PBFT, view: NetworkView, op: str) -> str | Problem | None:
    has_stalled = _has_stalled(view, view.get(CLIENT, Client))
    is_own_fault = CLIENT in view.traitors and (has_stalled or not _is_requested(view, op))
    if not (is_own_fault or (len(view.traitors) > protocol.f and has_stalled)):
        return None
    if view.is_random and not view.idle:
        return f"The Client has got no result for operation {op} so far."
    return Problem("Stuck", _no_result(view, op))


def _is_requested(view: NetworkView, op: str) -> bool:
    """A client that is a traitor may still send its true request, as a twin does."""
    is_known = any(op in one.asked or op in one.executed for one in view.each(Replica))
    return is_known or any(one.message == Request(op) for one in view.in_flight(Request))


def _has_stalled(view: NetworkView, client: Client[PBFT]) -> bool:
    """Traitors may also vote honestly, so they count as missing only after several view changes."""
    return bool(client.asking) and (view.idle or client.tries > len(client.others))


def _nobody_repeats(op: str, blocked: Problem | None) -> Problem:
    """Without “Go on and catch up”, the client stops after two repetitions."""
    if blocked:
        return Problem("Stuck", blocked.sentence)
    stopped = f"The Client has stopped repeating its request, so operation {op} gets no result."
    return Problem("Stuck", stopped, KEEP_RUNNING)


def _primary(view: NetworkView) -> str:
    newest = max(view.each(Replica), key=lambda one: one.entered)
    return newest.primary(newest.entered)


@try_this(
    "The primary crashes", "situation~A view change made", "situation=plain", "answered=holds",
    saved="The primary crashed. The backups timed out, and the next primary ordered the operation.",
)  # fmt: skip
def primary_crashes(protocol: PBFT, view: NetworkView) -> list[str]:
    """Before the request arrives."""
    return [f"crash:{_primary(view)}@1"]


@try_this(
    "The primary lies to the backups", "situation~A view change made", "situation=plain",
    "answered=holds",
    saved="The primary sent conflicting numbers. None got a quorum, and a view change replaced it.",
)  # fmt: skip
def primary_equivocates(protocol: PBFT, view: NetworkView) -> list[str]:
    """No sequence number gets enough Prepares."""
    return [f"traitor:{_primary(view)}:mislead@1"]


@try_this("A partition leaves no quorum", "situation=Waiting")
def no_quorum(protocol: PBFT, view: NetworkView) -> list[str] | str:
    """After the PrePrepares have arrived."""
    if protocol.too_few and protocol.f == 1:
        return too_few_nodes.QUORUM_REMAINS
    ids, size = list(view.nodes), protocol.size - protocol.f  # the client is one of them
    return [f"cut:{','.join(ids[:size])}/{','.join(ids[size:])}@3"]
