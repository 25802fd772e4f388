"""Turns the options of `measure`, `find` and `shrink` into a job."""

from __future__ import annotations

import argparse
import re
from typing import Final

import protocols
from protocols.frontends.cli.arguments import scenario_text
from protocols.kernel.common.errors import Malformed
from protocols.search.analysis.measurement import allowed_seeds, no_formula, wrong_seeds
from protocols.search.analysis.search_setting import FAULTS_MAX, WIDENED_KINDS, no_bound
from protocols.search.jobs import Find, Job, Measure, Shrink

SECONDS: Final = {"ms": 0.001, "s": 1.0, "m": 60.0, "": 1.0}
SECONDS_MAX: Final = 3_600.0
"""seconds that a search may take"""


def job_of_options(options: argparse.Namespace, plain: list[str]) -> Job:
    """The job of the command `measure`, `find` or `shrink`. Raises Refused."""
    scenario = protocols.parse(scenario_text(options, plain))
    if options.command == "measure":
        seeds = seeds_of(options.seeds)
        formula = formula_number(scenario, options.formula)
        return Measure(scenario.text, options.sweep, seeds, formula)
    if options.command == "shrink":
        return Shrink(scenario.text, next(iter(options.property), ""), seconds_of(options.within))
    return Find(
        scenario.text,
        properties=tuple(options.property),
        faults=None if options.faults is None else faults_of(options.faults),
        seconds=seconds_of(options.within),
        fewer_than=count_of(options.smaller_than),
        unlike=tuple(options.another),
        first=options.first,
        fair=options.fair,
        widen=options.widen,
    )


def seeds_of(text: str) -> int:
    """Parses the number of seeds. Raises Malformed with what is allowed."""
    if text.isascii() and text.isdigit() and len(text) < 9:
        return allowed_seeds(int(text))
    raise wrong_seeds(text)


def formula_number(scenario: protocols.Scenario, text: str | None) -> int | None:
    """Parses `--formula`. Raises Malformed if it is no number."""
    if text is None:
        return None
    if text.isascii() and text.isdigit() and len(text) < 4:
        return int(text)
    raise no_formula(scenario, text)


def faults_of(text: str) -> dict[str, int]:
    """Parses `drop=2,crash=1`, or `none`. Raises Malformed with what is allowed."""
    found = {}
    for part in [] if text in ("", "none") else text.split(","):
        name, _, count = part.partition("=")
        if name not in WIDENED_KINDS or not re.fullmatch(
            f"[0-{FAULTS_MAX}]", count or "1", re.ASCII
        ):
            raise no_bound(part)
        found[name] = int(count or "1")
    return found


def seconds_of(text: str) -> float:
    """Parses `10s`, `500ms`, `2m` or `10`. Raises Malformed with what is allowed."""
    matched = re.fullmatch(r"([0-9]{1,6}(?:\.[0-9]{1,3})?)(ms|s|m|)", text, re.ASCII)
    seconds = float(matched[1]) * SECONDS[matched[2]] if matched else 0.0
    if 0 < seconds <= SECONDS_MAX:
        return seconds
    said = f"--within {text[:40]} is no time to search."
    raise Malformed(said, f"Write 10s, 500ms or 2m, at most {SECONDS_MAX / 60:.0f}m.")


def count_of(text: str | None) -> int | None:
    """Parses `--smaller-than`. Raises Malformed if it is no number."""
    if text is None or re.fullmatch("[0-9]{1,2}", text, re.ASCII):
        return None if text is None else int(text)
    said = f"--smaller-than {text[:40]} is no number of faults."
    raise Malformed(said, "Say --smaller-than 2 for at most one fault.")
