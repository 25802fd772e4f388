"""A sender shares a link to one step, in each way that the dialog offers."""

import re
from html import unescape
from urllib.parse import unquote

import pytest
from playwright.sync_api import expect

import protocols
from playground.__main__ import main as export
from tests.browser.test_save_web_page import save
from tests.browser.test_share_and_import import copied, with_public_address
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage
from tests.support.browser.steps import drawn_messages

RUN = "/raft/?n=3&seed=1&live=1&until=60&do=crash:s1@20&do=recover:s1@40"
COUNT = 70


@pytest.fixture
def page(person):
    return person(permissions=["clipboard-read", "clipboard-write"], reduced_motion="reduce")


def press(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def test_a_sender_adds_a_step_from_the_dialog_and_has_the_button_on_the_stage(page):
    Stage(page).open("/raft/?n=3&seed=1&live=1&until=30")
    press(page, "Crash S2")
    expect(page).to_have_url(re.compile("do=crash:s2"))
    expect(page.locator("#watch")).to_be_hidden()
    open_share(page).get_by_role("button", name="Add a step").click()
    expect(page.locator("#step-text")).to_be_focused()
    page.keyboard.type("Mine")
    for _ in ("the editor", "the steps"):
        page.keyboard.press("Escape")
    press(page, "Explain step by step")
    expect(page.locator("#watch-card")).to_contain_text("Mine")
    open_share(page).get_by_role("button", name="Edit the steps").click()
    expect(page.locator("#step-text")).to_have_value("Mine")


def test_all_that_is_shared_at_a_step_opens_that_step_with_its_picture(page, tmp_path):
    notes = "note=20:First&note=30:Second&note.start=10&note.messages=*.RequestVote@0-30"
    page.goto(f"{RUN}#step=2&{notes}&e={COUNT}")
    expected = re.compile("Step 2 of 2.*Second")
    expect(page.locator("#watch-card")).to_contain_text(expected)
    expect(page.locator(".dg[data-close-up]")).to_be_visible()
    drawn = drawn_messages(page)
    assert drawn
    expect(open_share(page)).to_contain_text("It opens at step 2.")
    links = [copied(page, "Copy the link"), copied(page, "Make a short link")]
    open_share(page, "Embed")
    links.append(unescape(copied(page, "Copy code").split('"')[1]))
    (file := tmp_path / "run.html").write_text(save(page))
    exported = tmp_path / "exported.html"
    assert export(["export", links[0], "--output", str(exported)]) == 0
    for link in (*links, file.as_uri(), exported.as_uri()):
        page.goto("about:blank")
        page.goto(link)
        expect(page.locator("#watch-card")).to_contain_text(expected)
        Stage(page).until(lambda: drawn_messages(page) == drawn)


def test_a_qr_code_has_no_notes_and_still_opens_the_same_place(page):
    def path_in_qr_code():
        image = open_share(page, "Picture").get_by_alt_text("QR code of the link")
        expect(image).to_have_attribute("src", re.compile("path="))
        return unquote(image.get_attribute("src").partition("path=")[2])

    run = protocols.preset("raft", "figure-8-broken").text
    page.goto(f"/{run}#step=1&note=1:Mine")
    card = page.locator("#watch-card")
    expect(card).to_contain_text("Mine")
    with_public_address(page, "https://parley.example")
    count = page.input_value("#scrubber")
    assert re.search(f"#e={count}(&b=\\w+)?$", path_in_qr_code())
    press(page, "Close")
    press(page, "Next")
    expect(card).to_contain_text("Step 2 of")
    assert "#step=1&e=" in path_in_qr_code()
