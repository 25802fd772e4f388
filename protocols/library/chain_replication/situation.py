"""Chain replication: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from typing import TYPE_CHECKING

from protocols.kernel import (
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    listed,
    situation,
    try_this,
)

from .._shared.storage.client_updates import applied_in_words, value_of
from .._shared.storage.invented_updates import invented_update
from .._shared.texts.verb_agreement import with_verb
from .display import result_of
from .narration import awaited_in_words
from .rules import MASTER, Client, Forward, Master, Reply, Server, State, Update

if TYPE_CHECKING:
    from . import ChainReplication

REJOIN = WayOut("Turn on “Rejoin”", parameters="rejoin=1")
Need = tuple[str, Client | Server, Client | Server | Master]
"""what goes wrong unless the first node reaches the second"""


@situation
def how_things_stand(protocol: ChainReplication, view: NetworkView) -> str | Problem:
    if view.broken:
        return Problem("Broken")
    master, serving = view.get(MASTER, Master), protocol.serving(view)
    if not serving:
        if view.in_flight(State) and protocol.is_transferring(view):
            return "The only copy of the history is on its way to a restarted server."
        said = "No server of the chain has the history any more: the history was only in memory."
        outside = (one for one in view.up(Server) if one.id not in master.latest[1])
        if removed := [one.title for one in outside if one.history]:
            said = f"The Master has removed {listed(removed)}, "
            said += "and no server of the chain has the history."
        if view.up(Server):
            return Problem("Stuck", said, kind="no history")
        # The last step of a server that is down is its crash.
        sides = tuple(server.id for server in view.each(Server))
        return Problem("Lost", said, kind="no history", subjects=sides)
    chain = _chain(protocol, view, master)
    return (
        invented_update(serving, "history", "update")
        or _unnoticed(protocol, view, master, chain)
        or _never_resent(protocol, view, chain)
        or _blocked(protocol, view, master, chain)
        or _running(protocol, view, serving)
        or _settled(protocol, view, master, chain)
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
        clients = [client for client in view.each(Client) if client.doing]
        if _old_chains_suffice(view, master, chain, clients):
            histories = {one.title: one.history for one in protocol.serving(view)}
            return as_far_as_fits(applied_in_words(histories), said)
        return (
            Problem("Waiting", said, view.repair([master]), "no master")
            if protocol.rejoin
            else Problem("Stuck", said, kind="no master")
        )
    removable = [one for one in chain if not master.is_last_with_history(one.id)]
    if names := [one.title for one in crashed if one in removable]:
        return f"{with_verb(names)} crashed, and the Master has not changed the chain yet."
    names = [one.title for one in removable if not view.reaches(one, master)]
    if names and MASTER not in view.paused:
        said = f"The Master gets no heartbeats from {listed(names)}"
        return f"{said}, and has not changed the chain yet."
    return ""


def _never_resent(
    protocol: ChainReplication, view: NetworkView, chain: list[Server]
) -> str | Problem | None:
    """With the bug, no repair brings a successor the update that it has missed."""
    if not protocol.mutated("hands-on-once"):
        return None
    on_the_way = {(one.receiver, one.message.entry) for one in view.in_flight(Update)}
    on_the_way |= {(one.receiver, one.message.entry) for one in view.in_flight(Forward)}
    for one, after in pairwise(chain):
        for entry in one.sent if after.chain and not view.in_flight(State) else ():
            if entry not in after.history and (after.id, entry) not in on_the_way:
                return _missed_update(view, one, after, entry)
    return None


def _missed_update(
    view: NetworkView, sender: Server, receiver: Server, entry: str, way_out: WayOut | None = None
) -> str | Problem:
    """If heartbeats are lost or late by chance, the master may still remove one of the two."""
    update, why = f"update {value_of(entry)}", f"{sender.title} does not send it again"
    if view.is_random:
        return f"{receiver.title} has missed {update}, and {why} unless the chain changes."
    return Problem("Stuck", f"{receiver.title} never gets {update}: {why}.", way_out, "no update")


def _blocked(
    protocol: ChainReplication, view: NetworkView, master: Master, chain: list[Server]
) -> str | Problem | None:
    """Only a client with a request waits, or a server that lacks an Ack or the history."""
    clients = [one for one in view.each(Client) if one.doing]
    if not protocol.rejoin and (problem := _not_repeated(view, clients)):
        return problem
    if not protocol.rejoin:
        return _interrupted(view, chain, clients)
    empty = [one for one in view.up(Server) if not one.chain]
    is_needed = clients or empty or any(one.sent for one in chain)
    users: list[Client | Server] = [*chain, *clients] if is_needed else []
    outdated = [one for one in users if one.chain and one.number < master.latest[0]]
    outdated = [one for one in outdated if one.id not in view.paused]  # its pause is the obstacle
    if outdated and not empty and _old_chains_suffice(view, master, chain, clients):
        return None
    for goal, nodes in (("learn the new chain", outdated), ("rejoin the chain", empty)):
        if apart := [one for one in nodes if not view.connected(one, master)]:
            said = f"{listed(one.title for one in apart)} cannot {goal}"
            kind = (goal, *(one.id for one in apart))
            return view.blocked(said, master, apart, kind=kind)
    return _interrupted(view, chain, clients)


def _old_chains_suffice(
    view: NetworkView, master: Master, chain: list[Server], clients: list[Client]
) -> bool:
    """Tells whether every open request ends, even if some nodes never learn the new chain."""
    for client in clients:
        known = _chain_known_to(view, master, client)
        place = -1 if client.is_querying() else 0
        asked = view.get(known[place], Server)
        tail = _tail_behind(view, master, asked)
        if tail is None or _chain_known_to(view, master, asked)[place] != asked.id:
            return False
        # The head repeats a lost reply when the client repeats its update.
        if not view.connected(client, asked):
            return False
    return all(_tail_behind(view, master, server) for server in chain if server.sent)


def _chain_known_to(view: NetworkView, master: Master, node: Client | Server) -> Sequence[str]:
    """Gives the chain that the node knows once it has asked the master, if it can."""
    can_learn = node.chain and master.chain and view.connected(node, master)
    return master.chain if can_learn else node.chain


def _tail_behind(view: NetworkView, master: Master, server: Server) -> Server | None:
    """Follows each server's successor to a tail. None if an update or its Ack would not pass."""
    known = _chain_known_to(view, master, server)
    if server.id not in known or server.id in view.paused:
        return None
    if server.id == known[-1]:
        return server
    successor = view.get(known[known.index(server.id) + 1], Server)
    agrees = (server.id, successor.id) in pairwise(_chain_known_to(view, master, successor))
    if not (agrees and view.connected(server, successor)):
        return None
    return _tail_behind(view, master, successor)


