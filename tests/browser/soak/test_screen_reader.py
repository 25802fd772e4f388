"""A screen reader is spared the routine events of a run that plays."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser import live
from tests.support.browser.screen_reader import LISTEN, heard
from tests.support.browser.stage import Stage


def press(page: Page, keys: str) -> None:
    for key in keys.split():
        page.keyboard.press(key)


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
