"""The stage in many windows and fonts: nothing is cut, covered or moved."""

import base64
from collections.abc import Callable
from itertools import pairwise

import pytest
from playwright.sync_api import Page, expect

from protocols import catalogue, describe
from tests.support.browser.labels import WHOLE, can_judge
from tests.support.browser.live import pause, play, reach_tick, tick
from tests.support.browser.stage import Stage, choose, open_about, promised
from tests.support.serving import ROOT
from tests.support.variants import in_long_soak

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
    pytest.param("gossip", "cut-and-healed", marks=pytest.mark.long_soak),
    pytest.param("maekawa", "forgets-the-overtaken", marks=pytest.mark.long_soak),
]
FILLS = "discs => discs.map((disc) => getComputedStyle(disc).background)"
FAULTS = """map => {
    const parts = ".mp-plate, .mp-caption > *, .node-controls, .mp-disc, .mp-part";
    const shown = [...map.querySelectorAll(parts)].filter((one) => one.offsetWidth > 0);
    const overlap = (a, b, from, to) => Math.min(a[to], b[to]) - Math.max(a[from], b[from]) > 1;
    const meet = (a, b) => overlap(a, b, "left", "right") && overlap(a, b, "top", "bottom");
    const boxOf = (one) => {
        const { x, y, width, height } = one.getBoundingClientRect();
        const corner = one.matches(".mp-disc") ? 0.15 * width : 0;
        return new DOMRect(x + corner, y + corner, width - 2 * corner, height - 2 * corner);
    };
    const all = map.getBoundingClientRect();
    const isCut = (one, box) => one.scrollWidth > one.clientWidth + 1 || box.left < all.left
        || box.right > all.right || box.top < all.top || box.bottom > all.bottom;
    return shown.flatMap((one, at) => [
        ...(isCut(one, boxOf(one)) && !one.matches(".mp-disc") ? [`cut: ${one.textContent}`] : []),
        ...shown.slice(at + 1).filter((other) => meet(boxOf(one), boxOf(other)))
            .map((other) => `${one.textContent} covers ${other.textContent}`),
    ]);
}"""
QUICK = ("pbft", "orders")
CUT = """all => all
    .filter(it => it.scrollWidth > it.clientWidth + 1 || it.scrollHeight > it.clientHeight + 2)
    .map(it => it.textContent)"""
LAPTOP = {"width": 1366, "height": 768}
SHARE_ABOVE_NOW = """() => {
    const [heads, now, all] = [".dg-heads", ".dg-now", ".dg-scroll"].map((one) =>
        document.querySelector(one).getBoundingClientRect());
    return (now.top - heads.bottom) / (all.bottom - heads.bottom);
}"""
BLOCKED = "/two-phase-commit/"
CHALLENGE = "/two-generals/?r=3#goal=agreement&with=drop.1"
FRAME = "#diagram, .dg-node, #view-switch, #share, #transport, #play, #scrubber"
PLACES = """parts => [...document.querySelectorAll(parts)].map((part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    return [part.id, x, y, width, height];
})"""
GENERALS = "/byzantine-generals/?n=4&m=1"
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
LONG = "payments/?dates=4&keys=0&do=drop:gateway~client.Answer"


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


