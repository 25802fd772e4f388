"""The guided search without time in one variant of a scenario."""

from __future__ import annotations

from functools import partial
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.handler import Requested
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.errors import ProtocolMistake
from protocols.kernel.execution.property_cache import CachedProperty
from protocols.kernel.execution.state_machine import GlobalState, StateMachine
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.guided.allowance import Allowance, Spent
from protocols.search.guided.archive import Archive
from protocols.search.guided.campaign import Suspect
from protocols.search.guided.novelty import Features
from protocols.search.guided.requests import declared_requests
from protocols.search.random_walk.random_stream import RandomStream
from protocols.search.untimed.inputs import Inputs
from protocols.search.untimed.moves import Moves, Network
from protocols.search.untimed.run import UntimedRun
from protocols.search.untimed.shrink import shortened
from protocols.search.untimed.to_scenario import to_scenario

MOVES: Final = (1, 2, 3, 5)
"""moves of a stretch"""
STEPS_MAX: Final = 400
"""steps of a run from which on it is not continued"""
MOVE_STEPS: Final = 3
FAULT_STEPS: Final = 5
"""steps that a move, and a request or fault, count as when the lengths of runs are compared"""


class Checkpoint(NamedTuple):
    """A run after `moves` moves. `focus` is the node that has just done something new."""

    run: UntimedRun
    spent: Spent
    network: Network = Network()
    focus: str = ""
    moves: int = 0


def can_be_untimed(scenario: Scenario, wanted: list[int], allowance: Allowance) -> bool:
    """Whether the allowed faults can make each untimed run happen, and it can violate anything."""
    protocol, network = scenario.protocol, scenario.network
    has_timers = any(place.seat.role.handlers.timers for place in protocol.places.values())
    return (
        allowance.delay is None
        and not protocol.rounds()
        and not float(network.loss)
        and (allowance.is_free(Fault.TIMER) or not has_timers)
        and (allowance.is_free(Fault.DROP) or not network.fifo)
        and any(protocol.properties[number].nature is not Nature.LIVENESS for number in wanted)
    )


class UntimedCampaign:
    """`events` counts the steps of all its runs."""

    def __init__(
        self,
        scenario: Scenario,
        wanted: list[int],
        allowance: Allowance,
        requests: list[Request] | None = None,
    ) -> None:
        """Looks for violations of the properties with these numbers, except liveness.

        With `requests`, the runs have no others.
        """
        self._scenario, self._allowance = scenario, allowance
        self._machine = machine = StateMachine(scenario.protocol)
        self._features = Features(machine)
        self._inputs = Inputs(machine, self._features, RandomStream(scenario.seed, "coins"))
        natures = machine.natures()
        self._properties = {
            n: CachedProperty(machine, n) for n in wanted if natures[n] is not Nature.LIVENESS
        }
        self._verdicts: dict[GlobalState, int | None] = {}
        self._requests = (
            declared_requests(scenario.protocol)
            if requests is None
            else [self._inputs.of(one.node, Requested(one.name, one.args)) for one in requests]
        )
        self.archive: Archive[Checkpoint] = Archive(self._features)
        self.events = 0

    def stretch(self, stream: RandomStream) -> Suspect | None:
        """Continues a run of the archive with a few random moves."""
        start = self.archive.draw(stream) or self._beginning(stream)
        run, broken = start.run.copy(), None
        moves = Moves(run, start.spent, self._requests, self.archive.visits, stream)
        moves.network, moves.focus = start.network, start.focus
        for number in range(stream.choice(MOVES)):
            self._move(run, moves, start.moves + number + 1, is_first=not number)
            broken = self._broken(run)
            if broken is not None or len(run.path) > STEPS_MAX:
                break
        self.events += len(run.path) - len(start.run.path)
        if broken is None:
            return None
        short = shortened(run, lambda one: self._broken(one) == broken)
        may_drop = self._allowance.is_free(Fault.DROP)
        return Suspect(to_scenario(self._scenario, short, may_drop=may_drop), broken)

    def _move(self, run: UntimedRun, moves: Moves, made: int, *, is_first: bool) -> None:
        """Makes a move. Its steps are offered to the archive, and at its end the nodes' states."""

        def checkpoint(node: str) -> Checkpoint:
            return Checkpoint(run.copy(), moves.spent, moves.network, node, made)

        def offer(node: str, *features: int) -> None:
            length = len(run.path) + MOVE_STEPS * made + FAULT_STEPS * moves.spent.total
            self.archive.offer(features, length, partial(checkpoint, node))

        changed: dict[str, None] = {}
        for node, feature in moves.move(is_first=is_first):
            changed[node] = None
            offer(node, feature)
        for node in changed:
            offer(node, *self._features.of_node(node, run.states))
        if changed:
            offer(node, self._features.of_all(run.states))

    def _beginning(self, stream: RandomStream) -> Checkpoint:
        spent, traitors = Spent(self._allowance), set()
        for _ in self._machine.places:
            node = stream.choice(list(self._machine.places))
            if node in traitors or not spent.allows(Fault.TRAITOR, node) or stream.happens(50):
                break
            traitors.add(node)
            spent = spent.with_fault(Fault.TRAITOR, node)
        run = UntimedRun(self._inputs, frozenset(traitors), fifo=self._scenario.network.fifo)
        return Checkpoint(run, spent)

    def _broken(self, run: UntimedRun) -> int | None:
        """A violated property. After an exception any: the simulation then reports it."""
        if run.has_failed:
            return next(iter(self._properties))
        situation = run.situation()
        if situation not in self._verdicts:
            violated = (n for n in self._properties if self._is_violated(n, situation))
            self._verdicts[situation] = next(violated, None)
        return self._verdicts[situation]

    def _is_violated(self, number: int, situation: GlobalState) -> bool:
        states = list(map(self._machine.state, situation.states))
        try:
            return self._properties[number].judge(situation, states) is not None
        except ProtocolMistake:
            return True
