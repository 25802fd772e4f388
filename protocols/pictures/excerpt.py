"""The events and the result that the options select, for the formats that list events."""

from __future__ import annotations

from bisect import bisect_left, bisect_right

from protocols.kernel.common.errors import Malformed
from protocols.kernel.run import Run
from protocols.pictures.options import PictureOptions


def selected_events(run: Run, options: PictureOptions) -> range:
    """The numbers of the events to show. Raises Malformed if the ticks begin after the run."""
    events = run.finish().events
    ticks = [event.at for event in events[: options.events]]
    if options.ticks is None:
        return range(len(ticks))
    first, last = options.ticks
    if first > events[-1].at:
        raise Malformed(f"The run ends at tick {events[-1].at}, so it has no tick {first}.")
    return range(bisect_left(ticks, first), bisect_right(ticks, last))


def visible_result(run: Run, selected: range) -> str:
    """The sentence of the result; empty if the selected events end before the run does."""
    return str(run.report()["result"]["text"]) if selected.stop == len(run.events) else ""
