"""An embedded run waits until it is in sight, and says what it leaves out."""

import re
from html import unescape

import pytest
from playwright.sync_api import Page, expect

from protocols import describe
from tests.support.browser.embedding import Host, serve_host
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage

RUN = "two-phase-commit/?seed=77"


@pytest.fixture
def host(page, site, watch, tmp_path):
    yield from serve_host(page, site, watch, tmp_path)


def test_a_long_run_waits_until_it_is_in_sight_and_then_comes_in_parts(page: Page, host: Host):
    sockets = []
    page.on("websocket", lambda socket: sockets.append(socket))  # noqa: PLW0108 (needs a function)
    frame = host("embed/nakamoto/?live=1&until=1000000#e=5", above='<hr size="5000">')
    expect(frame.locator("#place")).to_have_text("Tick 0")
    assert sockets == []
    page.locator("iframe").scroll_into_view_if_needed()
    slider = frame.get_by_role("slider")
    expect(slider).to_have_value("5")
    Stage(page).until(sockets[0].is_closed)
    length = int(slider.get_attribute("max"))
    assert length < 400
    slider.fill(str(length - 1))
    expect(slider).not_to_have_attribute("max", str(length))
    Stage(page).until(sockets[1].is_closed)


def test_free_play_runs_only_in_sight_and_takes_requests_and_crashes(page: Page, host: Host):
    frame = host(f"embed/{describe('raft')['free_play']}#faults=1", above='<hr size="2000">')
    link, play = frame.locator("#open-stage"), frame.locator("#play")
    expect(play).to_have_text("Play")
    page.locator("iframe").scroll_into_view_if_needed()
    expect(play).to_have_text("Pause")
    frame.locator("#speed").select_option("8", force=True)
    expect(link).not_to_have_attribute("href", re.compile("until=40"))
    expect(frame.locator("#clear-faults")).to_be_disabled()

    frame.get_by_role("button", name="Send a command").click()
    frame.locator(".dg-node").first.click()  # so narrow a head is one button
    frame.get_by_role("dialog").locator("[data-action=crash]").click()
    frame.locator(".dg-node").nth(1).press("Enter")
    frame.get_by_role("dialog").locator("[data-action=crash]").click()
    expect(play).to_have_text("Pause")
    expect(link).to_have_attribute("href", re.compile("(?=.*do=request:)(?=.*do=crash:s1)"))
    frame.get_by_role("button", name="Clear faults").click()
    expect(link).to_have_attribute("href", re.compile("^(?!.*do=crash).*do=request:"))
    assert link.evaluate("() => localStorage.length + sessionStorage.length") == 0
    page.evaluate("scrollTo(0, 0)")
    expect(play).to_have_text("Play")


def test_an_embed_says_that_it_lacks_the_challenge_and_links_to_it(page: Page, host: Host):
    aim = "#goal=answered&with=crash.2"
    Stage(page).open(f"/pbft/?f=1&requests=1&patience=8&seed=1{aim}")
    dialog = open_share(page, "Embed")
    expect(dialog.get_by_text("An embed does not show the challenge")).to_be_visible()
    code = dialog.get_by_role("textbox", name="Code to embed").input_value()
    frame = host(unescape(re.findall(r'/(embed/[^"]*)', code)[0]))
    expect(frame.get_by_text("This frame does not show the challenge.")).to_be_visible()
    expect(frame.locator("#open-stage")).to_have_attribute("href", re.compile(aim))
    with page.context.expect_page() as opened:
        frame.get_by_role("link", name="Open the challenge").click()
    expect(opened.value.locator("#challenge")).to_be_visible()
    expect(host(f"embed/{RUN}").locator("#challenge-left-out")).to_be_hidden()
