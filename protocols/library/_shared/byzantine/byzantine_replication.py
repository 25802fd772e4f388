"""Replicas of which some may lie, and a client that needs f + 1 equal replies."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any, ClassVar, Final

from protocols.kernel import (
    Arrow,
    Formula,
    Lasting,
    Message,
    Node,
    Protocol,
    Seat,
    Sending,
    Status,
    View,
    Violation,
    Waits,
    among,
    formula,
    liveness,
    param,
    quantity,
    request,
    safety,
    started,
    timeout,
    upon,
    whole,
)
from protocols.services import quorums

from ..texts.shortened_lists import all_or_named, listed_or_counted

CLIENT: Final = "client"
OPERATIONS: Final = ("a", "b", "c")
CLIENT_RULES: Final = "Castro & Liskov 1999, §4.1"
ASK_PRIMARY: Final = f"{CLIENT_RULES}: the client sends a request to the primary"
ASK_ALL: Final = f"{CLIENT_RULES}: without a result in time, the client asks all replicas"
ACCEPT: Final = f"{CLIENT_RULES}: the client accepts a result that f + 1 replicas report"
TRIES: Final = 2  # how often the client repeats a request


def _operation(number: int) -> str:
    """The name of the client's operation, counted from 0: a to z, then a2 to z2, and so on."""
    lap, letter = divmod(number, 26)
    return chr(ord("a") + letter) + (str(lap + 1) if lap else "")


class _AboutOperation(Message):
    def drawn_as(self, sending: Sending) -> Arrow:
        """In the colour of the operation."""
        return super().drawn_as(sending)._replace(colour=f"operation {self.body()['op']}")


class Request(_AboutOperation, label="Request {op}", says="Please execute operation {op}"):
    """The client asks a replica to execute an operation."""

    op: str = among(*OPERATIONS)


class Reply(
    _AboutOperation, label="Reply {op}: result {result}", reply=True,
    says="I have executed operation {op}, and the result is {result}",
):  # fmt: skip
    """A replica tells the client the result: the operation's position in the execution order."""

    view: int
    op: str
    result: int = whole(1, 4)


class ReplicatedService(Protocol):
    """Replicas of which f may lie, and one client."""

    f: int = param(
        1, lo=1, hi=2, label="Byzantine faults tolerated (f)",
        help="The run has 3f + 1 replicas, of which at most f may crash or lie.",
    )  # fmt: skip
    requests: int = param(
        1, lo=1, hi=3, label="Operations",
        help="The client requests this many operations, one after the other.",
    )  # fmt: skip
    patience: int = param(
        8, lo=5, hi=60, label="View timeout",
        help="A backup waits this many ticks for an operation; each failed view doubles the wait.",
    )  # fmt: skip

    def seats(self) -> list[Seat]:
        """The client, and replicas 0 to 3f."""
        first, second = self.roles
        n = quorums.nodes_needed(self.f)
        replicas = [Seat(str(i), second, f"Replica {i}") for i in range(n)]
        return [Seat(CLIENT, first, "Client"), *replicas]


def cost(text: str, source: str, of: Callable[[int], float]) -> Formula:
    """The messages for one operation, by the number of replicas."""
    about = "All replicas are honest"
    declared = formula("messages sent", text, source=source, over="f", about=about)
    return declared(lambda one: of(quorums.nodes_needed(one.f)) * one.requests)


class Executor[A: Protocol](Node[A]):
    """A replica with the operations that it has executed, in order."""

    chips: ClassVar[tuple[str, ...]] = ("executed",)
    display: ClassVar[dict[str, str]] = {"executed": "list"}
    executed: list[str] = []
    unit: ClassVar[str] = "operation"  # what the list holds, for sentences

    def _operations(self) -> list[str]:
        """Lists what has taken effect, without entries that only fill a position."""
        return self.executed


