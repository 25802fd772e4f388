"""Servers keep copies of a value; the sizes of two quorums decide whether reads may be stale.

## The idea

N servers keep copies of one value. Each copy has a version number. A write sends the new value to
all servers and ends as soon as a fixed number of servers, W, have stored the value. A read asks all
servers, waits for a fixed number of answers, R, and returns the value with the highest version
number. Reads and writes do not wait for the slowest servers.

A group of servers that is large enough for a request is called a quorum. W is the size of a write
quorum, and R is the size of a read quorum.

## Why R + W must be greater than N

If the sizes of a read quorum and a write quorum add up to more than the number of servers, the two
quorums share at least one server. At least one answer to each read then comes from a server that
has stored the last finished write. The version number shows the client which answer is the newest.

If the two quorums are so small that they share no server, all answers to a read may come from
servers that have missed the last write. A read that returns an old value is called a stale read.

## Several writers

This store has a single client, which counts the versions by itself. For stores with several
writers, Gifford also requires that a write quorum contains more than half of the servers. Any two
write quorums then have at least one server in common. If two clients write at the same time, the
common server notices the conflict.

## How to choose R and W

Small quorums make requests faster and tolerate more crashed servers. Amazon's Dynamo and similar
databases let each application choose R and W. An application that chooses very small quorums gets
fast answers, but its reads may be stale. With three servers, the following quorum sizes prevent
stale reads:

- Write quorum 3 and read quorum 1: reads are fast, but a write needs all three servers.
- Write quorum 1 and read quorum 3: writes are fast, but a read needs all three servers.
- Write quorum 2 and read quorum 2: reads and writes both work while one server is down.

## Where it fails

While a write is still running, one read may return the new value and the next read the old value,
even if every read quorum shares a server with every write quorum. The ABD register does not allow
such results: its readers write the value back to a majority before they return the value.

## What to look for

- Set both quorums to 1 and delay messages: a read can return an old value.
- Set both quorums to 2 of 3 servers: no delay makes a read miss a finished write.
- Crash servers: a request still ends if as many servers are alive as its quorum needs.

## Sources

- D. Gifford: Weighted Voting for Replicated Data. SOSP, 1979. Here every server has one vote.
  https://doi.org/10.1145/800215.806583
- G. DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store. SOSP, 2007. N, R and W.
  https://doi.org/10.1145/1294261.1294281
"""

from __future__ import annotations

from collections import Counter
from typing import ClassVar

from protocols.kernel import (
    FINAL,
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Intervals,
    Lasting,
    Message,
    Mutation,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    View,
    Violation,
    Waits,
    durable,
    faults,
    formula,
    ghost,
    liveness,
    param,
    quantity,
    recovered,
    request,
    safety,
    state_view,
    upon,
    usual_request,
)
from protocols.services.shared_accidents import accidents_of

IDLE, WRITING, READING = "idle", "writing", "reading"
INITIAL = "v0"


class Put(
    Message,
    label="Put {value}, version {version}",
    tint="value",
    says="Please store value {value} as version {version}",
):
    """The client asks every server to store a new value."""

    version: int
    value: str


class Stored(
    Message,
    label="Stored version {version}",
    reply=True,
    says="I have stored version {version} or a newer one",
):
    """A server tells the client that the server has stored the value or a newer one."""

    version: int

    def drawn_as(self, sending: Sending) -> Arrow:
        value = sending.cause.value if isinstance(sending.cause, Put) else ""
        return super().drawn_as(sending)._replace(colour=value)


class Get(Message, says="Which value do you have?"):
    """The client asks every server for its value."""

    number: int


class Held(
    Message,
    label="{value}, version {version}",
    tint="value",
    says="I have value {value}, version {version}",
    reply=True,
):
    """A server tells the client its value."""

    number: int  # of the client's read
    version: int
    value: str


