"""A reader takes a tour, and teachers put a tour or a run into pages of their own."""

import re
from html import unescape

import pytest
from playwright.sync_api import expect

from playground.features.pages.tour_list import TOURS, tour_markdown
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.spans import plain_text
from tests.support.browser.captions import EXPLAIN
from tests.support.browser.embedding import opened_by, serve_host
from tests.support.browser.saved_pages import preset_link
from tests.support.browser.share import drop, open_share
from tests.support.browser.stage import Stage, choose
from tests.support.browser.tours import expect_moment, intervene, predict, press, solve
from tests.support.library.captions import run_and_steps

RECORD_ANNOUNCED = """() => {
    window.announced = [];
    for (const region of document.querySelectorAll("#tour-panel :is([aria-live], [role=status])")) {
        new MutationObserver((changes) => {
            for (const { addedNodes } of changes) if (addedNodes.length) announced.push(region.id);
        }).observe(region, { childList: true });
    }
}"""
REPORT_STORAGE = """if (window !== top)
    for (const name of ["localStorage", "sessionStorage", "indexedDB"])
        Object.defineProperty(window, name, {get: () => console.error(`a frame used ${name}`)})"""
HEAR_KEYS = """() => {
    window.heard = [];
    addEventListener("message", ({data}) => heard.push(JSON.parse(data).args[0]));
    addEventListener("keydown", ({keyCode}) => heard.push(keyCode));
}"""
LESSON = """# Généraux

## A question

[Both attack.](/two-generals/?r=3&seed=1#e=3) Who attacks?

- [ ] Both
- [x] Only A

<!-- SECRET -->

## A task

[Leave one alone.](/two-generals/?r=1&seed=1#goal=agreement&with=drop.1)

## Another protocol

[S1 leads.](/raft-kv/?do=request:s1:campaign@2&until=30)
"""


@pytest.fixture
def page(person):
    return person(reduced_motion="reduce")


@pytest.fixture
def host(page, site, watch, tmp_path):
    yield from serve_host(page, site, watch, tmp_path)


def test_a_reader_takes_the_tour_of_the_two_generals(page, accessible):
    steps = read_lesson(tour_markdown("two-generals"))["lesson"]["steps"]
    stage, reply = Stage(page), page.locator("#tour-reply")
    page.goto("/learn/#failures")
    page.locator("[data-tour=two-generals]").get_by_role("link").click()
    expect_moment(page, steps[0]["moment"])
    order = stage.arrow("a~b.Attack")
    expect(order).to_have_attribute("data-named", "")
    page.get_by_role("link", name="Let the run play").click()
    expect(stage.scrubber).to_have_value("19")

    # The reader's own change survives a reload and the next step.
    intervene(stage, "drop:a~b.Attack")
    expect(page.locator("#tour-return")).to_have_text("Back to step 1")
    page.reload()
    press(page, "Back to step 1")
    expect(order).to_have_attribute("data-fate", "delivered")
    page.evaluate(RECORD_ANNOUNCED)
    page.keyboard.press("PageDown")
    expect_moment(page, steps[1]["moment"])
    accessible(page)
    page.keyboard.press("PageDown")
    expect(reply).to_contain_text("The answer is “Ack 2”")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    parts = ("place", "heading", "text", "question", "reply")
    assert page.evaluate("announced") == [f"tour-{part}" for part in parts]
    page.go_back()
    press(page, "Show my changes")
    expect(order).to_have_attribute("data-fate", "dropped")
    page.go_forward()
    expect(page).to_have_title(re.compile("step 2 · Parley"))

    for number, step in enumerate(steps[2:], 3):
        page.locator("#tour-next").click()
        expect(page).to_have_url(f"/learn/two-generals/{number}")
        expect(page.locator("#tour-heading")).to_have_text(step["title"])
        expect_moment(page, step["moment"])
        for hint in step["hints"]:
            page.get_by_role("button", name="hint").click()
            expect(page.locator("#tour-activity")).to_contain_text(plain_text(hint))
        if step["question"]:
            predict(page, step["question"], wrong_first=number % 2 == 0)
        if step["task"]:
            solve(page, step["task"])

    following = TOURS[TOURS.index("two-generals") + 1]
    page.locator("#tour-next").click()
    expect(page).to_have_url(f"/learn/{following}/1")
    page.goto("/learn/")
    expect(page.locator("[data-tour=two-generals]")).to_contain_text("Done")
    expect(page.locator("[data-offered]")).to_have_attribute("data-tour", following)


