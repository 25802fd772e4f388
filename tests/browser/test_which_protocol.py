"""The table “Which protocol?” with a mouse, the keyboard and a finger."""

import re
from collections.abc import Callable

from playwright.sync_api import Locator, Page, expect

from tests.support.browser.comparison import shared_comparison


def cell(page: Page, slug: str, column: str) -> Locator:
    return page.locator(f"#{slug} [data-column={column}] a:visible")


def test_pointing_explains_and_two_rows_open_side_by_side(
    page: Page, accessible: Callable[..., None]
) -> None:
    page.goto("/compare/#pbft")
    headline = page.locator("#explanation-headline")
    expect(page.get_by_role("checkbox", name="PBFT")).to_be_checked()
    cell(page, "hotstuff", "messages").hover()
    expect(headline).to_have_text("HotStuff sends 18 messages for one command.")
    expect(page.locator("#explanation-picture svg")).to_be_visible()
    page.get_by_role("radio", name="2").check()
    expect(headline).to_have_text("HotStuff sends 36 messages for one command.")
    cell(page, "hotstuff", "messages").press("ArrowUp")
    expect(headline).to_contain_text("Casper FFG sends 96")
    page.get_by_role("checkbox", name="HotStuff").check()
    words, link = shared_comparison(page)
    assert "PBFT Traitors 7 No assumption Eventually bounded delays 3 84 42 HotStuff" in words
    assert "Tendermint" not in words and "own page" not in words and "(f) = 2 " in words
    assert "a third of these messages" in words and link.endswith("/?f=2#pbft,hotstuff")
    page.locator("#share").click()
    picture = page.get_by_role("dialog").get_by_role("img", name="The picture")
    of_two_rows = picture.get_attribute("src") or ""
    page.get_by_label("Only the ticked protocols").uncheck()
    assert len(picture.get_attribute("src") or "") > len(of_two_rows)
    page.keyboard.press("Escape")
    accessible(page)
    page.get_by_role("button", name="Open side by side").click()
    expect(page).to_have_url(re.compile(r"/compare/pbft/hotstuff/\?workload=command&f=2"))
    page.go_back()
    cell(page, "raft", "leader").click()
    expect(page).to_have_url(re.compile(r"/raft/\?n=5.*crash"))


def test_the_table_follows_its_address(page: Page) -> None:
    ticked = page.locator("#chosen")
    page.goto("/compare/?f=2.#pbft,hotstuff)")
    expect(page.get_by_role("radio", name="2")).to_be_checked()
    expect(ticked).to_have_text("PBFT and HotStuff are chosen.")
    page.goto("/compare/?f=2.#raft,zap")
    expect(page.get_by_role("alert")).to_have_text("The table has no protocol “zap”.")
    page.get_by_role("link", name="How the numbers are counted").click()
    expect(ticked).to_have_text("Raft is chosen. Tick one more.")


def test_a_tap_explains_and_the_button_opens_the_run(
    person: Callable[..., Page], accessible: Callable[..., None]
) -> None:
    page = person(viewport={"width": 390, "height": 844}, has_touch=True)
    page.goto("/compare/")
    expect(page.locator("#explanation")).to_be_hidden()
    cell(page, "hotstuff", "progress").tap()
    expect(page.locator("#explanation")).to_contain_text("Chained HotStuff with rotating leaders")
    assert page.evaluate("document.documentElement.scrollWidth <= window.innerWidth")
    accessible(page)
    page.get_by_role("link", name="Open this run").tap()
    expect(page).to_have_url(re.compile(r"/hotstuff/\?.*crash"))
