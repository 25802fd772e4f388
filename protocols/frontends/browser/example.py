"""Runs an example of the guide at /write/."""

from __future__ import annotations

from typing import TypedDict

from protocols import Run, parse, pictures


class Verdict(TypedDict):
    """A property at the end of the run, as in the run's report, or with the status “unjudged”."""

    title: str
    type: str
    status: str
    reason: str


class ExampleRun(TypedDict):
    """The run as SVG in both themes. `ineffective` has the interventions that changed nothing."""

    light: str
    dark: str
    properties: list[Verdict]
    ineffective: list[str]


def run_example(scenario: str) -> ExampleRun:
    """Raises Refused for a scenario that the protocol does not allow."""
    run = Run(parse(scenario)).finish()
    report = run.report()
    return {
        "light": pictures.svg(run, pictures.PictureOptions(theme="light")),
        "dark": pictures.svg(run, pictures.PictureOptions(theme="dark")),
        "properties": [
            Verdict(
                title=p["title"],
                type=p["type"],
                status=p["status"] if p.get("judged", True) else "unjudged",
                reason=p["reason"],
            )
            for p in report["properties"]
        ],
        "ineffective": [one["text"] for one in report["ineffective"]],
    }
