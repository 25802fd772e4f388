"""The steps of a scenario: in every scenario, in other kinds of page, in a class and in a tour."""

import re

import pytest
from playwright.sync_api import Page, expect

import protocols
from protocols import Run, preset
from protocols.run import caption_steps
from tests.support.browser.captions import (
    EXPLAIN,
    FIGURE_8,
    HOLD_CLOCK,
    RECORD,
    REPEAT,
    WINDOWS,
    expect_step,
    film_of,
    settle,
)
from tests.support.browser.editor import write
from tests.support.browser.lesson import begin
from tests.support.browser.saved_pages import offline_page, page_of, preset_link
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage
from tests.support.browser.tours import press
from tests.support.chromium import PYTHON_START_MS
from tests.support.library.captions import captioned, run_and_steps
from tests.support.own_file.texts import GOOD
from tests.support.rooms import captioned_run

UNLIKE = {"raft figure-8-broken", "byzantine-generals too-few-rounds"}
SCENARIOS = [
    name if name in UNLIKE else pytest.param(name, marks=pytest.mark.long_soak)
    for slug in protocols.catalogue()
    for name in (f"{slug} {preset.name}" for preset in captioned(slug))
]
SEEN = """() => {
    const box = (selector) => document.querySelector(selector).getBoundingClientRect();
    const all = (selector) => [...document.querySelectorAll(selector)];
    const [view, text] = [box("#state-views"), document.querySelector(".watch-text")];
    const isInView = ({ top, bottom }) => top >= view.top && bottom <= view.bottom + 3;
    return {
        arrows: all(".dg-arrow").map((arrow) => arrow.dataset.name),
        ringed: all("[data-ringed]").map((cell) => cell.dataset.group),
        hasRingInSight: all("[data-ringed]").some((one) => isInView(one.getBoundingClientRect())),
        isCaptionCut: text.scrollHeight > text.clientHeight + 1,
        diagramShare: box("#diagram").height / innerHeight,
        notice: document.querySelector(".dg-short").innerText,
    };
}"""

SCENARIO = preset("raft", "figure-8-broken")


def arrows_at_the_top(page: Page) -> set[str]:
    """On a phone, a whole story may scroll, and what is far out of sight is not drawn."""
    page.locator("#diagram .dg-scroll").evaluate("one => one.scrollTo(0, 0)")
    settle(page)
    return set(page.evaluate(SEEN)["arrows"])


@pytest.mark.parametrize("scenario", SCENARIOS)
def test_each_step_shows_its_caption_its_messages_and_its_rings(person, scenario):
    slug, name = scenario.split()
    run, steps = run_and_steps(slug, name)
    for window in WINDOWS.values():
        page = person(viewport=window, reduced_motion="reduce")
        page.goto(f"/{preset_link(slug, name)}")
        expect(page.locator("#why-panel")).not_to_have_attribute("aria-busy", "true")
        press(page, EXPLAIN)
        for step in steps:
            expect(page.locator(".watch-caption")).to_have_text(step.text)
            settle(page)
            seen = page.evaluate(SEEN)
            sends = [seq for seq in step.events if "arrow" in run.beside(seq)]
            named, others = (
                {run.events[seq].message for seq in one} for one in (sends, step.others)
            )
            arrows = set(seen["arrows"])
            if step.whole and window is WINDOWS["phone"]:
                arrows |= arrows_at_the_top(page)
            assert named == arrows, step.number
            if step.picture == "diagram":
                assert not others or re.search(r"\d", seen["notice"]), "it says what it omits"
            assert set(seen["ringed"]) == set(step.cells), step.number
            assert seen["hasRingInSight"] == bool(step.cells), step.number
            assert not seen["isCaptionCut"], step.number
            assert seen["diagramShare"] > (1 / 4 if step.picture == "view" else 1 / 3), step.number
            if step is not steps[-1]:
                expect(page.locator(".watch-verdict")).to_have_count(0)
                press(page, "Next")
        if (situation := run.situation_at(steps[-1].count - 1))["word"]:
            expect(page.locator(".watch-verdict")).to_contain_text(situation["text"])
        page.close()


def test_a_published_folder_has_the_steps(folder_page):
    folder_page.goto(f"{FIGURE_8}#step=5")
    expect_step(folder_page, 5)


def test_the_editor_shows_the_captions_of_ones_own_protocol(python_page):
    page, hint = python_page, '"Drop the second answer too.",'
    captions = 'captions=(Caption(2, "The answer is lost."), Caption(4, "Repeat.")),'
    page.goto("/new/?n=2&do=drop:server~c1.Done")
    expect(page.locator("#source-status")).to_contain_text("No errors", timeout=PYTHON_START_MS)
    write(
        page, GOOD.replace("Budget, Cell,", "Budget, Caption, Cell,").replace(hint, hint + captions)
    )
    press(page, EXPLAIN)
    expect(page.locator(".watch-caption")).to_have_text("The answer is lost.")


def at_step_3(page, link=f"/{FIGURE_8}"):
    page.add_init_script(HOLD_CLOCK)
    page.goto(f"{link}#step=3")
    expect_step(page, 3)
    page.evaluate(RECORD)


def test_a_step_plays_in_a_saved_page(browser, watch, tmp_path):
    path = tmp_path / "run.html"
    path.write_text(page_of(FIGURE_8), "utf-8")
    with offline_page(browser, watch, tmp_path) as page:
        at_step_3(page, path.as_uri())
        assert any(frame["flying"] for frame in film_of(page, lambda: press(page, "Next")))


def test_a_class_sees_the_step_play_and_play_again(profile):
    lesson = begin(profile, captioned_run.FIGURE_8)
    host = lesson.host.page
    press(host, EXPLAIN)
    phone = lesson.phone().page
    expect_step(phone, 1)
    phone.evaluate(RECORD)
    for button in ("Next", REPEAT):
        film = film_of(phone, lambda button=button: press(host, button))
        assert film[0]["hidden"] > 0
        expect_step(phone, 2)
    phone.evaluate("() => { film.length = 0; }")
    press(host, "Back")
    expect_step(phone, 1)
    assert phone.evaluate("film") == []


def turn_into_a_tour(page, steps):
    open_share(page)
    page.get_by_role("button", name="Turn into a tour").click()
    page.get_by_role("button", name="Check").click()
    expect(page.get_by_text(f"No mistakes in {steps} steps.")).to_be_visible()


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
