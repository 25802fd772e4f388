"""Sends one run to one client, frame by frame, while it is being simulated.

`diff.py` says which events the client can keep from the run before.

>>> from protocols import Run, parse
>>> run = Run(parse("two-phase-commit/?n=3"))
>>> stream = RunStream(1, lambda: StartedRun(run, 0), base=None)
>>> len(stream.turn(5).events), stream.state.name
(5, 'SENDING_EVENTS')
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from enum import Enum, auto
from hashlib import sha256
from typing import Any, Final, NamedTuple

from protocols.frontends.stage.diff import Claim, Entry, Held, RunDiff
from protocols.frontends.stage.digests import continued_digest
from protocols.frontends.stage.kept_links import KeptLink
from protocols.frontends.stage.kept_run import BorrowedRun, KeptRun
from protocols.frontends.stage.note_steps import StepsRequest, step_json
from protocols.frontends.stage.rolling_run import FAR_SPACING, RollingRun
from protocols.frontends.stage.short_versions import short_fields, short_json
from protocols.frontends.stage.view_windows import ViewWindow, first_laid_out, whole_views
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.common_past import is_ahead
from protocols.run import (
    Run,
    account_of,
    annotations_of,
    caption_steps,
    count_after_tick,
    omit_layouts,
)
from protocols.story.captions.declared import captions_of
from protocols.story.report.account import is_full, line_json
from protocols.story.report.protocol_json import header

FIRST_EVENTS: Final = 64
"""events in the first frame of a run, few so that it is shown soon"""
AHEAD_TICKS: Final = 60
"""ticks beyond the client's playhead at which a long run stops for now"""
LONG_TICKS: Final = 1_000
"""a run that has no more ticks left is sent to its end"""
SHORT_EVENTS: Final = 200
"""a run with an end and no more events gets its account in one frame"""


class StartedRun(NamedTuple):
    """Holds a run to simulate, and how many first events it certainly shares with its origin.

    The origin is the run that it was branched from. With `link`, the run is that link's, and other
    clients read it too.
    """

    run: Run
    common: int
    link: KeptLink | None = None


Lender = Callable[[Scenario], KeptRun | None]
"""Finds a run of somebody else's that has much in common with a live scenario."""


def borrowed_run(source: KeptRun, scenario: Scenario, near: int | None) -> RollingRun:
    """Makes a client's own branch, with as much of `source` as its playhead `near` needs."""
    needed = len(source.events)
    if near is not None and near < needed:
        tick = source.events[near].at + AHEAD_TICKS
        if tick < scenario.until - LONG_TICKS:
            needed = count_after_tick(source, tick)
    return BorrowedRun.branch_of(source, scenario, needed)[0]


class Frame(NamedTuple):
    """Carries a part of a run: the client keeps its first `keep` events and appends `events`.

    `digest` is that of the whole list so far. The first frame of a revision has a header, the last
    one is done and has a report. Each frame of a live run has its `until`, and more frames follow
    when that is raised. The `account` takes replays, so it follows the events, mostly in frames of
    its own, without a report; `explaining` says that more of it is to come. In the first frame it
    says from which tick on the account of the revision before is replaced.

    `partial`: the run is done only as far as the client's playhead needs it. `views` has the state
    views of events that came without them, and `short` a short version that was left out. `steps`
    answers a request for the steps of notes.
    """

    revision: int
    keep: int
    events: list[Entry]
    digest: str
    done: bool
    header: dict[str, Any] | None
    report: dict[str, Any] | None
    until: int | None = None
    account: dict[str, Any] | None = None
    explaining: bool = False
    partial: bool = False
    views: dict[str, Any] | None = None
    steps: dict[str, Any] | None = None
    short: dict[str, Any] | None = None


def final_report(run: Run) -> dict[str, Any]:
    """Returns the report, in which no intervention that is still to come counts as ineffective."""
    report = run.report()
    if not run.done:
        later = {str(one) for one in run.scenario.do if is_ahead(one, run.world)}
        report["ineffective"] = [one for one in report["ineffective"] if one["text"] not in later]
    return report


class AccountProgress(NamedTuple):
    """Holds a part of the account if it has changes, the next tick, and whether more is to come."""

    part: dict[str, Any] | None
    explained: int
    explaining: bool


