"""A run: its events with their bytes and digest, its snapshots, and its branches.

A changed scenario does not simulate the common beginning again: the branch resumes from the last
snapshot before the tick at which the change first has an effect.
"""

from __future__ import annotations

from array import array
from bisect import bisect_left, bisect_right
from collections.abc import Generator, Iterator, Mapping
from functools import partial
from hashlib import sha256
from typing import Any, Final, Self

from protocols.kernel.authoring.preset import Caption
from protocols.kernel.common.event_kinds import ARRIVALS, PROPERTY_EVENTS, SENT_OR_WITHHELD
from protocols.kernel.common.garbage import collecting_rarely
from protocols.kernel.common.limits import snapshots_max, ticks_max
from protocols.kernel.common.pauses import pause
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.link_notes import Declared, is_tick_key
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event, canonical_with_end, honest_name
from protocols.kernel.simulation.simulation import Simulation, simulate
from protocols.kernel.simulation.world_state import World
from protocols.story.captions.declared import captions_of, describes
from protocols.story.captions.extent import extent_of
from protocols.story.captions.notes import Part, declares_pictures, merged, steps_of_notes
from protocols.story.captions.steps import CaptionStep, step_of, within_run
from protocols.story.facts.violations import is_only_pending
from protocols.story.readers.annotations import Annotations
from protocols.story.readers.journal import Named, Shown
from protocols.story.replay.replays import Checkpoint
from protocols.story.report.account import RunAccount
from protocols.story.report.cut import cut_sentence, is_cut
from protocols.story.report.run_report import report
from protocols.story.short_version.dependencies import Window
from protocols.story.short_version.short_version import (
    BEFORE_CAUSE_EVENTS,
    WINDOW_EVENTS,
    ShortVersion,
    short_version,
    with_subjects,
)
from protocols.story.words.events import EventNarrator
from protocols.story.words.lies import depends_on_status
from protocols.views.view_state import ViewState

SNAPSHOT_EVERY: Final = 64
Snapshot = tuple[int, World]


