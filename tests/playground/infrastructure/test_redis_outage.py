"""The log says when an outage of Redis begins and when it ends."""

from contextlib import ExitStack
from pathlib import Path

import pytest

from scripts.local_servers import wait_for
from tests.support.forked_site import ForkedSite
from tests.support.local_servers import RedisServer

pytestmark = pytest.mark.slow


def test_each_outage_has_two_lines_also_at_the_start(statics: Path, tmp_path: Path):
    with ExitStack() as stack:
        redis = RedisServer()
        stack.callback(redis.stop)
        redis.kill()
        site = ForkedSite(statics, tmp_path / "log", REDIS_URL=redis.url)
        stack.callback(site.stop)

        def lines() -> list[str]:
            return [line for line in site.log.read_text("utf-8").splitlines() if "Redis" in line]

        wait_for(lambda: len(lines()) >= 1, "the line about the missing Redis", 15)
        redis.start()
        wait_for(lambda: len(lines()) >= 2, "the line about its start", 15)
        redis.freeze(True)
        wait_for(lambda: len(lines()) >= 3, "the line about the frozen Redis", 15)
        redis.freeze(False)
        wait_for(lambda: len(lines()) >= 4, "the line about its return", 15)

        missing, started, frozen, returned = lines()
        assert "Redis fails" in missing
        assert "r.sock" in missing
        assert "no answer within" in frozen
        assert "Redis works again" in started
        assert "Redis works again" in returned
