"""A live run for one client, which forgets the events that the client has had for a while.

Of its past it keeps a few snapshots, so a change there simulates only from the nearest one.
"""

from __future__ import annotations

from bisect import bisect_right
from functools import lru_cache
from hashlib import sha256
from itertools import pairwise, takewhile
from operator import eq
from typing import Any, Final

from protocols.frontends.stage.digests import Hash, continued_digest
from protocols.kernel.common.long_runs import LIVE_EVENTS_MAX
from protocols.kernel.scenario.intervention import Copy, Delay, Deliver
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.common_past import is_ahead
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.property_check import is_idle
from protocols.kernel.simulation.simulation import Simulation
from protocols.kernel.simulation.world_state import World
from protocols.run import Run, changed_interventions, omit_layouts
from protocols.story.readers.network_views import ends_step
from protocols.story.report.run_report import counts, end, report_basis

KEPT_EVENTS: Final = 256
"""events that stay at least, which is more than a page has ahead of its playhead"""
RECENT_SPACING: Final = 96
"""events between two snapshots"""
FAR_SPACING: Final = 512
"""the same far before the playhead, where a change is unlikely"""
TICKS_AFTER_CHANGE: Final = 4
"""ticks after a change that each get a snapshot, because the next change often comes soon"""
FORGOTTEN_SPACING: Final = 4_096
"""events between two snapshots that stay when their events are forgotten"""
FORKS_KEPT: Final = 12
"""faults and repairs before which a snapshot stays"""


