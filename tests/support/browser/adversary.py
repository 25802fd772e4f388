"""The buttons of “Keep it undecided”."""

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
