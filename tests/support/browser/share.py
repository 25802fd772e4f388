"""The share dialog, as a person uses it."""

from base64 import b64encode

from playwright.sync_api import Locator, Page, expect


def open_share(page: Page, tab: str = "") -> Locator:
    """Opens the dialog unless it is open, and goes to this tab."""
    dialog = page.locator("#share-dialog")
    if not dialog.is_visible():
        if page.locator("#share-open").is_visible():  # a tour's menu
            page.locator("#share-open").click()
        page.locator("#share").click()
    expect(dialog).to_be_visible()
    if tab:
        dialog.get_by_role("tab", name=tab).click()
    return dialog


def press_start_class(page: Page) -> None:
    """A tour has the button in its Share menu, and every other stage in the dialog."""
    page.get_by_role("button", name="Share", exact=True).click()
    page.locator("#present").click()


DROP = """([name, type, content]) => {
    const dataTransfer = new DataTransfer();
    const bytes = Uint8Array.from(atob(content), (letter) => letter.charCodeAt(0));
    if (name) dataTransfer.items.add(new File([bytes], name, {type}));
    else dataTransfer.setData(type, new TextDecoder().decode(bytes));
    document.body.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true}));
}"""


def with_public_address(page, origin):
    """As the server of `parley serve --public` writes it into its pages."""
    page.evaluate(
        "content => document.head.append("
        "Object.assign(document.createElement('meta'), {name: 'parley-origin', content}))",
        origin,
    )


def dialog(page):
    return page.locator("#share-dialog")


def named(page, button):
    """A button of the dialog if that is open, because the stage has one with a similar name."""
    within = dialog(page) if dialog(page).is_visible() else page
    return within.get_by_role("button", name=button)


def saved(page, button):
    with page.expect_download() as download:
        named(page, button).click()
    return download.value.suggested_filename, download.value.path().read_bytes()


def copied(page, button):
    named(page, button).click()
    expect(named(page, button)).to_have_text("Copied")
    return page.evaluate("navigator.clipboard.readText()")


def drop(page, name, content, type="text/plain"):
    page.evaluate(DROP, [name, type, b64encode(content).decode()])