def account_part(
    run: Run, explained: int, sent: int, max_events: int, playhead: int = 0
) -> AccountProgress:
    """Computes the next part of the account, from the tick `explained` on.

    It ends at the latest with the last tick that is whole among the first `sent` events. Harms
    that are over before the tick `playhead` come without their short versions.
    """
    events = run.events
    last = events[sent - 1].at if sent else -1
    is_whole = events[sent].at > last if sent < len(events) else run.done
    last -= not is_whole
    if last < explained:
        return AccountProgress(None, explained, explaining=False)
    if not max_events and captions_of(run.scenario):  # they must not delay the first diagram
        return AccountProgress(None, explained, explaining=True)
    account = account_of(run, sent)
    part = account.part(explained, last, max_events)
    by_tick = {change["tick"]: change for change in part["changes"]}
    ticks, with_causes = (
        range(explained, part["last"] + 1),
        {t for t in by_tick if by_tick[t]["causes"]},
    )
    for tick, fields in short_fields(run, ticks, with_causes, min(playhead, last)).items():
        by_tick.setdefault(tick, account.unchanged_at(tick)).update(fields)
    for step in caption_steps(run, ticks):
        change = by_tick.setdefault(step.tick, account.unchanged_at(step.tick))
        change.setdefault("captions", []).append(step_json(step))
    part["changes"] = [by_tick[tick] for tick in sorted(by_tick)]
    return AccountProgress(part if part["changes"] else None, part["last"] + 1, part["last"] < last)


def is_tick_whole(run: Run, count: int) -> bool:
    """Says whether the tick of the last of the first `count` events is simulated to its end."""
    events = run.events
    return run.done or not count or (count < len(events) and events[count - 1].at < events[-1].at)


def fault_rows(run: Run, explained: int, sent: int, max_events: int) -> AccountProgress:
    """Lists the faults among the first `sent` events, without their results.

    It replaces `account_part` while a class must not see what the faults did.
    """
    if not sent:
        return AccountProgress(None, explained, explaining=False)
    tick = run.events[sent - 1].at
    if max_events and is_tick_whole(run, sent):
        account = account_of(run, sent)
        if account.part(tick, tick, max_events)["last"] == tick:
            rows = [one for one in account.at(tick).lines if one.key and one.seq < sent]
            lines = [
                line_json(one._replace(detail="", warning="", find_harm=False)) for one in rows
            ]
            change = {"tick": 0, "title": "", "keep": 0, "lines": lines, "causes": []}
            part = {"first": 0, "last": tick, "changes": [change]}
            return AccountProgress(part, tick + 1, explaining=False)
    return AccountProgress(None, 0, explaining=True)


class StreamState(Enum):
    """Names how far a RunStream has got. It takes the states in this order, and may skip some.

    After `move` or a higher `until`, the last two can lead back to SENDING_EVENTS. A window of
    state views is sent between other frames, and steps after them; neither changes the state.
    """

    NEW = auto()
    """There is no run yet. The first turn gets it from `begin`."""
    CHECKING_CLAIM = auto()
    """Turns simulate the events that the client says it has, and give no frame."""
    OPENING = auto()
    """The next frame is the first: it has the header, and says which old events stay."""
    SENDING_EVENTS = auto()
    """Frames add events, up to the run's end or as far as the playhead needs them."""
    SENDING_ACCOUNT = auto()
    """The events and the report are sent. Frames add the rest of the account."""
    DONE = auto()
    """The account is sent too."""


