"""The pages of the catalogue and of runs, and what they answer to bad requests."""

from __future__ import annotations

import html
import json
import re
from urllib.parse import quote

import pytest
from django.conf import settings
from django.http import HttpResponse
from django.test import Client
from django.urls import URLPattern, get_resolver
from hypothesis import given
from hypothesis import strategies as st

from playground.features.pages import protocol_list, stage
from playground.features.pages.link_repair import ATTEMPTS_MAX, nearest_scenario
from playground.features.pages.protocol_list import first_scenario
from playground.infrastructure.database.tables import Tables
from protocols import Run, catalogue, describe, parse
from tests.support.variants import sampled

ORDERS = "byzantine-generals"
POLICY = {
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self' data:",
    "connect-src 'self'",
    "font-src 'self'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
}
FRAME_POLICY = {
    "sandbox allow-scripts",
    "default-src 'none'",
    "script-src HASH blob: 'wasm-unsafe-eval'",
    "base-uri 'none'",
    "frame-ancestors 'self'",
}
WITH_SANDBOX = re.compile(r"/(new|write|[\w-]+/edit|exercises/[\w-]+)/")


@pytest.fixture
def web() -> Client:
    return Client(raise_request_exception=False, headers={"host": "localhost"})


def shown(answer: HttpResponse) -> str:
    """The scenario that a page is about."""
    found = re.search(r'data-scenario="([^"]*)"', answer.content.decode())
    assert found
    return html.unescape(found[1])


def pages() -> list[str]:
    """Every address of the resolver, a protocol for each slug, and some that are none."""
    routes = [one for one in get_resolver().url_patterns if isinstance(one, URLPattern)]
    known = [re.sub(r"<slug:\w+>", ORDERS, f"/{one.pattern}") for one in routes]
    known = [one.replace("<int:step>", "1") for one in known]
    return [*known, "/no/such/page", "/no-such-protocol/", f"/{ORDERS}/?n=99"]


@pytest.mark.slow
@pytest.mark.parametrize("address", pages())
def test_every_answer_is_guarded_and_sets_no_cookie(
    address: str, web: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Tables, "seen", True)  # for /readyz: this test has no database
    answer = web.get(address)
    assert answer.status_code < 500
    embed, picture = (
        address.startswith("/embed/"),
        re.search(r"/(slide|storyboard|view|run|preview|qr)\.", address),
    )
    policy = POLICY - {"frame-ancestors 'none'"} if embed else POLICY
    framing = None if embed else "DENY"
    if address == "/" or WITH_SANDBOX.fullmatch(address):
        policy = POLICY | {"frame-src 'self'"}
    elif address == "/sandbox/frame.html":
        policy, framing = FRAME_POLICY, "SAMEORIGIN"
    sent = re.sub(r"'sha256-[^']+'", "HASH", answer["Content-Security-Policy"])
    assert set(sent.split("; ")) == policy
    assert answer.get("X-Frame-Options") == framing
    assert answer["X-Content-Type-Options"] == "nosniff"
    assert answer["Referrer-Policy"] == "same-origin"
    assert answer["Cross-Origin-Opener-Policy"] == "same-origin"
    assert answer["Cross-Origin-Resource-Policy"] == ("cross-origin" if picture else "same-origin")
    assert not answer.cookies


@pytest.mark.parametrize("address", ["/", f"/{ORDERS}/", f"/{ORDERS}/?n=99", "/no-such/"])
def test_no_page_has_inline_code_or_style(address: str, web: Client) -> None:
    page = web.get(address).content.decode()
    assert not re.search(
        r"\s(on[a-z]+|style)\s*=", re.sub(r"<script.*?</script>", "", page, flags=re.DOTALL)
    )
    assert "<style" not in page
    assert not [
        s for s in re.findall(r"<script[^>]*>", page) if "src=" not in s and "json" not in s
    ]
    loaded = re.sub(r"<a [^>]*>", "", page)  # a link is not followed by itself
    assert not re.search(r'(?:src|href)="(?:https?:)?//', loaded)


