"""A user breaks a run that plays. The page pauses at the harm, and a reload shows the same."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

import protocols
from tests.support.browser.live import RAFT, changes, leader, play, reach_tick, tick
from tests.support.browser.stage import Stage
from tests.support.library.player import Player
from tests.support.variants import in_long_soak

HARMS = ("Broken", "Lost", "Inconsistent")
WATCHED_TICKS = 40
USUAL = ("raft",)
WORDS_SEEN = {
    "raft": {"Broken", "Waiting"},
    "two-phase-commit": {"Broken"},
    "swim": {"Broken"},
    "payments": {"Waiting"},
    "lease": {"Waiting"},
}
"""Problems that the faults of these protocols must lead to."""
RELOAD_WHEN_STEADY = """async () => {
    const word = () => /^(Waiting|Stuck|Lost|Inconsistent|Broken)\\b/
        .exec(document.getElementById("situation").textContent)?.[0] ?? "";
    let [shown, since] = [word(), performance.now()];
    while (performance.now() - since < 700) {
        await new Promise(requestAnimationFrame);
        if (word() !== shown) [shown, since] = [word(), performance.now()];
    }
    location.reload();
    return { word: shown, plays: !document.getElementById("place").textContent.includes("paused") };
}"""
"""It reads the screen and reloads in one task, so the run cannot go on in between."""


def reload_and_compare(stage: Stage) -> dict:
    """Reloads, and returns the word and whether the run played just before."""
    page, before = stage.page, stage.changes()
    with page.expect_navigation():
        shown = page.evaluate(RELOAD_WHEN_STEADY)
    expect(page.locator("#place")).to_contain_text("paused")
    assert sorted(changes(page)) == before
    word = shown["word"] or "(?!Waiting|Stuck|Lost|Inconsistent|Broken)."
    expect(page.locator("#situation")).to_have_text(re.compile(f"^{word}"))
    return shown


def first_harm_tick(link: str) -> int | None:
    words_at_end_of_tick = {at: word for at, word, _ in Player(link).situations()}
    return next((at for at, word in words_at_end_of_tick.items() if word in HARMS), None)


def press_traitor(stage: Stage) -> bool:
    switches = stage.page.locator("#diagram .node-switch:not([hidden])")
    if stage.text().startswith("raft/"):
        switches = stage.switch(leader(stage.page))
    if switches.count():
        switches.first.dispatch_event("click")  # a narrow head shows it only after a tap
    return switches.count() > 0


def crash_nodes(stage: Stage) -> bool:
    """Crashes more than half of the nodes that can crash."""
    buttons = stage.page.locator("#diagram [data-control=crash]:not([hidden])")
    nodes = buttons.evaluate_all("buttons => buttons.map(button => button.dataset.node)")
    for node in nodes[len(nodes) // 2 :]:
        stage.head(node).press("x")
    return bool(nodes)


def drop_message(stage: Stage) -> bool:
    if "drop" not in protocols.describe(stage.text().split("/")[0])["menu"]:
        return False
    if not stage.page.locator(".dg-arrow").count():
        stage.page.keyboard.press("r")
    stage.page.locator(".dg-arrow").last.press("d")
    return True


def disturb_playing_run(page: Page, slug: str, fault: Callable[[Stage], bool]) -> str | None:
    """Returns the word that is on the screen afterwards; None if the protocol lacks the fault."""
    stage = Stage(page)
    page.goto(f"/{protocols.describe(slug)['free_play']}")
    expect(page.locator("#place")).to_contain_text(re.compile("running|waiting"))
    page.keyboard.type(">>>")

    def reach(wanted: int) -> None:
        """Waits for that tick, a pause, or the end of a run that has nothing left to do."""
        place = page.locator("#place")
        stage.until(lambda: tick(page) >= wanted or "running" not in place.inner_text())

    reach(12)
    page.keyboard.type("<<<")
    before = stage.changes()
    if not fault(stage):
        return None
    stage.until(lambda: stage.changes() != before)
    page.keyboard.type(">>>")
    stage.settle()
    reach(tick(page) + WATCHED_TICKS)
    page.keyboard.type("<<<<<")

    shown = reload_and_compare(stage)
    assert shown["plays"] == (shown["word"] not in HARMS)
    if shown["word"] in HARMS:
        assert tick(page) == first_harm_tick(stage.place()[0])
    return shown["word"]


@pytest.mark.parametrize(
    "slug", [*USUAL, *in_long_soak(*sorted(set(protocols.catalogue()) - set(USUAL)))]
)
def test_a_reload_shows_the_problem_of_a_run_that_played(person: Callable[..., Page], slug: str):
    words = set()
    for fault in (press_traitor, crash_nodes, drop_message):
        page = person()
        words.add(disturb_playing_run(page, slug, fault))
        page.close()
    assert words != {None}
    assert words >= WORDS_SEEN.get(slug, set())


def test_a_reload_does_not_bring_back_a_wait_that_has_ended(page: Page):
    stage = Stage(page)
    play(page, RAFT)
    first = leader(page)
    followers = [node for node in ("s1", "s2", "s3", "s4") if node != first][:3]
    for node in followers:
        stage.head(node).press("x")
    expect(page.locator("#situation")).to_contain_text("Waiting")
    stage.head(followers[0]).press("x")
    expect(page.locator("#situation")).not_to_contain_text("Waiting")
    assert reload_and_compare(stage) == {"word": "", "plays": True}


def break_raft(page: Page) -> Stage:
    stage = Stage(page)
    play(page, RAFT)
    stage.switch(leader(page)).click()
    expect(page.locator("#situation")).to_contain_text("Broken")
    expect(page.locator("#place")).to_contain_text("paused")
    return stage


def test_play_goes_on_after_a_break_and_a_reload_still_shows_it(page: Page):
    stage = break_raft(page)
    page.keyboard.press("k")
    reach_tick(page, tick(page) + WATCHED_TICKS)
    page.keyboard.press("r")
    reach_tick(page, tick(page) + WATCHED_TICKS)
    assert reload_and_compare(stage) == {"word": "Broken", "plays": True}


def test_a_reload_of_a_run_that_plays_shows_the_last_fault_and_the_last_repair(page):
    stage = Stage(page)
    play(page, RAFT)
    first = leader(page)
    follower = next(one for one in ("s1", "s2") if one != first)
    for node, told in ((follower, "is down"), (follower, "was down")):
        stage.head(node).press("x")
        expect(page.locator("#account")).to_contain_text(told)
        reach_tick(page, tick(page) + 30)
        page.reload()
        expect(page.locator("#place")).to_contain_text("paused")
        expect(page.locator("#account")).to_contain_text(told)
        page.keyboard.type("k>>>")
