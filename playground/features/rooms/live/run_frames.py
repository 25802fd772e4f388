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
    AccountProgress,
    Frame,
    Held,
    PrefixDigests,
    RunDiff,
    account_part,
    final_report,
)
from protocols.run import account_of
from protocols.story.report.account import line_json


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


def is_tick_whole(run: Run, count: int) -> bool:
    """Whether the run is simulated to the end of the tick that has the last of so many events."""
    events = run.events
    return run.done or not count or (count < len(events) and events[count - 1].at < events[-1].at)


def _fault_rows(run: Run, explained: int, sent: int, max_events: int) -> AccountProgress:
    """In place of `account_part`: the faults among the first `sent` events, without results."""
    if not sent:
        return AccountProgress(None, explained, explaining=False)
    tick = run.events[sent - 1].at
    if max_events and is_tick_whole(run, sent):
        account = account_of(run, sent)
        if account.part(tick, tick, max_events)["last"] == tick:
            rows = [one for one in account.at(tick).lines if one.number and one.seq < sent]
            lines = [line_json(one._replace(detail="", find_harm=False)) for one in rows]
            change = {"tick": 0, "title": "", "keep": 0, "lines": lines, "causes": []}
            part = {"first": 0, "last": tick, "changes": [change]}
            return AccountProgress(part, tick + 1, explaining=False)
    return AccountProgress(None, 0, explaining=True)


class FrameWriter:
    """Writes the frames that lead from a list of events, or from nothing, to a run."""

    def __init__(
        self, run: Run, base: Held | None, digests: PrefixDigests, held_since: int | None
    ) -> None:
        self.run = run
        self.diff = RunDiff(base, run, unjudged_from=held_since)
        self.account = account_part if held_since is None else _fault_rows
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
