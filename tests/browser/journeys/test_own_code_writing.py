"""Authors and students write Python in the browser: in the guide, the editor and the exercises."""

import re
from io import BytesIO

import pytest
from PIL import Image
from playwright.sync_api import expect

from playground.features.pages.source_files import library_source
from protocols.own_file.loading import use_file
from tests.support.browser.editor import (
    TEMPLATE,
    assert_python_has_the_run,
    opened,
    replace_line,
    shared_link,
    wait_for_run,
    without_python,
    write,
)
from tests.support.browser.exercises import (
    PASSED,
    check,
    exercise_link,
    handler,
    saved_answer,
    write_answer,
)
from tests.support.browser.share import open_share, saved
from tests.support.browser.stage import Stage, choose
from tests.support.exercises.answers import ANSWERS
from tests.support.own_file.source_links import source_in
from tests.support.own_file.texts import STEP, STEP_LINE, line_of
from tests.support.serving import ROOT

PAXOS_RULES = (ROOT / "protocols/library/paxos/rules.py").read_text("utf-8")
BALLOT_CHECK = "promise.ballot != self.ballot"
DROP_FILE = """(target, [name, text]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], name));
    const how = {bubbles: true, cancelable: true, composed: true};
    target.dispatchEvent(new DragEvent("drop", {dataTransfer, ...how}));
}"""


def test_an_author_tries_the_guide_and_debugs_a_first_protocol(python_page, accessible):
    page, asked = python_page, []
    page.emulate_media(reduced_motion="reduce")
    page.on("request", lambda request: asked.append(request.url))
    page.goto("/write/#2-repeat-after-a-timeout")
    example = page.get_by_role("group", name="Example deposit.py")
    replace_line(page, example.get_by_text("if pay.amount > 0:"), "if self.payed:")
    expect(page.get_by_role("button", name="Restore")).to_have_count(1)
    page.reload()
    expect(example).to_contain_text("if self.payed:")
    expect(page.get_by_role("button", name="Restore")).to_have_count(1)
    assert not [url for url in asked if "pyodide" in url]

    example.get_by_role("button", name="Run").click()
    example.get_by_role("status").filter(has_text=re.compile("line 28: .*payed")).wait_for()
    replace_line(page, example.locator("[data-mistake]"), "if sender not in self.paid:")
    page.keyboard.press("Control+Enter")
    expect(example.get_by_role("status")).to_have_text("Integrity holds.")
    expect(example.get_by_role("img")).not_to_have_js_property("naturalWidth", 0)

    # The editor says what an edit changes, even if that is only a property.
    opened(page, "/new/?n=3&do=crash:c3@1")
    status, situation = page.locator("#source-status"), page.locator("#situation")
    write(page, TEMPLATE.replace("counts each client at most once", "counts no client twice"))
    expect(status).to_contain_text("changes the wording of “At most once”")

    # An error leaves the last run, and a fault that no longer fits is set aside.
    write(page, TEMPLATE.replace(STEP, f"{STEP} // 0"))
    expect(status).to_contain_text(re.compile(f"my_protocol.py, line {STEP_LINE}: .*zero"))
    expect(situation).to_have_attribute("data-prefix", "Run before the error:")
    write(page, TEMPLATE.replace("self.n + 1", "3"))
    expect(page.locator("#misfits")).to_contain_text("c3")
    expect(Stage(page).rows()).to_have_count(0)
    expect(page.locator("[data-prefix]")).to_have_count(0)
    write(page, TEMPLATE)
    expect(page.locator("#misfits")).to_be_hidden()
    expect(page).to_have_url(re.compile("do=crash:c3@1"))

    code = TEMPLATE.replace("My protocol", "<b>Tally</b>")
    write(page, code.replace(STEP, f"{STEP}; print('total', self.total); id(self)"))
    expect(page.locator("h1")).to_contain_text("<b>Tally</b>")
    expect(page.locator("#output-text")).to_contain_text("total 1 total 2")
    page.locator("#warnings").get_by_role("button", name=f"line {STEP_LINE}:").click()
    expect(page.locator(".cm-line", has_text="id(self)")).to_be_in_viewport()
    wait_for_run(page)
    accessible(page)

    # Without its guard the server counts twice, which this run does not show but a search does.
    write(page, code := code.replace("if sender not in self.counted:", "if True:"))
    expect(page.locator("#warnings")).to_be_hidden()
    wait_for_run(page)
    page.locator("#source-search").get_by_role("button", name="Find a counterexample").click()
    page.get_by_text("Counterexample found in").wait_for()
    expect(page.locator("#source-search")).to_have_attribute("data-state", "broken")
    assert saved(page, "Download .py") == ("my_protocol.py", code.encode())

    page.locator("#scenario-open").click()
    page.locator("#free-play").click()
    expect(page).to_have_url(re.compile("live=1"))
    expect(page.locator("#place")).to_contain_text("paused")  # because motion is reduced
    page.locator("#speed").select_option("8")
    page.locator("#play").click()
    expect(page.locator("#place")).to_contain_text("wait")


