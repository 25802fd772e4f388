"""What the diagram says of the nodes at the playhead, and what a selection changes in it."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from protocols import describe
from tests.support.browser.stage import Stage, choose, promised
from tests.support.variants import in_soak

LAPTOP = {"width": 1366, "height": 768}


def preset(slug: str, name: str) -> str:
    return next(one["query"] for one in describe(slug)["presets"] if one["name"] == name)


BLOCKED = preset("two-phase-commit", "blocked")
SPLIT_VOTE = "raft/?n=4&do=crash:s1@0&do=fire:s2.election@14&do=fire:s3.election@14"
OVERFLOW = "box => [box.scrollWidth - box.clientWidth, box.scrollHeight - box.clientHeight]"


@pytest.fixture
def stage(person: Callable[..., Page]) -> Stage:
    return Stage(person(viewport=LAPTOP, reduced_motion="reduce"))


def seek_end_of(stage: Stage, tick: int) -> None:
    stage.seek(sum(event.at <= tick for event in promised(stage.text()).events))


def test_heads_and_bars_say_who_waits_for_what(stage: Stage):
    page = stage.open(f"/{BLOCKED}").page
    expect(page.locator(".dg-status")).to_contain_text(["down", *["in doubt"] * 3])
    bars = page.locator(".dg-status-bar title").filter(has_text="In doubt: waits for")
    expect(bars).to_have_count(3)
    expect(page.locator(".dg-chip").filter(has_text="prepared")).to_have_count(0)
    expect(page.locator(".dg-concerned")).to_have_count(3)
    quiet = page.locator('g:has(> [data-tick="16"]) > .dg-quiet-ticks')
    expect(quiet).to_have_attribute("d", re.compile("^(M[^M]+){13}$"))  # ticks 3 to 15
    seek_end_of(stage, 0)
    expect(page.locator(".dg-heads")).not_to_contain_text(re.compile("down|in doubt"))


def test_nothing_reveals_a_hidden_future(stage: Stage):
    page = stage.open(f"/{SPLIT_VOTE}").page
    choose(page, "#future")
    seek_end_of(stage, 14)
    expect(page.locator(".dg-cross:visible")).to_have_count(0)
    expect(page.locator(".dg-arrow").first).to_have_accessible_name(re.compile("in flight$"))
    seek_end_of(stage, 16)
    expect(page.locator(".dg-status-bar title")).to_have_text([re.compile("^Candidate:")] * 2)
    expect(page.locator("#diagram")).not_to_contain_text(re.compile(r"Leader|term 2|\d\d\sticks"))


@pytest.mark.parametrize(
    "run", [SPLIT_VOTE, *in_soak(BLOCKED, preset("byzantine-generals", "one-liar"))]
)
def test_an_ordinary_run_fits_a_laptop_and_four_nodes_fit_a_phone(run: str, stage: Stage):
    page = stage.open(f"/{run}").page
    scroller = page.locator(".dg-scroll")
    wider, higher = scroller.evaluate(OVERFLOW)
    assert wider == 0
    assert higher <= 15, "only the margin above the first tick may be out of sight"
    page.set_viewport_size({"width": 360, "height": 740})
    stage.until(lambda: scroller.evaluate(OVERFLOW)[0] == 0)


def test_a_step_moves_the_ring_within_the_line_unless_each_event_has_its_own(stage: Stage):
    page = stage.open(f"/{BLOCKED}").page
    events = promised(BLOCKED).events
    arrivals = [n for n, e in enumerate(events, 1) if e.at == 1 and e.kind == "message-delivered"]

    def columns_and_lines() -> tuple[int, int]:
        rings = []
        for count in arrivals:
            stage.seek(count)
            ring = page.locator('.dg-ring[data-role="current"]').get_attribute("transform") or ""
            rings.append(ring.split())
        return len({x for x, _ in rings}), len({y for _, y in rings})

    assert columns_and_lines() == (3, 1)
    choose(page, "#rows")
    assert columns_and_lines() == (3, 3)


def test_selecting_and_deselecting_move_neither_playhead_nor_paper(stage: Stage):
    page = stage.open("/paxos/").page
    scroller, chosen = page.locator(".dg-scroll"), page.locator(".dg-arrow[data-chosen]")
    scroller.evaluate("box => box.scrollTo(0, 40)")
    before = stage.at()
    page.locator('[data-tick="4"]').click()
    expect(page.locator('.dg-ring[data-role="selected"]')).to_be_visible()
    expect(page.locator("#selected")).to_contain_text("tick 4", ignore_case=True)
    page.mouse.click(980, 300)
    expect(page.locator("#selected")).to_be_hidden()
    page.locator(".dg-label").filter(has_text="Promise").first.click()
    expect(chosen).to_have_count(1)
    page.keyboard.press("Escape")
    expect(chosen).to_have_count(0)
    assert (stage.at(), scroller.evaluate("box => box.scrollTop")) == (before, 40)

    page.locator(".dg-pointer").hover()
    page.mouse.down()
    page.mouse.move(20, 200, steps=3)
    page.mouse.up()
    assert 0 < stage.at() < before, "the flag scrubs"


def test_the_keyboard_focus_selects_and_the_cause_is_numbered(stage: Stage):
    page = stage.open(f"/{SPLIT_VOTE}").page
    stage.head("s1").focus()
    page.keyboard.press("Tab")
    expect(stage.head("s2")).to_have_attribute("data-chosen", "true")
    stage.arrow("s4~s3.VoteReply").focus()
    expect(stage.arrow("s4~s3.VoteReply")).to_have_attribute("data-chosen", "true")
    expect(page.locator(".dg-cause")).to_have_text("1")
    page.keyboard.press("Escape")
    expect(page.locator(".dg-cause")).to_have_count(0)


def test_a_changed_decision_has_the_original_one_beside_it(stage: Stage):
    page = stage.open(f"/{preset('byzantine-generals', 'one-liar')}").page
    stage.arrow("2~1.Order").focus()
    stage.after(stage.action("drop").click)
    page.keyboard.press("End")
    page.keyboard.press("g")
    expect(page.locator("[data-original] .dg-chip")).to_have_text(["original: attack"])


def test_the_chosen_value_is_marked_once_it_is_chosen(stage: Stage):
    page = stage.open(f"/{preset('paxos', 'one-proposer')}").page
    choose(page, "#future")
    cell = page.locator('.dg-mark[data-kind="fact"]').filter(has_text="is chosen")
    seek_end_of(stage, 1)
    expect(cell).to_have_count(0)
    seek_end_of(stage, 3)
    expect(cell).to_contain_text("x is chosen")
    line = cell.locator(".dg-fact-line").bounding_box()
    for lifeline in page.locator(".dg-lane").all():
        assert line["x"] < lifeline.bounding_box()["x"] < line["x"] + line["width"]
