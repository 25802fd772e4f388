"""ZooKeeper's servers elect a leader, copy its history, and then commit its writes in order.

## The idea

ZooKeeper keeps copies of the same data on several servers. Zab (ZooKeeper Atomic Broadcast) makes
all servers commit the same transactions in the same order. Each server stores the transactions in
its history, and one leader decides which transaction comes next.

Every leader has its own number, the epoch. The leader gives each transaction an ID, the zxid, which
consists of the epoch and a counter. Transaction 2.1c is the first of epoch 2 and writes the value
c. A new leader proposes nothing until a majority of the servers has stored the leader's whole
history.

## Election

A server without a leader is “looking”. A looking server votes for itself, and changes its vote
whenever it hears of a better candidate. The candidate with the higher current epoch is better. If
the epochs are equal, the higher last zxid decides, and then the higher server id. When a majority
votes for the same candidate, a server waits briefly for a better vote and then leads or follows.

## Discovery

Each follower connects to the leader and reports the highest epoch that it has accepted (CEPOCH).
With reports from a majority, the leader picks a higher epoch (NEWEPOCH). A follower stores the new
epoch as its accepted epoch, and never again follows a leader of a lower epoch. The follower then
reports its current epoch and its last zxid (ACK-E). Discovery ends when a majority has accepted the
new epoch and none of these servers has a newer history than the leader.

## Synchronisation

The leader tells each follower which transactions to delete and which to append (NEWLEADER). The
follower then takes three steps, and their order matters, because it may crash between any two:

- The follower writes the leader's history to disk.
- The follower stores the new epoch as its current epoch. In later elections, the others take this
  epoch as proof that the server has the history of that epoch's leader.
- The follower confirms both disk writes to the leader (ACK-LD).

When a majority has confirmed, the leader commits its whole history (COMMIT-LD). The committed
history includes transactions that an earlier leader proposed but never committed.

## Broadcast

The leader sends each new transaction to its followers (PROPOSE), which write it to disk and confirm
it (ACK). When a majority stores the transaction, the leader commits it and tells the followers
(COMMIT). A follower that joins later goes through discovery and synchronisation with the running
leader, without a new epoch. Once the leader has sent NEWLEADER to a follower, the leader sends that
follower every new proposal, without waiting for an answer.

## Reading

A server answers a read from its own committed transactions, without asking the leader. A read may
therefore return a stale value. A client remembers the highest zxid that it has seen, and a server
that has not yet committed this zxid refuses the client's read.

## What Zab costs and tolerates

With n servers, discovery, synchronisation and each transaction take 3(n − 1) messages each. Zab
makes progress while a majority of the servers is running and their messages arrive before the
timeouts. Safety does not depend on the number of crashes: even if all servers crash, no committed
transaction is lost, as long as the disks keep what the servers have confirmed. A server does lose
confirmed transactions if its disk is wiped, or if it loses power with ZooKeeper's setting
forceSync=no.

## Two bugs that ZooKeeper had

- ZOOKEEPER-3911 and ZOOKEEPER-4646: a follower confirmed NEWLEADER before the transactions were on
  its disk. The leader then served transactions that no majority had stored.
- ZOOKEEPER-4643: a follower stored its current epoch before the transactions. After a crash between
  the two writes, the follower could win an election and make other servers delete committed
  transactions. ZooKeeper 3.9.2 and 3.8.5 corrected the order of these steps, under ZOOKEEPER-4785.

The scenarios named after ZooKeeper issues are simplified models of these bugs, with schedules of
our own.

## How this model differs from its source

This model follows Junqueira, Reed and Serafini (2011). The paper leaves the election open, so this
model takes the election, and also the reads, from ZooKeeper.

- The message field “seq” models TCP: it identifies a connection and numbers the messages on that
  connection. A server that notices a missing message closes the connection, and the follower
  returns to the election. No message is duplicated.
- In the paper, the leader fetches the best history during discovery. ZooKeeper relies on the
  election to pick the server with the best history. Here, a leader gives up if a follower has a
  newer history.
- A server without a leader follows any server that announces itself as the leader. A leader gives
  up if a follower has accepted a higher epoch than its own.
- One NEWLEADER message carries the order to delete (TRUNC) and the missing transactions (DIFF).
  There are no snapshots.
- In the paper, a follower stores the new leader's history and epoch in one atomic step. Here, as in
  ZooKeeper, the history and the epoch are two separate disk writes. Only these two writes take
  time: a proposal is written to disk immediately.
- The data is a single value. Writes go straight to the leader, and one client reads. There are no
  sessions, watches, observers, sync requests or changes of membership.

## What to look for

- The view “Who would win an election?” shows each server's current epoch and last zxid, which
  decide an election.
- Crash the leader when only one follower has received a transaction. The transaction survives if
  that follower's vote counts in the next election. If another leader finishes discovery without
  that follower, the follower must delete the transaction.
- Crash a follower between its two disk writes, with and without the deliberate bugs.
- The fields “led”, “ever_committed”, “committed_in” and “unknown_commit” are history variables:
  only the property checks and the views read them.

## Sources

- F. Junqueira, B. Reed, M. Serafini: Zab: High-performance broadcast for primary-backup systems.
  DSN 2011.
- ZOOKEEPER-3911: https://github.com/apache/zookeeper/pull/1445
- ZOOKEEPER-4646: https://github.com/apache/zookeeper/pull/1993
- ZOOKEEPER-4643: https://github.com/apache/zookeeper/pull/2028
- ZOOKEEPER-4785: https://github.com/apache/zookeeper/pull/2111
- Notes on the paper's ambiguities, with TLA+ specifications of Zab:
  https://github.com/Disalg-ICS-NJU/zookeeper-tla-spec
- ZooKeeper Programmer's Guide: Consistency Guarantees.
  https://zookeeper.apache.org/doc/r3.10.0/developer/programmers-guide/consistency-guarantees/
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from itertools import chain, combinations, pairwise
from typing import Any, Final

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    HardwareFault,
    Mutation,
    Network,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    choice,
    faults,
    formula,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)
from protocols.services import quorums
from protocols.services.replicated_log import common_prefix

from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .connections import Ping, Pong
from .election import Leading, Vote
from .narration import PAPER
from .presets import PRESETS
from .reads import Client, Read, Refusal, Value
from .rules import (
    RUNNING,
    Ack,
    AckEpoch,
    AckLeader,
    CEpoch,
    Commit,
    CommitLeader,
    NewEpoch,
    NewLeader,
    Propose,
    Server,
)
from .state import BROADCAST
from .transactions import NO_ZXID, order, zxid_of

# For each start with an election: the current epoch, the history, and how many of its transactions
# are committed, of Z1, Z2 and Z3.
DISKS: Final[dict[str, tuple[tuple[int, tuple[str, ...], int], ...]]] = {
    "empty": (),
    "one-behind": ((1, (), 0), (1, ("1.1a",), 1), (1, ("1.1a",), 1)),
    "uncommitted": ((1, ("1.1a",), 0), (1, (), 0), (1, (), 0)),
    "diverged": ((2, ("1.1a", "2.1d"), 1), (1, ("1.1a", "1.2b", "1.3c"), 1), (2, ("1.1a",), 1)),
}


def _has_commit(_: Zab, view: View) -> bool:
    return any(one.ever_committed for one in view.honest(Server))


def _has_had_leader(_: Zab, view: View) -> bool:
    return any(one.led for one in view.honest(Server))


class Zab(Protocol, parts=(display, lies, situation)):
    """ZooKeeper's election, discovery, synchronisation and broadcast, with local reads."""

    title = "Zab (ZooKeeper)"
    family = "Consensus"
    shelf = 27
    timing = Timing.PARTIAL_SYNCHRONY
    links = "keep the order of messages; a lost message ends the connection"
    faults = faults(
        Fault.DROP, Fault.DELAY, Fault.CRASH, Fault.RECOVER, Fault.PAUSE, Fault.PARTITION,
        Fault.TIMER, HardwareFault.POWER_LOSS, HardwareFault.EMPTY_DISK,
    )  # fmt: skip
    network = Network(1, 1, fifo=True)
    horizon = 150
    roles = (Server, Client)
    layout = "layers: Client / Server"
    messages = (
        Vote, Leading, CEpoch, NewEpoch, AckEpoch, NewLeader, AckLeader, CommitLeader, Propose, Ack,
        Commit, Ping, Pong, Read, Value, Refusal,
    )  # fmt: skip

    n: int = param(3, lo=3, hi=7, label="Servers", help="The number of servers in the ensemble.")
    start: str = choice(
        *DISKS, RUNNING, label="Initial state",
        help="With “running”, Z1 already leads epoch 1. Otherwise the run begins with an election: "
        "with “empty”, no server has a history; with “one-behind”, Z1 lacks a committed "
        "transaction; with “uncommitted”, only Z1 has a transaction; with “diverged”, all "
        "histories differ.", varied=(*DISKS, RUNNING),
    )  # fmt: skip
    sync_limit: int = param(
        10, lo=4, hi=60, label="Timeout (syncLimit)",
        help="A leader and a follower end their connection after this many ticks without an "
        "answer. A new leader has twice as long to synchronise a majority.",
    )  # fmt: skip
    ping: int = param(
        5, lo=2, hi=30, label="Ping interval",
        help="The number of ticks between two pings of a leader, and between two votes of a "
        "looking server; it must be less than the timeout.",
    )  # fmt: skip
    disk: int = param(
        2, lo=1, hi=6, label="Disk write time",
        help="The number of ticks that each of a follower's two disk writes takes during "
        "synchronisation.",
    )  # fmt: skip
    force_sync: bool = switch(
        True, label="Flush the history (forceSync)",
        help="If this is off, servers confirm transactions without fsync, and a power loss deletes "
        "them.",
    )  # fmt: skip

    # With the slow disk of the first search, a follower times out between its two writes.
    mutations = {
        "epoch-before-history": Mutation(
            "A follower stores the epoch before the history",
            "After a crash between the two writes, the follower can win an election without the "
            "committed transactions (ZOOKEEPER-4643).",
            ("durability", "total_order"),
            "start=one-behind&disk=6&until=50", (Fault.CRASH,)),
        "acks-before-flush": Mutation(
            "A follower confirms the history before writing it",
            "The leader then commits transactions that no majority has on disk (ZOOKEEPER-3911 and "
            "ZOOKEEPER-4646).",
            ("durability", "total_order"),
            "start=uncommitted", (Fault.CRASH, Fault.CRASH, Fault.RECOVER)),
        "proposes-to-synced-only": Mutation(
            "The leader proposes only to synchronised followers",
            "A follower that is still writing the leader's history then misses a transaction.",
            ("known_commits", "total_order", "primary_order", "durability")),
    }  # fmt: skip

    @property
    def majority(self) -> int:
        """More than half of the servers."""
        return quorums.majority(self.n)

    @property
    def init_limit(self) -> int:
        """The ticks that a new leader has for discovery and synchronisation."""
        return 2 * self.sync_limit

    @property
    def servers(self) -> tuple[str, ...]:
        """The ids of the servers."""
        return tuple(f"z{i}" for i in range(1, self.n + 1))

    def due_within(self) -> int:
        """A failed attempt to lead can take the whole of `init_limit`, and several may follow."""
        return 4 * self.init_limit

    def seats(self) -> list[Seat]:
        """z1 to zn, then the client."""
        servers = [Seat(one, Server, one.upper(), self._initial(one)) for one in self.servers]
        return [*servers, Seat("client", Client, "Reader")]

    def _initial(self, server: str) -> dict[str, Any]:
        if self.start == RUNNING:
            past: dict[str, Any] = {"led": [1]} if server == "z1" else {"connections_opened": 1}
            return _restarted(1, (), 0) | past
        disks = DISKS[self.start]
        return _restarted(*disks[self.servers.index(server)]) if disks else {}

    def tolerates(self) -> Budget:
        """A minority of the servers may fail; a power loss only if the history is flushed."""
        counting = faults(Fault.CRASH, *([HardwareFault.POWER_LOSS] if self.force_sync else []))
        free = self.faults - {Fault.CRASH, HardwareFault.POWER_LOSS, HardwareFault.EMPTY_DISK}
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        return Budget(quorums.crashes_tolerated(self.n), counting, free, of=self.n, exempt=clients)

    def check(self) -> str | None:
        """A ping must arrive before the timeout, and a leader must outwait two disk writes."""
        if (disks := DISKS.get(self.start)) and self.n != len(disks):
            return f"The initial state “{self.start}” needs n={len(disks)} servers, not n={self.n}."
        limit = f"the timeout sync_limit={self.sync_limit}"
        if self.ping >= self.sync_limit:
            return f"The ping interval ping={self.ping} must be less than {limit}."
        if self.disk + 3 >= self.sync_limit:
            return f"The disk write time disk={self.disk} must be at least 4 less than {limit}."
        return None

    def newest_leader(self, servers: Sequence[Server]) -> Server | None:
        """The established leader of the highest epoch; an older one may not have timed out yet."""
        leaders = (server for server in servers if server.is_established())
        return max(leaders, key=lambda server: server.current_epoch, default=None)

    @usual_request("submit", "Write a value", "at {node}")
    def write_takers(self, view: View) -> list[Server] | str:
        leader = self.newest_leader(view.up(Server))
        return [leader] if leader else "No leader is ready."

    @usual_request("read", "Read", "")
    def readers(self, view: View) -> list[Client]:
        return list(view.each(Client))

    @formula(
        "messages sent", "3(n−1)", source=PAPER, about="A running leader commits one transaction",
        given="start=running&do=request:z1:submit:value=a@1",
    )  # fmt: skip
    def messages_sent(self) -> float:
        """PROPOSE, ACK and COMMIT for each follower."""
        return 3 * (self.n - 1)

    @safety(
        "A committed transaction is never lost: a server stores it, and so does every later leader",
        title="Durability",
        premise=_has_commit,
    )
    def durability(self, view: View) -> str | None:
        """The paper's primary integrity. A client reads only committed transactions."""
        servers, client = view.honest(Server), view.get("client", Client)
        for leader in (server for server in servers if server.is_established()):
            for server in servers:
                if lost := _lost_by(leader, server, client):
                    return lost
        # A traitor may still have the transaction.
        return _lost_by_all(servers, client) if len(servers) == self.n else None

    @safety(
        "All servers commit the same transactions in the same order",
        title="Total order",
        premise=_has_commit,
    )
    def total_order(self, view: View) -> str | None:
        """Includes the paper's agreement, and what a server committed before a crash."""
        return _different_commits(view.honest(Server))

    @safety(
        "A server commits the transactions of an epoch without gaps, after those of earlier epochs",
        title="Primary order",
        premise=_has_commit,
    )
    def primary_order(self, view: View) -> str | None:
        """The paper's local and global primary order."""
        for server in view.honest(Server):
            if skipped := _out_of_order(tuple(server.ever_committed)):
                said = f"{server.title} has committed {skipped} without the transaction before it."
                return Violation(said, f"{server.id}.ever_committed")
        return None

    @safety(
        "At most one server finishes discovery for an epoch",
        title="One leader per epoch",
        premise=_has_had_leader,
    )
    def one_leader(self, view: View) -> str | None:
        """Otherwise two transactions could have the same zxid."""
        for one, other in combinations(view.honest(Server), 2):
            if both := sorted({*one.led} & {*other.led}):
                said = f"{one.title} and {other.title} have both led epoch {both[0]}."
                return Violation(said, f"{one.id}.led", f"{other.id}.led")
        return None

    @safety(
        "A follower has every transaction that it is told to commit",
        title="Known commits",
        premise=_has_commit,
    )
    def known_commits(self, view: View) -> str | None:
        """Holds because a connection carries each proposal before its commit."""
        for server in view.honest(Server):
            if zxid := server.unknown_commit:
                said = f"{server.title} was told to commit zxid {zxid}, which it does not have."
                return Violation(said, f"{server.id}.unknown_commit")
        return None

    @liveness(
        "Eventually all live servers follow one leader and have committed its history",
        title="Progress", ends=True,
    )  # fmt: skip
    def settled(self, view: View) -> str | None:
        """Only a majority can reach this."""
        up = view.up(Server)
        if len(up) < self.majority:
            return f"Too few servers are up to have a leader: {len(up)} of {self.n}."
        leader = self.newest_leader(up)
        if leader is None:
            return "No leader has synchronised a majority."
        following = (leader.id, leader.current_epoch, BROADCAST)
        if astray := [s.title for s in up if (s.leader, s.current_epoch, s.phase) != following]:
            return f"{with_verb(astray, 'does', 'do')} not yet follow {leader.title}, the leader."
        if behind := [s.title for s in up if s.committed < len(leader.history)]:
            return f"{with_verb(behind)} not yet committed {leader.history[-1]}."
        return None

    @witness(
        "A situation to look for: two servers lead at the same time, in different epochs",
        title="Two leaders",
    )
    def two_leaders(self, view: View) -> str | None:
        """Violates nothing: the leader of the earlier epoch cannot commit new transactions."""
        leaders = sorted((s.current_epoch, s.title) for s in view.up(Server) if s.is_established())
        both = [f"{title} leads epoch {epoch}" for epoch, title in leaders[-2:]]
        return f"{' and '.join(both)}." if len(both) > 1 else None

    free_play = FreePlay("n=3", introduction="elected")

    presets = PRESETS


