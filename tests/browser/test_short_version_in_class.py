"""A class sees the short version when its teacher does, and no label during a question."""

import re
from bisect import bisect_right

import pytest
from playwright.sync_api import Locator, expect

from protocols import parse
from tests.support.browser.lesson import RUN, Profile, at, begin
from tests.support.browser.own_question import ask, press, reveal
from tests.support.browser.stage import Stage, promised
from tests.support.rooms.late_loss import HEAL_TICK, LATE_LOSS

STILL = {"reduced_motion": "reduce"}
WITHOUT_TOTAL = re.compile(r"^Short version: \d+ messages$")


def short_version(stage: Stage) -> Locator:
    return stage.page.locator(".dg-short[data-short]:visible")


@pytest.mark.soak
def test_a_late_phone_shows_the_version_that_the_teacher_shows(profile: Profile):
    text = parse(LATE_LOSS).text
    before_harm = bisect_right(promised(text).events, HEAL_TICK - 1, key=lambda event: event.at)
    lesson = begin(profile, text, before_harm - 1, **STILL)
    host, phone = lesson.host, lesson.phone(**STILL)
    host.seek(before_harm)
    ask(host)
    reveal(host, phone)
    expect(short_version(host)).to_be_visible()
    host.page.locator('#question [data-key="done"]').click()

    phone.page.reload()
    expect(short_version(phone).get_by_role("status")).to_have_text(WITHOUT_TOTAL)
    press(host, "Show everything")
    expect(short_version(phone)).to_have_count(0)
    for stage in (host, phone):
        stage.page.reload()
        expect(stage.page.get_by_role("button", name="Show the short version")).to_be_visible()

    press(phone, "Show the short version")
    expect(short_version(phone)).to_be_visible()
    host.seek(host.at() + 1)
    at(phone, host.at())
    expect(short_version(phone)).to_have_count(0)
    press(host, "Show the short version")
    expect(short_version(phone)).to_be_visible()
    host.seek(host.at() + 1)
    at(phone, host.at())
    starts = [trace["events"][0] for trace in phone.traces() if trace["keep"] == 0]
    assert all("whole_from" in start for start in starts)


def test_an_open_question_hides_what_an_honest_node_would_have_sent(profile: Profile):
    text = parse(RUN).add("traitor:0:flip@0").text
    events = promised(text).events
    lie = next(event for event in events if event.honest)
    count = bisect_right(events, lie.at + 1, key=lambda event: event.at)
    lesson = begin(profile, text, count, **STILL)
    host, phone = lesson.host, lesson.phone(**STILL)
    remarks = [stage.page.locator(".dg-remark") for stage in (host, phone)]
    expect(remarks[0].first).to_be_attached()
    phone.page.set_viewport_size({"width": 1280, "height": 800})
    expect(remarks[1].first).to_be_attached()
    ask(host)
    expect(phone.page.locator("#question")).to_be_visible()
    for shown in remarks:
        expect(shown).to_have_count(0)
    reveal(host, phone)
    expect(remarks[1].first).to_be_attached()
