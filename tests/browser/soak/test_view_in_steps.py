"""During steps, the state view is never cropped."""

import pytest
from playwright.sync_api import Page, expect

import protocols
from tests.support.browser.captions import expect_whole
from tests.support.browser.lesson import Class, Profile, begin
from tests.support.browser.own_question import press
from tests.support.browser.saved_pages import preset_link
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, choose
from tests.support.library.captions import captioned, run_and_steps
from tests.support.rooms.captioned_run import FIGURE_8, STEPS

STILL = {"reduced_motion": "reduce"}
LAPTOP = {"width": 1366, "height": 768}
PHONE = {"width": 360, "height": 640}
RINGS_AND_HEADINGS = "[data-ringed], [data-group=headings] text, [data-group^=title] text"


def expect_step(page: Page, step) -> None:
    expect(page.locator(".watch-caption")).to_have_text(step.text)
    expect(page.locator("[data-ringed]")).to_have_count(len(step.cells))


@pytest.mark.parametrize("window", [LAPTOP, PHONE], ids=["laptop", "phone"])
def test_a_block_graph_takes_the_diagrams_place_with_its_references_lit(person, window):
    name, step = next(
        (preset.name, step)
        for preset in captioned("mysticeti")
        for step in run_and_steps("mysticeti", preset.name)[1]
        if step.picture == "view" and len(step.cells) > 1
    )
    page = person(viewport=window, **STILL)
    page.goto(f"/{preset_link('mysticeti', name)}#step={step.number}")
    expect_step(page, step)
    expect(page.locator("#diagram")).to_be_hidden()
    expect_whole(page)
    expect(page.locator("[data-group='ringed references']")).to_be_visible()
    assert page.locator(".state-view > svg").bounding_box()["width"] > 0.6 * window["width"]
    page.keyboard.press("Escape")
    expect(page.locator("#diagram")).to_be_visible()


@pytest.mark.parametrize("slug", ["paxos", "byzantine-generals"])
def test_a_phone_shows_the_rings_with_their_headings(person, slug):
    link = protocols.describe(slug)["introduction"]
    name = next(one.name for one in captioned(slug) if preset_link(slug, one.name) == link)
    page = person(viewport=PHONE, **STILL)
    page.goto(f"/{link}#step=1")
    for step in run_and_steps(slug, name)[1]:
        expect_step(page, step)
        if step.cells:
            expect_whole(page, RINGS_AND_HEADINGS)
        page.keyboard.press("ArrowRight")


def test_present_the_projector_and_a_late_phone_crop_nothing(profile: Profile):
    lesson = begin(profile, FIGURE_8, **STILL)
    host, screen = lesson.host, lesson.screen(**STILL)
    host.page.set_viewport_size(LAPTOP)
    press(host, "Explain step by step")
    host.page.keyboard.press("f")
    for step in STEPS:
        for page in (host.page, screen.page):
            expect_step(page, step)
            expect_whole(page)
        if step.number == 4:
            phone = lesson.page(viewport=PHONE, **STILL)
            phone.goto(f"/j/{lesson.code}")
            expect_step(phone, step)
            expect_whole(phone, RINGS_AND_HEADINGS)
            phone.close()
        host.page.keyboard.press("PageDown")


def test_a_tour_made_from_captions_shows_its_view_on_the_projector(profile: Profile):
    page = profile(viewport=LAPTOP, **STILL).new_page()
    host = Stage(page).open(f"/{FIGURE_8}#e=9999")
    open_share(page)
    page.get_by_role("button", name="Turn into a tour").click()
    page.get_by_role("button", name="Try the tour").click()
    choose(page, "#tour-teach")
    expect(page.locator("#lesson-next")).to_have_text("Start the tour")
    screen = Class(profile, host, page.url.split("/")[-2]).screen(**STILL).page
    page.locator("#lobby").get_by_role("button", name="Begin").click()
    expect(screen.get_by_text(STEPS[0].text).first).to_be_in_viewport(ratio=1)
    expect(screen.locator("#state-views")).to_contain_text("2b")
    expect_whole(screen)
