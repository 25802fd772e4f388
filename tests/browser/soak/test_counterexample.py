"""Long searches for a counterexample, and the adversary in a tour and in a published folder."""

import re
from collections.abc import Callable

from playwright.sync_api import Page, expect

from protocols import preset
from tests.support.browser.adversary import keep_it_undecided, press, visit_both_continuations
from tests.support.browser.profiles import Profiles
from tests.support.browser.stage import Stage, open_search

WIDEN = "Also try more requests, fewer nodes and other parameters"
SEARCH_MS = 40_000
"""milliseconds to wait for a search of ten seconds on a busy machine"""


def test_a_bug_is_found_from_free_play_and_the_card_says_what_was_changed(
    profile: Profiles, accessible: Callable[[Page], None]
):
    page = profile(reduced_motion="reduce").new_page()
    stage = Stage(page)
    page.goto("/")
    page.locator('.families a[href^="/paxos/"]').first.click()
    expect(page.locator("#place")).to_have_text("Tick 0, paused")
    stage.settle()
    open_search(page)
    page.locator("#parameters-open").click()
    stage.after(lambda: page.locator("#p-mutation").select_option("ignores-accepted"))
    page.locator("#setup-close").click()
    free_play = stage.text()
    expect(page.locator("#attack-bounds option:checked")).to_have_text("as this bug needs")
    expect(page.get_by_label(WIDEN)).to_be_checked()
    page.get_by_role("button", name="Start the search").click()
    card = page.locator(".attack")
    expect(card.locator(".attack-changed")).to_contain_text("The search ", timeout=SEARCH_MS)
    expect(page.locator("#narration")).to_contain_text("Broken:")
    expect(card.locator(".attack-moment").first).to_be_visible()
    accessible(page)

    page.locator("#undo").click()
    expect(page.locator("body")).to_have_attribute("data-live", "")
    assert stage.text() == free_play
    card.get_by_role("button", name="Open this run").click()
    expect(page.locator("#narration")).to_contain_text("Broken:")


def test_a_bug_that_is_not_found_comes_with_its_prepared_scenario(page: Page):
    page.set_viewport_size({"width": 1366, "height": 650})
    page.goto("/paxos/?mutation=ignores-accepted&proposers=1&do=request:p1:propose:value=x@0")
    open_search(page)
    page.get_by_label(WIDEN).uncheck()
    page.locator("#attack-bounds").select_option("own")
    page.get_by_label("Time limit").select_option("5")
    for count in page.locator(".attack-faults input:visible").all():
        count.fill("0")
    page.get_by_role("button", name="Start the search").click()
    offer = page.locator(".attack-offer").get_by_role("button", name="Open")
    expect(offer).to_be_in_viewport(ratio=0.9, timeout=SEARCH_MS)
    expect(page.locator("#attack-body [role=status]")).to_be_in_viewport(ratio=0.9)
    offer.click()
    expect(page.locator("#narration")).to_contain_text("Broken:")


def test_a_counterexample_opens_at_the_property_that_was_searched_for(page: Page):
    # This run violates another property one tick before Agreement.
    Stage(page).open(f"/{preset('paxos', 'skips-phase-1').text}")
    open_search(page)
    page.get_by_label("Property to break").select_option("agreement")
    page.get_by_role("button", name="Start the search").click()
    expect(page.get_by_role("button", name="Find another")).to_be_visible(timeout=SEARCH_MS)
    for _ in ("found", "reloaded"):
        expect(page.locator("#narration")).to_contain_text("“Agreement” is violated too")
        expect(page).to_have_url(re.compile("#e="))
        page.reload()
    expect(page.locator("#stage")).to_contain_text("Also violated: “Agreement”")


def test_python_in_the_browser_plays_the_adversary(folder_page: Page) -> None:
    folder_page.goto("paxos/?seed=1")
    keep_it_undecided(folder_page)
    press(folder_page, "Next delay")
    visit_both_continuations(folder_page)


def test_a_step_of_the_tour_offers_the_continuations(page: Page) -> None:
    page.goto("/learn/flp/5")
    visit_both_continuations(page)
