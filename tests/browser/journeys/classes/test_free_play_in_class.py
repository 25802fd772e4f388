"""A class follows its teacher's free play, also if a student comes late."""

import json
import re
from bisect import bisect_right
from itertools import pairwise

from playwright.sync_api import expect

from playground.features.rooms.model.live_text import live_until
from protocols import describe, parse
from tests.support.browser.game import open_setup
from tests.support.browser.lecture import HIDDEN_TAB, extensions, set_hidden, tick
from tests.support.browser.lesson import (
    LAPTOP,
    PHONE,
    STILL,
    Class,
    at,
    begin,
    confirm,
    confirmation,
    start_free_play,
    words,
)
from tests.support.browser.own_question import ask
from tests.support.browser.questions import asked, open_desk, press
from tests.support.browser.stage import Stage, choose, promised

PASTE = """text => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  document.body.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true}));
}"""
TICKS = 400
WALL_LEAST_PX = 50
VISIBLE_HEIGHT = """wall => {
  if (!wall.isConnected) return 0; // the diagram has just been drawn anew
  const ends = [".dg-scroll", ".dg-paper"].map(of => wall.closest(of).getBoundingClientRect());
  return Math.min(innerHeight, ...ends.map(box => box.bottom)) - wall.getBoundingClientRect().top;
}"""
WITHOUT_PRESENT = """const { send } = WebSocket.prototype;
WebSocket.prototype.send = function (text) {
    send.call(this, text.replace(',"present":true', ""));
};"""
"""an init script: the page does not ask for the present, and gets every event"""
SCREEN = """() => {
    const box = (one) => one.getBoundingClientRect();
    const now = box(document.querySelector("#diagram .dg-now")).top;
    const isAbove = (one) => box(one).bottom <= now && box(one).top > now - 350;
    const place = (one) => Math.round(now - box(one).bottom);
    const drawn = [...document.querySelectorAll(".dg-scroll :is(text, .dg-line, .fault-number)")]
        .filter((one) => one.checkVisibility() && isAbove(one) && !one.closest(".dg-heads"))
        .map((one) => `${one.textContent || one.parentElement.dataset.name} ${place(one)}`);
    const panels = "#narration, #state-views, #account-lines, #newest-fault, #place, .dg-node";
    const texts = [...document.querySelectorAll(panels)].map((one) => one.innerText.split("\\n"));
    return [...drawn, ...texts.flat()].sort();
}"""
"""what is drawn in the window, with its distance from the playhead, and the texts beside it"""


def expect_run(scenario, *stages):
    for stage in stages:
        root = stage.page.locator("#stage")
        expect(root).to_have_attribute("data-scenario", parse(scenario).text)
        expect(words(stage)).to_contain_text(re.compile(r"here|follows? the teacher$"))
        expect(stage.page.locator("#loading")).to_be_hidden()


def test_a_teacher_demonstrates_raft_and_moves_on_to_the_generals(profile, site):
    host = Stage(teacher := profile(viewport=LAPTOP, **STILL).new_page())
    teacher.add_init_script(path=HIDDEN_TAB)
    lesson = Class(profile, host, start_free_play(teacher, "Raft"))
    screen, phone = lesson.screen(viewport=LAPTOP, **STILL), lesson.phone(**STILL)
    open_desk(lesson).get_by_role("button", name="leader?").first.click()
    asked(phone).get_by_role("radio").first.check()
    expect(asked(host)).to_contain_text("Everybody has voted")
    press(lesson, "Reveal")
    expect(screen.page.locator(".is-right")).to_be_in_viewport(ratio=0.99)
    expect(screen.page.locator("#state-views")).to_contain_text("leader")
    press(lesson, "Done")

    # While the teacher's tab is behind the slides, the projector keeps the run going.
    teacher.locator("#speed").select_option("4")
    teacher.locator("#play").click()
    expect(phone.page.locator("#place")).to_contain_text("running")
    set_hidden(host, True)
    known = len(extensions(lesson, phone))
    phone.until(lambda: len(extensions(lesson, phone)) > known, 60)
    expect(screen.page.locator("#projector-warning")).to_be_empty()
    phone.until(lambda: tick(phone) > tick(host))
    reached = tick(phone)
    set_hidden(host, False)
    host.until(lambda: tick(host) >= reached)
    teacher.keyboard.press("k")
    for stage in (host, screen, phone):
        expect(stage.page.locator("#place")).to_contain_text("paused")
        host.until(lambda stage=stage: stage.at() == host.at())
        assert tick(stage) >= reached
    ends = [live_until(one["body"]["scenario"]) for one in extensions(lesson, phone)]
    assert all(a < b for a, b in pairwise(ends))

    # Followers see the map when the teacher does, and an explorer keeps it.
    teacher.keyboard.press("m")
    for stage in (screen, phone):
        expect(stage.page.locator("#map .mp-node")).to_have_count(5)
    phone.page.get_by_role("button", name="Explore").click()
    expect(words(host)).to_contain_text("1 exploring")
    teacher.keyboard.press("m")
    expect(screen.page.locator("#map")).to_be_hidden()
    expect(phone.page.locator("#map")).to_be_visible()
    teacher.get_by_role("button", name="Everyone back to me").click()
    expect(phone.page.locator("#map")).to_be_hidden()
    screen.page.close()

    ask(host)
    expect(asked(phone)).to_be_visible()
    choose(teacher, 'a[href^="/byzantine-generals/"]')
    expect(confirmation(teacher)).to_contain_text("This ends the open question")
    confirm(teacher, "Show")
    expect_run(describe("byzantine-generals")["free_play"], host, phone)
    expect(asked(phone)).to_be_hidden()
    teacher.locator("#play").click()
    teacher.get_by_role("switch", name="Traitor: Lieutenant 3").click()
    expect(phone.rows()).to_have_count(1)
    choose(teacher, "#clear-faults")
    expect(phone.rows()).to_have_count(0)

    # A pasted run has no round of relaying, so the game's dialog offers the defaults.
    teacher.evaluate(PASTE, f"{site.url}byzantine-generals/?n=4&m=0&seed=1#e=6")
    at(phone, 6)
    setup = open_setup(lesson)
    expect(setup).to_contain_text("Rounds of relaying: 0")
    setup.get_by_role("button", name="Use the defaults").click()
    expect(setup).not_to_contain_text("Rounds of relaying")