@pytest.mark.soak
def test_a_student_changes_a_rule_of_paxos_and_hands_it_in(python_page, tmp_path):
    page, keys, sent = python_page, python_page.keyboard, []
    page.emulate_media(reduced_motion="reduce")
    page.on("request", lambda request: sent.append(f"{request.url} {request.post_data}"))
    page.on("websocket", lambda socket: socket.on("framesent", lambda data: sent.append(str(data))))
    page.goto("/paxos/")
    choose(page, "[data-edit]")
    expect(page.locator(".cm-line", has_text="class Proposer(")).to_be_in_viewport()
    expect(page.locator(".cm-line", has_text="import annotations")).not_to_be_in_viewport()

    # The student looks around in a shared file, and restores it.
    editor = page.locator(".source-editor")
    editor.get_by_role("tab", name="paxos/paxos_acceptors.py").click()
    editor.get_by_label("Source of").press("Control+End")
    keys.insert_text("from protocols.services import vote_count; vote_count.")
    expect(editor.get_by_role("tab", name="vote_count.py")).to_be_attached()
    keys.type("mo")
    editor.get_by_role("option", name="most_votes").click()
    keys.press("F1")
    expect(editor.locator(".cm-tooltip-hover")).to_contain_text("The value with the most votes")
    editor.get_by_role("button", name=re.compile("lines? changed")).click()
    editor.get_by_role("button", name=re.compile("Restore .*paxos_acceptors.py")).click()
    expect(editor.get_by_role("button", name="changed")).to_be_hidden()
    expect(editor.get_by_label("Source of")).to_be_focused()

    editor.get_by_role("tab", name="rules.py").click()
    write(page, wrong := PAXOS_RULES.replace(BALLOT_CHECK, "promise.balot"))
    page.get_by_role("button", name="Files").click()
    page.get_by_role("button", name="__init__.py").click()
    page.get_by_role("button", name=f"rules.py, line {line_of(wrong, 'balot')}:").click()
    write(page, PAXOS_RULES.replace(BALLOT_CHECK, "promise.ballot == self.ballot"))
    expect(page.locator("#source-status")).to_contain_text("The edit changes this run")

    # The link, the picture and the .zip have the edit, and the server never gets it.
    link = shared_link(page)
    assert source_in(link)["files"].keys() == library_source("paxos")["files"].keys()
    open_share(page, "Picture")
    assert Image.open(BytesIO(saved(page, "Save PNG")[1])).text == {"parley-link": link}
    keys.press("Escape")
    name, content = saved(page, "Download .zip")
    (download := tmp_path / name.replace(".zip", " (1).zip")).write_bytes(content)
    assert_python_has_the_run(link, lambda: use_file(download))
    assert not [one for one in sent if re.search(r"== self\.ballot|src=|(run|slide)\.svg", one)]

    # The first copy arrives damaged. A browser reports no change if the chooser keeps that file.
    without_python(page).goto("/new/")
    expect(page.locator(".cm-content")).to_be_visible()
    download.write_bytes(content[:20])
    page.locator("#file-chooser").set_input_files(download)
    expect(page.get_by_text(download.name)).to_be_visible()
    expect(page.locator("#file-chooser")).to_have_value("")
    download.write_bytes(content)
    page.locator("#file-chooser").set_input_files(download)
    expect(page).to_have_url(re.compile("/paxos/edit/"))
    expect(page.get_by_role("button", name="1 line changed")).to_be_visible()
    assert source_in(page.url) == source_in(link)


def test_a_student_solves_an_exercise_and_keeps_the_answer(python_page, accessible, tmp_path):
    page, answers, verdict = (
        python_page,
        ANSWERS["count-the-votes"],
        python_page.locator("#verdict"),
    )
    page.emulate_media(reduced_motion="reduce")
    page.set_viewport_size({"width": 1366, "height": 768})
    page.goto("/exercises/count-the-votes/")
    assert check(page, "pass\nself.decison = ABORT") == "Error in line 8"
    for slip, advice in (("print(“yes”)", "curly quotes"), ("input()", "wait for the keyboard")):
        check(page, slip)
        expect(verdict).to_contain_text(advice)

    assert check(page, answers.wrong[0]) == "One crash and one restart break it"
    expect(page.locator("#checks [data-state=broken]")).to_have_text("Any one crash")
    expect(page.locator("#narration")).to_contain_text("Site 1 commits, but Coordinator aborts.")
    page.get_by_role("button", name="Show hint 1 of 2").click()
    expect(page.locator("#hints li")).to_have_count(1)
    accessible(page)

    assert check(page, f"print('counting')\n{answers.model}") == PASSED
    expect(page.locator("#printed-text")).to_contain_text("counting")
    expect(page.locator("#printed-text")).to_be_in_viewport(ratio=1)
    with page.expect_download() as offered:  # a new profile gets no persistent storage
        verdict.get_by_role("button", name="Save as a file").click()
    assert "print('counting')" in offered.value.path().read_text()
    assert exercise_link(page, "without hints").endswith("/exercises/count-the-votes/?hints=0")
    file = saved_answer(page, tmp_path)
    text = file.read_text("utf-8")
    write_answer(page, "typed = 1")
    handler(page).evaluate(DROP_FILE, [file.name, text])
    expect(handler(page)).to_contain_text("self.log.append(self.decision)")
    expect(handler(page)).not_to_contain_text("typed = 1")
    page.get_by_role("button", name="Show that answer").click()
    expect(handler(page)).to_contain_text("typed = 1")

    # Notepad has saved the file again. Opening it loses nothing that was typed.
    without_python(page).goto("/exercises/")
    expect(page.locator("[data-solved]")).to_contain_text("Count the votes")
    accessible(page)
    (file := tmp_path / "answer.py.txt").write_text(f"# Ann\n{text}", "utf-16", newline="\r\n")
    page.locator("#own-file").set_input_files(file)
    expect(handler(page)).to_contain_text("self.log.append(self.decision)")
    expect(page).to_have_url(re.compile("/exercises/count-the-votes/$"))
    page.goto("/exercises/count-the-votes/?hints=0")
    page.get_by_role("button", name="Show that answer").click()
    expect(handler(page)).to_contain_text("typed = 1")
    expect(page.locator("#hint")).to_be_hidden()
    expect(page.locator("#next-exercise")).to_have_attribute("href", re.compile(r"\?hints=0$"))
