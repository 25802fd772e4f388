"""Background tasks end when they are cancelled, even if a result comes at the same moment.

A task that returns the result and forgets the cancellation keeps the process from ending. How many
turns of the event loop "the same moment" is depends on the implementation, so each number is tried.
"""

import asyncio
from collections.abc import Callable
from concurrent.futures import Future
from typing import Any, Self

import pytest

from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.wake_ups import NoWakeUps, RedisWakeUps
from playground.infrastructure.database.database_threads import Database
from tests.support.local_servers import RedisServer

TURNS = range(8)


class ByHand:
    """Threads that answer when the test says so."""

    def __init__(self) -> None:
        self.asked: list[Future[Any]] = []

    def submit(self, job: Callable[..., Any], *arguments: object) -> Future[Any]:
        self.asked.append(Future())
        return self.asked[-1]


async def pass_by(turns: int) -> None:
    for _ in range(turns):
        await asyncio.sleep(0)


async def ended(*tasks: asyncio.Task[Any]) -> bool:
    """Whether all of them end when they are cancelled once, as `asyncio.run` does at its end."""
    told = [task for task in tasks if task.cancel()]
    if told:
        await asyncio.wait(told, timeout=0.2)
    done = all(task.cancelled() for task in told)
    for task in tasks:
        task.cancel()
    return done


@pytest.fixture
def database() -> Database:
    made = Database(1)
    made.threads = ByHand()
    return made


@pytest.mark.parametrize("turns", TURNS)
async def test_while_the_database_answers(database: Database, turns: int):
    task = asyncio.create_task(database.run(int))
    await pass_by(3)
    database.threads.asked[0].set_result(0)
    await pass_by(turns)
    assert await ended(task)
    await pass_by(3)
    assert not database.waiting


async def test_what_waits_for_the_database_is_taken_back(database: Database):
    task = asyncio.create_task(database.run(int))
    await pass_by(3)
    assert await ended(task)
    await pass_by(3)
    assert database.threads.asked[0].cancelled() and not database.waiting


@pytest.mark.parametrize("turns", TURNS)
async def test_while_a_hint_wakes_the_hub(database: Database, turns: int):
    hub = Hub(database, NoWakeUps())
    await pass_by(5)
    hub.hint(1)
    await pass_by(turns)
    assert await ended(*hub.tasks)


class Wire:
    """A subscription to Redis on which nothing is ever said, but the answer to a ping."""

    def __init__(self) -> None:
        self.pong = asyncio.Event()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        pass

    async def subscribe(self, channel: str) -> None:
        pass

    async def get_message(self, **_: float) -> None:
        await asyncio.sleep(0)

    async def ping(self) -> None:
        await self.pong.wait()
        self.pong.clear()


@pytest.mark.parametrize("turns", TURNS)
async def test_while_redis_answers_a_ping(monkeypatch: pytest.MonkeyPatch, turns: int):
    wake_ups, wire = RedisWakeUps("redis://127.0.0.1:1/"), Wire()
    monkeypatch.setattr(wake_ups.redis, "pubsub", lambda **_: wire)
    task = asyncio.create_task(wake_ups._listen(lambda _: None, lambda: None))
    await pass_by(6)
    wire.pong.set()
    await pass_by(turns)
    assert await ended(task)


@pytest.mark.slow
async def test_while_redis_takes_a_hint():
    """A real one, for it is its client that would forget."""
    server = RedisServer()
    try:
        for turns in range(60):
            wake_ups = RedisWakeUps(server.url)
            task = asyncio.create_task(wake_ups._speak())
            wake_ups.publish(1)
            await pass_by(turns)
            assert await ended(task), turns
            await wake_ups.redis.aclose()
    finally:
        server.stop()
