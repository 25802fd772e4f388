"""Servers keep copies of one value, and clients use the copies like a single memory cell.

## The idea

A register is a memory cell that clients can read and write. A register on one server is lost when
that server crashes. The ABD register keeps a copy of the value on each of n servers. The name ABD
stands for the authors Attiya, Bar-Noy and Dolev.

A client sends each request to all servers and waits for answers from a majority. Fewer than half of
the servers may therefore be slow or down. Any two majorities have at least one server in common. A
client that asks a majority therefore always reaches a server with the latest finished write.

Every copy has a timestamp: a sequence number and the writer's name. A server replaces its copy only
by a value whose timestamp is higher than that of the copy.

## How a write works

- Step 1: the writer increases its sequence number and sends the new value with its timestamp to all
  servers.
- Step 2: each server stores the new value, unless the server already has a newer one, and sends an
  Ack.
- Step 3: the write ends when a majority of the servers has sent an Ack.

If there are several writers, a writer first asks a majority for the highest sequence number and
adds 1 to it. If two writers choose the same sequence number, the value of the writer with the
higher name counts as newer.

## How a read works

- Step 1: the reader asks all servers for their copies and waits for a majority of answers.
- Step 2: the reader chooses the value with the highest timestamp.
- Step 3, the write-back: the reader sends the chosen value to all servers and waits until a
  majority has stored the value.
- Step 4: the reader returns the value.

## Why readers must write

A write may still be running when a reader asks for the value. An unfinished write may have reached
only one server. Without the write-back, a first read could return the new value and a second read
the old value. With the write-back, a majority has the value before the first read ends, so every
read that starts afterwards finds this value or a newer one.

The register is therefore linearizable: every request seems to take effect at one moment between its
start and its end.

## What it costs

With n servers, a write takes 2n messages and a read takes 4n messages. If there are several
writers, a write also takes 4n messages. The register needs no leader and no bound on message
delays.

The register does not solve consensus. Consensus is a harder problem: no deterministic algorithm can
guarantee consensus in an asynchronous network in which a server may crash.

## What to look for

- Drop the messages of a write to all servers but one: a read that finds the new value completes the
  write.
- Turn on “Several writers” and let two clients write at the same time: both choose the same
  sequence number, and the writers' names decide which value is newer.
- Turn on “Skip needless write-backs”: with n servers, a read with equal answers from a majority
  then takes 2n messages instead of 4n.
- Open the run “New-old inversion without the write-back”: a client reads first a new value and
  then an old one.

## Sources

- H. Attiya, A. Bar-Noy, D. Dolev: Sharing Memory Robustly in Message-Passing Systems. Journal of
  the ACM 42(1), 1995. https://doi.org/10.1145/200836.200869
- N. Lynch, A. Shvartsman: Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged
  Broadcasts. FTCS, 1997. Several writers. https://doi.org/10.1109/FTCS.1997.614100
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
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
    Timing,
    View,
    Violation,
    Waits,
    durable,
    faults,
    formula,
    ghost,
    listed,
    liveness,
    param,
    quantity,
    request,
    safety,
    state_view,
    switch,
    timeout,
    upon,
    usual_request,
)
from protocols.services import quorums
from protocols.services.shared_accidents import accidents_of

IDLE, ASKING, STORING = "idle", "asking", "storing"
Stamp = tuple[int, str]
FIRST: Stamp = (0, "c0")
INITIAL = "v0"


class Read(Message, says="Which value do you have?"):
    """A client asks every server for its value and timestamp."""

    number: int


class Value(Message, label="Value {value}", tint="value", reply=True):
    """A server tells the client its value and timestamp."""

    number: int  # of the client's question
    stamp: Stamp
    value: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The value and its timestamp."""
        return f"I have value {self.value}, {_stamp(self.stamp)}"


