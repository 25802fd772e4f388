"""Which runs are too long to be read to their end, and which beginning stands for them.

The answers depend only on the link and the options, never on how far a run has been simulated.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from protocols.kernel.scenario.intervention import Delay, Intervention, Lag, Pause
from protocols.kernel.scenario.scenario import Scenario
from protocols.pictures.content.selection import LONG_TICKS, count_until, is_violation, wanted_ticks
from protocols.pictures.options import DecisiveOptions, PictureOptions
from protocols.run import Run
from protocols.story.facts.folds import folds

PREVIEW_MIN_TICKS: Final = 100
EFFECT_TICKS: Final = 80
"""after the last intervention, in which a preview expects its effect"""
ENDING_EVENTS: Final = 2_000
"""a run that ends by itself within so many events is short, whatever its `until` is"""
LIVE_ENDING_EVENTS: Final = 400
"""the same for the preview of a live run, which has no goal to wait for"""
DRAWN_EVENTS_MAX: Final = 2_000
"""of a diagram, outside its folds"""
GROWTH_MIN_EVENTS: Final = 250


def shortened(scenario: Scenario) -> Scenario:
    """The run that a preview shows. That is the scenario itself, unless it goes on for more than
    LONG_TICKS after its last intervention. Then it is a live run, because that is not judged at
    its last tick.
    """
    run = Run(scenario)
    last = _last_intervention(run)
    if scenario.until <= last + LONG_TICKS:
        return scenario
    events_max = LIVE_ENDING_EVENTS if scenario.live else ENDING_EVENTS
    count_until(run, scenario.until, events_max)
    violations = [one.at for one in run.events if is_violation(run, one)]
    until = max(PREVIEW_MIN_TICKS, last + EFFECT_TICKS, *violations[:1])
    if not scenario.live:
        count_until(run, until)  # it may reach its goal, or a limit that a live run would pass
    return scenario if run.done else scenario._replace(live=True, until=until)


def _last_intervention(run: Run) -> int:
    """Its tick. Only the run shows when one takes effect that names a message or a choice."""
    scenario, effective = run.scenario, run.world.effective
    last = max(map(named_tick, scenario.do), default=0)
    unknown = [one for one in scenario.do if not hasattr(one, "at") or getattr(one, "after", None)]
    if unknown and last > LONG_TICKS:
        return scenario.until  # finding out would take as long as the picture
    while unknown and not run.done and run.world.now < last + LONG_TICKS < scenario.until:
        run.extend(1)
        for one in [one for one in unknown if str(one) in effective]:
            unknown.remove(one)
            last = max(last, run.world.now + (one.ticks if isinstance(one, Delay | Lag) else 0))
    return last


def named_tick(one: Intervention) -> int:
    """The last tick that an intervention names, or 0."""
    return one.until if isinstance(one, Pause) else getattr(one, "at", 0)


def is_long(run: Run, options: PictureOptions) -> bool:
    """Whether the options select more than LONG_TICKS of a run that does not end soon."""
    first, last = wanted_ticks(run, options)
    if last - first <= LONG_TICKS or isinstance(options, DecisiveOptions):
        return False
    wanted = options.events
    if wanted is not None and count_until(run, first + LONG_TICKS, wanted) == wanted:
        return False
    enough = count_until(run, first - 1) + ENDING_EVENTS
    return count_until(run, last, enough) == enough


def until_last_panel(run: Run, options: PictureOptions) -> PictureOptions:
    """A storyboard of a long selection needs nothing after the ticks that its options name."""
    first, last = wanted_ticks(run, options)
    if options.panels and first <= max(options.panels) <= last and is_long(run, options):
        return replace(options, ticks=(first, max(options.panels)))
    return options


def first_part(run: Run, options: PictureOptions) -> PictureOptions:
    """The beginning that a diagram shows of a long selection; otherwise the same options."""
    return [options, *(part for part, _ in growing_parts(run, options))][-1]


def growing_parts(run: Run, options: PictureOptions) -> Iterator[tuple[PictureOptions, float]]:
    """The steps to `first_part`, each with the share of a diagram that it fills.

    Folded ticks never fill a diagram, so it also ends once it has all that a preview shows.
    """
    if not is_long(run, options):
        return
    first, last = wanted_ticks(run, options)
    shows_all = options.show_all or options.ticks is not None
    enough = last if shows_all else shortened(run.scenario).until
    start = count_until(run, first - 1)
    count = start + DRAWN_EVENTS_MAX
    while True:
        count += max((count - start) // 8, GROWTH_MIN_EVENTS)
        if count_until(run, last, min(count + 1, options.events or count + 1)) <= count:
            yield options, 1
            return
        quiet = () if shows_all else folds(run.events, run.beside, count)
        drawn = count - start - sum(one.stop - one.start for one in quiet)
        if drawn > DRAWN_EVENTS_MAX:
            yield replace(options, events=count), 1
            return
        if (tick := run.events[count].at) > enough:
            yield replace(options, events=count_until(run, tick - 1)), 1
            return
        yield replace(options, events=count), max(drawn, 1) / DRAWN_EVENTS_MAX
