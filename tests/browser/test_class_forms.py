"""A dialog of a class keeps what its teacher wrote, and says why nothing happens."""

import json
import re

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.conftest import Watch
from tests.support.browser.lesson import Profile, begin
from tests.support.browser.own_question import press
from tests.support.browser.stage import Stage
from tests.support.serving import Site

QUESTION = {"Question": "Do they  obey?", "Option A": "yes  sir", "Option B": "yes sir"}


@pytest.fixture
def site(own_site: Site) -> Site:
    return own_site


def write(dialog: Locator, fields: dict[str, str]) -> None:
    for folded in dialog.locator("details:not([open]) > summary", has_text="Write your own").all():
        folded.click()
    for label, text in fields.items():
        dialog.get_by_label(label, exact=True).fill(text)
    dialog.get_by_role("button", name="Ask this").click()


def open_dialog(host: Stage) -> Locator:
    press(host, "Ask a question")
    dialog = host.page.locator("#ask-desk")
    expect(dialog).to_be_visible()
    return dialog


def test_a_refused_question_stays_in_its_form(profile: Profile):
    host = begin(profile).host
    dialog = open_dialog(host)
    expect(dialog).not_to_contain_text("Looking ahead")
    host.page.set_viewport_size({"width": 360, "height": 640})
    write(dialog, QUESTION)
    expect(dialog.get_by_text("Two options say the same.")).to_be_in_viewport(ratio=1)
    pressed = dialog.get_by_role("button", name="Ask this").bounding_box()
    message = dialog.get_by_text("Two options say the same.").bounding_box()
    assert pressed
    assert message
    assert pressed["y"] + pressed["height"] <= message["y"]
    for label, text in QUESTION.items():
        expect(dialog.get_by_label(label, exact=True)).to_have_value(text)
    write(dialog, {"Option B": "no sir"})
    expect(dialog).to_be_hidden()
    expect(host.page.locator("#question")).to_contain_text("no sir")
    expect(dialog.locator("#own-text")).to_have_value("")


def test_a_switch_keeps_its_click_until_the_server_answers(profile: Profile):
    lesson, held = begin(profile), []

    def hold_switches(socket):
        server = socket.connect_to_server()

        def send(text):
            is_switch = {"lock", "holds", "mode"} & json.loads(text).keys()
            (held.append if is_switch else server.send)(text)

        socket.on_message(send)

    lesson.host.page.route_web_socket(re.compile("/ws/room/$"), hold_switches)
    lesson.host.page.reload()
    desk = lesson.desk()
    switches = desk.locator(".room-rules input").all()
    clicked = [not one.is_checked() for one in switches]
    for one in switches:
        one.click()
    lesson.phone()
    expect(desk.locator("#room-people li")).to_have_count(1)
    assert [one.is_checked() for one in switches] == clicked
    assert len(held) == len(switches) == 3


@pytest.mark.soak
def test_a_refused_tour_leaves_its_dialog_open(profile: Profile, watch: Watch):
    watch.allow("status of 4")
    page = begin(profile).host.page
    page.get_by_role("button", name="Tour", exact=True).click()
    chooser = page.get_by_label("Tour file")
    chooser.set_input_files({"name": "a.md", "mimeType": "text/markdown", "buffer": b"no tour"})
    page.get_by_role("alertdialog").get_by_role("button", name="Close").click()
    expect(chooser).to_be_visible()
    expect(chooser).to_have_value("")


@pytest.mark.soak
def test_without_a_server_the_dialog_says_so_and_asks_later(
    profile: Profile, site: Site, watch: Watch
):
    watch.allow("ERR_CONNECTION|WebSocket connection to")
    host = begin(profile).host
    host.page.wait_for_load_state("networkidle")
    site.kill()
    dialog = open_dialog(host)
    expect(dialog).to_contain_text("There is no connection to the server")
    write(dialog, QUESTION | {"Option B": "no sir"})
    expect(dialog.get_by_text("is asked when the connection is back")).to_be_in_viewport()
    site.start()
    expect(host.page.locator("#question")).to_contain_text("no sir", timeout=20_000)
    expect(dialog).to_be_hidden()


@pytest.mark.soak
def test_the_revealed_question_is_not_offered_again(profile: Profile):
    run = "two-phase-commit/?do=crash:c@c~p2.Prepare"
    host = begin(profile, run, count=14, reduced_motion="reduce").host
    question = "Which of Sites 1, 2 and 3 commit?"
    open_dialog(host).get_by_role("button", name=question).first.click()
    for name in ("Close the vote and discuss", "Vote again", "Reveal"):
        press(host, name)
        expect(host.page.get_by_role("button", name=name, exact=True)).to_have_count(0)
    dialog = open_dialog(host)
    expect(dialog).not_to_contain_text("Looking ahead")
    expect(dialog).not_to_contain_text(question)
