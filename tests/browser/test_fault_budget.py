"""The panel “Faults used / tolerated” marks a fault only if the run exceeds the budget."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage


@pytest.mark.parametrize(
    ("second", "word", "marked"), [("c", "tolerates", 0), ("b3", "does not tolerate", 2)]
)
def test_two_crashes_are_too_many_only_if_both_nodes_count(page: Page, second, word, marked):
    Stage(page).open(f"kafka/?until=10&do=crash:b2@2&do=crash:{second}@3")
    expect(page.locator("#budget .budget-word")).to_contain_text(word)
    expect(page.locator("#budget .over-budget")).to_have_count(marked)
