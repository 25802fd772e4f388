"""A teacher types the logs of an exercise into the form, and chooses who times out first."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import PYTHON_START_MS
from tests.support.browser.stage import Stage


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
    expect(page.locator("#given-state")).to_contain_text("The given state may be unreachable.")
    expect(page.locator("#narration")).to_contain_text("All servers are followers in term 3.")
    expect(page.locator("#place")).to_contain_text("Tick 0, paused")

    stage.head("s2").click()
    stage.after(page.get_by_role("button", name="Trigger the election timeout now").click)
    assert stage.changes() == ["fire:s2.election@1"]
    expect(page.locator("#narration")).to_contain_text("S2 leads term 4")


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
