"""Translates macro-steps into a scenario: partitions keep messages from the other nodes, and timers
fire at chosen ticks.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault, faults
from protocols.kernel.authoring.handler import Recovered, TimedOut
from protocols.kernel.common.randomness import KeyedRandom
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.live_run import LiveRun, numbered
from protocols.kernel.simulation.simulation import Simulation
from protocols.search.counterexample.counterexample import Found, confirmed, property_numbers
from protocols.search.counterexample.shrink import Shorten, with_interventions
from protocols.search.macro_steps.group_runs import SentMessage
from protocols.search.macro_steps.search import Late, MacroStep, MacroStepSearch

PASSED_MAX: Final = 20
"""violations that may be skipped because the simulation does not show them"""
TOLD: Final = faults(Fault.PARTITION, Fault.TIMER)
NEVER: Final = 100_000
"""the tick of events that must not happen"""


class MacroStepProgress(NamedTuple):
    """How far the search by macro-steps is, and the violation that it has found, if any."""

    found: Found | None
    positions: int
    depth: int


def search_macro_steps(
    scenario: Scenario,
    faults: Mapping[AnyFault, int],
    properties: tuple[str, ...] | None,
    shorten: Shorten,
) -> Iterator[MacroStepProgress]:
    """Searches by macro-steps, and translates the violations that it finds.

    It does nothing where the order of events is not free, or where the protocol does not support
    partitions and early timeouts.
    """
    protocol, wanted = scenario.protocol, property_numbers(scenario, properties)
    if protocol.tolerates().patient or protocol.rounds() or not protocol.faults >= TOLD:
        return
    passed = 0
    for result in MacroStepSearch(scenario, faults, wanted).search():
        found = None
        if result.path:
            name = protocol.properties[result.broken].name
            found = confirmed(to_scenario(scenario, result.path), name, scenario.seed, shorten)
            passed += found is None
        yield MacroStepProgress(found, result.positions, result.depth)
        if passed > PASSED_MAX:
            return


def to_scenario(scenario: Scenario, path: tuple[MacroStep, ...]) -> Scenario:
    """The scenario in which these steps happen one after the other, however long it gets."""
    builder = _ScenarioBuilder(scenario)
    late = {one.stimulus.since: one.stimulus.message for one in path if type(one.stimulus) is Late}
    for number, one in enumerate(path):
        known = builder.add(one)
        if late:
            builder.drop_by_name(known, late.get(number))
    return builder.scenario_so_far()


class _ScenarioBuilder:
    """The interventions so far, the ticks of timers, and the message that must arrive late."""

    def __init__(self, scenario: Scenario) -> None:
        self.scenario = scenario
        self.done: list[Intervention] = []
        self.firing_ticks: dict[str, int] = {}
        self.cut = False
        self.awaited = ""

    def add(self, one: MacroStep) -> int:
        """Adds a step; returns how many events there were before it."""
        live = self._played()
        tick = live.world.now + 1
        if self.cut:
            self.done.append(do.Heal(tick))
        rest = tuple(n for n in live.places if n != one.node and n not in one.reached)
        self.cut = bool(rest) and one.stimulus is not None
        if self.cut:  # it may not take what arrives at this very tick
            since = tick + (type(one.stimulus) is Late)
            self.done.append(do.Cut(((one.node, *one.reached), rest), False, since))
        self._begin(one, tick, live)
        return len(live.events)

    def _begin(self, one: MacroStep, tick: int, live: LiveRun) -> None:
        match one.stimulus:
            case None:
                self.done.append((do.PowerLoss if one.disk else do.Crash)(one.node, tick, ""))
            case do.Request():
                self.done.append(one.stimulus._replace(at=tick))
            case Recovered():
                self.done.append((do.Wipe if one.disk else do.Recover)(one.node, tick))
            case TimedOut(timer):
                setting, _ = live.world.timers.get((one.node, timer), (1, 0))
                self.firing_ticks[numbered(f"{one.node}.{timer}", setting)] = tick
            case Late() if self.awaited:
                self.done.remove(do.Deliver(self.awaited, NEVER))
                self.done.append(do.Deliver(self.awaited, tick))

    def drop_by_name(self, known: int, message: SentMessage | None) -> None:
        """Drops each message by its name instead of using a partition, which would drop the late
        message, too.

        From now on this message is awaited; it was sent after the first `known` events.
        """
        events = self._played().events[known:]
        lost = {str(event.message) for event in events if event.by == "partition"}
        self.done = [one for one in self.done if type(one) is not do.Cut]
        self.cut = False
        sent = (event for event in events if event.kind == "message-sent")
        found = next(
            (event.message for event in sent if message and event[4:7] == message[:3]), None
        )
        if message and found:
            lost.discard(found)
            self.done += [do.Copy(found, 1)] if message.arrived else []
            self.awaited = f"{found}*2" if message.arrived else found
            self.done.append(do.Deliver(self.awaited, NEVER))
        self.done += map(do.Drop, sorted(lost))

    def scenario_so_far(self) -> Scenario:
        """The whole scenario; timers without a chosen tick fire after its end."""
        live = self._played()
        over = live.world.now + 1
        made = (event for event in live.events if event.kind == "timer-set")
        timers = (dict(event.more)["timer"] for event in made)
        fired = (do.Fire(name, self.firing_ticks.get(name, over)) for name in timers)
        return with_interventions(self.scenario, [*self.done, *fired])

    def _played(self) -> LiveRun:
        """The run so far, until only timers without a chosen tick are left."""
        simulation = Simulation(
            with_interventions(self.scenario, self.done)._replace(until=NEVER - 1)
        )
        simulation.looks_ahead = False
        simulation.live.timeouts = ChosenTimeouts(simulation.live, self.firing_ticks)
        while simulation.advance():
            pass
        return simulation.live


class ChosenTimeouts(KeyedRandom):
    """Timers that fire at chosen ticks, or never."""

    def __init__(self, live: LiveRun, firing_ticks: dict[str, int]) -> None:
        super().__init__()
        self._live, self._firing_ticks = live, firing_ticks

    def between(self, _lo: int, _hi: int, rest: str) -> int:
        """The ticks until the timer `rest` fires."""
        node, name, k = rest.split("\x1f")
        tick = self._firing_ticks.get(numbered(f"{node}.{name}", int(k)), NEVER)
        return max(tick - self._live.world.now, 1)

    def until(self, odds: int, rest: str) -> int:
        """The same as `between`."""
        return self.between(odds, odds, rest)
