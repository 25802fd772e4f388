"""The frames with which a room's run is sent, the same for all clients that have the same events.

A frame depends only on what a client has and how many events it may see, so for a whole class it is
written once. Nothing beyond that number is in it: no event, no end and no report. During a hold
it has no verdict on the latest events either, and of the account only the names of the faults.
"""

from __future__ import annotations

from typing import NamedTuple, cast

from playground.features.rooms.model.frames import write
from playground.infrastructure.wire.frames import trace_frame
from protocols import Run, header
from protocols.frontends.stage import (
    Frame,
    Held,
    PrefixDigests,
    RunDiff,
    account_part,
    fault_rows,
    final_report,
)


class Progress(NamedTuple):
    """How many events of the run a client has been sent (None: not even the first frame, so it has
    its old list), and how many it may be sent (None: all, and the report at the end). `explained`:
    of how many ticks it has been sent the account.
    """

    sent: int | None
    limit: int | None
    explained: int = 0


class RunFrame(NamedTuple):
    """A frame, how many events of the run a client has with it, and whether that is all.

    `explained` as in Progress. `explaining`: more of the account of these events is to come.
    """

    text: str
    upto: int
    done: bool
    explained: int
    explaining: bool


class FrameWriter:
    """Writes the frames that lead from a list of events, or from nothing, to a run."""

    def __init__(
        self, run: Run, base: Held | None, digests: PrefixDigests, held_since: int | None
    ) -> None:
        self.run = run
        self.diff = RunDiff(base, run, unjudged_from=held_since)
        self.account = account_part if held_since is None else fault_rows
        self.digests = digests

    def write(self, progress: Progress, count: int, paused: bool = False) -> RunFrame | None:
        """The next frame; None if there is nothing new yet. It replays about `count` events for
        the account. `paused`: the run has no next event until somebody has acted.
        """
        known = len(self.run.events)
        most = known if progress.limit is None else min(known, progress.limit)
        first = progress.sent is None
        keep = min(self.diff.common_start(), most) if first else cast(int, progress.sent)
        whole = progress.limit is None and self.run.done
        waiting = not known and progress.limit != 0 and not (self.run.done or paused)
        account = None
        if not first and keep >= most:
            account = self.account(self.run, progress.explained, keep, count)
        if account and (account.explaining or account.explained > progress.explained):
            if account.explaining and not account.part:
                return None
        elif not whole and (waiting if first else keep >= most):
            return None
        entries, upto = self.diff.entries(keep, most)
        part, explained, explaining = account or self.account(self.run, progress.explained, upto, 0)
        done = whole and upto == known
        frame = Frame(
            revision=0,
            keep=keep,
            events=entries,
            digest=self.digests.at(upto),
            done=done,
            header=header(self.run.scenario) if first else None,
            report=final_report(self.run) if done else None,
            until=self.run.scenario.until if self.run.scenario.live else None,
            account=part,
            explaining=explaining,
        )
        return RunFrame(write(trace=trace_frame(frame)), upto, done, explained, frame.explaining)