def _interrupted(view: NetworkView, chain: list[Server], clients: list[Client]) -> Problem | None:
    """Updates, replies and Acks each need only one direction of a link."""
    needs: list[Need] = []
    on_the_way = [entry for one in chain for entry in one.sent]
    on_the_way += [one.doing for one in clients if not one.is_querying()]
    for one, after in pairwise(chain):
        if not after.chain:
            needs.append((f"{after.title} cannot get the history from {one.title}", one, after))
        if entry := next((entry for entry in on_the_way if entry not in after.history), None):
            said = f"update {value_of(entry)} cannot get from {one.title} to {after.title}"
            needs.append((said, one, after))
    needs = [*(need for one in clients for need in _needs_of(view, one, chain)), *needs]
    for one, after in pairwise(chain):
        if one.sent and one.sent[0] in chain[-1].history:
            applied = f"the tail has applied update {value_of(one.sent[0])}"
            needs.append((f"{applied}, but {one.title} gets no Ack from {after.title}", after, one))
    for said, sender, receiver in needs:
        if not view.reaches(sender, receiver):
            return view.blocked(said, sender, [receiver], kind=said)
    return None


def _needs_of(view: NetworkView, client: Client, chain: list[Server]) -> list[Need]:
    head, tail, update = chain[0], chain[-1], f"update {value_of(client.doing)}"
    if client.is_querying():
        said = f"{client.title} gets no answer to its query"
        return [(said, client, tail), (said, tail, client)]
    if client.doing not in head.history:
        return [(f"{update} cannot get from {client.title} to the head", client, head)]
    replies = (one for one in view.in_flight(Reply) if one.message.entry == client.doing)
    is_applied = all(client.doing in server.history for server in chain if server.chain)
    if not is_applied or any(view.reaches(one.sender, client) for one in replies):
        return []
    # The head repeats a lost reply when the client repeats its update.
    said = f"the whole chain has applied {update}, but {client.title} gets no reply"
    if not tail.chain:  # it is joining, and gets the update with the history
        said = f"{client.title} gets no reply to {update}"
    return [(said, client, head), (said, head, client)]


def _settled(
    protocol: ChainReplication, view: NetworkView, master: Master, chain: list[Server]
) -> str:
    """No request is open."""
    said, clients = result_of(protocol, view), [one for one in view.up(Client) if one.chain]
    if not view.up(Client):
        down = with_verb((one.title for one in view.each(Client)), "is", "are")
        return as_far_as_fits(said, f"{down} down.")
    if not clients:
        return as_far_as_fits(said, "Without “Rejoin”, a restarted client takes no part.")
    if unaware := [one.title for one in chain if one.number < master.latest[0]]:
        return as_far_as_fits(said, f"{with_verb(unaware)} not learned the new chain yet.")
    is_whole = all(view.reaches(*pair) for pair in pairwise(chain))
    if is_whole and any(view.reaches(one, chain[0]) for one in clients):
        return said
    return as_far_as_fits(said, "A new update would have to wait.")


def _not_repeated(view: NetworkView, clients: list[Client]) -> str | Problem | None:
    """Without “Rejoin”, the links must be reliable."""
    for client in clients:
        for sender, _, message, _ in view.lost(Reply):
            if message.entry == client.doing and sender in client.chain[-1:]:
                if view.is_random:  # as in `_missed_update`
                    return f"{client.title} has missed its reply, and has got no other so far."
                said = f"{client.title} never gets its reply: no server replies again."
                return Problem("Stuck", said, REJOIN, "no reply")
    for sender, receiver, update, _ in view.lost(Update):
        one, after = view.nodes[sender], view.get(receiver, Server)
        is_awaited = isinstance(one, Server) and update.entry in one.sent
        is_missing = after.chain and update.entry not in after.history
        if is_awaited and is_missing and receiver in view.get(sender, Server).chain:
            return _missed_update(view, view.get(sender, Server), after, update.entry, REJOIN)
    return None


def _running(protocol: ChainReplication, view: NetworkView, serving: list[Server]) -> str:
    if empty := [one.title for one in view.up(Server) if protocol.rejoin and not one.chain]:
        waits = with_verb(empty, "waits", "wait")
        return f"{waits} for a state transfer from the tail, to join at the end of the chain."
    for client in view.up(Client):
        if client.doing in serving[0].history and client.doing not in serving[-1].history:
            return (
                f"The head has applied update {value_of(client.doing)}, but the tail has not yet."
            )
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
