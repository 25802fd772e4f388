"""Code that arrives in a link or waits in a draft: a stranger's, or that of an earlier release."""

import re
from urllib.parse import urlsplit

from playwright.sync_api import expect

import protocols
from tests.released.keeping import load
from tests.support.browser.editor import (
    assert_python_has_the_run,
    draft,
    field,
    opened,
    shared_link,
    type_in,
    wait_for_run,
    without_python,
    write,
)
from tests.support.browser.foreign_code import WORDS, assert_says_foreign, billing_link, button
from tests.support.browser.misbehaving_protocols import (
    MAIN,
    MISBEHAVIOUR,
    reached_from,
    source_of,
    with_handler,
)
from tests.support.own_file.source_links import source_fragment, source_in
from tests.support.serving import ROOT

LAPTOP, PHONE = {"width": 1366, "height": 768}, {"width": 360, "height": 640}
MARKUP = "<img id=injected src=x>"
NAMES = ("Counter", "Server", "Clients", "At most once", "A lost answer", "Done {total}")


def hostile_code(port):
    """Its names are markup, and its third client calls the test's server."""
    fetch = MISBEHAVIOUR["fetch"][0]
    code = with_handler(f"if self.id == 'c3': exec({fetch!r})", port)["files"][MAIN]
    for name in NAMES:
        assert f'"{name}"' in code
        code = code.replace(f'"{name}"', f'"{MARKUP}"')
    return code


def test_a_reader_opens_the_links_of_a_stranger_and_comes_to_no_harm(
    python_page, site, watch, accessible
):
    page, card, asked = python_page, python_page.locator("#watch-card"), []
    page.emulate_media(reduced_motion="reduce")
    page.set_viewport_size(LAPTOP)
    opened(page, billing_link(words=f"{WORDS}&step=2"))
    expect(card).to_contain_text("Billing charges again.")
    expect(page).to_have_url(re.compile("#src=.*step=2"))
    expect(page.locator("#source")).to_be_hidden()
    assert_says_foreign(page)
    accessible(page)

    button(page, "Show the code").click()
    expect(page.locator(".cm-line", has_text="class Use(")).to_be_in_viewport()
    assert_says_foreign(page)
    button(page, "Hide the code").click()
    expect(button(page, "Show the code")).to_be_focused()
    expect(card).to_contain_text("Billing charges again.")
    page.click("#present-open")
    expect(page.locator(".present-bar")).to_be_visible()
    assert_says_foreign(page)
    page.close()

    # The next link arrives on a phone, and is cut off at first.
    page = page.context.new_page()
    page.set_viewport_size(PHONE)
    without_python(page).goto("/bully/edit/#src=1cut")
    expect(page.locator("#source-notes")).to_contain_text("incomplete or damaged")
    expect(page.locator("#diagram")).to_be_hidden()
    button(page, "Show the run").click()
    expect(page.locator("#diagram")).to_be_visible()
    expect(page.locator("#source")).to_be_hidden()
    page.close()

    # Its code has an error, which the reader corrects.
    page, code = page.context.new_page(), hostile_code(urlsplit(site.url).port)
    page.set_viewport_size(PHONE)
    page.on("request", lambda request: asked.append(request.url))
    page.on("websocket", lambda socket: asked.append(socket.url))
    page.goto("/new/" + source_fragment(source_of(code.replace("+= 1", "+= 1 // 0"))))
    error = page.get_by_role("alert").filter(has_text="code has an error")
    error.wait_for()
    expect(error).to_contain_text("zero")
    expect(error).to_be_in_viewport(ratio=1)
    error.get_by_role("button", name="counter.py, line").click()
    expect(page.locator(".cm-line[data-mistake]")).to_be_in_viewport()
    write(page, code)
    wait_for_run(page)
    button(page, "Hide the code").click()
    expect(error).to_be_hidden()
    page.set_viewport_size(LAPTOP)
    expect(page.locator(".dg-arrow").first).to_be_attached()
    expect(page.locator("h1")).to_contain_text(MARKUP)
    expect(page.locator("#injected")).to_have_count(0)

    # Neither JavaScript in the sandbox's frame nor the third client reaches anything.
    watch.allow("Content Security Policy")
    assert reached_from(page.frames[1], site.url) == []
    asked.clear()
    page.click("#parameters-open")
    page.fill("#p-n", "3")
    page.keyboard.press("Enter")
    expect(page.locator("#code-mistake")).to_contain_text(MISBEHAVIOUR["fetch"][1])
    assert not [url for url in asked if url.startswith("ws") or "healthz" in url]


def test_an_author_returns_to_the_drafts_and_links_of_an_earlier_release(python_page, accessible):
    page, stored = without_python(python_page), load("browser/5b3d9629.json")["localStorage"]
    page.goto("/write/")
    page.evaluate("stored => Object.assign(localStorage, stored)", stored)
    page.get_by_role("link", name="Open in the editor").first.click()
    type_in(page, "example = 1")
    expect(page.locator("#code-origin")).to_be_hidden()

    # The example has not replaced the old draft, and a deleted draft can be restored.
    page.goto("/new/")
    expect(page.locator(".drafts li")).to_have_count(2)
    accessible(page, ".drafts")
    draft(page, "example = 1").get_by_role("button", name="Delete").dblclick()
    draft(page, "example = 1").get_by_role("button", name="Restore").click()
    expect(draft(page, "example = 1").get_by_role("button", name="Open")).to_be_visible()
    page.locator(".drafts li").last.get_by_role("button", name="Open").click()
    expect(page).to_have_url(re.compile(stored["parley.draft:/new/"]))
    page.goto("/learn/own/")
    expect(field(page)).to_have_value(stored["parley.lesson-draft"])
    page.goto("/exercises/raft-vote/")
    expect(field(page)).to_contain_text("self.voted_for = sender")
    page.close()

    # Since the release, one edited file has moved, and the other has become a package.
    page, links = page.context.new_page(), load("edited_code/34e0d545/links.json")
    for name, note in (
        ("services/paxos_acceptors.py", "lines changed in paxos/paxos_acceptors.py"),
        ("library/two_generals.py", "with edits in two_generals.py"),
    ):
        source = source_in(links[name]["link"])
        opened(page, links[name]["link"])
        expect(page.locator("#code-origin")).to_contain_text(note)
        button(page, "Show the code").click()
        expect(page.get_by_text("Its paths and imports have been updated")).to_be_visible()
        link = shared_link(page)
        assert source_in(link) == source
        assert_python_has_the_run(link, lambda source=source: protocols.use_source(**source))

    # An edit of a file that the protocol no longer imports opens with the reason, and runs nothing.
    text = (ROOT / "protocols/library/_shared/generals/generals.py").read_text("utf-8")
    source = {"main": "library/bully.py", "files": {"services/generals.py": f"# mine\n{text}"}}
    page.goto(f"/bully/edit/{source_fragment(source)}")
    page.get_by_role("alert").filter(has_text="its edit would have no effect").wait_for()
    page.get_by_role("button", name="Show the code").first.click()
    expect(page.locator(".cm-line", has_text="# mine")).to_be_visible()
    expect(page.locator("#diagram [data-message]")).to_have_count(0)
