"""Kafka replication: the ids of the nodes, and the messages between them."""

from __future__ import annotations

from typing import Final

from protocols.kernel import Message

PRODUCER, CONTROLLER = "p", "c"
BROKERS: Final = ("b1", "b2", "b3", "b4", "b5")
FIRST_LEADER: Final = BROKERS[0]
NOT_LEADER, TOO_FEW_REPLICAS = "not the leader", "not enough replicas"


class Produce(Message, label="Produce {value}", says="Append record {value}", added=("number",)):
    """The producer sends a record to the broker that it believes to be the leader."""

    value: str
    number: int  # tells records with the same value apart


class Produced(Message, added=("number",)):
    """The leader confirms a record to the producer."""

    offset: int
    record: str
    number: int  # from the Produce message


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


class Fetched(Message):
    """The leader answers a fetch with new records and its high watermark."""

    fetch: tuple[int, int, int | None]  # the leader epoch, offset and last epoch of the fetch
    records: tuple[str, ...]
    high_watermark: int


class Diverged(Message):
    """The leader tells a follower that their logs differ, and where an epoch ends in its log."""

    fetch: tuple[int, int, int | None]
    epoch: int
    end: int


class AlterIsr(Message):
    """The leader asks the controller to change the in-sync replicas."""

    partition_epoch: int
    isr: tuple[str, ...]


class Heartbeat(Message, label="heartbeat", says="I am running", quiet=True):
    """A broker tells the controller that it is running, and which metadata it has."""

    broker_epoch: int
    partition_epoch: int


class Register(Message):
    """A broker tells the controller that it has restarted, and whether it may have lost records."""

    broker_epoch: int
    clean: bool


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
