"""Simulates a run to its end in turns, so that other sockets are served in between."""

from __future__ import annotations

from typing import Final

from playground.runs.simulator.shared_runs import start_unseen_run
from playground.runs.simulator.simulation_thread import Pace, perform_on, simulate
from protocols import Run, Scenario, parse

TURN_EVENTS: Final = 500
"""events simulated in one turn"""


async def finished_run(scenario: str) -> Run:
    """The whole run. Raises errors.Refused for a bad scenario."""
    run = Run(parse(scenario))
    while (await perform_on([run.scenario], simulate, run, TURN_EVENTS))[0]:
        pass
    return run


async def branch_of_class(scenario: Scenario) -> Run:
    """The whole run, for questions about it. What a class's run already has is not simulated
    again, and no state view is laid out. The caller may branch from it, but not send it to a page.
    """
    run, _ = await perform_on([scenario], start_unseen_run, scenario)
    pace = Pace()
    while not run.done:
        _, seconds = await perform_on([scenario], simulate, run, pace.count)
        pace.took(seconds)
    return run


def result_count(run: Run) -> int:
    """How many events show a finished run's result: up to its first violation, else all."""
    kinds = [event.kind for event in run.events]
    return kinds.index("property-violated") + 1 if "property-violated" in kinds else len(kinds)
