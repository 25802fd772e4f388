"""Clients write and read a value that Raft replicates, as in etcd and Consul.

## The idea

Raft gives all servers the same log. A store such as etcd needs more than that: clients must find
the leader and repeat requests, a read must not return an outdated value, and one faulty network
link must not remove a working leader. This protocol adds those rules to Raft, and you can turn off
each rule to see the failure that the rule prevents.

The store has a single key. The store should be linearizable: every operation seems to take effect
at one moment between its start and its end. A read that starts after a write has ended must
therefore return the value of that write or of a later write.

## Writing

A client numbers its operations. The leader appends a write to its log, and confirms the write when
the entry is committed and applied. A client without an answer sends the same write with the same
number to the next server, so the log can contain a write twice. Each server remembers the last
number that it has applied for each client, and skips an entry with a known number.

With “Confirm a write” set to “leader”, the leader confirms a write before any follower has it, as
MongoDB does with the write concern w: 1. A later leader can then delete a confirmed write.

## Reading

Reads do not go through the log. The parameter “Reads” chooses among four methods:

- Local: a server that believes that it leads answers from its own copy. A leader that has been
  replaced without knowing it returns an outdated value, which is called a stale read.
- Index (ReadIndex): the leader notes its commit index and sends a round of heartbeats. When a
  majority has answered, the leader knows that it had not been replaced when the read arrived. A
  follower asks the leader for this index, and answers when it has applied its log up to there.
- Lease: a round of heartbeats that a majority answers lets the leader answer reads without further
  messages for some ticks, counted from the sending of the round. The followers refuse to vote for
  longer than that. A lease is safe only if the clocks run at nearly the same speed.
- Serializable: any server answers from its own copy, as in a serializable read of etcd. A follower
  that is behind or isolated returns an outdated value.

A new leader has all committed entries, but does not know which of its entries are committed. The
leader therefore appends a no-op entry, written ∅, and delays index and lease reads until this entry
is committed.

## Keeping a leader

- PreVote: before a server starts a new term, the server asks whether the others would vote for it.
  A server that has heard from a leader within the election timeout says no. A server with a broken
  link therefore cannot depose a leader that the majority still hears.
- CheckQuorum: a leader steps down if no majority has answered it within an election timeout.
  Without this rule, PreVote can protect a leader that cannot commit anything.
- Sticky leader: a server that has heard from a leader within the election timeout ignores
  RequestVote. Lease reads need this rule and always turn it on.
- Leader transfer: the leader takes no more writes, completes the log of its successor and sends
  TimeoutNow. The successor starts an election immediately, which sticky servers do not ignore.
  TimeoutNow can arrive arbitrarily late, so its sender uses no lease for the rest of its term.

## The disk

A server flushes new log entries to its disk (fsync) before any message relies on them. A server
saves its value together with the index of the last applied entry, in one write. A power loss then
does no more harm than a crash. An empty disk is not tolerated, because the server forgets its vote
and the entries that it has confirmed; a real cluster must add such a server as a new member.

## What the model leaves out

This is a reduced model, and not the code of any product. The model has one key, fixed members and
no snapshots, and never forgets a client. A flush takes no time. A follower redirects a write to the
leader and does not forward it. The timers of a paused server wait too, so a pause can extend a
lease as a slow clock does.

PreVote, CheckQuorum and the sticky leader are off by default here. The etcd server always has
CheckQuorum on, and PreVote is its default since version 3.5. In etcd, CheckQuorum also makes a
server that hears a leader ignore RequestVote and PreVote; without CheckQuorum, such a server can
grant both. To come close to today's etcd, turn on all three parameters.

The lease follows the dissertation. The option ReadOnlyLeaseBased of etcd's Raft library has no
lease timer: the leader answers reads until CheckQuorum makes it step down.

## What to look for

- Under “Does one order explain all answers?”, each operation is an interval. A stale read is marked
  together with the write that it should have seen.
- A log entry is written as its term and its value: 2b is a write of b from term 2.
- C1 first contacts S1, and C2 first contacts S2. Select a client to make it read.
- In a stale read, all five safety properties of Raft hold. Only the clients see the failure.
- PreVote and CheckQuorum change no safety property. They decide whether the store is available.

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

from collections.abc import Callable, Iterator
from functools import cache
from typing import ClassVar, Final

from protocols.kernel import (
    Action,
    Arrow,
    Budget,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    HardwareFault,
    Lasting,
    Message,
    Mutation,
    Period,
    Preset,
    Scene,
    Seat,
    Sending,
    Status,
    Timing,
    View,
    Violation,
    Waits,
    buffered,
    choice,
    durable,
    faults,
    ghost,
    liveness,
    param,
    request,
    safety,
    state_view,
    switch,
    timeout,
    upon,
    usual_request,
    witness,
)
from protocols.services import quorums, raft_core, raft_properties
from protocols.services.linearizability import (
    RecordingClient,
    history_of,
    linearizability,
    operations_view,
)
from protocols.services.raft_core import (
    LEADER,
    NO_OP,
    THESIS,
    RaftProtocol,
    RaftServer,
    VoteReply,
    command_of,
    logs_compared,
    shown,
)
from protocols.services.raft_properties import newest_leader
from protocols.services.verb_agreement import with_verb

PRE_CANDIDATE: Final = "pre-candidate"
VALUES: Final = tuple("abcdefghijklmnopqrstuvwxyz")
# A node cannot read its clock, so the lease and its renewal each need a timer. The two alternate.
LEASE_TIMERS: Final = ("lease_a", "lease_b")
LAZY_FLUSH_TICKS: Final = 30
SILENT_HEARTBEATS: Final = 2  # a follower that has not answered so many counts as out of reach


class Write(Message, label="write {value}", says="Write {value}; this is my operation {number}"):
    """A client asks a server to store a value. A repeated request has the same number."""

    number: int
    value: str


class Read(Message, label="read", says="What is the value?"):
    """A client asks a server for the value."""

    number: int


class Written(Message, label="{value} is written", says="Your write of {value} is done"):
    """The leader confirms a write."""

    number: int
    value: str


class Value(Message):
    """A server answers a read."""

    number: int
    value: str | None

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"The value is {self.value}" if self.value else "No value has been written"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"value is {self.value}" if self.value else "no value yet")


class Redirect(Message):
    """A server cannot serve a client, and names the leader if it knows one."""

    number: int
    leader: str | None

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"Ask {name_of(self.leader)}" if self.leader else "I know no leader"

    def drawn_as(self, sending: Sending) -> Arrow:
        label = f"ask {sending.name_of(self.leader)}" if self.leader else "no leader known"
        return Arrow(label, reply=True)


class ReadIndex(Message, label="ReadIndex", says="How far must I apply my log to answer a read?"):
    """A follower asks the leader which entries a client's read must see."""

    client: str
    number: int


class ReadIndexReply(
    Message, label="read at index {at}", says="Apply your log up to index {at} first", reply=True
):
    """The leader tells a follower which entries a client's read must see."""

    client: str
    number: int
    at: int


class PreVote(
    Message,
    label="PreVote for term {term}",
    tint="term",
    says="Would you vote for me in term {term}?",
):
    """A server asks whether it could win the next term, before it starts that term."""

    term: int
    last_index: int
    last_term: int


