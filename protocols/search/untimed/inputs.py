"""Everything that can happen to a node, each with its cached result for every state of the node."""

from __future__ import annotations

from collections.abc import Hashable
from typing import NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault, HardwareFault
from protocols.kernel.authoring.handler import Received, Recovered, Stimulus, TimedOut
from protocols.kernel.authoring.message import lies
from protocols.kernel.authoring.node import Send, SetTimer
from protocols.kernel.common.errors import ProtocolMistake
from protocols.kernel.execution.state_machine import StateMachine
from protocols.search.guided.novelty import Features
from protocols.search.random_walk.random_stream import RandomStream


class Input:
    """A stimulus for one node, or a fault that stops it. Equal inputs are the same object.

    `sender` and `kind` are empty unless it is a message. `honest` is the message that a traitor
    has replaced with this one, and otherwise the input itself.
    """

    __slots__ = ("cause", "channel", "honest", "kind", "node", "results", "sender")

    def __init__(self, node: str, cause: Stimulus | AnyFault) -> None:
        """No result is known yet."""
        self.node, self.cause, self.honest = node, cause, self
        self.sender = cause.sender if isinstance(cause, Received) else ""
        self.kind = cause.message.kind if isinstance(cause, Received) else ""
        self.channel = (self.sender, node)
        self.results: dict[int, Result] = {}


class Result(NamedTuple):
    """What a node does upon an input. `feature` is None if the state stays the same.

    `timers` are set or, with None, cancelled, in this order. `coins` are the random choices.
    `has_failed`: the handler has raised an exception.
    """

    state: int
    sent: tuple[Input, ...] = ()
    timers: tuple[tuple[Input, SetTimer | None], ...] = ()
    feature: int | None = None
    coins: tuple[tuple[str, Hashable], ...] = ()
    has_failed: bool = False


class Inputs:
    """The inputs of one protocol."""

    def __init__(self, machine: StateMachine, features: Features, stream: RandomStream) -> None:
        """`stream` makes the random choices, once for each input and state."""
        self.machine, self._features, self._stream = machine, features, stream
        self._known: dict[tuple[str, type, Stimulus | AnyFault], Input] = {}
        self._lies: dict[tuple[Input, int], Input] = {}

    def of(self, node: str, cause: Stimulus | AnyFault) -> Input:
        """The one object for this input."""
        key = (node, type(cause), cause)  # Started() and Recovered() are equal as tuples
        return self._known.get(key) or self._known.setdefault(key, Input(node, cause))

    def lie(self, honest: Input, choice: int) -> Input:
        """The message in which each field that a traitor may forge has its value of this number."""
        if (honest, choice) not in self._lies:
            assert isinstance(honest.cause, Received)
            sender, message = honest.cause
            forged = {key: all_[choice % len(all_)] for key, all_ in lies(message, sender).items()}
            said = Input(honest.node, Received(sender, message.but(**forged)))
            said.honest = honest
            self._lies[honest, choice] = honest if said.cause == honest.cause else said
        return self._lies[honest, choice]

    def result(self, one: Input, state: int) -> Result:
        """What the node does in this state."""
        found = one.results.get(state)
        if found is None:
            try:
                found = self._computed(one, state)
            except ProtocolMistake:  # the simulation reports it, with the link that shows it
                found = Result(state, has_failed=True)
            one.results[state] = found
        return found

    def _computed(self, one: Input, state: int) -> Result:
        node, cause = one.node, one.cause
        if isinstance(cause, Fault | HardwareFault):
            after = self.machine.after_crash(node, state, cause)
            is_restart = cause is HardwareFault.EMPTY_DISK
            left = self.result(self.of(node, Recovered()), after) if is_restart else Result(after)
            return left._replace(feature=self._features.of_crash(node, state, cause, after))
        coins: list[tuple[str, Hashable]] = []

        def toss(_node: str, name: str, options: tuple[Hashable, ...]) -> Hashable:
            coins.append((name, self._stream.choice(options)))
            return coins[-1][1]

        step = self.machine.step(node, state, cause, toss)
        if step is None:
            return Result(state)
        sent, timers = [], []
        for effect in step.effects:
            if isinstance(effect, Send):
                sent.append(self.of(effect.to, Received(node, effect.message)))
            else:
                setting = effect if isinstance(effect, SetTimer) else None
                timers.append((self.of(node, TimedOut(effect.name)), setting))
        feature = self._features.of_step(node, state, cause, step)
        return Result(step.state, tuple(sent), tuple(timers), feature, tuple(coins))
