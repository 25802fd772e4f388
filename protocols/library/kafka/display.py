"""Kafka replication: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    message_phase,
    state_view,
    step_label,
    step_quorum,
)
from protocols.services.replicated_log import term_of as epoch_of

from .controller import Controller
from .messages import (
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
    Register,
)
from .narration import names, records_in_words
from .producer import Producer
from .rules import FOLLOWER, LEADER, STARTING, STOPPED, Broker

if TYPE_CHECKING:
    from . import Kafka

REQUEST_LABELS = {"produce": "", "shut_down": "shuts down cleanly", "start": "is told to start"}
RECENT_RECORDS = 16  # the button sends a value again only after more records than these


@display_of(Produced).in_words
def produced_in_words(message: Produced, name_of: Callable[[str], str]) -> str:
    return f"I confirm record {message.record[-1]}; it has offset {message.offset}"


@display_of(Produced).drawn_as
def produced_drawn_as(message: Produced, sending: Sending) -> Arrow:
    return Arrow(f"{message.record[-1]} is confirmed", f"epoch {epoch_of(message.record)}")


@display_of(Fetch).in_words
def fetch_in_words(message: Fetch, name_of: Callable[[str], str]) -> str:
    last = f"; my last record is from epoch {message.last_epoch}" if message.last_epoch else ""
    return f"Send me the records from offset {message.offset} on{last}"


@display_of(Fetch).drawn_as
def fetch_drawn_as(message: Fetch, sending: Sending) -> Arrow:
    cause, epoch = sending.cause, f"epoch {message.leader_epoch}"
    is_idle = cause is None or (isinstance(cause, Fetched) and not cause.records)
    if sending.is_lie:
        # Where the label does not fit beside the lie's tag, the page keeps what follows the colon.
        return Arrow(f"Fetch: offset {message.offset}", epoch, reply=True)
    # The logs can only differ if the follower's last record is from an earlier leader.
    is_earlier = message.last_epoch and message.last_epoch < message.leader_epoch
    last = f", last epoch {message.last_epoch}" if is_earlier else ""
    return Arrow(f"Fetch at offset {message.offset}{last}", epoch, reply=not is_idle, quiet=is_idle)


@display_of(Fetched).in_words
def fetched_in_words(message: Fetched, name_of: Callable[[str], str]) -> str:
    watermark = f"high watermark is offset {message.high_watermark}"
    if not message.records:
        return f"The {watermark}"
    return f"Append {records_in_words(message.records)}; the {watermark}"


@display_of(Fetched).drawn_as
def fetched_drawn_as(message: Fetched, sending: Sending) -> Arrow:
    """An idle follower's repeated fetch often crosses a new record, which then travels twice."""
    epoch, fetch = f"epoch {message.fetch[0]}", sending.cause
    is_repeated = (
        isinstance(fetch, Fetch) and fetch.offset == fetch.high_watermark == message.high_watermark
    )
    if is_repeated and not sending.is_lie:
        # A lie's remark quotes this label as what an honest leader would have sent.
        content = f": {records_in_words(message.records)}" if message.records else ""
        return Arrow(f"repeated Fetch reply{content}", epoch, quiet=True)
    if message.records:
        return Arrow(f"Fetch reply: {records_in_words(message.records)}", epoch)
    return Arrow(f"high watermark {message.high_watermark}", epoch, reply=True)


@display_of(Diverged).in_words
def diverged_in_words(message: Diverged, name_of: Callable[[str], str]) -> str:
    if not message.end:
        return "My log has none of your records"
    return f"My log differs from yours; my epoch {message.epoch} ends before offset {message.end}"


@display_of(Diverged).drawn_as
def diverged_drawn_as(message: Diverged, sending: Sending) -> Arrow:
    ends = f"epoch {message.epoch} ends before offset {message.end}"
    return Arrow(ends if message.end else "no record matches", f"epoch {message.fetch[0]}")


@display_of(AlterIsr).in_words
def alter_isr_in_words(message: AlterIsr, name_of: Callable[[str], str]) -> str:
    return f"Change the ISR to {names(message.isr)}"


@display_of(AlterIsr).drawn_as
def alter_isr_drawn_as(message: AlterIsr, sending: Sending) -> Arrow:
    return Arrow(f"proposes ISR {_set(message.isr)}")


@display_of(Register).in_words
def register_in_words(message: Register, name_of: Callable[[str], str]) -> str:
    return f"I have restarted after {'a clean' if message.clean else 'an unclean'} shutdown"


@display_of(Register).drawn_as
def register_drawn_as(message: Register, sending: Sending) -> Arrow:
    return Arrow(f"Register: {'clean' if message.clean else 'unclean'} shutdown")


@display_of(Metadata).in_words
def metadata_in_words(message: Metadata, name_of: Callable[[str], str]) -> str:
    if message.leader is None:
        return "The partition has no leader"
    leads = f"{name_of(message.leader)} leads epoch {message.leader_epoch}"
    return f"{leads}, and the ISR is {names(message.isr)}"


