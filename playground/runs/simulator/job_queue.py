"""Does jobs in the order in which they came, except that a long one lets others pass.

A job that has run for `seconds` lets the waiting jobs run in its next pause, on the same thread.
Only jobs that work on different runs do that, so no job ever sees a run in the middle of a step.
The jobs of runs that keep the thread busy come last, so a click waits for one long link at most.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterable
from concurrent.futures import Future
from dataclasses import dataclass, field
from time import perf_counter, thread_time
from typing import Any, Final

from protocols.kernel.common.pauses import DURING_PAUSE

PAUSED_MAX: Final = 8
"""jobs at once; each keeps its frames on the thread's stack"""
BUSY_SECONDS: Final = 0.1
"""of processor time since the thread was last idle, after which a run's jobs come last"""
SUBJECTS_MAX: Final = 1_000
"""whose times are kept, in case the thread is never idle"""


@dataclass(eq=False)
class Job:
    """`subjects` name the runs that `work` may touch. With none it may touch any.

    `outcome` gets its result, and its seconds of processor time without those of other jobs.
    """

    work: Callable[[], Any]
    subjects: frozenset[Hashable]
    outcome: Future[tuple[Any, float]] = field(default_factory=Future)
    seconds_of_others: float = 0


class JobQueue:
    """Any thread may `add` a job. Only one thread may call `do_next`."""

    def __init__(self, seconds: float, on_turn: Callable[[float], None]) -> None:
        """`on_turn` gets the seconds of each stretch in which no other job could begin."""
        self._seconds, self._on_turn = seconds, on_turn
        self._waiting: deque[Job] = deque()
        self._begun: list[Job] = []
        self._turn_began = 0.0
        self._used: dict[frozenset[Hashable], float] = {}  # seconds, by the subjects of jobs

    def add(self, job: Job) -> None:
        """Somebody must then call `do_next` once."""
        self._waiting.append(job)

    def do_next(self) -> None:
        """Does one job, unless all have been done in the pauses of others."""
        self._do_first_of(tuple(self._waiting))
        if not self._waiting or len(self._used) > SUBJECTS_MAX:
            self._used.clear()

    def _do_first_of(self, jobs: Iterable[Job]) -> None:
        if job := min(jobs, key=self._is_of_busy_run, default=None):
            self._waiting.remove(job)
            self._do(job)

    def _is_of_busy_run(self, job: Job) -> bool:
        return self._used.get(job.subjects, 0) > BUSY_SECONDS

    def _do(self, job: Job) -> None:
        if not job.outcome.set_running_or_notify_cancel():
            return
        self._begun.append(job)
        may_pause = job.subjects and len(self._begun) <= PAUSED_MAX
        outer = DURING_PAUSE.set(self._let_others_pass if may_pause else None)
        self._turn_began, used = perf_counter(), thread_time()
        try:
            result = job.work()
        except BaseException as error:
            job.outcome.set_exception(error)
        else:
            seconds = thread_time() - used - job.seconds_of_others
            self._used[job.subjects] = self._used.get(job.subjects, 0) + seconds
            job.outcome.set_result((result, seconds))
        finally:
            self._on_turn(perf_counter() - self._turn_began)
            DURING_PAUSE.reset(outer)
            self._begun.pop()

    def _let_others_pass(self) -> None:
        if (took := perf_counter() - self._turn_began) < self._seconds:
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
