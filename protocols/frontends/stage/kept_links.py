"""Keeps the runs of opened links, so that their next visitors cost little more than sending.

>>> from protocols import parse
>>> links = KeptLinks(count_max=10, bytes_max=1_000_000)
>>> scenario = parse("raft/?live=1&until=20")
>>> live_link(links, scenario, near=0) is live_link(links, scenario, near=0)
True
"""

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
    """Holds the run that all visitors of a link read, and its events as they are sent.

    Once `is_kept` is False, the visitors of a live link go on with runs of their own.
    """

    def __init__(self, run: Run, on_growth: Callable[[], None]) -> None:
        self.run = run
        self.is_kept = True
        self._on_growth = on_growth
        self._written: list[Entry] = []
        self._written_memory = 0

    @property
    def memory(self) -> int:
        """Estimates the bytes of memory that the run and its written events take."""
        return MEMORY_PER_EVENT * len(self.run.events) + self._written_memory

    def entries(self, start: int, upto: int) -> tuple[list[Entry], int]:
        """Returns what `RunDiff.entries` does without a base, but encodes each event only once."""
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
    """Keeps at most `count_max` links in `bytes_max`, and drops the least recently opened first."""

    def __init__(self, count_max: int, bytes_max: int) -> None:
        self._count_max, self._bytes_max = count_max, bytes_max
        self._links: OrderedDict[tuple[str, int | None], KeptLink] = OrderedDict()

    def __iter__(self) -> Iterator[KeptLink]:
        """Yields the links that are still kept."""
        return (one for one in self._links.values() if one.is_kept)

    def open(self, scenario: Scenario, laid_out: int | None, start: Callable[[], Run]) -> KeptLink:
        """Returns the scenario's link with state views from the event `laid_out` on.

        None is for clients that read the whole run. They have a link of their own, because each
        client gets all that its link has simulated. If the link is not kept, `start` makes its run.
        """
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
    """Returns the link shared by all clients that open this live scenario near this playhead."""
    laid_out = first_laid_out(near)

    def start() -> Run:
        omit_layouts(run := KeptRun(scenario), laid_out)
        return run

    return links.open(scenario, None if near is None else laid_out, start)
