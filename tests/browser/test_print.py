"""A printed run has every message, wherever the playhead is."""

from collections import Counter
from io import BytesIO

import pytest
from playwright.sync_api import Page, expect
from pypdf import PdfReader

from protocols import describe
from tests.support.browser.labels import can_judge
from tests.support.browser.stage import Stage, frame_of, promised
from tests.support.variants import in_soak

# The label of each message, read from the run and not from the diagram. Equal replies that reach a
# node together need only one, and a phase may replace it.
LABELS = """async ([frame, description]) => {
    const { readStory } = await import("/js-as-it-is/run/messages-and-faults.js");
    const { labelOf } = await import("/js-as-it-is/text/format.js");
    const keyOf = ({ name, look, to, endAt }) =>
        look.weight === "reply" ? `${to} ${endAt} ${look.label}` : name;
    const messages = readStory(frame).messages.filter(({ look }) => !look.phase?.replaces_label);
    const apart = new Map(messages.map((one) => [keyOf(one), labelOf(one, description)]));
    return [...apart.values()];
}"""
NAMES = "all => all.map((it) => it.dataset.name)"
SCROLLED = "box => box.scrollTop"
# Chromium prints the outline of a text as a text of its own, which would count each label twice.
WITHOUT_OUTLINES = """() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync("text { stroke: none !important; }");
    document.adoptedStyleSheets = [sheet];
}"""


def printed(page: Page, labels: Counter[str]) -> Counter[str]:
    """How often each label stands in the PDF, before the notes that explain the messages."""
    pages = PdfReader(BytesIO(page.pdf(format="A4"))).pages
    text, notes, _ = "".join("".join(one.extract_text() for one in pages).split()).partition("Tick")
    assert notes
    found: Counter[str] = Counter()
    for label in sorted(labels, key=len, reverse=True):  # “yes 1” must not count as “yes”
        letters = label.replace(" ", "")
        found[label] = text.count(letters)
        text = text.replace(letters, "|", labels[label])
    return found


@pytest.mark.parametrize("slug", ["raft", *in_soak("paxos")])
def test_the_pdf_has_every_message_wherever_the_playhead_is(slug: str, page: Page):
    stage = Stage(can_judge(page)).open(f"/{slug}/")
    events = promised(stage.text()).events
    labels = Counter(page.evaluate(LABELS, [frame_of(stage.text()), describe(slug)]))
    assert labels.total() > sum(event.kind == "message-sent" for event in events) / 2
    if "heartbeat" in labels:
        labels["heartbeat"] = 1  # only the first quiet message has a label
    page.evaluate(WITHOUT_OUTLINES)
    for count in (0, len(events) // 2, len(events)):
        stage.seek(count)
        scrolled = page.locator(".dg-scroll").evaluate(SCROLLED)
        assert not labels - printed(page, labels), count
        assert stage.at() == count
        assert page.locator(".dg-scroll").evaluate(SCROLLED) == scrolled


def test_folded_messages_are_printed(page: Page):
    stage = Stage(page).open("/token-ring/?n=5&do=request:2:want@120")
    stage.seek(30)
    expect(page.locator(".dg-fold").first).to_have_attribute("aria-expanded", "false")
    page.evaluate("window.dispatchEvent(new Event('beforeprint'))")
    sent = {one.message for one in promised(stage.text()).events if one.kind == "message-sent"}
    assert set(page.locator("#print-sheet .dg-arrow").evaluate_all(NAMES)) == sent
