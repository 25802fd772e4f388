"""A Kafka partition: the leader confirms a record when all in-sync replicas have fetched it.

## The idea

Kafka stores each partition of a topic as a log on several brokers. One broker is the leader and
appends the records of producers. The other brokers are followers and fetch the records from the
leader. Kafka does not use majorities to replicate a partition. Instead, a controller keeps a list
of the in-sync replicas (ISR). The leader confirms a record when every member of the ISR has it, and
the controller elects the next leader from the ISR.

## Can acks=all lose a confirmed record?

Even with acks=all, a confirmed record can be lost in the following cases. Each case has a scenario.

- With unclean.leader.election.enable, a broker that lacks a confirmed record can become the leader.
  Unclean leader election is off by default since Kafka 0.11.
- With min.insync.replicas=1, which is Kafka's default, the ISR can shrink until it contains only
  the leader. The leader then confirms a record of which it has the only copy, and can lose that
  copy.
- Brokers confirm records that are only in the page cache. A power loss of all brokers that store a
  record therefore deletes the record, unless flush.messages=1.
- Without eligible leader replicas (KIP-966), one power loss can delete a record if the last member
  of the ISR loses power. Kafka 4.0 added the feature, and new clusters use it by default since
  Kafka 4.1.
- With eligible leader replicas, one power loss can still delete a record if the other brokers that
  could lead have crashed. The controller cannot tell a crash from a power loss, so it assumes that
  any restarted broker may have lost records.
- Before KIP-101 (Kafka 0.11), two quick changes of the leader were enough to lose a record.

Apart from these cases, this model loses no record that was confirmed with acks=all, as long as
fewer than min.insync.replicas brokers have an unclean shutdown: a crash or a power loss. Network
partitions, lost or late messages, and crashes without a power loss can stop the brokers from
accepting records, but cannot delete a confirmed record.

## Copying records

A follower asks the leader for the records that follow the end of the follower's log. A fetch at
offset 3 thus also tells the leader that the follower stores offsets 0 to 2. If the leader has
nothing new, it delays its reply to the fetch. Here a follower resends an unanswered fetch. If a
follower resends a fetch while the reply is in transit, the leader answers twice even without a
fault. The follower ignores the second reply, which is drawn as a grey line.

The high watermark is the offset below which all members of the ISR store the log. The records below
the high watermark are committed, and consumers may read them. Since Kafka 3.7, the leader raises
the high watermark only while the ISR has at least min.insync.replicas members. Followers learn the
high watermark from the leader's replies, so a follower's high watermark is often lower than the
leader's.

With acks=1, the leader confirms a record as soon as it has appended it. With acks=all, the leader
confirms a record when it is committed, and refuses records while the ISR is too small.

## Changing the ISR and the leader

The leader asks the controller to remove a lagging follower from the ISR, and to add a follower that
has caught up. Until the controller has answered, the leader waits for the members of both the old
and the new ISR. The controller fences a broker whose heartbeats stop: the broker leaves the ISR and
cannot lead. A broker that restarts leaves the ISR too.

While the ISR is too small, no record is committed. If the ISR is too small after a broker's
removal, that broker therefore still has every committed record. Such a broker becomes an eligible
leader replica (ELR). The controller elects the leader from the ISR or, if the ISR is empty, from
the ELR. If the ISR and the ELR are both empty, the controller waits for the last leader to return,
although that broker may have lost records.

A controlled shutdown flushes the log and leaves a mark on the disk. A broker that starts without
the mark of a controlled shutdown reports an unclean shutdown and leaves the ELR. A crashed process
has lost no record, because the page cache survives, but the broker cannot know that.

## Repairing a log

Each election starts a new leader epoch, and each record carries the epoch in which it was appended.
A fetch names the epoch of the follower's last record. If the logs diverge, the leader finds the
latest epoch in its log that is not above the epoch in the fetch. The leader replies with that epoch
and its end offset. The follower truncates its log at the end of that epoch in the leader's log or
in its own, whichever is earlier, and fetches again.

## How this model differs from its source

This model follows Vanlightly's description of Kafka's replication protocol with KIP-966.

- There is one partition and one controller, which never loses its data. Kafka replicates the
  controller with Raft, which does need a majority. There are no consumers, transactions,
  reassignments or log retention.
- The producer learns which broker leads from the controller, not from a broker. With “Repeat
  records”, as in free play, the producer resends an unconfirmed record, so the log may contain the
  record twice. Kafka's idempotent producer (enable.idempotence), which prevents duplicate records,
  is not modelled.
- With “Resend records”, the producer numbers its records, and each confirmation carries the
  record's number. Without “Resend records”, the producer tells its records apart only by their
  values.
- The operating system never flushes the page cache by itself.
- In a controlled shutdown, a broker stops without waiting for the controller to move the
  leadership. The controller then keeps the broker fenced until the broker starts again.
- If the ISR becomes too small, the leader refuses the records that wait for their confirmation.
  Since Kafka 3.7, a real leader instead keeps such records waiting until their requests time out.
  Both here and in Kafka, the unconfirmed records stay in the log, and may be committed later.
- If the ISR and the ELR are empty, Vanlightly's description lets the controller compare the
  brokers' logs to find the best leader. An election that compares logs loses no committed record if
  fewer than min.insync.replicas brokers lose power, no matter how many brokers crash. This model
  does not compare logs but waits for the last leader to return, as Kafka 4.1 does.
- Here each broker counts its own restarts to get its broker epoch. The partition epoch, the version
  number of the partition's metadata, also grows when a broker is fenced or returns. In Kafka, the
  controller assigns broker epochs and checks them separately. Kafka's controller also refuses a
  restarted broker until the broker's old session has expired; here a new registration ends the old
  session.
- Each deliberate bug changes one rule of this model. A deliberate bug does not reproduce an old
  release of Kafka.

## What to look for

- A record is written as its leader epoch and its value: 2c is record c from epoch 2.
- The last row of “What is in each log?” shows the records that were confirmed to the producer.
- Crash a follower: the leader confirms nothing until the follower has left the ISR.
- Crash both followers: the leader refuses records, because the ISR is too small.
- Select a broker to shut it down cleanly and to start it again. Compare a clean shutdown with a
  crash.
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

from itertools import combinations

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    HardwareFault,
    Mutation,
    Protocol,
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
from protocols.services.replicated_log import common_prefix
from protocols.services.replicated_log import term_of as epoch_of

from .._shared.texts.verb_agreement import with_verb
from . import display, lies, situation
from .controller import Controller
from .messages import (
    BROKERS,
    CONTROLLER,
    PRODUCER,
    AlterIsr,
    Diverged,
    Fetch,
    Fetched,
    FindLeader,
    Heartbeat,
    Metadata,
    Produce,
    Produced,
    Refused,
    Register,
    ShuttingDown,
)
from .narration import isr_is_too_small, records_in_words
from .presets import PRESETS
from .producer import Producer
from .rules import LEADER, STOPPED, Broker


def _has_confirmation(_: Kafka, view: View) -> bool:
    return bool(view.get(PRODUCER, Producer).confirmed)


def _has_commit(_: Kafka, view: View) -> bool:
    return any(one.high_watermark for one in view.honest(Broker))


class Kafka(Protocol, parts=(display, lies, situation)):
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
        False, varied=(True,), label="Flush every record (flush.messages=1)",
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
        help="The number of ticks between two heartbeats of a broker. A follower resends an "
        "unanswered fetch after the same time.",
    )  # fmt: skip
    retries: bool = switch(
        False, label="Resend records (retries)", added=True,
        help="The producer resends its unconfirmed records after a timeout, and when the leader "
        "changes.",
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

    def running_brokers(self, view: View) -> list[Broker]:
        return [one for one in view.up(Broker) if one.role != STOPPED]

    @usual_request("produce", "Send a record", "")
    def producers(self, view: View) -> list[Producer]:
        return list(view.each(Producer))

    @safety(
        "A confirmed record is never lost: a broker stores it, and so does every later leader",
        title="Durability",
        premise=_has_confirmation,
        trusts=(Producer,),
    )
    def durability(self, view: View) -> str | None:
        """A leader that does not know yet of its successor need not have the newer records."""
        brokers = view.honest(Broker)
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
        cells[leader.id, offset] = f"leads without record {record[-1]}"
        if leader.log[offset:] and epoch_of(other := leader.log[offset]) == epoch_of(record):
            # The leader's cell keeps its mark of Log matching, so this mark must name both records.
            cells[PRODUCER, offset] += f", but {leader.title} has {other[-1]}"
        said, elected = f"{confirmed}, but {lacks}.", f"{leader.id}.role"
        steps = {(leader.id, offset): elected}
        return Violation(said, "p.confirmed", elected, cells=cells, steps=steps)

    @safety(
        "Any two logs have the same records at all offsets below both high watermarks",
        title="Log matching",
        premise=_has_commit,
    )
    def log_matching(self, view: View) -> str | None:
        """Covers the logs of crashed brokers too."""
        for one, other in combinations(view.honest(Broker), 2):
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
        controller, up = view.get(CONTROLLER, Controller), self.running_brokers(view)
        current = (one for one in up if one.leader_epoch == controller.leader_epoch)
        leader = next((one for one in current if one.role == LEADER), None)
        if leader is None or controller.leader is None:
            return "No live broker leads in the Controller's latest epoch."
        if not leader.has_min_isr():
            return f"{leader.title} cannot commit: {isr_is_too_small(leader)}."
        if outside := [one for one in up if one.id not in leader.isr]:
            who = with_verb([one.title for one in outside], "is", "are")
            if missed := leader.log[max(len(one.log) for one in outside) : leader.high_watermark]:
                lacked = records_in_words(missed)
                return f"{who} left outside the ISR, without the committed {lacked}."
            return f"{who} not in the ISR."
        end = len(leader.log)
        if behind := [one.title for one in up if not one.high_watermark == len(one.log) == end]:
            return f"{with_verb(behind)} not yet committed the log of the leader, {leader.title}."
        if waiting := view.get(PRODUCER, Producer).waiting:
            return f"Producer has no answer for {records_in_words(waiting)}."
        return None

    @witness(
        "A situation to look for: the ISR is too small, so the leader commits nothing",
        title="Too few in-sync replicas",
    )
    def small_isr(self, view: View) -> str | None:
        """Violates nothing: Kafka gives up availability to keep the committed records."""
        leaders = (one for one in view.up(Broker) if one.role == LEADER and not one.has_min_isr())
        return next(
            (f"{one.title} cannot commit: {isr_is_too_small(one)}." for one in leaders), None
        )

    free_play = FreePlay("retries=1&do=request:p:produce:value=a@2", introduction="replicated")

    presets = PRESETS
