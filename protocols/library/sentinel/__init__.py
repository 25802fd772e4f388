"""Sentinels replace a failed Redis master by a replica, which may lack confirmed writes.

## The idea

One Redis server, the master, takes all writes. The master confirms a write first and copies the
write to its replicas afterwards. This asynchronous replication is fast, because no client waits for
a replica.

Separate processes, the Sentinels, watch the master. If the master stops answering, the Sentinels
elect one Sentinel, which promotes a replica to master. The replacement of the master is called a
failover. Here each machine runs one Redis server and one Sentinel, such as Redis 1 and Sentinel 1.

The Sentinels agree on which server is the master, but the servers run no consensus protocol for the
data. A failover can therefore lose writes that the old master has confirmed. Redis accepts such
losses by design, so Parley counts the lost writes and does not report them as a violation.

## How a failover works

- Step 1: a Sentinel suspects the master if the master has not answered a Ping for some time.
- Step 2: the Sentinel asks the other Sentinels whether they suspect the master too. If a quorum of
  Sentinels suspects the master, the master counts as down.
- Step 3: the Sentinel asks for votes in a new epoch. Each Sentinel has one vote per epoch. To win,
  a Sentinel needs at least as many votes as the quorum, and votes from a majority of all Sentinels.
- Step 4: the winner promotes a replica that it can reach. The elected Sentinel never promotes a
  replica with priority 0. The elected Sentinel prefers the replica with the lowest priority number.
  Among equal priorities, it prefers the replica with the highest offset (number of writes).
- Step 5: the winner announces the new master with the epoch. A configuration (a master and its
  epoch) replaces any configuration with a lower epoch. The Sentinels regularly send each other
  their configuration in Hello messages, both directly and through the Redis servers. A Sentinel
  that cannot reach the other Sentinels can therefore still learn of the failover through a server.
- Step 6: when the old master is reachable again, the Sentinels make it a replica. The old master
  replaces its data with the new master's data. The data of the two masters is not merged.

## How confirmed writes get lost

- The master crashes after it has confirmed a write and before a replica has received the write.
- A partition separates the master and a client from most Sentinels. The old master keeps confirming
  writes while the other side has a new master. Having two masters at the same time is called a
  split brain.
- A master without persistence restarts before a failover. The restarted master has no data, so its
  replicas delete their data too.

With min-replicas-to-write, a master refuses writes once too few replicas have reported recently.
This setting limits how long a split brain loses writes, but the first writes of the partition are
still lost.

## How this model differs from its source

This model follows the documentation of Redis Sentinel.

- The data is a list of writes, and there are no reads. Real Redis stores keys and counts offsets in
  bytes. To detect diverged data, Redis compares replication IDs, while this model compares the last
  write.
- With persistence, a server here never loses a write in a crash. The model has no fsync settings.
  In Redis, appendonly is off by default, and a restart loads the last snapshot (the setting save).
  A server restarts empty only if both appendonly and snapshots are off.
- Real Sentinels always send Hello through the servers too, and ping every server. Here Hello goes
  through the servers only after the first failover, because all Sentinels know the first master.
  A Sentinel pings only the master and the servers that the master does not list as replicas.
- Here a Sentinel waits a random time before every attempt to get votes. A real Sentinel starts its
  first attempt immediately, and adds a random delay only to later attempts.
- A real Sentinel closes the client connections of a server whose role it changes, so clients ask
  for the master again. Here a client learns of the change only when its next write is refused.
- Here the elected Sentinel waits 4 ticks for the replicas' offsets. The Sentinel waits longer only
  if no eligible replica has answered yet. Collecting votes, collecting offsets and promoting a
  replica take three round trips in all. If the failover timeout is shorter than three round trips,
  no failover succeeds.
- A real Sentinel does not promote a replica that has been disconnected for long.
- After a refusal or a timeout, a client again asks a Sentinel which server is the master. With
  “Repeat failed writes”, as in free play, a client retries a failed write, so the write may be
  stored twice. Without that setting, the client abandons a failed write.
- The command WAIT, with which a client waits for replicas, is missing. WAIT makes a loss less
  likely, but a failover can still promote a replica that lacks the write.
- A master resends every write that a replica lacks according to its offset report. If a replica
  reports its offset while a Copy is still in transit, the master sends that write again. The
  replica ignores the second Copy.
- Times are ticks: Pings and offset reports go out every 5 ticks, and Hellos every 10 ticks.

## What to look for

- Crash Redis 1 and follow the steps of the failover. Then restart Redis 1: it returns as a
  master, until the Sentinels make it a replica.
- Separate Client 1, Redis 1 and Sentinel 1 from the rest and keep writing. After the partition
  heals, the state view shows the writes that Redis 1 confirmed during the partition in the row
  “Lost”.
- Crash two Sentinels and the master: the last Sentinel cannot start a failover.
- In a node's state, b@r1.2 is the value b, the second write that Redis 1 has accepted as master.

## Sources

- Redis documentation: High availability with Redis Sentinel.
  https://github.com/redis/redis-doc/blob/master/docs/management/sentinel.md
- Redis documentation: Redis replication.
  https://github.com/redis/redis-doc/blob/master/docs/management/replication.md
- A summary of GitHub's “October 21 post-incident analysis” of 2018, with a link to the report. That
  failover was one of MySQL, not of Redis. https://byu-se.github.io/idb/incidents/13.html
"""

