"""The parameters that a search may change: those declared as `varied`, and the numbers of nodes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Refused
from protocols.kernel.search.random_walk.random_stream import RandomStream

SMALLER_MAX: Final = 6
"""values of a number of nodes that are tried below the scenario's, the smallest ones"""
SMALLEST_PERCENT: Final = 50
"""how often a number of nodes is the smallest with which the protocol still tolerates a fault"""
KEPT_PERCENT: Final = 40
"""how often another parameter has the scenario's value"""
DRAWS_MAX: Final = 20
"""draws until the protocol accepts the values together"""


class Variants:
    """The protocol of a scenario with other parameters."""

    def __init__(self, protocol: Protocol) -> None:
        """`options` has all values of each parameter that may change, the scenario's first."""
        self.given = protocol
        self.options: dict[str, tuple[Any, ...]] = {}
        self._smallest: dict[str, int] = {}
        for one in protocol.parameters:
            value = getattr(protocol, one.name)
            lowest = one.lo or 0
            below = range(lowest, min(value, lowest + SMALLER_MAX)) if one.type == "int" else ()
            smaller = {n: made for n in below if (made := self._with_fewer_nodes(one.name, n))}
            options = tuple(dict.fromkeys((value, *smaller, *one.varied)))
            if len(options) > 1:
                self.options[one.name] = options
            if smaller:
                needed = min(protocol.tolerates().nodes, 1)
                robust = (n for n, made in smaller.items() if made.tolerates().nodes >= needed)
                self._smallest[one.name] = next(robust, value)

    def draw(self, stream: RandomStream) -> Protocol:
        """A random variant; often a small one, whose runs are the fastest."""
        for _ in range(DRAWS_MAX):
            values = {name: self._value(name, stream) for name in self.options}
            if made := changed(self.given, values):
                return made
        return self.given

    def _value(self, name: str, stream: RandomStream) -> Any:
        options = self.options[name]
        if name in self._smallest:
            small = stream.happens(SMALLEST_PERCENT)
            return self._smallest[name] if small else stream.choice(options)
        return options[0] if stream.happens(KEPT_PERCENT) else stream.choice(options[1:])

    def _with_fewer_nodes(self, name: str, value: int) -> Protocol | None:
        made = changed(self.given, {name: value})
        return made if made and 1 < len(made.places) < len(self.given.places) else None


def changed(protocol: Protocol, values: Mapping[str, Any]) -> Protocol | None:
    """The protocol with these values; None if it refuses them, or loses its guarantees by them."""
    given = {one.name: getattr(protocol, one.name) for one in protocol.parameters}
    try:
        made = type(protocol)(**{**given, **values})
    except Refused:
        return None
    return None if made.tolerates().nothing and not protocol.tolerates().nothing else made
