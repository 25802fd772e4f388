"""A history: the reads, writes and compare-and-sets of some clients."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final, Literal, NamedTuple

Kind = Literal["read", "write", "cas"]
NIL: Final = "nil"
"""the value of a key that nobody has written"""


@dataclass(frozen=True)
class Operation:
    """`value` is what a read returns or what the others store; `expected` belongs to a "cas".

    A `pending` operation never returns, so it has no end, and as a read no value. It may take
    effect or not, and is the last of its client. Without times, `start` and `end` are None.
    `brackets` says which of the two belong to the interval: "[]", "[)" or "(]".

    An `aborted` operation has ended without an effect and without a result. A `failed` one is a
    "cas" that has found another value than it expected, so it tells something about its key.
    """

    client: str
    kind: Kind
    key: str
    value: str = ""
    expected: str = ""
    failed: bool = False
    pending: bool = False
    start: float | None = None
    end: float | None = None
    brackets: str = "[]"
    aborted: bool = False

    @property
    def writes(self) -> bool:
        """Whether it stores `value`, if it takes effect."""
        return self.kind != "read" and not self.failed and not self.aborted

    @property
    def reads(self) -> bool:
        """Whether it needs to find a certain value, if it takes effect."""
        return self.kind != "write" and not self.aborted

    def accepts(self, found: str) -> bool:
        """For an operation that reads: whether finding this value explains its result."""
        if self.kind == "read":
            return found == self.value
        return (found == self.expected) != self.failed

    def can_read_from(self, other: Operation) -> bool:
        """Whether the other operation stores a value that explains this one's result."""
        same_key = other is not self and other.key == self.key
        return same_key and self.reads and other.writes and self.accepts(other.value)

    def ends_before(self, other: Operation) -> bool:
        """Closed intervals that touch overlap, as in `services/linearizability.py`."""
        if self.end is None or other.start is None:
            return False
        is_open = self.brackets == "[)" or other.brackets == "(]"
        return self.end <= other.start if is_open else self.end < other.start

    def __str__(self) -> str:
        if self.kind == "cas":
            result = "?" if self.pending else "false" if self.failed else "true"
            call = f"CAS({self.key},{self.expected},{self.value})"
            return f"{call}→{'aborted' if self.aborted else result}"
        call = f"{self.kind[0].upper()}({self.key})"
        return f"{call}{self.value}→failed" if self.aborted else f"{call}{self.value or '?'}"


class Doubt(NamedTuple):
    """How a line was read that may mean something else. `line` counts from 1."""

    line: int
    sentence: str


@dataclass(frozen=True)
class History:
    """The operations of each client are in program order. `initial` has a value for every key.

    If the text places the operations in columns, `column_times` has a start and an end for each.
    `unstated` has the keys whose initial values the text does not give.
    `as_written` has the operations before a 0 was taken for nil or the reverse, if one was.
    `last_on_line` has, by the number of a line of the text, the index of its last operation.
    """

    clients: tuple[str, ...]
    operations: tuple[Operation, ...]
    initial: Mapping[str, str]
    column_times: tuple[tuple[int, int], ...] = ()
    doubts: tuple[Doubt, ...] = ()
    unstated: tuple[str, ...] = ()
    as_written: tuple[Operation, ...] = ()
    last_on_line: Mapping[int, int] = field(default_factory=dict, compare=False)

    @property
    def has_times(self) -> bool:
        """Whether every operation has its times."""
        return all(one.start is not None for one in self.operations)

    def in_program_order(self, first: int, second: int) -> bool:
        """Whether one client does the operations with these indexes in this order."""
        return first < second and self.operations[first].client == self.operations[second].client

    def name(self, index: int) -> str:
        """An operation in a sentence, such as “P1’s W(x)1” or “P2’s 2nd R(x)1”."""
        one = self.operations[index]
        equal = [
            place
            for place, other in enumerate(self.operations)
            if (other.client, str(other)) == (one.client, str(one))
        ]
        if len(equal) == 1:
            return f"{one.client}’s {one}"
        rank = equal.index(index) + 1
        ending = "th" if 10 < rank < 14 else {1: "st", 2: "nd", 3: "rd"}.get(rank % 10, "th")
        return f"{one.client}’s {rank}{ending} {one}"
