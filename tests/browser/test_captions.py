"""A reader goes through the steps in which an author explains a scenario."""

import re

import pytest
from playwright.sync_api import Page, expect

import protocols
from tests.browser.conftest import PYTHON_START_MS
from tests.support.browser.editor import write
from tests.support.browser.saved_pages import offline_page, page_of, preset_link
from tests.support.library.captions import captioned, run_and_steps
from tests.support.own_file.texts import GOOD
from tests.support.variants import in_soak

FIGURE_8 = preset_link("raft", "figure-8-broken")
TEXTS = [step.text for step in run_and_steps("raft", "figure-8-broken")[1]]
EXPLAIN = "Explain step by step"
WINDOWS = {"laptop": {"width": 1366, "height": 768}, "phone": {"width": 390, "height": 844}}
UNLIKE = {"raft figure-8-broken", "byzantine-generals too-few-rounds", "coffee-shop cancel-late"}
SCENARIOS = [
    name if name in UNLIKE else pytest.param(name, marks=pytest.mark.soak)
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


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def expect_step(page: Page, number: int) -> None:
    expect(page.locator(".watch-caption")).to_have_text(TEXTS[number - 1])


def settle(page: Page) -> None:
    for _ in range(3):
        page.evaluate("() => new Promise(requestAnimationFrame)")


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


def test_keys_the_list_and_the_address_lead_to_a_step(page, accessible):
    sent = []

    def note(frame):
        sent.append(frame)

    page.on("websocket", lambda socket: socket.on("framesent", note))
    page.goto(f"/{FIGURE_8}")
    assert TEXTS[0] not in page.request.get(f"/{FIGURE_8}").text()
    press(page, EXPLAIN)
    expect_step(page, 1)
    expect(page.get_by_role("button", name="Next")).to_be_focused()
    accessible(page)
    sent.clear()
    for key, number in (("PageDown", 2), ("ArrowRight", 3), ("Space", 4), ("PageUp", 3)):
        page.keyboard.press(key)
        expect_step(page, number)
    assert not [frame for frame in sent if "ping" not in str(frame)]
    page.get_by_role("list", name="Steps").get_by_role("button").nth(3).click()
    expect_step(page, 4)
    expect(page.locator(".dg-remark[data-kind=bug]")).to_contain_text("bug acts here")
    expect(page.get_by_role("list", name="The events of this step")).to_contain_text("bug acts")
    expect(page).to_have_url(re.compile("#step=4&"))
    page.reload()
    expect_step(page, 4)
    page.goto(f"/{FIGURE_8}#step=99")
    expect_step(page, 6)
    accessible(page)
    press(page, "Fix the bug")
    expect(page).not_to_have_url(re.compile("mutation"))
    expect(page.locator("#watch-card")).to_be_hidden()
    page.go_back()
    expect_step(page, 6)


def test_a_reader_leaves_at_a_step_and_undo_brings_the_captions_back(page):
    page.goto(f"/{FIGURE_8}#step=3")
    expect_step(page, 3)
    press(page, "Take over here")
    expect(page.locator("#place")).to_have_text(re.compile("^Tick 40"))
    press(page, "Crash S2")
    expect(page).to_have_url(re.compile("do=crash:s2@41"))
    expect(page.get_by_role("button", name=EXPLAIN)).to_have_count(0)
    page.locator("#undo").click()
    press(page, EXPLAIN)
    expect_step(page, 3)


def test_a_hidden_future_hides_the_later_steps_of_the_list(page):
    page.goto(f"/{FIGURE_8}")
    page.locator("#future").dispatch_event("click")
    press(page, EXPLAIN)
    press(page, "Next")
    expect(page.get_by_role("list", name="Steps").get_by_role("listitem")).to_have_count(2)


def test_a_challenge_has_no_captions(page):
    page.goto(f"/{FIGURE_8}#goal=election_safety&with=drop.1&step=2")
    expect(page.locator("#challenge")).to_be_visible()
    page.wait_for_function("() => performance.getEntriesByType('resource').some("
                           "({ name }) => name.includes('watch'))")  # fmt: skip
    expect(page.locator("#account-lines .account-line")).not_to_have_count(0)
    settle(page)
    expect(page.locator("#watch-card")).to_be_hidden()
    expect(page.get_by_role("button", name=EXPLAIN)).to_have_count(0)


def test_a_scenario_without_captions_stops_at_its_faults(page):
    page.goto(f"/{preset_link('raft', 'two-halves')}")
    press(page, "Play from the start")
    expect(page.locator(".watch-progress")).to_contain_text("1 of")


def test_a_shared_scenario_opens_on_the_first_screen_of_a_link(person):
    page = person(viewport=WINDOWS["phone"])
    count = run_and_steps("raft", "figure-8-broken")[1][-1].count
    page.goto(f"/{FIGURE_8}#e={count}")
    expect(page.locator(".watch-head").get_by_role("heading")).to_contain_text("Figure 8")
    press(page, EXPLAIN)
    expect_step(page, 1)


def test_an_embed_has_the_steps(page):
    page.goto(f"/embed/{FIGURE_8}")
    press(page, EXPLAIN)
    press(page, "Next")
    expect_step(page, 2)
    expect(page.locator("[data-ringed]").first).to_be_in_viewport()
    expect(page.locator("#open-stage")).to_have_attribute("href", re.compile("#step=2&"))


@pytest.mark.parametrize("embed", [False, *in_soak(True)])
def test_a_saved_page_has_the_steps(browser, watch, tmp_path, embed):
    path = tmp_path / "run.html"
    path.write_text(page_of(FIGURE_8, embed=embed), "utf-8")
    with offline_page(browser, watch, tmp_path) as page:
        page.goto(path.as_uri())
        press(page, EXPLAIN)
        press(page, "Next")
        expect_step(page, 2)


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


SIZES = """() => {
    const box = document.querySelector("#diagram .dg-scroll");
    const sizes = [...box.querySelectorAll(".dg-label text, .dg-note")].map((text) => {
        const { a, b } = text.getScreenCTM();
        return parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
    });
    const scrolls = box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth;
    return { smallest: Math.round(Math.min(...sizes)), scrolls };
}"""


def test_a_close_up_is_zoomed_and_whole_until_the_reader_leaves_it(person):
    page = person(viewport=WINDOWS["laptop"], reduced_motion="reduce")
    page.goto(f"/{FIGURE_8}#step=1")
    expect_step(page, 1)
    for is_presented in (False, True):
        press(page, "Present" if is_presented else "Next")
        settle(page)
        seen = page.evaluate(SIZES)
        assert seen["smallest"] >= 15
        assert not seen["scrolls"]
    page.locator("#present-leave").click()
    press(page, "Take over here")
    page.wait_for_function(f"({SIZES})().smallest <= 13")