class Run:
    """The run of one scenario, simulated as far as it was asked for."""

    forgotten = 0
    """how many of the first events are no longer kept; see frontends/stage/rolling_run.py"""
    _keeps_readers = False
    """whether each snapshot has a checkpoint of the annotations, from which a replay can begin"""

    def __init__(self, scenario: Scenario, machine: StateMachine | None = None) -> None:
        """Simulates nothing yet. A run with a state machine of its own can use another thread."""
        self.scenario = scenario
        self._begin(Simulation(scenario, machine), [])

    def _begin(self, simulation: Simulation, snapshots: list[Snapshot]) -> None:
        self._simulation = simulation
        self._snapshots = snapshots
        self._spacing = SNAPSHOT_EVERY
        self._snapshot_due = (snapshots[-1][0] if snapshots else 0) + SNAPSHOT_EVERY
        self._lines: list[bytes] = []
        self._ends = array("I")
        self._narrator = EventNarrator(self.scenario.protocol)
        scenario = self.scenario
        replay = partial(simulate, scenario.extended(ticks_max)) if scenario.live else None
        live = simulation.live
        annotations = self._annotations = Annotations(
            live.machine,
            live.events,
            replay,
            delay_min=scenario.network.lo,
            delay_max=scenario.network.hi,
            seed=scenario.seed,
            effective=live.world.effective,
            moved={*live.schedule.delays, *live.schedule.delivers, *live.schedule.copies},
        )
        starts = partial(_replay_starts, snapshots, annotations)
        self._account = RunAccount(live, annotations, starts if self._keeps_readers else tuple)

    @property
    def events(self) -> list[Event]:
        """What has happened so far."""
        return self._simulation.live.events

    @property
    def done(self) -> bool:
        """Whether the run has ended."""
        return self._simulation.done

    @property
    def machine(self) -> StateMachine:
        """The state machine that this run and its branches share."""
        return self._simulation.live.machine

    @property
    def world(self) -> World:
        """The state at the end of what has been simulated."""
        return self._simulation.live.world

    def extend(self, max_events: int) -> bool:
        """Simulates whole ticks until there are about `max_events` more events; False if over."""
        events, simulation = self.events, self._simulation
        goal = len(events) + max_events
        while len(events) < goal and not simulation.done:
            if self._is_snapshot_due():
                self._remember()
            simulation.advance()
        return not self.done

    def raise_until(self, until: int) -> None:
        """Lets a live run go on up to this tick. This changes `scenario`, so nobody else may use
        the run under its old text. Raises Refused.
        """
        self._simulation.raise_until(until)
        self.scenario = self._simulation.live.scenario

    def finish(self) -> Run:
        """Simulates to the end."""
        with collecting_rarely():
            while self.extend(1_000):
                pass
        return self

    @property
    def lines(self) -> list[bytes]:
        """The canonical bytes of each event."""
        for line, end in map(canonical_with_end, self.events[len(self._lines) :]):
            self._lines.append(line)
            self._ends.append(end)
            pause()
        return self._lines

    def deeds(self, start: int, stop: int | None) -> bytes:
        """The bytes of these events without their sentences, one event per line."""
        lines = self.lines[start:stop]
        ends = self._ends[start:stop]
        opened = b"}\n".join([line[:end] for line, end in zip(lines, ends, strict=True)])
        return opened and opened + b"}"

    def tell(self, number: int) -> str:
        """A sentence for the event with that number."""
        event, scenario = self.events[number], self.scenario
        if event.kind == "node-turned" and (lie := substitute_lie(self, number)) is not None:
            return self._narrator.turn_with_other_lie(event, lie)
        if event.node:
            return self._narrator.tell(event, scenario.do)
        if event.kind in PROPERTY_EVENTS:
            return "".join(_verdict(self, number))
        if event.kind == "run-ended" and is_cut(self.world):
            return cut_sentence(scenario, self.world)
        if event.kind == "run-ended" and dict(event.more)["reason"] == "goal":
            violated = (_of(one) for one in self.events if one.kind == "property-violated")
            if name := next(violated, ""):
                return self._narrator.end_after_violation(name)
        return self._narrator.tell(event, self.scenario.do)

    @property
    def texts(self) -> list[str]:
        """A sentence for each event."""
        return [self.tell(number) for number in range(len(self.events))]

    def beside(self, number: int) -> dict[str, Any]:
        """What the page shows beside an event: `status`, what its node is, `waits`, what it waits
        for, `situation`, `survived` and `tries`, if they have changed, `instance`, one that begins,
        `arrow`, the look and the phase of its message, `note` and `marks`, what stands at the
        lifelines, `views`, what it changes in the state views, `recalls`, the event that its reason
        refers to, `between`, the events that contradict each other in a violation, and `unjudged`,
        the properties that have nothing to judge. `fitting_lie`, `could_lie`, `honest_label` and
        `presses` are about named lies. `instead` says what an honest node would send in place of
        any lie, and `quorum` whom a deciding step has counted. None of it depends on later events.

        Raises ProtocolBug where the protocol fails to say what a node is or waits for, or how
        to label a message or a step.
        """
        try:
            return self._annotations.beside(number)
        except (Exception, SystemExit) as error:
            self._simulation.live.raise_bug("in a label, or in what a node is or waits for", error)

    def situation_at(self, number: int) -> dict[str, Any] | None:
        """The situation after the event with that number, as `beside` last gave it; or None.

        A problem also has its `causes`, which takes replays, and their `way_out` if it has
        none that removes them.
        """
        number = range(len(self.events))[number]
        besides = map(self.beside, range(number, -1, -1))
        found = next((one["situation"] for one in besides if "situation" in one), None)
        if found is None or "asked" not in found:
            return found
        causes = account_of(self, number + 1).causes(number, self.events[number].at)
        return {**found, "causes": causes, "way_out": causes["way_out"] or found["way_out"]}

    def views_at(self, number: int) -> dict[str, ViewState]:
        """The state views that are shown after the event with that number, by their ids."""
        self.beside(number)
        return self._annotations.views_at(number)

    def digest(self, count: int | None = None) -> str:
        """The sha256 of what the first `count` events (by default all) do, without sentences."""
        return str(self.hash_of(len(self.events) if count is None else count).hexdigest())

    def hash_of(self, count: int) -> Any:
        """The digest as hashlib's object, which can be continued."""
        return sha256(self.deeds(0, count))

    def report(self) -> dict[str, Any]:
        """Counts, properties, nodes, fault budget, interventions without effect, and the end."""
        return dict(report(self._simulation.live, self._unjudged_after(len(self.events))))

    def _unjudged_after(self, count: int) -> dict[str, str]:
        world, properties = self.world, self.scenario.protocol.properties
        all_failed = len(world.crashed) >= len(self.machine.places)
        if not (world.traitors or all_failed or any(one.premise for one in properties)):
            return {}
        try:
            return self._annotations.unjudged_after(count)
        except (Exception, SystemExit) as error:
            self._simulation.live.raise_bug("in what a node is or waits for", error)

    def branch(self, other: Scenario) -> tuple[Run, int]:
        """The run of another scenario, resumed from a snapshot of this one if possible.

        Also returns how many of the first events the two certainly have in common.
        """
        effect = self._first_effect(other)
        usable = [one for one in self._snapshots if effect is None or one[1].now < effect]
        # What a look ahead has found depends on later interventions too.
        usable = [one for one in usable if one[1].earliest_end < 0]
        if not usable or effect == 0:
            return Run(other), 0
        made, count = self._resumed(self, other, usable), usable[-1][0]
        made._adopt(self, count)
        return made, count

    @classmethod
    def _resumed(cls, source: Run, other: Scenario, snapshots: list[Snapshot]) -> Self:
        """At the last of the snapshots. The caller then lets it adopt the common events."""
        count, world = snapshots[-1]
        made = object.__new__(cls)
        made.scenario = other
        simulation = Simulation(other, source.machine, world, source.events[:count])
        made._begin(simulation, snapshots)
        made._spacing = source._spacing
        made._snapshot_due = count + source._spacing
        made._narrator = source._narrator
        made._account.adopt(source._account, world.now)
        return made

    def _adopt(self, other: Run, count: int) -> None:
        """Takes over what another run has derived from the first `count` events, which both share.

        This run must not have derived anything yet.
        """
        self._lines, self._ends = other._lines[:count], other._ends[:count]
        self._annotations.adopt(other._annotations, count)

    def _window(self, start: int, stop: int) -> Window:
        """Gives these events with their annotations, also if the run has forgotten them."""
        return Window(self.machine, self.events, self.beside, start, stop)

    def _part(self, first: int, last: int, copy: list[Any]) -> Generator[None, None, Part]:  # noqa: ARG002
        """Gives these ticks and more before them. A run that has forgotten them takes turns, and
        leaves in `copy` the run that has them, with which the next part may go on.
        """
        yield from ()
        window = Run._window(self, self.forgotten, count_after_tick(self, last))
        return Part(window, self.views_at, partial(short_version_at, self))

    def _is_snapshot_due(self) -> bool:
        return len(self.events) >= self._snapshot_due

    def _remember(self) -> None:
        self._snapshots.append((len(self.events), self._simulation.snapshot()))
        if len(self._snapshots) >= snapshots_max:
            del self._snapshots[::2]
            self._spacing *= 2
        self._snapshot_due = self._snapshots[-1][0] + self._spacing

    def _first_effect(self, other: Scenario) -> int | None:
        """The first tick at which the other scenario may differ; None if it does not so far."""
        mine = self.scenario
        if mine._replace(do=(), until=1) != other._replace(do=(), until=1):
            return 0
        changed = changed_interventions(mine, other)
        ticks = [tick for one in changed if (tick := self._effect(one)) is not None]
        if mine.until != other.until:
            ticks.append(min(mine.until, other.until))
        return min(ticks, default=None)

    def _effect(self, one: do.Intervention) -> int | None:
        match one:
            case do.Drop(name):
                return self._when(ARRIVALS, name)
            case do.Delay(name, _) | do.Deliver(name, _):
                return self._when(SENT_OR_WITHHELD, name.partition("*")[0])
            case do.Copy(name, _) | do.Say(name, _):
                return self._when(SENT_OR_WITHHELD, name)
            case do.Crash(_, _, after) | do.PowerLoss(_, _, after) if after:
                return self._when(SENT_OR_WITHHELD, after)
            case do.Lag():
                return 0
            case do.Fire(timer, _):
                return self._when(frozenset({"timer-set"}), timer)
            case do.Choose(coin, _):
                return self._when(frozenset({"coin-tossed"}), coin)
            case _:
                return self._last_before(one.at)

    def _last_before(self, tick: int) -> int:
        """The last tick before this one with an event.

        Whether a run is quiet depends on what is planned, so a planned change has an effect from
        that tick.
        """
        place = bisect_left(self.events, tick, key=lambda event: event.at)
        return min(self._goal(), self.events[place - 1].at if place else tick)

    def _goal(self) -> int:
        """The first tick at which a goal was reached: the run goes on only for what is planned
        later.
        """
        if self.scenario.live:
            return ticks_max
        ends = {one.name for one in self.scenario.protocol.properties if one.ends}
        reached = (e.at for e in self.events if e.kind == "property-satisfied" and _of(e) in ends)
        return next(reached, ticks_max)

    def _when(self, kinds: frozenset[str], name: str) -> int | None:
        for event in self.events:
            if event.kind in kinds and name in (event.message, honest_name(event), _subject(event)):
                return event.at
        return None if self.done else self.world.now + 1


