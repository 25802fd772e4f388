"""Which faults a run of the guided search may have."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault, HardwareFault
from protocols.kernel.authoring.protocol import Protocol
from protocols.search.counterexample.shrink import AT_WILL

ANY: Final = 1_000
"""faults of a kind that has no bound"""
UNTOLERATED_MAX: Final = 3
"""faults of each kind that the protocol does not tolerate, in the runs that have such faults"""


class Allowance(NamedTuple):
    """At most `most` faults of each kind. Those in `counting` hit at most `nodes` nodes that are
    not `exempt`. A message takes at most `delay` ticks; None: any time.
    """

    most: Mapping[AnyFault, int]
    delay: int | None
    counting: frozenset[AnyFault] = frozenset()
    nodes: int = 0
    exempt: frozenset[str] = frozenset()

    def is_free(self, fault: AnyFault) -> bool:
        """Whether there may be any number of such faults."""
        return self.most.get(fault) == ANY


def allowance_of(
    protocol: Protocol, faults: Mapping[AnyFault, int] | None, *, is_beyond: bool
) -> Allowance:
    """These faults if they are given; else the tolerated ones, or also a few of all others."""
    if faults is not None:
        return _bounded(protocol, faults)
    return _beyond_tolerance(protocol) if is_beyond else _tolerated(protocol)


def _tolerated(protocol: Protocol) -> Allowance:
    """All that the protocol tolerates. A deliberate bug does not change it."""
    budget = protocol.tolerates()
    most = dict.fromkeys((budget.free | budget.counting) & _searched(protocol), ANY)
    return Allowance(most, _delay(protocol), budget.counting, budget.nodes, budget.exempt)


def _bounded(protocol: Protocol, faults: Mapping[AnyFault, int]) -> Allowance:
    """These faults, and the changes of timing that the protocol tolerates."""
    most = {**dict.fromkeys(AT_WILL & protocol.tolerates().free, ANY), **faults}
    searched = _searched(protocol)
    return Allowance({kind: n for kind, n in most.items() if kind in searched}, _delay(protocol))


def _beyond_tolerance(protocol: Protocol) -> Allowance:
    """A few of every fault. A violation then counts only if a deliberate bug is its cause."""
    free = protocol.tolerates().free
    most = {kind: ANY if kind in free else UNTOLERATED_MAX for kind in _searched(protocol)}
    if Fault.TRAITOR in most:
        most[Fault.TRAITOR] = max(protocol.tolerates().nodes, 1)
    return Allowance(most, None if Fault.DELAY in protocol.faults else 0)


def _searched(protocol: Protocol) -> frozenset[AnyFault]:
    return protocol.faults - {HardwareFault.CLOCK, Fault.OVERTAKE, Fault.DELAY}


def _delay(protocol: Protocol) -> int | None:
    budget = protocol.tolerates()
    if Fault.DELAY not in protocol.faults:
        return 0
    if Fault.DELAY in budget.free:
        return None
    return 0 if protocol.rounds() else budget.delay


class Spent(NamedTuple):
    """The requests and faults of a run so far; `faulty` are the nodes that count as such."""

    allowance: Allowance
    requests: int = 0
    faults: tuple[AnyFault, ...] = ()
    faulty: frozenset[str] = frozenset()

    @property
    def total(self) -> int:
        """How many requests and faults there were."""
        return self.requests + len(self.faults)

    def allows(self, fault: AnyFault, node: str | None = None) -> bool:
        """Whether one more such fault may happen, to this node or to any."""
        if self.faults.count(fault) >= self.allowance.most.get(fault, 0):
            return False
        return len(self._faulty_with(fault, node)) <= self.allowance.nodes

    def with_request(self) -> Spent:
        """After one more request."""
        return self._replace(requests=self.requests + 1)

    def with_fault(self, fault: AnyFault, node: str | None = None) -> Spent:
        """After one more fault, which hits this node or none."""
        return self._replace(faults=(*self.faults, fault), faulty=self._faulty_with(fault, node))

    def _faulty_with(self, fault: AnyFault, node: str | None) -> frozenset[str]:
        if not node or fault not in self.allowance.counting or node in self.allowance.exempt:
            return self.faulty
        return self.faulty | {node}
