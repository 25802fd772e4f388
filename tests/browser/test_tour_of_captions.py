"""“Turn into a tour” takes a scenario's captions, and the tour shows only its own text."""

import re

import pytest
from playwright.sync_api import expect

from protocols import Run, preset
from protocols.run import caption_steps
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, choose

SCENARIO = preset("raft", "figure-8-broken")


def turn_into_a_tour(page, steps):
    open_share(page)
    page.get_by_role("button", name="Turn into a tour").click()
    page.get_by_role("button", name="Check").click()
    expect(page.get_by_text(f"No mistakes in {steps} steps.")).to_be_visible()


@pytest.mark.soak
def test_each_caption_and_each_note_is_a_step_that_plays(page):
    steps = caption_steps(Run(SCENARIO).finish())
    Stage(page).open(f"/{SCENARIO.text}#note=33:*Look*&e=9999")
    turn_into_a_tour(page, len(steps) + 1)
    expect(page.get_by_role("textbox")).to_have_value(re.compile(r"^# Figure 8"))
    fragment = page.url.partition("#")[2]
    texts = [step.text for step in steps]
    texts.insert(2, "*Look*")
    counts = {step.text: step.count for step in steps}
    for path in ("/learn/own/1", "/embed/learn/own/1"):
        page.goto(f"{path}#{fragment}")
        for text in texts:
            expect(page.locator("#tour-text")).to_contain_text(text)
            if text in counts:
                expect(page.locator("#scrubber")).to_have_value(str(counts[text]))
            expect(page.locator("#state-views")).to_contain_text("What is in each log?")
            expect(page.get_by_text(text)).to_have_count(1)
            watch = page.get_by_role("button", name=re.compile("step by step|from the start"))
            expect(watch).to_have_count(0)
            expect(page.locator("#watch-card")).to_be_hidden()
            if text != texts[-1]:
                page.locator("#tour-next").click()


def test_with_the_future_hidden_only_the_reached_captions_are_steps(page):
    steps = caption_steps(Run(SCENARIO).finish())
    Stage(page).open(f"/{SCENARIO.text}#e={steps[2].count - 1}")
    choose(page, "#future")
    turn_into_a_tour(page, 2)
