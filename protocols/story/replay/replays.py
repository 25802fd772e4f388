"""Replays variants of a run, each only as far as it is asked for, and their common past once.

For example, a question needs tick 30 of a live run without its crash, so a replay simulates up to
there and stops. If the next question needs tick 35, the same replay simulates five more ticks.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from math import inf
from operator import attrgetter
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.limits import memo_values_max, ticks_max
from protocols.kernel.common.pauses import pause
from protocols.kernel.common.twins import identity
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.common_past import is_ahead
from protocols.kernel.simulation.event import Event, channel_of
from protocols.kernel.simulation.property_check import is_idle
from protocols.kernel.simulation.simulation import Simulation
from protocols.kernel.simulation.world_state import World
from protocols.story.facts.account import Held, Step, Weight
from protocols.story.facts.violations import is_only_pending
from protocols.story.readers.muted import may_print, muted
from protocols.story.readers.network_views import Moments
from protocols.story.readers.situation import ProblemKey, SituationReader
from protocols.story.readers.step_labels import StepLabels
from protocols.story.readers.steps import held_by, sending_of, step_of
from protocols.views.past import ROUTINE, Past

REPLAYS_KEPT: Final = 6
REPLAYS_KEPT_FOR_CAUSES: Final = 40
"""while a problem lasts; five faults have 32 subsets"""
NEAR_TICKS: Final = 64
"""before those that a question needs, which a replay keeps for other questions"""
CHECKPOINT_TICKS: Final = 16
CHECKPOINTS_KEPT: Final = 5
"""of one replay: so many of the latest, and as many from just before a fault"""
_AT: Final = attrgetter("at")


class Unanswered(Exception):
    """Says that a replay has too many events, or that the protocol's code raises an exception."""


class TurnOver(Exception):
    """Says that the replays have used up their `allowance`.

    The caller asks the same question again, and the replays go on where they stopped.
    """


class Tick(NamedTuple):
    """Describes a replay at the end of a tick, after `length` events.

    `problems` were shown during the tick, and `problem` is at its end. `latest` has the last tick
    of each kind of step. `deeds` are the tick's messages, requests, decisive steps and changes
    of holders. `state` has all that later ticks depend on.
    `steps` are those of honest nodes and of twins, which do what their labels say; `decisive`
    ones are honest. `pending` says why a liveness property is not reached.
    `covered` is the problem behind a violation that is over, but still shown.
    """

    at: int
    length: int
    problem: ProblemKey | None
    holders: Mapping[str, Held]
    latest: Mapping[tuple[str, ...], int]
    used: Mapping[AnyFault, int]
    pending: str | None
    is_idle: bool
    state: tuple[object, ...]
    sentence: str  # of the situation
    covered: ProblemKey | None
    problems: tuple[ProblemKey | None, ...] = ()
    steps: tuple[Step, ...] = ()
    decisive: tuple[Step, ...] = ()
    deeds: frozenset[object] = frozenset()

    @property
    def channels(self) -> Iterator[tuple[str, str]]:
        """Yields the sender and the receiver of each message of this tick."""
        for deed in self.deeds:
            match deed:
                case (_, (str(sender), str(receiver)), _):
                    yield sender, receiver
                case _:
                    pass


class Checkpoint(NamedTuple):
    """Holds a run between two ticks, after `length` events. Nobody changes its parts."""

    length: int
    world: World
    situation: SituationReader


class Variant(NamedTuple):
    """Holds a scenario, and its interventions by their texts."""

    scenario: Scenario
    do: Mapping[str, Intervention]

    @property
    def settings(self) -> tuple[object, ...]:
        """Gives all in which two variants of a run may differ, apart from their interventions."""
        return self.scenario.protocol.mutation, self.scenario.network, self.scenario.live


