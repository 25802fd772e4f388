"""Shrinks the runs that solve a challenge, within the faults that the challenge allows."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any

import protocols
from protocols.kernel.authoring.seat import titles_of
from protocols.kernel.common.names import name_parts
from protocols.kernel.common.twins import is_second_copy
from protocols.kernel.scenario.intervention import Delay, Deliver, Fire, FireRunning, Request
from protocols.run import report_without_premises
from protocols.search.analysis.goals import is_property, reaches
from protocols.search.analysis.shortest_violation import explanation
from protocols.search.counterexample.shrink import Does, Shorten, minimised, violates
from protocols.search.counterexample.twins import TWIN, Bounds, twins_of
from protocols.search.explain.faults import ShownFault, shown_fault
from protocols.story.words.events import intervention_sentence, timer_title


def shrink_within(start: protocols.Scenario, faults: Bounds) -> Shorten:
    """How a search shrinks the solutions of the challenge that starts like this.

    Each node must get the same requests as at the start, in the same order, at any ticks. Otherwise
    solutions could simply leave out requests. The twins of the start stay too.
    """

    def shorten(found: protocols.Scenario, name: str) -> protocols.Scenario | None:
        found = found._replace(seed=start.seed)
        least = _cost(found, faults)

        def does(one: protocols.Scenario) -> bool:
            nonlocal least
            is_kept = asked(one) == asked(start) and set(twins_of(start)) <= set(twins_of(one))
            if not is_kept or not violates(one, name):
                return False
            if not is_property(name) and not reaches(name, one, _report(one)):
                return False
            cost = _cost(one, faults)
            least = min(cost, least)
            return cost == least

        if not does(found):
            return None
        short = _in_time(minimised(found, does), start, does)
        return None if least[0] else short.doing(short.do)

    return shorten


def solution(found: protocols.Found, start: protocols.Scenario) -> dict[str, Any]:
    """The solution with its explanation as JSON, as in `explained`."""
    told = explanation(found.scenario, found.name)
    if not is_property(found.name):
        # Such a goal may also be met early in the run, before the changes that make it last.
        changes = (one for one in found.scenario.do if not isinstance(one, Request))
        sentences = (
            intervention_sentence(one, start.protocol, found.scenario.do) for one in changes
        )
        told["told"] = [{"text": f"{text}.", "seq": -1} for text in sentences]
        found = found._replace(faults=spent(found.scenario).total())
    else:
        told["told"] = _as_hints(told["told"], found.scenario)
    told["told"][1:1] = [{"text": text, "seq": -1} for text in _moved(found.scenario, start)]
    return {**told, "faults": found.faults, "steps": found.steps}


def _as_hints(moments: list[dict[str, Any]], scenario: protocols.Scenario) -> list[dict[str, Any]]:
    """Adds how to make each change of timing, and drops the bug's notice, which the page shows."""
    run = protocols.Run(scenario).finish()
    until_goal = run.events[: moments[-1]["seq"]]
    instructions: dict[int, str] = {}
    for change in scenario.do:
        if isinstance(change, Delay | Deliver | Fire | FireRunning):
            without = scenario.doing(other for other in scenario.do if other != change)
            if fault := shown_fault(change, until_goal, protocols.Run(without).finish().events):
                instructions[fault.seq] = _instruction(fault, run)
    bug = scenario.protocol.mutations.get(scenario.protocol.mutation)
    return [
        {**moment, "text": f"{moment['text']} {instructions.get(moment['seq'], '')}".strip()}
        for moment in moments
        if not bug or moment["text"] != f"{bug.plate()}."
    ]


def _instruction(fault: ShownFault, run: protocols.Run) -> str:
    """Says what to select and press for this change of timing; empty if no button makes it."""
    event, places = run.events[fault.seq], run.scenario.protocol.places
    if fault.what == "late":
        return "To delay a message, select its arrow and press “Delay”."
    if fault.what == "early":
        return "To deliver a message early, select it in flight and press “Deliver now”."
    if fault.what != "impatient":
        return ""
    timer = dict(event.more)["timer"]
    start = next((one.at for one in run.events if one.name == f"set {timer}"), 0)
    return (
        f"This timer runs from tick {start}. Step forward until it runs, select "
        f"{titles_of(places)[name_parts(timer).owner]} and press "
        f"“Trigger the {timer_title(places, timer)} now”. The solution fires it at tick {event.at}."
    )


def spent(scenario: protocols.Scenario) -> Counter[str]:
    """How often each fault happened in the run; without those that only change timing, if they are
    free.
    """
    return counted_faults(_report(scenario))


def _report(scenario: protocols.Scenario) -> dict[str, Any]:
    return report_for_goals(protocols.Run(scenario))


def report_for_goals(run: protocols.Run) -> dict[str, Any]:
    """Finishes the run, and reports only what goals and counts of faults need."""
    return report_without_premises(run.finish())


def counted_faults(report: Mapping[str, Any]) -> Counter[str]:
    """The same as `spent`, from the report of a finished run. A twin counts only as a twin."""
    budget = report["budget"]
    free = ("nodes", *budget["at_will"])
    used = Counter({kind: count for kind, count in budget["used"].items() if kind not in free})
    twins = sum(map(is_second_copy, report["nodes"]))
    return used - Counter({str(protocols.Fault.TRAITOR): twins}) + Counter({TWIN: twins})


def _cost(scenario: protocols.Scenario, faults: Bounds) -> tuple[int, int]:
    """How many faults exceed these bounds, and how many there are in all."""
    used = spent(scenario)
    beyond = used - Counter({str(kind): count for kind, count in faults.items()})
    return beyond.total(), used.total()


def asked(scenario: protocols.Scenario) -> list[str]:
    """The requests of each node in order, without their ticks."""
    return [str(one._replace(at=0)) for one in _requests(scenario)]


def _requests(scenario: protocols.Scenario) -> list[Request]:
    found = [one for one in scenario.do if isinstance(one, Request)]
    return sorted(found, key=lambda one: (one.node, one.at, str(one)))


def _in_time(
    scenario: protocols.Scenario, start: protocols.Scenario, does: Does
) -> protocols.Scenario:
    """The same with its requests at the original ticks, as far as it still solves the challenge."""
    for one, old in zip(_requests(scenario), _requests(start), strict=True):
        tried = scenario.doing(old if other == one else other for other in scenario.do)
        scenario = tried if does(tried) else scenario
    return scenario


def _moved(scenario: protocols.Scenario, start: protocols.Scenario) -> Iterator[str]:
    """A sentence for each request that was moved to another tick."""
    places = start.protocol.places
    for one, old in zip(_requests(scenario), _requests(start), strict=True):
        if one.at != old.at:
            node = places[one.node].seat.title
            yield f"You can move the request to {node} from tick {old.at} to tick {one.at}."
