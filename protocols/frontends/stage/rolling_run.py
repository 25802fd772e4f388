"""Runs a live scenario for one client, and forgets the events that the client has had for a while.

The run keeps a few snapshots of its past, so a change there simulates only from the nearest one.

>>> from protocols import parse
>>> run = RollingRun(parse("raft/?live=1&until=200")).finish()
>>> run.forget(received=len(run.events))
>>> 0 < run.forgotten < len(run.events)
True
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Generator, Iterator
from functools import lru_cache
from hashlib import sha256
from itertools import islice, pairwise, takewhile
from operator import eq
from typing import Any, Final, Self
from weakref import ref

from protocols.frontends.stage.digests import Hash, continued_digest
from protocols.kernel.common.long_runs import LIVE_EVENTS_MAX
from protocols.kernel.scenario.intervention import Copy, Delay, Deliver, Intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.common_past import is_ahead
from protocols.kernel.simulation.event import Event
from protocols.kernel.simulation.property_check import is_idle
from protocols.kernel.simulation.simulation import Simulation
from protocols.kernel.simulation.world_state import World
from protocols.run import Run, changed_interventions, count_after_tick, omit_layouts
from protocols.story.captions.notes import Part
from protocols.story.facts.violations import violated_later_in_tick
from protocols.story.readers.network_views import ends_step
from protocols.story.report.run_report import counts, end, report_basis
from protocols.story.short_version.dependencies import Window

KEPT_EVENTS: Final = 256
"""events that stay at least"""
KEPT_TICKS: Final = 40
"""the last ticks, whose events stay too. A page has fewer ahead of its playhead"""
RECENT_SPACING: Final = 96
"""events between two snapshots"""
WATCHED_SPACING: Final = 256
"""the same before the first intervention, because many visitors only watch"""
BUSY_SPACING: Final = 8
"""the same in the KEPT_TICKS if states change, because such events are slow to read again"""
FAR_SPACING: Final = 512
"""the same far before the playhead, where a change is unlikely"""
TICKS_AFTER_CHANGE: Final = 4
"""ticks after a change that each get a snapshot, because the next change often comes soon"""
FORGOTTEN_SPACING: Final = 4_096
"""events between two snapshots that stay when their events are forgotten"""
FORKS_KEPT: Final = 12
"""faults and repairs before which a snapshot stays"""
UNDOS_KEPT: Final = 3
"""the same for the latest interventions of any kind"""
AGAIN_TICKS_MAX: Final = 400
"""forgotten ticks that the step of one note can show"""
AGAIN_TURN_EVENTS: Final = 250
"""of these, that are simulated again in one turn"""
COPY_EVENTS: Final = 20_000
"""simulated again for notes, after which the next note begins anew, to save memory"""


class RollingRun(Run):
    """Replaces the first `forgotten` events, lines and annotations of a live run by placeholders.

    Each snapshot has a checkpoint of the annotations and a digest at the same event.
    """

    _keeps_readers = True
    _last_report: tuple[object, dict[str, Any]] = (None, {})  # with its `report_basis`
    _last_hash: tuple[int, Hash] = (0, sha256())  # with its number of events
    _changed_at = -TICKS_AFTER_CHANGE  # the first tick that differs from the run before
    _forgets = True
    _origin: tuple[ref[RollingRun], int] | None = None
    """a run that forgets nothing, and how many events this one shares with it"""

    def __init__(self, scenario: Scenario) -> None:
        """Takes the first snapshot, and simulates nothing yet."""
        super().__init__(scenario)
        self._snapshots.append((0, self._simulation.snapshot()))
        self._hashes: dict[int, Hash] = {0: sha256()}

    def hash_of(self, count: int) -> Hash:
        """Returns the hash of the first `count` events, continued from the nearest known hash.

        `count` must not be below `forgotten`.
        """
        start = self.snapshot_before(count)
        known = self._last_hash
        if not start <= known[0] <= count:
            known = (start, self._hashes[start])
        self._last_hash = (count, continued_digest(known[1], self, known[0], count))
        return self._last_hash[1].copy()

    def report(self) -> dict[str, Any]:
        """Returns the report. It shares parts with the report before, so do not change it."""
        live = self._simulation.live
        basis = report_basis(live), self._unjudged_after(len(self.events))
        if basis != self._last_report[0]:
            self._last_report = (basis, super().report())
        return self._last_report[1] | {"counts": counts(live), "end": end(live)}

    def forget(self, received: int) -> None:
        """Forgets all but the latest of the first `received` events."""
        start = self.forgotten
        last_count, last_tick = received - KEPT_EVENTS, self.scenario.until - KEPT_TICKS
        old = (at for at, one in self._snapshots[::-1] if at <= last_count and one.now <= last_tick)
        if (stop := next(old, 0)) <= start:
            return
        self._account.landmarks.read(self.events[stop - 1].at)
        self._thin_snapshots(stop, FORGOTTEN_SPACING)
        for first, last in pairwise(self._hashes):
            if start < last <= stop:
                stays = last - first >= FORGOTTEN_SPACING
                _thin_out(self.events, first if stays else max(first, start), last)
        self._lines[start:stop] = [b""] * (stop - start)
        self._annotations.forget(start, stop, self._hashes)
        self.forgotten = stop

    def _thin_snapshots(self, stop: int, spacing: int) -> None:
        """Drops snapshots before the event `stop`, so that about one in `spacing` events stays.

        Those just before the latest faults and other interventions stay too.
        """
        kept = self._snapshots[:1]
        # The account replays the run from just before each fault.
        begun = self.world.effective
        faults = [at for text, at in begun.items() if not text.startswith("request:")]
        onsets = faults[-FORKS_KEPT:] + [*begun.values()][-UNDOS_KEPT:]
        counts = list(self._hashes)
        forks = {counts[bisect_right(counts, one.event) - 1] for one in onsets}
        for count, world in self._snapshots[1:]:
            if count >= min(stop, kept[-1][0] + spacing) or count in forks:
                kept.append((count, world))
        self._snapshots[:], self._hashes = kept, {count: self._hashes[count] for count, _ in kept}

    def branch(self, other: Scenario) -> tuple[Run, int]:
        """Returns a run of `other`, and how many first events it shares with this run.

        Unlike in Run, the snapshots themselves show which of them a change leaves valid. The branch
        is simulated to the end of the first tick that differs.
        """
        if not have_same_settings(self.scenario, other):
            return (type(self)(other) if other.live else Run(other)), 0
        return self.branch_of(self, other)

    @classmethod
    def branch_of(
        cls, source: RollingRun, other: Scenario, needed: int = LIVE_EVENTS_MAX
    ) -> tuple[Self, int]:
        """Branches as `source.branch` does, but makes a run of this class.

        It takes over no more ticks than the first `needed` events have. The two scenarios may
        differ only in their interventions and in `until`.
        """
        changed = changed_interventions(source.scenario, other)
        count, world, stop = source._fork(other, changed, needed)
        made = cls._resumed_at(source, other, count)
        is_unseen = any(isinstance(one, Delay | Deliver | Copy) for one in changed)
        old = islice(source._events_from(count, world), stop - count)
        if source.forgotten <= count and not is_unseen:
            # A request comes last in its tick, so the state views of that tick need no new layout.
            common = made._while_equal(made._simulation.advance, old, stop)
            made._adopt(source, common)
        else:
            made._adopt(source, count)
            common = made._while_equal(lambda: made.extend(1), old, stop)
        made._changed_at, made._snapshot_due = made.world.now, 0
        if origin := source._origin if source._forgets else (ref(source), common):
            made._origin = origin[0], min(origin[1], common)
        return made, common

    def shared_count(self, other: Scenario) -> int:
        """Counts the events that a branch for `other` gets without simulating them."""
        if not have_same_settings(self.scenario, other):
            return 0
        return self._fork(other, changed_interventions(self.scenario, other), LIVE_EVENTS_MAX)[0]

    def _fork(
        self, other: Scenario, changed: list[Intervention], needed: int
    ) -> tuple[int, World, int]:
        """Finds the last snapshot that is valid for both runs.

        Returns its number of events, its world, and the most events that the runs can share.
        """
        stop = len(self.events)
        if needed < stop:
            stop = count_after_tick(self, self.events[needed - 1].at) if needed else 0
        for count, world in reversed(self._snapshots):
            is_reached = count <= stop and world.now <= other.until
            if is_reached and all(is_ahead(one, world) for one in changed):
                break
            stop = min(stop, count)
        return count, world, stop

    def snapshot_before(self, number: int) -> int:
        """Returns how many events the last snapshot before the event with this number has."""
        return max(at for at in self._hashes if at <= number)

    def origin_with(self, count: int) -> RollingRun | None:
        """Gives a link's or a class's run with the first `count` events, if it is still kept."""
        return self._origin[0]() if self._origin and count <= self._origin[1] else None

    def rewound(self, number: int) -> RollingRun:
        """Copies the run at its last snapshot before that event. The copy omits all layouts."""
        made = RollingRun._resumed_at(self, self.scenario, self.snapshot_before(number))
        made._adopt(self, len(made.events))
        omit_layouts(made, LIVE_EVENTS_MAX)
        return made

    def _part(self, first: int, last: int, copy: list[RollingRun]) -> Generator[None, None, Part]:
        first = max(first, last - AGAIN_TICKS_MAX)
        if not self.forgotten or first > self.events[self.forgotten].at:
            return (yield from super()._part(first, last, []))
        start = max((at for at, one in self._snapshots if one.now < first), default=0)
        if not any(o.forgotten <= start <= len(o.events) < o.forgotten + COPY_EVENTS for o in copy):
            copy[:] = [self.rewound(start)]
        (again,) = copy
        again._snapshot_due = LIVE_EVENTS_MAX
        while not again.done and again.world.now <= last:
            again.extend(AGAIN_TURN_EVENTS)
            again.beside(len(again.events) - 1)
            yield
        part = yield from Run._part(again, first, last, [])
        return part._replace(window=part.window._replace(start=min(start, self.forgotten)))

    def _window(self, start: int, stop: int) -> Window:
        if start >= self.forgotten:
            return super()._window(start, stop)
        if origin := self.origin_with(stop):
            return origin._window(start, stop)
        again = self.rewound(start)
        again._snapshot_due = LIVE_EVENTS_MAX
        again.extend(stop - len(again.events))
        return Run._window(again, start, stop)

    @classmethod
    def _resumed_at(cls, source: RollingRun, scenario: Scenario, count: int) -> Self:
        snapshots = [one for one in source._snapshots if one[0] <= count]
        made = cls._resumed(source, scenario, snapshots)
        made._hashes = {at: source._hashes[at] for at, _ in snapshots}
        made.forgotten = min(source.forgotten, count)
        return made

    def _events_from(self, start: int, world: World) -> Iterator[Event]:
        """Yields the events from `start` on, simulated from its snapshot `world` if forgotten."""
        if start >= self.forgotten:
            yield from self.events[start:]
            return
        again = Simulation(self.scenario, self.machine, world)
        while not again.done:
            known = len(again.events)
            again.advance()
            yield from again.events[known:]

    def _while_equal(self, advance: Callable[[], bool], others: Iterator[Event], stop: int) -> int:
        """Advances until the new events differ from `others`, and counts the shared events."""
        events, old = self.events, list[Event]()
        common = start = len(events)
        while common == len(events) < stop and not self.done:
            advance()
            old += islice(others, len(events) + 1 - start - len(old))
            common += sum(takewhile(bool, map(eq, old[common - start :], events[common:])))
        if common == start:
            return common
        tick, protocol = events[common - 1].at, self.machine.protocol
        old += takewhile(lambda one: one.at == tick, others)
        mine, theirs = (events, common - 1), (old, common - start - 1)
        if violated_later_in_tick(protocol, *mine) != violated_later_in_tick(protocol, *theirs):
            # The situations of a tick announce the violations at its end.
            return bisect_left(events, tick, start, key=lambda one: one.at)
        # The situation stands beside the last event of a step.
        return common - (ends_step(*mine) != ends_step(*theirs))

    def _is_snapshot_due(self) -> bool:
        (before, old), live = self._snapshots[-1], self._simulation.live
        return len(live.events) >= self._snapshot_due or (
            live.world.states != old.states
            and live.world.now > live.until - KEPT_TICKS
            and len(live.events) >= before + BUSY_SPACING
        )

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
        near = RECENT_SPACING if self.scenario.do else WATCHED_SPACING
        self._snapshot_due = count + (1 if soon else FAR_SPACING if is_far else near)


def have_same_settings(one: Scenario, other: Scenario) -> bool:
    """Says whether two scenarios differ at most in their interventions and in `until`."""
    return one._replace(do=(), until=1) == other._replace(do=(), until=1)


def _thin_out(events: list[Event], start: int, stop: int) -> None:
    """Replaces the events from `start` to `stop` by placeholders.

    Later annotations refer to each event's node and to each field's last change, so these stay.
    """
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
