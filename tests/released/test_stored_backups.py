"""A backup that a release has written opens completely, under a role that it does not name.

Each file in backups/ was written by that release from PostgreSQL 15. The release's
migrations created its tables for another role, who in 1.2.0 let the role reader read them. The rows
are those of the release's file in rooms/, and of short_links.sql.
"""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from tests.released.keeping import HERE, load
from tests.released.test_stored_rooms import NOW, WITH_LONG_GAMES, WITH_STEPS, lost_rows, welcomed
from tests.support.database_script import Account, PasswordServer, succeed
from tests.support.forked_site import ForkedSite
from tests.support.rooms.room_client import new_room
from tests.support.serving import migrate
from tests.support.short_link_client import target_of

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module", params=sorted(one.stem for one in HERE.glob("backups/*.sql")))
def release(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture(scope="module")
def restored(release: str, statics: Path) -> Iterator[Account]:
    server = PasswordServer()
    try:
        bob = server.account("bob")
        succeed("restore", bob.url, f"backups/{release}.sql", folder=HERE)
        migrate(statics, DATABASE_URL=bob.url)
        yield bob
    finally:
        server.stop()


def recorded_rows(file: str, table: str) -> tuple[str, list[tuple[object, ...]]]:
    """Return the quoted names of the table's columns, and its rows."""
    with closing(sqlite3.connect(":memory:")) as database:
        database.executescript((HERE / file).read_text("utf-8"))
        rows = database.execute(f"SELECT * FROM {table}")
        return ", ".join(f'"{column[0]}"' for column in rows.description), rows.fetchall()


async def test_every_row_room_and_link_is_back(
    release: str, restored: Account, statics: Path, tmp_path: Path
):
    tables = ["room", "change", "seat", "poll", "vote", "lesson", "solution", "shortlink"]
    for name in tables + (["steplist", "keptresults"] if release in WITH_STEPS else []):
        file = "short_links.sql" if name == "shortlink" else f"rooms/{release}.sql"
        columns, rows = recorded_rows(file, f"playground_{name}")
        assert rows, name
        kept = restored.sql(f"SELECT {columns} FROM playground_{name}")
        names = columns.replace('"', "").split(", ")
        assert not lost_rows(f"playground_{name}", names, rows, kept), name

    restored.sql("UPDATE playground_room SET touched = %s", NOW)  # they would expire otherwise
    site = ForkedSite(statics, tmp_path / "site.log", DATABASE_URL=restored.url)
    try:
        for room in load(f"rooms/{release}.json").values():
            for one in room["people"]:
                now = await welcomed(site.url, room, token=one["token"])
                assert {key: now[key] for key in one} == one
                game = 0 if release in WITH_LONG_GAMES else room["state"]["game"]
                assert now["state"]["game"] == game
        for link_id, target in restored.sql("SELECT id, target FROM playground_shortlink"):
            assert target_of(site, f"/s/{link_id}") == target
        assert (await new_room(site.url))["code"], "the sequence of ids goes on"
    finally:
        site.stop()
