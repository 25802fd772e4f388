"""When the front page's demonstration appears, for this checkout and another one, measured in turn.

BASELINE=../parley-5b3d9629 ./dev bench benchmarks/front_page.py
TURNS sets how often each is measured.
"""

from __future__ import annotations

import os
from functools import partial

from playwright.sync_api import Browser, sync_playwright

from benchmarks.first_visit import WIFI
from benchmarks.support.baseline import both_checkouts, compared
from benchmarks.support.browsing import table, visit
from benchmarks.support.school import number
from tests.support.chromium import launched
from tests.support.serving import Site

TURNS = number("TURNS", 15)
STARTS = 3
NOTE_FIRST_ARROW = """() => {
    const look = () => {
        const inner = document.querySelector("#demo iframe")?.contentDocument;
        if (inner?.querySelector(".dg-arrow")) window.demoArrow = performance.now();
        else requestAnimationFrame(look);
    };
    if (window === top) look();
}"""


def demo_ms(browser: Browser, site: Site, *, on_wifi: bool = False) -> float:
    """From the start of the navigation to the first arrow in the frame."""
    with visit(browser) as page:
        if on_wifi:
            cdp = page.context.new_cdp_session(page)
            cdp.send("Network.enable")
            cdp.send("Network.emulateNetworkConditions", WIFI)
        page.add_init_script(f"({NOTE_FIRST_ARROW})()")
        page.goto(site.url)
        return float(page.wait_for_function("() => window.demoArrow").json_value())


def after_start_ms(browser: Browser, site: Site) -> float:
    """The first visit to a new server of the site's checkout, which has rendered no page yet."""
    fresh = Site(site.statics, site.statics.with_name("fresh-log"), site.root)
    try:
        return demo_ms(browser, fresh)
    finally:
        fresh.stop()


def main() -> None:
    with both_checkouts() as sites, sync_playwright() as playwright:
        browser = launched(playwright)
        for site in sites:
            demo_ms(browser, site)  # the server renders a page only once
        measures = (
            ("the demonstration's first arrow", partial(demo_ms, browser), TURNS),
            ("the same at 10 Mbit/s and 30 ms", partial(demo_ms, browser, on_wifi=True), TURNS),
            ("the same on a new server", partial(after_start_ms, browser), STARTS),
        )
        table([compared(name, measure, sites, turns) for name, measure, turns in measures])
    print(f"load average {os.getloadavg()[0]:.1f}, CPUs {os.cpu_count()}")


if __name__ == "__main__":
    main()
