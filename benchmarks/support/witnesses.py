"""Looks for a witness of a changed line: a run with tolerated faults that violates safety.

Unlike the search that is measured, this one knows the presets and the unchanged rules. It starts
from the runs in which the change makes a difference.
"""

from __future__ import annotations

import sys
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator
from contextlib import suppress
from time import process_time
from types import CodeType
from typing import Any, Final, NamedTuple

import protocols
from benchmarks.support.line_changes import Change, applied
from protocols import Scenario
from protocols.kernel.authoring.fault import Fault, counted_nodes
from protocols.kernel.authoring.handler import Received, Stimulus, TimedOut
from protocols.kernel.authoring.node import Effect, Send, State, Toss
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.errors import ProtocolBug
from protocols.kernel.common.limits import ticks_max
from protocols.kernel.execution.handler_step import run_handler
from protocols.kernel.execution.state_machine import StateMachine, Step, TossCoin
from protocols.kernel.simulation.simulation import Simulation
from protocols.kernel.simulation.world_state import World
from protocols.search.analysis.search import until
from protocols.search.counterexample.shrink import shrink, violates
from protocols.search.counterexample.twins import twins_of
from protocols.search.guided.allowance import Allowance, allowance_of
from protocols.search.guided.campaign import Campaign
from protocols.search.guided.disturbances import Actions
from protocols.search.guided.steered_run import Checkpoint, SteeredRun
from protocols.search.mutation_setting import without_faults
from protocols.search.random_walk.random_stream import RandomStream
from protocols.search.widened import guided_runs

SEED: Final = 7_919
"""not that of any measured search"""
RANDOM_RUNS: Final = 120
CALM_RUNS: Final = 20
"""random runs of the corpus with faults, and with requests only"""
REPLAYS_MAX: Final = 15
"""runs of the corpus that are replayed with a change"""
STEPS_MAX: Final = 1_500
"""steps of a method that are compared"""
EVENTS_MAX: Final = 1_500
"""events of a run of the corpus"""


class Outcome(NamedTuple):
    """Why a change is discarded; or else how its witness was found, its link and the property."""

    how: str
    link: str = ""
    violated: str = ""


def safety_of(scenario: Scenario) -> list[int]:
    """The numbers of the safety properties."""
    return [n for n, one in enumerate(scenario.protocol.properties) if one.nature is Nature.SAFETY]


def violated_in(scenario: Scenario, machine: StateMachine | None = None) -> list[str]:
    """The safety properties that the run violates. Without a machine, it uses no cached step."""
    broken = _final_world(scenario, machine).broken
    return [scenario.protocol.properties[n].name for n in safety_of(scenario) if n in broken]


def unmet_in(scenario: Scenario) -> list[str]:
    """Lists the violated safety properties, and the liveness properties that are open at the end.

    Without a deadline, the kernel reports no violation of liveness in a run whose timers go on.
    """
    world = _final_world(scenario)
    return [
        one.name
        for number, one in enumerate(scenario.protocol.properties)
        if (one.nature is Nature.SAFETY and number in world.broken)
        or (one.nature is Nature.LIVENESS and world.verdicts[number] is not None)
    ]


def has_tolerated_faults(scenario: Scenario) -> bool:
    """Whether the protocol tolerates the faults of the whole run."""
    return _is_within_budget(scenario, _final_world(scenario))


def _final_world(scenario: Scenario, machine: StateMachine | None = None) -> World:
    simulation = Simulation(scenario, machine or StateMachine(scenario.protocol))
    while simulation.advance():
        pass
    return simulation.live.world


def _is_within_budget(scenario: Scenario, world: World) -> bool:
    budget = scenario.protocol.tolerates()
    return not budget.broken(world.used, sorted(counted_nodes(budget, world.hits)))


