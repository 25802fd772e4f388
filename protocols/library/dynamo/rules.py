"""Dynamo: the server, as a coordinator, as a home replica and as a substitute."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Node, durable, ghost, recovered, timeout, upon

from . import narration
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
from .operation import GET, PUT, Operation
from .versions import (
    Vector,
    Version,
    Versions,
    context_of,
    counter_of,
    join,
    newest,
    with_greatest_vectors,
    with_most_puts,
)

if TYPE_CHECKING:
    from . import Dynamo


class Server(Node["Dynamo"]):
    """Stores the carts of its part of the ring, and coordinates the requests that it receives."""

    store: dict[str, Versions] = durable({})  # by key
    hints: dict[tuple[str, str], Versions] = durable({})  # by key and home replica
    last_puts: dict[str, tuple[int, int]] = durable({})  # by client: its number, and the counter
    # By key: what it has written as a substitute. The hinted copy is deleted after the handoff, but
    # a later put must neither reuse a counter nor travel without the earlier versions.
    coordinated: dict[str, Versions] = durable({})
    operations: dict[tuple[str, int], Operation] = {}  # by client and number
    accepted_hints: dict[tuple[str, str], Vector] = ghost({})

    # --- Coordinator (section 4.5) ---

    @upon(Put)
    def on_put(self, sender: str, put: Put) -> None:
        """{self} stores a new version and sends it to the other home replicas."""
        last_number, counter = self.last_puts.get(sender, (0, 0))
        if put.number < last_number:
            self.because(narration.why_ignore_old_put(self, sender))
            return
        versions = self.reconcile(self.versions_of(put.key), self.coordinated.get(put.key, ()))
        if put.number == last_number:
            self.because(narration.why_repeat_put(self, sender))
        else:
            counter = counter_of(self.id, join(context_of(versions), put.context)) + 1
            version = Version(self.id, counter, put.context, put.cart)
            self.because(narration.why_create_version(self, put, version, versions))
            versions = self.reconcile(versions, (version,))
            self.last_puts[sender] = (put.number, counter)
        if self.stands_for(put.key) != self.id:
            self.coordinated[put.key] = versions
        self.keep(put.key, versions, self.stands_for(put.key))
        self.coordinate(Operation(PUT, sender, put.number, put.key, counter), versions)

    @upon(Get)
    def on_get(self, sender: str, get: Get) -> None:
        """{self} asks the other home replicas for their versions."""
        self.because(narration.why_coordinate_get(self, sender, get))
        self.coordinate(Operation(GET, sender, get.number, get.key), self.versions_of(get.key))

    def coordinate(self, operation: Operation, own: Versions) -> None:
        """The coordinator is the first of the R or W servers."""
        self.forget_abandoned(operation)
        itself = (self.id, self.stands_for(operation.key))
        operation = operation._replace(asked=(itself,)).with_answer(self.id, own)
        others = [(home, home) for home in self.protocol.homes(operation.key) if home != self.id]
        operation = self.ask(operation, others)
        if self.timed_operations().keys() - {(operation.client, operation.number)}:
            # A restart of the timer would postpone the timeout of the earlier operations.
            operation = operation._replace(is_timed=False)
        elif others:
            self.set_answer_timer()
        self.advance(operation)

    def ask(self, operation: Operation, servers_for_homes: list[tuple[str, str]]) -> Operation:
        client, number, key = operation.client, operation.number, operation.key
        for server, home in servers_for_homes:
            store = Store(client, number, key, self.result_of(operation), home)
            message = store if operation.kind == PUT else Read(client, number, key)
            self.send(server, message, narration.why_ask(self, operation, server, home))
        return operation._replace(asked=(*operation.asked, *servers_for_homes))

    @upon(Stored, Found)
    def on_answer(self, sender: str, answer: Stored | Found) -> None:
        """{self} counts the answer of {sender}."""
        operation = self.operations.get((answer.client, answer.number))
        if operation is None or sender in operation.answered:
            self.because(
                narration.why_ignore_answer(self, sender, is_repeated=operation is not None)
            )
            return
        versions = answer.versions if isinstance(answer, Found) else ()
        operation = operation.with_answer(sender, versions)
        self.because(narration.why_count_answer(self, operation, sender))
        self.advance(operation)

    def advance(self, operation: Operation) -> None:
        """Replies when the quorum is reached, and goes on until N servers have answered."""
        self.operations[operation.client, operation.number] = operation
        if len(operation.answers) == self.protocol.quorum(operation.kind):
            versions = self.result_of(operation)
            confirm = Confirm(operation.number, versions, operation.counter)
            reply = confirm if operation.kind == PUT else Result(operation.number, versions)
            self.send(operation.client, reply, narration.why_reply(self, operation))
        if not operation.silent_homes:
            self.finish(operation)
        if not self.operations:
            self.cancel_timer("answers", why="all expected answers have arrived")
        elif operation.is_timed and not self.timed_operations():
            self.set_answer_timer()

    def set_answer_timer(self) -> None:
        """Starts the timer for all open operations."""
        for name, operation in self.operations.items():
            self.operations[name] = operation._replace(is_timed=True)
        self.set_timer("answers", self.protocol.timeout, why="a server may be unreachable")

    def timed_operations(self) -> dict[tuple[str, int], Operation]:
        return {
            name: operation for name, operation in self.operations.items() if operation.is_timed
        }

    @timeout("answers", title="server timeout")
    def on_timeout(self) -> None:
        """{self} asks a substitute for each home replica that has not answered (section 4.6)."""
        self.because(narration.why_time_out(self))
        overdue = self.timed_operations()
        needs_timer = len(overdue) < len(self.operations)
        for name, operation in overdue.items():
            if substitutes := self.substitutes_for(operation):
                self.operations[name] = self.ask(operation, substitutes)
                needs_timer = True
            elif self.has_quorum(operation):
                self.finish(operation)
            else:  # only a late answer can complete it
                self.operations[name] = operation._replace(is_timed=False)
        if needs_timer:
            self.set_answer_timer()

    def substitutes_for(self, operation: Operation) -> list[tuple[str, str]]:
        """A put needs N copies even after the reply; a get needs only its quorum."""
        if operation.kind == GET and self.has_quorum(operation):
            return []
        tried = {*dict(operation.asked), *operation.answered}
        untried = (one for one in self.protocol.preference_list(operation.key) if one not in tried)
        return list(zip(untried, operation.silent_homes, strict=False))

    def has_quorum(self, operation: Operation) -> bool:
        return len(operation.answers) >= self.protocol.quorum(operation.kind)

    def result_of(self, operation: Operation) -> Versions:
        return self.reconcile(*(versions for _, versions in operation.answers))

    def finish(self, operation: Operation) -> None:
        del self.operations[operation.client, operation.number]
        if operation.kind == GET and self.protocol.read_repair:
            self.repair_stale_replicas(operation)

    def forget_abandoned(self, later: Operation) -> None:
        """A client that makes a new request no longer waits for an earlier one."""
        for (client, number), operation in list(self.operations.items()):
            if client == later.client and number < later.number and not self.has_quorum(operation):
                del self.operations[client, number]

    # --- Read repair (section 5) ---

    def repair_stale_replicas(self, operation: Operation) -> None:
        key, result = operation.key, self.result_of(operation)
        for server, versions in operation.answers:
            if versions == result or server not in self.protocol.homes(key):
                continue
            if server == self.id:
                self.keep(key, result, self.id)
            else:
                self.send(server, Repair(key, result), narration.why_repair(self, server, versions))

    @upon(Repair)
    def on_repair(self, sender: str, repair: Repair) -> None:
        """{self} stores the versions that a get has found elsewhere."""
        self.because(narration.why_store(self, repair.key, repair.versions, self.id))
        self.keep(repair.key, repair.versions, self.id)

    # --- Replica (section 4.4) ---

    @upon(Store)
    def on_store(self, sender: str, store: Store) -> None:
        """{self} stores the versions, with a hint if it is a substitute."""
        self.because(narration.why_store(self, store.key, store.versions, store.home))
        self.keep(store.key, store.versions, store.home)
        self.send(sender, Stored(store.client, store.number), narration.why_confirm_store(self))

    @upon(Read)
    def on_read(self, sender: str, read: Read) -> None:
        """{self} sends {sender} its versions of cart {key}."""
        found = Found(read.client, read.number, self.versions_of(read.key))
        self.send(sender, found, narration.why_answer_read(self, read.key))

    def keep(self, key: str, versions: Versions, home: str) -> None:
        if home == self.id:
            self.store[key] = self.reconcile(self.store.get(key, ()), versions)
            return
        if not self.hints:
            self.set_handoff_timer()
        self.hints[key, home] = self.reconcile(self.hints.get((key, home), ()), versions)
        accepted = self.accepted_hints.get((key, home), ())
        self.accepted_hints[key, home] = join(accepted, context_of(versions))

    def reconcile(self, *copies: Versions) -> Versions:
        """Syntactic reconciliation: drops the ancestors, and keeps concurrent versions."""
        versions = {one for copy in copies for one in copy}
        if self.mutated("no-siblings"):
            return with_most_puts(versions)
        if self.mutated("no-dots"):
            return with_greatest_vectors(versions)
        return newest(versions)

    def versions_of(self, key: str) -> Versions:
        hinted = (versions for (of_key, _), versions in self.hints.items() if of_key == key)
        return self.reconcile(self.store.get(key, ()), *hinted)

    def stands_for(self, key: str) -> str:
        """A substitute that coordinates takes the place of the first home replica."""
        homes = self.protocol.homes(key)
        return self.id if self.id in homes else homes[0]

    # --- Hinted handoff (section 4.6) ---

    @timeout("handoff", title="handoff timer")
    def on_handoff_timer(self) -> None:
        """{self} tries to hand off its hinted copies."""
        for (key, home), versions in self.hints.items():
            self.send(home, Handoff(key, versions), narration.why_hand_off(self, home))
        if self.mutated("deletes-hint-early"):
            self.hints = {}
        if self.hints:
            self.set_handoff_timer()

    @upon(Handoff)
    def on_handoff(self, sender: str, handoff: Handoff) -> None:
        """{self} stores the copy that {sender} has kept for it."""
        self.because(narration.why_store(self, handoff.key, handoff.versions, self.id))
        self.keep(handoff.key, handoff.versions, self.id)
        self.send(sender, Taken(handoff.key, handoff.versions), narration.why_confirm_store(self))

    @upon(Taken)
    def on_taken(self, sender: str, taken: Taken) -> None:
        """{self} deletes the hinted copy, unless it has changed since the handoff."""
        if self.hints.get((taken.key, sender)) != taken.versions:
            self.because(narration.why_keep_hint(self, taken.key, sender))
            return
        self.because(narration.why_delete_hint(self, taken.key, sender))
        del self.hints[taken.key, sender]
        if not self.hints:
            self.cancel_timer("handoff", why="no hinted copy is left")

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with the versions and hints on its disk."""
        if self.hints:
            self.set_handoff_timer()

    def set_handoff_timer(self) -> None:
        self.set_timer(
            "handoff", self.protocol.handoff, why="a substitute must hand off its hinted copies"
        )
