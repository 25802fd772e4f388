"""A real Chromium in front of a real Daphne.

journeys/ has the jobs of users, which `./dev check --all` runs unless they have the marker `soak`.
soak/ has the races, layouts and rare cases that only `./dev soak` runs.
"""

import asyncio
import re
from collections.abc import Callable, Generator, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from axe_playwright_python.base import AxeResults
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import (
    Browser,
    BrowserContext,
    Page,
    expect,
    sync_playwright,
)

from scripts.local_servers import MissingProgram
from tests.support.browser.labels import can_judge
from tests.support.browser.profiles import KeptProfile, ProfilePool, Profiles
from tests.support.browser.python_start import hold_machine_code, load_snapshot, save_snapshot
from tests.support.chromium import (
    PATIENCE_MS,
    PYTHON_START_MS,
    chromium_path,
    cpu_saving_arguments,
    launched,
)
from tests.support.published import FileServer
from tests.support.serving import Site, once

COLOUR_RULES = ["color-contrast", "link-in-text-block"]
# axe leaves out some rules of these levels by default, such as the experimental ones.
WCAG_AA_TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22a", "wcag22aa"]

PLAYWRIGHT_LOOP = pytest.StashKey[asyncio.AbstractEventLoop]()

expect.set_options(timeout=PATIENCE_MS)


def resume_playwright(config: pytest.Config) -> None:
    """Playwright marks its event loop as running between its calls too, and then no asynchronous
    test could run in this process. So the mark is set only while a test of this folder runs."""
    asyncio._set_running_loop(config.stash.get(PLAYWRIGHT_LOOP, None))


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    resume_playwright(item.config)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown() -> Generator[None]:
    try:
        return (yield)
    finally:
        asyncio._set_running_loop(None)


@dataclass
class Watch:
    """What the browser complained about; a test that means it says `watch.allow(pattern)`."""

    origins: set[str] = field(default_factory=set)
    complaints: list[str] = field(default_factory=list)
    allowed: list[str] = field(default_factory=list)

    def allow(self, pattern: str) -> None:
        self.allowed.append(pattern)

    def hear(self, sentence: str) -> None:
        self.complaints.append(sentence)

    def visit(self, url: str) -> None:
        parts = urlsplit(url)
        if parts.scheme in ("http", "https", "ws", "wss") and parts.netloc not in self.origins:
            self.hear(f"asked a third party: {url}")

    def follow(self, page: Page) -> None:
        page.on("pageerror", lambda error: self.hear(f"uncaught: {error.stack or error}"))
        page.on("request", lambda request: self.visit(request.url))
        page.on("websocket", lambda socket: self.visit(socket.url))
        page.on("console", self.read)

    def read(self, message: Any) -> None:
        if message.type in ("error", "warning"):
            self.hear(f"console {message.type}: {message.text}")

    def left(self) -> list[str]:
        return [c for c in self.complaints if not any(re.search(p, c) for p in self.allowed)]


@pytest.fixture(scope="session")
def browser(pytestconfig: pytest.Config) -> Iterator[Browser]:
    if not chromium_path():
        raise MissingProgram("Chromium")
    with sync_playwright() as playwright:
        browser = launched(playwright, cpu_saving_arguments(playwright))
        pytestconfig.stash[PLAYWRIGHT_LOOP] = asyncio.get_running_loop()
        yield browser
        resume_playwright(pytestconfig)
        browser.close()


@pytest.fixture(scope="session")
def ears() -> Watch:
    """One pair for all pages: the one that is kept from test to test speaks to it too."""
    return Watch()


@pytest.fixture
def watch(ears: Watch) -> Iterator[Watch]:
    """Fails the test at its end for whatever the browser complained about."""
    ears.complaints.clear()
    ears.allowed.clear()
    yield ears
    assert not ears.left(), "the browser complained:\n" + "\n".join(ears.left())


@pytest.fixture(scope="session")
def pool(browser: Browser, ears: Watch) -> ProfilePool:
    return ProfilePool(lambda options: watched_context(browser, ears, options))


@pytest.fixture
def profile(pool: ProfilePool, site: Site, watch: Watch) -> Iterator[Profiles]:
    """`profile(color_scheme="dark")`: one more person with a browser of their own."""
    watch.origins.add(urlsplit(site.url).netloc)
    yield lambda **options: pool.take({"base_url": site.url, **options})
    pool.take_back_all()


def watched_context(browser: Browser, watch: Watch, options: dict[str, Any]) -> BrowserContext:
    context = browser.new_context(**options)
    context.set_default_timeout(PATIENCE_MS)
    context.on("page", watch.follow)
    return context


