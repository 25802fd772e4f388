"""Menus, sheets and dialogs on phones and tablets, used with taps on what is in sight.

Playwright's own `tap` would scroll to its target, also sideways, and so hide the faults.
"""

import re

import pytest
from playwright.sync_api import expect

import protocols
from tests.browser.conftest import PYTHON_START_MS
from tests.support.browser.lesson import begin
from tests.support.browser.reach import FIND_OPENERS, LAYERS, OPENERS, REACH, UNREACHABLE
from tests.support.variants import in_soak

SIZES = [(360, 640), *in_soak((844, 390), (390, 844), (820, 1180))]
FREE_PLAY = "/raft/?n=5&t=6&h=3&seed=8&live=1"
SPLIT_VOTE = "/raft/?n=3&t=12&h=5&logs=empty&seed=1#goal=split_vote"
PAGES = [
    FREE_PLAY,
    "/bully/",
    "/learn/bully/2",
    "/compare/raft/paxos/",
    "/compare/",
    "/diagram/",
]


def phone(person, width=360, height=640):
    size = {"width": width, "height": height}
    return person(viewport=size, has_touch=True, is_mobile=True, reduced_motion="reduce")


def opened(page, link):
    page.goto(link)
    expect(page.locator(".dg-node").first).to_be_visible()
    expect(page.locator("#why-panel")).not_to_have_attribute("aria-busy", "true")
    return page


def tap(page, target):
    target = page.locator(target).first if isinstance(target, str) else target
    expect(target).to_be_visible()
    point = target.evaluate(f"(one) => {{ {REACH} return reach(one); }}")
    assert point, f"“{target.inner_text()}” is covered or out of reach"
    has_touch = page.evaluate("navigator.maxTouchPoints > 0")
    (page.touchscreen.tap if has_touch else page.mouse.click)(*point)


def layers(page):
    return page.locator(LAYERS).locator("visible=true")


@pytest.mark.parametrize("size", SIZES, ids=str)
@pytest.mark.parametrize("link", PAGES)
def test_each_control_of_each_menu_sheet_and_dialog_can_be_reached(person, link, size):
    page = phone(person, *size)
    page.goto(link, wait_until="networkidle")
    if link == "/bully/":  # the scenario's card replaces the line of its fault when that arrives
        expect(page.locator("#newest-fault[data-tint]")).to_be_attached()
    open_everything(page)


@pytest.mark.parametrize("size", [(360, 640), *in_soak((844, 390))], ids=str)
@pytest.mark.parametrize("link", ["/exercises/answer-the-ping/", *in_soak("/new/")])
def test_each_control_of_the_pages_with_an_editor_can_be_reached(python_page, link, size):
    python_page.set_viewport_size({"width": size[0], "height": size[1]})
    python_page.goto(link)
    expect(python_page.locator(".dg-node").first).to_be_attached(timeout=PYTHON_START_MS)
    expect(python_page.locator("[aria-busy=true]")).to_have_count(0, timeout=PYTHON_START_MS)
    open_everything(python_page)


@pytest.mark.parametrize("size", SIZES, ids=str)
def test_a_teacher_reaches_each_control_of_a_class(profile, size):
    page = begin(profile, has_touch=True, reduced_motion="reduce").host.page
    page.set_viewport_size({"width": size[0], "height": size[1]})
    open_everything(page)


@pytest.mark.parametrize("size", [(360, 640), *in_soak((820, 1180))], ids=str)
def test_a_teachers_sheet_leaves_the_diagram_and_play_in_sight(profile, size):
    page = begin(profile, has_touch=True, reduced_motion="reduce").host.page
    page.set_viewport_size({"width": size[0], "height": size[1]})
    tap(page, ".dg-node")
    sheet, diagram = (page.locator(one).bounding_box() for one in ("#side-panel", "#diagram"))
    assert diagram["y"] + diagram["height"] <= sheet["y"]
    assert diagram["height"] >= size[1] / 4
    tap(page, "#play")
    expect(page.locator("#play")).to_contain_text("Pause")