class RollingRun(Run):
    """The first `forgotten` events, lines and annotations are placeholders.

    Each snapshot has a checkpoint of the annotations and a digest at the same event.
    """

    _keeps_readers = True
    _last_report: tuple[object, dict[str, Any]] = (None, {})  # with its `report_basis`
    _last_hash: tuple[int, Hash] = (0, sha256())  # with its number of events
    _changed_at = -TICKS_AFTER_CHANGE  # the first tick that differs from the run before

    def __init__(self, scenario: Scenario) -> None:
        """Simulates nothing yet."""
        super().__init__(scenario)
        self._snapshots.append((0, self._simulation.snapshot()))
        self._hashes: dict[int, Hash] = {0: sha256()}

    def hash_of(self, count: int) -> Hash:
        """Goes on from the nearest known digest; `count` must not be below `forgotten`."""
        start = self.snapshot_before(count)
        known = self._last_hash
        if not start <= known[0] <= count:
            known = (start, self._hashes[start])
        self._last_hash = (count, continued_digest(known[1], self, known[0], count))
        return self._last_hash[1].copy()

    def report(self) -> dict[str, Any]:
        """Shares its unchanged parts with the report before, so the caller must not change them."""
        live = self._simulation.live
        if (basis := report_basis(live)) != self._last_report[0]:
            self._last_report = (basis, super().report())
        return self._last_report[1] | {"counts": counts(live), "end": end(live)}

    def forget(self, received: int) -> None:
        """Forgets all but the latest of the first `received` events."""
        start = self.forgotten
        stop = self.snapshot_before(max(start, received - KEPT_EVENTS))
        if stop == start:
            return
        kept = self._snapshots[:1]
        # The account replays the run from just before each fault.
        begun = self.world.effective.items()
        onsets = (at.event for text, at in begun if not text.startswith("request:"))
        counts = [count for count, _ in self._snapshots]
        forks = {counts[bisect_right(counts, one) - 1] for one in [*onsets][-FORKS_KEPT:]}
        for count, world in self._snapshots[1:]:
            if count >= min(stop, kept[-1][0] + FORGOTTEN_SPACING) or count in forks:
                kept.append((count, world))
        self._snapshots[:], self._hashes = kept, {count: self._hashes[count] for count, _ in kept}
        for first, last in pairwise(self._hashes):
            if start < last <= stop:
                stays = last - first >= FORGOTTEN_SPACING
                _thin_out(self.events, first if stays else max(first, start), last)
        self._lines[start:stop] = [b""] * (stop - start)
        self._annotations.forget(start, stop, self._hashes)
        self.forgotten = stop

    def branch(self, other: Scenario) -> tuple[Run, int]:
        """As in Run, but the snapshots themselves show which of them a change leaves valid.

        The branch is simulated to the end of the first tick that differs.
        """
        mine = self.scenario
        if mine._replace(do=(), until=1) != other._replace(do=(), until=1):
            return (RollingRun(other) if other.live else Run(other)), 0
        changed = changed_interventions(mine, other)
        stop = len(self.events)
        for count, world in reversed(self._snapshots):
            if world.now <= other.until and all(is_ahead(one, world) for one in changed):
                break
            stop = count
        made = self._resumed_at(other, count)
        old, common = self._events_between(count, stop, world), count
        while common == len(made.events) < stop and not made.done:
            made.extend(1)
            theirs = old[common - count : len(made.events) - count]
            common += sum(takewhile(bool, map(eq, theirs, made.events[common:])))
        if common > count and ends_step(old, common - count - 1) != ends_step(
            made.events, common - 1
        ):
            common -= 1  # the situation stands beside the last event of a step
        # A request comes last in its tick, so the state views of that tick need no new layout.
        is_unseen = any(isinstance(one, Delay | Deliver | Copy) for one in changed)
        if self.forgotten <= count == made._snapshots[-1][0] and not is_unseen:
            made._adopt(self, common)
        made._changed_at, made._snapshot_due = made.world.now, 0
        if not made.done:
            made._remember()
        return made, common

    def snapshot_before(self, number: int) -> int:
        """How many events the last snapshot before the event with this number has."""
        return max(at for at in self._hashes if at <= number)

    def rewound(self, number: int) -> RollingRun:
        """The same run at its last snapshot before that event. It omits all layouts."""
        made = self._resumed_at(self.scenario, self.snapshot_before(number))
        omit_layouts(made, LIVE_EVENTS_MAX)
        return made

    def _resumed_at(self, scenario: Scenario, count: int) -> RollingRun:
        made = self._resumed(scenario, [one for one in self._snapshots if one[0] <= count])
        made._hashes = {at: self._hashes[at] for at, _ in made._snapshots}
        made.forgotten = min(self.forgotten, count)
        return made

    def _events_between(self, start: int, stop: int, world: World) -> list[Event]:
        """`world` is the snapshot at `start`."""
        if start >= self.forgotten:
            return self.events[start:stop]
        again = Simulation(self.scenario, self.machine, world)
        while len(again.events) < stop - start and again.advance():
            pass
        return again.events

    def _remember(self) -> None:
        if is_idle(self._simulation.live):  # then verdicts depend on what is planned for later
            return
        count = len(self.events)
        if count == self._snapshots[-1][0]:  # a number of events must identify one snapshot
            return
        self.beside(count - 1)
        self._annotations.checkpoint()
        self._hashes[count] = self.hash_of(count)
        self._snapshots.append((count, self._simulation.snapshot()))
        soon = self.world.now < self._changed_at + TICKS_AFTER_CHANGE
        is_far = count + FAR_SPACING < self._annotations.first_laid_out
        self._snapshot_due = count + (1 if soon else FAR_SPACING if is_far else RECENT_SPACING)


def _thin_out(events: list[Event], start: int, stop: int) -> None:
    """Leaves what later annotations refer to: each event's node, and each field's last change."""
    part = events[start:stop]
    changes = {
        (one.node, field): at for at, one in enumerate(part) if one.state for field, _ in one.state
    }
    events[start:stop] = [_placeholder(one.node) for one in part]
    for at in changes.values():
        events[start + at] = part[at]


@lru_cache(1_024)
def _placeholder(node: str | None) -> Event:
    return Event(-1, "forgotten", node)
