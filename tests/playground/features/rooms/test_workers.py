"""Several workers with a real PostgreSQL and Redis: what may fail without anybody noticing."""

import asyncio
import os
import signal
from collections.abc import Callable, Iterator
from pathlib import Path

import psycopg
import pytest

from playground.features.rooms.model import room_limits
from scripts.local_servers import wait_for
from tests.support.forked_site import ForkedSite
from tests.support.local_servers import PostgresServer, RedisServer
from tests.support.rooms.lesson import all_equal, class_of, lesson
from tests.support.rooms.room_client import PATIENCE_S, ask, gathered, new_room, people
from tests.support.serving import COMPLAINT, Site, migrate

Workers = Callable[[int], list[Site]]


async def test_after_kill_9_everybody_goes_on_at_another_worker(
    two_workers: list[Site], scale: int
):
    sites = two_workers
    host, viewers, _ = await class_of([site.url for site in sites], 20 * scale)
    async with people(host, *viewers):
        before = await lesson(host, 0.7)
        # A client whose first attempt timed out has joined at the other worker.
        at_killed = [f":{one.wire.remote_address[1]}/" in sites[0].url for one in viewers]
        assert set(at_killed) == {True, False}
        sites[0].kill()
        last = (await host.do(playhead={"count": 1, "playing": True}))["ack"]["revision"]
        await gathered(one.at(last) for one in viewers)
        await asyncio.to_thread(sites[0].start)  # meanwhile the clients must acknowledge
        after = await lesson(host, 0.5)
        await gathered(one.at(after[-1]) for one in [host, *viewers])
        assert [*before, last, *after] == list(range(1, after[-1] + 1)), "none lost, none doubled"
        assert [one.closes for one in viewers] == [[1006] if hit else [] for hit in at_killed]
        all_equal([host, *viewers])


async def test_redis_may_die_and_come_back(workers: Workers, redis: RedisServer, scale: int):
    sites = workers(2)
    host, viewers, _ = await class_of([site.url for site in sites], 6)
    async with people(host, *viewers):
        for _ in range(scale):
            for step in (redis.kill, redis.start):
                running = asyncio.create_task(lesson(host, 0.6))
                await asyncio.sleep(0.3)
                await asyncio.to_thread(step)
                await running
                last = (await host.do(playhead={"count": 1}))["ack"]["revision"]
                await gathered(one.at(last) for one in [host, *viewers])
        all_equal([host, *viewers])
        assert not any(one.closes for one in [host, *viewers])


@pytest.fixture(scope="module")
def own_postgres(statics: Path) -> Iterator[tuple[PostgresServer, str]]:
    """With a database for rooms. The shared workers would suffer from an outage of theirs."""
    postgres = PostgresServer()
    migrate(statics, DATABASE_URL=(url := postgres.database()))
    yield postgres, url
    postgres.stop()


@pytest.fixture
def worker(
    own_postgres: tuple[PostgresServer, str], redis: RedisServer, statics: Path, tmp_path: Path
) -> Iterator[Site]:
    site = ForkedSite(statics, tmp_path / "log", DATABASE_URL=own_postgres[1], REDIS_URL=redis.url)
    yield site
    site.stop()
    logged = [line for line in site.complaints().splitlines() if COMPLAINT.search(line)]
    assert all("parley.database" in line for line in logged), logged


@pytest.mark.parametrize("frozen", [False, True], ids=["stopped", "frozen"])
async def test_without_the_database_sockets_stay_and_commands_are_busy(
    worker: Site, own_postgres: tuple[PostgresServer, str], frozen: bool
):
    postgres, _ = own_postgres
    host, viewers, _ = await class_of([worker.url], 3)
    async with people(host, *viewers):
        await lesson(host, 0.2)
        postgres.freeze(True) if frozen else postgres.halt()
        waiting = asyncio.create_task(host.do(lock=True))
        await asyncio.sleep(1.5)
        assert not waiting.done()
        (heard,), _ = await ask(worker.url, {"id": "x", "join": {"code": host.code}})
        assert heard["welcome" if "welcome" in heard else "refusal"]["id"] == "x"
        postgres.freeze(False) if frozen else await asyncio.to_thread(postgres.start)
        revision = (await waiting)["ack"]["revision"]
        await gathered(one.at(revision) for one in [host, *viewers])
        assert not any(one.closes for one in [host, *viewers])
        assert all(one.state and one.state.locked for one in viewers)
        all_equal([host, *viewers])
    if not frozen:  # a short freeze only delays the answers
        assert worker.complaints().count("The database fails") == 1


