"""What opens on the stage is accessible in both colour schemes."""

from collections.abc import Callable
from typing import Any

from playwright.sync_api import Page, expect

from tests.support.browser.stage import choose, open_about

STAGE = "/byzantine-generals/"  # each of the others: test_every_protocol.py
# Without motion: a colour on its way from light to dark is neither.
AT_REST: dict[str, Any] = {
    "viewport": {"width": 1440, "height": 900},
    "reduced_motion": "reduce",
}


def test_what_opens_on_a_page_is_accessible_in_light_and_dark(
    person: Callable[..., Page], accessible: Callable[..., None]
):
    page = person(**AT_REST)
    page.goto(STAGE)
    expect(page.locator("#diagram .dg-sheet").first).to_be_visible()
    page.locator(".dg-node").first.click()
    expect(page.locator("#actions")).to_be_visible()
    _in_both(page, accessible)
    page.keyboard.press("Escape")
    open_about(page)
    expect(page.locator("dialog[open]")).to_be_visible()
    _in_both(page, accessible)


def test_help_and_transcript_are_accessible_in_light_and_dark(
    person: Callable[..., Page], accessible: Callable[..., None]
):
    page = person(**AT_REST)
    page.goto(STAGE)
    expect(page.locator("#diagram .dg-sheet").first).to_be_visible()
    choose(page, "[data-tab=tab-log]")
    _in_both(page, accessible)
    choose(page, "#help-open")
    expect(page.locator("dialog[open]")).to_be_visible()
    _in_both(page, accessible)


def _in_both(page: Page, accessible: Callable[..., None]) -> None:
    page.emulate_media(color_scheme="light")
    accessible(page)
    page.emulate_media(color_scheme="dark")
    accessible(page, colours=True)