class RunStream:
    """Makes the frames of one revision of a client's run, at most one in each turn.

    `state` says how far it has got.

    `first`: the most events in the first frame. `simulate(run, count)` extends a run by about so
    many events: a server that counts or times them brings its own. `lender` saves a live run from
    simulating a past that it has forgotten, or a future to which the playhead jumps.

    `near` is the client's playhead, in events. The events far before it come without their state
    views and short versions, and those far after it only after `move`. With None, the client gets
    everything. Another thread may call `move`, set `until`, `window` and `notes`, and add to
    `short_ticks` during a turn.
    """

    def __init__(
        self,
        number: int,
        begin: Callable[[], StartedRun],
        base: Held | None,
        claim: Claim | None = None,
        first: int = FIRST_EVENTS,
        simulate: Callable[[Run, int], bool] = Run.extend,
        *,
        lender: Lender = lambda _: None,
    ) -> None:
        self.number = number
        self.begin: Callable[[], StartedRun] | None = begin
        self.base = base
        self.claim = claim
        self.first = first
        self.simulate = simulate
        self.lender = lender

        # Where the events come from.
        self.run: Run | None = None
        self.link: KeptLink | None = None  # while the client reads its run
        self.diff: RunDiff | None = None

        # What has been sent.
        self.opened = False  # whether the first frame is among it
        self.sent = 0  # events
        self.explained = 0  # ticks whose account has been sent
        self.kept: tuple[int, int] | None = None  # events and ticks that the first frame has left
        self._last: Frame | None = None  # the latest frame, without what is sent only once
        self._has_ended = False  # what an extension adds is all near the playhead
        self.volume = 0  # bytes of the events of `held` that its run keeps
        self._digest = sha256()

        # What the client asks for.
        self.near: int | None = None
        self._moves = self._moves_seen = 0
        self._near_tick: int | None = None  # once the run has got there
        self._shown_tick = 0
        self.window: ViewWindow | None = None  # the latest that the client has asked for
        self.notes: StepsRequest | None = None  # likewise
        self.short_ticks: deque[int] = deque(maxlen=1)  # likewise, of an omitted short version
        self.until = 0  # the tick to which the next turn extends a live run
        self.effect_at: int | None = None  # the tick at which the user waits to see a change

    @property
    def state(self) -> StreamState:
        """Derives the state from the run, the claim and the latest frame."""
        if self.run is None:
            return StreamState.NEW
        last = self._last
        if last is None:
            return StreamState.CHECKING_CLAIM if self.claim else StreamState.OPENING
        if not last.done:
            return StreamState.SENDING_EVENTS
        return StreamState.SENDING_ACCOUNT if last.explaining else StreamState.DONE

    @property
    def done(self) -> bool:
        """Says whether all events and the account have been sent."""
        return self.state is StreamState.DONE

    @property
    def held(self) -> Held | None:
        """Returns what the client has after all frames so far: before the first, the old list."""
        return Held(self.run, self.sent, self.explained) if self.run and self.opened else self.base

    @property
    def received(self) -> Claim:
        """Returns what the client would claim once it has read all frames so far."""
        return Claim(self.sent, self._digest.hexdigest())

    @property
    def is_finished(self) -> bool:
        """Says whether the client has all that it has asked for."""
        has_views = self.window is None or self.window.done
        has_steps = self.notes is None or self.notes.done
        return (
            self.done
            and not self._must_go_on()
            and has_views
            and has_steps
            and not self.short_ticks
        )

    @property
    def is_catching_up(self) -> bool:
        """Says whether the run has yet to reach the events that the client shows."""
        run = self.run
        return run is not None and len(run.events) < annotations_of(run).first_laid_out

    @property
    def has_shown_effect(self) -> bool:
        """Says whether the events up to `effect_at`, or else all of them, have been sent."""
        if self.run is None or self._last is None:
            return False
        tick = self.run.events[self.sent - 1].at if self.sent else -1
        return self._last.done or (self.effect_at is not None and tick >= self.effect_at)

    def move(self, near: int) -> None:
        """Notes a new playhead. A frame follows, even if the client lacks nothing."""
        self.near = near
        self._moves += 1

    def turn(self, count: int) -> Frame | None:
        """Simulates about `count` events at most, and returns the next frame if it is ready."""
        if self.state is StreamState.NEW:
            assert self.begin
            self.run, common, self.link = self.begin()
            self.begin = None  # it holds the old run
            self._settle_base(self.run, common)
            if not (self.link or self.base):
                self._skip_ahead(self.run)
        if self.link and (self._must_go_on() or not self.link.is_kept):
            self._leave_link()
        received = self.sent
        frame = self._turn(count)
        if self.link and self.done:  # now, so that the first change does not wait for it
            self._leave_link()
            if isinstance(self.run, RollingRun):
                self.run.forget(received)
                self.volume = sum(map(len, self.run.lines[self.run.forgotten : self.sent]))
        return frame

    def _turn(self, count: int) -> Frame | None:
        assert self.run
        last, window = self._last, self.window
        has_sent_events = self.state in (StreamState.SENDING_ACCOUNT, StreamState.DONE)
        rests = has_sent_events and not self._must_go_on()
        if last and window and not window.done and (rests or window.stop <= self.sent):
            # A client that waits for a frame takes silence for a lost connection.
            is_awaited = not (window.has_begun and has_sent_events)
            views = window.turn(self.run, self.sent, count)
            return last._replace(views=views) if views or is_awaited else None
        if last and self.short_ticks and (rests or self.short_ticks[0] < self.explained):
            tick = self.short_ticks.pop()
            return last._replace(short={"tick": tick, **short_json(self.run, tick)})
        if last and rests and self.done and (notes := self.notes) and not notes.done:
            steps = notes.turn(self.run)
            return last._replace(steps=steps) if steps else None
        if isinstance(self.run, RollingRun):
            self._forget_received(self.run)
        return self._account(self.run, last, count) if last and rests else self._events(count)

    def _events(self, count: int) -> Frame | None:
        assert self.run
        if self._moves != self._moves_seen and self.opened and not self.link:
            self._skip_ahead(self.run)
        if not isinstance(self.run, KeptRun):  # else the next turn leaves the link first
            self._follow_client(self.run)
        if self.state is StreamState.OPENING:
            count = min(count, self.first)
        self._simulate(self.run, count)
        if self.state is StreamState.CHECKING_CLAIM and not self._claim_settled(self.run):
            return None
        assert self.diff
        if self.state is StreamState.OPENING and self.diff.common < self.run.forgotten:
            # The client lacks events that the run has forgotten.
            scenario = self.run.scenario
            source = self.lender(scenario)
            self._go_on_with(
                borrowed_run(source, scenario, self.near) if source else RollingRun(scenario)
            )
            return self._turn(count)
        return self._frame(self.run, count)

    def _leave_link(self) -> None:
        """Stops reading a link. Copies a live link's run, which neither grows nor forgets."""
        self.link = None
        if isinstance(run := self.run, KeptRun):
            self._go_on_with(RollingRun.branch_of(run, run.scenario, self.sent)[0])

    def _skip_ahead(self, run: Run) -> None:
        wanted = max(self.near or 0, self.claim.have if self.claim else 0)
        far = len(run.events) + FAR_SPACING
        if isinstance(run, RollingRun) and wanted > far:
            source = self.lender(run.scenario)
            if source and source.shared_count(run.scenario) > far:
                near = None if self.near is None else wanted
                self._go_on_with(borrowed_run(source, run.scenario, near))

    def _go_on_with(self, run: RollingRun) -> None:
        """Switches to another run of the same scenario, which has all the events that were sent."""
        if self.run and self.run.done and len(run.events) == len(self.run.events):
            run.extend(1)  # finds that it is done
        self.run = run
        # Its account may go beyond the tick up to which the client's old one is still right.
        self.base = self.base._replace(explained=0) if self.base and not self.opened else None
        self._differ(run, 0)

    def _must_go_on(self) -> bool:
        is_extended = self.run is not None and self.until > self.run.scenario.until
        return is_extended or self._moves != self._moves_seen

    def _follow_client(self, run: Run) -> None:
        if self.until > run.scenario.until:
            run.raise_until(self.until)
        if (moves := self._moves) != self._moves_seen:
            self._moves_seen, self._near_tick = moves, None
        near = None if self._has_ended else self.near
        if near is not None and self.claim:
            near = self.claim.have
        if isinstance(run, RollingRun):
            omit_layouts(run, first_laid_out(near))

    def _is_far_enough(self, run: Run) -> bool:
        near = None if self._has_ended else self.near
        if near is None or self.claim or run.done or len(run.events) <= near:
            return False
        if self._near_tick is None:
            self._near_tick = run.events[near].at
        # Whether a moved timer is a key moment is open until its original tick has passed.
        needed = max([self._near_tick + AHEAD_TICKS, *run.world.moved.values()])
        return needed <= run.world.now < run.scenario.until - LONG_TICKS

    def _first_shown_tick(self, run: Run) -> int:
        """It is noted before the run can forget that event."""
        number = first_laid_out(self.near)
        if number and run.forgotten < (count := min(number, len(run.events))):
            self._shown_tick = run.events[count - 1].at
        return self._shown_tick if number else 0

    def _forget_received(self, run: RollingRun) -> None:
        """Lets the run forget the events that the client has.

        This comes before a turn, whose frame is lost if a newer command replaces the stream.
        """
        run.forget(min(self.claim.have, len(run.events)) if self.claim else self.sent)

    def _settle_base(self, run: Run, common: int) -> None:
        """Chooses the list that the run is compared with.

        A claim that is true of the old list becomes that base. Any other claim stays, and later
        turns check it against this run.
        """
        if self.claim and self.base and self.base.has(self.claim):
            self.base = Held(self.base.run, self.claim.have)
            self.claim = None
        elif self.claim:
            self.base = None
        self._differ(run, common)

    def _differ(self, run: Run, common: int) -> None:
        self.diff = RunDiff(self.base, run, common)
        self.base = self.diff.base

    def _simulate(self, run: Run, count: int) -> None:
        assert self.diff
        known = self.sent if self.opened else self.diff.common
        if self.claim:
            known = len(run.events)
        if self.state is StreamState.OPENING and self.effect_at is not None:
            # The consequences take longer, and follow in the next frame.
            while len(run.events) < known + count and not run.done:
                if len(run.events) > known and run.events[-1].at >= self.effect_at:
                    return
                self.simulate(run, 1)
        waiting = len(run.events) - known
        if waiting < count and not run.done and not self._is_far_enough(run):
            self.simulate(run, count - waiting)

    def _claim_settled(self, run: Run) -> bool:
        """Checks the claim once enough is simulated, and says whether it has done so.

        A true claim becomes the base. After a false one the client gets the whole run.
        """
        assert self.claim is not None
        have = self.claim.have
        if len(run.events) < have and not run.done:
            return False
        whole = Held(run, len(run.events)).has(self.claim)
        self.base, self.claim = Held(run, have) if whole else None, None
        self._differ(run, have)
        return True

    def _frame(self, run: Run, count: int) -> Frame:
        assert self.diff
        first = not self.opened
        keep = self.diff.common_start() if first else self.sent
        writer = self.link or self.diff
        entries, upto = writer.entries(keep, min(len(run.events), keep + count))
        self._hash(run, upto)
        self.opened, self.sent = True, upto
        partial = self._is_far_enough(run) and upto == len(run.events)
        is_last = partial or (run.done and upto == len(run.events))
        kept_account = self._keep(run, keep) if first else None
        # The effect of a change must not wait for replays, but an extension needs no second frame.
        account, self.explained, explaining = account_part(
            run, self.explained, upto, count * self._has_ended, self._first_shown_tick(run)
        )
        if is_last:
            self._has_ended = not partial
            self.base, self.diff = None, RunDiff(None, run)  # the old run may be freed
        laid_out = annotations_of(run).first_laid_out
        frame = Frame(
            revision=self.number,
            keep=keep,
            events=entries,
            digest=self._digest.hexdigest(),
            done=is_last,
            header=header(run.scenario) if first else None,
            report=final_report(run) if is_last else None,
            until=run.scenario.until if run.scenario.live else None,
            account=account or kept_account,
            explaining=explaining,
            partial=partial,
            views=whole_views(run, laid_out) if max(keep, 1) <= laid_out < upto else None,
        )
        self._last = frame._replace(
            keep=upto, events=[], header=None, report=None, views=None, account=None
        )
        return frame

    def _keep(self, run: Run, count: int) -> dict[str, Any] | None:
        """Notes that the client keeps `count` events, and the account adopted with them.

        Returns an empty part that says where this account ends, or None if nothing of it stays.
        """
        if self.base and count and isinstance(run, RollingRun):
            self.explained = min(self.base.explained, account_of(run, 0).told_until + 1)
        self.kept = count, (first := self.explained)
        return {"first": first, "last": first - 1, "changes": []} if first else None

    def _account(self, run: Run, last: Frame, count: int) -> Frame | None:
        account, explained, explaining = account_part(
            run, self.explained, self.sent, count, self._first_shown_tick(run)
        )
        is_short = self.sent <= SHORT_EVENTS and not run.scenario.live
        if account and explaining and is_short and not is_full(account["changes"]):
            return None
        self.explained = explained
        if not account and explaining == last.explaining:
            return None
        self._last = last._replace(explaining=explaining)
        return self._last._replace(account=account)

    def _hash(self, run: Run, upto: int) -> None:
        """Continues the digest up to the event `upto`, and updates `volume`."""
        if isinstance(run, RollingRun):
            self._digest = run.hash_of(upto)
            # A link's run counts only once, however many read it.
            self.volume = 0 if self.link else sum(map(len, run.lines[run.forgotten : upto]))
            return
        start = self.sent if self.opened else 0
        self._digest = continued_digest(self._digest, run, start, upto)
        self.volume += sum(map(len, run.lines[start:upto]))
