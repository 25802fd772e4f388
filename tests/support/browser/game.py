"""The traitor game, as its host and its players meet it."""

from playwright.sync_api import Locator, expect

from tests.support.browser.lesson import Class
from tests.support.browser.stage import Stage


def game(stage: Stage) -> Locator:
    return stage.page.locator("#game")


def node(stage: Stage) -> str:
    return game(stage).get_by_role("heading", level=2).inner_text().removeprefix("You are ")


def choose(stage: Stage, *words: str) -> None:
    """For each receiver (or for oneself) one word; then away with it."""
    lines = game(stage).locator(".game-line").filter(has_not_text="to all")
    for line, word in zip(lines.all(), words, strict=True):
        line.get_by_role("button", name=word).click()
    game(stage).locator("[data-key=send]").click()


def projected(screen: Stage, headline: str) -> None:
    """The projector has this headline, and nothing on it is cut off."""
    expect(screen.page.locator("#projector-headline")).to_have_text(headline)
    boxes = "body, #projector-title, #projector-side, #projector-picture, .game-suspect"
    overflowing = """boxes => boxes.filter(box => box.scrollHeight > box.clientHeight + 1
        || box.scrollWidth > box.clientWidth + 1).map(box => box.id || box.className)"""
    screen.until(lambda: not screen.page.locator(boxes).evaluate_all(overflowing))


def press(stage: Stage, name: str) -> None:
    game(stage).get_by_role("button", name=name).click()


def open_setup(lesson: Class) -> Locator:
    lesson.host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    return lesson.host.page.get_by_role("dialog", name="Traitor game")
