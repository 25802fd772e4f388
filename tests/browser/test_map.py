"""The map: the same run as nodes in their places, with the same playhead, selection and menu."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage, choose, promised
from tests.support.browser.wire import Wire

RUN = (
    "byzantine-generals/?n=4&m=1&order=attack&seed=1&do=drop:2~1.Order&do=traitor:3:always_retreat"
)
EVENTS = promised(RUN).events
SENT = next(n for n, e in enumerate(EVENTS, 1) if e.name == "sent 1~2.Order")
ALL = next(n for n, e in enumerate(EVENTS, 1) if e.name == "sent 0~3.Order")
LOST = next(n for n, e in enumerate(EVENTS, 1) if e.kind == "message-dropped")
DRESSES = {
    "light": {"color_scheme": "light", "viewport": {"width": 1440, "height": 900}},
    "phone": {"color_scheme": "dark", "viewport": {"width": 390, "height": 844}},
}


@pytest.fixture
def stage(page: Page) -> Stage:
    stage = Stage(page).open(f"/{RUN}")
    stage.seek(SENT)
    return stage


def test_the_map_keeps_playhead_and_selection_and_acts_on_what_is_under_way(stage: Stage):
    page = stage.page
    stage.seize("2")
    choose(page, "#view-map")
    node = page.locator('.mp-node[data-id="2"]')
    expect(node).to_have_attribute("data-chosen", "true")
    expect(page.locator("#diagram")).to_be_hidden()
    expect(stage.scrubber).to_have_value(str(SENT))
    assert (
        page.evaluate("document.querySelector('#map').getAnimations({subtree: true}).length") == 0
    )
    page.locator('.mp-dot[data-name="1~2.Order"]').click()
    expect(page.locator("#selected")).to_contain_text(re.compile("Lieutenant 1 .*Lieutenant 2"))
    stage.after(lambda: stage.action("drop").click())
    assert "drop:1~2.Order" in stage.changes()
    choose(page, "#view-map")
    expect(stage.arrow("1~2.Order")).to_have_attribute("data-fate", "dropped")
    expect(page.locator("#map")).to_be_hidden()


def test_the_keyboard_goes_through_nodes_and_messages_under_way(stage: Stage):
    page = stage.page
    stage.seek(ALL)
    page.locator("body").press("m")
    page.locator(".mp-node[tabindex='0']").focus()
    page.keyboard.press("ArrowDown")
    expect(page.locator('.mp-node[data-id="1"]')).to_be_focused()
    page.keyboard.press("Tab")
    expect(page.get_by_role("switch", name="Traitor: Lieutenant 1")).to_be_focused()
    page.keyboard.press("Tab")
    dots = page.locator(".mp-dot")
    assert dots.count() > 1
    expect(dots.first).to_be_focused()
    expect(dots.first).to_have_attribute("data-chosen", "true")
    page.keyboard.press("ArrowUp")
    expect(dots.last).to_be_focused()
    page.keyboard.press("Enter")
    expect(stage.menu).to_be_visible()
    page.keyboard.press("Escape")
    expect(dots.last).to_be_focused()
    stage.seek(LOST)
    expect(page.locator('.mp-line[data-name="2~1.Order"] .mp-cross')).to_have_attribute(
        "d", "M-6 -6L6 6M6 -6L-6 6"
    )


@pytest.mark.parametrize("dress", DRESSES)
def test_the_map_is_accessible(
    dress: str, person: Callable[..., Page], accessible: Callable[[Page], None]
):
    stage = Stage(person(**DRESSES[dress])).open(f"/{RUN}")
    stage.seek(SENT)
    choose(stage.page, "#view-map")
    expect(stage.page.locator(".mp-dot").first).to_be_visible()
    accessible(stage.page)


def test_a_large_run_opens_on_the_map_and_fills_the_informed_nodes(page: Page):
    page.goto("/gossip/?n=14&mode=push#e=0")
    expect(page.locator(".mp-node:not([data-filled])")).to_have_count(14)
    page.keyboard.press("End")
    expect(page.locator(".mp-node[data-filled]")).to_have_count(14)
    choose(page, "#view-map")
    expect(page.locator("#diagram")).to_be_visible()


def test_end_goes_to_the_end_of_a_run_that_is_still_arriving(page: Page):
    wire = Wire(page, holds_after_first_frame=True)
    page.goto("/gossip/?n=14&mode=push#e=0")
    expect(page.locator(".mp-node")).to_have_count(14)
    page.keyboard.press("End")
    assert " of " not in page.locator("#place").inner_text()
    wire.release()
    expect(page.locator(".mp-node[data-filled]")).to_have_count(14)
    assert Stage(page).at() == len(promised("gossip/?n=14&mode=push").events)
