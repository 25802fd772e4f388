"""Servers keep copies of one value, and clients use the copies like a single memory cell.

## The idea

A register is a memory cell that clients can read and write. A register on one server is lost when
that server crashes. The ABD register keeps a copy of the value on each of n servers. The name ABD
stands for the authors Attiya, Bar-Noy and Dolev.

A client sends each request to all servers and waits for answers from a majority. Fewer than half of
the servers may therefore be slow or down. Any two majorities have at least one server in common. A
client that asks a majority therefore always reaches a server with the latest finished write.

Every copy has a timestamp: a sequence number and the writer's name. A server replaces its copy only
with a value that has a higher timestamp.

## How a write works

- Step 1: the writer increases its sequence number and sends the new value with its timestamp to all
  servers.
- Step 2: each server stores the new value, unless the server already has a newer one, and sends an
  Ack.
- Step 3: the write ends when a majority of the servers has sent an Ack.

If there are several writers, a writer first asks a majority for the highest sequence number and
adds 1 to it. If two writers choose the same sequence number, the writers' names break the tie: C2's
value counts as newer than C1's.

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

## How this model differs from its source

This model follows the register with unbounded timestamps of Attiya, Bar-Noy and Dolev (1995). In
the paper, there is one writer, and each process both keeps a copy and uses the register; here
clients and servers are separate nodes. “Several writers” comes from Lynch and Shvartsman (1997).
In Parley, clients can also resend requests and nodes can restart; servers therefore keep their
copies on disk. A writer keeps its last sequence number on disk, so that it never uses a timestamp
twice.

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

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Protocol,
    Seat,
    View,
    Violation,
    faults,
    formula,
    listed,
    liveness,
    param,
    safety,
    switch,
    usual_request,
)
from protocols.services import quorums
from protocols.services.linearizability import linearizability, register

from .._shared.common.honest_nodes import trusting
from .._shared.common.shared_accidents import accidents_of
from . import display, lies, situation
from .narration import PAPER, request_in_words, stamp_in_words
from .presets import PRESETS
from .rules import IDLE, INITIAL, Ack, Client, Read, Server, Value, Write
from .timestamps import Stamp


def _has_started(_protocol: AbdRegister, view: View) -> bool:
    return any(one.doing or one.finished for one in view.up(Client))


def _has_sent_value(_protocol: AbdRegister, view: View) -> bool:
    return any(one.sent for one in view.honest(Client))


def _has_finished(_protocol: AbdRegister, view: View) -> bool:
    return any(one.finished for one in view.honest(Client))


class AbdRegister(Protocol, parts=(display, lies, situation)):
    """The register of Attiya, Bar-Noy and Dolev, for one writer or for several."""

    title = "ABD register"
    family = "Replication"
    shelf = 59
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
        help="Every client may write; if this is off, only C1 may write.",
        varied=(True,))  # fmt: skip
    fast: bool = switch(False, varied=(True,), label="Skip needless write-backs",
        help="A read returns without a write-back if a majority has sent equal answers."
    )  # fmt: skip
    wait: int = param(20, lo=3, hi=90, label="Retry timeout",
        help="A client resends its request after this many ticks without enough answers."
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
            needs=lambda p: p.many,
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

    @usual_request("write", "Write a value")
    def idle_writers(self, view: View) -> list[Client] | str:
        writers = view.each(Client) if self.many else [view.get("c1", Client)]
        return [one for one in writers if one.phase == IDLE] or "Every writer is still busy."

    @usual_request("read", "Read")
    def idle_readers(self, view: View) -> list[Client] | str:
        """A read shows more at another client than the only writer."""
        idle = [one for one in view.up(Client) if one.phase == IDLE]
        others = [one for one in idle if self.many or one.id != "c1"]
        return others or idle or "Every client is busy or down."

    @safety("A majority of the servers has the value of every finished request, or a newer one",
        title="Majority storage", premise=_has_finished)  # fmt: skip
    def held(self, view: View) -> str | None:
        """Linearizability rests on this invariant: every later request asks a majority."""
        unknown = sum(isinstance(view.nodes[one], Server) for one in view.traitors)
        done = ((*entry, one) for one in view.honest(Client) for entry in one.finished)
        for seq, name, value, one in sorted(done, key=lambda entry: entry[:2]):
            holders = [server for server in view.honest(Server) if server.stamp >= (seq, name)]
            if len(holders) + unknown < self.majority:
                who = f"only {listed(s.title for s in holders)}" if holders else "no server"
                verb = "have" if len(holders) > 1 else "has"
                said = f"{one.title} has finished a request with value {value}, but {who} "
                said += f"{verb} this value or a newer one."
                cells = {s.id: "" for s in view.each(Server) if s not in holders}
                if one.result == value:
                    cells[one.id] = f"value {value} ended up on too few servers"
                stored = (f"{s.id}.value" for s in holders)
                return Violation(said, f"{one.id}.result", *stored, cells=cells)
        return None

    @safety("A client never gets a value older than one that it has already read or written",
        title="Monotonic reads", premise=_has_finished)  # fmt: skip
    def no_going_back(self, view: View) -> str | None:
        """Compares the requests of each client; `held` covers all clients together."""
        for one in view.honest(Client):
            for before, after in zip(one.finished, one.finished[1:], strict=False):
                if after[:2] < before[:2]:
                    said = f"{one.title} first finished a request with value {before[2]}, then "
                    said += f"one with the older value {after[2]}."
                    cells = {one.id: f"got {after[2]} after the newer {before[2]}"}
                    return Violation(said, f"{one.id}.result", cells=cells if one.result else {})
        return None

    @safety(
        "Two different values never have the same timestamp",
        title="Unique timestamps",
        premise=_has_sent_value,
    )
    def one_value_a_stamp(self, view: View) -> str | None:
        """A timestamp belongs to one write."""
        values: dict[Stamp, str] = {}
        for one in view.honest(Client):
            for stamp, told in one.sent.items():
                for value in told:
                    if values.setdefault(stamp, value) != value:
                        named = stamp_in_words(stamp)
                        said = f"The values {values[stamp]} and {value} both have {named}."
                        users = (c for c in view.honest(Client) if c.stamp == stamp)
                        cells = {c.id: f"uses {named} for {c.value}" for c in users}
                        return Violation(said, cells=cells)
        return None

    @liveness("Every request of a live client ends", title="Termination", premise=_has_started)
    def finished(self, view: View) -> str | None:
        """Needs a majority of the servers."""
        late = [
            f"{one.title} has started a {request_in_words(one)} that has not ended yet"
            for one in view.up(Client)
            if one.doing
        ]
        return f"{', and '.join(late)}." if late else None

    linearizable = trusting(Client, linearizability(register(INITIAL)))

    free_play = FreePlay("wait=10&do=request:c1:write:value=a@0", introduction="write-and-read")

    presets = PRESETS
