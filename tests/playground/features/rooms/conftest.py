"""Redis, PostgreSQL and workers for the tests of rooms."""

import re
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.support.forked_site import ForkedSite
from tests.support.local_servers import PostgresServer, RedisServer
from tests.support.serving import COMPLAINT, SharedSite, Site, migrate

REDIS_OUTAGE = re.compile(r".*parley\.redis.*\n")


@pytest.fixture(scope="session")
def postgres_server() -> Iterator[PostgresServer]:
    server = PostgresServer()
    yield server
    server.stop()


@pytest.fixture
def redis() -> Iterator[RedisServer]:
    server = RedisServer()
    yield server
    server.stop()


@pytest.fixture(scope="session")
def blank(postgres_server: PostgresServer, statics: Path) -> str:
    """The URL of a database that is ready for rooms, and stays as it is."""
    url = postgres_server.database()
    migrate(statics, DATABASE_URL=url)
    return url


@pytest.fixture
def postgres(postgres_server: PostgresServer, blank: str) -> str:
    """The URL of a database that is ready for rooms."""
    return postgres_server.database(like=blank)


@pytest.fixture
def workers(
    postgres: str, redis: RedisServer, statics: Path, tmp_path: Path
) -> Iterator[Callable[[int], list[Site]]]:
    """`workers(2)`: so many new servers on one PostgreSQL and one Redis, which a test may stop."""
    sites: list[Site] = []

    def start(number: int) -> list[Site]:
        for place in range(number):
            log = tmp_path / f"worker{place}.log"
            sites.append(ForkedSite(statics, log, DATABASE_URL=postgres, REDIS_URL=redis.url))
        return sites

    yield start
    for site in sites:
        site.stop()
    for site in sites:
        logged = REDIS_OUTAGE.sub("", site.complaints())
        assert not COMPLAINT.search(logged), "a worker's log:\n" + logged


@pytest.fixture(scope="session")
def shared_workers(
    postgres_server: PostgresServer,
    blank: str,
    statics: Path,
    tmp_path_factory: pytest.TempPathFactory,
) -> Iterator[list[Site]]:
    folder = tmp_path_factory.mktemp("workers")
    with ExitStack() as stack:
        redis = RedisServer()
        stack.callback(redis.stop)
        urls = {"DATABASE_URL": postgres_server.database(like=blank), "REDIS_URL": redis.url}
        sites: list[Site] = []
        for name in ("first", "second"):
            sites.append(SharedSite(statics, folder / f"{name}.log", **urls))
            stack.callback(sites[-1].stop)
        yield sites


@pytest.fixture
def two_workers(shared_workers: list[Site]) -> Iterator[list[Site]]:
    """Servers on one PostgreSQL and one Redis that many tests share. A test may kill a worker."""
    for site in shared_workers:
        site.forget()
        if site.process.poll() is not None:
            site.start()
    yield shared_workers
    for site in shared_workers:
        assert not site.complaints(), "a worker's log:\n" + site.complaints()