class Client(Node["QuorumStore"]):
    """Writes and reads the value, one request at a time."""

    chips: ClassVar[tuple[str, ...]] = ("result",)
    phase: str = IDLE
    wish: str = ""
    result: str | None = None
    version: int = durable(0)
    number: int = durable(0)
    answers: dict[str, tuple[int, str]] = {}
    done: list[tuple[str, int, str]] = ghost([])

    @request("Write", value=("a", "b", "c"))
    def write(self, value: str) -> None:
        """{self} starts to write value {value}."""
        if self.phase != IDLE:
            self.because(why_still_busy(self))
            return
        self.phase, self.wish, self.answers = WRITING, value, {}
        self.version += 1
        self.send(self.protocol.servers, Put(self.version, value), why_put(self))

    @upon(Stored)
    def on_stored(self, sender: str, stored: Stored) -> None:
        """{self} learns that {sender} has stored version {version}."""
        if self.phase != WRITING or stored.version != self.version:
            self.because(why_ignore_late_answer(self, sender))
            return
        self.answers[sender] = (self.version, self.wish)
        self.because(why_count_confirmation(self))
        if len(self.answers) >= self.protocol.w:
            self.finish("written", self.version, self.wish)

    @request("Read")
    def read(self) -> None:
        """{self} starts a read."""
        if self.phase != IDLE:
            self.because(why_still_busy(self))
            return
        self.phase, self.answers = READING, {}
        self.number += 1
        self.send(self.protocol.servers, Get(self.number), why_get(self))

    @upon(Held)
    def on_held(self, sender: str, held: Held) -> None:
        """{self} learns that {sender} has value {value}, version {version}."""
        if self.phase != READING or held.number != self.number:
            self.because(why_ignore_late_answer(self, sender))
            return
        self.answers[sender] = (held.version, held.value)
        self.because(why_count_answer(self))
        if len(self.answers) >= self.protocol.r:
            version, value = max(self.answers.values())
            if self.mutated("takes-last"):
                version, value = held.version, held.value
            self.finish("read", version, value)

    def finish(self, kind: str, version: int, value: str) -> None:
        self.phase, self.result = IDLE, value
        self.done.append((kind, version, value))
        self.because(why_finish(self))

    def waits_for(self) -> Waits | None:
        """For the answers that the quorum still lacks."""
        needed = {WRITING: self.protocol.w, READING: self.protocol.r}.get(self.phase, 0)
        rest = tuple(one for one in self.protocol.servers if one not in self.answers)
        more = needed - len(self.answers)
        return Waits(f"{more} more of {needed} answers", rest) if needed else None

    def shown_as(self) -> Status:
        """The answers to its running request, or the result of the last one."""
        if self.phase == IDLE:
            if self.result is None:
                return Status(IDLE)
            return Status(f"{'read' if self.done[-1][0] == 'read' else 'wrote'} {self.result}")
        writes = self.phase == WRITING
        name, needed = (
            (f"writing {self.wish}", self.protocol.w) if writes else (READING, self.protocol.r)
        )
        answers = f"{len(self.answers)} of {quantity(needed, 'answer')}"
        return Status(
            name, answers, Lasting.WAITING, "waits for a quorum", self.wish if writes else ""
        )


