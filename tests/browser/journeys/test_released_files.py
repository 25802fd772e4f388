"""The files and links that releases saved open on today's page.

Only run.html.gz is whole. The others lack the text of their long scripts, styles and licences,
Python among them. A drop reads none of that.
"""

import gzip
import re
from urllib.parse import unquote

from playwright.sync_api import expect

from tests.released.keeping import HERE, load
from tests.support.browser.editor import wait_for_run
from tests.support.browser.share import drop

SAVED = HERE / "saved_files/27d0431c"
PAGES = load("saved_files/27d0431c/pages.json")


def drop_page(page, name):
    drop(page, "run.html", gzip.decompress((SAVED / name).read_bytes()), "text/html")


def test_a_user_opens_the_links_and_files_of_earlier_releases(python_page):
    page = python_page
    page.emulate_media(reduced_motion="reduce")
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

    for released in load("comparisons.json").values():
        page.goto(released["link"])
        expect(page.locator("#differences")).to_be_visible()
        for name in released["original_arrows"]:
            expect(page.locator(f'.dg-ghost[data-ghost="{name}"]')).to_have_count(1)

    drop_page(page, "run.html.gz")
    scenario = unquote(PAGES["run.html.gz"]["link"]).partition("#")[0].removeprefix("/")
    expect(page.locator("#stage")).to_have_attribute("data-scenario", scenario)
    expect(page.locator("#scrubber")).to_have_value("4")
    expect(page.locator("#challenge")).to_be_visible()

    drop_page(page, "edited-with-changes.html.gz")
    wait_for_run(page)
    expect(page.locator("#scrubber")).to_have_value("15")  # the end of its run
    expect(page.locator(".dg").get_by_text("(edited)").first).to_be_visible()

    page.goto("/privacy/")
    drop(page, "raft_vote_answer.py", (SAVED / "raft_vote_answer.py.txt").read_bytes())
    expect(page).to_have_url(re.compile(r"/exercises/raft-vote/\?hints=0"))
    handler = page.get_by_role("textbox", name="Your handler")
    expect(handler).to_contain_text("self.voted_for = sender")
