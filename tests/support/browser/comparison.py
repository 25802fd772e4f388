"""The Share dialog of the table and of two protocols side by side."""

from xml.etree import ElementTree as ET

from playwright.sync_api import Page


def shared_comparison(page: Page) -> tuple[str, str]:
    """Saves the SVG, which must need no browser, and returns its words and its link."""
    page.locator("#share").click()
    with page.expect_download() as saved:
        page.get_by_role("button", name="Save SVG").click()
    page.keyboard.press("Escape")
    svg = saved.value.path().read_text(encoding="utf-8")
    assert not [one for one in ("foreignObject", "<style", "var(", "color(", "NaN") if one in svg]
    root = ET.fromstring(svg)
    words = " ".join("".join(one.itertext()) for one in root.findall(".//{*}text"))
    return words, root.findtext("{*}metadata", "")
