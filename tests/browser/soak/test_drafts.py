"""No draft replaces another one, and a full storage is reported."""

import re

import pytest
from playwright.sync_api import expect

from tests.released.keeping import load
from tests.support.browser.editor import (
    TEMPLATE,
    draft,
    field,
    new_tab,
    open_draft,
    type_in,
)
from tests.support.browser.share import open_share
from tests.support.own_file.source_links import source_fragment
from tests.support.serving import ROOT
from tests.support.variants import in_long_soak

FILL_STORAGE = """() => {
    for (let size = 2 ** 22, key = 0; size >= 1; key += 1) {
        try { localStorage.setItem(key, "x".repeat(size)); } catch { size /= 2; }
    }
}"""


@pytest.mark.parametrize("address", ["/new/", *in_long_soak("/two-generals/edit/")])
def test_two_tabs_keep_both_protocols(page, address):
    first, second = new_tab(page, address), new_tab(page, address)
    type_in(first, "first = 1")
    first.close()
    type_in(second, "second = 2")
    type_in(second, "second = 22")
    expect(second.locator(".drafts li")).to_have_count(1)
    open_draft(second, "first = 1")
    expect(field(second)).to_contain_text("first = 1")
    expect(second.locator("#code-origin")).to_be_hidden()
    open_draft(second, "second = 22")
    expect(field(second)).to_contain_text("second = 22")


def test_a_draft_with_an_edited_service_shows_the_changed_line(page):
    quorums = (ROOT / "protocols/services/quorums.py").read_text("utf-8")
    source = {"main": "library/raft.py", "files": {"services/quorums.py": f"{quorums}mine = 1\n"}}
    page.goto("/privacy/")
    encoded = source_fragment(source).removeprefix("#src=")
    page.evaluate("encoded => localStorage.setItem('parley.draft:/raft/edit/', encoded)", encoded)
    expect(new_tab(page, "/raft/edit/").locator(".drafts li > span")).to_have_text("mine = 1")


@pytest.mark.parametrize("address", ["/new/", "/learn/own/"])
def test_a_file_is_offered_unless_the_storage_is_persistent(page, address):
    tab = new_tab(page, address)
    type_in(tab, "# Mine")
    expect(tab.get_by_text("A browser may delete")).to_be_visible()

    tab.add_init_script("if (navigator.storage) navigator.storage.persisted = async () => true")
    tab.reload()
    type_in(tab, "# Kept")
    expect(tab.locator(".file-offer")).to_have_attribute("hidden", "")


def test_two_tabs_and_a_link_keep_all_tours(page):
    first, second = new_tab(page, "/learn/own/"), new_tab(page, "/learn/own/")
    type_in(first, "# First")
    expect(field(second)).to_have_value("# First")
    type_in(second, "# Second")
    expect(draft(first, "# Second")).to_be_visible()
    expect(field(first)).to_have_value("# First")
    expect(draft(second, "# First")).to_be_visible()
    first.reload()
    expect(field(first)).to_have_value("# First")
    first.close()
    linked = new_tab(page, load("browser/5b3d9629.json")["lessonLink"].replace("/1#", "/#"))
    type_in(linked, "# Linked")
    open_draft(linked, "# Second")
    expect(field(linked)).to_have_value("# Second")

    later = new_tab(page, "/learn/own/")
    expect(field(later)).to_have_value("# Second")
    for text in ("# First", "# Linked", "# Second"):
        open_draft(later, text)
        expect(field(later)).to_have_value(text)


@pytest.mark.parametrize("address", ["/new/", "/learn/own/", "/exercises/deposit-once/"])
def test_a_full_storage_is_reported_and_keeps_the_stored_draft(page, address):
    tab = new_tab(page, address)
    type_in(tab, "kept = 1")
    tab.evaluate(FILL_STORAGE)
    stored = tab.evaluate("({...localStorage})")
    type_in(tab, TEMPLATE)
    warning = tab.get_by_text("This browser could not save your changes")
    expect(warning).to_be_visible()
    assert tab.evaluate("({...localStorage})") == stored
    tab.evaluate("localStorage.removeItem(0)")
    type_in(tab, TEMPLATE + "# more")
    expect(warning).to_be_hidden()


def test_an_added_moment_extends_the_tour_that_another_tab_edits(page):
    editor = new_tab(page, "/learn/own/")
    type_in(editor, "# Mine")
    page.goto("/two-generals/")
    open_share(page)
    page.get_by_role("button", name="Add this moment to my tour").click()
    expect(field(page)).to_have_value(re.compile("^# Mine\n\n## "))
    expect(field(editor)).to_have_value(field(page).input_value())
    expect(editor.locator(".drafts li")).to_have_count(0)
