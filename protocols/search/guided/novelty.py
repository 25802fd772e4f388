"""Features of steps and states. A run that shows a new one has come somewhere new.

Terms and logs grow without end, so the states themselves are always new. A feature therefore only
compares: whether a field grew or shrank, or how two nodes differ in it. A new pair of such
comparisons counts for more than a new combination of known pairs, as in width-based planning.
"""

from __future__ import annotations

from collections.abc import Hashable
from itertools import combinations
from typing import Any, Final

from protocols.kernel.authoring.fault import AnyFault
from protocols.kernel.authoring.handler import Received, Recovered, Requested, Stimulus, TimedOut
from protocols.kernel.authoring.node import Send
from protocols.kernel.common.twins import second_copy
from protocols.kernel.common.values import FrozenList
from protocols.kernel.execution.state_machine import StateMachine, Step

Feature = tuple[Any, ...]
"""what it is about (a tuple that begins with a role), then its comparisons"""
ORDERED: Final = (int, str, tuple)
WORDS: Final = (bool, str)


class Features:
    """Numbers the features that the runs of one state machine show."""

    def __init__(self, machine: StateMachine) -> None:
        """None is known yet."""
        self._state, self._places = machine.state, machine.places
        nodes = {copy: node for node in self._places for copy in (node, second_copy(node))}
        self._fresh = {copy: machine.fresh[node] for copy, node in nodes.items()}
        self._roles = {copy: self._places[node].seat.role.__name__ for copy, node in nodes.items()}
        self._peers = {
            node: [other for other in self._places if self._roles[other] == role and other != node]
            for node, role in self._roles.items()
        }
        self._numbers: dict[Feature, int] = {}
        self._parts: dict[Hashable, set[Hashable]] = {}
        self._of_steps: dict[Hashable, int] = {}
        self._of_pairs: dict[Hashable, int] = {}
        self.groups: list[tuple[str, bool] | None] = []
        """for each feature: its role, and whether it compares two nodes. None unless it is
        remarkable: one of its comparisons, or a pair of them, was new"""

    def of_step(self, node: str, state: int, stimulus: Stimulus, step: Step) -> int | None:
        """None for a step that changes nothing, except a restart."""
        if step.state == state and type(stimulus) is not Recovered:
            return None
        key = (state, step.state, step.rule, len(step.effects))
        if key not in self._of_steps:
            sent = frozenset(one.message.kind for one in step.effects if isinstance(one, Send))
            subject = (self._roles[node], _kind(stimulus), step.rule, sent)
            self._of_steps[key] = self._of_change(subject, state, step.state)
        return self._of_steps[key]

    def of_crash(self, node: str, state: int, fault: AnyFault, after: int) -> int:
        """What the node has lost."""
        return self._of_change((self._roles[node], fault), state, after)

    def of_node(self, node: str, states: dict[str, int], *, is_settled: bool = False) -> list[int]:
        """How the node differs from its initial state, and from each other node of its role.

        `is_settled`: the nodes have had time to catch up, so a difference is another feature.
        """
        state, role = states[node], self._roles[node]
        found = [self._of_pair((role, "initial", is_settled), state, self._fresh[node])]
        subject = (role, "peer", is_settled)
        return found + [self._of_pair(subject, state, states[peer]) for peer in self._peers[node]]

    def of_all(self, states: dict[str, int]) -> int:
        """How all nodes differ from each other, whatever their names are. Never remarkable."""
        pairs = sorted(feature for node in states for feature in self.of_node(node, states))
        number = self._numbers.setdefault((None, *pairs), len(self._numbers))
        if number == len(self.groups):
            self.groups.append(None)
        return number

    def _of_pair(self, subject: Hashable, state: int, other: int) -> int:
        key = (subject, state, other)
        if key not in self._of_pairs:
            both = [
                None if one is two and type(one) not in WORDS else self._relation(one, two)
                for one, two in zip(self._state(state), self._state(other), strict=True)
            ]
            self._of_pairs[key] = self._number((subject, *both))
        return self._of_pairs[key]

    def _of_change(self, subject: Hashable, state: int, after: int) -> int:
        return self._number((subject, *map(_compared, self._state(state), self._state(after))))

    def _number(self, feature: Feature) -> int:
        number = self._numbers.setdefault(feature, len(self._numbers))
        if number == len(self.groups):
            subject, *comparisons = feature
            parts = self._parts.setdefault(subject, set())
            known = len(parts)
            differences = [one for one in enumerate(comparisons) if one[1] is not None]
            parts.update([(), *differences])
            parts.update(combinations(differences, 2))
            self.groups.append((subject[0], subject[1] == "peer") if len(parts) > known else None)
        return number

    def _relation(self, one: Any, two: Any) -> Hashable:
        """A word such as “leader” stands for itself, and the id of a node does not."""
        if type(one) is bool or (type(one) is str and one not in self._places):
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
    if type(one) is tuple and len(one) == len(two) == 2:  # such as a ballot with its value
        return _compared(one[0], two[0]), one[1] == two[1]
    if type(one) is frozenset:
        return one < two, two < one
    try:
        return bool(one < two) if isinstance(one, ORDERED) else "other"
    except TypeError:  # tuples with None in different places
        return "other"
