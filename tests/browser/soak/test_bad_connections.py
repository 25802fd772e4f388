"""A proxy that blocks WebSockets, and a server that dies in the middle of a run."""

from collections.abc import Callable, Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import Watch
from tests.support.browser.filtering_proxy import Proxy, filtering_proxy
from tests.support.browser.lesson import (
    PHONE,
    RUN,
    play_on,
    start_free_play,
)
from tests.support.browser.stage import Stage, open_search, promised
from tests.support.serving import Site

DENSE = "byzantine-generals/?n=8&m=3&order=attack&seed=1"


@pytest.fixture
def proxy(site: Site, watch: Watch, tmp_path: Path) -> Iterator[Proxy]:
    watch.allow("WebSocket connection to")
    with filtering_proxy(site.port, tmp_path) as proxy:
        watch.origins.add(urlsplit(proxy.url).netloc)
        proxy.upgrades("refuse")
        yield proxy


def note(page: Page) -> Locator:
    return page.locator("#polling-note")


def drop(page: Page, message: str = "0~2.Order") -> None:
    stage = Stage(page)
    stage.grasp(message)
    stage.action("drop").click()
    expect(stage.row(f"drop:{message}")).to_have_count(1)


def test_a_run_is_changed_and_searched(proxy: Proxy, page: Page, accessible: Callable[..., None]):
    page.goto(f"{proxy.url}/{RUN}")
    expect(note(page)).to_be_visible()
    accessible(page, "#polling-note")
    drop(page)
    changed = promised(f"{RUN}&do=drop:0~2.Order")
    expect(Stage(page).scrubber).to_have_attribute("max", str(len(changed.events)))
    page.go_back()
    expect(Stage(page).rows()).to_have_count(0)

    open_search(page)
    page.get_by_label("traitors").fill("2")
    page.get_by_role("button", name="Start the search").click()
    expect(page.locator(".attack h3")).to_have_text("Two traitors are enough.")
    expect(page.locator("#narration")).to_contain_text("Broken:")
    expect(page.locator("#connection")).to_be_hidden()


def test_a_class_follows_free_play(proxy: Proxy, person: Callable[..., Page]):
    host, phone = person(), Stage(person(viewport=PHONE))
    phone.page.goto(f"{proxy.url}/j/{start_free_play(host, 'Raft', proxy.url)}")
    expect(note(phone.page)).to_be_visible()
    host.locator("#speed").select_option("4")
    host.locator("#play").click()
    host.locator("#usual-request").click()
    expect(phone.rows()).to_have_count(1)
    play_on(phone)


def test_a_hanging_upgrade_falls_back_until_websockets_work(proxy: Proxy, page: Page):
    proxy.upgrades("hang")
    page.clock.install()
    page.goto(f"{proxy.url}/{RUN}")
    drop(page)
    expect(note(page)).to_be_visible()
    box = page.locator("#diagram").bounding_box()

    proxy.upgrades("pass")
    frames: list[str | bytes] = []
    page.on("websocket", lambda socket: socket.on("framesent", lambda text: frames.append(text)))  # noqa: PLW0108
    page.clock.fast_forward(30_000)
    expect(note(page)).to_be_hidden()
    assert page.locator("#diagram").bounding_box() == box
    drop(page, "0~1.Order")
    expect(Stage(page).rows()).to_have_count(2)
    assert any("drop:0~1.Order" in str(frame) for frame in frames)


class TestOwnServer:
    @pytest.fixture
    def site(self, own_site: Site) -> Site:
        return own_site

    def test_a_server_killed_while_it_streams(self, page: Page, site: Site, watch: Watch):
        watch.allow("ERR_CONNECTION|WebSocket connection to")
        stage = Stage(page)
        stage.page.goto(f"/{DENSE}")
        stage.until(stage.traces)
        site.kill()
        part = stage.last()
        assert not part["done"], "the whole run came before the server could be killed"
        site.start()
        expect(stage.scrubber).to_have_attribute("max", str(len(promised(DENSE).events)))
        assert stage.digest() == promised(DENSE).digest()
        expect(stage.page.locator("#connection")).to_be_hidden()
