"""The files that a release saved open when they are dropped on today's page.

Only run.html.gz is whole. The others lack the text of their long scripts, styles and licences,
Python among them. A drop reads none of that.
"""

import gzip
import re
from urllib.parse import unquote

from playwright.sync_api import expect

from tests.browser.test_editor_page import wait_for_run
from tests.browser.test_share_and_import import drop
from tests.released.keeping import HERE, load

SAVED = HERE / "saved_files/27d0431c"
PAGES = load("saved_files/27d0431c/pages.json")


def drop_page(page, name):
    page.goto("/privacy/")
    drop(page, "run.html", gzip.decompress((SAVED / name).read_bytes()), "text/html")


def test_a_saved_page_opens_its_run_and_a_saved_answer_its_exercise(person):
    page = person(reduced_motion="reduce")
    drop_page(page, "run.html.gz")
    scenario = unquote(PAGES["run.html.gz"]["link"]).partition("#")[0].removeprefix("/")
    expect(page.locator("#stage")).to_have_attribute("data-scenario", scenario)
    expect(page.locator("#scrubber")).to_have_value("4")
    expect(page.locator("#challenge")).to_be_visible()

    drop(page, "raft_vote_answer.py", (SAVED / "raft_vote_answer.py.txt").read_bytes())
    expect(page).to_have_url(re.compile(r"/exercises/raft-vote/\?hints=0"))
    handler = page.get_by_role("textbox", name="Your handler")
    expect(handler).to_contain_text("self.voted_for = sender")


def test_a_saved_page_with_an_edited_package_runs_in_the_editor(python_page):
    drop_page(python_page, "edited-with-changes.html.gz")
    wait_for_run(python_page)
    expect(python_page.locator("#scrubber")).to_have_value("15")  # the end of its run
    expect(python_page.locator(".dg").get_by_text("(edited)").first).to_be_visible()


def test_released_links_show_their_title_and_all_notes(page):
    for released in load("notes.json").values():
        page.goto(released["link"])
        expect(page).to_have_title(re.compile(released["title"]))
        notes = [one["note"] for one in released["moments"] if one["note"]]
        expect(page.locator(".senders-note")).to_contain_text(notes)
        page.locator("#watch").click()
        closing = 0 if "declared" in released else 1  # its last note shows the whole story itself
        shown = []
        for number in range(1, len(notes) + 1):
            expect(page.locator("#watch-card")).to_contain_text(
                f"Step {number} of {len(notes) + closing}"
            )
            shown.append(page.inner_text("#watch-card .watch-caption"))
            page.keyboard.press("ArrowRight")
        assert sorted(shown) == sorted(notes)


def test_a_released_link_with_a_second_run_opens_compared(page):
    for released in load("comparisons.json").values():
        page.goto(released["link"])
        expect(page.locator("#differences")).to_be_visible()
        for name in released["original_arrows"]:
            expect(page.locator(f'.dg-ghost[data-ghost="{name}"]')).to_have_count(1)