def _restarted(epoch: int, history: tuple[str, ...], committed: int) -> dict[str, Any]:
    """The fields of a server that starts with this disk."""
    return {
        "accepted_epoch": epoch,
        "current_epoch": epoch,
        "history": list(history),
        "ever_committed": list(history[:committed]),
        "committed_in": [1] * committed,
    }


def _lost_by(leader: Server, server: Server, client: Client) -> str | None:
    """Names a transaction that the server has committed and the leader lacks.

    A leader need not have the commits of a later epoch, unless the server now serves under this
    leader: after empty disks, the epochs count from 1 again.
    """
    at = _first_missing(server.ever_committed, leader.history)
    if at is None:
        return None
    lost, epoch = server.ever_committed[at], server.committed_in[at]
    if epoch > leader.current_epoch and (server.leader, server.phase) != (leader.id, BROADCAST):
        return None
    leads = f"leads epoch {leader.current_epoch} without"
    said = f"{_committed_by(server, lost, client)}, but {leader.title} {leads} it."
    cells = {
        (server.id, at + 1): f"committed {lost} in epoch {epoch}",
        (leader.id, at + 1): f"begins epoch {leader.current_epoch} without {lost}",
    }
    if zxid_of(lost) in map(zxid_of, leader.history):  # no change of the leader has lost it
        del cells[leader.id, at + 1]
    elected = f"{leader.id}.led"
    steps = {(leader.id, at + 1): elected}
    return Violation(said, f"{server.id}.ever_committed", elected, cells=cells, steps=steps)


