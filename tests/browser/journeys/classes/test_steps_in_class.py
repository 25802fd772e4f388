"""A class sees the step that its teachers show: of “Explain step by step”, or of their own."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.game import open_setup, projected
from tests.support.browser.lesson import (
    LAPTOP,
    STILL,
    Class,
    at,
    begin,
    cohost_path,
    confirm,
    confirmation,
    start_class,
    words,
)
from tests.support.browser.own_question import ask, press, reveal
from tests.support.browser.stage import Stage
from tests.support.rooms.captioned_run import FIGURE_8, STEPS
from tests.support.rooms.stored_log import log_of

ROLLBACK = "/raft/?t=6&h=3&logs=3333333333-333333333334-333333333335&seed=8&do=fire:s3.election@1"
OWN_STEPS = (
    "title=Rolling+back&note=3:S3+wins&note.start=0"
    "&note=5:Both+refuse.%0AWhy%3F&note.messages=s3%7Es2.AppendEntries%403-5&note.cells=s2%2F12"
    "&note=8:The+repaired+logs&note.picture=view&note.cells=s2%2F12&note.cells=s1%2F11"
)
OWN_TEXTS = ("S3 wins", "Both refuse.", "The repaired logs")


def card(stage):
    return stage.page.locator("#watch-card")


def expect_step(number, *stages):
    step = STEPS[number - 1]
    for stage in stages:
        expect(card(stage)).to_contain_text(f"Step {number} of {len(STEPS)}")
        expect(card(stage).get_by_text(step.text)).to_be_in_viewport(ratio=1)
        expect(stage.page.locator("[data-ringed]")).to_have_count(len(step.cells))
        at(stage, step.count)


def expect_own_step(number, *stages):
    for stage in stages:
        expect(card(stage)).to_contain_text(f"Step {number} of {len(OWN_TEXTS)}")
        expect(card(stage).get_by_text(OWN_TEXTS[number - 1])).to_be_in_viewport(ratio=1)
        expect(stage.page.locator("[data-ringed]")).to_have_count(number - 1)


@pytest.mark.soak
def test_a_teacher_explains_figure_8_and_lets_a_student_take_over(profile, site):
    lesson = begin(profile, FIGURE_8, **STILL)
    host = lesson.host
    host.page.keyboard.press("s")  # hides the future
    press(host, "Explain step by step")
    screen = lesson.screen(viewport=LAPTOP, **STILL)
    expect_step(1, host, screen)
    press(host, "Next")
    phone = lesson.phone(**STILL)
    name = words(phone).inner_text()
    for follower in (screen, phone):
        expect_step(2, follower)
        follower.page.keyboard.press("PageDown")
        follower.page.keyboard.press("Escape")
        expect(card(follower).get_by_role("button")).to_have_count(0)
    expect_step(2, host, screen, phone)
    expect(phone.page.locator(".step-dots li")).to_have_count(2)

    # A student who explores leaves the teacher's step, and finds it again.
    press(phone, "Explore")
    expect(card(phone)).to_be_hidden()
    press(phone, "Back to the teacher")
    expect_step(2, phone)

    # The rules of the game take the step's place only while their dialog is open.
    setup = open_setup(lesson)
    projected(screen, "Traitor game")
    expect(screen.page.locator(".watch-caption").first).to_be_hidden()
    host.page.keyboard.press("Escape")
    expect(setup).to_be_hidden()
    expect_step(2, screen)
    screen.page.close()

    lesson.desk().get_by_role("button", name=re.compile("^Make teacher")).click()
    expect(confirmation(host.page)).to_contain_text("you can take the teacher role back")
    confirm(host.page, "Make .* the teacher")
    expect(phone.page).to_have_url(re.compile("/host$"))
    expect(words(host)).to_contain_text("You are co-teacher")
    expect_step(2, phone.settle())
    for button in ("Projector", "Ask a question", "Traitor game"):
        expect(phone.page.locator("#room").get_by_text(button)).to_be_in_viewport(ratio=0.99)
    before = len(log_of(site.database_url, lesson.code).changes)
    for number in (3, 4):
        press(phone, "Next")
        expect_step(number, phone, host)
    steps = log_of(site.database_url, lesson.code).changes[before:]
    assert len({one.actor for one in steps}) == 1, "the idle teacher's page sent something"
    phone.page.locator('[data-key="desk"]').click()
    expect(phone.page.get_by_label("Lock the class")).to_be_visible()
    expect(phone.page.get_by_role("button", name="Delete the class")).to_have_count(0)

    host.page.get_by_role("button", name="Take back the teacher role").press("Enter")
    expect(words(host)).to_have_text("1 student here")
    expect(words(host)).to_be_focused()
    expect(phone.page).to_have_url(re.compile(f"/j/{lesson.code}$"))
    expect(words(phone)).to_have_text(name)

    # The teacher presents the rest with a clicker.
    host.page.keyboard.press("f")
    for key, number in (("PageDown", 5), ("PageDown", 6), ("PageUp", 5)):
        host.page.keyboard.press(key)
        expect_step(number, host, phone)
    text = card(host).get_by_text(STEPS[4].text)
    assert text.evaluate("one => parseFloat(getComputedStyle(one).fontSize)") >= 23
    press(host, "Next")
    press(host, "Fix the bug")
    for stage in (host, phone):
        expect(card(stage)).to_be_hidden()


def test_two_teachers_lead_a_class_through_steps_of_their_own(profile):
    teacher, sent = profile(viewport=LAPTOP, **STILL).new_page(), []
    teacher.on("websocket", lambda one: one.on("framesent", lambda text: sent.append(str(text))))
    teacher.on("request", lambda one: sent.append(f"{one.url.partition('#')[0]} {one.post_data}"))
    host = Stage(teacher).open(f"{ROLLBACK}&live=1&until=300#{OWN_STEPS}&e=1000")
    start_class(teacher)
    lesson = Class(profile, host, teacher.url.split("/")[-2])
    phone, invitation = lesson.phone(**STILL), cohost_path(lesson)
    teacher.reload()
    expect(teacher.get_by_role("button", name="Show my steps")).to_be_enabled()
    assert not [text for text in sent if "Rolling" in text or "refuse." in text]

    # The phone has joined long after these steps, and gets each only when it is shown.
    press(host, "Show my steps")
    expect_own_step(1, host, phone)
    title = phone.page.get_by_text("Rolling back").filter(visible=True)
    expect(title).to_have_count(1)
    assert OWN_TEXTS[1] not in "".join(lesson.frames[phone.page])

    colleague = Stage(lesson.page(**STILL))
    colleague.page.goto(invitation)
    expect(words(colleague)).to_contain_text("You are co-teacher")
    expect_own_step(1, colleague)
    press(colleague, "Next")
    expect_own_step(2, colleague, host, phone)
    expect(phone.page.locator("#diagram .dg-arrow:visible")).to_have_count(2)

    # The co-teacher's secret also opens the projector, even in a locked class.
    lesson.desk().locator("#room-lock").check()
    phone.until(lambda: '"kind":"lock"' in "".join(lesson.frames[phone.page]))
    teacher.keyboard.press("Escape")
    colleague.page.evaluate("localStorage.clear()")
    colleague.page.goto(invitation.replace("/host#k=", "/screen#c="))
    expect(words(colleague)).to_contain_text("follows the teacher")
    expect_own_step(2, colleague)
    colleague.page.close()

    ask(host)
    expect(phone.page.locator("#question")).to_be_visible()
    for stage in (host, phone):
        expect(card(stage)).to_be_hidden()
    expect(teacher.get_by_role("button", name="Show my steps")).to_be_disabled()
    reveal(host, phone)
    press(host, "Show my steps")
    expect(card(phone)).to_be_visible()
    expect(phone.page.locator("#question")).to_be_hidden()

    press(host, "Hide my steps")
    for stage in (host, phone):
        expect(card(stage)).to_be_hidden()
    expect(title).to_have_count(0)


@pytest.mark.soak
def test_a_class_begins_at_the_first_own_step_and_a_tour_hides_the_steps(profile):
    run = "/two-generals/?r=4"
    teacher = profile(viewport=LAPTOP, **STILL).new_page()
    words = "title=My+title&note=4:One&note.start=0&note=7:Two&note=10:Three"
    host = Stage(teacher).open(f"{run}#{words}&step=1")
    expect(card(host)).to_contain_text("Step 1 of 3")
    first = int(host.scrubber.input_value())
    for number in (2, 3):
        press(host, "Next")
        expect(card(host)).to_contain_text(f"Step {number} of 3")
    start_class(teacher)
    phone = Class(profile, host, teacher.url.split("/")[-2]).phone(**STILL)
    at(phone, first)

    press(host, "Show my steps")
    title = phone.page.get_by_text("My title").filter(visible=True)
    expect(title).to_have_count(1)
    press(host, "Tour")
    tour = f"# A tour\n\n## The same run\n\n[Look.]({run}#e={first})\n".encode()
    file = {"name": "tour.md", "mimeType": "text/markdown", "buffer": tour}
    teacher.get_by_label("Tour file").set_input_files(file)
    press(host, "Start the tour")
    expect(phone.page.locator("#lesson-title")).to_have_text("The same run")
    expect(teacher.get_by_role("button", name="my steps")).to_have_count(0)
    expect(title).to_have_count(0)
