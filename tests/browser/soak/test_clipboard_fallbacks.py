"""Sharing still works, or says what to do, without a clipboard or a server."""

import re
from urllib.parse import unquote

import pytest
from playwright.sync_api import expect

from tests.support.browser.share import open_share, saved, with_public_address
from tests.support.browser.stage import Stage, promised

RUN = promised("two-phase-commit/?net=1-2&do=crash:c@3&do=drop:c~p1.Prepare").scenario.text


@pytest.fixture
def page(person):
    return person(permissions=["clipboard-read", "clipboard-write"], reduced_motion="reduce")


def open_dialog(page, origin="https://parley.example"):
    Stage(page).open(f"/{RUN}")
    with_public_address(page, origin)
    open_share(page)


def test_on_plain_http_it_copies_the_link_and_offers_the_picture(page, watch, accessible):
    watch.allow("ERR_FAILED")
    Stage(page).open(f"/{RUN}")
    page.evaluate("window.kept = navigator.clipboard; delete Navigator.prototype.clipboard")
    page.evaluate("kept.writeText('earlier')")
    page.get_by_role("button", name="Copy picture and link").click()
    expect(page.get_by_role("dialog", name="Link copied, without the picture")).to_be_visible()
    assert RUN in unquote(page.evaluate("kept.readText()"))
    assert saved(page, "Save picture")[1].startswith(b"\x89PNG")
    accessible(page, ".share-offer")
    page.keyboard.press("Escape")

    open_share(page, "Link")
    short = page.get_by_role("button", name="short link")
    short.click()
    expect(short).to_have_text("Copied")
    expect(short).to_be_focused()
    assert "/s/" in page.evaluate("kept.readText()")
    page.keyboard.press("Escape")

    page.evaluate("document.execCommand = () => false")
    page.route("**/run.png?*", lambda route: route.abort())
    page.get_by_role("button", name="Copy picture and link").click()
    expect(page.get_by_role("dialog", name="Nothing was copied")).to_contain_text("did not answer")


def test_without_a_clipboard_or_a_server_the_dialog_says_what_to_do(page, watch):
    watch.allow("ERR_FAILED")
    page.add_init_script("delete Navigator.prototype.clipboard")
    page.add_init_script("document.execCommand = () => false")
    open_dialog(page)
    expect(page.locator(".share-status")).to_contain_text("Press Ctrl+C")
    expect(page.locator("#share-link")).to_be_focused()
    open_share(page, "Picture")
    assert saved(page, "Copy picture")[0] == "two-phase-commit-slide.png"
    open_share(page, "File")
    page.get_by_role("button", name="Mermaid").click()
    expect(page.locator("textarea:focus")).to_have_value(re.compile("sequenceDiagram"))
    page.evaluate("delete document.execCommand")  # as if only the first click had ended too early
    page.get_by_role("button", name="Copy now").click()
    expect(page.get_by_role("button", name="Copied")).to_be_focused()
    open_share(page, "Link")
    page.route("**/s/", lambda route: route.abort())
    page.get_by_role("button", name="short link").click()
    expect(page.locator(".share-notice")).to_contain_text("The server did not answer")
