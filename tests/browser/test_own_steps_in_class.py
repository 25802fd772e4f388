"""A teacher's own steps serve a class after “Show my steps”, and a tour with their pictures."""

import pytest
from playwright.sync_api import Locator, expect

from tests.support.browser.lesson import Class, Profile, cohost_path, play_on, start_class
from tests.support.browser.own_question import ask, press, reveal
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage

STILL = {"reduced_motion": "reduce"}
RUN = "/raft/?t=6&h=3&logs=3333333333-333333333334-333333333335&seed=8&do=fire:s3.election@1"
WORDS = (
    "title=Rolling+back&note=3:S3+wins&note.start=0"
    "&note=5:Both+refuse.%0AWhy%3F&note.messages=s3%7Es2.AppendEntries%403-5&note.cells=s2%2F12"
    "&note=8:The+repaired+logs&note.picture=view&note.cells=s2%2F12&note.cells=s1%2F11"
)
TEXTS = ("S3 wins", "Both refuse.", "The repaired logs")
ARROWS = "#diagram .dg-arrow:visible"


def card(stage: Stage) -> Locator:
    return stage.page.locator("#watch-card")


def show_step(number: int, *stages: Stage) -> None:
    for stage in stages:
        expect(card(stage)).to_contain_text(f"Step {number} of 3")
        expect(card(stage).get_by_text(TEXTS[number - 1])).to_be_in_viewport(ratio=1)
        expect(stage.page.locator("[data-ringed]")).to_have_count(number - 1)


def teach(profile: Profile, ending: str, count: int = 9) -> tuple[Class, list[str]]:
    """Also gives all that the teacher's page sends."""
    page = profile(viewport={"width": 1366, "height": 768}, **STILL).new_page()
    sent: list[str] = []
    page.on("websocket", lambda one: one.on("framesent", lambda text: sent.append(str(text))))
    page.on("request", lambda one: sent.append(f"{one.url.partition('#')[0]} {one.post_data}"))
    host = Stage(page).open(f"{RUN}{ending}#{WORDS}&e={count}")
    start_class(page)
    return Class(profile, host, page.url.split("/")[-2]), sent


def test_a_class_gets_each_step_when_its_teacher_shows_it(profile: Profile):
    lesson, sent = teach(profile, "&until=12")
    host, phone, screen = lesson.host, lesson.phone(**STILL), lesson.screen(**STILL)
    host.page.reload()
    expect(host.page.get_by_role("button", name="Show my steps")).to_be_enabled()
    assert not [text for text in sent if "Rolling" in text or "refuse." in text]
    press(host, "Show my steps")
    show_step(1, host, phone, screen)
    for follower in (phone, screen):
        expect(follower.page.get_by_text("Rolling back").filter(visible=True)).to_have_count(1)
        assert TEXTS[1] not in "".join(lesson.frames[follower.page])
    press(host, "Next")
    show_step(2, host, phone, screen)
    expect(phone.page.locator(ARROWS)).to_have_count(host.page.locator(ARROWS).count())
    host.page.reload()
    show_step(2, host, phone)

    ask(host)
    expect(card(phone)).to_be_hidden()
    expect(host.page.get_by_role("button", name="Show my steps")).to_be_disabled()
    reveal(host, phone)
    press(host, "Show my steps")
    expect(card(phone)).to_be_visible()
    press(host, "Hide my steps")
    for stage in (host, phone, screen):
        expect(card(stage)).to_be_hidden()
    expect(phone.page.get_by_text("Rolling back").filter(visible=True)).to_have_count(0)


@pytest.mark.soak
def test_a_co_teacher_leads_through_the_steps_of_free_play(profile: Profile):
    lesson, _ = teach(profile, "&live=1&until=12")
    host, phone = lesson.host, lesson.phone(**STILL)
    path = cohost_path(lesson)
    press(host, "Show my steps")
    show_step(1, host, phone)
    host.page.keyboard.press("Escape")
    host.page.locator("#play").click()
    play_on(host)
    press(host, "Show my steps")
    show_step(1, host, phone)
    colleague = Stage(lesson.page(**STILL))
    colleague.page.goto(path)
    show_step(1, colleague)
    press(colleague, "Next")
    show_step(2, colleague, host, phone, lesson.screen(**STILL))


@pytest.mark.soak
def test_a_phone_that_joins_a_long_run_late_gets_its_early_steps(profile: Profile):
    lesson, _ = teach(profile, "&live=1&until=900", 3_000)
    host, phone = lesson.host, lesson.phone(**STILL)
    press(host, "Show my steps")
    show_step(1, host, phone)
    press(host, "Next")
    show_step(2, host, phone)
    expect(phone.page.locator(ARROWS)).to_have_count(2)


@pytest.mark.soak
def test_a_tour_keeps_the_text_and_the_picture_of_each_step(profile: Profile):
    page = profile(viewport={"width": 1366, "height": 768}, **STILL).new_page()
    stage = Stage(page).open(f"{RUN}&until=12#{WORDS}&step=2")
    show_step(2, stage)
    expect(page.locator(ARROWS)).not_to_have_count(0)
    arrows = page.locator(ARROWS).count()
    page.goto("about:blank")
    stage.open(f"{RUN}&until=12#{WORDS}&e=9999")
    open_share(page).get_by_role("button", name="Turn into a tour").click()
    page.get_by_role("button", name="Check").click()
    expect(page.get_by_text("No mistakes in 3 steps.")).to_be_visible()
    markdown = page.get_by_role("textbox").input_value()
    page.goto(f"/learn/own/2#{page.url.partition('#')[2]}")
    expect(page.locator("#tour-text p")).to_contain_text(["Both refuse.", "Why?"])
    expect(page.locator(ARROWS)).to_have_count(arrows)
    expect(page.locator("[data-ringed]")).to_have_count(1)
    page.locator("#tour-next").click()
    expect(page.locator("[data-ringed]")).to_have_count(2)
    expect(page.locator("#diagram")).to_be_hidden()
    expect(page.get_by_text(TEXTS[2])).to_be_visible()

    lesson, _ = teach(profile, "&until=12")
    screen = lesson.screen(**STILL)
    press(lesson.host, "Tour")
    file = {"name": "tour.md", "mimeType": "text/markdown", "buffer": markdown.encode()}
    lesson.host.page.get_by_label("Tour file").set_input_files(file)
    expect(lesson.host.page.locator("#lesson")).to_be_visible()
    press(lesson.host, "Tour")
    lesson.host.page.get_by_role("dialog").get_by_role("button", name="2. Tick").click()
    expect(screen.page.locator("#projector")).to_contain_text("Both refuse.")
    expect(screen.page.locator(ARROWS)).to_have_count(arrows)
