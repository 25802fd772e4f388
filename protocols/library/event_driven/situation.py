"""Event-driven services: how things stand, and the classic faults under “Try this”."""

from __future__ import annotations

from itertools import islice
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
from protocols.services.plain_names import plain_name
from protocols.services.publish_subscribe import QUEUE, SYNC, Ack, Deliver, PubAck, Publish

from .._shared.common.subjects import field_of_each
from .rules import (
    NO_ANSWER,
    POISON,
    Answer,
    Broker,
    Client,
    Command,
    Owner,
    Subscriber,
    event_for,
)

if TYPE_CHECKING:
    from . import EventDriven

USE_QUEUE: Final = WayOut("Use a queue", parameters="mode=queue")
USE_OUTBOX: Final = WayOut("Use an outbox", parameters="write=outbox")
ACK_LAST: Final = WayOut("Acknowledge last", parameters="ack_first=0")
KEEP_DEAD: Final = WayOut("Keep dead letters", parameters="dead_letters=1")
DEDUPLICATE: Final = WayOut("Turn on “Deduplication”", parameters="dedup=1")
USE_TOMBSTONES: Final = WayOut("Turn on “Tombstones”", parameters="tombstones=1")
NO_POISON: Final = WayOut("Create a valid user", parameters="story=user")


@situation
def how_things_stand(protocol: EventDriven, view: NetworkView) -> str | Problem:
    """Which event is stored where, and which node it waits for."""
    if view.broken:
        return Problem("Broken", way_out=_missing_precaution(protocol, view))
    broker = view.get("broker", Broker)
    dead = [pair for pair in broker.dead if _is_unprocessed(view, *pair)]
    if repairable := [
        pair for pair in dead if not _is_poison(*pair) and not _has_copy(view, *pair)
    ]:
        return _dead_letter(view, *repairable[0])
    if problem := _last_delivery_failed(protocol, view) or _not_published_again(view, dead):
        return problem
    # The kernel repairs all causes at once: the broker may give up on a subscriber that stays away.
    silent, no_ack = _no_ack(view)
    awaited = [silent] if protocol.wait_for_absent else []
    for_ack = view.blocked(no_ack, "broker", awaited) if no_ack else None
    if problem := _event_waits(protocol, view) or _no_answer(protocol, view) or for_ack:
        return problem._replace(way_out=None, kind=problem.sentence)
    for name, event in dead:
        if name in view.paused and not _is_poison(name, event):
            said = f"{view.name_of(name)} cannot process {_quoted(event)} until it resumes."
            return Problem("Waiting", said, kind=said)
    if problem := _wrong_answer(view):
        return problem
    if poisoned := [event for name, event in dead if _is_poison(name, event)]:
        said = f"Notes Service cannot process {_quoted(poisoned[0])}"
        said += ", which is now in the dead-letter queue."
        return Problem("Stuck", said, NO_POISON, "poison") if protocol.story == POISON else said
    if no_ack:
        return f"{no_ack[0].upper()}{no_ack[1:]}."
    return _under_way(view) or _at_rest(protocol, view)


def _at_rest(protocol: EventDriven, view: NetworkView) -> str:
    given_up, outlook = _given_up(view), _next_sign_up(protocol, view)
    survived = "" if given_up or outlook else _survived(protocol, view)
    return survived or as_far_as_fits(given_up or protocol.result_of(view), outlook)


def _quoted(name: str) -> str:
    """An event or a command."""
    return f"“{plain_name(name)}”"


def _missing_precaution(protocol: EventDriven, view: NetworkView) -> WayOut | None:
    """The first precaution that is off and that a violated property needs."""
    delivery = {"nothing_lost", "no_phantom", "copies_agree"}
    precautions = (
        (protocol.dedup, {"once"}, DEDUPLICATE),
        (protocol.tombstones, {"in_order", "no_orphans"}, USE_TOMBSTONES),
        (protocol.mode == QUEUE, delivery | {"no_orphans"}, USE_QUEUE),
        (protocol.write == "outbox", delivery, USE_OUTBOX),
        (not protocol.ack_first, delivery, ACK_LAST),
        (protocol.dead_letters, delivery, KEEP_DEAD),
        (protocol.tombstones, {"copies_agree"}, USE_TOMBSTONES),
    )
    return next((way for is_on, kept, way in precautions if not is_on and kept & view.broken), None)


