"""What the tests of the editor's page do with it."""

import re

from playwright.sync_api import Locator, Page, expect

import protocols
from protocols.own_file.template import protocol_text
from tests.support.browser.share import open_share
from tests.support.chromium import PYTHON_START_MS
from tests.support.own_file.source_links import scenario_in

TEMPLATE = protocol_text("my_protocol")
PASTE = """(field, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    const options = {clipboardData, bubbles: true, cancelable: true, composed: true};
    field.dispatchEvent(new ClipboardEvent("paste", options));
}"""


def wait_for_run(page: Page) -> None:
    expect(page.locator("#source-status")).to_contain_text("No errors", timeout=PYTHON_START_MS)


def opened(page: Page, address: str) -> Page:
    page.goto(address)
    wait_for_run(page)
    return page


def write(page: Page, text: str) -> None:
    """Replaces the text of the selected file."""
    page.locator(".cm-content").focus()
    page.keyboard.press("Control+a")
    page.locator(".cm-content").evaluate(PASTE, text)


def without_python(page: Page) -> Page:
    """Python's download never ends, as on a slow network. That saves its start."""
    page.add_init_script("""{
        const { fetch } = window;
        window.fetch = (address, options) =>
            /pyodide|sandbox/.test(address) ? new Promise(() => {}) : fetch(address, options);
    }""")
    return page


def replace_line(page: Page, line: Locator, text: str) -> None:
    line.click()
    page.keyboard.press("End")
    page.keyboard.press("Shift+Home")
    page.keyboard.insert_text(text)


def shared_link(page):
    """It contains the digest of the run."""
    open_share(page)
    link = page.input_value("#share-link")
    page.keyboard.press("Escape")
    return link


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


def assert_python_has_the_run(link, load_code):
    try:
        load_code()
        digest = protocols.Run(protocols.parse(scenario_in(link))).finish().digest()
    finally:
        protocols.forget_source()
    assert digest.startswith(re.search("#.*&b=([0-9a-f]{8})", link)[1])