class Client[P: ReplicatedService](Node[P]):
    """Requests one operation after the other."""

    chips: ClassVar[tuple[str, ...]] = ("results",)
    asking: str = ""  # the current operation, then those that wait for it: "b c d"
    view: int = 0
    tries: int = 0
    replies: dict[str, int] = {}
    results: dict[str, int] = {}

    @property
    def _current(self) -> str:
        return self.asking.partition(" ")[0]

    @started
    def begin(self) -> None:
        """{self} requests operation {asking}."""
        self._ask(OPERATIONS[0])

    @request("Request an operation")
    def submit(self) -> None:
        """{self} requests operation {asking}."""
        done = len(self.results)
        if not self.asking:
            self._ask(_operation(done))
            return
        new = max(done + len(self.asking.split()), self.protocol.requests)
        self.asking = " ".join(map(_operation, range(done, new + 1)))
        self.narrate(_why_request_later(self, new))

    @upon(Reply)
    def hear(self, sender: str, reply: Reply) -> None:
        """{self} accepts result {result} for operation {op} once f + 1 replicas report it."""
        self.narrate(_why_note_reply(self, sender, reply))
        if reply.op != self._current:
            self.because(f"{self.title} is not waiting for a result of operation {reply.op}")
            return
        self.replies[sender] = reply.result
        self.view = max(self.view, reply.view)
        equal = sum(result == reply.result for result in self.replies.values())
        need = quorums.one_honest(self.protocol.f)
        self.because(_why_count_reply(self, reply, equal, need), ACCEPT)
        if equal >= need:
            self._believe(reply.result)

    @timeout("retry", title="retry timeout", countdown=True)
    def ask_all(self) -> None:
        """{self} times out and sends its request to all replicas."""
        self.narrate(_why_time_out(self))
        self.tries += 1
        self.send(self.others, Request(self._current), _why_ask_all(self), ASK_ALL)
        self._wait()

    def shown_as(self) -> Status:
        """The operation whose result the client waits for; a restarted client requests nothing."""
        if not self._current:
            # Not the last item: a dict is sorted by its keys, and a2 comes after z.
            last = self.results.get(_operation(len(self.results) - 1)) if self.results else None
            return Status("idle" if last is None else f"has result {last}")
        reason = f"waits for {quorums.one_honest(self.protocol.f)} equal replies"
        return Status("waiting", f"operation {self._current}", Lasting.WAITING, reason)

    def waits_for(self) -> Waits | None:
        """For enough equal replies."""
        silent = tuple(one for one in self.others if one not in self.replies)
        need = quorums.one_honest(self.protocol.f)
        return Waits(f"{need} equal replies", silent) if self._current else None

    def _believe(self, result: int) -> None:
        self.results[self._current] = result
        self.narrate(f"{self.title} accepts result {result} for operation {self._current}.")
        done = f"{self.title} has accepted a result for operation {self._current}"
        waiting = self.asking.partition(" ")[2]
        self.asking, self.replies, self.tries = "", {}, 0
        self.cancel_timer("retry", why=done)
        if waiting:
            self._ask(waiting)
        elif len(self.results) < self.protocol.requests:
            self._ask(OPERATIONS[len(self.results)])

    def _ask(self, operations: str) -> None:
        self.asking = operations
        primary = self.others[self.view % len(self.others)]
        why = f"{self.name_of(primary)} is the primary of view {self.view}"
        self.send(primary, Request(self._current), why, ASK_PRIMARY)
        self._wait()

    def _wait(self) -> None:
        """Longer every time, and only a few times, so that every run ends."""
        if self.tries < TRIES:
            ticks = self.protocol.patience * 2 ** (self.tries + 1)
            why = f"a faulty primary may ignore the request for operation {self._current}"
            self.set_timer("retry", ticks, why=why)


def _why_request_later[P: ReplicatedService](me: Client[P], number: int) -> str:
    later = f"operation {_operation(number)} after operation {_operation(number - 1)}"
    return f"{me.title} will request {later}."


def _why_note_reply[P: ReplicatedService](me: Client[P], sender: str, reply: Reply) -> str:
    result = f"result {reply.result} for operation {reply.op}"
    return f"{me.title} receives {result} from {me.name_of(sender)}."


def _why_count_reply[P: ReplicatedService](
    me: Client[P], reply: Reply, equal: int, need: int
) -> str:
    have = f"{me.title} has result {reply.result} from {quantity(equal, 'replica')}"
    return f"{have}, and needs the same result from at least {need}"


def _why_time_out[P: ReplicatedService](me: Client[P]) -> str:
    again = f"sends the request for operation {me._current} to all replicas"
    return f"{me.title} times out and {again}."


def _why_ask_all[P: ReplicatedService](me: Client[P]) -> str:
    need = f"{quorums.one_honest(me.protocol.f)} equal replies"
    return f"{me.title} has not received {need} for operation {me._current} in time"


def _has_forgotten(view: View) -> bool:
    """Whether a crash may have erased what an honest replica had executed."""
    crashed = (one for one in view.honest(Executor) if one.id in view.faulty)
    return any(not one.fields[one.field_numbers["executed"]].durable for one in crashed)


