"""The events that the options select, and the headline for them. Both finish the run first."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from typing import NamedTuple

from protocols.kernel.common.errors import Malformed
from protocols.kernel.run import Run
from protocols.pictures.options import PictureOptions


class Headline(NamedTuple):
    """The text above a picture, and whether it reports a violated property."""

    text: str
    broken: bool = False


def selected_events(run: Run, options: PictureOptions) -> range:
    """The numbers of the selected events. Raises Malformed if the ticks begin after them."""
    events = run.finish().events[: options.events]
    if options.ticks is None:
        return range(len(events))
    first, last = options.ticks
    end = events[-1].at if events else 0
    if first > end:
        raise Malformed(f"The option “ticks” must begin between 0 and {end}, not at {first}.")
    ticks = [event.at for event in events]
    return range(bisect_left(ticks, first), bisect_right(ticks, last))


def headline(run: Run, options: PictureOptions) -> Headline:
    """The result if the selection reaches the end, else its first violation, else its ticks."""
    selected = selected_events(run, options)
    title = run.scenario.protocol.title
    if selected.stop == len(run.events):
        result = run.report()["result"]
        return Headline(result["text"] or title, result["broken"])
    for event in run.events[selected.start : selected.stop]:
        if event.kind == "property-violated":
            return Headline(str(dict(event.more)["reason"]), broken=True)
    return Headline(f"{title}, {tick_range(*selected_ticks(run, options))}")


def selected_ticks(run: Run, options: PictureOptions) -> tuple[int, int]:
    """The first and the last selected tick."""
    events = run.finish().events[: options.events]
    end = events[-1].at if events else 0
    first, last = options.ticks or (0, end)
    return first, min(last, end)


def tick_range(first: int, last: int) -> str:
    """Such as “tick 3” or “ticks 3 to 8”."""
    return f"tick {first}" if first == last else f"ticks {first} to {last}"
