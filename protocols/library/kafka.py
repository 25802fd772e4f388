"""A Kafka partition: the leader confirms a record when all in-sync replicas have fetched it.

## The idea

Kafka stores each partition of a topic as a log on several brokers. One broker is the leader and
appends the records of producers. The other brokers are followers and fetch the records from the
leader. Kafka counts no majorities: a controller keeps a list of the in-sync replicas (ISR), the
leader waits for every member of the ISR, and the controller elects the next leader from the ISR.

## Can acks=all lose a confirmed record?

Yes, in the following cases. Each case has a scenario.

- With unclean.leader.election.enable, a broker that lacks the record can become the leader. The
  setting is off by default since Kafka 0.11.
- With min.insync.replicas=1, which is Kafka's default, the ISR can shrink to the leader. The leader
  then confirms a record of which it has the only copy, and can lose that copy.
- Brokers confirm records that are only in the page cache. A power loss of all brokers that store a
  record therefore deletes the record, unless flush.messages=1.
- Without eligible leader replicas (KIP-966), one power loss is enough if it hits the last member of
  the ISR. Kafka 4.0 added the feature, and new clusters use it by default since Kafka 4.1.
- With eligible leader replicas, one power loss is still enough if the other brokers that could lead
  have crashed. The controller cannot tell a crash from a power loss, and trusts none of them.
- Before KIP-101 (Kafka 0.11), two quick changes of the leader were enough.

Otherwise, this model loses no record that was confirmed with acks=all, as long as fewer than
min.insync.replicas brokers have an unclean shutdown: a crash or a power loss. Crashes without any
power loss, network partitions and lost or late messages can only stop the brokers from accepting
records.

## Copying records

A follower asks for the records from the end of its log on. A fetch at offset 3 thus also tells the
leader that the follower stores offsets 0 to 2. If the leader has nothing new, the fetch waits.

The high watermark is the offset below which all members of the ISR store the log. The records below
it are committed, and consumers may read them. Since Kafka 3.7, the leader raises the high watermark
only while the ISR has at least min.insync.replicas members. Followers learn the high watermark from
the leader's replies, so their value is often too low.

With acks=1, the leader confirms a record as soon as it has appended it. With acks=all, the leader
confirms a record when it is committed, and refuses records while the ISR is too small.

## Changing the ISR and the leader

The leader asks the controller to remove a follower that lags, and to add a follower that has caught
up. Until the controller has answered, the leader waits for the members of both the old and the new
ISR. The controller fences a broker whose heartbeats stop: the broker leaves the ISR and cannot
lead. A broker that restarts leaves the ISR too.

While the ISR is too small, no record is committed. A broker whose removal leaves the ISR too small
therefore still has every committed record, and becomes an eligible leader replica (ELR). The
controller elects a member of the ISR, or else of the ELR. If both are empty, the controller waits
for the last leader, which may have lost records.

A controlled shutdown flushes the log and leaves a mark on the disk. A broker that starts without
this mark reports an unclean shutdown and leaves the ELR. A crashed process has lost no record,
because the page cache survives, but the broker cannot know that.

## Repairing a log

Each election starts a new leader epoch, and each record carries the epoch in which it was appended.
A fetch names the epoch of the follower's last record. If the logs diverge, the leader answers with
its own latest epoch up to that one, and the offset at which this epoch ends. The follower truncates
its log where this epoch ends in either log, and fetches again.

## What the model leaves out

- There is one partition and one controller, which never loses its data. There are no consumers,
  transactions, reassignments or log retention.
- The producer never retries, and learns the leader from the controller instead of a broker.
- The operating system never flushes the page cache by itself.
- In a controlled shutdown, a broker stops without waiting for the controller to move the
  leadership.
- If the ISR becomes too small, the leader refuses the records that wait for their confirmation.
  Since Kafka 3.7, these requests keep waiting until they time out. In both cases the records stay
  in the log, and may be committed later.
- The controller never compares the brokers' logs to find the best leader.
- A broker numbers its own starts, and the partition epoch also grows when a broker is fenced or
  returns. In Kafka, the controller assigns broker epochs and checks them separately.
- Each deliberate bug changes one rule of this model. It does not reproduce an old release of Kafka.

## What to look for

- A record is written as its leader epoch and its value: 2c is record c from epoch 2.
- The last row of “What is in each log?” shows the records that were confirmed to the producer.
- Crash a follower: the leader confirms nothing until the follower has left the ISR.
- Crash both followers: the leader refuses records, because the ISR is too small.
- Select a broker to shut it down cleanly and to start it again. Compare that with a crash.
- Select the controller to move the leadership to another member of the ISR.

## Sources

- J. Vanlightly: The Kafka replication protocol with KIP-966, chapters 2, 3 and 5.
  https://github.com/Vanlightly/kafka-tlaplus
- J. Gustafson: TLA+ specifications of Kafka's replication, with KIP-101 and KIP-279.
  https://github.com/hachikuji/kafka-specification
- Apache Kafka 4.1 documentation: Eligible Leader Replicas.
  https://kafka.apache.org/41/operations/eligible-leader-replicas
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from itertools import combinations
from string import ascii_lowercase
from typing import ClassVar, Final

from protocols.kernel import (
    FINAL,
    HELD,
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
    Node,
    Preset,
    Protocol,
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
from protocols.services.replicated_log import common_prefix
from protocols.services.replicated_log import last_term as last_epoch
from protocols.services.replicated_log import term_of as epoch_of
from protocols.services.shortened_lists import listed_or_counted
from protocols.services.verb_agreement import with_verb

PRODUCER, CONTROLLER = "p", "c"
BROKERS: Final = ("b1", "b2", "b3", "b4", "b5")
FIRST_LEADER: Final = BROKERS[0]
LEADER, FOLLOWER, STARTING, STOPPED = "leader", "follower", "starting", "stopped"
NOT_LEADER, TOO_FEW_REPLICAS = "not the leader", "not enough replicas"
REQUEST_TIMEOUT_SESSIONS: Final = 2  # session timeouts: the producer outwaits a change of the ISR


class Produce(Message, label="Produce {value}", says="Append record {value}"):
    """The producer sends a record to the broker that it believes to be the leader."""

    value: str


class Produced(Message):
    """The leader confirms a record to the producer."""

    offset: int
    record: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I confirm record {self.record[-1]}; it has offset {self.offset}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"{self.record[-1]} is confirmed", f"epoch {epoch_of(self.record)}")


class Refused(
    Message, label="{value} fails: {error}", says="I cannot confirm {value}: {error}", reply=True
):
    """A broker does not confirm a record. If it has appended the record, the record may remain."""

    value: str
    error: str


class Fetch(Message):
    """A follower asks for records, and thereby tells the leader how far it stores the log."""

    leader_epoch: int
    broker_epoch: int
    offset: int
    last_epoch: int | None  # None only with a deliberate bug: the leader compares no epochs
    high_watermark: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        last = f"; my last record is from epoch {self.last_epoch}" if self.last_epoch else ""
        return f"Send me the records from offset {self.offset} on{last}"

    def drawn_as(self, sending: Sending) -> Arrow:
        cause, epoch = sending.cause, f"epoch {self.leader_epoch}"
        if cause is None or (isinstance(cause, Fetched) and not cause.records):
            return Arrow("heartbeat or repeated fetch", epoch, quiet=True)
        return Arrow(f"Fetch from offset {self.offset}", epoch, reply=True)


class Fetched(Message):
    """The leader answers a fetch with new records and its high watermark."""

    fetch: tuple[int, int, int | None]  # the leader epoch, offset and last epoch of the fetch
    records: tuple[str, ...]
    high_watermark: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        watermark = f"high watermark is offset {self.high_watermark}"
        if not self.records:
            return f"The {watermark}"
        return f"Append {_records(self.records)}; the {watermark}"

    def drawn_as(self, sending: Sending) -> Arrow:
        epoch = f"epoch {self.fetch[0]}"
        if self.records:
            return Arrow(_records(self.records), epoch)
        return Arrow(f"high watermark: offset {self.high_watermark}", epoch, reply=True)


class Diverged(Message):
    """The leader tells a follower that their logs differ, and where an epoch ends in its log."""

    fetch: tuple[int, int, int | None]
    epoch: int
    end: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        if not self.end:
            return "My log has none of your records"
        return f"My log differs from yours; its epoch {self.epoch} ends before offset {self.end}"

    def drawn_as(self, sending: Sending) -> Arrow:
        ends = f"epoch {self.epoch} ends before offset {self.end}"
        return Arrow(ends if self.end else "no record matches", f"epoch {self.fetch[0]}")


class AlterIsr(Message):
    """The leader asks the controller to change the in-sync replicas."""

    partition_epoch: int
    isr: tuple[str, ...]

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"Change the ISR to {_names(self.isr)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"propose ISR {_set(self.isr)}")


class Heartbeat(Message, label="heartbeat or repeated fetch", says="I am running", quiet=True):
    """A broker tells the controller that it is running, and which metadata it has."""

    broker_epoch: int
    partition_epoch: int


class Register(Message):
    """A broker tells the controller that it has restarted, and whether it may have lost records."""

    broker_epoch: int
    clean: bool

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I have restarted after {'a clean' if self.clean else 'an unclean'} shutdown"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"Register: {'clean' if self.clean else 'unclean'} shutdown")


class ShuttingDown(Message, label="controlled shutdown", says="I am shutting down"):
    """A broker tells the controller that it stops, so that no session timeout is needed."""

    broker_epoch: int


class FindLeader(Message, label="Who leads?", says="Which broker is the leader?"):
    """The producer asks the controller for the current leader."""


class Metadata(Message):
    """The controller announces the leader and the in-sync replicas."""

    partition_epoch: int
    leader: str | None
    leader_epoch: int
    isr: tuple[str, ...]
    unfenced: tuple[tuple[str, int], ...]  # each broker with its broker epoch

    def in_words(self, name_of: Callable[[str], str]) -> str:
        if self.leader is None:
            return "The partition has no leader"
        leads = f"{name_of(self.leader)} leads epoch {self.leader_epoch}"
        return f"{leads}, and the ISR is {_names(self.isr)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        if self.leader is None:
            return Arrow("no leader", reply=True)
        label = f"{sending.name_of(self.leader)} leads, ISR {_set(self.isr)}"
        return Arrow(label, f"epoch {self.leader_epoch}", reply=True)


def end_of_epoch(log: Sequence[str], epoch: int) -> int:
    """The number of records from this epoch and earlier ones."""
    return sum(epoch_of(record) <= epoch for record in log)


class Producer(Node["Kafka"]):
    """Sends each record once to the leader, and waits for the confirmation."""

    chips: ClassVar[tuple[str, ...]] = ()

    leader: str = durable(FIRST_LEADER)
    leader_epoch: int = durable(1)
    waiting: list[str] = []
    confirmed: list[tuple[int, str]] = ghost([])  # offset and record

    @request("Send a record", value=tuple(ascii_lowercase))
    def produce(self, value: str) -> None:
        """{self} sends record {value}."""
        self.send(self.leader, Produce(value), why_send_record(self))
        if not self.waiting:
            self.await_answer()
        self.waiting.append(value)

    @upon(Produced)
    def on_produced(self, sender: str, reply: Produced) -> None:
        """{self} receives a confirmation from {sender}."""
        self.because(why_note_confirmation(self, sender, reply))
        self.confirmed.append((reply.offset, reply.record))
        self.stop_waiting_for(reply.record[-1])

    @upon(Refused)
    def on_refused(self, sender: str, reply: Refused) -> None:
        """{self} learns that {sender} does not confirm record {value}."""
        self.stop_waiting_for(reply.value)
        if reply.error == NOT_LEADER and sender == self.leader:
            self.send(CONTROLLER, FindLeader(), f"{self.name_of(sender)} is not the leader")

    @timeout("request", title="request timeout")
    def on_request_timeout(self) -> None:
        """{self} times out and stops waiting for its unconfirmed records."""
        self.waiting = []
        self.send(CONTROLLER, FindLeader(), "no answer arrived, so the leader may have changed")

    @upon(Metadata)
    def on_metadata(self, sender: str, metadata: Metadata) -> None:
        """{self} learns of no new leader."""
        if metadata.leader and metadata.leader_epoch > self.leader_epoch:
            self.leader, self.leader_epoch = metadata.leader, metadata.leader_epoch
            self.narrate(f"{self.title} learns that {self.name_of(self.leader)} is the leader.")

    def stop_waiting_for(self, value: str) -> None:
        if value in self.waiting:
            self.waiting.remove(value)
        if not self.waiting:
            self.cancel_timer("request", why="every record has an answer")
        else:
            self.await_answer()

    def await_answer(self) -> None:
        ticks = REQUEST_TIMEOUT_SESSIONS * self.protocol.session
        self.set_timer("request", ticks, why="the record or its answer may get lost")

    def shown_as(self) -> Status:
        return Status(f"acks={self.protocol.acks}")

    def waits_for(self) -> Waits | None:
        if not self.waiting:
            return None
        return Waits(f"the confirmation of {_records(self.waiting)}", (self.leader,))


class Broker(Node["Kafka"]):
    """Stores a copy of the log; appends records as the leader, or fetches them as a follower."""

    chips: ClassVar[tuple[str, ...]] = ()
    display: ClassVar[dict[str, str]] = {"log": "list"}

    log: list[str] = buffered([])
    high_watermark: int = buffered(0)
    clean: bool = buffered(False)  # only a controlled shutdown flushes True
    broker_epoch: int = durable(1)
    # The controller's latest metadata
    role: str = STARTING
    leader: str | None = None
    leader_epoch: int = 0
    partition_epoch: int = 0
    isr: tuple[str, ...] = ()
    running: dict[str, int] = {}  # unfenced broker -> its broker epoch
    # As the leader
    epoch_start: int = 0
    fetched: dict[str, tuple[int, int]] = {}  # follower -> its broker epoch and its fetch offset
    expected: dict[str, int] = {}  # follower -> the end of this log at its previous fetch
    held: dict[str, tuple[int, int, int | None]] = {}  # follower -> its unanswered fetch
    lagging: set[str] = set()
    proposed_isr: tuple[str, ...] = ()
    unconfirmed: list[int] = []  # offsets
    # As a follower, only with a deliberate bug
    trusts_log: bool = False

    # Starting and stopping

    @started
    def on_start(self) -> None:
        """{self} starts as a {role} in epoch 1."""
        brokers = self.protocol.brokers
        self.adopt(Metadata(1, FIRST_LEADER, 1, brokers, tuple((one, 1) for one in brokers)))
        self.set_heartbeat_timer()

    @recovered
    def on_restart(self) -> None:
        """{self} restarts and registers with the controller."""
        self.role, self.clean = STARTING, self.take_shutdown_mark()
        self.broker_epoch += 1
        self.contact_controller()

    @request("Shut down cleanly")
    def shut_down(self) -> None:
        """{self} flushes its log and stops: a controlled shutdown."""
        if self.role == STOPPED:
            self.narrate(f"{self.title} has already stopped.")
            return
        if self.role == LEADER:
            self.step_down()
        self.send(CONTROLLER, ShuttingDown(self.broker_epoch), "an operator stops this broker")
        self.cancel_timer("heartbeat", "fetch", "proposal", why=f"{self.title} stops")
        self.role, self.leader, self.leader_epoch, self.proposed_isr = STOPPED, None, 0, ()
        self.flush("log", "clean")

    @request("Start after a shutdown")
    def start(self) -> None:
        """{self} starts and registers with the controller."""
        if self.role == STOPPED:
            self.on_restart()
        else:
            self.narrate(f"{self.title} is already running.")

    # Metadata

    @timeout("heartbeat", title="heartbeat timer")
    def contact_controller(self) -> None:
        """{self} contacts the controller."""
        if self.role == STARTING:
            self.send(CONTROLLER, Register(self.broker_epoch, self.clean), why_register(self))
        else:
            heartbeat = Heartbeat(self.broker_epoch, self.partition_epoch)
            self.send(CONTROLLER, heartbeat, why_heartbeat(self))
        self.set_heartbeat_timer()

    def set_heartbeat_timer(self) -> None:
        self.set_timer("heartbeat", self.protocol.h, why="the controller expects heartbeats")

    @upon(Metadata)
    def on_metadata(self, sender: str, metadata: Metadata) -> None:
        """{self} ignores outdated metadata."""
        is_registered = self.role != STARTING or (self.id, self.broker_epoch) in metadata.unfenced
        if self.role == STOPPED:
            self.narrate(_misses_message(self))
        elif is_registered and metadata.partition_epoch > self.partition_epoch:
            self.because(why_adopt(self, metadata))
            self.adopt(metadata)

    def adopt(self, metadata: Metadata) -> None:
        is_new = (metadata.leader, metadata.leader_epoch) != (self.leader, self.leader_epoch)
        self.clean = True  # the controller knows of every earlier unclean shutdown
        self.leader, self.leader_epoch = metadata.leader, metadata.leader_epoch
        self.partition_epoch, self.running = metadata.partition_epoch, dict(metadata.unfenced)
        self.isr, self.proposed_isr = metadata.isr, ()
        self.cancel_timer("proposal", why="newer metadata settles the proposal")
        if is_new and self.role == LEADER:
            self.step_down()
        if is_new and self.leader == self.id:
            self.become_leader()
        elif is_new:
            self.become_follower()
        if self.role == LEADER:
            self.advance_high_watermark()
            self.propose_isr()

    def become_leader(self) -> None:
        self.role, self.epoch_start = LEADER, len(self.log)
        self.cancel_timer("fetch", why="a leader does not fetch")
        for follower in self.isr:
            if follower != self.id:
                self.set_lag_timer(follower)

    def step_down(self) -> None:
        self.refuse_unconfirmed(NOT_LEADER, f"the epoch that {self.title} led is over")
        self.fetched, self.expected, self.held, self.lagging = {}, {}, {}, set()
        timers = (f"lag_{broker}" for broker in self.protocol.brokers)
        self.cancel_timer(*timers, why="only a leader watches the followers")

    def become_follower(self) -> None:
        self.role, self.trusts_log = FOLLOWER, False
        if self.leader is None:
            self.cancel_timer("fetch", why="the partition has no leader")
            return
        if self.mutated("cuts-at-watermark"):
            self.because(why_truncate_at_watermark(self))
            self.truncate(self.high_watermark)
            self.trusts_log = True
        self.send_fetch(why_follow(self))

    # The leader

    @upon(Produce)
    def on_produce(self, sender: str, produce: Produce) -> None:
        """{self} appends record {value} to its log."""
        waits_for_all = self.protocol.acks == "all"
        if self.role == STOPPED:
            self.narrate(_misses_message(self))
            return
        if self.role != LEADER:
            self.refuse(produce.value, NOT_LEADER, why_refuse_as_follower(self, produce))
            return
        if waits_for_all and not self.has_min_isr():
            self.refuse(produce.value, TOO_FEW_REPLICAS, why_refuse_small_isr(self, produce))
            return
        offset = len(self.log)
        self.append([f"{self.leader_epoch}{produce.value}"])
        if waits_for_all:
            self.unconfirmed.append(offset)
        else:
            self.send(sender, Produced(offset, self.log[offset]), why_confirm_at_once(self))
        self.advance_high_watermark()
        self.answer_fetches()

    def refuse(self, value: str, error: str, why: Explanation) -> None:
        self.because(why)
        self.send(PRODUCER, Refused(value, error), why)

    def refuse_unconfirmed(self, error: str, why: str) -> None:
        for offset in self.unconfirmed:
            self.send(PRODUCER, Refused(self.log[offset][-1], error), why)
        self.unconfirmed = []

    @upon(Fetch)
    def on_fetch(self, sender: str, fetch: Fetch) -> None:
        """{self} has nothing new for {sender} and lets the fetch wait."""
        progress = (fetch.broker_epoch, fetch.offset)
        position = (fetch.leader_epoch, fetch.offset, fetch.last_epoch)
        if self.role != LEADER or fetch.leader_epoch != self.leader_epoch:
            self.because(why_ignore_other_epoch(self, sender, fetch))
        elif progress < self.fetched.get(sender, progress):
            self.narrate(f"{self.title} ignores a late fetch of {self.name_of(sender)}.")
        elif divergence := self.divergence(fetch):
            why = why_diverged(self, sender, fetch)
            self.because(why)
            self.send(sender, Diverged(position, *divergence), why)
        else:
            self.because(why_note_fetch(self, sender, fetch))
            self.fetched[sender], self.held[sender] = progress, position
            if fetch.offset >= self.expected.get(sender, 0):
                self.lagging.discard(sender)
                self.set_lag_timer(sender)
            self.expected[sender] = len(self.log)
            self.advance_high_watermark()
            has_news = fetch.offset < len(self.log) or fetch.high_watermark < self.high_watermark
            if has_news and sender in self.held:
                self.answer_fetch(sender)
            self.propose_isr()

    def divergence(self, fetch: Fetch) -> tuple[int, int] | None:
        """The epoch and its end to answer with, or None if the follower's log is a prefix."""
        asked = self.leader_epoch if fetch.last_epoch is None else fetch.last_epoch
        end = end_of_epoch(self.log, asked)
        epoch = last_epoch(self.log[:end])
        lacks_epoch = fetch.last_epoch is not None and epoch < fetch.last_epoch
        return (epoch, end) if lacks_epoch or end < fetch.offset else None

    def answer_fetches(self) -> None:
        for follower in sorted(self.held):
            self.answer_fetch(follower)

    def answer_fetch(self, follower: str) -> None:
        position = self.held.pop(follower)
        reply = Fetched(position, tuple(self.log[position[1] :]), self.high_watermark)
        self.send(follower, reply, why_answer_fetch(self, follower, reply))

    def has_min_isr(self) -> bool:
        return len(self.isr) >= self.protocol.min_isr

    def stored_by(self, broker: str) -> int:
        """How many records the broker is known to store."""
        return len(self.log) if broker == self.id else self.fetched.get(broker, (0, 0))[1]

    def advance_high_watermark(self) -> None:
        """The controller may have accepted a proposed ISR already, so its members count too."""
        if not self.has_min_isr():
            self.refuse_unconfirmed(TOO_FEW_REPLICAS, _isr_is_too_small(self))
            return
        stored = min(map(self.stored_by, self.isr + self.proposed_isr))
        if stored <= self.high_watermark:
            return
        why = why_commit(self, stored)
        self.because(why)
        self.high_watermark = stored
        while self.unconfirmed and self.unconfirmed[0] < stored:
            offset = self.unconfirmed.pop(0)
            self.send(PRODUCER, Produced(offset, self.log[offset]), why)
        self.answer_fetches()

    def set_lag_timer(self, follower: str) -> None:
        self.set_timer(f"lag_{follower}", self.protocol.lag, why=why_watch_lag(self, follower))

    @timeout(*(f"lag_{broker}" for broker in BROKERS), title="lag timeout", countdown=True)
    def on_lag_timeout(self, timer: str) -> None:
        """{self} finds that a follower lags."""
        follower = timer.removeprefix("lag_")
        self.because(why_lagging(self, follower))
        self.lagging.add(follower)
        self.propose_isr()

    def propose_isr(self) -> None:
        """At most one proposal is open; any newer metadata settles it."""
        wanted = tuple(filter(self.is_in_sync, self.protocol.brokers))
        if wanted != self.isr and not self.proposed_isr:
            self.proposed_isr = wanted
            self.send_proposal()

    @timeout("proposal", title="proposal timeout")
    def send_proposal(self) -> None:
        """{self} repeats its proposal."""
        self.send(CONTROLLER, AlterIsr(self.partition_epoch, self.proposed_isr), why_propose(self))
        self.set_timer("proposal", self.protocol.h, why="the proposal or its answer may get lost")

    def is_in_sync(self, broker: str) -> bool:
        """To join, a follower needs all that this leader or an earlier one may have committed."""
        if broker in self.lagging:
            return False
        if broker in self.isr:
            return True
        broker_epoch, offset = self.fetched.get(broker, (0, 0))
        is_current = broker_epoch == self.running.get(broker)
        return is_current and offset >= max(self.high_watermark, self.epoch_start)

    # A follower

    @timeout("fetch", title="fetch timer")
    def on_fetch_timeout(self) -> None:
        """{self} repeats its fetch."""
        self.send_fetch(why_repeat_fetch(self))

    def position(self) -> tuple[int, int, int | None]:
        """What a fetch says now. A reply to any other fetch is outdated."""
        return self.leader_epoch, len(self.log), None if self.trusts_log else last_epoch(self.log)

    def send_fetch(self, why: Explanation) -> None:
        assert self.leader is not None
        epoch, offset, last = self.position()
        fetch = Fetch(epoch, self.broker_epoch, offset, last, self.high_watermark)
        self.send(self.leader, fetch, why)
        self.set_timer("fetch", self.protocol.h, why="the leader must keep hearing from a follower")

    @upon(Fetched)
    def on_fetched(self, sender: str, reply: Fetched) -> None:
        """{self} ignores an outdated reply from {sender}."""
        if sender != self.leader or reply.fetch != self.position():
            return
        if not reply.records and reply.high_watermark <= self.high_watermark:
            return
        self.because(why_store(self, reply))
        self.high_watermark = max(self.high_watermark, reply.high_watermark)
        self.append(reply.records)
        self.send_fetch(why_fetch_more(self))

    @upon(Diverged)
    def on_diverged(self, sender: str, reply: Diverged) -> None:
        """{self} ignores an outdated reply from {sender}."""
        if sender != self.leader or reply.fetch != self.position():
            return
        end = min(reply.end, end_of_epoch(self.log, reply.epoch))
        if self.mutated("end-without-epoch"):
            end, self.trusts_log = reply.end, True
        self.because(why_truncate(self, end))
        self.truncate(end)
        self.send_fetch(why_fetch_more(self))

    # The disk

    def append(self, records: Iterable[str]) -> None:
        self.log.extend(records)
        if self.protocol.fsync:
            self.flush("log")

    def truncate(self, end: int) -> None:
        self.log = self.log[:end]
        self.high_watermark = min(self.high_watermark, end)
        if self.protocol.fsync:
            self.flush("log")

    def take_shutdown_mark(self) -> bool:
        """Whether the last shutdown was clean. Deletes the mark, so that a crash leaves none."""
        was_clean: bool = self.flushed("clean")
        self.clean = False
        self.flush("clean")
        return was_clean

    # What the page shows of a broker

    def shown_as(self) -> Status:
        epoch = f"epoch {self.leader_epoch}"
        if self.role == LEADER:
            return Status(LEADER, epoch, Lasting.HOLDING, f"elected for {epoch}", epoch)
        if self.role in (STARTING, STOPPED):
            return Status(self.role)
        return Status(FOLLOWER, epoch if self.leader else "no leader")

    def waits_for(self) -> Waits | None:
        if self.role == STOPPED:
            return None
        if self.role == STARTING:
            return Waits("its registration", (CONTROLLER,))
        if self.role == FOLLOWER:
            return None if self.leader else Waits("the election of a leader", (CONTROLLER,))
        if self.proposed_isr:
            return Waits(f"the change of the ISR to {_names(self.proposed_isr)}", (CONTROLLER,))
        if not self.has_min_isr():
            outside = tuple(one for one in self.protocol.brokers if one not in self.isr)
            return Waits("a follower to catch up and join the ISR", outside)
        behind = tuple(one for one in self.isr if self.stored_by(one) < len(self.log))
        if behind and self.high_watermark < len(self.log):
            return Waits(f"a fetch from offset {len(self.log)}", behind)
        return None


