"""Dynamo: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from protocols.kernel import (
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    listed,
    quantity,
    situation,
    try_this,
)

from .._shared.common.subjects import field_of_each
from .anomalies import dropped_items, missed_put, returned_items
from .client import Client
from .display import keys_in_use, result_of, stale_homes
from .messages import Confirm, Found, Read, Result, Store, Stored
from .operation import GET, PUT
from .rules import Server
from .versions import ITEMS
from .words import items_named, servers_named

if TYPE_CHECKING:
    from . import Dynamo


@situation
def how_things_stand(protocol: Dynamo, view: NetworkView) -> str | Problem:
    clients = list(view.each(Client))
    busy = [one for one in view.up(Client) if one.asking]
    problems = (
        *(_blocked(protocol, view, one) for one in busy),
        _emptied_cart(view),
        *(_anomaly(protocol, view, one) for one in clients if not one.asking),
    )
    if problem := next(filter(None, problems), None):
        return problem
    if busy:
        return _running(protocol, view, busy[0])
    return as_far_as_fits(
        _settled(protocol, view, clients), _next_request(protocol, view, clients[0])
    )


def _settled(protocol: Dynamo, view: NetworkView, clients: list[Client]) -> str:
    if said := _hints(view) or _siblings(clients):
        return said
    stored = result_of(protocol, view)
    for one in clients:
        if one.action == GET and not one.asking:
            return as_far_as_fits(f"{one.title} has read {items_named(one.cart(one.key))}.", stored)
    stale = {home for key in keys_in_use(view) for home in stale_homes(protocol, view, key)}
    if protocol.read_repair and stale and not (view.partitioned or stale & view.down):
        return as_far_as_fits(stored, "A read repair or a later put can fix that.")
    return stored


def _kind(client: Client) -> str:
    return GET if client.action == GET else PUT


def _has_coordinator(protocol: Dynamo, view: NetworkView, client: Client, kind: str) -> bool:
    """Whether the client is connected to a server that is connected to a quorum."""
    servers = protocol.preference_list(client.key)
    return not (view.down or view.paused or view.partitioned) or any(
        sum(view.connected(one, other) for other in servers) >= protocol.quorum(kind)
        for one in servers
        if view.connected(client, one)
    )


def _next_request(protocol: Dynamo, view: NetworkView, client: Client) -> str:
    if client.id in view.down:
        return f"{client.title} is down."
    blocked = (kind for kind in (PUT, GET) if not _has_coordinator(protocol, view, client, kind))
    return next((f"A new {kind} of {client.title} would have to wait." for kind in blocked), "")


def _blocked(protocol: Dynamo, view: NetworkView, client: Client) -> Problem | None:
    """The problem if the running request cannot end."""
    kind, servers = _kind(client), protocol.preference_list(client.key)
    said, name = f"{client.title} gets no reply to its {kind}", f"no reply to {client.id}"
    needed = protocol.quorum(kind)
    operations = ((one, one.operations.get((client.id, client.number))) for one in view.up(Server))
    if any(operation and one.has_quorum(operation) for one, operation in operations):
        said += f", although the {kind} has reached its quorum"
    elif client.id not in view.paused and any(view.connected(client, one) for one in servers):
        whom = quantity(needed, "server" if protocol.sloppy else "home replica")
        said += f": a coordinator needs {whom}, counting itself"
    if client.id in view.paused:
        return Problem("Waiting", f"{said}.", kind=name)
    if _has_coordinator(protocol, view, client, kind) or _may_still_end(protocol, view, client):
        return None
    too_few_run = len({*servers} - view.down) < needed
    way_out = view.repair(servers if too_few_run else (), heal=True)
    return Problem("Waiting", f"{said}.", way_out, name)


def _may_still_end(protocol: Dynamo, view: NetworkView, client: Client) -> bool:
    """Whether messages from before the fault can complete the request."""
    replies: list[Any] = [*view.in_flight(Confirm), *view.in_flight(Result)]
    for sender, receiver, reply, _ in replies:
        arrives = view.reaches(sender, receiver) or not view.partitioned
        if arrives and (receiver, reply.number) == (client.id, client.number):
            return True
    for server in view.up(Server):
        operation = server.operations.get((client.id, client.number))
        if operation is None or server.has_quorum(operation) or not view.reaches(server, client):
            continue
        asks: list[Any] = [*view.in_flight(Store), *view.in_flight(Read)]
        answers: list[Any] = [*view.in_flight(Stored), *view.in_flight(Found)]
        asked = (one.receiver for one in asks if one.sender == server.id)
        expected = {one for one in asked if view.connected(server, one)}
        answering = (one.sender for one in answers if one.receiver == server.id)
        expected |= {one for one in answering if one in view.down or view.reaches(one, server)}
        if view.timers(server):
            others = protocol.preference_list(client.key)[protocol.n :]
            expected |= {one for one in others if view.connected(server, one)}
        if len({*expected, *operation.answered}) >= protocol.quorum(operation.kind):
            return True
    return False


def _emptied_cart(view: NetworkView) -> Problem | None:
    """No property sees it while one server still has the true version."""
    lies = (one for kind in (Found, Result, Store) for one in view.lies(kind))
    if view.broken or not any(lies):
        return None
    for key in keys_in_use(view):
        copies = {one.id: one.versions_of(key) for one in view.each(Server)}
        dropped = {server: dropped_items(copy, key, view) for server, copy in copies.items()}
        if items := next(filter(None, dropped.values()), None):
            have = servers_named((one for one in dropped if dropped[one] == items), "has", "have")
            said = f"{have} lost {listed(items)} from cart {key}, although no client has removed"
            said += f" {'them' if items[1:] else 'it'}."
            stores = (f"{server}.store" for server in dropped if dropped[server] == items)
            sides = (*_additions(view, key, items), *stores)
            return Problem("Lost", said, kind="emptied", subjects=sides)
        for client in view.each(Client):
            if items := dropped_items(client.seen.get(key, ()), key, view):
                said = f"{client.title} sees cart {key} without {listed(items)}, "
                said += "which no client has removed."
                sides = (*_additions(view, key, items), f"{client.id}.seen")
                return Problem("Inconsistent", said, kind="emptied", subjects=sides)
    return None


def _additions(view: NetworkView, key: str, items: Iterable[str]) -> tuple[str, ...]:
    """Gives the subjects for the clients that have added these items to the cart."""
    added = {(key, item) for item in items}
    clients = (client for client in view.each(Client) if not added.isdisjoint(client.added))
    return field_of_each(clients, "added")


def _anomaly(protocol: Dynamo, view: NetworkView, client: Client) -> Problem | None:
    if client.action == GET and (missed := missed_put(client, view)):
        return _stale_read(protocol, view, client, missed)
    for item in returned_items(client, view):
        said = f"{client.title} has removed {item}, but a version without that removal "
        said += f"has brought {item} back."
        again = f"request:{client.id}:remove:key={client.key},item={item}"
        sides = (f"{client.id}.removed", f"{client.id}.seen")
        is_down = client.id in view.down
        way_out = view.repair([client]) if is_down else WayOut(f"Remove {item} again", (again,))
        return Problem("Inconsistent", said, way_out, "item returns", sides)
    return None


def _stale_read(protocol: Dynamo, view: NetworkView, client: Client, said: str) -> Problem:
    writers = (writer for writer in view.honest(Client) if writer.written)
    sides = (*field_of_each(writers, "written"), f"{client.id}.records")
    n, r, w = protocol.n, protocol.r, protocol.w
    if r + w <= n:
        way_out = WayOut(f"Set R to {n - w + 1}", parameters=f"r={n - w + 1}")
        said += f", because R + W ≤ N ({r} + {w} ≤ {n})."
        return Problem("Inconsistent", said, way_out, "stale read", sides)
    if not protocol.sloppy:
        return Problem("Broken")
    said += ": sloppy quorums need not overlap."
    # A strict put ends later, so the client may still be busy at the tick of the first get.
    again = (f"request:{client.id}:get:key={client.key}",)
    way_out = WayOut("Use strict quorums", again, "sloppy=0")
    return Problem("Inconsistent", said, way_out, "stale read", sides)


def _running(protocol: Dynamo, view: NetworkView, client: Client) -> str:
    kind, coordinator = _kind(client), view.get(client.asking, Server)
    request = f"the {kind} of cart {client.key}"
    operation = coordinator.operations.get((client.id, client.number))
    if operation is None and not view.connected(client, coordinator):
        waits = f"{client.title} waits for {coordinator.title}"
        return f"{waits}. After a timeout it asks the next server of the preference list."
    if operation is None:
        return f"{client.title} waits for {coordinator.title} to answer {request}."
    if stand_ins := [pair for pair in operation.asked if pair[0] != pair[1]]:
        substitutes, homes = (sorted(set(each)) for each in zip(*stand_ins, strict=True))
        instead = f"{servers_named(substitutes)} instead of {servers_named(homes)}"
        return f"{coordinator.title} coordinates {request} and uses {instead}."
    needed = quantity(protocol.quorum(kind), "server")
    return (
        f"{coordinator.title} coordinates {request} for {client.title}. The {kind} needs {needed}."
    )


def _hints(view: NetworkView) -> str:
    hints = [(one.id, home) for one in view.each(Server) for _, home in one.hints]
    if not hints:
        return ""
    keeps = servers_named(sorted({one for one, _ in hints}), "keeps a copy", "keep copies")
    homes = sorted({home for _, home in hints})
    if all(view.connected(*pair) for pair in hints):
        return f"{keeps} for {servers_named(homes)} until the handoff, which is now possible."
    is_deleted_early = view.get(hints[0][0], Server).mutated("deletes-hint-early")
    end = "the first attempt at a handoff" if is_deleted_early else "a handoff succeeds"
    return f"{keeps} with a hint for {servers_named(homes)}, until {end}."


def _siblings(clients: Iterable[Client]) -> str:
    for one in clients:
        if len(seen := one.seen.get(one.key, ())) > 1:
            merged = f"{len(seen)} siblings of cart {one.key} into {items_named(one.cart(one.key))}"
            return as_far_as_fits(
                f"{one.title} has merged {merged}.", "Its next put supersedes them."
            )
    return ""


def _requester(view: NetworkView) -> tuple[Client, str, list[str]]:
    """The client of the latest request, its coordinator, and the other home replicas."""
    client = view.get(view.requested or "c1", Client)
    coordinator = client.asking or client.first_choice(client.key)
    others = [one for one in client.protocol.homes(client.key) if one != coordinator]
    return client, coordinator, others


ONE_HOME = "With N = 1, a cart has only one home replica."


@try_this(
    "Home replicas crash during a put",
    "situation=plain",
    "situation~with a hint",
    "finished=holds",
    saved="Home replicas crashed. A substitute can store a copy in the place of each, so the "
    "put still reached its quorum.",
)
def home_replicas_crash(protocol: Dynamo, view: NetworkView) -> list[str] | str:
    _, _, others = _requester(view)
    return [f"crash:{one}@1" for one in others] or ONE_HOME


@try_this(
    "A get misses the last put",
    "stale_read",
    "situation~without its own confirmed put",
    "situation=Inconsistent",
)
def get_misses_put(protocol: Dynamo, view: NetworkView) -> list[str] | str:
    """Substitutes take the put. The get comes before the handoff, and the coordinator is down."""
    client, coordinator, others = _requester(view)
    if not others:
        return ONE_HOME
    confirmed = protocol.timeout + 5
    return [
        *(f"crash:{one}@1" for one in others),
        *(f"recover:{one}@{confirmed}" for one in others),
        f"crash:{coordinator}@{confirmed}",
        f"request:{client.id}:route:key={client.key},server={others[0]}@{confirmed}",
        f"request:{client.id}:get:key={client.key}@{confirmed + 1}",
    ]


@try_this(
    "A removed item returns",
    "item_returns",
    "siblings",
    "situation~has brought",
    "situation=Inconsistent",
)
def removed_item_returns(protocol: Dynamo, view: NetworkView) -> list[str] | str:
    """One client removes the item while the other, with the same context, adds another one."""
    client, _, others = _requester(view)
    rival = next((one for one in view.each(Client) if one.id != client.id), None)
    if rival is None:
        return "This takes two clients."
    key, item = client.key, client.item or ITEMS[0]
    another = next((one for one in ITEMS if one not in client.new_cart()), None)
    addition = f"add:key={key},item={another}" if another else f"put:key={key}"
    return [
        *(f"request:{rival.id}:route:key={key},server={one}@4" for one in others[-1:]),
        f"request:{rival.id}:get:key={key}@5",
        f"request:{client.id}:remove:key={key},item={item}@10",
        f"request:{rival.id}:{addition}@10",
        f"request:{client.id}:get:key={key}@15",
    ]