def test_the_card_of_gossip_opens_the_best_schedule(web: Client) -> None:
    assert 'href="/gossip/?n=5&amp;mode=telephone&amp;schedule=optimal' in web.get("/").text


def test_the_catalogue_leads_to_every_protocol(web: Client) -> None:
    page = web.get("/").content.decode()
    for slug in catalogue():
        assert html.escape(protocol_list.card_scenario(slug)) in page


def test_every_challenge_is_a_link_on_its_page(web: Client) -> None:
    page = web.get("/challenges/").content.decode()
    assert page.index("Make one general attack alone") < page.index(
        "Two traitors among four generals"
    )
    assert all(link in page for slug in catalogue() for link in challenge_links(slug))


def challenge_links(slug: str) -> list[str]:
    challenges = protocol_list.description(slug)["challenges"]
    return [f'href="/{html.escape(one["link"])}"' for one in challenges]


@pytest.mark.parametrize("slug", sampled(catalogue()))
def test_a_bare_address_brings_the_first_preset_with_its_run_and_the_challenges(
    slug: str, web: Client
) -> None:
    answer = web.get(f"/{slug}/")
    assert answer.status_code == 200
    assert shown(answer) == first_scenario(slug)
    assert all(link in answer.text for link in challenge_links(slug))
    data = dict(re.findall(r'<script id="(description|forerun)"[^>]*>(.*?)</script>', answer.text))
    assert json.loads(data["description"])["slug"] == slug
    frame = json.loads(data["forerun"])
    run = Run(parse(describe(slug)["presets"][0]["query"])).finish()
    assert frame["header"]["text"] == run.scenario.text
    assert len(frame["events"]) == len(run.events)
    assert frame["done"]
    assert frame["digest"] == run.digest()


def test_no_page_simulates_the_visitors_run(web: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Run, "extend", None)
    for address in (f"/{ORDERS}/?n=7&m=2", f"/{ORDERS}/?n=99", f"/{ORDERS}/parameters/?n=5"):
        assert web.get(address).status_code < 500


@pytest.mark.slow
@pytest.mark.parametrize(
    ("query", "nearest_has", "dropped"),
    [
        ("n=99", "n=4", ["n=99"]),
        ("n=5&zz=1&seed=9", "n=5", ["zz=1"]),
        ("seed=9&do=crash:99@1", "seed=9", ["do=crash:99@1"]),
        ("do=traitor:6:flip&x&n=7", "do=traitor:6:flip", ["x"]),
        ("n=%00", "n=4", ["n=%00"]),
        ("%ff=%fe&n=5", "n=5", ["%ff=%fe"]),
        ("<script>=1", "n=4", ["<script>=1"]),
    ],
)
def test_a_bad_link_is_explained_and_mended(
    query: str, nearest_has: str, dropped: list[str], web: Client
) -> None:
    answer = web.generic("GET", f"/{ORDERS}/", QUERY_STRING=query)
    assert answer.status_code == 400
    assert nearest_has in shown(answer)
    assert parse(shown(answer)).text == shown(answer)
    problem = answer.context["problem"]
    assert problem["dropped"] == dropped
    assert html.escape(problem["sentence"]) in answer.content.decode()
    assert b"<script>=1" not in answer.content


def test_mending_a_hostile_link_is_bounded(monkeypatch: pytest.MonkeyPatch) -> None:
    calls = []
    monkeypatch.setattr(
        "playground.features.pages.link_repair.parse",
        lambda text: calls.append(text) or parse(text),
    )
    query = "&".join(f"do=crash:{number}@1" for number in range(100, 700))
    scenario, problem = nearest_scenario(ORDERS, query)
    assert scenario.do == ()
    assert problem
    assert len(problem.dropped) == 600
    assert len(calls) <= ATTEMPTS_MAX + 2


def test_without_javascript_a_stage_has_the_command_and_the_scenarios(web: Client) -> None:
    page = web.get("/bully/?n=5&seed=1").text
    words = html.unescape(page.partition("<noscript>")[2].partition("</noscript>")[0])
    assert f"parley run '{parse('bully/?n=5&seed=1').text}'" in words
    for preset in describe("bully")["presets"]:
        assert preset["title"] in words


