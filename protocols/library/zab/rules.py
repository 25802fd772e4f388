"""Zab (ZooKeeper): discovery, synchronisation and broadcast, the three phases of the paper.

A server's fields are in state.py. Its other parts are in election.py, disk.py, connections.py and
reads.py, which also has the client.
"""

from __future__ import annotations

from typing import Final

from protocols.kernel import Explanation, Message, recovered, request, started, upon

from . import narration
from .connections import Connections
from .disk import Disk
from .election import Election
from .reads import Reads
from .state import (
    BROADCAST,
    DISCOVERY,
    EPOCH,
    FOLLOWER,
    HISTORY,
    LEADER,
    LOOKING,
    SYNCHRONISATION,
    Seq,
)
from .transactions import NO_ZXID, count_up_to, last_zxid, order, zxid_of

RUNNING: Final = "running"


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


class Server(Reads, Connections, Disk, Election):
    """Looks for a leader, follows one, or leads; stores a copy of the history."""

    @started
    def on_start(self) -> None:
        """{self} starts and votes for itself."""
        if self.protocol.start == RUNNING:
            self.start_in_broadcast()
        else:
            self.start_election(narration.why_look_at_start(self))

    @recovered
    def on_restart(self) -> None:
        """{self} restarts, reads its disk and votes for itself."""
        self.start_election(narration.why_look_at_start(self))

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
        self.set_timer("majority", self.protocol.init_limit, why=narration.why_limit_start(self))
        self.set_ping_timer()
        self.pick_epoch()

    @upon(CEpoch)
    def on_c_epoch(self, sender: str, report: CEpoch) -> None:
        """{self} learns that {sender} follows it and has accepted epoch {accepted_epoch}."""
        if self.role == FOLLOWER:
            self.because(narration.why_not_leading(self, sender))
            return
        # A looking server keeps the report: the follower may have ended the election first.
        self.disconnect(sender)
        self.sent[sender], self.received[sender] = (report.seq[0], 0), report.seq
        self.epochs[sender] = report.accepted_epoch
        if self.role == LOOKING:
            self.because(f"{self.title} has not finished voting yet")
        elif not self.has_epoch():
            self.pick_epoch()
        elif report.accepted_epoch > self.accepted_epoch:
            self.start_election(narration.why_outdated_leader(self, sender, report))
        else:
            self.send_new_epoch(sender, narration.why_tell_epoch(self, sender))

    def has_epoch(self) -> bool:
        return self.id in self.promised

    def pick_epoch(self) -> None:
        if 1 + len(self.epochs) < self.protocol.majority:
            return
        self.accepted_epoch = 1 + max(self.accepted_epoch, *self.epochs.values())
        self.promised = {self.id}
        why = narration.why_pick_epoch(self)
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
            self.start_election(narration.why_refuse_epoch(self, sender, new))
            return
        why = narration.why_accept_epoch(self, new)
        self.because(why)
        first_time, self.accepted_epoch = new.epoch > self.accepted_epoch, new.epoch
        seq, zxid = self.next_seq(sender), last_zxid(self.history)
        self.send(sender, AckEpoch(seq, new.epoch, first_time, self.current_epoch, zxid), why)

    @upon(AckEpoch)
    def on_ack_epoch(self, sender: str, ack: AckEpoch) -> None:
        """{self} learns that {sender} accepts epoch {epoch}."""
        if self.no_longer_leads(sender) or not self.receive(sender, ack.seq):
            return
        self.last_zxids[sender] = ack.last_zxid
        if self.phase != DISCOVERY:
            self.send_history(sender)
            return
        own = (self.current_epoch, order(last_zxid(self.history)))
        if (ack.current_epoch, order(ack.last_zxid)) > own:
            self.start_election(narration.why_follower_ahead(self, sender, ack))
            return
        if ack.first_time:  # two leaders may pick the same epoch, but only one gets a majority
            self.promised.add(sender)
        self.because(narration.why_count_promises(self))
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
        """Invariant: what the follower keeps and appends is a prefix of the leader's history.

        The last zxid is enough for that, because equal zxids end equal histories.
        """
        shared = count_up_to(self.history, self.last_zxids[follower])
        keep, missing = last_zxid(self.history[:shared]), tuple(self.history[shared:])
        truncate = keep != self.last_zxids[follower]
        new = NewLeader(self.next_seq(follower), self.current_epoch, truncate, keep, missing)
        self.send(follower, new, narration.why_send_history(self, follower, new))

    @upon(NewLeader)
    def on_new_leader(self, sender: str, new: NewLeader) -> None:
        """{self} adopts the history of {sender}, and begins to write it to disk."""
        if not self.receive(sender, new.seq):
            return
        kept = count_up_to(self.history, new.keep)
        self.because(narration.why_take_history(self, sender, new, self.history[kept:]))
        self.history, self.unwritten = self.history[:kept], list(new.missing)
        self.phase, self.committed = SYNCHRONISATION, min(self.committed, kept)
        self.writes_due = [HISTORY, EPOCH]
        if self.mutated("epoch-before-history"):
            self.writes_due = [EPOCH, HISTORY]
        if self.mutated("acks-before-flush"):
            self.confirm_leader(sender, narration.why_confirm_early(self))
        self.start_disk_write()

    def confirm_leader(self, leader: str, why: Explanation) -> None:
        self.confirmed_leader = True
        seq, zxid = self.next_seq(leader), last_zxid(self.known())
        self.send(leader, AckLeader(seq, self.accepted_epoch, zxid), why)

    @upon(AckLeader)
    def on_ack_leader(self, sender: str, ack: AckLeader) -> None:
        """{self} learns that {sender} has stored the leader's history and epoch {epoch}."""
        if self.no_longer_leads(sender) or not self.receive(sender, ack.seq):
            return
        self.acked[sender] = ack.zxid
        if self.phase == BROADCAST:
            self.send_commit_leader(sender, narration.why_admit(self, sender))
            self.commit_stored()
        elif 1 + len(self.acked) >= self.protocol.majority:
            self.start_broadcast()
        else:
            self.because(narration.why_wait_for_synchronisation(self))

    def start_broadcast(self) -> None:
        why = narration.why_established(self)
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
            self.because(narration.why_reject_write(self, value))
            return
        epoch, counter = order(last_zxid(self.history))
        counter = counter + 1 if epoch == self.current_epoch else 1
        transaction = f"{self.current_epoch}.{counter}{value}"
        self.write([transaction])
        why = narration.why_propose(self, transaction)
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
        why = narration.why_store_proposal(self, proposal)
        self.because(why)
        if self.confirmed_leader:  # otherwise ACK-LD will confirm the transaction
            zxid = zxid_of(proposal.transaction)
            self.send(sender, Ack(self.next_seq(sender), proposal.epoch, zxid), why)

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} learns that {sender} stores zxid {zxid}."""
        # Each follower numbers its own connections, so the one that this server has since opened
        # to its former follower can have the same number.
        if self.role != LEADER:
            self.because(narration.why_closed_connection(self, sender))
        elif self.receive(sender, ack.seq):
            self.acked[sender] = ack.zxid
            self.because(narration.why_note_ack(self, ack))
            self.commit_stored()

    def commit_stored(self) -> None:
        """Commits the transactions that a majority stores."""
        stored = [len(self.history), *(count_up_to(self.history, z) for z in self.acked.values())]
        if len(stored) < self.protocol.majority:
            return
        count = sorted(stored, reverse=True)[self.protocol.majority - 1]
        if count <= self.committed:
            return
        why = narration.why_commit(self, count)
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
            self.start_election(narration.why_unknown_commit(self, sender))
            return
        self.because(narration.why_follow_commit(self, sender, known[self.committed : count]))
        self.phase = BROADCAST
        self.commit_to(count)

    def commit_to(self, count: int) -> None:
        self.committed = count
        new = self.known()[len(self.ever_committed) : count]
        self.ever_committed += new
        self.committed_in += [self.accepted_epoch] * len(new)

    # The initial state “running”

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
            self.role, self.confirmed_leader = FOLLOWER, True
            self.sent[leader] = self.received[leader] = (1, 0)
            self.reset_leader_timer()
        self.narrate(f"{self.title} starts in epoch 1, as {self.role}.")
