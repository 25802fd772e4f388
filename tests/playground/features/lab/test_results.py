"""Results of jobs, in this process and in Redis: shared by all readers, and kept within limits."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import aclosing

import pytest
from prometheus_client import REGISTRY

from playground.features.lab import cache_key, lab_limits
from playground.features.lab.cache_key import key_of
from playground.features.lab.job_request import write_request
from playground.features.lab.jobs import Jobs, LocalExecutor
from playground.features.lab.last_line import COMPLETE, refusal_line
from playground.features.lab.process_pool import ProcessPool
from playground.features.lab.redis_results import SAID, RedisResults
from playground.features.lab.results import LocalResults, Results
from protocols import errors
from protocols.search.jobs import Find
from tests.support.local_servers import RedisServer

FIRST, SECOND = b'{"done": 1}\n', b'{"done": 2}\n'


class ByHand:
    """An executor that only records jobs; the test does the work."""

    def __init__(self) -> None:
        self.sent: asyncio.Queue[str] = asyncio.Queue()

    async def waiting(self) -> int:
        return 0

    async def send(self, key: str, request: str) -> None:
        self.sent.put_nowait(key)


@pytest.fixture(scope="module")
def redis() -> Iterator[RedisServer]:
    made = RedisServer()
    yield made
    made.stop()


@pytest.fixture(params=["one process", pytest.param("several", marks=pytest.mark.slow)])
async def results(request: pytest.FixtureRequest) -> AsyncIterator[Results]:
    if request.param == "one process":
        yield LocalResults()
        return
    redis = request.getfixturevalue("redis")
    async with aclosing(RedisResults(redis.url)) as shared:
        await shared.redis.flushall()
        yield shared


@pytest.fixture
async def jobs(results: Results) -> Jobs:
    return Jobs(results, ByHand())


def ask(jobs: Jobs, request: str) -> asyncio.Task[list[bytes]]:
    async def whole() -> list[bytes]:
        return [line async for line in jobs.lines(request)]

    return asyncio.create_task(whole())


async def sent(jobs: Jobs) -> str:
    """The next question that is sent on."""
    assert isinstance(jobs.executor, ByHand)
    async with asyncio.timeout(5):
        return await jobs.executor.sent.get()


def nothing_sent(jobs: Jobs) -> bool:
    assert isinstance(jobs.executor, ByHand)
    return jobs.executor.sent.empty()


async def answer(results: Results, key: str, *lines: bytes) -> None:
    assert await results.followers(key)
    for line in lines:
        await results.append(key, line)
    await results.finish(key, COMPLETE)


def figures() -> dict[str, float]:
    """What /metrics tells of long work."""
    rows = [one for family in REGISTRY.collect() for one in family.samples]
    told = {one.labels.get("how", one.name): one.value for one in rows if "parley_lab" in one.name}
    return {"done": 0, "kept": 0, "refused": 0, "stopped": 0} | told


async def test_every_question_is_counted_once(jobs: Jobs) -> None:
    before = figures()
    asked = ask(jobs, "a")
    key = await sent(jobs)
    assert figures()["parley_lab_waiting"] == 1
    await answer(jobs.results, key, FIRST)
    await asked
    await ask(jobs, "a")
    refused = ask(jobs, "b")
    await jobs.results.abandon(await sent(jobs), refusal_line(errors.Refused("No.")))
    left = ask(jobs, "c")
    await sent(jobs)
    left.cancel()
    await asyncio.wait({refused, left})
    after = figures()
    ends = ("done", "kept", "refused", "stopped")
    assert [after[how] - before[how] for how in ends] == [1, 1, 1, 1]
    assert after["parley_lab_waiting"] == 0


async def test_all_who_ask_the_same_hear_the_same_from_the_first_line_on(jobs: Jobs) -> None:
    early = ask(jobs, "a")
    key = await sent(jobs)
    await jobs.results.append(key, FIRST)
    late = ask(jobs, "a")
    await asyncio.sleep(0.05)
    assert await jobs.results.followers(key) == 2
    await answer(jobs.results, key, SECOND)
    assert await early == await late == await ask(jobs, "a") == [FIRST, SECOND]
    assert nothing_sent(jobs)


async def test_what_was_refused_or_left_is_begun_anew(jobs: Jobs) -> None:
    refused = ask(jobs, "a")
    key = await sent(jobs)
    await jobs.results.abandon(key, refusal_line(errors.LimitReached("Too much.", "Less.")))
    with pytest.raises(errors.LimitReached, match="Less"):
        await refused
    async with aclosing(jobs.lines("b")) as lines:
        left = asyncio.create_task(anext(lines))
        other = await sent(jobs)
        await jobs.results.append(other, FIRST)
        assert await left == FIRST
    assert not await jobs.results.followers(other)
    await jobs.results.abandon(other)
    again = ask(jobs, "b")
    assert await sent(jobs) == other
    await answer(jobs.results, other, SECOND)
    assert (await again)[-1] == SECOND


async def test_who_goes_away_is_replaced_but_not_for_ever(jobs: Jobs) -> None:
    asked = ask(jobs, "a")
    for _ in range(lab_limits.begun_max):
        await jobs.results.abandon(await sent(jobs))
    with pytest.raises(errors.Refused, match="No worker finished"):
        await asked


async def test_so_many_answers_are_kept_and_none_that_is_too_large(
    jobs: Jobs, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lab_limits, "kept_max", 2)
    monkeypatch.setattr(lab_limits, "kept_bytes_max", 2 * len(FIRST))
    for word in ("a", "b", "c", "large"):
        asked = ask(jobs, word)
        key = await sent(jobs)
        await answer(jobs.results, key, *[FIRST] * (9 if word == "large" else 1))
        await asked
    assert await ask(jobs, "b") == await ask(jobs, "c") == [FIRST]
    assert nothing_sent(jobs)
    await forgotten(jobs.results, key)
    for word in ("a", "large"):
        asked = ask(jobs, word)
        assert await sent(jobs) == key_of(word)
        asked.cancel()


async def forgotten(results: Results, key: str) -> None:
    """A last line that is not kept stands for a moment, where it must reach other processes."""
    if isinstance(results, RedisResults):
        await results.do(("DEL", SAID + key))


async def test_web_workers_share_what_their_own_processes_find(redis: RedisServer) -> None:
    request = write_request(Find("two-generals/?r=2", faults={"drop": 1}))
    async with (
        aclosing(RedisResults(redis.url)) as here,
        aclosing(RedisResults(redis.url)) as there,
    ):
        one, other = Jobs(here, LocalExecutor(here, ProcessPool(1))), Jobs(there, ByHand())
        asked = ask(one, request)
        async for line in one.lines(request):
            assert b"asked" in line
            break
        assert await ask(other, request) == await asked
        assert nothing_sent(other)


async def test_what_was_done_a_moment_ago_is_not_begun_again(redis: RedisServer) -> None:
    """The last line comes between a look at the lines and the look whether anybody is at it."""
    async with aclosing(RedisResults(redis.url)) as results, results.following("k") as reading:
        assert await reading.new_lines() == [] and await reading.claim()
        await results.finish("k", COMPLETE)
        assert not await reading.claim()
        assert await reading.new_lines() == [COMPLETE]
        await results.do(("DEL", SAID + "k"))
        assert await reading.claim()


async def test_who_asks_while_redis_stands_still_is_told(redis: RedisServer) -> None:
    async with aclosing(RedisResults(redis.url)) as results:
        redis.freeze(True)
        try:
            with pytest.raises(errors.Refused, match="connection"):
                await ask(Jobs(results, ByHand()), "a")
        finally:
            redis.freeze(False)


def test_an_update_of_the_code_makes_other_questions(monkeypatch: pytest.MonkeyPatch) -> None:
    before = key_of("a")
    assert before == key_of("a") != key_of("b")
    monkeypatch.setattr(cache_key, "code_version", lambda: "another")
    assert key_of("a") != before
