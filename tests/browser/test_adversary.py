"""“Keep it undecided”: from the button to a continuation and back."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.stage import unfold

PYTHON_MS = 60_000


def press(page: Page, name: str) -> None:
    page.locator("#adversary").get_by_role("button", name=name).click(timeout=PYTHON_MS)


def keep_it_undecided(page: Page) -> None:
    unfold(page, "#properties-fold")
    press(page, "Keep it undecided")


def visit_both_continuations(page: Page) -> None:
    for value in "xy":
        press(page, f"Continue to {value}")
        expect(page.locator("#situation")).to_contain_text(f"Value {value} is chosen")
        press(page, "Back to round 14")
        expect(page.locator("#adversary h2")).to_contain_text("Round 14 of")
        expect(page.locator("#situation")).to_contain_text("No value is chosen yet")


def test_the_link_of_a_round_opens_with_its_continuations(page: Page) -> None:
    page.goto("/paxos/?seed=1")
    keep_it_undecided(page)
    press(page, "Next delay")
    expect(page.locator("#adversary")).to_contain_text("waits longer than 3 ticks")
    expect(page).to_have_url(re.compile("#e=48&"))
    page.reload()
    visit_both_continuations(page)


def test_a_step_of_the_tour_offers_the_continuations(page: Page) -> None:
    page.goto("/learn/flp/5")
    visit_both_continuations(page)


@pytest.mark.soak
def test_a_refusal_says_what_to_change(page: Page) -> None:
    page.goto("/paxos/?proposers=1")
    keep_it_undecided(page)
    expect(page.locator("#toasts")).to_contain_text("Set “Proposers” to 2")


@pytest.mark.soak
def test_python_in_the_browser_plays_the_adversary(folder_page: Page) -> None:
    folder_page.goto("paxos/?seed=1")
    keep_it_undecided(folder_page)
    press(folder_page, "Next delay")
    visit_both_continuations(folder_page)