class Controller(Node["Kafka"]):
    """Watches the brokers' heartbeats, stores the ISR and elects the leader."""

    chips: ClassVar[tuple[str, ...]] = ()

    leader: str | None = durable(FIRST_LEADER)
    leader_epoch: int = durable(1)
    partition_epoch: int = durable(1)  # grows with every change that is published
    isr: tuple[str, ...] = durable(())
    elr: tuple[str, ...] = durable(())
    broker_epochs: dict[str, int] = durable({})
    fenced: set[str] = durable(set())
    last_leader: str = durable(FIRST_LEADER)
    expected: dict[str, int] = {}  # broker -> the partition epoch at its previous heartbeat

    @started
    @recovered
    def on_start(self) -> None:
        """{self} waits for the heartbeats of the brokers."""
        for broker in self.unfenced():
            self.set_session_timer(broker)

    @upon(Heartbeat)
    def on_heartbeat(self, sender: str, heartbeat: Heartbeat) -> None:
        """{self} receives a heartbeat from {sender}."""
        if heartbeat.broker_epoch == self.broker_epochs[sender]:
            self.renew_session(sender, heartbeat.partition_epoch)

    @upon(Register)
    def on_register(self, sender: str, register: Register) -> None:
        """{self} receives a repeated registration from {sender}."""
        if register.broker_epoch > self.broker_epochs[sender]:
            self.broker_epochs[sender] = register.broker_epoch
            self.fence(sender)
            if not register.clean:
                self.elr = tuple(one for one in self.elr if one != sender)
        if register.broker_epoch == self.broker_epochs[sender]:
            self.renew_session(sender, known_epoch=0)

    @upon(ShuttingDown)
    def on_shutting_down(self, sender: str, notice: ShuttingDown) -> None:
        """{self} learns that {sender} has shut down."""
        if notice.broker_epoch == self.broker_epochs[sender]:
            why = f"{self.name_of(sender)} has shut down"
            self.cancel_timer(f"session_{sender}", why=why)
            self.fence(sender)
            self.publish(why)

    def renew_session(self, broker: str, known_epoch: int) -> None:
        self.set_session_timer(broker)
        if broker in self.fenced:
            self.fenced.remove(broker)
            self.publish(f"{self.name_of(broker)} is running again")
        elif known_epoch < self.expected.get(broker, 1):  # newer metadata may be on its way
            self.send(broker, self.metadata(), f"{self.name_of(broker)} has outdated metadata")
        self.expected[broker] = self.partition_epoch

    def set_session_timer(self, broker: str) -> None:
        why = f"{self.name_of(broker)} is fenced if its heartbeats stop"
        self.set_timer(f"session_{broker}", self.protocol.session, why=why)

    @timeout(*(f"session_{broker}" for broker in BROKERS), title="session timeout", countdown=True)
    def on_session_timeout(self, timer: str) -> None:
        """{self} fences a broker."""
        broker = timer.removeprefix("session_")
        self.fence(broker)
        self.publish(why_fence(self, broker))

    def fence(self, broker: str) -> None:
        self.fenced.add(broker)
        if broker == self.leader:
            self.leader = None
        rest = tuple(one for one in self.isr if one != broker)
        if self.mutated("last-replica-stays"):
            rest = rest or self.isr
        self.change_isr(rest)

    def change_isr(self, isr: tuple[str, ...]) -> None:
        """Nothing is committed while the ISR is too small, so those who leave it stay eligible."""
        is_too_small = len(isr) < self.protocol.min_isr
        self.elr = tuple(sorted({*self.elr, *self.isr} - {*isr})) if is_too_small else ()
        if self.mutated("last-replica-stays"):
            self.elr = ()
        self.isr = isr

    @upon(AlterIsr)
    def on_alter_isr(self, sender: str, proposal: AlterIsr) -> None:
        """{self} rejects an outdated proposal of {sender}."""
        if proposal.partition_epoch == self.partition_epoch:
            self.change_isr(proposal.isr)
            self.publish(f"the leader, {self.name_of(sender)}, has proposed this ISR")
        else:
            self.send(sender, self.metadata(), "the proposal is based on outdated metadata")

    @request("Move the leadership", to=lambda me: me.protocol.brokers)
    def move(self, to: str) -> None:
        """{self} leaves the leadership where it is."""
        if to == self.leader or to not in self.isr or to in self.fenced:
            self.because("only a running follower in the ISR can take over the leadership")
            return
        self.leader = None
        self.publish(f"an operator moves the leadership to {self.name_of(to)}", preferred=to)

    def publish(self, cause: str, preferred: str | None = None) -> None:
        """Ends every change: elects a leader if there is none, and tells the brokers."""
        elected = None if self.leader else preferred or self.candidate()
        why = why_publish(self, cause, elected)
        if elected:
            self.elect(elected)
        self.partition_epoch += 1
        self.because(why)
        self.send(self.unfenced(), self.metadata(), why)
        if elected:
            self.send(PRODUCER, self.metadata(), why)

    def candidate(self) -> str | None:
        allowed = self.eligible() + (self.protocol.brokers if self.protocol.unclean else ())
        return next((one for one in allowed if one not in self.fenced), None)

    def eligible(self) -> tuple[str, ...]:
        return self.isr + self.elr or (self.last_leader,)

    def elect(self, broker: str) -> None:
        if broker in self.elr:
            self.change_isr((broker,))
        elif broker not in self.isr:  # from now on, only the new leader's log counts
            self.isr, self.elr = (broker,), ()
        self.leader = self.last_leader = broker
        self.leader_epoch += 1

    @upon(FindLeader)
    def on_find_leader(self, sender: str, ask: FindLeader) -> None:
        """{self} tells {sender} which broker leads."""
        self.send(sender, self.metadata(), "the producer has asked for the leader")

    def unfenced(self) -> list[str]:
        return [one for one in self.protocol.brokers if one not in self.fenced]

    def metadata(self) -> Metadata:
        unfenced = tuple((one, self.broker_epochs[one]) for one in self.unfenced())
        return Metadata(self.partition_epoch, self.leader, self.leader_epoch, self.isr, unfenced)

    def shown_as(self) -> Status:
        leads = f"{self.name_of(self.leader)} leads" if self.leader else "no leader"
        return Status(leads, f"{len(self.isr)} in sync")

    def waits_for(self) -> Waits | None:
        if self.leader:
            return None
        return Waits("a broker that may become the leader", self.eligible())


