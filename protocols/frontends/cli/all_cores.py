"""Runs a widened search on all cores, each with its own random numbers."""

from __future__ import annotations

import multiprocessing
import os
import signal
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from multiprocessing.connection import Connection
from typing import Any, Final

from protocols.kernel.common.errors import ProtocolMistake
from protocols.own_file.watchdog import start_watchdog
from protocols.search.analysis.search import Clock, Line
from protocols.search.jobs import Find, Job, run_job

PROCESSES_MAX: Final = 16
"""of one search; each keeps its own runs in memory"""
SUMMED: Final = ("walks", "moves", "rate")


def usable_cores() -> int:
    """1 where a process cannot be forked: only a fork knows the own protocol that is loaded."""
    if not hasattr(os, "fork"):
        return 1
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    return min(cores or 1, PROCESSES_MAX)


def run_on_all_cores(job: Job, clock: Clock) -> Iterator[Line]:
    """The lines of `run_job`, with the first violation that any process finds.

    The other processes start at the first progress, so a quick search has a repeatable result.
    """
    lines, begun = run_job(job, clock), clock()
    for line in lines:
        yield line
        if "progress" in line and isinstance(job, Find) and job.widen:
            break
    else:
        return
    with ExitStack() as stack:
        others = []
        with suppress(OSError):  # the system allows no further process
            for attempt in range(1, usable_cores()):
                others.append(stack.enter_context(closing(_Attempt(job, clock, attempt))))  # noqa: PERF401
        for line in lines:
            merged = _merged(
                [line, *filter(None, (one.latest() for one in others))], clock() - begun
            )
            yield merged
            if "finding" in merged:
                return


def _merged(lines: list[Line], seconds: float) -> Line:
    """The line with a violation, or else the first, with the work of all."""
    chosen = next((one for one in lines if one.get("finding", {}).get("found")), lines[0])
    ((kind, fields),) = chosen.items()
    every = [values for one in lines for values in one.values()]
    sums: dict[str, Any] = {
        name: sum(one.get(name, 0) for one in every) for name in SUMMED if name in fields
    }
    return {kind: fields | sums | {"seconds": round(seconds, 2)}}


class _Attempt:
    """The same search in another process."""

    def __init__(self, job: Job, clock: Clock, attempt: int) -> None:
        context = multiprocessing.get_context("fork")
        self._reader, writer = context.Pipe(duplex=False)
        self._line: Line | None = None
        lines = run_job(job, clock, attempt)
        self._process = context.Process(target=self._send, args=(lines, writer), daemon=True)
        with writer:
            self._process.start()

    def latest(self) -> Line | None:
        """Does not wait. Raises the mistake in an author's file that this search has come upon."""
        with suppress(EOFError):
            while self._reader.poll():
                came = self._reader.recv()
                if isinstance(came, ProtocolMistake):
                    raise came
                self._line = came
        return self._line

    def close(self) -> None:
        self._process.kill()
        self._process.join()
        self._reader.close()

    def _send(self, lines: Iterator[Line], writer: Connection) -> None:
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # the first process ends this one
        self._reader.close()  # so that sending fails if the first process was killed
        start_watchdog.cache_clear()  # a fork has none of the threads
        start_watchdog()
        with suppress(BrokenPipeError):
            try:
                for line in lines:
                    writer.send(line)
            except ProtocolMistake as mistake:
                writer.send(mistake)
