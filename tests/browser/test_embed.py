"""A page of another origin shows a picture and embeds a run, but cannot frame the stage."""

import re
from collections.abc import Callable, Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
from playwright.sync_api import FrameLocator, Page, expect

from protocols import describe
from tests.browser.conftest import Watch
from tests.serving import Site

Host = Callable[..., FrameLocator]
RUN = "two-phase-commit/?seed=77"


@pytest.fixture
def host(page: Page, site: Site, watch: Watch, tmp_path: Path) -> Iterator[Host]:
    """`host(path, above="<p>…")` opens a page of another origin with a frame of 320 px."""
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        address = f"127.0.0.1:{server.server_port}"
        watch.origins.add(address)

        def show(path: str, above: str = "") -> FrameLocator:
            frame = f'<iframe src="{site.url}{path}" width="320" height="480"></iframe>'
            html = f'<!doctype html><link rel="icon" href="data:,">{above}{frame}'
            (tmp_path / "index.html").write_text(html, "utf-8")
            page.goto(f"http://{address}/")
            return page.frame_locator("iframe")

        yield show
        server.shutdown()


def test_another_origin_shows_pictures(page: Page, site: Site, host: Host):
    images = (f'<img src="{site.url}two-phase-commit/run.{kind}">' for kind in ("svg", "png"))
    host(f"embed/{RUN}", above="".join(images))
    assert page.evaluate("[...document.images].map((one) => one.naturalWidth > 0)") == [True, True]


def test_an_embedded_run_plays_and_leaves_its_host_alone(page: Page, host: Host):
    sockets = []
    page.on("websocket", lambda socket: sockets.append(socket))  # noqa: PLW0108 (needs a function)
    frame = host(f"embed/{RUN}#e=6&theme=dark", above='<input autofocus><hr size="2000">')
    slider = frame.get_by_role("slider")
    expect(slider).to_have_value("6")
    expect(frame.locator("html")).to_have_css("color-scheme", "dark")
    expect(page.locator("input")).to_be_focused()
    assert page.evaluate("scrollY") == 0
    assert frame.locator("main").evaluate("(main) => main.scrollWidth") == 320

    frame.get_by_role("button", name="One event forward").click()
    expect(frame.get_by_role("link")).to_have_attribute("href", re.compile("seed=77#e=7&"))
    slider.fill("2")
    frame.get_by_role("button", name="Play").click()
    expect(slider).not_to_have_value("2")
    frame.locator(".dg-node").first.click()
    expect(frame.get_by_role("dialog")).to_be_hidden()
    expect(frame.get_by_role("button", name="Reset")).to_be_hidden()
    expect(frame.locator(".node-control:visible")).to_have_count(0)
    assert [socket.is_closed() for socket in sockets] == [True]


def test_a_reader_adds_a_fault_and_resets(page: Page, host: Host):
    frame = host(f"embed/{RUN}#e=6&faults=1")
    expect(frame.get_by_role("slider")).to_have_value("6")
    entries = page.evaluate("history.length")
    link = frame.get_by_role("link", name="Open in Parley")
    frame.locator(".dg-arrow").first.press("Enter")
    frame.get_by_role("dialog").get_by_role("button", name=re.compile("^Drop")).click()
    expect(link).to_have_attribute("href", re.compile("do=drop:"))
    frame.get_by_role("slider").fill("2")
    frame.get_by_role("button", name="Reset").click()
    expect(link).to_have_attribute("href", re.compile("seed=77#e=6&"))
    assert page.evaluate("history.length") == entries
    assert link.evaluate("() => localStorage.length + sessionStorage.length") == 0
    assert page.context.cookies() == []


def test_free_play_runs_only_in_sight_and_takes_requests_and_crashes(page: Page, host: Host):
    frame = host(f"embed/{describe('raft')['free_play']}#faults=1", above='<hr size="2000">')
    link, play = frame.locator("#open-stage"), frame.locator("#play")
    expect(play).to_have_text("Play")
    page.locator("iframe").scroll_into_view_if_needed()
    expect(play).to_have_text("Pause")
    frame.locator("#speed").select_option("8", force=True)
    expect(link).not_to_have_attribute("href", re.compile("until=40"))
    expect(frame.locator("#reset")).to_be_disabled()

    frame.get_by_role("button", name="Send a command").click()
    frame.get_by_role("button", name="Crash S1").click()
    frame.locator(".dg-node").nth(1).press("Enter")
    frame.get_by_role("dialog").locator("[data-action=crash]").click()
    expect(play).to_have_text("Pause")
    expect(link).to_have_attribute("href", re.compile("(?=.*do=request:)(?=.*do=crash:s1)"))
    frame.get_by_role("button", name="Reset").click()
    expect(link).not_to_have_attribute("href", re.compile("do="))
    assert link.evaluate("() => localStorage.length + sessionStorage.length") == 0
    page.evaluate("scrollTo(0, 0)")
    expect(play).to_have_text("Play")


def test_the_stage_cannot_be_framed(page: Page, host: Host, watch: Watch):
    watch.allow("frame-ancestors 'none'")
    with page.expect_event("requestfailed") as failed:
        host(RUN)
    assert failed.value.failure == "net::ERR_BLOCKED_BY_RESPONSE"


def test_the_embed_page_is_accessible(page: Page, accessible: Callable[..., None]):
    page.goto("/embed/two-phase-commit/#faults=1")
    expect(page.locator(".dg-node").first).to_be_visible()
    accessible(page)
