"""Menus, sheets and dialogs on phones and tablets, and what stays in sight beside them."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.labels import WHOLE
from tests.support.browser.lesson import begin
from tests.support.browser.phone import back, layers, opened, phone, tap
from tests.support.browser.reach import FIND_OPENERS, LAYERS, OPENERS, UNREACHABLE
from tests.support.browser.stage import Stage
from tests.support.chromium import PYTHON_START_MS
from tests.support.variants import in_long_soak

SIZES = [(360, 640), *in_long_soak((844, 390), (390, 844), (820, 1180))]
FREE_PLAY = "/raft/?n=5&t=6&h=3&seed=8&live=1"
SPLIT_VOTE = "/raft/?n=3&t=12&h=5&logs=empty&seed=1#goal=split_vote"
PAGES = [
    FREE_PLAY,
    "/learn/bully/2",
    *in_long_soak("/bully/", "/compare/raft/paxos/", "/compare/", "/diagram/"),
]


@pytest.mark.parametrize("size", SIZES, ids=str)
@pytest.mark.parametrize("link", PAGES)
def test_each_control_of_each_menu_sheet_and_dialog_can_be_reached(person, link, size):
    page = phone(person, *size)
    page.goto(link, wait_until="networkidle")
    if link == "/bully/":  # the scenario's card replaces the line of its fault when that arrives
        expect(page.locator("#newest-fault[data-tint]")).to_be_attached()
    open_everything(page)


@pytest.mark.parametrize("size", [(360, 640), *in_long_soak((844, 390))], ids=str)
@pytest.mark.parametrize("link", ["/exercises/answer-the-ping/", *in_long_soak("/new/")])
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


@pytest.mark.parametrize("size", [(360, 640), *in_long_soak((820, 1180))], ids=str)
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


def test_a_tap_on_more_options_shows_them_and_chooses_none(person):
    page = opened(phone(person), "/learn/raft-election/1")
    scroller = page.locator("#tour-scroll")
    expect(scroller).to_have_attribute("data-more-options", "")
    box = scroller.bounding_box()
    page.touchscreen.tap(box["x"] + box["width"] - 70, box["y"] + box["height"] - 22)
    expect(page.locator(".tour-option").last).to_be_in_viewport(ratio=0.9)
    expect(page.locator("#tour-reply")).to_be_empty()


def test_the_sites_navigation_has_one_row(person):
    page = phone(person)
    page.goto("/learn/")
    links = page.get_by_role("navigation", name="Site").get_by_role("link").all()
    assert len({link.bounding_box()["y"] for link in links}) == 1


def test_a_scenarios_text_ends_with_a_whole_line(person):
    text = opened(phone(person), "/two-phase-commit/?do=crash:c@2").locator("#scenario-text")
    expect(text).to_contain_text("keep their locks")
    lines = text.evaluate("one => one.clientHeight / parseFloat(getComputedStyle(one).lineHeight)")
    assert lines == pytest.approx(round(lines), abs=0.1)


def test_a_steps_ticks_stay_on_one_line(person):
    page = opened(phone(person), "/two-generals/?r=4#title=Title&note=1:One&step=1")
    expect(page.locator(".watch-place")).to_contain_text("ticks 0–1")
    breaks = """(place) => [...Array(200).keys()].some((more) => {
      place.style.inlineSize = `${100 + more}px`;
      const texts = document.createTreeWalker(place, NodeFilter.SHOW_TEXT);
      while (!texts.nextNode().data.includes("0–1"));
      const [range, start] = [new Range(), texts.currentNode.data.indexOf("0–1")];
      range.setStart(texts.currentNode, start);
      range.setEnd(texts.currentNode, start + 3);
      return range.getClientRects().length > 1;
    })"""
    assert not page.locator(".watch-place").evaluate(breaks)


def test_a_task_of_a_tour_shows_its_text_its_hint_and_room_for_the_diagram(person):
    page = opened(phone(person), "/learn/two-generals/3")
    hint = page.get_by_role("button", name="Show a hint")
    for part in (page.locator("#tour-text"), hint, page.locator("#tour-next")):
        expect(part).to_be_in_viewport(ratio=WHOLE)
    heads, dock = (page.locator(one).first.bounding_box() for one in (".dg-node", ".view-dock"))
    assert dock["y"] - heads["y"] - heads["height"] > 0.3 * 640
    tap(page, hint)
    expect(page.get_by_text("If both generals hold back")).to_be_in_viewport()


def test_a_shared_link_shows_its_first_fault_above_the_buttons(person):
    page = opened(phone(person), "/two-phase-commit/?do=crash:c@3&do=crash:p1@2#e=30")
    fault = page.locator("#watch-card .account-lines > li").first.bounding_box()
    assert fault["y"] + fault["height"] <= page.locator(".watch-buttons").bounding_box()["y"]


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


def test_the_words_of_a_violation_are_in_sight(person):
    """They stay within the screen while more lifelines lie beyond its edge, which is shaded."""
    stage = Stage(person(viewport={"width": 390, "height": 844}, has_touch=True, is_mobile=True))
    stage.open("/byzantine-generals/?n=3&m=1&order=attack&seed=1&do=traitor:2:always_retreat")
    page = stage.page
    page.keyboard.press("End")
    plate = page.locator(".dg-plate")
    expect(plate).to_be_in_viewport(ratio=WHOLE)
    stage.open("/byzantine-generals/?n=10&m=1&order=attack&seed=1&do=traitor:0:split_odd"
               "&do=traitor:3:split_odd")  # fmt: skip
    page.keyboard.press("End")
    expect(page.locator("#diagram")).to_have_attribute("data-more", "")
    if plate.count():
        expect(plate.first).to_be_in_viewport(ratio=WHOLE)
    page.locator(".dg-scroll").evaluate("it => it.scrollTo({left: 9999, behavior: 'instant'})")
    expect(page.locator("#diagram")).not_to_have_attribute("data-more", "")
    expect(stage.head("9")).to_be_in_viewport()
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
