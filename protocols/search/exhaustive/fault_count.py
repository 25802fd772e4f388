"""How many faults have happened in a run without time, and whether more are allowed."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import COUNTED, AnyFault, Fault
from protocols.kernel.common.memo import Memo

# The price of a step is the sum of its faults, because one step may be two of them. A timeout is no
# fault, but can be limited as well.
FREE: Final = 0
DROP, COPY, CRASH, RECOVER, TIMER, POWER_LOSS, WIPE, TIMEOUT = (
    1 << place for place in range(len(COUNTED) + 1)
)
NO_ROUND: Final = (0, 0)
ENDLESS: Final = 1 << 30
"""so many duplicates stand for any number: every message may always arrive again"""


class FaultCount(NamedTuple):
    """How often each kind of fault has happened, then the number of timeouts, and the number of
    traitors.

    `phase` is the round and the next node to begin it, or NO_ROUND.
    """

    used: tuple[int, ...]
    traitors: int
    phase: tuple[int, int]


class FaultCounts:
    """Every fault count that occurs, by number, and the one after each price."""

    def __init__(self, most: Mapping[AnyFault, int], timeouts_max: int | None) -> None:
        """`most` bounds each kind of fault; a kind that it does not name never happens."""
        self.most = (*(most.get(one, 0) for one in COUNTED), timeouts_max or 0)
        self.timeout = FREE if timeouts_max is None else TIMEOUT
        """the price of a timer that fires when it may"""
        self.endless = most.get(Fault.DUPLICATE, 0) >= ENDLESS
        self.short = False
        """whether the limit on timeouts has prevented one"""
        self.held: list[FaultCount] = []
        self.faults: list[int] = []
        self.paid: list[Memo[int, int]] = []
        self._numbers: dict[FaultCount, int] = {}

    def first(self, traitors: int, phase: tuple[int, int]) -> int:
        """The number of the fault count at the beginning."""
        return self.number(FaultCount((0,) * len(self.most), traitors, phase))

    def no_more_faults(self) -> int:
        """The number of the fault count of a run without further faults, in which nothing is
        counted.
        """
        return self.number(FaultCount((), 0, NO_ROUND))

    def uncounted(self, number: int) -> int:
        """The same fault count without its timeouts."""
        fault_count = self.held[number]
        return self.number(fault_count._replace(used=(*fault_count.used[:-1], 0)))

    def number(self, fault_count: FaultCount) -> int:
        """The number of this fault count."""
        number = self._numbers.setdefault(fault_count, len(self.held))
        if number == len(self.held):
            self.held.append(fault_count)
            self.faults.append(sum(fault_count.used[: len(COUNTED)]) + fault_count.traitors)
            self.paid.append(Memo(partial(self._pay, fault_count)))
        return number

    def allows(self, price: int) -> bool:
        """Whether faults of this kind are allowed at all."""
        return any(most and price >> kind & 1 for kind, most in enumerate(self.most))

    def _pay(self, fault_count: FaultCount, price: int) -> int:
        """The fault count after a step of that price, or -1 if that is not allowed."""
        if not fault_count.used:
            return self.no_more_faults() if price in (FREE, TIMEOUT) else -1
        used = tuple(count + (price >> kind & 1) for kind, count in enumerate(fault_count.used))
        more = [count > most for count, most in zip(used, self.most, strict=True)]
        if any(more):
            self.short = self.short or not any(more[:-1])
            return -1
        return self.number(fault_count._replace(used=used))
