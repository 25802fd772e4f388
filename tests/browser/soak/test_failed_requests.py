"""A request that fails changes nothing and says so, and trying again works."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.editor import without_python
from tests.support.browser.failures import (
    BROWSER_COMPLAINTS,
    COMPLAINT,
    FAILURES,
    LONGER_THAN_ANY_WAIT_MS,
    close_complaint,
    failed,
)
from tests.support.browser.lesson import start_free_play
from tests.support.variants import in_long_soak

PASTE = """(text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    const how = {clipboardData, bubbles: true, cancelable: true};
    document.body.dispatchEvent(new ClipboardEvent("paste", how));
}"""
REFUSED_WEBSOCKETS = """window.WebSocket = Object.assign(class {
    constructor() { setTimeout(() => this.onclose?.({code: 1006})); }
    close() {}
}, {CONNECTING: 0, OPEN: 1, CLOSING: 2, CLOSED: 3})"""


@pytest.fixture
def fail_each_way(page, watch):
    """Yields after each way in which the requests that `act` makes have failed."""
    watch.allow(BROWSER_COMPLAINTS)
    page.clock.install()

    def failures(pattern, act, *, reloads=False):
        for way in FAILURES:
            title = page.title()
            with failed(page, pattern, way, act):
                yield way
                # A run gives its title only once it has come.
                assert reloads or page.title() == title

    return failures


def test_a_comparison_keeps_both_runs(page, fail_each_way):
    page.goto("/compare/raft/paxos/")
    expect(page.locator(".dg-node").first).to_be_visible()
    accident, pair = page.locator("#accident"), page.locator("#pair")
    before = pair.text_content()
    for _ in fail_each_way("**/compare/raft/paxos/pair/*", lambda: accident.select_option(index=2)):
        expect(page.locator(".toast")).to_contain_text(COMPLAINT)
        assert pair.text_content() == before
        page.locator(".toast").get_by_role("button").click()
    accident.select_option(index=2)
    expect(pair).not_to_have_text(before)


def test_a_history_is_checked_at_the_next_attempt(page, fail_each_way):
    page.goto("/history/")
    expect(page.locator("#main")).to_have_attribute("aria-busy", "false")
    field, again = page.locator("#history-text"), page.locator("#way-out")
    text = field.input_value() + "\n"

    def check():
        if field.input_value() == text:
            again.click()
        else:
            field.fill(text)

    for _ in fail_each_way("**/history/check", check):
        expect(page.locator("#main")).to_have_attribute("aria-busy", "false")
        expect(page.locator("#situation-box")).to_contain_text(COMPLAINT)
        expect(field).to_have_value(text)
    again.click()
    expect(page.locator("#situation-box")).not_to_contain_text(COMPLAINT)


def test_the_editor_loads_an_imported_file_at_the_next_edit(page, fail_each_way):
    without_python(page).goto("/raft/edit/")
    page.wait_for_load_state("networkidle")  # Raft's own imports have come
    page.get_by_label("Source of").press("Control+End")
    # The editor complains once about each file.
    names = ["saga", "generals", "transactions", "vote_count"]

    def import_next():
        page.keyboard.insert_text(f"from protocols.services import {names[0]}\n")

    for _ in fail_each_way(re.compile(f"/source/services/({'|'.join(names)})"), import_next):
        name = names.pop(0)
        expect(page.locator(".toast", has_text=f"{name}.py")).to_contain_text(COMPLAINT)
        expect(page.get_by_label("Source of")).to_contain_text(f"import {name}")
    page.keyboard.insert_text("\n")
    expect(page.get_by_role("tab", name="vote_count.py")).to_be_attached()


def test_an_edited_file_opens_without_its_original(page, fail_each_way):
    without_python(page).goto("/raft/edit/")
    source, tab = page.get_by_label("Source of"), page.get_by_role("tab", name="vote_count.py")
    source.press("Control+End")
    page.keyboard.insert_text("from protocols.services import vote_count\n")
    expect(page).to_have_url(re.compile("src="))
    tab.click()
    before = page.url
    source.press("Control+Home")
    page.keyboard.insert_text("# mine\n")
    expect(page).not_to_have_url(before)
    note = page.get_by_text("The original of services/vote_count.py could not be loaded")
    for _ in fail_each_way("**/source/services/vote_count.py", page.reload, reloads=True):
        expect(note).to_be_visible()
        tab.click()
        expect(source).to_contain_text("# mine")
    page.reload()
    expect(tab).to_be_visible()
    expect(note).to_have_count(0)


@pytest.mark.parametrize("key", ["F1", *in_long_soak("Control+Space")])
def test_the_editor_helps_at_the_next_attempt(page, fail_each_way, key):
    # Typing may ask for completions, and the editor would keep a good answer.
    page.route("**/definitions.json", FAILURES["lost connection"])
    without_python(page).goto("/raft/edit/")
    page.get_by_label("Source of").press("Control+End")
    page.keyboard.insert_text("from protocols.kernel import Node\nNode ")
    page.keyboard.press("ArrowLeft")
    tooltip = page.locator(".cm-tooltip").first
    for _ in fail_each_way("**/definitions.json", lambda: page.keyboard.press(key)):
        expect(tooltip).to_contain_text(COMPLAINT)
        page.keyboard.press("Escape")
        expect(tooltip).to_be_hidden()
    page.keyboard.press(key)
    expect(tooltip).to_contain_text("Node")


def test_a_class_is_opened_at_the_next_attempt(page, fail_each_way):
    page.add_init_script(REFUSED_WEBSOCKETS)  # so the page polls, with requests that can fail
    page.goto("/teach/")
    start = page.get_by_role("button", name="Start the demonstration")
    for _ in fail_each_way(re.compile("/poll/"), start.click):
        page.clock.fast_forward(LONGER_THAN_ANY_WAIT_MS)  # the page tries again for a while
        expect(page.locator("#start-demonstration .error")).to_contain_text("No class could be")
    start.click()
    expect(page).to_have_url(re.compile("/host"))


def test_a_short_link_opens_in_a_class_at_the_next_attempt(page, fail_each_way):
    page.goto("/raft/?n=3&seed=77")
    page.locator("#share").click()
    page.get_by_role("button", name="Make a short link").click()
    field = page.locator("dialog.share .share-foot input")
    expect(field).to_have_value(re.compile("/s/"))
    # The page first asks whether the link exists, without its query, and then where it leads.
    link = field.input_value() + "?from=chat"
    start_free_play(page, "Raft")
    expect(page.locator(".dg-node")).to_have_count(5)
    for _ in fail_each_way(re.compile("/s/.*from=chat"), lambda: page.evaluate(PASTE, link)):
        close_complaint(page)
        expect(page.locator(".dg-node")).to_have_count(5)
    page.evaluate(PASTE, link)
    expect(page.locator(".dg-node")).to_have_count(3)
    assert "/host" in page.url
