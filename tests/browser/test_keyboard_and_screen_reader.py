"""Free play for people who mix the pointer with keys, or who listen to a screen reader."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser import live
from tests.support.browser.stage import Stage, situation_of

GENERALS = "byzantine-generals/?n=3&m=1&live=1"
# Collects what is added to the live regions that are switched on, as a screen reader would.
LISTEN = """window.heard = [];
const LIVE = "[aria-live], [role=status], [role=alert], [role=log]";
new MutationObserver((changes) => {
    if (document.readyState === "loading") return;
    for (const { target, addedNodes } of changes) {
        const region = target.closest(LIVE);
        const text = [...addedNodes].map((node) => node.textContent).join("").trim();
        if (!text || !region?.checkVisibility() || region.ariaLive === "off") continue;
        heard.push(text);
    }
}).observe(document, { childList: true, subtree: true });"""


def heard(page: Page) -> list[str]:
    """What was announced since the last call."""
    return list(page.evaluate("heard.splice(0)"))


def expect_place(page: Page, word: str) -> None:
    expect(page.locator("#place")).to_contain_text(word)


def wait_for_changes(page: Page, count: int) -> None:
    stage = Stage(page)
    stage.until(lambda: len(stage.listed()) == count)


@pytest.fixture
def raft(page: Page) -> Page:
    """Raft in free play with a leader, at the usual speed."""
    page.add_init_script(LISTEN)
    live.play(page)
    live.leader(page)
    page.keyboard.type("<<<")
    return page


def test_space_pauses_and_plays_after_a_click_on_any_button(raft: Page):
    stage, leader = Stage(raft), live.leader(raft)

    def crash() -> None:
        stage.seize(leader)
        stage.action("crash").click()

    request, undo = raft.locator("#usual-request").click, raft.locator("#undo").click
    for click, changes in ((request, 1), (crash, 2), (undo, 1)):
        click()
        wait_for_changes(raft, changes)
        for word in ("paused", "running"):
            raft.keyboard.press("Space")
            expect_place(raft, word)
        wait_for_changes(raft, changes)


def test_space_plays_after_a_click_has_dropped_a_message(page: Page):
    stage = Stage(page).open("/raft/")
    stage.seek(0)
    page.locator("#step-on").click()  # after a step, a fault does not start play
    stage.grasp(page.locator(".dg-arrow").first.get_attribute("data-name"))
    stage.after(stage.action("drop").click)
    page.keyboard.press("Space")
    expect(page.locator("#play")).to_have_accessible_name("Pause")
    expect(stage.menu).to_be_hidden()


def test_space_presses_a_button_that_the_keyboard_has_reached(raft: Page):
    raft.locator("#usual-request").click()
    wait_for_changes(raft, 1)
    for key in ("Tab", "Shift+Tab", "Space"):
        raft.keyboard.press(key)
    wait_for_changes(raft, 2)
    expect_place(raft, "running")


def test_a_violation_and_the_end_are_announced_once(page: Page):
    link = f"{GENERALS}&do=traitor:2:flip"
    reason, causes = situation_of(link)["text"], situation_of(link)["causes"]["text"]
    page.add_init_script(LISTEN)
    page.goto(f"/{link}")
    expect_place(page, "waiting")
    *_, broken, end = said = heard(page)
    assert broken == f"Broken: {reason} {causes}"
    assert end.startswith("Nothing more happens until you act")
    assert sum(reason in one for one in said) == 1


def test_the_result_is_announced_when_the_run_waits(page: Page):
    page.add_init_script(LISTEN)
    page.goto(f"/{GENERALS}")
    expect_place(page, "waiting")
    result = page.locator("#situation").text_content()
    said = heard(page)
    assert (said[-1], said.count(result)) == (result, 1)


def test_only_the_users_actions_are_announced_in_a_running_cluster(raft: Page):
    stage, leader = Stage(raft), live.leader(raft)
    raft.keyboard.type(">>>")
    live.reach_tick(raft, live.tick(raft) + 5)
    raft.keyboard.type("<<<")
    heard(raft)
    stage.head(leader).focus()
    for count, effect in enumerate(("crashes", "restarts"), start=1):
        raft.keyboard.press("x")
        wait_for_changes(raft, count)
        live.reach_tick(raft, live.tick(raft) + 5)
        # On a slow machine the page may also say that the run goes back.
        (said,) = [one for one in heard(raft) if "past" not in one]
        assert said.startswith(f"{leader.upper()} {effect}")


def test_an_action_in_a_paused_run_is_announced_once(raft: Page):
    leader = live.leader(raft)
    live.pause(raft)
    Stage(raft).head(leader).focus()
    heard(raft)
    raft.keyboard.press("x")
    wait_for_changes(raft, 1)
    assert sum(f"{leader.upper()} crashes" in one for one in heard(raft)) == 1
