"""The part of a widened search that tries partition stories, each with single changes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from copy import copy
from typing import Final

from protocols.kernel.authoring.fault import AnyFault, Fault
from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.simulation import Simulation
from protocols.search.counterexample.shrink import with_interventions
from protocols.search.guided.allowance import allowance_of
from protocols.search.guided.campaign import Suspect
from protocols.search.guided.partition_stories import leaks, partition_story, restarts
from protocols.search.guided.variants import Variants, changed
from protocols.search.random_walk.random_stream import RandomStream

LEAKS_MAX: Final = 24
RESTARTS_MAX: Final = 8
"""changes of one story"""


class PartitionCampaign:
    """Looks only for violations of safety. `events` counts all that it has simulated."""

    def __init__(
        self,
        scenario: Scenario,
        variants: Variants,
        faults: Mapping[AnyFault, int] | None,
        wanted: list[int],
    ) -> None:
        """`wanted` are the numbers of the properties."""
        protocol = scenario.protocol
        self._scenario, self._variants, self._faults = scenario, variants, faults
        self._safety = [n for n in wanted if protocol.properties[n].nature is Nature.SAFETY]
        may_cut = allowance_of(protocol, faults, is_beyond=False).most.get(Fault.PARTITION)
        self.is_possible = bool(may_cut and self._safety and len(protocol.places) > 1)
        self._runs: Iterator[Suspect | None] | None = None
        self.events = 0

    def stretch(self, stream: RandomStream) -> Suspect | None:
        """Simulates one run. It copies the stream, so the other campaigns draw as without it."""
        self._runs = self._runs or self._all_runs(copy(stream))
        return next(self._runs)

    def _all_runs(self, stream: RandomStream) -> Iterator[Suspect | None]:
        while True:
            yield from self._story_and_changes(StateMachine(self._large_variant(stream)), stream)

    def _large_variant(self, stream: RandomStream) -> Protocol:
        """The given parameters, or one other value. A minority needs more nodes, not fewer."""
        given, options = self._scenario.protocol, self._variants.options
        others = (changed(given, {name: v}) for name, some in options.items() for v in some[1:])
        large = [one for one in others if one and len(one.places) >= len(given.places)]
        return stream.choice(large) if large and stream.happens(50) else given

    def _story_and_changes(
        self, machine: StateMachine, stream: RandomStream
    ) -> Iterator[Suspect | None]:
        allowance = allowance_of(machine.protocol, self._faults, is_beyond=False)
        start = self._scenario._replace(protocol=machine.protocol)
        story = partition_story(start, machine, allowance, stream)
        self.events += len(story.events)
        changes = stream.shuffled(restarts(story, allowance))[:RESTARTS_MAX]
        if allowance.is_free(Fault.PARTITION):  # a leak counts as several partitions
            changes += stream.shuffled(leaks(story))[:LEAKS_MAX]
        original = Simulation(story.scenario._replace(until=-1), machine)
        for tick, added in sorted(changes, key=lambda one: one.tick):
            if self._simulated(original, tick - 1):
                break
            other = with_interventions(story.scenario, (*story.scenario.do, *added))
            yield self._simulated(Simulation(other, machine, original.live.world), other.until)
        yield self._simulated(original, story.scenario.until)

    def _simulated(self, simulation: Simulation, until: int) -> Suspect | None:
        """Goes on up to this tick, or to a violation."""
        world, before = simulation.live.world, len(simulation.events)
        simulation.raise_until(until)
        world.ended = ""
        while world.broken.keys().isdisjoint(self._safety) and simulation.advance():
            pass
        self.events += len(simulation.events) - before
        broken = next((number for number in self._safety if number in world.broken), None)
        scenario = simulation.live.scenario._replace(until=world.now or 1)
        return None if broken is None else Suspect(scenario, broken)
