"""Runs jobs as child processes: a few at a time, with a short queue and a time limit for each."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import AsyncGenerator
from typing import Any

import msgspec

from playground.features.lab import lab_limits
from playground.features.lab.job_process import JobProcess
from playground.features.lab.last_line import OUT_OF_MEMORY_STATUS, OutOfTime, raise_refusal
from protocols import errors
from protocols.operating_system.process_limits import ended_at_limit


class ProcessPool:
    """So many child processes at a time; further jobs wait."""

    def __init__(
        self, places: int = lab_limits.at_once, waiting_max: int = lab_limits.waiting_max
    ) -> None:
        self.free = asyncio.Semaphore(places)
        self.waiting_max = waiting_max
        self.waiting = 0

    async def lines(self, request: str) -> AsyncGenerator[bytes]:
        """The results of a request of job_request.py, line by line, as it comes.

        Closing the iterator kills the process. Raises LimitReached if too many jobs wait, OutOfTime
        at the time limit, and Refused if the job is refused.
        """
        if self.waiting >= self.waiting_max:
            raise too_many_waiting(self.waiting)
        self.waiting += 1
        try:
            await self.free.acquire()
        finally:
            self.waiting -= 1
        try:
            # Closed with this iterator, so the place is free only when the process has ended.
            async with contextlib.aclosing(_run(request)) as said:
                async for line in said:
                    yield line
        finally:
            self.free.release()


def too_many_waiting(waiting: int) -> errors.LimitReached:
    """The refusal of a job when the queue is full."""
    said = f"{waiting} pieces of work wait already."
    return errors.LimitReached(said, "Try again in a minute.")


async def _run(request: str) -> AsyncGenerator[bytes]:
    process = JobProcess(request)
    last = b""
    try:
        async with asyncio.timeout(lab_limits.seconds_max):
            while line := await process.line():
                last = line
                raise_refusal(line)
                yield line
            status, traceback = await process.ended()
    except TimeoutError:
        raise _stopped(f"after {lab_limits.seconds_max} seconds", last) from None
    finally:
        await process.stop()
    if ended_at_limit(status) or status == OUT_OF_MEMORY_STATUS:
        raise _stopped("at its limit of time or memory", last)
    if status:
        raise RuntimeError(traceback)


def _stopped(where: str, last: bytes) -> OutOfTime:
    """The refusal, with how far the job had come by its last line."""
    so_far = progress_made(last)
    return OutOfTime(f"Stopped {where}{f': {so_far}' if so_far else ''}.", "Ask for less.")


def progress_made(line: bytes) -> str:
    """How far a process had come, by the last line that it printed: a part of a sentence, or
    nothing where the line does not say.
    """
    try:
        told = msgspec.json.decode(line)
    except msgspec.DecodeError:
        return ""
    if "progress" in told:
        return _searched(told["progress"])
    return f"{told['done']} of {told['of']} values were measured" if "done" in told else ""


def _searched(progress: dict[str, Any]) -> str:
    tried = f"{progress['walks']:,} random walks and {progress['moves']:,} steps were tried"
    clean, best = progress["clean"], progress["best"]
    found = ", and a counterexample was found" if best else ""
    return f"{tried}{found}{f'; nothing breaks with fewer than {_faults(clean)}' if clean else ''}"


def _faults(number: int) -> str:
    return f"{number} fault{'' if number == 1 else 's'}"
