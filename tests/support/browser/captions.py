"""The steps of Raft's Figure 8, and what a page shows of a step."""

from playwright.sync_api import Page, expect

from tests.support.browser.saved_pages import preset_link
from tests.support.browser.stage import Stage
from tests.support.library.captions import run_and_steps

FIGURE_8 = preset_link("raft", "figure-8-broken")
RUN, STEPS = run_and_steps("raft", "figure-8-broken")
EXPLAIN = "Explain step by step"
WINDOWS = {"laptop": {"width": 1366, "height": 768}, "phone": {"width": 390, "height": 844}}
REPEAT = "Play this step again"
RECORD = """() => {
    const all = (selector) => [...document.querySelectorAll(selector)];
    const place = (one) => Object.values(one.getBoundingClientRect().toJSON()).map(Math.round);
    const look = () => ({
        flying: all(".dg-step-heads > *").map((head) => head.dataset.of),
        hidden: all("#diagram [data-to-come]").length,
        state: document.querySelector("#state-views").textContent,
        caption: document.querySelector(".watch-caption").textContent,
        places: JSON.stringify(all("#diagram :is(.dg-lane, .dg-line, .dg-label)").map(place)),
    });
    window.film = [];
    const record = () => {
        const isMoving = Boolean(document.querySelector("[data-moving]"));
        if (isMoving || film.at(-1)?.isMoving) film.push({ isMoving, ...look() });
        requestAnimationFrame(record);
    };
    record();
}"""
FINISHED = "() => film.at(-1)?.isMoving === false"
HOLD_CLOCK = """{
    const frame = requestAnimationFrame;
    let now = 0;
    window.requestAnimationFrame = (callback) => frame(() => callback(now));
    const tick = () => frame(() => { now += 50; tick(); });
    tick();
}"""
"""50 ms for each frame, so that a busy machine misses no part of the motion"""
CROPPED = """(selector) => {
    const view = document.querySelector("#state-views").getBoundingClientRect();
    const title = document.querySelector(".sv-title").getBoundingClientRect();
    const isWhole = (part) => {
        const { left, top, right, bottom } = part.getBoundingClientRect();
        return part.checkVisibility({ opacityProperty: true, visibilityProperty: true })
            && left > view.left - 3 && right < view.right + 3
            && top > title.bottom - 5 && bottom < Math.min(view.bottom, innerHeight) + 3;
    };
    const parts = [...document.querySelectorAll(`#state-views :is(${selector})`)];
    if (parts.length === 0) return ["nothing is drawn"];
    return parts.filter((part) => !isWhole(part)).map((part) => part.textContent);
}"""


def expect_step(page: Page, number: int) -> None:
    expect(page.locator(".watch-caption")).to_have_text(STEPS[number - 1].text)


def settle(page: Page) -> None:
    for _ in range(3):
        page.evaluate("() => new Promise(requestAnimationFrame)")


def film_of(page, act):
    page.evaluate("() => { film.length = 0; }")
    act()
    page.wait_for_function(FINISHED, timeout=30_000)
    return page.evaluate("film")


def expect_whole(page: Page, selector: str = "svg text") -> None:
    Stage(page).until(lambda: page.evaluate(CROPPED, selector) == [])
