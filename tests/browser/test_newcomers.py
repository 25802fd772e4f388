"""A student who joins a long lecture gets the present, and the past when it is needed."""

import json
from bisect import bisect_right

import pytest
from playwright.sync_api import expect

from protocols import describe, parse
from tests.support.browser.lesson import Class, at, begin
from tests.support.browser.stage import Stage, promised

STILL = {"reduced_motion": "reduce"}
TICKS = 500

# What is drawn in the window, with its distance from the playhead, and the texts beside it.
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


def lecture():
    run = parse(describe("raft")["free_play"]).extended(TICKS)
    requests = (f"request:s5:submit:command=a@{tick}" for tick in range(30, TICKS - 20, 50))
    for change in ("crash:s1@50", "recover:s1@90", f"crash:s1@{TICKS - 70}", *requests):
        run = run.add(change)
    return run.text


def count_at(text, tick):
    return bisect_right(promised(text).events, tick, key=lambda one: one.at)


def late_class(profile) -> tuple[Class, str, int]:
    text = lecture()
    count = count_at(text, TICKS - 20)
    return begin(profile, text, count, **STILL), text, count


def skipped(phone: Stage) -> int:
    """In the list that the phone has been sent last."""
    traces = phone.traces()
    first = max(place for place, one in enumerate(traces) if one["keep"] == 0)
    entries = (entry for one in traces[first:] for entry in one["events"])
    return sum(one.get("times", 0) for one in entries if isinstance(one, dict))


def phone_of_last_release(lesson: Class) -> Stage:
    """It does not ask for the present, and gets every event."""
    phone = Stage(lesson.page(viewport={"width": 390, "height": 844}, has_touch=True, **STILL))
    phone.page.add_init_script(
        """const { send } = WebSocket.prototype;
        WebSocket.prototype.send = function (text) {
            send.call(this, text.replace(',"present":true', ""));
        };"""
    )
    phone.page.goto(f"/j/{lesson.code}")
    return phone.settle()


def expect_same_screen(late: Stage, early: Stage, count: int) -> None:
    for one in (late, early):
        at(one, count)
    try:
        late.until(lambda: late.page.evaluate(SCREEN) == early.page.evaluate(SCREEN), 8)
    except AssertionError:
        assert late.page.evaluate(SCREEN) == early.page.evaluate(SCREEN)


def test_a_newcomer_sees_what_a_phone_with_all_events_sees(profile):
    lesson, text, count = late_class(profile)
    early, late = phone_of_last_release(lesson), lesson.phone(**STILL)
    assert skipped(early) == 0
    assert skipped(late) > count / 2
    expect_same_screen(late, early, count)
    for ticks_back in (27, 120):
        earlier = count_at(text, TICKS - ticks_back)
        lesson.host.seek(earlier)
        expect_same_screen(late, early, earlier)
    assert skipped(late) > 0


@pytest.mark.soak
def test_the_past_comes_when_a_student_scrolls_to_it(profile):
    lesson, _, count = late_class(profile)
    phone = lesson.phone(**STILL)
    scroller = phone.page.locator(".dg-scroll")
    scroller.evaluate("one => one.scrollTo(0, 0)")
    phone.until(lambda: skipped(phone) == 0)
    phone.until(lambda: scroller.evaluate("one => one.scrollTop") > 0)
    expect(phone.page.locator("#diagram .dg-now")).not_to_be_in_viewport()
    scroller.evaluate("one => one.scrollTo(0, 0)")
    expect(phone.page.locator("#diagram")).to_contain_text("Term 1 election")
    at(phone, count)


@pytest.mark.soak
def test_a_newcomer_follows_a_change_of_the_past(profile):
    lesson, _, _ = late_class(profile)
    early, late = phone_of_last_release(lesson), lesson.phone(**STILL)
    lesson.host.row("crash:s1@50").get_by_role("button", name="Remove").click()
    expect(late.row("crash:s1@50")).to_have_count(0)
    lesson.host.until(lambda: lesson.host.page.locator('#play[aria-label="Play"]').count())
    expect_same_screen(late, early, lesson.host.at())


@pytest.mark.soak
def test_a_newcomer_explores_the_present_and_then_the_past(profile):
    lesson, text, _ = late_class(profile)
    phone = lesson.phone(**STILL)
    page, heard = phone.page, lesson.frames[phone.page]
    before = len(heard)
    page.get_by_role("button", name="Explore").click()
    phone.seize("s2")
    phone.action("crash").click()
    expect(phone.head("s2")).to_have_attribute("data-status", "down")
    traces = [json.loads(one).get("trace", {}) for one in heard[before:]]
    assert 0 < sum(len(one.get("events", ())) for one in traces) < 1_000
    phone.seek(count_at(text, 60))
    expect(phone.head("s1")).to_have_attribute("data-status", "down")
    expect(page.locator('.dg-arrow[data-name*="AppendEntries"]').first).to_be_attached()
    expect(page.locator("#place")).to_contain_text("Tick 60")