async def test_the_clients_of_a_stopping_worker_reconnect_to_another(two_workers: list[Site]):
    sites = two_workers
    host, viewers, _ = await class_of([site.url for site in sites], 8)
    async with people(host, *viewers):
        running = asyncio.create_task(lesson(host, 2))
        await asyncio.sleep(0.5)
        sites[0].process.terminate()
        await asyncio.to_thread(sites[0].process.wait, PATIENCE_S)
        assert sites[0].process.returncode == 0
        acknowledged = await running
        await gathered(one.at(acknowledged[-1]) for one in [host, *viewers])
        assert acknowledged == list(range(1, acknowledged[-1] + 1))
        assert {code for one in [host, *viewers] for code in one.closes} == {4012}
        all_equal([host, *viewers])


async def test_a_room_that_is_deleted_is_gone_everywhere(two_workers: list[Site]):
    sites = two_workers
    host, viewers, room = await class_of([site.url for site in sites], 4)
    async with people(host, *viewers):
        assert "ack" in await host.do(delete=True)
        await gathered(one.until(lambda one=one: bool(one.closes)) for one in viewers)
        assert {one.closes[-1] for one in viewers} == {4404}
    (heard,), _ = await ask(sites[1].url, {"id": "x", "join": {"code": room["code"]}})
    assert heard["refusal"]["code"] == "NoRoom"


@pytest.mark.parametrize("table", ["playground_room", "playground_seat"])
async def test_a_room_is_deleted_while_another_worker_adds_a_row(two_workers: list[Site], table):
    """That worker's lock on a row of the table stops the deletion halfway."""
    host, _, room = await class_of([site.url for site in two_workers], 1)
    waits = "SELECT 1 FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))"
    add = "INSERT INTO playground_crowd (room_id, worker, at, body)"
    add += " SELECT id, 'late', 0, '{}' FROM playground_room WHERE code = %s"
    async with people(host):
        with psycopg.connect(two_workers[0].more["DATABASE_URL"]) as other:
            other.execute(f"SELECT 1 FROM {table} FOR KEY SHARE")
            deletion = asyncio.create_task(host.do(delete=True))
            await asyncio.to_thread(wait_for, lambda: other.execute(waits).fetchone(), "a wait")
            assert other.execute(add, [room["code"]]).rowcount == 1
        assert "ack" in await deletion


@pytest.mark.soak
async def test_the_host_sees_how_many_follow_and_what_the_others_do(two_workers: list[Site]):
    sites = two_workers
    host, viewers, _ = await class_of([site.url for site in sites], 6)
    async with people(host, *viewers):
        for one in viewers[:3]:
            await one.do(explore="bully/?do=crash:5@3")
        await viewers[3].do(explore="bully/?do=crash:5@3&n=5")
        await viewers[4].do(explore="bully/?n=4")
        await host.until(lambda: host.crowd.get("exploring") == 5)
        assert host.crowd["here"] == 6
        first, second = host.crowd["branches"]
        assert (first["count"], second["count"]) == (4, 1)
        assert "do=crash:5@3" in first["scenario"]
        assert "ack" in await host.do(show={"scenario": first["scenario"]})
        await host.do(gather=True)
        await host.until(lambda: host.crowd["exploring"] == 0)
        sites[1].kill()
        await viewers[1].until(lambda: bool(viewers[1].closes))
        await viewers[1].do(explore="bully/?n=4")  # now at the other worker, and counted once
        await host.until(lambda: (host.crowd["here"], host.crowd["exploring"]) == (6, 1))
        assert not any(one.crowd for one in viewers)


@pytest.mark.soak
async def test_wrong_codes_count_wherever_they_are_tried(workers: Workers, redis: RedisServer):
    sites = workers(2)
    room = await new_room(sites[0].url)
    here = {"local_addr": ("127.0.0.21", 0)}

    async def knock(site: Site, code: str) -> dict:
        (heard, *_), _ = await ask(site.url, {"id": "k", "join": {"code": code}}, **here)
        return heard

    wrong = [await knock(sites[count % 2], f"2222222{count % 8}") for count in range(12)]
    codes = [heard["refusal"]["code"] for heard in wrong]
    assert codes == ["NoRoom"] * room_limits.wrong_codes_per_minute + ["LimitReached"] * 2
    assert all(["welcome" in await knock(site, room["code"]) for site in sites * 5])
    redis.process.send_signal(signal.SIGSTOP)  # it listens, and says nothing
    await asyncio.to_thread(os.waitpid, redis.process.pid, os.WUNTRACED)  # a signal takes time
    assert (await knock(sites[0], "22222222"))["refusal"]["code"] == "NoRoom", "counted here alone"
    redis.process.send_signal(signal.SIGCONT)
