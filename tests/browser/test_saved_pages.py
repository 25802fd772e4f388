"""What the reader of a saved web page sees: from disk, with the network off."""

import re
import subprocess
import sys
from base64 import b64encode
from html import escape

import pytest
from playwright.sync_api import expect

from protocols import describe
from protocols.own_file.template import protocol_text
from tests.browser.conftest import PYTHON_START_MS
from tests.support.browser.saved_pages import (
    offline_page,
    page_of,
    preset_link,
    press_every_control,
)
from tests.support.browser.share import open_share
from tests.support.browser.stage import (
    Stage,
    large_sentence,
    open_search,
    promised,
    situation_of,
)
from tests.support.variants import in_soak

BUG = preset_link("raft", "forgotten-vote")
COMMIT = "two-phase-commit/?seed=77"
LAPTOP = {"viewport": {"width": 1366, "height": 768}}
PHONE = {"viewport": {"width": 390, "height": 780}}
OFFERS = re.compile(
    r"cause a fault|add a fault|make a request|until you act|Parameters"
    r"|Clear faults|Start a new run|Drag|Undo"
    r"|counterexample|Change something|Glossary|Open in Parley|Show the whole view"
)
"""words for what a recording does not have"""
SLIDES = """<!doctype html><link rel="icon" href="data:,">{frame}<script>
    window.turns = [];
    document.addEventListener("keydown", ({{keyCode}}) => turns.push(keyCode));
    addEventListener("message", ({{data}}) => turns.push(...JSON.parse(data).args));
</script>"""


@pytest.fixture
def reader(browser, watch, tmp_path, request):
    """`reader(html, "#e=3")` saves the page and opens it."""
    with offline_page(browser, watch, tmp_path, **getattr(request, "param", LAPTOP)) as page:

        def open_file(html, fragment=""):
            path = tmp_path / f"run {len(list(tmp_path.iterdir()))}.html"
            path.write_text(html, "utf-8")
            page.goto(path.as_uri() + fragment)
            return page

        yield open_file


def shows(page, text, count=None):
    """The page has all events of the run, and stands after `count` of them."""
    scrubber = page.locator("#scrubber")
    length = str(len(promised(text).events))
    expect(scrubber).to_have_attribute("max", length, timeout=PYTHON_START_MS)
    if count is not None:
        expect(scrubber).to_have_value(str(count))
        expect(page.locator("#situation")).to_have_text(large_sentence(situation_of(text, count)))


def offers_nothing_missing(page):
    assert not OFFERS.findall(page.locator("body").inner_text())
    missing = (
        ".node-control, .node-switch, .dg-part, .dg-grip, .dg-edge, #actions, #node-buttons button,"
        " #way-out, #try-this, #faults, .repair, .copy-picture, #find-harm"
    )
    expect(page.locator(missing).locator("visible=true")).to_have_count(0)
    expect(page.locator("a[href^='/']:visible")).to_have_count(0)


def test_a_recording_opens_at_its_moment_and_every_control_works(reader, accessible):
    html = page_of(f"{BUG}#goal=election_safety&with=drop.1&e=40")
    assert len(html.encode()) < 1_000_000
    page = reader(html)
    address = page.url
    shows(page, BUG, 40)
    expect(page.locator("#challenge")).to_be_hidden()
    accessible(page)
    page.locator(".dg-node").first.click()
    offers_nothing_missing(page)
    for key in ["x", "d", "t", "p", "r", "Control+z", "Escape", "?"]:
        page.keyboard.press(key)
    expect(page.locator("#help")).not_to_contain_text(re.compile("crash|drop the selected"))
    offers_nothing_missing(page)
    page.keyboard.press("Escape")
    expect(page.locator("#toasts")).to_be_empty()

    page.keyboard.press("Escape")  # a selection covers the card
    page.locator("#suggested-change").click()
    (preset,) = (one for one in describe("raft")["presets"] if one["query"] == BUG)
    shows(page, preset["action"]["query"])
    page.keyboard.press("g")
    expect(page.locator("#whatif-title")).to_have_text("Compared with the original run")
    pressed = press_every_control(page)
    assert pressed >= {"play", "rows", "view-map", "present-open", "theme", "compare", "deselect"}
    assert any("tab-log" in kind for kind in pressed)
    assert page.url == address

    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect(page.locator("#print-link")).to_have_text(re.compile(r"^raft/\?"))