@pytest.mark.parametrize("slug", [*QUICK, *in_long_soak(*sorted(set(catalogue()) - set(QUICK)))])
def test_every_node_is_filled_and_no_text_covers_another(slug: str, person: Callable[..., Page]):
    link = describe(slug)["first_scenario"]  # without its requests, some protocols send nothing
    stage = Stage(person(viewport={"width": 1366, "height": 768})).open(f"/{link}")
    page = stage.page
    page.get_by_role("button", name="Present").click()
    page.get_by_role("button", name="Map", exact=True).click()
    expect(page.locator(".mp-node").first).to_be_visible()
    events = promised(stage.text()).events
    sends = [n for n, event in enumerate(events, 1) if event.kind == "message-sent"][:60]
    plates = 0
    for count in sends[:: len(sends) // 6 + 1]:
        stage.seek(count)
        plates += page.locator(".mp-plate").count()
        assert page.locator("#map").evaluate(FAULTS) == []
    assert plates > 0
    expect(page.locator(".mp-status:visible")).to_have_count(page.locator(".mp-node").count())
    fills = page.locator(".mp-disc").evaluate_all(FILLS)
    assert not [fill for fill in fills if fill.startswith("rgb(255, 255, 255)")]


def test_a_long_reason_below_the_main_button_is_not_cut(stage):
    requests = "".join(f"&do=request:{node}:want@1" for node in "012")
    stage.open(f"/lamport-mutex/?n=3&live=1&until=20{requests}#e=12")
    stage.page.locator("#usual-request").click(force=True)
    reason = stage.page.locator("#request-reason")
    expect(reason).to_contain_text("already")
    assert reason.evaluate_all(CUT) == []


@pytest.fixture
def stage(person: Callable[..., Page]) -> Stage:
    return Stage(person(viewport=LAPTOP, reduced_motion="reduce"))


def test_an_operation_of_pbft_fits_a_laptop_and_raw_fields_come_on_request(stage: Stage):
    page = stage.open("/pbft/?requests=1").page
    names = page.locator(".dg-phase-name [data-strong]")
    expect(names).to_have_text(["Request", "Pre-prepare", "Prepare", "Commit", "Reply"])
    for name in names.all():
        expect(name).to_be_in_viewport(ratio=WHOLE)
    expect(page.locator(".dg-label")).to_have_text(["Reply a: result 1 from all 4"])
    expect(page.locator(".dg-note").filter(has_text="all 4 execute a")).to_have_count(1)
    chips = page.locator('.dg-mark[data-kind="chip"]')
    expect(chips).to_have_count(0)
    choose(page, "#raw-fields")
    expect(chips.first).to_be_attached()
    expect(page.locator("#raw-fields")).to_have_attribute("aria-pressed", "true")


def test_a_live_run_keeps_its_playhead_near_the_bottom(person: Callable[..., Page]):
    page = person(viewport=LAPTOP)
    play(page)
    choose(page, "#show-all")  # folded, the run would not fill the height
    reach_tick(page, tick(page) + 45)
    pause(page)
    assert 0.8 < page.evaluate(SHARE_ABOVE_NOW) < 1


def window(person, width, height, link=BLOCKED):
    page = person(viewport={"width": width, "height": height}, reduced_motion="reduce")
    return Stage(page).open(link)


@pytest.mark.parametrize("link", [BLOCKED, *in_long_soak(CHALLENGE)])
def test_the_diagram_has_most_of_every_window(person, link):
    page = window(person, 1366, 768, link).page

    def diagram(width, height):
        page.set_viewport_size({"width": width, "height": height})
        page.evaluate("new Promise(requestAnimationFrame)")
        for control in ("#play", "#scrubber", "[data-menu=more-menu]"):
            expect(page.locator(control)).to_be_in_viewport(ratio=0.99)
        return page.locator("#diagram").bounding_box()

    for width, height in ((1366, 768), (1920, 1080), (3840, 2160), (1024, 768), (768, 1024)):
        box = diagram(width, height)
        assert box["width"] * box["height"] >= 0.5 * width * height
    for width, height in ((683, 325), (844, 340), (932, 380)):
        assert diagram(width, height)["height"] >= 200
        expect(page.get_by_role("button", name="Present")).to_be_in_viewport()


@pytest.mark.parametrize("size", [(1366, 768), (390, 844), *in_long_soak((683, 325))])
def test_nothing_moves_when_something_opens(person, size):
    stage = window(person, *size)
    page, at = stage.page, stage.at()
    parts = f"{FRAME}, #narration, .dg-arrow .dg-line"
    # On a phone, the bottom bar is as high as the scenario's text needs.
    is_in_bar = page.locator("#transport #scenario-card").count()
    steady = f":is({FRAME}):not(#diagram, #transport)" if is_in_bar else FRAME
    frame, everything = page.evaluate(PLACES, steady), page.evaluate(PLACES, parts)
    buttons = page.locator(
        ":is([data-menu], [data-drawer=scenarios], [role=tab], #sheet-open):visible"
    )
    assert buttons.count() >= 3
    for open_it in (
        *(button.click for button in buttons.element_handles()),
        lambda: choose(page, "[data-tab=tab-statistics]"),
        lambda: page.locator("#scenario-open").dispatch_event("click"),  # a phone has it in a menu
        lambda: open_about(page),
        lambda: choose(page, "#help-open"),
        stage.head("p1").click,
    ):
        open_it()
        assert page.evaluate(PLACES, parts) == everything
        page.keyboard.press("Escape")
        assert (page.evaluate(PLACES, parts), stage.at()) == (everything, at)

    stage.after(page.locator("#suggested-change:visible, #way-out:visible").first.click)
    expect(page.locator("#scenario-text")).to_contain_text("What you tried")
    assert page.evaluate(PLACES, steady) == frame


def test_a_low_view_shows_its_answer_and_slices_no_row(person):
    page = person(viewport={"width": 1366, "height": 768})
    Stage(page).open(GENERALS)
    views = page.locator("#state-views")
    views.evaluate("(box) => { box.style.maxHeight = '140px'; }")
    expect(views.locator("text", has_text="3 to 0").first).to_be_in_viewport(ratio=0.9)
    views.evaluate("(box) => { box.scrollTop = 34; }")
    expect(views.locator("text", has_text="Commander")).to_have_css("opacity", "0")


def test_the_header_never_lies_on_itself(page: Page):
    """A long title, fifteen parameters: brand, title, chips and buttons stand side by side."""
    Stage(page).open("/payments/")
    for width in (1024, 1280, 1920):
        page.set_viewport_size({"width": width, "height": 800})
        parts = [one.bounding_box() for one in page.locator(".bar > *").all()]
        seen = [box for box in parts if box and box["width"]]
        for one, after in pairwise(seen):
            assert one["x"] + one["width"] <= after["x"] + 1
        assert page.locator(".bar h1").evaluate("one => one.scrollWidth <= one.clientWidth")


def test_selecting_and_deselecting_move_neither_playhead_nor_paper(stage: Stage):
    page = stage.open("/paxos/").page
    scroller, chosen = page.locator(".dg-scroll"), page.locator(".dg-arrow[data-chosen]")
    scroller.evaluate("box => box.scrollTo(0, 40)")
    before = stage.at()
    page.locator('[data-tick="4"]').click()
    expect(page.locator('.dg-ring[data-role="selected"]')).to_be_visible()
    expect(page.locator("#selected")).to_contain_text("tick 4", ignore_case=True)
    page.mouse.click(980, 300)
    expect(page.locator("#selected")).to_be_hidden()
    page.locator(".dg-label").filter(has_text="Promise").first.click()
    expect(chosen).to_have_count(1)
    page.keyboard.press("Escape")
    expect(chosen).to_have_count(0)
    assert (stage.at(), scroller.evaluate("box => box.scrollTop")) == (before, 40)

    page.locator(".dg-pointer").hover()
    page.mouse.down()
    page.mouse.move(20, 200, steps=3)
    page.mouse.up()
    assert 0 < stage.at() < before, "the flag scrubs"


@pytest.mark.parametrize("link", ["/raft/?n=5&live=1", *in_long_soak("/causal-broadcast/?live=1")])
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


def test_a_partition_has_a_label_that_covers_no_node(page: Page):
    Stage(page).open("/raft/?n=5&seed=1&until=30&do=cut:s1,s2/s3,s4,s5@1")
    page.keyboard.press("m")
    expect(page.locator(".mp-plate[data-kind]")).to_have_text("partition")
    assert page.locator("#map").evaluate(FAULTS) == []


def test_the_minimap_is_where_there_is_room(page: Page):
    strip = page.locator(".dg-mini")
    Stage(page).open(f"/{LONG}")
    choose(page, "#view-minimap")
    page.set_viewport_size({"width": 1024, "height": 800})
    expect(strip).to_be_hidden()
    page.set_viewport_size({"width": 1440, "height": 1000})
    expect(strip).to_be_visible()
    page.locator("#present-open").click()
    expect(strip).to_be_hidden()
    page.keyboard.press("Escape")
    expect(strip).to_be_visible()


def test_a_step_moves_the_ring_within_the_line_unless_each_event_has_its_own(stage: Stage):
    page = stage.open(BLOCKED).page
    events = promised(stage.text()).events
    arrivals = [n for n, e in enumerate(events, 1) if e.at == 1 and e.kind == "message-delivered"]

    def columns_and_lines() -> tuple[int, int]:
        rings = []
        for count in arrivals:
            stage.seek(count)
            ring = page.locator('.dg-ring[data-role="current"]').get_attribute("transform") or ""
            rings.append(ring.split())
        return len({x for x, _ in rings}), len({y for _, y in rings})

    assert columns_and_lines() == (3, 1)
    choose(page, "#rows")
    assert columns_and_lines() == (3, 3)
