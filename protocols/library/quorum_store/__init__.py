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

This store has a single client, which assigns the version numbers by itself. With several writers, a
writer must first learn the highest version number from a quorum. Two writers can still choose the
same number at the same time, so the store also needs locks or a rule that breaks the tie.

## How to choose R and W

Small quorums make requests faster and tolerate more crashed servers. Amazon's Dynamo and similar
databases let each application choose R and W. An application that chooses very small quorums gets
fast answers, but its reads may be stale. Dynamo lets other servers stand in for unreachable ones,
so its reads may be stale even with R + W > N. With three fixed servers, the following quorum sizes
prevent stale reads:

- Write quorum 3 and read quorum 1: reads are fast, but a write needs all three servers.
- Write quorum 1 and read quorum 3: writes are fast, but a read needs all three servers.
- Write quorum 2 and read quorum 2: reads and writes both work while one server is down.

## Where it fails

A write stays unfinished if the client crashes before W servers have the value. One read may then
return the new value and the next read the old value, even if R + W > N. Reading a new value and
then an older value is called a new-old inversion. The ABD register prevents new-old inversions: its
readers write the value back to a majority before they return the value.

## How this model differs from its source

This model follows the quorum rule of Gifford (1979). Gifford gives each copy a weight, its number
of votes; here every server has one vote. Gifford's reads and writes run in transactions, so no read
sees an unfinished write. This model has no transactions or locks. This model also allows R + W ≤ N,
which Gifford forbids and Dynamo allows. Gifford's writer first learns the version number from a
read quorum, so a write also needs R servers; here W servers are enough.

## What to look for

- Free play starts with W = 2 and R = 1. If a server misses a write and answers the next read first,
  the read returns an old value.
- Set both quorums to 2 of 3 servers: no delay makes a read miss a finished write.
- Crash servers: a request still ends if as many servers are alive as its quorum needs. With a
  “Retry timeout”, the client resends a request that too few servers have answered, so the request
  ends after the servers restart.

## Sources

- D. Gifford: Weighted Voting for Replicated Data. SOSP, 1979. https://doi.org/10.1145/800215.806583
- G. DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store. SOSP, 2007. N, R and W.
  https://doi.org/10.1145/1294261.1294281
"""

from __future__ import annotations

from collections import Counter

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
    liveness,
    param,
    safety,
    usual_request,
    witness,
)

from .._shared.common.shared_accidents import accidents_of
from . import display, lies, situation
from .old_reads import reads_older_than
from .presets import PRESETS
from .rules import IDLE, WRITING, Client, Get, Held, Put, Server, Stored


def _has_read(_protocol: QuorumStore, view: View) -> bool:
    return "read" in [what for what, _, _ in view.get("c", Client).done]


def _has_started(_protocol: QuorumStore, view: View) -> bool:
    return any(one.phase != IDLE or one.done for one in view.up(Client))


class QuorumStore(Protocol, parts=(display, lies, situation)):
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
        help="A read ends when this many servers have answered.", varied=(2,))  # fmt: skip
    retry: int = param(0, lo=0, hi=90, label="Retry timeout", added=True,
        help="The client resends its request after this many ticks without enough answers; "
        "0 turns resending off.")  # fmt: skip

    mutations = {
        "takes-last": Mutation("A read returns the last answer instead of the newest value",
            "The last answer may come from a server that has missed the write.",
            ("reads_its_writes",), needs=lambda p: p.r > 1),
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

    @formula("messages sent", "2N for each write and each read", asked=True)
    def messages_sent(self, asked: Counter[str]) -> float:
        """The client asks all servers, and all servers answer, whatever W and R are."""
        return 2 * self.n * asked.total()

    @usual_request("write", "Write a value", "")
    def idle_clients(self, view: View) -> list[Client] | str:
        ready = [one for one in view.each(Client) if one.phase == IDLE]
        return ready or "The client is still busy."

    idle_readers = usual_request("read", "Read", "")(idle_clients.recipients)

    @safety(
        "A read never returns a value older than the client's last finished write",
        title="Read your writes",
        trusts=(Client,),
        premise=_has_read,
    )
    def reads_its_writes(self, view: View) -> str | None:
        """Of finished requests: the client makes one request at a time."""
        client = view.get("c", Client)
        for write, read in reads_older_than("written", client):
            (_, version, new), (_, _, old) = client.done[write], client.done[read]
            said = f"The Client has written value {new}, but a later read returns {old}."
            cells = {("c", write): "", ("c", read): f"stale read, misses version {version}"}
            return Violation(said, "c.result", cells=cells)
        return None

    @liveness(
        "Every write and every read of a live client ends",
        title="Termination",
        premise=_has_started,
    )
    def finished(self, view: View) -> str | None:
        """Needs W live servers for a write and R for a read."""
        busy = [one.phase for one in view.up(Client) if one.phase != IDLE]
        what = "write" if busy == [WRITING] else "read"
        return f"The Client has started a {what} that has not ended yet." if busy else None

    @witness("A read returns an older value than an earlier read", title="New-old inversion")
    def inversion(self, view: View) -> str | None:
        """With R + W > N, only after a write that has not finished."""
        client = view.get("c", Client)
        for first, second in reads_older_than("read", client):
            new, old = client.done[first][2], client.done[second][2]
            return f"The Client has read value {new}, and then the older value {old}."
        return None

    free_play = FreePlay("r=1&retry=10&do=request:c:write:value=a@0", introduction="overlap")

    presets = PRESETS
