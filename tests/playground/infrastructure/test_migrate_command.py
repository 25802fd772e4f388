"""`manage.py migrate`, which the cluster runs, waits for PostgreSQL as long as it takes."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from scripts.local_servers import wait_for
from tests.support.local_servers import PostgresServer
from tests.support.serving import ROOT, environment

pytestmark = pytest.mark.soak

MIGRATE = (sys.executable, "manage.py", "migrate", "--noinput", "--skip-checks", "-v0")
WAITING_BEYOND_THE_TIMEOUT = """
    SELECT wait_event FROM pg_stat_activity
    WHERE wait_event_type = 'Lock' AND now() - query_start > '1.5s' ORDER BY wait_event
"""


@pytest.fixture
def url() -> Iterator[str]:
    server = PostgresServer()
    yield server.database()
    server.stop()


def test_two_migrations_wait_for_a_backup_and_take_turns(url: str, statics: Path):
    env = environment(statics, DATABASE_URL=f"{url}&options=-c%20statement_timeout%3D1s")
    subprocess.run([*MIGRATE, "playground", "0005"], cwd=ROOT, env=env, check=True)
    with psycopg.connect(url) as backup, psycopg.connect(url, autocommit=True) as watcher:
        backup.execute("LOCK TABLE playground_room IN ACCESS SHARE MODE")
        both = [subprocess.Popen(MIGRATE, cwd=ROOT, env=env) for _ in range(2)]

        def waits() -> list[str]:
            return [event for (event,) in watcher.execute(WAITING_BEYOND_THE_TIMEOUT)]

        wait_for(lambda: len(waits()) == 2 or any(one.poll() for one in both), "migrate", 120)
        waited_for = waits()
    assert [one.wait() for one in both] == [0, 0]
    assert waited_for == ["advisory", "relation"]
    subprocess.run([*MIGRATE, "--check"], cwd=ROOT, env=env, check=True)
