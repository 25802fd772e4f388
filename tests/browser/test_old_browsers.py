"""A class and links in the oldest supported browsers, and the sentence for still older ones."""

import json
import zlib
from base64 import b64encode
from collections.abc import Iterator
from dataclasses import replace

import pytest
from playwright.sync_api import Page, expect

from tests.browser.test_game import choose, game
from tests.browser.test_guilt import LINK, UNMARKED
from tests.browser.test_questions import asked, open_desk, press, vote
from tests.support.browser.lesson import PHONE, Profile, at, begin
from tests.support.browser.old_browser import PersonWithOldBrowser
from tests.support.browser.stage import Stage

LESSON = "# Elections\n\n## Who wins?\n\nWatch the zebra. [Run](/bully/#e=9)\n"
TOO_OLD = "This browser is too old for Parley: update it, or use another device."


@pytest.fixture
def old_profile(profile: Profile) -> Iterator[Profile]:
    people = []

    def take(**options: object) -> PersonWithOldBrowser:
        people.append(person := profile(reduced_motion="reduce", **options))
        return PersonWithOldBrowser(person.context, person.options)

    yield take
    for person in people:
        for page in person.context.pages:
            page.unroute_all(behavior="ignoreErrors")  # a sheet may still be on its way


def lesson_link(markdown: str) -> str:
    text = b64encode(zlib.compress(json.dumps(markdown).encode(), wbits=-15)).decode()
    escapes = str.maketrans({"+": "Za", "/": "Zb", "Z": "Zc", "=": ""})
    return f"/learn/own/1?protocol=bully#lesson=1{text.translate(escapes)}"


def test_an_old_phone_joins_follows_votes_and_plays(profile: Profile, old_profile: Profile):
    lesson = replace(begin(profile, reduced_motion="reduce"), profile=old_profile)
    host, phone = lesson.host, lesson.phone(types_code=True)
    expect(phone.page.locator("body")).to_have_css("height", f"{PHONE['height']}px")
    host.seek(10)
    at(phone, 10)

    open_desk(lesson).get_by_role("button", name="What does Lieutenant 1 decide?").first.click()
    vote(phone, "attack")
    expect(asked(host)).to_contain_text("1 of 1")
    press(lesson, "Reveal")
    expect(asked(phone)).to_contain_text("You were right")
    press(lesson, "Done")

    host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    host.page.get_by_role("button", name="Start the game").click()
    expect(game(phone)).to_contain_text("You are Commander")
    expect(game(phone).locator("[data-key=send]")).to_be_visible()
    choose(phone, "attack", "attack", "attack")
    expect(game(phone).locator("[data-key=send]")).to_have_text("Decide")


def test_an_old_phone_opens_a_link_and_a_compressed_lesson(old_profile: Profile):
    page = old_profile(viewport=PHONE, has_touch=True).new_page()
    stage = Stage(page).open(f"{LINK}#title=Zebra).")
    expect(page.locator("#account-title")).to_have_text("Zebra")
    expect(stage.arrow("0~1.Prevote").locator(".dg-hit")).not_to_have_css("stroke", UNMARKED)
    expect(page.locator(".dg-veil")).not_to_have_css("background-color", UNMARKED)
    page.goto(lesson_link(LESSON))
    expect(page.locator("#tour-panel")).to_contain_text("Watch the zebra.")
    at(stage, 9)
    # With the style sheets in a wrong order, buttons would inherit their colour.
    expect(page.get_by_role("button", name="All tours")).to_have_css("color", "rgb(255, 255, 255)")


def test_a_browser_that_is_too_old_gets_one_sentence(page: Page, watch):
    watch.allow("uncaught")  # the modules find an empty page
    page.add_init_script("delete Array.prototype.findLast")
    for path in ("/bully/", "/embed/bully/"):
        page.goto(path)
        expect(page.locator("body")).to_have_text(TOO_OLD)
        expect(page.get_by_role("alert")).to_be_in_viewport()
    page.goto("/join/")
    expect(page.get_by_text(TOO_OLD)).to_be_in_viewport()