@pytest.mark.soak
@pytest.mark.parametrize("reader", [LAPTOP, PHONE], indirect=True, ids=["laptop", "phone"])
@pytest.mark.parametrize("slug", ["byzantine-generals", "pbft", "gossip", "payments", "nakamoto"])
def test_every_control_works_in_recordings_of_other_protocols(reader, slug):
    presets = describe(slug)["presets"]
    link = next((one for one in presets if one["beside"]), presets[-1])["query"]
    page = reader(page_of(link))
    shows(page, link)
    offers_nothing_missing(page)
    assert "play" in press_every_control(page)
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


@pytest.mark.soak
def test_a_dense_run_and_a_folded_view_are_recorded(reader):
    dense = "byzantine-generals/?n=10&m=2"
    shows(reader(page_of(dense)), dense)
    requests = "".join(f"&do=request:s5:submit:command=a@{tick}" for tick in range(12, 30))
    long_log = f"raft/?n=5&t=6&h=3&logs=empty&seed=8{requests}"
    page = reader(page_of(long_log))
    page.get_by_role("button", name="More than fits here").first.click(force=True)
    expect(page.locator("dialog[open]")).to_have_count(0)


@pytest.mark.parametrize("reader", [PHONE], indirect=True, ids=["phone"])
@pytest.mark.parametrize("embed", [False, *in_soak(True)])
def test_a_live_recording_says_where_it_ends_and_plays_again(reader, embed):
    page = reader(page_of(describe("raft")["free_play"] + "#faults=1", embed=embed))
    expect(page.locator("#place")).to_contain_text("running")
    page.keyboard.press("End")
    expect(page.locator("#place")).to_contain_text("Tick 240")
    expect(page.locator("#cut")).to_have_text("The recording ends here. You can play it again.")
    offers_nothing_missing(page)
    page.locator("#play").click()
    expect(page.locator("#cut")).to_be_hidden()
    expect(page.locator("#place")).to_contain_text("running")


@pytest.mark.soak
def test_a_live_recording_is_compared_also_after_it_has_played_on(reader):
    original = "n=5&t=6&h=3&logs=empty&seed=8&live=1&until=30"
    link = f"raft/?{original.replace('30', '45')}&do=crash:s5@12"
    page = reader(page_of(f"{link}#e=20&vs={original.replace('&', '%26')}"))
    expect(page.locator("#place")).to_contain_text("paused")
    expect(page.locator("#differences")).to_be_visible()
    page.keyboard.type(">>>k")
    expect(page.locator("#place")).to_contain_text(re.compile(r"Tick \d{3}"), timeout=60_000)
    page.keyboard.type("kgg")
    expect(page.locator("#differences")).to_be_visible()
    page.keyboard.type("b")
    expect(Stage(page).rows()).to_have_count(0)
    expect(page.locator("#toasts")).to_be_empty()


def test_a_link_s_comparison_is_shown_also_after_the_browser_saved_the_page_again(reader):
    changed = f"{COMMIT}&do=crash:c@3"
    page = reader(page_of(f"{changed}#e=5&vs=seed=77"), "#e=9")
    for _ in range(2):
        shows(page, changed, 9)
        expect(page.locator("#whatif-title")).to_have_text("Compared with the original run")
        page.get_by_role("button", name="Original", exact=True).click()
        shows(page, COMMIT)
        reader(page.content(), "#e=9")
    expect(page.locator("#diagram .dg-scroll")).to_have_count(1)


@pytest.mark.parametrize("embed", [True, *in_soak(False)])
def test_it_plays_in_any_frame_and_leaves_page_down_to_the_slides(reader, tmp_path, embed):
    html = page_of(f"{COMMIT}#e=5", embed=embed)
    (tmp_path / "framed.html").write_text(html, "utf-8")
    for source in (
        'src="framed.html" sandbox="allow-scripts"',
        f'srcdoc="{escape(html)}"',
        f'src="data:text/html;base64,{b64encode(html.encode()).decode()}"',
    ):
        page = reader(SLIDES.format(frame=f'<iframe width="900" height="600" {source}></iframe>'))
        frame = page.frame_locator("iframe")
        shows(frame, COMMIT, 5)
        frame.locator("#step-on").click()
        page.keyboard.press("ArrowRight")
        shows(frame, COMMIT, 7)
        page.keyboard.press("PageDown")
        page.wait_for_function("turns.length === 1")
        page.keyboard.press("PageUp")
        page.wait_for_function("turns.join() === '34,33'")
        shows(frame, COMMIT, 7)


