"""The main figures of `stage.py`, for this checkout and another one, measured in turn.

BASELINE=../parley-5b3d9629 ./dev bench benchmarks/stage_compared.py
It takes about three minutes. TURNS sets how often each first diagram is measured.
With ONLY_FIRST=1 it measures only the first diagram.
"""

from __future__ import annotations

import os
from functools import partial
from statistics import geometric_mean, median

from playwright.sync_api import Browser, Page, sync_playwright

from benchmarks.stage import RUN, first_load
from benchmarks.support import long_runs
from benchmarks.support.baseline import both_checkouts
from benchmarks.support.browsing import Row, first_diagram_ms, frames, metrics, table, visit
from benchmarks.support.school import number
from tests.support import serving
from tests.support.chromium import launched
from tests.support.serving import Site

TURNS = number("TURNS", 7)
ONLY_FIRST = number("ONLY_FIRST", 0)
PAGES = (RUN, "raft/", "pbft/", "two-phase-commit/", "payments/")
SCRUBS = 3
ELEMENTS = "document.querySelectorAll('*').length"


def changed(name: str, results: list[list[float]]) -> Row:
    """`results`: for each turn, the milliseconds of the old and of the new checkout."""
    old, new = map(median, zip(*results, strict=True))
    return (name, f"{old:.1f} → {new:.1f} ms", f"× {new / old:.2f}", None)


def first_diagrams(browser: Browser, sites: list[Site]) -> list[Row]:
    rows, ratios = [], []
    for path in PAGES:
        for site in sites:
            with browser.new_context() as person:
                person.request.get(site.url + path)  # the server renders a page only once
        measure = partial(first_diagram_ms, browser, path)
        results = [[measure(site) for site in sites] for _ in range(TURNS)]
        old, new = map(median, zip(*results, strict=True))
        ratios.append(new / old)
        rows.append(changed(f"first diagram of {path.partition('/')[0]}", results))
    return [*rows, ("first diagram, geometric mean", "", f"× {geometric_mean(ratios):.2f}", None)]


def most_elements(page: Page, site: Site, run: str) -> int:
    """At the end of a run, and after it has played from its start."""
    long_runs.opened(page, site.url + run)
    at_end = page.evaluate(ELEMENTS)
    page.keyboard.press("Home")
    page.keyboard.press("Space")
    page.wait_for_timeout(500 + long_runs.PLAY_S * 1000)
    played = page.evaluate(ELEMENTS)
    page.keyboard.press("Space")
    return int(max(at_end, played))


def scrubbed(page: Page) -> tuple[float, float]:
    """The p95 of the time between two frames, and the main thread's work, in milliseconds."""
    cdp = page.context.new_cdp_session(page)
    cdp.send("Performance.enable", {"timeDomain": "threadTicks"})
    before = metrics(cdp)["TaskDuration"]
    with frames(page) as gaps:
        long_runs.scrub(page)
    return gaps[int(len(gaps) * 0.95)], 1000 * (metrics(cdp)["TaskDuration"] - before)


def large_run(browser: Browser, sites: list[Site]) -> list[Row]:
    run = long_runs.RUNS[10_000]
    with visit(browser) as old, visit(browser) as new:
        before, after = most_elements(old, sites[0], run), most_elements(new, sites[1], run)
        turns = [(scrubbed(old), scrubbed(new)) for _ in range(SCRUBS)]
    fits = after < long_runs.NODES_MAX
    return [
        ("10,000 messages: elements at most", f"{before:,} → {after:,}", "< 3,000", fits),
        changed("scrubbing: frame gap, p95", [[gap for gap, _ in turn] for turn in turns]),
        changed("scrubbing: main thread", [[work for _, work in turn] for turn in turns]),
    ]


def main() -> None:
    serving.SERVER = "benchmarks.support.playground_with_models"
    with both_checkouts() as sites, sync_playwright() as playwright:
        browser = launched(playwright)
        table(first_load(browser, sites[-1]))
        table(first_diagrams(browser, sites))
        if not ONLY_FIRST:
            table(large_run(browser, sites))
    print(f"load average {os.getloadavg()[0]:.1f}, CPUs {os.cpu_count()}")


if __name__ == "__main__":
    main()
