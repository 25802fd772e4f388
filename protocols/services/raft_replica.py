"""Replicas of one log: the state of each replica, and the properties of all of them together.

The properties are those of Ongaro and Ousterhout 2014, Figure 3. They also read the disks of
crashed servers, and the entries that a server applied before it crashed.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import combinations
from typing import Any, TypeVar

from protocols.kernel import Node, Violation, durable, ghost
from protocols.services.replicated_log import disagreement, first_mismatch

P = TypeVar("P")


class Replica(Node[P]):
    """Stores the log on disk, and knows up to which index the log is committed."""

    log: list[str] = durable([])
    commit: int = 0
    led: list[int] = ghost([])  # the terms in which this replica was elected
    written: list[str] = ghost([])  # its log according to its latest time as the leader
    applied: dict[int, str] = ghost({})  # index -> the first entry applied there, and the term then

    def elected(self, term: int) -> None:
        """Records, for the properties, that this replica was elected with its present log."""
        self.led.append(term)
        self.written = list(self.log)

    def append(self, entry: str) -> None:
        """Appends a new entry as the leader."""
        self.log.append(entry)
        self.written.append(entry)

    def commit_to(self, index: int, term: int) -> None:
        """Applies the entries up to `index` in order; `term` is the current term."""
        for at in range(self.commit + 1, index + 1):
            self.applied.setdefault(at, f"{self.log[at - 1]}@{term}")
        self.commit = max(self.commit, index)

    def ever_applied(self) -> list[str]:
        """The entries that this replica has applied, also before a crash, in order."""
        return [entry for _, _, entry, _ in sorted(_applied([self]))]


Replicas = Iterable[Replica[Any]]
Applied = tuple[str, int, str, int]


def elected_twice(replicas: Replicas) -> str | None:
    """Election safety: at most one leader is elected in a term."""
    for one, other in combinations(replicas, 2):
        if both := sorted({*one.led} & {*other.led}):
            said = f"{one.title} and {other.title} were both elected leader of term {both[0]}."
            return Violation(said, f"{one.id}.led", f"{other.id}.led")
    return None


def changed_as_leader(leaders: Replicas) -> str | None:
    """Leader append-only: a leader never overwrites or deletes entries of its log."""
    found = next((one for one in leaders if one.log != one.written), None)
    return (
        Violation(
            f"{found.title} is the leader and has changed or deleted an entry of its own log.",
            found.id,
        )
        if found
        else None
    )


def logs_that_differ(replicas: Replicas) -> str | None:
    """Log matching: two logs with an entry of the same index and term are equal up to there."""
    for one, other in combinations(replicas, 2):
        if at := first_mismatch(one.log, other.log):
            theirs = f"{one.log[at - 1]} on {one.title}, but {other.log[at - 1]} on {other.title}"
            said = f"The entry at log index {at} is {theirs}."
            return Violation(said, f"{one.id}.log", f"{other.id}.log")
    return None


def leader_without_entry(replicas: list[Replica[Any]], leaders: dict[str, int]) -> str | None:
    """Leader completeness: the leader of every term after an entry's commit has that entry.

    `leaders` gives the term of each leader. What counts is the term in which the entry was
    committed, not the term of the entry itself.
    """
    applied = list(_applied(replicas))
    for one in (one for one in replicas if one.id in leaders):
        for who, at, entry, since in applied:
            if since < leaders[one.id] and one.log[at - 1 : at] != [entry]:
                said = f"Entry {entry} at log index {at} was committed in term {since}, but "
                said += f"{one.title}, the leader of term {leaders[one.id]}, does not have it."
                return Violation(said, f"{who}.commit", f"{one.id}.led")
    return None


def different_entries_applied(replicas: list[Replica[Any]]) -> str | None:
    """State machine safety: no two replicas apply different entries at one index."""
    past = [(who, at, entry) for who, at, entry, _ in _applied(replicas)]
    now = [(one.id, i, e) for one in replicas for i, e in enumerate(one.log[: one.commit], 1)]
    found = disagreement([*past, *now])
    if found is None:
        return None
    at, one, other = found
    titles = {replica.id: replica.title for replica in replicas}
    said = f"{titles[one]} and {titles[other]} have applied different entries at log index {at}."
    if one == other:
        said = f"{titles[one]} has applied two different entries at log index {at}."
    return Violation(said, f"{one}.commit", f"{other}.commit")


def _applied(replicas: Replicas) -> Iterable[Applied]:
    """Every entry ever applied: the replica, the index, the entry, and the replica's term then."""
    for one in replicas:
        for at, said in one.applied.items():
            entry, _, since = said.partition("@")
            yield one.id, at, entry, int(since)
