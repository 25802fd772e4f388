"""The pages of a published folder, which load Python only when they need it."""

import re
from collections.abc import Callable

from playwright.sync_api import Page, Route, expect

from tests.support.browser.stage import Stage, promised
from tests.support.published import FileServer

PYTHON = {"timeout": 90_000}
PYTHON_FILES = "**/python/*.bin"


def shows(page: Page, text: str) -> None:
    """The page has this run, with the digest that CPython gives it."""
    run, stage = promised(text), Stage(page)
    expect(stage.scrubber).to_have_attribute("max", str(len(run.events)), **PYTHON)
    stage.seek(1)  # the address has a digest only with a position
    expect(page).to_have_url(re.compile(f"#e=1&b={run.digest()[:8]}"))


def asked_for_python(folder: FileServer) -> bool:
    return any("/python/" in path for path in folder.asked)


def hold_python(page: Page) -> Callable[[], None]:
    """Python's downloads wait until the returned function is called."""
    held: list[Route] = []
    page.route(PYTHON_FILES, lambda route: held.append(route))  # noqa: PLW0108 (Playwright needs it)

    def release() -> None:
        page.route(PYTHON_FILES, lambda route: route.continue_())
        for route in held:
            route.continue_()

    return release


def expect_step(page: Page, title: str) -> None:
    expect(page.locator("#tour-heading")).to_have_text(title)
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
