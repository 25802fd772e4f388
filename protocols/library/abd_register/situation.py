"""ABD register: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import (
    NetworkView,
    Problem,
    as_far_as_fits,
    listed,
    quantity,
    situation,
    try_this,
)

from .._shared.common.subjects import field_of_each
from .._shared.storage.client_quorum import quorum_as_reason
from .._shared.storage.invented_updates import INVENTED
from .._shared.texts.shortened_lists import nodes_with_verb
from .display import newest_value, result_of
from .rules import ASKING, Client, Server, Value

if TYPE_CHECKING:
    from . import AbdRegister


@situation
def how_things_stand(protocol: AbdRegister, view: NetworkView) -> str | Problem:
    busy = [one for one in view.up(Client) if one.doing]
    if problem := _without_quorum(protocol, view, busy) or _invented_value(view):
        return problem
    if len(busy) > 1:
        return f"{listed(f'{one.title} {_does(one)}' for one in busy)} at the same time."
    if busy:
        return _phase(busy[0], f"{protocol.quorum} of {quantity(protocol.n, 'server')}")
    settled = _ignored_lie(view) or result_of(protocol, view)
    return as_far_as_fits(settled, _next_write(protocol, view))


def _invented_value(view: NetworkView) -> Problem | None:
    """No property sees it until a read returns it."""
    holders = [one for one in view.each(Server) if one.value == INVENTED]
    if view.broken or not holders:
        return None
    said = f"{nodes_with_verb(holders, 'stores', 'store')} value {INVENTED}"
    alike = [one for one in view.each(Server) if one.stamp == holders[0].stamp]
    if others := [one for one in alike if one not in holders]:
        said += f", but {nodes_with_verb(others, 'stores', 'store')} {others[0].value} "
        said += "with the same timestamp."
    else:
        said += ", which no client wanted to write."
    sides = field_of_each((*holders, *others), "value")
    return Problem("Inconsistent", said, kind="invented", subjects=sides)


def _ignored_lie(view: NetworkView) -> str:
    """Empty unless the latest request has ended without an invented answer that would have won."""
    newest = max(one.stamp for one in view.each(Server))
    for sender, receiver, answer, fate, _ in view.lies(Value):
        client = view.get(receiver, Client)
        is_latest = client.result and answer.number >= client.number - 1
        if is_latest and fate == "delivered" and answer.stamp > newest:
            late = f"{view.name_of(sender)}'s answer {answer.value} came too late"
            return f"{late}: {client.title} had a majority, and kept value {client.result}."
    return ""


def _without_quorum(protocol: AbdRegister, view: NetworkView, busy: list[Client]) -> Problem | None:
    for one in busy:
        answered = {} if _must_store_next(protocol, view, one) else one.answers
        silent = [server for server in protocol.servers if server not in answered]
        what = "read" if one.doing == "read" else "write"
        if problem := view.blocked("", one, silent, protocol.quorum - len(answered)):
            reason = quorum_as_reason(view, one, protocol.servers, protocol.quorum)
            stored = newest_value(protocol, view)
            said = as_far_as_fits(f"{one.title}'s {what} cannot end{reason}.", stored)
            return problem._replace(sentence=said, kind=f"no quorum for {one.id}")
    return None


def _must_store_next(protocol: AbdRegister, view: NetworkView, client: Client) -> bool:
    """Tells whether a second phase follows, for which the answers so far do not count."""
    if client.phase != ASKING:
        return False
    if client.doing != "read":
        return True
    if protocol.mutated("no-write-back"):
        return False
    if not protocol.fast:
        return True
    stamps = {*client.answers.values()}
    agreeing = {*client.answers}
    for server in view.each(Server):
        if server.stamp in stamps and view.connected(client, server):
            agreeing.add(server.id)
    return len(stamps) > 1 or len(agreeing) < protocol.quorum


def _next_write(protocol: AbdRegister, view: NetworkView) -> str:
    """Empty if a new write could end."""
    writers = [one for one in view.up(Client) if protocol.many or one.id == "c1"]
    if not writers:
        return "All clients are down." if protocol.many else "C1, the only writer, is down."
    reached = (sum(view.connected(one, server) for server in protocol.servers) for one in writers)
    return "" if max(reached) >= protocol.quorum else "A new write would have to wait."


def _does(client: Client) -> str:
    return "reads" if client.doing == "read" else f"writes value {client.wish}"


def _phase(client: Client, quorum: str) -> str:
    if client.phase == ASKING:
        wanted = "their values" if client.doing == "read" else "their timestamps first"
        return f"{client.title} {_does(client)}: it asks {quorum} for {wanted}."
    if client.doing == "read":
        return f"{client.title} writes value {client.value} back to {quorum} before its read ends."
    return f"{client.title} {_does(client)} and waits for {quorum} to store it."


@try_this(
    "A read finds a half-finished write",
    "situation~before its read ends",
    "finished=holds",
    "held=holds",
    saved="The writer crashed when only S1 had its value. The reader took the newest value that "
    "it heard, and wrote it back to a majority.",
)
def writer_crashes(protocol: AbdRegister, view: NetworkView) -> list[str] | str:
    """The writer crashes when only S1 has its value. The next reader completes the write."""
    writer = view.requested or "c1"
    readers = [one.id for one in view.up(Client) if one.id != writer]
    if not readers or protocol.n < 2:
        return "This needs two clients and two servers."
    return [f"crash:{writer}@{writer}~s1.Write", f"request:{readers[0]}:read@5"]


@try_this("A majority of the servers crashes", "situation=Waiting", "not finished")
def majority_crashes(protocol: AbdRegister, view: NetworkView) -> list[str]:
    return [f"crash:{one}@1" for one in protocol.servers[-protocol.majority :]]