class Write(Message, label="Write {value}", tint="value"):
    """A client asks every server to store a value, unless the server has a newer one."""

    number: int
    stamp: Stamp
    value: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The value and its timestamp."""
        return f"Please store value {self.value}, {_stamp(self.stamp)}"


class Ack(Message, says="I have stored this value or a newer one"):
    """A server tells the client that the server has stored the value or a newer one."""

    number: int

    def drawn_as(self, sending: Sending) -> Arrow:
        if not isinstance(sending.cause, Write):
            return super().drawn_as(sending)
        return Arrow(f"Ack for {sending.cause.value}", sending.cause.value, reply=True)


class Client(Node["AbdRegister"]):
    """Reads and writes the register, one request at a time."""

    chips: ClassVar[tuple[str, ...]] = ("result",)
    doing: str = ""
    phase: str = IDLE
    result: str | None = None
    wish: str = ""
    stamp: Stamp = FIRST
    value: str = INITIAL
    answers: dict[str, Stamp] = {}
    number: int = durable(0)
    counter: int = durable(0)
    finished: list[tuple[int, str, str]] = ghost([])
    sent: dict[Stamp, list[str]] = ghost({})

    @request("Write a value", value=("a", "b", "c"))
    def write(self, value: str) -> None:
        """{self} starts to write value {wish}."""
        if self.phase != IDLE:
            self.because(why_still_busy(self))
            return
        if not self.protocol.many and self.id != "c1":
            self.narrate(f"{self.title} does not write: C1 is the only writer.")
            return
        self.doing, self.wish, self.result = f"write {value}", value, None
        if self.protocol.many:
            self.start_asking(why_ask_before_write(self))
        else:
            self.counter += 1
            self.start_storing((self.counter, self.id), value, why_use_own_number(self))

    @request("Read")
    def read(self) -> None:
        """{self} starts a read."""
        if self.phase != IDLE:
            self.because(why_still_busy(self))
            return
        self.doing, self.result = "read", None
        self.start_asking(why_ask_for_read())

    # First phase: find the highest timestamp at a majority

    def start_asking(self, why: Explanation) -> None:
        self.phase, self.stamp, self.value, self.answers = ASKING, FIRST, INITIAL, {}
        self.number += 1
        self.send(self.protocol.servers, Read(self.number), why)
        self.set_retry_timer()

    @upon(Value)
    def on_value(self, sender: str, answer: Value) -> None:
        """{self} learns that {sender} has value {value}."""
        if answer.number != self.number or self.phase != ASKING:
            self.because(f"{self.title} no longer needs this answer")
            return
        self.answers[sender] = answer.stamp
        if answer.stamp >= self.stamp:
            self.stamp, self.value = answer.stamp, answer.value
        if len(self.answers) < self.protocol.quorum:
            self.because(why_need_more(self, "answer"), ASK)
        elif self.doing == "read":
            self.write_back()
        else:
            self.write_with_next_number()

    def write_back(self) -> None:
        all_agree = len(set(self.answers.values())) == 1
        if self.protocol.fast and all_agree:
            self.because(f"a majority already has value {self.value}")
            self.finish()
        elif self.mutated("no-write-back"):
            self.because(f"{self.title} returns the newest answer without a write-back")
            self.finish()
        else:
            self.start_storing(self.stamp, self.value, why_write_back(self))

    def write_with_next_number(self) -> None:
        number, writer = self.stamp[0] + 1, self.id
        if self.mutated("forgets-name"):
            writer = FIRST[1]
        self.start_storing((number, writer), self.wish, why_use_next_number(self, number))

    # Second phase: store the value at a majority

    def start_storing(self, stamp: Stamp, value: str, why: Explanation) -> None:
        self.phase, self.stamp, self.value, self.answers = STORING, stamp, value, {}
        self.number += 1
        if value not in self.sent.setdefault(stamp, []):
            self.sent[stamp].append(value)
        self.because(why)
        self.send(self.protocol.servers, Write(self.number, stamp, value), why)
        self.set_retry_timer()

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} receives an Ack from {sender}."""
        if ack.number != self.number or self.phase != STORING:
            self.because(f"{self.title} no longer needs this Ack")
            return
        self.answers[sender] = self.stamp
        if len(self.answers) < self.protocol.quorum:
            self.because(why_need_more(self, "Ack"), STORE)
        else:
            self.because(f"{self.title} now has enough Acks, so its request can end", STORE)
            self.finish()

    def finish(self) -> None:
        self.because(why_finish(self))
        self.result = self.value
        self.finished.append((*self.stamp, self.value))
        self.phase, self.doing, self.answers = IDLE, "", {}
        self.cancel_timer("again", why="enough servers have answered")

    # Lost messages

    @timeout("again", title="retry timeout", countdown=True)
    def on_retry_timeout(self) -> None:
        """{self} repeats its request to the servers that have not answered."""
        silent = [one for one in self.protocol.servers if one not in self.answers]
        if self.phase == STORING:
            self.send(silent, Write(self.number, self.stamp, self.value), why_retry(self), STORE)
        else:
            self.send(silent, Read(self.number), why_retry(self), ASK)
        self.set_retry_timer()

    def set_retry_timer(self) -> None:
        self.set_timer("again", self.protocol.wait, why=why_set_retry_timer(self))

    # What the page shows of a client

    def waits_for(self) -> Waits | None:
        """For the answers that a majority still lacks."""
        if self.phase == IDLE:
            return None
        silent = tuple(one for one in self.protocol.servers if one not in self.answers)
        quorum = self.protocol.quorum
        return Waits(f"{quorum - len(self.answers)} more of {quorum} answers", silent)

    def shown_as(self) -> Status:
        """The phase of its running request, or the value of the last one."""
        if self.phase == IDLE:
            return Status("done", f"value {self.result}") if self.result else Status(IDLE)
        if self.doing == "read":
            name = "reading" if self.phase == ASKING else "writing back"
        else:
            name = ASKING if self.phase == ASKING else f"writing {self.wish}"
        answers = f"{len(self.answers)} of {quantity(self.protocol.quorum, 'answer')}"
        colour = self.value if self.phase == STORING else ""
        return Status(name, answers, Lasting.WAITING, "waits for a quorum", colour)

    def request_in_words(self) -> str:
        """What the client is doing, such as “write of value a”."""
        return "read" if self.doing == "read" else f"write of value {self.wish}"


