"""The buttons for requests, requests that a node would ignore, and the traitor switch."""

import re

import pytest
from playwright.sync_api import Page, expect

import protocols
from tests.support.browser.live import tick
from tests.support.browser.stage import Stage, promised

OVERFLOWING = """bar => [...bar.querySelectorAll(".free-play button")].filter((one) => {
  const { right, bottom } = one.getBoundingClientRect();
  return one.scrollWidth > one.clientWidth || one.scrollHeight > one.clientHeight
    || right > innerWidth || bottom > innerHeight;
}).map((one) => one.textContent)"""


def free_play_at(page: Page, slug: str, at: int) -> Stage:
    scenario = protocols.parse(protocols.describe(slug)["free_play"])._replace(until=at + 30)
    stage = Stage(page).open(f"/{scenario.text}#e=0")
    seek_tick(stage, at)
    return stage


def seek_tick(stage: Stage, at: int) -> None:
    stage.seek(sum(event.at <= at for event in promised(stage.text()).events))


@pytest.mark.parametrize("width", [1366, 390])
def test_a_disabled_button_keeps_its_label_and_the_bar_its_height(page: Page, width: int):
    page.set_viewport_size({"width": width, "height": 768})
    stage = free_play_at(page, "raft-membership", 1)
    bar, main = page.locator("#transport"), page.locator("#usual-request")
    expect(main).to_be_disabled()
    expect(main).to_have_text("Send a command")
    page.keyboard.press("r")
    expect(page.locator("#request-reason")).to_have_text("There is no leader.")
    height = bar.bounding_box()["height"]
    assert bar.evaluate(OVERFLOWING) == []

    seek_tick(stage, 25)
    expect(main).to_be_enabled()
    expect(page.locator("#request-reason")).to_be_empty()
    assert (bar.bounding_box()["height"], bar.evaluate(OVERFLOWING)) == (height, [])
    stage.after(page.locator(".further-requests").get_by_role("button", name="Add S4").click)
    assert re.fullmatch(r"request:s\d:add:server=s4@\d+", stage.changes()[-1])


def test_a_panel_disables_ignored_requests_and_offers_a_choice_that_works(page: Page):
    stage = free_play_at(page, "raft-membership", 25)
    leader = page.locator(".dg-node").filter(has_text="leader").get_attribute("data-id")
    stage.seize("s1" if leader != "s1" else "s2")
    request = stage.menu.get_by_role("button", name="Add a server")
    expect(request).to_be_disabled()
    expect(request).to_contain_text("is not the leader.")
    page.keyboard.press("Escape")
    stage.seize(leader)
    stage.action("request-add").click()
    expect(stage.menu.get_by_label("server")).to_have_value("s4")


def test_switching_a_traitor_off_keeps_the_lies_so_far(page: Page):
    stage = Stage(page).open("/pbft/?live=1&until=60&do=traitor:2:split@1#e=0")
    seek_tick(stage, 10)
    now, switch = tick(page), page.get_by_role("switch", name="Traitor: Replica 2")
    stage.after(switch.click)
    assert set(stage.changes()) == {"traitor:2:split@1", f"traitor:2:person@{now + 1}"}
    expect(switch).not_to_be_checked()
    stage.seize("2")
    stage.after(stage.menu.get_by_role("button", name="Undo all its lies").click)
    assert stage.changes() == []


def test_ben_or_offers_crash_and_a_traitor_who_lies_from_now_on(page: Page):
    stage = free_play_at(page, "ben-or", 1)
    expect(page.get_by_role("button", name="Crash Node 0")).to_be_visible()
    stage.open("/ben-or/?n=6&against=lies&live=1#e=0")
    seek_tick(stage, 1)
    stage.after(page.get_by_role("switch", name="Traitor: Node 0").click)
    assert stage.changes() == ["traitor:0:split@2"]
