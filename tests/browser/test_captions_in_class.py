"""A class sees the step of “Explain step by step” that its teacher shows."""

import pytest
from playwright.sync_api import Locator, expect

from tests.support.browser.lesson import Class, Profile, at, begin
from tests.support.browser.own_question import ask, press, reveal
from tests.support.browser.stage import Stage
from tests.support.rooms.captioned_run import FIGURE_8, STEPS

STILL = {"reduced_motion": "reduce"}


def card(stage: Stage) -> Locator:
    return stage.page.locator("#watch-card")


def show_step(number: int, *stages: Stage) -> None:
    step = STEPS[number - 1]
    for stage in stages:
        expect(card(stage)).to_contain_text(f"Step {number} of {len(STEPS)}")
        expect(card(stage).get_by_text(step.text)).to_be_in_viewport(ratio=1)
        expect(
            stage.page.locator(".dg-short:not([hidden]) [aria-label='The events of this step']")
        ).to_have_count(1)
        expect(stage.page.locator("[data-ringed]")).to_have_count(len(step.cells))
        at(stage, step.count)


def explaining(profile: Profile) -> Class:
    lesson = begin(profile, FIGURE_8, **STILL)
    lesson.host.page.keyboard.press("s")  # hides the future
    press(lesson.host, "Explain step by step")
    return lesson


def test_phones_and_the_projector_show_the_teachers_step(profile: Profile):
    lesson = explaining(profile)
    host, screen = lesson.host, lesson.screen(**STILL)
    show_step(1, host, screen)
    press(host, "Next")
    phone = lesson.phone(**STILL)
    show_step(2, host, screen, phone)
    for follower in (screen, phone):
        follower.page.keyboard.press("PageDown")
        follower.page.keyboard.press("Escape")
        expect(card(follower).get_by_role("button")).to_have_count(0)
    show_step(2, screen, phone)
    expect(phone.page.locator(".step-dots li")).to_have_count(2)

    host.page.keyboard.press("f")
    for key, number in (
        ("PageDown", 3),
        ("PageDown", 4),
        ("PageDown", 5),
        ("PageDown", 6),
        ("PageUp", 5),
    ):
        host.page.keyboard.press(key)
        show_step(number, host, screen, phone)

    host.page.keyboard.press("Escape")
    for stage in (host, screen, phone):
        expect(card(stage)).to_be_hidden()
        expect(stage.page.locator("#narration")).to_be_visible()
    expect(phone.page.get_by_role("button", name="Crash")).to_have_count(0)
    press(host, "Explain step by step")
    show_step(5, host, screen, phone)
    press(host, "Next")
    press(host, "Fix the bug")
    for stage in (host, screen, phone):
        expect(card(stage)).to_be_hidden()


@pytest.mark.soak
def test_the_step_outlasts_a_reload_and_ends_with_a_question(profile: Profile):
    lesson = explaining(profile)
    host, phone = lesson.host, lesson.phone(**STILL)
    press(host, "Next")
    show_step(2, phone)
    phone.page.reload()
    address = host.page.url
    host.page.goto("about:blank")
    host.page.goto(f"{address}#note=5:A+note+is+no+step")
    show_step(2, host, phone)

    ask(host)
    expect(phone.page.locator("#question")).to_be_visible()
    for stage in (host, phone):
        expect(card(stage)).to_be_hidden()
    reveal(host, phone)
    host.page.get_by_role("tab").first.click()
    press(host, "Explain step by step")
    expect(phone.page.locator("#question")).to_be_hidden()
    show_step(1, host, phone)


@pytest.mark.soak
def test_a_student_who_explores_has_steps_of_their_own(profile: Profile):
    lesson = explaining(profile)
    host, student = lesson.host, lesson.phone(**STILL)
    student.page.set_viewport_size({"width": 1280, "height": 800})
    show_step(1, student)
    press(student, "Explore")
    expect(card(student)).to_be_hidden()
    press(student, "Explain step by step")
    for _ in range(2):
        press(student, "Next")
    press(host, "Next")
    show_step(2, host)
    show_step(3, student)
    press(student, "Back to the teacher")
    show_step(2, student)
    expect(card(student).get_by_role("button")).to_have_count(0)


def test_a_presenter_without_a_class_explains_in_large_letters(profile: Profile):
    page = profile(viewport={"width": 1280, "height": 720}, **STILL).new_page()
    stage = Stage(page).open(f"/{FIGURE_8}")
    page.keyboard.press("f")
    press(stage, "Explain step by step")
    for step in STEPS:
        show_step(step.number, stage)
        size = card(stage).get_by_text(step.text).evaluate("one => getComputedStyle(one).fontSize")
        assert float(size.removesuffix("px")) >= 23
        page.keyboard.press("PageDown")
    show_step(len(STEPS), stage)
