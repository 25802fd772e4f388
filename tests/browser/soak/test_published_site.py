"""The stages and embeds of a published folder, with a late Python and on faulty hosts."""

import os
import re
import shutil
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from playground.features.pages.catalogue.published_search import search_file
from playground.features.pages.catalogue.search import search
from playground.features.pages.catalogue.search_index import Index
from playground.features.pages.tour_list import tour_cards
from protocols import catalogue, describe, parse
from tests.support.browser.live import pause, reach_tick, tick
from tests.support.browser.published_folder import PYTHON, asked_for_python, hold_python
from tests.support.browser.raft_lecture import give_raft_lecture
from tests.support.browser.stage import Stage, choose, promised
from tests.support.library.long_play import free_play
from tests.support.published import FileServer, Handler
from tests.support.questions import QUESTIONS

WATCH_TICKS = """() => {
    window.ticks = [];
    const note = () => ticks.push(Number(place.textContent.match(/\\d+/)[0]));
    const changes = { childList: true, characterData: true, subtree: true };
    new MutationObserver(note).observe(place, changes);
}"""
QUERIES = ("raft", "2pc vs. 3pc", "How does Raft work?", "dubble charge", "the of", "日本")


@pytest.mark.long_soak
def test_a_long_link_has_its_state_view_far_from_where_it_opened(folder_page: Page):
    page, text = folder_page, free_play("nakamoto").extended(1_100).text
    length, view = (
        len(promised(text).events),
        page.locator("#state-views:not([aria-busy]) .state-view > svg"),
    )
    page.goto(f"{text}#e={length - 20}")
    expect(page.locator("#scrubber")).to_have_value(str(length - 20), **PYTHON)
    at_the_end = view.first.text_content()
    page.locator("#scrubber").fill(str(length // 2))
    expect(view.first).not_to_have_text(at_the_end)
    page.locator("#scrubber").fill(str(length - 20))
    expect(view.first).to_be_visible()


def test_a_click_waits_for_python_and_undo_keeps_the_grown_run(folder_page: Page):
    page, stage = folder_page, Stage(folder_page)
    page.set_viewport_size({"width": 1366, "height": 768})
    release = hold_python(page)
    page.goto(describe("raft")["free_play"])
    expect(page.locator("#place")).to_contain_text("running")
    page.keyboard.type(">>")
    reach_tick(page, 35)
    pause(page)
    grown, playhead = stage.place()[0], stage.at()
    page.reload()
    expect(stage.scrubber).to_have_value(str(playhead))
    page.keyboard.type("k>>")
    reach_tick(page, parse(grown).until + 5)  # Python must catch up with more than the link
    page.get_by_role("button", name="Crash S2").click()
    expect(page.locator("#python-wait")).to_contain_text("Loading Python")
    clicked = tick(page)
    page.evaluate(WATCH_TICKS)
    release()
    expect(stage.head("s2")).to_have_attribute("data-status", "down", **PYTHON)
    expect(page.locator("#python-wait")).to_be_hidden()
    reach_tick(page, clicked + 5)
    assert min(page.evaluate("ticks")) >= clicked
    pause(page)
    page.locator("#undo").click()
    expect(stage.rows()).to_have_count(0)
    stage.until(lambda: "&do=" not in page.url)
    assert parse(stage.place()[0]).until >= parse(grown).until


@pytest.mark.long_soak
def test_the_raft_lecture_is_given_without_a_server(folder_page: Page):
    folder_page.set_viewport_size({"width": 1366, "height": 768})
    listed = give_raft_lecture(folder_page).listed()
    requests = sum(one.startswith("request:") for one in listed)
    assert len(listed) - requests == 9
    assert requests >= 6  # a crash in an idle cluster adds one


class PlainTextHost(Handler):
    def guess_type(self, path: str) -> str:
        return "text/plain" if path.endswith(".js") else super().guess_type(path)


class NoRedirectHost(Handler):
    """Answers `raft` with `raft/index.html`."""

    def translate_path(self, path: str) -> str:
        file = super().translate_path(path)
        return f"{file}/index.html" if Path(file or "none").is_dir() else file


class NoSlashHost(NoRedirectHost):
    """Also redirects `raft/` to `raft`."""

    def do_GET(self) -> None:
        if "/?" not in self.path:
            return super().do_GET()
        self.send_response(302)
        self.send_header("Location", self.path.replace("/?", "?"))
        return self.end_headers()


@pytest.mark.parametrize("kind", [PlainTextHost, NoRedirectHost, NoSlashHost])
def test_a_page_whose_scripts_do_not_load_adds_its_slash_or_says_why(
    kind, folder_page: Page, published: Path, watch, request: pytest.FixtureRequest
):
    page, host = folder_page, FileServer(published, handler=kind)
    request.addfinalizer(host.stop)
    watch.origins.add(f"127.0.0.1:{host.server_port}")
    # The host stops before the page, which may still load a panel.
    watch.allow("404|MIME type|ERR_ABORTED|ERR_CONNECTION|ERR_SOCKET|Failed to fetch dynamically")
    text = describe("raft")["presets"][0]["query"]
    page.goto(host.url + text.replace("/?", "?") + "#e=3", wait_until="commit")
    if kind is NoRedirectHost:
        expect(page.locator("#scrubber")).to_have_value("3")
        assert page.url.startswith(f"{host.url}raft/?")
    else:
        expect(
            page.get_by_role("heading", name="scripts of this page did not load")
        ).to_be_visible()


class PagesHost(Handler):
    """As GitHub Pages: browsers may keep every file for ten minutes, and 404.html is used."""

    def end_headers(self) -> None:
        self.send_header("Cache-Control", "max-age=600")
        super().end_headers()

    def send_error(self, code: int, *_) -> None:
        self.send_response(code)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write((self.server.folder / "404.html").read_bytes())


def test_a_page_from_the_cache_notices_an_update_and_a_wrong_address_leads_home(
    folder_page: Page, published: Path, tmp_path: Path, watch, request: pytest.FixtureRequest
):
    page, front = folder_page, tmp_path / "glossary/index.html"
    (tmp_path / "static").symlink_to(published / "static")
    shutil.copytree(published / "glossary", front.parent)
    for name in ("404.html", "parley-version.txt"):
        shutil.copy(published / name, tmp_path)
    for file in (front, tmp_path / "parley-version.txt"):
        os.utime(file, (1e9, 1e9))  # Last-Modified counts whole seconds
    host = FileServer(tmp_path, "/moved/", PagesHost)
    request.addfinalizer(host.stop)
    watch.origins.add(f"127.0.0.1:{host.server_port}")
    watch.allow("404")
    page.goto(f"{host.url}glossary/")
    page.goto(f"{host.url}no/such/page")
    expect(page.get_by_role("link", name="All protocols")).to_have_attribute("href", host.url)

    version = (tmp_path / "parley-version.txt").read_text().strip()
    html = front.read_text("utf-8").replace(version, "abc").replace("<title>", "<title>New ")
    front.write_text(html, "utf-8")
    (tmp_path / "parley-version.txt").write_text("abc\n")
    page.goto(f"{host.url}glossary/", wait_until="commit")
    expect(page).to_have_title(re.compile("^New "))


@pytest.mark.timeout(900)
@pytest.mark.long_soak
def test_every_stage_draws_its_last_preset_and_its_free_play_without_python(folder_page: Page):
    page = folder_page
    hold_python(page)
    for about in map(describe, catalogue()):
        for text in (about["presets"][-1]["query"], about["free_play"]):
            page.goto(f"{text}&fbclid=1")
            expect(page.locator("#loading")).to_be_hidden()
            expect(page.locator("#python-wait")).to_be_hidden()


def test_a_challenge_gives_hints_and_a_run_has_statistics(folder_page: Page):
    page = folder_page
    page.goto("challenges/")
    page.locator('a[href*="two-phase-commit/"]').first.click()
    page.get_by_role("button", name="Hint").click()
    expect(page.get_by_role("list", name="Hints").locator("li")).to_have_count(1, **PYTHON)
    page.goto("two-phase-commit/")
    choose(page, "[data-tab=tab-statistics]")
    page.fill("#measure-seeds", "2")
    page.press("#measure-seeds", "Enter")
    expect(page.locator(".measure-chart .dot").first).to_be_visible(**PYTHON)


def test_an_embed_loads_python_for_a_fault_and_says_what_is_wrong_with_a_link(
    folder_page: Page, folder: FileServer
):
    page = folder_page
    page.goto(f"embed/{describe('byzantine-generals')['free_play']}#faults=1")
    switch = page.get_by_role("switch", name="Traitor: Lieutenant 3")
    expect(switch).to_be_visible()
    assert not asked_for_python(folder)
    switch.click()
    expect(page.locator("#open-stage")).to_have_attribute("href", re.compile("traitor"), **PYTHON)
    page.goto("embed/raft/?n=999")
    expect(page.locator(".embed-problem")).to_contain_text("999", **PYTHON)
    expect(page.locator("#embed")).to_be_hidden()
    link = page.get_by_role("link", name="Open in Parley")
    expect(link).to_have_attribute("href", f"{folder.url}raft/?n=999")


def test_a_published_embed_links_to_its_challenge(folder_page):
    page = folder_page
    page.goto("embed/raft/?n=3#goal=election_safety&with=drop.1")
    with page.context.expect_page() as opened:
        page.get_by_role("link", name="Open the challenge").click()
    expect(opened.value.locator("#challenge")).to_be_visible()


def results_of(page: Page, query: str) -> dict[str, list[str]]:
    """Searches, and gives the titles in each section, in the page's order."""
    page.locator("#query").fill(query)
    page.keyboard.press("Enter")
    expect(page.locator("#announcement")).to_contain_text(f"“{query}”")
    read = "found => found.map(s => [s.id, [...s.querySelectorAll('h3')].map(h => h.textContent)])"
    return dict(page.locator(".found").evaluate_all(read))


def test_the_folder_shows_the_results_in_the_servers_sections(folder_page: Page):
    # The shared folder has further protocols and tours, which change the weights.
    tours = list(tour_cards().values())
    index, exported = Index(map(describe, catalogue()), tours), search_file(tours)
    folder_page.route("**/search.json", lambda route: route.fulfill(body=exported))
    folder_page.goto("")
    for query in (*QUERIES, *(asked["question"] for asked in QUESTIONS[::10])):
        found = search(index, query)
        sections = [
            ("found-tours", [tour.title for tour in found.tours]),
            ("found-protocols", [about["title"] for about in found.protocols]),
        ]
        scenarios = ("scenarios", [preset["title"] for _, preset in found.scenarios[:48]])
        sections.insert(0 if found.is_answer else 2, scenarios)
        expected = [("no-fit", [])] if found.free_play else []
        expected += [(section, titles) for section, titles in sections if titles]
        assert list(results_of(folder_page, query).items()) == (expected or [("nothing", [])]), (
            query
        )
