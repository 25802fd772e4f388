"""What opens when a lesson, a text or several files are dropped on a page."""

import json
import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Watch
from tests.support.serving import Site

RUN = "https://parley.example/two-generals/?r=3&seed=1#e=3"
LINK = f"[Both attack.]({RUN})"
LESSON = f"# Two generals\n\n## One is lost\n\n{LINK}\n"
VALID = {
    "a bare address": LESSON.replace(LINK, RUN),
    "an address in angle brackets": LESSON.replace(LINK, f"<{RUN}>"),
    "a no-break space": LESSON.replace("## ", "##\xa0"),
    "a link without a query": LESSON.replace(RUN, "/two-generals/"),
    "a link without its slash": LESSON.replace(RUN, "/Two_Generals?r=3"),
    "an underlined step": LESSON.replace("## One is lost", "One is lost\n-").replace(LINK, RUN),
}
# A slip that the parser reads as it was meant may come with a warning.
OPENED = re.compile("One is lost|Check this tour")
DROP = """(files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(files))
        dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true}));
}"""


@pytest.fixture
def page(person, watch: Watch) -> Page:
    watch.allow("status of 40[04]")
    return person(reduced_motion="reduce")


def drop(page: Page, files: dict[str, str]) -> None:
    page.goto("/privacy/")
    page.evaluate(DROP, files)


def test_what_the_parser_reads_opens_as_a_lesson(page: Page):
    for name, text in VALID.items():
        drop(page, {"a.txt": text})
        expect(page, name).to_have_url(re.compile("/learn/own/.*#lesson="))
        expect(page.get_by_role("heading", name=OPENED), name).to_be_visible()


def test_mistakes_and_warnings_open_in_the_editor(page: Page):
    drop(page, {"a.md": f"Read me\n\n## Example\n\n{RUN}\n"})
    expect(page.get_by_role("button", name="Line 1")).to_be_visible()
    page.get_by_role("link", name="Open only its first link").click()
    expect(page.locator("#scrubber")).to_have_value("3")

    drop(page, {"notepad.md": re.sub(r"(?m)^#|[\[&]", r"\\\g<0>", LESSON)})
    in_editor = page.get_by_label("The tour in Markdown")
    expect(page.get_by_role("heading", name="One is lost").or_(in_editor)).to_be_visible()

    warnings = [{"line": 3, "sentence": "This may be a note."}]
    page.route("**/learn/read", lambda route: route.fulfill(json={"warnings": warnings}))
    drop(page, {"a.md": LESSON})
    expect(page.get_by_text("This may be a note.")).to_be_visible()
    expect(in_editor).to_have_value(LESSON)


def test_other_texts_open_their_link_and_private_ones_stay_in_the_browser(page: Page, site: Site):
    drop(page, {"notes.md": f"# Notes\n\nSee {RUN}\n"})
    expect(page).to_have_url(re.compile("/two-generals/"))

    sent = []
    page.on("request", lambda request: sent.append(f"{request.url} {request.post_data}"))
    drop(page, {"diary.md": "# Diary\n\n## Monday\n\n[Payments](https://a.example/secret?id=1)"})
    expect(page.get_by_role("alertdialog")).to_contain_text("There is no run")
    assert not [one for one in sent if "secret" in one]

    for path, opened in {"learn/paxos/": "learn/paxos/1", "glossary/": "glossary/"}.items():
        drop(page, {"mail.txt": f"https://a.example/join/?id=1 and 见{site.url}{path}。"})
        expect(page).to_have_url(site.url + opened)


def test_python_in_a_code_page_is_refused_and_loses_no_letter(page: Page):
    page.goto("/exercises/")
    content = "# zählen".encode("cp1252")
    page.set_input_files("#own-file", {"name": "a.py", "mimeType": "", "buffer": content})
    expect(page.get_by_role("alertdialog")).to_contain_text("Save it as UTF-8")


def test_what_cannot_open_is_explained(page: Page):
    picture = f"![](data:image/png;base64,{'A' * 600_000})"
    for files, said in [
        ({"a.json": json.dumps({"link": "/my-lock/?n=2"})}, "needs the protocol “my-lock”"),
        ({"a.json": '{"link":{"a":1}}'}, "There is no run"),
        ({"mine.py": "import helper", "helper.py": ""}, "one file at a time.*cannot import"),
        ({"rules.py": "from . import narration"}, "imports other files.*compress"),
        ({"raft.zip": "no archive"}, "could not open “raft.zip”.*is damaged"),
        ({"a.md": f"{LESSON}\n{picture}"}, "This tour has 601 kB.*Line 7 contains a pasted"),
    ]:
        drop(page, files)
        expect(page.get_by_role("alertdialog")).to_contain_text(re.compile(said))
