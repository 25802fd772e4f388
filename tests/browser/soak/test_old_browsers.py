"""Links in the oldest supported browsers."""

import json
import zlib
from base64 import b64encode
from collections.abc import Iterator

import pytest
from playwright.sync_api import expect

from tests.support.browser.lesson import PHONE, Profile, at
from tests.support.browser.old_browser import PersonWithOldBrowser
from tests.support.browser.stage import Stage

LINK = "tendermint/?too_few=1&do=twin:0:1/2@0"
UNMARKED = "rgba(0, 0, 0, 0)"
LESSON = "# Elections\n\n## Who wins?\n\nWatch the zebra. [Run](/bully/#e=9)\n"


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