class Server(Node["AbdRegister"]):
    """Keeps one copy of the value and its timestamp."""

    chips: ClassVar[tuple[str, ...]] = ("value",)
    value: str = durable(INITIAL)
    stamp: Stamp = durable(FIRST)

    @upon(Read)
    def on_read(self, sender: str, read: Read) -> None:
        """{self} answers {sender} with value {value}."""
        self.send(sender, Value(read.number, self.stamp, self.value), why_answer(self))

    @upon(Write)
    def on_write(self, sender: str, write: Write) -> None:
        """{self} stores value {value} for {sender}."""
        is_newer = write.stamp > self.stamp
        if self.mutated("overwrites"):
            is_newer = True
        if is_newer:
            self.because(why_store(self, write))
            self.stamp, self.value = write.stamp, write.value
        else:
            self.because(why_keep_value(self, write))
        self.send(sender, Ack(write.number), why_acknowledge(self))

    def shown_as(self) -> Status:
        return Status(f"value {self.value}", f"timestamp {self.stamp[0]}", colour=self.value)


# Narration: the sentences for the steps above. None of them decides anything.

PAPER = "Attiya, Bar-Noy & Dolev 1995"
ASK = f"{PAPER}: a client asks all servers and takes the newest answer of a majority"
NEXT = f"{PAPER}: the writer gives each new value the next sequence number"
STORE = f"{PAPER}: a write ends when a majority of the servers has stored the value"
BACK = f"{PAPER}: a reader writes the value back to a majority before it returns the value"
NEWER = f"{PAPER}: a server stores only values with a higher timestamp"
MANY = "Lynch & Shvartsman 1997: a writer asks a majority for the highest number and adds 1"


