"""The editor's page: the stage follows the edited code, and links and files carry that code."""

import re
from base64 import b64encode
from io import BytesIO

import pytest
from PIL import Image
from playwright.sync_api import expect

import protocols
from playground.features.pages.source_files import library_source
from protocols.own_file.loading import use_file
from protocols.own_file.template import protocol_text
from tests.browser.conftest import PYTHON_START_MS
from tests.browser.test_share_and_import import DROP, saved
from tests.released.keeping import load
from tests.support.browser.editor import without_python, write
from tests.support.browser.lesson import play_on
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, choose, open_search
from tests.support.own_file.source_links import scenario_in, source_fragment, source_in
from tests.support.own_file.texts import STEP_LINE, WRONG_BUTTON, line_of, with_step
from tests.support.serving import ROOT

TEMPLATE = protocol_text("my_protocol")
COUNTS_TWICE = TEMPLATE.replace("if sender not in self.counted:", "if True:")
RELEASED = load("edited_code/34e0d545/links.json")


def wait_for_run(page):
    expect(page.locator("#source-status")).to_contain_text("No errors", timeout=PYTHON_START_MS)


def opened(page, address):
    page.goto(address)
    wait_for_run(page)
    return page


def drop(page, name, content):
    page.evaluate(DROP, [name, "", b64encode(content).decode()])


def shared_link(page):
    """It contains the digest of the run."""
    open_share(page)
    link = page.input_value("#share-link")
    page.keyboard.press("Escape")
    return link


def assert_python_has_the_run(link, load_code):
    try:
        load_code()
        digest = protocols.Run(protocols.parse(scenario_in(link))).finish().digest()
    finally:
        protocols.forget_source()
    assert digest.startswith(re.search("#.*&b=([0-9a-f]{8})", link)[1])


def test_a_changed_rule_is_shared_downloaded_and_opened_again(
    python_page, python_profile, tmp_path
):
    page, folder = python_page, ROOT / "protocols/library/paxos"
    page.goto("/paxos/")
    choose(page, "[data-edit]")
    expect(page.locator(".cm-line", has_text="class Proposer(")).to_be_in_viewport()
    expect(page.locator(".cm-line", has_text="import annotations")).not_to_be_in_viewport()
    tabs = page.locator(".source-tabs").get_by_role("tab")
    assert tabs.all_inner_texts()[:2] == ["rules.py", "paxos/paxos_acceptors.py"]

    rules = (folder / "rules.py").read_text("utf-8")
    write(page, wrong := rules.replace("promise.ballot != self.ballot", "promise.balot"))
    page.get_by_role("button", name="Files").click()
    page.get_by_role("button", name="__init__.py").click()
    expect(page.get_by_text("Show the description")).to_be_in_viewport()
    page.get_by_role("button", name=f"rules.py, line {line_of(wrong, 'balot')}:").click()
    write(page, rules.replace("promise.ballot != self.ballot", "promise.ballot == self.ballot"))
    expect(page.locator("#source-status")).to_contain_text("The edit changes this run")
    link = shared_link(page)
    own = {f"library/paxos/{path.name}" for path in folder.glob("*.py")}
    assert own < source_in(link)["files"].keys() == library_source("paxos")["files"].keys()

    python_profile.close_pages()
    python_profile.clear("local_storage")
    reader = opened(python_profile.context.new_page(), link)
    expect(reader.locator("#code-origin")).to_contain_text(
        re.compile("Paxos with 1 line changed in rules.py.*The code came with the link")
    )
    reader.get_by_role("button", name="Show the code").click()
    expect(reader.locator(".cm-line", has_text="promise.ballot == self").last).to_be_in_viewport()
    assert shared_link(reader) == link
    name, content = saved(reader, "Download .zip")
    (download := tmp_path / name.replace(".zip", " (1).zip")).write_bytes(content)
    assert_python_has_the_run(link, lambda: use_file(download))

    without_python(reader).goto("/new/")
    reader.locator("#file-chooser").set_input_files(download)
    expect(reader).to_have_url(re.compile("/paxos/edit/"))
    expect(reader.get_by_role("button", name="1 line changed")).to_be_visible()
    assert source_in(reader.url) == source_in(link)


