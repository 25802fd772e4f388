"""The frames with which a room's run is sent, the same for all clients that have the same events.

A frame depends only on what a client has and how many events it may see, so for a whole class it is
written once. Nothing beyond that number is in it: no event, no end and no report. During a hold
it has no verdict on the latest events either, and of the account only the names of the faults.
No frame has captions: a class gets those one by one, as its host reaches them.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, NamedTuple, cast

from playground.features.rooms.model.frames import write
from playground.runs.wire.frames import trace_frame
from playground.runs.wire.view_shapes import CaptionStep
from protocols import Run, header
from protocols.frontends.stage import (
    Entry,
    Frame,
    Held,
    PrefixDigests,
    RunDiff,
    ShortPast,
    account_part,
    caption_steps,
    fault_rows,
    final_report,
    is_tick_whole,
    step_json,
)

SKIPPED_MIN_EVENTS: Final = 1_024
"""a client that lacks no more events before the playhead gets them all"""


class Progress(NamedTuple):
    """How many events of the run a client has been sent (None: not even the first frame, so it has
    its old list), and how many it may be sent (None: all, and the report at the end). `explained`:
    of how many ticks it has been sent the account. `near`: the playhead for which it takes a
    ShortPast, or is being sent one; else 0.
    """

    sent: int | None
    limit: int | None
    explained: int = 0
    near: int = 0


class RunFrame(NamedTuple):
    """A frame, how many events of the run a client has with it, and whether that is all.

    `explained` as in Progress. `explaining`: more of the account of these events is to come.
    `near`: that of the ShortPast whose rest is to come; else 0. `captions`: beside the last frame
    of the whole run, all its steps. They are not in `text`.
    """

    text: str
    upto: int
    done: bool
    explained: int
    explaining: bool
    near: int = 0
    captions: tuple[CaptionStep, ...] = ()


class FrameWriter:
    """Writes the frames that lead from a list of events, or from nothing, to a run."""

    def __init__(
        self,
        run: Run,
        base: Held | None,
        digests: PrefixDigests,
        held_since: int | None,
        past_for: Callable[[int], ShortPast],
    ) -> None:
        self.past_for = past_for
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
        if progress.near and (not first or progress.near - keep > SKIPPED_MIN_EVENTS):
            if known >= progress.near and (paused or is_tick_whole(self.run, progress.near)):
                if (past := self.past_for(progress.near)).length:
                    return self._of_past(past, progress)
            elif not self.run.done:
                if known:
                    self.run.beside(known - 1)  # in this turn, and not all at once in the last
                return None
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
        frame = self._frame(keep, entries, upto, is_first=first)._replace(
            done=done,
            report=final_report(self.run) if done else None,
            account=_without_captions(part),
            explaining=explaining,
        )
        steps = caption_steps(self.run) if done and not explaining else []
        captions = tuple(cast(CaptionStep, step_json(step)) for step in steps)
        text = write(trace=trace_frame(frame))
        return RunFrame(text, upto, done, explained, explaining, captions=captions)

    def _of_past(self, past: ShortPast, progress: Progress) -> RunFrame:
        keep = progress.sent or 0
        entries, upto = past.entries(keep)
        frame = self._frame(keep, [*entries], upto, is_first=progress.sent is None)
        near = progress.near if upto < past.length else 0
        return RunFrame(write(trace=trace_frame(frame)), upto, False, 0, False, near)

    def _frame(self, keep: int, entries: list[Entry], upto: int, *, is_first: bool) -> Frame:
        scenario = self.run.scenario
        return Frame(
            revision=0,
            keep=keep,
            events=entries,
            digest=self.digests.at(upto),
            done=False,
            header=header(scenario) if is_first else None,
            report=None,
            until=scenario.until if scenario.live else None,
        )


def _without_captions(part: dict[str, Any] | None) -> dict[str, Any] | None:
    if part is None:
        return None
    changes = [{key: one[key] for key in one if key != "captions"} for one in part["changes"]]
    return part | {"changes": changes}
