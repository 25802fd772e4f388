"""The one-click controls and the timeout rings, in the diagram and on the map."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage

GENERALS = "/byzantine-generals/?n=4&m=1&order=attack&seed=1"
RAFT = "/raft/?n=5&seed=1&live=1"


def test_the_switch_makes_a_general_lie_and_honest_again(page: Page):
    stage = Stage(page).open(GENERALS)
    switch = page.get_by_role("switch", name="Traitor: Lieutenant 3")
    stage.after(switch.click)
    expect(switch).to_be_checked()
    expect(page.locator(".dg-arrow[data-lie]").first).to_be_attached()
    assert stage.after(lambda: switch.press("Enter")).changes() == []


@pytest.mark.parametrize("picture", ["#diagram", "#map"])
def test_crash_restart_isolate_and_heal(page: Page, accessible: Callable[..., None], picture: str):
    page.goto(f"{RAFT}#e=10")
    expect(page.locator(".dg-node")).to_have_count(5)
    if picture == "#map":
        page.keyboard.press("m")
    root = page.locator(picture)
    rings = root.locator(".countdown:visible")
    expect(rings).to_have_count(5)
    expect(root.locator('.countdown[data-node="s4"]')).to_have_attribute("data-next", "true")
    expect(root).to_contain_text("ticks until the election timeout")
    root.get_by_role("button", name="Crash S4").click()
    expect(rings).to_have_count(4)
    root.get_by_role("button", name="Restart S4").click()
    expect(rings).to_have_count(5)
    root.locator('[data-id="s2"]').get_by_text("follower").click()
    page.get_by_role("button", name="Isolate this node").click()
    heal = root.get_by_role("button", name="Heal the network")
    expect(heal).to_be_visible()
    accessible(page, picture)
    heal.click()
    expect(heal).to_be_hidden()


def test_drop_stays_at_the_pointer_while_the_diagram_scrolls(page: Page):
    stage = Stage(page)
    page.goto(f"{RAFT}&until=120#e=200")
    head = page.locator(".dg-head").last
    expect(head).to_be_in_viewport()
    head.hover()
    drop = page.get_by_role("button", name="Drop", exact=True)
    expect(drop).to_be_visible()
    name = page.locator(".dg-arrow[data-hover]").get_attribute("data-name")
    place = drop.bounding_box()
    page.locator(".dg-scroll").evaluate("box => box.scrollBy(0, 150)")
    assert drop.bounding_box() == place
    drop.click()
    stage.until(lambda: stage.changes() == [f"drop:{name}"])


def test_the_keyboard_reaches_drop_from_an_arrow(page: Page):
    stage = Stage(page).open(GENERALS)
    stage.arrow("0~1.Order").press("ArrowDown")
    page.keyboard.press("Tab")
    assert stage.after(lambda: page.keyboard.press("Enter")).changes() == ["drop:0~2.Order"]


def test_a_phone_shows_the_control_of_a_tapped_head(person: Callable[..., Page]):
    page = person(viewport={"width": 390, "height": 844}, has_touch=True, is_mobile=True)
    stage = Stage(page).open(GENERALS)
    switch = page.locator("#diagram").get_by_role("switch")
    expect(switch).to_have_count(0)
    stage.head("2").tap()
    assert stage.after(switch.tap).changes()[0].startswith("traitor:2:")


def test_a_mouse_has_the_controls_also_in_narrow_heads(page: Page):
    page.set_viewport_size({"width": 480, "height": 768})
    Stage(page).open(f"{RAFT}#e=10")
    expect(page.get_by_role("button", name="Crash S2")).to_be_visible()


def test_the_sheet_of_a_phone_covers_no_node_of_the_map(person: Callable[..., Page]):
    page = person(viewport={"width": 390, "height": 844}, has_touch=True, is_mobile=True)
    Stage(page).open("/raft/?n=5&seed=1")
    page.keyboard.press("m")
    page.locator('.mp-node[data-id="s3"] .mp-disc').tap()
    expect(page.locator("#side-panel")).to_be_visible()
    for disc in page.locator(".mp-disc").all():
        disc.tap(trial=True)  # fails if something else would get the tap
