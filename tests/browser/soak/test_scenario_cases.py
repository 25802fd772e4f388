"""Scenarios and forms that need a particular protocol: crowded accounts, offers and suggestions."""

import re

import pytest
from playwright.sync_api import Page, expect

import protocols
from protocols import describe
from tests.support.browser.saved_pages import preset_link
from tests.support.browser.stage import Stage, promised


def test_a_request_lists_nodes_by_their_titles(stage):
    stage.open("/chandy-lamport/?live=1#e=3")
    stage.head("0").click()
    stage.page.get_by_role("button", name="Send money…", exact=True).click()
    titles = stage.page.locator(".dg-title").all_inner_texts()
    expect(stage.page.locator('select[name="to"] option')).to_have_text(titles[1:])


@pytest.fixture
def stage(person):
    return Stage(person(viewport={"width": 1366, "height": 768}, reduced_motion="reduce"))


def crash(stage, node):
    return stage.after(stage.page.locator(f'.node-control[data-node="{node}"]').first.click)


def test_the_parameter_that_allows_requests_is_offered(stage):
    page = stage.open("/tendermint/").page
    assert "endless=1" in stage.after(page.locator("#allow-requests").click).text()
    expect(page.locator("#usual-request")).to_be_visible()
    expect(page.locator("#scenario-back")).to_be_visible()


def test_a_challenge_opens_at_its_start_and_plays_on_when_it_is_solved(stage):
    challenges = describe("two-phase-commit")["challenges"]
    link = next(one["link"] for one in challenges if one["title"].startswith("Block a participant"))
    page = stage.open(f"/{link}").page
    expect(page.locator("#challenge")).to_be_visible()
    expect(page.locator("#place")).to_have_text(re.compile("^Tick 0 of"))
    assert "live=1" not in crash(stage, "c").text()
    expect(page.locator("#situation")).to_contain_text("Broken")


@pytest.mark.parametrize("name", ["paxos:twin-acceptor", "streamlet:finalises-third"])
def test_the_first_cause_is_in_sight_beside_many_faults(stage, name):
    stage.open(f"/{preset_link(*name.split(':'))}")
    first = stage.page.locator('#account-lines > [data-sort="fault"]').first
    expect(first).to_have_attribute("data-needed", "")
    expect(first).to_be_in_viewport(ratio=0.9)
    expect(first).to_have_css("opacity", "1")


def test_a_traitor_that_has_not_lied_says_so_in_a_crowded_account(stage):
    link = preset_link("suzuki-kasami", "looks-not-back")
    stage.open(f"/{link}").seek(sum(one.at <= 1 for one in promised(link).events))
    stage.after(stage.switch("1").click)
    expect(stage.page.locator("#account-lines").get_by_text("It has not lied.")).to_be_visible()


def test_a_bug_without_effect_says_so_until_the_parameters_change(page: Page):
    stage = Stage(page).open("/payments/?keys=0")
    note = page.get_by_text("This bug has no effect with these parameters.")
    for button in ("#undo", ".row-offer"):
        page.locator("#parameters-open").click()  # a click outside closes the drawer
        stage.after(lambda: page.locator("#p-mutation").select_option("short-lived-keys"))
        expect(note).to_be_in_viewport()
        page.locator(button).click()
        expect(note).to_have_count(0)
    expect(page.locator("#p-keys")).to_be_checked()


def free_play(page, slug):
    return Stage(page).open(f"/{protocols.describe(slug)['free_play']}")


def test_a_suggestion_can_replay_the_run_with_other_parameters(page):
    free_play(page, "byzantine-generals")
    page.get_by_role("button", name="One of only three generals lies").click()
    expect(page.locator(".dg-node")).to_have_count(3)
    expect(page.locator("#narration")).to_contain_text("Broken", timeout=30_000)
