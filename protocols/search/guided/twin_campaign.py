"""The guided search with twins: which nodes they are, their sides, and partitions between those.

Two copies do harm only if they come to differ, and if their sides do not learn of that in time. So
most runs give each side half of each role, and cut the sides off from each other.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from functools import cached_property
from itertools import chain
from typing import Final, Literal, NamedTuple

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.twins import Sides, identity
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.scenario import Scenario, lifelines
from protocols.search.counterexample.twins import twin_nodes, twins_of, without_twins
from protocols.search.guided.allowance import Allowance
from protocols.search.guided.campaign import SEEDS, Campaign
from protocols.search.guided.disturbances import WEIGHTS, Actions
from protocols.search.guided.requests import Requests
from protocols.search.guided.steered_run import Checkpoint, SteeredRun
from protocols.search.random_walk.random_stream import RandomStream

FRESH_PERCENT: Final = 50
"""stretches that ignore the archive, whose features say nothing about the sides"""
SIMPLE_EVENTS: Final = 8_000
"""events at the beginning in which all do, and no sides change: such runs are easy to follow"""
AS_GIVEN_EVENTS: Final = 16_000
"""events at the beginning in which all runs continue the scenario's own, if it has twins"""
AS_GIVEN_PERCENT: Final = 15
"""of the later fresh runs, those that do"""
USUAL_PERCENT: Final = 80
"""how often a random choice is the more promising one, such as sides of equal size"""
LATE_PERCENT: Final = 40
"""runs whose twins begin after tick 0: a coordinator must first hear from both sides"""
LAG_TICKS: Final = 30
"""the delay between the sides, where no partition is allowed"""
EARLY_TICKS: Final = 8
"""ticks within which such twins begin, and moved requests are made"""


class TwinRules(NamedTuple):
    """A run has at `most` so many twins, or those of the scenario if they are more.

    `asked` says which nodes get further requests. A traitor can make up its own.
    """

    most: int
    asked: Literal["nobody", "twins", "all"]


class TwinCampaign(Campaign):
    """The nodes that are twins in the scenario are twins in every run."""

    def __init__(
        self, scenario: Scenario, wanted: list[int], allowance: Allowance, rules: TwinRules
    ) -> None:
        """Looks for violations of the properties with these numbers."""
        super().__init__(scenario, wanted, allowance)
        self._rules, self._given = rules, twin_nodes(scenario)

    def _start(self, stream: RandomStream) -> Checkpoint:
        is_fresh = self.events < SIMPLE_EVENTS or stream.happens(FRESH_PERCENT)
        return self._beginning(stream) if is_fresh else super()._start(stream)

    def _beginning(self, stream: RandomStream) -> Checkpoint:
        if self._given and (self.events < AS_GIVEN_EVENTS or stream.happens(AS_GIVEN_PERCENT)):
            return self._as_given
        scenario, nodes = self._scenario, self._random_nodes(stream)
        sides = _random_sides(scenario.protocol, nodes, stream)
        seed = scenario.seed if stream.happens(USUAL_PERCENT) else stream.below(SEEDS)
        tick = stream.below(EARLY_TICKS) if stream.happens(LATE_PERCENT) else 0
        twins = (do.Twin(node, sides, tick) for node in nodes)
        return Checkpoint(seed, (*self._other_interventions(stream), *twins))

    @cached_property
    def _as_given(self) -> Checkpoint:
        """The scenario's own run up to its last twin. These events do not count for its length."""
        start = Checkpoint(self._scenario.seed, self._scenario.do)
        tick = twins_of(self._scenario)[-1].at
        if tick == 0:
            return start
        run = SteeredRun(self._scenario, self._machine, self._allowance, start)
        while run.world.now < tick and run.advance():
            self._machine.taken.clear()
        return run.checkpoint("")._replace(events=0)

    def _random_nodes(self, stream: RandomStream) -> list[str]:
        most = self._rules.most
        count = most if stream.happens(USUAL_PERCENT) else stream.below(most + 1)
        others = (node for node in self._machine.places if node not in self._given)
        return [*self._given, *stream.shuffled(others)][: max(count, len(self._given))]

    def _other_interventions(self, stream: RandomStream) -> Iterator[Intervention]:
        """The scenario's own. Requests may move, and make room for new ones."""
        are_moved = stream.happens(50)
        for one in without_twins(self._scenario).do:
            if not (are_moved and isinstance(one, do.Request)):
                yield one
            elif self._rules.asked != "all":
                yield one._replace(at=stream.below(EARLY_TICKS))

    def _actions(self, run: SteeredRun, stream: RandomStream) -> Actions:
        requests = self._requests_in(run.live.scenario)
        return _TwinActions(run, requests, stream, may_change_sides=self.events >= SIMPLE_EVENTS)

    def _requests_in(self, scenario: Scenario) -> Requests:
        nodes = {"nobody": [], "twins": twin_nodes(scenario), "all": list(self._machine.places)}
        asked = [copy for copy in lifelines(scenario) if identity(copy) in nodes[self._rules.asked]]
        found = {
            name: [
                (copy, args) for node, args in takers for copy in asked if identity(copy) == node
            ]
            for name, takers in self._requests.items()
        }
        return {name: takers for name, takers in found.items() if takers}


