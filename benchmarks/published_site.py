"""A published folder beside the server, both with gzip: `./dev bench benchmarks/published_site.py`.

`python -m benchmarks.published_site [--folder FOLDER] [--turns N] [--clicks N]` uses a folder that
is already published. Both sides are measured in turn, with Raft's free play unless a row names
another page. The host is Python's file server with gzip, over HTTP/1.1.
"""

from __future__ import annotations

import argparse
import gzip
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import cache, partial
from io import BytesIO
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any, Final

from playwright.sync_api import Browser, Page, sync_playwright

from benchmarks.clicks import CLICK
from benchmarks.first_visit import WIFI
from benchmarks.free_play import CLICK_PAUSE_MS
from benchmarks.stage import Load
from benchmarks.support.browsing import Row, drawn, table, visit
from protocols import describe
from tests.support.chromium import launched
from tests.support.published import FileServer, Handler, run_publish
from tests.support.serving import Site, static_root

FREE_PLAY: Final = describe("raft")["free_play"]
PRESET: Final = next(one["query"] for one in describe("raft")["presets"] if "8" in one["name"])
BYTES_MAX_KB: Final = 250
TIMES_MAX: Final = 1.5
FOLDER_MAX_MB: Final = 60
PYTHON_MS: Final = 120_000
CRASH: Final = '.node-control[data-node="s2"]'


@cache
def gzipped(file: Path) -> bytes:
    return gzip.compress(file.read_bytes(), 6)


class GzipHandler(Handler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def send_head(self) -> Any:
        file = Path(self.translate_path(self.path))
        file = file / "index.html" if file.is_dir() else file
        if file.suffix == ".bin" or not file.is_file():
            return super().send_head()
        self.send_response(200)
        self.send_header("Content-Type", self.guess_type(file))
        self.send_header("Content-Encoding", "gzip")
        self.send_header("Content-Length", str(len(gzipped(file))))
        self.end_headers()
        return BytesIO(gzipped(file))


@contextmanager
def first_visit(browser: Browser, *, on_wifi: bool = False) -> Iterator[tuple[Page, Load]]:
    with visit(browser) as page:
        page.set_default_timeout(PYTHON_MS)
        cdp, load = page.context.new_cdp_session(page), Load()
        cdp.send("Network.enable")
        cdp.send("Network.setExtraHTTPHeaders", {"headers": {"Accept-Encoding": "gzip"}})
        if on_wifi:
            cdp.send("Network.emulateNetworkConditions", WIFI)
        cdp.on("Network.responseReceived", load.answered)
        cdp.on("Network.loadingFinished", load.finished)
        cdp.on("Network.webSocketFrameReceived", load.framed)
        yield page, load


def kilobytes(browser: Browser, link: str, root: str) -> float:
    """All that the page loads except Python, so also what arrives just after the diagram."""
    with first_visit(browser) as (page, load):
        page.goto(root + link)
        drawn(page)
        page.wait_for_timeout(500)
        files = sum(size for key, size in load.sizes.items() if "/python/" not in load.urls[key])
        return (files + load.socket) / 1000


def first_diagram_ms(browser: Browser, link: str, root: str, *, on_wifi: bool) -> float:
    with first_visit(browser, on_wifi=on_wifi) as (page, _):
        page.goto(root + link)
        drawn(page)
        return float(page.evaluate("window.firstArrow"))


def first_change_s(page: Page, root: str) -> float:
    """From opening the page to the effect of a click that is made as early as possible."""
    began = time.monotonic()
    page.goto(root + FREE_PLAY)
    page.locator(CRASH).click()
    page.locator("#account [data-changes]").wait_for(state="attached")
    return time.monotonic() - began


def click_ms(page: Page) -> float:
    """The other side's page is paused meanwhile."""
    page.keyboard.press("k")
    page.wait_for_timeout(CLICK_PAUSE_MS)
    milliseconds = float(page.evaluate(CLICK, CRASH))
    page.keyboard.press("k")
    return milliseconds


def ratio(name: str, measure: Callable[[Any], float], sides: list[Any], turns: int) -> Row:
    results = [[measure(side) for side in sides] for _ in range(turns)]
    server, folder = map(median, zip(*results, strict=True))
    value = f"{server:.0f} → {folder:.0f} ms, × {folder / server:.2f}"
    return (name, value, f"≤ × {TIMES_MAX}", folder <= TIMES_MAX * server)


def first_diagrams(browser: Browser, roots: list[str], turns: int) -> Iterator[Row]:
    for name, link in (("free play", FREE_PLAY + "#e=40"), ("a preset", PRESET)):
        server, folder = (kilobytes(browser, link, root) for root in roots)
        value = f"{server:.0f} → {folder:.0f} KB"
        yield (f"bytes, {name}", value, f"≤ {BYTES_MAX_KB} KB", folder <= BYTES_MAX_KB)
        for network, on_wifi in (("", False), (", 10 Mbit/s, 30 ms", True)):
            measure = partial(first_diagram_ms, browser, link, on_wifi=on_wifi)
            yield ratio(f"first diagram, {name}{network}", measure, roots, turns)


def changes(browser: Browser, roots: list[str], clicks: int) -> Iterator[Row]:
    with first_visit(browser) as (server, _), first_visit(browser) as (folder, _):
        for name in ("first visit", "second visit"):
            seconds = first_change_s(folder, roots[1])
            yield (f"until Python is ready, {name}", f"{seconds:.1f} s", "", None)
        first_change_s(server, roots[0])
        for page in (server, folder):
            page.keyboard.press("k")
        yield ratio("a click, once Python is ready", click_ms, [server, folder], clicks)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--folder", type=Path)
    parser.add_argument("--turns", type=int, default=11, help="for each first diagram")
    parser.add_argument("--clicks", type=int, default=40)
    options = parser.parse_args()
    with ExitStack() as stack:
        scratch = Path(stack.enter_context(TemporaryDirectory()))
        folder = options.folder or scratch / "site"
        if not options.folder:
            run_publish(folder).check_returncode()
        size_mb = sum(one.stat().st_size for one in folder.rglob("*") if one.is_file()) / 1e6
        server = Site(static_root(scratch / "static"), scratch / "log")
        stack.callback(server.stop)
        host = FileServer(folder, handler=GzipHandler)
        stack.callback(host.stop)
        browser, roots = launched(stack.enter_context(sync_playwright())), [server.url, host.url]
        rows: list[Row] = [
            ("the folder", f"{size_mb:.1f} MB", f"< {FOLDER_MAX_MB} MB", size_mb < FOLDER_MAX_MB),
            *first_diagrams(browser, roots, options.turns),
            *changes(browser, roots, options.clicks),
        ]
    print(f"server → folder; medians of {options.turns} visits and {options.clicks} clicks")
    table(rows)
    return int(any(met is False for *_, met in rows))


if __name__ == "__main__":
    raise SystemExit(main())
