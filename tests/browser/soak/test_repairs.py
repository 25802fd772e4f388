"""Break free play, then repair it with a parameter: the faults stay, wherever it runs."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.lesson import Class, Profile, start_free_play
from tests.support.browser.live import changes
from tests.support.browser.stage import Stage
from tests.support.chromium import PYTHON_START_MS


@pytest.fixture
def stage(person: Callable[..., Page]) -> Stage:
    """Free play opens paused."""
    return Stage(person(reduced_motion="reduce", viewport={"width": 1366, "height": 768}))


def fill_in(page: Page, name: str, value: str | bool) -> None:
    page.locator("#parameters-open").click()
    if isinstance(value, bool):
        page.locator(f"#p-{name}").set_checked(value)
    else:
        page.locator(f"#p-{name}").fill(value)
        page.keyboard.press("Tab")


def still_applies(stage: Stage, *faults: str) -> None:
    assert set(faults) <= set(changes(stage.page))
    for fault in faults:
        expect(stage.row(fault)).not_to_contain_text("no effect")
    expect(stage.page.locator("#lost-changes")).to_be_hidden()
    expect(stage.page.locator(".property.broken")).to_have_count(0)


def test_fixing_a_deliberate_bug_keeps_the_faults_and_the_length(stage: Stage):
    stage.open("/raft/?n=3&mutation=forgets-vote&live=1&until=40&do=crash:s1@45")
    stage.page.keyboard.press("End")
    stage.page.keyboard.press("k")
    stage.until(lambda: stage.last()["until"] > 45 and stage.last()["done"])
    stage.page.keyboard.press("k")
    stage.page.locator("#scenario-card").get_by_role("button", name="Fix the bug").click()
    stage.until(lambda: "mutation" not in stage.text())
    stage.settle().page.keyboard.press("End")
    still_applies(stage, "crash:s1@45")


def test_python_in_the_browser_keeps_and_names_faults_too(python_page: Page):
    page = python_page
    page.goto("/byzantine-generals/edit/?n=5&live=1&do=traitor:2:flip&do=traitor:4:flip")
    expect(page.locator("#source-status")).to_contain_text("No errors", timeout=PYTHON_START_MS)
    fill_in(page, "n", "4")
    expect(page.locator("#lost-changes")).to_contain_text(re.compile("Left out: .*Lieutenant 4"))
    assert changes(page) == ["traitor:2:flip"]


def test_a_class_sees_the_hosts_fault_under_the_new_parameter(profile: Profile):
    host = Stage(profile(reduced_motion="reduce").new_page())
    lesson = Class(profile, host, start_free_play(host.page, "Byzantine generals"))
    phone = lesson.phone()
    host.page.locator('#diagram .node-switch[data-node="2"]').click()
    expect(phone.rows()).to_have_count(1)
    fill_in(host.page, "n", "5")
    expect(phone.head("4")).to_be_attached()
    expect(phone.rows()).to_have_count(1)
