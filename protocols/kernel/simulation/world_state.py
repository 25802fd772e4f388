"""The state of a run between two ticks, cheap to copy.

All values in its containers are immutable, so a copy of the containers is a whole snapshot.
"""

from __future__ import annotations

from dataclasses import dataclass, field, fields
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault
from protocols.kernel.authoring.message import Message
from protocols.kernel.common.twins import Sides, identity, second_copy

Pair = tuple[str, str]
QueueEntry = tuple[Any, ...]
"""What is due, as a plain tuple because named ones are slower to make. Entries sort by their items:

    tick, ENVIRONMENT, rank of the fault, place in the schedule, intervention
    tick, START, node's number, node
    tick, DELIVERY, `Flight.key`, message's name
    tick, REQUEST, node's number, request as text, request
    tick, REQUEST, number of nodes, intervention as text, `FireRunning`
    tick, TIMER, node's number, timer's name, how often it has been set, node
    tick, ROUND, node's number, round, node
"""
TICK: Final = 0
KIND: Final = 1


class Flight(NamedTuple):
    """A message in transit. `due` is None while it is held back, with `left` ticks to go.

    `key` orders the deliveries of a tick: the receiver's number, the channel's hash, the place
    among the channel's sends, and the number of the copy (1 for the original).
    """

    name: str
    sender: str
    receiver: str
    message: Message
    sent: int
    due: int | None
    left: int
    doomed: bool
    deadline: int | None
    key: tuple[int, int, int, int]

    @property
    def channel(self) -> Pair:
        """Its sender and receiver as the network knows them, which cannot tell twins apart."""
        return identity(self.sender), identity(self.receiver)

    @property
    def is_copy(self) -> bool:
        """Whether the network made it by duplicating a message."""
        _, _, _, copy_number = self.key
        return copy_number > 1


class Letter(NamedTuple):
    """A message in the inbox of a synchronous node, to be read in the next round."""

    key: tuple[int, int, int, int]
    sender: str
    message: Message


class NodeClock(NamedTuple):
    """A clock that showed `reading` at the tick `since`, and has run at `speed` from then on.

    Readings are hundredths of a tick, so a speed in percent is what one tick adds.
    """

    speed: int
    since: int = 0
    reading: int = 0

    def at(self, tick: int) -> int:
        """The reading at this tick."""
        return self.reading + (tick - self.since) * self.speed

    def reaches(self, reading: int) -> int:
        """The first tick at which the clock shows at least this."""
        return self.since - (self.reading - reading) // self.speed


class Onset(NamedTuple):
    """When an intervention first took effect: before the event with this number, in this tick."""

    event: int
    tick: int


@dataclass(slots=True)
class World:
    """The state of a run between two ticks.

    The second copy of a twin has its own entries, in `states` after all nodes. Only `traitors`,
    `twins`, `hits` and the channels have one entry for both copies.
    """

    states: dict[str, int]
    now: int = -1
    heap: list[QueueEntry] = field(default_factory=list)
    flights: dict[str, Flight] = field(default_factory=dict)
    appeared: set[str] = field(default_factory=set)  # whose first event has been written
    down: set[str] = field(default_factory=set)
    crashed: set[str] = field(default_factory=set)
    paused: dict[str, int] = field(default_factory=dict)
    traitors: dict[str, str] = field(default_factory=dict)
    twins: dict[str, Sides] = field(default_factory=dict)
    timers: dict[Pair, tuple[int, int]] = field(default_factory=dict)
    settings: dict[Pair, int] = field(default_factory=dict)
    moved: dict[Pair, int] = field(default_factory=dict)  # when a timer moved by hand was due
    chance_timers: set[Pair] = field(default_factory=set)  # set with `set_chance`
    clock_timers: set[Pair] = field(default_factory=set)  # set for a time, not for a duration
    clocks: dict[str, NodeClock] = field(default_factory=dict)  # whose speed was ever changed
    # The number of a timer's setting and the reading at which it runs out, where its tick does not
    # tell: under such a clock, and after a pause has postponed it.
    deadlines: dict[Pair, tuple[int, int]] = field(default_factory=dict)
    coins: dict[Pair, int] = field(default_factory=dict)
    numbers: dict[str, int] = field(default_factory=dict)
    places: dict[Pair, int] = field(default_factory=dict)
    floors: dict[Pair, int] = field(default_factory=dict)
    inboxes: dict[str, tuple[Letter, ...]] = field(default_factory=dict)
    cut: frozenset[Pair] = frozenset()
    held: frozenset[Pair] = frozenset()
    round: int = 0
    sent: int = 0
    delivered: int = 0
    dropped: int = 0
    duplicated: int = 0
    withheld: dict[str, int] = field(default_factory=dict)  # by kind of message
    lies: dict[tuple[str, str, Message], int] = field(default_factory=dict)  # see `Lie.repetition`
    used: dict[AnyFault, int] = field(default_factory=dict)
    hits: set[tuple[str, AnyFault]] = field(default_factory=set)  # a node and a fault that it had
    effective: dict[str, Onset] = field(default_factory=dict)  # by the intervention's text
    undone: tuple[tuple[str, Onset], ...] = ()  # moves of timers that were cancelled in time
    verdicts: tuple[str | None, ...] = ()
    broken: dict[int, tuple[int, int, str]] = field(default_factory=dict)
    reached: dict[int, tuple[int, int]] = field(default_factory=dict)  # liveness: tick and event
    earliest_end: int = -1  # the tick that the last look ahead returned; -1 before the first
    ended: str = ""

    def copy(self) -> World:
        """A snapshot: the containers copied, their immutable contents shared."""
        made = World(self.states.copy())
        for one in _CONTAINERS:
            setattr(made, one, getattr(self, one).copy())
        for one in _SCALARS:
            setattr(made, one, getattr(self, one))
        return made

    def copies_of(self, node: str) -> tuple[str, ...]:
        """The node, and its second copy if it is a twin."""
        return (node, second_copy(node)) if node in self.twins else (node,)

    @property
    def in_flight(self) -> int:
        """How many messages are in transit."""
        return len(self.flights)


_KINDS = {one.name: one.default_factory for one in fields(World) if one.name != "states"}
_CONTAINERS = tuple(name for name, made in _KINDS.items() if made in (list, dict, set))
_SCALARS = tuple(name for name, made in _KINDS.items() if made not in (list, dict, set))
