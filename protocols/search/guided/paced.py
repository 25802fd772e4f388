"""Runs for protocols whose timers begin one epoch or round after the other.

Their quorums hide single faults, and a fork does harm only after several calm rounds. So a fault
hits many messages of one round alike, and a run goes on for long after its last fault. All runs are
fresh, because the features of novelty.py say little about forks.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby, islice
from typing import Final

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.property import Nature
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.simulation import Simulation, simulate
from protocols.search.counterexample.shrink import with_interventions
from protocols.search.guided.campaign import Suspect
from protocols.search.random_walk.random_stream import RandomStream

RUN_WAVES: Final = 16
DISTURBED_WAVES: Final = 6
"""A wave is what the run without faults sends in one tick."""
FAULTS: Final = (1, 2, 2, 3)
LATE_TICKS: Final = (1, 2, 3, 4)
LAG_PERCENT: Final = 25
"""runs in which all messages of one kind are late"""
SILENCE_PERCENT: Final = 40
"""runs in which nobody hears one node after the last other fault"""


class PacedCampaign:
    """`events` counts all that it has simulated. `archive` has the faults of those runs."""

    def __init__(self, scenario: Scenario, wanted: list[int], *, is_beyond: bool) -> None:
        """Looks for violations of the properties with these numbers.

        `is_beyond`: with one twin more than is tolerated. Only the properties of the deliberate bug
        count then, because so many traitors violate the others anyway.
        """
        protocol, self._wanted, self._twins = scenario.protocol, wanted, 0
        if is_beyond and Fault.TRAITOR in protocol.faults:
            breaks = protocol.mutations[protocol.mutation].breaks
            self._wanted = [n for n in wanted if protocol.properties[n].name in breaks]
            self._twins = protocol.tolerates().nodes + 1
        self._machine, self._nodes = StateMachine(scenario.protocol), [*scenario.protocol.places]
        calm = scenario._replace(do=(), live=True, until=scenario.protocol.horizon)
        sent = (one for one in simulate(calm) if one.kind == "message-sent")
        waves = [list(wave) for _, wave in islice(groupby(sent, lambda one: one.at), RUN_WAVES)]
        self._scenario = calm._replace(until=waves[-1][0].at) if len(waves) == RUN_WAVES else calm
        self._waves = waves[:DISTURBED_WAVES]
        self.archive: set[frozenset[str]] = set()
        self.events = 0

    def stretch(self, stream: RandomStream) -> Suspect | None:
        """Simulates one run."""
        draw = self._one_side_after_the_other if self._twins else self._network_faults
        faults = list(draw(stream)) if self._waves else []
        if (key := frozenset(map(str, faults))) in self.archive:
            return None
        self.archive.add(key)
        scenario = with_interventions(self._scenario, faults)
        simulation = Simulation(scenario, self._machine)
        world = simulation.live.world
        while world.broken.keys().isdisjoint(self._wanted) and simulation.advance():
            pass
        self.events += len(simulation.events)
        natures = self._machine.natures()
        # Under a partition, liveness is not judged: the partition may heal.
        judged = (n for n in self._wanted if not (world.cut and natures[n] is Nature.LIVENESS))
        broken = next((number for number in judged if number in world.broken), None)
        return None if broken is None else Suspect(scenario._replace(until=world.now or 1), broken)

    def _network_faults(self, stream: RandomStream) -> Iterator[Intervention]:
        """Most are about one node, which thereby gets ahead of the others or falls behind."""
        node, last = stream.choice(self._nodes), 0
        others = tuple(one for one in self._nodes if one != node)
        if stream.happens(LAG_PERCENT) and (message := stream.choice(self._waves)[0].body):
            ticks = self._scenario.network.hi + stream.choice(LATE_TICKS)
            yield do.Lag(tuple((one,) for one in self._nodes), False, ticks, message.kind)
        for last in sorted({self._early_wave(stream) for _ in range(stream.choice(FAULTS))}):
            senders, receivers = stream.choice(
                (([node], [stream.choice(others)]),) * 2
                + (([node], others), (others, (node,)), (self._nodes, others))
            )
            ticks = stream.choice(LATE_TICKS) if stream.happens(50) else 0
            for one in self._waves[last]:
                if one.message and one.sender in senders and one.receiver in receivers:
                    yield do.Delay(one.message, ticks) if ticks else do.Drop(one.message)
        if stream.happens(SILENCE_PERCENT):
            yield do.Cut(((node,), others), True, stream.choice(self._waves[last:][:3])[0].at + 1)

    def _early_wave(self, stream: RandomStream) -> int:
        return min(stream.below(len(self._waves)), stream.below(len(self._waves)))

    def _one_side_after_the_other(self, stream: RandomStream) -> Iterator[Intervention]:
        """No honest node hears both copies in one round, so they leave the least evidence."""
        nodes = stream.shuffled(self._nodes)
        twins, honest = nodes[: self._twins], nodes[self._twins :]
        first, second = tuple(honest[::2]), tuple(honest[1::2])
        if second:
            tick = stream.choice(self._waves)[0].at + stream.choice(LATE_TICKS)
            yield from (do.Twin(one, (first, second), 0) for one in twins)
            yield do.Cut(((*twins, *first), second), False, 0)
            yield do.Heal(tick)
            yield do.Cut(((*twins, *second), first), False, tick)
