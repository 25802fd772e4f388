"""An author writes steps on the stage by pointing at the run, and a reader gets them."""

import re
from collections import Counter
from random import Random

import pytest
from playwright.sync_api import expect

import protocols
from protocols.kernel.scenario.link_notes import read_notes
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage
from tests.support.browser.steps import add_step, click_arrow, drawn_messages

LOGS = "3333333333-333333333334-333333333335"
LECTURE = f"/raft/?t=6&h=3&logs={LOGS}&seed=8&live=1&until=12&do=fire:s3.election@1#e=62"
TEXTS = (
    "S3 wins term 6.\nIts log ends at index 12.",
    "Neither follower has term 5 at index 12, so both say no.",
    "S2 matches at index 11. S1 does not.",
    "S1 matches at index 10, and all logs agree.",
)
PHONE = {"viewport": {"width": 360, "height": 640}, "has_touch": True, "is_mobile": True}
COUNTS_CLICKS = (
    "addEventListener('click', () => { window.clicks = (window.clicks ?? 0) + 1; }, true)"
)


@pytest.fixture
def page(person):
    return person(reduced_motion="reduce")


def press(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def notes_in_address(page, is_ready):
    Stage(page).until(lambda: is_ready(read_notes(page.url)))
    return read_notes(page.url)


def test_a_lecture_takes_few_clicks_and_serves_a_phone_and_present(page, person, accessible):
    Stage(page).open(LECTURE)
    page.evaluate(COUNTS_CLICKS)
    card = page.locator("#watch-card")
    click_arrow(page, "s3~s1.RequestVote")
    press(page, "Add a step")
    for number, text in enumerate(TEXTS, 1):
        expect(page.locator(".step-options")).to_contain_text(f"Step {number} of {number}")
        expect(page.locator("#step-text")).to_be_focused()
        page.keyboard.type(text)
        if number == 2:
            page.get_by_role("checkbox", name="Fields").check()
            page.locator('#state-views [data-group="cell s2/12"]').click()
            accessible(page)
        page.wait_for_timeout(400)  # or the second press would count as a double click
        press(page, "Add the next step" if number < len(TEXTS) else "Done")
    expect(card).to_contain_text(TEXTS[-1])
    assert page.evaluate("clicks") <= 12
    assert "sender" not in card.inner_text()
    open_share(page).get_by_label("Title").fill("Roll-back")
    assert "#step=1&" in page.input_value("#share-link")
    link = page.input_value("#share-link").replace("step=1", "step=2")
    assert tuple(read_notes(link).notes.values()) == TEXTS

    for options in (PHONE, {}):
        reader = person(reduced_motion="reduce", **options)
        reader.goto(link)
        card = reader.locator("#watch-card")
        expect(card.locator(".watch-place")).to_contain_text(
            re.compile("Roll-back.*2 of 4.*sender")
        )
        if not options:
            reader.get_by_role("button", name="Present").first.click()
        expect(card.locator(".watch-title")).to_be_in_viewport()
        expect(card.locator(".watch-text > p")).to_have_count(2)  # no sentence of Parley's
        expect(reader.locator('.dg-arrow[data-name="s3~s2.AppendEntries"]')).to_have_count(1)
        for words in ("rejected", "prev_index=12"):
            expect(reader.locator("#diagram text", has_text=words).first).to_be_attached()
        expect(reader.locator('[data-ringed][data-group="cell s2/12"]')).to_be_in_viewport()
        reader.keyboard.press("ArrowLeft")
        assert card.locator(".watch-caption").inner_text() == TEXTS[0]
        expect(card).not_to_contain_text("sender")


def test_arrows_go_in_and_out_and_undo_takes_each_change_back(page):
    Stage(page).open(LECTURE)
    add_step(page, "Quiet", done=False)
    page.get_by_label("Last tick").fill("12")
    page.get_by_label("First tick").fill("9")
    page.get_by_label("First tick").blur()
    heartbeat = page.locator('.dg-arrow[data-name="s3~s2.AppendEntries.4"]')
    expect(heartbeat).to_have_attribute("data-left-out", "true")
    click_arrow(page, "s3~s2.AppendEntries.4")
    expect(heartbeat).not_to_have_attribute("data-left-out", "true")
    heartbeat.focus()
    page.keyboard.press("Enter")
    expect(heartbeat).to_have_attribute("data-left-out", "true")
    page.locator("#undo").click()
    expect(heartbeat).not_to_have_attribute("data-left-out", "true")
    page.keyboard.press("Control+Enter")
    expect(page.locator("[data-left-out]")).to_have_count(0)
    expect(heartbeat).to_have_count(1)

    press(page, "Edit")
    press(page, "Delete")
    notes_in_address(page, lambda sent: not sent.notes)
    expect(page.locator("#watch-card")).to_be_hidden()
    page.locator("#undo").click()
    expect(page.locator("#step-text")).to_have_value("Quiet")
    expect(heartbeat).not_to_have_attribute("data-left-out", "true")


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


def test_a_scenarios_captions_are_the_start_of_ones_own(page):
    preset = protocols.preset("raft", "figure-8-broken")
    page.goto(f"/{preset.text}#step=3")
    expect(page.locator("#watch-card")).to_contain_text("Step 3 of 6")
    before = drawn_messages(page)
    press(page, "Edit a copy")
    expect(page.locator("#step-text")).to_have_value(re.compile("^S1 restarts"))
    page.locator("#step-text").fill("In my words")
    press(page, "Done")
    expect(page.locator("#watch-card")).to_contain_text(re.compile("Step 3 of 6.*In my words"))
    Stage(page).until(lambda: drawn_messages(page) == before)
    assert len(notes_in_address(page, lambda sent: "In my words" in sent.notes.values()).notes) == 6


def test_after_a_change_of_the_run_own_steps_stay_and_are_marked(page):
    stage = Stage(page).open(LECTURE)
    click_arrow(page, "s3~s1.RequestVote")
    press(page, "Add a step")
    page.locator("#step-text").fill("The election")
    press(page, "Add the next step")
    expect(page.locator(".step-options")).to_contain_text("Step 2 of 2")
    page.locator("#step-text").fill("The refusal")
    press(page, "Done")
    page.keyboard.press("Escape")
    stage.grasp("s2~s3.AppendReply")
    stage.after(lambda: page.keyboard.press("d"))
    expect(open_share(page)).to_contain_text("The run has changed since you wrote 1 of them.")
    press(page, "Close")
    page.locator("#watch").click()
    card = page.locator("#watch-card")
    expect(card).to_contain_text("The election")
    expect(card.locator(".watch-misfit")).to_have_count(0)
    page.keyboard.press("ArrowRight")
    expect(card).to_contain_text(re.compile("The refusal.*The run has changed"))
    expect(card.locator(".step-dot[data-misfit]")).to_have_count(1)


def test_a_phone_writes_a_step_with_a_cell_and_a_long_text_is_refused(person):
    page = person(reduced_motion="reduce", **PHONE)
    page.goto(LECTURE)
    page.get_by_role("button", name="Take over").tap()
    add_step(page, "x" * 601, done=False)
    expect(page.locator(".step-problem")).to_contain_text("only the first 600 characters")
    page.get_by_role("checkbox", name="State view").tap()
    page.locator('#state-views [data-group="cell s1/12"]').tap()
    expect(page.locator("[data-ringed]")).to_have_count(1)
    expect(page.get_by_role("button", name="Done")).to_be_in_viewport(ratio=1)
    sent = notes_in_address(page, lambda sent: any(one.cells for one in sent.pictures.values()))
    assert list(sent.notes.values()) == ["x" * 600]
