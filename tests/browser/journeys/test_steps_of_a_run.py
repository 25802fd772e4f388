"""Readers go through the steps that explain a run, and authors write them."""

import re
from urllib.parse import unquote

from playwright.sync_api import expect

from protocols.kernel.scenario.link_notes import read_notes
from tests.support.browser.captions import (
    EXPLAIN,
    FIGURE_8,
    HOLD_CLOCK,
    RECORD,
    REPEAT,
    RUN,
    STEPS,
    WINDOWS,
    expect_step,
    expect_whole,
    film_of,
)
from tests.support.browser.share import open_share, with_public_address
from tests.support.browser.stage import Stage, choose
from tests.support.browser.steps import click_arrow, drawn_messages
from tests.support.browser.tours import press

LOGS = "3333333333-333333333334-333333333335"
LECTURE = f"/raft/?t=6&h=3&logs={LOGS}&seed=8&live=1&until=12&do=fire:s3.election@1#e=62"
TEXTS = ("S3 wins term 6.\nIts log ends at index 12.", "Both followers say no.")
SHORT = re.compile(r"Short version: \d+ of \d+ messages")
IS_CLOSE_UP = """() => {
    const box = document.querySelector("#diagram .dg-scroll");
    const sizes = [...box.querySelectorAll(".dg-label text, .dg-note")].map((text) => {
        const { a, b } = text.getScreenCTM();
        return parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
    });
    const scrolls = box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth;
    return Math.round(Math.min(...sizes)) >= 15 && !scrolls;
}"""


def messages_of(step):
    return {RUN.events[seq].message for seq in step.events if "arrow" in RUN.beside(seq)}


def test_a_reader_plays_the_steps_of_figure_8_and_fixes_the_bug(person, accessible):
    page = person(viewport=WINDOWS["laptop"])
    page.add_init_script(HOLD_CLOCK)
    Stage(page).open(f"/{FIGURE_8}")
    assert STEPS[0].text not in page.request.get(f"/{FIGURE_8}").text()
    press(page, EXPLAIN)
    expect_step(page, 1)
    expect(page.get_by_role("button", name="Next")).to_be_focused()
    for key, number in (("PageDown", 2), ("ArrowRight", 3), ("Space", 4), ("PageUp", 3)):
        page.keyboard.press(key)
        expect_step(page, number)
    expect(page.locator("[data-moving], [data-to-come]")).to_have_count(0)

    # The step's messages travel, the state changes, and nothing else moves.
    page.evaluate(RECORD)
    first, *_, last = film = film_of(page, lambda: press(page, "Next"))
    assert {name for frame in film for name in frame["flying"]} == messages_of(STEPS[3])
    assert {frame["places"] for frame in film} == {last["places"]}
    hidden = [frame["hidden"] for frame in film]
    assert hidden == sorted(hidden, reverse=True)
    assert hidden[0] > 0 == hidden[-1]
    assert first["state"] != last["state"]
    expect(page.get_by_role("button", name=REPEAT)).to_be_visible()
    expect(page.get_by_role("list", name="The events of this step")).to_contain_text("bug acts")
    accessible(page, "#watch-card")

    expect(page).to_have_url(re.compile("#step=4&"))
    page.get_by_role("list", name="Steps").get_by_role("button").nth(2).click()
    expect_step(page, 3)

    # The captions do not fit a changed run, and return with Undo.
    press(page, "Take over here")
    expect(page.locator("#place")).to_have_text(re.compile("^Tick 40"))
    press(page, "Crash S2")
    expect(page).to_have_url(re.compile("do=crash:s2@41"))
    expect(page.get_by_role("button", name=EXPLAIN)).to_have_count(0)
    page.locator("#undo").click()
    press(page, EXPLAIN)
    expect_step(page, 3)

    press(page, "Map")
    press(page, "Next")
    expect_step(page, 4)
    expect(page.locator("#map [data-stage=arrived]").first).to_be_attached()

    # One press too many stays at the last step.
    for _ in range(3):
        page.keyboard.press("PageDown")
    expect_step(page, 6)
    expect(page.locator(".watch-verdict")).to_be_visible()
    press(page, "Fix the bug")
    expect(page).not_to_have_url(re.compile("mutation"))
    expect(page.locator("#watch-card")).to_be_hidden()
    page.go_back()
    expect_step(page, 6)


