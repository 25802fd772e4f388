"""A running server with a client that is not ours: limits, bad requests, and a killed process."""

from __future__ import annotations

import http.client
import re
import subprocess
import sys
import time
import urllib.request
from contextlib import closing, suppress

import pytest
from websockets.exceptions import ConnectionClosed, InvalidStatus

from tests.support.forked_site import ForkedSite
from tests.support.reference_client import whole, wire_events
from tests.support.serving import ROOT, SERVER, Site, environment
from tests.support.socket_client import LARGE, SMALL, end_of, page_on

HEAVY = "byzantine-generals/?n=10&m=3&seed=1"


def test_a_program_on_this_machine_may_watch_a_run(site: Site) -> None:
    with page_on(site) as page:
        page.say(id="c1", open={"scenario": LARGE})
        assert page.hear("ack") == {"id": "c1", "revision": 1}
        assert page.whole_run() == wire_events(whole(LARGE))


@pytest.mark.parametrize("origin", ["http://evil.example", "null", "http://127.0.0.1:1"])
def test_a_socket_from_another_origin_is_refused(origin: str, site: Site) -> None:
    with pytest.raises(InvalidStatus) as denied, page_on(site, origin=origin):
        pass
    assert denied.value.response.status_code == 403
    with page_on(site, origin=site.url.rstrip("/")) as page:
        assert page.hear("hello")


@pytest.mark.soak
def test_after_kill_9_a_page_goes_on_where_it_was(own_site: Site) -> None:
    with page_on(own_site) as page:
        page.say(id="c1", open={"scenario": LARGE})
        page.say(id="c2", add="drop:1~3.Order")
        page.hear("trace")
        while page.folder.revision < 2:
            page.hear("trace")
        before = page.folder
        own_site.kill()
        assert end_of(page).rcvd is None
    assert len(before.events) > 0
    assert not before.done
    own_site.start()
    with page_on(own_site) as page:
        page.folder.events = before.events
        claim = {"have": len(before.events), "digest": before.digest}
        page.say(id="c3", open={"scenario": before.header["text"], **claim})
        first = page.hear("trace")
        assert first["keep"] == len(before.events)
        if not first["done"]:
            page.whole_run()
        run = whole(f"{LARGE}&do=drop:1~3.Order")
        assert page.folder.events == wire_events(run)
        assert page.folder.digest == run.digest()


@pytest.mark.parametrize("length", [32_730, 33_000, 2_000_000])
def test_an_address_that_is_too_long_gets_a_sentence(site: Site, length: int) -> None:
    with closing(http.client.HTTPConnection("127.0.0.1", site.port, timeout=30)) as web:
        for _ in range(2):  # each request of a connection has the whole limit
            web.request("GET", f"/healthz?{'x' * 31_000}")
            assert (answer := web.getresponse()).read() and answer.status == 200
        web.request("GET", f"/raft/?{'x' * length}")
        answer = web.getresponse()
        assert answer.status == 414 and "too long" in answer.read().decode()


def test_static_files_may_be_kept_for_good_and_are_compressed(site: Site) -> None:
    with closing(http.client.HTTPConnection("127.0.0.1", site.port)) as web:
        web.request("GET", "/")
        page = web.getresponse().read().decode()
        found = re.search(r'href="(/static/bundles/\w+\.[0-9a-f]{12}\.css)"', page)
        assert found
        web.request("GET", found[1], headers={"Accept-Encoding": "gzip"})
        answer = web.getresponse()
        answer.read()
    assert "immutable" in str(answer.headers["Cache-Control"])
    assert answer.headers["Content-Encoding"] == "gzip"
    assert answer.headers["X-Content-Type-Options"] == "nosniff"
    assert answer.headers["Cross-Origin-Resource-Policy"] == "same-origin"


def test_a_flood_is_shut_out_and_nobody_else_notices(site: Site) -> None:
    # With a full queue, a slow flood would read the close only after the server's reset.
    with page_on(site) as calm, page_on(site, max_queue=None) as flood:
        with suppress(ConnectionClosed):
            for number in range(5_000):
                flood.say(id=f"c{number}", ping=True)
        assert end_of(flood).rcvd.code == 4429
        calm.say(id="c1", ping=True)
        calm.hear("pong")


def test_a_heavy_run_holds_nobody_up(site: Site) -> None:
    """Other sockets are answered and pages are served while the heaviest run is simulated."""
    with page_on(site, max_size=None, max_queue=None) as heavy, page_on(site) as other:
        heavy.say(id="c1", open={"scenario": HEAVY})
        heavy.hear("trace")
        other.say(id="c1", open={"scenario": SMALL})
        other.whole_run()
        with urllib.request.urlopen(f"{site.url}healthz", timeout=10) as answer:
            assert answer.status == 200
        heavy.say(id="c2", ping=True)
        heavy.hear("pong")
        assert not heavy.folder.done


def test_a_second_process_on_the_same_sqlite_file_does_not_start(site: Site) -> None:
    env = environment(site.statics, **site.more)
    for command in (["-m", SERVER, "--listen", "127.0.0.1:0"], ["manage.py", "migrate"]):
        tried = subprocess.run(
            [sys.executable, *command],
            cwd=ROOT,
            env=env,
            capture_output=True,
            text=True,
            check=False,
            timeout=30,
        )
        assert tried.returncode == 1
        assert "Another process of Parley serves from" in tried.stderr
        assert "./dev cluster" in tried.stderr


def test_the_word_memory_in_a_path_does_not_turn_off_the_lock(statics, tmp_path) -> None:
    (folder := tmp_path / "shared-memory-course").mkdir()
    site = ForkedSite(statics, folder / "log")
    try:
        tried = subprocess.run(
            [sys.executable, "manage.py", "migrate"],
            cwd=ROOT, env=environment(statics, **site.more), capture_output=True, text=True,
            check=False, timeout=60,
        )  # fmt: skip
    finally:
        site.stop()
    assert "Another process of Parley serves from" in tried.stderr


@pytest.mark.soak
def test_an_idle_socket_stays_open(site: Site) -> None:
    """Longer than any default in the stack that has been seen to cut an idle socket."""
    with page_on(site) as page:
        page.hear("hello")
        time.sleep(75)
        page.say(id="c1", ping=True)
        assert page.hear("pong") == {"id": "c1"}
