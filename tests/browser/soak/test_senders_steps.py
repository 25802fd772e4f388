"""A sender's own steps: many notes on a small phone, and quick choices in their editor."""

import re
from collections import Counter
from random import Random
from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from protocols.kernel.scenario.link_notes import read_notes
from tests.support.browser.captions import FIGURE_8
from tests.support.browser.share import copied, open_share
from tests.support.browser.stage import Stage
from tests.support.browser.steps import add_step, click_arrow, drawn_messages
from tests.support.browser.tours import press

RUN = (
    "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=80&do=cut:s1,s2,s3/s4,s5@30"
    "&do=request:s5:submit:command=a@14&do=request:s5:submit:command=b@47"
)
END = "522"
LINK = f"{RUN}#e={END}&title=Two%20leaders"
NOTED = f"{LINK}&note=30f:%3Cb%3ES5%3C%2Fb%3E%20never%20notices"

LOGS = "3333333333-333333333334-333333333335"
LECTURE = f"/raft/?t=6&h=3&logs={LOGS}&seed=8&live=1&until=12&do=fire:s3.election@1#e=62"


def test_a_small_phone_scrolls_to_the_last_of_many_notes(person):
    page = person(viewport={"width": 320, "height": 568})
    page.goto(f"/{NOTED}" + "".join(f"&note={tick}:{'long+' * 20}" for tick in range(50, 80, 5)))
    notes = page.locator("#watch-card .senders-note")
    expect(notes).to_have_count(7)
    page.locator("#diagram").hover()
    page.mouse.wheel(0, 5_000)
    expect(notes.last).to_be_in_viewport(ratio=0.99)
    page.get_by_role("button", name="Take over").click()
    expect(page.locator("#scrubber")).to_have_value(END)
    expect(page.locator("#share")).to_be_in_viewport()


@pytest.fixture
def page(person):
    return person(reduced_motion="reduce")


def notes_in_address(page, is_ready):
    Stage(page).until(lambda: is_ready(read_notes(page.url)))
    return read_notes(page.url)


def test_random_quick_choices_end_in_the_picture_that_the_link_draws(page, person):
    Stage(page).open(LECTURE)
    click_arrow(page, "s3~s1.RequestVote")
    press(page, "Add a step")
    expect(page.locator(".step-options")).to_contain_text("Step 1 of 1")
    page.get_by_label("Last tick").fill("7")
    page.get_by_label("Last tick").blur()
    expect(page.locator('[data-left-out][data-name="s2~s3.AppendReply"]')).to_have_count(1)
    before = drawn_messages(page)
    names = page.locator(".dg-arrow").evaluate_all("(all) => all.map((one) => one.dataset.name)")
    chosen = Random(5).choices(sorted(names), k=14)
    for name in chosen:  # without waiting for an answer
        page.locator(f'.dg-arrow[data-name="{name}"]').dispatch_event("keydown", {"key": "Enter"})
    toggled = {name for name, times in Counter(chosen).items() if times % 2}
    assert len(toggled) >= 4
    page.locator("#step-text").fill("Mine")
    press(page, "Done")
    notes_in_address(page, lambda sent: "Mine" in sent.notes.values())
    Stage(page).until(lambda: drawn_messages(page) & toggled == toggled - before)
    reader = person(reduced_motion="reduce")
    reader.goto(page.url)
    expect(reader.locator("#watch-card")).to_contain_text("Mine")
    Stage(reader).until(lambda: drawn_messages(reader) == drawn_messages(page))


def set_tick(page, name, value):
    page.get_by_label(name).fill(value)
    page.get_by_label(name).blur()


def test_the_editor_takes_only_valid_ticks(page):
    Stage(page).open(LECTURE)
    add_step(page, "Mine", done=False)
    set_tick(page, "Last tick", "9")
    for wrong, value, other, tick in (
        ("Last tick", "", "First tick", "3"),
        ("First tick", "-1", "Last tick", "7"),
    ):
        page.get_by_label(wrong).fill(value)
        page.get_by_label(other).fill(tick)
        page.get_by_label(other).blur()
    page.get_by_label("Last tick").fill("2.5")
    press(page, "Done")
    expect(page.locator(".step-problem")).to_have_text("Enter a tick from 0 to 12.")
    page.keyboard.press("Escape")
    expect(page).to_have_url(re.compile(r"note=7:Mine&note.start=3&"))


