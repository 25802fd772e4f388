"""Key-value store on Raft: what a server adds to the Raft of `services/raft_core.py`.

The client is in `client.py`, and the messages are in `messages.py`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar, Final

from protocols.kernel import Explanation, Message, buffered, durable, ghost, request, timeout, upon
from protocols.services import raft_core
from protocols.services.raft_core import LEADER, NO_OP, RaftServer
from protocols.services.raft_log import command_of

from . import narration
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

if TYPE_CHECKING:
    from . import RaftKv

PRE_CANDIDATE: Final = "pre-candidate"
# A node cannot read its clock, so the lease and its renewal each need a timer. The two alternate.
LEASE_TIMERS: Final = ("lease_a", "lease_b")
LAZY_FLUSH_TICKS: Final = 30
SILENT_HEARTBEATS: Final = 2  # a follower that has not answered so many counts as out of reach


class Server(RaftServer["RaftKv"]):
    """A Raft server that stores one value and serves clients."""

    chips: ClassVar[tuple[str, ...]] = ("role", "value", "next_index")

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
            self.because(narration.why_not_campaign(self))
        else:
            self.stand()

    def stand(self) -> None:
        if not self.protocol.prevote:
            self.start_election()
            return
        self.role, self.leader, self.votes = PRE_CANDIDATE, None, [self.id]
        ask = PreVote(self.term + 1, self.last_index(), self.last_term())
        self.send(self.recipients(), ask, narration.why_ask_for_pre_votes(self))
        self.reset_election_timer(f"{self.title} retries if it gets too few pre-votes")

    def has_recent_leader(self) -> bool:
        return self.role == LEADER or self.heard_leader

    @upon(PreVote)
    def on_pre_vote(self, sender: str, ask: PreVote) -> None:
        """{self} would vote for {sender} in term {term}."""
        reply = PreVoteReply(self.term, granted=False)
        if ask.term <= self.term:
            why = narration.why_refuse_pre_vote_term(self, sender, ask)
        elif self.has_recent_leader():
            why = narration.why_refuse_pre_vote_leader(self, sender)
        elif not self.log_is_up_to_date(ask.last_index, ask.last_term):
            why = narration.why_refuse_pre_vote_log(self, sender, ask)
        else:
            why = narration.why_grant_pre_vote(self, sender)
            reply = PreVoteReply(ask.term, granted=True)
        self.because(why)
        self.send(sender, reply, why)

    @upon(PreVoteReply)
    def on_pre_vote_reply(self, sender: str, reply: PreVoteReply) -> None:
        """{self} receives the pre-vote of {sender}."""
        if not reply.granted:
            self.because(narration.why_note_refused_pre_vote(self, sender))
            self.update_term(reply.term)
        elif self.role != PRE_CANDIDATE or reply.term != self.term + 1:
            self.because(narration.why_ignore_late_pre_vote(self, sender))
        else:
            if sender not in self.votes:
                self.votes.append(sender)
            self.because(narration.why_count_pre_vote(self))
            if self.is_quorum(self.votes):
                self.start_election()

    def ask_for_votes(self, why: Explanation) -> None:
        transfer = self.term == self.transfer_term
        ask = RequestVote(self.term, self.last_index(), self.last_term(), transfer)
        self.send(self.recipients(), ask, why)

    @upon(RequestVote)
    def on_request_vote_if_not_sticky(self, sender: str, ask: RequestVote) -> None:
        """{self} answers the vote request of {sender}, unless it has just heard from a leader."""
        if self.protocol.is_sticky and self.has_recent_leader() and not ask.transfer:
            self.because(narration.why_ignore_vote_request(self, sender))
        else:
            self.on_request_vote(sender, ask)

    def follow(self, leader: str) -> None:
        super().follow(leader)
        if self.protocol.prevote or self.protocol.is_sticky:
            self.remember_leader(narration.why_protect_leader(self, leader))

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
        """{self} has heard from no majority and steps down."""
        self.because(narration.why_check_quorum(self))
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
        fields, for_read = dict(append.pairs()), bool(self.round_reads)
        self.send(follower, AppendEntries(**fields, round=self.round, for_read=for_read), why)

    def answer(
        self, leader: str, asked: Message, reply: raft_core.AppendReply, why: Explanation
    ) -> None:
        """A round of an earlier term is not repeated: its sender may lead the current term too."""
        echo = asked.round if isinstance(asked, AppendEntries) and asked.term == self.term else 0
        super().answer(leader, asked, AppendReply(**dict(reply.pairs()), round=echo), why)

    @upon(AppendReply)
    def on_append_reply_with_round(self, sender: str, reply: AppendReply) -> None:
        """{self} learns what {sender} stores, and which round {sender} has answered."""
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
        self.set_timer("transfer", self.protocol.t, why="the successor may be unreachable")
        self.hand_over(to)

    def hand_over(self, successor: str) -> None:
        if self.match_index[successor] == self.last_index():
            self.sent_timeout_now = True
            self.give_up_lease("the successor can be elected before the lease ends")
            self.send(successor, TimeoutNow(self.term), narration.why_hand_over(self, successor))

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
            # With this setting, a confirmed write can be lost.
            self.append_command(command)
            self.confirm(command, narration.why_confirm_early(self))
        else:
            self.waiting_writes.append(command)
            self.append_command(command)

    def redirect(self, client: str, number: int) -> None:
        why = narration.why_redirect(self, client)
        self.because(why)
        self.send(client, Redirect(number, self.successor or self.leader), why)

    def confirm(self, command: str, why: Explanation) -> None:
        value, client, number = parts(command)
        self.confirmed.append((command, self.term))
        self.send(client, Written(number, value), why)

    def fail_waiting_clients(self) -> None:
        """A follower that has asked for a read index gets no answer; its client times out."""
        writes = [parts(command)[1:] for command in self.waiting_writes]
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
            self.set_timer("save", 1, why="the deliberate bug delays saving the value")
            return
        self.execute(index)

    @timeout("save", title="second disk write")
    def on_save_timeout(self) -> None:
        """{self} saves the value one tick after saving its applied index."""
        # Only a deliberate bug sets this timer.
        for index in self.unsaved:
            self.execute(index)
        self.unsaved = []
        self.answer_indexed_reads()

    def execute(self, index: int) -> None:
        command = command_of(self.entry_at(index))
        value, client, number = parts(command)
        is_new = number > self.last_numbers.get(client, 0)
        if self.mutated("applies-retries"):
            is_new = True
        if is_new:
            self.value, self.last_numbers[client] = value, number
            self.executed[index] = command
        else:
            self.because(narration.why_skip_retry(self, index))
        if command in self.waiting_writes:
            self.waiting_writes.remove(command)
            self.confirm(command, narration.why_confirm_write(self, index))

    def after_commit(self) -> None:
        self.start_read_round()
        self.answer_indexed_reads()

    # Reads (§6.4)

    @upon(Read)
    def on_read(self, sender: str, read: Read) -> None:
        """{self} receives a read from {sender}."""
        method = self.protocol.reads
        if method == "serializable":
            # Such a read can return an outdated value.
            self.answer_read(sender, read.number, narration.why_read_own_copy(self))
        elif self.role == LEADER and method == "local":
            # Such a read can return an outdated value.
            self.answer_read(sender, read.number, narration.why_read_locally(self))
        elif self.has_lease and self.knows_commit_index() and not self.unsaved:
            self.answer_read(sender, read.number, narration.why_read_with_lease(self))
        elif self.role == LEADER:
            self.add_read(self.id, sender, read.number)
        elif self.leader and method == "index":
            why = narration.why_ask_for_read_index(self, self.leader)
            self.because(why)
            self.send(self.leader, ReadIndex(sender, read.number), why)
        else:
            self.redirect(sender, read.number)

    @upon(ReadIndex)
    def on_read_index(self, sender: str, ask: ReadIndex) -> None:
        """{self} notes its commit index, {commit}, for the read at {sender}."""
        if self.role == LEADER:
            self.add_read(sender, ask.client, ask.number)
        else:
            self.because(narration.why_ignore_read_index(self, sender))

    def knows_commit_index(self) -> bool:
        if self.mutated("reads-before-no-op"):
            return True
        return self.has_committed_in_own_term()

    def add_read(self, asker: str, client: str, number: int) -> None:
        self.new_reads.append((asker, client, number))
        self.because(narration.why_delay_read(self))
        self.start_read_round()

    def start_read_round(self) -> None:
        """Only a round that starts after a read has arrived says anything about that read."""
        if self.new_reads and self.knows_commit_index():
            self.round += 1
            self.round_reads += [(*read, self.commit, self.round) for read in self.new_reads]
            self.new_reads = []
            self.replicate(narration.why_start_read_round(self))

    def is_echoed(self, number: int) -> bool:
        """Whether a majority has answered this round or a later one."""
        return self.is_quorum([self.id, *(one for one, at in self.echoed.items() if at >= number)])

    def finish_read_rounds(self) -> None:
        while self.round_reads and self.is_echoed(self.round_reads[0][-1]):
            asker, client, number, index, _ = self.round_reads.pop(0)
            if asker == self.id:
                self.indexed_reads.append((client, number, index))
            else:
                self.send(
                    asker, ReadIndexReply(client, number, index), narration.why_still_leader(self)
                )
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
                self.answer_read(client, number, narration.why_read_at_index(self, index))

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
            self.set_timer(timer, self.protocol.lease, why="this round's lease ends at that tick")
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