def test_a_teacher_studies_figure_8_and_makes_a_tour_in_other_words(person, accessible):
    page = person(viewport=WINDOWS["laptop"], reduced_motion="reduce")
    stage, notice = Stage(page).open(f"/{FIGURE_8}"), page.locator("#diagram .dg-short")
    expect(notice).to_contain_text(SHORT)
    expect(page.locator(".dg-remark[data-kind=bug]")).to_contain_text("1bug acts here")
    expect(page.locator(".dg-remark[data-kind=quorum]").last).to_contain_text("S2, S4, S5")
    sides = page.locator("#diagram .dg-mark[data-broken]")
    for side in (sides.first, sides.last):
        expect(side).to_be_in_viewport(ratio=0.99)
    accessible(page, "#diagram")
    page.get_by_role("button", name="Show everything").click()
    expect(stage.arrow("s5~s2.RequestVote.2")).to_be_attached()
    page.get_by_role("button", name="Show the short version").click()
    expect(notice).to_contain_text(SHORT)

    name = page.locator("#diagram .dg-arrow").first.get_attribute("data-name")
    stage.grasp(name)
    expect(notice).to_contain_text(SHORT)
    stage.after(stage.action("drop").click)
    assert f"drop:{name}" in stage.changes()
    stage.after(page.locator("#undo").click)

    # With reduced motion each step is a still, and the state view stays in its place.
    choose(page, "#future")
    press(page, EXPLAIN)
    boxes = []
    for step in STEPS[:3]:
        if boxes:
            press(page, "Next")
        expect_step(page, step.number)
        expect(page.locator("[data-ringed]")).to_have_count(len(step.cells))
        stage.until(lambda step=step: drawn_messages(page) == messages_of(step))
        expect_whole(page)
        if step.number == 2:
            page.wait_for_function(IS_CLOSE_UP)
        boxes.append(page.locator('[data-group="cell s1/1"] > .sv-ring').bounding_box())
    assert boxes[0]["width"] > 60
    assert boxes == boxes[:1] * 3
    expect(page.get_by_role("button", name=REPEAT)).to_have_count(0)
    expect(page.get_by_role("list", name="Steps").get_by_role("listitem")).to_have_count(3)

    press(page, "Edit a copy")
    expect(page.locator("#step-text")).to_have_value(STEPS[2].text)
    page.locator("#step-text").fill("In my words")
    press(page, "Done")
    expect(page.locator("#watch-card")).to_contain_text(re.compile("Step 3 of 6.*In my words"))
    stage.until(lambda: drawn_messages(page) == messages_of(STEPS[2]))
    stage.until(lambda: "In my words" in read_notes(page.url).notes.values())

    # The new tour must not overwrite the draft of another.
    page.evaluate("localStorage.setItem('parley.lesson-draft', '# Mine')")
    open_share(page).get_by_role("button", name="Turn into a tour").click()
    expect(page.get_by_label("The tour in Markdown")).to_have_value(re.compile("In my words"))
    press(page, "Check")
    expect(page.get_by_text("No mistakes in 6 steps.")).to_be_visible()
    assert page.evaluate("localStorage.getItem('parley.lesson-draft')") == "# Mine"


def test_an_author_writes_steps_and_a_phone_reads_them(person, accessible):
    page = person(reduced_motion="reduce")
    stage, text = Stage(page).open(LECTURE), page.locator("#step-text")
    click_arrow(page, "s3~s1.RequestVote")
    press(page, "Add a step")
    expect(text).to_be_focused()
    text.fill("x" * 601)
    expect(page.locator(".step-problem")).to_contain_text("600 characters")
    text.fill(TEXTS[0])
    press(page, "Add the next step")
    expect(page.locator(".step-options")).to_contain_text("Step 2 of 2")
    text.fill(TEXTS[1])
    page.get_by_role("checkbox", name="Fields").check()
    page.locator('#state-views [data-group="cell s2/12"]').click()
    expect(page.locator("[data-ringed]")).to_have_count(1)
    accessible(page)

    refusal = stage.arrow("s1~s3.AppendReply")
    refusal.press("Enter")
    expect(refusal).to_have_attribute("data-left-out", "true")
    page.locator("#undo").click()
    expect(refusal).not_to_have_attribute("data-left-out", "true")
    press(page, "Delete")
    stage.until(lambda: len(read_notes(page.url).notes) == 1)
    page.locator("#undo").click()
    stage.until(lambda: len(read_notes(page.url).notes) == 2)
    press(page, "Done")

    with_public_address(page, "https://parley.example")
    open_share(page).get_by_label("Title").fill("Roll-back")
    expect(page.locator("#share-link")).to_have_value(re.compile("#step=1&.*title=Roll-back"))
    link = page.input_value("#share-link").removeprefix("https://parley.example")
    assert tuple(read_notes(link).notes.values()) == TEXTS
    expect(open_share(page, "File").locator(".save-page")).to_contain_text("It opens at step 1.")
    code = open_share(page, "Picture").get_by_alt_text("QR code of the link")
    expect(code).to_have_attribute("src", re.compile("path="))
    assert "note=" not in unquote(code.get_attribute("src"))
    press(page, "Close")

    phone = person(viewport=WINDOWS["phone"], reduced_motion="reduce")
    phone.goto(link)
    card = phone.locator("#watch-card")
    expect(card.locator(".watch-caption")).to_have_js_property("innerText", TEXTS[0])
    expect(card.locator(".watch-place")).to_contain_text("sender")
    press(phone, "Next")
    expect(card.locator(".watch-place")).to_contain_text(re.compile("Roll-back.*2 of 2"))
    expect(phone.locator("#diagram text", has_text="prev_index=12").first).to_be_attached()
    expect(phone.locator('[data-ringed][data-group="cell s2/12"]')).to_be_in_viewport()

    # The author changes the run under the second step, which stays and is marked.
    page.locator("#watch-card").get_by_role("button", name="Take over").click()
    stage.grasp("s2~s3.AppendReply")
    stage.after(lambda: page.keyboard.press("d"))
    expect(open_share(page)).to_contain_text("The run has changed since you wrote 1 of them.")
    page.get_by_role("button", name="Edit the steps").click()
    expect(text).to_be_visible()
    expect(page.locator(".step-dot[data-misfit]")).to_have_count(1)
