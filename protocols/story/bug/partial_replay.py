"""Simulates a scenario in which only some steps have its deliberate bug."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import NamedTuple

from protocols.kernel.authoring.handler import Stimulus
from protocols.kernel.authoring.node import Send, SetTimer, State
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.execution.state_machine import StateMachine, Step, TossCoin
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.simulation import Simulation


class Call(NamedTuple):
    """One call of a handler. Two runs with the same past make the same call."""

    node: str
    state: State
    stimulus: Stimulus


class Deviation(NamedTuple):
    """A step in which the correct handler does something else in the same state.

    `did` is the step with the bug, and `would` the one without.
    """

    seq: int
    call: Call
    did: Step
    would: Step


HasBug = Callable[[Call], bool]


class _MixedMachine(StateMachine):
    """Takes each step with or without the bug. Its properties are those of the run with the bug."""

    def __init__(self, scenario: Scenario) -> None:
        super().__init__(scenario.protocol)
        self._correct = StateMachine(scenario.mended().protocol)
        self.has_bug: HasBug = lambda _: True
        self.on_deviation: Callable[[Call, Step, Step], None] | None = None

    def step(self, node: str, state: int, stimulus: Stimulus, toss: TossCoin) -> Step | None:
        call = Call(node, self.state(state), stimulus)
        if not self.has_bug(call):
            return self._correct_step(call, toss)
        if self.on_deviation is None:
            return super().step(node, state, stimulus, toss)
        tossed: dict[str, list[Hashable]] = {}

        def noted(node: str, name: str, options: tuple[Hashable, ...]) -> Hashable:
            tossed.setdefault(name, []).append(outcome := toss(node, name, options))
            return outcome

        def repeated(_: str, name: str, options: tuple[Hashable, ...]) -> Hashable:
            outcome = tossed[name].pop(0) if tossed.get(name) else None
            return outcome if outcome in options else options[0]

        did = super().step(node, state, stimulus, noted)
        try:
            would = self._correct_step(call, repeated)
        except Interrupted:
            raise
        except Exception:  # a correct handler need not cope with a state that only the bug causes
            return did
        if did and would and self._deeds(node, did) != self._deeds(node, would):
            self.on_deviation(call, did, would)
        return did

    def _correct_step(self, call: Call, toss: TossCoin) -> Step | None:
        correct, node = self._correct, call.node
        step = correct.step(node, correct.number(node, call.state), call.stimulus, toss)
        return step and step._replace(state=self.number(node, correct.state(step.state)))

    def _deeds(self, node: str, step: Step) -> tuple[object, ...]:
        """Gives a step's changes, sends and timers, without reasons and history variables."""
        ghosts = {field.name for field in self.places[node].seat.role.fields if field.ghost}
        changes = {name: value for name, value in step.changed if name not in ghosts}
        sends = [effect[:2] for effect in step.effects if isinstance(effect, Send)]
        timers = [effect[:3] for effect in step.effects if isinstance(effect, SetTimer)]
        return changes, sends, timers


class PartialReplays:
    """Replays one scenario up to the end of `tick`; with None, up to its own end.

    With a tick, no replay ends earlier because it has reached the protocol's goal.
    """

    def __init__(self, scenario: Scenario, tick: int | None) -> None:
        self.machine = _MixedMachine(scenario)
        self._scenario = scenario if tick is None else scenario._replace(live=True, until=tick)

    def events(self, has_bug: HasBug, events_max: int) -> list[Event] | None:
        """Gives the events of one replay; None if there are more, or if a handler fails in it."""
        return self._finished(self._simulation(has_bug), events_max)

    def with_deviations(self, events_max: int) -> tuple[list[Event], list[Deviation]] | None:
        """Gives the events with the bug everywhere, and the steps that it changes."""
        simulation = self._simulation(lambda _: True)
        noted: list[Deviation] = []
        self.machine.on_deviation = lambda *step: noted.append(
            Deviation(len(simulation.events), *step)
        )
        events = self._finished(simulation, events_max)
        self.machine.on_deviation = None
        if events is None:
            return None
        return events, [one._replace(seq=_after_coins(events, one.seq)) for one in noted]

    def _simulation(self, has_bug: HasBug) -> Simulation:
        self.machine.has_bug = has_bug
        simulation = Simulation(self._scenario, self.machine)
        simulation.looks_ahead = False  # its steps would be taken for those of the run
        return simulation

    def _finished(self, simulation: Simulation, events_max: int) -> list[Event] | None:
        try:
            while simulation.advance():
                if len(simulation.events) > events_max:
                    return None
        except Interrupted:
            raise
        except Exception:  # no author has promised that correct and faulty steps work together
            return None
        return simulation.events


def _after_coins(events: list[Event], seq: int) -> int:
    """Finds the event of a step, which follows those of its random choices."""
    while events[seq].kind == "coin-tossed":
        seq += 1
    return seq
