"""A part of a finished run, from which a protocol can tell how long it was out of service."""

from __future__ import annotations

from typing import Any, NamedTuple

from protocols.kernel.authoring.node import Node


class Period(NamedTuple):
    """`ticks` ticks in which nothing happens. The last period is the run's end, and has 0 ticks.

    `running` has the nodes that are neither down nor paused. `blocked` has the channels (sender,
    receiver) on which a partition drops or holds messages.
    """

    ticks: int
    running: tuple[Node[Any], ...]
    blocked: frozenset[tuple[str, str]]

    def connected(self, one: str, other: str) -> bool:
        """Whether no partition separates the nodes with these ids, in either direction."""
        return (one, other) not in self.blocked and (other, one) not in self.blocked