# Narration: the sentences for the steps above. None of them decides anything.

SOURCE: Final = "Vanlightly, Kafka replication"
ACKS_1: Final = f"{SOURCE}, §2.5: with acks=1, the leader confirms a record when it has appended it"
MIN_ISR: Final = (
    f"{SOURCE}, §2.6: with acks=all, the leader refuses records if the ISR is too small"
)
WATERMARK: Final = f"{SOURCE}, §2.7: a record is committed when the whole ISR has fetched it"
PULL: Final = f"{SOURCE}, §2.2: a follower fetches from the end of its own log"
DIVERGENCE: Final = f"{SOURCE}, chapter 3: leader epochs show where two logs diverge"
IN_SYNC: Final = f"{SOURCE}, §2.9: the leader proposes changes of the ISR to the controller"
ELECTION: Final = f"{SOURCE}, §2.8: the controller elects a member of the ISR, or else of the ELR"
REGISTRATION: Final = f"{SOURCE}, §5.2: a broker registers, and says whether its shutdown was clean"


def why_send_record(me: Producer) -> str:
    return f"{me.name_of(me.leader)} is the latest leader that {me.title} knows"


def why_note_confirmation(me: Producer, leader: str, reply: Produced) -> Explanation:
    confirmed = f"{me.name_of(leader)} has confirmed record {reply.record[-1]}"
    return Explanation(
        narration=f"{me.title} learns that {confirmed} with acks={me.protocol.acks}."
    )


