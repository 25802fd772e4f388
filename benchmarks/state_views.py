"""What state views cost: this checkout and another one, measured in turn.

BASELINE=../parley-5b3d9629 ./dev bench benchmarks/state_views.py
"""

from __future__ import annotations

import subprocess
import sys
from functools import partial

from playwright.sync_api import Browser, sync_playwright

from benchmarks.support.baseline import both_checkouts, compared
from benchmarks.support.browsing import first_diagram_ms, frames, table, visit
from benchmarks.support.long_runs import opened, scrub
from tests.support.chromium import launched
from tests.support.serving import Site

COMMANDS = (f"&do=request:s1:submit:command={'abcde'[n % 5]}@{10 + 21 * n}" for n in range(100))
LONG_RUN = f"raft/?n=5&until=3000&do=fire:s1.election@2{''.join(COMMANDS)}"
STREAM = f"""
client = protocols.frontends.stage.Revisions()
client.open(protocols.parse("{LONG_RUN}"))
while not client.stream.done:
    client.stream.turn(500)
"""
SEARCH = """
link = "paxos/?do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@0"
protocols.explore(protocols.parse(link), {}, timeouts_max=0)
"""
PAGES = ("byzantine-generals/", "raft/", "pbft/", "payments/")


def processor_ms(code: str, site: Site) -> float:
    """The time of Python code in a new process of the site's checkout, without imports."""
    before = "import time, protocols.frontends.stage; protocols.get('raft'); protocols.get('paxos')"
    timed = f"{before}\nstart = time.process_time(){code}print(time.process_time() - start)"
    return 1000 * float(subprocess.check_output([sys.executable, "-c", timed], cwd=site.root))


def scrubbing_p95_ms(browser: Browser, site: Site) -> float:
    with visit(browser) as page:
        opened(page, site.url + LONG_RUN)
        with frames(page) as gaps:
            scrub(page)
    return gaps[int(len(gaps) * 0.95)]


def main() -> None:
    with both_checkouts() as sites, sync_playwright() as playwright:
        browser = launched(playwright)
        table([
            compared("Raft with 100 commands, as frames", partial(processor_ms, STREAM), sites, 5),
            compared("an exhaustive search of Paxos", partial(processor_ms, SEARCH), sites, 3),
            compared("scrubbing that run, p95", partial(scrubbing_p95_ms, browser), sites, 3),
            *(
                compared(f"diagram of {path}", partial(first_diagram_ms, browser, path), sites, 9)
                for path in PAGES
            ),
        ])  # fmt: skip


if __name__ == "__main__":
    main()
