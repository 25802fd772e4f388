"""A request that fails changes nothing and says so, and trying again works."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.test_dropped_files import DROP, LESSON, RUN
from tests.browser.test_state_views import LONG_LOG, cell
from tests.browser.test_tours import LESSON as LESSON_WITH_TASK
from tests.support.browser.editor import without_python
from tests.support.browser.lesson import start_free_play
from tests.support.browser.stage import Stage
from tests.support.variants import in_soak

PROXY_PAGE = "<html><head><title>502 Bad Gateway</title></head><body><h1>nginx</h1></body></html>"
FAILURES = {
    "error status": lambda route: route.fulfill(status=500, body=""),
    "proxy's page": lambda route: route.fulfill(
        status=502, content_type="text/html", body=PROXY_PAGE
    ),
    "lost connection": lambda route: route.abort(),
    "no answer": lambda _: None,
}
COMPLAINT = re.compile("answered with error 50|did not answer")
LONGER_THAN_ANY_WAIT_MS = 100_000
PASTE = """(text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    const how = {clipboardData, bubbles: true, cancelable: true};
    document.body.dispatchEvent(new ClipboardEvent("paste", how));
}"""
REFUSED_WEBSOCKETS = """window.WebSocket = Object.assign(class {
    constructor() { setTimeout(() => this.onclose?.({code: 1006})); }
    close() {}
}, {CONNECTING: 0, OPEN: 1, CLOSING: 2, CLOSED: 3})"""


@pytest.fixture
def fail_each_way(page, watch):
    """Yields after each way in which the requests that `act` makes have failed."""
    watch.allow("Failed to load resource|htmx|timeout|Failed to fetch")
    page.clock.install()

    def failures(pattern, act, *, reloads=False):
        for way, handler in FAILURES.items():
            title = page.title()
            page.route(pattern, handler)
            with page.expect_request(pattern):
                act()
            if way == "no answer":
                page.clock.fast_forward(LONGER_THAN_ANY_WAIT_MS)
            yield way
            assert reloads or page.title() == title  # a run gives its title only once it has come
            page.unroute(pattern)

    return failures


def open_parameters(page):
    page.goto("/raft/?n=3&seed=1")
    page.locator("[data-menu=more-menu]").click()
    page.locator("[data-drawer=parameters]").locator("visible=true").first.click()


def test_the_parameter_form_keeps_what_was_typed(page, fail_each_way):
    open_parameters(page)
    seed, seeds = page.locator("#parameters [name=seed]"), iter(range(70, 80))

    def type_seed():
        seed.fill(str(next(seeds)))
        seed.press("Tab")

    for _ in fail_each_way("**/parameters/**", type_seed):
        expect(page.locator("#setup").get_by_role("alert")).to_contain_text(COMPLAINT)
        assert seed.input_value().startswith("7")
        assert "seed=1" in page.url
    page.get_by_role("button", name="Try again").click()
    expect(page).to_have_url(re.compile("seed=73"))
    expect(page.locator("#setup").get_by_role("alert")).to_have_count(0)


def test_a_comparison_keeps_both_runs(page, fail_each_way):
    page.goto("/compare/raft/paxos/")
    expect(page.locator(".dg-node").first).to_be_visible()
    accident, pair = page.locator("#accident"), page.locator("#pair")
    before = pair.text_content()
    for _ in fail_each_way("**/compare/raft/paxos/pair/*", lambda: accident.select_option(index=2)):
        expect(page.locator(".toast")).to_contain_text(COMPLAINT)
        assert pair.text_content() == before
        page.locator(".toast").get_by_role("button").click()
    accident.select_option(index=2)
    expect(pair).not_to_have_text(before)


def test_the_search_keeps_its_words(page, fail_each_way):
    page.goto("/")
    query, words = page.locator("#query"), iter(("raft", "paxos", "bully", "kafka"))
    for _ in fail_each_way(re.compile(r"\?q="), lambda: query.fill(next(words))):
        expect(page.locator("#protocols")).to_contain_text("The search failed")
        assert query.input_value()
    query.press("Enter")
    expect(page.locator("#protocols")).to_contain_text("Kafka")


def test_a_short_link_can_be_made_at_the_next_attempt(page, fail_each_way):
    page.goto("/raft/?n=3&seed=1")
    page.locator("#share").click()
    dialog = page.locator("dialog.share")
    shorten = dialog.get_by_role("button", name="Make a short link")
    for _ in fail_each_way("**/s/", shorten.click):
        expect(dialog).to_contain_text(COMPLAINT)
    shorten.click()
    expect(dialog.locator(".share-foot input")).to_have_value(re.compile("/s/"))


def test_a_history_is_checked_at_the_next_attempt(page, fail_each_way):
    page.goto("/history/")
    expect(page.locator("#main")).to_have_attribute("aria-busy", "false")
    field, again = page.locator("#history-text"), page.locator("#way-out")
    text = field.input_value() + "\n"

    def check():
        if field.input_value() == text:
            again.click()
        else:
            field.fill(text)

    for _ in fail_each_way("**/history/check", check):
        expect(page.locator("#main")).to_have_attribute("aria-busy", "false")
        expect(page.locator("#situation-box")).to_contain_text(COMPLAINT)
        expect(field).to_have_value(text)
    again.click()
    expect(page.locator("#situation-box")).not_to_contain_text(COMPLAINT)


@pytest.mark.parametrize(
    ("tab", "label", "pattern"),
    [
        ("Picture", "Save PNG picture", re.compile(r"\.png\?")),
        ("File", "Save as a web page", "**/web-page/*"),
    ],
)
def test_the_share_dialog_saves_at_the_next_attempt(page, fail_each_way, tab, label, pattern):
    page.goto("/two-generals/?seed=1")
    page.locator("#share").click()
    page.get_by_role("tab", name=tab).click()
    dialog = page.locator("dialog.share")
    save = dialog.get_by_role("button", name=label)
    for _ in fail_each_way(pattern, save.click):
        expect(dialog).to_contain_text(COMPLAINT)
    with page.expect_download():
        save.click()


def test_the_preview_of_a_picture_is_drawn_at_the_next_attempt(page, fail_each_way):
    page.goto("/two-generals/?seed=1")
    page.locator("#share").click()
    tab, preview = page.get_by_role("tab", name="Picture"), page.locator(".share-preview")
    for _ in fail_each_way(re.compile(r"two-generals/.*\.svg\?"), tab.click):
        expect(preview).to_contain_text(COMPLAINT)
        preview.get_by_role("status").evaluate("(status) => status.replaceChildren()")
    tab.click()
    expect(preview.get_by_role("img")).to_be_visible()


def test_a_whole_state_view_opens_at_the_next_attempt(page, fail_each_way):
    Stage(page).open(LONG_LOG)
    show, view = cell(page, "Show the whole view").first, page.locator(".whole-view")
    for _ in fail_each_way("**/view.svg?*", show.click):
        expect(view).to_contain_text(COMPLAINT)
        view.get_by_role("button", name="Close").click()
    show.click()
    expect(view.locator("svg")).to_be_visible()


def test_the_editor_loads_an_imported_file_at_the_next_edit(page, fail_each_way):
    without_python(page).goto("/raft/edit/")
    page.wait_for_load_state("networkidle")  # Raft's own imports have come
    page.get_by_label("Source of").press("Control+End")
    # The editor complains once about each file.
    names = ["saga", "generals", "transactions", "vote_count"]

    def import_next():
        page.keyboard.insert_text(f"from protocols.services import {names[0]}\n")

    for _ in fail_each_way(re.compile(f"/source/services/({'|'.join(names)})"), import_next):
        name = names.pop(0)
        expect(page.locator(".toast", has_text=f"{name}.py")).to_contain_text(COMPLAINT)
        expect(page.get_by_label("Source of")).to_contain_text(f"import {name}")
    page.keyboard.insert_text("\n")
    expect(page.get_by_role("tab", name="vote_count.py")).to_be_attached()


@pytest.mark.soak
def test_an_edited_file_opens_without_its_original(page, fail_each_way):
    without_python(page).goto("/raft/edit/")
    source, tab = page.get_by_label("Source of"), page.get_by_role("tab", name="vote_count.py")
    source.press("Control+End")
    page.keyboard.insert_text("from protocols.services import vote_count\n")
    expect(page).to_have_url(re.compile("src="))
    tab.click()
    before = page.url
    source.press("Control+Home")
    page.keyboard.insert_text("# mine\n")
    expect(page).not_to_have_url(before)
    note = page.get_by_text("The original of services/vote_count.py could not be loaded")
    for _ in fail_each_way("**/source/services/vote_count.py", page.reload, reloads=True):
        expect(note).to_be_visible()
        tab.click()
        expect(source).to_contain_text("# mine")
    page.reload()
    expect(tab).to_be_visible()
    expect(note).to_have_count(0)


@pytest.mark.parametrize("key", ["F1", *in_soak("Control+Space")])
def test_the_editor_helps_at_the_next_attempt(page, fail_each_way, key):
    # Typing may ask for completions, and the editor would keep a good answer.
    page.route("**/definitions.json", FAILURES["lost connection"])
    without_python(page).goto("/raft/edit/")
    page.get_by_label("Source of").press("Control+End")
    page.keyboard.insert_text("from protocols.kernel import Node\nNode ")
    page.keyboard.press("ArrowLeft")
    tooltip = page.locator(".cm-tooltip").first
    for _ in fail_each_way("**/definitions.json", lambda: page.keyboard.press(key)):
        expect(tooltip).to_contain_text(COMPLAINT)
        page.keyboard.press("Escape")
        expect(tooltip).to_be_hidden()
    page.keyboard.press(key)
    expect(tooltip).to_contain_text("Node")


def test_the_tour_editor_keeps_its_text(page, fail_each_way):
    page.goto("/learn/own/")
    field, body = page.get_by_label("The tour in Markdown"), page.locator("#lesson-body")
    field.fill(LESSON)
    check = page.get_by_role("button", name="Check", exact=True)
    for _ in fail_each_way("**/learn/read", check.click):
        expect(body).to_contain_text(COMPLAINT)
        expect(field).to_have_value(LESSON)
    check.click()
    expect(body).to_contain_text("No mistakes")


def test_a_solution_is_shown_at_the_next_attempt(page, fail_each_way):
    page.goto("/learn/own/")
    page.get_by_label("The tour in Markdown").fill(LESSON_WITH_TASK)
    page.get_by_role("button", name="Try the tour").click()
    expect(page).to_have_title(re.compile("step 1"))
    ask = page.get_by_role("button", name=re.compile("^(Show solution|Try again)"))
    for _ in fail_each_way("**/learn/solve", ask.click):
        expect(page.locator("#tour-reply")).to_contain_text(COMPLAINT)
    ask.click()
    expect(page.locator("#tour-reply")).to_contain_text("change 1 of 2")


@pytest.mark.parametrize(
    ("text", "pattern", "opened"),
    [
        (LESSON, "**/learn/read", "/learn/own/1"),
        (RUN, "**/protocols.json", "/two-generals/"),
        (RUN, "**/two-generals/", "/two-generals/"),
    ],
    ids=["tour", "names", "page"],
)
def test_a_dropped_file_opens_at_the_next_attempt(page, fail_each_way, text, pattern, opened):
    page.goto("/privacy/")
    for _ in fail_each_way(pattern, lambda: page.evaluate(DROP, {"a.md": text})):
        close_complaint(page)
    page.evaluate(DROP, {"a.md": text})
    expect(page).to_have_url(re.compile(opened))


def close_complaint(page):
    expect(page.get_by_role("alertdialog")).to_contain_text(COMPLAINT)
    page.get_by_role("alertdialog").get_by_role("button", name="Close").click()


def test_a_class_starts_with_its_tour_at_the_next_attempt(page, fail_each_way):
    page.goto("/teach/")
    start = page.get_by_role("button", name="Start the tour")
    for _ in fail_each_way("**/learn/*.md", start.click):
        expect(page.locator("#start-tour .error")).to_contain_text(COMPLAINT)
    start.click()
    expect(page).to_have_url(re.compile("/host"))


def test_a_class_is_opened_at_the_next_attempt(page, fail_each_way):
    page.add_init_script(REFUSED_WEBSOCKETS)  # so the page polls, with requests that can fail
    page.goto("/teach/")
    start = page.get_by_role("button", name="Start the demonstration")
    for _ in fail_each_way(re.compile("/poll/"), start.click):
        page.clock.fast_forward(LONGER_THAN_ANY_WAIT_MS)  # the page tries again for a while
        expect(page.locator("#start-demonstration .error")).to_contain_text("No class could be")
    start.click()
    expect(page).to_have_url(re.compile("/host"))


def test_no_second_class_starts_unasked_if_the_first_may_be_open(page, fail_each_way):
    start_free_play(page, "Raft")
    page.goto("/teach/")
    expect(page.get_by_role("link", name="Your class is open")).to_be_visible()
    start = page.get_by_role("button", name="Start the demonstration")
    for _ in fail_each_way("**/room/*/host", start.click):
        expect(page.get_by_role("dialog")).to_contain_text(COMPLAINT)
        page.get_by_role("button", name="Cancel").click()
    start.click()
    expect(page.get_by_role("dialog", name="Your class is open")).to_be_visible()


def test_a_short_link_opens_in_a_class_at_the_next_attempt(page, fail_each_way):
    page.goto("/raft/?n=3&seed=77")
    page.locator("#share").click()
    page.get_by_role("button", name="Make a short link").click()
    field = page.locator("dialog.share .share-foot input")
    expect(field).to_have_value(re.compile("/s/"))
    # The page first asks whether the link exists, without its query, and then where it leads.
    link = field.input_value() + "?from=chat"
    start_free_play(page, "Raft")
    expect(page.locator(".dg-node")).to_have_count(5)
    for _ in fail_each_way(re.compile("/s/.*from=chat"), lambda: page.evaluate(PASTE, link)):
        close_complaint(page)
        expect(page.locator(".dg-node")).to_have_count(5)
    page.evaluate(PASTE, link)
    expect(page.locator(".dg-node")).to_have_count(3)
    assert "/host" in page.url


@pytest.mark.parametrize(
    ("address", "script", "act", "result"),
    [
        ("/raft/?n=3&seed=1", "share-dialog", lambda page: page.click("#share"), "dialog.share"),
        ("/privacy/", "import-open", lambda page: page.evaluate(DROP, {"a": RUN}), "#scrubber"),
    ],
    ids=["stage", "plain page"],
)
def test_a_script_that_is_loaded_on_demand_comes_after_a_reload(
    page, watch, fail_each_way, address, script, act, result
):
    watch.allow("could not be loaded")
    page.goto(address)
    for _ in fail_each_way(f"**/{script}.*", lambda: act(page), reloads=True):
        with page.expect_event("load"):
            page.get_by_role("alertdialog").get_by_role("button", name="Reload").click()
        assert all(part in page.url for part in re.split("[?&]", address))
    act(page)
    expect(page.locator(result)).to_be_visible()


def test_a_dialog_opens_although_its_style_sheet_gets_no_answer(page):
    page.clock.install()
    page.goto("/raft/?n=3&seed=1")
    expect(page.locator(".dg-node").first).to_be_visible()
    page.route("**/*.css", FAILURES["no answer"])
    with page.expect_request(f"**{page.locator('#share').get_attribute('data-sheet')}"):
        page.locator("#share").click()
    page.wait_for_timeout(100)
    page.clock.fast_forward(20_000)
    expect(page.locator("dialog.share")).to_be_visible()
