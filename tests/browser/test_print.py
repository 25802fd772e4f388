"""Paper has every message of a run, the words beside it and each chosen value, but no controls."""

from collections import Counter
from io import BytesIO
from unicodedata import normalize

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

LOST_BACKGROUNDS = """() => [...document.body.querySelectorAll("*")].filter((one) => {
    const { backgroundColor, webkitPrintColorAdjust } = getComputedStyle(one);
    const isBlank = ["rgba(0, 0, 0, 0)", "rgb(255, 255, 255)"].includes(backgroundColor);
    return one.checkVisibility() && !isBlank && webkitPrintColorAdjust !== "exact";
}).map((one) => one.className)"""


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
    if quiet := [label for label in labels if label.startswith("heartbeat")]:
        labels -= Counter({label: labels[label] for label in quiet})
        labels[quiet[0]] = 1  # only the first quiet message has a label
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


def paper(page: Page) -> str:
    """The words of the PDF without white space, printed without backgrounds."""
    pages = PdfReader(BytesIO(page.pdf(format="A4", print_background=False))).pages
    return unspaced("".join(one.extract_text() for one in pages))


def unspaced(text: str) -> str:
    return "".join(normalize("NFKC", text).split()).lower()


def missing(words: str, *texts: str) -> list[str]:
    return [text for text in texts if unspaced(text) not in words]


def test_a_printed_run_has_the_words_beside_the_diagram(page: Page):
    stage = Stage(page).open("/raft/?n=3&seed=1&do=crash:s1@20#title=My+title&note=20:My+note")
    page.keyboard.press("End")
    expect(page.locator("#account-lines")).to_contain_text("My note")
    beside = "#state-views h2, #situation, .account-text, .property .verdict"
    texts = page.locator(beside).all_text_contents()
    words = paper(page)
    assert not missing(words, "My title", "My note", "Faults", *texts)
    assert missing(words, "pending", "Copy picture") == ["pending", "Copy picture"]
    expect(page.locator(".senders-note")).to_have_count(1)

    preset = describe("raft")["presets"][1]
    stage.open(f"/{preset['query']}")
    expect(page.locator("#scenario-title")).to_have_text(preset["title"])
    assert not missing(paper(page), preset["title"], preset["text"])


def test_a_printed_tour_has_its_step(page: Page):
    page.goto("/learn/two-generals/2")
    expect(page.locator("#why-panel")).not_to_have_attribute("aria-busy", "true")
    texts = page.locator("#tour-heading, #tour-text, .tour-option").all_text_contents()
    assert all(texts)
    assert not missing(paper(page), *texts)


@pytest.mark.parametrize(
    ("link", "stated", "absent"),
    [
        ("/compare/?f=2#raft,pbft", "tolerate (f) = 2", ["Tap a value", "Share", "Open this run"]),
        ("/compare/raft/pbft/?workload=command&f=2", "(f) = 2", ["Share", "Replay"]),
        ("/compare/raft/paxos/?accident=leader-dies#t=30", "Tick 30 of", ["All comparisons"]),
        ("/history/", "Is it linearizable?", ["Start again", "Drag along", "Copy the link"]),
    ],
)
def test_paper_states_what_is_chosen_and_has_no_controls(
    link: str, stated: str, absent: list[str], page: Page
):
    page.goto(link, wait_until="networkidle")
    if "#t=" in link:  # its runs come through sockets
        expect(page.locator("#place")).to_contain_text(stated)
    words = paper(page)
    assert not missing(words, stated)
    assert missing(words, *absent) == absent
    page.emulate_media(media="print")
    assert page.evaluate(LOST_BACKGROUNDS) == []


def test_the_printed_costs_have_their_whole_diagrams(page: Page):
    page.goto("/compare/raft/pbft/?workload=leader&f=2")
    expect(page.locator("#right-drawing")).to_contain_text("may propose")
    assert not missing(paper(page), "S3 may propose", "Replica 1 may propose")
