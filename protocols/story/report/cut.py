"""What is said about a run that a limit has cut short."""

from __future__ import annotations

from typing import Final

from protocols.kernel.common.wording import quantity
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.world_state import World

REASONS: Final = {
    "limit:events_max": "it reached the limit of events",
    "limit:in_flight_max": "too many messages were on their way at once",
}


def is_cut(world: World) -> bool:
    """Whether a limit has ended the run."""
    return world.ended in REASONS


def not_applied(scenario: Scenario, world: World) -> list[Intervention]:
    """The interventions that have not taken effect so far."""
    return [one for one in scenario.do if str(one) not in world.effective]


def cut_sentence(scenario: Scenario, world: World) -> str:
    """When and why the run was cut short, and how much that left out; empty for any other run."""
    if not is_cut(world):
        return ""
    said = f"The run was cut short at tick {world.now}: {REASONS[world.ended]}."
    if count := len(not_applied(scenario, world)):
        return f"{said} It ended before {quantity(count, 'planned action')} could take effect."
    return said
