"""How soon the editor runs code in the browser, and whether that code can hold up the page.

With `BASELINE=../parley-93925c3b` it measures only the starts, in turn with that checkout.
"""

from __future__ import annotations

import os
import statistics
import tempfile
from contextlib import ExitStack
from pathlib import Path
from urllib.parse import urljoin, urlsplit

from playwright.sync_api import Page, sync_playwright

from benchmarks.support.baseline import both_checkouts, compared
from benchmarks.support.browsing import Row, drawn, serving, table, visit
from tests.support.browser.misbehaving_protocols import MISBEHAVIOUR, shared_link, with_handler
from tests.support.chromium import launched
from tests.support.serving import Site

VISITS = 7
SETTLE_MS = 1_000
WAIT_MS = 120_000
FIRST_S, LATER_S, RESPONSE_MS = 7.0, 1.5, 100
# Protocols whose runs the page draws, at least until a limit stops them.
HEAVY = {
    "sends that double": "self.send('server', Add(), why='again')\n" * 2,
    "4,000 sends at once": "for _ in range(4000): self.send('server', Add(), why='again')",
    "250 sends at once": "for _ in range(250): self.send('server', Add(), why='again')",
    "long texts": "self.send('server', Add(), why='again ' * 1500)",
}
# Times by the page's clock. Long tasks count from the first request to Python, not from page load.
WATCH = """if (window === top) {
    window.seen = { longest: 0 };
    new MutationObserver(() => {
        if (!seen.editor && document.querySelector("#source *")) seen.editor = Date.now();
    }).observe(document, { childList: true, subtree: true });
    window.MessageChannel = class extends MessageChannel {
        constructor() {
            super();
            this.port1.addEventListener("message", ({ data }) => {
                if (data.ready) seen.ready ??= performance.now();
                else if (data.includes('"report":')) setTimeout(() => { seen.run ??= Date.now(); });
            });
        }
    };
    new PerformanceObserver((tasks) => tasks.getEntries().forEach(({ startTime, duration }) => {
        if (startTime > seen.ready) seen.longest = Math.max(seen.longest, duration);
    })).observe({ type: "longtask" });
}"""
ENDED = "() => seen.run || document.querySelector('#source-status[data-state=broken]')"


def main() -> None:
    if "BASELINE" in os.environ:
        compare_starts()
    else:
        measure_alone()
    print(f"{os.cpu_count()} cores, load {os.getloadavg()[0]:.1f}")


def compare_starts() -> None:
    with both_checkouts() as sites, sync_playwright() as playwright, ExitStack() as stack:
        browser = launched(playwright)
        pages = {site.url: watched(stack.enter_context(visit(browser))) for site in sites}

        def first_run_ms(site: Site) -> float:
            return open_editor(pages[site.url], site.url)[1] * 1000

        table([compared("click to Python's run, first visit", first_run_ms, sites, 1)])
        table([compared("click to Python's run, later", first_run_ms, sites, VISITS)])


def measure_alone() -> None:
    with tempfile.TemporaryDirectory() as folder, serving(Path(folder)) as site:  # noqa: SIM117
        with sync_playwright() as playwright, visit(launched(playwright)) as page:
            table(start_times(watched(page), site.url))
            codes = {name: code for name, (code, _) in MISBEHAVIOUR.items()} | HEAVY
            for name, code in codes.items():
                table([longest_task(page, site.url, name, code)])


def watched(page: Page) -> Page:
    page.set_default_timeout(WAIT_MS)
    page.add_init_script(WATCH)
    return page


def start_times(page: Page, url: str) -> list[Row]:
    editor, first = open_editor(page, url)
    later = statistics.median(open_editor(page, url)[1] for _ in range(VISITS))
    return [
        ("click to editor, first visit", f"{editor:.2f} s", "", None),
        ("click to Python's run, first visit", f"{first:.2f} s", f"< {FIRST_S} s", first < FIRST_S),
        ("click to Python's run, later", f"{later:.2f} s", f"< {LATER_S} s", later < LATER_S),
    ]


def open_editor(page: Page, url: str) -> tuple[float, float]:
    """Seconds from the click to the editor, and to the first run that the browser has computed."""
    page.goto(urljoin(url, "/raft/"))
    drawn(page)
    page.wait_for_timeout(SETTLE_MS)
    clicked = page.locator("[data-edit]").evaluate("link => (link.click(), Date.now())")
    page.wait_for_function("() => window.seen?.run", polling=200)
    seen = page.evaluate("seen")
    page.goto(urljoin(url, "/privacy/"))  # or Python would compete with the next measurement
    return (seen["editor"] - clicked) / 1000, (seen["run"] - clicked) / 1000


def longest_task(page: Page, url: str, name: str, code: str) -> Row:
    page.goto(f"{url}/privacy/")
    page.goto(url + shared_link(page, with_handler(code, urlsplit(url).port or 0)))
    page.wait_for_function(ENDED, polling=200)
    page.wait_for_timeout(500)
    longest = page.evaluate("seen.longest")
    shown = f"{longest:.0f} ms" if longest else "< 50 ms"  # browsers report no shorter task
    return (f"longest task: {name}", shown, f"< {RESPONSE_MS} ms", longest < RESPONSE_MS)


if __name__ == "__main__":
    main()