@pytest.mark.parametrize(
    ("name", "note", "tab"),
    [
        (
            "services/paxos_acceptors.py",
            "lines changed in paxos/paxos_acceptors.py",
            "rules.py",
        ),
        ("library/two_generals.py", "with edits in two_generals.py", "two_generals.py"),
    ],
    ids=["a service", "a whole file"],
)
def test_a_link_of_the_last_release_opens_its_code_and_its_run(python_page, name, note, tab):
    released = RELEASED[name]["link"]
    page = opened(python_page, released)
    expect(page.locator("#code-origin")).to_contain_text(note)
    page.get_by_role("button", name="Show the code").click()
    expect(page.locator(".source-tabs").get_by_role("tab").first).to_contain_text(tab)
    expect(page.get_by_text("Its paths and imports have been updated")).to_be_visible()
    link = shared_link(page)
    assert source_in(link) == source_in(released)
    assert_python_has_the_run(link, lambda: protocols.use_source(**source_in(released)))


def test_an_old_edit_that_cannot_apply_opens_with_the_reason_and_runs_nothing(python_page):
    page, text = (
        python_page,
        (ROOT / "protocols/library/_shared/generals/generals.py").read_text("utf-8"),
    )
    source = {"main": "library/bully.py", "files": {"services/generals.py": f"# mine\n{text}"}}
    page.goto(f"/bully/edit/{source_fragment(source)}")
    page.get_by_role("alert").filter(has_text="its edit would have no effect").wait_for()
    page.get_by_role("button", name="Show the code").first.click()
    expect(page.locator(".cm-line", has_text="# mine")).to_be_visible()
    expect(page.locator("#diagram [data-message]")).to_have_count(0)


@pytest.mark.soak
def test_half_as_majority_elects_two_leaders_and_the_pictures_show_them(python_page, accessible):
    page, sent = python_page, []
    page.on("request", lambda request: sent.append(f"{request.url} {request.post_data}"))
    page.on("websocket", lambda socket: socket.on("framesent", lambda data: sent.append(str(data))))
    page.goto("/raft/?n=4&do=cut:s4~s1,s2@1")
    expect(page.locator("#narration")).to_contain_text("S3 leads")
    choose(page, "[data-edit]")
    page.get_by_role("tab", name="quorums.py").click()
    page.locator(".cm-line", has_text="return n // 2 + 1").click()
    page.keyboard.press("End")
    page.keyboard.type(" - 1  # private")
    page.locator("#narration", has_text="both elected").wait_for()
    expect(page.locator("#source-status")).to_contain_text("changes this run from tick 19")

    page.locator("#source-search").get_by_role("button", name="Find a counterexample").click()
    page.get_by_text("Counterexample found").wait_for()
    accessible(page)
    # The widened search may break another property, with other parameters.
    page.locator("#undo").click()
    page.locator("#narration", has_text="both elected").wait_for()
    open_share(page, "Picture")
    link = page.input_value("#share-link")
    assert b'width="1280" height="720"' in saved(page, "Save SVG")[1]
    page.locator("#share-dialog").get_by_label("Diagram", exact=True).check()
    assert b"both elected" in saved(page, "Save SVG")[1]
    assert Image.open(BytesIO(saved(page, "Save PNG")[1])).text == {"parley-link": link}
    page.get_by_label("Storyboard").check()
    assert b">Tick " in saved(page, "Save SVG")[1]
    assert not [one for one in sent if re.search(r"private|src=|(run|slide|storyboard)\.svg", one)]
    assert {"services/quorums.py", "library/raft/rules.py"} <= source_in(link)["files"].keys()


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


