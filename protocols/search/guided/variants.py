"""The parameters that a search may change: those declared as `varied`, and the numbers of nodes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from protocols.kernel.authoring.fault import AnyFault, Fault
from protocols.kernel.authoring.mutation import NONE
from protocols.kernel.authoring.parameter import Parameter
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Refused
from protocols.search.random_walk.random_stream import RandomStream

SMALLER_MAX: Final = 6
"""values of a number of nodes that are tried below the scenario's, the smallest ones"""
MAIN_PERCENT: Final = 35
GIVEN_PERCENT: Final = 10
"""how often the main and the given variant are drawn"""
KEPT_PERCENT: Final = 45
"""how often a parameter of a distant variant has its value in the main one"""
DRAWS_MAX: Final = 3
"""draws until the protocol accepts the values together"""


class Variants:
    """The protocol of a scenario with other parameters.

    `main` is the simplest in which most bugs can show: its numbers are small, and its other
    parameters have their defaults. `options` has all values of each parameter that may change.
    """

    def __init__(self, protocol: Protocol, faults: Mapping[AnyFault, int] | None) -> None:
        """No variant tolerates fewer of `faults` than the protocol, or they would break it."""
        self.given = self.main = protocol
        budget = protocol.tolerates()
        asked = sum(most for kind, most in (faults or {}).items() if kind in budget.counting)
        self._tolerated_min = min(budget.nodes, asked)
        asked_kinds = {kind for kind, most in (faults or {}).items() if most}
        self._tolerated_kinds = (budget.free | budget.counting) & asked_kinds
        self.options: dict[str, tuple[Any, ...]] = {}
        for one in protocol.parameters:
            value = getattr(protocol, one.name)
            if one.is_text(value):  # the user asks what follows from this state
                continue
            lowest = one.lo or 0
            below = range(lowest, min(value, lowest + SMALLER_MAX)) if one.type == "int" else ()
            smaller = [n for n in below if self._has_fewer_nodes(one.name, n)]
            varied = [v for v in one.varied if not self._is_weak(changed(protocol, {one.name: v}))]
            options = tuple(dict.fromkeys((value, *smaller, *varied)))
            if len(options) > 1:
                self.options[one.name] = options
                simple = (changed(self.main, {one.name: v}) for v in self._simplest(one, smaller))
                self.main = next(filter(self._is_typical, simple), None) or self.main

    def draw(self, stream: RandomStream, *, is_near: bool) -> Protocol:
        """A random variant. `is_near`: for a deep search, which can only afford a few variants."""
        percent = stream.below(100)
        if percent < GIVEN_PERCENT or not self.options:
            return self.given
        main = {name: getattr(self.main, name) for name in self.options}
        for _ in range(DRAWS_MAX if percent >= GIVEN_PERCENT + MAIN_PERCENT else 0):
            if is_near:
                names = [stream.choice(list(main)) for _ in range(stream.choice((1, 2)))]
            else:
                names = [name for name in main if not stream.happens(KEPT_PERCENT)]
            made = self._changed(main | {name: self._other(name, stream) for name in names})
            if made and is_near and len(made.places) < len(self.main.places):
                break  # the main variant has its runs too, with a node that does nothing
            if made and (not is_near or self._is_typical(made)):
                return made
        return self.main

    def _simplest(self, parameter: Parameter, smaller: list[int]) -> Iterator[Any]:
        """The values for `main`, the best first. A race needs two nodes, and a relay three.

        One node fewer saves little, and it may be the only spare.
        """
        options = self.options[parameter.name]
        if parameter.type != "int":
            return (value for value in options if value == parameter.default)
        return (n for n in sorted(options) if (2 < n < options[0] - 1 if n in smaller else n > 1))

    def _is_typical(self, made: Protocol | None) -> bool:
        """Whether it still tolerates a fault, if the given protocol does."""
        return made is not None and _tolerates_a_node(made) >= _tolerates_a_node(self.given)

    def _other(self, name: str, stream: RandomStream) -> Any:
        return stream.choice([one for one in self.options[name] if one != getattr(self.main, name)])

    def _changed(self, values: Mapping[str, Any]) -> Protocol | None:
        made = changed(self.given, values)
        return None if self._is_weak(made) else made

    def _is_weak(self, made: Protocol | None) -> bool:
        """Whether it tolerates fewer of the search's faults than the given protocol."""
        if made is None:
            return False
        budget = made.tolerates()
        lacks_a_kind = not self._tolerated_kinds <= budget.free | budget.counting
        return lacks_a_kind or budget.nodes < self._tolerated_min

    def _has_fewer_nodes(self, name: str, value: int) -> bool:
        made = self._changed({name: value})
        if made and self.given.tolerates().nothing and not made.tolerates().nothing:
            return False  # quorums that are too small become safe among fewer nodes
        return made is not None and 1 < len(made.places) < len(self.given.places)


def _tolerates_a_node(protocol: Protocol) -> bool:
    budget = protocol.tolerates()
    return budget.nodes > 0 or Fault.CRASH in budget.free


def changed(protocol: Protocol, values: Mapping[str, Any]) -> Protocol | None:
    """The protocol with these values; None if it refuses them, or loses its guarantees by them.

    With a deliberate bug it may lose them: a violation then counts only if the bug is its cause.
    """
    given = {one.name: getattr(protocol, one.name) for one in protocol.parameters}
    try:
        made = type(protocol)(**{**given, **values})
    except Refused:
        return None
    is_weaker = made.tolerates().nothing and not protocol.tolerates().nothing
    return None if is_weaker and protocol.mutation == NONE else made
