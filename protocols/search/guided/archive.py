"""A short run for each feature, so that rare situations are not lost but become starting points."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass
from typing import Final

from protocols.search.guided.novelty import Features
from protocols.search.random_walk.random_stream import RandomStream

FRESH_PERCENT: Final = 10
"""stretches that start at the beginning"""
SHALLOW_PERCENT: Final = 25
"""of the others, those that start at a short run, as in a breadth-first search: without them,
the many features of long runs would leave simple violations unfound"""
SHALLOW_CONTESTANTS: Final = 30
BY_GROUP_PERCENT: Final = 60
"""of the rest, those that first draw a group of remarkable features: otherwise a role with many
fields, such as a proposer, leaves few stretches for one with few, such as an acceptor"""
REMARKABLE_PERCENT: Final = 75
"""of the remaining ones, those that start at a remarkable feature"""
CONTESTANTS: Final = (2, 6, 20)
"""random features, of which the one with the least effort so far is chosen"""
STALE_STARTS: Final = 2
"""stretches from a run after which a somewhat longer one replaces it: runs with the same feature
differ in what no feature shows, such as the messages in transit"""
LONGER_FACTOR: Final = 1.5


@dataclass(slots=True)
class _Entry[T]:
    """`starts` counts the stretches from this checkpoint, and `all_starts` also those from the
    checkpoints that it has replaced. `visits` adds the stretches that have shown the feature.
    """

    checkpoint: T
    length: int
    starts: int = 0
    all_starts: int = 0
    visits: int = 1

    def is_replaced_by(self, length: int) -> bool:
        return length < self.length * (LONGER_FACTOR if self.starts >= STALE_STARTS else 1)

    def effort(self) -> int:
        """Short runs get more stretches: they have used up fewer requests and faults."""
        return self.visits * self.length

    def depth(self) -> int:
        return (1 + self.all_starts) * self.length**3


class Archive[T]:
    """Checkpoints of any kind, by the features that they have shown."""

    def __init__(self, features: Features) -> None:
        """Empty."""
        self._features = features
        self._entries: dict[int, _Entry[T]] = {}
        self._remarkable: list[_Entry[T]] = []
        self._groups: dict[Hashable, list[_Entry[T]]] = {}
        self._others: list[_Entry[T]] = []

    def __len__(self) -> int:
        """How many different features the runs have shown."""
        return len(self._entries)

    def visits(self, feature: int) -> int:
        """How often stretches have started at the feature or have shown it."""
        return self._entries[feature].visits if feature in self._entries else 0

    def offer(self, features: Iterable[int], length: int, checkpoint: Callable[[], T]) -> None:
        """A run has shown these features. `checkpoint` is called only if the run is kept."""
        kept = None
        for feature in features:
            entry = self._entries.get(feature)
            if entry is None:
                kept = kept or checkpoint()
                entry = self._entries[feature] = _Entry(kept, length)
                group = self._features.groups[feature]
                (self._remarkable if group else self._others).append(entry)
                if group:
                    self._groups.setdefault(group, []).append(entry)
                continue
            entry.visits += 1
            if entry.is_replaced_by(length):
                kept = kept or checkpoint()
                entry.checkpoint, entry.length, entry.starts = kept, length, 0

    def draw(self, stream: RandomStream) -> T | None:
        """Where the next stretch starts; None: at the beginning."""
        if not self._entries or stream.happens(FRESH_PERCENT):
            return None
        if stream.happens(SHALLOW_PERCENT):
            chosen = min(
                self._sample(stream, 100 - REMARKABLE_PERCENT, SHALLOW_CONTESTANTS),
                key=_Entry.depth,
            )
        elif self._groups and stream.happens(BY_GROUP_PERCENT):
            group, size = stream.choice(list(self._groups.values())), stream.choice(CONTESTANTS)
            chosen = min((stream.choice(group) for _ in range(size)), key=_Entry.effort)
        else:
            size = stream.choice(CONTESTANTS)
            chosen = min(self._sample(stream, REMARKABLE_PERCENT, size), key=_Entry.effort)
        chosen.starts += 1
        chosen.all_starts += 1
        chosen.visits += 1
        return chosen.checkpoint

    def _sample(self, stream: RandomStream, remarkable_percent: int, size: int) -> list[_Entry[T]]:
        is_remarkable = stream.happens(remarkable_percent) or not self._others
        entries = (is_remarkable and self._remarkable) or self._others
        return [stream.choice(entries) for _ in range(size)]
