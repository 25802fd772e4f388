"""Prints the result of a search or of shrinking."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import protocols
from protocols.frontends.cli.text_pages import paragraph
from protocols.kernel.authoring.mutation import NONE
from protocols.kernel.scenario.timing_faults import at_will
from protocols.operating_system.shell import quoted
from protocols.pictures.plain_text.text_canvas import Row
from protocols.search.analysis.search import Attack, Line
from protocols.search.guided.requests import declared_requests


def story_page(found: Attack, width: int, run: str) -> Iterator[Row]:
    """The explanation of a violation, and the command that shows it, which begins with `run`."""
    for one in found["told"]:
        yield from paragraph(one["text"], width, 2)
    yield Row(f"See it: {run} {quoted(found['scenario'])}", "faint")


def link_to_violation(found: Attack) -> str:
    """Opens at the property that was searched for, even if the run violates another one first."""
    count = max((one["seq"] + 1 for one in found["told"]), default=0)
    return f"/{found['scenario']}" + (f"#e={count}" if count else "")


def page(asked: dict[str, Any], finding: dict[str, Any], width: int, run: str) -> Iterator[Row]:
    """The result of a search as text: what was searched, the verdict, and the violation with its
    link.
    """
    bounds = [*_faults(asked), *(["widened"] if asked["widen"] else [])]
    yield Row(f"Searched: {asked['scenario']}", "faint")
    yield Row(
        f"Properties: {', '.join(asked['properties'])}. Faults: {', '.join(bounds)}.", "faint"
    )
    found = finding["found"]
    tone = {"found": "bad", "none": "good", "gave up": "warn"}[finding["verdict"]]
    said = finding["said"]
    yield from paragraph(said, width, 0, tone) if asked["widen"] else [Row(said, tone)]
    if found:
        yield from paragraph(found["changed"], width, 0) if found["changed"] else ()
        yield from story_page(found, width, run)
    elif not asked["widen"] and _lacks_requests(protocols.parse(asked["scenario"])):
        yield Row("The scenario has no request. Add --do request:NODE:NAME@0, or --widen.", "warn")
    elif not asked["widen"] and finding["offer"]:
        yield Row("With --widen, the search also adds requests and varies parameters.", "faint")
    counts = f"Random walks: {finding['walks']:,}. States: {finding['states']:,}."
    yield Row(f"{counts} Steps: {finding['moves']:,}. Time: {finding['seconds']} s.", "faint")


def _lacks_requests(scenario: protocols.Scenario) -> bool:
    return not scenario.do and bool(declared_requests(scenario.protocol))


def _faults(asked: dict[str, Any]) -> list[str]:
    scenario = protocols.parse(asked["scenario"])
    if not asked["bounded"]:
        others = [] if scenario.protocol.mutation == NONE else ["and a few others"]
        return ["any number that the protocol tolerates", *others]
    bounds = [f"{kind} {count}" for kind, count in asked["faults"].items()] or ["none"]
    return [*bounds, *(["besides changes of timing"] if at_will(scenario) else [])]


def short_page(found: Attack, width: int, run: str) -> Iterator[Row]:
    """The result of shrinking a run, and what was removed."""
    yield Row(f"{found['after']} of {found['before']} interventions are needed.", "head")
    yield from story_page(found, width, run)
    if found["left_out"]:
        gone = "; ".join(found["left_out"])
        yield from paragraph(f"Removed or simplified: {gone}.", width, 0, "faint")


def one_line(line: Line) -> str:
    """A line of `--format lines`."""
    return json.dumps(line)