def account_of(run: Run, count: int) -> RunAccount:
    """Ready for the ticks of the first `count` events. A method of Run would be public."""
    if count:
        while count < len(run.events) and run.events[count].at == run.events[count - 1].at:
            count += 1
        run.beside(count - 1)
    return run._account


def short_version_at(run: Run, count: int) -> ShortVersion | None:
    """Gives the short version of the harm that is shown after `count` events; None without one."""
    if not count:
        return None
    began = account_of(run, count).harm_began(run.events[count - 1].at)
    if began is None or began.seq >= count:
        return None
    named = run._account.named_in(began.at, run.events[count - 1].at)
    return _with_named(run, began, [one for one in named if one.seq < count])


def short_version_in_tick(run: Run, tick: int) -> ShortVersion | None:
    """Gives that of the harm at the end of an annotated tick, if it begins or grows there."""
    began = run._account.harm_began(tick)
    if began is None:
        return None
    named = run._account.named_in(began.at, tick)
    short = _with_named(run, began, named)
    is_new = began.at == tick or any((one.at, one.seq) == (tick, short.seq) for one in named)
    return short if is_new else None


def _with_named(run: Run, began: Shown, all_named: list[Named]) -> ShortVersion:
    """Adds what the harm's sentence has named since it began."""
    short, known = short_version_of(run, began), run._account.short_versions
    for named in all_named:
        if short.events and began.seq < named.seq:
            if (key := (named.at, named.seq)) not in known:
                start = max(min(short.events) - BEFORE_CAUSE_EVENTS, named.seq - WINDOW_EVENTS, 0)
                window = run._window(start, named.seq + 1)
                known[key] = with_subjects(short, window, named.subjects)
            short = known[key]
    return short


