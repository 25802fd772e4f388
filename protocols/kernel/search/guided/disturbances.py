"""The random requests and faults of one stretch of a run.

Each stretch uses only some kinds of them, at its own rates (swarm testing): a run with every kind
at once rarely makes enough progress to violate anything.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Mapping
from typing import Final

from protocols.kernel.authoring.fault import AnyFault, Fault, HardwareFault
from protocols.kernel.authoring.handler import Requested
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.strategy import person, random
from protocols.kernel.common.randomness import KeyedRandom
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.validation import choices
from protocols.kernel.search.guided.steered_run import SteeredRun
from protocols.kernel.search.random_walk.random_stream import RandomStream

REQUESTS_MAX: Final = 8
"""requests of one run"""
REQUEST_TRIALS: Final = 6
"""random requests that are tried until one has an effect"""
WEIGHTS: Final = (0, 0, 1, 2, 4)
"""how often a stretch uses a kind of action, relative to the others"""
RATES: Final = (0, 0, 0, 0, 3, 10, 30)
"""percentages of a stretch's messages that have a kind of fault"""
SPANS: Final = (2, 6, 15, 40)
"""the longest delay or pause of a stretch, in ticks"""
STOPS: Final[Mapping[AnyFault, type[do.Crash | do.PowerLoss]]] = {
    Fault.CRASH: do.Crash,
    HardwareFault.POWER_LOSS: do.PowerLoss,
}
Requests = Mapping[str, list[tuple[str, dict[str, tuple[str, ...]]]]]
"""for each request: the nodes that take it, each with the choices of its arguments"""


def declared_requests(protocol: Protocol) -> Requests:
    """All requests that can be made."""
    found: dict[str, list[tuple[str, dict[str, tuple[str, ...]]]]] = {}
    for node, place in protocol.places.items():
        for name in place.seat.role.handlers.requests:
            if all((args := choices(place, name)).values()):
                found.setdefault(name, []).append((node, args))
    return found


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

    def turn_traitors(self) -> None:
        """Some nodes become traitors, at the beginning of the run."""
        run, stream = self._run, self._stream
        strategies = list(run.live.scenario.protocol.strategies())
        left = list(self._nodes)
        while left and run.allows(Fault.TRAITOR) and stream.happens(70):
            node = left.pop(stream.below(len(left)))
            strategy = stream.choice(strategies)
            if run.allows(Fault.TRAITOR, node):
                chosen = random.__name__ if strategy == person.__name__ else strategy
                run.plan(do.Traitor(node, chosen, 0))

    def _running(self) -> list[str]:
        world = self._run.world
        return [node for node in self._nodes if node not in world.down and node not in world.paused]

    def _request(self) -> None:
        run, running = self._run, self._running()
        if run.counts[do.Request] >= REQUESTS_MAX:
            return
        for one in self._random_requests():
            if one.node in running and self._has_effect(one):
                run.plan(one)
                return

    def _random_requests(self) -> Iterator[do.Request]:
        """Mostly with the next value of each argument: equal values could hide a violation."""
        run, stream = self._run, self._stream
        for _ in range(REQUEST_TRIALS):
            name = stream.choice(list(self._requests))
            node, declared = stream.choice(self._requests[name])
            made = run.counts[do.Request]
            args = []
            for key, values in declared.items():
                is_next = len(values) > REQUESTS_MAX and stream.happens(80)
                number = made if is_next else stream.below(min(len(values), REQUESTS_MAX))
                args.append((key, values[number]))
            yield do.Request(node, name, tuple(args), run.world.now + 1)

    def _has_effect(self, one: do.Request) -> bool:
        run = self._run
        if run.world.now < 0:  # the nodes have not started
            return True
        state = run.world.states[one.node]
        step = run.live.machine.step(one.node, state, Requested(one.name, one.args), _first)
        return step is not None and (step.state != state or bool(step.effects))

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
        node = self._stream.choice(nodes)
        run.plan(STOPS[fault](node, tick, ""))
        if self._stream.happens(40) and run.allows(Fault.RECOVER, node):
            run.plan(do.Recover(node, tick + self._stream.below(2)))

    def _wipe(self) -> None:
        run, node = self._run, self._stream.choice(self._nodes)
        if run.allows(HardwareFault.EMPTY_DISK, node):
            run.plan(do.Wipe(node, run.world.now + 1))

    def _pause(self) -> None:
        run, node = self._run, self._stream.choice(self._nodes)
        if node in self._running() and run.allows(Fault.PAUSE, node):
            tick = run.world.now + 1
            run.plan(do.Pause(node, tick, tick + 1 + self._stream.below(self._span)))

    def _partition(self) -> None:
        """One node or a random group is cut off, in both directions or in one."""
        run, stream, tick = self._run, self._stream, self._run.world.now + 1
        group = [stream.choice(self._nodes)]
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


class MessageFaults(KeyedRandom):
    """The usual delays. The simulation asks for one as it sends a message, so its fault is chosen
    here: it is dropped, delayed or duplicated, or its sender stops right after it.
    """

    def __init__(self, run: SteeredRun, stream: RandomStream) -> None:
        """Chooses the rates of this stretch."""
        super().__init__(run.live.seed, "delay")
        self._run, self._stream = run, stream
        self._span = stream.choice(SPANS)
        kinds = [kind for kind in (Fault.DROP, Fault.DUPLICATE, *STOPS) if run.allows(kind)]
        kinds += [Fault.DELAY] if run.allowance.delay != 0 else []
        rates = {kind: stream.choice(RATES) // (3 if kind in STOPS else 1) for kind in kinds}
        self.fates = [kind for kind, percent in rates.items() for _ in range(percent)]
        """each kind of fault once for each percent of the messages"""

    def between(self, lo: int, hi: int, rest: str) -> int:
        """The usual delay of the message `rest`."""
        usual = super().between(lo, hi, rest)
        if "*" in rest:
            self._delay(rest, usual)
        elif self.fates and (number := self._stream.below(100)) < len(self.fates):
            self._inject(self.fates[number], rest, usual)
        return usual

    def _inject(self, fault: AnyFault, name: str, usual: int) -> None:
        run, sender = self._run, name.partition("~")[0]
        if fault is Fault.DELAY:
            self._delay(name, usual)
        elif fault in STOPS and run.allows(fault, sender):
            run.change_message(STOPS[fault](sender, 0, name))
        elif fault not in STOPS and run.allows(fault):
            run.change_message(do.Drop(name) if fault is Fault.DROP else do.Copy(name, 1))

    def _delay(self, name: str, usual: int) -> None:
        longest = self._run.allowance.delay
        ticks = 1 + self._stream.below(self._span)
        ticks = ticks if longest is None else min(ticks, longest - usual)
        if ticks > 0:
            self._run.change_message(do.Delay(name, ticks))


def _first(_node: str, _name: str, options: tuple[Hashable, ...]) -> Hashable:
    return options[0]
