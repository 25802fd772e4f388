"""A challenge that one dropped message solves."""

from playwright.sync_api import Locator, Page

from tests.support.browser.stage import Stage

ALONE = "/two-generals/?r=3#goal=agreement&with=drop.1"


def lose(stage: Stage, name: str) -> None:
    stage.grasp(name)
    stage.after(lambda: stage.action("drop").click())


def banner(page: Page) -> tuple[Locator, Locator]:
    """The challenge, and what it says just now."""
    found = page.locator("#challenge")
    return found, found.get_by_role("status")