class PreVoteReply(Message, tint="term"):
    """A yes repeats the proposed term; a no has the sender's own term."""

    term: int
    granted: bool

    def in_words(self, name_of: Callable[[str], str]) -> str:
        if self.granted:
            return f"I would vote for you in term {self.term}"
        return f"I would not vote for you; my current term is {self.term}"

    def drawn_as(self, sending: Sending) -> Arrow:
        label = "pre-vote granted" if self.granted else "pre-vote refused"
        return Arrow(label, f"term {self.term}", reply=True)


class TimeoutNow(Message, tint="term", says="Start an election now"):
    """The leader hands its leadership to a follower that has its whole log."""

    term: int


class RequestVote(
    raft_core.RequestVote,
    label="RequestVote for term {term}",
    tint="term",
    says="Will you vote for me in term {term}?",
):
    """A candidate asks for a vote, and says whether the leader has asked it to take over."""

    term: int
    last_index: int
    last_term: int
    transfer: bool


class AppendEntries(raft_core.AppendEntries, tint="term"):
    """The leader sends log entries or a heartbeat. Reads and leases wait for a numbered round."""

    term: int
    prev_index: int
    prev_term: int
    entries: tuple[str, ...]
    commit: int
    round: int
    for_read: bool

    def drawn_as(self, sending: Sending) -> Arrow:
        if self.for_read and not self.entries:
            return Arrow("heartbeat for a read", f"term {self.term}")
        return super().drawn_as(sending)


class AppendReply(raft_core.AppendReply, tint="term"):
    """A follower confirms or rejects entries, and repeats the round of its current leader."""

    term: int
    success: bool
    at: int
    last_index: int
    round: int

    def drawn_as(self, sending: Sending) -> Arrow:
        arrow, asked = super().drawn_as(sending), sending.cause
        if arrow.quiet and isinstance(asked, AppendEntries) and asked.for_read:
            return Arrow("you still lead", arrow.colour, reply=True)
        return arrow


class Client(RecordingClient["RaftKv"]):
    """Performs one operation at a time, and repeats its request until a server answers."""

    chips: ClassVar[tuple[str, ...]] = ()

    server: str = durable("s1")
    number: int = durable(0)
    operations: list[str | None] = []  # values to write, None for a read; the first is running

    @request("Write", value=VALUES)
    def write(self, value: str) -> None:
        """{self} wants to write {value}."""
        self.enqueue(value)

    @request("Read")
    def read(self) -> None:
        """{self} wants to read the value."""
        self.enqueue(None)

    def enqueue(self, value: str | None) -> None:
        self.operations.append(value)
        if len(self.operations) == 1:
            self.start_operation()
        else:
            self.because(f"{self.title} finishes its earlier operations first")

    def start_operation(self) -> None:
        self.number += 1
        value = self.operations[0]
        self.invoked("write" if value else "read", value)
        self.ask(why_start_operation(self))

    def ask(self, why: Explanation) -> None:
        value = self.operations[0]
        self.because(why)
        self.send(self.server, Write(self.number, value) if value else Read(self.number), why)
        self.set_timer("retry", self.protocol.wait, why="the request or its answer may get lost")

    def is_running(self, number: int) -> bool:
        return bool(self.operations) and number == self.number

    @upon(Written, Value)
    def on_answer(self, sender: str, answer: Written | Value) -> None:
        """{self} receives the answer of {sender}."""
        if not self.is_running(answer.number):
            self.because(why_ignore_late_answer(self, sender))
            return
        self.server = sender
        self.returned(answer.value if isinstance(answer, Value) else None)
        self.operations.pop(0)
        self.cancel_timer("retry", why="the answer has arrived")
        self.because(why_finish_operation(self, sender, answer))
        if self.operations:
            self.start_operation()

    @upon(Redirect)
    def on_redirect(self, sender: str, redirect: Redirect) -> None:
        """{self} learns that {sender} knows no leader, and waits before it asks the next server."""
        if not self.is_running(redirect.number) or sender != self.server:
            self.because(why_ignore_late_answer(self, sender))
        elif redirect.leader:
            self.server = redirect.leader
            self.ask(why_follow_redirect(self, sender))
        else:
            self.set_timer("retry", self.protocol.h, why="an election may be in progress")

    @timeout("retry", title="client timeout", countdown=True)
    def on_retry_timeout(self) -> None:
        """{self} has no result and repeats its request at the next server."""
        servers, silent = self.protocol.servers, self.server
        self.server = servers[(servers.index(silent) + 1) % len(servers)]
        self.ask(why_retry(self, silent))

    def shown_as(self) -> Status:
        if not self.operations:
            return Status("idle")
        value = self.operations[0]
        name, detail = ("writing", f"value {value}") if value else ("reading", "")
        return Status(name, detail, Lasting.WAITING, "awaits an answer")

    def waits_for(self) -> Waits | None:
        return Waits("an answer", (self.server,)) if self.operations else None