def _is_unprocessed(view: NetworkView, subscriber: str, event: str) -> bool:
    return event not in view.get(subscriber, Subscriber).handled


def _has_copy(view: NetworkView, subscriber: str, event: str) -> bool:
    """Whether an unfinished delivery or a repeated Publish gives the event another chance."""
    broker = view.get("broker", Broker)
    if event in view.get(subscriber, Subscriber).to_do and subscriber not in view.down:
        return True
    receivers = {subscriber, *broker.protocol.consumers_of(subscriber)} - view.down
    if view.partitioned:
        receivers = {one for one in receivers if view.reaches(one, subscriber)}
    on_its_way = {
        one.message.event
        for one in view.in_flight(Deliver)
        if one.receiver in receivers and (view.reaches(*one[:2]) or not view.partitioned)
    }
    if event in on_its_way and subscriber not in view.down:
        return True
    line, attempts = broker.queue.get(subscriber, []), broker.protocol.attempts
    is_queued = any(one == event and made < attempts for _, one, made in line)
    return is_queued or any(event in owner.pending() for owner in view.each(Owner))


def _is_poison(subscriber: str, event: str) -> bool:
    return subscriber == "notes" and event.split()[1] == POISON


def _dead_letter(view: NetworkView, subscriber: str, event: str) -> Problem:
    repair = view.repair(view.nodes, heal=True)
    label = "Repair and redeliver" if repair else "Deliver again"
    way_out = WayOut(label, (*(repair.do if repair else ()), "request:broker:redrive"))
    said = f"{_quoted(event)} is in the dead-letter queue: {view.name_of(subscriber)} has not"
    return Problem("Stuck", f"{said} acknowledged the event.", way_out, f"{subscriber} {event}")


def _last_delivery_failed(protocol: EventDriven, view: NetworkView) -> Problem | None:
    """The broker only waits for the Ack timeout before it gives up on the event."""
    if protocol.wait_for_absent or "broker" in view.down:
        return None
    for name, line in view.get("broker", Broker).queue.items():
        for _, event, made in line:
            if made < protocol.attempts or not _is_unprocessed(view, name, event):
                continue
            on_its_way = {one.message.event for one in view.in_flight(Deliver)}
            if not (event in on_its_way or _is_poison(name, event) or _has_copy(view, name, event)):
                said = f"The last delivery of {_quoted(event)} to {view.name_of(name)} has failed."
                return Problem("Stuck", said, kind=f"{name} {event}")
    return None


def _not_published_again(view: NetworkView, dead: list[tuple[str, str]]) -> Problem | None:
    """Finds a dead letter whose only other copy is in an outbox that is out of reach."""
    for _, event in dead:
        said = f"{_quoted(event)} is in the dead-letter queue and cannot be published again"
        for owner in view.each(Owner):
            if event in owner.pending() and not view.reaches(owner, "broker"):
                return view.blocked(said, owner, ["broker"], kind=said)
    return None


def _event_waits(protocol: EventDriven, view: NetworkView) -> Problem | None:
    """An event in an outbox or in a queue whose next node is out of reach."""
    broker = view.get("broker", Broker)
    published = {*broker.log, *(one.message.event for one in view.in_flight(Publish))}
    for owner in view.each(Owner):
        for event in owner.pending()[:1] if protocol.mode == QUEUE else ():
            has_left = event in (published if owner.id in view.down else broker.log)
            if not (has_left or view.reaches(owner, broker)):
                return view.blocked(f"{_quoted(event)} cannot be published", owner, [broker])
            is_up = view.down.isdisjoint((owner.id, broker.id))
            if is_up and event in broker.log and not view.connected(owner, broker):
                said = f"{owner.title} cannot learn that the Broker has stored {_quoted(event)}"
                return view.blocked(said, owner, [broker])
    waiting: dict[str, list[str]] = {}
    for name in (one for one in view.nodes if one in broker.queue):
        unprocessed = [one for _, one, _ in broker.queue[name] if _is_unprocessed(view, name, one)]
        if unprocessed and not any(_delivers(view, c, name) for c in protocol.consumers_of(name)):
            waiting.setdefault(unprocessed[0], []).append(name)
    if not waiting:
        return None
    (event, names), *others = waiting.items()
    stays = f"{_quoted(event)} stays in the queue for {listed(map(view.name_of, names))}"
    if also := [view.name_of(name) for _, more in others for name in more]:
        stays += f". Events also wait for {listed(also)}"
    return Problem("Waiting", f"{stays}.")