class _Continuations(Campaign):
    """Random faults from any tick of a given run on. `last` is the latest run."""

    def __init__(self, given: Scenario, allowance: Allowance | None = None) -> None:
        allowance = allowance or allowance_of(given.protocol, None, is_beyond=False)
        super().__init__(given, safety_of(given), allowance)
        self._ticks = [Checkpoint(given.seed, given.do)]
        live = given._replace(live=True, until=ticks_max)
        self.last = run = SteeredRun(live, self._machine, allowance, self._ticks[0])
        end = max((getattr(one, "at", 0) for one in given.do), default=0) + 15
        while run.advance() and run.world.now < end:
            self._ticks.append(run.checkpoint(""))
        self._machine.taken.clear()

    def _start(self, stream: RandomStream) -> Checkpoint:
        return stream.choice(self._ticks) if stream.happens(50) else super()._start(stream)

    def _actions(self, run: SteeredRun, stream: RandomStream) -> Actions:
        self.last = run
        return super()._actions(run, stream)


class _Recording(StateMachine):
    """Notes the arguments of all steps."""

    taken: dict[tuple[str, int, type, Stimulus], None]

    def step(self, node: str, state: int, stimulus: Stimulus, toss: TossCoin) -> Step | None:
        self.taken[node, state, type(stimulus), stimulus] = None
        return super().step(node, state, stimulus, toss)


class _Behaviour(NamedTuple):
    state: State
    effects: tuple[Effect, ...] = ()


class _KnownStep(NamedTuple):
    """The arguments of a handler, what it does with them, and the runs in which that happens."""

    arguments: tuple[Any, ...]
    behaviour: _Behaviour
    runs: list[int]


