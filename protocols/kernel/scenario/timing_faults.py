"""The changes of timing that do not count as faults in a scenario."""

from __future__ import annotations

from typing import Final

from protocols.kernel.authoring.fault import AnyFault, Fault
from protocols.kernel.scenario.scenario import Scenario

TIMING: Final = (Fault.DELAY, Fault.PAUSE, Fault.TIMER)


def at_will(scenario: Scenario) -> frozenset[AnyFault]:
    """The faults that only change timing, where the protocol assumes nothing about timing.

    They do not count: neither for a search nor in a challenge.
    """
    protocol = scenario.protocol
    if protocol.rounds() or protocol.tolerates().patient:
        return frozenset()
    order = [] if scenario.network.fifo else [Fault.OVERTAKE]
    return protocol.faults.intersection([*TIMING, *order])
