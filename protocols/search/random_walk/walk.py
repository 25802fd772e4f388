"""Random walks: simulated runs with random faults. They find most violations quickly and prove
nothing.

A walk is an ordinary run with other random numbers: requests come at any tick, some channels are
slow, some timers fire early, and faults happen anywhere. So every violation that it finds is one of
a timed run, and can be shrunk to a scenario.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault
from protocols.kernel.authoring.strategy import person, random
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention import Intervention, changed_fields
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.simulation import Simulation
from protocols.search.counterexample.allowed_faults import is_allowed
from protocols.search.counterexample.counterexample import Found, confirmed, property_numbers
from protocols.search.counterexample.shrink import Shorten, shrink_found, with_interventions
from protocols.search.random_walk.biased_faults import (
    BiasedDelays,
    EarlyTimeouts,
    PreviousRun,
    pick_faults,
    random_faults,
    split_faults,
)
from protocols.search.random_walk.random_stream import RandomStream

SEEDS: Final = 1_000
WALKS: Final = 5_000
RANDOM: Final = random.__name__
EVENTS: Final = 500
"""events of one walk; the longest known violation needs about two hundred"""


class Wandering(NamedTuple):
    """The result of the walks: the violation, if any, and how many walks and events it took."""

    found: Found | None
    walks: int
    steps: int


def wander(
    scenario: Scenario,
    faults: Mapping[AnyFault, int] | None = None,
    *,
    properties: tuple[str, ...] | None = None,
    seed: int = 1,
    walks: int = WALKS,
    stop: Callable[[], bool] = lambda: False,
) -> Wandering:
    """Walks until a property is violated, and shrinks that run; otherwise returns how far it got.

    The arguments are those of `explore`; the same seed leads to the same walks.
    """
    so_far = Wandering(None, 0, 0)
    for so_far in wandering(scenario, faults or {}, properties, seed):
        if so_far.found or so_far.walks >= walks or stop():
            break
    return so_far


def wandering(
    scenario: Scenario,
    faults: Mapping[AnyFault, int],
    properties: tuple[str, ...] | None,
    seed: int,
    most: int | None = None,
    shorten: Shorten = shrink_found,
) -> Iterator[Wandering]:
    """Endless walks, each with the violation that it found; none has more than `most` faults."""
    wanted = property_numbers(scenario, properties)
    previous, steps, walks = PreviousRun(), 0, 0
    while True:
        stream = RandomStream(seed, "walk", walks)
        walk = _Walk(scenario, pick_faults(faults, most, stream), stream, previous)
        broken = walk.go(wanted)
        previous, walks = walk.as_previous(), walks + 1
        steps += len(walk.simulation.events)
        name = "" if broken is None else scenario.protocol.properties[broken].name
        found = confirmed(walk.as_scenario(), name, scenario.seed, shorten) if name else None
        if found and not is_allowed(found.scenario, name, scenario, faults):
            found = None
        yield Wandering(found, walks, steps)


class _Walk:
    """One run with random faults."""

    def __init__(
        self,
        scenario: Scenario,
        faults: Counter[AnyFault],
        stream: RandomStream,
        previous: PreviousRun,
    ) -> None:
        """Half of the walks use the scenario's seed, the others a random one."""
        protocol = scenario.protocol
        if stream.happens(50):
            scenario = scenario._replace(seed=stream.below(SEEDS))
        at_ticks, by_message = split_faults(faults, stream)
        self.scenario = with_interventions(
            scenario, random_faults(scenario, at_ticks, stream, previous)
        )
        self.simulation = Simulation(self.scenario)
        self.simulation.looks_ahead = False
        live = self.simulation.live
        live.delays = network = BiasedDelays(live, by_message, stream, len(previous.sent) or 20)
        self._biased: list[BiasedDelays | EarlyTimeouts] = [network]
        if Fault.TIMER in protocol.faults:
            early = faults[Fault.TIMER] if protocol.tolerates().patient else EVENTS
            live.timeouts = timers = EarlyTimeouts(live, stream, early)
            self._biased.append(timers)

    def go(self, wanted: list[int]) -> int | None:
        """Simulates until one of the properties with these numbers is violated; returns it."""
        broken = self.simulation.live.world.broken
        while len(self.simulation.events) < EVENTS and self.simulation.advance():
            if any(number in broken for number in wanted):
                break
        return next((number for number in wanted if number in broken), None)

    def as_previous(self) -> PreviousRun:
        """What the next walk uses of this one."""
        events = self.simulation.events
        sent = tuple(str(one.message) for one in events if one.kind == "message-sent")
        return PreviousRun(sent, max(self.simulation.live.world.now, 1))

    def as_scenario(self) -> Scenario:
        """The same run as a scenario: everything random is an intervention."""
        written = [one for dice in self._biased for one in dice.interventions]
        return with_interventions(
            self.scenario,
            [*with_lies_written_out(self.scenario.do, self.simulation.events), *written],
        )


def with_lies_written_out(
    done: tuple[Intervention, ...], events: list[Event]
) -> Iterator[Intervention]:
    """The interventions with the random lies of traitors written out, message by message."""
    liars = set()
    for one in done:
        if isinstance(one, do.Traitor) and one.strategy == RANDOM:
            liars.add(one.node)
            yield one._replace(strategy=person.__name__)
        else:
            yield one
    for event in events:
        if event.honest is not None and event.node in liars:
            yield do.Say(
                str(event.message), event.body and changed_fields(event.honest, event.body)
            )
