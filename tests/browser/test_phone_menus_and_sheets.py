"""Menus, sheets and dialogs on phones and tablets, used with taps on what is in sight.

Playwright's own `tap` would scroll to its target, also sideways, and so hide the faults.
"""

import re

import pytest
from playwright.sync_api import expect

import protocols

SIZES = [(360, 640), (390, 844), (844, 390), (820, 1180)]
FREE_PLAY = "/raft/?n=5&t=6&h=3&seed=8&live=1"
SPLIT_VOTE = "/raft/?n=3&t=12&h=5&logs=empty&seed=1#goal=split_vote"
OPENERS = "[data-menu], [data-opens], [data-drawer], [data-tab], [aria-haspopup=dialog], #share"
LAYERS = (
    "dialog[open], .drop-menu:not([hidden]), #setup:not([hidden]),"
    " [data-sheet]:not(.tour) > #side-panel"
)

REACH = """
const isShown = (one) => one.checkVisibility({visibilityProperty: true}) && one.offsetHeight > 1;
const name = (one) => one.id || one.ariaLabel || one.textContent.trim().slice(0, 40);
/** Scrolls as a finger can, only up and down. Gives the point to tap, or null. */
function reach(one) {
  for (let box = one.parentElement; box; box = box.parentElement) {
    if (!/auto|scroll/.test(getComputedStyle(box).overflowY)) continue;
    const [inner, outer] = [one.getClientRects()[0], box.getBoundingClientRect()];
    if (hit(one)) break;
    const top = box.scrollTop + inner.top + inner.height / 2 - outer.top - outer.height / 2;
    box.scrollTo({top, behavior: "instant"});
  }
  return hit(one);
}
function hit(one) {
  const {x, y, width, height} = one.getClientRects()[0];
  const point = [x + width / 2, y + height / 2];
  const found = document.elementFromPoint(...point);
  return one.contains(found) || found?.closest("label")?.control === one ? point : null;
}
const topLayer = (layers) => document.querySelector("dialog[open]")
  ?? document.querySelector(".drop-menu:not([hidden])")
  ?? [...document.querySelectorAll(layers)].find(isShown);
"""
UNREACHABLE = f"""(layers) => {{ {REACH}
  const controls = [...topLayer(layers).querySelectorAll("a, button, input, select, summary")]
    .filter((one) => isShown(one) && !one.ariaLabel?.startsWith("Close"));
  return controls.length ? controls.filter((one) => !reach(one)).map(name) : ["no control"];
}}"""
FIND_OPENERS = f"""([openers, layers]) => {{ {REACH}
  const all = [...document.querySelectorAll(openers)];
  const top = topLayer(layers);
  const found = all.filter((one) => isShown(one) && !one.closest(".skip-links"))
    .filter((one) => !top || top.contains(one));
  return found.map((one) => [all.indexOf(one), name(one)]);
}}"""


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
    page.touchscreen.tap(*point)


def layers(page):
    return page.locator(LAYERS).locator("visible=true")


@pytest.mark.parametrize("size", SIZES, ids=str)
@pytest.mark.parametrize("link", [FREE_PLAY, "/bully/", "/learn/bully/2"])
def test_each_control_of_each_menu_sheet_and_dialog_can_be_reached(person, link, size):
    page = opened(phone(person, *size), link)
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
    assert len(paths) >= 3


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
    assert page.locator("#diagram").bounding_box()["height"] >= 640 / 3


def test_a_folded_tour_text_leaves_half_of_the_height_until_the_next_step(person):
    page = opened(phone(person), "/learn/coffee-shop/8")
    tap(page, "#tour-fold")
    expect(page.locator("#tour-text")).to_be_hidden()
    assert page.locator("#diagram").bounding_box()["height"] >= 640 / 2
    tap(page, "#tour-back")
    expect(page.locator("#tour-text")).to_be_visible()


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


def test_a_link_to_a_fixed_scenario_names_it(person):
    presets = protocols.describe("raft")["presets"]
    figure_8 = next(one for one in presets if one["name"] == "figure-8-broken")
    link, name = f"/{figure_8['action']['query']}", f"“{figure_8['title']}”, after “Fix the bug”"
    page = opened(phone(person), f"{link}#e=9999")
    expect(page.get_by_role("heading", name=name)).to_be_in_viewport()
    expect(page).to_have_title(f"{name} · Raft · Parley")
    assert name in page.request.get(link).text()
