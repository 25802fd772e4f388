"""Gossip's puzzle: a request that names another node takes two clicks."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from protocols import describe
from tests.support.browser.stage import Stage

PUZZLE = "/gossip/?n=5&schedule=by-hand&live=1"


@pytest.mark.parametrize("width", [1366, 390])
def test_two_clicks_make_a_call(person: Callable[..., Page], width: int) -> None:
    is_phone = width == 390
    page = person(
        viewport={"width": width, "height": 768}, has_touch=is_phone, reduced_motion="reduce"
    )
    stage, situation = Stage(page).open(PUZZLE), page.locator("#situation")
    for made, call in enumerate(["40", "01", "23", "02", "13", "04"], 1):
        for head in map(stage.head, call):
            (head.tap if is_phone else head.click)()
        expect(situation).to_contain_text(re.compile(f"fter {made} call"))
        page.wait_for_timeout(400 * is_phone)  # a double tap would not count
    expect(situation).to_contain_text("calls, the fewest possible.")


def test_free_play_leads_to_the_puzzle_and_to_its_solution(page: Page) -> None:
    stage, situation = Stage(page).open(f"/{describe('gossip')['free_play']}"), "#situation"
    page.get_by_role("button", name="Make the calls yourself").click()
    expect(page.locator(situation)).to_contain_text("Tell all 5 people every secret in 6 calls.")
    for head in map(stage.head, "40"):
        head.click()
    expect(page.locator(situation)).to_contain_text("After 1 call")
    page.get_by_role("button", name="Show a best solution").click()
    expect(page.locator(situation)).to_contain_text("every secret after 6 calls", timeout=30_000)


def test_the_keyboard_makes_a_call_with_the_callers_buttons(page: Page) -> None:
    Stage(page).open(PUZZLE).head("3").press("Enter")
    page.keyboard.press("ArrowDown")
    expect(page.get_by_role("button", name="Call Person 0")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page).to_have_url(re.compile("do=request:3:call:to=0@"))


def test_two_clicks_leave_a_prepared_run_unchanged(page: Page) -> None:
    stage = Stage(page).open("/gossip/?n=4")
    stage.head("0").click()
    stage.head("1").click()
    expect(page.locator("#selected-title")).to_have_text("Person 1")
    assert "request" not in page.url


def test_the_first_of_two_calls_in_a_tour_is_allowed(page: Page) -> None:
    page.goto("/learn/gossip/2")
    for head in map(Stage(page).head, "02"):
        head.click()
    expect(page.get_by_text("Not solved yet. After 3 calls")).to_be_visible()
