"""Which runs a page without a server has as recordings, how long they are, and their keys."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any, Final

from protocols import Run, Scenario, limits, parse
from protocols.frontends.cli.progress import tick_progress
from protocols.frontends.stage import Recording, record
from protocols.frontends.stage.recording import EXTENSION_TICKS
from protocols.teaching.link_fragment import Notes

MINUTE_TICKS: Final = 240
"""of a live run at normal speed"""
BEYOND_LINK_MAX_TICKS: Final = 5 * MINUTE_TICKS
"""A link may name an intervention at a tick that nobody would wait for."""


def runs_to_record(
    scenario: Scenario, description: Mapping[str, Any], read: Callable[[str], Scenario] = parse
) -> list[Scenario]:
    """The run and, for a preset, the preset that it is compared with and its suggested change.

    `description` is that of the run's protocol, and `read` parses a scenario of it.
    """
    presets = description["presets"]
    texts = []
    for preset in (one for one in presets if one["query"] == scenario.text):
        texts += [one["query"] for one in presets if one["name"] == preset["beside"]]
        texts += [preset["action"]["query"]] if preset["action"] else []
    return [scenario, *map(read, texts)]


def recordings(
    scenarios: Iterable[Scenario], notes: Notes | None = None, first: Run | None = None
) -> dict[str, Recording]:
    """By `recording_key`; of the runs with one key, the first counts. Raises like `record`.

    The first scenario has the steps of the `notes`, and is simulated in the run `first`. A long run
    shows its progress on standard error.
    """
    found: dict[str, Recording] = {}
    for scenario in scenarios:
        if (key := recording_key(scenario)) not in found:
            with tick_progress("Recording") as reached:
                declared = notes.declared if notes and not found else None
                run = None if found else first
                found[key] = record(scenario, last_tick(scenario), reached, declared, run)
    return found


def recording_key(scenario: Scenario) -> str:
    """The run's text without a live run's `until`, as in static/js/standalone/recording.js."""
    return scenario.text.replace(f"&live=1&until={scenario.until}", "&live=1")


def last_tick(scenario: Scenario) -> int:
    """A live run is recorded for a minute after its last intervention."""
    last = max((getattr(one, "at", 0) for one in scenario.do), default=0)
    latest = min(scenario.until + BEYOND_LINK_MAX_TICKS, limits.ticks_max - EXTENSION_TICKS)
    return min(last + MINUTE_TICKS, latest)
