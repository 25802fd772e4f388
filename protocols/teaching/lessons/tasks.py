"""Reads a task, decides whether a run solves it, and finds a solution.

static/js/challenges/check-task.js applies the rules of `solves` to the report on the page.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from time import monotonic
from typing import Any

import protocols
from protocols import Fault, Run, Scenario
from protocols.kernel.authoring.fault import ALL_FAULTS, COUNTED
from protocols.kernel.common.errors import Malformed, Refused
from protocols.kernel.common.wording import capitalised
from protocols.kernel.scenario.intervention import Intervention, Request, Traitor, Twin
from protocols.search.analysis.goals import reaches, with_goal
from protocols.search.analysis.solve_challenge import (
    asked,
    counted_faults,
    report_for_goals,
    shrink_within,
)
from protocols.search.counterexample.twins import TWIN, requests_and_twins
from protocols.story.words.events import intervention_sentence
from protocols.teaching.lessons.limits import SEARCH_SECONDS
from protocols.teaching.lessons.links import RunLink, read_run_link, settings_of
from protocols.teaching.lessons.runs import Runs, moment
from protocols.teaching.lessons.setting_texts import button_label, setting_sentence
from protocols.teaching.lessons.shapes import LessonTask, SolutionStep


def read_task(label: str, link: RunLink, fragment: str, runs: Runs) -> LessonTask:
    """Raises Refused if the task is solved already, or if the solution in its link is none."""
    start, changed = link.scenario, link.changed
    runs.after(link._replace(position=""))
    allowed = allowed_faults(link.faults, start) + counted_faults(runs.of(start).report())
    if not link.faults:
        allowed |= counted_faults(runs.of(changed).report())
    before, after = settings_of(start), settings_of(changed)
    differing = [key for key in before | after if before.get(key) != after.get(key)]
    parameters = {key: after.get(key, "") for key in differing}
    task: LessonTask = {
        "label": label,
        "button": button_label(start, parameters) or _request_button(link),
        "link": f"/{start}#{fragment}",
        "start": runs.before(link),
        "goal": link.goal,
        "allowed": dict(allowed),
        "parameters": parameters,
        "interventions": [str(one) for one in _missing(changed, start)],
    }
    if solves(task, start, runs.of(start).report()):
        raise Malformed(f"The run reaches {link.goal} already.", "Start with one that does not.")
    if link.is_action and not solves(task, changed, runs.of(changed).report()):
        raise Malformed(f"The change in this link does not reach {link.goal} within its faults.")
    return task


def _request_button(link: RunLink) -> str:
    """The label for a task that asks for one request and nothing else; otherwise empty."""
    match _missing(link.changed, link.scenario):
        case [Request() as request] if not link.faults:
            return intervention_sentence(request, link.scenario.protocol)
    return ""


def allowed_faults(text: str, scenario: Scenario) -> Counter[str]:
    """Reads the value of `with`, such as `drop.1,crash.2`. Raises Malformed."""
    known = sorted(map(str, (*scenario.protocol.faults, TWIN)))
    allowed = Counter[str]()
    for part in filter(None, text.split(",")):
        found = re.fullmatch(r"(\w+)(?:\.([0-9]))?", part)
        if not found or found[1] not in known:
            hint = f"Write with=KIND.COUNT (0 to 9); known: {', '.join(known)}."
            raise Malformed(f"“{part[:40]}” is not a fault of this protocol.", hint)
        allowed[found[1]] = int(found[2] or 1)
    return allowed


def is_solution(task: LessonTask, run: Run) -> bool:
    """Whether the run solves the task."""
    return solves(task, run.scenario, report_for_goals(run))


def solves(task: LessonTask, scenario: Scenario, report: Mapping[str, Any]) -> bool:
    """Whether the finished run of `scenario`, with this report, solves the task."""
    start = protocols.parse(task["start"]["scenario"])
    if scenario.slug != start.slug:
        return False
    before, now = settings_of(start), settings_of(scenario)
    # The page makes a live run longer while it plays, which is no change by the reader.
    if start.live and scenario.until > start.until and "until" not in task["parameters"]:
        now["until"] = before["until"]
    if not task["goal"]:
        added = _without_ticks(_missing(scenario, start))
        has_values = all(now.get(key, "") == value for key, value in task["parameters"].items())
        return has_values and _without_ticks(task["interventions"]) <= added
    differing = {key for key in before | now if before.get(key) != now.get(key)}
    if differing != task["parameters"].keys():
        return False
    if not all(isinstance(one, Request) for one in _missing(start, scenario)):
        return False
    try:
        requests = [f"&do={one}" for one in task["interventions"] if one.startswith("request:")]
        suggested = protocols.parse(start.text + "".join(requests))
        reached = reaches(task["goal"], scenario, report)
    except Refused:  # with these parameters, a node that the task names does not exist
        return False
    # A parameter can change how many messages the network loses, so that count is no limit.
    only_parameters = bool(differing) and not _missing(scenario, start)
    is_within = only_parameters or counted_faults(report) <= Counter(task["allowed"])
    return reached and is_within and asked(scenario) in (asked(start), asked(suggested))


def _missing(scenario: Scenario, other: Scenario) -> list[Intervention]:
    """The interventions of `scenario` that `other` lacks."""
    known = set(map(str, other.do))  # as tuples, interventions of two kinds can be equal
    return [one for one in scenario.do if str(one) not in known]


def _without_ticks(interventions: Iterable[object]) -> set[str]:
    return {str(one).partition("@")[0] for one in interventions}


def solution_steps(task_link: str, seconds: float = SEARCH_SECONDS) -> list[SolutionStep]:
    """The changes that solve the task with this `link`. Raises Refused if none are found."""
    link = read_run_link(task_link, None)
    if link is None or not (link.goal or link.is_action):
        raise Malformed(f"“{task_link[:60]}” is not a task.", "It needs #goal=, #do= or #set=.")
    runs = Runs()
    task = read_task("", link, "", runs)
    solved = link.changed if link.is_action else _search(task, link.scenario, seconds)
    if not solves(task, solved, runs.of(solved).report()):
        said = "The search found no solution that keeps the faults of this run."
        raise Refused(said, "Add a solution to the link with &do=….")
    steps: list[SolutionStep] = []
    previous = link.scenario
    for text, changed in _changes(task, link.scenario, solved, runs):
        if changed == solved:
            count = _goal_count(task["goal"], runs.of(solved))
        else:
            count = _first_difference(previous, changed, runs)
        steps.append({"text": text, "moment": moment(changed, count)})
        previous = changed
    return steps


def _goal_count(goal: str, run: Run) -> int | None:
    """The events up to the end of the tick that reached the goal; None where the stage decides.

    The stage would stop at the first violation, which may be that of another property. A run that
    has an end stops early only for a violation that the goal names.
    """
    named = {condition.removesuffix("=violated") for condition in goal.split(",")}
    live = run.scenario.live
    rows = (row for row in run.report()["properties"] if row["seq"] is not None)
    reached = [row for row in rows if live or row["status"] == "violated"]
    ticks = [run.events[row["seq"]].at for row in reached if row["name"] in named]
    if not ticks and (live or not goal or not reached):
        return None
    last = max(ticks, default=run.events[-1].at)
    return sum(one.at <= last and one.kind != "run-ended" for one in run.events)


def _search(task: LessonTask, scenario: Scenario, seconds: float) -> Scenario:
    start = with_goal(requests_and_twins(scenario), task["goal"])
    allowed = {ALL_FAULTS.get(kind, kind): most for kind, most in task["allowed"].items()}
    deadline = monotonic() + seconds
    *_, finding = protocols.find(
        start,
        {kind: most for kind, most in allowed.items() if kind in (*COUNTED, Fault.TRAITOR, TWIN)},
        properties=(task["goal"],),
        seed=start.seed,
        prove=False,
        shorten=shrink_within(start, allowed),
        stop=lambda: monotonic() > deadline,
    )
    assert isinstance(finding, protocols.Finding)
    if finding.verdict == "gave up":
        said = f"The search gave up before it found a run that reaches {task['goal']}."
        raise Refused(said, "Add a solution to the link with &do=….")
    if finding.found is None:
        said = f"The search found no run that reaches {task['goal']} with the allowed faults."
        raise Refused(said, "Allow more with &with=…, or add a solution to the link with &do=….")
    return scenario.doing(finding.found.scenario.do)


def _changes(
    task: LessonTask, start: Scenario, solved: Scenario, runs: Runs
) -> Iterator[tuple[str, Scenario]]:
    """A sentence for each change, in the order of their effects, and the run after it."""
    current = solved.doing(start.do)
    if task["parameters"]:
        sentences = (setting_sentence(start, *pair) for pair in task["parameters"].items())
        yield " ".join(sentences), current
    for moved in _missing(start, solved):
        current = current.remove(str(moved))
        yield f"Removed: {intervention_sentence(moved, solved.protocol)}.", current

    def first_effect(one: Intervention) -> int:
        if isinstance(one, Traitor | Twin):  # lies and second copies exist only after these
            return 0
        return _first_difference(solved.remove(str(one)), solved, runs)

    for one in sorted(_missing(solved, start), key=first_effect):
        current = current.add(str(one))
        sentence = intervention_sentence(one, solved.protocol, solved.do)
        yield f"{capitalised(sentence)}.", current


def _first_difference(old: Scenario, new: Scenario, runs: Runs) -> int:
    """The number of events of the new run up to and including the first that differs."""
    events = runs.of(new).events
    pairs = enumerate(zip(runs.of(old).events, events, strict=False), 1)
    return next((count for count, (one, other) in pairs if one != other), len(events))
