"""What the front page takes from simulations: results of presets, and the scenario to start with.

A preset is simulated when it is first shown, once per process. A protocol that raises an exception
is logged and gives None: the page must still be shown.
"""

from __future__ import annotations

from functools import cache
from typing import Any, Final

from playground.monitoring.bug_log import log_bug
from playground.pages.catalogue.miniature import miniature
from playground.pages.protocol_list import description
from protocols import Run, catalogue, parse

STARTING_PROTOCOL: Final = "two-phase-commit"
"""its first scenario needs no prior knowledge: six messages and one crash"""


@cache
def result_of(preset_query: str) -> dict[str, Any] | None:
    """Whether the run of a preset violates a property, and its result as a sentence."""
    try:
        return dict(_finished(preset_query).report()["result"])
    except Exception as error:
        log_bug(preset_query, error)
        return None


@cache
def starting_scenario() -> dict[str, Any] | None:
    """The scenario that the page recommends to a new visitor, with its diagram and result."""
    if STARTING_PROTOCOL not in catalogue():
        return None
    about = description(STARTING_PROTOCOL)
    preset = about["presets"][0]
    result = result_of(preset["query"])
    if result is None:
        return None
    mini = miniature(_finished(preset["query"]))
    return {"protocol": about, "preset": preset, "result": result, "mini": mini}


def _finished(query: str) -> Run:
    run = Run(parse(query))
    run.finish()
    return run
