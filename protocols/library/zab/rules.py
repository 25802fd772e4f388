"""Zab (ZooKeeper): its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, ClassVar, Final

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    buffered,
    durable,
    ghost,
    recovered,
    request,
    started,
    timeout,
    upon,
)

from .constants import (
    BROADCAST,
    EPOCH,
    FOLLOWER,
    HISTORY,
    LEADER,
    LOOKING,
    NO_ZXID,
    SYNCHRONISATION,
    Candidate,
    count_up_to,
    last_zxid,
    order,
    rank,
    zxid_of,
)
from .narration import (
    _value,
    why_accept_epoch,
    why_admit,
    why_announce_leader,
    why_answer_old_round,
    why_answer_read,
    why_behind_client,
    why_broken_connection,
    why_closed_connection,
    why_commit,
    why_confirm_early,
    why_confirm_leader,
    why_count_promises,
    why_drop_silent_follower,
    why_elected,
    why_established,
    why_follow_commit,
    why_follower_ahead,
    why_ignore_vote,
    why_join,
    why_keep_newest,
    why_leader_silent,
    why_limit_start,
    why_look_at_start,
    why_lost_majority,
    why_no_majority_in_time,
    why_not_leading,
    why_not_serving,
    why_note_ack,
    why_outdated_leader,
    why_pick_epoch,
    why_ping,
    why_prefer,
    why_propose,
    why_refuse_epoch,
    why_reject_write,
    why_repeat_vote,
    why_send_history,
    why_store_proposal,
    why_take_history,
    why_tell_epoch,
    why_unknown_commit,
    why_wait_for_better_vote,
    why_wait_for_synchronisation,
    why_write_epoch,
    why_write_history,
)

if TYPE_CHECKING:
    from . import Zab

ELECTION, DISCOVERY = "election", "discovery"
BETTER_VOTE_TICKS: Final = 2
RUNNING: Final = "running"

Seq = tuple[int, int]
"""The number of a connection, and how many messages the sender has sent on it, without pings."""


class Vote(Message):
    """A looking server names the best candidate that it knows, with its epoch and last zxid."""

    round: int
    candidate: str
    current_epoch: int
    last_zxid: str


class Leading(Message, label="I lead", says="I am already the leader", reply=True):
    """A leader answers the vote of a server that is still looking."""


class CEpoch(
    Message,
    label="CEPOCH: accepted epoch {accepted_epoch}",
    says="I follow you; the highest epoch that I have accepted is {accepted_epoch}",
):
    """A follower opens a connection to its leader and reports its accepted epoch."""

    seq: Seq
    accepted_epoch: int


class NewEpoch(Message, label="NEWEPOCH: epoch {epoch}", tint="epoch", says="Accept epoch {epoch}"):
    """The leader announces its epoch."""

    seq: Seq
    epoch: int


class AckEpoch(Message, tint="epoch"):
    """A follower accepts the epoch, and says how recent its own history is."""

    seq: Seq
    epoch: int
    first_time: bool
    current_epoch: int
    last_zxid: str


class NewLeader(Message, tint="epoch"):
    """The leader says up to which zxid a follower keeps its history, and what it must append."""

    seq: Seq
    epoch: int
    truncate: bool
    keep: str
    missing: tuple[str, ...]


class AckLeader(
    Message,
    label="ACK-LD: epoch {epoch}",
    tint="epoch",
    says="I have stored your history and epoch {epoch}",
    reply=True,
):
    """A follower confirms that the leader's history and epoch are on its disk."""

    seq: Seq
    epoch: int
    zxid: str


class CommitLeader(Message, tint="epoch"):
    """The leader ends the synchronisation of a follower and names the last committed zxid."""

    seq: Seq
    epoch: int
    zxid: str


class Propose(
    Message, label="PROPOSE {transaction}", tint="epoch", says="Store transaction {transaction}"
):
    """The leader sends a new transaction to a follower."""

    seq: Seq
    epoch: int
    transaction: str


