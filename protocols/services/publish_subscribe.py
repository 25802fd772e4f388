"""The services around a message broker: a publisher with an outbox, and an idempotent consumer.

A protocol that uses them has the parameters `mode` (queue, forget, sync), `write` (outbox or not),
`ack_first`, `dedup`, `partitioned`, `dead_letters`, `attempts`, `timeout` and `retry`. Its methods
name the subscribers of an event (`subscribers_of`), the nodes that take the deliveries of a
subscription (`consumers_of`), and the subject of an event (`key`). An event is a text, which is
also its id.
"""

from __future__ import annotations

from typing import Any, Final

from protocols.kernel import (
    Arrow,
    Explanation,
    Lasting,
    Message,
    Node,
    Sending,
    Status,
    durable,
    formula,
    quantity,
    recovered,
    timeout,
    upon,
)
from protocols.services.idempotence_reason import ONCE
from protocols.services.plain_names import plain_name

OUTBOX: Final = "Richardson 2018, transactional outbox: one transaction stores row and event"
RELAY: Final = "Richardson 2018, transactional outbox: stored events are published until confirmed"
DUAL: Final = "dual write: a service stores the row and publishes the event in two separate steps"
SUBSCRIBED: Final = "Hohpe & Woolf 2003, publish-subscribe channel: every subscriber gets the event"
LEAST: Final = (
    "Hohpe & Woolf 2003, guaranteed delivery: an event is stored until it is acknowledged"
)
MOST: Final = "at-most-once delivery: an event that is acknowledged is not delivered again"
CALL: Final = "synchronous call: a service stores nothing before the called services have answered"
DEAD: Final = "Hohpe & Woolf 2003, dead letter channel: undeliverable events are set aside"

QUEUE, FORGET, SYNC = "queue", "forget", "sync"


COST: Final = formula(
    "messages sent", "2s + 4", source="Richardson 2018", over="s", given="story=user",
    about="One command with its answer, and one event with s subscriptions",
)(lambda one: 4 + 2 * one.s)  # fmt: skip


class _AboutEvent(Message):
    """A message has the colour of its event."""

    event: str

    def drawn_as(self, sending: Sending) -> Arrow:
        return super().drawn_as(sending)._replace(colour=plain_name(self.event))


class Publish(_AboutEvent, says="Please publish the event {event}"):
    """A service gives the broker an event to publish."""

    event: str

    def drawn_as(self, sending: Sending) -> Arrow:
        return super().drawn_as(sending)._replace(label=plain_name(self.event))


class PubAck(_AboutEvent, label="stored", reply=True, says="I have stored the event {event}"):
    """The broker confirms to the service that the event is stored."""

    event: str


class Deliver(
    _AboutEvent,
    says="Please process the event {event} (delivery {attempt})",
):
    """The broker delivers an event to a subscriber; in a synchronous call, a service does."""

    event: str
    offset: int
    attempt: int

    def drawn_as(self, sending: Sending) -> Arrow:
        attempt = f", attempt {self.attempt}" if self.attempt > 1 else ""
        return super().drawn_as(sending)._replace(label=plain_name(self.event) + attempt)


class Ack(_AboutEvent, reply=True, says="I acknowledge the event {event}"):
    """The subscriber acknowledges an event, so that it is not delivered again."""

    event: str
    offset: int


class Nack(
    _AboutEvent, label="cannot process it", reply=True, says="I cannot process the event {event}"
):
    """The subscriber reports that it has failed to process an event."""

    event: str


MESSAGES: Final = (Publish, PubAck, Deliver, Ack, Nack)


class Publisher(Node[Any]):
    """Publishes its events in order, each until the broker has confirmed it."""

    outbox: list[str] = durable([])
    unsent: list[str] = []  # in memory: the events to publish if there is no outbox
    at_work: list[str] = []  # the event that is not committed yet, though others may know it
    calls: list[str] = []  # the services that must answer before it is committed

    def begin(self, event: str) -> None:
        """Commits the row and publishes the event, in the order of the parameter `write`."""
        pending, write = self.pending(), self.protocol.write
        if self.protocol.mode == SYNC:
            self.at_work, self.calls = [event], self.protocol.subscribers_of(event)
            self._call()
        elif write == "publish-first":
            pending.append(event)
            self.at_work = [event]
            self.set_timer("commit", 1, why=_why_commit_later(event))
            self.relay()
        else:
            pending.append(event)
            self.commit(event, OUTBOX if write == "outbox" else DUAL)
            if len(pending) == 1:
                self.set_timer("relay", 1, why=f"the event {event} still has to be published")

    def commit(self, event: str, rule: str) -> None:
        """Stores the row; the outbox, if there is one, changes in the same step."""
        raise NotImplementedError

    def failed(self, event: str, why: str) -> None:
        """A called service has not confirmed the event."""
        raise NotImplementedError

    @timeout("commit", title="commit timer")
    def commit_second(self) -> None:
        """{self} stores the row after it has published the event."""
        self.commit(self.at_work.pop(), DUAL)

    def pending(self) -> list[str]:
        """The events that the broker has not confirmed, in order."""
        return self.outbox if self.protocol.write == "outbox" else self.unsent

    def publishing_status(self) -> Status | None:
        """Its status while an event is unconfirmed; otherwise None."""
        if self.at_work and self.calls:
            return Status("calling", lasts=Lasting.WAITING, reason="waits for the subscribers")
        if not self.pending():
            return None
        events, colour = quantity(len(self.pending()), "event"), plain_name(self.pending()[0])
        return Status("publishing", events, Lasting.WAITING, "has an unconfirmed event", colour)

    @recovered
    def restart(self) -> None:
        """{self} restarts and looks for events that it still has to publish."""
        self.relay()

    @timeout("relay", title="publishing timer")
    def relay(self) -> None:
        """{self} publishes an event that the broker has not confirmed."""
        pending, forget = self.pending(), self.protocol.mode == FORGET
        for event in list(pending) if forget else pending[:1]:
            self.send("broker", Publish(event), _why_publish(self, event))
        if forget:
            pending.clear()
        elif pending:
            self.set_timer("relay", self.protocol.retry, why=_why_wait_for_broker(self))

    @upon(PubAck)
    def published(self, sender: str, ack: PubAck) -> None:
        """{self} learns that the broker has stored the event {event}."""
        if self.pending()[:1] == [ack.event]:
            self.pending().pop(0)
            self.cancel_timer("relay", why=f"the broker has stored the event {ack.event}")
            self.relay()

    def _call(self) -> None:
        if self.calls:
            self.send(self.calls[0], Deliver(self.at_work[0], 0, 1), _why_call(self))
            self.set_timer("silence", self.protocol.timeout, why=_why_wait_for_answer(self))
        else:
            self.commit(self.at_work.pop(), CALL)

    @upon(Ack)
    def answered(self, sender: str, ack: Ack) -> None:
        """{self} learns that {sender} has processed the event {event}."""
        if self.at_work == [ack.event] and self.calls[:1] == [sender]:
            self.calls.pop(0)
            self.cancel_timer("silence")
            self._call()

    @upon(Nack)
    def _refused(self, sender: str, nack: Nack) -> None:
        """{self} learns that {sender} cannot process the event {event}."""
        if self.at_work == [nack.event]:
            self.give_up(sender, nack)

    @timeout("silence", title="call timeout", countdown=True)
    def give_up(self, *_: object) -> None:
        """{self} gives up, because a service that it called has not processed the event."""
        self.cancel_timer("silence")
        for event in self.at_work:
            self.failed(event, _why_fail(self, event))
        self.at_work = []


