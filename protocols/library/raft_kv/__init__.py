"""Clients write and read a value that Raft replicates, as in etcd and Consul.

## The idea

Raft gives all servers the same log. A store such as etcd needs more than a common log: clients must
find the leader and retry requests, a read must not return an outdated value, and one faulty network
link must not remove a working leader. This protocol adds rules for clients, reads and faulty links
to Raft, and you can turn off each rule to see the failure that the rule prevents.

The store has a single key. The store should be linearizable: every operation seems to take effect
at one moment between its start and its end. A read that starts after a write has ended must
therefore return the value of that write or of a later write.

## Writing

A client numbers its operations. The leader appends a write to its log, and confirms the write when
the entry is committed and applied. A client that gets no answer resends its write with the same
operation number to the next server, so the log can contain a write twice. Each server remembers the
number of each client's last applied operation, and skips a log entry that repeats an applied
operation.

With “Confirm a write” set to “leader”, the leader confirms a write before any follower has it, as
MongoDB does with the write concern w: 1. A later leader can then delete a confirmed write.

## Reading

Reads do not go through the log. The parameter “Reads” chooses among four methods:

- Local: a server that believes that it leads answers from its own copy. A leader that has been
  replaced without knowing it returns an outdated value, which is called a stale read.
- Index (ReadIndex): the leader notes its commit index and sends a round of heartbeats. When a
  majority has answered, the leader knows that it had not been replaced when the read arrived. For a
  read, a follower asks the leader for its commit index, and answers when it has applied its log up
  to that index.
- Lease: when a majority has answered a round of heartbeats, the leader may answer reads alone for
  some ticks. This lease counts from the tick at which the leader sent the heartbeats. After each
  heartbeat, a follower refuses all vote requests for longer than the lease lasts. A lease is safe
  only if the clocks run at nearly the same speed.
- Serializable: any server answers from its own copy, as in a serializable read of etcd. A follower
  that is behind or isolated returns an outdated value.

A new leader has all committed entries, but does not know which of its entries are committed. The
leader therefore appends a no-op entry, written ∅, and delays index and lease reads until this entry
is committed.

## Keeping a leader

- PreVote: before a server starts a new term, the server asks whether the others would vote for it.
  A server that has heard from a leader within the election timeout refuses the pre-vote. A server
  with a broken link therefore cannot depose a leader that the majority still hears.
- CheckQuorum: a leader steps down if no majority has answered it within an election timeout.
  Without CheckQuorum, PreVote can keep a leader in place although that leader cannot commit
  anything.
- Sticky leader: a server that has heard from a leader within the election timeout ignores
  RequestVote. Lease reads need the sticky leader rule, so the rule is always on with them.
- Leader transfer: the leader accepts no more writes, brings its successor's log up to date and
  sends TimeoutNow. The successor starts an election immediately, and even servers with the sticky
  leader rule vote in this election. TimeoutNow can arrive arbitrarily late, so a leader that has
  sent TimeoutNow uses no lease for the rest of its term.

## The disk

A server flushes new log entries to its disk (fsync) before any message relies on those entries. A
server saves its value together with the index of the last applied entry, in one write. A power loss
then does no more harm than a crash. Raft does not tolerate the loss of a disk, because the server
forgets its vote and the entries that it has confirmed. A real cluster must add such a server as a
new member.

## How this model differs from its source

This model follows Ongaro's dissertation of 2014, and not the code of any product. The model has one
key, fixed members and no snapshots, and never forgets a client. A flush takes no time. A follower
redirects a write to the leader and does not forward it. Pausing a server also stops its timers, so
a pause can extend a lease, just as a slow clock can.

PreVote, CheckQuorum and the sticky leader are off by default here. The etcd server always has
CheckQuorum on, and PreVote is its default since version 3.5. In etcd, CheckQuorum also makes a
server that hears a leader ignore RequestVote and PreVote. Without CheckQuorum, a server that hears
a leader can still grant votes and pre-votes. To come close to today's etcd, turn on PreVote,
CheckQuorum and the sticky leader. Unlike this model, etcd does not recognise a resent write, so a
client's retry can take effect twice.

The option ReadOnlyLeaseBased of etcd's Raft library has no lease timer: the leader answers reads
until CheckQuorum makes it step down. Consul's default reads rely on a check similar to CheckQuorum.

## What to look for

- Under “Does one order explain all answers?”, each operation is drawn as a time interval from its
  start to its end. A stale read is marked together with the write that it should have seen.
- A log entry is written as its term and its value: 2b is a write of b from term 2.
- C1 first contacts S1, and C2 first contacts S2. The buttons for writing and reading alternate
  between the two clients.
- In a stale read, all five safety properties of Raft hold. Only the clients can notice a stale
  read.
- PreVote and CheckQuorum change no safety property. PreVote and CheckQuorum only affect whether the
  store is available.

## Sources

- D. Ongaro: Consensus: Bridging Theory and Practice. Dissertation, Stanford University, 2014.
  Sections 3.8, 3.10, 6.2 to 6.4 and 9.6. https://github.com/ongardie/dissertation
- The Raft library of etcd. https://github.com/etcd-io/raft
- Decentralized Thoughts, on the liveness of Raft under network faults. 2020.
  https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/
- Cloudflare: A Byzantine failure in the real world. 2020.
  https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
- etcd, issue 741: Consistent reads are not consistent. 2014.
  https://github.com/etcd-io/etcd/issues/741
- etcd, issue 7331: ReadIndex may read stale value. 2017.
  https://github.com/etcd-io/etcd/issues/7331
- Consul, issue 54: Document potential stale read situation. 2014.
  https://github.com/hashicorp/consul/issues/54
- etcd: v3.5 data inconsistency postmortem. 2022.
  https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md
- K. Kingsbury: NATS 2.12.1. Jepsen, 2025. https://jepsen.io/analyses/nats-2.12.1
- MongoDB manual, on rollbacks in a replica set.
  https://www.mongodb.com/docs/manual/core/replica-set-rollbacks
"""