class Server(RaftServer["RaftKv"]):
    """A Raft server that stores one value and serves clients."""

    chips: ClassVar[tuple[str, ...]] = ("role", "value")

    log: list[str] = buffered([])  # `2b c1 3` is operation 3 of C1: a write of b, from term 2
    # The state machine.
    value: str | None = durable(None)
    last_applied: int = durable(0)
    last_numbers: dict[str, int] = durable({})
    unsaved: list[int] = []  # with index-before-data: indexes whose data is not saved yet
    # Keeping a leader.
    heard_leader: bool = False  # within the shortest election timeout
    heard: list[str] = []  # the followers that have answered since the last quorum check
    unanswered: dict[str, int] = {}  # heartbeats since each follower's last answer
    successor: str | None = None
    sent_timeout_now: bool = False
    transfer_term: int = 0  # the term that the leader has asked this server to start
    # Clients.
    waiting_writes: list[str] = []  # commands
    new_reads: list[tuple[str, str, int]] = []  # who asks, client, number
    round_reads: list[tuple[str, str, int, int, int]] = []  # the same, read index, round
    indexed_reads: list[tuple[str, int, int]] = []  # client, number, read index
    round: int = 0
    echoed: dict[str, int] = {}  # the highest round that each follower has answered
    has_lease: bool = False
    renewal_round: int = 0  # the round that renews the lease; 0 if there is none
    renewal_timer: int = 0  # its place in LEASE_TIMERS; the other timer ends the current lease
    confirmed: list[tuple[str, int]] = ghost([])  # command, and the term of the confirmation
    executed: dict[int, str] = ghost({})  # index -> the command that changed the value there
    disrupted: list[int] = ghost([])  # terms that ended while a majority seemed to answer it

    def voters(self) -> tuple[str, ...]:
        return self.protocol.servers

    # PreVote and the sticky leader (§9.6, §4.2.3)

    @timeout("election", title="election timeout", countdown=True)
    def on_election_timeout(self) -> None:
        """{self} hears from no leader and becomes a {role}."""
        self.heard_leader = False
        self.because(raft_core.why_start_election(self))
        self.stand()

    @request("Start an election")
    def campaign(self) -> None:
        """{self} does not wait for its election timeout and becomes a {role}."""
        if self.role == LEADER or (self.protocol.is_sticky and self.heard_leader):
            self.because(why_not_campaign(self))
        else:
            self.stand()

    def stand(self) -> None:
        if not self.protocol.prevote:
            self.start_election()
            return
        self.role, self.leader, self.votes = PRE_CANDIDATE, None, [self.id]
        ask = PreVote(self.term + 1, self.last_index(), self.last_term())
        self.send(self.recipients(), ask, why_ask_for_pre_votes(self))
        self.reset_election_timer(f"{self.title} asks again if it finds no majority")

    def has_recent_leader(self) -> bool:
        return self.role == LEADER or self.heard_leader

    @upon(PreVote)
    def on_pre_vote(self, sender: str, ask: PreVote) -> None:
        """{self} answers the PreVote of {sender}."""
        reply = PreVoteReply(self.term, granted=False)
        if ask.term <= self.term:
            why = why_refuse_pre_vote_term(self, sender, ask)
        elif self.has_recent_leader():
            why = why_refuse_pre_vote_leader(self, sender)
        elif not self.log_is_up_to_date(ask.last_index, ask.last_term):
            why = why_refuse_pre_vote_log(self, sender, ask)
        else:
            why = why_grant_pre_vote(self, sender, ask)
            reply = PreVoteReply(ask.term, granted=True)
        self.because(why)
        self.send(sender, reply, why)

    @upon(PreVoteReply)
    def on_pre_vote_reply(self, sender: str, reply: PreVoteReply) -> None:
        """{self} learns that {sender} would not vote for {self}."""
        if not reply.granted:
            self.update_term(reply.term)
        elif self.role != PRE_CANDIDATE or reply.term != self.term + 1:
            self.because(why_ignore_late_pre_vote(self, sender))
        else:
            if sender not in self.votes:
                self.votes.append(sender)
            self.because(why_count_pre_vote(self, sender))
            if self.is_quorum(self.votes):
                self.start_election()

    def ask_for_votes(self, why: Explanation) -> None:
        transfer = self.term == self.transfer_term
        ask = RequestVote(self.term, self.last_index(), self.last_term(), transfer)
        self.send(self.recipients(), ask, why)

    @upon(RequestVote)
    def on_request_vote_if_not_sticky(self, sender: str, ask: RequestVote) -> None:
        """{self} answers the vote request of {sender}."""
        if self.protocol.is_sticky and self.has_recent_leader() and not ask.transfer:
            self.because(why_ignore_vote_request(self, sender))
        else:
            self.on_request_vote(sender, ask)

    def follow(self, leader: str) -> None:
        super().follow(leader)
        if self.protocol.prevote or self.protocol.is_sticky:
            self.remember_leader(why_protect_leader(self, leader))

    def after_restart(self) -> None:
        """The server has forgotten whether a lease relies on its last answer."""
        if self.protocol.reads == "lease":
            self.remember_leader(f"a lease may still rely on an earlier answer of {self.title}")

    def remember_leader(self, why: str) -> None:
        self.heard_leader = True
        self.set_timer("contact", self.protocol.t, why=why)

    @timeout("contact", title="leader contact timer")
    def on_contact_timeout(self) -> None:
        """{self} has not heard from another leader for a while and may now support a candidate."""
        self.heard_leader = False

    # The leader and CheckQuorum (§6.2)

    def become_leader(self) -> None:
        self.unanswered = dict.fromkeys(self.recipients(), 0)
        if self.protocol.check_quorum:
            self.start_quorum_check()
        super().become_leader()

    def start_quorum_check(self) -> None:
        self.heard = []
        self.set_timer("quorum", self.protocol.t, why="a majority must answer within this time")

    @timeout("quorum", title="quorum check")
    def on_quorum_timeout(self) -> None:
        """{self} has heard from a majority and remains the leader."""
        self.because(why_check_quorum(self))
        if self.is_quorum([self.id, *self.heard]):
            self.start_quorum_check()
        else:
            self.become_follower(None)

    def update_term(self, term: int) -> None:
        if term > self.term and self.role == LEADER and not self.sent_timeout_now:
            answering = (one for one, count in self.unanswered.items() if count < SILENT_HEARTBEATS)
            if self.is_quorum([self.id, *answering]):
                self.disrupted.append(self.term)
        super().update_term(term)

    def become_follower(self, leader: str | None) -> None:
        if self.role == LEADER:
            self.fail_waiting_clients()
            self.give_up_lease(raft_core.why_stop_heartbeats(self))
            self.cancel_timer("quorum", "transfer", why=raft_core.why_stop_heartbeats(self))
            self.heard, self.unanswered, self.echoed, self.round = [], {}, {}, 0
            self.successor, self.sent_timeout_now = None, False
        super().become_follower(leader)

    @timeout("heartbeat", title="heartbeat timer")
    def on_heartbeat_timeout(self) -> None:
        """{self}, the leader, contacts all followers again."""
        counts = self.unanswered.items()
        self.unanswered = {one: min(count + 1, SILENT_HEARTBEATS) for one, count in counts}
        super().on_heartbeat_timeout()

    def send_append(self, follower: str, append: raft_core.AppendEntries, why: Explanation) -> None:
        fields = dict(append.pairs(), round=self.round, for_read=bool(self.round_reads))
        self.send(follower, AppendEntries(**fields), why)

    def answer(
        self, leader: str, asked: Message, reply: raft_core.AppendReply, why: Explanation
    ) -> None:
        """A round of an earlier term is not repeated: its sender may lead the current term too."""
        echo = asked.round if isinstance(asked, AppendEntries) and asked.term == self.term else 0
        super().answer(leader, asked, AppendReply(**dict(reply.pairs(), round=echo)), why)

    @upon(AppendReply)
    def on_append_reply_with_round(self, sender: str, reply: AppendReply) -> None:
        """{self} receives the answer of {sender}."""
        self.on_append_reply(sender, reply)
        if self.role != LEADER or reply.term != self.term:
            return
        self.unanswered[sender] = 0
        if self.protocol.check_quorum and sender not in self.heard:
            self.heard.append(sender)
        if reply.round > self.echoed.get(sender, 0):
            self.echoed[sender] = reply.round
            self.renew_lease()
            self.finish_read_rounds()
        if sender == self.successor:
            self.hand_over(sender)

    # Leader transfer (§3.10)

    @request("Transfer the leadership", to=lambda me: tuple(me.recipients()))
    def transfer(self, to: str) -> None:
        """{self} takes no more writes and prepares to hand over its leadership."""
        if self.role != LEADER:
            self.narrate(f"{self.title} is not the leader and has no leadership to transfer.")
            return
        self.successor = to
        self.set_timer("transfer", self.protocol.t, why="the successor may be out of reach")
        self.hand_over(to)

    def hand_over(self, successor: str) -> None:
        if self.match_index[successor] == self.last_index():
            self.sent_timeout_now = True
            self.give_up_lease("the successor can be elected before the lease ends")
            self.send(successor, TimeoutNow(self.term), why_hand_over(self, successor))

    @timeout("transfer", title="transfer timeout")
    def on_transfer_timeout(self) -> None:
        """{self} gives up the transfer of its leadership and takes writes again."""
        self.successor = None

    @upon(TimeoutNow)
    def on_timeout_now(self, sender: str, order: TimeoutNow) -> None:
        """{self} takes over from {sender} and starts an election immediately."""
        if order.term == self.term:
            self.transfer_term = self.term + 1
            self.start_election()
        else:
            self.narrate(f"{self.title} ignores a TimeoutNow from term {order.term}.")

    # Writes (§6.3)

    @upon(Write)
    def on_write(self, sender: str, write: Write) -> None:
        """{self}, the leader, appends the write of {sender} to its log."""
        command = f"{write.value} {sender} {write.number}"
        if self.role != LEADER or self.successor:
            self.redirect(sender, write.number)
        elif command in self.waiting_writes:
            self.narrate(f"{self.title} is still waiting to commit this write.")
        elif self.protocol.confirm == "leader":
            self.append_command(command)
            self.confirm(command, why_confirm_early(self))
        else:
            self.waiting_writes.append(command)
            self.append_command(command)

    def redirect(self, client: str, number: int) -> None:
        why = why_redirect(self, client)
        self.because(why)
        self.send(client, Redirect(number, self.successor or self.leader), why)

    def confirm(self, command: str, why: Explanation) -> None:
        value, client, number = _parts(command)
        self.confirmed.append((command, self.term))
        self.send(client, Written(number, value), why)

    def fail_waiting_clients(self) -> None:
        """A follower that has asked for a read index gets no answer; its client times out."""
        writes = [_parts(command)[1:] for command in self.waiting_writes]
        waiting = [*self.new_reads, *(read[:3] for read in self.round_reads)]
        reads = [(client, number) for asker, client, number in waiting if asker == self.id]
        for client, number in (*writes, *reads):
            self.send(client, Redirect(number, None), raft_core.why_stop_heartbeats(self))
        self.waiting_writes, self.new_reads, self.round_reads = [], [], []

    # The disk and the state machine (§3.8)

    def after_log_change(self) -> None:
        if self.mutated("confirms-before-flush"):
            self.set_timer("flush", LAZY_FLUSH_TICKS, why="the deliberate bug delays the fsync")
            return
        self.flush()

    @timeout("flush", title="fsync timer")
    def on_flush_timeout(self) -> None:
        """{self} flushes its log to the disk."""
        self.flush()

    def apply(self, index: int, entry: str) -> None:
        if index <= self.last_applied:
            return
        self.last_applied = index
        if command_of(entry) == NO_OP:
            return
        if self.mutated("index-before-data"):
            self.unsaved.append(index)
            self.set_timer("save", 1, why="the deliberate bug saves the value after the index")
            return
        self.execute(index)

    @timeout("save", title="second disk write")
    def on_save_timeout(self) -> None:
        """{self} saves the value, one tick after the index of its entry."""
        for index in self.unsaved:
            self.execute(index)
        self.unsaved = []
        self.answer_indexed_reads()

    def execute(self, index: int) -> None:
        command = command_of(self.entry_at(index))
        value, client, number = _parts(command)
        is_new = number > self.last_numbers.get(client, 0)
        if self.mutated("applies-retries"):
            is_new = True
        if is_new:
            self.value, self.last_numbers[client] = value, number
            self.executed[index] = command
        else:
            self.because(why_skip_retry(self, index))
        if command in self.waiting_writes:
            self.waiting_writes.remove(command)
            self.confirm(command, why_confirm_write(self, index))

    def after_commit(self) -> None:
        self.start_read_round()
        self.answer_indexed_reads()

    # Reads (§6.4)

    @upon(Read)
    def on_read(self, sender: str, read: Read) -> None:
        """{self} receives a read from {sender}."""
        method = self.protocol.reads
        if method == "serializable":
            self.answer_read(sender, read.number, why_read_own_copy(self))
        elif self.role == LEADER and method == "local":
            self.answer_read(sender, read.number, why_read_locally(self))
        elif self.has_lease and self.knows_commit_index() and not self.unsaved:
            self.answer_read(sender, read.number, why_read_with_lease(self))
        elif self.role == LEADER:
            self.add_read(self.id, sender, read.number)
        elif self.leader and method == "index":
            why = why_ask_for_read_index(self, self.leader)
            self.because(why)
            self.send(self.leader, ReadIndex(sender, read.number), why)
        else:
            self.redirect(sender, read.number)

    @upon(ReadIndex)
    def on_read_index(self, sender: str, ask: ReadIndex) -> None:
        """{self} is not the leader and ignores the question of {sender}."""
        if self.role == LEADER:
            self.add_read(sender, ask.client, ask.number)

    def knows_commit_index(self) -> bool:
        if self.mutated("reads-before-no-op"):
            return True
        return self.has_committed_in_own_term()

    def add_read(self, asker: str, client: str, number: int) -> None:
        self.new_reads.append((asker, client, number))
        self.because(why_delay_read(self))
        self.start_read_round()

    def start_read_round(self) -> None:
        """Only a round that starts after a read has arrived says anything about that read."""
        if self.new_reads and self.knows_commit_index():
            self.round += 1
            self.round_reads += [(*read, self.commit, self.round) for read in self.new_reads]
            self.new_reads = []
            self.replicate(why_start_read_round(self))

    def is_echoed(self, number: int) -> bool:
        """Whether a majority has answered this round or a later one."""
        return self.is_quorum([self.id, *(one for one, at in self.echoed.items() if at >= number)])

    def finish_read_rounds(self) -> None:
        while self.round_reads and self.is_echoed(self.round_reads[0][-1]):
            asker, client, number, index, _ = self.round_reads.pop(0)
            if asker == self.id:
                self.indexed_reads.append((client, number, index))
            else:
                self.send(asker, ReadIndexReply(client, number, index), why_still_leader(self))
        self.answer_indexed_reads()

    @upon(ReadIndexReply)
    def on_read_index_reply(self, sender: str, reply: ReadIndexReply) -> None:
        """{self} learns that the read must see the log up to index {at}."""
        self.indexed_reads.append((reply.client, reply.number, reply.at))
        self.answer_indexed_reads()

    def answer_indexed_reads(self) -> None:
        for read in list(self.indexed_reads):
            client, number, index = read
            if index <= self.last_applied and not self.unsaved:
                self.indexed_reads.remove(read)
                self.answer_read(client, number, why_read_at_index(self, index))

    def answer_read(self, client: str, number: int, why: Explanation) -> None:
        self.because(why)
        self.send(client, Value(number, self.value), why)

    # Leases (§6.4.1)

    def replicate(self, why: Explanation) -> None:
        """A lease counts from the sending of its round, because an answer may be slow."""
        may_lease = self.protocol.reads == "lease" and not self.sent_timeout_now
        if may_lease and not self.renewal_round:
            self.renewal_round = self.round = self.round + 1
            timer = LEASE_TIMERS[self.renewal_timer]
            self.set_timer(timer, self.protocol.lease, why="a lease from this round ends then")
        super().replicate(why)

    def renew_lease(self) -> None:
        if self.renewal_round and self.is_echoed(self.renewal_round):
            self.has_lease, self.renewal_round = True, 0
            self.renewal_timer = 1 - self.renewal_timer
            self.cancel_timer(LEASE_TIMERS[self.renewal_timer], why="a newer lease has begun")

    @timeout(*LEASE_TIMERS, title="lease timer")
    def on_lease_timeout(self, timer: str) -> None:
        """The lease of {self} ends."""
        if timer == LEASE_TIMERS[self.renewal_timer]:
            self.renewal_round = 0
            self.narrate(f"No majority has answered {self.title} in time for a new lease.")
        else:
            self.has_lease = False

    def give_up_lease(self, why: str) -> None:
        self.has_lease, self.renewal_round = False, 0
        self.cancel_timer(*LEASE_TIMERS, why=why)

    # What the page shows of a server

    def shown_as(self) -> Status:
        term = f"term {self.term}"
        if self.role == PRE_CANDIDATE:
            votes = f"has the pre-votes of {self.quorum_in_words(self.votes)}"
            return Status(PRE_CANDIDATE, term, Lasting.WAITING, votes, f"term {self.term + 1}")
        status = super().shown_as()
        return status._replace(detail=f"{term}, lease") if self.has_lease else status

    def waits_for(self) -> Waits | None:
        if self.role == PRE_CANDIDATE:
            silent = tuple(one for one in self.recipients() if one not in self.votes)
            return Waits("the pre-votes of a majority", silent)
        if self.round_reads:
            number = self.round_reads[0][-1]
            silent = tuple(one for one in self.recipients() if self.echoed.get(one, 0) < number)
            return Waits("a majority to answer its heartbeat for a read", silent)
        return super().waits_for()