def open_everything(page):
    openers = page.locator(OPENERS)
    paths = [[one] for one in page.evaluate(FIND_OPENERS, [OPENERS, LAYERS])]
    seen, faults = set(), {}
    for path in paths:
        for number, _ in path:
            tap(page, openers.nth(number))
        names = tuple(name for _, name in path)
        if (
            names[-1] == "share"
            or openers.nth(path[-1][0]).get_attribute("aria-haspopup") == "dialog"
        ):
            expect(page.locator("dialog[open]")).to_be_visible()
        if not layers(page).count():  # a tour's panel is no sheet
            continue
        if unreachable := page.evaluate(UNREACHABLE, LAYERS):
            faults[names] = unreachable
        if page.locator(".drop-menu:not([hidden])").count() and len(path) < 3:
            inner = page.evaluate(FIND_OPENERS, [OPENERS, LAYERS])
            paths += [[*path, one] for one in inner if one[0] not in seen]
            seen.update(number for number, _ in inner)
        back(page)
        expect(layers(page), f"Back closes {names}").to_have_count(0)
    assert not faults
    assert paths


def back(page):
    """Waits for the entry that the page adds when a sheet first opens."""
    page.evaluate("() => new Promise((done) => setTimeout(done))")
    page.evaluate("""() => new Promise((done) => {
      let moves = 0;
      navigation.addEventListener("navigatesuccess", () => ++moves === 2 && done());
      setTimeout(done, 1000);
      history.back();
    })""")


@pytest.mark.parametrize("opener", ["[data-menu=more-menu]", ".bar-title", "#share", ".dg-node"])
def test_back_closes_what_is_open_and_then_leaves_the_page(person, opener):
    page = phone(person)
    page.goto("/glossary/")
    opened(page, "/raft/?n=5")
    tap(page, opener)
    expect(layers(page)).to_have_count(1)
    back(page)
    expect(layers(page)).to_have_count(0)
    assert "/raft/" in page.url
    page.evaluate("history.back()")
    page.wait_for_url("**/glossary/")


def test_back_closes_a_sheet_without_undoing_a_fault_and_undo_still_does(person):
    page = opened(phone(person), "/raft/?n=5")
    tap(page, ".dg-node")
    tap(page, "#node-buttons [data-key=crash]")
    expect(page.locator("#newest-text")).to_contain_text("S1")
    tap(page, "#sheet-open")
    back(page)
    expect(layers(page)).to_have_count(0)
    assert "do=crash:s1" in page.url
    tap(page, "#sheet-open")
    tap(page, "#undo")
    expect(page).not_to_have_url(re.compile("do=crash:s1"))
    tap(page, "[data-menu=more-menu]")
    page.keyboard.press("Escape")
    page.go_forward()
    expect(page).to_have_url(re.compile("do=crash:s1"))


def test_a_tap_beside_a_menu_only_closes_it(person):
    page = opened(phone(person, 390, 844), "/raft/?n=5")
    node = page.locator(".dg-node").first.bounding_box()
    tap(page, "[data-menu=more-menu]")
    page.touchscreen.tap(node["x"] + 20, node["y"] + 20)
    expect(page.locator("#more-menu")).to_be_hidden()
    expect(page.locator("#selected")).to_have_attribute("hidden", "")


def test_a_run_waits_while_a_sheet_covers_its_playhead(person):
    page = person(viewport={"width": 390, "height": 844}, has_touch=True, is_mobile=True)
    opened(page, FREE_PLAY)
    expect(page.locator("#play")).to_contain_text("Pause")
    tap(page, "#sheet-open")
    expect(page.locator("#play")).to_contain_text("Play")
    tap(page, "#sheet-close")
    expect(page.locator("#play")).to_contain_text("Pause")


@pytest.mark.parametrize(
    "link", ["/learn/coffee-shop/8", "/learn/atomic-commit/5", "/coffee-shop/"]
)
def test_the_diagram_has_a_third_of_a_small_phone(person, link):
    page = opened(phone(person), link)
    # The panels below the diagram make room only once they are drawn.
    page.wait_for_function("() => document.getElementById('diagram').offsetHeight >= 640 / 3")