class Corpus:
    """Safe runs of the unchanged protocol, and for each method the `steps` that call it."""

    def __init__(self, free_play: Scenario) -> None:
        self._stream = RandomStream(SEED, "corpus")
        self._is_timed = not {Fault.DELAY, Fault.TIMER} <= free_play.protocol.tolerates().free
        self._runs: list[Scenario] = []
        self._broken: list[set[int]] = []
        self._machines: dict[Hashable, _Recording] = {}
        self._known: dict[Hashable, _KnownStep] = {}
        self.steps: defaultdict[CodeType, list[_KnownStep]] = defaultdict(list)
        self._add(free_play.with_ending())
        presets = free_play.protocol.presets
        for query in dict.fromkeys(q for one in presets for q in (one.query, one.changed_query())):
            with suppress(protocols.Refused):
                self._add(protocols.parse(f"{free_play.slug}/?{query}").mended())
        prepared = self._runs.copy()
        for one in prepared:
            self._add(without_faults(one))
        self._add_random(_Continuations(free_play, Allowance({}, 0)), CALM_RUNS)
        self._add_random(_Continuations(free_play), RANDOM_RUNS // 2)
        for one in prepared:
            self._add_random(_Continuations(one), RANDOM_RUNS // 2 // len(prepared))

    def judge(self, change: Change, code: CodeType, seconds: float) -> Outcome:
        """Searches so long for a witness. Leaves changed steps in the kernel's cache."""
        try:
            with applied(change):
                outcome = self._witness(self.steps[code][:STEPS_MAX], seconds)
        except ProtocolBug, protocols.Refused:
            return Outcome("raises")
        if outcome.link and violated_in(protocols.parse(outcome.link)):
            return Outcome("also without the change")
        return outcome

    def _add_random(self, campaign: _Continuations, count: int) -> None:
        for _ in range(count):
            campaign.stretch(self._stream)
            run = campaign.last.as_scenario()
            self._add(run._replace(until=run.until + 15))

    def _add(self, run: Scenario) -> None:
        if twins_of(run) or run.given_states or run in self._runs:
            return
        machine = self._machines.setdefault(tuple(run.values.values()), _Recording(run.protocol))
        machine.taken = {}
        broken, is_tolerated = _simulated(run, machine)
        if not is_tolerated or broken.intersection(safety_of(run)):
            return
        for key in machine.taken:
            if (machine, key) not in self._known:
                node, state, _, stimulus = key
                arguments = (machine.places[node], machine.state(state), stimulus)
                self._known[machine, key] = self._traced(arguments)
            self._known[machine, key].runs.append(len(self._runs))
        self._runs.append(run)
        self._broken.append(broken)

    def _traced(self, arguments: tuple[Any, ...]) -> _KnownStep:
        called: dict[int, CodeType] = {}
        sys.settrace(lambda frame, *_: called.update({id(frame.f_code): frame.f_code}))
        step = _KnownStep(arguments, _behaviour(*arguments), [])
        sys.settrace(None)
        for code in called.values():
            self.steps[code].append(step)
        return step

    def _witness(self, steps: list[_KnownStep], seconds: float) -> Outcome:
        try:
            changed = [one for one in steps if self._may_harm(one)]
        except Exception:
            return Outcome("raises")
        runs = {n: self._runs[n] for n in sorted({n for one in changed for n in one.runs})}
        if not runs:
            return Outcome("no difference")
        calm = [n for n, run in runs.items() if run == without_faults(run)]
        if any(_simulated(runs[n])[0] - self._broken[n] for n in calm):
            return Outcome("shown without faults")
        faulty = [run for n, run in runs.items() if n not in calm][:REPLAYS_MAX]
        for how, run in self._suspects(faulty or list(runs.values()), seconds):
            with suppress(protocols.Refused):
                if outcome := _confirmed(how, run):
                    return outcome
        return Outcome("no witness")

    def _may_harm(self, step: _KnownStep) -> bool:
        """Whether the step is now another, and not only as if a message or timer were late."""
        old, new = step.behaviour, _behaviour(*step.arguments)
        if self._is_timed or old == new:
            return old != new
        _, before, stimulus = step.arguments
        sent = {one for one in new.effects if isinstance(one, Send)}
        is_ignored = new.state == before and not sent and isinstance(stimulus, Received | TimedOut)
        return not (is_ignored or (new.state == old.state and sent <= set(old.effects)))

    def _suspects(self, runs: list[Scenario], seconds: float) -> Iterator[tuple[str, Scenario]]:
        yield from (("replay", run) for run in runs)
        is_over: Callable[[], bool] = until(process_time, seconds * 0.6)
        while not is_over():
            campaign = _Continuations(self._stream.choice(runs))
            for _ in range(25):
                if not is_over() and (suspect := campaign.stretch(self._stream)):
                    yield "continuation", suspect.scenario
        is_over, start = until(process_time, seconds * 0.4), without_faults(runs[0]).with_ending()
        turns = guided_runs(start, None, safety_of(start), SEED, is_over)
        while not is_over():
            if found := next(turns).found:
                yield "other seed", found.scenario


def _confirmed(how: str, run: Scenario) -> Outcome | None:
    broken = _simulated(run)[0].intersection(safety_of(run))
    if not broken:
        return None
    name = run.protocol.properties[min(broken)].name
    short = protocols.parse(shrink(run, name, stop=until(process_time, 0.3), sparing=True).text)
    if violates(without_faults(short), name):
        return Outcome("shown without faults")
    return (
        Outcome(how, short.text, name) if _simulated(short)[1] and violates(short, name) else None
    )


def _simulated(run: Scenario, machine: StateMachine | None = None) -> tuple[set[int], bool]:
    """The violated properties, and whether the protocol tolerates the run's faults."""
    simulation = Simulation(run, machine)
    while len(simulation.events) < EVENTS_MAX and simulation.advance():
        pass
    world = simulation.live.world
    judged = (Nature.SAFETY, Nature.LIVENESS)
    broken = {n for n in world.broken if run.protocol.properties[n].nature in judged}
    return broken, _is_within_budget(run, world)


def _behaviour(place: Any, state: Any, stimulus: Stimulus) -> _Behaviour:
    """The next state and the effects without their texts. Each random choice is the first."""
    outcomes: tuple[Hashable, ...] = ()
    while True:
        try:
            step = run_handler(place, state, stimulus, outcomes)
        except Toss as toss:
            outcomes = (*outcomes, toss.options[0])
        else:
            if step is None:
                return _Behaviour(state)
            return _Behaviour(step[0], tuple(one._replace(why="") for one in step.effects))