def test_the_editor_keeps_every_choice_through_an_outage(page, watch):
    watch.allow("net::ERR_FAILED")
    is_online, sockets = True, []

    def connect(socket):
        sockets.append(socket)
        socket.connect_to_server() if is_online else socket.close()

    page.route_web_socket("**/ws/", connect)
    page.goto(LECTURE)
    expect(page.locator("#scrubber")).to_have_value("62")
    add_step(page, "First", done=False)
    set_tick(page, "Last tick", "3")
    is_online = False
    page.route("**/poll/**", lambda route: route.abort())
    sockets[-1].close()
    press(page, "Add the next step")
    expect(page.locator(".step-options")).to_contain_text("Step 2 of 2")
    page.locator("#step-text").fill("Second")
    page.locator('#state-views [data-group="cell s2/12"]').click()
    set_tick(page, "Last tick", "9")
    page.get_by_role("checkbox", name="Fields").check()
    expect(page.locator(".step-dot[aria-current]")).to_have_text("2")
    expect(page.locator("[data-ringed]")).to_have_count(1)
    press(page, "Done")
    kept = notes_in_address(page, lambda sent: sent.notes.get("9") == "Second").declared["9"]
    assert (kept.cells, kept.fields) == (("s2/12",), True)


def test_no_way_out_of_the_editor_leaves_an_empty_step(page):
    Stage(page).open(LECTURE)
    add_step(page, "Mine")
    for leave in (
        lambda: press(page, "Done"),
        lambda: page.keyboard.press("Escape"),
        page.locator(".step-dot").first.click,
        lambda: (open_share(page), press(page, "Close")),
    ):
        if not page.locator("#step-text").is_visible():
            page.locator(".watch-edit").click()
        press(page, "Add the next step")
        expect(page.locator(".step-dot")).to_have_count(2)
        leave()
        expect(page.locator(".step-dot")).to_have_count(1)
        notes_in_address(page, lambda sent: list(sent.notes.values()) == ["Mine"])
    page.locator(".watch-edit").click()
    page.locator("#step-text").fill("")
    for name in ("Done", "Add the next step"):
        press(page, name)
        expect(page.locator(".step-problem")).to_contain_text("Write a text")


def test_the_share_dialog_keeps_words_that_a_change_has_left_out(page):
    stage = Stage(page).open(LECTURE.replace("#", "#title=Mine&note=9:Late&"))
    stage.grasp("s3~s1.RequestVote")
    stage.after(stage.action("drop").click)
    expect(page.locator(".toast")).to_contain_text("without the link’s title and 1 step")
    dialog = open_share(page)
    dialog.get_by_role("button", name="Keep them as mine").click()
    expect(page.locator("#share-link")).to_have_value(re.compile("drop.*title=Mine&note=9:Late"))
    expect(dialog.get_by_label("Title")).to_have_value("Mine")
    expect(page.locator(".toast")).to_have_count(0)


def test_a_new_title_ends_the_offer_to_keep_the_old_one(page):
    stage = Stage(page).open(LECTURE.replace("#", "#title=Old&"))
    stage.grasp("s3~s1.RequestVote")
    stage.after(stage.action("drop").click)
    offers = page.get_by_text("Keep it as mine")
    title = open_share(page).get_by_label("Title")
    expect(offers).to_have_count(2)
    title.fill("New")
    expect(offers).to_have_count(0)


def test_share_shows_the_title_that_the_receiver_reads(page, person):
    stage = Stage(page).open(f"/{FIGURE_8}")
    stage.grasp(page.locator("#diagram .dg-arrow").first.get_attribute("data-name"))
    stage.after(stage.action("drop").click)
    title = open_share(page).get_by_label("Title")
    reader = person()
    Stage(reader).open(page.input_value("#share-link"))
    expect(reader.locator("#account-title")).to_contain_text("more change")
    expect(title).to_have_value(reader.locator("#account-title").text_content())


def test_share_offers_the_file_first_while_the_link_is_too_long_for_a_chat(person):
    page = person(permissions=["clipboard-read", "clipboard-write"])
    notes = "".join(f"&note={tick}:{quote('ж' * 71)}" for tick in range(1, 5))
    Stage(page).open(LECTURE + notes)
    dialog = open_share(page)
    main = dialog.locator(".share-foot .button-main").filter(visible=True)
    expect(main).to_have_text("Copy")
    dialog.get_by_label("Title").fill("ж" * 80)
    expect(main).to_have_text("Send a file")
    short = copied(page, "Make a short link")
    expect(dialog).to_contain_text(f"has {len(short):,} characters")
    main.click()
    expect(dialog.get_by_role("button", name="Save as a web page")).to_be_visible()


def test_add_a_step_stays_on_one_line_beside_a_long_heading(person):
    page = person(viewport={"width": 1280, "height": 720})
    stage = Stage(page).open(LECTURE)
    stage.grasp("s3~s1.RequestVote")
    page.locator("#selected-kind").evaluate("(one) => one.append('00 to 1000')")
    heights = [
        page.locator(one).bounding_box()["height"] for one in ("#selected-step", "#deselect")
    ]
    assert heights[0] < heights[1] + 4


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
