"""Finds the run of a scenario that somebody in this process already has, so equal ones are
simulated once.

When a teacher says "try it", three hundred people open the same run, and many make the same change.
Nothing is kept alive here: a run lives as long as a socket or a room has it. Only the simulation
thread may call these functions.
"""

from __future__ import annotations

from typing import Final
from weakref import WeakValueDictionary

from playground.infrastructure.monitoring.bug_log import log_bug
from protocols import Run, Scenario, errors
from protocols.frontends.stage import StartedRun, branch_or_start

BROKEN: Final = "The simulation of this run failed. The server has logged the error."
_runs: WeakValueDictionary[str, Run] = WeakValueDictionary()


def start_run(scenario: Scenario, near: Run | None) -> StartedRun:
    """The run that somebody already has, else a branch of `near`, else a new run."""
    found = _runs.get(scenario.text)
    if found is not None and found.scenario == scenario:  # else its file was edited since
        return StartedRun(found, len(found.events) if found is near else 0)
    begun = branch_or_start(scenario, near)
    _runs[scenario.text] = begun.run
    return begun


def report_broken(text: str, error: Exception) -> str:
    """Log a run whose simulation raised an exception, and forget it, so that it is simulated again
    for the next who asks. Returns the sentence for those who watched it.
    """
    log_bug(text, error)
    _runs.pop(text, None)
    return error.sentence if isinstance(error, errors.ProtocolBug) else BROKEN
