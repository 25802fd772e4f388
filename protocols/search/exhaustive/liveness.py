"""Whether a liveness property is still reached if there are no more faults.

Some runs never end, so the search cannot wait for the end. It lets the run go on for a while
without faults, and fairly: a timer fires only when no message is in transit, and what has waited
longest comes first.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from protocols.search.exhaustive.configuration import Configuration, Move
from protocols.search.exhaustive.state_space import StateSpace

STEPS: Final = 400
"""steps without a fault after which a property counts as never reached"""
TURNS: Final = {"request": 1, "fire": 2}
"""moves that wait until no message is in transit"""


def fair_run(space: StateSpace, c: Configuration) -> Iterator[Configuration]:
    """The configurations from here on without further faults: to the end, or `STEPS` of them."""
    one, since = (*c[:-1], space.fault_counts.no_more_faults()), _Since()
    for step in range(1, STEPS + 1):
        yield one
        possible = space.successors(one)
        if not possible:
            return
        move, one = min(possible, key=lambda successor: since.turn(successor[0]))
        since.take(move, step)


def terminates(space: StateSpace) -> bool:
    """Whether the run without faults ends. With rounds it always does."""
    first = next(c for _, c in space.initial_configurations())
    return bool(space.rounds) or sum(1 for _ in fair_run(space, first)) < STEPS


class LivenessCheck:
    """Checks one property, and remembers the configurations from which it was reached."""

    def __init__(self, space: StateSpace, number: int) -> None:
        """`number` is the property's position among the protocol's."""
        self.space = space
        self.number = number
        self.good: set[Configuration] = set()

    def fails(self, c: Configuration) -> bool:
        """Whether the property is never reached from here."""
        way: list[Configuration] = []
        for one in fair_run(self.space, c):
            if one in self.good or self.space.verdicts(one)[self.number] is None:
                self.good.update(way)
                return False
            way.append(one)
        return True


class _Since(dict[tuple[str, int], int]):
    """The step at which each message was sent and each timer set."""

    def turn(self, move: Move) -> tuple[int, int]:
        """The move with the lowest value comes next."""
        return TURNS.get(move.kind, 0), self.get((move.kind, move.what), 0)

    def take(self, move: Move, step: int) -> None:
        """Records what this move sends and sets."""
        self[move.kind, move.what] = step
        if move.branch:
            self.update({("deliver", envelope): step for envelope in move.branch.sent})
            self.update({("fire", timer): step for timer in move.branch.on})
