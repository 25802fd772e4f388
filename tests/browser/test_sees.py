"""“Only what this node sees”: on the stage, in a tour and in a class."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.lesson import Class, Profile
from tests.support.browser.stage import Stage, choose

TWIN = "/tendermint/?too_few=1&do=twin:2:0/1@0&do=hold:0/1@0&do=heal@20"
TELLING = re.compile(
    r"traitor|twin|copies|\blie\b|broken|guilty|partition|withheld|\N{PRIME}", re.IGNORECASE
)


def test_one_run_and_then_a_pair(page: Page, accessible: Callable[[Page], None]):
    Stage(page).open(TWIN)
    body, situation = page.locator("body"), page.locator("#situation")
    assert TELLING.search(body.inner_text())
    page.locator("#diagram .dg-node[data-id='1'] .dg-title").click()
    page.get_by_role("button", name="Only what it sees").click()
    expect(situation).to_contain_text("Validator 1 receives")
    expect(page.locator("#sees .dg-node")).to_have_count(3)
    expect(page).to_have_url(re.compile("#sees=1"))
    assert not TELLING.search(body.inner_text() + body.aria_snapshot() + page.title())
    choose(page, "#view-sees")
    expect(situation).to_contain_text("Broken")

    page.goto("/learn/why-impossible/9")
    expect(situation).to_have_text("So far, Validator 1 sees exactly the same in both runs.")
    accessible(page)
    choose(page, "#to-end")
    expect(situation).to_have_text("Validator 1 sees the first difference at tick 21.")
    page.get_by_role("switch", name="Only what Validator 1 sees").click()
    expect(page.locator(".sees-pane").first).to_contain_text("traitor")
    choose(page, "#tour-steps li:last-child button")
    expect(page.locator("#sees")).to_be_hidden()


def test_a_phone_hides_the_newest_fault_and_opens_what_the_node_has_seen(person):
    page = person(viewport={"width": 390, "height": 844}, has_touch=True)
    Stage(page).open(TWIN)
    body = page.locator("body")
    expect(page.locator("#newest-text")).to_contain_text(TELLING)
    expect(page.locator("#diagram")).to_contain_text("withheld")
    choose(page, "#view-sees")
    expect(page.locator("#sees .dg-arrow").first).to_be_attached()
    tooltips = " ".join(page.locator("#sees title").all_text_contents())
    assert not TELLING.search(body.inner_text() + body.aria_snapshot() + tooltips)
    page.locator("#sheet-open").tap()
    expect(page.locator("#seen")).to_be_in_viewport()


@pytest.mark.soak
def test_a_class_gets_the_view_of_the_step(profile: Profile):
    host = Stage(profile(viewport={"width": 1366, "height": 768}).new_page())
    host.page.goto("/learn/why-impossible/1")
    choose(host.page, "#tour-teach")
    expect(host.page.locator("#lesson-next")).to_have_text("Start the tour")
    lesson = Class(profile, host, host.page.url.split("/")[-2])
    screen, phone = lesson.screen(), lesson.phone()
    host.page.locator("#lobby").get_by_role("button", name="Begin").click()
    host.page.locator("#lesson-next", has_text="Next step").click()
    for stage, runs in ((host, 2), (screen, 2), (phone, 1)):
        expect(stage.page.locator("#sees-switch")).to_have_text("Only what Lieutenant 1 sees")
        expect(stage.page.locator(".sees-pane:visible")).to_have_count(runs)
