"""The first visit of this checkout and of another one, measured in turn over HTTP/1.1.

BASELINE=../parley-5b3d9629 ./dev bench benchmarks/first_visit.py
"""

from __future__ import annotations

from functools import partial

from playwright.sync_api import Browser, sync_playwright

from benchmarks.stage import RUN, first_load
from benchmarks.support.baseline import both_checkouts, compared
from benchmarks.support.browsing import drawn, first_diagram_ms, table, visit
from tests.support.chromium import launched
from tests.support.serving import Site

TURNS = 15
WIFI = {"offline": False, "latency": 30, "downloadThroughput": 1_250_000, "uploadThroughput": -1}
"""milliseconds and bytes per second"""


def first_diagram_on_wifi_ms(browser: Browser, site: Site) -> float:
    with visit(browser) as page:
        cdp = page.context.new_cdp_session(page)
        cdp.send("Network.enable")
        cdp.send("Network.emulateNetworkConditions", WIFI)
        page.goto(site.url + RUN)
        drawn(page)
        return float(page.evaluate("window.firstArrow"))


def main() -> None:
    with both_checkouts() as sites, sync_playwright() as playwright:
        browser = launched(playwright)
        for name, site in zip(("BASELINE", "this checkout"), sites, strict=True):
            print(f"\n{name}")
            table(first_load(browser, site))
        print(f"\nfirst diagram, medians of {TURNS}", flush=True)
        measures = {
            "a changed run": partial(first_diagram_ms, browser, RUN),
            "the same at 10 Mbit/s and 30 ms": partial(first_diagram_on_wifi_ms, browser),
            "Raft's first preset": partial(first_diagram_ms, browser, "raft/"),
        }
        table([compared(name, measure, sites, TURNS) for name, measure in measures.items()])


if __name__ == "__main__":
    main()
