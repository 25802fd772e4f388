"""The events that the options select, and the headline for them.

A run is simulated up to the first event after the selected ones, which shows that it goes on.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from dataclasses import replace
from functools import lru_cache
from math import inf
from typing import Final, NamedTuple

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Malformed
from protocols.kernel.common.garbage import collecting_rarely
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.simulation.event import Event
from protocols.pictures.options import DecisiveOptions, PictureOptions
from protocols.pictures.themes import Theme
from protocols.run import Run, account_of
from protocols.story.facts.violations import is_only_pending
from protocols.story.readers.network_views import ends_step

PROTOCOLS_KEPT: Final = 64  # with their parsed presets; each edit of an own protocol is another
LONG_TICKS: Final = 3_000
"""the largest default `until` in the library; 12 minutes of free play at normal speed"""


class ExportRun(Run):
    """A run that nobody reads after its export. Any other run of up to LONG_TICKS is finished,
    because programs rely on that when they ask for its report afterwards.
    """


class Headline(NamedTuple):
    """The situation above a picture. `word` is that of a Problem, or empty if all is well."""

    sentence: str
    word: str = ""
    causes: str = ""

    @property
    def text(self) -> str:
        """As the page says it: “Waiting: No leader can be elected. Cause: S2 is down.”"""
        return f"{self.word}: {self.sentence} {self.causes}".strip() if self.word else self.sentence

    def colour(self, theme: Theme) -> str:
        """Red for Broken, and amber for the other problems."""
        return {"": theme.text, "Broken": theme.bad}.get(self.word, theme.warn)


def count_until(run: Run, tick: int, events_max: int | None = None) -> int:
    """How many events the run has up to the end of a tick, but at most `events_max`."""
    events, most = run.events, inf if events_max is None else events_max
    with collecting_rarely():
        while not run.done and len(events) <= most and not (events and events[-1].at > tick):
            run.extend(1)
    return int(min(bisect_right(events, tick, key=lambda event: event.at), most))


def wanted_ticks(run: Run, options: PictureOptions) -> tuple[int, int]:
    """The first and the last tick that the link and the options allow. It simulates nothing."""
    first, last = options.ticks or (0, run.scenario.until)
    return first, min(last, run.scenario.until)


def _simulated(run: Run, options: PictureOptions) -> list[Event]:
    if run.scenario.until <= LONG_TICKS and not isinstance(run, ExportRun):
        run.finish()
    count_until(run, wanted_ticks(run, options)[1], options.events)
    return run.events[: options.events]


def selected_events(run: Run, options: PictureOptions) -> range:
    """The numbers of the selected events. Raises Malformed if the ticks begin after them."""
    events = _simulated(run, options)
    if options.ticks is None:
        return range(len(events))
    first, last = options.ticks
    end = events[-1].at if events else 0
    if first > end:
        raise Malformed(f"The option “ticks” must begin between 0 and {end}, not at {first}.")
    ticks = [event.at for event in events]
    return range(bisect_left(ticks, first), bisect_right(ticks, last))


def headline(run: Run, options: PictureOptions, *, with_causes: bool = True) -> Headline:
    """The situation after the last selected event. Before the first event, the protocol's title."""
    count = selected_events(run, options).stop
    besides = map(run.beside, reversed(range(count)))
    found = next((one["situation"] for one in besides if "situation" in one), None)
    if found is None:
        return Headline(run.scenario.protocol.title)
    causes = ""
    # The title of this picture and its account name the causes.
    if with_causes and found["word"] and not isinstance(options, DecisiveOptions):
        causes = account_of(run, count).causes(count - 1, run.events[count - 1].at)["text"]
    return Headline(found["text"], found["word"], causes)


def caption(run: Run, options: PictureOptions) -> Headline:
    """The headline of a picture. A step shows its new state with its first event, but its situation
    comes with its last. So a picture that ends within a step has the situation after that step.
    """
    count = drawn = selected_events(run, options).stop
    while count and not ends_step(run.events, count - 1):
        count += 1
    after_step = headline(run, replace(options, events=count) if count > drawn else options)
    # The fault or the violation behind a problem may be among the events that are not drawn.
    return headline(run, options) if count > drawn and after_step.word else after_step


def is_violation(run: Run, event: Event) -> bool:
    """Whether a picture shows the event as a violation."""
    scenario = run.scenario
    pending = is_only_pending(scenario.protocol, event, is_live=scenario.live)
    return event.kind == "property-violated" and not pending


def preset_title(run: Run) -> str:
    """The title of the preset that this run is; empty for any other run."""
    protocol: type = type(run.scenario.protocol)
    return _preset_titles(protocol).get(run.scenario.text, "")


@lru_cache(PROTOCOLS_KEPT)
def _preset_titles(protocol: type[Protocol]) -> dict[str, str]:
    """By canonical link. Of two presets with one link, the first counts."""
    return {
        parse_scenario(f"{protocol.slug()}/?{one.query}", lambda _: protocol).text: one.title
        for one in reversed(protocol.presets)
    }


def selected_ticks(run: Run, options: PictureOptions) -> tuple[int, int]:
    """The first and the last selected tick."""
    events = _simulated(run, options)
    end = events[-1].at if events else 0
    first, last = options.ticks or (0, end)
    return first, min(last, end)


def tick_range(first: int, last: int) -> str:
    """Such as “tick 3” or “ticks 3 to 8”."""
    return f"tick {first}" if first == last else f"ticks {first} to {last}"
