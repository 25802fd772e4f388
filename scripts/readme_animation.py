"""Records the README's animations."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from playwright.sync_api import Browser, Locator, Page, expect
from screencast import record

from protocols import describe, preset

PLAYING_MS: Final = 40_000
READING_MS: Final = 1_500
STEP_MS: Final = 9_000
"""long enough to watch a step and to read its caption"""


def record_free_play(browser: Browser, url: str, target: Path) -> None:
    """Raft repairs a dropped message, and then its leader lies."""
    page = browser.new_page(viewport={"width": 1280, "height": 720})
    page.goto(url + describe("raft")["free_play"])
    record(page, _play, target)


def record_steps(browser: Browser, url: str, target: Path) -> None:
    """Each step of Raft's Figure 8 plays."""
    page = browser.new_page(viewport={"width": 1366, "height": 768})
    page.goto(url + preset("raft", "figure-8-broken").text)
    page.get_by_role("button", name="Explain step by step").click()
    page.locator(".watch-caption").wait_for()
    page.mouse.move(1, 1)
    record(page, _go_through_steps, target)


def _go_through_steps(page: Page) -> None:
    for _ in page.get_by_role("list", name="Steps").get_by_role("listitem").all():
        page.wait_for_timeout(STEP_MS)
        page.keyboard.press("ArrowRight")


def _play(page: Page) -> None:
    expect(page.locator("#narration")).to_contain_text("S5 leads", timeout=PLAYING_MS)
    _click(page.get_by_role("button", name="Send a command"))
    committed = page.locator("#state-views").get_by_label("1a, committed")
    expect(committed).not_to_have_count(0, timeout=PLAYING_MS)
    page.get_by_role("button", name="Pause").click()
    arrow = page.locator('.dg-arrow[data-name^="s5~s1."][aria-label*="1a at index 1"]')
    arrow.first.hover(force=True)
    _click(page.get_by_role("button", name="Drop: "))
    page.mouse.move(1, 1)
    expect(committed).to_have_count(5, timeout=PLAYING_MS)
    page.wait_for_timeout(READING_MS)
    _click(page.get_by_role("switch", name="S5"))
    page.mouse.move(1, 1)
    expect(page.locator("#narration")).to_contain_text("Cause", timeout=PLAYING_MS)
    page.wait_for_timeout(READING_MS)


def _click(button: Locator) -> None:
    """The recording has no pointer, so an outline shows which button is pressed."""
    button.evaluate("(one) => one.animate({ outline: Array(2).fill('4px solid orange') }, 1500)")
    button.click(delay=800)