from __future__ import annotations

from functools import cache

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    HardwareFault,
    Mutation,
    Seat,
    Timing,
    View,
    Violation,
    choice,
    faults,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)
from protocols.services import quorums, raft_properties
from protocols.services.linearizability import linearizability, operations_view
from protocols.services.raft_core import RaftProtocol, VoteReply
from protocols.services.raft_log import command_of
from protocols.services.raft_properties import newest_leader

from .._shared.common.honest_nodes import among_honest_nodes, trusting
from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .client import Client
from .disruptions import disruptions
from .messages import (
    AppendEntries,
    AppendReply,
    PreVote,
    PreVoteReply,
    Read,
    ReadIndex,
    ReadIndexReply,
    Redirect,
    RequestVote,
    TimeoutNow,
    Value,
    Write,
    Written,
    parts,
)
from .presets import PRESETS
from .rules import Server


def _has_confirmation(_: RaftKv, view: View) -> bool:
    return any(one.confirmed for one in view.honest(Server))


def _has_execution(_: RaftKv, view: View) -> bool:
    return any(one.executed for one in view.honest(Server))


class RaftKv(RaftProtocol, parts=(display, lies, situation)):
    """A store with one key on Raft: clients, reads, PreVote, CheckQuorum and leader transfer."""

    title = "Key-value store on Raft"
    family = "Consensus"
    shelf = 25
    timing = Timing.PARTIAL_SYNCHRONY
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR), *HardwareFault)
    horizon = 150
    roles = (Client, Server)
    layout = "clique"
    messages = (
        Write, Written, Read, Value, Redirect, ReadIndex, ReadIndexReply,
        PreVote, PreVoteReply, RequestVote, VoteReply, AppendEntries, AppendReply, TimeoutNow,
    )  # fmt: skip

    n: int = param(3, lo=2, hi=7, label="Servers", help="The number of servers in the cluster.")
    clients: int = param(
        2, lo=1, hi=2, label="Clients", help="C1 first contacts S1, and C2 first contacts S2."
    )
    reads: str = choice(
        "index", "lease", "local", "serializable", varied=("lease",), label="Reads",
        help="With “index”, the leader asks a majority before each read, as etcd does by default; "
        "with “lease”, it relies on its clock; with “local”, it answers without any check. With "
        "“serializable”, any server answers from its own copy.",
    )  # fmt: skip
    confirm: str = choice(
        "majority", "leader", label="Confirm a write (write concern)",
        help="The leader confirms a write when a majority stores it (w: majority in MongoDB), or "
        "as soon as the leader alone stores it (w: 1).",
    )  # fmt: skip
    prevote: bool = switch(
        False, varied=(False, True), label="PreVote",
        help="A server starts a new term only if a majority would vote for it.",
    )  # fmt: skip
    check_quorum: bool = switch(
        False, varied=(False, True), label="CheckQuorum",
        help="A leader steps down if no majority has answered it within an election timeout.",
    )  # fmt: skip
    sticky: bool = switch(
        False, varied=(True,), label="Sticky leader",
        help="A server ignores vote requests while it hears a leader. Lease reads always use this.",
    )  # fmt: skip
    lease: int = param(
        10, lo=2, hi=59, label="Lease",
        help="With lease reads, the leader may answer reads alone for this many ticks after a "
        "round of heartbeats. The lease must be shorter than the election timeout.",
    )  # fmt: skip
    wait: int = param(
        10, lo=4, hi=60, label="Client timeout",
        help="A client resends an unanswered request to the next server after this many ticks.",
    )  # fmt: skip

    # The searches for these mistakes start here. Heartbeats are rare, so that runs are short.
    SMALL_QUERY = "n=2&clients=1&t=30&h=29&do=request:s1:campaign@0"
    ASKED_QUERY = f"{SMALL_QUERY}&do=request:c1:write:value=a@3"
    # A read must meet a leader whose no-op entry is on its way: lost messages prolong that time.
    BUSY_QUERY = "t=30&h=29&wait=4&loss=0.2" + "".join(
        f"&do=request:{one}"
        for one in (
            "s1:campaign@0", "s2:campaign@8", "s3:campaign@8",
            "c1:write:value=a@3", "c1:write:value=b@4", "c1:read@8", "c1:read@9",
            "c2:read@8", "c2:read@9", "c2:read@10", "c2:read@11",
        )
    )  # fmt: skip

    mutations = {
        "reads-before-no-op": Mutation(
            "A new leader serves reads before its no-op entry is committed",
            "The commit index of a new leader can be too low, so a read misses a confirmed write.",
            ("linearizable",), BUSY_QUERY,
        ),
        "applies-retries": Mutation(
            "A server applies a repeated write again",
            "The second copy can overwrite a later write of another client.",
            ("at_most_once", "linearizable"), ASKED_QUERY,
        ),
        "confirms-before-flush": Mutation(
            "A server confirms entries before it flushes them (fsync)",
            "A power loss can then delete a copy that the leader has counted for a commit.",
            ("durability", "leader_completeness", "state_machine_safety", "linearizable"),
            SMALL_QUERY, (HardwareFault.POWER_LOSS, Fault.RECOVER) * 2,
        ),
        "index-before-data": Mutation(
            "A server saves the applied index before the value",
            "After a crash between the two disk writes, the server skips the entry for ever.",
            ("equal_data", "linearizable"), ASKED_QUERY, (Fault.CRASH,),
        ),
    }  # fmt: skip

    @property
    def servers(self) -> tuple[str, ...]:
        """The ids of the servers."""
        return _server_ids(self.n)

    @property
    def is_sticky(self) -> bool:
        """A lease relies on the followers' refusal to vote."""
        return self.sticky or self.reads == "lease"

    def seats(self) -> list[Seat]:
        """The servers stand between the two clients."""
        servers = [Seat(one, Server, one.upper()) for one in self.servers]
        first, second = (Seat(f"c{i}", Client, f"C{i}", {"server": f"s{i}"}) for i in (1, 2))
        return [first, *servers, second][: self.n + self.clients]

    def tolerates(self) -> Budget:
        """A minority of the servers may stop; leases also need timers that keep real time."""
        stops = faults(Fault.CRASH, HardwareFault.POWER_LOSS)
        free = self.faults - stops - {HardwareFault.EMPTY_DISK}
        if self.reads == "lease":
            free -= {HardwareFault.CLOCK, Fault.TIMER, Fault.PAUSE}
        nothing = ""
        if self.reads in ("local", "serializable"):
            nothing = f"With {self.reads} reads, a read can return an outdated value."
        if self.confirm == "leader":
            nothing = "A write that only the leader stores is confirmed, but can still be lost."
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        return Budget(
            quorums.crashes_tolerated(self.n),
            stops,
            free,
            nothing=nothing,
            of=self.n,
            exempt=clients,
        )

    def check(self) -> str | None:
        """A lease must end before the followers may vote again."""
        if self.reads == "lease" and self.lease >= self.t:
            return f"The lease, lease={self.lease}, must be less than election timeout t={self.t}."
        return super().check()

    @usual_request("write", "Write a value", "from {node}")
    def writers(self, view: View) -> list[Client] | str:
        return view.up(Client) or "No client is running."

    @usual_request("read", "Read", "from {node}")
    def readers(self, view: View) -> list[Client] | str:
        return view.up(Client) or "No client is running."

    operations = operations_view()

    linearizable = trusting(Client, linearizability())

    @safety(
        "A confirmed write is never lost: a server stores it, and so does every later leader",
        title="Durability",
        premise=_has_confirmation,
    )
    def durability(self, view: View) -> str | None:
        """A later leader that lacks a write deletes it from the logs of its followers."""
        servers, leader = view.honest(Server), newest_leader(view.up(Server))
        commands = set(map(command_of, leader.log)) if leader else set()
        for one in servers:
            for command, term in one.confirmed:
                if command in commands:
                    continue
                if leader and term <= leader.term:
                    said = f"{one.title} confirmed {_write_in_words(command)}, but {leader.title}, "
                    said += f"the leader of term {leader.term}, does not have it."
                    return Violation(said, f"{one.id}.confirmed", f"{leader.id}.led")
                if len(servers) == self.n and not any(_stores(other, command) for other in servers):
                    said = f"{one.title} confirmed {_write_in_words(command)}, but no server "
                    return Violation(f"{said}has it any more.", f"{one.id}.confirmed")
        return None

    @safety(
        "No server applies a write twice", title="At-most-once execution", premise=_has_execution
    )
    def at_most_once(self, view: View) -> str | None:
        """The log may contain a write twice, but only its first entry may change the value."""
        for one in view.honest(Server):
            first: dict[str, int] = {}
            for index, command in one.executed.items():
                if (earlier := first.setdefault(command, index)) != index:
                    said = f"{one.title} has applied {_write_in_words(command)} twice, "
                    said += f"at log indexes {earlier} and {index}."
                    cells = {(one.id, earlier): "", (one.id, index): "applied this write again"}
                    return Violation(said, f"{one.id}.executed", cells=cells)
        return None

    @safety(
        "Servers that have applied the log up to the same index store the same value",
        title="Replica consistency",
        premise=_has_execution,
    )
    def equal_data(self, view: View) -> str | None:
        """Also reads the disks of crashed servers; skips a server between its two disk writes."""
        first: dict[int, Server] = {}
        for other in (one for one in view.honest(Server) if not one.unsaved):
            one = first.setdefault(other.last_applied, other)
            if one.value != other.value:
                mine, theirs = (f"{s.title} stores {s.value or 'no value'}" for s in (one, other))
                said = f"{mine} and {theirs}, although both have recorded log index "
                said += f"{one.last_applied} as applied."
                return Violation(said, f"{one.id}.last_applied", f"{other.id}.last_applied")
        return None

    election_safety = among_honest_nodes(raft_properties.election_safety)
    leader_append_only = among_honest_nodes(raft_properties.leader_append_only)
    log_matching = among_honest_nodes(raft_properties.log_matching)
    leader_completeness = among_honest_nodes(raft_properties.leader_completeness)
    state_machine_safety = among_honest_nodes(raft_properties.state_machine_safety)

    @liveness(
        "Eventually a leader has committed its whole log, and every client request is answered",
        title="Progress", ends=True,
    )  # fmt: skip
    def settled(self, view: View) -> str | None:
        """Servers that the leader cannot reach need not follow it."""
        leader = newest_leader(view.up(Server))
        if leader is None:
            return "No live server is the leader."
        if leader.commit < leader.last_index():
            entry = f"its entry at index {leader.commit + 1}"
            return f"{leader.title} leads, but has not committed {entry}."
        waiting = [one.title for one in view.up(Client) if one.operations]
        return f"{with_verb(waiting)} no answer yet." if waiting else None

    @witness(
        "A situation to look for: a leader must step down although a majority answers it",
        title="Disrupted leader",
    )
    def disruption(self, view: View) -> str | None:
        """Violates nothing, but the store takes no writes until the next election is over."""
        ended = disruptions(list(view.each(Server)))
        if not ended:
            return None
        term, leader = min(ended)
        return f"{leader} lost the leadership of term {term}, although a majority answered it."

    free_play = FreePlay(
        "prevote=1&check_quorum=1&do=request:s1:campaign@1", introduction="write-and-read"
    )

    presets = PRESETS


@cache
def _server_ids(n: int) -> tuple[str, ...]:
    return tuple(f"s{i}" for i in range(1, n + 1))


def _stores(server: Server, command: str) -> bool:
    """Whether the server has applied the write or has it in its log."""
    _, client, number = parts(command)
    return server.last_numbers.get(client, 0) >= number or command in map(command_of, server.log)


def _write_in_words(command: str) -> str:
    value, client, _ = parts(command)
    return f"{client.upper()}'s write of {value}"
