"""Does the long part of an export in small steps, so that a front end can show them or give up.

The function that then writes the export finds the events and their annotations in the run.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Final, NamedTuple

from protocols.kernel.common.errors import LimitReached
from protocols.kernel.common.limits import events_max
from protocols.kernel.common.long_runs import LIVE_EVENTS_MAX, LIVE_TICKS
from protocols.kernel.scenario.scenario import Scenario
from protocols.pictures.content.beginning import (
    growing_parts,
    is_long,
    named_tick,
    until_last_panel,
)
from protocols.pictures.content.selection import LONG_TICKS, ExportRun, count_until, wanted_ticks
from protocols.pictures.cut_notice import look_ahead
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions
from protocols.run import Run, omit_layouts

DIAGRAMS: Final = frozenset({"svg", "png", "gif", "mermaid", "mmd"})
"""the formats that show only the beginning of a long run"""
STEP_EVENTS: Final = 100
AHEAD_FACTOR: Final = 3
"""so many times as many events are simulated as are annotated, to see an early end coming"""
AHEAD_MAX_EVENTS: Final = 5_000
FORECAST_AFTER_SECONDS: Final = 0.5
STEADY_TICKS: Final = 100


class Step(NamedTuple):
    """`ready` events, up to `tick`, are annotated. About `expected` events are needed, or more."""

    tick: int
    last_tick: int
    ready: int
    expected: int


def run_for_export(scenario: Scenario, name: str) -> Run:
    """A run that lays out only those state views that the format of that name draws."""
    run = ExportRun(scenario)
    # A storyboard says why a view has stopped, which only its layouts may show.
    if not name.startswith("storyboard") or scenario.until > LONG_TICKS:
        omit_layouts(run, LIVE_EVENTS_MAX)
    return run


def prepare(run: Run, name: str, options: PictureOptions = DEFAULT_OPTIONS) -> Iterator[Step]:
    """Simulates and annotates what the format of that name needs."""
    options = DEFAULT_OPTIONS if name == "json" else until_last_panel(run, options)
    first, last = wanted_ticks(run, options)
    if name in DIAGRAMS and last - first > LONG_TICKS:
        yield from _steps(run, first - 1, options.events)
        if is_long(run, options):
            yield from _growing(run, options)
            for tick in look_ahead(run, options):
                yield Step(tick, last, len(run.events), len(run.events))
            return
    yield from _steps(run, last, options.events)


def _growing(run: Run, options: PictureOptions) -> Iterator[Step]:
    last = wanted_ticks(run, options)[1]
    for part, filled in growing_parts(run, options):
        count = count_until(run, last, part.events)
        tick = run.events[count - 1].at
        # The next intervention may end the quiet ticks, and fill the diagram.
        quiet_until = min((at for at in map(named_tick, run.scenario.do) if at > tick), default=0)
        expected = min(int(count / filled), _expected_events(run, min(quiet_until, last)))
        yield Step(tick, last, count, max(count, min(expected, options.events or expected)))


def _steps(run: Run, last: int, wanted: int | None) -> Iterator[Step]:
    most, count = LIVE_EVENTS_MAX if wanted is None else wanted, 0
    while True:
        ahead = min(AHEAD_FACTOR * (count + STEP_EVENTS), count + AHEAD_MAX_EVENTS)
        known = count_until(run, last, min(ahead, most))
        if count == known:
            return
        count = min(count + STEP_EVENTS, known)
        run.beside(count - 1)
        expected = known if known < ahead else min(_expected_events(run, last), most)
        yield Step(run.events[count - 1].at, last, count, expected)


def _expected_events(run: Run, last: int) -> int:
    """Up to that tick, if the run stays as busy as in its later half."""
    scenario, now, count = run.scenario, run.world.now, len(run.events)
    planned = max(map(named_tick, scenario.do), default=0)
    if now < planned:
        last = min(last, planned)  # the last intervention may end the run
    per_tick = (count - count_until(run, now // 2)) / max(now - now // 2, 1)

    def until(tick: int) -> int:
        return count + int(per_tick * max(min(tick, last) - now, 0))

    return max(min(until(last), events_max), until(LIVE_TICKS) if scenario.live else 0)


def within(
    steps: Iterable[Step], seconds: float, clock: Callable[[], float], advice: str
) -> Iterator[Step]:
    """The same steps. Raises LimitReached as soon as their pace shows that they take too long."""
    began, passed = clock(), [(0, 0.0)]
    for step in steps:
        spent = clock() - began
        count, then = passed[len(passed) // 2]  # the first steps also import and fill caches
        passed.append((step.ready, spent))
        left = (step.expected - step.ready) * (spent - then) / max(step.ready - count, 1)
        # A short run often has a few busy ticks and then ends, so its pace says nothing.
        is_steady = spent >= FORECAST_AFTER_SECONDS and step.tick >= STEADY_TICKS
        if is_steady and spent + left > seconds:
            said = f"This run is too long: the export would take more than {seconds:g} seconds."
            raise LimitReached(said, advice)
        yield step
