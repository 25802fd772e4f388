"""A long link costs only what is shown, and looks the same however a reader gets to a tick."""

import json
import re
from random import Random

import pytest
from playwright.sync_api import Page, expect

from protocols.run import short_version_at
from tests.support.browser.live import reach_tick, tick
from tests.support.browser.stage import Stage, promised
from tests.support.library.long_play import free_play

ENDLESS = free_play("token-ring").extended(1_000_000).text
KEEP_SOCKET = """{
    const send = WebSocket.prototype.send;
    WebSocket.prototype.send = function (text) {
        window.socket = this;
        const withoutPlayhead = JSON.stringify({ ...JSON.parse(text), near: undefined });
        send.call(this, window.getsAll ? withoutPlayhead : text);
    };
}"""
PICTURE = """() => [
    ...[...document.querySelectorAll("#state-views svg")].map((one) => one.getAttribute("viewBox")),
    ...[...document.querySelectorAll("#state-views [data-group]")]
        .map((one) => [one.getAttribute("transform"), one.innerHTML].join()).sort(),
    ...[...document.querySelectorAll("#state-views [role=row]")].map((one) => one.textContent),
    ...["situation", "account-lines"].map((id) => document.getElementById(id).textContent),
]"""


def picture_at(page: Page, count: int):
    expect(page.locator("#scrubber")).to_have_value(str(count))
    expect(page.locator("#state-views svg").first).to_be_visible()
    return page.evaluate(PICTURE)


@pytest.mark.parametrize(
    "slug",
    [
        "nakamoto",
        *(
            pytest.param(one, marks=pytest.mark.long_soak)
            for one in ("hotstuff", "token-ring", "raft")
        ),
    ],
)
def test_jumps_a_reconnect_and_a_change_give_the_picture_of_a_straight_run(page: Page, slug):
    scenario = free_play(slug).extended(1_100)
    length = len(promised(scenario.text).events)
    page.context.add_init_script(KEEP_SOCKET)
    stage = Stage(page)
    page.goto(f"/{scenario.text}#e={length - 20}")
    picture_at(page, length - 20)
    assert '"omitted"' in json.dumps(stage.traces())
    page.locator("#scrubber").fill(str(length // 2))
    picture_at(page, length // 2)
    stage.after(page.locator("#usual-request").click)
    stage.until(lambda: "request:" in page.url)
    straight = page.context.new_page()
    straight.add_init_script("window.getsAll = true")
    straight.goto(f"{page.url.partition('#')[0]}#e={length - 99}")
    picture_at(straight, length - 99)
    for number, count in enumerate(Random(1).sample(range(1, length - 99), 6)):
        if number == 3:
            page.evaluate("socket.close()")
        for one in (page, straight):
            one.locator("#scrubber").fill(str(count))
        assert picture_at(page, count) == picture_at(straight, count)


def test_an_endless_link_plays_on_and_the_way_to_its_end_can_be_stopped(page: Page):
    stage = Stage(page)
    page.goto(f"/{ENDLESS}#e=5&b=00000000")
    stage.until(lambda: stage.traces() and stage.last().get("partial"))
    first = stage.last()["report"]["end"]["at"]
    assert first < 150
    page.locator("#scrubber").fill(str(int(page.locator("#scrubber").get_attribute("max")) - 30))
    page.locator("#play").click()
    page.keyboard.type(">>>")
    reach_tick(page, first + 2)

    page.keyboard.press("End")
    expect(page.locator(".toast")).to_contain_text(re.compile(r"Simulating a long run: tick \d"))
    page.get_by_role("button", name="Stop here").click()
    expect(page.locator(".toast")).to_have_count(0)
    expect(page.locator("#state-views svg").first).to_be_visible()
    stage.until(lambda: stage.last().get("partial"))
    assert first < tick(page) < 20_000
    stage.until(lambda: stage.place() == (ENDLESS, f"e={stage.at()}"))


def test_a_short_link_that_comes_slowly_shows_its_progress(page: Page):
    frames, sockets = [], []

    def hold_back(socket):
        sockets.append(socket)
        socket.connect_to_server().on_message(
            lambda text: frames.append(text) if '"trace"' in text else socket.send(text)
        )

    page.route_web_socket(re.compile("/ws/$"), hold_back)
    page.goto(f"/{free_play('raft').extended(400).text}#e=500")
    Stage(page).until(lambda: any('"done":true' in one for one in frames))
    sockets[-1].send(frames.pop(0))
    expect(page.locator(".toast")).to_contain_text(re.compile(r"Simulating the run: tick \d"))
    expect(page.get_by_role("button", name="Stop here")).to_be_hidden()
    for one in frames:
        sockets[-1].send(one)
    expect(page.locator(".toast")).to_have_count(0)


def test_the_compare_page_loads_a_long_link_as_the_playhead_moves(page: Page):
    place, loaded = page.locator("#place"), set()

    def follow(socket):
        socket.on("framereceived", lambda text: '"done":true' in text and loaded.add(socket))

    page.on("websocket", follow)
    page.goto("/compare/raft/nakamoto/?live=1&until=1000000#t=5")
    expect(place).to_have_text("Tick 0 of 1000000")  # nothing happens in ticks 1 to 5
    stage = page.locator("#left-stage")
    expect(stage).to_have_attribute("href", re.compile(r"until=1000000#e=\d+$"))
    Stage(page).until(lambda: len(loaded) == 2)  # End goes to the last event that has arrived
    page.evaluate("new Promise(requestAnimationFrame)")
    page.keyboard.press("End")
    expect(place).to_have_text(re.compile(r"^Tick 1\d\d of"))
    expect(page.locator("#to-end")).to_be_enabled()
    page.goto("/compare/raft/nakamoto/?accident=none&live=1&until=1000000#t=400")
    expect(place).to_have_text(re.compile(r"^Tick (39\d|400) of"))


def test_scrubbing_back_to_an_old_harm_shows_its_short_version(page: Page):
    link = "bully/?checks=1&newcomers=2&live=1&net=6&until=1001&do=crash:2@20"
    run = promised(link)
    counts = (count for count in range(900, 1_500) if short_version_at(run, count))
    count = next(one for one in counts if short_version_at(run, one).events)
    stage = Stage(page)
    page.set_viewport_size({"width": 1000, "height": 500})  # so that the whole story does not fit
    page.goto(f"/{link}#e={len(run.events)}")
    stage.until(lambda: '"omits_short"' in json.dumps(stage.traces()))
    page.locator("#scrubber").fill(str(count))
    expect(page.locator(".dg-short")).to_be_visible()
    (answer,) = (one["short"] for one in stage.traces() if "short" in one)
    assert answer["short"]["events"] == list(short_version_at(run, count).events)
