"""The log of a Raft server, as Raft's properties, views and sentences read it.

An entry is a text: the term, the command, and after a space any details that the page leaves out.
`2a c1 3` is shown as `2a`. A command does not begin with a digit. Indexes count from 1.
"""

from __future__ import annotations

from functools import lru_cache
from itertools import takewhile
from typing import TYPE_CHECKING, Any

from protocols.kernel import Node, Protocol


@lru_cache(4096)
def term_of(entry: str) -> int:
    """The term in which a leader appended the entry."""
    return int("".join(takewhile(str.isdigit, entry)))


def command_of(entry: str) -> str:
    """The entry without its term, with its details."""
    return entry.lstrip("0123456789")


def shown(entry: str) -> str:
    """The entry without its details."""
    return entry.partition(" ")[0]


class RaftLog[P: Protocol](Node[P]):
    """The base of a Raft server. It has no rules, and the server itself declares these fields."""

    if TYPE_CHECKING:
        log: list[str]
        """the entries after `log_start()`"""
        commit: int
        role: str
        term: int
        voted_for: str | None
        led: list[int]
        """the terms in which this server was elected"""
        written: list[str]
        """its `whole_log()` according to its latest time as the leader"""
        applied: dict[int, str]
        """by index, the first entry that it has applied there, `@`, and its term at that time"""

    def log_start(self) -> tuple[int, int]:
        """The index and the term of the last entry that a snapshot has replaced."""
        return 0, 0

    def last_index(self) -> int:
        """The index of the last entry; 0 for an empty log."""
        return self.log_start()[0] + len(self.log)

    def last_term(self) -> int:
        """The term of the last entry; 0 for an empty log."""
        return self.term_at(self.last_index())

    def entry_at(self, index: int) -> str:
        """The entry at this index; empty if there is none, or if a snapshot has replaced it."""
        place = index - self.log_start()[0]
        return self.log[place - 1] if 0 < place <= len(self.log) else ""

    def term_at(self, index: int) -> int:
        """The term of the entry at this index; 0 if it is not known."""
        if entry := self.entry_at(index):
            return term_of(entry)
        start, term = self.log_start()
        return term if index == start else 0

    def whole_log(self) -> list[str]:
        """The log from index 1 on, with an empty text for each entry that a snapshot replaces."""
        return [""] * self.log_start()[0] + self.log


AnyLog = RaftLog[Any]
