"""Chain replication: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from itertools import pairwise
from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, listed, situation, try_this
from protocols.services.client_updates import value_of
from protocols.services.verb_agreement import with_verb

from .display import result_of
from .narration import awaited_in_words
from .rules import MASTER, NO_UPDATE, Client, Master, Reply, Server, State, Update

if TYPE_CHECKING:
    from . import ChainReplication

REJOIN = WayOut("Turn on “Rejoin”", parameters="rejoin=1")


@situation
def how_things_stand(protocol: ChainReplication, view: NetworkView) -> str | Problem:
    if view.broken:
        return Problem("Broken")
    master, serving = view.get(MASTER, Master), protocol.serving(view)
    if not serving:
        if view.in_flight(State):
            return "The only copy of the history is on its way to a restarted server."
        said = "No server of the chain has the history any more: it was only in memory."
        return Problem("Stuck", said, kind="no history")
    chain = _chain(protocol, view, master)
    return (
        _unnoticed(protocol, view, master, chain)
        or _stale_read(view, serving[0])
        or _blocked(protocol, view, master, chain)
        or _running(protocol, view, serving)
        or result_of(protocol, view)
    )


def _chain(protocol: ChainReplication, view: NetworkView, master: Master) -> list[Server]:
    """Without “Rejoin”, a crashed master has lost the chain, but the servers still know it."""
    ids = master.latest[1]
    if not protocol.rejoin:
        ids = tuple(master.chain or max(protocol.serving(view), key=lambda one: one.number).chain)
    return [view.get(one, Server) for one in ids]


def _unnoticed(
    protocol: ChainReplication, view: NetworkView, master: Master, chain: list[Server]
) -> str | Problem:
    """A server of the chain has failed, and the master has not changed the chain yet."""
    crashed = [one for one in chain if not one.chain and one.id not in master.joining]
    crashed += [one for one in chain if one.id in view.down and one not in crashed]
    if not master.chain:
        if not crashed:
            return ""
        said = f"Only the Master can remove {listed(one.title for one in crashed)} from the chain, "
        said += "so the chain is not repaired."
        return (
            Problem("Waiting", said, view.repair([master]))
            if protocol.rejoin
            else Problem("Stuck", said)
        )
    removable = [one for one in chain if not master.is_last_with_history(one.id)]
    if names := [one.title for one in crashed if one in removable]:
        return f"{with_verb(names)} crashed, and the Master has not changed the chain yet."
    names = [one.title for one in removable if not view.reaches(one, master)]
    if names and MASTER not in view.paused:
        said = f"The Master gets no heartbeats from {listed(names)}"
        return f"{said}, and has not changed the chain yet."
    return ""


def _stale_read(view: NetworkView, head: Server) -> Problem | None:
    """Only a removed tail gives such an answer."""
    for one in view.up(Client):
        if one.result and one.confirmed and one.confirmed[-1] in head.history:
            older = head.history[: head.history.index(one.confirmed[-1])]
            if one.result in (*older, NO_UPDATE):
                said = f"{one.title} has asked a removed tail, whose answer misses the confirmed "
                return Problem("Inconsistent", f"{said}update {value_of(one.confirmed[-1])}.")
    return None


def _blocked(
    protocol: ChainReplication, view: NetworkView, master: Master, chain: list[Server]
) -> Problem | None:
    clients = list(view.each(Client))
    if not protocol.rejoin and (problem := _not_repeated(view, clients)):
        return problem
    clients = [one for one in clients if one.doing] or view.up(Client) or clients
    needs: list[tuple[str, Client | Server, Master | Server]] = []
    if protocol.rejoin:
        users: list[Client | Server] = [*chain, *clients]
        outdated = (one for one in users if one.chain and one.number < master.latest[0])
        needs += [(f"{one.title} cannot learn the new chain", one, master) for one in outdated]
        empty = (one for one in view.up(Server) if not one.chain)
        needs += [(f"{one.title} cannot rejoin the chain", one, master) for one in empty]
    problems = (view.blocked(consequence, one, [other]) for consequence, one, other in needs)
    return next(filter(None, problems), None) or _interrupted(view, chain, clients)


def _interrupted(view: NetworkView, chain: list[Server], clients: list[Client]) -> Problem | None:
    """Requests, replies and Acks each need only one direction of a link."""
    head, tail = chain[0], chain[-1]
    needs: list[tuple[str, Client | Server, Client | Server]] = [
        (f"updates cannot get from {one.title} to {after.title}", one, after)
        for one, after in pairwise(chain)
    ]
    for client in clients:
        needs.append((f"updates cannot get from {client.title} to the head", client, head))
        needs.append((f"replies cannot get from the tail to {client.title}", tail, client))
        needs.append((f"queries cannot get from {client.title} to the tail", client, tail))
        if client.doing in tail.history and not view.in_flight(Reply):
            needs.append((f"the head cannot repeat the reply to {client.title}", head, client))
    needs += [
        (f"updates reach the tail, but {one.title} gets no Ack from {after.title}", after, one)
        for one, after in pairwise(chain)
        if one.sent
    ]
    for consequence, sender, receiver in needs:
        if not view.reaches(sender, receiver):
            return view.blocked(consequence, sender, [receiver])
    return None


def _not_repeated(view: NetworkView, clients: list[Client]) -> Problem | None:
    """Without “Rejoin”, the links must be reliable, and no node may restart."""
    if all(not one.chain for one in clients):
        said = "No client is left: without “Rejoin”, a restarted client takes no part."
        return Problem("Stuck", said)
    for client in (one for one in clients if one.doing):
        for sender, _, message, _ in view.lost(Reply):
            if message.entry == client.doing and sender in client.chain[-1:]:
                said = f"{client.title} never gets its reply: no server replies again."
                return Problem("Stuck", said, REJOIN)
    for sender, receiver, update, _ in view.lost(Update):
        one, after = view.nodes[sender], view.get(receiver, Server)
        is_awaited = isinstance(one, Server) and update.entry in one.sent
        is_missing = after.chain and update.entry not in after.history
        if is_awaited and is_missing and receiver in view.get(sender, Server).chain:
            said = f"{after.title} never gets update {value_of(update.entry)}: {one.title} "
            return Problem("Stuck", f"{said}does not send it again.", REJOIN)
    return None


def _running(protocol: ChainReplication, view: NetworkView, serving: list[Server]) -> str:
    if empty := [one.title for one in view.up(Server) if protocol.rejoin and not one.chain]:
        joins = with_verb(empty, "joins", "join")
        return f"{joins} at the end of the chain, after a state transfer from the former tail."
    for client in view.up(Client):
        if client.doing in serving[0].history and client.doing not in serving[-1].history:
            return f"Update {value_of(client.doing)} travels along the chain to the tail."
        if client.doing:
            return f"{client.title} waits for {awaited_in_words(client)}."
    return ""


def _crash(
    protocol: ChainReplication, view: NetworkView, place: int, least: int
) -> list[str] | str:
    """Crashes a server just before the update reaches it; `place` counts from the head."""
    serving = protocol.serving(view)
    if len(serving) < least:
        return f"This needs a chain of at least {least} servers."
    return [f"crash:{serving[place].id}@{place % len(serving) + 1}"]


@try_this(
    "A middle server crashes",
    "situation~has crashed, and the Master",
    "done=holds",
    saved="A middle server crashed. The Master removed it, and its predecessor sent the update "
    "again, to the next server.",
)
def middle_crashes(protocol: ChainReplication, view: NetworkView) -> list[str] | str:
    return _crash(protocol, view, 1, least=3)


@try_this(
    "The head crashes",
    "situation~has crashed, and the Master",
    "done=holds",
    saved="The head crashed. The Master made its successor the head, and the client sent the "
    "update again.",
)
def head_crashes(protocol: ChainReplication, view: NetworkView) -> list[str] | str:
    return _crash(protocol, view, 0, least=2)


@try_this(
    "The tail crashes",
    "situation~has crashed, and the Master",
    "done=holds",
    saved="The tail crashed. The Master made its predecessor the tail, which then replied to "
    "the client.",
)
def tail_crashes(protocol: ChainReplication, view: NetworkView) -> list[str] | str:
    return _crash(protocol, view, -1, least=2)
