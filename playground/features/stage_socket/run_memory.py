"""Limits the memory for the runs of all sockets of this process together.

A socket keeps its run so that the next edit can branch from it. When memory is short, the sockets
that have been idle for longest forget theirs; it is simulated again when they need it.
"""

from __future__ import annotations

from collections import OrderedDict
from typing import Protocol


class Owner(Protocol):
    """Somebody who keeps a run."""

    @property
    def busy(self) -> bool:
        """Whether the run is being sent at this moment."""

    @property
    def is_host(self) -> bool:
        """Whether a class depends on the run."""


class RunMemory[K: Owner]:
    """How many bytes each owner keeps, the one that has been idle for longest first."""

    def __init__(self) -> None:
        self.weights: OrderedDict[K, int] = OrderedDict()
        self.total = 0

    def keep(self, keeper: K, weight: int, room: int) -> list[K]:
        """This owner keeps `weight` bytes now. Returns the owners that must forget their runs so
        that all fit into `room` bytes.
        """
        self.leave(keeper)
        self.weights[keeper] = weight
        self.total += weight
        leaving = []
        while self.total > room:
            leaving.append(self._next())
            self.leave(leaving[-1])
        return leaving

    def leave(self, keeper: K) -> None:
        """This owner keeps nothing any more."""
        self.total -= self.weights.pop(keeper, 0)

    def _next(self) -> K:
        """The owner that has been idle for longest; if all are busy, the one with the largest run,
        and a host last.
        """
        idle = (keeper for keeper in self.weights if not keeper.busy)
        return next(idle, None) or max(
            self.weights, key=lambda keeper: (not keeper.is_host, self.weights[keeper])
        )
