"""Two protocols side by side: unanswered requests, long runs, and a published folder."""

import re

from playwright.sync_api import Page, expect

from tests.support.browser.comparison import WATCH_PICTURE, expect_arrows, opened, shared_comparison

PAIR = "/compare/raft/paxos/"
HOLD_REQUESTS = """() => {
    const { fetch } = window, held = [];
    window.fetch = (...request) =>
        new Promise((release) => held.push(release)).then(() => fetch(...request));
    window.releaseNewestFirst = async () => {
        window.fetch = fetch;
        for (const release of held.reverse()) {
            release();
            await new Promise((resolve) => setTimeout(resolve, 200));
        }
    };
}"""


def shows_fault(page, name):
    expect(page.locator("#pair")).to_have_attribute("data-accident", name)
    expect(page.locator("#accident")).to_have_value(name)
    expect(page).to_have_url(re.compile(f"accident={name}(&|#|$)"))
    expect(page.locator("#look")).to_have_text(page.get_attribute("#pair", "data-look"))
    expect(page.locator(".toast")).to_have_count(0)


def test_the_last_fault_wins_and_undo_takes_back_an_unanswered_one(page):
    opened(page, f"{PAIR}?accident=none")
    fault = page.locator("#accident")
    names = fault.locator("option").evaluate_all("all => all.map((one) => one.value)")[1:4]
    page.evaluate(HOLD_REQUESTS)
    for name in names:
        fault.select_option(name)
    page.evaluate("releaseNewestFirst()")
    shows_fault(page, names[2])

    page.evaluate(HOLD_REQUESTS)
    fault.select_option(names[0])
    page.click("#undo")
    expect(page).to_have_url(re.compile(f"accident={names[2]}"))
    for keys, name in (("Control+z", names[1]), ("Control+y", names[2])):
        page.keyboard.press(keys)
        expect(page).to_have_url(re.compile(f"accident={name}"))
    page.evaluate("releaseNewestFirst()")
    shows_fault(page, names[2])


def test_quick_changes_of_a_comparison_all_apply(page):
    opened(
        page,
        "/compare/choreography/durable-execution/?accident=none&do=crash:payment@5&do=crash:shipping@7",
    )
    removals = page.locator("[data-remove]")
    expect(removals).to_have_count(2)
    page.evaluate(HOLD_REQUESTS)
    removals.first.click()
    removals.last.click()
    page.select_option("#accident", "payment-result-lost")
    page.evaluate("releaseNewestFirst()")
    shows_fault(page, "payment-result-lost")
    expect(removals).to_have_count(0)


def test_the_picture_has_the_decisive_ticks_of_long_runs(page: Page):
    opened(page, "/compare/raft/nakamoto/?accident=none&live=1&until=200&do=crash:s1@60#t=150")
    expect(page.locator("#place")).to_contain_text(re.compile(r"Tick 1[45]\d of"))
    page.evaluate(WATCH_PICTURE)
    words, _ = shared_comparison(page)
    assert "not shown" in words
    parts = page.evaluate("parts")
    ticks = {tick for part in parts for tick in part["ticks"]}
    assert 60 in ticks and max(ticks) > 140 and len(ticks) < 75
    starts = [start for part in parts for start in part["starts"]]
    assert starts and min(starts) >= 0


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
    page.get_by_role("link", name="Open this run").last.click()
    # A phone opens a run with a fault on its diagram, above the faults.
    expect(page.locator("#watch-card .account-lines")).to_be_visible()
    expect(page.locator("#diagram")).to_be_visible()


def test_two_protocols_without_a_view_change_have_nothing_to_replay(page: Page):
    page.goto("/compare/streamlet/mysticeti/?workload=leader&f=1")
    expect(page.locator("h1")).to_have_text("Neither Streamlet nor Mysticeti has a view change")
    expect(page.get_by_role("slider")).to_be_hidden()
    page.get_by_role("radio", name="One command").check()
    expect_arrows(page, 24, 36)
    expect(page.get_by_role("slider")).to_be_visible()
