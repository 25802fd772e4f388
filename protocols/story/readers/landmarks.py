"""When long timers fire, and when a safety property has something to judge."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Mapping, Sequence
from operator import attrgetter, itemgetter
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.simulation.event import Event

LONG_TIMER_TICKS: Final = 36
"""from which a timer may outlast the ticks that are watched after a fault"""
_AT: Final = attrgetter("at")


class Timeout(NamedTuple):
    """A long timer has fired at the tick `at`."""

    at: int
    set_at: int


class Landmarks:
    """Reads a run only as far as its account is asked for, or as it forgets its events."""

    def __init__(
        self,
        protocol: Protocol,
        events: Sequence[Event],
        beside: Callable[[int], Mapping[str, Any]],
    ) -> None:
        """`events` grows with the run, and `beside` gives the annotations of one."""
        self._events, self._beside, self._count = events, beside, 0
        self._safety = {one.name for one in protocol.properties if one.nature is Nature.SAFETY}
        self._judged = [(-1, bool(self._safety))]  # from each of these ticks on
        self._set_at: dict[str, int] = {}  # by the name of a long timer
        self.timeouts: list[Timeout] = []

    def adopt(self, other: Landmarks, tick: int) -> None:
        """From a run that begins with all events of this one, which is at the end of that tick."""
        self._count = min(other._count, len(self._events))
        self._judged = [one for one in other._judged if one[0] <= tick]
        self._set_at = {name: at for name, at in other._set_at.items() if at <= tick}
        self.timeouts = [one for one in other.timeouts if one.at <= tick]

    def read(self, last: int) -> None:
        """Up to the end of the tick `last`."""
        events = self._events
        for number in range(self._count, bisect_right(events, last, self._count, key=_AT)):
            event, news = events[number], self._beside(number)
            if event.kind == "timer-set":
                (_, name), (_, due) = event.more
                if due - event.at >= LONG_TIMER_TICKS:
                    self._set_at[name] = event.at
            elif (
                event.kind == "timer-fired" and (name := dict(event.more)["timer"]) in self._set_at
            ):
                self.timeouts.append(Timeout(event.at, self._set_at[name]))
            if "unjudged" in news:
                self._judged.append((event.at, not self._safety.issubset(news["unjudged"])))
            self._count = number + 1

    def is_safety_judged(self, tick: int) -> bool:
        """Whether some safety property has had something to judge by the end of the tick."""
        return self._judged[bisect_right(self._judged, tick, key=itemgetter(0)) - 1][1]