def new_profile(
    browser: Browser, site: Site, watch: Watch, options: dict[str, Any]
) -> BrowserContext:
    watch.origins.add(urlsplit(site.url).netloc)
    return watched_context(browser, watch, {"base_url": site.url, **options})


@pytest.fixture
def person(profile: Profiles) -> Callable[..., Page]:
    """`person(color_scheme="dark")`: a page of a profile of its own."""
    return lambda **options: profile(**options).new_page()


@pytest.fixture
def page(person: Callable[..., Page]) -> Page:
    """A page of somebody new: `page.goto("/bully/")`."""
    return person()


def profile_with_python(browser: Browser, watch: Watch, url: str, snapshot: Path) -> KeptProfile:
    """Python has started in it before. Only one test process pays for that, and leaves the
    sandbox's snapshot in the folder `snapshot` for the others."""
    watch.origins.add(urlsplit(url).netloc)
    watch.complaints.clear()
    kept = KeptProfile(watched_context(browser, watch, {"base_url": url}))
    kept.context.set_default_timeout(PYTHON_START_MS)
    hold_machine_code(kept.blank_page)
    page = kept.context.new_page()
    once(snapshot, lambda folder: save_snapshot(page, folder))
    load_snapshot(page, snapshot)
    kept.close_pages()
    assert not watch.complaints, "the browser complained at Python's first start"
    return kept


@pytest.fixture(scope="session")
def python_profile(browser: Browser, shared_site: Site, ears: Watch, builds: Path) -> KeptProfile:
    return profile_with_python(browser, ears, shared_site.url, builds / "site-snapshot")


@pytest.fixture
def python_page(python_profile: KeptProfile, watch: Watch) -> Iterator[Page]:
    """A page for tests that run Python in the browser, with an empty localStorage."""
    python_profile.clear("local_storage")
    yield python_profile.context.new_page()
    python_profile.close_pages()


@pytest.fixture(scope="session")
def shared_folder(published: Path) -> Iterator[FileServer]:
    server = FileServer(published)
    yield server
    server.stop()


@pytest.fixture
def folder(shared_folder: FileServer, watch: Watch) -> Iterator[FileServer]:
    """The published folder under a sub-path of a plain file server. A 404 fails the test, and so
    does a request to any other host, also to Parley's server."""
    shared_folder.asked.clear()
    shared_folder.missing.clear()
    before, watch.origins = watch.origins, {urlsplit(shared_folder.url).netloc}
    yield shared_folder
    watch.origins = before | watch.origins
    assert not shared_folder.missing


@pytest.fixture(scope="session")
def folder_profile(
    browser: Browser, shared_folder: FileServer, ears: Watch, builds: Path
) -> KeptProfile:
    shared_folder.missing.clear()
    kept = profile_with_python(browser, ears, shared_folder.url, builds / "folder-snapshot")
    assert not shared_folder.missing
    return kept


@pytest.fixture
def folder_page(folder_profile: KeptProfile, folder: FileServer) -> Iterator[Page]:
    """A page with an empty localStorage. Paths have no first slash: `goto("raft/?n=3")`."""
    folder_profile.clear("local_storage")
    yield folder_profile.context.new_page()
    folder_profile.close_pages()


@pytest.fixture(scope="session")
def ruler(browser: Browser, shared_site: Site, ears: Watch) -> Page:
    """A page in which layouts are judged; it shows nothing."""
    return can_judge(new_profile(browser, shared_site, ears, {}).new_page())


@pytest.fixture
def accessible(request: pytest.FixtureRequest) -> Callable[..., None]:
    """`accessible(page)`: no rule of axe is violated in the page as it stands, or in a part.
    The rules are axe's defaults and all that it has for WCAG 2.2 A and AA.

    `colours=True`: only those rules that another colour scheme could break; so it is in the dark
    half of a test that runs in the light, too."""
    axe = Axe()
    call = getattr(request.node, "callspec", None)
    dark = call is not None and "dark" in (call.params.get("scheme"), call.params.get("dress"))

    def check(page: Page, part: str | None = None, *, colours: bool = dark) -> None:
        if not page.evaluate("'axe' in window"):
            page.evaluate(axe.axe_script)
        options: dict[str, Any] = {"resultTypes": ["violations"]}
        if colours:
            options["runOnly"] = COLOUR_RULES
        else:
            rules = page.evaluate("tags => axe.getRules(tags).map(one => one.ruleId)", WCAG_AA_TAGS)
            options["rules"] = {rule: {"enabled": True} for rule in rules}
        found = AxeResults(
            page.evaluate("([part, how]) => axe.run(part ?? document, how)", [part, options])
        )
        assert found.violations_count == 0, found.generate_report()

    return check
