"""Every possible result of a handler, for all random choices and all lies of a traitor.

Messages, timers and events are interned to small numbers, and all results are kept. A node has few
local states even where there are millions of configurations, so the search computes with tuples of
numbers and rarely runs a handler.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from itertools import product
from typing import NamedTuple

from protocols.kernel.authoring.handler import Received, Rounded, Stimulus, TimedOut
from protocols.kernel.authoring.message import Message, lies
from protocols.kernel.authoring.node import Send, SetTimer
from protocols.kernel.execution.state_machine import StateMachine, Step, TossCoin


class Envelope(NamedTuple):
    """A message in transit. What a traitor really sent is decided only when it arrives."""

    sender: int
    receiver: int
    message: Message
    lying: bool


# For each random choice of a step, in order: its name and its outcome.
Coins = tuple[tuple[str, Hashable], ...]


class Branch(NamedTuple):
    """One possible result of a step: the new state, the messages sent, the timers cancelled and
    set.
    """

    state: int
    sent: tuple[int, ...]
    off: frozenset[int]
    on: frozenset[int]
    coins: Coins
    idle: bool  # nothing changes and nothing is done


class UntossedCoin(Exception):
    """The handler needs a random choice that this branch has not made yet."""

    def __init__(self, name: str, options: tuple[Hashable, ...]) -> None:
        super().__init__(name)
        self.name = name
        self.options = options


class OutcomeTable:
    """The branches of every step, and the numbers of all messages, timers and events."""

    def __init__(self, machine: StateMachine) -> None:
        """Nodes are numbered in the order of the lifelines."""
        self.machine = machine
        self.nodes = tuple(machine.places)
        self.number = {node: place for place, node in enumerate(self.nodes)}
        self.envelopes: list[Envelope] = []
        self.timers: list[tuple[int, str]] = []
        self.stimuli: list[Stimulus] = []
        self._envelopes: dict[Envelope, int] = {}
        self._timers: dict[tuple[int, str], int] = {}
        self._stimuli: dict[tuple[type, Stimulus], int] = {}
        self._readings: dict[int, tuple[int, ...]] = {}
        self._timeouts: dict[int, int] = {}
        self._branches: dict[tuple[int, int, int, bool], tuple[Branch, ...]] = {}

    def envelope(self, envelope: Envelope) -> int:
        """The number of this message in transit."""
        number = self._envelopes.setdefault(envelope, len(self.envelopes))
        if number == len(self.envelopes):
            self.envelopes.append(envelope)
        return number

    def timer(self, node: int, name: str) -> int:
        """The number of a node's timer."""
        number = self._timers.setdefault((node, name), len(self.timers))
        if number == len(self.timers):
            self.timers.append((node, name))
        return number

    def stimulus(self, stimulus: Stimulus) -> int:
        """The number of this event. The type counts, because Started() and Recovered() are equal
        tuples.
        """
        key = (type(stimulus), stimulus)
        number = self._stimuli.setdefault(key, len(self.stimuli))
        if number == len(self.stimuli):
            self.stimuli.append(stimulus)
        return number

    def readings(self, envelope: int) -> tuple[int, ...]:
        """The events that this message may turn out to be: for a traitor, any of its lies."""
        found = self._readings.get(envelope)
        if found is None:
            held = self.envelopes[envelope]
            sender = self.nodes[held.sender]
            said = variants(held.message, sender) if held.lying else (held.message,)
            found = tuple(self.stimulus(Received(sender, message)) for message in said)
            self._readings[envelope] = found
        return found

    def timeout(self, timer: int) -> int:
        """The event of this timer."""
        found = self._timeouts.get(timer)
        if found is None:
            found = self._timeouts[timer] = self.stimulus(TimedOut(self.timers[timer][1]))
        return found

    def branches(self, node: int, state: int, stimulus: int, lying: bool) -> tuple[Branch, ...]:
        """All possible results of this step. A handler's exception is passed on."""
        key = (node, state, stimulus, lying)
        found = self._branches.get(key)
        if found is None:
            steps = self._steps(node, state, self.stimuli[stimulus])
            found = tuple(self._branch(node, state, step, lying, c) for step, c in steps)
            self._branches[key] = found
        return found

    def _steps(
        self, node: int, state: int, stimulus: Stimulus
    ) -> Iterator[tuple[Step | None, Coins]]:
        """The step for every outcome of its random choices."""
        waiting: list[Coins] = [()]
        while waiting:
            fallen = waiting.pop()
            try:
                yield self.machine.step(self.nodes[node], state, stimulus, _fallen(fallen)), fallen
            except UntossedCoin as coin:
                waiting += [(*fallen, (coin.name, one)) for one in reversed(coin.options)]

    def _branch(
        self,
        node: int,
        state: int,
        step: Step | None,
        lying: bool,
        coins: Coins,
    ) -> Branch:
        if step is None:
            return Branch(state, (), frozenset(), frozenset(), coins, idle=True)
        sent: list[int] = []
        on: set[int] = set()
        off: set[int] = set()
        for effect in step.effects:
            if isinstance(effect, Send):
                to = self.number[effect.to]
                sent.append(self.envelope(Envelope(node, to, effect.message, lying)))
                continue
            timer = self.timer(node, effect.name)
            (on.add if isinstance(effect, SetTimer) else on.discard)(timer)
            off.add(timer)
        idle = step.state == state and not step.effects
        return Branch(step.state, tuple(sent), frozenset(off), frozenset(on), coins, idle)

    def round(self, number: int, letters: tuple[int, ...]) -> int:
        """The event of a round with these messages, which are numbers of events themselves."""
        opened = (self.stimuli[one] for one in letters)
        inbox = tuple((one.sender, one.message) for one in opened if isinstance(one, Received))
        return self.stimulus(Rounded(number, inbox))


def _fallen(coins: Coins) -> TossCoin:
    """Makes these random choices in order, and raises UntossedCoin for the next one."""
    outcomes = iter(coins)

    def toss(_node: str, name: str, options: tuple[Hashable, ...]) -> Hashable:
        for _, outcome in outcomes:
            return outcome
        raise UntossedCoin(name, options)

    return toss


def variants(message: Message, sender: str) -> tuple[Message, ...]:
    """Everything that a traitor may send instead of this message; the message itself is first."""
    choices = lies(message, sender)
    said = (
        message.but(**dict(zip(choices, values, strict=True)))
        for values in product(*choices.values())
    )
    return tuple(dict.fromkeys((message, *said)))
