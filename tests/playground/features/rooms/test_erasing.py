"""The page Privacy promises that the server keeps no copy of what it has deleted."""

import asyncio
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from tests.playground.features.rooms.test_expiry import lines_of, post
from tests.support.forked_site import ForkedSite
from tests.support.rooms.room_client import Person, new_room, people
from tests.support.serving import Site, copy_blank_database

# A process of its own, because the database's threads need a file.
AS_TIME_PASSES = """
import asyncio, sqlite3, time
from pathlib import Path
from django.db import connection
from playground.features.rooms.model.commands import Decision
from playground.features.rooms.storage import expiry, store
from playground.infrastructure.database.database_threads import Database

file, now, database = Path(connection.settings_dict["NAME"]), int(time.time()), Database(1)

def look(days):
    asyncio.run(expiry.delete_expired(database, now + days * 86_400))
    stored = b"".join(one.read_bytes() for one in file.parent.iterdir())
    print(days, *(word for word in ("RUN", "QUESTION") if word.encode() in stored))

asked = {"count": 1, "text": "QUESTION", "options": ["a", "b"], "made": "hand", "answer": 0}
store.insert(store.create("RUN").row.id, 1, "1:c", 1, Decision("ask", asked))
look(0)
look(2)
backup = sqlite3.connect(file)
backup.executescript("BEGIN; SELECT * FROM playground_keptresults")
look(200)
backup.close()
look(201)
"""


def test_expiry_erases_a_class_and_later_its_results(statics: Path, tmp_path: Path):
    copy_blank_database(statics, tmp_path / "rooms")
    lines = lines_of(AS_TIME_PASSES, statics, f"sqlite:///{tmp_path}/rooms")
    assert lines == ["0 RUN QUESTION", "2 QUESTION", "200 QUESTION", "201"]


@pytest.fixture
def site(statics: Path, tmp_path: Path) -> Iterator[Site]:
    server = ForkedSite(statics, tmp_path / "site.log")
    yield server
    server.stop()
    assert not server.complaints()


def is_stored(site: Site, text: str) -> bool:
    return any(text.encode() in one.read_bytes() for one in site.log.parent.glob("site.sqlite3*"))


async def test_what_a_teacher_deletes_is_in_no_file(site: Site):
    rooms = {text: await new_room(site.url) for text in ("Deleted in class?", "Deleted later?")}
    first, second = (Person([site.url], one["code"], secret=one["host"]) for one in rooms.values())
    async with people(first, second):
        for host, text in zip((first, second), rooms, strict=True):
            about = {"scenario": host.state.scenario, "count": 1, "options": ["a", "b"]}
            await host.do(ask={**about, "text": text})
        await first.do(delete=True)
    assert [is_stored(site, text) for text in rooms] == [False, True]

    site.stop()
    with closing(sqlite3.connect(site.log.with_suffix(".sqlite3"), isolation_level=None)) as rows:
        rows.execute("UPDATE playground_room SET touched = touched - 25 * 3600")
    site.start()
    key = {"code": second.code, "secret": second.join["secret"]}
    async with asyncio.timeout(20):
        while post(site, "delete", key) == 404:  # noqa: ASYNC110 - until the class has expired
            await asyncio.sleep(0.05)
    assert not is_stored(site, "Deleted later?")
