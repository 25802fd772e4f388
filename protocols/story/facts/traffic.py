"""The messages in flight, the timers and the partitions that the events up to one of them leave."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import combinations, permutations, product
from typing import Any, Final, Self

from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.network_view import Sent, SentLie
from protocols.kernel.authoring.strategy import person, random
from protocols.kernel.common.event_kinds import TIMER_ENDS
from protocols.kernel.common.names import name_parts
from protocols.kernel.common.twins import identity, second_copy
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.simulation.event import Event, channel_of, lie_named, sides_of
from protocols.kernel.simulation.world_state import Pair

CAUSES: Final = {
    "you": "was dropped",
    "partition": "was dropped by the partition",
    "crash": "arrived while {receiver} was down",
    "loss": "was lost",
    "late": "arrived too late",
}
FATES: Final[dict[str, Any]] = {
    "message-sent": "in flight",
    "message-delivered": "delivered",
    "message-dropped": "dropped",
    "message-withheld": "withheld",
}


class Traffic:
    """Reads events in order. It keeps no more than is in flight, and one entry for each channel."""

    def __init__(self, titles: Mapping[str, str], delays: tuple[int, int]) -> None:
        self._titles = titles
        self.delays = delays  # the network's shortest and longest, in ticks
        self.flights: dict[str | None, Event] = {}  # the sending, by the message's name
        self.timers: dict[tuple[str | None, str], Event] = {}  # the setting, by node and name
        self.cut = self.held = self.blocked = frozenset[Pair]()
        # For each class that a protocol has asked for, its messages in flight by their names.
        self._of_kind: dict[type[Message], dict[str | None, Sent[Any]]] = {}
        self._kinds_read: tuple[type[Message], ...] = ()  # its keys, for `isinstance`
        self._timers_read = frozenset[str | None]()  # their nodes
        self._is_loss_read = False
        self._dropped: dict[tuple[Any, ...], Sent[Any]] = {}
        self._lies: dict[tuple[Any, ...], tuple[str | None, SentLie[Any]]] = {}  # with names
        self.lying = frozenset[str | None]()  # also before their first lie
        self.former_liars = frozenset[str | None]()  # traitors that have stopped lying
        self._random_liars = frozenset[str | None]()
        self._has_lost_at_random = False
        self._latest: dict[tuple[Any, ...], Any] = {}  # name, for each channel, timer and choice

    def copy(self) -> Self:
        """A copy that can read other events."""
        made = shallow_copy(self)
        made.flights, made.timers = dict(self.flights), dict(self.timers)
        made._dropped, made._latest = dict(self._dropped), dict(self._latest)
        made._of_kind = {kind: dict(flying) for kind, flying in self._of_kind.items()}
        return made

    def read(self, event: Event) -> None:
        """Reads the next event. The most frequent kinds come first."""
        kind = event.kind
        if event.honest or (self._lies and event.body):
            self._follow_lie(event)
        if kind == "message-sent":
            self._depart(event)
            self._latest[event.node, event.receiver, type(event.body)] = event.message
        elif kind == "message-delivered":
            self._arrive(event)
        elif kind == "timer-set":
            name = event.more[0][1]
            key = (event.node, name_parts(name).kind)
            self.timers[key], self._latest[key] = event, name
        elif kind in TIMER_ENDS:
            del self.timers[event.node, name_parts(event.more[0][1]).kind]
        else:
            self._read_rare(event)

    def _depart(self, event: Event) -> None:
        self.flights[event.message] = event
        for kind, flying in self._of_kind.items():
            if isinstance(event.body, kind):
                flying[event.message] = self._as_sent(event)

    def _arrive(self, event: Event) -> None:
        del self.flights[event.message]
        for flying in self._of_kind.values():
            flying.pop(event.message, None)

    def _as_sent(self, event: Event) -> Sent[Any]:
        sender, receiver = channel_of(event)
        cause = CAUSES[event.by].format(receiver=self._titles[receiver]) if event.by else ""
        return Sent(sender, receiver, event.body, cause)

    def _follow_lie(self, event: Event) -> None:
        message = event.body or event.honest
        key = (*channel_of(event), type(message))
        if message and lie_named(event):
            sent = SentLie(*channel_of(event), message, FATES[event.kind], goes_on=False)
            others = {other: one for other, one in self._lies.items() if other != key}
            self._lies = others | {key: (event.message, sent)}
            if replaced := dict(event.more).get("replaces"):
                self._latest[event.node, event.receiver, type(event.honest)] = replaced
        elif key in self._lies and self._lies[key][0] == event.message:
            sent = self._lies[key][1]._replace(fate=FATES[event.kind])
            self._lies = self._lies | {key: (event.message, sent)}

    def is_read(self, event: Event) -> bool:
        """Whether the event may change messages or timers that a protocol has asked for."""
        if event.honest and lie_named(event):
            return True
        if self._lies and any(name == event.message for name, _ in self._lies.values()):
            return True
        if event.body is None:
            return event.node in self._timers_read
        return isinstance(event.body, self._kinds_read) or bool(event.by and self._is_loss_read)

    def _read_rare(self, event: Event) -> None:  # noqa: C901 (one case each)
        match event.kind:
            case "message-dropped":
                self._arrive(event)
                key = (event.sender, event.receiver, type(event.body))
                self._dropped.pop(key, None)
                self._dropped[key] = self._as_sent(event)
                self._has_lost_at_random |= event.by == "loss"
            case "message-duplicated":
                self._depart(event)
            case "message-withheld":
                self._latest[event.node, event.receiver, type(event.honest)] = event.message
            case "coin-tossed":
                name = dict(event.more)["coin"]
                self._latest[name_parts(name)[:2]] = name
            case "node-turned" if not sides_of(event):
                strategy = dict(event.more)["strategy"]
                lies = strategy != person.__name__
                self._random_liars -= {event.node}
                self._random_liars |= {event.node} if strategy == random.__name__ else set()
                have_lied = self.former_liars | self.lying
                self.lying = self.lying | {event.node} if lies else self.lying - {event.node}
                self.former_liars = have_lied - self.lying
            case "node-crashed":
                self.timers = {key: one for key, one in self.timers.items() if key[0] != event.node}
            case "network-cut":
                self.cut |= separated(event)
            case "network-held":
                self.held |= separated(event)
            case "network-healed":
                self.cut = self.held = frozenset()
        if event.node is None:
            self.blocked = self.cut | self.held

    @property
    def is_random(self) -> bool:
        """Whether delays vary, a message was lost at random, or a traitor lies at random."""
        shortest, longest = self.delays
        return shortest < longest or self._has_lost_at_random or bool(self._random_liars)

    def is_at_rest(self) -> bool:
        """Whether no timer is set, and every message in flight is held back."""
        return not self.timers and self.held.issuperset(map(channel_of, self.flights.values()))

    def counts(self) -> dict[str, int]:
        """How often each message was sent, timer set and choice made: `{"a~b.Ack": 3}`."""
        parts = map(name_parts, self._latest.values())
        return {f"{owner}.{kind}": number for owner, kind, number in parts}

    def in_flight(self, kind: type[Message]) -> Iterable[Sent[Any]]:
        """Those of this class. Only the first question for a class looks at all messages."""
        if kind not in self._of_kind:
            flying = (one for one in self.flights.values() if isinstance(one.body, kind))
            self._of_kind[kind] = {one.message: self._as_sent(one) for one in flying}
            self._kinds_read += (kind,)
        return self._of_kind[kind].values()

    def lost(self, kind: type[Message]) -> Iterable[Sent[Any]]:
        """Of this class, the latest dropped message of each kind on each channel."""
        self._is_loss_read = True
        return [sent for sent in self._dropped.values() if isinstance(sent.message, kind)]

    def lies(self, kind: type[Message]) -> Iterator[SentLie[Any]]:
        """The latest named lie of this class on each channel."""
        for _, sent in self._lies.values():
            if isinstance(sent.message, kind):
                yield sent._replace(goes_on=sent.sender in self.lying)

    def timers_of(self, node: str) -> Iterable[str]:
        """The names of the node's timers that are set."""
        self._timers_read |= {node, second_copy(node)}
        return (name for owner, name in self.timers if identity(owner or "") == node)


def separated(partition: Event) -> frozenset[Pair]:
    """The channels (sender, receiver) on which this event starts to drop or hold messages."""
    details = dict(partition.more)
    pairs = combinations if details["oneway"] else permutations
    groups = pairs(details["groups"], 2)
    return frozenset(channel for one, two in groups for channel in product(one, two))
