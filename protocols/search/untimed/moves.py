"""The random moves of one stretch of an untimed run.

A move is one decision, such as a timeout or a request, with all deliveries that follow from it as
far as the network lets them pass. Deep violations take dozens of messages but few such decisions.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from math import inf
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import Fault, HardwareFault
from protocols.kernel.authoring.handler import Recovered, Requested
from protocols.search.guided.allowance import Spent
from protocols.search.guided.requests import REQUESTS_MAX, Requests, random_requests
from protocols.search.random_walk.random_stream import RandomStream
from protocols.search.untimed.inputs import Input
from protocols.search.untimed.run import UntimedRun

DELIVERIES_MAX: Final = 200
"""deliveries of a move, for protocols that never become quiet"""
INTERRUPTED_PERCENT: Final = 25
"""moves that end after a few deliveries"""
PUT_ASIDE_PERCENT: Final = 35
"""moves after such a one that put the remaining messages aside"""
GO_ON_PERCENT: Final = 40
"""first moves of a stretch that only deliver the remaining messages"""
NEW_NETWORK_PERCENT: Final = 50
"""moves before which the network changes"""
FOCUS_PERCENT: Final = 40
"""moves that are about the node that has just done something new"""
WAITS: Final = (1, 2, 4)
"""timers that fire in their own order during one move"""
LATE_TRIALS: Final = 8
"""earlier messages of which the most novel one arrives late"""
DUPLICATES_PERCENT: Final = 30
"""late messages that were delivered before"""
LATE_AFTER_RESTART_PERCENT: Final = 50
"""restarts after which an earlier message arrives: it shows what the node has forgotten"""
ONE_KIND_PERCENT: Final = 20
"""networks that put one kind of message aside"""
RELATIONS: Final[tuple[Callable[[Input, Input], bool], ...]] = (
    lambda first, other: other is first,
    lambda first, other: other.cause == first.cause,
    lambda first, other: other.cause == first.cause,
    lambda first, other: other.channel == first.channel,
    lambda first, other: other.node == first.node and other.kind == first.kind,
    lambda first, other: other.node == first.node and other.kind == first.kind,
)
"""which messages arrive with a late one: its broadcast, its channel, or the rest of a quorum"""
HONEST: Final = -1
"""what a traitor does in place of sending the value with some number"""
STOPS: Final = (Fault.CRASH, HardwareFault.POWER_LOSS, HardwareFault.EMPTY_DISK)


class Network(NamedTuple):
    """Which messages are put aside: those that enter or leave the group `apart`, and those of
    one `kind`, unless they are for `spared`.
    """

    apart: frozenset[str] = frozenset()
    blocks_entering: bool = True
    blocks_leaving: bool = True
    kind: str = ""
    spared: str = ""

    def passes(self, message: Input) -> bool:
        """Whether the message is delivered at once."""
        if message.kind == self.kind and message.node != self.spared:
            return False
        is_entering = message.node in self.apart
        if is_entering == (message.sender in self.apart):
            return True
        return not (self.blocks_entering if is_entering else self.blocks_leaving)


class Moves:
    """Each stretch uses only some kinds of moves, at its own rates (swarm testing).

    The method of a kind yields inputs, each of which `move` applies before it asks for the next.
    """

    def __init__(
        self,
        run: UntimedRun,
        spent: Spent,
        requests: Requests | list[Input],
        visits: Callable[[int], float],
        stream: RandomStream,
    ) -> None:
        """Chooses the kinds of moves. `visits` tells how well a feature is known.

        `requests` are those to choose from, or a list of which each is made at most once.
        """
        self._visits = visits
        self._run, self._requests, self._stream = run, requests, stream
        self.spent, self.network, self.focus = spent, Network(), ""
        self._nodes = list(run.states)
        self._stops = [fault for fault in STOPS if spent.allows(fault)]
        weights = {
            self._time_out: (1, 2, 4),
            self._wait: (0, 1, 1, 2),
            self._deliver_late: (0, 1, 2, 4),
            self._request: (1, 2, 4) if requests else (0,),
            self._stop: (0, 1, 2, 4) if self._stops else (0,),
        }
        self._kinds = [kind for kind, some in weights.items() for _ in range(stream.choice(some))]
        is_free = spent.allowance.is_free(Fault.DUPLICATE)
        self._is_doubling = is_free and not run.fifo and stream.happens(8)
        self._lies = {node: self._random_lie() for node in self._nodes} if run.traitors else {}

    def move(self, *, is_first: bool) -> Iterator[tuple[str, int]]:
        """One move. Yields the node and the feature of each step that has one."""
        run, stream = self._run, self._stream
        if stream.happens(NEW_NETWORK_PERCENT):
            self.network = self._random_network()
        if run.queue and stream.happens(PUT_ASIDE_PERCENT):
            run.put_all_aside()
        if run.queue and is_first and stream.happens(GO_ON_PERCENT):
            yield from self._deliver_queue()
            return
        kind = self._restart if run.down and stream.happens(25) else stream.choice(self._kinds)
        for one in kind():
            feature = run.apply(one).feature
            if feature is not None:
                yield one.node, feature
            if kind != self._deliver_late and not (kind == self._stop and one.node in run.down):
                yield from self._deliver_queue()
        yield from self._deliver_queue()

    def _deliver_queue(self) -> Iterator[tuple[str, int]]:
        run, passes = self._run, self.network.passes
        if not run.queue:
            return
        is_interrupted = self._stream.happens(INTERRUPTED_PERCENT)
        most = self._stream.below(2 * len(self._nodes)) if is_interrupted else DELIVERIES_MAX
        for _ in range(most):
            if not run.queue:
                return
            message = run.queue.popleft()
            if message.node in run.down or not passes(message):
                run.put_aside(message)
                continue
            if run.fifo:
                run.waiting.pop(message.channel, None)
            said = self._as_said(message)
            for _ in range(2 if self._is_doubling else 1):
                feature = run.apply(said).feature
                if feature is None:
                    break
                yield said.node, feature

    def _as_said(self, message: Input) -> Input:
        if message.sender not in self._run.traitors or self._lies[message.node] == HONEST:
            return message
        return self._run.inputs.lie(message, self._lies[message.node])

    def _random_lie(self) -> int:
        return self._stream.choice((HONEST, HONEST, 0, 1, self._stream.below(6)))

    def _random_network(self) -> Network:
        stream, nodes = self._stream, self._nodes
        size = stream.choice((0, 1, 1, 1, 2, len(nodes) // 2))
        apart = {self._one_of(nodes) if not k else stream.choice(nodes) for k in range(size)}
        entering, leaving = stream.choice(((True, True),) * 4 + ((True, False), (False, True)))
        network = Network(frozenset(apart), entering, leaving)
        kinds = self._run.inputs.machine.protocol.messages
        if not kinds or not stream.happens(ONE_KIND_PERCENT):
            return network
        spared = stream.choice(nodes) if stream.happens(40) else ""
        return network._replace(kind=stream.choice(kinds).kind, spared=spared)

    def _one_of(self, nodes: list[str]) -> str:
        is_focused = self.focus in nodes and self._stream.happens(FOCUS_PERCENT)
        return self.focus if is_focused else self._stream.choice(nodes)

    def _may_duplicate(self) -> bool:
        return not self._run.fifo and self.spent.allows(Fault.DUPLICATE)

    def _time_out(self) -> Iterator[Input]:
        """Any timer fires; sometimes the same timer of other nodes, too."""
        run, stream = self._run, self._stream
        if not run.timers:
            return
        first = stream.choice(list(run.timers))
        yield first
        if stream.happens(20):
            alike = [one for one in run.timers if one.cause == first.cause and one is not first]
            for timer in alike:
                if timer in run.timers and stream.happens(75):
                    yield timer

    def _wait(self) -> Iterator[Input]:
        """The timers that are due next fire."""
        run = self._run
        for _ in range(self._stream.choice(WAITS)):
            if run.timers:
                timer = min(run.timers, key=run.timers.__getitem__)
                run.now = max(run.now, run.timers[timer])
                yield timer

    def _request(self) -> Iterator[Input]:
        run = self._run
        for _ in range(self._stream.choice((1, 1, 1, 2))):
            if isinstance(self._requests, list):
                yield from self._next_request(self._requests)
                continue
            if (made := self.spent.requests) >= REQUESTS_MAX:
                return
            for node, name, args in random_requests(self._requests, made, self._stream):
                one = run.inputs.of(node, Requested(name, args))
                if run.has_effect(one):
                    self.spent = self.spent.with_request()
                    yield one
                    break

    def _next_request(self, given: list[Input]) -> Iterator[Input]:
        """Each node gets its requests in the given order."""
        left = [one for one in given if one.node not in self._run.down]
        for one in self._run.path:
            if one in left:
                left.remove(one)
        if left:
            node = self._stream.choice(left).node
            yield next(one for one in left if one.node == node)

    def _stop(self) -> Iterator[Input]:
        run, fault = self._run, self._stream.choice(self._stops)
        nodes = [n for n in self._nodes if n not in run.down and self.spent.allows(fault, n)]
        if not nodes:
            return
        node = self._one_of(nodes)
        self.spent = self.spent.with_fault(fault, node)
        yield run.inputs.of(node, fault)
        if node in run.down and self._stream.happens(75):
            yield from self._restart([node])

    def _restart(self, nodes: list[str] | None = None) -> Iterator[Input]:
        node = self._stream.choice(nodes or sorted(self._run.down))
        if self.spent.allows(Fault.RECOVER, node):
            self.spent = self.spent.with_fault(Fault.RECOVER, node)
            yield self._run.inputs.of(node, Recovered())
            if self._stream.happens(LATE_AFTER_RESTART_PERCENT):
                yield from self._deliver_late([node])

    def _deliver_late(self, nodes: Collection[str] = ()) -> Iterator[Input]:
        """An earlier message arrives, at one of these nodes or at any; often with related ones.

        It is one that has waited, or a duplicate of one that was delivered.
        """
        run, stream = self._run, self._stream
        waiting = [one for held in run.waiting.values() for one in held]
        is_again = self._may_duplicate() and (not waiting or stream.happens(DUPLICATES_PERCENT))
        earlier = (
            list(dict.fromkeys(one for one in run.path if one.sender)) if is_again else waiting
        )
        first = self._most_novel([one for one in earlier if one.node in nodes or not nodes])
        if first is None:
            return
        is_related = stream.choice(RELATIONS)
        for one in earlier:
            if one.node in run.down or not is_related(first, one):
                continue
            if is_again and self._may_duplicate():
                self.spent = self.spent.with_fault(Fault.DUPLICATE)
                yield one
            elif not is_again and one in run.waiting.get(one.channel, ()):
                run.take(one)
                yield self._as_said(one)

    def _most_novel(self, messages: list[Input]) -> Input | None:
        """Of a few messages the one whose step is the rarest; None if none has an effect."""
        run, best, fewest = self._run, None, inf
        for _ in range(min(LATE_TRIALS, len(messages))):
            one = self._stream.choice(messages)
            if run.has_effect(one):
                feature = run.inputs.result(one, run.states[one.node]).feature
                visits = inf if feature is None else self._visits(feature)
                if best is None or visits < fewest:
                    best, fewest = one, visits
        return best
