"""A run in which messages take no time, and wait until they are chosen."""

from __future__ import annotations

from collections import deque
from copy import copy

from protocols.kernel.authoring.fault import Fault, HardwareFault
from protocols.kernel.authoring.handler import Recovered, Started, TimedOut
from protocols.kernel.execution.state_machine import GlobalState
from protocols.search.untimed.inputs import Input, Inputs, Result

Channel = tuple[str, str]


class UntimedRun:
    """`path` has all inputs so far.

    A sent message is first in `queue`. From there it is delivered, or put aside into `waiting`.
    `timers` has the time at which each runs out; it only tells which of them is next.
    """

    def __init__(self, inputs: Inputs, traitors: frozenset[str], *, fifo: bool) -> None:
        """All nodes start."""
        self.inputs, self.traitors, self.fifo = inputs, traitors, fifo
        self.states = dict(inputs.machine.fresh)
        self.path: list[Input] = []
        self.queue: deque[Input] = deque()
        self.waiting: dict[Channel, tuple[Input, ...]] = {}
        self.timers: dict[Input, int] = {}
        self.now = 0
        self.has_failed = False
        self.down: frozenset[str] = frozenset()
        self.crashed: frozenset[str] = frozenset()
        for node in self.states:
            self.apply(inputs.of(node, Started()))

    def copy(self) -> UntimedRun:
        """A run that goes on independently."""
        made = copy(self)
        made.states, made.path, made.queue = self.states.copy(), self.path.copy(), self.queue.copy()
        made.waiting, made.timers = self.waiting.copy(), self.timers.copy()
        return made

    def situation(self) -> GlobalState:
        """What the properties read."""
        states, faulty = tuple(self.states.values()), self.crashed | self.traitors
        return GlobalState(states, self.down, faulty, self.traitors, quiet=False, idle=False)

    def has_effect(self, one: Input) -> bool:
        """Whether the node runs, and would change its state or send something."""
        if one.node in self.down:
            return False
        result = self.inputs.result(one, self.states[one.node])
        return result.state != self.states[one.node] or bool(result.sent) or result.has_failed

    def put_aside(self, message: Input) -> None:
        """The message may arrive later, or never."""
        self.waiting[message.channel] = (*self.waiting.get(message.channel, ()), message)

    def put_all_aside(self) -> None:
        """No message is in `queue` afterwards."""
        while self.queue:
            self.put_aside(self.queue.popleft())

    def take(self, message: Input) -> None:
        """The message waits no longer. On a FIFO channel, those before it are lost."""
        held = self.waiting.pop(message.channel)
        place = held.index(message)
        if rest := (() if self.fifo else held[:place]) + held[place + 1 :]:
            self.waiting[message.channel] = rest

    def apply(self, one: Input) -> Result:
        """The node handles the input."""
        node = one.node
        if not one.sender:
            self._prepare(one)
        result = self.inputs.result(one, self.states[node])
        self.states[node] = result.state
        if node in self.inputs.machine.recorders:
            machine = self.inputs.machine
            count = machine.count_records(self.states.items())
            self.states[node] = machine.number_records(node, result.state, count)
        self.path.append(one)
        self.has_failed |= result.has_failed
        self.queue += result.sent
        for timer, setting in result.timers:
            if setting is None:
                self.timers.pop(timer, None)
            else:
                self.timers[timer] = self.now + (setting.odds or (setting.lo + setting.hi) // 2)
        return result

    def _prepare(self, one: Input) -> None:
        match one.cause:
            case TimedOut():
                del self.timers[one]
            case Recovered():
                self.down -= {one.node}
            case Fault() | HardwareFault():
                if one.cause is not HardwareFault.EMPTY_DISK:  # with which it restarts at once
                    self.down |= {one.node}
                self.crashed |= {one.node}
                self.timers = {t: due for t, due in self.timers.items() if t.node != one.node}