class Ack(Message, label="ACK zxid {zxid}", tint="epoch", says="I store zxid {zxid}", reply=True):
    """A follower confirms that it stores the leader's history up to this zxid."""

    seq: Seq
    epoch: int
    zxid: str


class Commit(Message, label="COMMIT zxid {zxid}", tint="epoch", says="Commit up to zxid {zxid}"):
    """The leader tells a follower that a majority stores the history up to this zxid."""

    seq: Seq
    epoch: int
    zxid: str


class Ping(Message, label="ping", says="I am still your leader", quiet=True):
    """The leader's heartbeat."""

    seq: Seq


class Pong(Message, label="ping", says="I still follow you", quiet=True):
    """A follower answers a ping."""

    seq: Seq


class Read(Message, label="read"):
    """The client asks a server for the value, and names the highest zxid that it has seen."""

    seen: str


class Value(Message):
    """A server answers a read with the last transaction that it has committed, if there is one."""

    transaction: str


class Refusal(Message, label="refused", says="Try another server", reply=True):
    """A server refuses a read: it is not in the broadcast phase, or it is behind the client."""


class Server(Node["Zab"]):
    """Looks for a leader, follows one, or leads; stores a copy of the history."""

    chips: ClassVar[tuple[str, ...]] = ("current_epoch",)
    display: ClassVar[dict[str, str]] = {"history": "list"}

    history: list[str] = buffered([])
    accepted_epoch: int = durable(0)
    current_epoch: int = durable(0)
    committed: int = 0  # the number of transactions
    role: str = LOOKING
    phase: str = ELECTION
    leader: str | None = None
    # While looking
    round: int = 0
    votes: dict[str, Candidate] = {}
    # As a follower
    unwritten: list[str] = []  # transactions that are only in memory
    writes_due: list[str] = []
    confirmed_leader: bool = False
    # As the leader, by follower
    epochs: dict[str, int] = {}  # from CEPOCH
    last_zxids: dict[str, str] = {}  # from ACK-E
    promised: set[str] = set()  # those that accepted the epoch first from this leader
    acked: dict[str, str] = {}  # from ACK-LD and ACK
    unanswered_pings: dict[str, int] = {}
    # TCP, by the server at the other end
    sent: dict[str, Seq] = {}
    received: dict[str, Seq] = {}
    connections_opened: int = durable(0)
    # History variables
    led: list[int] = ghost([])  # the epochs whose discovery this server has finished as the leader
    ever_committed: list[str] = ghost([])
    committed_in: list[int] = ghost([])  # the epoch in which it first committed each of these
    unknown_commit: str = ghost("")  # a zxid that it was told to commit without having it

    # Phase 0: election

    @started
    def on_start(self) -> None:
        """{self} starts and votes for itself."""
        if self.protocol.start == RUNNING:
            self.start_in_broadcast()
        else:
            self.start_election(why_look_at_start(self))

    def start_in_broadcast(self) -> None:
        """Takes the state that a server has after Z1 has synchronised all others in epoch 1."""
        leader, *followers = self.protocol.servers
        self.leader, self.phase, self.round = leader, BROADCAST, 1
        if self.id == leader:
            self.role, self.promised = LEADER, {leader, *followers}
            for follower in followers:
                self.sent[follower] = self.received[follower] = (1, 0)
                self.last_zxids[follower] = self.acked[follower] = NO_ZXID
            self.set_ping_timer()
        else:
            self.role, self.confirmed_leader, self.connections_opened = FOLLOWER, True, 1
            self.sent[leader] = self.received[leader] = (1, 0)
            self.reset_leader_timer()
        self.narrate(f"{self.title} starts in epoch 1, as {self.role}.")

    @recovered
    def on_restart(self) -> None:
        """{self} restarts, reads its disk and votes for itself."""
        self.start_election(why_look_at_start(self))

    def start_election(self, why: Explanation) -> None:
        self.because(why)
        for timer in ("leader", HISTORY, EPOCH, "majority", "ping"):
            self.cancel_timer(timer, why=f"{self.title} returns to the election")
        self.role, self.phase, self.leader = LOOKING, ELECTION, None
        self.unwritten, self.writes_due, self.confirmed_leader = [], [], False
        self.disconnect_all()
        self.round, self.votes = self.round + 1, {}
        self.vote_for(self.as_candidate(), why)

    def as_candidate(self) -> Candidate:
        return self.current_epoch, last_zxid(self.history), self.id

    def vote_for(self, candidate: Candidate, why: Explanation) -> None:
        self.votes[self.id] = candidate
        self.cancel_timer("decide", why=f"{self.title} has changed its vote")
        self.send_vote(self.other_servers(), why)
        self.set_timer("vote", self.protocol.ping, why="a vote may get lost")

    def send_vote(self, to: Sequence[str], why: Explanation) -> None:
        epoch, zxid, server = self.votes[self.id]
        self.send(to, Vote(self.round, server, epoch, zxid), why)

    @timeout("vote", title="vote timer")
    def on_vote_timeout(self) -> None:
        """{self} still has no leader and repeats its vote."""
        self.send_vote(self.other_servers(), why_repeat_vote(self))
        self.set_timer("vote", self.protocol.ping, why="a vote may get lost")

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} receives the vote of {sender}."""
        if self.role == LEADER:
            self.send(sender, Leading(), why_announce_leader(self, sender))
        elif self.role == FOLLOWER:
            self.because(why_ignore_vote(self, sender))
        elif vote.round < self.round:
            self.send_vote([sender], why_answer_old_round(self, sender, vote))
        else:
            self.count_vote(sender, vote)

    def count_vote(self, sender: str, vote: Vote) -> None:
        theirs = (vote.current_epoch, vote.last_zxid, vote.candidate)
        is_new_round = vote.round > self.round
        if is_new_round:  # an earlier round's candidate may have crashed since
            self.round, self.votes = vote.round, {}
        mine = self.votes.get(self.id, self.as_candidate())
        best = max(mine, theirs, key=rank)
        why = why_prefer(self, mine, theirs)
        self.because(why)
        is_waiting = best == mine and len(self.supporters()) >= self.protocol.majority
        self.votes[sender] = theirs
        if is_new_round or best != mine:
            self.vote_for(best, why)
        if len(self.supporters()) >= self.protocol.majority and not is_waiting:
            self.set_timer("decide", BETTER_VOTE_TICKS, why=why_wait_for_better_vote(self))

    def supporters(self) -> list[str]:
        """The servers that vote as this one does, including itself."""
        return [server for server, vote in self.votes.items() if vote == self.votes[self.id]]

    @timeout("decide", title="election timer")
    def on_no_better_vote(self) -> None:
        """{self} ends the election."""
        _, _, winner = self.votes[self.id]
        if winner == self.id:
            self.become_leader(why_elected(self, winner))
        else:
            self.become_follower(winner, why_elected(self, winner))

    @upon(Leading)
    def on_leading(self, sender: str, _: Leading) -> None:
        """{self} learns that {sender} leads."""
        if self.role == LOOKING:
            self.become_follower(sender, why_join(self, sender))
        else:
            self.because(f"{self.title} has already ended its election")

    def end_election(self, role: str, leader: str) -> None:
        self.role, self.phase, self.leader, self.votes = role, DISCOVERY, leader, {}
        for timer in ("vote", "decide"):
            self.cancel_timer(timer, why=f"{self.title} has ended its election")

    # Phase 1: discovery

    def become_follower(self, leader: str, why: Explanation) -> None:
        self.because(why)
        self.end_election(FOLLOWER, leader)
        self.disconnect_all()
        self.connections_opened += 1
        self.sent[leader] = self.received[leader] = (self.connections_opened, 0)
        self.send(leader, CEpoch(self.next_seq(leader), self.accepted_epoch), why)
        self.reset_leader_timer()

    def become_leader(self, why: Explanation) -> None:
        self.because(why)
        self.end_election(LEADER, self.id)
        self.set_timer("majority", self.protocol.init_limit, why=why_limit_start(self))
        self.set_ping_timer()
        self.pick_epoch()

    @upon(CEpoch)
    def on_c_epoch(self, sender: str, report: CEpoch) -> None:
        """{self} learns that {sender} follows it and has accepted epoch {accepted_epoch}."""
        if self.role == FOLLOWER:
            self.because(why_not_leading(self, sender))
            return
        # A looking server keeps the report: the follower may have ended the election first.
        self.disconnect(sender)
        self.sent[sender], self.received[sender] = (report.seq[0], 0), report.seq
        self.epochs[sender] = report.accepted_epoch
        if self.role == LOOKING:
            self.because(f"{self.title} has not ended its own election yet")
        elif not self.has_epoch():
            self.pick_epoch()
        elif report.accepted_epoch > self.accepted_epoch:
            self.start_election(why_outdated_leader(self, sender, report))
        else:
            self.send_new_epoch(sender, why_tell_epoch(self, sender))

    def has_epoch(self) -> bool:
        return self.id in self.promised

    def pick_epoch(self) -> None:
        if 1 + len(self.epochs) < self.protocol.majority:
            return
        self.accepted_epoch = 1 + max(self.accepted_epoch, *self.epochs.values())
        self.promised = {self.id}
        why = why_pick_epoch(self)
        self.because(why)
        for follower in self.epochs:
            self.send_new_epoch(follower, why)

    def send_new_epoch(self, follower: str, why: Explanation) -> None:
        self.send(follower, NewEpoch(self.next_seq(follower), self.accepted_epoch), why)

    @upon(NewEpoch)
    def on_new_epoch(self, sender: str, new: NewEpoch) -> None:
        """{self} accepts epoch {epoch}."""
        if not self.receive(sender, new.seq):
            return
        if new.epoch < self.accepted_epoch:
            self.start_election(why_refuse_epoch(self, sender, new))
            return
        why = why_accept_epoch(self, new)
        self.because(why)
        first_time, self.accepted_epoch = new.epoch > self.accepted_epoch, new.epoch
        seq, zxid = self.next_seq(sender), last_zxid(self.history)
        self.send(sender, AckEpoch(seq, new.epoch, first_time, self.current_epoch, zxid), why)

    @upon(AckEpoch)
    def on_ack_epoch(self, sender: str, ack: AckEpoch) -> None:
        """{self} learns that {sender} accepts epoch {epoch}."""
        if not self.receive(sender, ack.seq):
            return
        self.last_zxids[sender] = ack.last_zxid
        if self.phase != DISCOVERY:
            self.send_history(sender)
            return
        own = (self.current_epoch, order(last_zxid(self.history)))
        if (ack.current_epoch, order(ack.last_zxid)) > own:
            self.start_election(why_follower_ahead(self, sender, ack))
            return
        if ack.first_time:  # two leaders may pick the same epoch, but only one gets a majority
            self.promised.add(sender)
        self.because(why_count_promises(self))
        if len(self.promised) >= self.protocol.majority:
            self.start_synchronisation()

    # Phase 2: synchronisation

    def start_synchronisation(self) -> None:
        self.flush_history()  # an interrupted synchronisation may have left a truncation unflushed
        self.phase, self.current_epoch = SYNCHRONISATION, self.accepted_epoch
        self.led.append(self.current_epoch)
        for follower in self.last_zxids:
            self.send_history(follower)

    def send_history(self, follower: str) -> None:
        shared = count_up_to(self.history, self.last_zxids[follower])
        keep, missing = last_zxid(self.history[:shared]), tuple(self.history[shared:])
        truncate = keep != self.last_zxids[follower]
        new = NewLeader(self.next_seq(follower), self.current_epoch, truncate, keep, missing)
        self.send(follower, new, why_send_history(self, follower, new))

    @upon(NewLeader)
    def on_new_leader(self, sender: str, new: NewLeader) -> None:
        """{self} receives the history of {sender}."""
        if not self.receive(sender, new.seq):
            return
        kept = count_up_to(self.history, new.keep)
        self.because(why_take_history(self, sender, new, self.history[kept:]))
        self.history, self.unwritten = self.history[:kept], list(new.missing)
        self.phase, self.committed = SYNCHRONISATION, min(self.committed, kept)
        self.writes_due = [HISTORY, EPOCH]
        if self.mutated("epoch-before-history"):
            self.writes_due = [EPOCH, HISTORY]
        if self.mutated("acks-before-flush"):
            self.confirm_leader(sender, why_confirm_early(self))
        self.start_disk_write()

    def start_disk_write(self) -> None:
        why = f"{self.title} begins to write its {self.writes_due[0]} to disk"
        self.set_timer(self.writes_due[0], self.protocol.disk, why=why)

    @timeout(HISTORY, title="history write")
    def on_history_written(self) -> None:
        """{self} has written the leader's history."""
        self.because(why_write_history(self))
        self.write(self.unwritten)
        self.unwritten = []
        self.finish_disk_write()

    @timeout(EPOCH, title="epoch write")
    def on_epoch_written(self) -> None:
        """{self} has written its current epoch."""
        self.current_epoch = self.accepted_epoch
        self.because(why_write_epoch(self))
        self.finish_disk_write()

    def finish_disk_write(self) -> None:
        self.writes_due.pop(0)
        if self.writes_due:
            self.start_disk_write()
        elif self.leader and not self.confirmed_leader:
            self.confirm_leader(self.leader, why_confirm_leader(self))

    def write(self, transactions: Sequence[str]) -> None:
        self.history += transactions
        self.flush_history()

    def flush_history(self) -> None:
        if self.protocol.force_sync:
            self.flush()

    def known(self) -> list[str]:
        """The history, including the transactions that are only in memory."""
        return [*self.history, *self.unwritten]

    def confirm_leader(self, leader: str, why: Explanation) -> None:
        self.confirmed_leader = True
        seq, zxid = self.next_seq(leader), last_zxid(self.known())
        self.send(leader, AckLeader(seq, self.accepted_epoch, zxid), why)

    @upon(AckLeader)
    def on_ack_leader(self, sender: str, ack: AckLeader) -> None:
        """{self} learns that {sender} has stored its history and epoch {epoch}."""
        if not self.receive(sender, ack.seq):
            return
        self.acked[sender] = ack.zxid
        if self.phase == BROADCAST:
            self.send_commit_leader(sender, why_admit(self, sender))
            self.commit_stored()
        elif 1 + len(self.acked) >= self.protocol.majority:
            self.start_broadcast()
        else:
            self.because(why_wait_for_synchronisation(self))

    def start_broadcast(self) -> None:
        why = why_established(self)
        self.because(why)
        self.phase = BROADCAST
        self.cancel_timer("majority", why="a majority is synchronised")
        self.commit_to(len(self.history))
        for follower in self.acked:
            self.send_commit_leader(follower, why)

    def send_commit_leader(self, follower: str, why: Explanation) -> None:
        seq, zxid = self.next_seq(follower), self.committed_zxid()
        self.send(follower, CommitLeader(seq, self.current_epoch, zxid), why)

    # Phase 3: broadcast

    @request("Write a value", value=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, value: str) -> None:
        """{self}, the leader, proposes to write value {value}."""
        if not self.is_established():
            self.because(why_reject_write(self, value))
            return
        epoch, counter = order(last_zxid(self.history))
        counter = counter + 1 if epoch == self.current_epoch else 1
        transaction = f"{self.current_epoch}.{counter}{value}"
        self.write([transaction])
        why = why_propose(self, transaction)
        self.because(why)
        followers = self.last_zxids  # all that were sent NEWLEADER
        if self.mutated("proposes-to-synced-only"):
            followers = self.acked
        for follower in followers:
            seq = self.next_seq(follower)
            self.send(follower, Propose(seq, self.current_epoch, transaction), why)

    def is_established(self) -> bool:
        """Whether this server is a leader that has finished the synchronisation."""
        return self.role == LEADER and self.phase == BROADCAST

    @upon(Propose)
    def on_propose(self, sender: str, proposal: Propose) -> None:
        """{self} appends transaction {transaction} to its history."""
        if not self.receive(sender, proposal.seq):
            return
        if HISTORY in self.writes_due:
            self.unwritten.append(proposal.transaction)
        else:
            self.write([proposal.transaction])
        why = why_store_proposal(self, proposal)
        self.because(why)
        if self.confirmed_leader:  # otherwise ACK-LD will confirm the transaction
            zxid = zxid_of(proposal.transaction)
            self.send(sender, Ack(self.next_seq(sender), proposal.epoch, zxid), why)

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} learns that {sender} stores zxid {zxid}."""
        if self.receive(sender, ack.seq):
            self.acked[sender] = ack.zxid
            self.because(why_note_ack(self, ack))
            self.commit_stored()

    def commit_stored(self) -> None:
        """Commits the transactions that a majority stores."""
        stored = [len(self.history), *(count_up_to(self.history, z) for z in self.acked.values())]
        if len(stored) < self.protocol.majority:
            return
        count = sorted(stored, reverse=True)[self.protocol.majority - 1]
        if count <= self.committed:
            return
        why = why_commit(self, count)
        self.because(why)
        self.commit_to(count)
        for follower in self.acked:
            seq = self.next_seq(follower)
            self.send(follower, Commit(seq, self.current_epoch, self.committed_zxid()), why)

    @upon(Commit, CommitLeader)
    def on_commit(self, sender: str, commit: Commit | CommitLeader) -> None:
        """{self} commits its history."""
        if not self.receive(sender, commit.seq):
            return
        known = self.known()
        count = count_up_to(known, commit.zxid)
        if last_zxid(known[:count]) != commit.zxid:
            self.unknown_commit = commit.zxid
            self.start_election(why_unknown_commit(self, sender))
            return
        self.because(why_follow_commit(self, sender, known[self.committed : count]))
        self.phase = BROADCAST
        self.commit_to(count)

    def commit_to(self, count: int) -> None:
        self.committed = count
        new = self.known()[len(self.ever_committed) : count]
        self.ever_committed += new
        self.committed_in += [self.accepted_epoch] * len(new)

    def committed_zxid(self) -> str:
        return last_zxid(self.known()[: self.committed])

    @upon(Read)
    def on_read(self, sender: str, read: Read) -> None:
        """{self} answers the read from its own committed transactions."""
        if self.phase != BROADCAST:
            self.answer(sender, Refusal(), why_not_serving(self))
        elif order(read.seen) > order(self.committed_zxid()):
            self.answer(sender, Refusal(), why_behind_client(self, read))
        else:
            newest = self.known()[self.committed - 1] if self.committed else ""
            self.answer(sender, Value(newest), why_answer_read(self))

    def answer(self, to: str, reply: Message, why: Explanation) -> None:
        self.because(why)
        self.send(to, reply, why)

    # Failure detection

    def set_ping_timer(self) -> None:
        self.set_timer("ping", self.protocol.ping, why="the followers expect regular pings")

    @timeout("ping", title="ping timer")
    def on_ping_timeout(self) -> None:
        """{self}, the leader, pings its followers."""
        for follower, pings in list(self.unanswered_pings.items()):
            if pings * self.protocol.ping >= self.protocol.sync_limit:
                self.because(why_drop_silent_follower(self, follower))
                self.disconnect(follower)
        if self.phase == BROADCAST and 1 + len(self.acked) < self.protocol.majority:
            self.start_election(why_lost_majority(self))
            return
        for follower, seq in self.sent.items():
            self.unanswered_pings[follower] = self.unanswered_pings.get(follower, 0) + 1
            self.send(follower, Ping(seq), why_ping(self))
        self.set_ping_timer()

    @upon(Ping)
    def on_ping(self, sender: str, ping: Ping) -> None:
        """{self} answers the ping of its leader, {sender}."""
        if self.receive(sender, ping.seq, counted=False):
            self.send(sender, Pong(self.sent[sender]), "a leader drops a follower that is silent")

    @upon(Pong)
    def on_pong(self, sender: str, pong: Pong) -> None:
        """{self} learns that {sender} still follows it."""
        self.receive(sender, pong.seq, counted=False)

    def reset_leader_timer(self) -> None:
        why = f"{self.title} returns to the election if its leader is silent"
        self.set_timer("leader", self.protocol.sync_limit, why=why)

    @timeout("leader", title="leader timeout", countdown=True)
    def on_leader_timeout(self) -> None:
        """{self} hears nothing from its leader and returns to the election."""
        self.start_election(why_leader_silent(self))

    @timeout("majority", title="synchronisation timeout")
    def on_majority_timeout(self) -> None:
        """{self} gives up as the leader and returns to the election."""
        self.start_election(why_no_majority_in_time(self))

    # Connections: within one, no message is handled after a message that is missing.

    def next_seq(self, peer: str) -> Seq:
        connection, count = self.sent[peer]
        self.sent[peer] = (connection, count + 1)
        return self.sent[peer]

    def receive(self, peer: str, seq: Seq, *, counted: bool = True) -> bool:
        """Whether the message is the next one of an open connection, which a gap closes."""
        connection, count = self.received.get(peer, (None, 0))
        if seq[0] != connection:
            self.because(why_closed_connection(self, peer))
            return False
        if seq[1] != count + counted:
            if self.role == FOLLOWER:
                self.start_election(why_broken_connection(self, peer))
            else:
                self.because(why_broken_connection(self, peer))
                self.disconnect(peer)
            return False
        self.received[peer] = seq
        if self.role == FOLLOWER:
            self.reset_leader_timer()
        else:
            self.unanswered_pings.pop(peer, None)
        return True

    def disconnect(self, peer: str) -> None:
        tables = (self.epochs, self.last_zxids, self.acked, self.unanswered_pings)
        for table in (self.sent, self.received, *tables):
            table.pop(peer, None)

    def disconnect_all(self) -> None:
        self.promised = set()
        for peer in list(self.sent):
            self.disconnect(peer)

    def other_servers(self) -> list[str]:
        return [server for server in self.protocol.servers if server != self.id]


class Client(Node["Zab"]):
    """Reads the value from any server, and remembers the newest transaction that it has seen."""

    seen: str = durable("")
    answer: str = ""

    @request("Read the value", server=lambda me: me.protocol.servers)
    def read(self, server: str) -> None:
        """{self} asks a server for the value."""
        self.answer = "reading"
        self.send(server, Read(self.seen_zxid()), "any server may answer a read")

    @upon(Value)
    def on_value(self, sender: str, value: Value) -> None:
        """{self} receives the value from {sender}."""
        if order(zxid_of(value.transaction) or NO_ZXID) >= order(self.seen_zxid()):
            self.seen = value.transaction
        self.answer = _value(self.seen)
        self.because(why_keep_newest(self, sender, value))

    @upon(Refusal)
    def on_refusal(self, sender: str, _: Refusal) -> None:
        """{self} gets no value from {sender}."""
        self.answer = "refused"

    def seen_zxid(self) -> str:
        return zxid_of(self.seen) or NO_ZXID
