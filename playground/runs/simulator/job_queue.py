"""Does first the jobs of the runs that have lately used the least time, and lets others pass.

A job that has run for long lets the waiting jobs run in its next pause, on the same thread.
Only jobs that work on different runs do that, so no job ever sees a run in the middle of a step.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Callable, Hashable, Iterable
from concurrent.futures import Future
from dataclasses import dataclass, field
from time import perf_counter, thread_time
from typing import Any, Final

from protocols.kernel.common.pauses import DURING_PAUSE

PAUSED_MAX: Final = 8
"""jobs at once; each keeps its frames on the thread's stack"""
FIRST_TURN_FACTOR: Final = 3
"""A paused job goes on only when those that passed it have ended. So a short one must not pause
just because it has met a garbage collection, or has waited for the interpreter."""
PERIOD_SECONDS: Final = 0.5
"""of processor time, after which all runs count as equal again; so no job waits for long"""


@dataclass(eq=False)
class Job:
    """`subjects` name the runs that `work` may touch. With none it may touch any.

    `outcome` gets its result, and its seconds of processor time without those of other jobs.
    """

    work: Callable[[], Any]
    subjects: frozenset[Hashable]
    outcome: Future[tuple[Any, float]] = field(default_factory=Future)
    began: float = 0
    seconds_of_others: float = 0

    def seconds(self) -> float:
        """Gives its own processor time so far."""
        return thread_time() - self.began - self.seconds_of_others


class JobQueue:
    """Any thread may `add` a job. Only one thread may call `do_next`."""

    def __init__(self, seconds: float, on_turn: Callable[[float], None]) -> None:
        """`on_turn` gets the seconds of each stretch in which no other job could begin."""
        self._seconds, self._on_turn = seconds, on_turn
        self._waiting: deque[Job] = deque()
        self._begun: list[Job] = []
        self._turn_began = 0.0
        self._used = defaultdict[frozenset[Hashable], float](float)  # seconds, by subjects

    def add(self, job: Job) -> None:
        """Somebody must then call `do_next` once."""
        self._waiting.append(job)

    def do_next(self) -> None:
        """Does one job, unless all have been done in the pauses of others."""
        self._do_first_of(tuple(self._waiting))

    def _do_first_of(self, jobs: Iterable[Job]) -> None:
        if sum(self._used.values()) > PERIOD_SECONDS:
            self._used.clear()
        if job := min(jobs, key=lambda job: self._used[job.subjects], default=None):
            self._waiting.remove(job)
            self._do(job)

    def _do(self, job: Job) -> None:
        if not job.outcome.set_running_or_notify_cancel():
            return
        self._begun.append(job)
        may_pause = job.subjects and len(self._begun) <= PAUSED_MAX
        outer = DURING_PAUSE.set(self._let_others_pass if may_pause else None)
        self._turn_began, job.began = perf_counter(), thread_time()
        try:
            result = job.work()
        except BaseException as error:
            job.outcome.set_exception(error)
        else:
            seconds = job.seconds()
            self._used[job.subjects] += seconds
            job.outcome.set_result((result, seconds))
        finally:
            self._on_turn(perf_counter() - self._turn_began)
            DURING_PAUSE.reset(outer)
            self._begun.pop()

    def _let_others_pass(self) -> None:
        if (took := perf_counter() - self._turn_began) < self._seconds:
            return
        if self._begun[-1].seconds() < FIRST_TURN_FACTOR * self._seconds:
            return
        self._on_turn(took)
        in_use, used = {one for job in self._begun for one in job.subjects}, thread_time()
        for _ in range(len(self._waiting)):  # no more, so that the paused job goes on
            free = [o for o in tuple(self._waiting) if o.subjects and o.subjects.isdisjoint(in_use)]
            if not free:
                break
            self._do_first_of(free)
        self._begun[-1].seconds_of_others += thread_time() - used
        self._turn_began = perf_counter()
