"""Lab workers: Celery sends them jobs, and they write the results to Redis.

Celery has no part in the results, because it cannot stream them. A message only names a job to do.
It may be lost, late or doubled: whoever waits for results sees whether somebody works on them, and
a worker does nothing for which nobody waits.
"""

from __future__ import annotations

import asyncio
from contextlib import aclosing
from typing import Any, Final

from celery import Celery
from celery.signals import worker_shutting_down
from django.conf import settings
from kombu.exceptions import OperationalError
from redis.exceptions import RedisError

from playground.features.lab import lab_limits
from playground.features.lab.process_pool import ProcessPool, too_many_waiting
from playground.features.lab.redis_results import ANSWER_S, RedisResults
from playground.features.lab.run_job import run_job
from playground.infrastructure.config.celery_broker import celery_broker
from playground.infrastructure.monitoring.health import Readiness
from protocols import errors

QUEUE: Final = "parley:lab:jobs"
NOBODY: Final = errors.Refused(
    "No worker for searches and statistics is running.", "Try again in a minute."
)
TIMEOUTS: Final = {"socket_connect_timeout": ANSWER_S, "socket_timeout": ANSWER_S}
BROKER: Final = celery_broker(settings.REDIS_URL or "redis://")

app = Celery("parley", broker=BROKER.url, set_as_current=False)
app.conf.update(
    broker_connection_retry_on_startup=True,
    broker_pool_limit=0,  # a pooled connection may be dead after Redis was restarted
    broker_transport_options=TIMEOUTS | BROKER.options,
    broker_use_ssl=BROKER.ssl,
    task_default_queue=QUEUE,
    task_ignore_result=True,
    worker_disable_prefetch=True,  # a waiting job goes to the first worker with a free place
    worker_hijack_root_logger=False,
)


@app.task(name="lab.job")
def answer(key: str, request: str) -> None:
    """Do one job, in this thread of a lab worker."""
    asyncio.run(_answer(key, request))


async def _answer(key: str, request: str) -> None:
    async with aclosing(RedisResults(settings.REDIS_URL)) as results:
        await run_job(results, ProcessPool(places=1), key, request)


@worker_shutting_down.connect
def _leave(**about: Any) -> None:
    """This worker is told to stop: another continues its jobs."""
    Readiness.stopping = True


class CeleryExecutor:
    """Sends a job to the lab worker that is free first."""

    def __init__(self, results: RedisResults) -> None:
        self.results = results

    async def waiting(self) -> int:
        """The number of jobs that nobody works on yet."""
        try:
            return await self.results.waiting()
        except RedisError, OSError:
            return 0  # a command will report the error

    async def send(self, key: str, request: str) -> None:
        """Queue a job. Raises errors.Refused if the queue is full or no worker answers."""
        others = await self.results.waiting() - 1
        if others >= lab_limits.waiting_max:
            raise too_many_waiting(others)
        if not await asyncio.to_thread(_send, key, request):
            raise NOBODY


def _send(key: str, request: str) -> bool:
    """Queue the job and ask whether any worker is there. Blocking, as all of Celery is."""
    try:
        answer.apply_async((key, request), retry=False)
        return bool(app.control.ping(timeout=ANSWER_S, limit=1))
    except OperationalError, RedisError, OSError:
        return False
