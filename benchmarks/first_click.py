"""The first click in a scenario, which continues it as free play, against another checkout.

BASELINE=../parley-f84c88df ./dev bench benchmarks/first_click.py
"""

from __future__ import annotations

from functools import partial
from typing import Final

from playwright.sync_api import Browser, sync_playwright

from benchmarks.support.baseline import both_checkouts, compared
from benchmarks.support.browsing import table, visit
from tests.support.chromium import launched
from tests.support.serving import Site

TURNS: Final = 9
READING_MS: Final = 600
CRASHED: Final = {"raft/": "s3", "paxos/": "a1", "pbft/": "2", "two-phase-commit/": "p2"}
"""the node, by the address of a protocol's first scenario"""

# The task after the frame that shows the crash follows the browser's painting.
CLICK: Final = """async (node) => {
    const began = performance.now();
    document.querySelector(`.node-control[data-node="${node}"]`).click();
    while (!document.querySelector(`.dg-node[data-id="${node}"][data-status="down"]`))
        await new Promise(requestAnimationFrame);
    return scheduler.postTask(() => performance.now() - began, { priority: "user-blocking" });
}"""


def first_click_ms(browser: Browser, path: str, site: Site) -> float:
    with visit(browser) as page:
        page.goto(site.url + path)
        page.locator("#why-panel:not([aria-busy])").wait_for()
        page.wait_for_timeout(READING_MS)
        return float(page.evaluate(CLICK, CRASHED[path]))


def main() -> None:
    with both_checkouts() as sites, sync_playwright() as playwright:
        measure = partial(first_click_ms, launched(playwright))
        table([compared(path, partial(measure, path), sites, TURNS) for path in CRASHED])


if __name__ == "__main__":
    main()
