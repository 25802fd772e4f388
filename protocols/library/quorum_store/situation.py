"""Quorum store: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this

from .._shared.common.subjects import field_of_each
from .._shared.storage.client_quorum import quorum_as_reason
from .._shared.storage.invented_updates import INVENTED
from .display import newest_value, result_of
from .old_reads import reads_older_than
from .rules import IDLE, READING, WRITING, Client, Get, Held, Put, Server, Stored

if TYPE_CHECKING:
    from . import QuorumStore

REPEAT = WayOut("Let the Client retry", parameters="retry=10")


@situation
def how_things_stand(protocol: QuorumStore, view: NetworkView) -> str | Problem:
    client = view.get("c", Client)
    if view.broken:
        return _stale_read(protocol, client)
    if problem := _without_quorum(protocol, view, client):
        return problem
    if client.phase == WRITING:
        quorum = f"{protocol.w} of {protocol.n} servers"
        return f"The Client writes value {client.wish} and waits for {quorum} to store it."
    if client.phase == READING:
        return f"The Client reads and waits for {protocol.r} of {protocol.n} servers to answer."
    if client.done and client.done[-1][2] == INVENTED:
        said = f"The Client has read value {INVENTED}, which it has never written."
        said = as_far_as_fits(said, newest_value(protocol, view))
        return Problem("Inconsistent", said, kind="invented", subjects=("c.done",))
    return (
        _inversion(view, client)
        or _ignored_lie(protocol, view, client)
        or _settled(protocol, view, client)
    )


def _ignored_lie(protocol: QuorumStore, view: NetworkView, client: Client) -> str:
    """Empty unless the latest request is a read that has ended without an invented answer."""
    if client.result is None or client.done[-1][0] != "read":
        return ""
    for sender, _, answer, fate, _ in view.lies(Held):
        is_latest = fate == "delivered" and answer.number == client.number
        if is_latest and sender not in client.answers:
            late = f"{view.name_of(sender)}'s answer {answer.value} came too late"
            counted = f"{protocol.r} answers count" if protocol.r > 1 else "answer counts"
            return f"The Client has read value {client.result}. {late}: only the first {counted}."
    return ""


def _inversion(view: NetworkView, client: Client) -> Problem | None:
    """Of the latest request. No property is violated, so the newer write has not finished."""
    for first, second in reads_older_than("read", client):
        if second == len(client.done) - 1:
            new, old = client.done[first][2], client.done[second][2]
            said = f"The Client has read value {new}, then the older value {old}. "
            said += f"The write of value {new} never finished."
            holders = (server for server in view.each(Server) if server.value == new)
            sides = (*field_of_each(holders, "value"), "c.done")
            return Problem("Inconsistent", said, subjects=sides)
    return None


def _settled(protocol: QuorumStore, view: NetworkView, client: Client) -> str:
    """No request is open."""
    said = result_of(protocol, view)
    kind, version, _ = client.done[-1] if client.done else ("written", 0, "")
    if kind == "written" and version < client.version:
        said = as_far_as_fits("The Client crashed while writing.", newest_value(protocol, view))
    elif client.id in view.down:
        return as_far_as_fits(said, "The Client is down.")
    reached = sum(view.connected(client, one) for one in protocol.servers)
    if client.id in view.down or reached >= max(protocol.w, protocol.r):
        return said
    return as_far_as_fits(
        said, f"A new {'write' if reached < protocol.w else 'read'} would have to wait."
    )


def _stale_read(protocol: QuorumStore, client: Client) -> Problem:
    n, w, r = protocol.n, protocol.w, protocol.r
    if r + w > n:
        return Problem("Broken")
    new, old = (client.done[at] for at in next(reads_older_than("written", client)))
    said = f"A read returned the old value {old[2]} (version {old[1]}) instead of {new[2]} "
    said += f"(version {new[1]}), because R + W ≤ N ({r} + {w} ≤ {n})."
    way_out = WayOut(f"Set R to {n - w + 1}", parameters=f"r={n - w + 1}")
    return Problem("Broken", said, way_out)


def _without_quorum(protocol: QuorumStore, view: NetworkView, client: Client) -> Problem | None:
    if client.phase == IDLE:
        return None
    what, needed = ("write", protocol.w) if client.phase == WRITING else ("read", protocol.r)
    silent = [one for one in protocol.servers if one not in client.answers]
    missing = needed - len(client.answers)
    if not protocol.retry and len(_may_answer(view, client).intersection(silent)) < missing:
        said = f"The {what} gets too few answers, and the Client never repeats a request."
        return Problem("Stuck", said, _repeat(view, silent))
    request = f"write of {client.wish}" if what == "write" else what
    reason = quorum_as_reason(view, client, protocol.servers, needed)
    said = f"The {request} cannot end{reason}."
    problem = view.blocked("", client, silent, missing, kind="no quorum")
    stored = newest_value(protocol, view) if what == "write" else ""
    return problem and problem._replace(sentence=as_far_as_fits(said, stored))


def _may_answer(view: NetworkView, client: Client) -> set[str]:
    """The servers to or from which a message of the running kind of request is on its way."""
    ask, answer = (Put, Stored) if client.phase == WRITING else (Get, Held)
    asked = {one.receiver for one in view.in_flight(ask)}
    return asked | {one.sender for one in view.in_flight(answer)}


def _repeat(view: NetworkView, silent: list[str]) -> WayOut:
    if repair := view.repair(silent, heal=True):
        return repair._replace(label="Repair and retry", parameters=REPEAT.parameters)
    return REPEAT


@try_this("A server misses a write, then is read", "reads_its_writes=violated")
def read_after_missed_write(protocol: QuorumStore, view: NetworkView) -> list[str] | str:
    """Only a write quorum gets the value, and its servers are the last to answer the read."""
    written, missed = protocol.servers[: protocol.w], protocol.servers[protocol.w :]
    if not missed:
        return "With W = N, no server can miss a write."
    return [
        *(f"drop:c~{one}.Put" for one in missed),
        "request:c:read@4",
        *(f"delay:c~{one}.Get:2" for one in written),
    ]


@try_this("Too many servers crash for a write", "situation=Waiting", "not finished")
def too_many_crash(protocol: QuorumStore, view: NetworkView) -> list[str]:
    return [f"crash:{one}@1" for one in protocol.servers[protocol.w - 1 :]]
