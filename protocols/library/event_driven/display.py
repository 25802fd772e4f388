"""Event-driven services: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from itertools import chain
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Message,
    Phase,
    Scene,
    Sending,
    Status,
    Step,
    View,
    as_far_as_fits,
    display_of,
    message_phase,
    quantity,
    state_view,
    step_label,
)
from protocols.services.plain_names import plain_name
from protocols.services.publish_subscribe import QUEUE, SYNC, Ack, Deliver, Nack, Publish

from .._shared.texts.side_effect_texts import how_often
from .._shared.texts.verb_agreement import quantity_or_no
from .lies import INVENTED_USER
from .rules import (
    CREATED,
    Answer,
    Broker,
    Client,
    Command,
    Notes,
    Notifier,
    Owner,
    Reader,
    Subscriber,
    Users,
    event_for,
    owner_of,
)

if TYPE_CHECKING:
    from . import EventDriven

COMMANDS_SHOWN = 8  # the latest ones have a column; fewer fit the page


@display_of(Answer).in_words
def answer_in_words(message: Answer, name_of: Callable[[str], str]) -> str:
    done = "is done" if message.result == "ok" else f"is {message.result}"
    return f"The command {message.wish} {'has failed' if message.result == 'failed' else done}"


@display_of(Command).drawn_as
def command_drawn_as(message: Command, sending: Sending) -> Arrow:
    return Arrow(plain_name(message.wish), plain_name(event_for(message.wish)))


@display_of(Answer).drawn_as
def answer_drawn_as(message: Answer, sending: Sending) -> Arrow:
    return Arrow(message.result, plain_name(event_for(message.wish)), reply=True)


@message_phase
def phases(protocol: EventDriven, message: Message, sending: Sending) -> Phase | None:
    match message:
        case Command() | Answer():
            return Phase("Command", "the Client calls a service")
        case Publish():
            source = "the outbox" if protocol.write == "outbox" else "memory"
            return Phase("Publishing", f"from {source}")
        case Deliver() | Ack() | Nack():
            how = "by direct calls" if protocol.mode == SYNC else "to each subscriber"
            return Phase("Delivery", how)
        case _:
            return None


@step_label
def labels(protocol: EventDriven, step: Step) -> Cell | str | None:
    was, me = step.before, step.after
    if isinstance(me, Client):
        return _client_label(step)
    if isinstance(me, Broker):
        return _broker_label(step)
    if isinstance(me, Owner) and len(me.committed) > len(was.committed):
        event = me.committed[-1]
        has_outbox = protocol.write == "outbox" and protocol.mode != SYNC
        note = "stores change and event" if has_outbox else "stores the change"
        return Cell("", plain_name(event), FINAL, note)
    if isinstance(me, Subscriber) and len(me.applied) > len(was.applied):
        event = me.applied[-1]
        note = "applies the event again" if event in was.applied else _effect_of(event, was)
        return Cell("", plain_name(event), FINAL, note)
    if isinstance(me, Subscriber) and (me.hits > was.hits or me.handled != was.handled):
        return Cell(
            note="ignores the duplicate" if me.hits > was.hits else "ignores the late event"
        )
    return "" if step.timer in ("relay", "work", "commit") else None


def _effect_of(event: str, subscriber: Subscriber) -> str:
    """What the event will change in the subscriber's copy of the users and notes."""
    what, about = event.split()
    name = f"{'user' if what.startswith('User') else 'note'} {about}"
    if what.endswith("Created"):
        return f"adds {name}"
    if about not in subscriber.known:
        return f"finds no {name} to remove"
    has_tombstone = subscriber.protocol.tombstones and what.startswith("User")
    return f"removes {about}, keeps a tombstone" if has_tombstone else f"removes {name}"


def _client_label(step: Step) -> str | None:
    was, me = step.before, step.after
    if step.request:
        return "signs up a user" if step.request == "sign_up" else "plans a command"
    if step.timer and was.tries:
        return "gets no answer and retries" if me.tries else "gives up"
    return "" if step.timer else None


def _broker_label(step: Step) -> str | None:
    """Each consumer has a timer of its name."""
    was, me = step.before, step.after
    if step.request:
        return "requeues the dead letters" if was.dead else None
    if not step.timer:
        return _queue_label(step.message, was, me)
    if len(me.dead) > len(was.dead):
        return f"keeps “{me.dead[-1][1].split()[1]}” as a dead letter"
    for name, line in was.queue.items():
        left = {offset for offset, _, _ in me.queue.get(name, ())}
        for offset, event, _ in line:
            if offset not in left:
                return f"discards “{event.split()[1]}”"
    return f"no Ack from {me.name_of(step.timer)}"