def _parts(command: str) -> tuple[str, str, int]:
    """The value, the client and the client's number of a write."""
    value, client, number = command.split()
    return value, client, int(number)


# Narration: the sentences for the steps above. None of them decides anything.

FIND_LEADER = f"{THESIS}, §6.2: a server that is not the leader tells the client whom to ask"
SESSIONS = f"{THESIS}, §6.3: numbers let the servers recognise a repeated request"
PRE_VOTE = f"{THESIS}, §9.6: a server starts a term only if a majority would vote for it"
STICKY = f"{THESIS}, §4.2.3: a server that hears a leader ignores vote requests"
CHECK_QUORUM = f"{THESIS}, §6.2: a leader that hears from no majority steps down"
TRANSFER = f"{THESIS}, §3.10: the leader completes its successor's log and sends TimeoutNow"
OWN_COMMIT = f"{THESIS}, §6.4: a leader serves reads only after it has committed in its term"
READ_INDEX = f"{THESIS}, §6.4: a read waits for a round of heartbeats and for its read index"
LEASE = f"{THESIS}, §6.4.1: during a lease, the leader assumes that no other leader exists"


def why_start_operation(me: Client) -> Explanation:
    return Explanation(f"{me.title} starts its operation {me.number} at {me.name_of(me.server)}")


