"""The table of protocols, and two protocols side by side."""

from xml.etree import ElementTree as ET

from playwright.sync_api import Page, expect

# The parts of the diagrams exist only while the picture is drawn. An arrow's start is measured from
# the upper edge of its part.
WATCH_PICTURE = """() => {
    const { serializeToString } = XMLSerializer.prototype;
    XMLSerializer.prototype.serializeToString = function (picture) {
        window.parts = [...document.querySelectorAll(".excerpt-part")].map((part) => ({
            ticks: [...part.querySelectorAll(".dg-tick")].map((tick) => Number(tick.textContent)),
            starts: [...part.querySelectorAll(".dg-line")].map((line) =>
                line.getBoundingClientRect().top - part.getBoundingClientRect().top),
        }));
        return serializeToString.call(this, picture);
    };
}"""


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


def opened(page: Page, link: str) -> None:
    page.goto(link)
    for side in ("left", "right"):
        expect(page.locator(f"#{side} .dg-node").first).to_be_visible()
    expect(page.locator("#differs table")).to_be_visible()


def expect_arrows(page: Page, left: int, right: int) -> None:
    expect(page.locator("#left .pair-arrow")).to_have_count(left)
    expect(page.locator("#right .pair-arrow")).to_have_count(right)