def why_register(me: Broker) -> Explanation:
    return Explanation(f"{me.title} has restarted and is not registered yet", REGISTRATION)


def why_heartbeat(me: Broker) -> str:
    return f"the controller fences {me.title} after {me.protocol.session} ticks without a heartbeat"


def why_adopt(me: Broker, metadata: Metadata) -> Explanation:
    if metadata.leader is None:
        news = "learns that the partition has no leader"
    elif metadata.leader_epoch == me.leader_epoch:
        news = f"learns that the ISR is {_names(metadata.isr)}"
    elif metadata.leader == me.id:
        log = f"{_records(me.log)} in its log" if me.log else "an empty log"
        news = f"becomes the leader of epoch {metadata.leader_epoch}, with {log}"
    else:
        news = f"follows {me.name_of(metadata.leader)} in epoch {metadata.leader_epoch}"
    return Explanation(narration=f"{me.title} {news}.")


def why_truncate_at_watermark(me: Broker) -> Explanation:
    gone = me.log[me.high_watermark :]
    if not gone:
        return Explanation()
    bug = f"the deliberate bug makes {me.title} truncate its log when it starts to follow a leader"
    still = f"its high watermark is still offset {me.high_watermark}"
    return Explanation(bug, narration=f"{me.title} deletes {_records(gone)}, because {still}.")


