"""After a restore of the database, a revision may stand for another change than before."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from tests.support.forked_site import ForkedSite
from tests.support.rooms.room_client import Person, ask, new_room, people
from tests.support.serving import Site


@pytest.fixture
def site(statics: Path, tmp_path: Path) -> Iterator[Site]:
    server = ForkedSite(statics, tmp_path / "site.log")
    yield server
    server.stop()
    assert not server.complaints()


async def test_a_running_server_and_its_clients_drop_a_fault_that_the_backup_lacks(site: Site):
    room = await new_room(site.url, "two-phase-commit/?n=3")
    host = Person([site.url], room["code"], secret=room["host"])
    async with people(host):
        with (
            closing(sqlite3.connect(site.log.with_suffix(".sqlite3"))) as database,
            closing(sqlite3.connect(":memory:")) as backup,
        ):
            database.backup(backup)
            await host.do(add="crash:p1@1")
            await host.at(1)
            lost = host.changes.pop(1)
            backup.backup(database)
        assert (await host.do(add="crash:p3@1"))["ack"]["revision"] == 1
        await host.until(lambda: 1 in host.changes)

    async def welcome(change):
        have = {"epoch": room["epoch"], "revision": 1, "written": change["at"]}
        (answer,), _ = await ask(site.url, {"id": "j", "join": {"code": room["code"], **have}})
        return answer["welcome"]

    outdated, current = await welcome(lost), await welcome(host.changes[1])
    assert outdated["restored"]
    assert outdated["state"]["scenario"].split("&do=")[1:] == ["crash:p3@1"]
    assert not current["restored"]
    assert "state" not in current
