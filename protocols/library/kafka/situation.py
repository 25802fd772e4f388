"""Kafka replication: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    listed,
    situation,
    try_this,
)
from protocols.services.replicated_log import common_prefix
from protocols.services.replicated_log import term_of as epoch_of

from .._shared.common.leader_situation import absent_from
from .._shared.texts.verb_agreement import with_verb
from .controller import Controller
from .display import most_repeated, result_of
from .messages import CONTROLLER, PRODUCER, Fetch, Fetched
from .narration import names, records_in_words
from .producer import Producer
from .rules import LEADER, STARTING, STOPPED, Broker

if TYPE_CHECKING:
    from . import Kafka

CONFIRMED_TICKS: Final = 6  # after a record is sent, all brokers know that it is committed


@situation
def how_things_stand(protocol: Kafka, view: NetworkView) -> str | Problem | None:
    if view.broken:
        return Problem("Broken", way_out=_safer_setting(protocol))
    if problem := _different_records(view):
        return problem
    controller = view.get(CONTROLLER, Controller)
    running = protocol.running_brokers(view)
    leader = next((one for one in running if one.id == controller.leader), None)
    if CONTROLLER in view.down | view.paused:
        if leader is None or leader.role != LEADER or leader.id in view.paused:
            problem = view.blocked(
                "no broker can become the leader", CONTROLLER, [], kind="no controller"
            )
            return _if_awaited(protocol, view, problem)
    elif leader is None or not view.reaches(leader, controller):
        return _without_leader(protocol, view, controller)
    if leader.role != LEADER:
        told = view.blocked(
            f"{leader.title} does not learn that it leads", leader, [controller], kind="untold"
        )
        said = f"{leader.title} is elected, but has not learned that from the Controller yet."
        if leader.role == STARTING:
            said = f"{leader.title} has started, and waits for the Controller's answer."
        return _if_awaited(protocol, view, told) or said
    cannot_commit = _cannot_commit(protocol, view, leader)
    if cannot_commit and _may_commit_waiting_records(protocol, view, leader):
        return _isolated_producer(protocol, view, leader) or cannot_commit.sentence
    return (
        _if_awaited(protocol, view, cannot_commit)
        or _isolated_producer(protocol, view, leader)
        or _false_offset(protocol, view, leader)
        or _in_service(protocol, view, leader)
    )


def _different_records(view: NetworkView) -> Problem | None:
    """Epochs cannot reveal this difference, and Log matching covers only committed records."""
    for lie in view.lies(Fetched):
        sender, follower = view.get(lie.sender, Broker), view.get(lie.receiver, Broker)
        at = common_prefix(sender.log, follower.log)
        if at < min(len(sender.log), len(follower.log)):
            false, true = follower.log[at], sender.log[at]
            if epoch_of(false) == epoch_of(true):
                both = f"{false} on {follower.title}, but {true} on {sender.title}"
                said = f"The record at offset {at} is {both}."
                sides = (f"{sender.id}.log", f"{follower.id}.log")
                return Problem("Inconsistent", said, kind="logs", subjects=sides)
    return None


def _false_offset(protocol: Kafka, view: NetworkView, leader: Broker) -> str | Problem | None:
    """A leader believes an offset within its log, and from then on ignores lower ones."""
    for lie in view.lies(Fetch):
        follower, fetch = view.get(lie.sender, Broker), lie.message
        stored, believed = len(follower.log), leader.stored_by(follower.id)
        epochs = (leader.leader_epoch, follower.broker_epoch)
        if (fetch.leader_epoch, fetch.broker_epoch) != epochs or follower.id in view.down:
            continue
        if stored < believed and leader.fetched[follower.id][0] == follower.broker_epoch:
            name, record = follower.title, leader.log[stored][-1]
            said = (
                f"{leader.title} believes that {name} stores record {record}, but {name} does not."
            )
            risk = f"{name} may become the leader." if follower.id in leader.isr else ""
            said, sides = f"{said} {risk}".strip(), (f"{follower.id}.log", f"{leader.id}.fetched")
            return Problem("Inconsistent", said, kind=("offset", follower.id), subjects=sides)
        is_rejected = believed < stored == len(leader.log) < fetch.offset
        if is_rejected and view.connected(leader, follower):
            claims = f"{follower.title} claims a record that {leader.title} does not have"
            if leader.high_watermark < stored:
                said = f"{claims}, so {leader.title} cannot commit record {leader.log[-1][-1]}."
                return Problem("Waiting", said, kind=("rejected", follower.id))
            if follower.id not in leader.isr:
                return as_far_as_fits(
                    f"{claims}, and is not in the ISR.", result_of(protocol, view)
                )
    return None


def _if_awaited(
    protocol: Kafka, view: NetworkView, problem: Problem | None
) -> str | Problem | None:
    """Only a sentence if no record waits for its confirmation or its commit."""
    leaders = (one for one in protocol.running_brokers(view) if one.role == LEADER)
    is_uncommitted = any(len(one.log) > one.high_watermark for one in leaders)
    if problem is None or is_uncommitted or view.get(PRODUCER, Producer).waiting:
        return problem and problem._replace(
            sentence=as_far_as_fits(problem.sentence, _waiting_record(protocol, view))
        )
    return as_far_as_fits(problem.sentence, "A new record would have to wait.")


def _waiting_record(protocol: Kafka, view: NetworkView) -> str:
    waiting = view.get(PRODUCER, Producer).waiting
    for leader in (one for one in protocol.running_brokers(view) if one.role == LEADER):
        value, copies = most_repeated(leader.log[leader.high_watermark :])
        if protocol.retries and 0 < waiting.count(value) < copies:
            return f"Retries have left {copies} copies of record {value}."
    return "A record is waiting."


def _safer_setting(protocol: Kafka) -> WayOut | None:
    """With acks=all, clean elections and no bug, only a power loss can delete a record."""
    if any(map(protocol.mutated, protocol.mutations)):
        return None
    if protocol.acks == "1":
        return WayOut("Confirm with acks=all", parameters="acks=all")
    if protocol.unclean:
        return WayOut("No unclean elections", parameters="unclean=0")
    return None if protocol.fsync else WayOut("Flush every record", parameters="fsync=1")


def _in_service(protocol: Kafka, view: NetworkView, leader: Broker) -> str:
    said = result_of(protocol, view)
    if waiting := view.get(PRODUCER, Producer).waiting:
        said = f"The Producer waits for the confirmation of {records_in_words(waiting)}."
        said = as_far_as_fits(said, f"{leader.title} leads epoch {leader.leader_epoch}.")
    if CONTROLLER in view.down | view.paused:
        return as_far_as_fits(
            said, f"The Controller is {'down' if CONTROLLER in view.down else 'paused'}."
        )
    if PRODUCER in view.down:
        return as_far_as_fits(said, "The Producer is down.")
    if outside := [one.upper() for one in protocol.brokers if one not in leader.isr]:
        lags = f"{with_verb(outside, 'is', 'are')} not in the ISR."
        return as_far_as_fits(
            said, f"{leader.title} leads epoch {leader.leader_epoch}; {lags}", lags
        )
    return as_far_as_fits(said, absent_from(view, leader, list(view.each(Broker)), "brokers"))


def _without_leader(protocol: Kafka, view: NetworkView, controller: Controller) -> str | Problem:
    heard = [one.id for one in protocol.running_brokers(view) if view.reaches(one, controller)]
    eligible = protocol.brokers if protocol.unclean else controller.eligible()
    if set(heard).isdisjoint(eligible):
        if unaware := _unaware_leader(protocol, view):
            unheard = f"The Controller does not hear {unaware.title}, and hears no successor."
            return _isolated_producer(protocol, view, unaware) or as_far_as_fits(
                unheard, f"{unaware.title} still commits records."
            )
        said = (
            f"The Controller cannot elect a leader: only {names(tuple(sorted(eligible)))} may lead."
        )
        return _short_of(view, eligible, said, "no leader")
    if controller.leader is None:
        return "There is no leader. The Controller waits for a heartbeat of a broker that may lead."
    state = "is paused" if controller.leader in view.paused else "does not reach the Controller"
    state = "has shut down" if view.get(controller.leader, Broker).role == STOPPED else state
    state = "is down" if controller.leader in view.down else state
    said = f"{controller.leader.upper()}, the leader, {state}."
    return f"{said} The Controller elects another if the session times out."


def _unaware_leader(protocol: Kafka, view: NetworkView) -> Broker | None:
    """The Producer's leader, if its whole ISR still fetches from it."""
    running, epoch = protocol.running_brokers(view), view.get(PRODUCER, Producer).leader_epoch
    current = [one for one in running if one.leader_epoch == epoch]
    for leader in (one for one in current if one.role == LEADER and one.has_min_isr()):
        fetching = {s.id for s in current if s.leader == leader.id and view.connected(leader, s)}
        if {*leader.isr, *leader.proposed_isr} <= fetching:
            return leader
    return None


