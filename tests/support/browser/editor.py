"""What the tests of the editor's page do with it."""

from playwright.sync_api import Page

PASTE = """(field, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    const options = {clipboardData, bubbles: true, cancelable: true, composed: true};
    field.dispatchEvent(new ClipboardEvent("paste", options));
}"""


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
