"""Pictures of the stage: ./dev screenshots [--all | --readme | --manual]

Ten protocols that differ most, light and dark, in four windows, into var/screenshots/. With
--all: every page and panel besides. With --readme: the README's animations.
With --manual: the pictures of the tutorials, into docs/img/.
"""

from __future__ import annotations

import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))

from playwright.sync_api import (  # noqa: E402
    Browser,
    Page,
    ViewportSize,
    expect,
    sync_playwright,
)
from readme_animation import record_free_play, record_steps  # noqa: E402
from tutorial_pictures import take_tutorial_pictures  # noqa: E402

from protocols import preset  # noqa: E402
from tests.support.chromium import launched  # noqa: E402
from tests.support.serving import Site, static_root  # noqa: E402

WINDOWS: dict[str, ViewportSize] = {
    "laptop": {"width": 1366, "height": 768},
    "desktop": {"width": 1920, "height": 1080},
    "phone": {"width": 390, "height": 844},
    "phone-sideways": {"width": 844, "height": 390},
}
GENERALS = "byzantine-generals"
MERE_DROP = preset(GENERALS, "mere-drop").text


class Shot(NamedTuple):
    name: str
    text: str
    act: Callable[[Page], object] = Page.title
    sizes: tuple[str, ...] = tuple(WINDOWS)


def select(node: str) -> Callable[[Page], object]:
    return lambda page: page.locator(f'.dg-node[data-id="{node}"]').click()


def form(page: Page) -> None:
    select("2")(page)
    if (more := page.locator("#node-buttons [data-key=more]")).is_visible():
        more.click()
    page.locator("#actions [data-action=traitor]").click()


def menu_item(item: str) -> Callable[[Page], object]:
    return lambda page: page.locator(item).first.dispatch_event("click")


def share(page: Page) -> None:
    page.locator("#share").click()
    expect(page.get_by_alt_text("The picture that a chat shows")).to_be_visible(timeout=30_000)


def no_spoilers(page: Page) -> None:
    page.keyboard.press("5")
    page.keyboard.press("s")


def key(name: str) -> Callable[[Page], object]:
    return lambda page: page.keyboard.press(name)


STAGES = [
    Shot("mere-drop", MERE_DROP),
    Shot("blocked", preset("two-phase-commit", "blocked").text),
    Shot("raft", "raft/"),
    Shot("pbft", "pbft/"),
    Shot("last-lost", preset("two-generals", "last-lost").text),
    Shot("partition", preset("bully", "partition").text),
    Shot("gossip", preset("gossip", "half-a-call").text),
    Shot("payments", preset("payments", "failover").text),
    Shot("coffee-shop", preset("coffee-shop", "lost-payment-result").text),
    Shot("present", preset("orders", "four-gone").text, key("f")),
]
BESIDES = [
    Shot("catalogue", ""),
    Shot("seven", preset(GENERALS, "seven-generals").text, key("6")),
    Shot("beginning", MERE_DROP, key("Home"), ("laptop",)),
    Shot("no-spoilers", MERE_DROP, no_spoilers, ("laptop",)),
    Shot("eight", "bully/?n=8&seed=3&do=request:1:elect@0"),
    Shot("ten", f"{GENERALS}/?n=10&m=3&seed=1", sizes=("laptop",)),
    Shot("node", MERE_DROP, select("2")),
    Shot("node-form", MERE_DROP, form),
    Shot("help", MERE_DROP, key("?"), ("laptop",)),
    Shot("about", MERE_DROP, menu_item("#about-open")),
    Shot("log", MERE_DROP, menu_item("[data-tab=tab-log]")),
    Shot("scenarios", MERE_DROP, menu_item("#scenario-open")),
    Shot("share", MERE_DROP, share),
    Shot("sheet", MERE_DROP, menu_item("#sheet-open"), ("phone",)),
    Shot("bad-link", f"{GENERALS}/?n=44&do=drop:9~1.Order"),
    Shot("not-found", "byzantine-majors/"),
]


def main(arguments: list[str]) -> None:
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        # Without a public address, the lobby has no QR code.
        public = "https://parley.example" if arguments == ["--manual"] else ""
        site = Site(
            static_root(Path(folder) / "static"), Path(folder) / "log", PARLEY_PUBLIC=public
        )
        browser = launched(playwright)
        try:
            if arguments == ["--readme"]:
                record_free_play(browser, site.url, ROOT / "static" / "img" / "free-play.webp")
                record_steps(browser, site.url, ROOT / "docs" / "img" / "figure-8-steps.webp")
            elif arguments == ["--manual"]:
                take_tutorial_pictures(browser, site.url, ROOT / "docs" / "img")
            else:
                gallery(browser, site, STAGES + (BESIDES if arguments == ["--all"] else []))
        finally:
            browser.close()
            site.stop()


def gallery(browser: Browser, site: Site, shots: list[Shot]) -> None:
    folder = ROOT / "var" / "screenshots"
    for shot in shots:
        for size in shot.sizes:
            for scheme in ("light", "dark"):
                take(browser, site, shot, size, scheme, folder / f"{shot.name}-{size}-{scheme}.png")


def take(
    browser: Browser, site: Site, shot: Shot, size: str, scheme: str, target: Path
) -> None:  # fmt: skip
    phone = size.startswith("phone")
    person = browser.new_context(
        viewport=WINDOWS[size],
        has_touch=phone,
        is_mobile=phone,
        color_scheme=scheme,  # type: ignore[arg-type]
        reduced_motion="reduce",
    )
    page = person.new_page()
    page.goto(site.url + shot.text)
    if page.locator("#stage").count():
        expect(page.locator("#place")).to_contain_text(" of ", timeout=120_000)
        expect(page.locator("#loading")).to_be_hidden()
    # On a phone, a link with faults first shows their list.
    if page.locator('body[data-watch="list"]').count():
        page.locator("#watch-card").wait_for()
        page.keyboard.press("Escape")
    shot.act(page)
    target.parent.mkdir(parents=True, exist_ok=True)
    page.mouse.move(1, 1)
    page.wait_for_timeout(300)  # the minimap and the glossary come after the diagram
    page.screenshot(path=target, animations="disabled")
    person.close()
    print(target.relative_to(ROOT))


if __name__ == "__main__":
    main(sys.argv[1:])
