"""Finds the step at which a deliberate bug leads to a harm, by replays with the bug in some steps.

The bug at a node is needed if the harm vanishes without it, and suffices if the harm occurs with
the bug at no other node. Only a step of such a node is ever named.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from typing import Final, NamedTuple

from protocols.kernel.common.twins import identity
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event
from protocols.story.bug.partial_replay import Deviation, HasBug, PartialReplays
from protocols.story.bug.without_bug import without_bug
from protocols.story.readers.annotations import Annotations
from protocols.story.readers.journal import Shown
from protocols.story.readers.muted import muted
from protocols.story.readers.situation import ProblemKey

REPLAYED_EVENTS_MAX: Final = 12_000
"""of all replays for one harm together"""
SITUATION_COST: Final = 4
"""the events that one event counts for if only the situation shows the harm, and no property"""


class BugStep(NamedTuple):
    """The event of the step, and a sentence for what the correct handler does there, if any."""

    seq: int
    without_bug: str


class _TooCostly(Exception):
    """The replays have used up REPLAYED_EVENTS_MAX."""


class _Trials:
    """Says whether the harm occurs with the bug in some steps; None if a replay cannot tell."""

    def __init__(self, replays: PartialReplays, problem: ProblemKey, events: list[Event]) -> None:
        self._replays, self._problem, self._length = replays, problem, len(events)
        self._is_violation = _violates(events, problem)
        self._cost = 1 if self._is_violation else SITUATION_COST
        self._left = REPLAYED_EVENTS_MAX - len(events)

    def harms(self, has_bug: HasBug) -> bool | None:
        if self._left < self._cost * self._length:
            raise _TooCostly
        events = self._replays.events(has_bug, self._left // self._cost)
        self._left -= self._cost * (self._length if events is None else len(events))
        return None if events is None else self.shows_harm(events)

    def shows_harm(self, events: list[Event]) -> bool:
        if self._is_violation:
            return _violates(events, self._problem)
        annotations = Annotations(self._replays.machine, events)
        annotations.beside(len(events) - 1)
        shown = (one.question for one in annotations.journal if isinstance(one, Shown))
        return self._problem.is_among(question and question.problem for question in shown)


def _violates(events: Sequence[Event], problem: ProblemKey) -> bool:
    violations = (event for event in events if event.kind == "property-violated")
    return any(dict(event.more)["property"] in problem.broken[:1] for event in violations)


def bug_step(scenario: Scenario, problem: ProblemKey, end: int, tick: int | None) -> BugStep | None:
    """Finds the step before the event `end` that leads to the problem; None if none is certain.

    The problem begins in `tick`. None stands for a liveness property that the run does not reach.
    """
    if scenario.protocol.mutation not in scenario.protocol.mutations:
        return None
    if scenario.mended().protocol.places.keys() != scenario.protocol.places.keys():
        return None
    with muted(type(scenario.protocol)):
        replays = PartialReplays(scenario, tick)
        if (run := replays.with_deviations(REPLAYED_EVENTS_MAX // 4)) is None:
            return None
        events, deviations = run
        trials = _Trials(replays, problem, events)
        try:
            found = _decisive(trials, events, [one for one in deviations if one.seq <= end])
        except _TooCostly:
            return None
        return found and BugStep(found.seq, without_bug(replays.machine, found))


def _decisive(
    trials: _Trials, events: list[Event], deviations: list[Deviation]
) -> Deviation | None:
    # The bug may lie outside the handlers, such as in a property or in the first state.
    if not (deviations and trials.shows_harm(events)) or trials.harms(_at(set())) is not False:
        return None
    acting = dict.fromkeys(identity(one.call.node) for one in deviations)
    for node in acting:
        if trials.harms(_at(others := acting.keys() - {node})) is False:
            return _last_needed_step(trials, deviations, node, others)
    for node in acting:
        if trials.harms(_at({node})):
            return _last_needed_step(trials, deviations, node, set())
    return None


def _last_needed_step(
    trials: _Trials, deviations: list[Deviation], node: str, others: set[str]
) -> Deviation:
    """Finds the node's first step after which the harm occurs even if it is correct from then on.

    The nodes `others` keep the bug.
    """
    steps = [one for one in deviations if identity(one.call.node) == node]

    def is_enough(place: int) -> bool:
        calls = {one.call for one in steps[: place + 1]}
        return bool(trials.harms(lambda call: call in calls or identity(call.node) in others))

    return steps[bisect_left(range(len(steps) - 1), True, key=is_enough)]


def _at(nodes: set[str]) -> HasBug:
    return lambda call: identity(call.node) in nodes
