"""Services tell each other through a broker what has happened, and each event takes effect once.

## The idea

A user signs up, and User Service stores a row for the new user. Notes Service must learn of the new
user before it accepts the user's notes, and Notifier must send a welcome email. If User Service
calls both services directly and waits for their answers, nobody can sign up while one of the two
services is down. Instead, User Service publishes an event, such as “UserCreated ann”. A message
broker delivers the event to every subscriber, and User Service does not wait for the subscribers.
For a short time the services disagree about which users exist (eventual consistency).

## How an event travels

- User Service stores the row and the event in one transaction.
- User Service publishes the event, and the broker stores and confirms it.
- The broker delivers the event to each subscriber.
- A subscriber processes the event, stores the event's id in the same transaction, and acknowledges
  the event.
- If no acknowledgement (Ack) arrives in time, the broker delivers the event again.

An event with s subscriptions takes 2 + 2s messages if nothing goes wrong.

## Why no event is lost

Without a distributed transaction, which many brokers do not support, a service cannot change its
database and publish to a broker in one step. If a service does both in two separate steps (a dual
write), a crash between the steps can lose the event, or publish an event for a row that does not
exist. The solution is a transactional outbox: a table of events in the service's own database. One
transaction stores both the new row and the event. The service then keeps publishing each event in
the outbox until the broker has confirmed the event.

## Why no event takes effect twice

If an Ack is lost, the broker cannot know whether the subscriber has processed the event. The broker
therefore delivers the event again (at-least-once delivery). Exactly-once delivery is impossible
over a network that loses messages, but each event can still take effect exactly once in the
subscriber's own database. The subscriber remembers the ids of processed events and ignores
duplicates (an idempotent consumer).

## What it costs, and where it fails

Events about one user can arrive in the wrong order if they come from two services, or if two
workers share a subscription. For example, the event about a new note can arrive after the event
about the deletion of its author. Tombstones help: a subscriber remembers deleted users and ignores
late events about them.

A subscriber may fail to process an event every time (a poison message). After several failed
attempts, the broker moves the event to the dead-letter queue, where a person can look at it. A
subscriber that is down is a different case: nothing is wrong with the event. With “Wait for absent
subscribers”, the broker keeps the event until the subscriber returns, as NATS JetStream does for a
durable consumer. Without “Wait for absent subscribers”, every unanswered delivery uses up an
attempt, so a long outage sends a valid event to the dead-letter queue.

The outbox and deduplication protect events, but not the client's commands, which carry no
idempotency key. A service can reject a command and later execute a delayed copy of it. The client
can also mistake an old answer for the answer to a new command with the same text. After three
requests without an answer, the client gives up on a command.

## How this model differs from its source

This model follows the messaging patterns as Hohpe and Woolf (2003) describe them, and the outbox of
Richardson (2018). The services are Parley's own example. The broker is one node that never loses
its stored data, and the text of an event serves as its id. In this model, sending an email is part
of Notifier's database transaction. A real email is not part of any transaction: a crash between
sending the email and storing the event's id leads to a second email.

The broker allows each subscriber or worker only one unacknowledged event, so a poison message holds
back the events behind it. NATS JetStream allows 1,000 unacknowledged events by default
(`max_ack_pending`). JetStream also sends nothing to a subscriber that is not connected, and counts
every delivery as an attempt. This model does not track whether a subscriber is connected. To wait
for an absent subscriber, Parley's broker keeps resending the event. Only a failure that the
subscriber reports then counts as an attempt.

## What to look for

- With the outbox, a service may crash at any tick, and no committed event is lost.
- One lost Ack costs one more delivery and one more Ack, but the event does not take effect twice.
- Without deduplication, one lost Ack from Notifier leads to a second welcome email.

## Sources

- G. Hohpe, B. Woolf: Enterprise Integration Patterns. Addison-Wesley, 2003.
  https://www.enterpriseintegrationpatterns.com/
- C. Richardson: Microservices Patterns. Manning, 2018. Transactional outbox.
  https://www.manning.com/books/microservices-patterns
- P. Helland: Life beyond Distributed Transactions: An Apostate's Opinion. CIDR, 2007.
  https://www.cidrdb.org/cidr2007/papers/cidr07p15.pdf
- P. Helland: Idempotence Is Not a Medical Condition. ACM Queue 10(4), 2012.
  https://doi.org/10.1145/2181796.2187821
- NATS documentation: JetStream consumers. https://docs.nats.io/nats-concepts/jetstream/consumers
"""

from __future__ import annotations

from itertools import filterfalse

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Protocol,
    Seat,
    View,
    Violation,
    choice,
    faults,
    liveness,
    param,
    safety,
    switch,
    usual_request,
)
from protocols.services import publish_subscribe
from protocols.services.message_broker import Worker
from protocols.services.publish_subscribe import QUEUE

