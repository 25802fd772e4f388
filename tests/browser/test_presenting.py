"""Presenting a run: Present, a presenter's remote, and a hidden future."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage, choose, promised

RUN = "byzantine-generals/?n=4&m=1&order=attack&seed=1&do=drop:2~1.Order"
NO_MAJORITY = "raft/?n=7&seed=1&live=1&until=60" + "".join(f"&do=crash:s{k}@1" for k in range(1, 5))
LAPTOP = {"width": 1366, "height": 768}
SAY = "parseFloat(getComputedStyle(document.querySelector('#situation')).fontSize)"
REFUSE_FULL_SCREEN = "Element.prototype.requestFullscreen = () => Promise.reject(new TypeError())"


def present(page: Page) -> None:
    page.get_by_role("button", name="Present").click()
    expect(page.locator("#present-leave")).to_be_visible()


def test_present_is_the_picture_one_view_and_the_situation_and_escape_leaves_it(
    page: Page, accessible: Callable[[Page], None]
):
    stage = Stage(page).open(f"/{RUN}")
    expect(page.locator("link[href*='present'], link[href*='map']")).to_have_count(0)
    small = page.evaluate(SAY)
    present(page)
    expect(page.locator("#side-panel")).to_be_hidden()
    expect(page.locator(".state-view > svg:visible")).to_have_count(1)
    assert page.evaluate(SAY) > 1.4 * small
    stage.until(lambda: page.evaluate("document.fullscreenElement !== null"))
    stage.seek(3)
    for key in ("PageDown", ".", "b"):  # a remote sends the last two to blank the screen
        page.keyboard.press(key)
    expect(stage.scrubber).to_have_value("4")
    expect(page.locator("#toasts > *")).to_have_count(0)
    stage.seize("1")
    page.locator("#sheet-close").click()
    accessible(page)
    page.keyboard.press("Escape")
    expect(page.locator("#side-panel")).to_be_visible()
    expect(page.locator("#transport #play")).to_be_visible()
    choose(page, "#help-open")
    page.locator("#remote").check()
    page.keyboard.press("Escape")
    page.keyboard.press("Home")
    page.keyboard.press("PageDown")
    assert stage.at() > 1, "from key event to key event"


def test_seven_nodes_are_presented_and_repaired_where_the_full_screen_is_refused(
    person: Callable[..., Page],
):
    page = person(viewport=LAPTOP)
    page.add_init_script(REFUSE_FULL_SCREEN)
    page.goto(f"/{NO_MAJORITY}#e=70")
    expect(page.locator("#way-out")).to_be_visible()
    present(page)
    for part in ("#situation", "#way-out", "#usual-request", ".state-view > svg", ".dg-node"):
        expect(page.locator(f"{part}:visible").last).to_be_in_viewport(ratio=0.99)
    page.keyboard.press("Space")
    expect(page.locator("#play")).to_contain_text("Pause")
    page.keyboard.press("Space")
    expect(page.locator("#play")).to_contain_text("Play")
    page.get_by_role("button", name="Map", exact=True).click()
    expect(page.locator("#map").get_by_role("button", name="Restart")).to_have_count(4)
    page.locator("#way-out").click()
    expect(page.locator("#map").get_by_role("button", name="Restart")).to_have_count(3)
    page.keyboard.press("Escape")
    expect(page.locator("#side-panel")).to_be_visible()


def test_a_click_hits_an_arrow_of_the_enlarged_diagram(person: Callable[..., Page]):
    page = person(viewport=LAPTOP)
    page.add_init_script(REFUSE_FULL_SCREEN)
    stage = Stage(page).open(f"/{RUN}")
    present(page)
    stage.until(lambda: page.locator("#diagram .dg-scroll").evaluate(ENLARGED))
    page.mouse.click(*stage.arrow("3~2.Order").locator(".dg-line").first.evaluate(ON_LINE))
    expect(stage.arrow("3~2.Order")).to_have_attribute("data-chosen", "true")


ENLARGED = "box => box.getBoundingClientRect().width > 1.1 * box.offsetWidth"
ON_LINE = """line => {
    const { x, y } = line.getPointAtLength(0.3 * line.getTotalLength());
    const point = new DOMPoint(x, y).matrixTransform(line.getScreenCTM());
    return [point.x, point.y];
}"""


def test_a_presented_tour_keeps_its_step_and_its_buttons(page: Page):
    page.goto("/learn/atomic-commit/")
    expect(page.locator("#tour-heading")).not_to_be_empty()
    choose(page, "#present-item")
    expect(page.locator("#present-leave")).to_be_visible()
    for part in ("#tour-heading", "#tour-next", "#situation"):
        expect(page.locator(part)).to_be_in_viewport()
    page.locator("#present-leave").click()
    expect(page.locator("#diagram")).to_be_focused()


IN_AND_OUT = """() => new Promise((done) => {
    let changes = 0;
    document.addEventListener("fullscreenchange", () => {
        changes += 1;
        if (changes === 2) done(document.fullscreenElement === null);
    });
    document.querySelector("#present-open").click();
    document.querySelector("#present-open").click();
})"""


def test_who_leaves_before_the_screen_is_full_gets_it_back(page: Page):
    Stage(page).open(f"/{RUN}")
    assert page.evaluate(IN_AND_OUT)
    expect(page.locator("#side-panel")).to_be_visible()


def test_the_future_is_hidden_for_as_long_as_the_tab_lives(page: Page):
    stage = Stage(page).open(f"/{RUN}")
    page.keyboard.press("Home")
    expect(page.locator(".dg-arrow").first).to_be_attached()
    page.keyboard.press("s")
    switch = page.locator("#future")
    expect(switch).to_have_attribute("aria-pressed", "true")
    expect(page.locator(".dg-arrow")).to_have_count(0)
    choose(page, "[data-tab=tab-log]")
    expect(page.locator("#transcript li:visible")).to_have_count(0)
    page.reload()
    stage.settle()
    expect(switch).to_have_attribute("aria-pressed", "true")
    choose(page, "#future")
    page.keyboard.press("Home")
    expect(page.locator(".dg-arrow").first).to_be_attached()


@pytest.mark.parametrize("motion", ["no-preference", "reduce"])
def test_a_violation_draws_itself_once_and_nobody_moves_who_asked_for_stillness(
    motion: str, person: Callable[..., Page]
):
    stage = Stage(person(reduced_motion=motion)).open("/payments/")
    page = stage.page
    at = next(k for k, one in enumerate(promised(stage.text()).events, 1)
              if one.kind == "property-violated")  # fmt: skip
    stage.seek(at - 1)
    page.wait_for_timeout(700)
    moving = "document.getAnimations().map(one => one.effect.target.getAttribute('class'))"
    page.locator("#step-on").click()
    assert ("dg-violation" in page.evaluate(moving)) == (motion != "reduce")
    page.wait_for_timeout(900)
    assert page.evaluate(moving) == []


def test_the_rings_of_five_presented_servers_keep_their_numbers(person: Callable[..., Page]):
    page = person(viewport=LAPTOP)
    page.add_init_script(REFUSE_FULL_SCREEN)
    page.goto("/raft/?n=5&seed=8&live=1&until=40#e=60")
    present(page)
    expect(page.locator("#diagram .countdown span:visible")).to_have_count(4)
    ring = page.locator("#diagram .countdown:visible").first.bounding_box()
    crash = page.locator("#diagram .node-control").first.bounding_box()
    assert ring["y"] + ring["height"] < crash["y"]