def test_an_unknown_protocol_is_told_with_those_there_are(web: Client) -> None:
    answer = web.get("/no-such-protocol/")
    assert answer.status_code == 404
    for slug in catalogue():
        assert html.escape(protocol_list.card_scenario(slug)) in answer.text


@pytest.mark.parametrize("method", ["post", "put", "delete", "patch"])
def test_pages_are_only_read(method: str, web: Client) -> None:
    checked = Client(enforce_csrf_checks=True, headers={"host": "localhost"})
    assert getattr(checked, method)("/").status_code in (403, 405)


def test_pages_are_compressed(web: Client) -> None:
    answer = web.get("/", headers={"accept-encoding": "gzip"})
    assert answer["Content-Encoding"] == "gzip"
    assert len(answer.content) < len(web.get("/").content) / 2


def test_a_foreign_host_name_is_refused_with_the_remedy(web: Client) -> None:
    answer = web.get("/", headers={"host": "evil.example"})
    assert answer.status_code == 400
    assert b"parley serve --public ADDRESS" in answer.content
    assert b"evil.example" not in answer.content


def test_our_own_failure_shows_no_trace(web: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    def broken(*_: object, **__: object) -> None:
        raise RuntimeError("the secret is 42")

    monkeypatch.setattr(stage, "nearest_scenario", broken)
    answer = web.get(f"/{ORDERS}/?n=4")
    assert answer.status_code == 500
    assert b"42" not in answer.content
    assert b"our side" in answer.content
    monkeypatch.setattr("playground.features.pages.errors.render_to_string", broken)
    assert web.get(f"/{ORDERS}/?n=4").content == b"Something broke on our side."


def test_debug_is_off() -> None:
    assert settings.DEBUG is False


def test_health_and_icon(web: Client) -> None:
    assert web.get("/healthz").json() == {"status": "ok", "wire": 1}
    assert web.get("/favicon.ico").status_code == 302


PIECES = st.one_of(
    st.sampled_from(["n", "m", "order", "seed", "net", "loss", "fifo", "until", "do", "zz", ""]),
    st.text(max_size=12),
)
VALUES = st.one_of(
    st.text(max_size=40),
    st.sampled_from(["4", "7", "-1", "1e9", "attack", "1-3", "3-1", "0.5", "traitor:2:flip"]),
    st.from_regex(
        r"[a-z]{3,7}:[0-9]~[0-9]\.[A-Z][a-z]{1,5}(\.[0-9]+)?(:[0-9]+|@[0-9]+)?", fullmatch=True
    ),
)


@pytest.mark.soak
@given(st.lists(st.tuples(PIECES, VALUES), max_size=8), st.booleans(), st.sampled_from(catalogue()))
def test_any_link_gets_a_clear_answer(
    pairs: list[tuple[str, str]], escaped: bool, slug: str
) -> None:
    web = Client(headers={"host": "localhost"})
    pieces = [f"{quote(k)}={quote(v)}" if escaped else f"{k}={v}" for k, v in pairs]
    query = "&".join(pieces).encode("utf-8", "replace").decode("latin-1")  # as WSGI hands it on
    for address in (f"/{slug}/", f"/{slug}/parameters/"):
        answer = web.generic("GET", address, QUERY_STRING=query)
        assert answer.status_code in ((200, 400) if address.endswith(f"{slug}/") else (200,))
        if answer.status_code == 400:
            assert answer.context["problem"]["sentence"]
        if text := shown(answer):
            assert parse(text).text == text


def test_each_stage_offers_the_tour_of_its_own_protocol(client):
    for slug, tour in (("bully", "bully"), ("paxos", "paxos-two-phases"), ("zab", None)):
        offered = re.findall(r'id="first-tour" href="(.*?)"', client.get(f"/{slug}/").text)
        assert offered == ([f"/learn/{tour}/1"] if tour else [])
