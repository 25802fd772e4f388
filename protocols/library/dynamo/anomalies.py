"""Dynamo: what has gone wrong with a cart, as far as the nodes' history variables tell."""

from __future__ import annotations

from collections.abc import Iterator

from protocols.kernel import View

from .client import ADD, GET_ENDED, PUT_ENDED, REMOVE, Client
from .operation import GET
from .rules import Server
from .versions import Vector, Versions, cart_with, context_of, covers, join, merged_cart


def lost_additions(view: View) -> Iterator[tuple[Client, str, str]]:
    """The client, key and item of confirmed additions that are on no disk.

    An addition may vanish only if a client has seen it and then removed the item.
    """
    clients = list(view.each(Client))
    for client in clients:
        for (key, item), puts in client.added.items():
            if not covers(join(*(one.removed.get((key, item), ()) for one in clients)), puts):
                stored = (v for one in view.each(Server) for v in one.versions_of(key))
                if item not in merged_cart(stored):
                    yield client, key, item


def dropped_items(versions: Versions, key: str, view: View) -> list[str]:
    """The items that these versions lack, although they supersede the items' confirmed additions.

    An item that a client has removed does not count.
    """
    clients, context = list(view.each(Client)), context_of(versions)
    dropped = set()
    for client in clients:
        for (of_key, item), puts in client.added.items():
            removals = join(*(one.removed.get((key, item), ()) for one in clients))
            if of_key == key and covers(context, puts) and not covers(removals, puts):
                dropped.add(item)
    return list(cart_with(dropped.difference(merged_cart(versions))))


def lost_hints(view: View) -> Iterator[tuple[Server, str, str]]:
    """The substitute, key and home replica of hinted copies that neither of the two has."""
    for server in view.honest(Server):
        for (key, home), accepted in server.accepted_hints.items():
            if home in view.traitors:
                continue
            at_home = view.get(home, Server).store.get(key, ())
            if not covers(context_of((*server.hints.get((key, home), ()), *at_home)), accepted):
                yield server, key, home


def has_read_stale(client: Client) -> bool:
    """Whether its latest request is a finished get that misses one of its own confirmed puts."""
    has_read = client.action == GET and not client.asking
    return has_read and not covers(client.context(client.key), client.written.get(client.key, ()))


def missed_put(reader: Client, view: View) -> str:
    """A clause if its last finished get misses a put that was confirmed before the get began."""
    ends = [at for at, (_, entry) in enumerate(reader.records) if entry[0] == GET_ENDED]
    if not ends:
        return ""
    (began, _), (_, (_, key, context)) = reader.records[ends[-1] - 1 : ends[-1] + 1]
    for writer in (reader, *view.honest(Client)):
        if not covers(context, _written_before(began, writer, key)):
            whose = "its own" if writer is reader else f"{writer.title}'s"
            return f"{reader.title} has read cart {key} without {whose} confirmed put"
    return ""


def _written_before(record_number: int, writer: Client, key: str) -> Vector:
    for number, (kind, of_key, written) in reversed(writer.records):
        if number < record_number and (kind, of_key) == (PUT_ENDED, key):
            return tuple(written)
    return ()


def returned_items(client: Client, view: View) -> list[str]:
    """The items in its current cart that it has removed, and that no client has added again."""
    key, clients = client.key, list(view.each(Client))
    changing = {
        one.item for one in clients if one.asking and one.key == key and one.action in (ADD, REMOVE)
    }
    return [
        item
        for item in client.cart(key)
        if item not in changing
        and (key, item) in client.removed
        and all(covers(client.removed[key, item], c.added.get((key, item), ())) for c in clients)
    ]
