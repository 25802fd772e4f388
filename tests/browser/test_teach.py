"""The page Teach starts a tour or the traitor game with one click."""

from collections.abc import Callable

from playwright.sync_api import Page, expect

from tests.support.browser.lesson import Class, Profile
from tests.support.browser.stage import Stage


def test_the_game_waits_for_players(profile: Profile, accessible: Callable[[Page], None]):
    page = profile(viewport={"width": 1366, "height": 768}).new_page()
    page.goto("/join/#start")
    page.get_by_label("Players").select_option(label="7 generals, 2 traitors")
    accessible(page)
    page.get_by_role("button", name="Start the game").click()
    expect(page.locator("#lobby-begin")).to_have_text("Waiting for players…")
    expect(page.get_by_role("list", name="Rules")).to_be_in_viewport(ratio=0.99)
    accessible(page)
    phone = Class(profile, Stage(page), page.url.split("/")[-2]).phone()
    page.reload()
    page.get_by_label("No time limit for a move").check()
    page.get_by_role("button", name="Start the game").click()
    expect(page.locator("#lobby")).to_be_hidden()
    expect(phone.page.get_by_text("Hold to see your secret")).to_be_visible()
    expect(phone.page.get_by_role("heading", name="You are")).to_be_focused()
    expect(phone.page.locator(".game-clock")).to_be_empty()


def test_a_tour_starts_and_the_bar_fits_a_phone(profile: Profile):
    page = profile(viewport={"width": 390, "height": 844}).new_page()
    page.goto("/teach/")
    page.get_by_label("Tour", exact=True).select_option("two-generals")
    page.get_by_role("button", name="Start the tour").click()
    expect(page.locator("#lesson-next")).to_have_text("Start the tour")
    page.get_by_role("button", name="Begin").click()
    expect(page.locator("#lesson")).to_contain_text("Step 1 of")
    for name in ("Projector", "Ask a question", "Traitor game"):
        expect(page.locator("#room").get_by_text(name)).to_be_in_viewport(ratio=0.99)
    page.get_by_role("button", name="Tour", exact=True).click()
    expect(page.get_by_role("heading", name="Surviving crashes")).to_be_visible()
