"""Next plays a step: its messages travel in their order, and nothing else moves."""

import pytest
from playwright.sync_api import expect

from tests.browser.test_captions import EXPLAIN, FIGURE_8, TEXTS, expect_step, press
from tests.support.browser.lesson import begin
from tests.support.browser.saved_pages import offline_page, page_of
from tests.support.library.captions import run_and_steps
from tests.support.rooms import captioned_run

RUN, STEPS = run_and_steps("raft", "figure-8-broken")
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


def film_of(page, act):
    page.evaluate("() => { film.length = 0; }")
    act()
    page.wait_for_function(FINISHED, timeout=30_000)
    return page.evaluate("film")


def at_step_3(page, link=f"/{FIGURE_8}"):
    page.add_init_script(HOLD_CLOCK)
    page.goto(f"{link}#step=3")
    expect_step(page, 3)
    page.evaluate(RECORD)


def test_next_plays_the_step_and_nothing_else_moves(page):
    at_step_3(page)
    expect(page.locator("[data-moving]")).to_have_count(0)
    for button in ("Next", REPEAT):
        first, *_, last = film = film_of(page, lambda button=button: press(page, button))
        assert first["caption"].split() == TEXTS[3].split()
        assert {frame["places"] for frame in film} == {last["places"]}
        hidden = [frame["hidden"] for frame in film]
        assert hidden == sorted(hidden, reverse=True)
        assert hidden[0] > 0 == hidden[-1]
        assert first["state"] != last["state"]
        sent = [RUN.events[seq].message for seq in STEPS[3].events if "arrow" in RUN.beside(seq)]
        seen = list(dict.fromkeys(name for frame in film for name in frame["flying"]))
        ticks = {RUN.events[seq].message: RUN.events[seq].at for seq in reversed(STEPS[3].events)}
        assert set(seen) == set(sent)
        assert [ticks[name] for name in seen] == sorted(ticks[name] for name in seen)
    press(page, "Back")
    expect_step(page, 3)
    assert page.locator("[data-moving], [data-to-come]").count() == 0


def test_five_quick_presses_go_on_at_once_and_a_sixth_stays_at_the_last_step(page):
    page.goto(f"/{FIGURE_8}")
    press(page, EXPLAIN)
    expect_step(page, 1)
    for _ in range(6):
        page.keyboard.press("PageDown")
    expect_step(page, 6)
    expect(page.locator("[data-moving], [data-to-come]")).to_have_count(0)
    expect(page.locator("#watch-card")).to_be_visible()
    expect(page.get_by_role("button", name=f"6. {TEXTS[5]}")).to_have_attribute(
        "aria-current", "step"
    )


def test_with_reduced_motion_a_step_is_a_still(person):
    page = person(reduced_motion="reduce")
    at_step_3(page)
    press(page, "Next")
    expect_step(page, 4)
    assert page.evaluate("film") == []
    expect(page.get_by_role("button", name=REPEAT)).to_have_count(0)


def test_a_step_plays_on_the_map(page):
    at_step_3(page)
    press(page, "Map")
    expect(page.locator("#map [data-stage=arrived]").first).to_be_attached()
    press(page, "Next")
    expect(page.locator("#map [data-stage=flying]").first).to_be_attached()
    expect(page.locator("#map [data-stage=arrived]").first).to_be_attached()
    expect(page.locator("#map")).to_be_visible()


@pytest.mark.parametrize("where", ["present", "embed"])
def test_a_step_plays_in(page, where):
    at_step_3(page, f"/embed/{FIGURE_8}" if where == "embed" else f"/{FIGURE_8}")
    if where == "present":
        press(page, "Present")
    assert any(frame["flying"] for frame in film_of(page, lambda: press(page, "Next")))


def test_a_step_plays_in_a_saved_page(browser, watch, tmp_path):
    path = tmp_path / "run.html"
    path.write_text(page_of(FIGURE_8), "utf-8")
    with offline_page(browser, watch, tmp_path) as page:
        at_step_3(page, path.as_uri())
        assert any(frame["flying"] for frame in film_of(page, lambda: press(page, "Next")))


@pytest.mark.soak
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
