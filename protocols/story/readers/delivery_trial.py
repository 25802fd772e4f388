"""Delivers the messages in flight on trial, to see whether a wait ends without a repair.

The trial starts from a NetworkView, so it depends on no later event. No timer fires in it: a client
that gives up after a timeout has really waited in vain.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable, Iterator
from functools import lru_cache
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.handler import Received
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.network_view import NetworkView, Sent, SentLie
from protocols.kernel.authoring.node import CancelTimer, Node, Send, State, Toss
from protocols.kernel.authoring.property import View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.situation import Describe, Problem
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.common.wording import capitalised
from protocols.kernel.execution.handler_step import Outcome, run_handler
from protocols.story.readers.muted import muted

HOPS_MAX: Final = 8
"""messages in one chain of replies; a token or a chain of blocks would go on for ever"""
CACHED_STEPS: Final = 2048
"""A trial repeats most steps of the one before, because few messages have arrived since."""


def message_on_its_way(describe: Describe, protocol: Protocol, view: NetworkView) -> str:
    """Says which message in flight can end the wait that `describe` reports. Empty if none can."""
    if protocol.rounds():  # its nodes read their messages only when a round begins
        return ""
    try:
        with muted(type(protocol)):
            trial = _DeliveryTrial(view)
            for message in trial.deliveries():
                if trial.is_outdated and isinstance(describe(protocol, trial.view()), str):
                    view.in_flight(type(message.message))  # so that its arrival renews the sentence
                    return _in_words(view, message)
    except Interrupted:
        raise
    except Exception, SystemExit:
        return ""  # the run reports the mistake if it gets there
    return ""


def is_stuck_after_heal(describe: Describe, protocol: Protocol, view: NetworkView) -> bool:
    """Tells whether the nodes are still stuck, and at rest, once the held messages have arrived."""
    if protocol.rounds() or view.traitors:
        return False
    try:
        with muted(type(protocol)):
            trial = _DeliveryTrial(view, is_healed=True)
            *_, last = (trial.view() for _ in trial.deliveries())
            stated = describe(protocol, last)
    except Interrupted:
        raise
    except Exception, SystemExit:
        return False  # no message has an effect, or the run reports the mistake if it gets there
    return last.idle and isinstance(stated, Problem) and stated.word == "Stuck"


def with_all_repaired(view: NetworkView) -> NetworkView:
    """Gives the same nodes and messages, but with no node down or paused, and no partition."""
    traffic = _DeliveryTrial(view)
    traffic.blocked = frozenset()
    repaired = View(view.nodes, frozenset(), view.faulty, view.traitors, view.idle, view.idle)
    return NetworkView(repaired, traffic, frozenset(), view.broken, view.requested)


def _in_words(view: NetworkView, message: Sent[Any]) -> str:
    sender, receiver = view.name_of(message.sender), view.name_of(message.receiver)
    if message.sender in view.down | view.paused:
        state = "down" if message.sender in view.down else "paused"
        return capitalised(
            f"{sender} is {state}, but its message is still on its way to {receiver}."
        )
    return f"A message from {sender} is still on its way to {receiver}."


class _Flight(NamedTuple):
    """`origin` is the real message that has led to this one."""

    sent: Sent[Any]
    origin: Sent[Any]


class _DeliveryTrial:
    """The nodes and the network while messages arrive. It is the Traffic of its views.

    `is_outdated`: something has changed that was read of the last view.
    """

    def __init__(self, view: NetworkView, *, is_healed: bool = False) -> None:
        """Delivers nothing yet."""
        self._view, self._real = view, view._traffic
        self.blocked = frozenset() if is_healed else self._real.blocked
        self.delays, self.is_random = self._real.delays, self._real.is_random
        self.lying, self.former_liars = self._real.lying, self._real.former_liars
        self.is_outdated = True
        self._was_idle = False
        self._kinds_read: tuple[type[Message], ...] = ()
        self._losses_read: tuple[type[Message], ...] = ()
        self._are_timers_read = False
        self._nodes = dict(view.nodes)
        self._queue: deque[_Flight] = deque()
        self._stopped: list[Sent[Any]] = []  # by a partition or a pause
        self._lost: list[Sent[Any]] = []
        self.timers = dict(self._real.timers)
        self.flights: dict[str | None, Any] = {}
        for event in self._real.flights.values():
            sent = Sent(event.sender, event.receiver, event.body)
            self._send(_Flight(sent, sent))

    def deliveries(self) -> Iterator[Sent[Any]]:
        """Yields after each delivery that has an effect: the real message that has led to it."""
        for _ in range(HOPS_MAX):
            # As in a tick of the simulation.
            self._queue = deque(sorted(self._queue, key=self._index_of_receiver))
            self.is_outdated |= bool(self._kinds_read)  # their order has changed
            for _ in range(len(self._queue)):
                flight = self._queue.popleft()
                self.is_outdated |= isinstance(flight.sent.message, self._kinds_read)
                if flight.sent.receiver in self._view.down:
                    self._lost.append(flight.sent._replace(cause="was dropped"))
                    self.is_outdated |= isinstance(flight.sent.message, self._losses_read)
                elif self._deliver(flight):
                    self.is_outdated |= self._is_idle() != self._was_idle
                    yield flight.origin

    def view(self) -> NetworkView:
        """Gives the nodes and the network after the deliveries so far."""
        real, idle = self._view, self._is_idle()
        self.is_outdated, self._was_idle = False, idle
        self._kinds_read = self._losses_read = ()
        view = View(dict(self._nodes), real.down, real.faulty, real.traitors, idle, idle)
        return NetworkView(view, self, real.paused, real.broken, real.requested)

    def in_flight(self, kind: type[Message]) -> Iterator[Sent[Any]]:
        """Yields the messages of this class that are in flight."""
        self._kinds_read += (kind,)
        messages = [*self._stopped, *(flight.sent for flight in self._queue)]
        return (sent for sent in messages if isinstance(sent.message, kind))

    def lost(self, kind: type[Message]) -> list[Sent[Any]]:
        """Gives the messages of this class that the run or the trial has dropped."""
        self._losses_read += (kind,)
        on_trial = (sent for sent in self._lost if isinstance(sent.message, kind))
        return [*self._real.lost(kind), *on_trial]

    def lies(self, kind: type[Message]) -> Iterator[SentLie[Any]]:
        """Yields the lies of the real run. The trial adds none."""
        return iter(self._real.lies(kind))

    def timers_of(self, node: str) -> Iterator[str]:
        """Yields the names of the node's timers that are set."""
        self._are_timers_read = True
        return (name for owner, name in self.timers if owner == node)

    def _index_of_receiver(self, flight: _Flight) -> int:
        return self._nodes[flight.sent.receiver].index

    def _send(self, flight: _Flight) -> None:
        sender, receiver = flight.sent[:2]
        if sender not in self._nodes or receiver not in self._nodes:  # a twin's second copy
            return
        self.is_outdated |= isinstance(flight.sent.message, self._kinds_read)
        if (sender, receiver) in self.blocked or receiver in self._view.paused:
            self._stopped.append(flight.sent)
        else:
            self._queue.append(flight)

    def _deliver(self, flight: _Flight) -> bool:
        """Lets the receiver handle the message, and returns whether that had any effect."""
        receiver = flight.sent.receiver
        node = self._nodes[receiver]
        outcome = _step(node.protocol, node.frozen, flight.sent)
        if outcome is None:
            return False
        if outcome.changed:
            self._nodes[receiver] = self._changed(node, outcome)
        has_sent = False
        for effect in outcome.effects:
            if isinstance(effect, Send):
                has_sent = True
                if receiver not in self._view.traitors:
                    self._send(_Flight(Sent(receiver, effect.to, effect.message), flight.origin))
                continue
            self.is_outdated |= self._are_timers_read
            if isinstance(effect, CancelTimer):
                self.timers.pop((receiver, effect.name), None)
            else:
                self.timers[receiver, effect.name] = None
        return has_sent or bool(outcome.changed)

    def _changed(self, node: Node[Any], outcome: Outcome) -> Node[Any]:
        """A node holds the fields that were read. It may be the real run's, so it is copied."""
        if any(name in node.__dict__ for name, _ in outcome.changed):
            self.is_outdated = True
            protocol: Protocol = node.protocol
            return protocol.places[node.id].thawed(outcome.state, None)
        made = shallow_copy(node)
        made.__dict__["frozen"] = outcome.state
        return made

    def _is_idle(self) -> bool:
        return not (self._queue or self._stopped or self.timers or self._view.paused)


@lru_cache(CACHED_STEPS)
def _step(protocol: Protocol, state: State, sent: Sent[Any]) -> Outcome | None:
    """Runs the handler of the message. Each random choice has its first outcome."""
    place, stimulus = protocol.places[sent.receiver], Received(sent.sender, sent.message)
    outcomes: tuple[Hashable, ...] = ()
    while True:
        try:
            return run_handler(place, state, stimulus, outcomes)
        except Toss as toss:
            outcomes += toss.options[:1]
