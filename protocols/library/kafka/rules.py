"""Kafka replication: a broker, as the leader and as a follower.

The other roles are in controller.py and producer.py, and the messages in messages.py.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import (
    Explanation,
    Node,
    buffered,
    durable,
    recovered,
    request,
    started,
    timeout,
    upon,
)
from protocols.services.replicated_log import last_term as last_epoch
from protocols.services.replicated_log import term_of as epoch_of

from . import narration
from .messages import (
    BROKERS,
    CONTROLLER,
    FIRST_LEADER,
    NOT_LEADER,
    PRODUCER,
    TOO_FEW_REPLICAS,
    AlterIsr,
    Diverged,
    Fetch,
    Fetched,
    Heartbeat,
    Metadata,
    Produce,
    Produced,
    Refused,
    Register,
    ShuttingDown,
)

if TYPE_CHECKING:
    from . import Kafka

LEADER, FOLLOWER, STARTING, STOPPED = "leader", "follower", "starting", "stopped"


def end_of_epoch(log: Sequence[str], epoch: int) -> int:
    """The number of records from this epoch and earlier ones."""
    return sum(epoch_of(record) <= epoch for record in log)


class Broker(Node["Kafka"], added=("numbers",)):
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
    numbers: dict[int, int] = {}  # unconfirmed offset -> the producer's number, unless that is 0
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
            self.send(
                CONTROLLER, Register(self.broker_epoch, self.clean), narration.why_register(self)
            )
        else:
            heartbeat = Heartbeat(self.broker_epoch, self.partition_epoch)
            self.send(CONTROLLER, heartbeat, narration.why_heartbeat(self))
        self.set_heartbeat_timer()

    def set_heartbeat_timer(self) -> None:
        self.set_timer("heartbeat", self.protocol.h, why="the controller expects heartbeats")

    @upon(Metadata)
    def on_metadata(self, sender: str, metadata: Metadata) -> None:
        """{self} adopts the leader and the ISR that the controller announces."""
        is_registered = self.role != STARTING or (self.id, self.broker_epoch) in metadata.unfenced
        if self.role == STOPPED:
            self.because(narration.why_miss_message(self))
        elif is_registered and metadata.partition_epoch > self.partition_epoch:
            self.because(narration.why_adopt(self, metadata))
            self.adopt(metadata)
        else:
            self.because(narration.why_ignore_metadata(self))

    def adopt(self, metadata: Metadata) -> None:
        is_new = (metadata.leader, metadata.leader_epoch) != (self.leader, self.leader_epoch)
        self.clean = True  # the controller knows of every earlier unclean shutdown
        self.leader, self.leader_epoch = metadata.leader, metadata.leader_epoch
        self.partition_epoch, self.running = metadata.partition_epoch, dict(metadata.unfenced)
        self.isr, self.proposed_isr = metadata.isr, ()
        self.cancel_timer("proposal", why="newer metadata decides the proposed ISR change")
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
            self.because(narration.why_truncate_at_watermark(self))
            self.truncate(self.high_watermark)
            self.trusts_log = True
        self.send_fetch(narration.why_follow(self))

    # The leader

    @upon(Produce)
    def on_produce(self, sender: str, produce: Produce) -> None:
        """{self} appends record {value} to its log."""
        waits_for_all = self.protocol.acks == "all"
        if self.role == STOPPED:
            self.because(narration.why_miss_message(self))
            return
        if self.role != LEADER:
            self.refuse(produce.value, NOT_LEADER, narration.why_refuse_as_follower(self, produce))
            return
        if waits_for_all and not self.has_min_isr():
            self.refuse(
                produce.value, TOO_FEW_REPLICAS, narration.why_refuse_small_isr(self, produce)
            )
            return
        offset = len(self.log)
        self.append([f"{self.leader_epoch}{produce.value}"])
        if produce.number:
            self.numbers[offset] = produce.number
        if waits_for_all:
            self.unconfirmed.append(offset)
        else:
            # With acks=1, a confirmed record can be lost.
            self.confirm(offset, narration.why_confirm_at_once(self))
        self.advance_high_watermark()
        self.answer_fetches()

    def confirm(self, offset: int, why: Explanation) -> None:
        self.send(PRODUCER, Produced(offset, self.log[offset], self.numbers.pop(offset, 0)), why)

    def refuse(self, value: str, error: str, why: Explanation) -> None:
        self.because(why)
        self.send(PRODUCER, Refused(value, error), why)

    def refuse_unconfirmed(self, error: str, why: str) -> None:
        for offset in self.unconfirmed:
            self.send(PRODUCER, Refused(self.log[offset][-1], error), why)
        self.unconfirmed, self.numbers = [], {}

    @upon(Fetch)
    def on_fetch(self, sender: str, fetch: Fetch) -> None:
        """{self} notes how far {sender} stores the log, and sends it the records that it lacks."""
        progress = (fetch.broker_epoch, fetch.offset)
        position = (fetch.leader_epoch, fetch.offset, fetch.last_epoch)
        if self.role != LEADER or fetch.leader_epoch != self.leader_epoch:
            self.because(narration.why_ignore_other_epoch(self, sender, fetch))
        elif progress < self.fetched.get(sender, progress):
            self.narrate(f"{self.title} ignores a late fetch of {self.name_of(sender)}.")
        elif divergence := self.divergence(fetch):
            why = narration.why_diverged(self, sender, fetch)
            self.because(why)
            self.send(sender, Diverged(position, *divergence), why)
        else:
            self.because(narration.why_note_fetch(self, sender, fetch))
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
        self.send(follower, reply, narration.why_answer_fetch(self, follower, reply))

    def has_min_isr(self) -> bool:
        return len(self.isr) >= self.protocol.min_isr

    def stored_by(self, broker: str) -> int:
        """How many records the broker is known to store."""
        return len(self.log) if broker == self.id else self.fetched.get(broker, (0, 0))[1]

    def advance_high_watermark(self) -> None:
        """The controller may have accepted a proposed ISR already, so its members count too."""
        if not self.has_min_isr():
            self.refuse_unconfirmed(TOO_FEW_REPLICAS, narration.isr_is_too_small(self))
            return
        stored = min(map(self.stored_by, self.isr + self.proposed_isr))
        if stored <= self.high_watermark:
            return
        why = narration.why_commit(self, stored)
        self.because(why)
        self.high_watermark = stored
        while self.unconfirmed and self.unconfirmed[0] < stored:
            self.confirm(self.unconfirmed.pop(0), why)
        self.answer_fetches()

    def set_lag_timer(self, follower: str) -> None:
        self.set_timer(
            f"lag_{follower}", self.protocol.lag, why=narration.why_watch_lag(self, follower)
        )

    @timeout(*(f"lag_{broker}" for broker in BROKERS), title="lag timeout", countdown=True)
    def on_lag_timeout(self, timer: str) -> None:
        """{self} finds that a follower lags."""
        follower = timer.removeprefix("lag_")
        self.because(narration.why_lagging(self, follower))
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
        self.send(
            CONTROLLER,
            AlterIsr(self.partition_epoch, self.proposed_isr),
            narration.why_propose(self),
        )
        self.set_timer(
            "proposal", self.protocol.h, why="the proposed ISR change or its answer may get lost"
        )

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
        """{self} resends its fetch."""
        self.send_fetch(narration.why_repeat_fetch(self))

    def position(self) -> tuple[int, int, int | None]:
        """What a fetch says now. A reply to any other fetch is outdated."""
        return self.leader_epoch, len(self.log), None if self.trusts_log else last_epoch(self.log)

    def send_fetch(self, why: Explanation) -> None:
        assert self.leader is not None
        epoch, offset, last = self.position()
        fetch = Fetch(epoch, self.broker_epoch, offset, last, self.high_watermark)
        self.send(self.leader, fetch, why)
        self.set_timer(
            "fetch", self.protocol.h, why="a follower must fetch regularly to stay in sync"
        )

    @upon(Fetched)
    def on_fetched(self, sender: str, reply: Fetched) -> None:
        """{self} appends the fetched records to its log, and fetches again."""
        if sender != self.leader or reply.fetch != self.position():
            self.because(narration.why_ignore_reply(self, sender))
            return
        if not reply.records and reply.high_watermark <= self.high_watermark:
            self.because(narration.why_ignore_reply(self, sender))
            return
        self.because(narration.why_store(self, reply))
        self.high_watermark = max(self.high_watermark, reply.high_watermark)
        self.append(reply.records)
        self.send_fetch(narration.why_fetch_more(self))

    @upon(Diverged)
    def on_diverged(self, sender: str, reply: Diverged) -> None:
        """{self} truncates its log where it differs from the log of {sender}."""
        if sender != self.leader or reply.fetch != self.position():
            self.because(narration.why_ignore_reply(self, sender))
            return
        end = min(reply.end, end_of_epoch(self.log, reply.epoch))
        if self.mutated("end-without-epoch"):
            end, self.trusts_log = reply.end, True
        self.because(narration.why_truncate(self, end))
        self.truncate(end)
        self.send_fetch(narration.why_fetch_more(self))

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