def why_retry(me: Client, silent: str) -> Explanation:
    why = f"{me.name_of(silent)} has given no result for operation {me.number} of {me.title}"
    return Explanation(why, SESSIONS)


def why_follow_redirect(me: Client, sender: str) -> Explanation:
    leader = me.name_of(me.server)
    repeats = f"{me.title} repeats its request at {leader}."
    return Explanation(f"{me.name_of(sender)} has named {leader}", FIND_LEADER, repeats)


def why_ignore_late_answer(me: Client, sender: str) -> Explanation:
    ignores = f"{me.title} ignores a late answer from {me.name_of(sender)}."
    return Explanation(f"{me.title} no longer waits for this answer", narration=ignores)


def why_finish_operation(me: Client, sender: str, answer: Written | Value) -> Explanation:
    if isinstance(answer, Written):
        return Explanation(narration=f"{me.title} learns that its write of {answer.value} is done.")
    value = answer.value or "no value"
    return Explanation(narration=f"{me.title} reads {value} from {me.name_of(sender)}.")


def why_not_campaign(me: Server) -> Explanation:
    return Explanation(_recent_leader(me), narration=f"{me.title} starts no election.")


def why_ask_for_pre_votes(me: Server) -> Explanation:
    why = f"{me.title} starts term {me.term + 1} only if a majority would vote for it"
    return Explanation(why, PRE_VOTE)


def why_refuse_pre_vote_term(me: Server, asker: str, ask: PreVote) -> Explanation:
    why = f"{me.name_of(asker)} proposes term {ask.term}, but {me.title} is in term {me.term}"
    return Explanation(why, PRE_VOTE, _refuses_pre_vote(me, asker))


def why_refuse_pre_vote_leader(me: Server, asker: str) -> Explanation:
    return Explanation(_recent_leader(me), PRE_VOTE, _refuses_pre_vote(me, asker))


def why_refuse_pre_vote_log(me: Server, asker: str, ask: PreVote) -> Explanation:
    why = logs_compared(me, asker, ask.last_index, ask.last_term)
    return Explanation(why, PRE_VOTE, _refuses_pre_vote(me, asker))


def why_grant_pre_vote(me: Server, asker: str, ask: PreVote) -> Explanation:
    name = me.name_of(asker)
    why = f"{me.title} hears no leader, and the log of {name} is at least as up to date as its own"
    return Explanation(why, PRE_VOTE, f"{me.title} would vote for {name} in term {ask.term}.")


def why_ignore_late_pre_vote(me: Server, sender: str) -> Explanation:
    ignores = f"{me.title} ignores a late pre-vote from {me.name_of(sender)}."
    return Explanation(f"{me.title} no longer asks for pre-votes for that term", narration=ignores)


def why_count_pre_vote(me: Server, sender: str) -> Explanation:
    why = f"{me.title} has the pre-votes of {me.quorum_in_words(me.votes)}"
    if me.is_quorum(me.votes):
        return Explanation(why, PRE_VOTE, f"{me.title} becomes a candidate in term {me.term + 1}.")
    return Explanation(why, PRE_VOTE, f"{me.title} receives the pre-vote of {me.name_of(sender)}.")


def why_ignore_vote_request(me: Server, candidate: str) -> Explanation:
    ignores = f"{me.title} ignores the vote request of {me.name_of(candidate)}."
    return Explanation(_recent_leader(me), STICKY, ignores)


def why_protect_leader(me: Server, leader: str) -> str:
    return f"{me.title} has just heard from {me.name_of(leader)} and supports no change of leader"


def why_check_quorum(me: Server) -> Explanation:
    heard = [me.id, *me.heard]
    why = f"in the last {me.protocol.t} ticks, {me.title} has reached {me.quorum_in_words(heard)}"
    steps_down = f"{me.title} has heard from no majority and steps down."
    narration = "" if me.is_quorum(heard) else steps_down
    return Explanation(f"{why}, itself included", CHECK_QUORUM, narration)


def why_hand_over(me: Server, successor: str) -> Explanation:
    return Explanation(f"{me.name_of(successor)} has the whole log of {me.title}", TRANSFER)