def _cannot_commit(protocol: Kafka, view: NetworkView, leader: Broker) -> Problem | None:
    """None also if the ISR will grow or shrink by itself until the leader can commit."""
    fetching = [
        one.id
        for one in protocol.running_brokers(view)
        if view.connected(leader, one) and _knows_leader(view, one, leader)
    ]
    if not view.connected(leader, CONTROLLER):
        if leader.has_min_isr() and {*leader.isr, *leader.proposed_isr} <= {*fetching}:
            return None
        consequence = f"{leader.title} can neither change the ISR nor commit new records"
        return view.blocked(consequence, leader, [CONTROLLER], kind="fixed ISR")
    in_sync = [one for one in fetching if view.reaches(one, CONTROLLER)]
    if len(in_sync) >= protocol.min_isr:
        return None
    missing = tuple(one for one in protocol.brokers if one not in in_sync)
    needs = f"it cannot keep {protocol.min_isr} replicas in sync"
    return _short_of(
        view, missing, f"{leader.title} cannot commit new records: {needs}.", "small ISR"
    )


def _may_commit_waiting_records(protocol: Kafka, view: NetworkView, leader: Broker) -> bool:
    """Whether enough brokers store them already, so that a smaller ISR can commit them."""
    uncommitted = [record[-1] for record in leader.log[leader.high_watermark :]]
    if not (uncommitted and view.connected(leader, CONTROLLER)):
        return False
    storing = [broker for broker in leader.isr if leader.stored_by(broker) >= len(leader.log)]
    waiting = view.get(PRODUCER, Producer).waiting
    return len(storing) >= protocol.min_isr and set(waiting) <= set(uncommitted)


