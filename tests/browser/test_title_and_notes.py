"""A sender's title and notes reach the reader, and never the server's addresses."""

import re
from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from protocols.kernel.scenario.link_notes import read_notes
from tests.browser.test_save_web_page import dropped_on_the_catalogue, save
from tests.browser.test_share_and_import import copied, drop, saved
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage
from tests.support.browser.steps import add_step

RUN = "/raft/?n=3&seed=1&live=1&until=60&do=crash:s1@20&do=recover:s1@40"
COUNT = 70  # in the middle of a tick
TITLE = "<b>Zebra</b> & 100% [sure]?"
NOTE = "- [x] *Zebra* https://example.org/raft/?seed=1 <!-- &amp; #1."


@pytest.fixture
def page(person):
    return person(permissions=["clipboard-read", "clipboard-write"], reduced_motion="reduce")


def has_the_words(page):
    expect(page.locator("#account")).to_contain_text(TITLE)
    expect(page.locator(".senders-note")).to_contain_text(NOTE)
    expect(page.locator("#scrubber")).to_have_value(str(COUNT))


def test_the_words_travel_in_links_and_files_and_become_a_tour(page, tmp_path):
    sent = []
    page.on(
        "request", lambda one: sent.append(one.url + (one.post_data or "") * ("/s/" in one.url))
    )
    page.on("websocket", lambda socket: socket.on("framesent", sent.append))
    stage = Stage(page).open(f"{RUN}#e={COUNT}")
    add_step(page, NOTE)
    page.keyboard.press("Escape")
    stage.seek(COUNT)
    dialog = open_share(page)
    expect(dialog.get_by_label("Title")).not_to_have_value("")
    assert "title=" not in page.input_value("#share-link")
    dialog.get_by_label("Title").fill("😀" * 81)
    expect(dialog).to_contain_text("only the first 80 characters")
    assert page.input_value("#share-link").count(quote("😀")) == 80
    dialog.get_by_label("Title").fill(TITLE)
    expect(dialog.locator(".share-card")).to_contain_text("Parley · Raft")
    links = [copied(page, "Copy the link"), copied(page, "Make a short link")]
    assert re.search(r"/s/\w+#title=", links[1])
    open_share(page, "Picture")
    picture = saved(page, "Save PNG")
    open_share(page, "Embed")
    code = copied(page, "Copy code")
    html = save(page)
    assert not [one for one in sent if "Zebra" in one and not one.startswith(("data:", "blob:"))]

    (file := tmp_path / "run.html").write_text(html)
    for link in (links[0] + ").", links[1], links[1].partition("&e=")[0], file.as_uri()):
        page.goto("about:blank")
        page.goto(link)
        has_the_words(page)
        expect(page).to_have_title(re.compile(re.escape(TITLE)))
    has_the_words(dropped_on_the_catalogue(page, html))
    for name, content in (picture, ("", code.encode())):
        page.goto("/")
        drop(page, name, content)
        has_the_words(page)

    page.evaluate("localStorage.setItem('parley.lesson-draft', '# Mine')")
    open_share(page)
    page.get_by_role("button", name="Turn into a tour").click()
    page.get_by_role("button", name="Check").click()
    expect(page.get_by_text("No mistakes in 1 step.")).to_be_visible()
    assert page.evaluate("localStorage.getItem('parley.lesson-draft')") == "# Mine"


def test_a_change_hides_the_title_and_later_notes_until_it_is_undone(page):
    Stage(page).open(f"{RUN}#title=Zebra&note=10:early&note=50:late&note=55:%FF&e=9999")
    expect(page.locator(".toast")).to_contain_text("The note at tick 55 is damaged.")
    expect(page.locator(".senders-note")).to_have_count(2)
    Stage(page).row("recover:s1@40").get_by_role("button", name="Remove").click()
    expect(page).to_have_url(re.compile("#note=10:early&e="))
    expect(page).not_to_have_title(re.compile("Zebra"))
    page.locator("#undo").click()
    expect(page).to_have_url(re.compile("#title=Zebra&note=10:early&note=50:late&e="))
    expect(page).to_have_title(re.compile("^Zebra"))


def test_a_link_that_a_chat_has_cut_says_so_and_shows_no_half_note(page, person):
    Stage(page).open(f"{RUN}#note=10:{'early+' * 60}on&note=50:S1+does+not+lead&e=9999")
    expect(page).to_have_url(re.compile("&b="))
    expect(page.locator(".toast", has_text="cut off")).to_have_count(0)
    reader = person()
    Stage(reader).open(page.url.partition("+not")[0])
    expect(reader.locator(".toast")).to_contain_text("The link is cut off.")
    expect(reader).to_have_url(re.compile("&b="))
    assert list(read_notes(reader.url).notes) == ["10"]


def test_each_entry_of_the_history_keeps_its_whole_fragment(page):
    run = "/raft/?n=3&t=12&h=5&logs=empty&seed=1&until=40&do=crash:s1@20"
    stage = Stage(page).open(f"{run}#title=Ann&note=20:from+Ann")
    best = stage.at()
    page.goto(f"{run}#sees=s2&title=Bo&e=15&vs=n=3%26until=40")
    expect(page).to_have_url(re.compile(r"#sees=s2&title=Bo&e=15&b=\w+&vs="))
    page.go_back()
    expect(page.locator("#account-title")).to_have_text("Ann")
    expect(stage.scrubber).to_have_value(str(best))
    page.evaluate("location.hash = 'diagram'")  # a link within the page changes nothing
    stage.seek(5)
    expect(page).to_have_url(re.compile(r"#title=Ann&note=20:from\+Ann&e=5&b=\w+$"))


def test_words_keep_their_direction_and_the_dialog_says_what_it_leaves_out(page):
    Stage(page).open(f"{RUN}#title={quote('למה S1')}&note=10:{quote('لماذا S1')}&e={COUNT}")
    for words in ("#account-title", ".senders-note > span"):
        expect(page.locator(words)).to_have_css("direction", "rtl")
        expect(page.locator(words)).to_have_css("overflow-y", "clip")  # for stacked accents
    dialog = open_share(page)
    assert "show all nodes" not in dialog.text_content()
    Stage(page).open("/raft/?n=3#sees=s3&e=5")
    pictures = open_share(page, "Picture").get_by_role("tabpanel")
    expect(pictures).to_contain_text("Pictures show all nodes, not only what S3 sees.")
