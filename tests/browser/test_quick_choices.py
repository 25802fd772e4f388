"""Actions apply in the user's order, although the requests of earlier ones are unanswered."""

import re

from playwright.sync_api import expect

from tests.browser.test_compare import opened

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


def test_a_change_that_failed_is_no_step_for_undo(page, watch):
    watch.allow("Failed to load resource|Failed to fetch")
    opened(page, f"{PAIR}?accident=none")
    fault = page.locator("#accident")
    names = fault.locator("option").evaluate_all("all => all.map((one) => one.value)")[1:3]
    fault.select_option(names[0])
    shows_fault(page, names[0])
    page.route(re.compile(f"accident={names[1]}"), lambda route: route.abort())
    fault.select_option(names[1])
    page.locator(".toast-bad").get_by_role("button", name="Dismiss").click()
    shows_fault(page, names[0])
    page.click("#undo")
    shows_fault(page, "none")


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


def test_undo_takes_back_only_the_unanswered_edit_of_a_history(page):
    page.goto("/history/")
    text, main = page.locator("#history-text"), page.locator("#main")
    page.click("#add-client")
    expect(page.locator("#undo")).to_be_enabled()
    expect(main).to_have_attribute("aria-busy", "false")
    first = text.input_value()
    page.evaluate(HOLD_REQUESTS)
    page.click("#add-client")
    second = text.input_value()
    page.click("#undo")
    page.evaluate("releaseNewestFirst()")
    expect(text).to_have_value(first)
    page.click("#redo")
    expect(text).to_have_value(second)
