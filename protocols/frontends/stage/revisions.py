"""Tracks the scenario that one client has open, and begins a revision of its run for each change.

>>> from protocols import parse
>>> revisions = Revisions()
>>> revisions.open(parse("two-phase-commit/?n=3"))
>>> revisions.add("crash:p1@1")
>>> revisions.stream.turn(10).revision
2
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Final

from protocols.frontends.stage.diff import Claim, Held
from protocols.frontends.stage.kept_run import KeptRun
from protocols.frontends.stage.note_steps import StepsRequest
from protocols.frontends.stage.rolling_run import KEPT_EVENTS, RollingRun
from protocols.frontends.stage.stream import FIRST_EVENTS, Lender, RunStream, StartedRun
from protocols.frontends.stage.view_windows import ViewWindow, first_laid_out
from protocols.kernel.common.errors import NotEnabled
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.run import Run, omit_layouts

CLAIMS_KEPT: Final = 16
"""of the latest frames of a live run. A client that undoes quickly has not read the last few"""

FirstStart = Callable[[Scenario, Claim | None, int | None], StartedRun | None]
"""May give the run for a client that has none yet, from its scenario, claim and playhead."""


def branch_or_start(scenario: Scenario, before: Run | None) -> StartedRun:
    """Returns a branch of `before` for the scenario, or a new run if `before` is None."""
    return StartedRun(*before.branch(scenario)) if before else StartedRun(Run(scenario), 0)


def _start_live(scenario: Scenario, before: Run | None) -> StartedRun:
    if isinstance(before, RollingRun):
        return StartedRun(*before.branch(scenario))
    return StartedRun(RollingRun(scenario), 0)


class Revisions:
    """Tracks one client's scenario, its run, and what the client has of that run.

    No method simulates. The caller makes the turns of `stream` and reports each with `advanced` or
    `failed`. A server that shares or times runs brings its own `start` and `simulate`. A live run
    grows in place, so it does not come from `start`. For `lender`, and for `near`, the client's
    playhead, see RunStream.
    """

    def __init__(
        self,
        start: Callable[[Scenario, Run | None], StartedRun] = branch_or_start,
        simulate: Callable[[Run, int], bool] = Run.extend,
        start_first: FirstStart = lambda *_: None,
        lender: Lender = lambda _: None,
    ) -> None:
        self.revision = 0
        self.scenario: Scenario | None = None
        self.run: Run | None = None
        self.held: Held | None = None
        self.stream: RunStream | None = None
        self._latest: RunStream | None = None  # stays when it is done, for `extend`
        self._received: Claim | None = None  # of a run that was forgotten
        # How many events of `held`, and ticks of its account, a client with that claim has.
        self._claims: dict[Claim, tuple[int, int]] = {}
        self._follows_playhead = False
        self._start = start
        self._simulate = simulate
        self._start_first = start_first
        self._lender = lender

    def open(
        self,
        scenario: Scenario,
        have: int = 0,
        digest: str = "",
        near: int | None = None,
        tick: int | None = None,
    ) -> None:
        """Begins a revision for a client that says it has `have` events with that digest.

        The client's playhead stays at `tick`, so the first frame of a live run can end there.
        """
        base, self.held = self.held, None  # unknown until the claim is checked
        effect_at = None if tick is None else tick + 1
        if not have:
            self._begin(scenario, None, None, near, effect_at)
        elif base and (shared := self._claims.get(Claim(have, digest))):
            self.held = Held(base.run, *shared)
            self._begin(scenario, self.held, None, near, effect_at)
        else:
            self._begin(scenario, base, Claim(have, digest), near)

    def add(self, intervention: str, near: int | None = None) -> None:
        """Adds an intervention, given as in a link. Raises Refused."""
        scenario = self._opened().add(intervention)
        self._edit(scenario, near, getattr(parse_intervention(intervention), "at", None))

    def remove(self, intervention: str, near: int | None = None) -> None:
        """Removes an intervention, given as in a link. Raises Refused."""
        self._edit(self._opened().remove(intervention), near)

    def extend(self, until: int) -> None:
        """Lets a live run go on up to this tick, in the same revision. Raises Refused."""
        before = self._opened()
        self.scenario = before.extended(until)
        if until > before.until:
            self._resume().until = until

    def move(self, near: int) -> None:
        """Asks for the run up to a little after the first `near` events. Raises Refused."""
        self._resume().move(near)

    def lay_out(self, number: int) -> None:
        """Asks for the state views around the event with this number. Raises Refused."""
        stream = self._resume()
        stream.window = ViewWindow(number, stream.window)

    def shorten(self, tick: int) -> None:
        """Asks for the short version that the account has left out in this tick. Raises Refused."""
        self._resume().short_ticks.append(tick)

    def draw_notes(self, command: Mapping[str, Any]) -> None:
        """Asks for the steps of the notes in a command `steps`. Raises Refused."""
        self._resume().notes = StepsRequest(command)

    def advanced(self, stream: RunStream) -> None:
        """Notes that the stream has made a turn, and that the client gets its frame."""
        self.run, self.held = stream.run, stream.held
        self._note_claim(stream)
        if stream.is_finished:
            self.stream = None

    def failed(self, stream: RunStream) -> None:
        """Drops the run, whose simulation has raised an exception. The next command starts anew."""
        self.stream = self._latest = self.run = None
        self.held, self._claims = stream.held, {}

    def forget(self) -> None:
        """Forgets the run, to save memory. The next command has it simulated again."""
        if self._latest:
            self._received = self._latest.received
        self.stream = self._latest = self.run = self.held = None

    def _note_claim(self, stream: RunStream) -> None:
        if not (stream.opened and isinstance(stream.run, RollingRun)):
            self._claims = {}
            return
        if stream.kept:
            (count, ticks), stream.kept = stream.kept, None
            before = self._claims.items() if count else ()
            self._claims = {claim: (min(a, count), min(b, ticks)) for claim, (a, b) in before}
        # A claim does not show whether the client has read the frames that have only an account.
        _, explained = self._claims.pop(claim := stream.received, (0, stream.explained))
        self._claims[claim] = stream.sent, explained
        if len(self._claims) > CLAIMS_KEPT:
            del self._claims[next(iter(self._claims))]

    def _opened(self) -> Scenario:
        if self.scenario is None:
            raise NotEnabled("No scenario is open on this socket.", "Open one first.")
        return self.scenario

    def _resume(self) -> RunStream:
        if self._latest is None:
            claim = self._received
            near = (claim.have if claim else 0) if self._follows_playhead else None
            self._begin(self._opened(), self.held, claim, near)
        assert self._latest
        self.stream = self._latest
        return self.stream

    def _edit(self, scenario: Scenario, near: int | None, effect_at: int | None = None) -> None:
        """Begins a revision, unless the scenario is unchanged because the edit was made before."""
        if scenario != self.scenario:
            self._begin(scenario, self.held, None, near, effect_at)

    def _begin(
        self,
        scenario: Scenario,
        base: Held | None,
        claim: Claim | None,
        near: int | None,
        effect_at: int | None = None,
    ) -> None:
        last, start = self.run, _start_live if scenario.live else self._start

        def started() -> StartedRun:
            before = last
            if before is None and base is None:
                return self._start_first(scenario, claim, near) or start(scenario, None)
            if isinstance(before, KeptRun):  # other clients read it too
                before = RollingRun.branch_of(before, before.scenario)[0]
            if before is not None and before.scenario == scenario:
                return StartedRun(before, len(before.events))
            if isinstance(before, RollingRun):  # its branch inherits this
                omit_layouts(before, first_laid_out(near))
            return start(scenario, before)

        self.scenario = scenario
        self.revision += 1
        # The playhead of a live run may be anywhere after the change, and must not jump back.
        is_change = base is not None or effect_at is not None
        first = KEPT_EVENTS if scenario.live and is_change else FIRST_EVENTS
        self.stream = RunStream(
            self.revision, started, base, claim, first, self._simulate, lender=self._lender
        )
        self.stream.near, self._follows_playhead = near, near is not None
        self.stream.effect_at = effect_at if scenario.live else None
        self._latest, self._received = self.stream, None