def _delivers(view: NetworkView, consumer: str, subscriber: str) -> bool:
    """The consumer is the subscriber itself or one of its workers."""
    return view.reaches("broker", consumer) and view.reaches(consumer, subscriber)


def _no_answer(protocol: EventDriven, view: NetworkView) -> Problem | None:
    """To the command that is open. With direct calls, its service needs every subscriber."""
    for command in view.get("client", Client).todo[:1]:
        owner, event = (
            view.get("users" if "User" in command else "notes", Owner),
            event_for(command),
        )
        said = f"the Client gets no answer to {_quoted(command)}"
        if event in owner.committed:
            said = f"{owner.title} has executed {_quoted(command)}, but the Client gets no answer"
        called = protocol.subscribers_of(event) if protocol.mode == SYNC else []
        calls = f"{owner.title} cannot complete its calls for {_quoted(command)}"
        return view.blocked(said, owner, ["client"]) or view.blocked(calls, owner, called)
    return None


def _wrong_answer(view: NetworkView) -> Problem | None:
    """Commands have no idempotency key, so a late copy of one or of its answer looks new."""
    client = view.get("client", Client)
    unknown, confirmed, refused = set(client.todo[:1]), set[str](), {}
    for command, result in client.results():
        if result == NO_ANSWER:
            unknown.add(command)
        elif result != "ok":
            refused[command] = result
        elif command.startswith("Delete") and (later := f"Create{command[6:]}") in confirmed:
            said = f"The Client was told “ok” for {_quoted(later)}, but the row stays deleted."
            owner = "notes" if "/" in command else "users"
            row_and_answer = (f"{owner}.rows", "client.news")
            return Problem("Inconsistent", said, kind=later, subjects=row_and_answer)
        else:
            confirmed.add(command)
    for command in sorted(refused.keys() - confirmed - unknown):
        if owners := [node for node in view.each(Owner) if event_for(command) in node.committed]:
            said = f"The Client was told “{refused[command]}” for {_quoted(command)}"
            said += ", but the command was executed."
            sides = (*field_of_each(owners, "committed"), "client.news")
            return Problem("Inconsistent", said, kind=command, subjects=sides)
    return None


def _given_up(view: NetworkView) -> str:
    """A sentence, if the latest command has got no answer."""
    command, result = next(view.get("client", Client).results(), ("", ""))
    return f"The Client has given up on {_quoted(command)}." if result == NO_ANSWER else ""


def _survived(protocol: EventDriven, view: NetworkView) -> str:
    """Which precaution has made up for a fault; empty if no fault has changed the run.

    Once the user signs up further users, only the latest command counts.
    """
    if view.traitors or protocol.unprocessed(view):
        return ""
    results = view.get("client", Client).results()
    for command, result in islice(results, 1 if view.requested else None):
        event = event_for(command)
        if result == "ok" and (
            said := _delivered_again(view, event)
            or _published_again(protocol, view, event)
            or _asked_again(view, command)
            or _ignored_as_late(view, event)
        ):
            return as_far_as_fits(said[0].upper() + said[1:], "All events are processed.")
    return ""


def _delivered_again(view: NetworkView, event: str) -> str:
    for sender, _, ack, _ in view.lost(Ack):
        if ack.event == event and view.get(sender, Subscriber).hits:
            repeated = f"An Ack was lost, so the Broker repeated {_quoted(event)}"
            return f"{repeated}, and {view.name_of(sender)} ignored the duplicate."
    for _, receiver, delivery, _ in view.lost(Deliver):
        if delivery.event == event and event in view.get("broker", Broker).log:
            missed = f"{view.name_of(receiver)} missed {_quoted(event)}"
            return f"{missed}, but the Broker kept the event and delivered it again."
    return ""


def _published_again(protocol: EventDriven, view: NetworkView, event: str) -> str:
    owner = view.get("users" if event.startswith("User") else "notes", Owner)
    if event in owner.found_at_restart:
        return f"{owner.title} crashed, but found {_quoted(event)} in its outbox and published it."
    is_unconfirmed = any(one.message.event == event for one in view.lost(PubAck))
    if is_unconfirmed and any(one.hits for one in view.each(Subscriber)):
        twice = f"{_quoted(event)} was published again for lack of a confirmation"
        return f"{twice}, and subscribers ignored the duplicate."
    if any(one.message.event == event for one in view.lost(Publish)):
        place = "its outbox" if protocol.write == "outbox" else "memory"
        return f"The Broker missed {_quoted(event)}, but {owner.title} resent it from {place}."
    return ""


