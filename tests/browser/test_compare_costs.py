"""Two rows of “Which protocol?” side by side, on the server and in a published folder."""

import re
from collections.abc import Callable

from playwright.sync_api import Page, expect

from tests.support.browser.comparison import shared_comparison


def expect_arrows(page: Page, left: int, right: int) -> None:
    expect(page.locator("#left .pair-arrow")).to_have_count(left)
    expect(page.locator("#right .pair-arrow")).to_have_count(right)


def test_both_runs_follow_the_switches_the_slider_and_the_menu(
    person: Callable[..., Page], accessible: Callable[..., None]
):
    page = person(permissions=["clipboard-read", "clipboard-write"])
    page.goto("/compare/pbft/hotstuff/?workload=command&f=1")
    expect(page.locator("h1")).to_have_text("PBFT needs fewer delays, HotStuff fewer messages")
    expect_arrows(page, 24, 18)
    accessible(page)
    page.get_by_role("slider").press("ArrowLeft")
    expect(page.get_by_text("All 4 replicas commit.")).to_be_visible()
    expect(page.get_by_text("Replica 0 commits first.")).to_be_hidden()
    words, link = shared_comparison(page)
    assert "All 4 replicas commit." in words and "Replica 0 commits first." not in words
    assert "a third of these messages" in words and "Open this run" not in words
    page.get_by_role("slider").press("Home")
    page.goto(link)
    expect(page.locator("#delay-words")).to_have_text("Message delay 5 of 6")
    page.get_by_role("button", name="Play both").click()
    expect(page.get_by_text("Replica 0 commits first.")).to_be_visible()
    page.get_by_role("radio", name="2").check()
    expect_arrows(page, 84, 36)
    page.get_by_role("radio", name="Leader crashes").check()
    page.get_by_role("button", name="HotStuff").click()
    page.get_by_role("link", name="Nakamoto").click()
    expect(page).to_have_url(re.compile(r"/compare/pbft/nakamoto/\?workload=leader&f=2$"))
    expect_arrows(page, 42, 0)
    page.get_by_role("button", name="Share").click()
    assert page.evaluate("navigator.clipboard.readText()") == page.url
    page.get_by_role("button", name="Copy picture and link").click()
    expect(page.get_by_role("dialog")).to_contain_text("Picture and link copied.")
    types = page.evaluate("navigator.clipboard.read().then(([item]) => item.types)")
    assert sorted(types) == ["image/png", "text/html", "text/plain"]
    accessible(page, ".share-comparison")
    page.keyboard.press("Escape")
    page.get_by_role("link", name="Open this run").click()
    expect(page).to_have_url(re.compile(r"/pbft/\?f=2.*crash"))


def test_two_protocols_without_a_view_change_have_nothing_to_replay(page: Page):
    page.goto("/compare/streamlet/mysticeti/?workload=leader&f=1")
    expect(page.locator("h1")).to_have_text("Neither Streamlet nor Mysticeti has a view change")
    expect(page.get_by_role("slider")).to_be_hidden()
    page.get_by_role("radio", name="One command").check()
    expect_arrows(page, 24, 36)
    expect(page.get_by_role("slider")).to_be_visible()


def test_a_published_pair_names_a_bad_value_and_fits_a_phone(folder_page: Page):
    page = folder_page
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("compare/raft/pbft/?workload=leader&f=3")
    expect(page.get_by_role("alert")).to_contain_text("f must be 1 or 2, not “3”")
    expect_arrows(page, 3, 12)
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    assert shared_comparison(page)[1] == page.url.replace("f=3", "f=1")
    page.get_by_role("button", name="Raft").click()
    page.get_by_role("link", name="PBFT").click()
    expect_arrows(page, 12, 3)
    page.get_by_role("link", name="Open this run").first.click()
    # A phone opens a run with a fault on its diagram, above the faults.
    expect(page.locator("#watch-card .account-lines")).to_be_visible()
    expect(page.locator("#diagram")).to_be_visible()