class Consumer(Node[Any]):
    """Processes the events that it receives; with deduplication, each event once."""

    applied: list[str] = durable([])  # the events that took effect, in order
    handled: set[str] = durable(set())  # the table of processed events
    hits: int = durable(0)
    to_do: list[str] = []  # acknowledged, not processed yet: lost in a crash

    @upon(Deliver)
    def take(self, sender: str, event: Deliver) -> None:
        """{self} processes the event {event} and acknowledges it."""
        self.because(_why_receive(self, event.event))
        mode = self.protocol.mode
        to = sender if mode == SYNC else "broker"  # also if a worker has passed the event on
        if complaint := self.reason_to_reject(event.event):
            self.send(to, Nack(event.event), complaint)
            return
        early = self.protocol.ack_first and mode == QUEUE
        if early:
            self.to_do.append(event.event)
            self.set_timer("work", 1, why=_why_process_later(event.event))
        else:
            self._process(event.event)
        if mode != FORGET:
            why = _why_acknowledge(self, event.event, early=early)
            self.send(to, Ack(event.event, event.offset), why)

    @timeout("work", title="processing timer")
    def work(self) -> None:
        """{self} processes the events that it has acknowledged."""
        todo, self.to_do = self.to_do, []
        for event in todo:
            self._process(event)

    def _process(self, event: str) -> None:
        """One transaction applies the event and enters it in the table of processed events."""
        if event in self.handled and self.protocol.dedup:
            self.hits += 1
            self.because(f"{self.title} has already processed the event {event}", ONCE)
            return
        self.handled.add(event)
        if not self.ignores(event):
            self.applied.append(event)
            self.because(_why_apply(self, event))
            self.apply(event)

    def reason_to_reject(self, event: str) -> str:
        """Why this event cannot be processed, or an empty text."""
        return ""

    def ignores(self, event: str) -> bool:
        """Whether the event comes too late to take effect."""
        return False

    def apply(self, event: str) -> None:
        """Applies the event to the data of the service."""


# Narration: the sentences for the steps above. None of them decides anything.


def _why_commit_later(event: str) -> str:
    return f"the event {event} is published before its row is stored"


def _why_publish(me: Publisher, event: str) -> Explanation:
    rule = RELAY if me.protocol.write == "outbox" else DUAL
    return Explanation(f"the broker has not confirmed the event {event}", rule)


def _why_wait_for_broker(me: Publisher) -> str:
    return f"{me.title} publishes the event again if the broker does not confirm it"


def _why_call(me: Publisher) -> Explanation:
    why = f"{me.name_of(me.calls[0])} must process the event before {me.title} stores the row"
    return Explanation(why, CALL)


def _why_wait_for_answer(me: Publisher) -> str:
    return f"{me.title} gives up if {me.name_of(me.calls[0])} does not answer"


def _why_fail(me: Publisher, event: str) -> str:
    return f"{me.name_of(me.calls[0])} has not acknowledged the event {event}"


def _why_receive(me: Consumer, event: str) -> Explanation:
    return Explanation(narration=f"{me.title} receives the event {event}.")


def _why_process_later(event: str) -> str:
    return f"the event {event} is acknowledged but not processed yet"


def _why_acknowledge(me: Consumer, event: str, *, early: bool) -> Explanation:
    if early:
        return Explanation(f"{me.title} acknowledges each event before processing it", MOST)
    return Explanation(f"{me.title} has processed the event {event}", LEAST)


def _why_apply(me: Consumer, event: str) -> Explanation:
    if me.applied.count(event) > 1:
        return Explanation(f"{me.title} does not notice that the event {event} is a repeat")
    return Explanation(f"{me.title} has not processed the event {event} before", ONCE)
