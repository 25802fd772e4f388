"""Does jobs in the order in which they came, except that a long one lets others pass.

A job that has run for `seconds` lets the waiting jobs run in its next pause, on the same thread.
Only jobs that work on different runs do that, so no job ever sees a run in the middle of a step.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable
from concurrent.futures import Future
from dataclasses import dataclass, field
from time import perf_counter, thread_time
from typing import Any, Final

from protocols.kernel.common.pauses import DURING_PAUSE

PAUSED_MAX: Final = 8
"""jobs at once; each keeps its frames on the thread's stack"""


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

    def add(self, job: Job) -> None:
        """Somebody must then call `do_next` once."""
        self._waiting.append(job)

    def do_next(self) -> None:
        """Does the oldest job, unless all have been done in the pauses of others."""
        if self._waiting:
            self._do(self._waiting.popleft())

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
            job.outcome.set_result((result, thread_time() - used - job.seconds_of_others))
        finally:
            self._on_turn(perf_counter() - self._turn_began)
            DURING_PAUSE.reset(outer)
            self._begun.pop()

    def _let_others_pass(self) -> None:
        if (took := perf_counter() - self._turn_began) < self._seconds:
            return
        self._on_turn(took)
        in_use, used = {one for job in self._begun for one in job.subjects}, thread_time()
        for job in tuple(self._waiting):
            # It may have been done in a pause of the job before it.
            if job.subjects and job.subjects.isdisjoint(in_use) and job in tuple(self._waiting):
                self._waiting.remove(job)
                self._do(job)
        self._begun[-1].seconds_of_others += thread_time() - used
        self._turn_began = perf_counter()
