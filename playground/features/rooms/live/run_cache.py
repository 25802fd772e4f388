"""The runs that rooms show: each is simulated once in this process, however many watch it.

A run is simulated only as far as somebody waits for more of it, a turn at a time on the simulation
thread. The event loop sees what a turn returns, never the run itself. Runs that were shown are kept
for a while: for viewers who come late, and for a host who goes back to one. A live run grows in
place when its host raises `until`.
"""

from __future__ import annotations

import asyncio
from collections import OrderedDict
from functools import cached_property, lru_cache, partial
from typing import Final, NamedTuple

from playground.features.rooms.live.live_room import Waker
from playground.features.rooms.live.run_frames import FrameWriter, Progress, RunFrame
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.game.masked_run import GAME, masked_run
from playground.features.rooms.model.live_text import continues, live_until
from playground.runs.simulator.shared_runs import (
    report_broken,
    start_class_run,
    start_run,
)
from playground.runs.simulator.simulation_thread import Pace, perform_on, simulate
from protocols import Run, Scenario, parse
from protocols.frontends.stage import Held, PrefixDigests, ShortPast, is_tick_whole

DIGESTS_MAX: Final = 1_000
"""digests kept of one run"""
PASTS_MAX: Final = 4
"""short pasts kept of one run, each for the newcomers of a few seconds"""


class Start(NamedTuple):
    """What a client has before a run is sent to it: the first `length` events of another run.

    `held_since`: from this event on, it gets no verdicts.
    """

    base: SharedRun | None
    length: int
    held_since: int | None = None


class Turn(NamedTuple):
    """What a turn on the simulation thread returns."""

    length: int
    done: bool
    paused: bool
    lines: int
    frames: dict[tuple[Start, Progress], RunFrame]
    digests: dict[int, str]