def short_version_of(run: Run, began: Shown) -> ShortVersion:
    """Gives the short version of a harm that `RunAccount.harm_began` has found."""
    known, key = run._account.short_versions, (began.at, began.seq)
    if key not in known:
        onset = run._account.harm_onset(began)
        window = run._window(onset.first_event, onset.seq + 1)
        known[key] = short_version(run.scenario, window, onset)
    return known[key]


def caption_steps(run: Run, ticks: range | None = None) -> list[CaptionStep]:
    """Gives the steps in which its author explains the run, or those that end in these ticks.

    Only an unchanged preset has any. The run must have all events of the ticks.
    """
    captions, known = _fitting_captions(run), run._account.caption_steps
    places = [at for at, caption in enumerate(captions) if ticks is None or caption.tick in ticks]
    for place in range(len(known), max(places, default=-1) + 1):
        count = extent_of(captions, place, run.events).count
        short = short_version_at(run, count) if place == len(captions) - 1 else None
        known.append(step_of(captions, known, run._window(0, count), run.views_at, short)[0])
    return [known[place] for place in places]


def note_steps(run: Run, notes: Mapping[str, Declared]) -> list[CaptionStep]:
    """Gives the steps of the run with a link's notes. A note's step has its key and no text.

    Unless the notes declare pictures, the scenario's captions are among the steps.
    """
    work = note_steps_in_turns(run, notes)
    while True:
        try:
            next(work)
        except StopIteration as end:
            return list(end.value)


