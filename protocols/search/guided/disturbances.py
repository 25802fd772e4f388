"""The random requests and faults of one stretch of a run.

Each stretch uses only some kinds of them, at its own rates (swarm testing): a run with every kind
at once rarely makes enough progress to violate anything.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Final

from protocols.kernel.authoring.fault import AnyFault, Fault, HardwareFault
from protocols.kernel.authoring.strategy import person
from protocols.kernel.common.twins import identity
from protocols.kernel.scenario import intervention as do
from protocols.search.guided.requests import REQUESTS_MAX, Requests, random_requests
from protocols.search.guided.steered_run import SteeredRun
from protocols.search.random_walk.random_stream import RandomStream

WEIGHTS: Final = (0, 0, 1, 2, 4)
"""how often a stretch uses a kind of action, relative to the others"""
FOCUS_PERCENT: Final = 50
"""actions that are about the node that has just done something new"""
RESTARTS_PERCENT: Final = 60
"""crashes after which the node restarts at once"""
BURSTS: Final = (1, 1, 1, 1, 2, 2, 4)
"""requests that one action makes, at nearly the same time"""
SPANS: Final = (2, 6, 15, 40)
"""the longest delay or pause of a stretch, in ticks"""
STOPS: Final[Mapping[AnyFault, type[do.Crash | do.PowerLoss]]] = {
    Fault.CRASH: do.Crash,
    HardwareFault.POWER_LOSS: do.PowerLoss,
}


class Actions:
    """What happens between two ticks. Each action does nothing where it is not possible."""

    def __init__(self, run: SteeredRun, requests: Requests, stream: RandomStream) -> None:
        """Chooses the kinds of actions of this stretch."""
        self._run, self._requests, self._stream = run, requests, stream
        self._nodes = list(run.live.places)
        self._span = stream.choice(SPANS)
        by_fault: dict[AnyFault, Callable[[], None]] = {
            Fault.TIMER: self._fire,
            Fault.CRASH: lambda: self._stop(Fault.CRASH),
            HardwareFault.POWER_LOSS: lambda: self._stop(HardwareFault.POWER_LOSS),
            HardwareFault.EMPTY_DISK: self._wipe,
            Fault.PARTITION: self._partition,
            Fault.PAUSE: self._pause,
        }
        possible = [action for fault, action in by_fault.items() if run.allows(fault)]
        self._kinds = [action for action in possible for _ in range(stream.choice(WEIGHTS))]
        self._kinds += [self._request] * (1 + stream.choice(WEIGHTS)) if requests else []
        self._repairs_percent = stream.choice((0, 15, 40))

    def begin(self) -> None:
        """Plans what comes before the first action."""
        if self._run.world.now < 0:
            self._turn_traitors()

    def act(self) -> None:
        """Plans one action for the next tick."""
        world = self._run.world
        is_damaged = world.down or world.cut or world.held
        if is_damaged and self._stream.happens(self._repairs_percent):
            self.repair(60, heals_percent=60)
        elif self._kinds:
            self._stream.choice(self._kinds)()

    def repair(self, restarts_percent: int, heals_percent: int = 100) -> None:
        """Restarts each node that is down and ends the partition, with these chances."""
        run, world = self._run, self._run.world
        if (world.cut or world.held) and self._stream.happens(heals_percent):
            run.plan(do.Heal(world.now + 1))
        for node in sorted(world.down):
            if self._stream.happens(restarts_percent) and run.allows(Fault.RECOVER, node):
                run.plan(do.Recover(node, world.now + 1))

    def _turn_traitors(self) -> None:
        """Some nodes become traitors, at the beginning of the run."""
        run, stream = self._run, self._stream
        strategies = list(run.live.scenario.protocol.strategies())
        roles: dict[type, list[str]] = {}
        for node, place in run.live.places.items():
            roles.setdefault(place.seat.role, []).append(node)
        traitors: set[str] = set()
        for _ in self._nodes:
            if not run.allows(Fault.TRAITOR) or not stream.happens(75):
                return
            node = stream.choice(stream.choice(list(roles.values())))
            if node not in traitors and run.allows(Fault.TRAITOR, node):
                traitors.add(node)
                strategy = person.__name__ if stream.happens(50) else stream.choice(strategies)
                run.plan(do.Traitor(node, strategy, 0))

    def _one_of(self, nodes: list[str]) -> str:
        is_focused = self._run.focus in nodes and self._stream.happens(FOCUS_PERCENT)
        return self._run.focus if is_focused else self._stream.choice(nodes)

    def _running(self) -> list[str]:
        world = self._run.world
        return [node for node in self._nodes if node not in world.down and node not in world.paused]

    def _request(self) -> None:
        run, running = self._run, self._running()
        for number in range(min(self._stream.choice(BURSTS), REQUESTS_MAX - run.spent.requests)):
            tick = run.world.now + 1 + (self._stream.below(3) if number else 0)
            for drawn in random_requests(self._requests, run.spent.requests, self._stream):
                one = do.Request(*drawn, tick)
                if identity(one.node) in running and one not in run.done and run.has_effect(one):
                    run.plan(one)
                    break

    def _fire(self) -> None:
        run, world = self._run, self._run.world
        timers = [
            timer
            for timer, (_, due) in world.timers.items()
            if due > world.now + 1 and timer not in world.moved and timer[0] not in world.paused
        ]
        if timers and run.allows(Fault.TIMER):
            run.fire(self._stream.choice(timers))

    def _stop(self, fault: AnyFault) -> None:
        run, tick = self._run, self._run.world.now + 1
        nodes = [node for node in self._running() if run.allows(fault, node)]
        if not nodes:
            return
        node = self._one_of(nodes)
        run.plan(STOPS[fault](node, tick, ""))
        if self._stream.happens(RESTARTS_PERCENT) and run.allows(Fault.RECOVER, node):
            run.plan(do.Recover(node, tick + self._stream.below(2)))

    def _wipe(self) -> None:
        run, node = self._run, self._one_of(self._nodes)
        if run.allows(HardwareFault.EMPTY_DISK, node):
            run.plan(do.Wipe(node, run.world.now + 1))

    def _pause(self) -> None:
        run, node = self._run, self._one_of(self._nodes)
        if node in self._running() and run.allows(Fault.PAUSE, node):
            tick = run.world.now + 1
            run.plan(do.Pause(node, tick, tick + 1 + self._stream.below(self._span)))

    def _partition(self) -> None:
        """One node or a random group is cut off, in both directions or in one."""
        run, stream, tick = self._run, self._stream, self._run.world.now + 1
        group = [self._one_of(self._nodes)]
        if stream.happens(40):
            group = [node for node in self._nodes if node in group or stream.happens(35)]
        rest = [node for node in self._nodes if node not in group]
        if not rest or not run.allows(Fault.PARTITION):
            return
        if run.world.cut or run.world.held:
            run.plan(do.Heal(tick))
        sides = (tuple(group), tuple(rest))
        kind = do.Hold if run.allowance.delay is None and stream.happens(20) else do.Cut
        run.plan(kind(sides[:: stream.choice((1, -1))], stream.happens(20), tick))
