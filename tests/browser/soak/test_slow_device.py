"""Python in the browser does its work on a device that is ten times slower."""

import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from threading import Event, Thread
from time import sleep

import pytest
from playwright.sync_api import Browser, expect

from playground.features.pages.source_files import library_source
from tests.support.own_file.source_links import source_fragment
from tests.support.variants import in_long_soak

SLOWDOWN = 10
RUNNING_SECONDS = 0.01
SLOW_PATIENCE_MS = 600_000


@contextmanager
def slowed(browser: Browser) -> Iterator[None]:
    """Suspends all of this Chromium's processes for most of the time. DevTools' throttling would
    slow only a page's main thread, and not the worker in which Python runs."""
    processes = browser.new_browser_cdp_session().send("SystemInfo.getProcessInfo")["processInfo"]
    (group,) = {os.getpgid(one["id"]) for one in processes if one["type"] == "browser"}
    assert group != os.getpgrp(), "Playwright gives Chromium a process group of its own"
    ended = Event()

    def throttle() -> None:
        while not ended.wait(RUNNING_SECONDS):
            os.killpg(group, signal.SIGSTOP)
            sleep(RUNNING_SECONDS * (SLOWDOWN - 1))
            os.killpg(group, signal.SIGCONT)

    thread = Thread(target=throttle)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


@pytest.mark.timeout(900)
@pytest.mark.parametrize("visit", ["later", *in_long_soak("first")])
def test_a_link_with_edited_raft_opens(request, browser, visit):
    page = request.getfixturevalue("page" if visit == "first" else "python_page")
    source = library_source("raft")
    files = {path: f"{text}# edited\n" for path, text in source["files"].items()}
    link = f"/raft/edit/{source_fragment({'main': source['main'], 'files': files})}"
    status = page.locator("#source-status")
    with slowed(browser):
        page.goto(link, timeout=SLOW_PATIENCE_MS)
        ended = page.locator("#source-status:is([data-state=holds], [data-state=broken])")
        ended.wait_for(state="attached", timeout=SLOW_PATIENCE_MS)
    expect(status).to_contain_text("No errors")
    expect(page.locator(".dg-node").first).to_be_visible()
    expect(page.locator("#code-mistake")).to_be_hidden()
