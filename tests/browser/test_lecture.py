"""A class plays on while its host's tab is hidden, and follows the teacher to another protocol."""

import json
import re
import time
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import expect

from playground.features.rooms.model.live_text import live_until
from protocols import describe, parse
from tests.support.browser.lesson import (
    Class,
    Profile,
    at,
    confirm,
    confirmation,
    play_on,
    start_free_play,
    words,
)
from tests.support.browser.share import press_start_class
from tests.support.browser.stage import Stage, choose
from tests.support.serving import Site
from tests.support.short_link_client import shorten

HIDDEN_TAB = Path(__file__).parents[1] / "support" / "browser" / "hidden-tab.js"
STILL = {"reduced_motion": "reduce"}
LECTURE_S = 240
"""less than the five minutes after which a projector stops extending the run"""
PASTE = """text => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  document.body.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true}));
}"""


def begin(profile: Profile, protocol: str) -> Class:
    host = Stage(profile(viewport={"width": 1366, "height": 768}, **STILL).new_page())
    host.page.add_init_script(path=HIDDEN_TAB)
    return Class(profile, host, start_free_play(host.page, protocol))


def set_hidden(stage: Stage, hidden: bool) -> None:
    stage.page.evaluate("hidden => setTabHidden(hidden)", hidden)


def play_and_hide(lesson: Class, follower: Stage, speed: str) -> None:
    lesson.host.page.locator("#speed").select_option(speed)
    lesson.host.page.locator("#play").click()
    expect(follower.page.locator("#place")).to_contain_text("running")
    set_hidden(lesson.host, True)


def tick(stage: Stage) -> int:
    return int(re.findall(r"\d+", stage.page.locator("#place").text_content() or "")[0])


def changes(lesson: Class, stage: Stage) -> list[dict[str, Any]]:
    frames = map(json.loads, lesson.frames[stage.page])
    return [one for frame in frames for one in frame.get("changes", {}).get("changes", [])]


def extensions(lesson: Class, stage: Stage) -> list[dict[str, Any]]:
    return [one for one in changes(lesson, stage) if one["body"].get("longer")]


def wait_for_extension(lesson: Class, stage: Stage) -> None:
    known = len(extensions(lesson, stage))
    stage.until(lambda: len(extensions(lesson, stage)) > known)


def host_returns_and_pauses(lesson: Class, *followers: Stage) -> None:
    host, reached = lesson.host, tick(followers[0])
    assert tick(host) < reached
    set_hidden(host, False)
    host.until(lambda: tick(host) >= reached)
    expect(host.page.locator("#place")).to_contain_text("running")
    host.page.keyboard.press("k")
    for one in followers:
        expect(one.page.locator("#place")).to_contain_text("paused")
        at(one, int(host.scrubber.input_value()))
        assert tick(one) >= reached


def choose_protocol(lesson: Class, slug: str) -> None:
    choose(lesson.host.page, f'a[href^="/{slug}/"]')


def all_show(scenario: str, lesson: Class, *followers: Stage) -> None:
    for one in (lesson.host, *followers):
        expect(one.page.locator("#stage")).to_have_attribute("data-scenario", parse(scenario).text)
        expect(one.page.locator("#stage")).to_have_attribute("data-code", lesson.code)
        expect(words(one)).to_contain_text(re.compile(r"here|follows? the teacher$"))
        expect(one.page.locator("#loading")).to_be_hidden()


def give_lecture(profile: Profile, speed: str, hidden_s: float) -> None:
    lesson = begin(profile, "Raft")
    screen, phone = lesson.screen(**STILL), lesson.phone(**STILL)
    play_and_hide(lesson, phone, speed)
    end = time.monotonic() + hidden_s
    while time.monotonic() < end or len(extensions(lesson, phone)) < 2:
        wait_for_extension(lesson, phone)
        expect(screen.page.locator("#projector-warning")).to_be_empty()
    play_on(phone)
    loaded = int(phone.scrubber.get_attribute("max") or 0)
    phone.until(lambda: int(lesson.host.scrubber.get_attribute("max") or 0) >= loaded)
    print(f"ticks: host {tick(lesson.host)}, projector {tick(screen)}, phone {tick(phone)}")
    host_returns_and_pauses(lesson, screen, phone)
    logged = extensions(lesson, phone)
    print(f"{len(logged)} extensions; all paused at tick {tick(phone)}")
    assert all(a < b for a, b in pairwise(live_until(one["body"]["scenario"]) for one in logged))

    choose_protocol(lesson, "byzantine-generals")
    all_show(describe("byzantine-generals")["free_play"], lesson, screen, phone)
    lesson.host.page.locator("#play").click()
    lesson.host.page.get_by_role("switch", name="Traitor: Lieutenant 3").click()
    for one in (screen, phone):
        expect(one.rows()).to_have_count(1)


