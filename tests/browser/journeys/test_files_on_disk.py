"""A run that travels as one HTML file, and a protocol's file that `parley FILE` follows."""

import re

import pytest
from playwright.sync_api import expect

from playground.features.web_page.saved_page import saved_page, subject_of
from protocols import parse
from tests.support.browser.lesson import start_class
from tests.support.browser.saved_pages import (
    CHANGES,
    dropped_on_the_catalogue,
    offers_nothing_missing,
    offline_page,
    save,
    shows,
)
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage
from tests.support.chromium import PYTHON_START_MS
from tests.support.own_file.served_file import served
from tests.support.own_file.texts import COUNTS_TWICE, GOOD, STEP_LINE, with_step
from tests.support.saved_data import data_of

ORIGINAL = parse("two-phase-commit/?net=1-2")
CRASHED = ORIGINAL.add("crash:c@3")
PLACE = f"Raft.py, line {STEP_LINE}: "


@pytest.fixture
def reader(browser, watch, tmp_path):
    """Its network is off."""
    options = {"viewport": {"width": 1366, "height": 768}, "reduced_motion": "reduce"}
    with offline_page(browser, watch, tmp_path, **options) as page:
        yield page


@pytest.fixture
def server(tmp_path, statics, watch):
    """The file has a mistake at first."""
    (tmp_path / "Raft.py").write_text(with_step("self.total +="), "utf-8")
    with served(tmp_path / "Raft.py", statics) as server:
        watch.origins.add(server.url.split("/")[2])
        yield server


def test_a_teacher_sends_a_run_as_a_file_and_a_reader_changes_it_offline(
    person, reader, watch, accessible, tmp_path
):
    def open_file(name, html):
        (tmp_path / name).write_text(html, "utf-8")
        reader.goto((tmp_path / name).as_uri())

    page = person(reduced_motion="reduce")
    Stage(page).open(f"/{CRASHED.text}#e=6&vs={ORIGINAL.query.replace('&', '%26')}")
    dialog = open_share(page)
    expect(dialog).to_contain_text("only on this computer")
    dialog.get_by_role("button", name="Send a file instead").click()
    accessible(page, "#share-dialog")
    watch.allow("ERR_FAILED")
    page.route("**/web-page/*", lambda route: route.abort(), times=1)
    page.get_by_role("button", name="Save as a web page").click()
    expect(dialog).to_contain_text("not saved")
    page.keyboard.press("Escape")
    recording = save(page)
    data = data_of(recording)
    exported = saved_page(subject_of(CRASHED), data["link"], changes=False, embed=False)
    assert data == data_of(exported)
    assert "127.0.0.1" not in data["link"] and len(recording.encode()) < 1_000_000

    # The first copy is cut off. The whole one plays both runs, and offers nothing that it lacks.
    watch.allow("Content Security Policy")  # of half a script
    open_file("cut.html", recording[: len(recording) * 2 // 3])
    expect(reader.get_by_text("This file is incomplete")).to_be_visible()
    open_file("recording.html", recording)
    shows(reader, CRASHED.text, 6)
    expect(reader.locator("#whatif-title")).to_have_text("Compared with the original run")
    accessible(reader)
    reader.get_by_role("button", name="Original", exact=True).click()
    shows(reader, ORIGINAL.text)
    reader.locator(".dg-node").first.click()
    offers_nothing_missing(reader)
    saved_again = f"{reader.content()}\n## Step\n[see](/raft/?seed=1)"
    single_file = reader.context.new_cdp_session(reader).send("Page.captureSnapshot")["data"]

    # The second file has Python.
    open_file("python.html", save(page, CHANGES))
    shows(reader, CRASHED.text, 6)
    reader.locator("#diagram .node-control", has_text="Crash").last.click()
    expect(Stage(reader).rows()).to_have_count(2, timeout=PYTHON_START_MS)
    expect(reader.locator("a[href^='/']:visible")).to_have_count(0)
    dialog = open_share(reader, "Picture")
    expect(dialog.get_by_role("img")).to_be_visible(timeout=PYTHON_START_MS)
    expect(dialog.locator("#share-link")).to_have_value(re.compile(r"^/?two-phase-commit/\?"))
    reader.keyboard.press("Escape")
    reader.locator("#undo").click()
    expect(Stage(reader).rows()).to_have_count(1)
    shows(reader, CRASHED.text)

    # Parley finds the run in what the reader's browser saved, and ignores a link after it.
    for html in (saved_again, single_file):
        dropped_on_the_catalogue(page, html)
        expect(page.locator("#stage")).to_have_attribute("data-scenario", CRASHED.text)
        expect(page.locator("#scrubber")).to_have_value("6")
        expect(page).to_have_url(re.compile("&vs="))

    # A challenge needs the file with Python, as the dialog says.
    Stage(page).open("/two-generals/?r=3#goal=agreement&with=drop.1")
    left_out = open_share(page, "File").get_by_text("This page leaves out the challenge")
    expect(left_out).to_be_visible()
    page.get_by_label(CHANGES).check()
    expect(left_out).to_be_hidden()


def test_an_author_saves_a_file_and_the_stage_and_the_class_follow(server, person, watch):
    page = person(reduced_motion="reduce")
    notice, arrows = page.locator("#file-mistake"), page.locator(".dg-arrow")
    watch.allow("status of 409")
    page.goto(server.url)
    assert server.first_line.startswith(f"{PLACE}This is not valid Python")
    expect(page.locator("main")).to_contain_text(server.first_line)
    server.save(with_step("self.total += 1; id(self)"))
    expect(arrows).to_have_count(6)
    expect(page.locator("#file-warnings")).to_contain_text(f"{PLACE}id differs")
    assert "Done 3" not in page.request.get(f"{server.url}run.svg").text()

    violation = Stage(page).card("At most once")
    server.save(COUNTS_TWICE.replace('"Counter"', '"Twice"'))
    expect(violation).to_be_visible()
    expect(page.locator("[data-protocol-title]").first).to_have_text("Twice")
    expect(page.locator("#file-warnings")).to_be_hidden()

    # After a mistake, the stage, the pictures and the searches keep the last good version.
    server.save(with_step("self.total += 1 // 0"))
    expect(notice).to_contain_text(f"{PLACE}ZeroDivisionError")
    expect(violation).to_be_visible()
    picture = page.request.get(f"{server.url}run.svg")
    assert "Done 3" in picture.text() and picture.headers["cache-control"] == "no-cache"
    assert server.search("raft/?n=1") == "found"
    server.file.unlink()
    expect(notice).to_contain_text("The file cannot be read")
    server.save(GOOD)
    expect(notice).to_be_hidden()
    expect(violation).to_have_count(0)

    # Only a run with more clients reaches the next mistake.
    page.goto(f"{server.url}?n=4")
    expect(arrows).to_have_count(8)
    server.save(with_step("assert sender != 'c3'"))
    expect(notice).to_contain_text(PLACE)
    expect(arrows).to_have_count(8)
    assert page.request.get(f"{server.url}run.svg?n=3").text().startswith(PLACE)
    server.save(GOOD.replace("hi=5", "hi=3"))
    expect(page.locator("#toasts")).to_contain_text("no longer fit")
    expect(arrows).to_have_count(4)
    expect(notice).to_be_hidden()

    start_class(page)
    page.keyboard.press("End")
    expect(page).to_have_url(re.compile("/host$"))
    expect(page.locator("#diagram")).to_contain_text("Done 2")
    server.save(GOOD.replace("Done {total}", "Sum {total}"))
    expect(page.locator("#diagram")).to_contain_text("Sum 2")
    page.close()  # before its server ends
