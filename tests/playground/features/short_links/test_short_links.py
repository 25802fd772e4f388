"""Creating, opening and deleting short links on a running server."""

import re
import sqlite3
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from playground.features.short_links.views import BODY_MAX_BYTES, REQUESTS_PER_HOUR
from tests.support.forked_site import ForkedSite
from tests.support.local_servers import PostgresServer
from tests.support.serving import ROOT, Site, environment, migrate
from tests.support.short_link_client import request, shorten, target_of

RAFT = "/raft/?n=3&t=12&h=5&logs=empty&seed=2"


def delete(site: Site, link: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "playground", "delete-short-link", link]
    env = environment(site.statics, **site.more)
    return subprocess.run(command, cwd=ROOT, env=env, capture_output=True, text=True, check=False)


def test_equal_links_share_an_id_that_opens_as_people_type_it(site: Site):
    path = shorten(site, "/raft/?seed=2#e=5")
    assert re.fullmatch("/s/[0-9A-Z]{8}", path)
    assert shorten(site, f"{RAFT}#e=5&b=0123abcd") == path
    assert shorten(site, f"{RAFT}#e=6") != path
    for typed in (path, path.lower(), path.upper(), f"{path}/", f"{path}).", f"{path}?fbclid=1"):
        assert target_of(site, typed) == f"{RAFT}#e=5"


def test_no_title_is_stored_and_a_browser_keeps_its_own_fragment(site: Site):
    for words in ("title=Zebra", "note=3:Zebra"):
        assert request(site, "/s/", f"{RAFT}#{words}&e=4").status == 400
    path = shorten(site, f"{RAFT}#e=4")
    assert target_of(site, path) == f"{RAFT}#e=4"
    assert request(site, path, Accept="text/html").headers["Location"] == f"{RAFT}%23e=4"


def test_a_collision_gives_a_longer_id_and_keeps_the_older_link(site: Site):
    path = shorten(site, f"{RAFT}#e=7")
    with closing(sqlite3.connect(site.log.with_suffix(".sqlite3"))) as database, database:
        update = "UPDATE playground_shortlink SET target = ? WHERE id = ?"
        database.execute(update, [RAFT, path.removeprefix("/s/")])
    longer = shorten(site, f"{RAFT}#e=7")
    assert longer[:-1] == path
    assert (target_of(site, path), target_of(site, longer)) == (RAFT, f"{RAFT}#e=7")


def test_refusals_are_sentences(site: Site):
    for answer, status, words in (
        (request(site, "/s/", "/raft/?n=99"), 400, "n=99 is not allowed"),
        (request(site, "/s/", "x" * (BODY_MAX_BYTES + 1)), 413, "too long"),
        (request(site, "/s/", RAFT, Origin="https://other.example"), 403, "pages of this server"),
    ):
        assert (answer.status, answer.headers.get_content_type()) == (status, "text/plain")
        assert words in answer.text


def test_the_operator_deletes_one_link(site: Site):
    path, kept = shorten(site, f"{RAFT}#e=8"), shorten(site, f"{RAFT}#e=9")
    assert "no-store" in request(site, path).headers["Cache-Control"]
    done = delete(site, site.url + path[1:].lower())
    assert (done.returncode, done.stdout) == (0, f"Deleted {path}, which led to {RAFT}#e=8\n")
    gone = request(site, path)
    assert gone.status == 404
    assert "no such short link" in gone.text
    assert target_of(site, kept) == f"{RAFT}#e=9"


@pytest.mark.slow
def test_deleting_creates_no_database(tmp_path: Path):
    nowhere = SimpleNamespace(statics=tmp_path, more={"DATABASE_URL": f"sqlite:///{tmp_path}/db"})
    assert "Set the server's DATABASE_URL" in delete(nowhere, "22222222").stderr
    assert not list(tmp_path.iterdir())


@pytest.mark.slow
def test_creation_is_limited_for_each_address(statics: Path, tmp_path: Path):
    site = ForkedSite(statics, tmp_path / "site.log", PARLEY_PROXY="127.0.0.1")
    try:
        path = shorten(site, RAFT)
        answers = [request(site, "/s/", RAFT) for _ in range(REQUESTS_PER_HOUR + 5)]
        assert {one.status for one in answers[: REQUESTS_PER_HOUR - 1]} == {200}
        assert {one.headers["Retry-After"] for one in answers if one.status == 429} == {"30"}
        assert target_of(site, path) == RAFT
        assert request(site, "/s/", RAFT, **{"X-Forwarded-For": "192.0.2.7"}).status == 200
    finally:
        site.stop()


@pytest.mark.soak
def test_two_workers_share_links_in_postgresql(statics: Path, tmp_path: Path):
    with ExitStack() as stack:
        postgres = PostgresServer()
        stack.callback(postgres.stop)
        url = postgres.database()
        migrate(statics, DATABASE_URL=url)
        sites = []
        for name in ("one", "two"):
            sites.append(ForkedSite(statics, tmp_path / f"{name}.log", DATABASE_URL=url))
            stack.callback(sites[-1].stop)
        with ThreadPoolExecutor(8) as threads:
            (path,) = set(threads.map(lambda site: shorten(site, RAFT), sites * 4))
        assert [target_of(site, path) for site in sites] == [RAFT, RAFT]
        assert [delete(site, path).returncode for site in sites] == [0, 2]
        assert request(sites[1], path).status == 404

        postgres.halt()
        stack.callback(postgres.start)
        assert request(sites[0], path).status == 503
        assert request(sites[1], "/s/", RAFT).status == 503
