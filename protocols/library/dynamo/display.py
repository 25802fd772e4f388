"""Dynamo: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    listed,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .client import ADD, REMOVE, Client
from .messages import (
    Confirm,
    Found,
    Get,
    Handoff,
    Put,
    Read,
    Repair,
    Result,
    Store,
    Stored,
    Taken,
)
from .operation import GET, PUT
from .ring import KEY_POSITIONS, KEYS, SERVER_POSITIONS
from .rules import Server
from .versions import Cart, Version, Versions, cart_text, merged_cart, newest, vector_text
from .words import items_named, letters, servers_named, versions_named

if TYPE_CHECKING:
    from . import Dynamo

NameOf = Callable[[str], str]


def _colour(cart: Cart) -> str:
    """A colour stands for the items of a cart."""
    return cart_text(cart)


def _colour_of(versions: Versions) -> str:
    return "siblings" if len(versions) > 1 else _colour(versions[0].cart) if versions else ""


def _label(versions: Versions) -> str:
    if len(versions) == 1:
        return versions[0].body()
    return f"{len(versions)} siblings" if versions else "no version"


def _vectors(versions: Versions) -> str:
    return versions[0].vector_text() if len(versions) == 1 else _label(versions)


def _is_empty(versions: Versions) -> bool:
    return len(versions) == 1 and not versions[0].cart


def _copy_label(versions: Versions) -> str:
    """The vector alone, but “empty [A:2]” for a cart without items."""
    return _vectors(versions) if merged_cart(versions) else _label(versions)


def _short_label(versions: Versions) -> str:
    """The vector or “empty”: beside a lie's tag or a long verb, both would not fit into a lane."""
    return "empty" if _is_empty(versions) else _vectors(versions)


# --- Messages ---


@display_of(Put).drawn_as
def put_drawn_as(message: Put, sending: Sending) -> Arrow:
    return Arrow(f"put {message.key}: {cart_text(message.cart)}", _colour(message.cart))


@display_of(Put).in_words
def put_in_words(message: Put, name_of: NameOf) -> str:
    cart = f"cart {message.key} with {items_named(message.cart)}"
    return f"Please store {cart}; my context is {vector_text(message.context)}"


@display_of(Store).drawn_as
def store_drawn_as(message: Store, sending: Sending) -> Arrow:
    hint = "" if message.home == sending.receiver else f" for {message.home.upper()}"
    label = _short_label if sending.is_lie else _copy_label
    return Arrow(f"store {label(message.versions)}{hint}", _colour_of(message.versions))


@display_of(Store).in_words
def store_in_words(message: Store, name_of: NameOf) -> str:
    copy = f"{name_of(message.home)}'s copy of cart {message.key}"
    return f"Please store {copy}: {versions_named(message.versions)}"


@display_of(Stored).drawn_as
def stored_drawn_as(message: Stored, sending: Sending) -> Arrow:
    versions = sending.cause.versions if isinstance(sending.cause, Store) else ()
    return Message.drawn_as(message, sending)._replace(colour=_colour_of(versions))


@display_of(Confirm).drawn_as
def confirm_drawn_as(message: Confirm, sending: Sending) -> Arrow:
    return Arrow(f"ok, {_vectors(message.versions)}", _colour_of(message.versions), reply=True)


@display_of(Confirm).in_words
def confirm_in_words(message: Confirm, name_of: NameOf) -> str:
    return f"Your put is stored; I have {versions_named(message.versions)}"


@display_of(Found).drawn_as
def found_drawn_as(message: Found, sending: Sending) -> Arrow:
    versions = message.versions
    label = _short_label(versions) if sending.is_lie else f"has {_copy_label(versions)}"
    return Arrow(label, _colour_of(versions), reply=True)


@display_of(Found).in_words
def found_in_words(message: Found, name_of: NameOf) -> str:
    return f"I have {versions_named(message.versions)}"


@display_of(Result).drawn_as
def result_drawn_as(message: Result, sending: Sending) -> Arrow:
    label = _short_label if sending.is_lie else _label
    return Arrow(label(message.versions), _colour_of(message.versions), reply=True)


@display_of(Result).in_words
def result_in_words(message: Result, name_of: NameOf) -> str:
    return f"I have found {versions_named(message.versions)}"


@display_of(Repair).drawn_as
def repair_drawn_as(message: Repair, sending: Sending) -> Arrow:
    return Arrow(f"repair: {_short_label(message.versions)}", _colour_of(message.versions))


@display_of(Repair).in_words
def repair_in_words(message: Repair, name_of: NameOf) -> str:
    return f"Your cart {message.key} is stale; please store {versions_named(message.versions)}"


@display_of(Handoff).drawn_as
def handoff_drawn_as(message: Handoff, sending: Sending) -> Arrow:
    return Arrow(f"hand off {_vectors(message.versions)}", _colour_of(message.versions))


@display_of(Handoff).in_words
def handoff_in_words(message: Handoff, name_of: NameOf) -> str:
    return f"I have kept cart {message.key} for you: {versions_named(message.versions)}"