from .._shared.common.subjects import field_of_each
from . import display, lies, situation
from .narration import named
from .presets import PRESETS
from .rules import (
    CREATED,
    DELETED,
    NO_ANSWER,
    SUBSCRIPTIONS,
    WORKERS,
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
    owner_of,
)

STORIES = {
    "note": ["CreateUser ann", "CreateNote ann/1"], "user": ["CreateUser ann"],
    "delete": ["CreateUser ann", "CreateNote ann/1", "DeleteUser ann"],
    "null": ["CreateUser null", "CreateUser ann"],
}  # fmt: skip


def _creation_of(about: str) -> str:
    return f"{'Note' if '/' in about else 'User'}Created {about}"


def _has_applied(_: EventDriven, view: View) -> bool:
    return any(one.applied for one in view.honest(Subscriber))


def _has_deleted_user(_: EventDriven, view: View) -> bool:
    return DELETED in view.get("users", Users).rows.values()


def _is_idle_after_commit(_: EventDriven, view: View) -> bool:
    return view.idle and any(one.committed for one in view.honest(Owner))


def _has_copies_to_compare(protocol: EventDriven, view: View) -> bool:
    return protocol.fully_recovered(view) and _is_idle_after_commit(protocol, view)


def _may_have_orphans(protocol: EventDriven, view: View) -> bool:
    return protocol.fully_recovered(view) and _has_deleted_user(protocol, view)


def _has_answer_or_work(_: EventDriven, view: View) -> bool:
    client = view.get("client", Client)
    has_answer = any(result != NO_ANSWER for _, result in client.results())
    return has_answer or bool(client.todo or view.get("users", Users).committed)


