"""Parley behind a real PgBouncer."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from tests.support.forked_site import ForkedSite
from tests.support.local_servers import PostgresServer, pgbouncer
from tests.support.rooms.room_client import Person, new_room, people
from tests.support.serving import ROOT, environment
from tests.support.short_link_client import shorten, target_of

pytestmark = pytest.mark.slow

RUN = "/bully/?n=3"
CREATE_TABLES = "from playground.infrastructure.database import tables; tables.create_tables()"
SHOW_TIMEOUTS = """
from django.db import connection
for _ in range(2):
    with connection.cursor() as cursor:
        for name in ("statement_timeout", "idle_in_transaction_session_timeout"):
            cursor.execute(f"SHOW {name}")
            print(*cursor.fetchone())
    connection.close()
"""
JOB_WITHOUT_A_SERVER = """
import asyncio
from django.db import connection
from playground.infrastructure.database import database_threads
from playground.infrastructure.database.refusals import Busy

async def main():
    database = database_threads.Database(1)
    try:
        await database.run(lambda: connection.cursor().execute("SELECT 1"))
    except Busy:
        await asyncio.wrap_future(database.threads.submit(print, "the thread is free"))

database_threads.ABANDONED_S = 0
asyncio.run(main())
"""


@pytest.fixture(scope="module")
def postgres() -> Iterator[PostgresServer]:
    server = PostgresServer()
    yield server
    server.stop()


def printed(code: str, url: str, statics: Path) -> str:
    command = [sys.executable, "manage.py", "shell", "-v0", "-c", f"exec({code!r}, {{}})"]
    env = environment(statics, DATABASE_URL=url)
    return subprocess.check_output(command, cwd=ROOT, env=env, text=True, timeout=60)


@pytest.mark.soak
def test_every_connection_has_the_timeouts(postgres: PostgresServer, statics: Path):
    with pgbouncer(postgres) as url:
        assert printed(SHOW_TIMEOUTS, url, statics).split() == ["5s", "10s"] * 2


@pytest.mark.soak
def test_a_direct_address_can_replace_a_timeout(postgres: PostgresServer, statics: Path):
    url = f"{postgres.database()}&options=-c%20statement_timeout%3D0"
    assert printed(SHOW_TIMEOUTS, url, statics).split() == ["0", "10s"] * 2


@pytest.mark.soak
def test_a_full_pool_keeps_no_thread(postgres: PostgresServer, statics: Path):
    with pgbouncer(postgres, "default_pool_size = 1") as url, psycopg.connect(url) as other:
        other.execute("SELECT 1")
        assert printed(JOB_WITHOUT_A_SERVER, url, statics) == "the thread is free\n"


@pytest.mark.parametrize(
    "pooling",
    [(), ("pool_mode = transaction", "server_round_robin = 1")],
    ids=["default", "transaction pooling"],
)
async def test_classes_and_short_links_work(pooling, postgres, statics: Path, tmp_path: Path):
    with pgbouncer(postgres, *pooling) as url:
        with psycopg.connect(url) as one, psycopg.connect(url) as two:
            for client in (one, two):  # so that the pool has two connections to take turns
                client.execute("SELECT 1")
        printed(CREATE_TABLES, url, statics)
        with psycopg.connect(url) as client:
            assert not client.execute("SELECT FROM pg_locks WHERE locktype = 'advisory'").rowcount
        site = ForkedSite(statics, tmp_path / "log", DATABASE_URL=url)
        try:
            assert target_of(site, shorten(site, RUN)).startswith(RUN)
            room = await new_room(site.url)
            host = Person([site.url], room["code"], secret=room["host"])
            student = Person([site.url], room["code"])
            async with people(host, student):
                await student.at((await host.do(lock=True))["ack"]["revision"])
        finally:
            site.stop()
        assert not site.complaints()