@display_of(Taken).drawn_as
def taken_drawn_as(message: Taken, sending: Sending) -> Arrow:
    return Message.drawn_as(message, sending)._replace(colour=_colour_of(message.versions))


@message_phase
def phases(protocol: Dynamo, message: Message, sending: Sending) -> Phase:
    if isinstance(message, Put | Store | Stored | Confirm):
        return Phase("Put", f"needs W = {quantity(protocol.w, 'server')}")
    if isinstance(message, Get | Read | Found | Result):
        return Phase("Get", f"needs R = {quantity(protocol.r, 'server')}")
    return Phase("Read repair" if isinstance(message, Repair) else "Handoff")


# --- Nodes ---


@step_label
def labels(protocol: Dynamo, step: Step) -> str | Cell | None:
    if isinstance(step.after, Client):
        return _client_label(step, step.before, step.after)
    return _server_label(step, step.before, step.after)


def _client_label(step: Step, was: Client, me: Client) -> str | Cell | None:
    if step.request == "route":
        server = step.args["server"]
        is_chosen = me.first_choice(step.args["key"]) == server
        return f"chooses {server.upper()}" if is_chosen else f"cannot choose {server.upper()}"
    if step.request and me.number == was.number:
        return "ignores the request"
    if step.request:
        is_merge = me.action == PUT and len(me.seen.get(me.key, ())) > 1
        return f"has seen {vector_text(me.context(me.key))} and puts" if is_merge else _doing(me)
    if step.timer:
        return f"times out, asks {me.asking.upper()}"
    if not was.asking or me.asking:
        return None
    seen, cart = me.seen[me.key], cart_text(me.cart(me.key))
    if len(seen) > 1:
        return Cell("", _colour_of(seen), FINAL, f"merges: {cart}")
    note = f"reads {cart if me.cart(me.key) else 'an empty cart'}"
    return Cell("", _colour_of(seen), FINAL, note if me.action == GET else "put confirmed")


def _doing(me: Client) -> str:
    changes = {ADD: f"adds {me.item}", REMOVE: f"removes {me.item}"}
    return changes.get(me.action, f"{me.action}s cart {me.key}")


def _server_label(step: Step, was: Server, me: Server) -> str | Cell | None:
    for key, versions in me.store.items():
        if versions != was.store.get(key):
            has_received = isinstance(step.message, Put | Store | Handoff | Repair)
            note = f"stores {_copy_label(versions)}" if has_received else "repairs its copy"
            if not has_received and _is_empty(versions) and merged_cart(was.versions_of(key)):
                note = "empties its cart"
            return Cell("", _colour_of(versions), FINAL, note)
    for (key, home), versions in me.hints.items():
        if versions != was.hints.get((key, home)):
            return Cell("", _colour_of(versions), HELD, f"keeps a copy for {home.upper()}")
    if len(me.hints) < len(was.hints):
        return "deletes its copy"
    if step.timer == "answers":
        overdue = was.timed_operations().values()
        silent = {server.upper() for operation in overdue for server in operation.awaited}
        return f"gets no answer from {listed(sorted(silent))}" if silent else "times out"
    return "" if step.timer else None


@step_quorum
def quorums(protocol: Dynamo, step: Step) -> Quorum | None:
    """Finds the W or R servers with which a coordinator replies, including the coordinator."""
    was, message = step.before, step.message
    if not isinstance(was, Server):
        return None
    if isinstance(message, Put | Get):
        quorum = _counted(protocol, PUT if isinstance(message, Put) else GET, [was.id])
    elif isinstance(message, Stored | Found):
        operation = was.operations.get((message.client, message.number))
        if operation is None or step.sender in operation.answered:
            return None
        quorum = _counted(protocol, operation.kind, [*operation.answered, step.sender])
    else:
        return None
    return quorum if len(quorum.have) == quorum.needed else None


def _counted(protocol: Dynamo, kind: str, servers: Sequence[str]) -> Quorum:
    return Quorum("copies" if kind == PUT else "answers", servers, protocol.quorum(kind))


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    if me.asking:
        asks = f"asks {me.asking.upper()}"
        return Status(_doing(me), asks, Lasting.WAITING, "waits for the coordinator")
    if me.key not in me.seen:
        return Status("idle")
    seen = me.seen[me.key]
    return Status(f"cart {me.key}", _short(me.cart(me.key)), colour=_colour_of(seen))


def _short(cart: Cart) -> str:
    return cart_text(cart) if len(cart) <= 2 else quantity(len(cart), "item")


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    return Waits("the coordinator's reply", (me.asking,)) if me.asking else None


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    if me.hints:
        return Status("substitute", f"for {letters(sorted({home for _, home in me.hints}))}")
    if not me.store:
        return Status("no cart")
    if len(me.store) > 1:
        return Status(f"carts {', '.join(me.store)}")
    ((key, versions),) = me.store.items()
    return Status(f"cart {key}", _vectors(versions), colour=_colour_of(versions))


