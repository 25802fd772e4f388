"""The results of jobs, line by line, for all who ask for the same job.

A reader that finds that nobody works on a job has it done. Whoever does the job writes its lines
here, and stops when nobody reads them any more. Complete results are kept for a while.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from typing import Protocol

from playground.features.lab import lab_limits


class Reader(Protocol):
    """Reads the results of one job."""

    async def new_lines(self) -> list[bytes]:
        """The lines since the last call."""

    async def claim(self) -> bool:
        """Whether nobody works on the job: then the caller must have it done."""

    async def wait(self) -> None:
        """Wait until there may be new lines."""


class Results(Protocol):
    """Where results are stored: in this process (`LocalResults`) or in Redis (`RedisResults`). A
    line that does not begin with a brace is the last one.
    """

    def following(self, key: str) -> AbstractAsyncContextManager[Reader]:
        """Read a job's results from the first line on."""

    async def begin(self, key: str) -> bool:
        """Take the job; False if another worker has it already."""

    async def lines(self, key: str) -> list[bytes]:
        """All lines so far."""

    async def append(self, key: str, line: bytes) -> None:
        """Add a line."""

    async def followers(self, key: str) -> int:
        """The number of readers. To be called again and again: it shows that we still work on the
        job.
        """

    async def finish(self, key: str, last: bytes) -> None:
        """Keep the results for later readers, if they are not too large; the oldest
        ones make room.
        """

    async def abandon(self, key: str, *last: bytes) -> None:
        """Nobody works on the job any more. Its readers get the last line, or have the job done
        again.
        """


class LocalResult:
    """The results of one job in this process's memory."""

    def __init__(self) -> None:
        self.lines: list[bytes] = []
        self.bells: set[asyncio.Event] = set()
        self.taken = False

    def ring(self) -> None:
        """Wake all readers."""
        for bell in self.bells:
            bell.set()


class LocalReader:
    """Reads the results of one job from this process's memory."""

    def __init__(self, result: LocalResult) -> None:
        self.result = result
        self.seen = 0
        self.bell = asyncio.Event()

    async def new_lines(self) -> list[bytes]:
        """The lines since the last call."""
        found = self.result.lines[self.seen :]
        self.seen += len(found)
        return found

    async def claim(self) -> bool:
        """Whether nobody works on the job."""
        free, self.result.taken = not self.result.taken, True
        return free

    async def wait(self) -> None:
        """Wait until the result changes."""
        await self.bell.wait()
        self.bell.clear()


class LocalResults:
    """The results of all jobs in this process's memory."""

    def __init__(self) -> None:
        self.by_key: dict[str, LocalResult] = {}
        self.kept: dict[str, None] = {}

    @asynccontextmanager
    async def following(self, key: str) -> AsyncGenerator[LocalReader]:
        """Read a job's results from the first line on."""
        one = LocalReader(self.by_key.setdefault(key, LocalResult()))
        one.result.bells.add(one.bell)
        try:
            yield one
        finally:
            one.result.bells.discard(one.bell)
            if not (one.result.bells or one.result.taken):
                self.by_key.pop(key, None)

    async def begin(self, key: str) -> bool:  # noqa: ARG002
        """Always True: there is no other worker."""
        return True

    async def lines(self, key: str) -> list[bytes]:
        """All lines so far."""
        return list(self.by_key[key].lines)

    async def append(self, key: str, line: bytes) -> None:
        """Add a line."""
        self.by_key[key].lines.append(line)
        self.by_key[key].ring()

    async def followers(self, key: str) -> int:
        """The number of readers."""
        return len(self.by_key[key].bells)

    async def finish(self, key: str, last: bytes) -> None:
        """Keep the results for later readers, if they are not too large; the oldest
        ones make room.
        """
        await self.append(key, last)
        if size(self.by_key[key].lines) > lab_limits.kept_bytes_max:
            del self.by_key[key]
            return
        self.kept[key] = None
        if len(self.kept) > lab_limits.kept_max:
            oldest = next(iter(self.kept))
            del self.kept[oldest], self.by_key[oldest]

    async def abandon(self, key: str, *last: bytes) -> None:
        """Nobody works on the job any more; after a last line it begins anew for the
        next reader.
        """
        result = self.by_key[key]
        if last or not result.bells:
            del self.by_key[key]
        result.lines += last
        result.taken = False
        result.ring()


def size(lines: Sequence[bytes]) -> int:
    """The bytes of these lines."""
    return sum(map(len, lines))
