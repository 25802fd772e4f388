"""Scenarios and forms that need a particular protocol: crowded accounts, offers and suggestions."""

import re

import pytest
from playwright.sync_api import Page, expect

import protocols
from protocols import describe
from tests.support.browser.saved_pages import preset_link
from tests.support.browser.stage import Stage, promised, unfold
from tests.support.chromium import PYTHON_START_MS

LOYAL = "byzantine-generals/?n=4&m=1&order=attack&seed=1"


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


def test_a_preset_opens_beside_its_sibling(page: Page):
    page.goto("/two-generals/")
    page.locator("#scenario-open").click()
    page.locator('#presets [data-preset="five-last-lost"]').click()
    expect(page.locator(".dg-ghost")).to_have_count(1)
    unfold(page, "#differences")
    rows = page.locator(".views li")
    expect(rows.filter(has_text="General A")).to_contain_text("no difference")
    expect(rows.filter(has_text="General B")).to_contain_text("none up to tick")
    rows.get_by_role("button", name="General A").press("Enter")
    expect(page.locator("#situation")).to_have_text("General A sees exactly the same in both runs.")
    page.get_by_role("button", name="Back to the whole run").click()
    page.locator("#scenario-open").click()
    page.locator('#presets [data-preset="nothing-lost"]').click()
    expect(page.locator(".versions")).to_have_count(0)
    expect(page.locator("#differences")).to_be_hidden()


def test_a_second_run_that_is_none_is_refused(page: Page):
    page.goto(f"/{LOYAL}#vs=n=4%26do=drop:9~9.Nothing")
    expect(page.locator("#toasts")).to_contain_text("The run to compare with could not be loaded.")
    expect(page.locator("#differences")).to_be_hidden()
    expect(page.locator("#scrubber")).to_have_attribute("max", "36")


def enter(page: Page, field: str, text: str) -> None:
    page.locator(field).fill(text)
    page.locator(field).press("Enter")


def test_a_bank_pays_a_typed_amount(page: Page):
    stage = Stage(page).open("/chandy-lamport/?coins=10-3-0#e=3")
    stage.head("1").click()
    page.get_by_role("button", name="Send money…", exact=True).click()
    expect(page.get_by_label("amount")).to_have_value("1")
    stage.after(lambda: enter(page, "[name=amount]", "3"))
    assert stage.changes() == ["request:1:pay:to=0,amount=3@1"]


def test_the_editors_form_takes_a_given_state(python_page):
    page = python_page
    page.goto("/raft/edit/?n=5")
    expect(page.locator("#source-status")).to_contain_text("No errors", timeout=PYTHON_START_MS)
    page.locator("#parameters-open").click()
    enter(page, "#p-logs", "21 1")
    expect(page.locator("#parameters").get_by_role("alert")).to_contain_text("fall from 2 to 1")
    enter(page, "#p-logs", "111 11222 1123")
    expect(page.locator("#p-n")).to_have_value("3")
    enter(page, "#p-n", "4")
    expect(page.locator(".row-refusal")).to_contain_text("follows from “Initial logs”")
    expect(page.locator("#p-n")).to_have_value("3")