def why_still_busy(me: Client) -> Explanation:
    busy = f"its {me.request_in_words()} has not ended yet"
    return Explanation(narration=f"{me.title} starts nothing new: {busy}.")


def why_ask_before_write(me: Client) -> Explanation:
    why = f"{me.title} must know the highest sequence number to choose a higher one"
    return Explanation(why, MANY)


def why_use_own_number(me: Client) -> Explanation:
    return Explanation(f"{me.title} has not used sequence number {me.counter} before", NEXT)


def why_ask_for_read() -> Explanation:
    why = "every majority includes a server with the last finished write, so a majority must answer"
    return Explanation(why, ASK)


def why_need_more(me: Client, reply: str) -> str:
    """`reply` names what the client counts, such as “Ack”."""
    missing = me.protocol.quorum - len(me.answers)
    return f"{me.title} still needs {quantity(missing, f'more {reply}')}"


def why_write_back(me: Client) -> Explanation:
    why = f"value {me.value} may not be on a majority of the servers yet"
    return Explanation(why, BACK, f"{me.title} writes value {me.value} back to the servers.")


def why_use_next_number(me: Client, number: int) -> Explanation:
    highest = f"the highest sequence number at a majority is {me.stamp[0]}"
    chooses = f"{me.title} chooses sequence number {number} for value {me.wish}."
    return Explanation(f"{highest}, so {me.title} chooses {number}", MANY, chooses)


def why_finish(me: Client) -> Explanation:
    verb = "has read" if me.doing == "read" else "has written"
    return Explanation(narration=f"{me.title} {verb} value {me.value}.")


def why_retry(me: Client) -> str:
    return f"too few answers have arrived within {me.protocol.wait} ticks"


def why_set_retry_timer(me: Client) -> str:
    return f"{me.title} asks again if a majority does not answer in time"


def why_answer(me: Server) -> Explanation:
    return Explanation(f"{me.title} has value {me.value}, {_stamp(me.stamp)}", ASK)


def why_store(me: Server, write: Write) -> Explanation:
    if write.stamp <= me.stamp:
        return Explanation(f"{me.title} does not compare the timestamps")
    newer = f"value {write.value} is newer than value {me.value}"
    higher = f"{_stamp(write.stamp)} is higher than {_stamp(me.stamp)}"
    return Explanation(f"{newer}, because {higher}", NEWER)


def why_keep_value(me: Server, write: Write) -> Explanation:
    if write.stamp == me.stamp:
        return Explanation(narration=f"{me.title} already has value {me.value}.")
    older = f"value {write.value} is older than value {me.value}"
    lower = f"{_stamp(write.stamp)} is lower than {_stamp(me.stamp)}"
    keeps = f"{me.title} keeps value {me.value}, which is newer than value {write.value}."
    return Explanation(f"{older}, because {lower}", NEWER, keeps)


def why_acknowledge(me: Server) -> Explanation:
    return Explanation(f"{me.title} now has the value with {_stamp(me.stamp)}", STORE)


def _stamp(stamp: Stamp) -> str:
    """A timestamp in a sentence; “c0” is no writer's name."""
    number, writer = stamp
    return f"timestamp {number}" + (f" of {writer.upper()}" if writer != FIRST[1] else "")


def _stamped(node: Client | Server) -> str:
    """The node's value in a cell: “a (1)”, or “a (1, C2)” if there are several writers."""
    number, writer = node.stamp
    name = f", {writer.upper()}" if node.protocol.many and writer != FIRST[1] else ""
    return f"{node.value} ({number}{name})" if number else node.value


def _phase_cells(client: Client) -> dict[str, Cell]:
    """How each kind of phase is shown once its value is known."""
    return {
        "ask": Cell("ask"),
        "write": Cell(f"write {_stamped(client)}", client.value),
        "read": Cell(f"read {_stamped(client)}", client.value),
        "write back": Cell("write back", client.value),
    }