def why_redirect(me: Server, client: str) -> Explanation:
    why = f"{me.title} is not the leader"
    if me.successor:
        why = f"{me.title} is handing its leadership to {me.name_of(me.successor)}"
    refuses = f"{me.title} refuses the request of {me.name_of(client)}."
    return Explanation(why, FIND_LEADER, refuses)


def why_confirm_early(me: Server) -> Explanation:
    return Explanation(f"{me.title} has the write in its own log and waits for no follower")


def why_confirm_write(me: Server, index: int) -> Explanation:
    return Explanation(f"{me.title} has committed and applied the entry at log index {index}")


def why_skip_retry(me: Server, index: int) -> Explanation:
    entry = me.entry_at(index)
    _, client, number = _parts(command_of(entry))
    last = me.last_numbers[client]
    why = f"the entry is operation {number} of {me.name_of(client)}, and {me.title} has already "
    why += "applied it" if last == number else f"applied operation {last}"
    skips = f"{me.title} commits entry {shown(entry)} at index {index}, but keeps its value."
    return Explanation(why, SESSIONS, skips)


def why_read_locally(me: Server) -> Explanation:
    why = f"{me.title} believes that it is the leader, and asks no other server"
    return Explanation(why, narration=_answers_read(me))


def why_read_own_copy(me: Server) -> Explanation:
    why = f"{me.title} answers a serializable read from its own copy, and asks no other server"
    return Explanation(why, narration=_answers_read(me))


def why_read_with_lease(me: Server) -> Explanation:
    why = f"according to the clock of {me.title}, its lease has not ended yet"
    return Explanation(why, LEASE, _answers_read(me))


def why_ask_for_read_index(me: Server, leader: str) -> Explanation:
    why = f"only the leader, {me.name_of(leader)}, knows which entries are committed"
    return Explanation(why, READ_INDEX)


def why_delay_read(me: Server) -> Explanation:
    if me.knows_commit_index():
        notes = f"{me.title} notes its commit index, {me.commit}, for the read."
        return why_start_read_round(me)._replace(narration=notes)
    why = f"{me.title} does not know yet which entries of earlier terms are committed"
    delays = f"{me.title} delays the read until its no-op entry is committed."
    return Explanation(why, OWN_COMMIT, delays)


def why_start_read_round(me: Server) -> Explanation:
    why = f"{me.title} must check that it still leads before the read is answered"
    return Explanation(why, READ_INDEX)


def why_still_leader(me: Server) -> Explanation:
    why = f"a majority has accepted {me.title} as the leader since the read arrived"
    return Explanation(why, READ_INDEX)


def why_read_at_index(me: Server, index: int) -> Explanation:
    why = f"{me.title} has applied its log up to index {index}, the read index"
    if me.role == LEADER and not me.has_committed_in_own_term():
        bug = f"the deliberate bug lets {me.title} answer before its no-op entry is committed"
        return Explanation(f"{why}, and {bug}", narration=_answers_read(me))
    if me.role == LEADER:
        why = f"{why_still_leader(me).why}, and {why}"
    return Explanation(why, READ_INDEX, _answers_read(me))


def _answers_read(me: Server) -> str:
    return f"{me.title} answers the read with {me.value or 'no value'}."


def _refuses_pre_vote(me: Server, asker: str) -> str:
    return f"{me.title} would not vote for {me.name_of(asker)}."


def _recent_leader(me: Server) -> str:
    if me.role == LEADER:
        return f"{me.title} is the leader"
    if me.leader is None:
        return f"{me.title} may have answered a leader within the last {me.protocol.t} ticks"
    leader = me.name_of(me.leader)
    return f"{me.title} has heard from the leader, {leader}, within the last {me.protocol.t} ticks"