def test_the_picture_stands_in_for_blocked_scripts_and_for_a_damaged_run(reader, watch):
    watch.allow("Blocked script execution|uncaught")
    html = page_of(COMMIT)
    page = reader(f'<iframe width="900" height="600" sandbox srcdoc="{escape(html)}"></iframe>')
    frame = page.frame_locator("iframe")
    expect(frame.get_by_role("img")).to_be_visible()
    expect(frame.get_by_text("scripts are blocked here")).to_be_visible()
    expect(frame.get_by_role("button")).to_have_count(0)

    reader(html.replace('octet-stream">H4sI', 'octet-stream">AAAA'))
    expect(page.get_by_text("The file is damaged")).to_be_visible()
    expect(page.get_by_role("img")).to_be_visible()
    expect(page.get_by_role("button")).to_have_count(0)


def test_a_file_that_is_cut_off_says_so(reader, watch):
    watch.allow("Content Security Policy")  # of half a script
    html = page_of(COMMIT)
    for length in (html.index("</style>") - 100, html.index("</template>"), len(html) * 2 // 3):
        expect(reader(html[:length]).get_by_text("This file is incomplete")).to_be_visible()


def test_with_python_the_reader_goes_on_breaking_the_run(reader):
    start = "two-generals/?r=1&seed=1"
    page = reader(page_of(f"{start}#goal=agreement&with=drop.1", changes=True))
    page.set_default_timeout(PYTHON_START_MS)
    stage = Stage(page)
    shows(page, start)
    expect(page.locator("#challenge")).to_be_visible()
    message = page.locator(".dg-arrow").first.get_attribute("data-name")
    stage.grasp(message)
    stage.action("drop").click()
    expect(page.locator("#challenge[data-solved]")).to_be_visible(timeout=PYTHON_START_MS)
    expect(page.locator("a[href^='/']:visible")).to_have_count(0)

    dialog = open_share(page, "Picture")
    expect(dialog.get_by_role("img")).to_be_visible(timeout=PYTHON_START_MS)
    sent = dialog.locator("#share-link").input_value()
    assert re.match(r"/?two-generals/\?.*do=drop:.*#goal=agreement", sent)
    page.keyboard.press("Escape")
    page.locator("#undo").click()
    expect(Stage(page).rows()).to_have_count(0)
    expect(page.locator("#challenge")).to_be_visible()

    page.locator("#parameters-open").click()
    page.locator("#p-r").fill("4")
    page.keyboard.press("Enter")
    shows(page, "two-generals/?r=4&seed=1")
    page.locator("#scenario-open").click()
    other = describe("two-generals")["presets"][-1]
    page.locator(f"[data-preset={other['name']}]").click()
    shows(page, other["query"])


@pytest.mark.soak
def test_with_python_free_play_takes_requests(reader):
    page = reader(page_of(describe("raft")["free_play"] + "#e=60", changes=True))
    page.locator("#usual-request").click()
    expect(Stage(page).rows()).to_have_count(1, timeout=PYTHON_START_MS)


@pytest.mark.soak
def test_with_python_the_reader_searches_for_a_counterexample(reader):
    page = reader(page_of("two-generals/?r=4&seed=1", changes=True))
    open_search(page)
    page.locator("#attack-body .button-main").first.click()
    expect(page.locator("#counterexample-panel")).to_contain_text(
        "Create a challenge", timeout=PYTHON_START_MS
    )
    expect(page.locator(".create-challenge")).to_be_hidden()


@pytest.mark.soak
def test_an_embed_starts_python_only_for_a_fault(reader):
    page = reader(page_of(f"{COMMIT}#e=5", changes=True, embed=True))
    shows(page, COMMIT, 5)
    page.locator("#step-on").click()
    expect(page.locator("iframe")).to_have_count(0)
    page.locator(".node-control").first.click()
    expect(page.locator("#clear-faults")).to_be_enabled(timeout=PYTHON_START_MS)
    page.locator("#clear-faults").click()
    shows(page, COMMIT)


@pytest.mark.soak
@pytest.mark.parametrize("options", [[], ["--changes"]], ids=["recording", "python"])
def test_an_own_protocol_works_in_both_kinds(reader, tmp_path, options):
    (tmp_path / "my_own.py").write_text(protocol_text("my_own"), "utf-8")
    output = tmp_path / "own.html"
    export = ["export", tmp_path / "my_own.py", "my-own/?seed=1", "--output", output, *options]
    subprocess.run([sys.executable, "-m", "playground", *export], check=True)
    page = reader(output.read_text("utf-8"))
    expect(page.locator(".dg-arrow").first).to_be_attached()
    if not options:
        assert "play" in press_every_control(page)
        return
    page.locator(".node-control").first.click()
    expect(page.locator("#undo")).to_be_enabled(timeout=PYTHON_START_MS)
