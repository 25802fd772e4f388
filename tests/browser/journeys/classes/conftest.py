"""The journeys of a class run against a deployment: nginx, two workers, Redis and PostgreSQL."""

from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.support.forked_site import ForkedSite
from tests.support.local_servers import PostgresServer, RedisServer, nginx
from tests.support.serving import SharedSite, Site, migrate


class Worker(ForkedSite):
    """Starts quickly, and lets one address open the rooms of all journeys."""

    module = SharedSite.module


@dataclass(frozen=True)
class Cluster:
    url: str
    database_url: str
    workers: list[Site]


@pytest.fixture(scope="session")
def cluster(statics: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    folder = tmp_path_factory.mktemp("cluster")
    with ExitStack() as stack:
        postgres = PostgresServer()
        stack.callback(postgres.stop)
        redis = RedisServer()
        stack.callback(redis.stop)
        env = {
            "DATABASE_URL": postgres.database(),
            "REDIS_URL": redis.url,
            "PARLEY_STATIC_ARCHIVE": str(folder / "archive"),
        }
        migrate(statics, **env)
        workers: list[Site] = []
        for name in ("first.log", "second.log"):
            workers.append(Worker(statics, folder / name, **env))
            stack.callback(workers[-1].stop)
        url = stack.enter_context(nginx(*(one.port for one in workers)))
        yield Cluster(url, env["DATABASE_URL"], workers)


@pytest.fixture
def site(cluster: Cluster) -> Iterator[Cluster]:
    """Browsers go to nginx. The test fails if it made a worker log a complaint."""
    for worker in cluster.workers:
        worker.forget()
    yield cluster
    logged = "".join(worker.complaints() for worker in cluster.workers)
    assert not logged, "a worker's log:\n" + logged
