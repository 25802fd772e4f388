"""Features of steps and states. A run that shows a new one has come somewhere new.

Terms and logs grow without end, so the states themselves are always new. A feature therefore only
compares: whether a field grew or shrank, or how two nodes differ in it. A new pair of such
comparisons counts for more than a new combination of known pairs, as in width-based planning.
"""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterator
from itertools import combinations
from typing import Any, Final

from protocols.kernel.authoring.handler import Received, Recovered, Requested, Stimulus, TimedOut
from protocols.kernel.authoring.node import Send
from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.values import FrozenList
from protocols.kernel.execution.property_cache import CachedProperty
from protocols.kernel.execution.state_machine import (
    GlobalState,
    StateMachine,
    Step,
    TossCoin,
    Verdicts,
)

Feature = tuple[Hashable, ...]
"""what it is about, then its comparisons"""
ORDERED: Final = (int, str, tuple)


class ObservedMachine(StateMachine):
    """Collects the features of its steps, and judges only the wanted properties."""

    def __init__(self, protocol: Protocol, wanted: Collection[int]) -> None:
        """`wanted` are positions among the protocol's properties."""
        super().__init__(protocol)
        numbers = range(len(protocol.properties))
        self._readers = [CachedProperty(self, i) if i in wanted else None for i in numbers]
        self._natures = super().natures()
        self._roles = {node: place.seat.role.__name__ for node, place in self.places.items()}
        self._peers = {
            node: [other for other, same in self._roles.items() if same == role and other != node]
            for node, role in self._roles.items()
        }
        self._features: dict[Feature, int] = {}
        self._parts: dict[Hashable, set[Hashable]] = {}
        self._of_steps: dict[Hashable, int] = {}
        self._of_pairs: dict[tuple[int, int], int] = {}
        self._steps_taken: list[tuple[str, int]] = []
        self.is_remarkable: list[bool] = []
        """for each feature: whether one of its comparisons, or a pair of them, was new"""

    def natures(self) -> tuple[Nature, ...]:
        """The kind of each property."""
        return self._natures

    def judge(self, situation: GlobalState) -> Verdicts:
        """None for the properties that are not wanted."""
        states = [self.state(number) for number in situation.states]
        return tuple(one.judge(situation, states) if one else None for one in self._readers)

    def step(self, node: str, state: int, stimulus: Stimulus, toss: TossCoin) -> Step | None:
        """The step, whose feature is kept for `take_features`."""
        step = super().step(node, state, stimulus, toss)
        if step is not None and (step.state != state or type(stimulus) is Recovered):
            key = (state, step.state, step.rule, len(step.effects))
            if key not in self._of_steps:
                self._of_steps[key] = self._number(self._step_feature(node, state, stimulus, step))
            self._steps_taken.append((node, self._of_steps[key]))
        return step

    def take_features(self, states: dict[str, int]) -> Iterator[tuple[str, int]]:
        """The node of each step since the last call, with each feature of the step or node."""
        taken, self._steps_taken = self._steps_taken, []
        for node, feature in taken:
            yield node, feature
            for peer in self._peers[node]:
                pair = (states[node], states[peer])
                if pair not in self._of_pairs:
                    both = map(self._relation, *map(self.state, pair))
                    self._of_pairs[pair] = self._number((self._roles[node], *both))
                yield node, self._of_pairs[pair]

    def forget_steps(self) -> None:
        """The steps since the last `take_features` were only trials."""
        self._steps_taken.clear()

    def _number(self, feature: Feature) -> int:
        number = self._features.setdefault(feature, len(self._features))
        if number == len(self.is_remarkable):
            subject, *comparisons = feature
            parts = self._parts.setdefault(subject, set())
            known = len(parts)
            differences = [one for one in enumerate(comparisons) if one[1] is not None]
            parts.update([(), *differences])
            parts.update(combinations(differences, 2))
            self.is_remarkable.append(len(parts) > known)
        return number

    def _step_feature(self, node: str, state: int, stimulus: Stimulus, step: Step) -> Feature:
        sent = frozenset(one.message.kind for one in step.effects if isinstance(one, Send))
        subject = (self._roles[node], _kind(stimulus), step.rule, sent)
        return (subject, *map(_compared, self.state(state), self.state(step.state)))

    def _relation(self, one: Any, two: Any) -> Hashable:
        """A word such as “leader” stands for itself, and the id of a node does not."""
        if type(one) is bool or (type(one) is str and one not in self.places):
            return one, two
        return one == two if type(one) is str else _compared(one, two)


def _kind(stimulus: Stimulus) -> Hashable:
    match stimulus:
        case Received(_, message):
            return message.kind
        case TimedOut(name) | Requested(name, _):
            return name
        case _:
            return type(stimulus).__name__


def _compared(one: Any, two: Any) -> Hashable:
    """How two values of a field differ, whatever their size is."""
    if one == two:
        return None
    if type(one) is not type(two):
        return one is None, two is None
    if type(one) is FrozenList:
        shared = min(len(one), len(two))
        last = _compared(one[-1], two[-1]) if shared else None
        return one[:shared] == two[:shared], _compared(len(one), len(two)), last
    if type(one) is frozenset:
        return one < two, two < one
    try:
        return bool(one < two) if isinstance(one, ORDERED) else "other"
    except TypeError:  # tuples with None in different places
        return "other"
