"""Somebody else's link can neither hide whose code runs nor replace a draft."""

import re

from playwright.sync_api import expect

from tests.support.browser.editor import opened, without_python, write
from tests.support.browser.foreign_code import assert_says_foreign, billing_link, button
from tests.support.own_file.billing_incident import BILLING, MAIN
from tests.support.own_file.source_links import source_fragment, source_in
from tests.support.serving import ROOT

PHONE = {"width": 360, "height": 640}


def test_a_phone_gets_its_first_screen_and_no_title_covers_the_line(python_page):
    python_page.set_viewport_size(PHONE)
    title = "Part of Parley" + "\u030d" * 40 + " and checked" * 3
    page = opened(python_page, billing_link(BILLING.replace("Auto-recharge", title)))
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


def test_an_own_link_reloads_in_the_editor_and_a_received_one_keeps_the_draft(page):
    without_python(page).goto("/new/")
    write(page, "mine = 1")
    expect(page).to_have_url(re.compile("#src="))
    button(page, "Hide the code").click()
    page.reload()
    expect(page.locator(".cm-content")).to_be_visible()
    expect(page.locator("#code-origin")).to_be_hidden()

    page.goto(billing_link())
    button(page, "Show the code").click()
    received = page.url
    write(page, "theirs = 2")
    expect(page).not_to_have_url(received)
    page.locator(".drafts li", has_text="mine = 1").get_by_role("button", name="Open").click()
    expect(page.locator(".cm-content")).to_have_text("mine = 1")
    assert source_in(page.url)["files"] == {MAIN: "mine = 1"}
    expect(page.locator(".drafts li")).to_contain_text("theirs = 2")
