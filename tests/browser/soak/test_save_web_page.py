"""A saved web page has only what its readers may see, and keeps own code apart from Parley's."""

import re
from base64 import b64decode

from playwright.sync_api import expect

from tests.support.browser.editor import TEMPLATE, opened, wait_for_run, write
from tests.support.browser.lesson import begin, start_free_play
from tests.support.browser.saved_pages import CHANGES, SMALL, dropped_on_the_catalogue, save
from tests.support.browser.share import drop, open_share
from tests.support.browser.stage import choose
from tests.support.own_file.served_file import served
from tests.support.own_file.texts import GOOD
from tests.support.saved_data import data_of


def test_a_class_that_hides_the_future_gets_no_file_with_it(profile):
    host = begin(profile).host.page
    choose(host, "#future")
    open_share(host, "File")
    expect(host.locator("#share-dialog")).to_contain_text("does not see all of this run")

    host = profile(reduced_motion="reduce").new_page()
    start_free_play(host, "Raft")
    host.keyboard.press("Shift+ArrowRight")
    expect(host.locator("#scrubber")).not_to_have_value("0")
    count = int(host.input_value("#scrubber"))
    (recording,) = data_of(save(host))["recordings"].values()
    assert 0 < len(recording["events"]) <= count and len(recording["ends"]) == 1


def test_the_editor_gives_its_code_only_to_readers_who_may_change_the_run(python_page, tmp_path):
    page = opened(python_page, "/new/")
    write(page, TEMPLATE.replace("My protocol", "<b>Tally</b>") + "# private\n")
    expect(page.locator("[data-protocol-title]").first).to_have_text("<b>Tally</b>")
    wait_for_run(page)
    page.locator("#scrubber").fill("4")
    recording, whole = save(page, SMALL), save(page, CHANGES)
    picture = b64decode(re.search(r'<img src="data:[^,]*,([^"]+)', recording)[1]).decode()
    assert "source" not in data_of(recording) and "src=" not in picture + data_of(recording)["link"]
    assert re.search("<title>[^<]*&lt;b&gt;Tally", whole)

    dropped_on_the_catalogue(page, recording)
    expect(page.get_by_role("alertdialog")).to_contain_text("saved without that code")
    wait_for_run(dropped_on_the_catalogue(page, whole))
    expect(page.locator("[data-protocol-title]").first).to_have_text("<b>Tally</b>")
    expect(page.locator("#scrubber")).to_have_value("4")

    file = tmp_path / "whole.html"
    file.write_text(whole)
    page.goto(file.as_uri())
    open_share(page)
    text = page.input_value("#share-link")
    open_share(page, "Picture")
    with page.expect_download() as download:
        page.get_by_role("button", name="Save PNG").click()
    assert text.startswith("new/?") and text.encode() in download.value.path().read_bytes()
    page.goto("/")
    drop(page, "", f"I changed it: {text}".encode())
    expect(page).to_have_url(re.compile(r"/new/\?.*#src=\w+&e=4"))


def test_a_file_with_the_name_of_a_library_protocol_is_not_taken_for_it(
    python_page, watch, statics, tmp_path
):
    (tmp_path / "Raft.py").write_text(GOOD, "utf-8")
    page = python_page
    with served(tmp_path / "Raft.py", statics) as server:
        watch.origins.add(server.url.split("/")[2])
        page.goto(server.url)
        expect(page.locator(".dg-arrow")).to_have_count(6)
        html = save(page, CHANGES)
        recording = save(page)
        dropped_on_the_catalogue(page, recording, server.url.removesuffix("raft/"))
        expect(page.locator(".dg-arrow")).to_have_count(6)
        page.goto("about:blank")
    watch.allow("ERR_CONNECTION|WebSocket connection to|status of 404")
    dropped_on_the_catalogue(page, recording)
    expect(page.get_by_role("alertdialog")).to_contain_text("saved without that code")
    assert data_of(html)["source"] == {"main": "Raft.py", "files": {"Raft.py": GOOD}}
    wait_for_run(dropped_on_the_catalogue(page, html))
    expect(page.locator(".dg-arrow")).to_have_count(6)
