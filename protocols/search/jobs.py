"""Searches, measurements and shrinking: `run_job` starts them for command line, server and browser.

A job holds only JSON values, so that it can be sent to another process.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import reduce
from typing import Any, Final

from protocols import Refused, parse
from protocols.kernel.common.errors import Malformed
from protocols.search.analysis import measurement, search
from protocols.search.analysis.goals import short_form, with_goal
from protocols.search.analysis.search_setting import (
    fault_bounds,
    setting_for,
    twins_setting,
    widened_setting,
)
from protocols.search.analysis.shortest_violation import shrunk
from protocols.search.counterexample.twins import twins_of
from protocols.search.mutation_setting import without_faults

DEFAULT_SECONDS: Final = 10
DEFAULT_SEEDS: Final = measurement.SEEDS


@dataclass(frozen=True)
class Measure:
    """Runs a scenario with so many seeds, once or for each value of a sweep such as `n=3..9`.

    `formula` counts from 1; the runs are then those that this formula is about.
    """

    scenario: str
    sweep: str | None = None
    seeds: int = DEFAULT_SEEDS
    formula: int | None = None


@dataclass(frozen=True)
class Find:
    """Searches for a run that violates one of the properties; `Search` explains the fields.

    Without `properties` or `faults`, `setting_for` chooses them. With `fair`, a property may be
    any goal. With `widen` the search may change the scenario, and `widened_setting` chooses.
    """

    scenario: str
    properties: tuple[str, ...] = ()
    faults: Mapping[str, int] | None = None
    seconds: float = DEFAULT_SECONDS
    fewer_than: int | None = None
    unlike: tuple[str, ...] = ()
    first: bool = False
    fair: bool = False
    widen: bool = False


@dataclass(frozen=True)
class Shrink:
    """Removes what the violation of a property does not need; by default of the first violated."""

    scenario: str
    property: str = ""
    seconds: float = DEFAULT_SECONDS


@dataclass(frozen=True)
class KeepUndecided:
    """Delays messages and fires timers so that Paxos, with these parameters, chooses no value."""

    scenario: str


Job = Measure | Find | Shrink | KeepUndecided


def run_job(job: Job, clock: search.Clock, attempt: int = 0) -> Iterator[dict[str, Any]]:
    """Yields the job's progress and then its result, as JSON objects. `clock` gives seconds.

    The `lines_of` of analysis/search.py and analysis/measurement.py describe the objects. Shrinking
    yields only `{"shrunk": …}`, a measurement without a sweep only `{"measured": …}`, and the
    adversary only `{"undecided": …}`. Each `attempt` of a search tries other random runs.
    Raises Refused for an impossible job, and ProtocolMistake for a mistake in an author's file.
    """
    match job:
        case Find():
            yield from search.lines_of(_search(job)._replace(attempt=attempt), clock)
        case Measure():
            scenario = parse(job.scenario).with_ending()
            seeds = measurement.allowed_seeds(job.seeds)
            formula = measurement.formula_of(scenario, job.formula)
            if job.sweep is None:
                yield {"measured": measurement.measured(scenario, seeds, formula)}
            else:
                yield from measurement.lines_of(scenario, seeds, job.sweep, formula)
        case Shrink():
            scenario = parse(job.scenario)
            stop = search.until(clock, job.seconds)
            yield {"shrunk": shrunk(scenario, job.property, stop)}
        case KeepUndecided():
            # Imported late: no other job needs the code of Paxos.
            from protocols.search.undecided.report import keep_undecided  # noqa: PLC0415

            yield {"undecided": keep_undecided(parse(job.scenario))}


def _search(job: Find) -> search.Search:
    given = parse(job.scenario)
    scenario, keeps_twins = given.with_ending(), bool(twins_of(given)) and not job.fair
    if job.widen and job.fair:
        said = "A search cannot be both fair and widened."
        raise Malformed(
            said, "A challenge fixes its requests and parameters. Leave out one of the two."
        )
    if keeps_twins:
        usual = twins_setting(given, widen=job.widen)
    else:
        usual = widened_setting(scenario) if job.widen else setting_for(scenario)
    if not (job.properties or usual.properties):
        said = "This protocol has no property that a run could violate."
        raise Refused(said, "Add a method with @safety or @liveness.")
    start, properties = usual.scenario, job.properties
    if job.fair:
        properties = tuple(short_form(goal, scenario) for goal in properties)
        start = reduce(with_goal, properties, without_faults(scenario))
    return search.Search(
        start,
        usual.faults if job.faults is None else fault_bounds(job.faults, widen=job.widen),
        properties or usual.properties,
        float(job.seconds),
        job.fewer_than,
        tuple(map(parse, job.unlike)),
        job.first,
        job.fair,
        job.widen,
        is_bounded=job.faults is not None or keeps_twins,
    )


def job_of_page(command: Mapping[str, Any]) -> Job | None:
    """The job that a page's command asks for, if any.

    playground/features/lab/frames.py defines the fields.
    Equal requests give equal jobs, however they spell a scenario. Raises Refused for a bad one.
    """
    if wanted := command.get("measure"):
        seeds = wanted.get("seeds", DEFAULT_SEEDS)
        text = parse(wanted["scenario"]).text
        return Measure(text, wanted["sweep"], seeds, wanted.get("formula"))
    if wanted := command.get("find"):
        faults = {kind: most for kind, most in sorted(wanted.get("faults", {}).items()) if most}
        return Find(
            parse(wanted["scenario"]).text,
            properties=(wanted["property"],) if wanted.get("property") else (),
            faults=faults if "faults" in wanted else None,
            seconds=wanted.get("seconds", DEFAULT_SECONDS),
            fewer_than=wanted.get("fewer"),
            unlike=tuple(parse(one).text for one in wanted.get("unlike", ())),
            fair=bool(wanted.get("fair")),
            widen=bool(wanted.get("widen")),
        )
    if wanted := command.get("shrink"):
        return Shrink(parse(wanted["scenario"]).text, wanted.get("property", ""))
    if wanted := command.get("undecided"):
        return KeepUndecided(parse(wanted["scenario"]).text)
    return None
