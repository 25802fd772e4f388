"""Lays out the state views of events that a client has got without them.

A live run is divided into windows of a fixed number of events. The client asks for the one at its
playhead, which is read from the link's kept run, or else simulated again from a snapshot.

Only layouts are omitted. Each view's tracker and the situation still read every event, because
hues, the writer of a cell and the story depend on the whole past. So a tick looks the same however
a reader got there. Rooms, tasks, comparisons, recordings and the sandbox get all views.

>>> window = ViewWindow(300, before=None)
>>> window.start, window.stop
(256, 384)
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any, Final

from protocols.frontends.stage.diff import FRAME_BYTES
from protocols.frontends.stage.rolling_run import RollingRun
from protocols.run import Run, annotations_of

Json = dict[str, Any]
WINDOW_EVENTS: Final = 128
BEHIND_EVENTS: Final = 32
"""events before the playhead that come with their views at least"""


def window_start(number: int) -> int:
    """Returns the first event of the window that has the event with this number."""
    return max(number, 0) // WINDOW_EVENTS * WINDOW_EVENTS


def first_laid_out(near: int | None) -> int:
    """Returns the first event that comes with its views, for a client with this playhead."""
    return window_start((near or 0) - BEHIND_EVENTS)


def whole_views(run: Run, number: int) -> Json:
    """Returns the complete views after one event, to which a client applies later changes."""
    return {"start": number, "changes": list(annotations_of(run).laid_out(number, number + 1))}


class ViewWindow:
    """Answers one request for a window, and simulates again what the run has forgotten."""

    def __init__(self, number: int, before: ViewWindow | None) -> None:
        """Takes over the replay of `before`, the run's previous request, which is usually near."""
        self.start = window_start(number)
        self.stop = self.start + WINDOW_EVENTS
        self.has_begun = self.done = False
        self._again: RollingRun | None = before._again if before else None
        self.volume: int = before.volume if before else 0  # bytes of the events in `_again`
        self._changes: Iterator[Json] | None = None

    def turn(self, run: Run, sent: int, count: int) -> Json | None:
        """Works on about `count` of the first `sent` events, and returns the next part if any."""
        self.has_begun = True
        if self._changes is None:
            stop = min(self.stop, sent)
            if isinstance(run, RollingRun) and self.start < run.forgotten:
                run = run.origin_with(stop) or self._simulated_again(run)
                if len(run.events) < stop:
                    run.extend(min(count, stop - len(run.events)))
                    self.volume = sum(map(len, run.lines[run.forgotten :]))
                    return None
            self.stop, self._changes = stop, annotations_of(run).laid_out(self.start, stop)
        part: list[Json] = []
        size = 0
        for changes in self._changes:
            part.append(changes)
            size += len(json.dumps(changes))
            if len(part) >= count or size > FRAME_BYTES:
                break
        start, self.start = self.start, self.start + len(part)
        self.done = self.start >= self.stop
        return {"start": start, "changes": part} if part else None

    def _simulated_again(self, run: RollingRun) -> RollingRun:
        again = self._again
        if again is None or again.forgotten != run.snapshot_before(self.start):
            again = self._again = run.rewound(self.start)
        again.raise_until(run.scenario.until)
        return again
