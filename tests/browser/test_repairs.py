"""Break free play, then repair it with a parameter: the fault stays, or a notice names it."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import PYTHON_START_MS
from tests.support.browser.lesson import Class, Profile, start_free_play
from tests.support.browser.live import changes
from tests.support.browser.stage import Stage, promised


@pytest.fixture
def stage(person: Callable[..., Page]) -> Stage:
    """Free play opens paused."""
    return Stage(person(reduced_motion="reduce", viewport={"width": 1366, "height": 768}))


def free_play(stage: Stage, protocol: str) -> Page:
    page = stage.page
    page.goto("/")
    page.locator(f'.families a[href^="/{protocol}/"]').first.click()
    expect(page.locator("#place")).to_have_text("Tick 0, paused")
    stage.settle()
    return page


def fill_in(page: Page, name: str, value: str | bool) -> None:
    page.locator("#parameters-open").click()
    if isinstance(value, bool):
        page.locator(f"#p-{name}").set_checked(value)
    else:
        page.locator(f"#p-{name}").fill(value)
        page.keyboard.press("Tab")


def change(stage: Stage, name: str, value: str | bool) -> None:
    """Changes a parameter, and goes to the end of the run, which has started again."""
    stage.after(lambda: fill_in(stage.page, name, value))
    stage.page.locator("#setup-close").click()
    expect(stage.page.locator("#place")).to_have_text("Tick 0, paused")
    stage.page.keyboard.press("End")


def drop(stage: Stage, message: str) -> None:
    events = promised(stage.text()).events
    stage.seek(max(seq for seq, event in enumerate(events, 1) if event.message == message))
    stage.grasp(message)
    stage.after(stage.action("drop").click)
    stage.page.keyboard.press("End")


def still_applies(stage: Stage, *faults: str) -> None:
    assert set(faults) <= set(changes(stage.page))
    for fault in faults:
        expect(stage.row(fault)).not_to_contain_text("no effect")
    expect(stage.page.locator("#lost-changes")).to_be_hidden()
    expect(stage.page.locator(".property.broken")).to_have_count(0)


def test_idempotency_keys_make_a_lost_answer_harmless(stage: Stage):
    page = free_play(stage, "payments")
    page.keyboard.press("End")
    drop(stage, "p1~gateway.Result")
    expect(page.locator("#narration")).to_contain_text("Broken")
    change(stage, "keys", True)
    expect(page.locator("#narration")).to_contain_text("charged the card once")
    still_applies(stage, "drop:p1~gateway.Result")


@pytest.mark.soak
def test_more_generals_and_rounds_make_two_traitors_harmless(stage: Stage):
    page = free_play(stage, "byzantine-generals")
    for node in "23":
        stage.after(page.locator(f'#diagram .node-switch[data-node="{node}"]').click)
    traitors = stage.changes()
    page.keyboard.press("End")
    expect(page.locator("#narration")).to_contain_text("Broken")
    change(stage, "n", "7")
    change(stage, "m", "2")
    expect(page.locator("#narration")).to_contain_text("attack")
    expect(page.locator('#diagram .node-switch[aria-checked="true"]')).to_have_count(2)
    still_applies(stage, *traitors)


@pytest.mark.soak
def test_regeneration_makes_a_lost_token_harmless(stage: Stage):
    page = free_play(stage, "token-ring")
    requests = stage.changes()
    drop(stage, "1~2.Token")
    expect(page.locator("#narration")).to_contain_text("Stuck")
    change(stage, "regeneration", True)
    still_applies(stage, "drop:1~2.Token", *requests)
    expect(page.locator("#narration")).not_to_contain_text(re.compile("Stuck|Broken"))


def test_a_notice_names_what_fewer_nodes_leave_out_and_undo_brings_it_back(stage: Stage):
    stage.open("/token-ring/?live=1&do=request:1:want@0&do=request:3:want@0&do=pause:4@30-32")
    notice = stage.page.locator("#lost-changes")
    change(stage, "n", "4")
    expect(notice).to_contain_text(re.compile("Left out: .*Node 4"))
    change(stage, "n", "3")
    expect(notice).to_contain_text(re.compile("Left out: .*Node 4.*Node 3"))
    stage.page.locator("#parameters-open").click()
    drawer = stage.page.locator("#setup").bounding_box()
    assert notice.bounding_box()["x"] > drawer["x"] + drawer["width"]
    assert changes(stage.page) == ["request:1:want@0"]
    for _ in range(2):
        stage.after(stage.page.locator("#undo").click)
    expect(stage.rows()).to_have_count(3)
    expect(notice).to_be_hidden()


def test_a_notice_names_a_fault_whose_message_is_no_longer_sent(stage: Stage):
    stage.open("/byzantine-generals/?n=4&m=1&live=1&do=drop:3~1.Order")
    notice = stage.page.locator("#lost-changes")
    for name, value in (("m", "0"), ("seed", "2")):
        change(stage, name, value)
        expect(notice).to_contain_text(re.compile("Kept, but without effect: .*Lieutenant 3"))
    change(stage, "m", "1")
    expect(notice).to_be_hidden()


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


@pytest.mark.soak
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
