"""Event-driven services: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    MISSING,
    Cell,
    Grid,
    Lasting,
    Scene,
    Status,
    View,
    display_of,
    quantity,
    state_view,
)
from protocols.services.publish_subscribe import QUEUE, SYNC, Publish
from protocols.services.side_effect_texts import how_often
from protocols.services.verb_agreement import quantity_or_no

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
)

if TYPE_CHECKING:
    from . import EventDriven


@display_of(Answer).in_words
def answer_in_words(message: Answer, name_of: Callable[[str], str]) -> str:
    done = "is done" if message.result == "ok" else f"is {message.result}"
    return f"The command {message.wish} {'has failed' if message.result == 'failed' else done}"


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """Between two commands, the answer to the last one."""
    if me.tries:
        return Status("waiting", me.todo[0].split()[0], Lasting.WAITING, "waits for an answer")
    if not me.news:
        return Status("idle")
    wish, _, result = me.news[-1].partition(": ")
    return Status("done" if result == "ok" else result, wish.split()[0])


def _rows_in_words(owner: Owner, noun: str) -> str:
    """How many of its rows are not deleted: “1 user”, “no note”."""
    return quantity_or_no(list(owner.rows.values()).count(CREATED), noun)


def _coloured(subscriber: Subscriber, status: Status) -> Status:
    """The status in the colour of the event that took effect last."""
    applied = subscriber.applied
    return status._replace(colour=applied[-1], filled=True) if applied else status


@display_of(Users).shown_as
def users_shown_as(me: Users) -> Status:
    return me.publishing_status() or Status(_rows_in_words(me, "user"))


@display_of(Notes).shown_as
def notes_shown_as(me: Notes) -> Status:
    users = quantity_or_no(len(me.known), "user")
    return me.publishing_status() or _coloured(me, Status(users, _rows_in_words(me, "note")))


@display_of(Notifier).shown_as
def notifier_shown_as(me: Notifier) -> Status:
    return _coloured(me, Status(quantity_or_no(len(me.mails), "email")))


@display_of(Reader).shown_as
def reader_shown_as(me: Reader) -> Status:
    notes = sum("/" in about for about in me.known)
    users = quantity_or_no(len(me.known) - notes, "user")
    return _coloured(me, Status(users, quantity_or_no(notes, "note")))


def _outbox_cell(view: Scene, owner: Owner, event: str) -> Cell:
    if event in owner.pending():
        return Cell("pending", event)
    if any(one.message == Publish(event) for one in view.sent(owner.id)):
        return Cell("sent", event)
    return Cell("lost", event, GONE) if event in owner.committed else Cell(state=MISSING)


def _broker_cell(broker: Broker, event: str) -> Cell:
    if any(event == dead for _, dead in broker.dead):
        return Cell("dead letter", event)
    if any(event == queued for line in broker.queue.values() for _, queued, _ in line):
        return Cell("queued", event)
    if event in broker.log:
        return Cell("dequeued" if broker.protocol.mode == QUEUE else "sent", event)
    return Cell("not received", state=MISSING)


def _subscriber_cell(subscriber: Subscriber, event: str) -> Cell:
    if times := subscriber.applied.count(event):
        return Cell(f"applied {how_often(times)}", event, FINAL)
    if event in subscriber.handled:
        return Cell("ignored", event, note="tombstone")
    return Cell("not applied", state=MISSING)


def result_of(protocol: EventDriven, view: View) -> str:
    """What the owners store, and whether the subscribers have processed the events about it."""
    users, notes = view.get("users", Users), view.get("notes", Notes)
    stored = f"{_rows_in_words(users, 'user')} and {_rows_in_words(notes, 'note')}"
    said = f"The services store {stored}."
    expected = set(protocol.expected_deliveries(view))
    if left := {event for _, event in expected - set(protocol.processed_events(view))}:
        return f"{said} Subscribers have yet to process {quantity(len(left), 'event')}."
    if ignored := sum(one.hits for one in view.each(Subscriber)):
        return f"{said} Subscribers have ignored {quantity(ignored, 'duplicate')}."
    return f"{said} All events are processed." if expected else said


@state_view("Was each event applied once?")
def events(protocol: EventDriven, view: Scene) -> Grid:
    """A column for each command of the client follows its event down to the subscribers."""
    rows: dict[str, dict[str, Cell]] = defaultdict(dict)
    sent = (one.message for one in view.sent("client"))
    for event in dict.fromkeys(event_for(m.wish) for m in sent if isinstance(m, Command)):
        owner = view.get("users" if event.startswith("User") else "notes", Owner)
        stored, missing = Cell("stored", event, FINAL), Cell("not stored", state=MISSING)
        rows["Database"][event] = stored if event in owner.committed else missing
        if protocol.mode != SYNC:
            place = "Outbox" if protocol.write == "outbox" else "Memory"
            rows[place][event] = _outbox_cell(view, owner, event)
            rows["broker"][event] = _broker_cell(view.get("broker", Broker), event)
        for name in protocol.subscribers_of(event):
            rows[name][event] = _subscriber_cell(view.get(name, Subscriber), event)
    caption = "Each subscriber must apply each stored event once."
    if any(event.startswith("Note") for event in rows["Database"]):
        caption += " Notes does not subscribe to its own events."
    notes = dict.fromkeys(rows, "")
    return Grid(rows, titles={"notes": "Notes"}, notes=notes, caption=caption)
