"""What the reader of a saved web page sees: from disk, with the network off."""

import re
from base64 import b64encode
from html import escape

import pytest
from playwright.sync_api import expect

from protocols import describe
from tests.support.browser.saved_pages import (
    offers_nothing_missing,
    offline_page,
    page_of,
    press_every_control,
    shows,
)
from tests.support.browser.stage import (
    Stage,
    open_search,
)
from tests.support.chromium import PYTHON_START_MS
from tests.support.variants import in_long_soak

COMMIT = "two-phase-commit/?seed=77"
LAPTOP = {"viewport": {"width": 1366, "height": 768}}
PHONE = {"viewport": {"width": 390, "height": 780}}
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


@pytest.mark.parametrize("reader", [LAPTOP, PHONE], indirect=True, ids=["laptop", "phone"])
@pytest.mark.parametrize(
    "slug", ["raft", *in_long_soak("byzantine-generals", "pbft", "gossip", "payments", "nakamoto")]
)
def test_every_control_works_in_a_recording(reader, slug):
    presets = describe(slug)["presets"]
    link = next((one for one in presets if one["beside"]), presets[-1])["query"]
    page = reader(page_of(link))
    shows(page, link)
    offers_nothing_missing(page)
    assert "play" in press_every_control(page)
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


def test_a_dense_run_and_a_folded_view_are_recorded(reader):
    dense = "byzantine-generals/?n=10&m=2"
    shows(reader(page_of(dense)), dense)
    requests = "".join(f"&do=request:s5:submit:command=a@{tick}" for tick in range(12, 30))
    long_log = f"raft/?n=5&t=6&h=3&logs=empty&seed=8{requests}"
    page = reader(page_of(long_log))
    page.get_by_role("button", name="More than fits here").first.click(force=True)
    expect(page.locator("dialog[open]")).to_have_count(0)


@pytest.mark.parametrize("reader", [PHONE], indirect=True, ids=["phone"])
@pytest.mark.parametrize("embed", [False, *in_long_soak(True)])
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


@pytest.mark.parametrize("embed", [True, *in_long_soak(False)])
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


def test_with_python_the_reader_searches_for_a_counterexample(reader):
    page = reader(page_of("two-generals/?r=4&seed=1", changes=True))
    open_search(page)
    page.locator("#attack-body .button-main").first.click()
    expect(page.locator("#counterexample-panel")).to_contain_text(
        "Create a challenge", timeout=PYTHON_START_MS
    )
    expect(page.locator(".create-challenge")).to_be_hidden()


def test_an_embed_starts_python_only_for_a_fault(reader):
    page = reader(page_of(f"{COMMIT}#e=5", changes=True, embed=True))
    shows(page, COMMIT, 5)
    page.locator("#step-on").click()
    expect(page.locator("iframe")).to_have_count(0)
    page.locator(".node-control").first.click()
    expect(page.locator("#clear-faults")).to_be_enabled(timeout=PYTHON_START_MS)
    page.locator("#clear-faults").click()
    shows(page, COMMIT)


def test_with_python_free_play_takes_requests(reader):
    page = reader(page_of(describe("raft")["free_play"] + "#e=60", changes=True))
    page.locator("#usual-request").click()
    expect(Stage(page).rows()).to_have_count(1, timeout=PYTHON_START_MS)