class RaftKv(RaftProtocol):
    """A store with one key on Raft: clients, reads, PreVote, CheckQuorum and leader transfer."""

    title = "Key-value store on Raft"
    family = "Consensus"
    shelf = 25
    timing = Timing.PARTIAL_SYNCHRONY
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(fault for fault in Fault if fault is not Fault.TRAITOR), *HardwareFault)
    horizon = 150
    roles = (Client, Server)
    layout = "ring"
    messages = (
        Write, Written, Read, Value, Redirect, ReadIndex, ReadIndexReply,
        PreVote, PreVoteReply, RequestVote, VoteReply, AppendEntries, AppendReply, TimeoutNow,
    )  # fmt: skip

    n: int = param(3, lo=2, hi=7, label="Servers", help="The number of servers in the cluster.")
    clients: int = param(
        2, lo=1, hi=2, label="Clients", help="C1 first contacts S1, and C2 first contacts S2."
    )
    reads: str = choice(
        "index", "lease", "local", "serializable", label="Reads",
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
        False, label="PreVote",
        help="A server starts a new term only if a majority would vote for it.",
    )  # fmt: skip
    check_quorum: bool = switch(
        False, label="CheckQuorum",
        help="A leader steps down if no majority has answered it within an election timeout.",
    )  # fmt: skip
    sticky: bool = switch(
        False, label="Sticky leader",
        help="A server ignores vote requests while it hears a leader. Lease reads always use this.",
    )  # fmt: skip
    lease: int = param(
        10, lo=2, hi=59, label="Lease",
        help="With lease reads, the number of ticks for which a round of heartbeats lets the "
        "leader answer alone; it must be less than the election timeout.",
    )  # fmt: skip
    wait: int = param(
        10, lo=4, hi=60, label="Client timeout",
        help="A client repeats its request at the next server after this many ticks.",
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

    def result_of(self, view: View) -> str:
        """Who leads, with which value, and what the clients have read last."""
        leader = newest_leader(view.up(Server))
        if leader is None:
            return "No live server is the leader."
        leads = f"{leader.title} leads term {leader.term}"
        if leader.commit < leader.last_index():
            return f"{leads}, but has not committed its entry at index {leader.commit + 1}."
        value = f" and stores the value {leader.value}" if leader.value else ""
        last = {operation.client: operation for operation in history_of(view)}.values()
        reads = (one for one in last if one.action == "read" and one.end is not None)
        results = ((one.client, "no value" if one.result is None else one.result) for one in reads)
        said = (f"{client} has read {result}." for client, result in results)
        return " ".join([f"{leads}{value}.", *said])

    def outage_of(self, view: View, periods: Iterator[Period]) -> str:
        """Counts how often a working leader was deposed."""
        if not any(one.disrupted for one in view.each(Server)):
            return ""
        count = _count_disruptions(periods, self.t)
        if not count:
            return ""
        term = max(one.term for one in view.each(Server))
        times = {1: "once", 2: "twice"}.get(count, f"{count} times")
        return f"A working leader was deposed {times}. The servers have reached term {term}."

    @usual_request("write", "Write a value", "from {node}")
    def writers(self, view: View) -> list[Client] | str:
        return view.up(Client) or "No client is running."

    operations = operations_view()

    @state_view(
        "What is in each log?", columns="index", colour="term {}", final="committed",
        held="not committed here",
    )  # fmt: skip
    def log_entries(self, view: Scene) -> Grid:
        """The diagram marks a write where it is first committed."""
        return raft_properties.log_grid(view, "1a is a write of a from term 1; ∅ is a no-op entry.")

    linearizable = linearizability()

    @safety(
        "A confirmed write is never lost: a server stores it, and so does every later leader",
        title="Durability",
    )
    def durability(self, view: View) -> str | None:
        """A later leader that lacks a write deletes it from the logs of its followers."""
        servers, leader = list(view.each(Server)), newest_leader(view.up(Server))
        commands = set(map(command_of, leader.log)) if leader else set()
        for one in servers:
            for command, term in one.confirmed:
                if command in commands:
                    continue
                if leader and term <= leader.term:
                    said = f"{one.title} confirmed {_write_in_words(command)}, but {leader.title}, "
                    said += f"the leader of term {leader.term}, does not have it."
                    return Violation(said, f"{one.id}.confirmed", f"{leader.id}.led")
                if not any(_stores(other, command) for other in servers):
                    said = f"{one.title} confirmed {_write_in_words(command)}, but no server "
                    return Violation(f"{said}has it any more.", f"{one.id}.confirmed")
        return None

    @safety("No server applies a write twice", title="At-most-once execution")
    def at_most_once(self, view: View) -> str | None:
        """The log may contain a write twice, but only its first entry may change the value."""
        for one in view.each(Server):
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
    )
    def equal_data(self, view: View) -> str | None:
        """Also reads the disks of crashed servers; skips a server between its two disk writes."""
        first: dict[int, Server] = {}
        for other in (one for one in view.each(Server) if not one.unsaved):
            one = first.setdefault(other.last_applied, other)
            if one.value != other.value:
                mine, theirs = (f"{s.title} stores {s.value or 'no value'}" for s in (one, other))
                said = f"{mine} and {theirs}, although both have recorded log index "
                said += f"{one.last_applied} as applied."
                return Violation(said, f"{one.id}.last_applied", f"{other.id}.last_applied")
        return None

    election_safety = raft_properties.election_safety
    leader_append_only = raft_properties.leader_append_only
    log_matching = raft_properties.log_matching
    leader_completeness = raft_properties.leader_completeness
    state_machine_safety = raft_properties.state_machine_safety

    @liveness(
        "Eventually a leader has committed its whole log, and every client has its answers",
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
        ended = _disruptions(list(view.each(Server)))
        if not ended:
            return None
        term, leader = min(ended)
        return f"{leader} lost the leadership of term {term}, although a majority answered it."

    free_play = FreePlay("prevote=1&check_quorum=1&do=request:s1:campaign@1")

    # What a preset and its suggested change have in common.
    S1_LEADS = "do=request:s1:campaign@2"
    WRITES_A = f"{S1_LEADS}&do=request:c1:write:value=a@7"
    S1_APART = "do=cut:c1,s1/s2,s3,c2"
    BROKEN_LINK = f"clients=1&{S1_LEADS}&do=cut:c1,s1/s3@10"
    HALF_CONNECTED = "n=5&clients=1&do=request:s3:campaign@2&do=cut:s4/s1,s3,s5@8&do=cut:s5/s1,s2@8"
    RETURNING = f"clients=1&{S1_LEADS}&do=cut:c1,s1,s2/s3@8&do=heal@40"
    ONE_FOLLOWER = (
        "n=5&clients=1&prevote=1&until=80&do=request:s4:campaign@0&do=crash:s5@8"
        "&do=cut:s4/s1,s3@8&do=request:c1:write:value=a@9"
    )
    OLD_LEADER = (
        f"t=30&{WRITES_A}&{S1_APART}@15&do=request:s2:campaign@24"
        "&do=request:c2:write:value=b@28&do=request:c1:read@35&do=heal@44"
    )
    OLD_LEASE = (
        f"reads=lease&sticky=1&{WRITES_A}&{S1_APART}@16&do=request:c2:write:value=b@34"
        "&do=request:c1:read@42&do=heal@51"
    )
    NEW_LEADER = (
        f"{WRITES_A}&do=request:c1:write:value=b@15&do=drop:s1~s3.AppendEntries.4"
        "&do=crash:s1@19&do=request:s2:campaign@22&do=request:c2:read@24"
    )
    TWO_COPIES = (
        f"{S1_LEADS}&do=cut:c1,s1,s2/s3,c2@8&do=request:c1:write:value=a@8&do=heal@14"
        f"&{S1_APART}@14&do=request:s3:campaign@17&do=request:c2:read@24"
    )
    POWER_LOSS = f"{TWO_COPIES}&do=powerloss:s2@13&do=recover:s2@15"
    LATE_RETRY = (
        f"wait=20&{WRITES_A}&do=drop:s1~c1.Written&do=request:c2:read@12"
        "&do=request:c2:write:value=b@18&do=request:c2:read@33"
    )
    BETWEEN_WRITES = f"{WRITES_A}&do=crash:s2@15&do=recover:s2@17&do=request:c2:read@20"
    ONE_COPY = f"{WRITES_A}&{S1_APART}@7&do=request:s2:campaign@12&do=heal@16&do=request:c2:read@24"

    presets = (
        Preset(
            "write-and-read", "A write, and reads with ReadIndex",
            f"{WRITES_A}&do=request:c1:read@13&do=request:c2:read@19",
            "C1 writes a and reads it. Before S1 answers, it checks with a round of heartbeats "
            "that it still leads. C2 reads at the follower S2, which asks S1 for the read index.",
            "Set “Reads” to “lease”: S1 then answers C1 without a round of heartbeats.",
            action=Action("Read with a lease", "&reads=lease", ("tick 14: sent s1~c1.Value",)),
        ),
        Preset(
            "transfer", "Leader transfer with TimeoutNow",
            f"clients=1&sticky=1&{WRITES_A}&do=request:s1:transfer:to=s2@12",
            "S1 hands its leadership to S2. S2 starts an election immediately, and the sticky "
            "servers vote for S2 because S1 has asked for this election.",
            "Crash S2 before TimeoutNow arrives: S1 then gives up the transfer and keeps leading.",
            action=Action("Crash the successor S2", "&do=crash:s2@12", ("s1.role=leader",)),
        ),
        Preset(
            "retry", "The leader crashes, and the client retries",
            f"clients=1&{WRITES_A}&do=crash:s1@10",
            "S1 copies the write of a to its followers and crashes before it confirms the write. "
            "C1 repeats the write, so the log contains it twice. The servers apply it once.",
            "Set “Deliberate bug” to “A server applies a repeated write again”: both entries then "
            "take effect.",
            action=Action("Turn on the bug", "&mutation=applies-retries", ("not at_most_once",)),
        ),
        Preset(
            "broken-link", "One broken link (after Cloudflare, 2020)",
            BROKEN_LINK,
            "S1 and S3 cannot reach each other, but both reach S2. S3 hears no leader and deposes "
            "S1 with the vote of S2. In etcd, S2 would ignore S3, as with “Sticky leader”.",
            "Turn on “PreVote”: S2 still hears S1 and refuses to support S3, so S1 keeps leading.",
            action=Action("Turn on PreVote", "&prevote=1", ("not disruption", "s1.role=leader")),
        ),
        Preset(
            "half-connected", "Half-connected servers depose leaders", HALF_CONNECTED,
            "S4 reaches only S2, and S5 reaches only S3. No leader reaches both S4 and S5, so one "
            "of them always times out and starts a new term.",
            "Turn on “PreVote”: S4 finds no majority and starts no term, so S3 keeps leading.",
            action=Action("Turn on PreVote", "&prevote=1", ("not disruption", "s3.term=1")),
        ),
        Preset(
            "returning-server", "A returning server deposes the leader", RETURNING,
            "S3 is isolated and starts one term after another. When the partition heals, the "
            "higher term of S3 makes the working leader S1 step down.",
            "Turn on “PreVote”: S3 stays in term 1 and returns as a follower of S1.",
            action=Action("Turn on PreVote", "&prevote=1", ("not disruption", "s3.term=1")),
        ),
        Preset(
            "prevote-alone", "PreVote without CheckQuorum: no commits", ONE_FOLLOWER,
            "The leader S4 reaches only S2 and cannot commit. S1, S2 and S3 could elect a new "
            "leader, but S2 still hears S4 and refuses every pre-vote.",
            "Turn on “CheckQuorum”: S4 steps down, and a new leader commits the write of C1.",
            action=Action("Turn on CheckQuorum", "&check_quorum=1", ("settled", "s2.value=a")),
        ),
        Preset(
            "stale-read", "Stale read at an old leader (etcd, 2014)", f"reads=local&{OLD_LEADER}",
            "S1 is separated from the other servers and does not know that S2 leads and has "
            "confirmed the write of b. S1 answers the read of C1 with the old value a.",
            "Set “Reads” to “index”: S1 finds no majority and gives no value. C1 reads b later.",
            action=Action("Read with ReadIndex", OLD_LEADER, ("linearizable",)),
        ),
        Preset(
            "slow-clock", "Leader lease and a slow clock: a stale read",
            f"{OLD_LEASE}&do=clock:s1:25@15",
            "The clock of the partitioned leader S1 runs at a quarter of the real speed. S3 is "
            "elected and confirms the write of b, but S1 still trusts its lease and answers a.",
            "Give S1 a correct clock: its lease then ends before S3 is elected, and C1 reads b.",
            action=Action("Correct the clock of S1", OLD_LEASE, ("linearizable",)),
        ),
        Preset(
            "rollback", "Rollback with w: 1 (MongoDB)", f"confirm=leader&{ONE_COPY}",
            "The partitioned leader S1 confirms the write of a without any follower. S2 is elected "
            "without this write, and S1 deletes it when the partition heals.",
            "Set “Confirm a write” to “majority”: S1 confirms nothing, and C1 repeats the write "
            "at S2.",
            action=Action("Confirm with a majority", ONE_COPY, ("durability", "s1.value=a")),
        ),
        Preset(
            "empty-disk", "A server returns with an empty disk", f"{TWO_COPIES}&do=wipe:s2@13",
            "S1 and S2 store the confirmed write of a. S2 restarts with an empty disk and votes "
            "for S3, which never had the write.",
            "Let S2 keep its disk: S2 then refuses to vote for S3, and the write survives.",
            action=Action("Let S2 keep its disk", TWO_COPIES, ("durability", "s3.value=a")),
        ),
        Preset(
            "new-leader", "Stale read at a new leader (etcd, 2017)",
            f"mutation=reads-before-no-op&{NEW_LEADER}",
            "S1 confirms the write of b and crashes. The new leader S2 stores b but does not know "
            "that b is committed, and answers a read with a.",
            "Fix the bug: S2 first commits its no-op entry, and then answers b.",
            action=Action("Fix the bug", NEW_LEADER, ("linearizable",)),
        ),
        Preset(
            "lost-fsync", "Power loss before fsync (NATS)",
            f"mutation=confirms-before-flush&{POWER_LOSS}",
            "S1 commits the write of a together with S2, which has not flushed the entry. S2 "
            "loses power, restarts without the entry and votes for S3, which never had it.",
            "Fix the bug: S2 still has the entry after the power loss and refuses to vote for S3.",
            action=Action("Fix the bug", POWER_LOSS, ("durability", "linearizable", "s3.value=a")),
        ),
        Preset(
            "applied-twice", "A retried write is applied twice",
            f"mutation=applies-retries&{LATE_RETRY}",
            "The confirmation of C1's write of a is dropped. C2 reads a and writes b. C1 then "
            "repeats its write, which overwrites b.",
            "Fix the bug: the servers recognise the number of the write and keep b.",
            action=Action("Fix the bug", LATE_RETRY, ("at_most_once", "s1.value=b")),
        ),
        Preset(
            "skipped-entry", "A crash skips an entry (etcd 3.5)",
            f"mutation=index-before-data&{BETWEEN_WRITES}",
            "S2 records the write of a as applied and crashes before it saves the value. After "
            "its restart, S2 skips the entry and answers a read without a value.",
            "Fix the bug: S2 saves the index and the value in one write.",
            action=Action("Fix the bug", BETWEEN_WRITES, ("equal_data", "s2.value=a")),
        ),
    )  # fmt: skip


@cache
def _server_ids(n: int) -> tuple[str, ...]:
    return tuple(f"s{i}" for i in range(1, n + 1))


def _disruptions(servers: list[Server]) -> list[tuple[int, str]]:
    """The term and the title of each working leader that was deposed and is not replaced yet.

    A leader cannot tell by itself that it was paused or that its answers were late. Such a leader
    learns of the new term only from its successor's entries, or after the followers have applied
    them. A working leader learns of it within one heartbeat, which is earlier.
    """
    return [
        (term, one.title)
        for one in servers
        for term in one.disrupted
        if one.last_term() <= term
        and not one.is_quorum([other.id for other in servers if _applied_term(other) > term])
    ]


def _count_disruptions(periods: Iterator[Period], timeout: int) -> int:
    """Those whose leader had run and reached a majority for the last `timeout` ticks.

    A leader that returns just as its followers time out looks like a working one to a property,
    which sees one state. Only the course of the run tells the two apart.
    """
    had_worked: dict[tuple[int, str], bool] = {}
    in_reach: dict[str, int] = {}  # by title: for how many ticks, up to `timeout`
    for number, period in enumerate(periods):
        servers = [one for one in period.running if isinstance(one, Server)]
        if number == 0:
            in_reach = {one.title: timeout for one in servers}
        for term, title in _disruptions(servers):
            had_worked.setdefault((term, title), in_reach.get(title, 0) >= timeout)
        in_reach = {
            one.title: min(in_reach.get(one.title, 0) + period.ticks, timeout)
            for one in servers
            if one.is_quorum([other.id for other in servers if period.connected(one.id, other.id)])
        }
    return sum(had_worked.values())


def _applied_term(server: Server) -> int:
    return server.term_at(server.last_applied)


def _stores(server: Server, command: str) -> bool:
    """Whether the server has applied the write or has it in its log."""
    _, client, number = _parts(command)
    return server.last_numbers.get(client, 0) >= number or command in map(command_of, server.log)


def _write_in_words(command: str) -> str:
    value, client, _ = _parts(command)
    return f"{client.upper()}'s write of {value}"
