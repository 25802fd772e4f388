"""A sender's own steps: many notes on a small phone, and quick choices in their editor."""

import re
from collections import Counter
from random import Random

import pytest
from playwright.sync_api import expect

from protocols.kernel.scenario.link_notes import read_notes
from tests.support.browser.stage import Stage
from tests.support.browser.steps import click_arrow, drawn_messages
from tests.support.browser.tours import press

RUN = (
    "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=80&do=cut:s1,s2,s3/s4,s5@30"
    "&do=request:s5:submit:command=a@14&do=request:s5:submit:command=b@47"
)
END = "522"
LINK = f"{RUN}#e={END}&title=Two%20leaders"
NOTED = f"{LINK}&note=30f:%3Cb%3ES5%3C%2Fb%3E%20never%20notices"

LOGS = "3333333333-333333333334-333333333335"
LECTURE = f"/raft/?t=6&h=3&logs={LOGS}&seed=8&live=1&until=12&do=fire:s3.election@1#e=62"


def test_a_small_phone_scrolls_to_the_last_of_many_notes(person):
    page = person(viewport={"width": 320, "height": 568})
    page.goto(f"/{NOTED}" + "".join(f"&note={tick}:{'long+' * 20}" for tick in range(50, 80, 5)))
    notes = page.locator("#watch-card .senders-note")
    expect(notes).to_have_count(7)
    page.locator("#diagram").hover()
    page.mouse.wheel(0, 5_000)
    expect(notes.last).to_be_in_viewport(ratio=0.99)
    page.get_by_role("button", name="Take over").click()
    expect(page.locator("#scrubber")).to_have_value(END)
    expect(page.locator("#share")).to_be_in_viewport()


@pytest.fixture
def page(person):
    return person(reduced_motion="reduce")


def notes_in_address(page, is_ready):
    Stage(page).until(lambda: is_ready(read_notes(page.url)))
    return read_notes(page.url)


def test_random_quick_choices_end_in_the_picture_that_the_link_draws(page, person):
    Stage(page).open(LECTURE)
    click_arrow(page, "s3~s1.RequestVote")
    press(page, "Add a step")
    expect(page.locator(".step-options")).to_contain_text("Step 1 of 1")
    page.get_by_label("Last tick").fill("7")
    page.get_by_label("Last tick").blur()
    expect(page.locator('[data-left-out][data-name="s2~s3.AppendReply"]')).to_have_count(1)
    before = drawn_messages(page)
    names = page.locator(".dg-arrow").evaluate_all("(all) => all.map((one) => one.dataset.name)")
    chosen = Random(5).choices(sorted(names), k=14)
    for name in chosen:  # without waiting for an answer
        page.locator(f'.dg-arrow[data-name="{name}"]').dispatch_event("keydown", {"key": "Enter"})
    toggled = {name for name, times in Counter(chosen).items() if times % 2}
    assert len(toggled) >= 4
    page.locator("#step-text").fill("Mine")
    press(page, "Done")
    notes_in_address(page, lambda sent: "Mine" in sent.notes.values())
    Stage(page).until(lambda: drawn_messages(page) & toggled == toggled - before)
    reader = person(reduced_motion="reduce")
    reader.goto(page.url)
    expect(reader.locator("#watch-card")).to_contain_text("Mine")
    Stage(reader).until(lambda: drawn_messages(reader) == drawn_messages(page))


def test_each_entry_of_the_history_keeps_its_whole_fragment(page):
    run = "/raft/?n=3&t=12&h=5&logs=empty&seed=1&until=40&do=crash:s1@20"
    stage = Stage(page).open(f"{run}#title=Ann&note=20:from+Ann")
    best = stage.at()
    page.goto(f"{run}#sees=s2&title=Bo&e=15&vs=n=3%26until=40")
    expect(page).to_have_url(re.compile(r"#sees=s2&title=Bo&e=15&b=\w+&vs="))
    page.go_back()
    expect(page.locator("#account-title")).to_have_text("Ann")
    expect(stage.scrubber).to_have_value(str(best))
    page.evaluate("location.hash = 'diagram'")  # a link within the page changes nothing
    stage.seek(5)
    expect(page).to_have_url(re.compile(r"#title=Ann&note=20:from\+Ann&e=5&b=\w+$"))
