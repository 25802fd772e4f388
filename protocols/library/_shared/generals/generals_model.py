"""The model of the Byzantine generals, which is the same for oral and for signed messages."""

from __future__ import annotations

from protocols.kernel import Budget, Fault, Network, Timing, faults

from .generals import GeneralsProtocol


class RelayingGenerals(GeneralsProtocol):
    """The commander sends an order, and the lieutenants relay it in m synchronous rounds."""

    timing = Timing.SYNCHRONOUS
    faults = faults(
        Fault.TRAITOR, Fault.DROP, Fault.DELAY, Fault.DUPLICATE, Fault.CRASH, Fault.RECOVER,
        Fault.PARTITION,
    )  # fmt: skip
    network = Network(2, 6)
    layout = "star: Commander"

    m: int

    def rounds(self) -> int:
        """One round for the commander's order and m rounds of relaying."""
        return self.m + 1

    def check(self) -> str | None:
        """A path of m + 1 generals needs one more general who receives the message."""
        if self.m <= self.n - 2:
            return None
        return f"m={self.m} needs at least {self.m + 2} generals; n={self.n}."


def faulty_generals(count: int) -> Budget:
    """So many generals may be traitors or crash. Duplicates and restarts do not count."""
    free = faults(Fault.DUPLICATE, Fault.RECOVER)
    return Budget(count, faults(Fault.TRAITOR, Fault.CRASH), free)
