"""Jobs on real lab workers and a real Redis; the workers are stopped and killed."""

from __future__ import annotations

import asyncio
import signal
import time
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import aclosing
from pathlib import Path

import pytest
from pytest_django.fixtures import Settings

from playground.features.lab import lab_limits
from playground.features.lab.job_request import write_request
from playground.features.lab.jobs import Jobs, the_jobs
from playground.features.lab.redis_results import RedisResults
from protocols import errors
from protocols.search.jobs import Find
from tests.support.labworkers import LabWorker, all_there
from tests.support.local_servers import RedisServer

SHORT = Find("two-generals/?r=3", faults={"drop": 1})


@pytest.fixture(scope="module")
def redis() -> Iterator[RedisServer]:
    server = RedisServer()
    yield server
    server.stop()


@pytest.fixture
def hire(redis: RedisServer, tmp_path: Path) -> Iterator[Callable[[], LabWorker]]:
    hired: list[LabWorker] = []

    def one() -> LabWorker:
        hired.append(LabWorker(redis.url, tmp_path / f"lab{len(hired)}.log"))
        return hired[-1]

    yield one
    for worker in hired:
        worker.end()
        assert "Traceback" not in worker.log.read_text("utf-8"), worker.log.read_text("utf-8")


@pytest.fixture
async def jobs(redis: RedisServer, settings: Settings) -> AsyncIterator[Jobs]:
    settings.REDIS_URL, settings.LAB_WORKERS = redis.url, True
    made = the_jobs()
    assert isinstance(made.results, RedisResults)
    async with aclosing(made.results):
        yield made


async def until(holds: Callable[[], object], seconds: float = 10) -> float:
    began = time.monotonic()
    while not holds():
        assert time.monotonic() - began < seconds
        await asyncio.sleep(0.02)
    return time.monotonic() - began


async def whole(jobs: Jobs, job: Find) -> list[bytes]:
    return [line async for line in jobs.lines(write_request(job))]


def ask(jobs: Jobs, drops: int) -> asyncio.Task[list[bytes]]:
    """A question that takes long, followed until the task is cancelled."""
    return asyncio.create_task(whole(jobs, Find("raft/?", faults={"drop": drops}, seconds=60)))


async def somebody_waits(jobs: Jobs) -> None:
    for _ in range(100):
        if await jobs.waiting():
            return
        await asyncio.sleep(0.02)
    raise AssertionError("nobody waits")


async def test_equal_jobs_share_a_process_that_ends_when_all_have_left(
    jobs: Jobs, hire: Callable[[], LabWorker], redis: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    worker = hire()
    await asyncio.to_thread(all_there, worker)
    answers = await asyncio.gather(*(whole(jobs, SHORT) for _ in range(3)))
    assert answers[0] == answers[1] == answers[2]
    assert b"finding" in answers[0][-1]
    monkeypatch.setattr(lab_limits, "waiting_max", 1)
    long = ask(jobs, 1)
    await until(worker.children)
    waits = ask(jobs, 2)
    await somebody_waits(jobs)
    with pytest.raises(errors.LimitReached, match="1 pieces of work wait already"):
        await ask(jobs, 3)
    before = worker.children()
    long.cancel()
    assert await until(lambda: before != worker.children()) < 1
    await until(worker.children)
    assert not await jobs.waiting()
    waits.cancel()
    await without_redis(jobs, worker, redis)


async def without_redis(jobs: Jobs, worker: LabWorker, redis: RedisServer) -> None:
    """Who asks is told, who works stops, and afterwards all goes on."""
    asked = ask(jobs, 4)
    await until(worker.children)
    redis.kill()
    with pytest.raises(errors.Refused, match="connection"):
        await asked
    await until(lambda: not worker.children())
    redis.start()
    await asyncio.to_thread(all_there, worker)
    assert b"finding" in (await whole(jobs, SHORT))[-1]


@pytest.mark.soak
async def test_whoever_dies_at_work_is_replaced_and_the_last_one_missed(
    jobs: Jobs, hire: Callable[[], LabWorker]
) -> None:
    some = [hire(), hire()]
    await asyncio.to_thread(all_there, *some)
    asked = ask(jobs, 5)
    for number in (signal.SIGKILL, signal.SIGTERM):
        await until(lambda: any(one.children() for one in some))
        (at_it,) = (one for one in some if one.children())
        await asyncio.to_thread(at_it.end, number)
        some.remove(at_it)
    with pytest.raises(errors.Refused, match="No worker"):
        await asked
