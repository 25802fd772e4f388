"""Finds the run of a scenario that somebody in this process already has, so equal ones are
simulated once.

When a teacher says "try it", three hundred people open the same run, and many make the same change.
Nothing is kept alive here: a run lives as long as a socket or a room has it. Only the simulation
thread may call these functions.
"""

from __future__ import annotations

from typing import Final
from weakref import WeakSet, WeakValueDictionary

from playground.infrastructure.monitoring.bug_log import log_bug
from protocols import Run, Scenario, errors
from protocols.frontends.stage import (
    KeptRun,
    StartedRun,
    branch_or_start,
    run_without_layouts,
)

BROKEN: Final = "The simulation of this run failed. The server has logged the error."
_runs: WeakValueDictionary[str, Run] = WeakValueDictionary()
_class_runs: WeakSet[KeptRun] = WeakSet()  # not by their texts, which change as they grow


def start_run(scenario: Scenario, near: Run | None) -> StartedRun:
    """The run that somebody already has, else a branch of `near`, else a new run."""
    found = _runs.get(scenario.text)
    if found is not None and found.scenario == scenario:  # else its file was edited since
        return StartedRun(found, len(found.events) if found is near else 0)
    begun = branch_or_start(scenario, near)
    _runs[scenario.text] = begun.run
    return begun


def start_class_run(scenario: Scenario, before: Run | None) -> Run:
    """The run of a room's live scenario, a branch of `before` if possible. The room may raise its
    `until`, because others only get branches of it.
    """
    run = before.branch(scenario)[0] if isinstance(before, KeptRun) else KeptRun(scenario)
    assert isinstance(run, KeptRun)
    _class_runs.add(run)
    return run


def start_unseen_run(scenario: Scenario) -> Run:
    """A run of the caller's own, branched from a class's if there is one. No page may get its
    annotations, because a live one lays out no further state views.
    """
    if not scenario.live:
        return branch_or_start(scenario, _runs.get(scenario.text)).run
    return run_without_layouts(scenario, _class_run(scenario))


def _class_run(scenario: Scenario) -> KeptRun | None:
    """The longest run of a class that differs from this scenario at most in `until`."""
    same = (one for one in _class_runs if one.scenario._replace(until=scenario.until) == scenario)
    return max(same, key=lambda one: len(one.events), default=None)


def report_broken(text: str, error: Exception) -> str:
    """Log a run whose simulation raised an exception, and forget it, so that it is simulated again
    for the next who asks. Returns the sentence for those who watched it.
    """
    log_bug(text, error)
    _runs.pop(text, None)
    return error.sentence if isinstance(error, errors.ProtocolBug) else BROKEN
