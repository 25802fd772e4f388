"""The timed simulation: a run, tick by tick, as a pure function of its scenario.

The order within a tick: faults, starts, deliveries, requests, timers, rounds; then by node; then by
the channel's hash and the order of sends on it. No global counter is involved, so removing a
message does not reorder others.
"""

from __future__ import annotations

from collections.abc import Iterator
from heapq import heappop, heappush
from typing import Final

from protocols.kernel.common.pauses import pause
from protocols.kernel.execution.state_machine import StateMachine, machine_for
from protocols.kernel.scenario.intervention import FireRunning, Request
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.faults import apply_intervention
from protocols.kernel.simulation.handler_effects import (
    begin_round,
    deliver,
    fire,
    make_request,
    start,
)
from protocols.kernel.simulation.live_run import (
    DELIVERY,
    ENVIRONMENT,
    REQUEST,
    ROUND,
    START,
    TIMER,
    LiveRun,
)
from protocols.kernel.simulation.look_ahead import last_reaction
from protocols.kernel.simulation.property_check import (
    check_liveness_at_end,
    check_properties,
    goal_reached,
)
from protocols.kernel.simulation.timers import run_out
from protocols.kernel.simulation.world_state import KIND, TICK, QueueEntry, World

WAITING: Final = "Nothing more happens until you act: no message is on its way and no timer is set."


class Simulation:
    """One run. `advance()` simulates a tick; between ticks a snapshot can be taken and resumed."""

    def __init__(
        self,
        scenario: Scenario,
        machine: StateMachine | None = None,
        world: World | None = None,
        events: list[Event] | None = None,
    ) -> None:
        """From the beginning, or from a snapshot: `world` with the events before it."""
        machine = machine or machine_for(scenario.protocol, f"{scenario.slug}?{scenario.values}")
        self.live = LiveRun(scenario, machine, world.copy() if world else _beginning(machine))
        self.live.events = events if events is not None else []
        # A search that chooses delays or timeouts as it goes turns this off: no copy knows them.
        self.looks_ahead = True

    @property
    def events(self) -> list[Event]:
        """The events so far; the list only grows."""
        return self.live.events

    @property
    def done(self) -> bool:
        """Whether the run has ended."""
        return bool(self.live.world.ended)

    def snapshot(self) -> World:
        """A copy of the state between two ticks."""
        return self.live.world.copy()

    def raise_until(self, until: int) -> None:
        """Lets a live run go on up to this tick."""
        live = self.live
        live.scenario = live.scenario.extended(until)
        if until > live.until and live.world.ended == "horizon":
            live.world.ended = ""
        live.until = live.scenario.until

    def advance(self) -> bool:
        """Simulates the next tick at which anything happens; False once the run has ended."""
        live = self.live
        if live.world.ended:
            return False
        tick = self._next_tick()
        if tick is None:
            return self._end("quiescence")
        if tick > live.until:
            return self._end("horizon")
        self._perform(tick)
        reached = live.full()
        check_properties(live)
        reached = reached or ("goal" if live.goals and self._ends_at_goal() else "")
        return self._end(reached) if reached else True

    def _ends_at_goal(self) -> bool:
        """Whether a goal is reached and the nodes have reacted to all interventions."""
        live, world = self.live, self.live.world
        if world.now < world.earliest_end or not goal_reached(live):
            return False
        if live.scenario.do and self.looks_ahead:
            copy = Simulation(live.scenario, live.machine, world)
            world.earliest_end = last_reaction(live, copy.live, copy._advance_without_ending)
        return world.now >= world.earliest_end

    def _advance_without_ending(self) -> bool:
        """As `advance`, but past goals and the last tick."""
        tick = self._next_tick()
        if tick is not None:
            self._perform(tick)
            check_properties(self.live)
        return tick is not None

    def _next_tick(self) -> int | None:
        live, heap = self.live, self.live.world.heap
        while heap and self._stale(heap[0]):
            heappop(heap)
        due = heap[0][TICK] if heap else None
        planned = live.schedule.next_tick(live.world.now) if live.schedule.ticks else None
        return due if planned is None or (due is not None and due < planned) else planned

    def _stale(self, entry: QueueEntry) -> bool:
        """Whether the timer was cancelled or the message moved: then this entry does not count."""
        world, kind = self.live.world, entry[KIND]
        if kind == DELIVERY:
            due, _, _, message = entry
            flight = world.flights.get(message)
            return flight is None or flight.due != due
        if kind == TIMER:
            due, _, _, timer, number, node = entry
            return world.timers.get((node, timer)) != (number, due)
        return False

    def _perform(self, tick: int) -> None:
        live, heap = self.live, self.live.world.heap
        live.world.now = tick
        if live.schedule.timed:
            self._enter_plan(tick)
        while heap and heap[0][TICK] == tick and not live.full():
            pause()
            entry = heappop(heap)
            if entry[KIND] == DELIVERY:
                _, _, _, message = entry
                deliver(live, message)
            else:
                _happen(live, entry)

    def _enter_plan(self, tick: int) -> None:
        live, heap = self.live, self.live.world.heap
        for number, (_, rank, _, one) in enumerate(live.schedule.at(tick)):
            if isinstance(one, Request):
                index = live.places[one.node].number
                heappush(heap, (tick, REQUEST, index, str(one), one))
            elif isinstance(one, FireRunning):  # after all requests, which may set the timer
                heappush(heap, (tick, REQUEST, len(live.places), str(one), one))
            else:
                heappush(heap, (tick, ENVIRONMENT, rank, number, one))

    def _end(self, reason: str) -> bool:
        live = self.live
        live.world.ended = reason
        if live.scenario.live and reason == "horizon":
            return False
        check_liveness_at_end(live)
        more = (("reason", reason),)
        text = WAITING if live.scenario.live and reason == "quiescence" else ""
        live.events.append(Event(max(live.world.now, 0), "run-ended", more=more, text=text))
        return False


def _happen(live: LiveRun, entry: QueueEntry) -> None:
    kind = entry[KIND]
    if kind == TIMER:
        _, _, _, timer, number, node = entry
        fire(live, node, timer, number)
    elif kind == ROUND:
        _, _, _, number, node = entry
        begin_round(live, node, number)
    elif kind == REQUEST:
        _, _, _, _, wanted = entry
        if isinstance(wanted, Request):
            make_request(live, wanted)
        else:
            run_out(live, wanted)
    elif kind == START:
        _, _, _, node = entry
        start(live, node)
    else:
        _, _, _, _, intervention = entry
        live.changed = True
        apply_intervention(live, intervention)


def _beginning(machine: StateMachine) -> World:
    world = World(dict(machine.fresh))
    for node, place in machine.places.items():
        heappush(world.heap, (0, START, place.number, node))
        if machine.protocol.rounds():
            heappush(world.heap, (0, ROUND, place.number, 1, node))
    return world


def simulate(scenario: Scenario) -> Iterator[Event]:
    """The events of a run, one after the other."""
    simulation = Simulation(scenario)
    shown = 0
    going = True
    while going:
        going = simulation.advance()
        yield from simulation.events[shown:]
        shown = len(simulation.events)
