"""A worker does not reuse the connections that a restart of PostgreSQL has closed."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.support.forked_site import ForkedSite
from tests.support.local_servers import PostgresServer
from tests.support.serving import migrate
from tests.support.short_link_client import request, shorten

pytestmark = pytest.mark.slow


def test_no_request_fails_once_postgresql_is_back(statics: Path, tmp_path: Path):
    with ExitStack() as stack:
        postgres = PostgresServer()
        stack.callback(postgres.stop)
        url = postgres.database()
        migrate(statics, DATABASE_URL=url)
        site = ForkedSite(statics, tmp_path / "log", DATABASE_URL=url)
        stack.callback(site.stop)
        path = shorten(site, "/raft/?n=3")

        def statuses() -> set[int]:
            with ThreadPoolExecutor(10) as threads:
                return set(threads.map(lambda _: request(site, path).status, range(30)))

        assert statuses() == {302}
        postgres.halt()
        postgres.start()
        assert statuses() == {302}