def _lost_by_all(servers: list[Server], client: Client) -> str | None:
    """Names a committed transaction that no server has, not even a crashed one on its disk."""
    histories = sorted((server.known() for server in servers), key=len, reverse=True)
    stored = list(chain(*histories))  # usually begins with all commits, which is quick to check
    for server in servers:
        at = _first_missing(server.ever_committed, stored)
        if at is not None:
            lost = server.ever_committed[at]
            said = f"{_committed_by(server, lost, client)}, but no server has it any more."
            cells = {(server.id, at + 1): f"committed {lost} in epoch {server.committed_in[at]}"}
            return Violation(said, f"{server.id}.ever_committed", cells=cells)
    return None


def _first_missing(committed: list[str], stored: list[str]) -> int | None:
    """The index of the first committed transaction that is not stored at any position."""
    if stored[: len(committed)] == committed:
        return None
    present = set(stored)
    return next((at for at, one in enumerate(committed) if one not in present), None)


def _committed_by(server: Server, transaction: str, client: Client) -> str:
    read = f", and {client.title} read it" if client.seen == transaction else ""
    return f"{server.title} committed {transaction}{read}"


def _different_commits(servers: list[Server]) -> str | None:
    """Compares all that was ever committed, and what is committed now, with the longest of them."""
    if not servers:  # all are traitors
        return None
    past = [(server, server.ever_committed) for server in servers]
    now = [(server, server.known()[: server.committed]) for server in servers]
    one, longest = max(past, key=lambda pair: len(pair[1]))
    for other, committed in (*past, *now):
        if list(longest[: len(committed)]) != list(committed):
            at = common_prefix(longest, committed)
            said = f"At position {at + 1}, {one.title} committed {longest[at]}, but "
            said += "later" if other.id == one.id else f"{other.title} committed"
            said += f" {committed[at]}."
            cells = {
                (server.id, at + 1): f"committed {own} in epoch {server.committed_in[at]}"
                for server, own in ((one, longest[at]), (other, committed[at]))
                if own in server.known()[at : at + 1] and own in server.ever_committed[at : at + 1]
            }
            return Violation(said, f"{one.id}.ever_committed", f"{other.id}.committed", cells=cells)
    return None


@lru_cache(64)
def _out_of_order(transactions: tuple[str, ...]) -> str | None:
    """The first transaction that neither continues the epoch before it nor begins a later one."""
    for before, transaction in pairwise((f"{NO_ZXID}-", *transactions)):
        (old_epoch, old_counter), new = order(zxid_of(before)), order(zxid_of(transaction))
        if new != (old_epoch, old_counter + 1) and not (new[0] > old_epoch and new[1] == 1):
            return transaction
    return None