def _results(replicas: Iterable[Executor[Any]], op: str) -> set[int]:
    """The results that these replicas have computed for the operation and still remember."""
    return {one.executed.index(op) + 1 for one in replicas if op in one.executed}


def executed_in_words(view: View) -> str:
    """Which honest replicas have executed the most, and what."""
    everyone, honest = list(view.each(Executor)), view.honest(Executor)
    unit = everyone[0].unit
    most = max((replica._operations() for replica in honest), key=len, default=[])
    if not most and _has_forgotten(view):
        return f"No honest replica remembers any executed {unit}."
    if not most:
        return f"No honest replica has executed any {unit}."
    furthest = [replica for replica in honest if replica._operations() == most]
    who = all_or_named(furthest, len(everyone), "replica")
    return f"{who} executed {listed_or_counted(most, unit)}."


def _has_executed(_: Any, view: View) -> bool:
    return any(one.executed for one in view.honest(Executor))


def _has_result(_: Any, view: View) -> bool:
    return any(one.results for one in view.honest(Client))


def _has_requested(_: Any, view: View) -> bool:
    return any(one.asking or one.results for one in view.up(Client))


@safety(
    "No two honest replicas execute different operations at the same position",
    title="Total order",
    premise=_has_executed,
)
def same_order(_: Any, view: View) -> str | None:
    """One replica may have executed fewer operations than another, but no different ones."""
    replicas = view.honest(Executor)
    if not replicas:
        return None
    first = max(replicas, key=lambda one: len(one.executed))
    for one in replicas:
        if one.executed == first.executed[: len(one.executed)]:
            continue
        for place, (mine, other) in enumerate(zip(one.executed, first.executed, strict=False), 1):
            if mine != other:
                said = f"At position {place}, {one.title} has executed {one.unit} {mine}"
                said = f"{said}, but {first.title} has executed {first.unit} {other}."
                # A grid names the cell by position and replica, and a tree of blocks by its chain.
                cells, steps = dict[Any, str](), dict[Any, str]()
                for replica in (one, first):
                    chain = tuple(replica.executed[:place])
                    cells[place, replica.id] = f"{replica.title} executed {chain[-1]}"
                    # A tree knows only the step of the first replica that has executed a block.
                    cells[chain] = f"executed {chain[-1]}"
                    if len(replica.executed) == place:
                        cells[chain] = cells[place, replica.id]
                        steps[chain] = f"{replica.id}.executed"
                subjects = (f"{one.id}.executed", f"{first.id}.executed")
                return Violation(said, *subjects, cells=cells, steps=steps)
    return None


@safety(
    "An honest replica computed every result that the client accepts",
    title="Reply integrity",
    premise=_has_result,
)
def believed(_: Any, view: View) -> str | None:
    """Of f + 1 replicas that report the same result, at least one is honest."""
    for client in view.honest(Client):
        # Nearly all results are those of one replica, and need no search in all of them.
        computed = max((one.executed for one in view.honest(Executor)), key=len, default=[])
        first_places = dict(zip(reversed(computed), range(len(computed), 0, -1), strict=True))
        for op, result in client.results.items():
            if first_places.get(op) != result and _is_invented(view, op, result, client.protocol.f):
                said = f"{client.title} has accepted result {result} for operation {op}"
                return f"{said}, but no honest replica computed this result."
    return None


def _is_invented(view: View, op: str, result: int, f: int) -> bool:
    """Whether no honest replica has ever computed a result that f + 1 replicas have reported.

    After a crash, the replicas that computed it may have forgotten it. The result then counts as
    invented only if f + 1 replicas lie and all replicas that remember a result have another one.
    """
    if not _has_forgotten(view):
        return result not in _results(view.honest(Executor), op)
    remembered = _results(view.each(Executor), op)
    return len(view.traitors) > f and bool(remembered) and result not in remembered


@liveness(
    "A live client gets a result for every operation that it has requested since its last start",
    title="Termination",
    premise=_has_requested,
)
def answered(protocol: Any, view: View) -> str | None:
    """Needs a quorum of honest replicas and messages that arrive in time.

    A crash erases the client's requests and results, so only those since its restart count.
    """
    for one in view.up(Client):
        got = len(one.results)
        if one.asking or (got < protocol.requests and one.id not in view.faulty):
            return f"The client has no result for operation {_operation(got)}."
    return None
