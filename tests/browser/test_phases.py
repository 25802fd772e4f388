"""Bands of phases, raw fields on request, and the room that a live run leaves for its past."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.labels import WHOLE
from tests.support.browser.live import pause, play, reach_tick, tick
from tests.support.browser.stage import Stage, choose

LAPTOP = {"width": 1366, "height": 768}
SHARE_ABOVE_NOW = """() => {
    const [heads, now, all] = [".dg-heads", ".dg-now", ".dg-scroll"].map((one) =>
        document.querySelector(one).getBoundingClientRect());
    return (now.top - heads.bottom) / (all.bottom - heads.bottom);
}"""


@pytest.fixture
def stage(person: Callable[..., Page]) -> Stage:
    return Stage(person(viewport=LAPTOP, reduced_motion="reduce"))


def test_an_operation_of_pbft_fits_a_laptop_and_raw_fields_come_on_request(stage: Stage):
    page = stage.open("/pbft/?requests=1").page
    names = page.locator(".dg-phase-name [data-strong]")
    expect(names).to_have_text(["Request", "Pre-prepare", "Prepare", "Commit", "Reply"])
    for name in names.all():
        expect(name).to_be_in_viewport(ratio=WHOLE)
    expect(page.locator(".dg-label")).to_have_text(["Reply a: result 1 from all 4"])
    expect(page.locator(".dg-note").filter(has_text="all 4 execute a")).to_have_count(1)
    chips = page.locator('.dg-mark[data-kind="chip"]')
    expect(chips).to_have_count(0)
    choose(page, "#raw-fields")
    expect(chips.first).to_be_attached()
    expect(page.locator("#raw-fields")).to_have_attribute("aria-pressed", "true")


def test_a_live_run_keeps_its_playhead_near_the_bottom(person: Callable[..., Page]):
    page = person(viewport=LAPTOP)
    play(page)
    choose(page, "#show-all")  # folded, the run would not fill the height
    reach_tick(page, tick(page) + 45)
    pause(page)
    assert 0.8 < page.evaluate(SHARE_ABOVE_NOW) < 1