class SharedRun:
    """The run of one scenario. Attributes with an underscore belong to the simulation thread, all
    others to the event loop.
    """

    def __init__(self, text: str, near: SharedRun | None, cache: RunCache) -> None:
        self.text = text
        self.cache = cache
        self.length = 0
        self.done = False
        self.paused = False  # there is no next event until somebody who plays the run has acted
        self.lines = 0  # bytes of the events
        self.written = 0  # bytes of the frames
        self.broken = ""  # the sentence for viewers, if the simulation raised an exception
        self.frames: dict[tuple[Start, Progress], RunFrame] = {}
        self.digests: dict[int, str] = {}
        self.wanted_frames: set[tuple[Start, Progress]] = set()
        self.wanted_digests: set[int] = set()
        self.waiting: set[Waker] = set()
        self.turning: asyncio.Task[None] | None = None
        self._near = near
        self._run: Run | None = None
        self._digests: PrefixDigests | None = None
        self._writers: dict[Start, FrameWriter] = {}

    def frame(self, start: Start, progress: Progress, waker: Waker) -> RunFrame | None:
        """The next frame for a client at this point. None if it is not written yet: then `waker` is
        called once it may be.
        """
        found = self.frames.get((start, progress))
        if found is None and not self.broken:
            self.wanted_frames.add((start, progress))
            self._work_for(waker)
        return found

    def digest(self, count: int, waker: Waker) -> str | None:
        """The digest of the first `count` events; empty if the run has fewer; None as `frame`."""
        found = self.digests.get(count)
        if found is None and not self.broken:
            self.wanted_digests.add(count)
            self._work_for(waker)
        return found

    def lengthen(self, text: str) -> None:
        """Becomes the same live run with a higher `until`, which every frame names."""
        self.text, self.done = text, False
        self.frames, self.digests, self.written = {}, {}, 0

    def _work_for(self, waker: Waker) -> None:
        self.waiting.add(waker)
        if self.turning is None:
            self.turning = asyncio.create_task(self._turn())

    async def _turn(self) -> None:
        frames, self.wanted_frames = self.wanted_frames, set()
        digests, self.wanted_digests = self.wanted_digests, set()
        pace, text = self.cache.pace, self.text
        try:
            scenarios = self._scenarios_of_turn(frames)
            turn, seconds = await perform_on(
                scenarios, self._work, text, frames, digests, pace.count
            )
            pace.took(seconds)
            if text != self.text:  # lengthened meanwhile
                turn = turn._replace(done=False, frames={}, digests={})
            self.length, self.done, self.paused = turn.length, turn.done, turn.paused
            self._keep(turn)
            self.cache.evict()
        except Exception as error:
            self.broken = report_broken(self.text, error)
        self.turning = None
        waiting, self.waiting = self.waiting, set()
        for waker in waiting:
            waker()

    @cached_property
    def scenario(self) -> Scenario | None:
        """With its first `until`. The run of a game has none."""
        return None if self.text.startswith(GAME) else parse(self.text)

    def _scenarios_of_turn(self, frames: set[tuple[Start, Progress]]) -> list[Scenario]:
        """None, if one is unknown."""
        runs = [one for one in (self, self._near, *(start.base for start, _ in frames)) if one]
        known = [one.scenario for one in runs if not one.broken and one.scenario]
        return known if len(known) == len(runs) else []

    def _keep(self, turn: Turn) -> None:
        """Keep what the turn wrote. Frames can be written again, so all of them are dropped when
        they are too many.
        """
        if self.written > room_limits.frames_kept_bytes or len(self.digests) > DIGESTS_MAX:
            self.forget_frames()
        self.frames |= turn.frames
        self.digests |= turn.digests
        self.lines += turn.lines
        self.written += sum(len(frame.text) for frame in turn.frames.values())

    def forget_frames(self) -> None:
        """Drop all that can be written again."""
        self.frames, self.digests, self._writers, self.written = {}, {}, {}, 0

    def forget_start(self, gone: SharedRun) -> None:
        """Drop the frames for clients that come from a run which the cache no longer has."""
        for key in [key for key in self.frames if key[0].base is gone]:
            self.written -= len(self.frames.pop(key).text)
        for start in [start for start in self._writers if start.base is gone]:
            del self._writers[start]

    @property
    def size(self) -> int:
        """Bytes of its events and its frames."""
        return self.lines + self.written

    def _work(
        self, text: str, frames: set[tuple[Start, Progress]], digests: set[int], count: int
    ) -> Turn:
        run = self._run or self._begin(text)
        if run.scenario.live:
            run.raise_until(live_until(text))
        before = len(run.lines)
        paused = self._extend(run, [*(at.limit for _, at in frames), *digests], count)
        written = {key: self._writer(run, key[0]).write(key[1], count, paused) for key in frames}
        lines = sum(map(len, run.lines[before if self.length else 0 :]))
        return Turn(
            length=len(run.events),
            done=run.done,
            paused=paused,
            lines=lines,
            frames={key: frame for key, frame in written.items() if frame},
            digests=self._known_digests(run, digests, run.done or paused),
        )

    def _extend(self, run: Run, limits: list[int | None], count: int) -> bool:
        """Simulate more if somebody may see more; whether the run is paused then."""
        known = len(run.events)
        # The account of a tick needs all of its events.
        if all(most is not None and is_tick_whole(run, most) for most in limits):
            return self.paused
        simulate(run, count)
        return not run.done and len(run.events) == known

    def _begin(self, text: str) -> Run:
        near, self._near = self._near, None
        run = masked_run(text)
        if run is None:
            scenario = parse(text)
            before = near._run if near else None
            if scenario.live:
                run = start_class_run(scenario, before)
            else:
                run = start_run(scenario, before).run
        self._run, self._digests = run, PrefixDigests(run)
        self._past_for = lru_cache(PASTS_MAX)(partial(ShortPast, run))
        return run

    def _writer(self, run: Run, start: Start) -> FrameWriter:
        writer = self._writers.get(start)  # read once: the event loop may drop it
        if writer is None:
            base = Held(start.base._run, start.length) if start.base and start.base._run else None
            assert self._digests
            writer = self._writers[start] = FrameWriter(
                run, base, self._digests, start.held_since, self._past_for
            )
        return writer

    def _known_digests(self, run: Run, counts: set[int], over: bool) -> dict[int, str]:
        """Empty for a count beyond the end of the run; nothing for one that it may still reach."""
        assert self._digests
        known = len(run.events)
        found = {count: self._digests.at(count) for count in counts if count <= known}
        return found | ({count: "" for count in counts if count > known} if over else {})


class RunCache:
    """The shared runs of this process by their scenarios, the least recently asked for first."""

    def __init__(self) -> None:
        self.runs: OrderedDict[str, SharedRun] = OrderedDict()
        self.pace = Pace()

    def get(self, text: str, near: SharedRun | None = None) -> SharedRun:
        """The run of this scenario. A new one is branched from `near`, which a socket holds.

        If `near` is the beginning of this live run, it is lengthened instead. Another room that
        still shows `near` then gets a branch.
        """
        found = self.runs.get(text)
        if found is None and near:
            # Also one that was dropped: else long live runs that do not fit together would be
            # simulated from their start for each extension.
            near = self.runs.setdefault(near.text, near)
            if continues(text, near.text):
                found = self.runs[text] = self.runs.pop(near.text)
                found.lengthen(text)
        if found is None:
            found = self.runs[text] = SharedRun(text, near, self)
        self.runs.move_to_end(text)
        return found

    def evict(self) -> None:
        """Drop the least recently used runs until the rest fits. Sockets that are being sent one of
        them hold it themselves, and go on.
        """
        total = sum(one.size for one in self.runs.values())
        while len(self.runs) > 1 and (
            total > room_limits.runs_kept_bytes or len(self.runs) > room_limits.runs_kept
        ):
            _, gone = self.runs.popitem(last=False)
            total -= gone.size
            gone.forget_frames()  # they would keep all earlier runs of its room in memory
            for one in self.runs.values():
                one.forget_start(gone)
