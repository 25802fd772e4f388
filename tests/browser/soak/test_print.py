"""Paper has every message of a run, the words beside it and each chosen value, but no controls."""

from collections import Counter
from collections.abc import Callable
from io import BytesIO
from itertools import pairwise
from unicodedata import normalize

import pytest
from playwright.sync_api import Page, expect
from pypdf import PdfReader

from protocols import describe
from tests.support.browser.labels import can_judge
from tests.support.browser.stage import Stage, frame_of, promised
from tests.support.variants import in_long_soak

RUN = (
    "byzantine-generals/?n=4&m=1&order=attack&seed=1&do=drop:2~1.Order&do=traitor:3:always_retreat"
)
SIZE = {"width": 1440, "height": 900}
GROUND = "getComputedStyle(document.documentElement).backgroundColor"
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


@pytest.mark.parametrize("landscape", [False, *in_long_soak(True)])
def test_paper_has_the_whole_run_on_white_and_all_there_is_to_know_of_it(
    landscape: bool, person: Callable[..., Page]
):
    page = Stage(person(color_scheme="dark", viewport=SIZE)).open(f"/{RUN}").page
    page.keyboard.press("3")
    page.emulate_media(media="print", color_scheme="dark")
    page.evaluate("window.dispatchEvent(new Event('beforeprint'))")
    for hidden in ("#setup", "#side-panel", "#transport", "#diagram"):
        expect(page.locator(hidden)).to_be_hidden()
    assert page.evaluate(GROUND) == "rgb(255, 255, 255)"
    expect(page.locator("#print-sheet thead text")).to_have_count(4)
    ink = page.evaluate(
        """() => [...document.querySelectorAll("#print-sheet tbody svg.dg")].map(one => {
            const [, from, , high] = one.getAttribute("viewBox").split(" ").map(Number);
            return [from, from + high];
        })"""
    )
    whole = page.evaluate("Number(document.querySelector('.dg-sheet').getAttribute('height'))")
    assert ink[0][0] == 0
    assert ink[-1][1] == whole
    assert all(one[1] == after[0] for one, after in pairwise(ink))
    expect(page.locator("#print-words .property")).to_have_count(3)
    expect(page.locator("#print-words")).to_contain_text("from Lieutenant 2 to Lieutenant 1")
    expect(page.locator("#print-link")).to_contain_text("#e=")
    assert page.pdf(format="A4", landscape=landscape).count(b"/Type /Page\n") <= 3
    page.evaluate("window.dispatchEvent(new Event('afterprint'))")
    expect(page.locator("#print-sheet tbody")).to_have_count(0)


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


@pytest.mark.parametrize("slug", ["raft", *in_long_soak("paxos")])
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


def paper(page: Page) -> str:
    """The words of the PDF without white space, printed without backgrounds."""
    pages = PdfReader(BytesIO(page.pdf(format="A4", print_background=False))).pages
    return unspaced("".join(one.extract_text() for one in pages))


def unspaced(text: str) -> str:
    return "".join(normalize("NFKC", text).split()).lower()


def missing(words: str, *texts: str) -> list[str]:
    return [text for text in texts if unspaced(text) not in words]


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
