"""A question to the class, as its host asks it and a student votes on it."""

from playwright.sync_api import Locator, expect

from tests.support.browser.lesson import Class
from tests.support.browser.stage import Stage


def asked(stage: Stage) -> Locator:
    on_projector = stage.page.url.endswith("/screen")
    return stage.page.locator("body" if on_projector else "#question")


def press(lesson: Class, name: str) -> None:
    asked(lesson.host).get_by_role("button", name=name, exact=True).click()


def open_desk(lesson: Class) -> Locator:
    lesson.host.page.get_by_role("button", name="Ask a question", exact=True).click()
    return lesson.host.page.get_by_role("dialog", name="Ask what happens next")


def unfold(desk: Locator, title: str) -> None:
    expect(desk).not_to_contain_text("Looking ahead")
    for folded in desk.locator("details:not([open]) > summary", has_text=title).all():
        folded.click()


def vote(stage: Stage, option: str) -> None:
    asked(stage).get_by_role("radio", name=option).check()
    expect(asked(stage)).to_contain_text("choice is in")


def ask_yes_or_no(lesson: Class) -> None:
    desk = open_desk(lesson)
    unfold(desk, "Write your own")
    for label, text in (("Question", "Do they agree?"), ("Option A", "yes"), ("Option B", "no")):
        desk.get_by_label(label, exact=True).fill(text)
    desk.get_by_role("button", name="Ask this").click()
