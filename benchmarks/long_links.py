"""What a long link costs the server: `python -m benchmarks.long_links [SLUG …] [--minutes N]`.

Chromium opens free play with one action a minute at its last event, and waits for the story and the
state view. The server's processor time is divided by that of the bare simulation in a new process.
`--faults 3` has a crash with a restart, a partition that heals and a lasting crash in place of
these actions, and `--faults 0` has nothing.
`--embed` instead compares an embed at event 5 with `until=1000000` and with `until=100`.
The checkout in the folder `BASELINE`, if that is set, is measured in turn, and both open its free
play. Needs Linux.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from time import clock_gettime
from typing import Final

from playwright.sync_api import Page, sync_playwright

import protocols
from tests.support.chromium import launched
from tests.support.library.hour_of_play import MINUTE_TICKS, HourOfPlay
from tests.support.serving import Site, static_root

SLOWEST: Final = ("hotstuff", "token-ring", "nakamoto")
OPEN_MAX_MS: Final = 300_000
REST_MS: Final = 300
"""without work, after which the server has finished"""
BARE: Final = """import sys, time, protocols
protocols.parse(sys.argv[1].partition("?")[0])
began = time.process_time()
protocols.Run(protocols.parse(sys.argv[1])).finish()
print(time.process_time() - began)"""
FREE_PLAY: Final = "import sys, protocols; print(protocols.describe(sys.argv[1])['free_play'])"


def cpu_s(site: Site) -> float:
    """The clock that `clock_getcpuclockid` gives on Linux. It is finer than the times in /proc."""
    return clock_gettime(~site.pid << 3 | 2)


def peak_mb(site: Site) -> float:
    status = Path(f"/proc/{site.pid}/status").read_text()
    return int(status.partition("VmHWM:")[2].split()[0]) / 1e3


@contextmanager
def server_and_page() -> Iterator[tuple[Site, Page]]:
    with TemporaryDirectory() as folder, sync_playwright() as playwright:
        site = Site(static_root(Path(folder, "static")), Path(folder, "log"))
        try:
            yield site, launched(playwright).new_page(viewport={"width": 1366, "height": 768})
        finally:
            site.stop()


def opened(site: Site, page: Page, link: str, count: int) -> float:
    """The server's seconds, including what it does after the page has all that it shows."""
    page.goto("about:blank")
    began = cpu_s(site)
    page.goto(f"{site.url}{link}#e={count}")
    page.locator(f'#scrubber[aria-valuetext^="event {count} "]').wait_for(timeout=OPEN_MAX_MS)
    page.locator("#state-views:not([aria-busy]) svg").first.wait_for(state="attached")
    while True:
        before = cpu_s(site)
        page.wait_for_timeout(REST_MS)
        if cpu_s(site) - before < REST_MS / 1e5:
            return before - began


def measure(links: list[tuple[str, int]]) -> list[tuple[float, float, float]]:
    """For each link the seconds of the server and of a bare simulation, and the megabytes."""
    found = []
    with server_and_page() as (site, page):
        for link, count in links:
            embed, run = "embed/" * link.startswith("embed/"), link.removeprefix("embed/")
            # The first visit imports the protocol and fills the browser's cache.
            opened(site, page, embed + protocols.describe(run.partition("/")[0])["free_play"], 1)
            bare = 0 if embed else subprocess.check_output([sys.executable, "-c", BARE, run])
            found.append((opened(site, page, link, count), float(bare), peak_mb(site)))
    return found


def measure_in(checkout: str, links: list[tuple[str, int]]) -> list[list[float]]:
    """In a new process, so that no step of a protocol is cached."""
    command = [sys.executable, "-P", __file__, "--measure"]
    environment = os.environ | {"PYTHONPATH": "."}
    text = json.dumps(links).encode()
    return list(
        json.loads(subprocess.check_output(command, input=text, cwd=checkout, env=environment))
    )


def free_play(slug: str) -> protocols.Scenario:
    """That of the baseline, which would refuse a newer parameter."""
    command, checkout = [sys.executable, "-c", FREE_PLAY, slug], os.environ.get("BASELINE") or "."
    return protocols.parse(subprocess.check_output(command, cwd=checkout, text=True).strip())


def with_three_faults(scenario: protocols.Scenario) -> protocols.Scenario:
    first, *others = scenario.protocol.places
    by_tenth = {
        2: f"crash:{others[-1]}",
        3: f"recover:{others[-1]}",
        5: f"cut:{first}/{','.join(others)}",
        6: "heal",
        8: f"crash:{others[0]}",
    }
    for tenth, fault in by_tenth.items():
        scenario = scenario.add(f"{fault}@{scenario.until * tenth // 10 + 1}")
    return scenario


def links_of(options: argparse.Namespace) -> Iterator[tuple[str, int]]:
    for slug in options.slugs:
        scenario = free_play(slug)._replace(until=options.minutes * MINUTE_TICKS)
        if options.embed:
            for seed, until in ((2, 100), (3, 1_000_000)):
                yield f"embed/{scenario._replace(seed=seed, until=until).text}", 5
            continue
        if options.faults is None:
            scenario = scenario._replace(do=HourOfPlay(slug, options.minutes).scenario.do)
        elif options.faults:
            scenario = with_three_faults(scenario)
        yield scenario.text, len(protocols.Run(scenario).finish().events)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("slugs", nargs="*", default=SLOWEST, metavar="SLUG")
    parser.add_argument("--minutes", type=int, default=10)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--faults", type=int, choices=(0, 3))
    parser.add_argument("--embed", action="store_true")
    parser.add_argument("--measure", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.measure:
        print(json.dumps(measure(json.load(sys.stdin))))
        return 0
    links, checkouts = list(links_of(options)), [".", *filter(None, [os.environ.get("BASELINE")])]
    rounds = [{one: measure_in(one, links) for one in checkouts} for _ in range(options.rounds)]
    for checkout in checkouts:
        print(f"In {checkout}")
        rows = [
            [median(one[checkout][row][column] for one in rounds) for column in range(3)]
            for row in range(len(links))
        ]
        for (link, _), (server, bare, memory) in zip(links, rows, strict=True):
            scenario = protocols.parse(link.removeprefix("embed/"))
            ratio = f", {server / bare:.1f} bare simulations" if bare else ""
            cost = f"{server:.3f} s{ratio}; {memory:.0f} MB"
            print(f"  {scenario.slug} to tick {scenario.until:,}: {cost}")
        if not options.embed:
            print(f"  together: {sum(row[0] for row in rows) / sum(row[1] for row in rows):.1f}")
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
