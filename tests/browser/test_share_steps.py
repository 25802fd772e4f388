"""A sender previews the steps that notes make, and shares a link to one step."""

import re
from html import unescape
from urllib.parse import unquote

import pytest
from playwright.sync_api import expect

import protocols
from tests.browser.test_save_web_page import save
from tests.browser.test_share_and_import import copied, with_public_address
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage

RUN = "/raft/?n=3&seed=1&live=1&until=60&do=crash:s1@20&do=recover:s1@40"
COUNT = 70
BUGGY = "/two-phase-commit/?n=3&mutation=doubt-aborts&do=crash:c@c~p1.Decision"


@pytest.fixture
def page(person):
    return person(permissions=["clipboard-read", "clipboard-write"], reduced_motion="reduce")


def press(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def test_a_preview_returns_to_the_dialog_as_it_was(page, accessible):
    Stage(page).open(f"{RUN}#e={COUNT}")
    dialog, card = open_share(page), page.locator("#watch-card")
    expect(dialog.get_by_role("button", name="Preview the steps")).to_be_hidden()
    dialog.get_by_label("Title").fill("x" * 90)
    dialog.get_by_placeholder("Add a note").first.fill("Look here")
    link = copied(page, "Make a short link")
    ways_back = [
        lambda: press(page, "Back to Share"),
        lambda: page.keyboard.press("Escape"),
        lambda: page.locator("#share").press("Enter"),
        lambda: [page.keyboard.press("ArrowRight") for _ in range(2)],
    ]
    for number, go_back in enumerate(ways_back):
        press(page, "Preview the steps")
        expect(card).to_contain_text(re.compile("Step 1 of 2.*Look here"))
        if number == 0:
            accessible(page)
        go_back()
        expect(dialog.get_by_role("button", name="Preview the steps")).to_be_focused()
        expect(dialog.get_by_label("Title")).to_have_value("x" * 90)
        expect(page.locator("#share-link")).to_have_value(link)
        expect(card).to_be_hidden()
    press(page, "Close")
    expect(page).to_have_url(re.compile(rf"#title=x+&note=20f:Look\+here&e={COUNT}&"))


def test_a_sender_with_notes_has_the_button_on_the_stage(page):
    Stage(page).open("/raft/?n=3&seed=1&live=1&until=30")
    press(page, "Crash S2")
    expect(page).to_have_url(re.compile("do=crash:s2"))
    expect(page.locator("#watch")).to_be_hidden()
    open_share(page).get_by_placeholder("Add a note").first.fill("Mine")
    press(page, "Close")
    press(page, "Explain step by step")
    expect(page.locator("#watch-card")).to_contain_text("Mine")


def test_a_preview_returns_to_the_shared_run_after_fixing_the_bug(page):
    Stage(page).open(f"{BUGGY}#note=3f:Mine&e=40")
    open_share(page)
    for name in ("Preview the steps", "Next"):
        press(page, name)
    page.locator("#watch-card").get_by_role("button", name="Fix the bug").click()
    expect(page).not_to_have_url(re.compile("mutation"))
    press(page, "Back to Share")
    expect(page.locator("#share-dialog")).to_be_visible()
    expect(page).to_have_url(re.compile("mutation.*#note=3f:Mine&e=40"))


def test_all_that_is_shared_at_a_step_opens_that_step_after_a_new_note(page, tmp_path):
    page.goto(f"{RUN}#step=1&note=30:Second&e={COUNT}")
    expect(page.locator("#watch-card")).to_contain_text("Step 1 of 2")
    dialog = open_share(page)
    dialog.get_by_placeholder("Add a note").first.fill("First")
    expect(dialog).to_contain_text("It opens at step 2.")
    links = [copied(page, "Copy the link"), copied(page, "Make a short link")]
    open_share(page, "Embed")
    links.append(unescape(copied(page, "Copy code").split('"')[1]))
    (file := tmp_path / "run.html").write_text(save(page))
    expected = re.compile("Step 2 of 3.*Second")
    expect(page.locator("#watch-card")).to_contain_text(expected)
    for link in (*links, file.as_uri()):
        page.goto("about:blank")
        page.goto(link)
        expect(page.locator("#watch-card")).to_contain_text(expected)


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
