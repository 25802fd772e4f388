"""Checks a student's answer: runs the presets, then searches for a counterexample.

The searches are limited by work and not by time, so a slow computer gives the same result.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any, Final, NamedTuple

import protocols
from protocols.exercises.exercise import Exercise, Search, exercise_of
from protocols.exercises.history_variables import refuse_history_variables
from protocols.kernel import Node, listed
from protocols.kernel.common.errors import ProtocolMistake
from protocols.search.explain.violation import story_of

STATES_MAX: Final = 20_000
"""states after which a search ends without having tried every run"""
WALKS_MAX: Final = 200
"""random runs after which a search ends"""
EVENTS_MAX: Final = 2_000
"""events after which the run of a preset counts as endless"""
OWN_NAME: Final = re.compile(r"\bself\.(\w+)")


class Result(NamedTuple):
    """The result of one preset or search, which `title` names.

    A failure has a `headline`, an `explanation` and the `scenario` whose run shows it.
    `complete` is False for a search that ended at a limit.
    """

    title: str
    passed: bool
    complete: bool = True
    headline: str = ""
    explanation: str = ""
    scenario: str = ""


def check(slug: str, answer: range) -> Iterator[Result]:
    """The results for the loaded exercise with this slug, up to the first failure.

    `answer` has the numbers of the student's lines. Raises ProtocolMistake if they use a history
    variable, or raise an exception in one of the runs.
    """
    refuse_history_variables(protocols.get(slug), answer)
    try:
        for result in _results(slug):
            yield result
            if not result.passed:
                return
    except ProtocolMistake as mistake:
        said = _unknown_field(mistake, exercise_of(protocols.get(slug)))
        if not said:
            raise
        raise ProtocolMistake(said, mistake.file, mistake.line, mistake.scenario) from mistake


def _unknown_field(mistake: ProtocolMistake, exercise: Exercise) -> str:
    """Says which fields the task offers if the answer used an unknown one; otherwise empty."""
    error: BaseException | None = mistake
    while error is not None and not isinstance(error, AttributeError):
        error = error.__cause__ or error.__context__
    if error is None or not isinstance(error.obj, Node):
        return ""
    offered = dict.fromkeys(OWN_NAME.findall(" ".join(exercise.names)))
    fields = [f"`self.{name}`" for name in offered if name in error.obj.field_numbers]
    if not fields:
        return ""
    return (
        f"{type(error.obj).__name__} has no field `{error.name}`, and an answer cannot add one. "
        f"You may use {listed(fields)}."
    )


def _results(slug: str) -> Iterator[Result]:
    protocol = protocols.get(slug)
    for preset in protocol.presets:
        yield _run_preset(preset.title, protocols.preset(slug, preset.name))
    for search in exercise_of(protocol).searches:
        yield _search(search, protocols.parse(f"{slug}/?{search.query}"))


def _run_preset(title: str, scenario: protocols.Scenario) -> Result:
    run = protocols.Run(scenario)
    run.extend(EVENTS_MAX)
    report = run.report()
    unreached = [
        one["reason"]
        for one in report["properties"]
        if one["type"] == "liveness" and one["status"] != "holds"
    ]
    if violation := _first_violation(run):
        explanation = violation["reason"]
    elif report["result"]["broken"]:
        explanation = report["result"]["text"]
    elif not run.done or (report["end"]["reason"] == "horizon" and report["counts"]["in_flight"]):
        explanation = f"The nodes have sent {report['counts']['sent']} messages and do not stop."
    elif unreached:
        explanation = unreached[0]
    else:
        return Result(title, passed=True)
    shown = scenario if run.done else scenario._replace(until=max(run.world.now, 1))
    return _failure(title, f"The scenario “{title}” fails", explanation, shown)


def _search(search: Search, scenario: protocols.Scenario) -> Result:
    spent = False
    steps = protocols.find(scenario, search.faults, prove=False, stop=lambda: spent)
    for step in steps:
        spent = step.states >= STATES_MAX or step.walks >= WALKS_MAX
    assert isinstance(step, protocols.Finding)
    if step.found is None:
        return Result(search.title, passed=True, complete=step.verdict == "none")
    run = protocols.Run(step.found.scenario).finish()
    violation = _first_violation(run)
    story = story_of(run, violation["property"] if violation else step.found.name)
    cause = story.cause_with_verb("breaks", "break")
    headline = f"{cause} it" if cause else "It breaks without any fault"
    explanation = " ".join(moment.text for moment in story.moments)
    return _failure(search.title, headline, explanation, run.scenario)


def _first_violation(run: protocols.Run) -> dict[str, Any] | None:
    """Its `property` and `reason`. The diagram opens there, so the verdict names no later one."""
    return next((dict(one.more) for one in run.events if one.kind == "property-violated"), None)


def _failure(title: str, headline: str, explanation: str, scenario: protocols.Scenario) -> Result:
    return Result(
        title, passed=False, headline=headline, explanation=explanation, scenario=scenario.text
    )
