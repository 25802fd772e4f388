"""Finds the run of a scenario that somebody in this process already has, so equal ones are
simulated once.

When a teacher says "try it", three hundred people open the same run, and many make the same change.
Nothing is kept alive here: a run lives as long as a socket, a room or the KeptLinks have it. Only
the simulation thread may call these functions.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final
from weakref import WeakSet, WeakValueDictionary

from playground.infrastructure.monitoring.bug_log import log_bug
from protocols import Run, Scenario, errors
from protocols.frontends.stage import (
    Claim,
    KeptLinks,
    KeptRun,
    StartedRun,
    borrowed_run,
    branch_or_start,
    have_same_settings,
    live_link,
    run_without_layouts,
)

BROKEN: Final = "The simulation of this run failed. The server has logged the error."
SHARED_TICKS_MIN: Final = 60
"""of a live link. A shorter one is the start of free play, which goes on in a run of its own"""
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


def start_first_run(
    links: KeptLinks, scenario: Scenario, claim: Claim | None, near: int | None
) -> StartedRun | None:
    """For a socket that has no run yet: a branch of a class's run, or the run of a kept link.

    None if the socket is to start its run as after a change. A client gets only what follows from
    its own scenario, so it learns nothing of a class.
    """
    if not scenario.live:
        if claim or near is not None:  # it may need only a part, and a kept run is sent whole
            return None
        run = start_run(scenario, None).run
        for one in links:
            if one.run.scenario == scenario and one.run is not run:  # it has broken
                one.is_kept = False
        return StartedRun(run, 0, links.open(scenario, None, lambda: run))
    if claim:
        kept = (one.run for one in links if isinstance(one.run, KeptRun))
        source = _nearest(scenario, [*_class_runs, *kept])
        near = None if near is None else max(near, claim.have)
        return StartedRun(borrowed_run(source, scenario, near), 0) if source else None
    if scenario.until < SHARED_TICKS_MIN:
        return None
    source = nearest_class_run(scenario)
    if source and _reaches_playhead(source, scenario, near):
        return StartedRun(borrowed_run(source, scenario, near), 0)
    link = live_link(links, scenario, near)
    return StartedRun(link.run, 0, link)


def _reaches_playhead(source: KeptRun, scenario: Scenario, near: int | None) -> bool:
    """Whether a branch has to simulate less than half of what a client is to show."""
    shared = source.shared_count(scenario)
    if near:
        return 2 * shared > near
    return 2 * source.events[shared - 1].at > scenario.until


def nearest_class_run(scenario: Scenario) -> KeptRun | None:
    """The run of a class that has the longest beginning in common with a live scenario."""
    return _nearest(scenario, _class_runs)


def _nearest(scenario: Scenario, runs: Iterable[KeptRun]) -> KeptRun | None:
    alike = [one for one in runs if have_same_settings(one.scenario, scenario)]
    # A room keeps a run for each of its changes, and comparing their interventions takes long.
    same = [one for one in alike if one.scenario.do == scenario.do and one.shared_count(scenario)]
    counts = {one: one.shared_count(scenario) for one in same or alike}
    return max(filter(counts.get, counts), key=counts.__getitem__, default=None)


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
    return run_without_layouts(scenario, nearest_class_run(scenario))


def report_broken(text: str, error: Exception) -> str:
    """Log a run whose simulation raised an exception, and forget it, so that it is simulated again
    for the next who asks. Returns the sentence for those who watched it.
    """
    log_bug(text, error)
    _runs.pop(text, None)
    return error.sentence if isinstance(error, errors.ProtocolBug) else BROKEN
