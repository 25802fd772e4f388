"""Terms explained in place: by mouse, by keyboard and by finger, also while a run plays."""

from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect

from protocols.story import glossary
from tests.support.browser.stage import Stage, open_about

DUEL = "/paxos/"
DESK: dict[str, Any] = {"viewport": {"width": 1366, "height": 768}, "reduced_motion": "reduce"}
PHONE: dict[str, Any] = {
    "viewport": {"width": 390, "height": 844},
    "has_touch": True,
    "is_mobile": True,
}
BALLOT = next(term.sentence for term in glossary.TERMS if term.anchor == "ballot")
HEAVIEST = 14_000
"""bytes that the definitions may cost, compressed"""


def desk(person: Callable[..., Page], path: str = DUEL) -> Stage:
    """A run on a desktop, over which the mouse has moved: then the definitions are loaded."""
    stage = Stage(person(**DESK)).open(path)
    stage.page.mouse.move(600, 300, steps=2)  # in the full Chromium, the first has no distance
    return stage


def term(page: Page, part: str, word: str = "ballot") -> Locator:
    return page.locator(f"{part} .term").get_by_text(word, exact=True).first


def note(page: Page) -> Locator:
    return page.locator("#definition")


def beside(page: Page, word: Locator) -> None:
    """The definition is inside the window, and not on its word."""
    expect(note(page)).to_be_visible()
    small, large = word.bounding_box(), note(page).bounding_box()
    size = page.viewport_size
    assert small
    assert large
    assert size
    assert large["x"] >= 0
    assert large["y"] >= 0
    assert large["x"] + large["width"] <= size["width"]
    assert large["y"] + large["height"] <= size["height"]
    below = large["y"] >= small["y"] + small["height"]
    assert below or large["y"] + large["height"] <= small["y"]


def test_a_mouse_over_a_term_shows_its_definition(person: Callable[..., Page]):
    page = desk(person).page
    word = term(page, "#scenario-text")
    expect(word).to_be_visible()
    height = page.evaluate("document.querySelector('#scenario-text').scrollHeight")
    word.hover()
    expect(note(page)).to_contain_text(BALLOT)
    beside(page, word)
    assert page.evaluate("document.querySelector('#scenario-text').scrollHeight") == height
    note(page).hover()  # the way to its link
    page.wait_for_timeout(500)
    expect(note(page)).to_be_visible()
    page.mouse.move(600, 300)
    expect(note(page)).to_have_count(0)
    word.hover()
    expect(note(page)).to_be_visible()
    page.keyboard.press("Escape")
    expect(note(page)).to_have_count(0)
    word.hover()
    note_link = note(page).get_by_role("link")
    term(page, "#scenario-text", "chosen").hover()
    expect(note_link).to_have_attribute("href", "/glossary/#chosen")
    with page.expect_popup() as opened:  # whoever is in a room stays there
        note_link.click()
    expect(opened.value.locator("#chosen")).to_be_in_viewport()


def test_the_keyboard_reaches_terms_and_the_link_to_the_glossary(
    person: Callable[..., Page], accessible: Callable[..., None]
):
    stage = desk(person)
    page = stage.page
    expect(term(page, "#scenario-text")).to_be_visible()
    word, at = term(page, "#scenario-text"), stage.at()
    word.press("Shift+Tab")
    page.keyboard.press("Escape")
    page.keyboard.press("Tab")
    expect(word).to_be_focused()
    expect(note(page)).to_have_count(0)
    page.keyboard.press("Enter")
    expect(note(page)).to_be_focused()
    expect(note(page)).to_contain_text(BALLOT)
    beside(page, word)
    accessible(page)
    page.keyboard.press("Tab")
    expect(note(page).get_by_role("link", name="Glossary: ballot")).to_be_focused()
    page.keyboard.press("Escape")
    expect(note(page)).to_have_count(0)
    expect(word).to_be_focused()
    page.keyboard.press("Space")  # opens the definition; elsewhere it plays the run
    expect(note(page)).to_be_visible()
    page.keyboard.press("Enter")
    expect(note(page)).to_have_count(0)
    assert stage.at() == at
    page.keyboard.press("Tab")
    expect(page.locator(".term:focus")).not_to_have_text("ballot")
    page.keyboard.press("Enter")
    expect(note(page)).to_be_visible()
    page.locator("#play").focus()
    expect(note(page)).to_have_count(0)


def test_escape_closes_the_definition_before_the_dialog(
    person: Callable[..., Page], accessible: Callable[..., None]
):
    page = desk(person).page
    expect(term(page, "#scenario-text")).to_be_visible()
    open_about(page)
    word = term(page, "#about")
    word.click()
    expect(note(page)).to_be_visible()
    accessible(page, "#about")
    page.keyboard.press("Escape")
    expect(note(page)).to_have_count(0)
    expect(page.locator("#about")).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("#about")).to_be_hidden()


def test_a_tap_shows_it_on_a_phone(person: Callable[..., Page], accessible: Callable[..., None]):
    stage = Stage(person(**PHONE)).open(DUEL)
    page, shown = stage.page, stage.text()
    page.locator("#situation").tap()  # the first touch loads the definitions
    for word in ("chosen", "ballot"):  # upwards: a definition covers the words below its term
        one = term(page, "#scenario-text", word)
        one.tap()
        beside(page, one)
    accessible(page)
    expect(note(page)).to_have_count(1)
    note(page).tap(position={"x": 40, "y": 30})
    expect(note(page)).to_be_visible()
    assert stage.text() == shown
    one.tap()
    expect(note(page)).to_have_count(0)
    page.wait_for_timeout(400)  # a double tap would not count
    one.tap()
    expect(note(page)).to_be_visible()
    page.locator("#scenario-more").tap()
    expect(note(page)).to_have_count(0)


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


def test_definitions_come_when_somebody_is_there_and_are_kept_for_good(
    person: Callable[..., Page],
):
    """The first picture needs none, so they must not weigh on it."""
    page = person(**DESK)
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    Stage(page).open(DUEL)
    expect(page.locator("#diagram .dg-arrow").first).to_be_attached()
    assert not [url for url in asked if "-mark-terms." in url]
    with page.expect_response(lambda answer: "-mark-terms." in answer.url) as found:
        page.mouse.move(600, 300, steps=2)
    assert "immutable" in found.value.headers["cache-control"]
    assert int(found.value.headers["content-length"]) < HEAVIEST


@pytest.mark.soak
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


def test_the_glossary_is_accessible(person: Callable[..., Page], accessible: Callable[..., None]):
    page = person(**PHONE)
    page.goto("/glossary/#quorum")
    expect(page.locator("#quorum")).to_be_in_viewport()
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    accessible(page)
    page.emulate_media(color_scheme="dark")
    accessible(page, colours=True)


def test_a_browser_without_popovers_shows_definitions(person: Callable[..., Page]):
    page = person(**PHONE)
    page.add_init_script("delete HTMLElement.prototype.showPopover")
    Stage(page).open(DUEL).page.locator("#situation").tap()
    word = term(page, "#scenario-text")
    word.tap()
    beside(page, word)
