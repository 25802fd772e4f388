"""A page of another origin that frames Parley."""

import re
from collections.abc import Callable, Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from itertools import count
from pathlib import Path
from threading import Thread
from typing import Any

from playwright.sync_api import FrameLocator, Locator, Page

from tests.support.serving import ROOT, Site

Host = Callable[..., FrameLocator]
DOCS = (ROOT / "docs/sharing.md").read_text("utf-8")
SANDBOX = re.findall("`(allow-scripts [^`]*)`", DOCS)[0]


def serve_host(page: Page, site: Site, watch: Any, tmp_path: Path) -> Iterator[Host]:
    """For a fixture: `host(path, above="<p>…")` opens such a page, with a frame of 320 px."""
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        address = f"127.0.0.1:{server.server_port}"
        watch.origins.add(address)
        numbers = count()

        def show(path: str, above: str = "", size: tuple[int, int] = (320, 480)) -> FrameLocator:
            frame = (
                f'<iframe src="{site.url}{path}" width="{size[0]}" height="{size[1]}" '
                f'sandbox="{SANDBOX}"></iframe>'
            )
            html = f'<!doctype html><link rel="icon" href="data:,">{above}{frame}'
            name = f"{next(numbers)}.html"  # the browser would keep an earlier page of this name
            (tmp_path / name).write_text(html, "utf-8")
            page.goto(f"http://{address}/{name}")
            return page.frame_locator("iframe")

        yield show
        server.shutdown()


def opened_by(page: Page, control: Locator) -> Page:
    with page.context.expect_page() as opened:
        control.click()
    return opened.value
