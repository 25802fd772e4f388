"""A double click as a hand makes it: the page has time to change between the two clicks."""

from collections.abc import Callable

from playwright.sync_api import Locator

GAP_MS = 180


def double_click(target: Locator, between: Callable[[], object] | None = None) -> None:
    """The second click goes to whatever is in that place by then. `between` replaces the gap."""
    page = target.page
    target.hover()
    page.mouse.down()
    page.mouse.up()
    if between:
        between()
    else:
        page.wait_for_timeout(GAP_MS)
    page.mouse.down(click_count=2)
    page.mouse.up(click_count=2)
