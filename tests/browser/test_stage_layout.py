"""The diagram has most of the window, and nothing that opens moves what is on the screen."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.labels import WHOLE
from tests.support.browser.stage import Stage, choose, open_about, unfold
from tests.support.variants import in_soak

BLOCKED = "/two-phase-commit/"
CHALLENGE = "/two-generals/?r=3#goal=agreement&with=drop.1"
FRAME = "#diagram, .dg-node, #view-switch, #share, #transport, #play, #scrubber"
PLACES = """parts => [...document.querySelectorAll(parts)].map((part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    return [part.id, x, y, width, height];
})"""


def window(person, width, height, link=BLOCKED):
    page = person(viewport={"width": width, "height": height}, reduced_motion="reduce")
    return Stage(page).open(link)


@pytest.mark.parametrize("link", [BLOCKED, *in_soak(CHALLENGE)])
def test_the_diagram_has_most_of_every_window(person, link):
    page = window(person, 1366, 768, link).page

    def diagram(width, height):
        page.set_viewport_size({"width": width, "height": height})
        page.evaluate("new Promise(requestAnimationFrame)")
        for control in ("#play", "#scrubber", "[data-menu=more-menu]"):
            expect(page.locator(control)).to_be_in_viewport(ratio=0.99)
        return page.locator("#diagram").bounding_box()

    for width, height in ((1366, 768), (1920, 1080), (3840, 2160), (1024, 768), (768, 1024)):
        box = diagram(width, height)
        assert box["width"] * box["height"] >= 0.5 * width * height
    for width, height in ((683, 325), (844, 340), (932, 380)):
        assert diagram(width, height)["height"] >= 200
        expect(page.get_by_role("button", name="Present")).to_be_in_viewport()


@pytest.mark.parametrize("size", [(1366, 768), (390, 844), *in_soak((683, 325))])
def test_nothing_moves_when_something_opens(person, size):
    stage = window(person, *size)
    page, at = stage.page, stage.at()
    parts = f"{FRAME}, #narration, .dg-arrow .dg-line"
    # On a phone, the bottom bar is as high as the scenario's text needs.
    is_in_bar = page.locator("#transport #scenario-card").count()
    steady = f":is({FRAME}):not(#diagram, #transport)" if is_in_bar else FRAME
    frame, everything = page.evaluate(PLACES, steady), page.evaluate(PLACES, parts)
    buttons = page.locator(
        ":is([data-menu], [data-drawer=scenarios], [role=tab], #sheet-open):visible"
    )
    assert buttons.count() >= 3
    for open_it in (
        *(button.click for button in buttons.element_handles()),
        lambda: choose(page, "[data-tab=tab-statistics]"),
        lambda: page.locator("#scenario-open").dispatch_event("click"),  # a phone has it in a menu
        lambda: open_about(page),
        lambda: choose(page, "#help-open"),
        stage.head("p1").click,
    ):
        open_it()
        assert page.evaluate(PLACES, parts) == everything
        page.keyboard.press("Escape")
        assert (page.evaluate(PLACES, parts), stage.at()) == (everything, at)

    stage.after(page.locator("#suggested-change:visible, #way-out:visible").first.click)
    expect(page.locator("#scenario-text")).to_contain_text("What you tried")
    assert page.evaluate(PLACES, steady) == frame


def test_the_rows_at_the_foot_of_the_panel_stay_under_the_pointer(person):
    page = window(person, 1366, 768).page
    before = page.evaluate(PLACES, ".foot-fold > summary")
    unfold(page, "#properties-fold")
    expect(page.locator(".foot-fold[open] > div")).to_be_in_viewport(ratio=WHOLE)
    assert page.evaluate(PLACES, ".foot-fold > summary") == before


def test_a_shadow_shows_that_the_diagram_goes_on_above(page):
    page.set_viewport_size({"width": 1366, "height": 600})
    Stage(page).open("/ring-election/")
    page.keyboard.press("End")
    expect(page.locator(".dg-heads")).not_to_have_css("box-shadow", "none")
    page.keyboard.press("Home")
    expect(page.locator(".dg-heads")).to_have_css("box-shadow", "none")
