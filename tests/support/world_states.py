"""The state of a run at each event, read from the simulation's `World` while it runs.

The page derives the same from the contents of the events, so this is an independent answer.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any, NamedTuple

from protocols import Event, Scenario
from protocols.kernel.authoring.node import visible
from protocols.kernel.common.values import plain
from protocols.kernel.simulation.simulation import Simulation
from protocols.kernel.simulation.timers import timer_name
from protocols.kernel.simulation.world_state import World

SENDS = ("message-sent", "message-duplicated")
EFFECTS = (*SENDS, "message-withheld", "timer-set", "timer-cancelled")


class WorldState(NamedTuple):
    """The nodes by id, as tests/js/node-states.mjs describes them, and the messages in flight."""

    nodes: dict[str, dict[str, Any]]
    in_flight: set[str]


class Recording(list[Event]):
    """The events of a whole run; `worlds[n]` is a copy of the world after n events."""

    def __init__(self, scenario: Scenario) -> None:
        self.simulation = Simulation(scenario, events=self)
        self.worlds = [self.simulation.snapshot()]
        while self.simulation.advance():
            pass

    def append(self, event: Event) -> None:
        super().append(event)
        # A coin is tossed inside a handler, before the event of that step exists.
        in_handler = event.kind == "coin-tossed"
        self.worlds.append(self.worlds[-1] if in_handler else self.simulation.snapshot())

    def after_step(self, count: int) -> World:
        """The world once the step that is under way after `count` events has all its effects."""
        while count < len(self) and self[count].kind in EFFECTS:
            count += 1
        return self.worlds[count]


def moments(scenario: Scenario) -> Iterator[WorldState]:
    """The state after each event of the run."""
    recording = Recording(scenario)
    machine = recording.simulation.live.machine

    @cache
    def describe(node: str, number: int, *, started: bool, up: bool) -> dict[str, Any]:
        fields = machine.fields(node, number) if started else ()
        status = machine.status(node, machine.state(number)) if started and up else None
        waits = machine.waits(node, machine.state(number)) if started and up else None
        return {
            "fields": {name: plain(value) for name, value in visible(fields)},
            "started": started,
            "up": up,
            "status": status and [status.name, status.detail, status.lasts or "", status.reason],
            "waits": waits and [waits.what, list(waits.of)],
        }

    leaving: set[str] = set()
    for count, event in enumerate(recording, 1):
        world = recording.worlds[count]
        nodes = {
            node: describe(node, number, started=node in world.appeared, up=node not in world.down)
            | {"paused": node in world.paused, "traitor": world.traitors.get(node), "timers": {}}
            for node, number in world.states.items()
        }
        for (node, name), (k, due) in recording.after_step(count).timers.items():
            nodes[node]["timers"][timer_name(node, name, k)] = max(due, world.paused.get(node, 0))
        # The simulation records a send just before it puts the message in flight.
        if event.kind != "coin-tossed":
            leaving = {str(event.message)} if event.kind in SENDS else set()
        yield WorldState(nodes, world.flights.keys() | leaving)
