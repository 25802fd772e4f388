"""Texts fit in a font that is wider than the machine's and has higher lines."""

import base64

import pytest
from playwright.sync_api import Page, expect

from protocols import describe
from tests.support.browser.labels import can_judge
from tests.support.browser.stage import Stage
from tests.support.serving import ROOT

FONT_FILE = ROOT / "protocols/views/graphics/fonts/DejaVuSans-Bold.ttf"
# The space above and below the baseline is that of Noto Sans.
USE_FONT = """(base64) => {
    const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
    document.fonts.add(new FontFace("Other", bytes, {
        weight: "100 900", sizeAdjust: "108%", ascentOverride: "107%", descentOverride: "29%",
    }));
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(":root { --font: Other; }");
    document.adoptedStyleSheets = [sheet];
}"""
JUDGE_DRAWN = "async () => (await import('/js-as-it-is/geometry.js')).judgeDrawn()"
# On a phone, these have labels directly above one another.
CROWDED = [
    ("zab", "best-vote"),
    ("reliable-broadcast", "no-amplification"),
    ("gossip", "cut-and-healed"),
    ("maekawa", "forgets-the-overtaken"),
]


def use_other_font(page: Page) -> None:
    page.add_init_script(f"({USE_FONT})('{base64.b64encode(FONT_FILE.read_bytes()).decode()}')")


@pytest.mark.parametrize(("slug", "name"), CROWDED)
def test_labels_do_not_collide_in_another_font(page: Page, slug: str, name: str):
    query = next(one["query"] for one in describe(slug)["presets"] if one["name"] == name)
    page.set_viewport_size({"width": 390, "height": 844})
    use_other_font(page)
    Stage(can_judge(page)).open(f"/{query}")
    assert page.evaluate("[...document.fonts].map((font) => font.status)") == ["loaded"]
    assert page.evaluate(JUDGE_DRAWN) == []


def test_a_presented_situation_is_whole_in_another_font(page: Page):
    use_other_font(page)
    page.goto("/raft/?n=5&seed=8&live=1&until=40#e=60")
    expect(page.locator("#situation")).to_contain_text("leads")
    page.get_by_role("button", name="Present").click()
    expect(page.locator("#present-leave")).to_be_visible()
    page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")
    expect(page.locator("#situation")).to_be_in_viewport(ratio=0.99)
    assert page.locator("#transport").evaluate("box => box.scrollHeight <= box.clientHeight")
