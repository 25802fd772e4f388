"""The decisive ticks of a run: those around its latest faults and what they have led to.

They stand in for the short version where a run has none, as with a wait, a twin or no problem.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Final

from protocols.run import Run, account_of
from protocols.story.facts.folds import Fold

KEY_TICKS_MAX: Final = 10
CONTEXT_STEPS: Final = (0, 1, -1, 2, -2, 3, 4, -3, 5, -4, 6)
"""from a key tick, the most wanted first; only ticks with events outside the folds count"""
ALWAYS_STEPS: Final = 3  # of these, however tall the picture gets
BEFORE_MAX_TICKS: Final = 4  # anything earlier mostly belongs to the previous request
ROOM_EVENTS: Final = 260
"""about one page of a document"""
TICK_ROOM_EVENTS: Final = 8  # what a tick takes of that, beside its events
OMITTED_MIN_TICKS: Final = 3  # fewer take no more room than the band that replaces them
OMITTED: Final = "not shown"


def decisive_folds(run: Run, count: int, told: Sequence[int], quiet: Sequence[Fold]) -> list[Fold]:
    """Folds that leave only the decisive ticks of the first `count` events.

    `told` are the ticks of the story's lines. A quiet fold between decisive ticks stays as it is.
    """
    ticks = [event.at for event in run.events[:count]]
    sizes = _unfolded_sizes(ticks, quiet)
    if not sizes:
        return list(quiet)
    keys = sorted({*told, *_named_ticks(run, count)} or {ticks[-1]})
    kept = _around(keys[-KEY_TICKS_MAX:], sizes)
    found: list[Fold] = []
    for is_kept, group in groupby(dict.fromkeys(ticks), kept.__contains__):
        gap = list(group)
        first, last = gap[0], gap[-1]
        if is_kept or sum(tick in sizes for tick in gap) < OMITTED_MIN_TICKS:
            found += [one for one in quiet if first <= one.first_tick <= last]
        else:
            start, stop = bisect_left(ticks, first), bisect_left(ticks, last + 1)
            found.append(Fold(first, last, OMITTED, start, stop))
    return found


def fits_a_page(run: Run, count: int, quiet: Sequence[Fold]) -> bool:
    """Tells whether the first `count` events need no folds besides the quiet ones."""
    sizes = _unfolded_sizes([event.at for event in run.events[:count]], quiet)
    return sizes.total() + len(sizes) * TICK_ROOM_EVENTS <= ROOM_EVENTS


def _unfolded_sizes(ticks: Sequence[int], quiet: Sequence[Fold]) -> Counter[int]:
    """Counts the events of each tick outside the folds. `ticks` has the tick of each event."""
    folded = {tick for one in quiet for tick in ticks[one.start : one.stop]}
    return Counter(tick for tick in ticks if tick not in folded)


def _named_ticks(run: Run, count: int) -> Iterator[int]:
    """Those inside the account's sentences: repairs, the first message hit, ends of problems."""
    now = run.events[count - 1].at
    account = account_of(run, count).facts(now)
    yield from (end for one in account.faults if (end := getattr(one, "until", 0)) and end <= now)
    for group in account.groups:
        yield from (row.hit[0].at for row in group.rows if row.hit)
        yield from (one.end for one in group.episodes if one.end is not None)


def _around(keys: Sequence[int], sizes: Counter[int]) -> set[int]:
    """The key ticks, and as many of their neighbours as fit. `sizes` counts each tick's events."""
    ticks, kept = list(sizes), set[int]()
    for rank, step in enumerate(CONTEXT_STEPS):
        for key in reversed(keys):
            used = sum(sizes[tick] + TICK_ROOM_EVENTS for tick in kept)
            place = bisect_left(ticks, key) + step
            is_near = 0 <= place < len(ticks) and ticks[place] >= key - BEFORE_MAX_TICKS
            if is_near and (rank < ALWAYS_STEPS or used < ROOM_EVENTS):
                kept.add(ticks[place])
    return kept
