"""Helpers for a page that plays a live run."""

import re

from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage, promised

RAFT = "/raft/?n=5&seed=1&live=1"
EXTENSIONS_MAX = 200
FAST_FORWARD = """{
    const [now, frame] = [performance.now.bind(performance), requestAnimationFrame];
    window.skippedMs = 0;
    performance.now = () => now() + skippedMs;
    window.requestAnimationFrame = (callback) => frame((time) => callback(time + skippedMs));
}"""
"""an init script; unlike Playwright's clock, it does not make the socket's timeouts expire"""


def play(page: Page, link: str = RAFT) -> None:
    """Opens a live link at the highest speed."""
    page.goto(link)
    expect(page.locator("#place")).to_contain_text("running")
    page.keyboard.type(">>>")


def pause(page: Page) -> None:
    """Pauses, and waits until the address has the playhead and the digest of the link's run."""
    stage = Stage(page)
    page.keyboard.press("k")
    expect(page.locator("#place")).to_contain_text("paused")
    stage.until(
        lambda: stage.place()[1] == f"e={stage.at()}&b={promised(stage.place()[0]).digest()[:8]}"
    )


def tick(page: Page) -> int:
    return int(re.findall(r"\d+", page.locator("#place").inner_text())[0])


def reach_tick(page: Page, wanted: int) -> None:
    Stage(page).until(lambda: tick(page) >= wanted)


def let_ticks_pass(stage: Stage, wanted: int) -> None:
    """Fast-forwards a playing page with FAST_FORWARD to that tick, or until the run is at rest."""

    def has_arrived() -> bool:
        if not (stage.traces() and stage.last()["done"]):
            return False
        last, heard = stage.last(), len(stage.traces())
        sizes = (one[1] if isinstance(one, list) else 1 for one in last["events"])
        length = last["keep"] + sum(sizes)
        count, drawn, text = stage.page.evaluate(
            """() => new Promise((done) => requestAnimationFrame(() =>
                done([Number(scrubber.value), Number(scrubber.max), place.textContent])))"""
        )
        if drawn != length or len(stage.traces()) > heard:
            return False
        at_rest = last["report"]["end"]["reason"] != "horizon" and count == length
        if at_rest or int(re.findall(r"\d+", text)[0]) >= wanted:
            return True
        if "paused" in text:  # at a harm
            stage.page.keyboard.press("k")
        stage.page.evaluate("skippedMs += 60_000")
        return False

    for _ in range(EXTENSIONS_MAX):
        heard = len(stage.traces())
        stage.until(lambda heard=heard: has_arrived() or len(stage.traces()) > heard)
        if has_arrived():
            return
    raise AssertionError(f"it never reached tick {wanted}")


def leader(page: Page) -> str:
    """Waits until Raft has a leader, and returns its id."""
    return page.locator(".dg-node").filter(has_text="leader").get_attribute("data-id") or ""


def changes(page: Page) -> list[str]:
    """The interventions in the address bar."""
    return Stage(page).place()[0].split("&do=")[1:]
