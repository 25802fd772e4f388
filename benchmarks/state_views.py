"""What state views cost: this checkout and another one, measured in turn.

BASELINE=../parley-5b3d9629 ./dev bench benchmarks/state_views.py
"""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from statistics import median

from playwright.sync_api import Browser, sync_playwright

from benchmarks.support.browsing import Row, drawn, frames, table, visit
from benchmarks.support.long_runs import opened, scrub
from tests.support.chromium import launched
from tests.support.serving import ROOT, Site, static_root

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


def first_diagram_ms(browser: Browser, path: str, site: Site) -> float:
    with visit(browser) as page:
        page.goto(site.url + path)
        drawn(page)
        return float(page.evaluate("window.firstArrow"))


def scrubbing_p95_ms(browser: Browser, site: Site) -> float:
    with visit(browser) as page:
        opened(page, site.url + LONG_RUN)
        with frames(page) as gaps:
            scrub(page)
    return gaps[int(len(gaps) * 0.95)]


def compared(name: str, measure: Callable[[Site], float], sites: list[Site], turns: int) -> Row:
    results = [[measure(site) for site in sites] for _ in range(turns)]
    old, new = map(median, zip(*results, strict=True))
    return (name, f"{old:.1f} → {new:.1f} ms", f"× {new / old:.2f}", None)


def main() -> None:
    if "BASELINE" not in os.environ:
        sys.exit("Set BASELINE to the folder of the checkout to compare with.")
    with ExitStack() as stack:
        sites = []
        for root in (Path(os.environ["BASELINE"]).resolve(), ROOT):
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            sites.append(Site(static_root(folder / "static", root), folder / "log", root))
            stack.callback(sites[-1].stop)
        browser = launched(stack.enter_context(sync_playwright()))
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
