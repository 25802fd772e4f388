"""Has a job done and returns its results line by line, whoever does it.

Clients that ask for the same job while it runs get the same results from the first line on. Later
ones get them from the cache.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator
from importlib import import_module
from typing import Protocol

from django.conf import settings

from playground.features.lab import lab_limits
from playground.features.lab.cache_key import key_of
from playground.features.lab.job_metrics import JobMetrics
from playground.features.lab.last_line import COMPLETE, is_last
from playground.features.lab.process_pool import ProcessPool
from playground.features.lab.redis_results import RedisResults
from playground.features.lab.results import LocalResults, Reader, Results
from playground.features.lab.run_job import run_job
from protocols import errors


class Executor(Protocol):
    """Whoever does jobs: this process or lab workers."""

    async def waiting(self) -> int:
        """The number of jobs that nobody works on yet."""

    async def send(self, key: str, request: str) -> None:
        """Have a job done; returns at once. Raises errors.Refused if nobody can do it."""


class LocalExecutor:
    """Does jobs in child processes of this process."""

    def __init__(self, results: Results, pool: ProcessPool) -> None:
        self.results, self.pool = results, pool
        self.tasks: set[asyncio.Task[None]] = set()

    async def waiting(self) -> int:
        """The number of jobs that wait for a free process."""
        return self.pool.waiting

    async def send(self, key: str, request: str) -> None:
        """Start the job in a task of its own."""
        task = asyncio.create_task(run_job(self.results, self.pool, key, request))
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)


class Jobs:
    """Starts jobs and reads their results."""

    def __init__(self, results: Results, executor: Executor) -> None:
        self.results, self.executor = results, executor

    async def waiting(self) -> int:
        """The number of jobs that nobody works on yet."""
        return await self.executor.waiting()

    async def lines(self, request: str) -> AsyncGenerator[bytes]:
        """The results of a request of job_request.py, line by line, as it comes.

        Closing the iterator stops the job, unless somebody else reads its results. Raises
        LimitReached if too many jobs wait, OutOfTime at the time limit, and Refused with the reason
        if the job is refused.
        """
        key = key_of(request)
        with JobMetrics() as counted:
            async with self.results.following(key) as reading:
                said = await reading.new_lines()
                if said and said[-1] == COMPLETE:
                    counted.well = "kept"
                async for line in self._told(reading, said, key, request):
                    counted.heard()
                    yield line

    async def _told(
        self, reading: Reader, said: list[bytes], key: str, request: str
    ) -> AsyncGenerator[bytes]:
        begun = 0
        while True:
            for line in said:
                if is_last(line):
                    return
                yield line
            if await reading.claim():
                begun += 1
                await self._begin(key, request, begun)
            await reading.wait()
            said = await reading.new_lines()

    async def _begin(self, key: str, request: str, times: int) -> None:
        if times > lab_limits.begun_max:
            await self.results.abandon(key)
            raise errors.Refused("No worker finished this job.", "Try again.")
        try:
            await self.executor.send(key, request)
        except BaseException:
            await self.results.abandon(key)
            raise


def local_jobs(places: int = lab_limits.at_once, waiting_max: int = lab_limits.waiting_max) -> Jobs:
    """Jobs that are done and cached in this process alone."""
    results = LocalResults()
    return Jobs(results, LocalExecutor(results, ProcessPool(places, waiting_max)))


def the_jobs() -> Jobs:
    """Jobs as this deployment does them, by REDIS_URL and PARLEY_LAB."""
    if not settings.REDIS_URL:
        return local_jobs()
    results = RedisResults(settings.REDIS_URL)
    if not settings.LAB_WORKERS:
        return Jobs(results, LocalExecutor(results, ProcessPool()))
    # It imports Celery, which only this needs.
    celery_app = import_module("playground.features.lab.celery_app")
    return Jobs(results, celery_app.CeleryExecutor(results))
