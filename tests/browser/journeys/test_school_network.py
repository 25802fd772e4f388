"""A school whose filter blocks WebSockets, and whose students have old phones."""

from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from tests.support.browser.filtering_proxy import filtering_proxy
from tests.support.browser.game import choose, game
from tests.support.browser.lesson import PHONE, RUN, Class, at, start_class, words
from tests.support.browser.old_browser import PersonWithOldBrowser
from tests.support.browser.questions import asked, open_desk, press, vote
from tests.support.browser.stage import Stage


@pytest.fixture
def school(site, watch, tmp_path):
    """Parley's address behind the filter."""
    watch.allow("WebSocket connection to")
    with filtering_proxy(site.port, tmp_path) as proxy:
        watch.origins.add(urlsplit(proxy.url).netloc)
        proxy.upgrades("refuse")
        yield proxy.url


@pytest.fixture
def old_phone(profile):
    student = profile(viewport=PHONE, has_touch=True, reduced_motion="reduce")
    page = PersonWithOldBrowser(student.context, student.options).new_page()
    yield Stage(page)
    page.unroute_all(behavior="ignoreErrors")  # a sheet may still be on its way


def test_a_class_with_old_phones_follows_votes_and_plays_behind_a_filter(
    school, profile, old_phone, watch, accessible
):
    host, phone = Stage(profile(reduced_motion="reduce").new_page()), old_phone
    host.page.goto(f"{school}/{RUN}#e=9")
    expect(host.page.locator("#polling-note")).to_be_visible()
    accessible(host.page, "#polling-note")
    at(host, 9)
    start_class(host.page)
    expect(words(host)).to_have_text("nobody has joined yet")
    lesson = Class(profile, host, host.page.url.split("/")[-2])

    phone.page.goto(f"{school}/join/")
    phone.page.get_by_label("Code of the class").fill(lesson.code)
    phone.page.get_by_role("button", name="Join").click()
    at(phone, 9)
    expect(phone.page.locator("#polling-note")).to_be_visible()
    expect(phone.page.locator("body")).to_have_css("height", f"{PHONE['height']}px")
    host.seek(10)
    at(phone, 10)

    open_desk(lesson).get_by_role("button", name="What does Lieutenant 1 decide?").first.click()
    vote(phone, "attack")
    expect(asked(host)).to_contain_text("1 of 1")
    press(lesson, "Reveal")
    expect(asked(phone)).to_contain_text("You were right")
    press(lesson, "Done")

    host.arrow("0~2.Order").press("Enter")
    host.action("drop").click()
    expect(phone.row("drop:0~2.Order")).to_have_count(1)
    expect(host.page.locator("#connection")).to_be_hidden()

    host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    host.page.get_by_role("button", name="Start the game").click()
    expect(game(phone)).to_contain_text("You are Commander")
    expect(game(phone).locator("[data-key=send]")).to_be_visible()
    choose(phone, "attack", "attack", "attack")
    expect(game(phone).locator("[data-key=send]")).to_have_text("Decide")

    # A still older phone gets one sentence, and its modules find an empty page.
    assert not watch.left()
    watch.allow("uncaught")
    phone.page.add_init_script("delete Array.prototype.findLast")
    for path in ("/join/", f"/j/{lesson.code}", "/embed/bully/"):
        phone.page.goto(school + path)
        expect(phone.page.get_by_text("This browser is too old")).to_be_in_viewport()
    expect(phone.page.locator("body")).to_have_text(phone.page.get_by_role("alert").inner_text())
