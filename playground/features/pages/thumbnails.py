"""Small pictures of real runs for cards, as inline SVG that follows the theme.

They are decoration: a run that fails, as one may if an own protocol has replaced the library's,
gives an empty text. The page sets the size of `svg.thumbnail`.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable
from typing import Final

from django.utils.safestring import SafeString

from playground.features.pages.prebuilt import prebuilt
from playground.infrastructure.monitoring.bug_log import log_bug
from protocols import Refused, Run, parse
from protocols.pictures.preview import thumbnail as drawing

EVENTS_MAX: Final = 400
"""that are simulated for one thumbnail; more would be neither quick nor legible"""
EVENTS_PER_STEP: Final = 20


def thumbnail(
    scenario_text: str, *, first_tick: int = 0, last_tick: int | None = None, tall: bool = False
) -> SafeString:
    """The run's arrows between two ticks. It is 200 by 130 units, or a square if `tall`."""
    return SafeString(_arrows(scenario_text, first_tick, last_tick, tall))


def view_thumbnail(scenario_text: str, *, last_tick: int | None = None) -> SafeString:
    """The run's first state view at the end of a tick, by default the last."""
    return SafeString(_view(scenario_text, last_tick))


@prebuilt
def _arrows(text: str, first_tick: int, last_tick: int | None, tall: bool) -> str:
    return _drawn(
        text,
        last_tick,
        lambda run, count: drawing.arrows_thumbnail(run, first_tick, count, tall=tall),
    )


@prebuilt
def _view(text: str, last_tick: int | None) -> str:
    return _drawn(text, last_tick, drawing.view_thumbnail)


def _drawn(text: str, last_tick: int | None, draw: Callable[[Run, int], str]) -> str:
    try:
        run = Run(parse(text.partition("#")[0]))
        return draw(run, _simulate(run, last_tick))
    except Refused:
        return ""
    except Exception as error:
        log_bug(text, error)
        return ""


def _simulate(run: Run, last_tick: int | None) -> int:
    """Simulates no further than needed, and returns the number of events up to the tick."""
    while not run.done and len(run.events) < EVENTS_MAX:
        run.extend(EVENTS_PER_STEP)
        if last_tick is not None and run.events[-1].at > last_tick:
            return bisect_right(run.events, last_tick, key=lambda event: event.at)
    return len(run.events)
