"""A broker with a queue for each subscription, and workers that share one subscription."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from protocols.kernel import (
    Explanation,
    Lasting,
    Node,
    Status,
    durable,
    quantity,
    recovered,
    request,
    timeout,
    upon,
)
from protocols.services.publish_subscribe import (
    DEAD,
    LEAST,
    QUEUE,
    SUBSCRIBED,
    Ack,
    Deliver,
    Nack,
    PubAck,
    Publish,
)

COMPETING: Final = "Hohpe & Woolf 2003, competing consumers: each event goes to one worker"
Entry = tuple[int, str, int]  # offset (as in Deliver and Ack), event, deliveries so far


class Worker(Node[Any]):
    """One of several workers that share the events for one service."""

    service: str = durable("")

    @upon(Deliver)
    def pass_on(self, sender: str, event: Deliver) -> None:
        """{self} passes the event {event} to its service."""
        why = f"the broker has given the event {event.event} to {self.title}"
        self.send(self.service, event, why, COMPETING)

    def shown_as(self) -> Status:
        return Status("stateless")


def overdue(consumer: str) -> Callable[[Broker], None]:
    """The handler of the broker's Ack timeout for this consumer, which the protocol names."""

    @timeout(consumer, title=f"Ack timeout ({consumer})", countdown=True)
    def late(self: Broker) -> None:
        """{self} delivers an unacknowledged event again, or gives up after the last attempt."""
        self.because(_why_overdue(self, consumer))
        self.expire(consumer)

    return late


class Broker(Node[Any]):
    """Keeps a queue for each subscription and delivers one event at a time to each consumer."""

    log: list[str] = durable([])
    queue: dict[str, list[Entry]] = durable({})  # by the subscription
    dead: list[tuple[str, str]] = durable([])  # the subscription, the event
    busy: dict[str, int] = {}  # consumer -> the offset of the event that it is processing

    @upon(Publish)
    def append(self, sender: str, event: Publish) -> None:
        """{self} stores the event {event} and delivers it to its subscribers."""
        self.because(_why_receive(self, event.event))
        keeps, offset = self.protocol.mode == QUEUE, len(self.log)
        self.log.append(event.event)
        if keeps:
            self.send(sender, PubAck(event.event), _why_confirm(event.event, offset))
        for name in self.protocol.subscribers_of(event.event):
            if keeps:
                self._enqueue(name, event.event)
            else:
                crew = self.protocol.consumers_of(name)
                to = crew[offset % len(crew)]
                self.send(to, Deliver(event.event, offset, 1), _why_deliver(self, name))

    def _enqueue(self, name: str, event: str) -> None:
        self.queue.setdefault(name, []).append((len(self.log), event, 0))
        self._serve(name)

    @recovered
    def resume(self) -> None:
        """{self} restarts and delivers the events that are not acknowledged."""
        for name in sorted(self.queue):
            self._serve(name)

    @upon(Ack)
    def remove_event(self, sender: str, ack: Ack) -> None:
        """{self} removes the event {event} from the queue of {sender}."""
        self._remove(sender, ack.offset)
        for consumer in self.protocol.consumers_of(sender):
            if self.busy.get(consumer) == ack.offset:
                del self.busy[consumer]
                self.cancel_timer(consumer, why=_why_stop_waiting(self, sender, ack.event))
        self._serve(sender)

    @upon(Nack)
    def hear_nack(self, sender: str, nack: Nack) -> None:
        """{self} learns that {sender} cannot process the event {event}."""
        if not any(nack.event == event for line in self.queue.values() for _, event, _ in line):
            self.because(_why_not_repeat(self, nack.event))

    @request("Deliver the dead letters again")
    def redrive(self) -> None:
        """{self} puts the events of the dead-letter queue back into their normal queues."""
        dead, self.dead = self.dead, []
        if not dead:
            self.narrate("The dead-letter queue is empty.")
        for name, event in dead:
            self.log.append(event)
            self._enqueue(name, event)

    def expire(self, consumer: str) -> None:
        """No Ack has come in time: delivers again, or gives up after the last attempt."""
        name = next(one for one in self.queue if consumer in self.protocol.consumers_of(one))
        offset = self.busy.pop(consumer)
        for own, event, attempt in list(self.queue[name]):
            if own == offset and attempt >= self.protocol.attempts:
                self._remove(name, offset)
                if self.protocol.dead_letters:
                    self.dead.append((name, event))
                self.because(_why_give_up(self, event, attempt))
        self._serve(name, first=self.protocol.consumers_of(name).index(consumer) + 1)

    def shown_as(self) -> Status:
        """Whether events are queued, and whether one of them is being delivered again."""
        attempts = [attempt for line in self.queue.values() for _, _, attempt in line]
        if not attempts:
            return Status(quantity(len(self.dead), "dead letter") if self.dead else "idle")
        if max(attempts) == 1:
            return Status("delivering", f"{len(attempts)} queued")
        return Status(
            "redelivering", f"attempt {max(attempts)}", Lasting.WAITING, "waits for an Ack"
        )

    def _remove(self, name: str, offset: int) -> None:
        self.queue[name] = [entry for entry in self.queue.get(name, []) if entry[0] != offset]

    def _serve(self, name: str, first: int = 0) -> None:
        """Gives every free consumer the next event that no other consumer is processing.

        After a timeout, `first` puts the consumer last that may have crashed. All consumers of a
        subscription share one table of processed events, so an event still takes effect once.
        """
        consumers = self.protocol.consumers_of(name)
        for consumer in (*consumers[first:], *consumers[:first]):
            place = self._next(name)
            if consumer not in self.busy and place is not None:
                offset, event, attempt = self.queue[name][place]
                self.queue[name][place] = (offset, event, attempt + 1)
                self.busy[consumer] = offset
                delivery = Deliver(event, offset, attempt + 1)
                self.send(consumer, delivery, _why_deliver_queued(self, name, delivery))
                self.set_timer(consumer, self.protocol.timeout, why=_why_wait_for_ack(self))

    def _next(self, name: str) -> int | None:
        """The place in the queue of the first event that may be delivered now.

        If partitioned, an event waits while another event of the same key is being processed.
        """
        under_way = {self.busy[one] for one in self.protocol.consumers_of(name) if one in self.busy}
        line = [(offset in under_way, self.protocol.key(e)) for offset, e, _ in self.queue[name]]
        keys = {key for taken, key in line if taken and self.protocol.partitioned}
        free = (at for at, (taken, key) in enumerate(line) if not taken and key not in keys)
        return next(free, None)


