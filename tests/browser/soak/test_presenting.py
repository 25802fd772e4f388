"""Present: the full screen, an enlarged diagram, a tour, and the animation of a violation."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage, choose, promised

RUN = "byzantine-generals/?n=4&m=1&order=attack&seed=1&do=drop:2~1.Order"
NO_MAJORITY = "raft/?n=7&seed=1&live=1&until=60" + "".join(f"&do=crash:s{k}@1" for k in range(1, 5))
LAPTOP = {"width": 1366, "height": 768}
REFUSE_FULL_SCREEN = "Element.prototype.requestFullscreen = () => Promise.reject(new TypeError())"


def present(page: Page) -> None:
    page.get_by_role("button", name="Present").click()
    expect(page.locator("#present-leave")).to_be_visible()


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
