"""Aids for reading: definitions on a page that changes, and forced colours."""

from collections.abc import Callable
from typing import Any

from playwright.sync_api import Locator, Page, expect

from tests.support.browser.stage import Stage

RUN = (
    "byzantine-generals/?n=4&m=1&order=attack&seed=1&do=drop:2~1.Order&do=traitor:3:always_retreat"
)
SIZE = {"width": 1440, "height": 900}
DUEL = "/paxos/"
DESK: dict[str, Any] = {"viewport": {"width": 1366, "height": 768}, "reduced_motion": "reduce"}


def test_forced_colours_keep_what_matters(person: Callable[..., Page]):
    stage = Stage(person(forced_colors="active", viewport=SIZE)).open(f"/{RUN}")
    page = stage.page
    expect(page.locator(".dg-arrow").first).to_be_attached()
    strokes = page.evaluate(
        """() => [...document.querySelectorAll(".dg-arrow .dg-line")].map(one =>
            getComputedStyle(one).stroke)"""
    )
    assert strokes
    assert "none" not in strokes
    assert page.screenshot()


def desk(person: Callable[..., Page], path: str = DUEL) -> Stage:
    """A run on a desktop, over which the mouse has moved: then the definitions are loaded."""
    stage = Stage(person(**DESK)).open(path)
    stage.page.mouse.move(600, 300, steps=2)  # in the full Chromium, the first has no distance
    return stage


def term(page: Page, part: str, word: str = "ballot") -> Locator:
    return page.locator(f"{part} .term").get_by_text(word, exact=True).first


def note(page: Page) -> Locator:
    return page.locator("#definition")


def test_a_word_stays_while_its_definition_is_read_though_the_run_plays(
    person: Callable[..., Page],
):
    stage = desk(person)
    page = stage.page
    page.keyboard.press("ArrowLeft")  # only a step explains its event
    page.keyboard.press("ArrowRight")
    word = term(page, "#why")
    expect(word).to_be_visible()
    word.hover()
    expect(note(page)).to_be_visible()
    why = page.locator("#why .because")
    read = why.text_content()
    page.keyboard.press("ArrowRight")
    page.keyboard.press("ArrowRight")
    assert why.text_content() == read
    expect(note(page)).to_be_visible()
    page.mouse.move(600, 300, steps=2)
    expect(note(page)).to_have_count(0)
    expect(page.locator("#why")).not_to_contain_text(read)


def test_the_compare_page_explains_terms_too(person: Callable[..., Page]):
    page = person(**DESK)
    page.goto("/compare/two-phase-commit/three-phase-commit/")
    word = page.locator("#side-panel .term").first
    # The glossary loads at the first move of the mouse after both runs have arrived.
    for x in range(500, 700):
        page.mouse.move(x, 300)
        page.wait_for_timeout(50)
        if word.count():
            break
    word.hover()
    expect(note(page)).to_be_visible()