def why_follow(me: Broker) -> Explanation:
    return Explanation(f"{me.title} starts to follow the leader of epoch {me.leader_epoch}", PULL)


def why_refuse_as_follower(me: Broker, produce: Produce) -> Explanation:
    refuses = f"{me.title} refuses record {produce.value}."
    return Explanation(f"{me.title} is not the leader", narration=refuses)


def why_refuse_small_isr(me: Broker, produce: Produce) -> Explanation:
    refuses = f"{me.title} refuses record {produce.value}, because the ISR is too small."
    return Explanation(_isr_is_too_small(me), MIN_ISR, refuses)


def why_confirm_at_once(me: Broker) -> Explanation:
    return Explanation(f"with acks=1, {me.title} does not wait for its followers", ACKS_1)


def why_ignore_other_epoch(me: Broker, follower: str, fetch: Fetch) -> Explanation:
    ignores = f"{me.title} ignores a fetch of {me.name_of(follower)}."
    return Explanation(f"{me.title} does not lead epoch {fetch.leader_epoch}", narration=ignores)


def why_diverged(me: Broker, follower: str, fetch: Fetch) -> Explanation:
    name, epoch = (
        me.name_of(follower),
        f" from epoch {fetch.last_epoch}" if fetch.last_epoch else "",
    )
    why = f"{name} has a record{epoch} at offset {fetch.offset - 1}, and {me.title} does not"
    return Explanation(why, DIVERGENCE, f"{me.title} finds that the log of {name} diverges.")


def why_note_fetch(me: Broker, follower: str, fetch: Fetch) -> Explanation:
    name = me.name_of(follower)
    if fetch.offset < len(me.log):
        news = f"learns that {name} lacks {_records(me.log[fetch.offset :])}"
    elif fetch.offset > me.stored_by(follower):
        news = f"learns that {name} stores the log up to offset {fetch.offset - 1}"
    elif fetch.high_watermark < me.high_watermark:
        news = f"learns that the high watermark of {name} is outdated"
    else:
        return Explanation()
    return Explanation(narration=f"{me.title} {news}.")


