"""The parameters that a search may change: those declared as `varied`, and the numbers of nodes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from protocols.kernel.authoring.fault import AnyFault
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Refused
from protocols.kernel.search.random_walk.random_stream import RandomStream

SMALLER_MAX: Final = 6
"""values of a number of nodes that are tried below the scenario's, the smallest ones"""
MAIN_PERCENT: Final = 35
"""how often the main variant is drawn"""
KEPT_PERCENT: Final = 45
"""how often a parameter of another variant has its value in the main one"""
DRAWS_MAX: Final = 20
"""draws until the protocol accepts the values together"""


class Variants:
    """The protocol of a scenario with other parameters."""

    def __init__(self, protocol: Protocol, faults: Mapping[AnyFault, int] | None) -> None:
        """`options` has all values of each parameter that may change.

        `main` has the fewest nodes that still tolerate a fault, and two of each kind for a race.
        No variant tolerates fewer of `faults` than the protocol, or it would fail for that reason.
        """
        self.given = self.main = protocol
        budget = protocol.tolerates()
        asked = sum(most for kind, most in (faults or {}).items() if kind in budget.counting)
        self._tolerated_min = min(budget.nodes, asked)
        self.options: dict[str, tuple[Any, ...]] = {}
        for one in protocol.parameters:
            value = getattr(protocol, one.name)
            lowest = one.lo or 0
            below = range(lowest, min(value, lowest + SMALLER_MAX)) if one.type == "int" else ()
            smaller = {n: made for n in below if (made := self._with_fewer_nodes(one.name, n))}
            options = tuple(dict.fromkeys((value, *smaller, *one.varied)))
            if len(options) > 1:
                self.options[one.name] = options
            needed = min(budget.nodes, 1)
            enough = [
                n for n, made in smaller.items() if n > 1 and made.tolerates().nodes >= needed
            ]
            if enough:
                self.main = changed(self.main, {one.name: enough[0]}) or self.main

    def draw(self, stream: RandomStream) -> Protocol:
        """A random variant."""
        for _ in range(0 if stream.happens(MAIN_PERCENT) else DRAWS_MAX):
            values = {name: self._value(name, stream) for name in self.options}
            if made := self._changed(values):
                return made
        return self.main

    def _value(self, name: str, stream: RandomStream) -> Any:
        main = getattr(self.main, name)
        others = [value for value in self.options[name] if value != main]
        return main if stream.happens(KEPT_PERCENT) else stream.choice(others)

    def _changed(self, values: Mapping[str, Any]) -> Protocol | None:
        made = changed(self.given, values)
        return made if made and made.tolerates().nodes >= self._tolerated_min else None

    def _with_fewer_nodes(self, name: str, value: int) -> Protocol | None:
        made = self._changed({name: value})
        return made if made and 1 < len(made.places) < len(self.given.places) else None


def changed(protocol: Protocol, values: Mapping[str, Any]) -> Protocol | None:
    """The protocol with these values; None if it refuses them, or loses its guarantees by them."""
    given = {one.name: getattr(protocol, one.name) for one in protocol.parameters}
    try:
        made = type(protocol)(**{**given, **values})
    except Refused:
        return None
    return None if made.tolerates().nothing and not protocol.tolerates().nothing else made
