"""What the tests of the editor's page do with it."""

from playwright.sync_api import Page, expect

from protocols.own_file.template import protocol_text
from tests.browser.conftest import PYTHON_START_MS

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