# Narration: the sentences for the steps above. None of them decides anything.


def _why_overdue(me: Broker, consumer: str) -> Explanation:
    event = f"the event that it sent to {me.name_of(consumer)}"
    return Explanation(narration=f"{me.title} has received no Ack for {event}.")


def _why_receive(me: Broker, event: str) -> Explanation:
    return Explanation(narration=f"{me.title} receives the event {event} for its subscribers.")


def _why_confirm(event: str, offset: int) -> Explanation:
    return Explanation(f"the event {event} is stored as entry {offset} of the broker's log", LEAST)


def _why_deliver(me: Broker, subscriber: str) -> Explanation:
    why = f"{me.name_of(subscriber)} has subscribed to events of this kind"
    return Explanation(why, SUBSCRIBED)


def _why_deliver_queued(me: Broker, subscriber: str, delivery: Deliver) -> Explanation:
    if delivery.attempt == 1:
        return _why_deliver(me, subscriber)
    why = f"{me.name_of(subscriber)} has not acknowledged the event {delivery.event}"
    return Explanation(f"{why} (delivery {delivery.attempt} of {me.protocol.attempts})", LEAST)


def _why_wait_for_ack(me: Broker) -> str:
    return f"{me.title} delivers the event again if no Ack arrives"


def _why_stop_waiting(me: Broker, subscriber: str, event: str) -> str:
    return f"{me.name_of(subscriber)} has acknowledged the event {event}"


def _why_not_repeat(me: Broker, event: str) -> Explanation:
    narration = f"{me.title} has not stored the event {event} and cannot repeat it."
    return Explanation(narration=narration)


def _why_give_up(me: Broker, event: str, attempts: int) -> Explanation:
    after = f"after {quantity(attempts, 'delivery', 'deliveries')} without an Ack"
    if me.protocol.dead_letters:
        return Explanation(f"the event {event} is moved to the dead-letter queue {after}", DEAD)
    return Explanation(f"the event {event} is discarded {after}")
