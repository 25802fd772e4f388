"""A teacher types the logs of an exercise into the form, and chooses who times out first."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import PYTHON_START_MS
from tests.support.browser.labels import WHOLE
from tests.support.browser.stage import Stage, choose

LAPTOP = {"width": 1366, "height": 768}
PHONE = {"width": 360, "height": 640}


def enter(page: Page, field: str, text: str) -> None:
    page.locator(field).fill(text)
    page.locator(field).press("Enter")


def test_logs_from_the_form_wait_for_the_first_timeout(person):
    page = person(reduced_motion="no-preference")
    stage = Stage(page).open("/raft/?n=5&live=1")
    page.locator("#parameters-open").click()
    enter(page, "#p-logs", "111, 11322, 1123")
    expect(page.locator("#p-logs_error")).to_contain_text("fall from 3 to 2")
    length = page.locator("#scrubber").get_attribute("max")
    page.locator("#speed").select_option("8", force=True)
    expect(page.locator("#scrubber")).not_to_have_attribute("max", length)
    expect(page.locator("#p-logs")).to_have_value("111, 11322, 1123")
    stage.after(lambda: enter(page, "#p-logs", "111, 11222, 1123"))
    expect(page.locator("#p-n")).to_have_value("3")
    page.locator("#setup-close").click()
    expect(page.locator("body")).not_to_contain_text("unreachable", use_inner_text=True)
    expect(page.locator("#narration")).to_contain_text("All servers are followers in term 3.")
    expect(page.locator("#place")).to_contain_text("Tick 0, paused")

    stage.head("s2").click()
    stage.after(page.get_by_role("button", name="Trigger the election timeout now").click)
    assert stage.changes() == ["fire:s2.election@1"]
    expect(page.locator("#narration")).to_contain_text("S2 leads term 4")


def test_the_form_takes_the_number_of_servers_from_figure_7(page: Page):
    stage = Stage(page).open("/raft/?n=5&live=1")
    page.locator("#parameters-open").click()
    stage.after(lambda: enter(page, "#p-logs", "figure-7"))
    expect(page.locator("#p-n")).to_have_value("7")


@pytest.mark.parametrize(("logs", "entries"), [("figure-7", 64), (f"{'1' * 30}-1", 31)])
def test_given_logs_are_in_sight_whole(person, logs: str, entries: int):
    page = person(viewport=LAPTOP)
    Stage(page).open(f"/raft/?logs={logs}")
    expect(page.locator("#place")).to_contain_text("Tick 0, paused")
    cells = page.locator("#state-views svg text").filter(has_text=re.compile(r"^\dx$"))
    expect(cells).to_have_count(entries)
    for cell in (cells.first, cells.last):
        expect(cell).to_be_in_viewport(ratio=WHOLE)
    assert cells.first.bounding_box()["height"] >= 11


@pytest.mark.parametrize("viewport", [LAPTOP, PHONE], ids=["laptop", "phone"])
def test_a_panel_begins_with_the_action_that_the_situation_asks_for(person, viewport):
    page = person(viewport=viewport)
    stage = Stage(page).open("/raft/?logs=figure-7")
    expect(page.locator("#narration")).to_contain_text("Select one to let it time out first.")
    stage.head("s2").click()
    first = page.locator("#node-buttons button:visible, #action-list button:visible").first
    expect(first).to_have_text("Trigger the election timeout now")
    expect(first).to_be_in_viewport(ratio=WHOLE)
    stage.after(first.click)
    assert stage.changes() == ["fire:s2.election@1"]


def test_raw_fields_show_why_a_heartbeat_is_rejected(person):
    page = person(viewport=LAPTOP)
    logs = "3333333333-333333333334-333333333335"
    Stage(page).open(f"/raft/?t=6&h=3&logs={logs}&seed=8&until=12&do=fire:s3.election@1#e=27")
    choose(page, "#raw-fields")
    heartbeat = page.locator(".dg-label").filter(has_text="entries: none").first
    expect(heartbeat).to_contain_text(re.compile("AppendEntries.*prev index: 12.*prev term: 5"))
    expect(page.locator(".dg-mark").filter(has_text="s1 13, s2 12")).to_have_count(1)
    page.locator("#view-map").click()
    expect(page.locator("#raw-fields")).to_have_css("display", "none")


def test_a_bank_pays_a_typed_amount(page: Page):
    stage = Stage(page).open("/chandy-lamport/?coins=10-3-0#e=3")
    stage.head("1").click()
    page.get_by_role("button", name="Send money…", exact=True).click()
    expect(page.get_by_label("amount")).to_have_value("1")
    stage.after(lambda: enter(page, "[name=amount]", "3"))
    assert stage.changes() == ["request:1:pay:to=0,amount=3@1"]


@pytest.mark.soak
def test_the_editors_form_takes_a_given_state(python_page):
    page = python_page
    page.goto("/raft/edit/?n=5")
    expect(page.locator("#source-status")).to_contain_text("No errors", timeout=PYTHON_START_MS)
    page.locator("#parameters-open").click()
    enter(page, "#p-logs", "21 1")
    expect(page.locator(".row-refusal")).to_contain_text("fall from 2 to 1")
    enter(page, "#p-logs", "111 11222 1123")
    expect(page.locator("#p-n")).to_have_value("3")
    enter(page, "#p-n", "4")
    expect(page.locator(".row-refusal")).to_contain_text("follows from “Initial logs”")
    expect(page.locator("#p-n")).to_have_value("3")
