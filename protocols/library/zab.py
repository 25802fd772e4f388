"""ZooKeeper's servers elect a leader, copy its history, and then commit its writes in order.

## The idea

ZooKeeper keeps copies of the same data on several servers. Zab (ZooKeeper Atomic Broadcast) makes
all servers commit the same transactions in the same order. Each server stores the transactions in
its history, and one leader decides which transaction comes next.

Every leader has its own number, the epoch. It gives each transaction a zxid, which consists of the
epoch and a counter: 2.1c is the first transaction of epoch 2, and it writes the value c. A new
leader proposes nothing until a majority of the servers has stored the leader's whole history.

## Election

A server without a leader is “looking”. It votes for itself, and changes its vote whenever it hears
of a better candidate. The candidate with the higher current epoch is better. If the epochs are
equal, the higher last zxid decides, and then the higher server id. When a majority votes for the
same candidate, a server waits briefly for a better vote and then leads or follows.

## Discovery

Each follower connects to the leader and reports the highest epoch that it has accepted (CEPOCH).
With reports from a majority, the leader picks a higher epoch (NEWEPOCH). A follower stores this
number as its accepted epoch, never again follows a leader of a lower epoch, and reports its current
epoch and its last zxid (ACK-E). Discovery ends when a majority has accepted the new epoch and none
of these servers is ahead of the leader.

## Synchronisation

The leader tells each follower which transactions to delete and which to append (NEWLEADER). The
follower then takes three steps, and their order matters, because it may crash between any two:

- It writes the leader's history to disk.
- It stores the new epoch as its current epoch. In later elections, this number claims that the
  server has the history of that epoch's leader.
- It confirms both writes (ACK-LD).

When a majority has confirmed, the leader commits its whole history (COMMIT-LD). This includes
transactions that an earlier leader proposed but never committed.

## Broadcast

The leader sends each new transaction to its followers (PROPOSE), which write it to disk and confirm
it (ACK). When a majority stores the transaction, the leader commits it and tells the followers
(COMMIT). A follower that joins later goes through discovery and synchronisation alone. It receives
every proposal after its NEWLEADER message, even before it has answered that message.

## Reading

A server answers a read from its own committed transactions, without asking the leader. The answer
may therefore be stale. A client remembers the highest zxid that it has seen, and a server that is
behind this zxid refuses the client.

## What Zab costs and tolerates

With n servers, discovery, synchronisation and each transaction take 3(n − 1) messages each. Zab
makes progress while a majority of the servers is running and connected. The limit on crashes
concerns only progress: even if all servers crash, no committed transaction is lost, as long as the
disks keep what the servers have confirmed. An empty disk breaks this assumption, and so does a
power loss with ZooKeeper's setting forceSync=no.

## Two bugs that ZooKeeper had

- ZOOKEEPER-3911 and ZOOKEEPER-4646: a follower confirmed NEWLEADER before the transactions were on
  its disk. The leader then served transactions that no majority had stored.
- ZOOKEEPER-4643: a follower stored its current epoch before the transactions. After a crash between
  the two writes, it could win an election and make other servers delete committed transactions.
  ZooKeeper 3.9.2 and 3.8.5 corrected the order, under ZOOKEEPER-4785.

The scenarios with these numbers are reduced models of the bugs, with schedules of our own.

## What the model leaves out

- The field “seq” stands for TCP: it names a connection and counts its messages. A server that
  notices a missing message closes the connection, and the follower returns to the election. No
  message is duplicated.
- In the paper, the leader fetches the best history during discovery. ZooKeeper relies on the
  election to find that history. Here, a leader gives up if a follower is ahead of it.
- A looking server joins a leader as soon as that leader says that it leads. A leader gives up if a
  follower has accepted a higher epoch than its own.
- One NEWLEADER message carries the order to delete (TRUNC) and the missing transactions (DIFF).
  There are no snapshots.
- Only the two disk writes of synchronisation take time. A proposal is written immediately.
- The data is a single value. Writes go straight to the leader, and one client reads. There are no
  sessions, watches, observers, sync requests or changes of membership.

## What to look for

- The view “Who would win an election?” shows the numbers that votes compare.
- A transaction that only one follower has received survives if that follower takes part in the
  next election. Otherwise, the follower must delete the transaction.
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

from bisect import bisect_right
from collections.abc import Callable, Sequence
from functools import lru_cache
from itertools import chain, combinations, pairwise
from typing import Any, ClassVar, Final

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Action,
    Arrow,
    Budget,
    Cell,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    HardwareFault,
    Lasting,
    Message,
    Mutation,
    Network,
    Node,
    Preset,
    Protocol,
    Reason,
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
    formula,
    ghost,
    listed,
    liveness,
    param,
    quantity,
    recovered,
    request,
    safety,
    started,
    state_view,
    switch,
    timeout,
    upon,
    usual_request,
    witness,
)
from protocols.services import quorums
from protocols.services.replicated_log import common_prefix
from protocols.services.shortened_lists import all_or_named, listed_or_counted
from protocols.services.verb_agreement import with_verb

LOOKING, FOLLOWER, LEADER = "looking", "follower", "leader"
ELECTION, DISCOVERY = "election", "discovery"
SYNCHRONISATION, BROADCAST = "synchronisation", "broadcast"
HISTORY, EPOCH = "history", "epoch"  # the two disk writes of synchronisation, and their timers
NO_ZXID: Final = "0.0"
BETTER_VOTE_TICKS: Final = 2
# For each start with an election: the current epoch, the history, and how many of its transactions
# are committed, of Z1, Z2 and Z3.
DISKS: Final[dict[str, tuple[tuple[int, tuple[str, ...], int], ...]]] = {
    "empty": (),
    "one-behind": ((1, (), 0), (1, ("1.1a",), 1), (1, ("1.1a",), 1)),
    "uncommitted": ((1, ("1.1a",), 0), (1, (), 0), (1, (), 0)),
    "diverged": ((2, ("1.1a", "2.1d"), 1), (1, ("1.1a", "1.2b", "1.3c"), 1), (2, ("1.1a",), 1)),
}
RUNNING: Final = "running"

Seq = tuple[int, int]
"""The number of a connection, and how many messages the sender has sent on it, without pings."""
Candidate = tuple[int, str, str]
"""The current epoch, the last zxid and the id of a server."""


def zxid_of(transaction: str) -> str:
    """Transaction 2.1c has the zxid 2.1."""
    return transaction[:-1]


def last_zxid(history: Sequence[str]) -> str:
    return zxid_of(history[-1]) if history else NO_ZXID


@lru_cache(1024)
def order(zxid: str) -> tuple[int, int]:
    """The epoch and the counter, by which zxids are compared."""
    epoch, counter = zxid.split(".")
    return int(epoch), int(counter)


def count_up_to(history: Sequence[str], zxid: str) -> int:
    """How many transactions of the history have this zxid or a lower one."""
    return bisect_right(history, order(zxid), key=lambda transaction: order(zxid_of(transaction)))


def rank(candidate: Candidate) -> tuple[int, tuple[int, int], str]:
    """The candidate with the highest rank wins an election."""
    epoch, zxid, server = candidate
    return epoch, order(zxid), server


class Vote(Message):
    """A looking server names the best candidate that it knows, with its epoch and last zxid."""

    round: int
    candidate: str
    current_epoch: int
    last_zxid: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        has = _credentials(self.current_epoch, self.last_zxid)
        return f"I vote for {name_of(self.candidate)}, which has {has}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"vote for {self.candidate.upper()}")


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

    def in_words(self, name_of: Callable[[str], str]) -> str:
        has = _credentials(self.current_epoch, self.last_zxid)
        return f"I accept epoch {self.epoch}; I have {has}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"ACK-E: {_last(self.last_zxid)}", f"epoch {self.epoch}", reply=True)


class NewLeader(Message, tint="epoch"):
    """The leader says up to which zxid a follower keeps its history, and what it must append."""

    seq: Seq
    epoch: int
    truncate: bool
    keep: str
    missing: tuple[str, ...]

    def in_words(self, name_of: Callable[[str], str]) -> str:
        after = f" after zxid {self.keep}" if self.keep != NO_ZXID else ""
        orders = [f"delete your history{after}"] if self.truncate else []
        if self.missing:
            orders.append(f"append {_transactions(self.missing)}")
        return listed([*orders, f"store epoch {self.epoch}"]).capitalize()

    def drawn_as(self, sending: Sending) -> Arrow:
        changes = ["truncate"] if self.truncate else []
        if self.missing:
            changes.append(f"add {_short(self.missing)}")
        return Arrow(f"NEWLEADER: {', '.join(changes) or 'no change'}", f"epoch {self.epoch}")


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

    def in_words(self, name_of: Callable[[str], str]) -> str:
        commit = f"; commit up to zxid {self.zxid}" if self.zxid != NO_ZXID else ""
        return f"A majority is in epoch {self.epoch}{commit}"

    def drawn_as(self, sending: Sending) -> Arrow:
        up_to = f": up to zxid {self.zxid}" if self.zxid != NO_ZXID else ""
        return Arrow(f"COMMIT-LD{up_to}", f"epoch {self.epoch}")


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

    def in_words(self, name_of: Callable[[str], str]) -> str:
        seen = f"; I have already seen zxid {self.seen}" if self.seen != NO_ZXID else ""
        return f"Send me the value{seen}"


class Value(Message):
    """A server answers a read with the last transaction that it has committed, if there is one."""

    transaction: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        if not self.transaction:
            return "No value has been written"
        return f"The value is {self.transaction[-1]}, from zxid {zxid_of(self.transaction)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(_value(self.transaction), reply=True)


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

    # What the page shows of a server

    def shown_as(self) -> Status:
        """The role and the epoch; a bar lasts until the server takes part in the broadcast."""
        epoch = f"epoch {self.accepted_epoch}"
        if self.role == LOOKING:
            vote = self.votes.get(self.id, self.as_candidate())
            return Status(LOOKING, f"vote: {self.name_of(vote[2])}", Lasting.WAITING, "no leader")
        if self.phase == BROADCAST:
            lasts = Lasting.HOLDING if self.role == LEADER else None
            return Status(self.role, epoch, lasts, f"leads {epoch}" if lasts else "", epoch)
        if self.role == LEADER:
            return Status("elected", "", Lasting.WAITING, "waits for a majority")
        if self.writes_due:
            return Status("syncing", epoch, Lasting.WAITING, "writes to disk", epoch)
        return Status("joining", f"leader {self.name_of(self.leader or self.id)}")

    def waits_for(self) -> Waits | None:
        """Each phase waits for a majority; a follower waits for its disk or its leader."""
        if self.role == FOLLOWER:
            if self.writes_due:
                return Waits(f"the disk write of its {self.writes_due[0]}", ())
            return Waits("the next message of the leader", (self.leader or self.id,))
        if self.role == LOOKING:
            what, have = "equal votes", self.supporters()
        elif not self.has_epoch():
            what, have = "CEPOCH", list(self.epochs)
        elif self.phase == DISCOVERY:
            what, have = "ACK-E", sorted(self.promised)
        elif self.phase == SYNCHRONISATION:
            what, have = "ACK-LD", list(self.acked)
        elif self.committed < len(self.history):
            newest = last_zxid(self.history)
            what, have = f"ACK of zxid {newest}", [f for f, z in self.acked.items() if z == newest]
        else:
            return None
        silent = tuple(server for server in self.other_servers() if server not in have)
        if self.protocol.n - len(silent) >= self.protocol.majority:
            return None
        return Waits(f"{what} from a majority", silent)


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

    def shown_as(self) -> Status:
        """The result of the last read."""
        return Status(self.answer or "idle")


# Narration: the sentences for the steps above. None of them decides anything.

PAPER: Final = "Junqueira, Reed & Serafini 2011"
BEST_VOTE: Final = "ZooKeeper: votes compare the current epoch, the last zxid, then the server id"
NEW_EPOCH: Final = f"{PAPER}, phase 1: the new epoch is higher than any that a majority accepted"
PROMISE: Final = f"{PAPER}, phase 1: a follower that accepts an epoch rejects all lower epochs"
NEW_LEADER: Final = f"{PAPER}, phase 2: a follower takes over the history of the new leader"
ESTABLISHED: Final = f"{PAPER}, phase 2: the leader commits its history once a majority stores it"
WRITE_ORDER: Final = "ZOOKEEPER-4643: a follower stores the history, then the epoch, then confirms"
PROPOSAL: Final = f"{PAPER}, phase 3: the leader proposes transactions in the order of their zxids"
COMMIT: Final = f"{PAPER}, phase 3: a transaction is committed when a majority has confirmed it"
LOCAL_READ: Final = "ZooKeeper's consistency guarantees: a read may return older data"
NOT_BACK: Final = "ZooKeeper's consistency guarantees: a client never sees an older view again"


def why_look_at_start(me: Server) -> Explanation:
    has = _credentials(me.current_epoch, last_zxid(me.history))
    return Explanation(f"{me.title} knows no leader and votes for itself, with {has}")


def why_repeat_vote(me: Server) -> Explanation:
    return Explanation(f"{me.title} has found no leader in {quantity(me.protocol.ping, 'tick')}")


def why_announce_leader(me: Server, voter: str) -> Explanation:
    return Explanation(f"{me.name_of(voter)} is looking for a leader, and {me.title} is elected")


def why_ignore_vote(me: Server, voter: str) -> Explanation:
    ignores = f"{me.title} ignores the vote of {me.name_of(voter)}."
    return Explanation(f"{me.title} follows {me.name_of(me.leader or me.id)}", narration=ignores)


def why_answer_old_round(me: Server, voter: str, vote: Vote) -> Explanation:
    theirs = f"{me.name_of(voter)} votes in election round {vote.round}"
    return Explanation(f"{theirs}, but {me.title} is already in round {me.round}")


def why_prefer(me: Server, mine: Candidate, theirs: Candidate) -> Explanation:
    worse, best = sorted((mine, theirs), key=rank)
    winner, loser = me.name_of(best[2]), me.name_of(worse[2])
    if best == worse:
        return Explanation(f"{me.title} votes for {winner} too")
    if best[0] != worse[0]:
        why = f"{winner} has current epoch {best[0]}, and {loser} only epoch {worse[0]}"
    elif best[1] != worse[1]:
        why = f"in the same epoch, {winner} has {_last(best[1])}, and {loser} {_last(worse[1])}"
    else:
        why = f"{winner} has the same epoch and history as {loser}, and the higher server id"
    verb = "keeps its vote for" if best == mine else "changes its vote to"
    whom = "itself" if best[2] == me.id else winner
    return Explanation(why, BEST_VOTE, f"{me.title} {verb} {whom}.")


def why_wait_for_better_vote(me: Server) -> str:
    winner = me.name_of(me.votes[me.id][2])
    return f"a majority votes for {winner}, but a better vote may still be on its way"


def why_elected(me: Server, winner: str) -> Explanation:
    why = f"a majority has voted for {me.name_of(winner)}, and no better vote has arrived"
    result = "is elected" if winner == me.id else f"follows {me.name_of(winner)}"
    return Explanation(why, BEST_VOTE, f"{me.title} {result}.")


def why_join(me: Server, leader: str) -> Explanation:
    name = me.name_of(leader)
    return Explanation(f"{name} is already elected", narration=f"{me.title} follows {name}.")


def why_limit_start(me: Server) -> str:
    return f"{me.title} gives up if it cannot synchronise a majority in time"


def why_not_leading(me: Server, follower: str) -> Explanation:
    ignores = f"{me.title} refuses the connection of {me.name_of(follower)}."
    return Explanation(f"{me.title} is a follower itself", narration=ignores)


def why_outdated_leader(me: Server, follower: str, report: CEpoch) -> Explanation:
    theirs = f"{me.name_of(follower)} has accepted epoch {report.accepted_epoch}"
    why = f"{theirs} and can never follow {me.title} in epoch {me.accepted_epoch}"
    return Explanation(why, PROMISE, _gives_up(me))


def why_tell_epoch(me: Server, follower: str) -> Explanation:
    joins = f"{me.name_of(follower)} joins {me.title}"
    return Explanation(f"{joins}, which has already picked epoch {me.accepted_epoch}")


def why_pick_epoch(me: Server) -> Explanation:
    why = f"the highest accepted epoch among {_of_all(me, 1 + len(me.epochs))} is "
    picks = f"{me.title} picks epoch {me.accepted_epoch}."
    return Explanation(f"{why}{me.accepted_epoch - 1}", NEW_EPOCH, picks)


def why_refuse_epoch(me: Server, leader: str, new: NewEpoch) -> Explanation:
    why = Reason(f"{me.title} has already accepted epoch {me.accepted_epoch}", "accepted_epoch")
    refuses = f"{me.title} refuses epoch {new.epoch} of {me.name_of(leader)}"
    return Explanation(why, PROMISE, f"{refuses} and returns to the election.")


def why_accept_epoch(me: Server, new: NewEpoch) -> Explanation:
    if new.epoch == me.accepted_epoch:
        return Explanation(f"{me.title} has accepted epoch {new.epoch} before, and no higher one")
    why = f"the highest epoch that {me.title} had accepted was {me.accepted_epoch}"
    return Explanation(why, PROMISE)


def why_follower_ahead(me: Server, follower: str, ack: AckEpoch) -> Explanation:
    has = f"{me.name_of(follower)} has {_credentials(ack.current_epoch, ack.last_zxid)}"
    return Explanation(f"{has}, so it is ahead of {me.title}", narration=_gives_up(me))


def why_count_promises(me: Server) -> Explanation:
    why = f"{_of_all(me, len(me.promised))} accepted epoch {me.accepted_epoch} from {me.title}"
    if len(me.promised) < me.protocol.majority:
        return Explanation(f"only {why}")
    stores = f"{me.title} ends discovery and stores {me.accepted_epoch} as its current epoch."
    return Explanation(f"{why}, and none of them is ahead of {me.title}", NEW_LEADER, stores)


def why_send_history(me: Server, follower: str, new: NewLeader) -> Explanation:
    name, theirs = me.name_of(follower), me.last_zxids[follower]
    why = f"{name} has the history of {me.title}, but must confirm epoch {new.epoch}"
    if new.truncate:
        why = f"{name} has zxid {theirs}, which is not in the history of {me.title}"
    elif new.missing:
        why = f"{name} lacks {_transactions(new.missing)}"
    return Explanation(why, NEW_LEADER)


def why_take_history(me: Server, leader: str, new: NewLeader, gone: list[str]) -> Explanation:
    name = me.name_of(leader)
    changes = [f"deletes {_transactions(gone)}"] if gone else []
    if new.missing:
        changes.append(f"holds {_transactions(new.missing)} in memory")
    did = " and ".join(changes) or f"already has the history of {name}"
    why = f"the history of {me.title} must equal the history of {name}, its leader"
    return Explanation(why, NEW_LEADER, f"{me.title} {did}.")


def why_confirm_early(me: Server) -> Explanation:
    return Explanation(f"the deliberate bug makes {me.title} confirm before it writes to disk")


def why_write_history(me: Server) -> Explanation:
    what = _transactions(me.unwritten) if me.unwritten else "its history"
    where = "to disk" if me.protocol.force_sync else "to its log file, without fsync"
    why = "the current epoch may be stored only after the history"
    if EPOCH not in me.writes_due:
        return Explanation(
            "the deliberate bug writes the history last", "", _wrote(me, what, where)
        )
    return Explanation(why, WRITE_ORDER, _wrote(me, what, where))


def why_write_epoch(me: Server) -> Explanation:
    wrote = _wrote(me, f"current epoch {me.current_epoch}", "to disk")
    if HISTORY in me.writes_due:
        return Explanation("the deliberate bug writes the epoch before the history", "", wrote)
    return Explanation(f"{me.title} has written the history of its leader", WRITE_ORDER, wrote)


def why_confirm_leader(me: Server) -> Explanation:
    return Explanation(f"{me.title} has written the history and the epoch", NEW_LEADER)


def why_admit(me: Server, follower: str) -> Explanation:
    why = f"{me.name_of(follower)} is synchronised, and {me.title} already has a majority"
    return Explanation(why, ESTABLISHED)


def why_wait_for_synchronisation(me: Server) -> Explanation:
    return Explanation(f"only {_of_all(me, 1 + len(me.acked))} are synchronised", ESTABLISHED)


def why_established(me: Server) -> Explanation:
    why = f"{_of_all(me, 1 + len(me.acked))} have confirmed the history of {me.title}"
    new = me.history[me.committed :]
    commits = f" and commits {_transactions(new)}" if new else ""
    return Explanation(why, ESTABLISHED, f"{me.title} now leads epoch {me.current_epoch}{commits}.")


def why_reject_write(me: Server, value: str) -> Explanation:
    why = f"{me.title} is not the leader"
    if me.role == LEADER:
        why = f"{me.title} has not synchronised a majority yet"
    return Explanation(why, narration=f"{me.title} rejects the write of value {value}.")


def why_propose(me: Server, transaction: str) -> Explanation:
    why = f"a majority must store transaction {transaction} before {me.title} commits it"
    return Explanation(why, PROPOSAL, f"{me.title} appends transaction {transaction}.")


def why_store_proposal(me: Server, proposal: Propose) -> Explanation:
    name = f"transaction {proposal.transaction}"
    if HISTORY in me.writes_due:
        holds = f"{me.title} holds {name} in memory."
        return Explanation(f"{me.title} has not written the leader's history yet", "", holds)
    if not me.protocol.force_sync:
        return Explanation(f"{me.title} has written {name} to its log file, without fsync")
    return Explanation(f"{me.title} has written {name} to disk", PROPOSAL)


def why_note_ack(me: Server, ack: Ack) -> Explanation:
    if count_up_to(me.history, ack.zxid) <= me.committed:
        return Explanation(f"{me.title} has already committed zxid {ack.zxid}")
    return Explanation(f"no majority has confirmed zxid {ack.zxid} yet", COMMIT)


def why_commit(me: Server, count: int) -> Explanation:
    copies = 1 + sum(count_up_to(me.history, zxid) >= count for zxid in me.acked.values())
    new = _transactions(me.history[me.committed : count])
    return Explanation(f"{_of_all(me, copies)} store {new}", COMMIT, f"{me.title} commits {new}.")


def why_unknown_commit(me: Server, leader: str) -> Explanation:
    why = f"{me.name_of(leader)} has committed zxid {me.unknown_commit}, which {me.title} lacks"
    return Explanation(why, narration=f"{me.title} cannot commit and returns to the election.")


def why_follow_commit(me: Server, leader: str, new: list[str]) -> Explanation:
    name = me.name_of(leader)
    did = [] if me.phase == BROADCAST else [f"now follows {name} in epoch {me.accepted_epoch}"]
    if new:
        did.append(f"commits {_transactions(new)}")
    why = f"{name} has confirmations from a majority"
    return Explanation(why, narration=f"{me.title} {' and '.join(did)}." if did else "")


def why_not_serving(me: Server) -> Explanation:
    why = f"{me.title} serves clients only in the broadcast phase, and is in the {me.phase} phase"
    return Explanation(why, narration=f"{me.title} refuses the read.")


def why_behind_client(me: Server, read: Read) -> Explanation:
    why = f"the client has seen zxid {read.seen}, which {me.title} has not committed"
    return Explanation(why, NOT_BACK, f"{me.title} refuses the read.")


def why_answer_read(me: Server) -> Explanation:
    return Explanation(f"{me.title} answers reads without asking another server", LOCAL_READ)


def why_keep_newest(me: Client, server: str, value: Value) -> Explanation:
    name = me.name_of(server)
    if value.transaction == me.seen:
        return Explanation(narration=f"{me.title} reads {_value(me.seen)} from {name}.")
    ignores = f"{me.title} ignores a late answer from {name}."
    return Explanation(f"{me.title} has already seen zxid {me.seen_zxid()}", NOT_BACK, ignores)


def why_ping(me: Server) -> Explanation:
    return Explanation(f"without pings from {me.title}, its followers would start an election")


def why_drop_silent_follower(me: Server, follower: str) -> Explanation:
    name, ticks = me.name_of(follower), quantity(me.protocol.sync_limit, "tick")
    closes = f"{me.title} closes its connection to {name}."
    return Explanation(f"{name} has answered no ping for {ticks}", narration=closes)


def why_lost_majority(me: Server) -> Explanation:
    why = f"{me.title} no longer has a majority of synchronised, connected servers"
    return Explanation(why, narration=_gives_up(me))


def why_leader_silent(me: Server) -> Explanation:
    return Explanation(f"{me.title} has timed out waiting for {me.name_of(me.leader or me.id)}")


def why_no_majority_in_time(me: Server) -> Explanation:
    return Explanation(f"{me.title} has timed out before a majority was synchronised")


def why_closed_connection(me: Server, peer: str) -> Explanation:
    ignores = f"{me.title} ignores a message from {me.name_of(peer)}."
    return Explanation("the message belongs to a connection that is closed", narration=ignores)


def why_broken_connection(me: Server, peer: str) -> Explanation:
    name = me.name_of(peer)
    then = " and returns to the election" if me.role == FOLLOWER else ""
    closes = f"{me.title} closes its connection to {name}{then}."
    return Explanation(f"a message from {name} is missing or out of order", narration=closes)


def _gives_up(me: Server) -> str:
    return f"{me.title} gives up as the leader and returns to the election."


def _wrote(me: Server, what: str, where: str) -> str:
    return f"{me.title} has written {what} {where}."


def _of_all(me: Server, count: int) -> str:
    return f"{count} of {me.protocol.n} servers"


def _last(zxid: str) -> str:
    return "an empty history" if zxid == NO_ZXID else f"last zxid {zxid}"


def _credentials(epoch: int, zxid: str) -> str:
    return f"current epoch {epoch} and {_last(zxid)}"


def _transactions(transactions: Sequence[str]) -> str:
    return listed_or_counted(transactions, "transaction")


def _short(transactions: Sequence[str]) -> str:
    """For the label of an arrow."""
    count = len(transactions)
    return ", ".join(transactions) if count <= 2 else f"{count} transactions"


def _value(transaction: str) -> str:
    return f"value {transaction[-1]}" if transaction else "no value"


def _newest_leader(servers: Sequence[Server]) -> Server | None:
    """The established leader with the highest epoch; an older one may not have timed out yet."""
    leaders = (server for server in servers if server.is_established())
    return max(leaders, key=lambda server: server.current_epoch, default=None)


def _history_cells(server: Server) -> dict[int, Cell]:
    """Reads `ever_committed` instead of `committed`, which a crash resets."""
    known = server.known()
    on_disk = common_prefix(known, server.flushed("history"))
    committed = common_prefix(known, server.ever_committed)
    return {
        at: _transaction_cell(one, on_disk=at <= on_disk, committed=at <= committed)
        for at, one in enumerate(known, 1)
    }


@lru_cache(1024)
def _transaction_cell(transaction: str, *, on_disk: bool, committed: bool) -> Cell:
    state = FINAL if committed else HELD
    return Cell(transaction, order(zxid_of(transaction))[0], state if on_disk else MISSING)


def _epoch_cells(server: Server) -> dict[str, Cell]:
    current, zxid = server.current_epoch, last_zxid(server.history)
    return {
        "current": Cell(current, current or None),
        "zxid": Cell(zxid, order(zxid)[0]) if server.history else Cell("none"),
    }


class Zab(Protocol):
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
        "histories differ.",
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
        return [*servers, Seat("client", Client, "Client")]

    def _initial(self, server: str) -> dict[str, Any]:
        if self.start == RUNNING:
            return _restarted(1, (), 0) | {"led": [1] if server == "z1" else []}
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

    def result_of(self, view: View) -> str:
        """Who leads, and what is committed."""
        up = view.up(Server)
        leader = _newest_leader(up)
        leads = f"{leader.title} leads epoch {leader.current_epoch}." if leader else "Nobody leads."
        most = max((server.known()[: server.committed] for server in up), key=len, default=[])
        if not most:
            return f"{leads} No live server has committed a transaction."
        servers = [server for server in up if server.committed == len(most)]
        return f"{leads} {all_or_named(servers, self.n, 'server')} committed {_transactions(most)}."

    @usual_request("submit", "Write a value", "at {node}")
    def write_takers(self, view: View) -> list[Server] | str:
        leader = _newest_leader(view.up(Server))
        return [leader] if leader else "No leader is ready."

    @state_view(
        "What is in each history?", columns="position", colour="epoch {}", final="committed",
        held="not committed here", missing="not on disk",
    )  # fmt: skip
    def histories(self, view: Scene) -> Grid:
        """The diagram marks a transaction where a leader first commits it."""
        rows, commits = view.by_node(Server, _history_cells), {}
        for server in view.each(Server):
            if server.is_established() and (cell := rows[server.id].get(server.committed)):
                commits[cell.text] = Cell(cell.text, cell.colour, FINAL, f"commits {cell.text}")
        caption = "All histories are empty."
        if example := next((s.history[0] for s in view.each(Server) if s.history), ""):
            epoch, counter = order(zxid_of(example))
            caption = f"{example} is write {counter} of epoch {epoch}, with value {example[-1]}."
        return Grid(rows, caption=caption, moments=commits)

    @state_view("Who would win an election?", colour="epoch {}")
    def candidates(self, view: Scene) -> Grid:
        """What each server has stored, in the order in which votes compare it."""
        columns = {"current": "current epoch", "zxid": "last zxid"}
        best = max(view.up(Server), key=lambda server: rank(server.as_candidate()), default=None)
        caption = "Too few servers are up for an election."
        if best and len(view.up(Server)) >= self.majority:
            caption = f"If all live servers voted now, {best.title} would win."
        return Grid(view.by_node(Server, _epoch_cells), columns, caption=caption)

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
    )
    def durability(self, view: View) -> str | None:
        """The paper's primary integrity. A client reads only committed transactions."""
        servers, client = list(view.each(Server)), view.get("client", Client)
        for leader in (server for server in servers if server.is_established()):
            for server in servers:
                if lost := _lost_by(leader, server, client):
                    return lost
        return _lost_by_all(servers, client)

    @safety("All servers commit the same transactions in the same order", title="Total order")
    def total_order(self, view: View) -> str | None:
        """Includes the paper's agreement, and what a server committed before a crash."""
        return _different_commits(list(view.each(Server)))

    @safety(
        "A server commits the transactions of an epoch without gaps, and after all earlier epochs",
        title="Primary order",
    )
    def primary_order(self, view: View) -> str | None:
        """The paper's local and global primary order."""
        for server in view.each(Server):
            if skipped := _out_of_order(tuple(server.ever_committed)):
                said = f"{server.title} has committed {skipped} without the transaction before it."
                return Violation(said, f"{server.id}.ever_committed")
        return None

    @safety("At most one server finishes discovery for an epoch", title="One leader per epoch")
    def one_leader(self, view: View) -> str | None:
        """Otherwise two transactions could have the same zxid."""
        for one, other in combinations(view.each(Server), 2):
            if both := sorted({*one.led} & {*other.led}):
                said = f"{one.title} and {other.title} have both led epoch {both[0]}."
                return Violation(said, f"{one.id}.led", f"{other.id}.led")
        return None

    @safety("A follower has every transaction that it is told to commit", title="Known commits")
    def known_commits(self, view: View) -> str | None:
        """Holds because a connection carries each proposal before its commit."""
        for server in view.each(Server):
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
        leader = _newest_leader(up)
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

    free_play = FreePlay("n=3")

    # What a preset and its suggested change have in common.
    WRITE = "start=running&do=request:z1:submit:value=a@1"
    ONE_COPY = f"{WRITE}&do=crash:z1@z1~z2.Propose"
    Z3_MISSES_A = f"{WRITE}&do=cut:z3/z1,z2@1"
    LATE_JOINER = "start=running&do=crash:z3@1&do=recover:z3@2&do=request:z1:submit:value=a@9"
    BLACKOUT = (
        f"{WRITE}&do=powerloss:z1@6&do=powerloss:z2@6&do=powerloss:z3@6&do=recover:z1@8"
        "&do=recover:z2@8&do=recover:z3@8"
    )
    ZOOKEEPER_4643 = (
        f"{Z3_MISSES_A}&do=crash:z2@5&do=heal@15&do=crash:z3@25&do=crash:z1@26&do=recover:z2@27"
        "&do=recover:z3@27"
    )
    ZOOKEEPER_4646 = (
        "start=uncommitted&do=crash:z2@0&do=crash:z3@8&do=request:client:read:server=z1@9"
        "&do=crash:z1@12&do=recover:z2@13&do=recover:z3@13"
    )

    presets = (
        Preset(
            "elected", "Election, synchronisation and broadcast",
            "n=3&do=request:z3:submit:value=a@14",
            "All histories are empty, so Z3 wins the election by its server id. Z3 picks epoch 1 "
            "and synchronises its followers. From tick 12 on, Z3 accepts writes.",
            "Crash Z3 at tick 16: Z2 then leads epoch 2 and commits the write.",
            action=Action("Crash the leader Z3", "&do=crash:z3@16",
                ("z2.role=leader", "z2.current_epoch=2", "z2.committed=1")),
        ),
        Preset(
            "one-write", "One write: propose, acknowledge, commit", WRITE,
            "Z1 already leads epoch 1. It proposes transaction 1.1a and commits it after the first "
            "ACK, when two of three servers store it. This takes 6 messages.",
            "Drop the proposal to Z3: Z3 notices the gap, returns to the election and gets the "
            "transaction through synchronisation.",
            action=Action("Drop the proposal to Z3", "&do=drop:z1~z3.Propose",
                ("z3.connections_opened=2", "z3.committed=1")),
        ),
        Preset(
            "best-vote", "The newest history wins, not the longest", "start=diverged",
            "Z2 has the longest history, and Z3 the highest id. Z1 wins, because its history "
            "reaches furthest into epoch 2. Z2 must delete two transactions that were never "
            "committed.",
            "Crash Z1 at tick 0: Z3 then wins, because it has a higher current epoch than Z2.",
            at=2,
            action=Action("Crash Z1", "&do=crash:z1@0", ("z3.role=leader", 'z2.history=["1.1a"]')),
        ),
        Preset(
            "proposal-survives", "The leader crashes, but its proposal survives", ONE_COPY,
            "Z1 crashes after it has proposed 1.1a to Z2 alone. Z2 has the highest zxid and wins "
            "the election. Z2 commits 1.1a in epoch 2, under its old zxid.",
            "Drop the proposal to Z2: Z3 then leads epoch 2 without the transaction.",
            action=Action("Drop the only copy", "&do=drop:z1~z2.Propose",
                ("z3.role=leader", "z2.history=[]")),
        ),
        Preset(
            "proposal-deleted", "A follower deletes an uncommitted proposal",
            f"n=5&{ONE_COPY}&do=crash:z2@3&do=recover:z2@24",
            "Z1 proposes 1.1a to Z2 alone, and both crash. The other three servers elect Z5. When "
            "Z2 restarts, Z5 tells it to truncate its history.",
            "Restart Z2 at tick 10: Z2 then takes part in the election, wins and commits 1.1a.",
            action=Action("Restart Z2 earlier",
                f"n=5&{ONE_COPY}&do=crash:z2@3&do=recover:z2@10",
                ("z2.role=leader", "z5.committed=1")),
        ),
        Preset(
            "isolated-leader", "Network partition: the leader gives up",
            f"{WRITE}&do=cut:z1/z2,z3@1&do=request:z3:submit:value=b@23&do=heal@24",
            "A partition isolates Z1, which cannot commit 1.1a and gives up at tick 15. Z3 leads "
            "epoch 2 and commits 2.1b. After the partition heals, Z1 replaces 1.1a with 2.1b.",
            "Crash Z2 at tick 5: nobody leads until the partition heals, and Z1 then commits 1.1a.",
            action=Action("Crash Z2", "&do=crash:z2@5",
                ("z1.role=leader", "z3.history~1.1a")),
        ),
        Preset(
            "stale-read", "A stale read from a follower",
            f"{Z3_MISSES_A}&do=request:client:read:server=z3@6&do=heal@9",
            "Z1 commits value a at tick 3, while a partition isolates Z3. Z3 has not timed out "
            "yet, and later tells the client that there is no value. ZooKeeper allows this.",
            "Let the client read from Z1 first: Z3 is then behind the client and refuses the read.",
            at=8,
            action=Action("Read from Z1 first", "&do=request:client:read:server=z1@3",
                ("client.seen=1.1a", "client.answer=refused")),
        ),
        Preset(
            "late-joiner", "A follower joins during a write", LATE_JOINER,
            "Z3 restarts and synchronises with Z1. Z1 proposes 1.1a to Z3 too, although Z3 is "
            "still writing to disk. The ACK-LD of Z3 then also confirms 1.1a.",
            "Turn on the bug “The leader proposes only to synchronised followers”: Z3 then misses "
            "1.1a.",
            action=Action("Turn on the bug", "&mutation=proposes-to-synced-only",
                ("not known_commits",)),
        ),
        Preset(
            "no-fsync", "Without fsync, a power loss deletes a commit", f"force_sync=0&{BLACKOUT}",
            "With forceSync off, all servers commit 1.1a while it is on no disk. All three then "
            "lose power and restart with empty histories.",
            "Turn on “Flush the history (forceSync)”: 1.1a then survives the power loss.",
            action=Action("Turn on forceSync", BLACKOUT, ("durability", "z3.committed=1")),
        ),
        Preset(
            "empty-disk", "An empty disk loses a committed write",
            f"{Z3_MISSES_A}&do=crash:z1@5&do=wipe:z2@6&do=heal@7",
            "Z1 and Z2 commit 1.1a without Z3. Z1 crashes, and Z2 restarts with an empty disk. Z2 "
            "and Z3 are a majority, but neither has 1.1a.",
            "Let Z2 restart with its disk: Z2 then wins the election and keeps 1.1a.",
            action=Action("Keep the disk of Z2",
                f"{Z3_MISSES_A}&do=crash:z1@5&do=crash:z2@5&do=recover:z2@6&do=heal@7",
                ("durability", "z2.role=leader")),
        ),
        Preset(
            "zookeeper-4643", "ZOOKEEPER-4643: a crash between two writes",
            f"mutation=epoch-before-history&{ZOOKEEPER_4643}",
            "Z1 and Z2 commit 1.1a. Later, Z3 stores epoch 2 and crashes before it has written "
            "1.1a. With the higher epoch, Z3 wins the next election and makes Z2 delete 1.1a.",
            "Fix the bug: Z3 writes 1.1a first, and still has it after the crash.",
            action=Action("Fix the bug", ZOOKEEPER_4643, ("durability", "z2.history~1.1a")),
        ),
        Preset(
            "zookeeper-4646", "ZOOKEEPER-4646: confirmed, but not on disk",
            f"mutation=acks-before-flush&{ZOOKEEPER_4646}",
            "Z3 confirms the history of Z1 and crashes before writing it. Z1 commits 1.1a, lets "
            "the client read it, and crashes too. Z2 and Z3 go on without 1.1a.",
            "Fix the bug: Z3 crashes without confirming, so Z1 never commits 1.1a and refuses the "
            "read.",
            action=Action("Fix the bug", ZOOKEEPER_4646, ("durability", "client.answer=refused")),
        ),
        Preset(
            "missed-proposal", "A joining follower misses a proposal",
            f"mutation=proposes-to-synced-only&{LATE_JOINER}",
            "Z1 proposes 1.1a after its NEWLEADER message to Z3, but before the answer. Z3 gets no "
            "proposal, and is then told to commit a transaction that it does not have.",
            "Fix the bug: Z1 proposes 1.1a to every follower that was sent NEWLEADER.",
            action=Action("Fix the bug", LATE_JOINER, ("known_commits",)),
        ),
    )  # fmt: skip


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
        (leader.id, at + 1): f"{leads} {lost}",
    }
    return Violation(said, f"{server.id}.ever_committed", f"{leader.id}.led", cells=cells)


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
    past = [(server, server.ever_committed) for server in servers]
    now = [(server, server.known()[: server.committed]) for server in servers]
    one, longest = max(past, key=lambda pair: len(pair[1]))
    for other, committed in (*past, *now):
        if list(longest[: len(committed)]) != list(committed):
            at = common_prefix(longest, committed)
            said = f"At position {at + 1}, {one.title} committed {longest[at]}, but "
            said += f"{other.title} committed {committed[at]}."
            return Violation(said, f"{one.id}.ever_committed", f"{other.id}.committed")
    return None


@lru_cache(64)
def _out_of_order(transactions: tuple[str, ...]) -> str | None:
    """The first transaction that neither continues the epoch before it nor begins a later one."""
    for before, transaction in pairwise((f"{NO_ZXID}-", *transactions)):
        (old_epoch, old_counter), new = order(zxid_of(before)), order(zxid_of(transaction))
        if new != (old_epoch, old_counter + 1) and not (new[0] > old_epoch and new[1] == 1):
            return transaction
    return None
