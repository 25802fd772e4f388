"""A replicated log as a list of short texts, and the questions that replication asks about it.

An entry is written as its term and its command, a single letter: `4b` is command b, appended in
term 4. Positions count from 1, as in the papers; position 0 stands before the first entry of every
log, and its term is 0.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import compress, count
from operator import ne

Log = Sequence[str]


def term_of(entry: str) -> int:
    """The term in which a leader appended the entry."""
    return int(entry[:-1])


def term_at(log: Log, index: int) -> int:
    """The term of the entry at that position; 0 where there is none."""
    return term_of(log[index - 1]) if 0 < index <= len(log) else 0


def last_term(log: Log) -> int:
    """The term of the last entry; 0 for an empty log."""
    return term_at(log, len(log))


def has_entry(log: Log, index: int, term: int) -> bool:
    """Whether the log has an entry of that term at that position."""
    return index <= len(log) and term_at(log, index) == term


def with_entries(log: Log, index: int, entries: Log) -> list[str]:
    """The log with these entries after position `index`: only a conflict deletes any entry.

    A delayed or duplicated message thus deletes nothing that a later message has added.
    """
    for at, entry in enumerate(entries, index):
        if at >= len(log) or term_of(log[at]) != term_of(entry):
            return [*log[:at], *entries[at - index :]]
    return list(log)


def common_prefix(one: Log, other: Log) -> int:
    """How many entries at the start of both logs are equal."""
    return next(compress(count(), map(ne, one, other)), min(len(one), len(other)))


def first_mismatch(one: Log, other: Log) -> int:
    """The first position that breaks Raft's Log Matching property; 0 if the logs match.

    The logs differ there, although they have an entry of the same term there or further on.
    """
    both = range(min(len(one), len(other)), 0, -1)
    same = next((at for at in both if term_at(one, at) == term_at(other, at)), 0)
    common = common_prefix(one, other)
    return common + 1 if common < same else 0


def disagreement(applied: Iterable[tuple[str, int, str]]) -> tuple[int, str, str] | None:
    """A position at which two servers have applied different entries, and the two servers.

    `applied` lists server, position and entry, in any order.
    """
    first: dict[int, tuple[str, str]] = {}
    for who, at, entry in applied:
        whose, known = first.setdefault(at, (who, entry))
        if known != entry:
            return at, whose, who
    return None
