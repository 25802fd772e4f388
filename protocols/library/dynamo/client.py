"""Dynamo: the client, which keeps the context and merges siblings."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from protocols.kernel import Recorder, durable, ghost, recovered, request, timeout, upon

from . import narration
from .messages import Confirm, Get, Put, Result
from .operation import GET, PUT
from .ring import KEYS
from .versions import ITEMS, Cart, Vector, Versions, cart_with, context_of, join, merged_cart

if TYPE_CHECKING:
    from . import Dynamo

ADD, REMOVE = "add", "remove"
GET_BEGAN, GET_ENDED, PUT_ENDED = "get began", "get ended", "put ended"


class Client(Recorder["Dynamo"]):
    """Changes and reads shopping carts, one request at a time."""

    seen: dict[str, Versions] = durable({})  # by key: the versions in the latest reply
    coordinators: dict[str, str] = durable({})  # by key: the home replica to ask first
    # The latest request. `asking` is its coordinator, and empty once the reply has arrived.
    number: int = durable(0)
    action: str = durable("")
    key: str = durable(KEYS[0])
    item: str = durable("")
    asking: str = durable("")
    # By key, or by key and item: the counters of confirmed puts, and the contexts of removals.
    written: dict[str, Vector] = ghost({})
    added: dict[tuple[str, str], Vector] = ghost({})
    removed: dict[tuple[str, str], Vector] = ghost({})
    # Each entry has its kind, the key, and the context after a get or `written` after a put.
    records: list[tuple[int, Any]] = ghost([], in_events=False)

    @request("Add an item", key=KEYS, item=ITEMS)
    def add(self, key: str, item: str) -> None:
        """{self} adds {item} to cart {key}."""
        self.begin(ADD, key, item)

    @request("Remove an item", key=KEYS, item=ITEMS)
    def remove(self, key: str, item: str) -> None:
        """{self} removes {item} from cart {key}."""
        if not self.asking and item not in self.cart(key):
            self.because(narration.why_not_in_cart(self, key, item))
            return
        self.begin(REMOVE, key, item)

    @request("Put the merged cart", key=KEYS)
    def put(self, key: str) -> None:
        """{self} writes back all items that it has seen in cart {key}."""
        self.begin(PUT, key)

    @request("Get a cart", key=KEYS)
    def get(self, key: str) -> None:
        """{self} asks for cart {key}."""
        self.begin(GET, key)

    @request("Choose a coordinator", key=KEYS, server=lambda me: me.protocol.ring)
    def route(self, key: str, server: str) -> None:
        """{self} chooses the coordinator for cart {key}."""
        if server not in self.protocol.homes(key):
            self.because(narration.why_no_home_replica(self, key, server))
            return
        self.coordinators[key] = server
        self.narrate(f"{self.title} will send requests for cart {key} to {self.name_of(server)}.")

    def begin(self, action: str, key: str, item: str = "") -> None:
        if self.asking:
            self.because(narration.why_still_busy(self))
            return
        self.number += 1
        self.action, self.key, self.item = action, key, item
        if action == REMOVE:
            self.removed[key, item] = join(self.removed.get((key, item), ()), self.context(key))
        if action == GET:
            self.record((GET_BEGAN, key, ()))
        self.ask(self.first_choice(key))

    def ask(self, server: str) -> None:
        self.asking = server
        if self.action == GET:
            self.send(server, Get(self.number, self.key), narration.why_get(self))
        else:
            put = Put(self.number, self.key, self.new_cart(), self.context(self.key))
            self.send(server, put, narration.why_put(self))
        self.set_timer("reply", self.protocol.client_timeout, why="the coordinator may be down")

    # A repeated put keeps its context, so it supersedes nothing that the first attempt would not.
    # It relies on the invariant that a dot names only one version.
    @timeout("reply", title="client timeout")
    def on_timeout(self) -> None:
        """{self} asks the next server of the preference list."""
        servers = self.protocol.preference_list(self.key)
        following = servers[(servers.index(self.asking) + 1) % len(servers)]
        self.because(narration.why_ask_next_server(self, following))
        self.ask(following)

    @upon(Confirm, Result)
    def on_reply(self, sender: str, reply: Confirm | Result) -> None:
        """{self} keeps the versions of the reply: they are the context of its next put."""
        if not self.asking or reply.number != self.number:
            self.because(narration.why_ignore_late_reply(self, sender))
            return
        self.seen[self.key], self.asking = reply.versions, ""
        if sender in self.protocol.homes(self.key):
            self.coordinators[self.key] = sender
        if isinstance(reply, Confirm):
            self.note_confirmed(((sender, reply.counter),))
        else:
            self.record((GET_ENDED, self.key, self.context(self.key)))
        self.because(narration.why_finish(self))
        self.cancel_timer("reply", why="the reply has arrived")

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with the carts that it has seen."""
        if self.asking:
            self.because(narration.why_resume(self))
            self.ask(self.asking)

    def first_choice(self, key: str) -> str:
        return self.coordinators.get(key, self.protocol.homes(key)[0])

    def cart(self, key: str) -> Cart:
        """The application's reconciliation: the union of all siblings."""
        return merged_cart(self.seen.get(key, ()))

    def context(self, key: str) -> Vector:
        return context_of(self.seen.get(key, ()))

    def new_cart(self) -> Cart:
        items = set(self.cart(self.key))
        return cart_with(items - {self.item} if self.action == REMOVE else items | {self.item})

    def note_confirmed(self, dot: Vector) -> None:
        key, item = self.key, self.item
        self.written[key] = join(self.written.get(key, ()), dot)
        self.record((PUT_ENDED, key, self.written[key]))
        if self.action == ADD:
            self.added[key, item] = join(self.added.get((key, item), ()), dot)