def test_a_teacher_corrects_a_tour_and_embeds_it_without_its_notes(
    page, site, watch, host, accessible
):
    watch.allow("status of 4")
    mistaken = LESSON.replace("r=3", "r=300")
    page.goto("/privacy/")
    drop(page, "a.txt", mistaken.replace("\n", "\r\n").encode("utf-16"))
    press(page, "Line 5")
    field = page.get_by_label("The tour in Markdown")
    expect(field).to_have_value(mistaken)
    accessible(page)
    field.fill(LESSON)
    press(page, "Try the tour")
    expect(page.locator("#tour-heading")).to_have_text("A question")
    with page.expect_download() as download:
        choose(page, "#tour-download")
    assert download.value.path().read_text("utf-8") == LESSON
    choose(page, "#tour-embed")
    code = page.get_by_label("Code to embed")
    expect(code).to_have_value(re.compile("src="))
    source = re.findall('src="([^"]*)"', code.input_value())[0]

    # A student works in the frame, which leaves no trace in the browser.
    page.add_init_script(REPORT_STORAGE)
    with page.expect_request("**/learn/read") as read:
        frame = host(source.removeprefix(site.url), size=(800, 680))
    assert "SECRET" not in read.value.post_data
    entries, reply = page.evaluate("history.length"), frame.locator("#tour-reply")
    frame.get_by_role("button", name="Only A").click()
    expect(reply).to_contain_text("That is right.")
    frame.locator("#tour-next").click()
    expect(frame.locator("#tour-heading")).to_have_text("A task")
    expect(frame.locator("#diagram")).to_have_attribute("aria-busy", "false")
    frame.locator(".dg-arrow").first.press("Enter")
    frame.locator("[data-action=drop]").click()
    expect(reply).to_contain_text("Solved.")
    frame.locator("#tour-back").click()
    expect(reply).to_contain_text("That is right.")
    frame.locator("#tour-title").click()
    frame.get_by_role("button", name="3. Another protocol").click()
    expect(frame.locator("#tour-heading")).to_have_text("Another protocol")
    expect(frame.locator("#tour-next")).to_be_disabled()
    assert page.evaluate("history.length") == entries
    assert page.context.cookies() == []

    # The step names no view, and no client acts in it, so it shows the logs.
    tab = opened_by(page, frame.get_by_role("link", name="Open in Parley"))
    expect(tab.locator("#side-panel .state-view")).to_have_attribute("data-view", "log_entries")
    expect(tab.locator("#tour-heading")).not_to_be_focused()
    with tab.expect_event("load"):
        tab.locator("#tour-back").press("Enter")
    expect(tab.locator("#tour-heading")).to_be_focused()
    press(tab, "Show solution")
    expect(tab.locator(".dg-arrow[data-fate=dropped]")).to_have_count(1)


def test_a_blogger_embeds_a_run_and_a_reader_tries_a_fault_in_it(page, site, host, accessible):
    run = preset_link("two-phase-commit", "tells-first")
    second_caption = run_and_steps("two-phase-commit", "tells-first")[1][1].text
    Stage(page).open(f"/{run}")
    code = open_share(page, "Embed").get_by_role("textbox", name="Code to embed")
    expect(code).to_have_value(re.compile("/embed/"))
    source = unescape(re.findall(r'/(embed/[^"]*)', code.input_value())[0])

    # The stage itself refuses to be framed, although the browser has its page.
    images = (f'<img src="{site.url}two-generals/run.{kind}">' for kind in ("svg", "png"))
    frame = host(run, above="".join(images))
    expect(frame.get_by_role("link", name="Open in a new tab")).to_be_visible()
    expect(frame.locator("#diagram")).to_have_count(0)
    assert page.evaluate("[...document.images].map((one) => one.naturalWidth > 0)") == [True, True]

    page.add_init_script(REPORT_STORAGE)
    frame = host(f"{source}&theme=dark&faults=1", above="<input autofocus>", size=(900, 600))
    expect(frame.get_by_role("button", name=EXPLAIN)).to_be_visible()
    expect(frame.locator("html")).to_have_css("color-scheme", "dark")
    expect(page.locator("input")).to_be_focused()
    accessible(page.frames[1])
    entries, link = page.evaluate("history.length"), frame.locator("#open-stage")

    name = frame.locator(".dg-arrow").first.get_attribute("data-name")
    frame.locator(".dg-arrow").first.press("Enter")
    frame.get_by_role("dialog").get_by_role("button", name=re.compile("^Drop")).click()
    dropped = re.compile(f"do=drop:{name.replace('~', '(~|%7E)')}[&#]")
    expect(link).to_have_attribute("href", dropped)
    frame.get_by_role("button", name="Clear faults").click()
    expect(link).not_to_have_attribute("href", dropped)
    assert page.evaluate("history.length") == entries
    assert page.context.cookies() == []

    # Without faults=1 it is only for reading, and passes the keys of a slide show to its host.
    frame = host(source, size=(900, 600))
    expect(frame.get_by_role("button", name=EXPLAIN)).to_be_visible()
    expect(frame.locator(".node-controls > :visible")).to_have_count(0)
    page.evaluate(HEAR_KEYS)
    frame.locator("#step-back").click()
    page.keyboard.press("PageDown")
    page.wait_for_function("heard.join() === '34'")
    press(frame, EXPLAIN)
    press(frame, "Next")
    expect(frame.locator(".watch-caption")).to_have_text(second_caption)
    expect(link).to_have_attribute("href", re.compile("#step=2&"))
    expect(opened_by(page, link).locator(".watch-caption")).to_have_text(second_caption)
