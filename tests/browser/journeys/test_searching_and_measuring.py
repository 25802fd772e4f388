"""The tools beside the stage: the search for a counterexample, statistics and the adversary."""

import re

from playwright.sync_api import expect

from tests.support.browser.adversary import keep_it_undecided, press
from tests.support.browser.bundles import module_counts, requested_scripts
from tests.support.browser.stage import Stage, choose, open_search

STAGE_SCRIPTS_MAX = 4  # with the page and its style sheet, the six connections of HTTP/1.1
LATER_SCRIPTS_MAX = 4  # two for the side panel, and two for the adversary
LOADED_WITH_THE_SIDE_PANEL = {
    "js/branches/diff/diff.js",
    "js/diagram/draw/causality.js",
    "js/diagram/input/drag.js",
    "js/interventions/actions.js",
    "js/panels/node-state.js",
    "js/state-view/state-views.js",
}


def test_a_student_finds_how_many_traitors_break_the_generals_and_what_more_generals_cost(
    person, accessible
):
    page = person(reduced_motion="reduce")
    faults = "&do=traitor:3:flip&do=traitor:2:flip&do=drop:0~1.Order"
    stage = Stage(page).open(f"/byzantine-generals/?n=4&m=1{faults}")
    open_search(page)
    status, cards = page.locator("#attack-body [role=status]"), page.locator(".attack")
    page.get_by_role("button", name="Remove unneeded changes").click()
    stage.until(lambda: len(stage.listed()) == 2)
    expect(status).to_contain_text("suffice")

    stage.open("/byzantine-generals/?n=4&m=1")
    open_search(page)
    find = page.get_by_role("button", name="Start the search")
    page.get_by_label("Also try more requests").uncheck()
    page.get_by_label("traitors").fill("1")
    find.click()
    expect(status).to_contain_text("No counterexample exists within these bounds")
    page.get_by_label("traitors").fill("2")
    find.click()
    expect(cards.locator("h3")).to_have_text("Two traitors are enough.")
    expect(cards).to_contain_text("No counterexample has fewer faults")
    expect(page.locator("#narration")).to_contain_text("Broken:")
    expect(page).to_have_url(re.compile("do=traitor:"))
    accessible(page, "#side-panel")
    page.locator(".attack-moment").last.click()
    expect(page.locator(".property.broken")).to_have_count(1)
    page.get_by_role("button", name="Find another").click()
    expect(cards).to_have_count(2)

    choose(page, "[data-tab=tab-statistics]")
    measure = page.get_by_role("button", name="Measure", exact=True)
    values, seeds = page.locator("#measure-values"), page.locator("#measure-seeds")
    values.fill("3..6")
    seeds.fill("3")
    measure.click()
    expect(page.locator(".measures tbody tr > :last-child")).to_have_text(["4", "9", "16", "25"])
    expect(page.locator(".measure-chart svg")).to_be_visible()
    expect(page.locator("#statistics-panel")).to_contain_text("In theory")
    accessible(page, "#statistics-panel")
    page.locator("#measure-key").select_option(label="rounds to decided")
    expect(page.locator(".measure-chart .theory")).to_have_attribute("d", "")
    with page.expect_download() as download:
        page.get_by_role("link", name="CSV").click()
    assert download.value.suggested_filename == "measured.csv"

    # A measurement that takes too long can be stopped, and an impossible one is refused.
    page.get_by_label("Base scenario").select_option(label="The current run")
    values.fill("8,9,10")
    seeds.fill("2000")
    measure.click()
    page.get_by_role("button", name="Stop").click()
    expect(page.get_by_role("button", name="Stop")).to_be_hidden()
    values.fill("2..3")
    measure.click()
    expect(page.locator("#measure-body [role=status]")).to_contain_text("n=2 is not allowed")


def test_a_student_keeps_paxos_undecided(person, accessible):
    page = person(reduced_motion="reduce")
    scripts = requested_scripts(page)
    stage = Stage(page).open("/paxos/?proposers=1&seed=1")

    # The first diagram needs only the few scripts that the page names.
    html = page.request.get(page.url).text()
    later = [name for name in scripts if name not in html]
    assert 0 < len(scripts) - len(later) <= STAGE_SCRIPTS_MAX
    assert len(later) <= LATER_SCRIPTS_MAX
    assert module_counts(later).keys() >= LOADED_WITH_THE_SIDE_PANEL

    keep_it_undecided(page)
    expect(page.locator("#toasts")).to_contain_text("Set “Proposers” to 2")
    stage.open("/paxos/?proposers=2&seed=1")
    keep_it_undecided(page)
    press(page, "Next delay")
    expect(page.locator("#adversary")).to_contain_text("waits longer than 3 ticks")
    expect(page).to_have_url(re.compile("#e=48&"))
    accessible(page, "#adversary")
    press(page, "Continue to y")
    expect(page.locator("#situation")).to_contain_text("Value y is chosen")
    press(page, "Back to round 14")
    expect(page.locator("#situation")).to_contain_text("No value is chosen yet")
