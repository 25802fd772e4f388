"""“Find a counterexample” searches beside the stage. What it finds is a run like any other."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from protocols import preset
from tests.support.browser.profiles import Profiles
from tests.support.browser.stage import Stage, open_search

WIDEN = "Also try more requests, fewer nodes and other parameters"
SEARCH_MS = 40_000
"""milliseconds to wait for a search of ten seconds on a busy machine"""


@pytest.mark.soak
def test_an_attack_is_found_opened_and_shared(
    profile: Profiles, accessible: Callable[[Page], None]
):
    page = profile(reduced_motion="reduce").new_page()
    page.goto("/byzantine-generals/?n=4&m=1")
    expect(page.locator("#diagram .dg-sheet").first).to_be_visible()
    open_search(page)
    find, status = (
        page.get_by_role("button", name="Start the search"),
        page.locator("#attack-body [role=status]"),
    )

    page.get_by_label(WIDEN).uncheck()
    page.get_by_label("traitors").fill("1")
    find.click()
    expect(status).to_contain_text("No counterexample exists within these bounds")
    expect(page.locator(".attack")).to_have_count(0)

    page.get_by_label("traitors").fill("2")
    find.click()
    expect(page.locator(".attack h3")).to_have_text("Two traitors are enough.")
    expect(page.locator(".attack")).to_contain_text("No counterexample has fewer faults")
    accessible(page)
    expect(page.locator("#narration")).to_contain_text("Broken:")
    assert "do=traitor:" in page.url
    page.locator(".attack-moment").last.click()
    expect(page.locator(".property.broken")).to_have_count(1)

    page.get_by_role("button", name="Find another").click()
    expect(page.locator(".attack")).to_have_count(2)
    expect(page.locator(".attack").first.locator(".attack-moment").first).to_be_visible()
    page.go_back()
    page.go_back()
    expect(Stage(page).rows()).to_have_count(0)


def test_a_search_is_stopped_and_a_run_is_shrunk(profile: Profiles):
    page = profile(reduced_motion="reduce").new_page()
    more = "&do=traitor:3:flip&do=traitor:2:flip&do=drop:0~1.Order"
    page.goto(f"/byzantine-generals/?n=4&m=1{more}")
    open_search(page)
    page.get_by_role("button", name="Remove unneeded changes").click()
    stage = Stage(page)
    stage.until(lambda: len(stage.listed()) == 2)
    expect(page.locator("#attack-body [role=status]")).to_contain_text("suffice")

    page.goto("/raft/")
    open_search(page)
    page.get_by_role("button", name="Start the search").click()
    expect(page.locator("#attack-body [role=status]")).to_contain_text("steps a second")
    page.get_by_role("button", name="Stop", exact=True).click()
    expect(page.get_by_role("button", name="Start the search")).to_be_enabled()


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


def test_only_a_widened_search_has_partitions_and_a_challenge_is_never_widened(page: Page):
    page.goto("/three-phase-commit/")
    open_search(page)
    partitions = page.locator("#attack-body").get_by_label("network partitions")
    expect(partitions).to_be_visible()
    page.get_by_label(WIDEN).uncheck()
    expect(partitions).to_be_hidden()

    page.goto("/two-generals/?r=1&seed=1#goal=agreement&with=drop.1")
    open_search(page)
    expect(page.get_by_label(WIDEN)).to_be_hidden()
    page.get_by_role("button", name="Start the search").click()
    expect(page.locator(".attack")).to_contain_text("No counterexample has fewer faults")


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
