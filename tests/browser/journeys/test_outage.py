"""The server dies during free play: the page says so, waits, and loses nothing."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser import live
from tests.support.browser.stage import Stage, promised

RAFT = "raft/?n=3&seed=1&live=1"


@pytest.fixture
def site(own_site):
    return own_site


def test_a_lecturer_plays_raft_on_through_a_killed_server(page, site, watch):
    watch.allow("ERR_CONNECTION|WebSocket connection to")
    stage, place, banner = Stage(page), page.locator("#place"), page.locator("#connection")
    page.add_init_script(live.FAST_FORWARD)
    live.play(page, f"/{RAFT}")
    leader = live.leader(page)
    page.keyboard.type("<<<")

    def crash():
        stage.seize(leader)
        stage.action("crash").click()

    # After a click, Space pauses and plays. It presses only a button that Tab has reached.
    request, undo = page.locator("#usual-request").click, page.locator("#undo").click
    for click, changes in ((crash, 1), (undo, 0), (request, 1)):
        click()
        expect(stage.rows()).to_have_count(changes)
        for word in ("paused", "running"):
            page.keyboard.press("Space")
            expect(place).to_contain_text(word)
        expect(stage.rows()).to_have_count(changes)
    for key in ("Tab", "Shift+Tab", "Space"):
        page.keyboard.press(key)
    expect(stage.rows()).to_have_count(2)
    expect(place).to_contain_text("running")

    expect(banner).to_be_hidden()
    site.kill()
    expect(banner).to_be_visible()
    expect(banner).to_contain_text(re.compile("connection", re.IGNORECASE))

    # What has come stays usable, and changes wait for the server's return.
    page.keyboard.type("rrk")
    expect(place).to_contain_text("paused")
    events = promised(RAFT).events
    sent = [one.kind for one in events].index("message-sent")
    message, count = events[sent].message, sent + 5
    stage.seek(count)
    page.keyboard.press("ArrowRight")
    stage.until(lambda: stage.at() > count)
    stage.grasp(message)
    stage.action("drop").click()
    page.keyboard.press("Space")
    expect(page.locator("#play")).to_have_accessible_name("Pause")
    expect(stage.menu).to_be_hidden()

    site.start()
    expect(banner).to_be_hidden()
    expect(stage.row(f"drop:{message}")).to_have_count(1)
    expect(stage.rows()).to_have_count(5)
    live.let_ticks_pass(stage, stage.last()["until"] + 1)
    live.pause(page)  # which also compares the digest with Python's
    assert re.findall(r"command=(\w)", page.url) == ["a", "b", "c", "d"]
    expect(page.locator("#toasts > *")).to_have_count(0)
