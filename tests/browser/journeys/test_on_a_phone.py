"""A phone: a narrow screen, a finger, and sheets in place of panels."""

import re

import pytest
from playwright.sync_api import expect

import protocols
from tests.support.browser.labels import WHOLE
from tests.support.browser.phone import back, expect_to_fit, finger_on, layers, opened, phone, tap
from tests.support.browser.stage import Stage

CUT_TITLES = (
    "all => all.filter(it => it.scrollWidth > it.clientWidth + 1).map(it => it.textContent)"
)
ON_THE_LINE = """line => {
    line.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
    const at = line.getPointAtLength(line.getTotalLength() * 0.4);
    const seen = at.matrixTransform(line.getScreenCTM());
    return [seen.x, seen.y];
}"""


def expect_in_sight(page, ids):
    for one in ids.split():
        expect(page.locator(f"#{one}")).to_be_in_viewport(ratio=WHOLE)


def expect_diagram_height(page, least):
    page.wait_for_function(
        "least => document.querySelector('#diagram').offsetHeight >= least", arg=least
    )


def test_a_student_breaks_the_generals_with_one_thumb(person, accessible):
    page = phone(person, 390, 844)
    stage = Stage(page).open("/byzantine-generals/?n=4&m=1&order=attack&seed=1")
    selected, buttons = page.locator("#selected"), page.locator("#node-buttons button")
    expect_in_sight(page, "share undo play scrubber")
    expect_to_fit(page)
    assert page.locator(".dg-title").evaluate_all(CUT_TITLES) == []

    # The buttons for single steps are in a menu. A tap beside it chooses nothing.
    expect(page.locator("#step-on")).to_be_hidden()
    head = stage.head("0").bounding_box()
    tap(page, "[data-menu=more-menu]")
    expect_in_sight(page, "map-item replay clear-faults")
    page.touchscreen.tap(head["x"] + 20, head["y"] + 20)
    expect(page.locator("#more-menu")).to_be_hidden()
    expect(selected).to_have_attribute("hidden", "")
    tap(page, "[data-menu=more-menu]")
    tap(page, page.get_by_role("button", name="Steps and speed"))
    expect_in_sight(page, "step-back play step-on speed scrubber")
    stage.seek(0)
    tap(page, "#step-on")
    expect(stage.scrubber).to_have_value("1")

    page.keyboard.press("End")
    expect(page.locator("#step-on")).to_be_disabled()
    line = stage.arrow("1~2.Order").locator(".dg-line")
    page.touchscreen.tap(*line.evaluate(ON_THE_LINE))
    tap(page, page.get_by_role("button", name="More…"))
    expect(stage.menu).to_be_visible()
    expect(selected).to_contain_text("Lieutenant 1 → Lieutenant 2")
    sheet = page.locator("#side-panel")
    stage.until(
        lambda: (box := line.bounding_box())["y"] + box["height"] <= sheet.bounding_box()["y"]
    )
    back(page)
    expect(layers(page)).to_have_count(0)

    # A long press opens a node's sheet, which stays when the finger is lifted.
    with finger_on(stage.head("3")):
        expect(selected).to_contain_text("Lieutenant 3")
    expect(buttons).to_have_text(["Crash", "Traitor", "Partition…", "More…"])
    expect_to_fit(page)
    accessible(page)
    stage.after(buttons.get_by_text("Crash").tap)
    expect(selected).to_be_hidden()
    expect(page).to_have_url(re.compile("do=crash:3"))

    # Back closes a sheet and keeps the fault, and so does a pull at the handle.
    for close in (back, pull_the_sheet_down):
        tap(page, "#sheet-open")
        expect(page.locator("#account")).to_be_visible()
        expect_to_fit(page)
        close(page)
        expect(layers(page)).to_have_count(0)
        expect(page).to_have_url(re.compile("do=crash:3"))
    tap(page, "#sheet-open")
    stage.after(lambda: tap(page, "#undo"))
    expect(page).not_to_have_url(re.compile("do=crash"))
    tap(page, "[data-menu=more-menu]")
    page.keyboard.press("Escape")
    stage.after(page.go_forward)
    expect(page).to_have_url(re.compile("do=crash:3"))

    stage.head("2").tap()
    tap(page, buttons.get_by_text("More…"))
    tap(page, stage.action("traitor"))
    submit = stage.menu.get_by_role("button", name="Make it lie", exact=True)
    expect(submit).to_be_in_viewport(ratio=WHOLE)
    stage.after(submit.tap)
    expect(page).to_have_url(re.compile("do=traitor:2"))


def pull_the_sheet_down(page):
    with finger_on(page.locator("#sheet-handle")) as drag_down:
        drag_down(80)


@pytest.mark.soak
def test_a_reader_goes_from_a_tour_to_its_scenarios_on_a_small_phone(person, accessible):
    page = opened(phone(person), "/learn/coffee-shop/8")
    expect_diagram_height(page, 640 / 3)
    tap(page, "#tour-fold")
    expect(page.locator("#tour-text")).to_be_hidden()
    expect_diagram_height(page, 640 / 2)
    tap(page, "#tour-back")
    expect(page.locator("#tour-text")).to_be_visible()

    stage = Stage(page).open("/coffee-shop/")
    expect_diagram_height(page, 640 / 3)
    expect_to_fit(page)

    # The run gets more room while it plays, and waits while a sheet covers it.
    page.emulate_media(reduced_motion="no-preference")
    tap(page, "#play")
    expect(page.locator("#scenario-more")).to_have_attribute("aria-expanded", "false")
    expect_diagram_height(page, 640 / 2)
    for button, word in (("#sheet-open", "Play"), ("#sheet-close", "Pause"), ("#play", "Play")):
        tap(page, button)
        expect(page.locator("#play")).to_have_accessible_name(word)
    page.emulate_media(reduced_motion="reduce")

    # Turned on its side, the phone has names in the heads and on the map.
    page.set_viewport_size({"width": 844, "height": 390})
    expect(page.locator(".dg-node").nth(3)).to_contain_text("Payment")
    page.locator(".view-switch").get_by_text("Map").tap()
    expect(page.locator("#map").get_by_text("Payment Service")).to_be_visible()
    page.set_viewport_size({"width": 360, "height": 640})

    last = protocols.describe("coffee-shop")["presets"][-1]
    stage.open(f"/{last['query']}")
    tap(page, "[data-menu=more-menu]")
    tap(page, "#changes-open")
    expect(page.locator("#other-changes li").first).to_be_in_viewport(ratio=0.9)
    back(page)
    expect(layers(page)).to_have_count(0)
    tap(page, "[data-menu=protocol-menu]")
    tap(page, "#protocol-menu [data-drawer=scenarios]")
    expect(layers(page)).to_have_count(1)
    expect(page.locator("#presets a[aria-current]")).to_be_in_viewport(ratio=WHOLE)
    expect_to_fit(page)
    # To axe, a link that is scrolled half out of sight is too small.
    page.locator("#presets a").first.evaluate("one => one.scrollIntoView({ block: 'end' })")
    accessible(page)

    # With nothing left to close, Back leaves the scenario.
    back(page)
    expect(layers(page)).to_have_count(0)
    page.evaluate("history.back()")
    expect(page).to_have_url(re.compile("do=drop"))

    # A friend's link to that scenario with another fault still has its name.
    name = f"“{last['title']}”, with 1 more change"
    opened(page, f"/{last['query']}&do=crash:worker@20#e=9999")
    expect(page.get_by_role("heading", name=name)).to_be_in_viewport()
    expect(page).to_have_title(f"{name} · Coffee shop · Parley")
