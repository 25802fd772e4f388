"""Students who have joined belong to the class, also while their phones are not connected."""

import pytest
from playwright.sync_api import expect

from tests.browser.test_game import game, press, projected
from tests.support.browser.lesson import Class, Profile, begin, confirm, words
from tests.support.browser.stage import Stage

STILL = {"reduced_motion": "reduce"}
LAPTOP = {"width": 1366, "height": 768}
LONGER_THAN_A_SCREEN = "raft/?n=5&seed=8&live=1&until=60&do=crash:s5@12&do=recover:s5@30"
WALL_LEAST_PX = 50


def lock(phone: Stage) -> None:
    phone.page.goto("about:blank")


def unlock(lesson: Class, phone: Stage) -> None:
    phone.page.goto(f"/j/{lesson.code}")


def visible_wall_px(stage: Stage) -> float:
    wall = stage.page.locator(".dg-walls-ahead .dg-wall")
    return wall.evaluate("""wall => {
      const ends = [".dg-scroll", ".dg-paper"].map(of => wall.closest(of).getBoundingClientRect());
      const bottom = Math.min(innerHeight, ...ends.map(box => box.bottom));
      return bottom - wall.getBoundingClientRect().top;
    }""")


def test_a_partition_is_held_for_a_locked_phone_and_has_a_wall_on_all_screens(profile: Profile):
    lesson = begin(profile, LONGER_THAN_A_SCREEN, 200, **STILL)
    host = lesson.host
    screen, phone = lesson.screen(viewport=LAPTOP, **STILL), lesson.phone(**STILL)
    lock(phone)
    host.page.reload()
    for count in (words(host), screen.page.locator("#room-count")):
        expect(count).to_have_text("1 student joined, none connected")
    host.gap("s2").press("Enter")
    expect(host.page.locator("#hold")).to_be_visible()
    unlock(lesson, phone)
    for one in (host, screen, phone):
        one.until(lambda one=one: visible_wall_px(one) >= WALL_LEAST_PX)
    host.page.get_by_role("button", name="Show what happens").click()
    for one in (host, screen, phone):
        expect(one.page.locator(".dg-walls-ahead .dg-wall")).to_have_count(0)

    lock(phone)
    expect(words(host)).to_contain_text("none connected")
    host.page.reload()
    expect(words(host)).to_contain_text("none connected")
    desk = lesson.desk()
    expect(desk.locator("#room-people li")).to_contain_text("not connected")
    desk.get_by_role("button", name="Remove").click()
    confirm(host.page, "Remove")
    expect(words(host)).to_have_text("nobody has joined yet")


@pytest.mark.soak
def test_a_student_who_is_away_plays_and_a_latecomer_replaces_the_computer(profile: Profile):
    lesson = begin(profile, **STILL)
    host, screen, phone = lesson.host, lesson.screen(viewport=LAPTOP), lesson.phone()
    lock(phone)
    expect(words(host)).to_contain_text("none connected")
    host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    setup = host.page.get_by_role("dialog", name="Traitor game")
    expect(setup).to_contain_text("1 student has joined but is not connected")
    setup.get_by_role("combobox", name="Traitors").select_option("3")
    setup.get_by_role("combobox", name="Time for a move").select_option("0")
    setup.get_by_role("button", name="Start the game").click()
    expect(game(host)).to_contain_text("not connected")
    press(host, "Peek at the roles")
    expect(game(host).locator("li", has_text="Lieutenant 3")).to_contain_text("traitor")
    unlock(lesson, phone)
    expect(game(phone)).to_contain_text("You are Commander")
    late = Stage(lesson.page())
    unlock(lesson, late)
    press(host, "Let 1 more play")
    expect(game(late)).to_contain_text("You are Lieutenant 1")

    for waits_for in ("Commander", "Lieutenant 1", "Commander and Lieutenant 1"):
        projected(screen, f"Waiting for {waits_for}")
        press(host, "Play for everybody")
        confirm(host.page, "Let .* act")
    press(host, "Show the accusations and vote")
    projected(screen, "Who is the traitor?")
    for notes in (screen.page.locator("#projector-explanation"), game(phone)):
        expect(notes).to_contain_text("The computer can be a traitor too.")
        expect(notes).not_to_contain_text("arrows")
    press(host, "Reveal the traitor")
    confirm(host.page, "Reveal the game")
    expect(game(phone)).to_contain_text("The traitor was Lieutenant 3.")
