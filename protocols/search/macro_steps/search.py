"""The search by macro-steps: a node acts, some of the others hear of it, and all messages among
them are delivered.

Deep violations of consensus take dozens of messages but few decisions: which node times out or gets
a request, and which nodes it reaches. So a step of this search is one such decision with all
messages that follow from it. Between two steps nothing is in transit, except that one lost message
may still arrive late. (Charron-Bost, Schiper 2009: a round is determined by who hears of whom.)
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping
from heapq import heappop, heappush
from itertools import combinations
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault, HardwareFault, faults
from protocols.kernel.authoring.handler import (
    Received,
    Recovered,
    Requested,
    Started,
    Stimulus,
    TimedOut,
)
from protocols.kernel.authoring.property import Nature
from protocols.kernel.execution.property_cache import CachedProperty
from protocols.kernel.execution.state_machine import GlobalState, StateMachine
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.macro_steps.group_runs import GroupRuns, SentMessage
from protocols.search.macro_steps.symmetry import SymmetryReduction

POSITIONS_MAX: Final = 40_000
"""positions before the search gives up"""
EACH: Final = 1_000
"""positions between two reports of the progress"""
LATE_MAX: Final = 1
"""late messages in a run"""
LATE_COST: Final = 1
"""steps that a late message costs: paths without one come first"""
LATENESS: Final = faults(Fault.DROP, Fault.DELAY, Fault.DUPLICATE)
"""the faults that a protocol must support for late messages"""


class Late(NamedTuple):
    """A message of step number `since` arrives only now; if it did before, its copy does."""

    message: SentMessage
    since: int


class MacroStep(NamedTuple):
    """One step: which node acts, on which event, and which others it reaches. No event: a crash.

    `messages` are those that may still arrive later. `disk`: the crash is a power loss, or the
    restart is one with an empty disk.
    """

    node: str
    stimulus: Stimulus | Request | Late | None
    reached: tuple[str, ...] = ()
    messages: tuple[SentMessage, ...] = ()
    disk: bool = False


class Position(NamedTuple):
    """The configuration between two steps: a number for each node's state and timers, and sets as
    bits.
    """

    cells: tuple[int, ...]
    up: int
    crashed: int
    asked: int
    crashes: int
    returns: int
    late: int
    power_losses: int = 0
    wipes: int = 0


class QueueItem(NamedTuple):
    """A position to be visited: the cheapest comes first, then the one with the most requests made.

    `late`: visit it with a late message; everything else comes first.
    """

    cost: int
    idle: int
    number: int
    late: bool
    depth: int
    position: Position


class Result(NamedTuple):
    """The steps that violate a property, with its number, or how far the search is."""

    path: tuple[MacroStep, ...]
    broken: int
    positions: int
    depth: int


class MacroStepSearch:
    """Visits positions in the order of the steps and faults that they take."""

    def __init__(
        self, scenario: Scenario, budget: Mapping[AnyFault, int], wanted: list[int]
    ) -> None:
        """Looks for violations of the properties with these numbers, except liveness."""
        self.protocol = scenario.protocol
        self.machine = StateMachine(scenario.protocol)
        self.nodes = list(scenario.protocol.places)
        natures = self.machine.natures()
        self.wanted = [
            (i, CachedProperty(self.machine, i))
            for i in wanted
            if natures[i] is not Nature.LIVENESS
        ]
        asked = [one for one in scenario.do if isinstance(one, Request)]
        self.requests = sorted(asked, key=lambda one: one.at)
        self.most = (budget.get(Fault.CRASH, 0), budget.get(Fault.RECOVER, 0))
        self.power_losses_max = budget.get(HardwareFault.POWER_LOSS, 0)
        self.wipes_max = budget.get(HardwareFault.EMPTY_DISK, 0)
        orderly = scenario.network.fifo or not scenario.protocol.faults >= LATENESS
        self.late_max = 0 if orderly else LATE_MAX
        copies = not orderly and budget.get(Fault.DUPLICATE, 0) > 0
        self._groups = GroupRuns(self.machine, lost=not orderly, copies=copies)
        asks = [tuple(one[1:3] for one in self.requests if one.node == n) for n in self.nodes]
        self._symmetry = SymmetryReduction(self.machine.places, asks, self._look)
        self._theirs = [
            [i for i, one in enumerate(self.requests) if one.node == n] for n in self.nodes
        ]
        self._verdicts: dict[tuple[tuple[int, ...], int, int], int] = {}

    def search(self) -> Iterator[Result]:
        """Yields from time to time how far it is, and each path to a violation."""
        first = self._beginning()
        before: dict[Position, tuple[Position, MacroStep] | None] = {first: None}
        known = {self._canonical(first)}
        waiting = [QueueItem(0, 0, 0, late=False, depth=0, position=first)]
        while waiting and len(before) < POSITIONS_MAX:
            item = heappop(waiting)
            one, depth = item.position, item.depth
            if not item.late and one.late < self.late_max:
                heappush(waiting, item._replace(cost=item.cost + LATE_COST, late=True))
            steps = self._overdue(one, _path(before, one)) if item.late else self._successors(one)
            for macro_step, after in steps:
                if after in before or (like := self._canonical(after)) in known:
                    continue
                known.add(like)
                before[after] = (one, macro_step)
                if len(before) % EACH == 0:
                    yield Result((), -1, len(before), depth)
                broken = self._broken(after)
                if broken >= 0:
                    yield Result(_path(before, after), broken, len(before), depth)
                    continue
                cost, idle = item.cost + _price(macro_step), -after.asked.bit_count()
                heappush(waiting, QueueItem(cost, idle, len(before), False, depth + 1, after))

    def _beginning(self) -> Position:
        everyone = tuple(range(len(self.nodes)))
        fresh = self.machine.fresh
        cells = tuple(self._groups.cell(fresh[node], frozenset()) for node in self.nodes)
        for node in everyone:
            records = self._groups.count_records(cells)
            cells, _ = self._groups.run_until_quiet(node, Started(), everyone, cells, records)
        return Position(cells, (1 << len(everyone)) - 1, 0, 0, 0, 0, 0)

    def _look(self, cell: int) -> Hashable:
        state, timers = self._groups.inside(cell)
        return self.machine.state(state), timers

    def _canonical(self, one: Position) -> Hashable:
        """The same value for all positions that differ only in the names of equal nodes."""
        more = [
            (one.up >> node & 1, one.crashed >> node & 1, sum(one.asked >> i & 1 for i in theirs))
            for node, theirs in enumerate(self._theirs)
        ]
        used = (one.crashes, one.returns, one.power_losses, one.wipes)
        return self._symmetry.key(one.cells, more), used

    def _up(self, one: Position) -> list[int]:
        return [node for node in range(len(self.nodes)) if one.up >> node & 1]

    def _successors(self, one: Position) -> Iterator[tuple[MacroStep, Position]]:
        up = self._up(one)
        for node in up:
            for timer in sorted(self._groups.inside(one.cells[node])[1]):
                yield from self._reaching(one, node, TimedOut(timer), up)
        yield from self._requests(one, up)
        if one.crashes < self.most[0]:
            used = one._replace(crashes=one.crashes + 1)
            for node in up:
                yield MacroStep(self.nodes[node], None), self._down(used, node, Fault.CRASH)
        if one.returns < self.most[1]:
            for node in set(range(len(self.nodes))) - set(up):
                back = one._replace(up=one.up | 1 << node, returns=one.returns + 1)
                yield from self._reaching(back, node, Recovered(), sorted([*up, node]))
        if one.power_losses < self.power_losses_max:
            yield from self._power_losses(one._replace(power_losses=one.power_losses + 1), up)
        if one.wipes < self.wipes_max:
            yield from self._wipes(one._replace(wipes=one.wipes + 1), up)

    def _power_losses(self, one: Position, up: list[int]) -> Iterator[tuple[MacroStep, Position]]:
        for node in up:
            after = self._down(one, node, HardwareFault.POWER_LOSS)
            yield MacroStep(self.nodes[node], None, disk=True), after

    def _wipes(self, one: Position, up: list[int]) -> Iterator[tuple[MacroStep, Position]]:
        for node in range(len(self.nodes)):
            back = self._down(one, node, HardwareFault.EMPTY_DISK)._replace(up=one.up | 1 << node)
            for macro_step, after in self._reaching(back, node, Recovered(), up):
                yield macro_step._replace(disk=True), after

    def _overdue(
        self, one: Position, path: tuple[MacroStep, ...]
    ) -> Iterator[tuple[MacroStep, Position]]:
        """The messages sent on this path that may still arrive, if that makes a difference."""
        up, arrived = self._up(one), one._replace(late=one.late + 1)
        sent = {message: since for since, step in enumerate(path) for message in step.messages}
        for message, since in sent.items():
            node, said = (
                self.nodes.index(message.receiver),
                Received(message.sender, message.message),
            )
            if node not in up or not self._groups.matters(message.receiver, one.cells[node], said):
                continue
            for macro_step, after in self._reaching(arrived, node, said, up):
                yield macro_step._replace(stimulus=Late(message, since)), after

    def _requests(self, one: Position, up: list[int]) -> Iterator[tuple[MacroStep, Position]]:
        """The next request of each node."""
        waiting: set[str] = set()
        for number, request in enumerate(self.requests):
            node = self.nodes.index(request.node)
            if one.asked >> number & 1 or request.node in waiting:
                continue
            waiting.add(request.node)
            if node in up:
                asked = one._replace(asked=one.asked | 1 << number)
                stimulus = Requested(request.name, request.args)
                for macro_step, after in self._reaching(asked, node, stimulus, up):
                    yield macro_step._replace(stimulus=request), after

    def _down(self, one: Position, node: int, fault: AnyFault) -> Position:
        before = self._groups.inside(one.cells[node])[0]
        state = self.machine.after_crash(self.nodes[node], before, fault)
        cells = list(one.cells)
        cells[node] = self._groups.cell(state, frozenset())
        up, crashed = one.up & ~(1 << node), one.crashed | 1 << node
        return one._replace(cells=tuple(cells), up=up, crashed=crashed)

    def _reaching(
        self, one: Position, node: int, stimulus: Stimulus, up: list[int]
    ) -> Iterator[tuple[MacroStep, Position]]:
        """The step with every group of other nodes that it may reach: at most half of the nodes."""
        others = [other for other in up if other != node]
        records = self._groups.count_records(one.cells)
        for size in range(min(len(others), len(self.nodes) // 2) + 1):
            for reached in combinations(others, size):
                members = tuple(sorted((node, *reached)))
                held = tuple(one.cells[member] for member in members)
                cells = list(one.cells)
                settled, messages = self._groups.run_until_quiet(
                    node, stimulus, members, held, records
                )
                for member, cell in zip(members, settled, strict=True):
                    cells[member] = cell
                names = tuple(self.nodes[other] for other in reached)
                yield (
                    MacroStep(self.nodes[node], stimulus, names, messages),
                    one._replace(cells=tuple(cells)),
                )

    def _broken(self, one: Position) -> int:
        """The number of the first property that this position violates, or -1."""
        states = tuple(self._groups.inside(cell)[0] for cell in one.cells)
        key = (states, one.up, one.crashed)
        found = self._verdicts.get(key)
        if found is None:
            down, crashed = self._names(~one.up), self._names(one.crashed)
            seen = GlobalState(states, down, crashed, frozenset(), quiet=False, idle=False)
            held = [self.machine.state(one) for one in states]
            judged = (i for i, one in self.wanted if one.judge(seen, held) is not None)
            found = self._verdicts[key] = next(judged, -1)
        return found

    def _names(self, nodes: int) -> frozenset[str]:
        return frozenset(name for i, name in enumerate(self.nodes) if nodes >> i & 1)


def _price(one: MacroStep) -> int:
    """Most steps cost 1. Faults cost 2, and so does a timeout that reaches no other node."""
    unheard = isinstance(one.stimulus, TimedOut) and not one.reached
    return 2 if unheard or one.stimulus is None or isinstance(one.stimulus, Recovered) else 1


def _path(
    before: Mapping[Position, tuple[Position, MacroStep] | None], last: Position
) -> tuple[MacroStep, ...]:
    path: list[MacroStep] = []
    origin = before[last]
    while origin is not None:
        last, macro_step = origin
        path.append(macro_step)
        origin = before[last]
    return tuple(reversed(path))