@display_of(Metadata).drawn_as
def metadata_drawn_as(message: Metadata, sending: Sending) -> Arrow:
    is_reply = isinstance(sending.cause, FindLeader | Heartbeat)  # else an announcement to all
    if message.leader is None:
        return Arrow("no leader", reply=is_reply)
    label = f"{sending.name_of(message.leader)} leads; ISR {_set(message.isr)}"
    if isinstance(sending.cause, AlterIsr):
        label = f"{'refused: ' * (sending.cause.isr != message.isr)}ISR is {_set(message.isr)}"
    return Arrow(label, f"epoch {message.leader_epoch}", reply=is_reply)


@message_phase
def phases(protocol: Kafka, message: Message, sending: Sending) -> Phase | None:
    """Only the controller's announcement names an epoch, which would else seem to begin anew."""
    if isinstance(message, AlterIsr) or isinstance(sending.cause, AlterIsr):
        return Phase("ISR change")
    arrow = message.drawn_as(sending)
    if isinstance(message, Metadata) and arrow.colour:
        return Phase(arrow.colour.capitalize(), colour=arrow.colour)
    if isinstance(message, Produce | Fetch | Fetched | Diverged | Produced) and not arrow.quiet:
        return Phase("Replication")
    return None


@step_label
def labels(protocol: Kafka, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    if step.request == "move":
        return f"is told to elect {me.name_of(step.args['to'])}"
    if step.request:
        return REQUEST_LABELS[step.request]
    if isinstance(me, Broker) and step.message and (deleted := was.log[len(me.log) :]):
        what = records_in_words([record[-1] for record in deleted])
        return Cell(deleted[0], f"epoch {epoch_of(deleted[0])}", GONE, f"deletes {what}")
    if isinstance(step.message, Fetched) and (new := me.log[len(was.log) :]):
        what = records_in_words([record[-1] for record in new])
        return Cell("", f"epoch {epoch_of(new[-1])}", FINAL, f"appends {what}")
    if isinstance(me, Broker) and isinstance(step.message, Produce) and me.log != was.log:
        verb = "appends and commits" if me.high_watermark == len(me.log) else "appends"
        return Cell("", f"epoch {epoch_of(me.log[-1])}", FINAL, f"{verb} {me.log[-1]}")
    if committed := _committed_as_leader(step):
        what = records_in_words(committed) if committed[1:] else committed[0]
        return Cell("", f"epoch {epoch_of(committed[-1])}", FINAL, f"commits {what}")
    if isinstance(step.message, Diverged):
        return "deletes nothing"
    timer, _, broker = step.timer.partition("_")
    if broker:
        name = me.name_of(broker)
        if broker not in was.isr:
            return f"{name}'s session times out" if timer == "session" else ""
        return (
            f"removes silent {name} from the ISR" if timer == "session" else f"{name} lags too long"
        )
    return "" if timer in ("heartbeat", "fetch") else None


def _committed_as_leader(step: Step) -> Sequence[str]:
    """The records over which a message lets the leader raise its high watermark."""
    me = step.after
    if not (isinstance(me, Broker) and me.role == LEADER and step.message):
        return ()
    return me.log[step.before.high_watermark : me.high_watermark]


@step_quorum
def quorums(protocol: Kafka, step: Step) -> Quorum | None:
    """Finds the replicas that let the leader raise the high watermark: the whole ISR.

    They are not called copies, because the leader counts their offsets and not their records.
    """
    was, me = step.before, step.after
    if not _committed_as_leader(step):
        return None
    # The members of an open proposal count too. Metadata settles it, and a new one comes too late.
    proposed = () if isinstance(step.message, Metadata) else was.proposed_isr
    members = {*me.isr, *proposed}
    return Quorum("replicas", members, len(members))


@display_of(Producer).shown_as
def producer_shown_as(me: Producer) -> Status:
    return Status(f"acks={me.protocol.acks}")


@display_of(Producer).waits_for
def producer_waits_for(me: Producer) -> Waits | None:
    if not me.waiting:
        return None
    return Waits(f"the confirmation of {records_in_words(me.waiting)}", (me.leader,))


@display_of(Broker).shown_as
def broker_shown_as(me: Broker) -> Status:
    epoch = f"epoch {me.leader_epoch}"
    if me.role == LEADER:
        return Status(LEADER, epoch, Lasting.HOLDING, f"elected for {epoch}", epoch)
    if me.role in (STARTING, STOPPED):
        return Status(me.role)
    return Status(FOLLOWER, epoch, colour=epoch) if me.leader else Status(FOLLOWER, "no leader")


@display_of(Broker).waits_for
def broker_waits_for(me: Broker) -> Waits | None:
    if me.role == STOPPED:
        return None
    if me.role == STARTING:
        return Waits("its registration", (CONTROLLER,))
    if me.role == FOLLOWER:
        return None if me.leader else Waits("the election of a leader", (CONTROLLER,))
    if me.proposed_isr:
        return Waits(f"the change of the ISR to {names(me.proposed_isr)}", (CONTROLLER,))
    if not me.has_min_isr():
        outside = tuple(one for one in me.protocol.brokers if one not in me.isr)
        return Waits("a follower to catch up and join the ISR", outside)
    behind = tuple(one for one in me.isr if me.stored_by(one) < len(me.log))
    if behind and me.high_watermark < len(me.log):
        replicas = Quorum("replicas", {*me.isr} - {*behind}, len(me.isr))
        return Waits(f"a fetch from offset {len(me.log)}", behind, replicas)
    return None


@display_of(Controller).shown_as
def controller_shown_as(me: Controller) -> Status:
    leads = f"{me.name_of(me.leader)} leads" if me.leader else "no leader"
    return Status(leads, f"{len(me.isr)} in sync")


@display_of(Controller).waits_for
def controller_waits_for(me: Controller) -> Waits | None:
    if me.leader:
        return None
    return Waits("a broker that may become the leader", me.eligible())


def _set(brokers: Sequence[str]) -> str:
    """`B1, B2`, where the room is short."""
    return ", ".join(brokers).upper() or "empty"


def _log_cells(broker: Broker) -> dict[int, Cell]:
    committed = broker.high_watermark
    return {at: _record_cell(record, at < committed) for at, record in enumerate(broker.log)}


@lru_cache(1024)
def _record_cell(record: str, is_final: bool) -> Cell:
    return Cell(record, epoch_of(record), FINAL if is_final else HELD)


def _membership(controller: Controller, broker: Broker) -> str:
    if broker.id == controller.leader:
        return LEADER if broker.role == LEADER else "elected"
    if broker.id in controller.isr:
        return "in ISR"
    return "in ELR" if broker.id in controller.elr else "not in ISR"


def most_repeated(records: Sequence[str]) -> tuple[str, int]:
    """The most frequent value among the recent records, and how often it occurs."""
    values = Counter(record[-1] for record in records[-RECENT_RECORDS:])
    value = max(values, key=values.__getitem__, default="")
    recent = range(len(records) - RECENT_RECORDS, -1, -1)
    start = next((at for at in recent if at == 0 or records[at - 1][-1] != value), 0)
    return value, sum(record[-1] == value for record in records[start:])


def result_of(protocol: Kafka, view: View) -> str:
    """Who leads, what was confirmed, and which recent record is stored more than once."""
    controller = view.get(CONTROLLER, Controller)
    confirmed = dict.fromkeys(view.get(PRODUCER, Producer).confirmed)  # a reply may arrive twice
    values = [record[-1] for _, record in confirmed]
    kept = "No record is confirmed"
    if values:
        kept = f"Kafka has confirmed and kept {records_in_words(values)}"
    leads = "No live broker leads."
    running = protocol.running_brokers(view)
    if leader := next((one for one in running if one.id == controller.leader), None):
        leads = f"{leader.title} leads epoch {controller.leader_epoch}."
        value, copies = most_repeated(leader.log)
        if copies > max(1, values.count(value)):  # confirmed copies are already counted
            times = "twice" if copies == 2 else f"{copies} times"
            kept += f", but {leader.title} stores record {value} {times}"
    return as_far_as_fits(f"{kept}.", leads)


@state_view(
    "What is in each log?", columns="offset", colour="epoch {}", final="committed",
    held="not committed here",
)  # fmt: skip
def logs(protocol: Kafka, view: Scene) -> Grid:
    """The logs above what the producer was told."""
    controller, producer = view.get(CONTROLLER, Controller), view.get(PRODUCER, Producer)
    confirmed = {at: _record_cell(record, True) for at, record in producer.confirmed}
    notes = {one.id: _membership(controller, one) for one in view.up(Broker)}
    logs = view.by_node(Broker, _log_cells)
    if not confirmed and not any(logs.values()):
        confirmed = {0: Cell(state=MISSING)}  # offsets count from 0
    caption = "1a is record a from epoch 1. ISR: in-sync replicas."
    value, copies = most_repeated(max((one.log for one in view.each(Broker)), key=len))
    if protocol.retries and copies > 1:
        retry = "The Producer is not idempotent, so a retry adds a copy."
        caption = f"Record {value} is stored {copies} times. {retry}"
    if any(
        one in controller.elr and one not in (controller.leader, *controller.isr) for one in notes
    ):
        caption += " ELR: eligible leaders."
    return Grid(
        {**logs, PRODUCER: confirmed},
        result=PRODUCER,
        titles={PRODUCER: "Confirmed"},
        notes={**notes, PRODUCER: f"acks={protocol.acks}"},
        caption=caption,
    )