def _asked_again(view: NetworkView, command: str) -> str:
    if any(one.message.wish == command for one in view.lost(Answer)):
        lost = f"The answer to {_quoted(command)} was lost"
        return f"{lost}, so the Client asked again; nothing was stored twice."
    for _, receiver, message, _ in view.lost(Command):
        if message.wish == command:
            missed = f"{view.name_of(receiver)} missed {_quoted(command)}"
            return f"{missed}, but the Client timed out and repeated the command."
    return ""


def _ignored_as_late(view: NetworkView, event: str) -> str:
    for one in view.each(Subscriber):
        if event in one.handled and event not in one.applied:
            late = f"{_quoted(event)} arrived after a deletion"
            return f"{late}, so {view.name_of(one)} ignored it because of its tombstone."
    return ""


def _next_sign_up(protocol: EventDriven, view: NetworkView) -> str:
    """A sentence, if it would not succeed."""
    callers = [] if "client" in view.down | view.paused else ["client"]
    if view.blocked("", "users", callers):
        return "A new sign-up would get no answer."
    subscribers = protocol.subscribers_of("UserCreated")
    for name in subscribers if protocol.mode == QUEUE else ():
        if view.reaches("broker", name) and not view.reaches(name, "broker"):
            return f"The Broker would get no Ack from {view.name_of(name)}."
    called = subscribers if protocol.mode == SYNC else []
    return "A new sign-up would fail." if view.blocked("", "users", called) else ""


def _no_ack(view: NetworkView) -> tuple[str, str]:
    """Finds a subscriber whose Ack cannot arrive, and a clause that says so; or two empty texts."""
    broker_runs = "broker" not in view.down | view.paused
    arriving = set()
    for sender, receiver, ack, _ in view.in_flight(Ack) if broker_runs else ():
        if view.reaches(sender, receiver) or sender in view.down | view.paused:
            arriving.add((sender, ack.event))
    for name, line in view.get("broker", Broker).queue.items():
        for _, event, _ in line[:1]:
            if _is_unprocessed(view, name, event) or (name, event) in arriving:
                continue
            if not view.connected(name, "broker"):
                said = f"{view.name_of(name)} has processed {_quoted(event)}"
                return name, f"{said}, but the Broker gets no Ack"
    return "", ""


def _under_way(view: NetworkView) -> str:
    client, broker = view.get("client", Client), view.get("broker", Broker)
    for name, line in broker.queue.items():
        for _, event, made in line:
            if made > 1:
                subscriber = view.name_of(name)
                missing = f"The Broker has no Ack from {subscriber} for {_quoted(event)}"
                return f"{missing} and repeats the event."
    if queued := [event for line in broker.queue.values() for _, event, _ in line]:
        return f"The Broker delivers {_quoted(queued[0])} to its subscribers."
    for owner in view.each(Owner):
        if owner.pending() and owner.id not in view.down | view.paused:
            return f"{owner.title} publishes {_quoted(owner.pending()[0])}."
    if client.tries:
        return f"The Client waits for the answer to {_quoted(client.todo[0])}."
    return ""


@try_this("A subscriber is down for the event", "situation~stays in the queue")
def subscriber_is_down(protocol: EventDriven, view: NetworkView) -> list[str]:
    """The broker keeps the event until the subscriber restarts."""
    return [f"crash:{protocol.subscribers_of('UserCreated')[-1]}@1"]


@try_this("User Service crashes after storing", "situation~cannot be published")
def publisher_crashes(protocol: EventDriven, view: NetworkView) -> list[str]:
    """The row is stored at tick 1. The restarted service finds the event in its outbox."""
    return ["crash:users@2"]


@try_this(
    "A dropped Ack repeats an event",
    "situation~and repeats the event", "situation~ignored the duplicate",
    saved="The Ack was dropped, so the Broker repeated the event. The subscriber knew its id and "
    "ignored the copy.",
)  # fmt: skip
def ack_is_dropped(protocol: EventDriven, view: NetworkView) -> list[str] | str:
    """Deduplication prevents a second email."""
    if protocol.mode != QUEUE:
        return "Only the transport “queue” repeats events."
    return [f"drop:{protocol.subscribers_of('UserCreated')[-1]}~broker.Ack"]