from __future__ import annotations

from itertools import combinations, pairwise
from typing import Final

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Mutation,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    faults,
    listed,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)
from protocols.services import quorums

from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .client import Client
from .masters import (
    current_master,
    lost_writes,
    running_masters,
    unshared_writes,
)
from .messages import (
    ALL_SERVERS,
    MACHINES_MAX,
    PING_TICKS,
    AskVote,
    Copy,
    DownReply,
    Follow,
    FullCopy,
    Hello,
    Info,
    InfoReply,
    IsDown,
    MasterIs,
    Offset,
    Ok,
    Ping,
    Pong,
    Promote,
    Promoted,
    Refused,
    Vote,
    WhoIsMaster,
    Write,
    title_of,
)
from .narration import writes_in_words
from .presets import PRESETS
from .rules import FAILOVER_MAX_TICKS, Sentinel
from .server import Server

USUAL_PRIORITY: Final = 100


def _has_election(_: object, view: View) -> bool:
    return any(one.won for one in view.honest(Sentinel))


def _has_selection(_: object, view: View) -> bool:
    return any(one.selections for one in view.honest(Sentinel))


def _has_new_configuration(_: object, view: View) -> bool:
    return any(one.adopted for one in view.honest(Sentinel))


class RedisSentinel(Protocol, parts=(display, lies, situation)):
    """Asynchronous replication, and failover by elected monitors."""

    title = "Redis Sentinel"
    family = "Replication"
    shelf = 56
    timing = Timing.PARTIAL_SYNCHRONY
    links = "may lose, delay and reorder messages"
    faults = faults(*(one for one in Fault if one not in (Fault.TRAITOR, Fault.DUPLICATE)))
    horizon = 120
    roles = (Client, Server, Sentinel)
    layout = "layers: Client / Server / Sentinel"
    messages = (
        WhoIsMaster, MasterIs, Write, Ok, Refused, Copy, Offset, FullCopy, Ping, Pong, Hello,
        IsDown, DownReply, AskVote, Vote, Info, InfoReply, Promote, Promoted, Follow,
    )  # fmt: skip

    n: int = param(
        3, lo=2, hi=MACHINES_MAX, label="Machines",
        help="Each machine runs one Redis server and one Sentinel.",
    )  # fmt: skip
    clients: int = param(1, lo=1, hi=2, label="Clients", help="The number of clients that write.")
    quorum: int = param(
        2, lo=1, hi=MACHINES_MAX, label="Quorum (sentinel monitor)",
        help="This many Sentinels must suspect the master before one of them asks for votes.",
        varied=(1,),
    )  # fmt: skip
    down_after: int = param(
        10, lo=PING_TICKS + 3, hi=60, label="Master timeout (down-after-milliseconds)",
        help="A Sentinel suspects the master after this many ticks without a Pong.",
    )  # fmt: skip
    min_replicas: int = param(
        0, lo=0, hi=MACHINES_MAX - 1, label="Replicas needed (min-replicas-to-write)",
        help="A master refuses writes while fewer replicas than this have reported recently.",
    )  # fmt: skip
    max_lag: int = param(
        8, lo=PING_TICKS + 2, hi=30, label="Replica timeout (min-replicas-max-lag)",
        help="A replica counts as connected for this many ticks after its last report.",
    )  # fmt: skip
    persistence: bool = switch(
        True, label="Persistence (appendonly, save)",
        help="Without persistence, a server restarts without data, as Redis does if both settings "
        "are off. By default, Redis has appendonly off and saves snapshots.",
    )  # fmt: skip
    priority2: int = param(
        USUAL_PRIORITY, lo=0, hi=200, label="Priority of Redis 2 (replica-priority)",
        help="Sentinels prefer a lower number, but never promote a replica with priority 0.",
    )  # fmt: skip
    priority3: int = param(
        USUAL_PRIORITY, lo=0, hi=200, label="Priority of Redis 3 (replica-priority)",
        help="Sentinels prefer a lower number, but never promote a replica with priority 0. "
        "Servers without this setting have priority 100.",
    )  # fmt: skip
    retries: bool = switch(
        False, label="Repeat failed writes", added=True,
        help="After a refusal or a timeout, a client looks up the master and resends its write.",
    )  # fmt: skip
    failover_timeout: int = param(
        20, lo=10, hi=FAILOVER_MAX_TICKS, label="Failover timeout (failover-timeout)", added=True,
        help="A Sentinel gives up a failover this many ticks after it has asked for votes. A "
        "failover needs at least three round trips.",
    )  # fmt: skip

    mutations = {
        "no-majority": Mutation(
            "The quorum alone authorises a failover",
            "With a small quorum, two Sentinels can each promote a replica in the same epoch.",
            ("one_failover",), "n=2&quorum=1&until=30", (Fault.CRASH,),
            needs=lambda p: p.quorum < quorums.majority(p.n)),
        "ignores-offset": Mutation(
            "A Sentinel does not compare the offsets of the replicas",
            "The failover then loses a write although a reachable replica has it.",
            ("best_replica",), "quorum=1&until=30&do=request:c1:write:value=a@0",
            (Fault.CRASH, Fault.DROP, Fault.DROP)),
        "ignores-epoch": Mutation(
            "A Sentinel believes every Hello, whatever its epoch",
            "A Sentinel that has missed a failover then makes the others return to the old master.",
            ("epochs_increase",), "quorum=1&until=40", (Fault.CRASH, Fault.DROP)),
    }  # fmt: skip

    @property
    def servers(self) -> tuple[str, ...]:
        """The ids r1, r2, …"""
        return ALL_SERVERS[: self.n]

    @property
    def sentinels(self) -> tuple[str, ...]:
        """The ids s1, s2, …"""
        return tuple(f"s{i}" for i in range(1, self.n + 1))

    @property
    def votes_needed(self) -> int:
        """The quorum, but at least a majority of the Sentinels."""
        if self.mutated("no-majority"):
            return self.quorum
        return max(self.quorum, quorums.majority(self.n))

    def priority_of(self, server: str) -> int:
        """The server's replica-priority."""
        return {"r2": self.priority2, "r3": self.priority3}.get(server, USUAL_PRIORITY)

    def seats(self) -> list[Seat]:
        """Machine by machine between the clients, so that a partition is one vertical line."""
        seats = [Seat("c1", Client, "Client 1")]
        for server, sentinel in zip(self.servers, self.sentinels, strict=True):
            seats += [
                Seat(server, Server, title_of(server)),
                Seat(sentinel, Sentinel, title_of(sentinel)),
            ]
        return [*seats, Seat("c2", Client, "Client 2")] if self.clients > 1 else seats

    def check(self) -> str | None:
        """The quorum and the needed replicas must exist."""
        if self.quorum > self.n:
            return f"The quorum={self.quorum} must be at most the number of Sentinels, n={self.n}."
        if self.min_replicas >= self.n:
            return f"min_replicas={self.min_replicas} must be less than the n={self.n} servers."
        return None

    def tolerates(self) -> Budget:
        """Enough Sentinels must remain for an election. Writes can be lost within this budget."""
        spare = self.n - max(self.quorum, quorums.majority(self.n))
        nothing = (
            "" if self.persistence else "Without persistence, one restart can delete all data."
        )
        free = self.faults - {Fault.CRASH}
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        return Budget(
            spare, faults(Fault.CRASH), free, nothing=nothing, of=2 * self.n, exempt=clients
        )

    @usual_request("write", "Write a value", "from {node}")
    def writers(self, view: View) -> list[Client]:
        return list(view.each(Client))

    @safety(
        "At most one Sentinel leads a failover in each epoch",
        title="One failover per epoch",
        premise=_has_election,
    )
    def one_failover(self, view: View) -> str | None:
        """Covers all epochs so far."""
        for one, other in combinations(view.honest(Sentinel), 2):
            if both := set(one.won) & set(other.won):
                said = f"{one.title} and {other.title} both lead a failover in epoch {min(both)}."
                return Violation(said, f"{one.id}.won", f"{other.id}.won")
        return None

    @safety(
        "Among equal-priority replicas that answer in time, the promoted replica has the most "
        "writes",
        title="Best replica",
        premise=_has_selection,
    )
    def best_replica(self, view: View) -> str | None:
        """This keeps the loss small; it does not prevent it."""
        for one in view.honest(Sentinel):
            for chosen, offsets in one.selections:
                equal = [r for r in offsets if self.priority_of(r) == self.priority_of(chosen)]
                best = max(equal, key=offsets.__getitem__)
                if offsets[best] > offsets[chosen]:
                    said = (
                        f"{one.title} promotes {one.name_of(chosen)} with offset {offsets[chosen]}"
                        f", although {one.name_of(best)} has offset {offsets[best]}."
                    )
                    return Violation(said, f"{one.id}.selections", f"{best}.data")
        return None

    @safety(
        "A Sentinel never returns to an older configuration",
        title="Increasing epochs",
        premise=_has_new_configuration,
    )
    def epochs_increase(self, view: View) -> str | None:
        """Otherwise the Sentinels could change between two masters for ever."""
        for one in view.honest(Sentinel):
            for (epoch, master), (later_epoch, later) in pairwise(one.adopted):
                if later_epoch < epoch:
                    said = (
                        f"{one.title} replaces master {one.name_of(master)} of epoch {epoch} by "
                        f"{one.name_of(later)} of the older epoch {later_epoch}."
                    )
                    return Violation(said, f"{one.id}.master")
        return None

    @liveness(
        "Eventually all live servers and Sentinels follow one master, and the replicas have its "
        "data",
        title="Convergence", ends=True,
    )  # fmt: skip
    def one_master(self, view: View) -> str | None:
        """Also waits until no client has an open write."""
        master = current_master(view)
        if master not in running_masters(view):
            return f"{master.title} is not running as master, and no failover has replaced it."
        nodes: list[Server | Sentinel] = [*view.up(Server), *view.up(Sentinel)]
        if astray := [one.title for one in nodes if one.master != master.id]:
            return f"{with_verb(astray, 'does', 'do')} not follow {master.title}."
        if behind := [one.title for one in view.up(Server) if one.data != master.data]:
            return f"{with_verb(behind, 'does', 'do')} not have the same data as {master.title}."
        if busy := [one.title for one in view.up(Client) if one.unsent or one.unanswered]:
            return f"{with_verb(busy)} a write without an answer."
        return None

    @witness(
        "Possible by design: a confirmed write is neither on the master nor on any running server",
        title="Lost write",
    )
    def lost_write(self, view: View) -> str | None:
        """Violates nothing: Redis does not promise that a confirmed write survives a failover."""
        return display.loss_in_words(view) if lost_writes(view) else None

    @witness("Possible by design: two servers are masters at the same time", title="Split brain")
    def split_brain(self, view: View) -> str | None:
        """The old master does not learn of a failover until a Sentinel tells it."""
        masters = [one.title for one in running_masters(view)]
        return f"{listed(masters)} are masters at the same time." if len(masters) > 1 else None

    @witness(
        "Possible by design: two masters each have a write that the other lacks",
        title="Diverged masters",
    )
    def diverged(self, view: View) -> str | None:
        """Whichever master remains, the writes of the other one are lost."""
        only = [
            f"only {one.title} has {writes_in_words(own)}"
            for one, own in unshared_writes(running_masters(view))
        ]
        return f"Of the masters, {listed(only)}." if len(only) > 1 else None

    free_play = FreePlay("retries=1&do=request:c1:write:value=a@1", introduction="failover")

    presets = PRESETS