def test_a_scenario_that_plays_has_half_of_a_small_phone(person):
    page = opened(phone(person), "/coffee-shop/")
    tap(page, "#play")
    expect(page.locator("#scenario-more")).to_have_attribute("aria-expanded", "false")
    # The scenario's card replaces the line of its fault when the account arrives.
    page.wait_for_function("() => document.querySelector('#diagram').offsetHeight >= 640 / 2")


def test_heads_and_the_map_have_names_where_a_title_does_not_fit(person):
    page = opened(phone(person, 844, 390), "/coffee-shop/")
    expect(page.locator(".dg-node").nth(3)).to_contain_text("Payment")
    tap(page, page.locator(".view-switch").get_by_text("Map"))
    expect(page.locator("#map").get_by_text("Payment Service")).to_be_visible()


def test_a_folded_tour_text_leaves_half_of_the_height_until_the_next_step(person):
    page = opened(phone(person), "/learn/coffee-shop/8")
    tap(page, "#tour-fold")
    expect(page.locator("#tour-text")).to_be_hidden()
    assert page.locator("#diagram").bounding_box()["height"] >= 640 / 2
    tap(page, "#tour-back")
    expect(page.locator("#tour-text")).to_be_visible()


def test_a_tap_on_more_options_shows_them_and_chooses_none(person):
    page = opened(phone(person), "/learn/raft-election/1")
    scroller = page.locator("#tour-scroll")
    expect(scroller).to_have_attribute("data-more-options", "")
    box = scroller.bounding_box()
    page.touchscreen.tap(box["x"] + box["width"] - 70, box["y"] + box["height"] - 22)
    expect(page.locator(".tour-option").last).to_be_in_viewport(ratio=0.9)
    expect(page.locator("#tour-reply")).to_be_empty()


def test_a_challenge_shows_its_goal_and_offers_only_what_it_allows(person):
    page = opened(phone(person), SPLIT_VOTE)
    tap(page, "#sheet-close")
    expect(page.locator("#challenge-goal")).to_be_in_viewport()
    expect(page.locator("#challenge-goal")).to_contain_text("Cause a split vote")
    tap(page, ".dg-node")
    buttons = page.locator("#node-buttons > button")
    expect(buttons).to_have_text(["Trigger the election timeout now", "More…"])


@pytest.mark.parametrize(
    ("link", "shown"),
    [
        (
            "/pbft/?endless=1&live=1&until=70&do=traitor:0:mislead@5&do=traitor:1:mislead@50",
            "With 2 traitors, nothing is guaranteed",
        ),
        (
            "/two-phase-commit/?live=1&until=30&do=crash:c@2&do=pause:p1@20-22",
            "Coordinator",
        ),
    ],
)
def test_the_only_fault_in_sight_is_a_cause_or_exceeds_what_is_tolerated(person, link, shown):
    page = opened(phone(person, 390, 844), f"{link}#e=9999")
    tap(page, page.get_by_role("button", name="Take over"))
    expect(page.locator("#newest-text")).to_contain_text(shown)


@pytest.mark.parametrize(
    ("added", "change"), [("", "after “Fix the bug”"), ("&do=crash:s4@50", "with 1 more change")]
)
def test_a_link_to_a_changed_scenario_names_it(person, added, change):
    presets = protocols.describe("raft")["presets"]
    figure_8 = next(one for one in presets if one["name"] == "figure-8-broken")
    link = f"/{figure_8['query']}{added}" if added else f"/{figure_8['action']['query']}"
    name = f"“{figure_8['title']}”, {change}"
    page = opened(phone(person), f"{link}#e=9999")
    expect(page.get_by_role("heading", name=name)).to_be_in_viewport()
    expect(page).to_have_title(f"{name} · Raft · Parley")
    assert name in page.request.get(link).text()


@pytest.mark.parametrize("size", [(360, 640), (844, 390)], ids=str)
@pytest.mark.parametrize("link", ["/learn/bully/2", "/paxos/"])
def test_the_list_of_requests_opens_in_sight(person, link, size):
    page = opened(phone(person, *size), link)
    tap(page, "[data-menu=more-menu]")
    tap(page, "#changes-open")
    expect(page.locator("#other-changes li").first).to_be_in_viewport(ratio=0.9)
