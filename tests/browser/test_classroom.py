"""A class: its host, the projector and phones, each in a browser of its own."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Watch
from tests.support.browser.lesson import (
    PHONE,
    Class,
    Profile,
    at,
    begin,
    confirm,
    confirmation,
    words,
)
from tests.support.browser.stage import Stage
from tests.support.variants import in_soak


@pytest.fixture
def lesson(profile: Profile) -> Class:
    """A room opened from a run at its ninth event."""
    return begin(profile)


def test_a_class_follows_what_its_host_shows_and_does(lesson: Class):
    host, screen, phone = lesson.host, lesson.screen(), lesson.phone(types_code=True)
    for other in (screen, phone):
        at(other, 9)
    expect(words(host)).to_have_text("1 student here")
    card = screen.page.locator("#room-card")
    expect(card).to_contain_text(f"{lesson.code[:4]} {lesson.code[4:]}")
    expect(card.get_by_role("img")).to_be_visible()
    lesson.desk().get_by_label("Stop at my faults").click()
    phone.until(lambda: '"kind":"holds"' in "".join(lesson.frames[phone.page]))
    host.page.keyboard.press("Escape")
    host.seek(21)
    for other in (screen, phone):
        at(other, 21)
    host.grasp("0~2.Order")
    host.action("drop").click()
    expect(host.rows()).to_have_count(1)
    for other in (screen, phone):
        expect(other.rows()).to_have_count(1)
    expect(host.page.locator("#hold")).to_be_hidden()
    host.page.keyboard.press("Home")
    at(phone, 0)
    host.page.keyboard.press("k")
    expect(phone.scrubber).not_to_have_value("0")  # it plays by itself
    host.page.keyboard.press("k")
    host.page.keyboard.press("End")
    at(phone, int(host.scrubber.get_attribute("max") or 0))
    assert phone.page.context.cookies() == []


def test_a_seat_survives_reloads_and_the_server(lesson: Class):
    phone = lesson.phone()
    name = words(phone).inner_text()
    phone.page.reload()
    expect(words(phone)).to_have_text(name)
    lesson.host.page.reload()
    expect(words(lesson.host)).to_have_text("1 student here")
    at(lesson.host, 9)
    lesson.host.seek(12)
    at(phone, 12)


def test_explore_show_and_everyone_back(lesson: Class):
    host, first, second = lesson.host, lesson.phone(), lesson.phone()
    for phone in (first, second):
        phone.page.get_by_role("button", name="Explore").click()
        expect(words(phone)).to_contain_text("a copy of your own")
        phone.grasp("0~1.Order")
        phone.action("drop").click()
        expect(phone.rows()).to_have_count(1)
        phone.page.get_by_role("button", name="Show mine").click()
    expect(words(host)).to_have_text("2 students here, 2 exploring")
    host.seek(15)
    expect(first.rows()).to_have_count(1)  # their own copies stay as they are
    desk = lesson.desk()
    offers = desk.locator("#room-offers li")
    expect(offers).to_have_count(1)
    expect(offers).to_contain_text("2 people: drop Order 0→1")
    desk.get_by_role("button", name="Put on the projector").click()
    for phone in (first, second):
        expect(words(phone)).to_contain_text("You follow the teacher")
    expect(host.rows()).to_have_count(1)
    third = lesson.phone()
    expect(third.rows()).to_have_count(1)
    third.page.keyboard.press("ArrowRight")
    expect(third.page.locator("#toasts")).to_contain_text("You follow the teacher")


@pytest.mark.soak
def test_lock_together_remove_and_the_end(lesson: Class, watch: Watch):
    host, first, second = lesson.host, lesson.phone(), lesson.phone()
    desk = lesson.desk()
    desk.get_by_label("Lock exploring").check()
    expect(first.page.get_by_role("button", name="Explore")).to_be_disabled()
    desk.get_by_label("Lock the class").check()
    late = Stage(lesson.profile(viewport=PHONE).new_page())
    late.page.goto(f"/j/{lesson.code}")
    expect(words(late)).to_contain_text("locked this class")
    second.page.reload()
    expect(words(second)).to_contain_text("You follow the teacher")  # who has a seat comes back
    desk.get_by_role("button", name=re.compile("^Remove ")).first.click()
    sure = confirmation(host.page)
    expect(sure).to_contain_text("cannot come back")
    host.page.keyboard.press("Enter")  # the focus is on what changes nothing
    expect(sure).to_have_count(0)
    expect(desk.get_by_role("button", name=re.compile("^Remove ")).first).to_be_focused()
    expect(desk.locator("#room-people li")).to_have_count(2)
    host.page.keyboard.press("Enter")
    confirm(host.page, "Remove ")
    expect(words(first)).to_contain_text("removed you from this class")
    expect(desk.get_by_role("heading", name="Who has joined")).to_be_focused()
    first.page.reload()
    expect(words(first)).to_contain_text("removed")
    expect(desk.locator("#room-people li")).to_have_count(1)
    desk.get_by_role("button", name="Delete the class").click()
    expect(confirmation(host.page)).to_contain_text("1 person is sent out")
    confirm(host.page, "Delete the class")
    for stage in (second, host):
        expect(words(stage)).to_contain_text("This class is over")
    watch.allow("status of 404")
    second.page.reload()
    expect(second.page.get_by_role("alert")).to_contain_text("There is no class with this code")


def test_a_cohost_and_handing_over(lesson: Class):
    phone = lesson.phone()
    desk = lesson.desk()
    desk.get_by_role("button", name=re.compile("^Make teacher")).click()
    confirm(lesson.host.page, "Make .* the teacher")
    expect(phone.page).to_have_url(re.compile("/host$"))
    expect(words(lesson.host)).to_contain_text("You are co-teacher")
    expect(words(phone)).to_have_text("nobody has joined yet")  # both of them are hosts now
    phone.settle()
    phone.page.keyboard.press("Home")
    at(lesson.host, 0)
    lesson.host.seek(5)
    at(phone, 5)


@pytest.mark.soak
def test_a_hand_over_by_mistake_is_taken_back(lesson: Class, accessible: Callable[..., None]):
    host, phone = lesson.host, lesson.phone()
    name = words(phone).inner_text()
    lesson.desk().get_by_role("button", name=re.compile("^Make teacher")).click()
    expect(confirmation(host.page)).to_contain_text("you can take the teacher role back")
    accessible(host.page)
    confirm(host.page, "Make .* the teacher")
    expect(phone.page).to_have_url(re.compile("/host$"))
    phone.page.locator('[data-key="desk"]').click()
    desk = phone.page.locator("#room-desk")
    expect(desk.get_by_label("Lock the class")).to_be_visible()
    expect(desk.get_by_role("button", name="Delete the class")).to_have_count(0)
    host.page.reload()
    back = host.page.get_by_role("button", name="Take back the teacher role")
    expect(back).to_be_visible()
    accessible(host.page)
    back.press("Enter")
    expect(words(host)).to_have_text("1 student here")
    expect(words(host)).to_be_focused()
    expect(back).to_have_count(0)
    expect(phone.page).to_have_url(re.compile(f"/j/{lesson.code}$"))
    expect(words(phone)).to_have_text(name)


def test_a_copy_is_not_lost_when_everybody_is_called_back(lesson: Class):
    phone = lesson.phone()
    phone.grasp("0~1.Order")
    phone.action("drop").click()
    expect(phone.rows()).to_have_count(1)
    expect(words(lesson.host)).to_have_text("1 student here, 1 exploring")
    lesson.host.page.get_by_role("button", name="Everyone back to me").click()
    expect(words(phone)).to_contain_text("You follow the teacher")
    expect(phone.rows()).to_have_count(0)
    phone.page.get_by_role("button", name="Open my copy again").click()
    expect(words(phone)).to_contain_text("a copy of your own")
    expect(phone.rows()).to_have_count(1)


@pytest.mark.parametrize(
    "typed", ["", "<script>alert(1)</script>", *in_soak("ABC", "OOOO LLLL", "é" * 40)]
)
def test_a_wrong_code_is_answered_in_words(typed: str, page: Page, watch: Watch):
    watch.allow("status of (404|429)")
    page.goto("/join/")
    field = page.get_by_label("Code of the class")
    field.fill(typed)
    field.press("Enter")
    if typed:
        expect(page.get_by_role("alert")).to_contain_text(re.compile("no class|Too many wrong"))
        expect(page.get_by_label("Code of the class")).to_have_value(typed)
    assert page.locator("main script").count() == 0


def test_axe_finds_nothing_in_a_class(lesson: Class, accessible: Callable[..., None]):
    def clean(page: Page) -> None:
        accessible(page)
        page.emulate_media(color_scheme="dark")
        accessible(page, colours=True)
        page.emulate_media(color_scheme="light")

    lesson.host.page.emulate_media(reduced_motion="reduce")
    phone, screen = lesson.phone(reduced_motion="reduce"), lesson.screen(reduced_motion="reduce")
    clean(screen.page)
    clean(phone.page)
    phone.grasp("0~2.Order")
    phone.action("drop").click()  # a change leads away from the host
    expect(words(phone)).to_contain_text("a copy of your own")
    phone.page.get_by_role("button", name="Show mine").click()
    clean(phone.page)
    assert phone.page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
    expect(lesson.host.page.locator('[data-key="desk"]')).to_contain_text("1 student wants to show")
    desk = lesson.desk()
    expect(desk.locator("#room-offers li")).to_have_count(1)
    clean(lesson.host.page)
    for address in ("/join/", "/privacy/"):
        phone.page.goto(address)
        clean(phone.page)
        assert phone.page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
