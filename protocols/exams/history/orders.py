"""Searches for an order of operations in which every read finds the latest write of its key.

Operations are known by their indexes in the history, and a set of them is an integer's bits.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence

from protocols.exams.history.limits import STEPS_MAX
from protocols.exams.history.operations import Operation

Order = tuple[int, ...]
Predecessors = Mapping[int, int]
"""for each operation, the set of all that must come before it"""


class OutOfSteps(Exception):
    """A search has used its budget, so its result is unknown."""


class Budget:
    """The steps that some searches share."""

    def __init__(self) -> None:
        self._left = STEPS_MAX

    def spend(self, steps: int = 1) -> None:
        """Raises OutOfSteps."""
        self._left -= steps
        if self._left < 0:
            raise OutOfSteps


def bits(indexes: Iterable[int]) -> int:
    """The set of these operations, each of which is given once."""
    return sum(1 << index for index in indexes)


def with_edge(before: Predecessors, first: int, second: int) -> Predecessors:
    """A transitive relation, extended so that `first` comes before `second`."""
    added = before[first] | 1 << first
    return {
        index: earlier | added if index == second or earlier >> second & 1 else earlier
        for index, earlier in before.items()
    }


def find_order(
    operations: Mapping[int, Operation],
    before: Predecessors,
    initial: Mapping[str, str],
    budget: Budget,
) -> Order | None:
    """An order of all these operations that respects `before`, if any. Raises OutOfSteps."""
    budget.spend(1 + len(operations) // 4)  # preparing a search takes as long as that many steps
    search = _Search(operations, before, initial, budget)
    return search.complete(bits(operations), search.initial_readers)


class _Search:
    """A depth-first search that remembers where it has failed.

    Only one thing matters about the stored values: which of the remaining operations accept them.
    So the state of the store is a set of operations, `satisfied`.
    """

    def __init__(
        self,
        operations: Mapping[int, Operation],
        before: Predecessors,
        initial: Mapping[str, str],
        budget: Budget,
    ) -> None:
        self._before = before
        self._budget = budget
        self._failed: set[tuple[int, int]] = set()
        readers = {index: one for index, one in operations.items() if one.reads}
        writers = {index: one for index, one in operations.items() if one.writes}
        self._readers = bits(readers)
        self.initial_readers = bits(
            i for i, one in readers.items() if one.accepts(initial[one.key])
        )
        self._affected = dict.fromkeys(operations, 0)  # of a write: the readers of its key
        self._served = dict.fromkeys(operations, 0)  # those of them that accept its value
        self._sources = dict.fromkeys(readers, 0)  # of a reader: the writes that can serve it
        for write, writer in writers.items():
            for read, reader in readers.items():
                if reader.key == writer.key:
                    self._affected[write] |= 1 << read
                    if reader.can_read_from(writer) and not before[write] >> read & 1:
                        self._served[write] |= 1 << read
                        self._sources[read] |= 1 << write

    def complete(self, remaining: int, satisfied: int) -> Order | None:
        """An order of the remaining operations."""
        if not remaining:
            return ()
        satisfied &= remaining
        if (remaining, satisfied) in self._failed:
            return None
        self._budget.spend()
        for index in self._choices(remaining, satisfied):
            after = satisfied & ~self._affected[index] | self._served[index]
            rest = self.complete(remaining & ~(1 << index), after)
            if rest is not None:
                return (index, *rest)
        self._failed.add((remaining, satisfied))
        return None

    def _choices(self, remaining: int, satisfied: int) -> Sequence[int]:
        """The operations that are worth trying next."""
        waiting = self._readers & remaining & ~satisfied
        if any(not self._sources[read] & remaining for read in _members(waiting)):
            return ()
        ready = [i for i in _members(remaining & ~waiting) if not self._before[i] & remaining]
        for index in ready:
            # If no other operation can notice it, doing it now is as good as doing it later.
            noticing = self._affected[index] & satisfied | self._served[index] & remaining
            if not noticing & ~(1 << index):
                return (index,)
        return ready


def _members(operations: int) -> Iterator[int]:
    while operations:
        lowest = operations & -operations
        yield lowest.bit_length() - 1
        operations ^= lowest
