"""Long runs: the transcript's search, quiet ticks that are folded."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.stage import LONGEST_S, Stage, choose, promised

RUN = "token-ring/?n=5&do=request:2:want@120"


@pytest.fixture
def stage(page: Page) -> Stage:
    stage = Stage(page).open(f"/{RUN}")
    choose(page, "[data-tab=tab-log]")
    return stage


def test_quiet_ticks_unfold_and_fold_by_mouse_and_key(
    stage: Stage, accessible: Callable[[Page], None]
):
    page = stage.page
    stage.seek(5)
    fold = page.locator(".dg-fold").first
    expect(fold).to_contain_text("–119: repeated Token messages")
    hidden = page.locator('.dg-arrow[data-name="0~1.Token.4"]')
    expect(hidden).to_have_count(0)
    row = page.locator(".fold-row").first
    expect(row).to_have_attribute("aria-expanded", "false")
    accessible(page)
    fold.click()
    expect(hidden).to_have_count(1)
    expect(stage.scrubber).to_have_value("5")
    expect(row).to_have_attribute("aria-expanded", "true")
    fold.focus()
    page.keyboard.press("Enter")
    expect(hidden).to_have_count(0)
    row.focus()
    page.keyboard.press("Enter")
    expect(hidden).to_have_count(1)
    expect(row).to_be_focused()
    page.keyboard.press("Enter")
    choose(page, "#show-all")
    expect(hidden).to_have_count(1)
    choose(page, "#show-all")
    expect(hidden).to_have_count(0)


def test_a_live_band_counts_up_in_place_and_a_heartbeat_below_it_can_be_dropped(page: Page):
    run = "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=40"
    stage = Stage(page).open(f"/{run}#e={len(promised(run).events)}")
    band = page.locator(".dg-fold").last
    expect(band).to_contain_text("ticks 9–3")
    place = band.bounding_box()
    page.locator("#play").click()
    expect(band).to_contain_text(re.compile("ticks 9–4[3-9]"), timeout=LONGEST_S * 1_000)
    page.locator("#play").click()
    assert band.bounding_box() == place
    page.locator(".dg-arrow").last.focus()
    page.keyboard.press("Enter")
    stage.after(stage.action("drop").click)
    assert stage.changes()[0].startswith("drop:")


def test_the_transcript_is_searched_and_the_playhead_goes_from_hit_to_hit(stage: Stage):
    page = stage.page
    events = promised(stage.text()).events
    asked = [n for n, e in enumerate(events, 1) if e.node == "2" and e.kind == "timer-set"]
    field = page.get_by_role("searchbox", name="Search the log")
    rows = page.locator("#transcript > li")
    stage.seek(0)
    field.fill("2 timer-set")
    expect(page.locator("#transcript-hits")).to_have_text(
        f"{len(asked)} hit" + "s" * (len(asked) != 1)
    )
    expect(rows).to_have_count(len(asked))
    field.press("Enter")
    expect(stage.scrubber).to_have_value(str(asked[0]))
    expect(rows.first).to_have_attribute("aria-current", "step")
    page.get_by_role("button", name="Previous match").click()
    expect(stage.scrubber).to_have_value(str(asked[-1]))
    field.fill("no such thing")
    expect(page.locator("#transcript-range")).to_have_text("No event matches")
    field.press("Escape")
    expect(field).to_have_value("")
    expect(page.locator("#transcript-range")).to_contain_text("Events 1 to")
