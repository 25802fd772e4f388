"""Says whether variants of a run show a problem. It simulates their common beginnings once."""

from __future__ import annotations

from collections import deque
from collections.abc import Generator, Iterable, Sequence
from copy import copy
from typing import Final, NamedTuple, Self

from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.limits import memo_values_max, ticks_max
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.common_past import is_ahead
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.property_check import is_idle
from protocols.kernel.simulation.schedule import schedule
from protocols.kernel.simulation.simulation import Simulation
from protocols.kernel.simulation.world_state import World
from protocols.story.facts.violations import is_only_pending
from protocols.story.readers.muted import muted
from protocols.story.readers.network_views import Moments
from protocols.story.readers.situation import ProblemKey, SituationReader
from protocols.views.past import ROUTINE, Past

CHECKPOINTS_MAX: Final = 96
"""enough for the replays of one question with five faults"""


class Unanswered(Exception):
    """A replay has too many events, or the protocol's code raises an exception in it."""


class Window(NamedTuple):
    """A problem counts if it is shown at the end of the tick `first`, or later up to `last`."""

    first: int
    last: int


class ProblemReader:
    """Follows only the situation: state views and labels would cost many times as much."""

    def __init__(self, machine: StateMachine, *, is_live: bool) -> None:
        """`is_live` is that of the run which is being explained."""
        past = Past(machine)
        past.replay = lambda: iter(())  # so that it keeps no messages
        self._moments = Moments(past)
        self._situation = SituationReader(self._moments, is_live=is_live)

    @property
    def problem(self) -> ProblemKey | None:
        """What is shown after the last event."""
        return self._situation.problem

    def copy(self) -> Self:
        """A copy that can read other events."""
        made = copy(self)
        made._moments = self._moments.copy(self._moments.past.copy())
        made._situation = self._situation.copy(made._moments)
        return made

    def read(self, events: Sequence[Event], number: int) -> None:
        """Reads the next event."""
        event, moments = events[number], self._moments
        if not moments.past.skip(event):
            moments.past.read(event)
        if moments.skip(event):
            return
        if event.by or event.kind not in ROUTINE:
            self._situation.note(event)
        if moments.read(events, number):
            self._situation.read(events, number)


class Checkpoint(NamedTuple):
    """A replay between two ticks, after `length` events."""

    settings: tuple[object, ...]
    do: dict[str, Intervention]
    world: World
    reader: ProblemReader
    length: int
    is_idle: bool


class Replays:
    """A run and its branches share one of these. No result depends on what it has kept."""

    def __init__(self, *, is_live: bool) -> None:
        """`is_live` is that of the run which is being explained."""
        self._is_live = is_live
        self._checkpoints: deque[Checkpoint] = deque(maxlen=CHECKPOINTS_MAX)
        # With the run's machine, a step that a replay has cached would not print in the run.
        self._machines: dict[str, StateMachine] = {}

    def shows(
        self,
        scenario: Scenario,
        problem: ProblemKey,
        window: Window,
        forks: Iterable[int],
        events_max: int,
    ) -> Generator[int, None, bool]:
        """Yields the number of events of each tick. Raises Unanswered.

        `forks`: the ticks at which other replays may begin to differ from this one.
        """
        try:
            replay = self._begin(scenario, window.first)
            for stop in sorted({*(tick - 1 for tick in forks), window.first}):
                before = replay.count
                if scenario.live and stop <= window.first:
                    yield from replay.up_to(stop, events_max)
                    if replay.count > before and (checkpoint := replay.checkpoint()):
                        self._checkpoints.append(checkpoint)
            if scenario.live and problem.is_among([replay.reader.problem]):
                return True
            for count in replay.up_to(window.last, events_max):
                if scenario.live and problem.is_among(replay.shown):
                    return True
                yield count
        except Interrupted:
            raise
        except (Exception, SystemExit) as error:
            raise Unanswered from error
        return problem.is_among([replay.reader.problem])

    def _begin(self, scenario: Scenario, tick: int) -> _Replay:
        """From the latest checkpoint up to this tick that the scenario has in common."""
        if sum(one.weight for one in self._machines.values()) > memo_values_max:
            self._machines.clear()
            self._checkpoints.clear()
        protocol = scenario.protocol
        if protocol.mutation not in self._machines:
            self._machines[protocol.mutation] = StateMachine(protocol)
        settings, do, plan = _settings(scenario), _by_text(scenario), schedule(scenario)

        def is_valid(one: Checkpoint) -> bool:
            # While the nodes are idle, verdicts depend on whether anything is planned.
            if one.settings != settings or (one.is_idle and not plan.next_tick(one.world.now)):
                return False
            changed = (do.get(text) or one.do[text] for text in do.keys() ^ one.do.keys())
            return one.world.now <= tick and all(is_ahead(each, one.world) for each in changed)

        newest_first = sorted(self._checkpoints, key=lambda one: -one.world.now)
        machine = self._machines[protocol.mutation]
        if found := next(filter(is_valid, newest_first), None):
            return _Replay(scenario, machine, found.reader.copy(), found.world, found.length)
        return _Replay(scenario, machine, ProblemReader(machine, is_live=self._is_live))


class _Replay:
    """`shown`: the problems after the events of the last tick."""

    def __init__(
        self,
        scenario: Scenario,
        machine: StateMachine,
        reader: ProblemReader,
        world: World | None = None,
        count: int = 0,
    ) -> None:
        self.reader, self.count = reader, count
        self.shown: list[ProblemKey | None] = []
        self._scenario = scenario
        at_start = scenario._replace(until=-1) if scenario.live else scenario
        self._simulation = Simulation(at_start, machine, world)

    def up_to(self, tick: int, events_max: int) -> Generator[int, None, None]:
        """A run that is not live goes on to its end."""
        simulation, scenario = self._simulation, self._scenario
        if scenario.live:
            simulation.raise_until(min(tick, ticks_max))
        while not simulation.done:
            events, start = simulation.events, len(simulation.events)
            self.shown = []
            with muted(type(scenario.protocol)):
                simulation.advance()
                for number in range(start, len(events)):
                    if not is_only_pending(
                        scenario.protocol, events[number], is_live=scenario.live
                    ):
                        self.reader.read(events, number)
                        self.shown.append(self.reader.problem)
            self.count += len(self.shown)
            if self.count > events_max:
                raise Unanswered
            if scenario.live:  # only the end of a run looks back
                events.clear()
            yield len(self.shown)

    def checkpoint(self) -> Checkpoint | None:
        """None if the run has come to its end."""
        live, scenario = self._simulation.live, self._scenario
        if live.world.ended != "horizon":
            return None
        world = self._simulation.snapshot()
        world.ended = ""
        settings, do = _settings(scenario), _by_text(scenario)
        return Checkpoint(settings, do, world, self.reader.copy(), self.count, is_idle(live))


def _settings(scenario: Scenario) -> tuple[object, ...]:
    return scenario.protocol.mutation, scenario.network, scenario.live


def _by_text(scenario: Scenario) -> dict[str, Intervention]:
    return {str(one): one for one in scenario.do}
