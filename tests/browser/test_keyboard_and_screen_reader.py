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


def press(page: Page, keys: str) -> None:
    for key in keys.split():
        page.keyboard.press(key)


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
    expect(page.get_by_role("log")).to_contain_text("Nothing more happens until you act")
    expect(page.get_by_role("log")).to_contain_text(causes)
    way_out = page.locator("#way-out").text_content()
    said = " ".join(heard(page))
    for sentence in (f"Broken: {reason}", causes, f"Press H for “{way_out}”."):
        assert said.count(sentence) == 1
    press(page, "Tab Tab Tab Enter")
    expect(page.locator("#way-out")).to_be_focused()
    page.keyboard.press("h")
    expect(page.locator("#way-out")).to_be_hidden()
    expect(page.locator("#play")).to_be_focused()


def test_a_few_keys_drop_a_chosen_message_and_undo_keeps_the_focus(page: Page):
    page.add_init_script("localStorage.setItem('parley.single-keys', 'off')")
    stage = Stage(page).open("/byzantine-generals/?n=4&m=1")
    press(page, "Tab Tab Enter")
    row = page.get_by_role("dialog").get_by_text("from Lieutenant 2 to Lieutenant 3")
    page.keyboard.type(row.inner_text().partition(".")[0])
    stage.after(lambda: press(page, "Enter Enter"))
    assert stage.text().endswith("do=drop:2~3.Order")
    page.locator("#undo").press("Enter")
    expect(page.locator("#undo")).to_be_disabled()
    expect(page.locator("#diagram")).to_be_focused()

    page.set_viewport_size({"width": 320, "height": 256})
    press(page, "Tab")
    expect(stage.head("0")).to_be_focused()
    expect(page.locator("#side-panel")).to_be_hidden()  # it would cover the head
    press(page, "Enter")
    expect(page.locator("#node-buttons").get_by_text("Crash")).to_be_in_viewport()


def test_the_result_is_announced_when_the_run_waits(page: Page):
    page.add_init_script(LISTEN)
    page.goto(f"/{GENERALS}")
    expect_place(page, "waiting")
    result = page.locator("#situation").text_content()
    expect(page.get_by_role("log")).to_contain_text(result)
    said = heard(page)
    assert (said[-1], said.count(result)) == (result, 1)
    page.keyboard.press("Home")
    expect(page.locator("#situation")).to_have_text("Nothing has happened yet.")
    expect(page.get_by_role("log")).to_contain_text("Paused")
    assert heard(page) == ["Paused at tick 0."]


def test_a_tour_announces_only_the_end_of_an_answer_and_focuses_the_next_step(page: Page):
    page.emulate_media(reduced_motion="no-preference")
    page.add_init_script(LISTEN)
    page.goto("/learn/raft-election/4")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    page.locator(".tour-option", has_text="new leader for term 2").press("Enter")
    expect(page.get_by_role("log")).to_contain_text("S3 leads term 2.")
    assert not [one for one in heard(page) if one.startswith("S2 leads term 1.")]
    press(page, "PageDown")
    expect(page.locator("#tour-heading")).to_be_focused()


def test_a_running_cluster_announces_no_routine_event_and_keeps_its_buttons(raft: Page):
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
        said = heard(raft)
        assert sum(one.startswith(f"{leader.upper()} {effect}") for one in said) == 1
        assert not [one for one in said if "heartbeat" in one or "RequestVote" in one]
    stage.head(leader).press("Enter")
    crash = stage.action("crash").element_handle()
    crash.focus()
    live.reach_tick(raft, live.tick(raft) + 3)
    assert crash.evaluate("button => button === document.activeElement")


def test_an_action_in_a_paused_run_is_announced_once(raft: Page):
    leader = live.leader(raft)
    live.pause(raft)
    Stage(raft).head(leader).focus()
    heard(raft)
    raft.keyboard.press("x")
    wait_for_changes(raft, 1)
    assert sum(f"{leader.upper()} crashes" in one for one in heard(raft)) == 1
