"""How soon Python is ready in the browser: `./dev bench benchmarks/python_start.py`.

`python -m benchmarks.python_start --against CHECKOUT` visits another checkout in turn with this
one. `--folders` adds what they have published, in that order. Times are medians from the start of
navigation: until Python is ready, and until its first answer, for which it has loaded Raft.
"""

from __future__ import annotations

import argparse
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final
from urllib.request import urlopen

from playwright.sync_api import Browser, Page, sync_playwright

from benchmarks.published_site import GzipHandler, first_visit
from tests.support.chromium import launched
from tests.support.published import FileServer
from tests.support.serving import ROOT, Site, static_root

RUN: Final = "raft/?n=3&seed=4711"
"""A published folder has no recording of it."""
WATCH: Final = """if (window === top) {
    window.seen = {};
    window.MessageChannel = class extends MessageChannel {
        constructor() {
            super();
            this.port1.addEventListener("message", ({ data }) => {
                seen[data.ready ? "ready" : "answer"] ??= performance.now() / 1000;
            });
        }
    };
}"""


def seconds(page: Page, url: str, name: str) -> dict[str, float]:
    page.goto("about:blank")
    page.goto(url)
    page.wait_for_function("() => seen.answer", polling=200)
    return {f"{name}: {moment}": time for moment, time in page.evaluate("seen").items()}


def visits(browser: Browser, url: str, *, on_wifi: bool) -> dict[str, float]:
    with first_visit(browser, on_wifi=on_wifi) as (page, _):
        page.add_init_script(WATCH)
        times = seconds(page, url, "10 Mbit/s" if on_wifi else "first visit")
        if on_wifi or url.startswith("file:"):
            return times
        page.wait_for_timeout(500)  # until the snapshot is stored
        return times | seconds(page, url, "second visit")


def compare(browser: Browser, name: str, urls: list[str], turns: int, *, on_wifi: bool) -> None:
    results = [[visits(browser, url, on_wifi=on_wifi) for url in urls] for _ in range(turns)]
    for row in results[0][0]:
        times = [median(one[row] for one in side) for side in zip(*results, strict=True)]
        ratio = f", × {times[1] / times[0]:.2f}" if len(times) > 1 else ""
        print(f"{name:<12}{row:<24}{' → '.join(f'{one:.2f}' for one in times)} s{ratio}")


def editor(root: Path, stack: ExitStack) -> str:
    scratch = Path(stack.enter_context(TemporaryDirectory()))
    site = Site(static_root(scratch / "static", root), scratch / "log", root)
    stack.callback(site.stop)
    urlopen(f"{site.url}sandbox/frame.html").close()  # a server packs the modules only once
    return f"{site.url}raft/edit/"


def saved_page(root: Path, stack: ExitStack) -> str:
    file = Path(stack.enter_context(TemporaryDirectory())) / "run.html"
    command = [sys.executable, "-m", "playground", "export", RUN, "--changes", "--output", file]
    subprocess.run(command, cwd=root, check=True)
    return file.as_uri()


def published(folder: Path, stack: ExitStack) -> str:
    host = FileServer(folder, handler=GzipHandler)
    stack.callback(host.stop)
    return host.url + RUN


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--against", type=Path)
    parser.add_argument("--folders", type=Path, nargs="+", default=[])
    parser.add_argument("--turns", type=int, default=3, help="with 10 Mbit/s there is one")
    options = parser.parse_args()
    roots = [options.against.resolve(), ROOT] if options.against else [ROOT]
    with ExitStack() as stack:
        pages = {
            "editor": [editor(root, stack) for root in roots],
            "saved page": [saved_page(root, stack) for root in roots],
            "folder": [published(folder, stack) for folder in options.folders],
        }
        browser = launched(stack.enter_context(sync_playwright()))
        for name, urls in pages.items():
            if urls:
                compare(browser, name, urls, options.turns, on_wifi=False)
            if urls and name != "saved page":
                compare(browser, name, urls, 1, on_wifi=True)


if __name__ == "__main__":
    main()
