"""Delivers the messages in flight on trial, to see whether a wait ends without a repair.

The trial starts from a NetworkView, so it depends on no later event. No timer fires in it: a client
that gives up after a timeout has really waited in vain.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable, Iterator
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.handler import Received
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.network_view import NetworkView, Sent, SentLie
from protocols.kernel.authoring.node import CancelTimer, Effect, Send, State, Toss
from protocols.kernel.authoring.property import View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.seat import Place
from protocols.kernel.authoring.situation import Describe, Problem
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.wording import capitalised
from protocols.kernel.execution.handler_step import run_handler
from protocols.story.readers.muted import muted

HOPS_MAX: Final = 8
"""messages in one chain of replies; a token or a chain of blocks would go on for ever"""


def message_on_its_way(describe: Describe, protocol: Protocol, view: NetworkView) -> str:
    """Says which message in flight can end the wait that `describe` reports. Empty if none can."""
    if protocol.rounds():  # its nodes read their messages only when a round begins
        return ""
    try:
        with muted(type(protocol)):
            for later, message in _DeliveryTrial(view).views():
                if isinstance(describe(protocol, later), str):
                    view.in_flight(type(message.message))  # so that its arrival renews the sentence
                    return _in_words(view, message)
    except Interrupted:
        raise
    except (Exception, SystemExit):
        return ""  # the run reports the mistake if it gets there
    return ""


def is_stuck_after_heal(describe: Describe, protocol: Protocol, view: NetworkView) -> bool:
    """Tells whether the nodes are still stuck, and at rest, once the held messages have arrived."""
    if protocol.rounds() or view.traitors:
        return False
    try:
        with muted(type(protocol)):
            *_, (last, _) = _DeliveryTrial(view, is_healed=True).views()
            stated = describe(protocol, last)
    except Interrupted:
        raise
    except (Exception, SystemExit):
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
    """The nodes and the network while messages arrive. It is the Traffic of its views."""

    def __init__(self, view: NetworkView, *, is_healed: bool = False) -> None:
        """Delivers nothing yet."""
        self._view, self._real = view, view._traffic
        self.blocked = frozenset() if is_healed else self._real.blocked
        self.delays = self._real.delays
        self.former_liars = self._real.former_liars
        self._nodes = dict(view.nodes)
        self._queue: deque[_Flight] = deque()
        self._stopped: list[Sent[Any]] = []  # by a partition or a pause
        self._lost: list[Sent[Any]] = []
        self.timers = dict(self._real.timers)
        self.flights: dict[str | None, Any] = {}
        for event in self._real.flights.values():
            sent = Sent(event.sender, event.receiver, event.body)
            self._send(_Flight(sent, sent))

    def views(self) -> Iterator[tuple[NetworkView, Sent[Any]]]:
        """Yields the view after each delivery, with the real message that has led to it."""
        for _ in range(HOPS_MAX):
            # As in a tick of the simulation.
            self._queue = deque(sorted(self._queue, key=self._index_of_receiver))
            for _ in range(len(self._queue)):
                flight = self._queue.popleft()
                if flight.sent.receiver in self._view.down:
                    self._lost.append(flight.sent._replace(cause="was dropped"))
                elif self._deliver(flight):
                    yield self._present_view(), flight.origin

    def sent(self, kind: type[Message], *, lost: bool) -> Iterator[Sent[Any]]:
        """Yields the messages of this class that are in flight, or else the dropped ones."""
        if lost:
            messages = [*self._real.sent(kind, lost=True), *self._lost]
        else:
            messages = [*self._stopped, *(flight.sent for flight in self._queue)]
        return (sent for sent in messages if isinstance(sent.message, kind))

    def lies(self, kind: type[Message]) -> Iterator[SentLie[Any]]:
        """Yields the lies of the real run. The trial adds none."""
        return iter(self._real.lies(kind))

    def timers_of(self, node: str) -> Iterator[str]:
        """Yields the names of the node's timers that are set."""
        return (name for owner, name in self.timers if owner == node)

    def _index_of_receiver(self, flight: _Flight) -> int:
        return self._nodes[flight.sent.receiver].index

    def _send(self, flight: _Flight) -> None:
        sender, receiver = flight.sent[:2]
        if sender not in self._nodes or receiver not in self._nodes:  # a twin's second copy
            return
        if (sender, receiver) in self.blocked or receiver in self._view.paused:
            self._stopped.append(flight.sent)
        else:
            self._queue.append(flight)

    def _deliver(self, flight: _Flight) -> bool:
        """Lets the receiver handle the message, and returns whether that had any effect."""
        receiver = flight.sent.receiver
        node = self._nodes[receiver]
        place = node.protocol.places[receiver]
        state, effects = _step(place, node.frozen, flight.sent)
        if state != node.frozen:
            self._nodes[receiver] = place.thawed(state, None)
        sends = [effect for effect in effects if isinstance(effect, Send)]
        for effect in effects:
            if isinstance(effect, CancelTimer):
                self.timers.pop((receiver, effect.name), None)
            elif not isinstance(effect, Send):
                self.timers[receiver, effect.name] = None
        for send in sends if receiver not in self._view.traitors else ():
            sent = Sent(receiver, send.to, send.message)
            self._send(_Flight(sent, flight.origin))
        return bool(sends) or state != node.frozen

    def _present_view(self) -> NetworkView:
        real = self._view
        idle = not (self._queue or self._stopped or self.timers or real.paused)
        view = View(dict(self._nodes), real.down, real.faulty, real.traitors, idle, idle)
        return NetworkView(view, self, real.paused, real.broken, real.requested)


def _step(place: Place, state: State, sent: Sent[Any]) -> tuple[State, tuple[Effect, ...]]:
    """Runs the handler of the message. Each random choice has its first outcome."""
    outcomes: tuple[Hashable, ...] = ()
    while True:
        try:
            outcome = run_handler(place, state, Received(sent.sender, sent.message), outcomes)
        except Toss as toss:
            outcomes += toss.options[:1]
        else:
            return (outcome.state, outcome.effects) if outcome else (state, ())
