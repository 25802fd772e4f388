"""The button beside a twin that has done no harm yet."""

from playwright.sync_api import expect

from tests.support.browser.profiles import Profiles

SEARCH_MS = 40_000
"""milliseconds to wait for a search on a busy machine"""
TWIN = "do=twin:s2:s1/s3@30"


def test_the_button_opens_a_run_that_the_twin_breaks_and_undo_returns(profile: Profiles):
    page = profile(reduced_motion="reduce").new_page()
    page.goto(f"/raft/?n=3&t=6&h=3&seed=8&live=1&until=40&{TWIN}#e=9999")
    button, situation = page.locator("#find-harm"), page.locator("#situation")
    expect(button).to_have_text("Search for a violation")

    button.click()
    expect(situation).to_contain_text("Broken:", timeout=SEARCH_MS)
    expect(page.locator("#toasts")).to_contain_text("The search found a violation.")
    assert TWIN in page.url and "live=1" in page.url

    page.get_by_role("button", name="Undo", exact=True).click()
    expect(situation).not_to_contain_text("Broken:")
    expect(button).to_have_text("Search for a violation")
    assert page.url.count("do=") == 1