def note_steps_in_turns(
    run: Run, notes: Mapping[str, Declared]
) -> Generator[None, None, list[CaptionStep]]:
    """Does the same, and pauses often enough for others to use the thread."""
    last = run.events[-1].at
    names_faults = not all(map(is_tick_key, notes))
    lines = account_of(run, len(run.events)).at(last).lines if names_faults else []
    reached = max(last, run.scenario.until) if run.scenario.live and run.done else last
    made = yield from steps_of_notes(notes, lines, reached, partial(run._part, copy=[]))
    return merged(made, [] if declares_pictures(notes) else caption_steps(run))


def _fitting_captions(run: Run) -> tuple[Caption, ...]:
    if run._account.captions is None:
        if captions := captions_of(run.scenario):
            whole = run if run.done else Run(run.scenario, run.machine).finish()
            is_theirs = describes(captions, whole.digest())
            captions = within_run(captions, whole.events)[0] if is_theirs else ()
        run._account.captions = captions
    return run._account.captions


def report_without_premises(run: Run) -> dict[str, Any]:
    """For searches, which need only the statuses. No property has `judged`."""
    return dict(report(run._simulation.live, {}))


def why_unjudged(run: Run, number: int) -> str:
    """The reason, if the event satisfies a property that has nothing to judge; else empty."""
    event = run.events[number]
    if event.kind != "property-satisfied":
        return ""
    return run._unjudged_after(number % len(run.events) + 1).get(_of(event), "")


def substitute_lie(run: Run, number: int) -> str | None:
    """The lie of the node that this event turns, if the chosen one does not fit its status.

    It is empty if no lie fits.
    """
    chosen = dict(run.events[number].more)["strategy"]
    if not depends_on_status(run.scenario.protocol, chosen):
        return None
    fitting = run.beside(number).get("fitting_lie", chosen)
    return None if fitting == chosen else str(fitting)


def _verdict(run: Run, number: int) -> tuple[str, str]:
    event, scenario = run.events[number], run.scenario
    if is_only_pending(scenario.protocol, event, is_live=scenario.live):
        event = event._replace(kind="property-pending")
    return run._narrator.verdict(event, why_unjudged(run, number))


def with_untagged(run: Run, number: int, beside: dict[str, Any]) -> dict[str, Any]:
    """For the page, which has tags of its own: adds a verdict's sentence without its tag."""
    if run.events[number].kind not in PROPERTY_EVENTS:
        return beside
    return {**beside, "untagged": _verdict(run, number)[1]}


def count_after_tick(run: Run, tick: int) -> int:
    """How many events there are up to the end of the tick."""
    return bisect_right(run.events, tick, key=lambda event: event.at)


def _replay_starts(snapshots: list[Snapshot], annotations: Annotations) -> Iterator[Checkpoint]:
    for count, world in snapshots[:0:-1]:
        yield Checkpoint(count, world, annotations.situation_after(count))


def annotations_of(run: Run) -> Annotations:
    """For the front ends and pictures, as `account_of`."""
    return run._annotations


def omit_layouts(run: Run, count: int) -> None:
    """In a live run, `beside` omits the shapes of views for those of the first `count` events that
    nobody has asked about yet. `views_at` stays the same.
    """
    run._annotations.first_laid_out = count


def changed_interventions(old: Scenario, new: Scenario) -> list[do.Intervention]:
    """Those that only one of the two has."""
    before, after = ({str(one): one for one in each.do} for each in (old, new))
    return [(before | after)[text] for text in before.keys() ^ after.keys()]


def _of(event: Event) -> str:
    """The property that a property's event is about."""
    return str(dict(event.more)["property"])


def _subject(event: Event) -> str | None:
    return next((value for key, value in event.more if key in ("timer", "coin")), None)
