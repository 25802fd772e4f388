"""The editor's page across reloads, lab jobs, live play and a failed start of Python."""

import re

import pytest
from playwright.sync_api import expect

import protocols
from tests.support.browser.editor import TEMPLATE, opened, wait_for_run, without_python, write
from tests.support.browser.lesson import play_on
from tests.support.browser.share import drop, saved
from tests.support.browser.stage import Stage, choose, open_search
from tests.support.chromium import PYTHON_START_MS
from tests.support.own_file.source_links import source_in
from tests.support.own_file.texts import WRONG_BUTTON, line_of

COUNTS_TWICE = TEMPLATE.replace("if sender not in self.counted:", "if True:")


def test_the_stage_follows_the_code_and_keeps_it_after_back_and_reload(python_page):
    page = opened(python_page, "/new/")
    code = (
        TEMPLATE.replace("My protocol", "<b>Tally</b>")
        .replace("A lost answer", "No reply")
        .replace("    n: int", '    step: int = param(1, lo=1, hi=9, label="Step")\n    n: int')
        .replace("self.total += 1", "self.total += self.protocol.step; print('total', self.total)")
    )
    write(page, code)
    expect(page.locator("h1")).to_contain_text("<b>Tally</b>")
    expect(page.locator("#about-title")).to_have_text("<b>Tally</b>")
    expect(page.locator("#scenario-title")).to_have_text("No reply")
    expect(page.locator("#output-text")).to_have_text("total 1 total 2")

    box = page.locator("#diagram").bounding_box()
    page.click("#parameters-open")
    assert page.locator("#diagram").bounding_box()["x"] == box["x"]  # they open over the code
    for value, place, text in (("99", "#parameters .error", "99"), ("3", "#narration", "Broken")):
        page.fill("#p-step", value)
        page.keyboard.press("Enter")
        expect(page.locator(place)).to_contain_text(text)
    expect(page).to_have_url(re.compile("vs="))
    page.reload()
    wait_for_run(page)
    expect(page.locator("#whatif-title")).to_have_text("Compared with the original run")
    expect(page.locator("#p-step")).to_have_value("3")
    expect(page.locator("#code-origin")).to_be_hidden()

    write(page, code := code.replace("Tally", "Sum"))
    expect(page.locator("h1")).to_contain_text("Sum")
    page.go_back()
    expect(page.locator("#p-step")).to_have_value("1")
    assert saved(page, "Download .py") == ("my_protocol.py", code.encode())
    without_python(page).goto("/new/")
    page.locator(".drafts").get_by_role("button", name="Open").click()
    expect(page).to_have_url(re.compile("#src="))
    assert source_in(page.url)["files"] == {"library/my_protocol.py": code}


def test_a_dropped_windows_file_opens_and_can_be_measured_and_searched(python_page, watch):
    watch.allow("404")  # the library has no protocol of this name
    page = python_page
    page.goto("/")
    drop(page, "My Counter (1).py", COUNTS_TWICE.replace("\n", "\r\n").encode("utf-8-sig"))
    wait_for_run(page)
    expect(page.get_by_role("tab", name="my_counter.py")).to_be_visible()
    expect(page.locator("#narration")).to_contain_text("counted a client twice")

    choose(page, '[data-tab="tab-statistics"]')
    page.fill("#measure-seeds", "2")
    page.get_by_role("button", name="Measure").click()
    page.locator(".measure-chart .dot").first.wait_for()
    open_search(page)
    page.get_by_role("button", name="Start the search").click()
    page.locator(".attack").wait_for()

    page.click("#sheet-close")
    write(page, TEMPLATE.replace('title="At most once"', 'title="Once only"'))
    expect(page.locator("#attack-goal")).to_contain_text("Once only")
    expect(page.locator(".attack, .measure-chart svg")).to_have_count(0)

    # This search also finds a violation of liveness.
    write(page, TEMPLATE.replace("self.set_timer", "if self.done: self.set_timer"))
    page.locator("#source-search").get_by_role("button", name="Find a counterexample").click()
    page.get_by_text("Counterexample found in").wait_for()
    expect(page.locator("#source-search")).to_have_attribute("data-state", "broken")


