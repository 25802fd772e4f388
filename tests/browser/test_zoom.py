"""Free play on a laptop of 1366 by 768 pixels at 200, 300 and 400 % zoom."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.labels import WHOLE
from tests.support.browser.stage import choose
from tests.support.variants import in_soak

WINDOWS = [(683, 325), (455, 217), (341, 162)]
DIAGRAM_MIN_HEIGHT_PX = 140
# The lines of a button's label, and the least distance between the label and the button's sides.
LABEL = """(button) => {
    const range = document.createRange();
    range.selectNodeContents(button);
    const [label, box] = [range.getBoundingClientRect(), button.getBoundingClientRect()];
    const lines = new Set([...range.getClientRects()].map(({ top }) => top)).size;
    return [lines, Math.min(label.left - box.left, box.right - label.right)];
}"""


@pytest.mark.parametrize("link", ["/raft/?n=5&live=1", *in_soak("/causal-broadcast/?live=1")])
def test_the_diagram_and_the_controls_have_room(person: Callable[..., Page], link: str):
    page = person(reduced_motion="reduce")
    page.goto(link)
    request = page.locator("#usual-request")
    expect(request).to_be_visible()
    for width, height in WINDOWS:
        page.set_viewport_size({"width": width, "height": height})
        page.evaluate("new Promise(requestAnimationFrame)")
        assert page.locator("#diagram").bounding_box()["height"] >= DIAGRAM_MIN_HEIGHT_PX
        assert page.evaluate("document.documentElement.scrollWidth") <= width
        lines, distance = request.evaluate(LABEL)
        assert lines <= 2, width
        assert distance >= 3, width
        # The wheel, because a script can also scroll what a person cannot.
        page.mouse.move(width / 2, 1)
        page.mouse.wheel(0, 1000)
        for control in ("#usual-request", "#sheet-open", "#play", "#scrubber"):
            expect(page.locator(control)).to_be_in_viewport(ratio=WHOLE)
        page.evaluate("scrollTo(0, 0)")
    choose(page, "#step-controls")
    expect(page.locator("#speed")).to_be_visible()
    page.mouse.move(width / 2, 1)
    page.mouse.wheel(0, 1000)
    expect(page.locator("#speed")).to_be_in_viewport(ratio=WHOLE)
    choose(page, "#replay")  # last, because a new situation may change the page's height