class _TwinActions(Actions):
    """Mostly keeps the sides apart, and sometimes changes them."""

    def __init__(
        self, run: SteeredRun, requests: Requests, stream: RandomStream, *, may_change_sides: bool
    ) -> None:
        super().__init__(run, requests, stream)
        self._twins = twins = twins_of(run.live.scenario)
        traitors = {one.node for one in twins}
        self._honest = [node for node in self._nodes if node not in traitors]
        if twins and self._honest and may_change_sides:
            self._kinds += [self._change_sides] * stream.choice(WEIGHTS)
        self._keeps_apart = bool(twins) and stream.happens(USUAL_PERCENT)

    def begin(self) -> None:
        super().begin()
        if self._keeps_apart and not self._run.world.cut:
            self._separate_sides()

    def repair(self, restarts_percent: int, heals_percent: int = 100) -> None:
        super().repair(restarts_percent, 0 if self._keeps_apart else heals_percent)

    def _partition(self) -> None:
        if not self._keeps_apart:
            super()._partition()

    def _change_sides(self) -> None:
        """One node goes over to the other copy of each twin, or all nodes do."""
        run, tick, last = self._run, self._run.world.now + 1, self._twins[-1]
        if tick <= last.at:
            return
        is_one = self._stream.happens(USUAL_PERCENT)
        moved = [self._one_of(self._honest)] if is_one else self._honest
        sides = _sides(self._honest, set(last.sides[1]).symmetric_difference(moved))
        self._twins = [do.Twin(node, sides, tick) for node in run.world.twins]
        run.plan(*self._twins)

    def _separate_sides(self) -> None:
        """The twins are in neither group, so each copy still reaches its side."""
        run, last = self._run, self._twins[-1]
        sides = _sides(self._honest, last.sides[1])
        cut = do.Cut(sides, False, max(run.world.now + 1, last.at))
        if not all(sides) or cut in run.done:
            return
        if run.allows(Fault.PARTITION):
            run.plan(cut)
        elif run.allowance.delay is None and run.world.now < 0:
            run.set_lag(do.Lag(sides, False, LAG_TICKS))


def _sides(honest: list[str], second: Container[str]) -> Sides:
    first = tuple(node for node in honest if node not in second)
    return first, tuple(node for node in honest if node in second)


def _random_sides(protocol: Protocol, twins: list[str], stream: RandomStream) -> Sides:
    roles: dict[type, list[str]] = {}
    for node in stream.shuffled(one for one in protocol.places if one not in twins):
        roles.setdefault(protocol.places[node].seat.role, []).append(node)
    honest = list(chain.from_iterable(roles.values()))
    if stream.happens(USUAL_PERCENT):
        return _sides(honest, honest[stream.below(2) :: 2])
    return _sides(honest, [node for node in honest if stream.happens(50)])
