"""How much of the room's run one socket has been sent, and the next frame for it.

All sockets that have the same events get the same frames. The server cannot see whether a client
reads, so no more bytes than a window are unacknowledged; the client's acknowledgements bring more.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence
from typing import Final

from playground.features.rooms.live.live_room import Waker
from playground.features.rooms.live.run_cache import RunCache, SharedRun, Start
from playground.features.rooms.live.run_frames import Progress, RunFrame
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.frames import RoomCaptions, write
from playground.features.rooms.model.game.masked_run import public_scenario
from playground.features.rooms.model.live_text import live_until, same_run
from playground.features.rooms.model.own_steps import key_in_force
from playground.features.rooms.model.state import RoomState
from playground.runs.simulator.shared_runs import BROKEN
from playground.runs.wire.frames import Opening, ServerFault
from playground.runs.wire.view_shapes import CaptionStep
from protocols import errors

NOTHING = Start(None, 0)
NEAR_STEP_EVENTS: Final = 256
"""newcomers share their frames while the playhead plays on by fewer events"""


class RunSubscription:
    """One socket's copy of the run. `claim`: the events that its client says it has already.

    `skips`: the client can do without the far past of a live run; see ShortPast.
    """

    def __init__(
        self, cache: RunCache, claim: Opening | None, waker: Waker, *, skips: bool = False
    ) -> None:
        self.skips = skips
        self.near = 0  # as in RunFrame
        self.cache = cache
        self.waker = waker
        self.claim = claim if claim and claim.have else None
        self.run: SharedRun | None = None  # the run whose events the client has
        self.text = ""  # of that run when the last frame was sent
        self.has = 0  # how many of them
        self.start: Start | None = None  # what it had before this run; None: nothing was sent yet
        self.done = False
        self.held_since: int | None = None  # as in Start
        self.explained, self.explaining = 0, False  # as in RunFrame
        self.captions: tuple[CaptionStep, ...] = ()  # as in RunFrame
        self.told_captions = ("", 0)  # the run or key of the steps last sent, and how many
        self.told_broken = ""  # the broken run that it was told of
        self.frames = 0
        self.unacknowledged: deque[tuple[int, int, float]] = deque()  # frame, bytes, when
        self.unacknowledged_bytes = 0

    def next(
        self,
        text: str,
        limit: int | None,
        now: float,
        held_since: int | None = None,
        playhead: int = 0,
        *,
        playing: bool = False,
    ) -> str | None:
        """The next frame of this run, of which the client may see `limit` events (None: all).

        None if there is nothing new or nothing may be sent now; the waker is called once that
        changes. `held_since` as in Start.
        """
        self._hold(held_since)
        full = self.unacknowledged_bytes >= room_limits.run_window_bytes
        if full or self.is_complete(text, limit):
            return None
        run = self._run_of(text)
        if run.broken:
            return self._broken(run)
        if self.claim and not self._check_claim(run, self.claim):
            return None
        start, progress = self._position(run, limit)
        if progress.sent is None and self.skips and live_until(text):
            seen = min(one for one in (playhead, limit, held_since) if one is not None)
            # A class that rests may do so at a harm, whose short version needs the exact place.
            progress = progress._replace(near=seen - seen % NEAR_STEP_EVENTS if playing else seen)
        frame = run.frame(start, progress, self.waker)
        return self._sent(run, start, frame, now) if frame else None

    def next_captions(self, state: RoomState, own: Sequence[CaptionStep]) -> str | None:
        """The steps up to the one that the host shows, or all if the future shows too.

        None if the client has them, and while a question, a game or a hold hides anything.
        While the teacher's `own` steps are in force, they replace the captions. They may hold
        answers, so they never come ahead.
        """
        key = key_in_force(state)
        steps, number = own if key else self.captions, state.playhead.caption or 0
        if state.curtain is not None or state.game or self.text != state.scenario:
            return None
        # The playhead may be left over from another run.
        if not 0 < number <= len(steps) or steps[number - 1]["count"] != state.playhead.count:
            return None
        allowed = len(steps) if state.future and not key else number
        told_text, told = self.told_captions
        if told_text == (key or self.text) and told >= allowed:
            return None
        self.told_captions = (key or self.text, allowed)
        end = max(step["count"] for step in steps)
        return write(captions=RoomCaptions(self.text, list(steps[:allowed]), end, key))

    def begin_again(self, *, skips: bool) -> None:
        """The client needs events that were skipped, and drops those that it has."""
        self.skips, self.claim, self.start, self.has = skips, None, None, 0
        self.waker()

    def _hold(self, since: int | None) -> None:
        """Events that came without their verdicts are sent again when the hold moves or ends."""
        if since == self.held_since:
            return
        if self.held_since is not None:
            self.has = min(self.has, self.held_since)
        self.held_since, self.start = since, None

    def is_complete(self, text: str, limit: int | None) -> bool:
        """Whether the client has all that it may see."""
        if self.run is None or self.run.text != text or self.start is None or self.explaining:
            return False
        at_end = (self.run.done or self.run.paused) and self.has == self.run.length
        if limit is None:
            return (self.done and self.text == text) or (self.run.paused and at_end)
        return not self.done and (self.has == limit or (at_end and self.has < limit))

    def _run_of(self, text: str) -> SharedRun:
        """The run that this socket holds, if it is that one: the cache may have dropped it."""
        if self.run and self.run.text == text:
            return self.run
        return self.cache.get(text, self.run)

    def _position(self, run: SharedRun, limit: int | None) -> tuple[Start, Progress]:
        """Where the client is. One that has another run, or more than it may see, starts again: the
        first frame of a run says how much of the old events to keep.
        """
        beyond = limit is not None and (self.done or self.has > limit)
        if self.start and self.run is run and not beyond:
            return self.start, Progress(self.has, limit, self.explained, self.near)
        kept = self.has if self.held_since is None else min(self.has, self.held_since)
        return Start(self.run if kept else None, kept, self.held_since), Progress(None, limit)

    def _sent(self, run: SharedRun, start: Start, frame: RunFrame, now: float) -> str:
        self.run, self.text, self.has, self.done = run, run.text, frame.upto, frame.done
        self.explained, self.explaining = frame.explained, frame.explaining
        self.captions = frame.captions
        # A client drops its old events at `done`, so any later frames cannot refer to them.
        self.start, self.near = NOTHING if frame.done else start, frame.near
        self.frames += 1
        self.unacknowledged.append((self.frames, len(frame.text), now))
        self.unacknowledged_bytes += len(frame.text)
        return frame.text

    def _check_claim(self, run: SharedRun, claim: Opening) -> bool:
        """Whether it is known by now if the client has what it claims, of this run or another."""
        same = same_run(claim.scenario, run.text)
        claimed = run if same else self.cache.runs.get(claim.scenario)
        found = claimed.digest(claim.have, self.waker) if claimed and not claimed.broken else ""
        if found is None:
            return False
        if claimed and found == claim.digest:
            self.run, self.has = claimed, claim.have
        self.claim = None
        return True

    def _broken(self, run: SharedRun) -> str | None:
        """The error, told once. The sentence about a game may contain its secrets, so it is not."""
        if self.told_broken == run.text:
            return None
        self.told_broken = run.text
        scenario = public_scenario(run.text)
        sentence = run.broken if scenario == run.text else BROKEN
        return write(error=ServerFault(0, sentence, scenario))

    def acknowledge(self, frames: int) -> None:
        """The client has read so many frames. Raises Malformed for frames it was never sent."""
        if frames > self.frames:
            raise errors.Malformed("That was never sent to you.")
        while self.unacknowledged and self.unacknowledged[0][0] <= frames:
            self.unacknowledged_bytes -= self.unacknowledged.popleft()[1]

    def stalled(self, now: float) -> bool:
        """Whether a frame has been unacknowledged for too long."""
        waiting = self.unacknowledged
        return bool(waiting) and now - waiting[0][2] > room_limits.stalled_seconds