def why_answer_fetch(me: Broker, follower: str, reply: Fetched) -> Explanation:
    lacks = _records(reply.records) if reply.records else "the new high watermark"
    return Explanation(f"{me.name_of(follower)} has sent a fetch and lacks {lacks}", PULL)


def why_commit(me: Broker, end: int) -> Explanation:
    records = _records(me.log[me.high_watermark : end])
    why = f"every member of the ISR ({_names(me.isr)}) stores {records}"
    return Explanation(why, WATERMARK, f"{me.title} commits {records}, which the whole ISR stores.")


def why_watch_lag(me: Broker, follower: str) -> str:
    return f"{me.name_of(follower)} is in sync only if it keeps up with {me.title}"


def why_lagging(me: Broker, follower: str) -> Explanation:
    name = me.name_of(follower)
    why = f"no fetch of {name} has caught up with the log before the lag timeout"
    return Explanation(why, IN_SYNC, f"{me.title} finds that {name} is out of sync.")


def why_propose(me: Broker) -> Explanation:
    leaving = [me.name_of(one) for one in me.isr if one not in me.proposed_isr]
    joining = [me.name_of(one) for one in me.proposed_isr if one not in me.isr]
    lags = [with_verb(leaving, "lags", "lag")] if leaving else []
    caught_up = [f"{with_verb(joining)} caught up"] if joining else []
    return Explanation(", and ".join(lags + caught_up), IN_SYNC)


def why_repeat_fetch(me: Broker) -> Explanation:
    return Explanation(f"the previous fetch of {me.title} has had no answer", PULL)


def why_fetch_more(me: Broker) -> Explanation:
    return Explanation(f"{me.title} stores {quantity(len(me.log), 'record')} now", PULL)


def why_store(me: Broker, reply: Fetched) -> Explanation:
    if reply.records:
        return Explanation(narration=f"{me.title} appends {_records(reply.records)} to its log.")
    records = me.log[me.high_watermark : reply.high_watermark]
    committed = f"{_records(records)} {'is' if len(records) == 1 else 'are'} committed"
    return Explanation(narration=f"{me.title} learns that {committed}.")


def why_truncate(me: Broker, end: int) -> Explanation:
    gone = me.log[end:]
    does = f"deletes {_records(gone)} from its log" if gone else "keeps its whole log"
    if me.mutated("end-without-epoch"):
        why = f"the deliberate bug makes {me.title} use only the offset, {end}, and not the epoch"
        return Explanation(why, narration=f"{me.title} {does}.")
    why = f"the leader's log has other records, or none, from offset {end} on"
    return Explanation(why, DIVERGENCE, f"{me.title} {does}.")


def why_fence(me: Controller, broker: str) -> str:
    return f"{me.name_of(broker)} has sent no heartbeat before its session timeout and is fenced"


def why_publish(me: Controller, cause: str, elected: str | None) -> Explanation:
    """Reads the controller before the election."""
    if elected is None and me.leader is None:
        return Explanation(cause, ELECTION, f"{me.title} finds no broker that may be the leader.")
    if elected is None:
        eligible = f", and the ELR is {_names(me.elr)}" if me.elr else ""
        announces = f"{me.title} announces that the ISR is {_names(me.isr)}{eligible}."
        return Explanation(cause, narration=announces)
    elects = f"{me.title} elects {me.name_of(elected)}"
    if elected == me.last_leader and not me.isr + me.elr:
        why = f"{cause}, and the ISR and the ELR are empty"
        return Explanation(why, narration=f"{elects}, the last leader, as a last resort.")
    if elected not in me.isr + me.elr:
        why = f"{cause}, no member of the ISR or the ELR is left, and unclean elections are enabled"
        return Explanation(why, narration=f"{elects}, which is out of sync: an unclean election.")
    member = f"a member of the {'ISR' if elected in me.isr else 'ELR'}"
    return Explanation(cause, ELECTION, f"{elects}, {member}, for epoch {me.leader_epoch + 1}.")


def _misses_message(me: Broker) -> str:
    return f"{me.title} has stopped and does not read the message."


def _isr_is_too_small(me: Broker) -> str:
    members = quantity(len(me.isr), "member")
    return f"the ISR has {members}, but min.insync.replicas is {me.protocol.min_isr}"


def _records(records: Sequence[str]) -> str:
    return listed_or_counted(records, "record")


def _names(brokers: Sequence[str]) -> str:
    """`B1 and B2`, for a sentence."""
    return listed(broker.upper() for broker in brokers) if brokers else "empty"


def _set(brokers: Sequence[str]) -> str:
    """`B1 B2`, where the room is short."""
    return " ".join(brokers).upper() or "empty"


def _log_cells(broker: Broker) -> dict[int, Cell]:
    committed = broker.high_watermark
    return {at: _record_cell(record, at < committed) for at, record in enumerate(broker.log)}


@lru_cache(1024)
def _record_cell(record: str, is_final: bool) -> Cell:
    return Cell(record, epoch_of(record), FINAL if is_final else HELD)


def _running(view: View) -> list[Broker]:
    return [one for one in view.up(Broker) if one.role != STOPPED]


def _membership(controller: Controller, broker: str) -> str:
    if broker == controller.leader:
        return LEADER
    if broker in controller.isr:
        return "in ISR"
    return "in ELR" if broker in controller.elr else "not in ISR"


