"""The messages in transit to one node, without time.

Any of them may arrive next; with FIFO channels, only the first of each channel.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import groupby

from protocols.kernel.common.memo import Memo
from protocols.search.exhaustive.configuration import ALONE, Trigger
from protocols.search.exhaustive.step_outcomes import OutcomeTable

EMPTY, CLOSED = 0, 1
"""the empty mailbox, and that of a node that never reads again"""
TAKEN, LEFT, GONE = range(3)
Remains = tuple[int, int, int]
"""what a step may leave of a mailbox: all but the message that arrived, all, or nothing for ever"""


class Mailboxes:
    """Every mailbox that occurs, by number, and how it changes."""

    def __init__(self, table: OutcomeTable, fifo: bool, endless: bool) -> None:
        """With `endless` duplication, one copy of a message stands for any number of them."""
        self.envelopes = table.envelopes
        self.fifo = fifo
        self.endless = endless
        self.held: list[tuple[int, ...]] = [(), ()]
        self.more: Memo[int, Memo[int, int]] = Memo(self._fuller)
        """for each mailbox: the one with one more message"""
        self.triggers: Memo[int, tuple[tuple[Trigger, Remains], ...]] = Memo(self._triggers)
        """for each mailbox: what may arrive next, or nothing, and what may be left then"""
        self._numbers: dict[tuple[int, ...], int] = {(): EMPTY}

    def number(self, held: tuple[int, ...]) -> int:
        """The number of the mailbox with these messages, in this order."""
        number = self._numbers.setdefault(held, len(self.held))
        if number == len(self.held):
            self.held.append(held)
        return number

    def without(self, box: int, envelope: int) -> Remains:
        """What may be left when this message arrives."""
        held = self.held[box]
        place = held.index(envelope)
        return self.number(held[:place] + held[place + 1 :]), box, CLOSED

    def _fuller(self, box: int) -> Memo[int, int]:
        return Memo((lambda _: CLOSED) if box == CLOSED else partial(self._more, self.held[box]))

    def _more(self, held: tuple[int, ...], envelope: int) -> int:
        """Sorted, because only the order within a FIFO channel matters."""
        if self.endless and envelope in held:
            return self.number(held)
        return self.number(
            tuple(sorted((*held, envelope), key=self._sender if self.fifo else None))
        )

    def _sender(self, envelope: int) -> int:
        return self.envelopes[envelope].sender

    def _triggers(self, box: int) -> tuple[tuple[Trigger, Remains], ...]:
        arrivals = [(one, self.without(box, max(one, ~one))) for one in self._next(box)]
        return (*arrivals, (ALONE, (box, box, CLOSED)))

    def _next(self, box: int) -> Iterator[int]:
        if not self.fifo:
            yield from dict.fromkeys(self.held[box])
            return
        for _, channel in groupby(self.held[box], key=self._sender):
            first, *others = channel
            yield ~first if others else first