@display_of(Server).waits_for
def server_waits_for(me: Server) -> Waits | None:
    for one in me.operations.values():
        if not me.has_quorum(one):
            needed = me.protocol.quorum(one.kind)
            silent = tuple(server for server, _ in one.asked if server not in one.answered)
            quorum = _counted(me.protocol, one.kind, one.answered)
            return Waits(f"{needed - len(one.answers)} more of {needed} answers", silent, quorum)
    return None


# --- The whole run ---


def keys_in_use(view: View) -> list[str]:
    """Those that a server stores or a client has asked for last; at the start, the first key."""
    used = {one.key for one in view.each(Client) if one.number}
    for server in view.each(Server):
        used |= {*server.store, *(key for key, _ in server.hints)}
    return sorted(used) or [KEYS[0]]


def result_of(protocol: Dynamo, view: View) -> str:
    """What the servers store, of a key whose home replicas differ if there is one."""
    keys = sorted(keys_in_use(view), key=lambda key: key != view.get("c1", Client).key)
    key = next((one for one in keys if stale_homes(protocol, view, one)), keys[0])
    versions, homes = _newest_of(view, key), protocol.homes(key)
    if not versions:
        return as_far_as_fits(
            f"No server stores cart {key} yet.", f"It belongs on {servers_named(homes)}."
        )
    if stale := stale_homes(protocol, view, key):
        what = "a sibling" if len(versions) > 1 else "the newest version"
        return f"{servers_named(stale, 'lacks', 'lack')} {what} of cart {key}."
    stores = servers_named(homes, "stores", "store")
    if len(versions) > 1:
        return f"{stores} {len(versions)} siblings of cart {key}, until a client merges them."
    return f"{stores} cart {key} with {items_named(merged_cart(versions))}."


def _newest_of(view: View, key: str) -> Versions:
    return newest({version for one in view.each(Server) for version in _on_disk(one, key)})


def stale_homes(protocol: Dynamo, view: View, key: str) -> list[str]:
    versions = _newest_of(view, key)
    return [h for h in protocol.homes(key) if view.get(h, Server).store.get(key, ()) != versions]


@state_view(
    "Where is each version?",
    final="at a home replica",
    held="hinted copy",
    missing="missing",
)
def copies(protocol: Dynamo, view: Scene) -> Grid:
    """A column for each version that is on some disk, so siblings stand side by side."""
    servers, keys = list(view.each(Server)), keys_in_use(view)
    columns: dict[Any, str] = {}
    rows: dict[str, dict[Any, Cell]] = {one.id: {} for one in servers}
    for key in keys:
        stored = {version for one in servers for version in _on_disk(one, key)}
        current = newest(stored)
        if not stored:
            columns[key] = f"cart {key}"
            for home in protocol.homes(key):
                rows[home][key] = Cell(state=MISSING)
        for version in sorted(stored, key=lambda one: (one in current, one)):
            column: tuple[Any, ...] = (key, version.coordinator, version.counter)
            if column in columns:  # a lie has used the same dot
                column += (len(columns),)
            columns[column] = f"{key} {version.vector_text()}"
            for one in servers:
                if version in _on_disk(one, key):
                    rows[one.id][column] = _copy(one, key, version)
                elif one.id in protocol.homes(key) and version in current:
                    rows[one.id][column] = Cell(state=MISSING)
    homes = "; ".join(f"{letters(protocol.homes(key))} for {key}" for key in keys)
    caption = f"Home replicas: {homes}." if keys[1:] else _homes_in_words(protocol, keys[0])
    return Grid(rows, columns, caption=caption)


def _on_disk(server: Server, key: str) -> set[Version]:
    hinted = (one for (of_key, _), copy in server.hints.items() if of_key == key for one in copy)
    return {*server.store.get(key, ()), *hinted}


def _copy(server: Server, key: str, version: Version) -> Cell:
    homes = [home for (k, home), copy in server.hints.items() if k == key and version in copy]
    state, note = (HELD, f"for {letters(homes)}") if homes else (FINAL, "")
    return Cell(cart_text(version.cart), _colour(version.cart), state, note)


def _homes_in_words(protocol: Dynamo, key: str) -> str:
    substitutes = protocol.preference_list(key)[protocol.n :]
    rest = f" Substitutes: {letters(substitutes)}." if substitutes else ""
    return f"Home replicas of {key}: {letters(protocol.homes(key))}.{rest}"


@state_view("Where is each key on the ring?", final="home replica", held="substitute")
def ring_view(protocol: Dynamo, view: Scene) -> Grid:
    """Each server's place in the preference list of each key."""
    rows: dict[str, dict[Any, Cell]] = {one: {} for one in protocol.ring}
    for key in KEYS:
        for place, server in enumerate(protocol.preference_list(key), 1):
            rows[server][key] = Cell(place, state=FINAL if place <= protocol.n else HELD)
    return Grid(
        rows,
        {key: f"{key} at {KEY_POSITIONS[key]}" for key in KEYS},
        titles={one: f"{one.upper()} at {SERVER_POSITIONS[one]}" for one in protocol.ring},
        caption="A number is the server's place in the key's preference list, counted clockwise.",
    )