class Kafka(Protocol):
    """One partition with its brokers, one producer and one controller."""

    title = "Kafka replication"
    family = "Replication"
    shelf = 57
    timing = Timing.PARTIAL_SYNCHRONY
    links = "may lose, duplicate, delay and reorder messages"
    faults = faults(*(one for one in Fault if one is not Fault.TRAITOR), HardwareFault.POWER_LOSS)
    horizon = 80
    roles = (Producer, Broker, Controller)
    layout = "layers: Producer / Broker / Controller"
    messages = (
        Produce, Produced, Refused, Fetch, Fetched, Diverged, AlterIsr, Heartbeat, Register,
        ShuttingDown, FindLeader, Metadata,
    )  # fmt: skip

    n: int = param(
        3, lo=2, hi=len(BROKERS), label="Brokers (replication.factor)",
        help="The number of brokers that store the partition.",
    )  # fmt: skip
    acks: str = choice(
        "all", "1", label="Confirm after (acks)",
        help="With “all”, the leader confirms a record when all in-sync replicas store it; with "
        "“1”, when the leader stores it.",
    )  # fmt: skip
    min_isr: int = param(
        2, lo=1, hi=len(BROKERS), label="Smallest ISR (min.insync.replicas)",
        help="The leader commits records only while at least this many brokers are in sync.",
    )  # fmt: skip
    unclean: bool = switch(
        False, label="Unclean election (unclean.leader.election.enable)",
        help="If no broker of the ISR or the ELR is left, the controller elects any other broker.",
    )  # fmt: skip
    fsync: bool = switch(
        False, label="Flush every record (flush.messages=1)",
        help="Brokers write each record to disk with fsync, so that it survives a power loss.",
    )  # fmt: skip
    lag: int = param(
        12, lo=4, hi=60, label="Lag timeout (replica.lag.time.max.ms)",
        help="A follower leaves the ISR if it has not caught up for this many ticks.",
    )  # fmt: skip
    session: int = param(
        12, lo=4, hi=60, label="Session timeout (broker.session.timeout.ms)",
        help="The controller fences a broker after this many ticks without a heartbeat.",
    )  # fmt: skip
    h: int = param(
        5, lo=3, hi=30, label="Heartbeat interval (broker.heartbeat.interval.ms)",
        help="The number of ticks between two heartbeats of a broker. A follower repeats an "
        "unanswered fetch after the same time.",
    )  # fmt: skip

    # The searches for these mistakes start here. Timers are rare, so that runs are short.
    SMALL_QUERY = "n=2&lag=60&session=60&h=30&fifo=1&do=request:p:produce:value=a@0"
    MOVED_QUERY = f"{SMALL_QUERY}&do=request:c:move:to=b2@0&do=request:c:move:to=b1@1"

    mutations = {
        "cuts-at-watermark": Mutation(
            "A follower truncates at its high watermark (before KIP-101)",
            "A follower's high watermark is often too low, so it deletes committed records and may "
            "become the leader before it has fetched them again.",
            ("durability", "log_matching"), f"{MOVED_QUERY}&do=request:c:move:to=b2@2",
        ),
        "end-without-epoch": Mutation(
            "A follower truncates once, by the offset alone (before KIP-279)",
            "The follower keeps records from an epoch that the leader has never seen, so the logs "
            "differ for ever.",
            ("log_matching", "durability"), f"{MOVED_QUERY}&do=request:p:produce:value=b@2",
        ),
        "last-replica-stays": Mutation(
            "The last in-sync replica always leads again (before KIP-966)",
            "There are no eligible leader replicas. If the last member of the ISR loses power, the "
            "other brokers delete the records that it has lost.",
            ("durability", "log_matching"), SMALL_QUERY, (HardwareFault.POWER_LOSS, Fault.RECOVER),
        ),
    }  # fmt: skip

    @property
    def brokers(self) -> tuple[str, ...]:
        return BROKERS[: self.n]

    def seats(self) -> list[Seat]:
        """The run starts with a working partition: B1 leads, and all brokers are in sync."""
        registered = {"isr": self.brokers, "broker_epochs": dict.fromkeys(self.brokers, 1)}
        return [
            Seat(PRODUCER, Producer, "Producer"),
            *(Seat(broker, Broker, broker.upper()) for broker in self.brokers),
            Seat(CONTROLLER, Controller, "Controller", registered),
        ]

    def tolerates(self) -> Budget:
        """Of min.insync.replicas brokers with a committed record, one must remain eligible."""
        nothing = ""
        if self.acks == "1":
            nothing = "With acks=1, the leader confirms records that no other broker stores."
        elif self.unclean:
            nothing = "An unclean election may choose a broker that lacks confirmed records."
        if self.fsync:
            return Budget(free=self.faults, nothing=nothing)
        unclean = faults(Fault.CRASH, HardwareFault.POWER_LOSS)
        return Budget(
            self.min_isr - 1, unclean, self.faults - unclean, nothing=nothing, of=self.n,
            exempt=frozenset((PRODUCER, CONTROLLER)),
        )  # fmt: skip

    def check(self) -> str | None:
        if self.min_isr > self.n:
            return f"The smallest ISR, min_isr={self.min_isr}, cannot exceed n={self.n} brokers."
        if self.h >= min(self.lag, self.session):
            timeouts = f"the timeouts lag={self.lag} and session={self.session}"
            return f"Heartbeat interval h={self.h} must be less than {timeouts}."
        return None

    def result_of(self, view: View) -> str:
        """Who leads, and what was confirmed."""
        controller = view.get(CONTROLLER, Controller)
        values = [record[-1] for _, record in view.get(PRODUCER, Producer).confirmed]
        kept = "No record is confirmed."
        if values:
            kept = f"Kafka has confirmed and kept {_records(values)}."
        leads = "No live broker leads."
        if controller.leader and controller.leader in (one.id for one in _running(view)):
            leads = f"{controller.leader.upper()} leads epoch {controller.leader_epoch}."
        return f"{kept} {leads}"

    @usual_request("produce", "Send a record", "")
    def producers(self, view: View) -> list[Producer]:
        return list(view.each(Producer))

    @state_view(
        "What is in each log?", columns="offset", colour="epoch {}", final="committed",
        held="not committed here",
    )  # fmt: skip
    def logs(self, view: Scene) -> Grid:
        """The logs above what the producer was told; the diagram marks each change of the ISR."""
        controller, producer = view.get(CONTROLLER, Controller), view.get(PRODUCER, Producer)
        confirmed = {at: _record_cell(record, True) for at, record in producer.confirmed}
        notes = {one: _membership(controller, one) for one in self.brokers if one not in view.down}
        isr = Cell("ISR", controller.leader_epoch, note=_set(controller.isr))
        changed = controller.partition_epoch > 1
        return Grid(
            {**view.by_node(Broker, _log_cells), PRODUCER: confirmed},
            result=PRODUCER,
            titles={PRODUCER: "Confirmed"},
            notes={**notes, PRODUCER: f"acks={self.acks}"},
            caption="1a is record a from epoch 1. ISR: in-sync replicas. ELR: eligible leaders.",
            moments={(controller.leader_epoch, controller.isr): isr} if changed else {},
        )

    @safety(
        "A confirmed record is never lost: a broker stores it, and so does every later leader",
        title="Durability",
    )
    def durability(self, view: View) -> str | None:
        """A leader that does not know yet of its successor need not have the newer records."""
        brokers = list(view.each(Broker))
        leaders = [one for one in brokers if one.role == LEADER]
        for offset, record in view.get(PRODUCER, Producer).confirmed:
            lacking = [one for one in brokers if one.log[offset : offset + 1] != [record]]
            later = [b for b in leaders if b in lacking and b.leader_epoch >= epoch_of(record)]
            if later or len(lacking) == self.n:
                return self._lost(offset, record, later)
        return None

    def _lost(self, offset: int, record: str, leaders: list[Broker]) -> Violation:
        confirmed = f"Record {record[-1]} was confirmed with acks={self.acks}"
        cells = {(PRODUCER, offset): f"Record {record[-1]} was confirmed"}
        if not leaders:
            return Violation(
                f"{confirmed}, but no broker has it any more.", "p.confirmed", cells=cells
            )
        leader = leaders[0]
        lacks = f"{leader.title}, the leader of epoch {leader.leader_epoch}, does not have it"
        cells[leader.id, offset] = f"leads without {record}"
        return Violation(
            f"{confirmed}, but {lacks}.", "p.confirmed", f"{leader.id}.role", cells=cells
        )

    @safety("Two logs are equal below the lower of their high watermarks", title="Log matching")
    def log_matching(self, view: View) -> str | None:
        """Covers the logs of crashed brokers too."""
        for one, other in combinations(view.each(Broker), 2):
            end = min(one.high_watermark, other.high_watermark)
            if one.log[:end] != other.log[:end]:
                at = common_prefix(one.log, other.log)
                both = f"{one.log[at]} on {one.title}, but {other.log[at]} on {other.title}"
                cells = {(b.id, at): f"has {b.log[at]} at offset {at}" for b in (one, other)}
                said = f"The committed record at offset {at} is {both}."
                return Violation(said, f"{one.id}.log", f"{other.id}.log", cells=cells)
        return None

    @liveness(
        "Eventually all live brokers are in sync with one leader and have committed its log",
        title="Progress", ends=True,
    )  # fmt: skip
    def settled(self, view: View) -> str | None:
        """Needs min.insync.replicas running brokers, and one of them in the ISR or the ELR."""
        controller, up = view.get(CONTROLLER, Controller), _running(view)
        current = (one for one in up if one.leader_epoch == controller.leader_epoch)
        leader = next((one for one in current if one.role == LEADER), None)
        if leader is None or controller.leader is None:
            return "No live broker is the leader."
        if not leader.has_min_isr():
            return f"{leader.title} cannot commit: {_isr_is_too_small(leader)}."
        if outside := [one.title for one in up if one.id not in leader.isr]:
            return f"{with_verb(outside, 'is', 'are')} not in the ISR."
        end = len(leader.log)
        if behind := [one.title for one in up if not one.high_watermark == len(one.log) == end]:
            return f"{with_verb(behind)} not yet committed the log of the leader, {leader.title}."
        if waiting := view.get(PRODUCER, Producer).waiting:
            return f"Producer has no answer for {_records(waiting)}."
        return None

    @witness(
        "A situation to look for: the ISR is too small, so the leader commits nothing",
        title="Too few in-sync replicas",
    )
    def small_isr(self, view: View) -> str | None:
        """Violates nothing: Kafka gives up availability to keep the committed records."""
        leaders = (one for one in view.up(Broker) if one.role == LEADER and not one.has_min_isr())
        return next(
            (f"{one.title} cannot commit: {_isr_is_too_small(one)}." for one in leaders), None
        )

    free_play = FreePlay("do=request:p:produce:value=a@2")

    # What a preset and its suggested change have in common.
    RECORD_A = "do=request:p:produce:value=a@2"
    UNCOPIED = f"{RECORD_A}&do=drop:b1~b2.Fetched&do=drop:b1~b3.Fetched&do=crash:b1@5"
    ONLY_COPY = (
        "do=cut:b1/b2,b3@2&do=request:p:produce:value=a@18&do=powerloss:b1@22&do=recover:b1@24"
        "&do=heal@24"
    )
    BLACKOUT = (
        f"{RECORD_A}&do=powerloss:b1@8&do=powerloss:b2@9&do=powerloss:b3@10&do=recover:b1@12"
        "&do=recover:b2@12&do=recover:b3@12"
    )
    TWO_FAILOVERS = (
        f"{RECORD_A}&do=drop:b1~b2.Fetched.2&do=drop:b1~b3.Fetched.2&do=crash:b1@6&do=crash:b2@20"
        "&do=recover:b1@32"
    )
    THERE_AND_BACK = (
        f"n=2&{RECORD_A}&do=cut:b1/b2@8&do=request:p:produce:value=b@8&do=request:c:move:to=b2@10"
        "&do=request:p:produce:value=c@12&do=request:c:move:to=b1@14"
        "&do=request:p:produce:value=d@16&do=heal@18"
    )
    LAST_REPLICA = (
        f"{RECORD_A}&do=cut:b1/b2@8&do=cut:b1/b3@21&do=powerloss:b1@33&do=recover:b1@35&do=heal@35"
    )
    ISR_CRASHES = (
        f"{RECORD_A}&do=cut:b1/b2@8&do=request:p:produce:value=b@21&do=crash:b3@25&do=crash:b1@28"
        "&do=heal@28&do=recover:b3@44"
    )

    presets = (
        Preset(
            "replicated", "acks=all: all in-sync replicas store the record", RECORD_A,
            "B2 and B3 fetch record a from the leader, B1. Their next fetches tell B1 that they "
            "store the record, so B1 commits and confirms it at tick 5.",
            "Crash B1 at tick 8: the controller elects B2, which has record a.",
            action=Action("Crash the leader B1", "&do=crash:b1@8", ("b2.role=leader", "b2.log~1a")),
        ),
        Preset(
            "failover", "acks=all keeps a record when the leader loses power",
            f"{RECORD_A}&do=powerloss:b1@8&do=recover:b1@22",
            "B1 confirms record a and loses its copy in a power loss. The controller elects B2 "
            "from the in-sync replicas (ISR). B1 restarts and fetches the record from B2.",
            "Let B2 and B3 lose power too: no broker has flushed record a, so it is lost.",
            action=Action("Let all brokers lose power", BLACKOUT, ("not durability",)),
        ),
        Preset(
            "slow-follower", "A follower leaves the ISR and joins it again",
            f"do=cut:b1/b3@2&{RECORD_A}&do=heal@18",
            "A network partition separates B3 from the leader. B1 cannot confirm record a until B3 "
            "has left the in-sync replicas (ISR). Later, B3 catches up and joins the ISR again.",
            "Set min.insync.replicas to 3: B1 then answers “not enough replicas”, but keeps record "
            "a and commits it later. Since Kafka 3.7, the request would keep waiting instead.",
            action=Action("Require 3 in-sync replicas", "&min_isr=3", ("small_isr",)),
        ),
        Preset(
            "not-enough-replicas", "min.insync.replicas=2: the leader refuses a record",
            "do=crash:b2@2&do=crash:b3@2&do=request:p:produce:value=a@15&do=recover:b2@19",
            "B2 and B3 crash, so only B1 is in sync. B1 refuses record a, because it would have "
            "the only copy. When B2 has restarted, B1 can accept records again.",
            "Set min.insync.replicas to 1: B1 then confirms record a without any other copy.",
            action=Action("Set min.insync.replicas=1", "&min_isr=1", ("p.confirmed~1a",)),
        ),
        Preset(
            "unclean-election", "acks=all loses a record: unclean leader election",
            f"unclean=1&{ISR_CRASHES}",
            "B2 is out of sync when B1 and B3 store and confirm record b. Both crash. Unclean "
            "elections are enabled, so B2 becomes the leader, and B3 later deletes record b.",
            "Turn off “Unclean election”: record b survives, but no broker leads. After its crash, "
            "B3 is not eligible, so the controller waits for the last leader, B1.",
            action=Action("Turn off unclean elections", ISR_CRASHES,
                ("durability", "b3.log~1b", "not settled")),
        ),
        Preset(
            "only-copy", "acks=all loses a record: min.insync.replicas=1",
            f"min_isr=1&{ONLY_COPY}",
            "A network partition leaves B1 as the only in-sync replica. B1 confirms record a, of "
            "which it has the only copy, and loses power before the record is on its disk.",
            "Set min.insync.replicas to 2: B1 then refuses record a, and the producer knows that "
            "the record is not stored.",
            action=Action("Set min.insync.replicas=2", ONLY_COPY, ("durability",)),
        ),
        Preset(
            "blackout", "acks=all loses a record: power loss without fsync", BLACKOUT,
            "All three brokers store record a, but only in their page caches. All three lose "
            "power, and the confirmed record is gone.",
            "Turn on “Flush every record”: record a is then on every disk before it is confirmed.",
            action=Action("Flush every record", "&fsync=1", ("durability", "b1.log~1a")),
        ),
        Preset(
            "acks-1", "acks=1 loses a record: the leader crashes", f"acks=1&{UNCOPIED}",
            "B1 confirms record a before any follower has it, and crashes. The controller elects "
            "B2, whose log is empty.",
            "Set “Confirm after” to “all”: record a is then never confirmed, so the producer knows "
            "that it must send the record again.",
            action=Action("Set acks=all", UNCOPIED, ("durability", "p.confirmed=[]")),
        ),
        Preset(
            "kip-101", "acks=all loses a record before KIP-101",
            f"mutation=cuts-at-watermark&{TWO_FAILOVERS}",
            "B1 confirms record a and crashes before its followers learn the new high watermark. "
            "B3 deletes the record when it starts to follow B2. B2 crashes too, and B3 leads.",
            "Fix the bug: B3 deletes records only where the leader's log differs, and keeps "
            "record a.",
            action=Action("Fix the bug", TWO_FAILOVERS, ("durability", "b3.log~1a")),
        ),
        Preset(
            "kip-279", "Committed logs diverge before KIP-279",
            f"mutation=end-without-epoch&{THERE_AND_BACK}",
            "During a network partition, the leadership moves to B2 and back to B1, and each "
            "leader appends a record. B2 then keeps record 2c where B1 has record 1b.",
            "Fix the bug: B2 learns that B1 has no record from epoch 2, and replaces 2c with 1b.",
            action=Action("Fix the bug", THERE_AND_BACK, ("log_matching", "b2.log~1b")),
        ),
        Preset(
            "kip-966", "acks=all loses a record before KIP-966",
            f"mutation=last-replica-stays&{LAST_REPLICA}",
            "All brokers store record a. B2 and B3 fall out of sync, and B1 loses power. As the "
            "last replica standing, B1 leads again with an empty log, and the others delete the "
            "record.",
            "Fix the bug: B3 remains an eligible leader replica (ELR) and leads with record a.",
            action=Action("Fix the bug", LAST_REPLICA,
                ("durability", "b3.role=leader", "b1.log~1a")),
        ),
    )  # fmt: skip
