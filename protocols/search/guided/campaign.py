"""The guided search by simulation in one variant of a scenario.

A stretch continues a run of the archive with random requests and faults.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.limits import ticks_max
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.guided.allowance import Allowance
from protocols.search.guided.archive import Archive
from protocols.search.guided.disturbances import Actions
from protocols.search.guided.message_faults import Lies, MessageFaults
from protocols.search.guided.observed_machine import ObservedMachine
from protocols.search.guided.requests import declared_requests
from protocols.search.guided.steered_run import Checkpoint, SteeredRun
from protocols.search.random_walk.random_stream import RandomStream

SEEDS: Final = 1_000
ACTIONS: Final = (1, 2, 3, 6)
"""actions of a stretch"""
GAPS: Final = (1, 3, 6, 10)
"""the most ticks between two actions of a stretch; ticks without events do not count"""
CALM_TICKS: Final = (4, 4, 10, 25)
"""ticks after the last action"""
SETTLED_TICKS: Final = 10
"""calm ticks after which the nodes should have caught up with each other"""
LONG_CALM_TICKS: Final = 100
"""the same for some fresh runs: a protocol may be slow"""
ENDLESS_RUNS: Final = 5
"""runs without an end, after which a variant in which none has ended counts as endless"""
LIVENESS_TICKS: Final = 300
"""ticks after the last action within which a run must end for liveness to be judged"""
EVENTS_MAX: Final = 1_500
"""events of a run from which on it is not continued"""
INTERVENTIONS_MAX: Final = 120
INTERVENTION_EVENTS: Final = 10
"""events that an intervention counts as, when the lengths of runs are compared"""


class Suspect(NamedTuple):
    """A live scenario that seems to violate the property with this number."""

    scenario: Scenario
    number: int


class Campaign:
    """`events` counts all that it has simulated."""

    def __init__(self, scenario: Scenario, wanted: list[int], allowance: Allowance) -> None:
        """Looks for violations of the properties with these numbers."""
        self._scenario = scenario._replace(live=True, until=ticks_max)
        self._allowance = allowance
        self._machine = ObservedMachine(scenario.protocol, wanted)
        natures = self._machine.natures()
        self._liveness = [number for number in wanted if natures[number] is Nature.LIVENESS]
        self._requests = declared_requests(scenario.protocol)
        self.archive: Archive[Checkpoint] = Archive(self._machine.features)
        self._has_ended, self._unfinished = False, 0
        self.events = 0

    def stretch(self, stream: RandomStream) -> Suspect | None:
        """Simulates one stretch."""
        run = SteeredRun(self._scenario, self._machine, self._allowance, self._start(stream))
        faults = run.live.delays = MessageFaults(run, stream)
        if run.allows(Fault.TRAITOR):
            run.live.schedule = run.live.schedule._replace(says=Lies(run, stream))
        actions = self._actions(run, stream)
        actions.begin()
        broken = None
        for is_going in self._disturbed(run, actions, stream):
            broken = self._broken(run)
            if broken is not None or len(run.done) > INTERVENTIONS_MAX:
                break
            if is_going:
                self._keep(run)
        else:
            faults.end()
            broken = self._calm(run, actions, stream)
        self.events += len(run.live.events)
        return None if broken is None else Suspect(run.as_scenario(), broken)

    def _start(self, stream: RandomStream) -> Checkpoint:
        return self.archive.draw(stream) or self._beginning(stream)

    def _actions(self, run: SteeredRun, stream: RandomStream) -> Actions:
        return Actions(run, self._requests, stream)

    def _beginning(self, stream: RandomStream) -> Checkpoint:
        seed = self._scenario.seed if stream.happens(25) else stream.below(SEEDS)
        return Checkpoint(seed, self._scenario.do if stream.happens(50) else ())

    def _disturbed(self, run: SteeredRun, actions: Actions, stream: RandomStream) -> Iterator[bool]:
        """Acts and simulates. Yields after each tick, and False where nothing more happens."""
        gap = stream.choice(GAPS)
        for number in range(stream.choice(ACTIONS)):
            if number or stream.happens(75):
                actions.act()
                self._machine.taken.clear()  # these steps were only trials
            for _ in range(1 + stream.below(gap)):
                yield (is_going := run.advance())
                if not is_going:
                    break

    def _calm(self, run: SteeredRun, actions: Actions, stream: RandomStream) -> int | None:
        """Lets the run go on without faults; returns a property that is violated then."""
        world = run.world
        if self._liveness or stream.happens(50):
            actions.repair(restarts_percent=stream.choice((0, 100)))
        due, began = self._scenario.protocol.due_within(), world.now
        ticks = stream.choice((*CALM_TICKS, LONG_CALM_TICKS) if not run.focus else CALM_TICKS)
        waits = self._liveness and (due is not None or not self._is_endless())
        for tick in range(LIVENESS_TICKS if waits else ticks):
            is_going = run.advance()
            self._has_ended |= not is_going
            if (broken := self._broken(run)) is not None or not is_going:
                return broken
            if tick < ticks:
                self._keep(run, is_settled=tick + 1 == ticks >= SETTLED_TICKS)
                continue
            pending = [number for number in self._liveness if world.verdicts[number] is not None]
            if not pending or (due is not None and world.now - began > due):
                return next(iter(pending), None)
        self._unfinished += bool(waits)
        return None

    def _is_endless(self) -> bool:
        return not self._has_ended and self._unfinished >= ENDLESS_RUNS

    def _broken(self, run: SteeredRun) -> int | None:
        """Under a partition, liveness is not judged at quiescence: the partition may heal."""
        world = run.world
        if world.broken and (world.cut or world.held):
            for number in self._liveness:
                world.broken.pop(number, None)
        return next(iter(world.broken), None)

    def _keep(self, run: SteeredRun, *, is_settled: bool = False) -> None:
        """Offers the run to the archive, with the features of its last tick."""
        length = run.events + INTERVENTION_EVENTS * len(run.done)
        machine = self._machine
        for node, feature in machine.taken if run.events <= EVENTS_MAX else ():
            features = (feature, *machine.features.of_node(node, run.world.states))
            self.archive.offer(features, length, partial(run.checkpoint, node))
        machine.taken.clear()
        for node in machine.places if is_settled and run.events <= EVENTS_MAX else ():
            lasting = machine.features.of_node(node, run.world.states, is_settled=True)
            self.archive.offer(lasting, length, partial(run.checkpoint, node))
