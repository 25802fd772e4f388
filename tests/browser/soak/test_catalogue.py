"""The front page with a late answer, without JavaScript, and in narrow windows."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, expect

from playground.features.pages.tour_list import TOURS
from tests.support.browser.profiles import Profiles


def heading(page: Page) -> Locator:
    return page.locator("#protocols h2").first


def test_a_late_answer_does_not_replace_a_newer_one(page: Page):
    held = []
    page.route(re.compile("q=raft"), lambda route: held.append(route))  # noqa: PLW0108
    page.goto("/")
    with page.expect_request(re.compile("q=raft")):
        page.get_by_role("searchbox").fill("raft")
    page.get_by_role("searchbox").fill("2pc")
    expect(heading(page)).to_contain_text("“2pc”")
    held[0].continue_()
    expect(page.locator("body > div[hidden]")).to_have_count(0)  # no answer is awaited any more
    expect(heading(page)).to_contain_text("“2pc”")


def test_without_a_script_the_form_and_the_links_do_the_same(
    profile: Profiles,
):
    page = profile(java_script_enabled=False).new_page()
    page.goto("/")
    page.get_by_role("searchbox").fill("split brain")
    page.keyboard.press("Enter")
    expect(page.locator("#scenarios h2")).to_contain_text("scenarios for “split brain”")
    page.get_by_role("link", name="Clear the search").click()
    page.get_by_role("link", name="Consensus", exact=True).click()
    expect(heading(page)).to_contain_text("protocols in Consensus")
    page.goto("/?family=Consensus&q=tolerates+traitors")
    expect(heading(page)).to_contain_text("protocols for “tolerates traitors” in Consensus")
    page.get_by_role("link", name="Start the first tour").click()
    expect(page).to_have_url(f"/learn/{TOURS[0]}/1")


@pytest.mark.parametrize(("width", "scheme"), [(360, "light"), (1024, "dark")])
def test_every_state_is_accessible_and_fits_the_width(
    person: Callable[..., Page], accessible: Callable[[Page], None], width: int, scheme: str
):
    page = person(viewport={"width": width, "height": 740}, color_scheme=scheme)
    for address in ("/", "/?q=exactly+once", "/?q=" + "x" * 100):
        page.goto(address)
        assert page.evaluate("document.documentElement.scrollWidth") <= width
        accessible(page)
    expect(heading(page)).to_be_in_viewport()
