"""Lamport clocks, vector clocks and happened-before. Each event advances a clock by 1."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import combinations
from typing import NamedTuple

from protocols.exams.diagram.events import Diagram

Vector = tuple[int, ...]


class Clocks(NamedTuple):
    """The two timestamps of an event."""

    lamport: int
    vector: Vector


def clocks_of(diagram: Diagram) -> list[Clocks]:
    """The clocks of each event."""
    zero = Clocks(0, (0,) * diagram.processes)
    latest = [zero] * diagram.processes
    found: list[Clocks] = []
    for event in diagram.events:
        own, sent = latest[event.process], zero if event.send is None else found[event.send]
        vector = list(map(max, own.vector, sent.vector))
        vector[event.process] += 1
        latest[event.process] = Clocks(max(own.lamport, sent.lamport) + 1, tuple(vector))
        found.append(latest[event.process])
    return found


def happened_before(one: Vector, other: Vector) -> bool:
    """Whether a chain of events leads from the event with the first vector to the other one."""
    return one != other and all(mine <= theirs for mine, theirs in zip(one, other, strict=True))


def concurrent_pairs(diagram: Diagram, vectors: Sequence[Vector]) -> list[tuple[int, int]]:
    """The indexes of each two events of which neither happened before the other."""
    return [
        (first, second)
        for (first, event), (second, _) in combinations(enumerate(diagram.events), 2)
        if vectors[second][event.process] < event.number  # the second cannot be the earlier one
    ]