def test_errors_misfits_warnings_and_prints_are_shown_until_the_next_edit(python_page, accessible):
    page = opened(python_page, "/new/?n=3&do=crash:c3@1")
    narration, status = page.locator("#situation"), page.locator("#source-status")
    result = narration.text_content()
    line = TEMPLATE[: TEMPLATE.index("+= 1")].count("\n") + 1
    for wrong, reason in (("+=", "not valid Python"), ("+= 1 // 0", "zero")):
        write(page, TEMPLATE.replace("+= 1", wrong))
        expect(status).to_contain_text(re.compile(f"my_protocol.py, line {line}: .*{reason}"))
        expect(narration).to_have_attribute("data-prefix", "Run before the error:")
        expect(narration).to_have_text(result)

    write(page, TEMPLATE.replace("self.n + 1", "3"))
    expect(page.locator("#misfits")).to_contain_text("c3")
    expect(Stage(page).rows()).to_have_count(0)
    expect(page.locator("[data-prefix]")).to_have_count(0)
    write(page, TEMPLATE)
    expect(page.locator("#misfits")).to_be_hidden()
    expect(page).to_have_url(re.compile("do=crash:c3@1"))

    warnings = page.locator("#warnings")
    text = with_step("self.total += 1; print('counted'); id(self)")
    write(page, text.replace("Add", "ADD_ONE"))
    expect(warnings).to_contain_text("2 warnings")
    expect(page.locator("#output")).to_contain_text("counted")
    wait_for_run(page)
    accessible(page)
    warnings.get_by_role("button", name=f"line {STEP_LINE}:").click()
    expect(page.locator(".cm-line", has_text="id(self)")).to_be_in_viewport()

    write(page, with_step("exit()"))
    expect(page.locator("#source-status")).to_contain_text("SystemExit")
    write(page, COUNTS_TWICE)
    expect(page.locator("#source-status")).to_contain_text("No errors")
    expect(warnings).to_be_hidden()


@pytest.mark.soak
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


def test_a_phone_shows_code_or_run_and_a_cut_link_opens_the_original(page):
    page.set_viewport_size({"width": 390, "height": 800})
    without_python(page).goto("/bully/edit/#src=1cut")
    expect(page.locator("#source-notes")).to_contain_text("incomplete or damaged")
    expect(page.locator("#diagram")).to_be_hidden()
    page.get_by_role("button", name="Show the run").click()
    expect(page.locator("#diagram")).to_be_visible()
    expect(page.locator("#source")).to_be_hidden()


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


@pytest.mark.soak
@pytest.mark.timeout(600)
def test_every_protocol_opens_and_takes_its_suggested_change(python_page):
    for slug in protocols.catalogue():
        page = opened(python_page, f"/{slug}/edit/")
        # Until the account has come, the card may offer what then becomes the way out.
        expect(page.locator("#account-lines")).not_to_have_attribute("aria-busy", "true")
        page.locator("#suggested-change:visible, #way-out:visible").first.click()
        expect(page.locator("#scenario-back")).to_be_visible()


@pytest.mark.soak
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


def test_an_edit_of_a_property_alone_is_a_change(python_page):
    page = opened(python_page, "/new/")
    status = page.locator("#source-status")
    write(page, TEMPLATE.replace("counts each client at most once", "counts no client twice"))
    expect(status).to_contain_text("The edit changes the wording of “At most once”.")
    write(page, TEMPLATE.replace("if not client.done]", "if client.done]"))
    expect(status).to_contain_text("The edit changes the verdict on “Termination”")


@pytest.mark.soak
def test_a_new_protocol_has_free_play(python_page):
    page = opened(python_page, "/new/")
    page.locator("#scenario-open").click()
    page.locator("#free-play").click()
    expect(page).to_have_url(re.compile("live=1"))
    page.locator("#speed").select_option("8")
    expect(page.locator("#place")).to_contain_text("wait")
    wait_for_run(page)


@pytest.mark.soak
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


@pytest.mark.soak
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