class Server(Node["QuorumStore"]):
    """Keeps one copy of the value and its version number."""

    chips: ClassVar[tuple[str, ...]] = ("value", "version")
    version: int = durable(0)
    value: str = durable(INITIAL)

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with value {value}, version {version}."""
        if self.mutated("in-memory"):
            self.version, self.value = 0, INITIAL
        self.because(why_restart(self))

    @upon(Put)
    def on_put(self, sender: str, put: Put) -> None:
        """{self} stores value {value} as version {version}."""
        if put.version > self.version:
            self.because(why_store(self, put))
            self.version, self.value = put.version, put.value
        else:
            self.because(why_keep_value(self, put))
        self.send(sender, Stored(put.version), why_confirm(self))

    @upon(Get)
    def on_get(self, sender: str, get: Get) -> None:
        """{self} answers the read request of {sender}."""
        self.send(sender, Held(get.number, self.version, self.value), why_answer(self))

    def shown_as(self) -> Status:
        return Status(f"value {self.value}", f"version {self.version}", colour=self.value)


# Narration: the sentences for the steps above. None of them decides anything.

WRITE = "Gifford 1979: a write ends when a write quorum has stored the value"
READ = "Gifford 1979: a read collects the answers of a read quorum and returns the newest value"
NEWER = "Gifford 1979: the higher version number belongs to the newer value"


def why_still_busy(me: Client) -> Explanation:
    return Explanation(narration=f"{me.title} starts nothing new: it is still {me.phase}.")


def why_put(me: Client) -> Explanation:
    quorum = f"{me.protocol.w} of {me.protocol.n} servers"
    return Explanation(f"the write ends when {quorum} have stored version {me.version}", WRITE)


def why_get(me: Client) -> Explanation:
    quorum = f"{me.protocol.r} of {me.protocol.n} servers"
    return Explanation(f"the read needs answers from {quorum}", READ)


def why_ignore_late_answer(me: Client, server: str) -> Explanation:
    why = f"{me.title} no longer waits for answers to this request"
    ignores = f"{me.title} ignores the late answer from {me.name_of(server)}."
    return Explanation(why, narration=ignores)


def why_count_confirmation(me: Client) -> Explanation:
    why = f"{len(me.answers)} of {me.protocol.w} needed servers have confirmed the write"
    return Explanation(why, WRITE)


def why_count_answer(me: Client) -> Explanation:
    why = f"{len(me.answers)} of {me.protocol.r} needed servers have answered the read"
    return Explanation(why, READ)


def why_finish(me: Client) -> Explanation:
    kind, version, value = me.done[-1]
    return Explanation(narration=f"{me.title} has {kind} value {value}, version {version}.")


def why_restart(me: Server) -> str:
    if me.mutated("in-memory"):
        return f"{me.title} stores its copy only in memory, so the copy is lost"
    return f"{me.title} stores its copy on disk, so the copy survives"


def why_store(me: Server, put: Put) -> Explanation:
    return Explanation(f"version {put.version} is newer than version {me.version}", NEWER)


def why_keep_value(me: Server, put: Put) -> Explanation:
    why = f"version {put.version} is not newer than version {me.version}"
    return Explanation(why, NEWER, f"{me.title} keeps value {me.value}, version {me.version}.")


def why_confirm(me: Server) -> Explanation:
    return Explanation(f"{me.title} has stored version {me.version}", WRITE)


def why_answer(me: Server) -> Explanation:
    return Explanation(f"{me.title} has value {me.value}, version {me.version}", READ)


def _versioned(value: str, version: int) -> str:
    """“a (2)”: the client may write the same value twice."""
    return f"{value} ({version})" if version else value


class QuorumStore(Protocol):
    """One value on several servers, and one client that writes and reads the value."""

    title = "Quorum store"
    family = "Replication"
    shelf = 58
    links = "may delay and reorder messages, but lose none"
    faults = frozenset(Fault) - {Fault.TRAITOR, Fault.TIMER}
    roles = (Client, Server)
    layout = "star: Client"
    messages = (Put, Stored, Get, Held)
    accidents = accidents_of("quorum-store")
    compare = ("abd-register",)

    n: int = param(
        3,
        lo=2,
        hi=7,
        label="Servers (N)",
        help="The number of servers; each server keeps one copy of the value.",
    )
    w: int = param(2, lo=1, hi=7, label="Write quorum (W)",
        help="A write ends when this many servers have stored the value.")  # fmt: skip
    r: int = param(2, lo=1, hi=7, label="Read quorum (R)",
        help="A read ends when this many servers have answered.")  # fmt: skip

    mutations = {
        "takes-last": Mutation("A read returns the last answer instead of the newest value",
            "The last answer may come from a server that has missed the write.",
            ("reads_its_writes",)),
        "in-memory": Mutation("The servers keep their copies only in memory",
            "A server that restarts has lost its copy, but still answers reads.",
            ("reads_its_writes",)),
    }  # fmt: skip

    @property
    def servers(self) -> tuple[str, ...]:
        """The ids s1, s2, …"""
        return tuple(f"s{i}" for i in range(1, self.n + 1))

    def seats(self) -> list[Seat]:
        """The client, then the servers."""
        return [Seat("c", Client, "Client"), *(Seat(s, Server, s.upper()) for s in self.servers)]

    def check(self) -> str | None:
        """A quorum has at most as many members as there are servers."""
        large = max(self.w, self.r) > self.n
        return f"W and R must not be greater than N, which is {self.n}." if large else None

    def tolerates(self) -> Budget:
        """The servers outside the larger quorum may crash; no fault at all if R + W <= N."""
        if self.r + self.w <= self.n:
            said = (
                f"R + W is {self.r + self.w}, which is not greater than N = {self.n}: a read may "
            )
            said += "miss a finished write."
            return Budget(nothing=said)
        slow = self.faults - faults(Fault.CRASH, Fault.DROP, Fault.PARTITION)
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        return Budget(
            self.n - max(self.w, self.r), faults(Fault.CRASH), slow, of=self.n, exempt=clients
        )

    def result_of(self, view: View) -> str:
        """The last finished request, and how many servers store the newest value."""
        done = view.get("c", Client).done
        said = (
            f"The client has {done[-1][0]} value {done[-1][2]}."
            if done
            else "No request has ended."
        )
        copies = [(one.version, one.value) for one in view.each(Server)]
        newest = max(copies)
        return f"{said} Value {newest[1]} is on {copies.count(newest)} of {self.n} servers."

    @formula("messages sent", "2N for each write and each read", asked=True)
    def messages_sent(self, asked: Counter[str]) -> float:
        """The client asks all servers, and all servers answer, whatever W and R are."""
        return 2 * self.n * asked.total()

    @usual_request("write", "Write a value", "")
    def idle_clients(self, view: View) -> list[Client] | str:
        ready = [one for one in view.each(Client) if one.phase == IDLE]
        return ready or "The client is still busy."

    @state_view("Did the read see the last write?", final="finished request")
    def history(self, view: Scene) -> Intervals:
        """The requests, each under its position in `done`, above the values of the servers."""
        client = view.get("c", Client)
        write = Cell(f"write {_versioned(client.wish, client.version)}", client.wish)
        running = {WRITING: write, READING: Cell("read")}.get(client.phase)
        rows = {"c": (len(client.done), running) if running else None}
        for one in view.each(Server):
            rows[one.id] = (one.version, Cell(_versioned(one.value, one.version), one.value))
        results = {}
        if client.done:
            what, version, value = client.done[-1]
            text = f"{'read' if what == 'read' else 'write'} {_versioned(value, version)}"
            results["c", len(client.done) - 1] = Cell(text, value, FINAL)
        sign, verb = (">", "always") if self.r + self.w > self.n else ("≤", "need not")
        sizes = f"R + W {sign} N ({self.r} + {self.w} {sign} {self.n})"
        caption = f"{sizes}: read and write quorums {verb} overlap. Versions are in brackets."
        return Intervals(rows, results, caption=caption)

    @safety(
        "A read never returns an older value than the client has written or read before",
        title="Read your writes",
    )
    def reads_its_writes(self, view: View) -> str | None:
        """Of finished requests: the client makes one request at a time."""
        written = 0, INITIAL
        done = view.get("c", Client).done
        for at, (what, version, value) in enumerate(done):
            if what == "read" and version < written[0]:
                said = (
                    f"The client has written value {written[1]}, but a later read returns {value}."
                )
                newer = [one[1:] for one in done].index(written)
                cells = {("c", newer): "", ("c", at): f"stale read, misses version {written[0]}"}
                return Violation(said, "c.result", cells=cells)
            written = max(written, (version, value))
        return None

    @liveness("Every write and every read of a live client ends", title="Termination")
    def finished(self, view: View) -> str | None:
        """Needs W live servers for a write and R for a read."""
        busy = [one.phase for one in view.up(Client) if one.phase != IDLE]
        what = "write" if busy == [WRITING] else "read"
        return f"The client has started a {what} that has not ended yet." if busy else None

    free_play = FreePlay("do=request:c:write:value=a@0&do=request:c:read@4")
    presets = (
        Preset("gone", "Stale read: R + W is not greater than N",
            "r=1&do=request:c:write:value=a@0&do=delay:c~s3.Put:9&do=request:c:read@4"
            "&do=delay:c~s1.Get:2&do=delay:c~s2.Get:2",
            "S1 and S2 store value a, but the message to S3 is late. The next read waits for only "
            "one answer and returns the old value v0 from S3.",
            "Set “Read quorum (R)” to 2: the read then also waits for S1 or S2 and gets value a.",
            action=Action("Set “Read quorum (R)” to 2",
                "do=request:c:write:value=a@0&do=delay:c~s3.Put:9&do=request:c:read@4"
                "&do=delay:c~s1.Get:2&do=delay:c~s2.Get:2",
                ("reads_its_writes=holds", "c.result=a"))),
        Preset("overlap", "R + W > N: the read sees the last write",
            "do=request:c:write:value=a@0&do=delay:c~s3.Put:9&do=request:c:read@4"
            "&do=delay:c~s1.Get:2&do=delay:c~s2.Get:2",
            "S3 has not received value a yet and answers the read with the old value v0. The read "
            "waits for a second answer, which contains value a with a higher version.",
            "Delay the answer from S2 by 9 ticks: the read then gets value a from S1.",
            beside="gone",
            action=Action("Delay the answer from S2 by 9 ticks", "&do=delay:s2~c.Held:9",
                ("c.result=a", "c.answers~s1"))),
        Preset("quick-reads", "Read one, write all: R = 1 and W = N",
            "w=3&r=1&do=request:c:write:value=a@0&do=request:c:read@4&do=request:c:read@8",
            "The write waits until all three servers have stored value a. Every later read needs "
            "only one answer.",
            "Crash S3 at tick 1: the write then never ends, because all three servers must store "
            "the value.",
            action=Action("Crash S3 at tick 1", "&do=crash:s3@1",
                ("finished=violated", "c.phase=writing"))),
        Preset("one-down", "Majority quorums tolerate one crashed server",
            "do=crash:s1@0&do=request:c:write:value=a@1&do=request:c:read@5",
            "S1 is down. The write and the read each need only two servers, and S2 and S3 answer.",
            "Crash S2 at tick 4 too: the read then waits forever for a second answer.",
            action=Action("Crash S2 at tick 4 too", "&do=crash:s2@4",
                ("finished=violated", "c.phase=reading"))),
        Preset("takes-last", "Stale read: the client ignores version numbers",
            "mutation=takes-last&do=request:c:write:value=a@0&do=delay:c~s3.Put:9"
            "&do=request:c:read@4&do=delay:c~s3.Get:1&do=delay:c~s2.Get:2",
            "S1 answers the read with value a, and S3 answers with the old value v0. The read "
            "returns v0, because the answer of S3 arrived last.",
            "Fix the bug: the read then returns value a, which has the higher version.",
            action=Action("Fix the bug",
                "do=request:c:write:value=a@0&do=delay:c~s3.Put:9&do=request:c:read@4"
                "&do=delay:c~s3.Get:1&do=delay:c~s2.Get:2",
                ("reads_its_writes=holds", "c.result=a"))),
        Preset("in-memory", "Stale read: a restarted server has lost its copy",
            "mutation=in-memory&do=request:c:write:value=a@0&do=delay:c~s3.Put:9&do=crash:s2@4"
            "&do=recover:s2@5&do=request:c:read@6&do=delay:c~s1.Get:2",
            "S1 and S2 store value a. S2 crashes and restarts without its copy. The read gets the "
            "old value v0 from S2 and also from S3, which has not received value a yet.",
            "Fix the bug: S2 then restarts with value a from its disk.",
            action=Action("Fix the bug",
                "do=request:c:write:value=a@0&do=delay:c~s3.Put:9&do=crash:s2@4&do=recover:s2@5"
                "&do=request:c:read@6&do=delay:c~s1.Get:2", ("s2.value=a", "c.result=a"))),
    )  # fmt: skip