class EventDriven(Protocol, parts=(display, lies, situation)):
    """Users, notes and emails; each precaution can be switched off."""

    title = "Event-driven services"
    family = "Services"
    shelf = 91
    links = (
        "may lose, delay and duplicate messages; services and broker keep their databases on disk"
    )
    faults = frozenset(Fault) - faults(Fault.TRAITOR, Fault.OVERTAKE)
    roles = (Client, Users, Broker, Worker, Notes, Notifier, Reader)
    messages = (Command, Answer, *publish_subscribe.MESSAGES)
    cost = publish_subscribe.COST

    mode: str = choice(
        "queue",
        "forget",
        "sync",
        label="Transport",
        help="With “queue” the broker stores events until they are acknowledged, with “forget” it "
        "sends each event once, and with “sync” services call each other directly.",
    )
    write: str = choice(
        "outbox",
        "database-first",
        "publish-first",
        label="Producer",
        help="With “outbox” a service stores the row and the event in one transaction; with "
        "“database-first” it stores the row before it publishes the event; with “publish-first” "
        "it publishes the event before it stores the row.",
    )
    dedup: bool = switch(
        True,
        label="Deduplication",
        help="A service ignores events that it has already processed.",
    )
    tombstones: bool = switch(
        True,
        label="Tombstones",
        help="A service remembers deleted users and notes, and ignores late events about them.",
    )
    ack_first: bool = switch(
        False,
        label="Acknowledge first",
        help="A service acknowledges an event before it processes the event.",
    )
    dead_letters: bool = switch(
        True,
        label="Dead-letter queue",
        help="The broker keeps events that it could not deliver; if this is off, it discards them.",
    )
    attempts: int = param(
        10,
        lo=1,
        hi=10,
        label="Delivery attempts",
        help="After this many failed attempts, the broker stops delivering an event.",
    )
    wait_for_absent: bool = switch(
        False,
        added=True,
        label="Wait for absent subscribers",
        help="An attempt fails only if the subscriber reports that it cannot process the event. If "
        "this is off, every delivery without an Ack is a failed attempt.",
    )
    consumers: int = param(
        1,
        lo=1,
        hi=3,
        label="Workers",
        help="This many workers share the events for Notes Service; with 1, Notes Service receives "
        "the events itself.",
    )
    partitioned: bool = switch(
        False,
        varied=(True,),
        label="Partition by user",
        help="Workers never process two events about the same user at the same time.",
    )
    s: int = param(
        2,
        lo=1,
        hi=4,
        label="Subscriptions",
        help="How many of these services subscribe to events: Notes, Notifier, Search, Analytics.",
    )
    story: str = choice(
        "note",
        "user",
        "delete",
        "null",
        varied=("note", "delete"),
        label="Client's commands",
        help="With “user”, the client creates a user; with “note”, the client creates a user and a "
        "note; with “delete”, the client creates a user and a note, and deletes the user. With "
        "“null”, the client creates a user called null, and then a second user.",
    )
    think: int = param(
        10,
        lo=1,
        hi=60,
        label="Pause between commands",
        help="The client waits this many ticks after an answer before it sends the next command.",
    )
    timeout: int = param(
        8,
        lo=8,
        hi=60,
        label="Ack timeout",
        help="The broker delivers an event again after this many ticks without an Ack; a direct "
        "call fails after the same time.",
    )
    retry: int = param(
        8,
        lo=8,
        hi=60,
        label="Publishing timeout",
        help="A service publishes an event again after this many ticks without a confirmation.",
    )
    patience: int = param(
        40,
        lo=40,
        hi=200,
        label="Client timeout",
        help="The client resends a command after this many ticks without an answer.",
    )

    def seats(self) -> list[Seat]:
        at = {"service": "notes"}
        workers = [Seat(one, Worker, f"Worker {one[-1]}", at) for one in self.consumers_of("notes")]
        others = (("notifier", Notifier), ("search", Reader), ("analytics", Reader))
        return [
            Seat("client", Client, "Client", {"todo": STORIES[self.story]}),
            Seat("users", Users, "User Service"),
            Seat("broker", Broker, "Broker"),
            *(workers if self.consumers > 1 else []),
            Seat("notes", Notes, "Notes Service"),
            *(Seat(one, role, one.title()) for one, role in others[: self.s - 1]),
        ]

    def subscribers_of(self, event: str) -> list[str]:
        """The subscribers of an event; no service subscribes to its own events."""
        return list(SUBSCRIPTIONS[event.startswith("Note") : self.s])

    def consumers_of(self, name: str) -> tuple[str, ...]:
        """The nodes that take the deliveries of a subscription."""
        shared = name == "notes" and self.consumers > 1
        return WORKERS[: self.consumers] if shared else (name,)

    def key(self, event: str) -> str:
        """The user whom an event concerns."""
        return owner_of(event.split()[1])

    def tolerates(self) -> Budget:
        """With every precaution on, any fault; otherwise none."""
        if not self.dead_letters or self.mode == "forget":
            return Budget(nothing="The broker does not keep every event, so events can be lost.")
        if self.mode == QUEUE and not self.tombstones:
            return Budget(nothing="Without tombstones, a late event can undo a deletion.")
        crash, safe = faults(Fault.CRASH), self.write == "outbox" and not self.ack_first
        sure = self.mode == QUEUE and self.write != "publish-first"
        if sure and self.dedup:
            return Budget(len(self.places) if safe else 0, crash, self.faults - crash)
        return Budget(delay=1)

    @usual_request("sign_up", "Sign up a user", "")
    def command_senders(self, view: View) -> list[Client]:
        return list(view.each(Client))

    @safety(
        "An event takes effect only if a service has committed it or is still working on it",
        title="Integrity",
        trusts=(Owner,),
        premise=_has_applied,
    )
    def no_phantom(self, view: View) -> str | None:
        told = set[str]().union(*(one.applied for one in view.honest(Subscriber)))
        true = set[str]().union(*(one.committed + one.at_work for one in view.honest(Owner)))
        if told <= true:
            return None
        event = min(told - true)
        owner = "users" if event.startswith("User") else "notes"
        title = view.get(owner, Owner).title
        said = f"The event {event} has taken effect, but {title} has stored no row for it."
        misled = [one.id for one in view.honest(Subscriber) if event in one.applied]
        cells = {(one, event): "applied an unstored event" for one in misled}
        cells["Database", event] = ""
        return Violation(said, owner, *misled, cells=display.in_view(cells))

    @safety(
        "Once the system is idle, no committed event is lost",
        title="At-least-once processing",
        trusts=(Broker,),
        premise=_is_idle_after_commit,
    )
    def nothing_lost(self, view: View) -> str | None:
        if not view.idle:
            return None
        hub = view.get("broker", Broker)
        kept = {(name, entry[1]) for name, line in hub.queue.items() for entry in line}
        kept |= set(hub.dead)
        lost = [pair for pair in self.unprocessed(view, published=True) if pair not in kept]
        if not lost:
            return None
        said = f"{view.nodes[lost[0][0]].title} will never process the event {lost[0][1]}."
        cells = dict.fromkeys(lost, "")
        cells["Database", lost[0][1]] = "Stored here, but its event is lost"
        owners = (owner for owner in view.each(Owner) if lost[0][1] in owner.committed)
        return Violation(said, *field_of_each(owners, "committed"), cells=display.in_view(cells))

    @safety(
        "Each event takes effect at most once in each service",
        title="At-most-once processing",
        premise=_has_applied,
    )
    def once(self, view: View) -> str | None:
        for one in view.honest(Subscriber):
            for event in one.applied if len(set(one.applied)) < len(one.applied) else ():
                if (times := one.applied.count(event)) > 1:
                    said = f"The event {event} has taken effect {times} times at {one.title}."
                    cells = {(one.id, event): "applied a duplicate"}
                    return Violation(said, cells=display.in_view(cells))
        return None

    @safety(
        "No event about a user takes effect after the user's deletion",
        title="Order of effects",
        premise=_has_deleted_user,
    )
    def in_order(self, view: View) -> str | None:
        for one in view.honest(Subscriber):
            dead: set[str] = set()
            for event in one.applied if "UserDeleted" in " ".join(one.applied) else ():
                if self.key(event) in dead:
                    who = self.key(event)
                    where = f"at {one.title} after the user {who} was deleted"
                    cells = {
                        (one.id, f"UserDeleted {who}"): "applied the deletion first",
                        (one.id, event): "",
                    }
                    said = f"The event {event} has taken effect {where}."
                    return Violation(said, cells=display.in_view(cells))
                dead |= {event.split()[1]} if event.startswith("UserDeleted") else set()
        return None

    @safety(
        "If the system is idle, no node is down and the dead-letter queue is empty, then every "
        "service knows which users and notes exist",
        title="Eventual consistency",
        trusts=(Owner,),
        premise=_has_copies_to_compare,
    )
    def copies_agree(self, view: View) -> str | None:
        if not self.fully_recovered(view):
            return None
        true = {
            key for one in view.honest(Owner) for key, row in one.rows.items() if row == CREATED
        }
        for one in view.honest(Subscriber):
            if wrong := one.known ^ {row for row in true if one.id != "notes" or "/" not in row}:
                about = min(wrong & one.known or wrong)
                knows = "believes" if about in one.known else "does not know"
                cells = {(one.id, _creation_of(about)): ""}
                said = f"{one.title} {knows} that {named(about)} exists."
                owner = "notes" if "/" in about else "users"
                return Violation(
                    said, f"{owner}.rows", f"{one.id}.known", cells=display.in_view(cells)
                )
        return None

    @safety(
        "If the system is idle, no node is down and the dead-letter queue is empty, then no note "
        "of a deleted user exists",
        title="Referential integrity",
        trusts=(Owner,),
        premise=_may_have_orphans,
    )
    def no_orphans(self, view: View) -> str | None:
        if not self.fully_recovered(view):
            return None
        left = {about for one in view.honest(Subscriber) for about in one.known if "/" in about}
        left |= {a for a, row in view.get("notes", Notes).rows.items() if row == CREATED}
        users = view.get("users", Users).rows
        lost = sorted(one for one in left if users.get(owner_of(one)) == DELETED)
        if not lost:
            return None
        said = f"The note {lost[0]} still exists, but its author is deleted."
        deletion = ("Database", f"UserDeleted {owner_of(lost[0])}")
        cells = {deletion: "The author of a note is deleted"}
        return Violation(said, "users.rows", "notes.rows", cells=display.in_view(cells))

    @liveness(
        "The client gets an answer to each command or gives up, and every subscriber processes "
        "every event",
        title="Eventual delivery",
        premise=_has_answer_or_work,
    )
    def settled(self, view: View) -> str | None:
        if open_ := view.get("client", Client).todo:
            return f"The client has no answer to the command {open_[0]}."
        left = self.unprocessed(view)
        if not left:
            return None
        said = f"{view.nodes[left[0][0]].title} has not processed the event {left[0][1]}"
        dead = left[0] in view.get("broker", Broker).dead
        return f"{said}, which is in the dead-letter queue." if dead else f"{said}."

    free_play = FreePlay("story=user&wait_for_absent=1", introduction="one-event")

    def unprocessed(self, view: View, *, published: bool = False) -> list[tuple[str, str]]:
        """Each subscriber with each committed event that it has not processed.

        `published`: only the events that the broker has confirmed.
        """
        handled = {one.id: one.handled for one in view.honest(Subscriber)}
        everywhere = set.intersection(*handled.values()) if handled else set()
        return [
            (name, event)
            for one in view.honest(Owner)
            for event in filterfalse(everywhere.__contains__, one.committed)
            if not (published and event in one.pending())
            for name in self.subscribers_of(event)
            if name in handled and event not in handled[name]
        ]

    def fully_recovered(self, view: View) -> bool:
        """Idle, with no node down and no dead letters: now the copies must agree."""
        if not view.idle or view.down:
            return False
        return "broker" in view.traitors or not view.get("broker", Broker).dead

    presets = PRESETS
