"""The one thread on which this process simulates runs, a few events at a time.

A turn is meant to take some ten milliseconds. One that takes longer, for a large tick or a short
version, lets others pass as job_queue.py says. On a thread of its own it does not hold up the event
loop: commands are answered and pages are served. There is only one such thread, so runs need no
locks.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Final

from playground.infrastructure.monitoring import metrics
from playground.infrastructure.transport import socket_limits
from playground.runs.simulator.job_queue import Job, JobQueue
from protocols import Run, Scenario
from protocols.frontends.stage.stream import FIRST_EVENTS

UNSEEN_TURN_FACTOR: Final = 5
_jobs = 0  # that have been given to the thread
_thread = ThreadPoolExecutor(max_workers=1, thread_name_prefix="simulation")
_queue = JobQueue(2 * socket_limits.turn_seconds, metrics.TURNS.observe)
sys.setswitchinterval(socket_limits.switch_seconds)


class Pace:
    """How many events to simulate in one turn: twice as many after a short turn, half after a long
    one.
    """

    def __init__(self, count: int = FIRST_EVENTS) -> None:
        self.count = count
        self._jobs_before = _jobs

    def took(self, seconds: float, *, is_unseen: bool = False) -> None:
        """Learn from the turn that has just ended.

        `is_unseen`: nobody looks at its events yet. Such turns may be longer, which is cheaper, as
        long as no other job comes between them.
        """
        is_alone, self._jobs_before = _jobs == self._jobs_before + 1, _jobs
        most = socket_limits.turn_seconds * (UNSEEN_TURN_FACTOR if is_unseen and is_alone else 1)
        if seconds > most:
            self.count = max(socket_limits.chunk_events_min, self.count // 2)
        elif seconds < most / 2:
            self.count = min(socket_limits.chunk_events_max, self.count * 2)


async def perform[**P, R](
    work: Callable[P, R], *args: P.args, **named: P.kwargs
) -> tuple[R, float]:
    """Do any work on runs on the thread; its result, and its seconds of processor time."""
    return await perform_on((), work, *args, **named)


async def perform_on[**P, R](
    scenarios: Iterable[Scenario], work: Callable[P, R], *args: P.args, **named: P.kwargs
) -> tuple[R, float]:
    """The same for work on the runs of these scenarios, with any interventions and any `until`.

    Such work can pass other work that takes long, and be passed by it.
    """
    global _jobs  # noqa: PLW0603 (there is one thread, and so one count)
    _jobs += 1
    # Runs share events, snapshots and replays only if all else in their scenarios is equal.
    settings = frozenset(one._replace(do=(), until=1).text for one in scenarios)
    _queue.add(job := Job(partial(work, *args, **named), settings))
    _thread.submit(_queue.do_next)
    return await asyncio.wrap_future(job.outcome)


def simulate(run: Run, count: int) -> bool:
    """Extend a run by about `count` events and add them to the metrics; whether more can follow."""
    before = len(run.events)
    more = run.extend(count)
    metrics.EVENTS.inc(len(run.events) - before)
    return more
