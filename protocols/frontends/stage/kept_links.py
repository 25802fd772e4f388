"""Keeps the runs of opened links, so that their next visitors cost little more than sending."""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Callable, Iterator
from typing import Final

from protocols.frontends.stage.diff import FRAME_BYTES, Entry, RunDiff
from protocols.frontends.stage.kept_run import KeptRun
from protocols.frontends.stage.view_windows import first_laid_out
from protocols.kernel.scenario.scenario import Scenario
from protocols.run import Run, omit_layouts

MEMORY_PER_EVENT: Final = 400
"""bytes that an event takes, beside those that grow with what a client gets of it"""
MEMORY_PER_BYTE_SENT: Final = 3
MEMORY_PER_BYTE_WITH_VIEWS: Final = 8
"""the same for an event that changes a state view, whose shapes are many small lists"""


class KeptLink:
    """A run that all visitors of a link read, and its events as they are sent.

    Once `is_kept` is False, the visitors of a live one go on with runs of their own.
    """

    def __init__(self, run: Run, on_growth: Callable[[], None]) -> None:
        self.run = run
        self.is_kept = True
        self._on_growth = on_growth
        self._written: list[Entry] = []
        self._written_memory = 0

    @property
    def memory(self) -> int:
        """An estimate, in bytes."""
        return MEMORY_PER_EVENT * len(self.run.events) + self._written_memory

    def entries(self, start: int, upto: int) -> tuple[list[Entry], int]:
        """As those of a RunDiff without a base."""
        written, size = self._written, 0
        for seq in range(start, upto):
            if size > FRAME_BYTES:
                return written[start:seq], seq
            while seq >= len(written):
                self._write(upto)
            size += len(written[seq])
        return written[start:upto], upto

    def _write(self, upto: int) -> None:
        entries, _ = RunDiff(None, self.run).entries(len(self._written), upto)
        for seq, entry in enumerate(entries, len(self._written)):
            has_views = "views" in self.run.beside(seq)
            factor = MEMORY_PER_BYTE_WITH_VIEWS if has_views else MEMORY_PER_BYTE_SENT
            self._written_memory += factor * len(entry)
        self._written += entries
        self._on_growth()


class KeptLinks:
    """At most `count_max` links in `bytes_max` of memory. The least recently opened goes first."""

    def __init__(self, count_max: int, bytes_max: int) -> None:
        self._count_max, self._bytes_max = count_max, bytes_max
        self._links: OrderedDict[tuple[str, int], KeptLink] = OrderedDict()

    def __iter__(self) -> Iterator[KeptLink]:
        """Those that are kept."""
        return (one for one in self._links.values() if one.is_kept)

    def open(self, scenario: Scenario, laid_out: int, start: Callable[[], Run]) -> KeptLink:
        """The link with state views from event `laid_out` on. `start` gives a new one's run."""
        key = scenario.text, laid_out
        link = self._links.pop(key, None)
        if link and link.run.scenario != scenario:  # the protocol's file was edited since
            link.is_kept = False
        if link is None or not link.is_kept:
            link = KeptLink(start(), self._evict)
        self._links[key] = link
        self._evict()
        return link

    def _evict(self) -> None:
        total = sum(one.memory for one in self._links.values())
        while total > self._bytes_max or len(self._links) > self._count_max:
            _, gone = self._links.popitem(last=False)
            gone.is_kept = False
            total -= gone.memory


def live_link(links: KeptLinks, scenario: Scenario, near: int | None) -> KeptLink:
    """What all clients read that open this live scenario at about this playhead."""
    laid_out = first_laid_out(near)

    def start() -> Run:
        omit_layouts(run := KeptRun(scenario), laid_out)
        return run

    return links.open(scenario, laid_out, start)
