"""Runs a widened search on all cores, each with its own random numbers."""

from __future__ import annotations

import os
import signal
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from multiprocessing import get_context
from multiprocessing.connection import Connection
from typing import Any, Final

from protocols.kernel.common.errors import ProtocolMistake
from protocols.operating_system.processes import usable_cores
from protocols.own_file.loading import Source, loaded_source, use_parents_source
from protocols.own_file.prints import own_prints_on_standard_error
from protocols.search.analysis.search import Clock, Line
from protocols.search.jobs import Find, Job, run_job

SUMMED: Final = ("walks", "moves", "rate")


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
        context = get_context("fork") if hasattr(os, "fork") else get_context("spawn")
        self._reader, writer = context.Pipe(duplex=False)
        self._line: Line | None = None
        arguments = (job, clock, attempt, loaded_source(), self._reader, writer)
        self._process = context.Process(target=_search, args=arguments, daemon=True)
        with writer:
            self._process.start()

    def latest(self) -> Line | None:
        """Does not wait. Raises the mistake in an author's file that this search has come upon."""
        with suppress(EOFError, BrokenPipeError):  # it has ended; Windows raises the second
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


def _search(
    job: Job,
    clock: Clock,
    attempt: int,
    source: Source | None,
    reader: Connection,
    writer: Connection,
) -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the first process ends this one
    reader.close()  # so that sending fails if the first process was killed
    with suppress(BrokenPipeError), own_prints_on_standard_error():
        try:
            use_parents_source(source)
            for line in run_job(job, clock, attempt):
                writer.send(line)
        except ProtocolMistake as mistake:
            writer.send(mistake)
