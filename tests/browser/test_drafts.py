"""No draft replaces another one, and a corrected file can be chosen again."""

import re
from zipfile import ZipFile

import pytest
from playwright.sync_api import expect

from protocols.own_file.template import protocol_text
from tests.released.keeping import load
from tests.support.browser.editor import without_python, write
from tests.support.browser.share import open_share
from tests.support.variants import in_soak

TEMPLATE = protocol_text("my_protocol")
FILL_STORAGE = """() => {
    for (let size = 2 ** 22, key = 0; size >= 1; key += 1) {
        try { localStorage.setItem(key, "x".repeat(size)); } catch { size /= 2; }
    }
}"""


def new_tab(page, address):
    tab = without_python(page.context.new_page())
    tab.goto(address)
    return tab


def field(page):
    return page.locator(".cm-content, .lesson-editor textarea")


def type_in(page, text):
    """Returns when the draft is saved."""
    if "/learn/" in page.url:
        field(page).fill(text)
    elif "/exercises/" in page.url:
        write(page, text)
    else:
        before = page.url
        write(page, text)
        expect(page).not_to_have_url(before)


def draft(page, text):
    return page.locator(".drafts li", has_text=text)


def open_draft(page, text):
    if not draft(page, text).is_visible():
        expect(draft(page, text)).to_be_attached()
        page.locator(".drafts details").evaluate("list => list.open = true")
    draft(page, text).get_by_role("button", name="Open").click()


@pytest.mark.parametrize("address", ["/new/", *in_soak("/two-generals/edit/")])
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


def test_an_example_and_a_link_leave_the_drafts_of_a_release(page, accessible):
    released = load("browser/5b3d9629.json")
    without_python(page).goto("/write/")
    page.evaluate("stored => Object.assign(localStorage, stored)", released["localStorage"])
    page.get_by_role("link", name="Open in the editor").first.click()
    type_in(page, "example = 1")
    expect(page.locator("#code-origin")).to_be_hidden()
    type_in(new_tab(page, "/new/#src=damaged"), "received = 2")

    later = new_tab(page, "/new/")
    expect(later.locator(".drafts li")).to_have_count(3)
    accessible(later)
    draft(later, "example = 1").get_by_role("button", name="Delete").dblclick()
    expect(later.locator(".drafts summary")).to_have_text("Your other drafts (2)")
    draft(later, "example = 1").get_by_role("button", name="Restore").click()
    expect(later.locator(".drafts summary")).to_have_text("Your other drafts (3)")
    later.locator(".drafts li").last.get_by_role("button", name="Open").click()
    expect(later).to_have_url(re.compile(released["localStorage"]["parley.draft:/new/"]))

    page.goto("/learn/own/")
    expect(field(page)).to_have_value(released["localStorage"]["parley.lesson-draft"])
    page.goto("/exercises/raft-vote/")
    expect(field(page)).to_contain_text("self.voted_for = sender")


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


def test_an_opened_answer_leaves_the_typed_one(page, tmp_path):
    without_python(page).goto("/exercises/deposit-once/")
    write(page, "typed = 1")
    (file := tmp_path / "answer.py").write_text(
        "# Answer to the Parley exercise: Deposit\n# Name: deposit-once\n"
        "# The answer begins below this line.\nopened = 2\n"
    )
    page.locator("#answer-file").set_input_files(file)
    expect(field(page)).to_contain_text("opened = 2")
    page.reload()
    page.get_by_role("button", name="Show that answer").click(timeout=3000)
    expect(field(page)).to_contain_text("typed = 1")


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


def test_a_refused_file_opens_after_its_correction(page, tmp_path, watch):
    watch.allow("status of 404")  # the page asks whether the library has a protocol of this name
    without_python(page).goto("/new/")
    expect(field(page)).to_be_visible()
    (file := tmp_path / "mine.zip").write_bytes(b"PK\x03\x04 damaged")
    page.locator("#file-chooser").set_input_files(file)
    expect(page.get_by_text("mine.zip")).to_be_visible()
    # A browser reports no change if the chooser still has this file.
    expect(page.locator("#file-chooser")).to_have_value("")
    with ZipFile(file, "w") as archive:
        archive.writestr("mine/__init__.py", TEMPLATE)
    page.locator("#file-chooser").set_input_files(file)
    expect(page.get_by_role("tab", name="mine.py")).to_be_visible()


def test_an_added_moment_extends_the_tour_that_another_tab_edits(page):
    editor = new_tab(page, "/learn/own/")
    type_in(editor, "# Mine")
    page.goto("/two-generals/")
    open_share(page)
    page.get_by_role("button", name="Add this moment to my tour").click()
    expect(field(page)).to_have_value(re.compile("^# Mine\n\n## "))
    expect(field(editor)).to_have_value(field(page).input_value())
    expect(editor.locator(".drafts li")).to_have_count(0)
