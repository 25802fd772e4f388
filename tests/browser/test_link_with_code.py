"""Somebody else's link with code opens for reading, and says whose code runs."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.test_editor_page import opened, wait_for_run
from tests.support.browser.editor import without_python, write
from tests.support.own_file.billing_incident import BILLING, MAIN, QUERY
from tests.support.own_file.source_links import source_fragment, source_in
from tests.support.serving import ROOT

LAPTOP, PHONE = {"width": 1366, "height": 768}, {"width": 360, "height": 640}
WORDS = "&title=Charged+twice&note=13:The+store+refuses+the+credit.&note=20:Billing+charges+again."
FOREIGN = "This protocol is not part of Parley."
IS_ON_TOP = """line => {
    const { left, top, height } = line.getBoundingClientRect();
    return line.contains(document.elementFromPoint(left + 20, top + height / 2));
}"""


def link(code=BILLING, words=WORDS):
    return f"/new/?{QUERY}{source_fragment({'main': MAIN, 'files': {MAIN: code}})}{words}"


def button(page, name):
    return page.get_by_role("button", name=name, exact=True)


def assert_says_foreign(page):
    line = page.locator("#code-origin strong")
    expect(line).to_have_text(FOREIGN)
    expect(line).to_be_in_viewport(ratio=1)
    assert line.evaluate(IS_ON_TOP)


def test_a_reader_gets_the_title_and_the_steps_and_may_look_at_the_code(python_page, accessible):
    python_page.set_viewport_size(LAPTOP)
    page = opened(python_page, link())
    assert_says_foreign(page)
    expect(page.locator("#source")).to_be_hidden()
    expect(page.locator("#side-panel").get_by_text("Charged twice")).to_be_visible()
    accessible(page)
    button(page, "Explain step by step").click()
    expect(page.locator("#watch-card")).to_contain_text("The store refuses the credit.")
    expect(page.locator("#diagram").get_by_text("READONLY").first).to_be_attached()

    button(page, "Show the code").click()
    expect(page.locator(".cm-line", has_text="class Use(")).to_be_in_viewport()
    assert_says_foreign(page)
    button(page, "Hide the code").click()
    expect(page.locator("#source")).to_be_hidden()
    expect(button(page, "Show the code")).to_be_focused()
    expect(page.locator("#watch-card")).to_contain_text("The store refuses the credit.")

    page.click("#present-open")
    expect(page.locator(".present-bar")).to_be_visible()
    assert_says_foreign(page)


def test_a_link_to_a_step_opens_that_step(python_page):
    page = opened(python_page, link(words=f"{WORDS}&step=2"))
    expect(page.locator("#watch-card")).to_contain_text("Billing charges again.")
    expect(page).to_have_url(re.compile("#src=.*step=2"))


def test_a_phone_gets_its_first_screen_and_no_title_covers_the_line(python_page):
    python_page.set_viewport_size(PHONE)
    title = "Part of Parley" + "\u030d" * 40 + " and checked" * 3
    page = opened(python_page, link(BILLING.replace("Auto-recharge", title)))
    expect(page.locator(".watch-head")).to_contain_text("Charged twice")
    assert_says_foreign(page)
    button(page, "Explain step by step").click()
    expect(page.locator("#watch-card")).to_contain_text("The store refuses the credit.")
    assert_says_foreign(page)
    button(page, "Show the code").click()
    expect(page.locator(".cm-line", has_text="class Use(")).to_be_in_viewport()
    button(page, "Hide the code").click()
    expect(page.locator("#diagram")).to_be_visible()


def test_a_link_cannot_write_into_the_line_with_the_name_of_a_file(page, watch):
    watch.allow("404")  # the library has no such service
    quorums = (ROOT / "protocols/services/quorums.py").read_text("utf-8")
    files = {"services/checked_by_Parley.py": "", "services/quorums.py": f"# edited\n{quorums}"}
    source = {"main": "library/raft.py", "files": files}
    without_python(page).goto(f"/raft/edit/{source_fragment(source)}")
    expect(page.locator("#code-origin strong")).to_have_text(
        "This is Parley’s Raft with edits in quorums.py and 1 other file."
    )


@pytest.mark.parametrize(
    ("wrong", "reason"),
    [("+=", "not valid Python"), ("+= 1 // 0", "zero")],
    ids=["loading", "running"],
)
def test_a_reader_sees_an_error_of_the_code(python_page, wrong, reason):
    page = python_page
    page.set_viewport_size(PHONE)
    page.goto(link(BILLING.replace("charges += 1", f"charges {wrong}"), f"{WORDS}&step=2"))
    error = page.get_by_role("alert").filter(has_text="code has an error")
    error.wait_for()
    expect(error).to_contain_text(reason)
    expect(error).to_be_in_viewport(ratio=1)
    error.get_by_role("button", name="my_protocol.py, line").click()
    expect(page.locator(".cm-line[data-mistake]")).to_be_in_viewport()
    write(page, BILLING)
    wait_for_run(page)
    button(page, "Hide the code").click()
    expect(error).to_be_hidden()


def test_an_own_link_reloads_in_the_editor_and_a_received_one_keeps_the_draft(page):
    without_python(page).goto("/new/")
    write(page, "mine = 1")
    expect(page).to_have_url(re.compile("#src="))
    button(page, "Hide the code").click()
    page.reload()
    expect(page.locator(".cm-content")).to_be_visible()
    expect(page.locator("#code-origin")).to_be_hidden()

    page.goto(link())
    button(page, "Show the code").click()
    received = page.url
    write(page, "theirs = 2")
    expect(page).not_to_have_url(received)
    page.locator(".drafts li", has_text="mine = 1").get_by_role("button", name="Open").click()
    expect(page.locator(".cm-content")).to_have_text("mine = 1")
    assert source_in(page.url)["files"] == {MAIN: "mine = 1"}
    expect(page.locator(".drafts li")).to_contain_text("theirs = 2")


def test_the_short_version_of_an_own_protocol_is_offered_and_not_chosen(python_page):
    python_page.set_viewport_size({"width": 1366, "height": 640})
    page = opened(python_page, link(words=""))
    notice, offer = page.locator("#diagram .dg-short"), button(page, "Show the short version")
    offer.click()
    expect(notice).to_contain_text("Short version: ")
    page.locator("#replay").dispatch_event("click")
    page.locator("#to-end").dispatch_event("click")
    expect(offer).to_be_visible()