def _phase_kinds(client: Client) -> tuple[str, str]:
    return ("read", "write back") if client.doing == "read" else ("ask", "write")


def _running_phase(client: Client) -> tuple[Hashable, Cell] | None:
    """The key of a phase is its number and its kind."""
    first, second = _phase_kinds(client)
    if client.phase == STORING:
        return (client.number, second), _phase_cells(client)[second]
    return ((client.number, first), Cell(first)) if client.phase == ASKING else None


def _finished_phase(client: Client) -> dict[tuple[int, str], Cell]:
    """An idle client has forgotten the kind of its last phase, so this lists every kind."""
    cells = {kind: cell._replace(state=FINAL) for kind, cell in _phase_cells(client).items()}
    if client.phase == STORING:
        first, _ = _phase_kinds(client)
        return {(client.number - 1, first): cells[first]}
    return {(client.number, kind): cell for kind, cell in cells.items() if client.result}


class AbdRegister(Protocol):
    """The register of Attiya, Bar-Noy and Dolev, for one writer or for several."""

    title = "ABD register"
    family = "Replication"
    shelf = 59
    timing = Timing.ASYNCHRONOUS
    links = "may lose, duplicate and reorder messages; clients repeat unanswered requests"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR))
    horizon = 150
    roles, layout = (Client, Server), "layers: Client / Server"
    messages = (Read, Value, Write, Ack)
    accidents = accidents_of("abd-register")

    n: int = param(
        3,
        lo=1,
        hi=7,
        label="Servers",
        help="The number of servers; each server keeps one copy of the value.",
    )
    clients: int = param(2, lo=1, hi=3, label="Clients",
        help="The number of clients that read and write.")  # fmt: skip
    many: bool = switch(False, label="Several writers",
        help="Every client may write; if this is off, only C1 may write.")  # fmt: skip
    fast: bool = switch(False, label="Skip needless write-backs",
        help="A read returns without a write-back if a majority has sent equal answers."
    )  # fmt: skip
    wait: int = param(20, lo=3, hi=90, label="Retry timeout",
        help="A client repeats its request after this many ticks without enough answers."
    )  # fmt: skip

    mutations = {
        "no-write-back": Mutation(
            "A read returns the newest answer without a write-back",
            "The next read may miss the only server that has the new value.",
            ("held", "no_going_back"),
        ),
        "overwrites": Mutation(
            "A server stores every value, even an older one",
            "Messages may arrive out of order, and an old value can replace a newer one.",
            ("held", "no_going_back"),
        ),
        "half-is-enough": Mutation(
            "Half of the servers count as a majority",
            "Two halves may have no server in common, and a read can then miss a write.",
            ("held",),
        ),
        "forgets-name": Mutation(
            "A timestamp does not contain the writer's name",
            "Two writers can then use the same timestamp for two different values.",
            ("one_value_a_stamp",),
        ),
    }

    written = formula("messages sent", "2n", source=PAPER, about="One client writes",
        given="do=request:c1:write:value=a@0")(lambda p: None if p.many else 2 * p.n)  # fmt: skip
    asked = formula("messages sent", "4n", source=PAPER, about="One client reads",
        given="do=request:c2:read@0")(lambda p: None if p.fast else 4 * p.n)  # fmt: skip

    @property
    def majority(self) -> int:
        """More than half of the servers."""
        return quorums.majority(self.n)

    @property
    def quorum(self) -> int:
        """How many servers a client waits for: a majority, unless a mutation says otherwise."""
        return max(1, self.n // 2) if self.mutated("half-is-enough") else self.majority

    @property
    def servers(self) -> tuple[str, ...]:
        """The ids s1, s2, …"""
        return tuple(f"s{i}" for i in range(1, self.n + 1))

    def seats(self) -> list[Seat]:
        """Clients, then servers."""
        clients = [Seat(f"c{i}", Client, f"C{i}") for i in range(1, self.clients + 1)]
        return [*clients, *(Seat(name, Server, name.upper()) for name in self.servers)]

    def tolerates(self) -> Budget:
        """A minority of the servers may crash; messages may be lost, late or duplicated."""
        free = self.faults - {Fault.CRASH}
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        return Budget(
            quorums.crashes_tolerated(self.n), faults(Fault.CRASH), free, of=self.n, exempt=clients
        )

    def result_of(self, view: View) -> str:
        """The value of each client's last request, and how many servers store the newest value."""
        ends = [
            f"{one.title} still waits" if one.doing else f"{one.title} ends with {one.result}"
            for one in view.up(Client)
            if one.doing or one.result
        ]
        copies = [(one.stamp, one.value) for one in view.each(Server)]
        stamp, value = newest = max(copies)
        servers = f"{copies.count(newest)} of {quantity(self.n, 'server')}"
        stored = f"Value {value} (timestamp {stamp[0]}) is on {servers}."
        return f"{listed(ends)}. {stored}" if ends else stored

    @usual_request("write", "Write a value")
    def idle_writers(self, view: View) -> list[Client] | str:
        writers = view.each(Client) if self.many else [view.get("c1", Client)]
        return [one for one in writers if one.phase == IDLE] or "Every writer is still busy."

    @state_view("Can a later read return an older value?", final="a quorum has answered")
    def history(self, view: Scene) -> Intervals:
        """The phases of each request above the values of the servers."""
        rows = view.by_node(Client, _running_phase)
        for one in view.each(Server):
            rows[one.id] = ((one.stamp, one.value), Cell(_stamped(one), one.value))
        finished = view.by_node(Client, _finished_phase)
        results = {(one, key): cell for one in finished for key, cell in finished[one].items()}
        servers = sorted(view.each(Server), key=lambda one: (one.stamp, one.value))
        oldest, newest = _stamped(servers[self.quorum - 1]), _stamped(servers[-1])
        caption = f"Every quorum now includes a server with value {newest}."
        if oldest != newest:
            caption = (
                f"A quorum of {self.quorum} can still miss value {newest} and return {oldest}."
            )
        return Intervals(rows, results, caption=f"{caption} Timestamps are in brackets.")

    @safety("A majority of the servers has the value of every finished request, or a newer one",
        title="Majority storage")  # fmt: skip
    def held(self, view: View) -> str | None:
        """Linearizability rests on this invariant: every later request asks a majority."""
        done = ((*entry, one) for one in view.each(Client) for entry in one.finished)
        for seq, name, value, one in sorted(done, key=lambda entry: entry[:2]):
            holders = [server for server in view.each(Server) if server.stamp >= (seq, name)]
            if len(holders) < self.majority:
                who = listed(server.title for server in holders) if holders else "no server"
                verb = "have" if len(holders) > 1 else "has"
                said = f"{one.title} has finished a request with value {value}, but only {who} "
                said += f"{verb} this value or a newer one."
                cells = {s.id: "" for s in view.each(Server) if s not in holders}
                if one.result == value:
                    cells[one.id] = f"value {value} ended up on too few servers"
                stored = (f"{s.id}.value" for s in holders)
                return Violation(said, f"{one.id}.result", *stored, cells=cells)
        return None

    @safety("No request of a client returns an older value than the client's earlier requests",
        title="Monotonic reads")  # fmt: skip
    def no_going_back(self, view: View) -> str | None:
        """Compares the requests of each client; `held` covers all clients together."""
        for one in view.each(Client):
            for before, after in zip(one.finished, one.finished[1:], strict=False):
                if after[:2] < before[:2]:
                    said = f"{one.title} first finished a request with value {before[2]}, then "
                    said += f"one with the older value {after[2]}."
                    cells = {one.id: f"got {after[2]} after the newer {before[2]}"}
                    return Violation(said, f"{one.id}.result", cells=cells if one.result else {})
        return None

    @safety("Two different values never have the same timestamp", title="Unique timestamps")
    def one_value_a_stamp(self, view: View) -> str | None:
        """A timestamp belongs to one write."""
        values: dict[Stamp, str] = {}
        for one in view.each(Client):
            for stamp, told in one.sent.items():
                for value in told:
                    if values.setdefault(stamp, value) != value:
                        said = f"The values {values[stamp]} and {value} both have {_stamp(stamp)}."
                        users = (c for c in view.each(Client) if c.stamp == stamp)
                        cells = {c.id: f"uses {_stamp(stamp)} for {c.value}" for c in users}
                        return Violation(said, cells=cells)
        return None

    @liveness("Every request of a live client ends", title="Termination")
    def finished(self, view: View) -> str | None:
        """Needs a majority of the servers."""
        late = [
            f"{one.title} has started a {one.request_in_words()} that has not ended yet"
            for one in view.up(Client)
            if one.doing
        ]
        return f"{', and '.join(late)}." if late else None

    free_play = FreePlay("do=request:c1:write:value=a@0&do=request:c2:read@4")
    presets = (
        Preset(
            "half-written", "A write-back completes an unfinished write",
            "wait=60&do=request:c1:write:value=a@0&do=drop:c1~s2.Write&do=drop:c1~s3.Write"
            "&do=request:c2:read@4&do=drop:c2~s3.Read&do=request:c2:read@10"
            "&do=drop:c2~s1.Read.2",
            "C1's write of value a has reached only S1. The first read of C2 finds value a and "
            "writes the value back to all servers. The second read returns value a too.",
            "Leave out the write-back, as a deliberate bug: the second read then returns the old "
            "value v0.", at=8,
            action=Action("Leave out the write-back", "&mutation=no-write-back",
                ("no_going_back=violated", "c2.result=v0")),
        ),
        Preset(
            "no-write-back", "New-old inversion without the write-back",
            "wait=60&mutation=no-write-back&do=request:c1:write:value=a@0&do=drop:c1~s2.Write"
            "&do=drop:c1~s3.Write&do=request:c2:read@4&do=drop:c2~s3.Read"
            "&do=request:c2:read@10&do=drop:c2~s1.Read.2",
            "Here a reader does not write the value back. C1's write of value a has reached only "
            "S1. The first read of C2 returns value a, and the second read returns the old value "
            "v0.",
            "Fix the bug: the first read then writes value a back, and both reads return value a.",
            action=Action("Fix the bug",
                "wait=60&do=request:c1:write:value=a@0&do=drop:c1~s2.Write&do=drop:c1~s3.Write"
                "&do=request:c2:read@4&do=drop:c2~s3.Read&do=request:c2:read@10"
                "&do=drop:c2~s1.Read.2", ("no_going_back=holds", "c2.result=a")),
        ),
        Preset(
            "write-and-read", "Normal operation: a write and a read",
            "do=request:c1:write:value=a@0&do=request:c2:read@4",
            "C1 writes value a with six messages. C2 reads value a with twelve messages, because a "
            "read also writes the value back.",
            "Turn on “Skip needless write-backs”: the read then needs no write-back and takes "
            "only six messages.",
            action=Action("Turn on “Skip needless write-backs”", "&fast=1",
                ("sent=12", "c2.result=a")),
        ),
        Preset(
            "both-at-once", "A read concurrent with a write",
            "do=request:c1:write:value=a@0&do=delay:c1~s1.Write:4&do=delay:c1~s3.Write:4"
            "&do=request:c2:read@1&do=request:c1:read@12",
            "C2 reads while C1 is writing value a. The old value v0 and the new value a would both "
            "be correct results. C2 gets value a from S2 and returns it.",
            "Delay the answer from S2 to C2 by 5 ticks: C2 then returns v0, which is correct too.",
            action=Action("Delay the answer from S2 to C2", "&do=delay:s2~c2.Value:5",
                ("held=holds", "c2.result=v0")),
        ),
        Preset(
            "two-writers", "Concurrent writes: the writer's name breaks the tie",
            "many=1&do=request:c1:write:value=a@0&do=request:c2:write:value=b@0"
            "&do=request:c1:read@8",
            "C1 writes value a while C2 writes value b, and both choose sequence number 1. The "
            "name C2 counts as higher than the name C1, so every server keeps C2's value b.",
            "Let C2 write at tick 4 instead: C2 then chooses sequence number 2.",
            action=Action("Let C2 write at tick 4 instead",
                "many=1&do=request:c1:write:value=a@0&do=request:c2:write:value=b@4"
                "&do=request:c1:read@8", ('s1.stamp=[2, "c2"]',)),
        ),
        Preset(
            "minority", "Reads and writes finish with a minority down",
            "n=5&do=crash:s1@0&do=crash:s3@1&do=request:c1:write:value=a@2"
            "&do=request:c2:read@6",
            "S1 and S3 are down. The other three of five servers are a majority, and the write and "
            "the read both end.",
            "Crash S5 too, at tick 1: no request ends, but no request returns a wrong value.",
            action=Action("Crash S5 too", "&do=crash:s5@1",
                ("not finished", "held=holds", "c1.result=null", "c2.result=null")),
        ),
        Preset(
            "overwrites", "A late write overwrites a newer value",
            "wait=60&mutation=overwrites&do=request:c1:write:value=a@0&do=delay:c1~s3.Write:7"
            "&do=request:c1:write:value=b@4&do=drop:c1~s2.Write.2&do=request:c1:read@10"
            "&do=drop:c1~s1.Read",
            "Here a server stores every value, even an older one. C1 writes value a and then "
            "value b. A late message with value a replaces value b on S3, and C1 then reads "
            "value a.",
            "Fix the bug: S3 then keeps value b, which has the higher timestamp.",
            action=Action("Fix the bug",
                "wait=60&do=request:c1:write:value=a@0&do=delay:c1~s3.Write:7"
                "&do=request:c1:write:value=b@4&do=drop:c1~s2.Write.2&do=request:c1:read@10"
                "&do=drop:c1~s1.Read", ("s3.value=b", "c1.result=b")),
        ),
        Preset(
            "half-is-enough", "Stale read: two halves share no server",
            "n=4&mutation=half-is-enough&do=cut:c1,s1,s2/c2,s3,s4@0"
            "&do=request:c1:write:value=a@0&do=request:c2:read@4",
            "Here half of the servers count as a majority. A partition separates S1 and S2 from "
            "S3 and S4. C1 writes value a to S1 and S2, but C2 reads the old value v0 from S3 "
            "and S4.",
            "Fix the bug: a request then needs three of the four servers, so neither the write "
            "nor the read can end.",
            action=Action("Fix the bug",
                "n=4&do=cut:c1,s1,s2/c2,s3,s4@0&do=request:c1:write:value=a@0"
                "&do=request:c2:read@4", ("held=holds", "c1.result=null", "c2.result=null")),
        ),
        Preset(
            "forgets-name", "Two values get the same timestamp",
            "many=1&mutation=forgets-name&do=request:c1:write:value=a@0"
            "&do=request:c2:write:value=b@0&do=delay:c1~s1.Write:3",
            "Here a timestamp does not contain the writer's name. C1 writes value a and C2 "
            "writes value b, both with timestamp 1. The servers cannot tell which value is newer "
            "and keep different values.",
            "Fix the bug: all servers then keep value b, because the name C2 counts as higher "
            "than the name C1.",
            action=Action("Fix the bug",
                "many=1&do=request:c1:write:value=a@0&do=request:c2:write:value=b@0"
                "&do=delay:c1~s1.Write:3", ("s1.value=b", "s2.value=b", "s3.value=b")),
        ),
    )  # fmt: skip