class Replay:
    """Simulates one variant of a run, as far as it is asked for.

    It follows only the situation and the steps: state views would cost many times as much.
    It knows what happens from the tick `since` on.
    """

    def __init__(
        self,
        variant: Variant,
        owner: Replays,
        start: Checkpoint | None,
        parent: Replay | None,
        since: int,
    ) -> None:
        """Starts at `start`, which is a checkpoint of `parent` or else of the run itself.

        Long before the tick `since`, it looks for no steps and keeps no ticks.
        """
        scenario, machine = variant.scenario, owner.machine_for(variant.scenario)
        self.variant, self._owner, self._has_failed = variant, owner, False
        past = start.situation.moments.past.copy() if start else Past(machine)
        past.keep_no_messages()
        if start:
            self._situation = start.situation.copy(start.situation.moments.copy(past))
        else:
            moments = Moments(past, (scenario.network.lo, scenario.network.hi))
            self._situation = SituationReader(moments, is_live=owner.is_live)
        at_start = scenario._replace(until=-1) if scenario.live else scenario
        self._simulation = Simulation(at_start, machine, start.world if start else None)
        world = self._simulation.live.world
        world.ended = ""
        if start and not parent and machine is not owner.machine:
            states = world.states.items()
            world.states = {n: machine.number(n, owner.machine.state(one)) for n, one in states}
        self.past, self._labels = past, StepLabels(type(scenario.protocol))
        self.reached = world.now  # the last tick that is known
        self.checkpoints: list[Checkpoint] = []
        self.ticks: list[Tick] = [self._tick(start.length if start else 0, self._holders(), {})]
        if parent:
            self.checkpoints = [one for one in parent.checkpoints if one.world.now <= world.now]
            self.ticks = (
                parent.ticks[: bisect_right(parent.ticks, world.now, key=_AT)] or self.ticks
            )
        is_near = world.now >= since - NEAR_TICKS
        self.since = self.ticks[0].at + 1 if is_near else since - NEAR_TICKS

    def at(self, tick: int) -> Tick:
        """Simulates up to this tick, and gives the last one so far in which anything happens.

        Raises Unanswered or TurnOver.
        """
        tick, owner = min(tick, ticks_max), self._owner
        while self.reached < tick and self.ticks[-1].length <= owner.events_max:
            self._go_on(tick)
        found = self.ticks[bisect_right(self.ticks, tick, key=_AT) - 1]
        if found.length > owner.events_max:
            raise Unanswered
        return found

    def between(self, first: int, last: int) -> Iterator[Tick]:
        """Yields those of these ticks in which anything happens, and simulates as they are read."""
        first, last = max(first, 0), min(last, ticks_max)
        while first <= last:
            stop = min(max(first + 1, self.reached), last)
            self.at(stop)
            start, end = (bisect_right(self.ticks, one, key=_AT) for one in (first - 1, stop))
            yield from self.ticks[start:end]
            first = stop + 1

    def _go_on(self, tick: int) -> None:
        """Simulates up to the tick, the next checkpoint or the end of the turn."""
        simulation, owner = self._simulation, self._owner
        scenario, world = self.variant.scenario, simulation.live.world
        if self._has_failed or world.ended.startswith("limit"):
            raise Unanswered
        if owner.allowance <= 0:
            raise TurnOver
        regular = ((self.reached + 1) // CHECKPOINT_TICKS + 1) * CHECKPOINT_TICKS - 1
        fork = next((one - 1 for one in owner.onsets if one - 1 > self.reached), regular)
        stop = min(tick, regular, fork)
        if scenario.live:
            simulation.raise_until(stop)
        self._has_failed = True
        try:
            with muted(type(scenario.protocol)):
                while not simulation.done and owner.allowance > 0:
                    self._advance()
        except Interrupted:
            owner.forget()  # this replay has stopped in the middle of a tick
            raise
        except Exception, SystemExit:
            self.reached = max(self.reached, self.ticks[-1].at)
            return
        self._has_failed = False
        if scenario.live and world.ended == "horizon":
            self.reached = simulation.live.until
            if self.reached in (regular, fork):
                self._remember()
        elif world.ended and not world.ended.startswith("limit"):
            self.reached = ticks_max

    def _advance(self) -> None:
        simulation, before = self._simulation, self.ticks[-1]
        events, start = simulation.events, len(simulation.events)
        simulation.advance()
        if len(events) == start:
            return
        self._owner.allowance -= len(events) - start
        steps, problems = self._read(events, start, before.length - start)
        has_changes = any(one.state or one.kind not in ROUTINE for one in events[start:])
        holders, latest = self._holders() if has_changes else before.holders, before.latest
        if events[start].at < self.since:
            self.ticks.clear()
        if steps:
            steps = [
                s for s in steps if s.label or s.weight < Weight.HOLDER or s.nodes[0] in holders
            ]
            latest = {**latest, **{one.kind: one.at for one in steps}}
        deeds: set[object] = {
            (one.kind, channel_of(one) if self.past.twins else (one.sender, one.receiver), one.body)
            for one in events[start:]
            if one.message
        }
        deeds.update(
            (identity(one.nodes[0]), one.label) for one in steps if one.weight >= Weight.DECISIVE
        )
        if has_changes:
            deeds.update(one.name for one in events[start:] if one.kind == "request-made")
            deeds.update(holders.items() ^ before.holders.items())
        true = self.past.liars.union(self.past.twins)  # traitors whose own steps are true
        told = tuple(s for s in steps if s.is_honest or identity(s.nodes[0]) in true)
        decisive = tuple(one for one in told if one.is_honest and one.weight >= Weight.DECISIVE)
        tick = self._tick(before.length + len(events) - start, holders, latest)._replace(
            problems=tuple(problems), steps=told, decisive=decisive, deeds=frozenset(deeds)
        )
        self.ticks.append(tick)
        if self.variant.scenario.live:  # only the end of a run looks back
            events.clear()

    def _read(
        self, events: Sequence[Event], start: int, offset: int
    ) -> tuple[list[Step], list[ProblemKey | None]]:
        past, situation, moments = self.past, self._situation, self._situation.moments
        scenario, steps, problems = self.variant.scenario, [], []
        is_kept, sent, delivery = events[start].at >= self.since, set(), None
        for number in range(start, len(events)):
            pause()
            event = events[number]
            delivery = event if event.kind == "message-delivered" else delivery
            if (
                is_kept
                and event.kind == "message-sent"
                and (event.node, type(event.body)) not in sent
            ):
                sent.add((event.node, type(event.body)))
                steps.append(sending_of(past, event, offset + number, delivery))
            is_labelled = is_kept and self._may_have_label(event)
            if (node := event.node) and (is_labelled or event.state):
                state, held = past.states.get(node, ()), held_by(past, node)
                past.read(event)
                words = self._labels.read(past, state, event, 0) if is_labelled else {}
                if step := step_of(past, event, offset + number, words, held):
                    steps.append(step)
            elif not past.skip(event):
                if is_only_pending(scenario.protocol, event, is_live=scenario.live):
                    continue
                past.read(event)
            if not moments.skip(event):
                if event.by or event.kind not in ROUTINE:
                    situation.note(event)
                if moments.read(events, number) and situation.read(events, number):
                    problems.append(situation.problem)
        return steps, problems

    def _may_have_label(self, event: Event) -> bool:
        if event.kind != "message-delivered" or event.state:
            return self._labels.concerns(event)
        return self._labels.of_idle_step(self.past, event) is not None

    def _holders(self) -> dict[str, Held]:
        past = self.past
        return {one: held for one in past.machine.places if (held := held_by(past, one)).name}

    def _tick(
        self, length: int, holders: Mapping[str, Held], latest: Mapping[tuple[str, ...], int]
    ) -> Tick:
        live, situation = self._simulation.live, self._situation
        world, names = live.world, situation.moments.pending
        verdicts = zip(live.scenario.protocol.properties, world.verdicts, strict=False)
        pending = next((why for p, why in verdicts if why and p.name in names), None)
        state = (*world.states.values(), *world.timers, *world.timers.values(), *world.flights)
        used, problem, rests = dict(world.used), situation.problem, is_idle(live) and length > 0
        said = situation.shown.get("text", "")
        now, covered = world.now, situation.covered
        return Tick(
            now, length, problem, holders, latest, used, pending, rests, state, said, covered
        )

    def _remember(self) -> None:
        kept, length, situation = self.checkpoints, self.ticks[-1].length, self._situation
        if not length or (kept and kept[-1].length == length):
            return
        copied = situation.copy(situation.moments.copy(self.past.copy()))
        kept.append(Checkpoint(length, self._simulation.snapshot(), copied))
        ticks, old = [one.world.now for one in kept], len(kept) - CHECKPOINTS_KEPT
        forks = sorted({bisect_right(ticks, onset - 1) - 1 for onset in self._owner.onsets})
        if old > 0:
            kept[:old] = [kept[at] for at in forks if 0 <= at < old][-CHECKPOINTS_KEPT:]


Snapshots = Callable[[], Iterable[Checkpoint]]
"""Gives those of the run itself, the latest first. At none of them are the nodes idle."""


class Replays:
    """Keeps the replays that a run and its branches share. No result depends on what it has kept.

    Its user sets `allowance`, the events that may still be replayed in this turn, `events_max`, the
    most events of one replay, and `onsets`, the ticks at which variants may begin to differ.
    """

    def __init__(self, machine: StateMachine, *, is_live: bool) -> None:
        """Takes the state machine of the run that is being explained, and whether it is live."""
        self.machine, self.is_live = machine, is_live
        self.allowance, self.events_max = inf, 0
        self.onsets: Sequence[int] = ()
        self._kept: list[Replay] = []  # the one that was used last at the end
        self._used: set[Replay] = set()  # since the last `trim`
        self._machines: dict[str, StateMachine] = {}

    def machine_for(self, scenario: Scenario) -> StateMachine:
        """Gives the state machine for a replay, which is the run's own if they can share it.

        A protocol that prints gets another: a step cached by a replay would not print in the run.
        """
        protocol = scenario.protocol
        if protocol.mutation == self.machine.protocol.mutation and not may_print(type(protocol)):
            return self.machine
        if protocol.mutation not in self._machines:
            self._machines[protocol.mutation] = StateMachine(protocol)
        return self._machines[protocol.mutation]

    def of(self, variant: Variant, since: int, run: Variant, snapshots: Snapshots) -> Replay:
        """Gives a replay that knows the ticks from `since` on, and how things stood before."""
        settings, texts = variant.settings, variant.do.keys()
        alike = [one for one in self._kept if one.variant.settings == settings]
        same = (one for one in alike if one.since <= since and one.variant.do.keys() == texts)
        found = max(same, key=lambda one: one.reached, default=None)
        if found is None or found.reached < since - 1:
            start, parent = self._start(variant, alike, since, ticks_max)
            if run.settings == variant.settings:
                own = _common((one for one in snapshots() if one.world.now < since), run, variant)
                if own and (start is None or own.length > start.length):
                    start, parent = own, None
            if found is None or (start and start.length > found.ticks[-1].length):
                self._kept.append(found := Replay(variant, self, start, parent, since))
        self._used.add(found)
        self._kept.remove(found)
        self._kept.append(found)
        return found

    def past_at(self, replay: Replay, tick: int, run: Variant, snapshots: Snapshots) -> Past:
        """Gives the nodes of a replay at the end of a tick."""
        replay.at(tick)
        start, parent = self._start(replay.variant, [replay], tick + 1, tick)
        if start is None and run.settings == replay.variant.settings:
            start = _common(
                (one for one in snapshots() if one.world.now <= tick), run, replay.variant
            )
        again, allowance = Replay(replay.variant, self, start, parent, tick), self.allowance
        self.allowance = inf  # nobody keeps this replay, so it could not go on in the next turn
        try:
            again.at(tick)
        finally:
            self.allowance = allowance
        return again.past

    def trim(self, *, has_problem: bool) -> None:
        """Drops the replays that were used longest ago.

        During a question, that might undo the work of its earlier turns.
        """
        del self._kept[
            : -(REPLAYS_KEPT_FOR_CAUSES if has_problem else max(REPLAYS_KEPT, len(self._used)))
        ]
        self._used.clear()
        if sum(one.weight for one in self._machines.values()) > memo_values_max:
            self.forget()

    def forget(self) -> None:
        """Frees all that was kept."""
        self._kept, self._machines = [], {}

    def _start(
        self, variant: Variant, others: Iterable[Replay], since: int, tick: int
    ) -> tuple[Checkpoint | None, Replay | None]:
        """Finds the latest checkpoint up to the tick that the variant shares, and its replay."""
        best, parent = None, None
        planned = max((getattr(one, "at", 0) for one in variant.do.values()), default=0)
        for other in others:
            later = [
                one
                for one in reversed(other.checkpoints)
                if one.length > (best.length if best else 0) and one.world.now <= tick
                if other.since <= since or one.world.now < since
                # While the nodes are idle, verdicts depend on whether anything is planned.
                if planned > one.world.now or one.world.timers
            ]
            if later and (found := _common(later, other.variant, variant)):
                best, parent = found, other
        return best, parent


def _common(checkpoints: Iterable[Checkpoint], old: Variant, new: Variant) -> Checkpoint | None:
    """Finds the first of these checkpoints of one variant that the other one has too."""
    removed = old.do.keys() - new.do.keys()
    added = [new.do[text] for text in new.do.keys() - old.do.keys()]
    for one in checkpoints:
        begun = (*one.world.effective, *dict(one.world.undone))
        if removed.isdisjoint(begun) and all(is_ahead(a, one.world) for a in added):
            return one
    return None
