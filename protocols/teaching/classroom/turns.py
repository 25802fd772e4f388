"""Long work on runs in small pieces, so that a server can do other work between them."""

from __future__ import annotations

from collections.abc import Generator
from itertools import count
from typing import Final

from protocols.kernel.common.garbage import collecting_rarely
from protocols.run import Run, account_of
from protocols.story.facts.account import Account

type Work[T] = Generator[None, None, T]
"""Yields after each piece, and returns its result."""

PIECE_EVENTS: Final = 64
"""that one piece simulates, annotates or replays"""


def completed[T](work: Work[T]) -> T:
    """The result, without a break."""
    with collecting_rarely():
        while True:
            try:
                next(work)
            except StopIteration as end:
                result: T = end.value
                return result


def simulating(run: Run) -> Work[None]:
    """To the end of the run."""
    while run.extend(PIECE_EVENTS):
        run.beside(len(run.events) - 1)  # else a snapshot would annotate hundreds at once
        yield


def annotating(run: Run, end: int) -> Work[None]:
    """The events before the one with the number `end`."""
    for seq in range((end - 1) % PIECE_EVENTS, end, PIECE_EVENTS):
        run.beside(seq)
        yield


def explaining(run: Run, end: int, tick: int) -> Work[Account]:
    """The account at that tick, with which the first `end` events end."""
    account = account_of(run, end)
    # Other work may discard the replays between two pieces. Growing pieces still come to an end.
    allowances = count(PIECE_EVENTS, PIECE_EVENTS // 8)
    while (facts := account.facts_within(tick, next(allowances))) is None:
        yield
    return facts
