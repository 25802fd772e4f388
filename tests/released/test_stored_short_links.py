"""Short links that a release has stored lead to the same runs in this version.

short_links.sql is the dump of a database in which Parley had created them. short_links.json
has the targets of later releases by their addresses; the table is the same.
"""

import sqlite3
from contextlib import closing
from pathlib import Path

from tests.released.keeping import HERE, load
from tests.support.forked_site import ForkedSite
from tests.support.serving import migrate
from tests.support.short_link_client import request, shorten, target_of


def test_stored_links_open_and_keep_their_ids(statics: Path, tmp_path: Path):
    path = tmp_path / "links.sqlite3"
    with closing(sqlite3.connect(path)) as database:
        database.executescript((HERE / "short_links.sql").read_text("utf-8"))
        rows = database.execute("SELECT id, target FROM playground_shortlink").fetchall()
    assert rows
    migrate(statics, DATABASE_URL=f"sqlite:///{path}")
    site = ForkedSite(statics, tmp_path / "site.log", DATABASE_URL=f"sqlite:///{path}")
    try:
        for link_id, target in rows:
            assert target_of(site, f"/s/{link_id}") == target
            assert request(site, target.partition("#")[0]).status == 200
            assert shorten(site, target) == f"/s/{link_id}"
        for address, target in load("short_links.json").items():
            assert shorten(site, target) == address
            assert target_of(site, address) == target
    finally:
        site.stop()