def _queue_label(message: Message | None, was: Broker, me: Broker) -> str | None:
    if isinstance(message, Ack) and _queued(was, message.event) and not _queued(me, message.event):
        return "dequeues the event"
    if isinstance(message, Publish):
        held = [name for name, sent in _queued(me, message.event).items() if not sent]
        if held:
            return f"holds it back for {held[0].title()}" if len(held) == 1 else "holds it back"
    return None


def _queued(broker: Broker, event: str) -> dict[str, int]:
    """The subscriptions whose queue has the event, with the number of its deliveries so far."""
    return {
        name: deliveries
        for name, line in broker.queue.items()
        for _, queued, deliveries in reversed(line)
        if queued == event
    }


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """Between two commands, the answer to the last one."""
    if me.tries:
        return Status("waiting", "", Lasting.WAITING, "waits for an answer")
    if not me.news:
        return Status("idle")
    wish, result = next(me.results())
    return Status("idle") if result == "ok" else Status(result, plain_name(wish))


def _rows_in_words(owner: Owner, noun: str) -> str:
    """How many of its rows are not deleted: “1 user”, “no notes”."""
    count = list(owner.rows.values()).count(CREATED)
    return quantity(count, noun) if count else f"no {noun}s"


def _coloured(subscriber: Subscriber, status: Status) -> Status:
    """The status in the colour of the event that took effect last."""
    applied = subscriber.applied
    return status._replace(colour=plain_name(applied[-1]), filled=True) if applied else status


@display_of(Users).shown_as
def users_shown_as(me: Users) -> Status:
    return me.publishing_status() or Status(_rows_in_words(me, "user"))


@display_of(Notes).shown_as
def notes_shown_as(me: Notes) -> Status:
    users = quantity_or_no(len(me.known), "user")
    return me.publishing_status() or _coloured(me, Status(users, _rows_in_words(me, "note")))


@display_of(Notifier).shown_as
def notifier_shown_as(me: Notifier) -> Status:
    notes = sum("/" in about for about in me.known)
    kept = f"keeps {quantity(notes, 'note')}" if notes else ""
    return _coloured(me, Status(quantity_or_no(len(me.mails), "email"), kept))


@display_of(Reader).shown_as
def reader_shown_as(me: Reader) -> Status:
    notes = "".join(sorted(me.known)).count("/")  # one in the name of each note
    users = quantity_or_no(len(me.known) - notes, "user")
    return _coloured(me, Status(users, quantity_or_no(notes, "note")))


def _outbox_cell(view: Scene, owner: Owner, event: str) -> Cell:
    if event in owner.pending():
        return Cell("pending", plain_name(event))
    published = Publish(event)
    is_true = INVENTED_USER not in event  # a lie is sent, but was in no outbox
    if is_true and any(one.message == published for one in reversed(view.sent(owner.id))):
        return Cell("sent", plain_name(event))
    return (
        Cell("lost", plain_name(event), GONE) if event in owner.committed else Cell(state=MISSING)
    )


def _is_discarded(view: Scene, protocol: EventDriven, event: str) -> bool:
    """Whether an event that has left the queues cannot have had an Ack from every subscriber."""
    if protocol.mode != QUEUE or protocol.dead_letters or protocol.ack_first or view.traitors:
        return False
    subscribers = (view.get(name, Subscriber) for name in protocol.subscribers_of(event))
    return any(event not in one.applied and event not in one.handled for one in subscribers)


def _broker_cell(view: Scene, broker: Broker, event: str) -> Cell:
    if any(event == dead for _, dead in broker.dead):
        return Cell("dead letter", plain_name(event))
    if queues := _queued(broker, event):
        return _queue_cell(broker, event, queues)
    if event in broker.log and _is_discarded(view, broker.protocol, event):
        return Cell("discarded", plain_name(event))
    if event in broker.log:
        return Cell("dequeued" if broker.protocol.mode == QUEUE else "sent", plain_name(event))
    return Cell("not received", state=MISSING)


def _queue_cell(broker: Broker, event: str, queues: dict[str, int]) -> Cell:
    """If one subscriber is left, also how near its repeated deliveries are to the limit."""
    if len(queues) > 1:
        return Cell(f"in {len(queues)} queues", plain_name(event))
    [(name, deliveries)] = queues.items()
    limit = broker.protocol.attempts
    if not deliveries:
        note = "not yet sent"
    elif deliveries == 1:
        note = ""
    elif broker.protocol.wait_for_absent:
        note = f"{min(broker.failures.count((name, event)), deliveries)} of {limit} failures"
    else:
        note = f"attempt {deliveries} of {limit}"
    return Cell(f"queued: {name.title()}", plain_name(event), note=note)