def long_lecture():
    run = parse(describe("raft")["free_play"]).extended(TICKS)
    requests = (f"request:s5:submit:command=a@{one}" for one in range(30, TICKS - 20, 50))
    for change in ("crash:s1@50", "recover:s1@90", f"crash:s1@{TICKS - 70}", *requests):
        run = run.add(change)
    return run.text


def count_at(text, wanted_tick):
    return bisect_right(promised(text).events, wanted_tick, key=lambda one: one.at)


def skipped(phone):
    """How many events are left out of the list that the phone has been sent last."""
    traces = phone.traces()
    first = max(place for place, one in enumerate(traces) if one["keep"] == 0)
    entries = (entry for one in traces[first:] for entry in one["events"])
    return sum(one.get("times", 0) for one in entries if isinstance(one, dict))


def wall(stage):
    return stage.page.locator(".dg-walls-ahead .dg-wall")


def expect_same_screen(late, early, count):
    for stage in (late, early):
        at(stage, count)
    try:
        late.until(lambda: late.page.evaluate(SCREEN) == early.page.evaluate(SCREEN))
    except AssertionError:
        assert late.page.evaluate(SCREEN) == early.page.evaluate(SCREEN)


def test_a_student_joins_a_long_lecture_late_and_catches_up(profile):
    text = long_lecture()
    count = count_at(text, TICKS - 20)
    lesson = begin(profile, text, count, **STILL)
    early = Stage(lesson.page(viewport=PHONE, has_touch=True, **STILL))
    early.page.add_init_script(WITHOUT_PRESENT)
    early.page.goto(f"/j/{lesson.code}")
    late = lesson.phone(**STILL)
    assert skipped(early.settle()) == 0
    assert skipped(late) > count / 2
    expect_same_screen(late, early, count)

    # The teacher looks back, and the latecomer gets no more of the past than that needs.
    count = count_at(text, TICKS - 120)
    lesson.host.seek(count)
    expect_same_screen(late, early, count)
    assert skipped(late) > 0
    early.page.close()

    # The student's own copy also begins with the present.
    heard = lesson.frames[late.page]
    before = len(heard)
    late.page.get_by_role("button", name="Explore").click()
    late.seize("s2")
    late.action("crash").click()
    expect(late.head("s2")).to_have_attribute("data-status", "down")
    traces = [json.loads(one).get("trace", {}) for one in heard[before:]]
    assert 0 < sum(len(one.get("events", ())) for one in traces) < count / 2
    late.seek(count_at(text, 60))
    expect(late.head("s1")).to_have_attribute("data-status", "down")
    expect(late.page.locator("#place")).to_contain_text("Tick 60")

    # A fault is held for the class even while no phone is connected.
    host = lesson.host
    late.page.get_by_role("button", name="Back to the teacher").click()
    expect(words(late)).to_contain_text("You follow the teacher")
    late.page.goto("about:blank")
    expect(words(host)).to_contain_text("none connected")
    host.gap("s2").press("Enter")
    expect(host.page.locator("#hold")).to_be_visible()
    late.page.goto(f"/j/{lesson.code}")
    for stage in (host, late):
        stage.until(lambda stage=stage: wall(stage).evaluate(VISIBLE_HEIGHT) >= WALL_LEAST_PX)
    host.page.get_by_role("button", name="Show what happens").click()
    for stage in (host, late):
        expect(wall(stage)).to_have_count(0)

    # The phone has loaded the class anew, and gets the past when the student scrolls to it.
    host.seek(count)
    at(late, count)
    scroller = late.page.locator(".dg-scroll")
    to_the_top = "one => one.scrollTo(0, 0)"
    late.until(lambda: scroller.evaluate(to_the_top) or skipped(late) == 0)
    beginning = late.page.locator("#diagram").get_by_text("Term 1 election")
    late.until(lambda: scroller.evaluate(to_the_top) or beginning.count())
    at(late, count)
