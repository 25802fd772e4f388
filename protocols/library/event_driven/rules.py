"""Event-driven services: its messages, and the fields and handlers of its roles.

The rules of the outbox and of deduplication are in `protocols/services/publish_subscribe.py`, and
those of the broker in `protocols/services/message_broker.py`. `Broker` adds the rule for a
subscriber that is away.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from protocols.kernel import (
    Message,
    Node,
    durable,
    ghost,
    recovered,
    request,
    started,
    timeout,
    upon,
)
from protocols.services import message_broker, publish_subscribe
from protocols.services.publish_subscribe import CALL, Deliver, Nack

from . import narration

if TYPE_CHECKING:
    from . import EventDriven

UNKNOWN, CREATED, DELETED, POISON = "unknown", "created", "deleted", "null"
TRIES = 3  # requests for one command, until the client gives up
NO_ANSWER = "no answer"  # the result of a command that the client has given up
SUBSCRIPTIONS = ("notes", "notifier", "search", "analytics")
WORKERS = ("worker1", "worker2", "worker3")
NAMES = ("cem", "dora", "eli", "fay", "gus", "hana", "ivo", "jo")  # of the users who sign up


def owner_of(about: str) -> str:
    """The user whom a note belongs to; a user is its own owner."""
    return about.partition("/")[0]


def user_name(number: int) -> str:
    """A different name for each number from 0: cem, dora, …, jo, cem2, dora2, …"""
    turn, place = divmod(number, len(NAMES))
    return f"{NAMES[place]}{turn + 1 if turn else ''}"


def command_for(event: str) -> str:
    """The command that leads to this event: CreateUser for UserCreated."""
    what, about = event.split()  # User and Note have four letters, Create and Delete six
    return f"{what[4:-1]}{what[:4]} {about}"


def event_for(command: str) -> str:
    """The event that this command leads to: UserCreated for CreateUser."""
    verb, about = command.split()
    return f"{verb[6:]}{verb[:6]}d {about}"


class Command(Message, label="{wish}", says="Please execute the command {wish}"):
    """The client asks a service to create or delete a user or a note."""

    wish: str


class Answer(Message, label="{result}", reply=True):
    """The service tells the client whether the command is done, rejected or failed."""

    wish: str
    result: str


class Client(Node["EventDriven"], added=("signed_up",)):
    """A client that sends one command after the other, each up to three times."""

    chips = ("news",)
    display = {"todo": "list", "news": "history"}
    todo: list[str] = durable([])
    news: list[str] = durable([])
    tries: int = durable(0)
    signed_up: int = durable(0)  # users that `sign_up` has named

    @started
    @recovered
    @timeout("next", title="command timer")
    def send_next_command(self) -> None:
        """{self} sends its next command, and repeats it if no answer arrives."""
        if not self.todo:
            self.because(narration.why_no_command(self))
            return
        command = self.todo[0]
        if self.tries == TRIES:
            self.because(narration.why_give_up(self, command))
            self.finish_command(NO_ANSWER)
            return
        # No command is executed twice, because a row is created once and deleted once.
        self.tries += 1
        why = narration.why_send_command(self, command, TRIES)
        self.narrate(why.narration)
        self.send("users" if "User" in command else "notes", Command(command), why)
        self.set_timer(
            "next", self.protocol.patience, why=narration.why_wait_for_answer(self, command)
        )

    @upon(Answer)
    def on_answer(self, sender: str, answer: Answer) -> None:
        """{self} receives the answer “{result}” to the command {wish}."""
        if self.todo[:1] == [answer.wish]:
            self.finish_command(answer.result)

    def finish_command(self, result: str) -> None:
        command, self.tries = self.todo.pop(0), 0
        self.news.append(f"{command}: {result}")
        self.cancel_timer("next")
        if self.todo:
            self.set_timer("next", self.protocol.think, why=f"the next command is {self.todo[0]}")

    def results(self) -> Iterator[tuple[str, str]]:
        """Each finished command with its result, the latest first."""
        for line in reversed(self.news):
            command, _, result = line.partition(": ")
            yield command, result

    @request("Sign up a new user")
    def sign_up(self) -> None:
        """{self} adds the command for a new user to its list."""
        self.todo.append(f"CreateUser {user_name(self.signed_up)}")
        self.signed_up += 1
        if len(self.todo) == 1:
            self.send_next_command()

    @request("Send a command", what=("CreateUser", "CreateNote", "DeleteNote", "DeleteUser"),
             user=("ann", "bob", POISON))  # fmt: skip
    def want(self, what: str, user: str) -> None:
        """{self} adds the command {what} for the user {user} to its list."""
        self.todo.append(f"{what} {user}" + "/1" * what.endswith("Note"))
        if len(self.todo) == 1:
            self.set_timer("next", 1, why=f"the next command is {self.todo[0]}")


class Owner(publish_subscribe.Publisher):
    """A service that stores rows and publishes an event for each change."""

    display = {"rows": "ledger", "outbox": "list"}
    rows: dict[str, str] = durable({})
    committed: list[str] = durable([])
    found_at_restart: list[str] = ghost([], in_events=False)  # the outbox at the latest restart

    @recovered
    def restart(self) -> None:
        """{self} restarts and looks for events that it still has to publish."""
        self.found_at_restart = list(self.outbox)
        super().restart()

    @upon(Command)
    def on_command(self, sender: str, command: Command) -> None:
        """{self} executes the command {wish} and publishes an event about the change."""
        self.because(narration.why_receive_command(self, command.wish))
        verb, about = command.wish.split()
        row = self.rows.get(about, UNKNOWN)
        wanted = CREATED if verb.startswith("Create") else DELETED
        rejected = Answer(command.wish, "rejected")
        if not self.knows_owner_of(about):
            self.send(sender, rejected, narration.why_reject_stranger(self, owner_of(about)))
        elif row == wanted:
            self.send(
                sender, Answer(command.wish, "ok"), f"{narration.named(about)} is already {row}"
            )
        elif (row, wanted) not in ((UNKNOWN, CREATED), (CREATED, DELETED)):
            self.send(sender, rejected, narration.why_reject_change(about, row, wanted))
        elif not self.at_work:
            self.begin(event_for(command.wish))

    def knows_owner_of(self, about: str) -> bool:
        """Only a service that stores the notes of users has to check this."""
        return True

    def commit(self, event: str, rule: str) -> None:
        what, about = event.split()
        self.rows[about] = CREATED if what.endswith("Created") else DELETED
        self.committed.append(event)
        self.send(
            "client", Answer(command_for(event), "ok"), narration.why_confirm(self, about), rule
        )

    def failed(self, event: str, why: str) -> None:
        self.send("client", Answer(command_for(event), "failed"), why, CALL)


class Subscriber(publish_subscribe.Consumer):
    """A service that keeps a copy of the users and notes of other services."""

    display = {"applied": "history"}
    known: set[str] = durable(set())
    tombstones: set[str] = durable(set())

    def reason_to_reject(self, event: str) -> str:
        is_poison = self.id == "notes" and event.split()[1] == POISON
        return narration.why_fail_on_poison(self, POISON) if is_poison else ""

    def ignores(self, event: str) -> bool:
        about = event.split()[1]
        is_deleted = about in self.tombstones or owner_of(about) in self.tombstones
        if is_deleted:
            self.because(narration.why_ignore_late_event(event, owner_of(about)))
        return is_deleted

    def apply(self, event: str) -> None:
        what, about = event.split()
        if what.endswith("Created"):
            self.known.add(about)
        else:
            self.known = {one for one in self.known if about not in (one, owner_of(one))}
        if what.endswith("Deleted") and self.protocol.tombstones:
            self.tombstones.add(about)


class Users(Owner):
    """User Service stores the users."""

    chips = ("rows",)


class Notes(Owner, Subscriber):
    """Notes Service stores the notes, and accepts notes only from users that it knows."""

    chips = ("known", "rows")

    def knows_owner_of(self, about: str) -> bool:
        return owner_of(about) in self.known

    def commit(self, event: str, rule: str) -> None:
        """If the event was sent before this step, the author may have been deleted meanwhile."""
        super().commit(event, rule)
        about = event.split()[1]
        if not self.knows_owner_of(about):
            self.rows[about] = DELETED

    def apply(self, event: str) -> None:
        super().apply(event)
        what, about = event.split()
        if what == "UserDeleted":
            self.rows |= {one: DELETED for one in self.rows if owner_of(one) == about}


class Notifier(Subscriber):
    """Notifier sends an email for every event that it receives."""

    chips = ("mails",)
    display = {"mails": "history", "applied": "history"}
    mails: list[str] = durable([])

    def apply(self, event: str) -> None:
        super().apply(event)
        self.mails.append(event)


class Reader(Subscriber):
    """Search or Analytics, which keeps an index of users and notes."""

    chips = ("known",)


class Broker(message_broker.Broker, added=("failures",)):
    """The message broker stores events and delivers them to the subscribers."""

    chips = ("dead",)
    display = {"log": "history"}
    failures: list[tuple[str, str]] = durable([])  # the subscription and the event of each Nack
    late1, late2, late3, late4 = map(message_broker.overdue, SUBSCRIPTIONS)
    late5, late6, late7 = map(message_broker.overdue, WORKERS)

    @upon(Nack)
    def hear_nack(self, sender: str, nack: Nack) -> None:
        """{self} learns that {sender} cannot process the event {event}."""
        super().hear_nack(sender, nack)
        is_queued = any(event == nack.event for _, event, _ in self.queue.get(sender, []))
        if self.protocol.wait_for_absent and is_queued:
            self.failures.append((sender, nack.event))

    def expire(self, consumer: str) -> None:
        """Delivers an unacknowledged event again, or gives up after the last attempt.

        With `wait_for_absent`, only a Nack uses up an attempt. Silence says nothing about the
        event, because the subscriber may be down.
        """
        if not self.protocol.wait_for_absent:
            super().expire(consumer)
            return
        name = "notes" if consumer in WORKERS else consumer
        place = [offset for offset, _, _ in self.queue[name]].index(self.busy[consumer])
        _, event, deliveries = self.queue[name][place]
        # The network may duplicate a Nack, so there can be more Nacks than deliveries.
        failures = min(self.failures.count((name, event)), deliveries)
        if failures < self.protocol.attempts:
            del self.busy[consumer]
            self.deliver_again(name, place, self.free_consumer_after(name, consumer), failures)
        else:
            self.failures = [failure for failure in self.failures if failure != (name, event)]
            super().expire(consumer)

    def free_consumer_after(self, name: str, silent: str) -> str:
        """Chooses the subscription's next free consumer. The silent one may be down, so is last."""
        consumers: tuple[str, ...] = self.protocol.consumers_of(name)
        first = consumers.index(silent) + 1
        in_turn = consumers[first:] + consumers[:first]
        return next(consumer for consumer in in_turn if consumer not in self.busy)

    def deliver_again(self, name: str, place: int, consumer: str, failures: int) -> None:
        """Sends the consumer the event at this place of the subscription's queue."""
        offset, event, deliveries = self.queue[name][place]
        self.queue[name][place] = (offset, event, deliveries + 1)
        self.busy[consumer] = offset
        why = narration.why_deliver_again(self, name, event, failures)
        self.send(consumer, Deliver(event, offset, deliveries + 1), why)
        self.set_timer(consumer, self.protocol.timeout, why=narration.why_wait_for_ack(self))
