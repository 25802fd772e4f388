"""Public pages are rendered once, and every visitor still gets the right page."""

import gzip
import re
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from urllib.request import Request, urlopen

import brotli
import pytest
from django.template.loader import render_to_string
from django.test import Client, RequestFactory

from playground.features.pages.page_cache import OTHER_PAGES, PROXY_SECONDS, cached_page
from playground.features.pages.stage import on_stage
from protocols import catalogue, describe, parse
from tests.support.serving import Site

KNOWN = [
    *("/", "/?family=Election", "/challenges/", "/glossary/", "/privacy/"),
    *("/raft/", "/compare/raft/paxos/"),
    f"/{describe('raft')['presets'][1]['query']}",
    f"/{describe('bully')['challenges'][0]['link']}",
]
OTHER = ["/?q=2pc", "/raft/?seed=77", "/compare/raft/paxos/?seed=77"]


@pytest.fixture
def web() -> Client:
    return Client(headers={"host": "localhost"})


def switch_caches_off(settings: Any) -> None:
    settings.DEBUG = True
    settings.CACHES = {name: {"BACKEND": settings.NOT_CACHED} for name in settings.CACHES}


def test_a_known_page_comes_with_brotli_unless_the_client_refuses_it(web: Client) -> None:
    def get(address, accepted):
        return web.get(address, headers={"accept-encoding": accepted})

    smaller = get(KNOWN[0], "gzip, deflate, br")
    assert smaller["Content-Encoding"] == "br"
    assert brotli.decompress(smaller.content) == web.get(KNOWN[0]).content
    assert get(KNOWN[0], "gzip, br;q=0")["Content-Encoding"] == "gzip"
    assert get(OTHER[0], "gzip, br")["Content-Encoding"] == "gzip"


@pytest.mark.slow
@pytest.mark.parametrize("address", KNOWN + OTHER)
def test_a_page_is_rendered_once_and_then_revalidated(address: str, web: Client) -> None:
    first = web.get(address)
    second = web.get(address, headers={"accept-encoding": "gzip"})
    third = web.get(address, headers={"if-none-match": first["ETag"]})
    assert [bool(answer.templates) for answer in (first, second, third)] == [True, False, False]
    assert gzip.decompress(second.content) == first.content
    assert (third.status_code, third.content) == (304, b"")
    assert first["Cache-Control"] == "no-cache"
    assert first["X-Accel-Expires"] == str(PROXY_SECONDS)
    assert "Accept-Encoding" in first["Vary"]
    for name in set(first.headers) - {"Content-Length", "Content-Type"}:
        assert first[name] == second[name] == third[name]


def test_nginx_reads_its_lifetime_before_no_cache(site: Site) -> None:
    with urlopen(site.url) as answer:
        names = [name.lower() for name in answer.headers]
    assert names.index("x-accel-expires") < names.index("cache-control")


def test_the_etag_of_another_page_gets_the_whole_page(web: Client) -> None:
    etag = web.get("/raft/?seed=5")["ETag"]
    assert web.get("/raft/?seed=6", headers={"if-none-match": etag}).status_code == 200


@pytest.mark.soak
def test_two_workers_send_the_same_etags(site: Site, own_site: Site) -> None:
    def etag(worker: Site, address: str) -> str:
        same_host = {"Host": "localhost"}  # as behind nginx; a page contains its origin
        with urlopen(Request(worker.url + address[1:], headers=same_host)) as answer:
            return answer.headers["ETag"]

    for address in [*KNOWN, *OTHER, *(f"/{slug}/" for slug in catalogue())]:
        assert etag(site, address) == etag(own_site, address) is not None, address


@pytest.mark.slow
def test_other_links_do_not_displace_known_pages(
    web: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(OTHER_PAGES, "bytes_max", 100_000)
    for address in [*KNOWN, *OTHER, *(f"/bully/?seed={seed}" for seed in range(100, 120))]:
        web.get(address)
    assert [address for address in KNOWN + OTHER if web.get(address).templates] == OTHER


def test_spellings_of_a_link_share_a_page_that_contains_none_of_them(web: Client) -> None:
    web.get("/raft/?n=5&seed=9")
    assert not web.get("/raft/?seed=9&n=5").templates
    assert "fbclid" not in web.get("/?q=raft&fbclid=x").text
    assert not web.get("/?q=raft").templates


def test_visitors_who_come_together_wait_for_one_rendering(rf: RequestFactory) -> None:
    rendered = []

    def context() -> dict[str, Any]:
        rendered.append(True)
        time.sleep(0.05)  # lets the other threads arrive
        return {}

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda one: cached_page(one, "privacy.html", context), [rf.get("/")] * 4))
    assert len(rendered) == 1


@pytest.mark.parametrize(
    ("address", "headers", "status"),
    [
        ("/", {"host": "other.example"}, 400),
        ("/", {"hx-request": "true"}, 200),
        ("/", {"if-match": '"other"'}, 412),
        ("/raft/?n=99", {}, 400),
        ("/compare/raft/paxos/?n=99", {}, 400),
        ("/join/", {}, 200),
        ("/healthz", {}, 200),
    ],
)
def test_other_answers_are_not_cached(
    address: str, headers: dict[str, str], status: int, web: Client
) -> None:
    web.get(address)
    answer = web.get(address, headers=headers)
    assert answer.status_code == status
    assert not {"ETag", "X-Accel-Expires"} & set(answer.headers)


def test_a_new_scenario_renders_only_the_parts_that_depend_on_it(web: Client) -> None:
    web.get("/raft/?seed=5")
    rendered = [template.name for template in web.get("/raft/?seed=6").templates]
    assert rendered.count("_partials/parameter-field.html") == 1
    assert "_partials/about-protocol.html" not in rendered


@pytest.mark.slow
def test_cached_pages_equal_those_rendered_without_caches(web: Client, settings: Any) -> None:
    """Fails if a cached fragment uses something that its key does not name."""
    queries = ("", "?seed=5&fifo=1", "?n=4&loss=0.5&until=30", "?n=99")
    paths = ("/raft/", "/bully/", "/compare/raft/paxos/", "/compare/bully/raft/")
    addresses = [path + query for path in paths for query in queries]
    addresses += ["/?q=raft", "/?q=raft&page=2", "/?q=raft&family=Election"]
    rooms = [{"mode": mode, "code": code} for mode in ("host", "viewer", "screen") for code in "AB"]

    def pages() -> list[str]:
        run = on_stage(parse("raft/?"))
        in_rooms = [render_to_string("stage.html", run | {"room": room}) for room in rooms]
        texts = in_rooms + [web.get(address).text for address in addresses]
        # Without caches, a page names the sources of its scripts and styles instead of the bundles.
        files = r'<link rel="modulepreload"[^>]*>|"/static/[^"]*"'
        return [re.sub(files, "", text) for text in texts]

    cached = pages()
    switch_caches_off(settings)
    assert cached == pages()


def test_in_debug_mode_every_request_renders_the_page(web: Client, settings: Any) -> None:
    settings.DEBUG = True
    web.get("/")
    again = web.get("/")
    assert again.templates
    assert "X-Accel-Expires" not in again
