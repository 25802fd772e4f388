"""The source editor's keys and focus, and the guide's example of several files."""

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.support.browser.editor import replace_line, without_python


def test_the_complete_example_runs_as_a_package(python_page: Page):
    page = python_page
    page.goto("/write/#a-complete-example")
    rules, rest = (
        page.get_by_role("group", name=f"Example stop_and_wait/{name}.py")
        for name in ("rules", "__init__")
    )
    replace_line(page, rules.get_by_text("ACK_TIMEOUT_TICKS = 5"), "ACK_TIMEOUT_TICKS = five")
    page.keyboard.press("Control+Enter")
    rest.get_by_text(re.compile("rules.py, line 5: .*five")).wait_for()
    expect(rules.locator("[data-mistake]")).to_have_text("ACK_TIMEOUT_TICKS = five")

    rest.get_by_role("button", name="Restore").click()
    rest.get_by_role("button", name="Run").click()
    expect(rest.get_by_role("status")).to_contain_text("Termination holds.")
    rest.get_by_role("link", name="Open in the editor").click()
    page.locator('.dg-arrow[data-name="sender~receiver.Item.2"]').wait_for(state="attached")
    expect(page.get_by_role("tab", name="rules.py")).to_be_visible()


@pytest.fixture
def editor(page: Page) -> Locator:
    """The editor of Raft, with the cursor at the end of the service quorums.py."""
    without_python(page).goto("/raft/edit/")
    editor = page.locator(".source-editor")
    editor.get_by_role("tab", name="quorums.py").click()
    editor.get_by_label("Source of").press("Control+End")
    return editor


# CodeMirror parses for 20 ms after a change, and the rest when the browser is idle. On a busy
# machine, these 20 ms may pass without any work, and the browser is never idle.
BUSY_MACHINE = """window.requestIdleCallback = () => 0;
const now = Date.now;
let lostMs = 0;
Date.now = () => now() + (lostMs += window.isStalled ? 25 : 0);"""


def test_enter_indents_also_when_the_parser_has_fallen_behind(page: Page):
    page.add_init_script(BUSY_MACHINE)
    without_python(page).goto("/raft/edit/")
    code = page.get_by_label("Source of")
    code.press("Control+End")
    for line in ("if True:", "if False: print()"):
        page.evaluate("window.isStalled = true")
        page.keyboard.insert_text(line)
        expect(code.locator(".cm-line").last).to_have_text(line)
        page.evaluate("window.isStalled = false")
        page.keyboard.press("Enter")
        expect(code.locator(".cm-line").last).to_have_js_property("textContent", "    ")


def test_keys_and_pasted_links_stay_in_the_editor_until_escape_and_tab(editor: Locator):
    """Outside the editor, "?" opens the help and a pasted link opens its run."""
    code = editor.get_by_label("Source of")
    editor.page.keyboard.type("#?")
    code.evaluate("""(code) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", "/bully/?n=3");
      const options = { clipboardData, bubbles: true, cancelable: true, composed: true };
      code.dispatchEvent(new ClipboardEvent("paste", options));
    }""")
    expect(code).to_contain_text("#?/bully/?n=3")
    expect(editor.page.get_by_role("dialog")).to_be_hidden()

    keys = editor.page.keyboard
    keys.press("Tab")
    expect(code).to_be_focused()
    keys.press("Escape")
    keys.press("Tab")
    expect(code).not_to_be_focused()
    keys.press("Shift+Tab")
    expect(code).to_be_focused()
    keys.press("Shift+Tab")
    expect(code).not_to_be_focused()
