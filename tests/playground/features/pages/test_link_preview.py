"""The titles, descriptions and pictures with which chats show links."""

import re
from html import unescape
from io import BytesIO
from typing import Any
from urllib.request import Request, urlopen

import pytest
from django.test import Client
from PIL import Image

from playground.features.pages.protocol_list import first_scenario
from playground.features.rooms.storage import store
from playground.infrastructure.render_pool import render_limits
from playground.infrastructure.render_pool.renderer import RENDERER
from protocols import Run, parse
from tests.support.local_servers import nginx
from tests.support.serving import Site

pytestmark = pytest.mark.slow

CRAWLER = {"User-Agent": "Slackbot-LinkExpanding 1.0"}
BROWSER = {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"}
CHANGED = "raft/?n=5&do=crash:s1@5"


@pytest.fixture
def web() -> Client:
    return Client(headers={"host": "localhost", **BROWSER})


def tags(html: str) -> dict[str, str]:
    found = re.findall(r'<meta (?:name|property)="([^"]+)" content="([^"]*)">', html)
    return {key: unescape(text) for key, text in found + re.findall("<(title)>(.*?)<", html)[:1]}


def result(scenario: str) -> str:
    text = Run(parse(scenario)).finish().report()["result"]["text"]
    assert text
    return text


@pytest.mark.soak
@pytest.mark.parametrize(
    "page", ["", CHANGED, "compare/raft/paxos/", "challenges/", "glossary/", "privacy/", "join/"]
)
def test_a_public_page_has_a_title_a_description_and_a_picture(web: Client, page: str) -> None:
    found = tags(web.get(f"/{page}").text)
    assert found["og:title"] == found["title"] != ""
    assert found["og:description"] == found["description"] != ""
    assert found["twitter:card"] == "summary_large_image"
    assert found["og:image"].startswith("http://localhost/")
    assert Image.open(BytesIO(web.get(found["og:image"]).content)).size == (1200, 630)


def test_a_cached_page_has_the_origin_of_its_request(web: Client, settings: Any) -> None:
    for host in ("localhost", "127.0.0.1:81"):
        found = tags(web.get("/privacy/", headers={"host": host}).text)
        assert found["og:image"] == f"http://{host}/preview.png"
    settings.BASE_URL = "https://parley.example"
    assert tags(web.get("/privacy/").text)["og:image"] == "https://parley.example/preview.png"


def test_a_browser_gets_only_known_results(web: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(RENDERER, "render", None)
    known = web.get("/raft/")
    assert result(first_scenario("raft")) in tags(known.text)["description"]
    assert known["Vary"] == "Accept-Encoding, Sec-Fetch-Dest"
    assert result(CHANGED) not in tags(web.get(f"/{CHANGED}").text)["description"]


def test_a_crawler_gets_the_result_after_a_browser_has_filled_the_caches(site: Site) -> None:
    with nginx(site.port, site.port) as front:
        for client in (BROWSER, CRAWLER) * 2:
            with urlopen(Request(front + CHANGED, headers=client)) as answer:
                found = tags(answer.read().decode())
            assert (result(CHANGED) in found["description"]) == (client is CRAWLER)
        with urlopen(found["og:image"]) as picture:
            assert picture.headers["Content-Type"] == "image/png"


def test_a_comparison_has_both_results(web: Client) -> None:
    page = web.get("/compare/raft/bully/?seed=3", headers=CRAWLER)
    both = [f"{side['name']}: {result(side['scenario'])}" for side in page.context["sides"]]
    assert tags(page.text)["description"] == " ".join(both)


def test_a_crawler_gets_the_page_while_the_renderer_is_busy(web: Client) -> None:
    scenario = "raft/?seed=503"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(render_limits, "jobs_max", 0)
        assert web.get(f"/{scenario}", headers=CRAWLER).status_code == 200
    assert result(scenario) in tags(web.get(f"/{scenario}", headers=CRAWLER).text)["description"]


@pytest.mark.parametrize(
    ("scenario", "title", "details"),
    [
        (CHANGED, "Raft with a crash", "S1 crashes at tick 5; Servers: 5."),
        (
            "raft/?n=5&t=13&h=4&seed=2&until=9",
            "Raft",
            "Servers: 5; Election timeout: 13; Heartbeat interval: 4; 2 more changes.",
        ),
        (
            "paxos/?live=1&do=cut:p1~a1,a2,a3,p2@18&do=heal@30&do=delay:p2~a3.Prepare:9",
            "Paxos with a partition and a delay",
            "Partition at tick 18",
        ),
        (f"{CHANGED}&do=recover:s1@9&do=fire:s2.election@2", "Raft with a crash", "S1 crashes"),
    ],
)
def test_the_title_is_short_and_the_description_has_the_changes(
    web: Client, scenario: str, title: str, details: str
) -> None:
    found, crawled = (tags(web.get(f"/{scenario}", headers=one).text) for one in (BROWSER, CRAWLER))
    assert found["title"] == crawled["og:title"] == f"{title} · Parley"
    assert found["description"].startswith(details)


@pytest.mark.django_db(transaction=True)
def test_all_rooms_have_the_same_preview(web: Client) -> None:
    codes = [store.create(first_scenario(slug)).row.code for slug in ("raft", "bully")]
    paths = [path.format(code) for code in codes for path in ("/j/{}", "/room/{}/screen")]
    first, *others = (tags(web.get(path, headers=CRAWLER).text) for path in paths)
    assert first["title"] == "Class · Parley"
    assert others == [first] * 3


def test_only_whatsapp_gets_og_url_whatever_the_caches_hold(site: Site) -> None:
    whatsapp = {"User-Agent": "WhatsApp/2.23.20.0 A"}
    with nginx(site.port, site.port) as front:
        for page in ("raft/", CHANGED):
            for client in (whatsapp, BROWSER, whatsapp, CRAWLER):
                with urlopen(Request(front + page, headers=client)) as answer:
                    found = tags(answer.read().decode())
                assert found.get("og:url") == (front + page if client is whatsapp else None)
