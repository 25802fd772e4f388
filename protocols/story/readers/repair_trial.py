"""Simulates what a repair would lead to, where a protocol cannot state its situation itself.

The trial begins with what the events so far have left. It has its own random delays and none of the
run's later interventions, so its result depends on no later event.
"""

from __future__ import annotations

from collections.abc import Iterable
from heapq import heapify
from typing import Final, Literal, NamedTuple

from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.errors import ProtocolBug
from protocols.kernel.common.twins import identity
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.scenario.validation import legal
from protocols.kernel.simulation.event import channel_of
from protocols.kernel.simulation.live_run import DELIVERY, START, TIMER
from protocols.kernel.simulation.simulation import Simulation
from protocols.kernel.simulation.world_state import Flight, World
from protocols.story.readers.muted import muted
from protocols.story.readers.network_views import Moments

TRIAL_EVENTS_MAX: Final = 1_000


class Trial(NamedTuple):
    """`stalls_at`: the tick after which no message changes an honest node; retries may go on."""

    outcome: Literal["reached", "at rest", "goes on"]
    stalls_at: int | None = None


def trial_of(moments: Moments, repairs: Iterable[str]) -> Trial:
    """Whether all liveness properties are reached after these interventions, which have no tick."""
    protocol, tick = moments.past.machine.protocol, moments.now + 1
    wanted = tuple(parse_intervention(f"{one}@{tick}") for one in repairs)
    wanted = tuple(legal(protocol, one) if isinstance(one, Request) else one for one in wanted)
    network = protocol.network._replace(loss="0")
    scenario = Scenario(protocol, 1, network, tick + protocol.horizon, wanted, live=True)
    # With the run's machine, a step that the trial has cached would not print in the run.
    machine = StateMachine(protocol)
    simulation = Simulation(scenario, machine, _world(moments, machine))
    try:
        with muted(type(protocol)):
            return _simulated(simulation)
    except ProtocolBug:
        return Trial("goes on")  # the run reports the mistake if it gets there


def _simulated(simulation: Simulation) -> Trial:
    world, natures = simulation.live.world, simulation.live.machine.natures()
    start = world.now
    while len(simulation.events) < TRIAL_EVENTS_MAX and simulation.advance():
        pairs = zip(natures, world.verdicts, strict=True)
        if all(verdict is None for nature, verdict in pairs if nature is Nature.LIVENESS):
            return Trial("reached")
    changes = (one for one in simulation.events if one.state and one.kind == "message-delivered")
    honest = (one.at for one in changes if identity(one.node or "") not in world.traitors)
    last = max(honest, default=start)
    if world.ended == "quiescence":
        return Trial("at rest", last)
    return Trial("goes on", last if last - start < world.now - last else None)


def _world(moments: Moments, machine: StateMachine) -> World:
    """Each message in flight arrives in the next tick."""
    past, traffic, tick = moments.past, moments.traffic, moments.now + 1
    states = {node: machine.number(node, state) for node, state in past.states.items()}
    world = World(states, moments.now, appeared=set(states), cut=traffic.cut, held=traffic.held)
    world.twins, world.crashed = dict(past.twins), set(past.crashed)
    world.down = {copy for node in past.down for copy in world.copies_of(node)}
    world.traitors, world.numbers = dict(moments.strategies), traffic.counts()
    for place, sent in enumerate(traffic.flights.values()):
        name, pair = sent.message or "", (sent.sender or "", sent.receiver or "")
        key, due = (0, 0, place, 1), None if channel_of(sent) in traffic.held else tick
        assert sent.body is not None
        doomed = channel_of(sent) in traffic.cut
        world.flights[name] = Flight(name, *pair, sent.body, sent.at, due, 1, doomed, None, key)
        world.heap.append((tick, DELIVERY, key, name))
    for (owner, timer), setting in traffic.timers.items():
        node, due = owner or "", max(dict(setting.more)["due"], tick)
        world.timers[node, timer], world.settings[node, timer] = (1, due), 1
        world.heap.append((due, TIMER, machine.places[node].number, timer, 1, node))
    for node in (copy for one in past.unstarted for copy in world.copies_of(one)):
        world.heap.append((tick, START, machine.places[node].number, node))
    heapify(world.heap)
    return world