def test_a_class_plays_with_a_hidden_host_and_follows_to_another_protocol(profile: Profile):
    give_lecture(profile, "2", 0)


@pytest.mark.soak
@pytest.mark.timeout(3 * LECTURE_S)
def test_the_same_for_four_minutes(profile: Profile):
    give_lecture(profile, "1", LECTURE_S)


@pytest.mark.soak
def test_without_a_projector_the_phones_say_that_the_run_waits(profile: Profile):
    lesson = begin(profile, "Raft")
    phone = lesson.phone(**STILL)
    play_and_hide(lesson, phone, "8")
    expect(words(phone)).to_contain_text("The run waits for the teacher", timeout=30_000)
    expect(phone.page.locator("#place")).to_contain_text("waiting")
    reached, known = int(phone.scrubber.input_value()), len(extensions(lesson, phone))
    host_returns_and_pauses(lesson, phone)
    playheads = [one["body"].get("playhead") for one in extensions(lesson, phone)[known:]]
    assert all(one["count"] >= reached for one in playheads if one), "the class was pulled back"
    expect(words(phone)).to_contain_text("You follow the teacher")


@pytest.mark.soak
def test_after_a_switch_all_screens_begin_where_a_new_class_does(profile: Profile):
    started = int(begin(profile, "PBFT").host.settle().scrubber.input_value())
    assert started > 0
    lesson = begin(profile, "Raft")
    followers = lesson.screen(**STILL), lesson.phone(**STILL)
    for _from_raft_and_then_from_itself in range(2):
        choose_protocol(lesson, "pbft")
        all_show(describe("pbft")["free_play"], lesson, *followers)
        for one in (lesson.host, *followers):
            at(one, started)
        lesson.host.page.locator("#step-on").click()
        for one in followers:
            at(one, started + 1)


@pytest.mark.soak
def test_another_protocol_ends_a_question_a_game_or_a_lesson_if_the_host_agrees(profile: Profile):
    lesson = begin(profile, "Raft")
    page, phone = lesson.host.page, lesson.phone(**STILL)

    def switch(slug: str, ends: str) -> None:
        choose_protocol(lesson, slug)
        expect(confirmation(page)).to_contain_text(f"This ends {ends}")
        confirm(page, "Show")
        all_show(describe(slug)["free_play"], lesson, phone)
        for one in (page, phone.page):
            expect(one.locator("#question:visible, #game, #lesson")).to_have_count(0)

    page.get_by_role("button", name="Ask a question", exact=True).click()
    page.get_by_role("button", name="Ask: ").first.click()
    expect(phone.page.locator("#question")).to_be_visible()
    choose_protocol(lesson, "bully")
    confirm(page, "Cancel")
    phone.page.locator("#question").get_by_role("radio").first.check()
    switch("byzantine-generals", "the open question")

    lesson.host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    page.get_by_role("dialog", name="Traitor game").get_by_text("Start the game").click()
    expect(phone.page.locator("#game")).to_contain_text("You are")
    switch("bully", "the game")

    page.get_by_role("button", name="Tour", exact=True).click()
    page.get_by_role("dialog", name="Tour").locator(".lesson-choice").first.click()
    expect(phone.page.locator("#lesson")).to_be_visible()
    expect(page.locator("#lesson")).to_be_visible()
    switch("paxos", "the tour")


@pytest.mark.soak
def test_the_class_follows_a_pasted_link_and_a_run_from_another_page(profile: Profile, site: Site):
    lesson = begin(profile, "Raft")
    page, phone = lesson.host.page, lesson.phone(**STILL)
    page.evaluate(PASTE, f"{site.url}raft/?n=3&seed=1&do=crash:s1@3")
    for one in (lesson.host, phone):
        expect(one.rows()).to_have_count(1)
    choose_protocol(lesson, "raft")
    for one in (lesson.host, phone):
        expect(one.rows()).to_have_count(0)

    pasted = "bully/?n=4&seed=1&do=request:1:elect@0"
    page.evaluate(PASTE, f"{site.url}{pasted}#e=5")
    all_show(pasted, lesson, phone)
    expect(page.locator("#undo")).to_be_disabled()
    at(phone, 5)
    page.go_back()  # to a run of Raft
    page.locator("#step-on").click()
    at(phone, 6)
    all_show(pasted, lesson, phone)

    short = describe("gossip")["free_play"]
    page.evaluate(PASTE, site.url + shorten(site, f"/{short}").lstrip("/"))
    all_show(short, lesson, phone)

    other = describe("paxos")["presets"][0]["query"]
    page.goto(f"/{other}")
    press_start_class(page)
    page.get_by_role("link", name="Show this run to your class").click()
    all_show(other, lesson, phone)
