"""Searches and measurements, with the lines that the server's lab gets from the command line."""

from __future__ import annotations

import json
from collections.abc import Iterator
from time import monotonic
from typing import Any

from protocols import parse
from protocols.analysis.shortest_violation import shrunk
from protocols.cli import measure_output, search_output
from protocols.cli.arguments import read, scenario_text, search_for
from protocols.cli.search_arguments import seconds_of
from protocols.job_arguments import arguments_for


def lines(command: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """The results of a `find`, `measure` or `shrink` command of /ws/lab/. Raises Refused.

    The command line's `main` is not called: it would mix them with what the protocol prints, and
    turn a mistake's file and line into text.
    """
    job, *words = arguments_for(command)
    options, plain = read(job, words, "parley")
    scenario = parse(scenario_text(options, plain))
    if job == "find":
        yield from search_output.lines_of(search_for(options, scenario), monotonic)
    elif job == "measure":
        scenario, seeds = scenario.with_ending(), measure_output.seeds_of(options.seeds)
        formula = measure_output.formula_of(scenario, options.formula)
        yield from map(json.loads, measure_output.lines_of(scenario, seeds, options.sweep, formula))
    else:
        stop = search_output.until(monotonic, seconds_of(options.within))
        yield {"shrunk": shrunk(scenario, next(iter(options.property), ""), stop)}