def test_only_shapes_and_texts_of_a_picture_are_kept(page, watch):
    watch.allow("inline event handler")  # Chromium reports it while it parses
    page.goto("/privacy/")
    svg = '<svg xmlns="http://www.w3.org/2000/svg"'
    kept = page.evaluate(
        """async (text) => new XMLSerializer().serializeToString(
            (await import("/static/js/ui/safe-svg.js")).safeSvg(text))""",
        f'{svg} id="stage" class="dialog"><script>1</script><foreignObject/><a href="/"/>'
        '<text x="1" onclick="1" fill="url(/a)">&lt;b</text></svg>',
    )
    assert kept == f'{svg}><text x="1">&lt;b</text></svg>'


@pytest.mark.timeout(600)
@pytest.mark.long_soak
def test_every_protocol_opens_and_takes_its_suggested_change(python_page):
    for slug in protocols.catalogue():
        page = opened(python_page, f"/{slug}/edit/")
        # Until the account has come, the card may offer what then becomes the way out.
        expect(page.locator("#account-lines")).not_to_have_attribute("aria-busy", "true")
        page.locator("#suggested-change:visible, #way-out:visible").first.click()
        expect(page.locator("#scenario-back")).to_be_visible()


def test_free_play_goes_on_in_the_editor_and_after_an_edit(python_page):
    page = opened(python_page, "/raft/edit/?n=3&seed=1&live=1#e=0")
    page.locator("#play").click()
    page.locator("#speed").select_option("4")
    page.locator("#usual-request").click()
    expect(Stage(page).rows()).to_have_count(1)
    play_on(Stage(page))
    page.locator(".cm-content").press("Control+End")
    page.keyboard.insert_text("print('edited')")
    expect(page.locator("#output-text")).to_contain_text("edited")
    wait_for_run(page)
    play_on(Stage(page))
    page.locator("#compare-original").click()
    expect(page.locator("#source-status")).to_contain_text("The edit does not change this run")


def test_a_failed_start_is_tried_again_with_the_draft_and_may_be_late(python_page, watch):
    watch.allow("ERR_FAILED")
    page, status = python_page, python_page.locator("#source-status")
    page.clock.install()
    page.add_init_script("""addEventListener("message", (event) => {
        if (!window.holdsMessage) return;
        event.stopImmediatePropagation();
        window.held = new MessageEvent("message", { source: event.source, data: event.data });
    })""")
    page.route("**/*.wasm", lambda route: route.abort())
    page.goto("/new/")
    write(page, f"{TEMPLATE}\nprint('my draft')\n")
    page.clock.fast_forward(1_000)  # the pause after typing
    expect(status).to_contain_text("Python could not start")
    page.unroute("**/*.wasm")
    page.evaluate("window.holdsMessage = true")
    status.get_by_role("button", name="Try again").click()
    expect(status).to_be_focused()
    Stage(page).until(lambda: page.evaluate("'held' in window"))
    page.frames[-1].wait_for_load_state()
    page.clock.fast_forward(10_000)
    page.evaluate("holdsMessage = false; dispatchEvent(held)")
    wait_for_run(page)
    expect(page.locator("#output-text")).to_contain_text("my draft")


def test_a_dropped_file_starts_its_free_play_and_hears_of_its_mistakes(python_page, watch):
    watch.allow("404")  # the library has no protocol of this name
    page = python_page
    page.goto("/privacy/")
    drop(page, "greetings.py", WRONG_BUTTON.encode())
    line = line_of(WRONG_BUTTON, "@usual_request")
    expect(page.locator("#source-status")).to_contain_text(
        f"line {line}: Parley cannot offer the button", timeout=PYTHON_START_MS
    )
    expect(page.locator("#warnings")).to_contain_text("The view what shows nothing")
    expect(page.locator(".dg-arrow")).to_have_count(3)
    write(page, WRONG_BUTTON.replace('["B"]', '["b"]').replace("Grid(", "return Grid("))
    expect(page.locator("#source-status")).to_contain_text("state=FINAL")