def _place_if_reordered(view: Scene, subscriber: Subscriber, event: str) -> str:
    """“first” for a user's deletion that has overtaken an event, and “late” for that event."""
    applied, user = subscriber.applied, owner_of(event.split()[1])
    deletion = f"UserDeleted {user}"
    if deletion not in applied:
        return ""
    so_far = applied[: applied.index(deletion) + 1]
    if event != deletion:
        return "" if event in so_far else "late"
    stored = (one for owner in view.each(Owner) for one in owner.committed)
    missing = (one for one in stored if owner_of(one.split()[1]) == user and one not in so_far)
    subscribers_of = subscriber.protocol.subscribers_of
    return "first" if any(subscriber.id in subscribers_of(one) for one in missing) else ""


def _subscriber_cell(view: Scene, subscriber: Subscriber, event: str) -> Cell:
    if times := subscriber.applied.count(event):
        if not any(event in one.committed or event in one.at_work for one in view.each(Owner)):
            return Cell("wrongly applied", plain_name(event), FINAL)
        place = _place_if_reordered(view, subscriber, event) if times == 1 else ""
        return Cell(f"applied {place or how_often(times)}", plain_name(event), FINAL)
    if event in subscriber.handled:
        return Cell("ignored", plain_name(event), note="tombstone")
    return Cell("not applied", state=MISSING)


def result_of(protocol: EventDriven, view: View) -> str:
    """What the owners store, and whether the subscribers have processed the events about it."""
    users, notes = view.get("users", Users), view.get("notes", Notes)
    stored = _rows_in_words(users, "user")
    if protocol.story != "user" or notes.rows:
        stored += f" and {_rows_in_words(notes, 'note')}"
    said = f"The services store {stored}."
    if left := {event for _, event in protocol.unprocessed(view)}:
        return as_far_as_fits(
            said, f"Subscribers have yet to process {quantity(len(left), 'event')}."
        )
    if ignored := sum(one.hits for one in view.each(Subscriber)):
        return as_far_as_fits(said, f"Subscribers have ignored {quantity(ignored, 'duplicate')}.")
    has_events = any(protocol.subscribers_of(e) for one in (users, notes) for e in one.committed)
    return as_far_as_fits(said, "All events are processed.") if has_events else said


def in_view(notes: dict[tuple[str, str], str]) -> dict[tuple[str, str], str]:
    """The keys of the view's cells for `{(row, event): note}`: a column is its event in words."""
    return {(row, plain_name(event)): note for (row, event), note in notes.items()}


def _first_shown(view: Scene) -> int:
    """The place among the client's messages from which on it has sent the latest commands."""
    sent, commands = view.sent("client"), set()
    for place in reversed(range(len(sent))):
        commands.add(sent[place].message)
        if len(commands) > COMMANDS_SHOWN:
            return place + 1
    return 0


def _invented_events(view: Scene) -> list[str]:
    """Those that have reached a subscriber, although no command stands behind them."""
    return sorted(chain(*view.by_node(Subscriber, _invented_at).values()))


def _invented_at(subscriber: Subscriber) -> list[str]:
    return sorted(event for event in subscriber.handled if INVENTED_USER in event)


@state_view("What became of each event?")
def events(protocol: EventDriven, view: Scene) -> Grid:
    """A column for each recent command follows its event down to the subscribers."""
    place = "Outbox" if protocol.write == "outbox" else "Memory"
    between = [] if protocol.mode == SYNC else [place, "broker"]
    stops = ("Database", *between, *protocol.subscribers_of("UserCreated"))
    rows: dict[str, dict[str, Cell]] = {stop: {} for stop in stops}
    sent = (one.message for one in view.sent("client")[_first_shown(view) :])
    commanded = (event_for(one.wish) for one in sent if isinstance(one, Command))
    for event in dict.fromkeys((*commanded, *_invented_events(view))):
        column = plain_name(event)
        owner = view.get("users" if event.startswith("User") else "notes", Owner)
        stored, missing = Cell("stored", column, FINAL), Cell("not stored", state=MISSING)
        rows["Database"][column] = stored if event in owner.committed else missing
        if protocol.mode != SYNC:
            rows[place][column] = _outbox_cell(view, owner, event)
            rows["broker"][column] = _broker_cell(view, view.get("broker", Broker), event)
        for name in protocol.subscribers_of(event):
            rows[name][column] = _subscriber_cell(view, view.get(name, Subscriber), event)
    caption = "Each subscriber must apply each stored event once."
    if any(event.startswith("Note") for event in rows["Database"]):
        caption += " Notes does not subscribe to its own events."
    notes = dict.fromkeys(rows, "")
    return Grid(rows, titles={"notes": "Notes"}, notes=notes, caption=caption)
