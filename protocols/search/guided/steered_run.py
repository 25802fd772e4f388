"""A live run that gets its interventions while it goes on, and can be continued from a checkpoint.

The scenario with all these interventions has the same run.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable
from heapq import heappush
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault
from protocols.kernel.authoring.handler import Requested
from protocols.kernel.common.errors import ProtocolBug
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.scenario.validation import MENU
from protocols.kernel.simulation.live_run import TIMER
from protocols.kernel.simulation.schedule import schedule
from protocols.kernel.simulation.simulation import Simulation, simulate
from protocols.kernel.simulation.timers import timer_name
from protocols.kernel.simulation.world_state import Pair, World
from protocols.search.counterexample.shrink import with_interventions
from protocols.search.guided.allowance import Allowance, Spent

UNCOUNTED: Final = (do.Heal, do.Say, do.Twin)
"""interventions that use up nothing of an allowance; twins have a bound of their own"""


class Checkpoint(NamedTuple):
    """A run between two ticks; without a world, before the first. `events` counts those so far.

    `focus` is the node that has just done something new.
    """

    seed: int
    done: tuple[Intervention, ...] = ()
    world: World | None = None
    events: int = 0
    focus: str = ""


class SteeredRun:
    """`done` are its interventions so far."""

    def __init__(
        self, scenario: Scenario, machine: StateMachine, allowance: Allowance, start: Checkpoint
    ) -> None:
        """`scenario` is live, and its own seed and interventions are replaced by `start`'s."""
        self._scenario = scenario._replace(seed=start.seed, do=start.done)
        self._simulation = Simulation(self._scenario, machine, start.world)
        self._earlier_events = start.events
        self.live = self._simulation.live
        self.world = self.live.world
        self.allowance = allowance
        self.focus = start.focus
        self.done: list[Intervention] = []
        self.spent = Spent(allowance)
        self._record(*start.done)

    @property
    def events(self) -> int:
        """How many events there were since the beginning of the run."""
        return self._earlier_events + len(self.live.events)

    def checkpoint(self, focus: str) -> Checkpoint:
        """The run as it is now."""
        return Checkpoint(self.live.seed, tuple(self.done), self.world.copy(), self.events, focus)

    def as_scenario(self) -> Scenario:
        """The live scenario that has this run."""
        return with_interventions(self._scenario, self.done)._replace(until=max(self.world.now, 1))

    def advance(self) -> bool:
        """Simulates a tick; False if nothing happens without a further intervention."""
        self.world.ended = ""
        try:
            return self._simulation.advance()
        except ProtocolBug:
            deque(simulate(self.as_scenario()), maxlen=0)  # raises it with the link that shows it
            raise

    def advance_to(self, tick: int) -> None:
        """Simulates all ticks up to this one."""
        until, self.live.until = self.live.until, tick
        while self.advance():
            pass
        self.live.until = until

    def has_effect(self, one: do.Request) -> bool:
        """Whether the node would act on this request now."""
        if self.world.now < 0 or one.node not in self.world.states:  # it has not started
            return True
        state = self.world.states[one.node]
        try:
            step = self.live.machine.step(one.node, state, Requested(one.name, one.args), _first)
        except ProtocolBug:  # the run reports it, with the link that shows it
            return True
        return step is not None and (step.state != state or bool(step.effects))

    def allows(self, fault: AnyFault, node: str | None = None) -> bool:
        """Whether one more such fault may happen, to this node or to any."""
        return self.spent.allows(fault, node)

    def plan(self, *timed: Intervention) -> None:
        """Adds interventions at later ticks."""
        self._record(*timed)
        now, old = self.world.now, self.live.schedule
        new = schedule(self._scenario._replace(do=timed)).timed
        entries = [*(entry for entry in old.timed if entry[0] > now), *new]
        entries.sort(key=lambda entry: entry[:3])
        ticks = tuple(dict.fromkeys(entry[0] for entry in entries))
        self.live.schedule = old._replace(timed=tuple(entries), ticks=ticks)

    def change_message(self, one: do.Drop | do.Delay | do.Copy | do.Crash | do.PowerLoss) -> None:
        """Adds an intervention for the message that is being sent."""
        self._record(one)
        planned = self.live.schedule
        match one:
            case do.Drop(name):
                self.live.schedule = planned._replace(drops=planned.drops | {name})
            case do.Delay(name, ticks):
                planned.delays[name] = ticks
            case do.Copy(name, extra):
                planned.copies[name] = extra
            case _:
                planned.crashes_after[one.after] = one

    def set_lag(self, one: do.Lag) -> None:
        """Gives some channels another delay. Only before the first tick."""
        self._record(one)
        self.live.schedule.lags.update(dict.fromkeys(do.channels(one.groups, one.oneway), one))

    def record_lie(self, one: do.Say) -> None:
        """Adds a traitor's lie in the message that is being sent."""
        self.done.append(one)

    def fire(self, timer: Pair) -> None:
        """Lets a timer that is set, and was not moved before, fire at the next tick."""
        world, (node, name) = self.world, timer
        number, world.moved[timer] = world.timers[timer]
        one = do.Fire(timer_name(node, name, number), world.now + 1)
        self._record(one)
        self.live.schedule.fires[one.timer] = one.at
        self.live.count_fault(Fault.TIMER)
        world.timers[timer] = (number, one.at)
        heappush(world.heap, (one.at, TIMER, self.live.places[node].number, name, number, node))

    def _record(self, *added: Intervention) -> None:
        self.done += added
        for one in added:
            if type(one) is do.Request:
                self.spent = self.spent.with_request()
            elif type(one) not in UNCOUNTED and (fault := MENU.get(do.kind_of(one))):
                self.spent = self.spent.with_fault(fault, getattr(one, "node", None))


def _first(_node: str, _name: str, options: tuple[Hashable, ...]) -> Hashable:
    return options[0]