def _knows_leader(view: NetworkView, broker: Broker, leader: Broker) -> bool:
    """Now, or after its next heartbeat."""
    knows = broker.role != STARTING and broker.leader_epoch == leader.leader_epoch
    return knows or view.connected(broker, CONTROLLER)


def _isolated_producer(protocol: Kafka, view: NetworkView, leader: Broker) -> Problem | None:
    """Without retries, the producer gives up by itself."""
    producer = view.get(PRODUCER, Producer)
    if not (protocol.retries and producer.waiting):
        return None
    if view.reaches(leader, producer) and {*producer.numbers} <= {*leader.numbers.values()}:
        return None  # the leader has the records, and their confirmations need only one direction
    needed = [leader.id] if producer.leader == leader.id else [leader.id, CONTROLLER]
    said = f"the Producer gets no confirmation of {records_in_words(producer.waiting)}"
    committed = {*enumerate(leader.log[: leader.high_watermark])} - {*producer.confirmed}
    if {record[-1] for _, record in committed}.issuperset(producer.waiting):
        said += f", which {leader.title} has committed"
    return view.blocked(said, producer, needed, kind="producer")


def _short_of(view: NetworkView, brokers: tuple[str, ...], sentence: str, kind: str) -> Problem:
    """A clean shutdown is a request and no fault, so Parley neither names nor repairs it."""
    stopped = [one for one in view.up(Broker) if one.id in brokers and one.role == STOPPED]
    if not stopped:
        return Problem("Waiting", sentence, kind=kind)
    titles = [one.title for one in stopped]
    start = WayOut(f"Start {listed(titles)}", tuple(f"request:{one.id}:start" for one in stopped))
    return Problem("Waiting", f"{sentence} {with_verb(titles)} shut down.", start, kind)


def _running_leader(view: NetworkView) -> str | None:
    leader = view.get(CONTROLLER, Controller).leader
    return None if leader in view.down else leader


@try_this(
    "The leader crashes", "situation~elects another", "situation~leads epoch",
    "situation=plain", when="now",
    saved="The leader crashed. The Controller elected a new one, and prefers the first "
    "in-sync replica, which has all committed records.",
)  # fmt: skip
def leader_crashes(protocol: Kafka, view: NetworkView) -> list[str] | str:
    leader = _running_leader(view)
    return [f"crash:{leader}"] if leader else "There is no leader."


@try_this("All followers crash", "small_isr", "situation=Waiting", when="now")
def followers_crash(protocol: Kafka, view: NetworkView) -> list[str] | str:
    leader = _running_leader(view)
    if leader is None:
        return "There is no leader."
    crashes = [f"crash:{one.id}" for one in view.up(Broker) if one.id != leader]
    return [*crashes, "request:p:produce:value=x"] if crashes else "No follower is running."


@try_this("All brokers lose power after a record", "durability=violated", "situation=Broken")
def power_fails(protocol: Kafka, view: NetworkView) -> list[str] | str:
    """The confirmed records are only in the page caches."""
    if not view.requested:
        return "Send a record first."
    running = [one.id for one in view.up(Broker)]
    losses = [f"powerloss:{one}@{CONFIRMED_TICKS}" for one in running]
    restarts = [f"recover:{one}@{CONFIRMED_TICKS + 2}" for one in running]
    return losses + restarts or "No broker is running."
