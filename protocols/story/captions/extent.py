"""Finds the events with which a caption's step begins and ends."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from protocols.kernel.authoring.preset import Caption
from protocols.kernel.common.event_kinds import EFFECTS, HANDLED, SENDS
from protocols.kernel.simulation.event import Event
from protocols.story.captions.declared import no_match
from protocols.story.captions.message_patterns import parsed_pattern

TRIGGERS: Final = HANDLED | {"request-made", "round-started", "node-started", "node-recovered"}
"""events for which a handler runs"""
CONSEQUENCES: Final = EFFECTS | {"coin-tossed"}
"""of a handler, which follow its event"""


@dataclass(frozen=True)
class Extent:
    """A step has the events from `first`, in the tick `start`, to before its playhead `count`.

    `mistake` says why the caption's `end` is ignored.
    """

    start: int
    first: int
    count: int
    mistake: str = ""


def extent_of(
    captions: Sequence[Caption], place: int, events: Sequence[Event], *, has_whole: bool = True
) -> Extent:
    """The events must go to the end of the caption's tick.

    `has_whole`: the last caption shows the whole story.
    """
    caption = captions[place]
    before = extent_of(captions, place - 1, events).count if place else 0
    if caption.start is not None:
        start = caption.start
    elif place == 0 or (has_whole and place == len(captions) - 1):
        start = 0
    elif captions[place - 1].end and before < _stop_of(captions[place - 1].tick, events):
        return Extent(captions[place - 1].tick, before, *_count(captions, place, events, before))
    else:
        start = min(captions[place - 1].tick + 1, caption.tick)
    return Extent(start, _first_of(start, events), *_count(captions, place, events, before))


def _count(
    captions: Sequence[Caption], place: int, events: Sequence[Event], before: int
) -> tuple[int, str]:
    """If the next caption has the same tick, that one shows the tick's violation."""
    caption = captions[place]
    of_tick = range(_first_of(caption.tick, events), _stop_of(caption.tick, events))
    mistake = ""
    if end := caption.end.strip():
        last = _last_handler(end, of_tick, events)
        if last is None:
            handled = [events[seq] for seq in of_tick if events[seq].kind in TRIGGERS]
            names = [one.node or "" for one in handled] + [o.message for o in handled if o.message]
            noun = f"node that acts and no message that arrives at tick {caption.tick}"
            mistake = no_match(f"The end “{end}”", noun, names)
        elif (stop := _after_handler(last, of_tick.stop, events)) < before:
            mistake = (
                f"The end “{end}” of a caption lies before the end of the step before it."
                " Give that step an earlier `end`."
            )
        else:
            of_tick = range(last, stop)
    if place + 1 < len(captions) and captions[place + 1].tick == caption.tick:
        violations = (seq for seq in of_tick if events[seq].kind == "property-violated")
        return next((seq for seq in violations if seq >= before), of_tick.stop), mistake
    return of_tick.stop, mistake


def _last_handler(end: str, of_tick: range, events: Sequence[Event]) -> int | None:
    handled = [seq for seq in of_tick if events[seq].kind in TRIGGERS]
    if at_node := [seq for seq in handled if events[seq].node == end]:
        return at_node[-1]
    pattern = parsed_pattern(end)
    sends = (event for event in events[: of_tick.stop] if event.kind in SENDS)
    names = {send.message for send in sends if pattern.matches(send)}
    last = max((seq for seq in handled if events[seq].message in names), default=None)
    if last is None or events[last].state:
        return last
    # In a protocol with rounds, the handler of the round receives the messages.
    later = (seq for seq in handled if seq > last and events[seq].node == events[last].node)
    return next((seq for seq in later if events[seq].kind == "round-started"), last)


def _after_handler(handler: int, stop: int, events: Sequence[Event]) -> int:
    """Passes over what the handler has done, and what that means for the properties."""
    for seq in range(handler + 1, stop):
        event = events[seq]
        is_own = event.kind in CONSEQUENCES and event.node == events[handler].node
        is_dropped_at_once = event.kind == "message-dropped" and any(
            earlier.message == event.message for earlier in events[handler + 1 : seq]
        )
        if not (is_own or is_dropped_at_once or event.kind.startswith("property-")):
            return seq
    return stop


def _first_of(tick: int, events: Sequence[Event]) -> int:
    return bisect_left(events, tick, key=lambda event: event.at)


def _stop_of(tick: int, events: Sequence[Event]) -> int:
    """Gives the end of the tick, but before the event that ends the run."""
    count = bisect_right(events, tick, key=lambda event: event.at)
    return count - (events[count - 1].kind == "run-ended")
