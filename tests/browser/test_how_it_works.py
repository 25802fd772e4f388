"""Free play leads a newcomer to “How it works” and back, and has no dead end."""

import pytest
from playwright.sync_api import expect

import protocols
from tests.support.browser.stage import Stage
from tests.support.library.captions import run_and_steps

WINDOWS = {"laptop": {"width": 1366, "height": 768}, "phone": {"width": 360, "height": 640}}
UNLIKE = ("raft", "two-generals")
SLUGS = [
    slug if slug in UNLIKE else pytest.param(slug, marks=pytest.mark.soak)
    for slug in protocols.catalogue()
]


def free_play(page, slug):
    return Stage(page).open(f"/{protocols.describe(slug)['free_play']}")


@pytest.mark.parametrize("window", WINDOWS)
@pytest.mark.parametrize("slug", SLUGS)
def test_how_it_works_is_in_sight_and_its_last_step_leads_to_free_play(person, slug, window):
    about = protocols.describe(slug)
    name = next(one["name"] for one in about["presets"] if one["query"] == about["introduction"])
    page = free_play(person(viewport=WINDOWS[window]), slug).page
    opener = page.get_by_role("button", name="How it works")
    expect(opener).to_be_in_viewport(ratio=1)
    opener.click()
    for step in run_and_steps(slug, name)[1]:
        expect(page.locator(".watch-place")).to_contain_text(f"How it works: step {step.number} ")
        expect(page.locator(".watch-caption")).to_have_text(step.text)
        onward = "Next" if step.number < step.total else "Free play"
        page.get_by_role("button", name=onward, exact=True).click()
    expect(page).to_have_title(f"Free play · {about['title']} · Parley")
    expect(page.locator("#play")).to_contain_text("Pause")
    expect(opener).to_be_visible()


def test_free_play_offers_the_protocols_own_tour_above_the_suggestions(page):
    free_play(page, "paxos")
    tour = page.get_by_role("link", name="Take the tour")
    suggestion = page.locator("#try-this-list button").first
    expect(suggestion).to_be_visible()
    assert tour.bounding_box()["y"] < suggestion.bounding_box()["y"]
    tour.click()
    page.wait_for_url("**/learn/paxos-two-phases/1*")


@pytest.mark.parametrize("how", ["button", "key"])
def test_play_replays_a_run_in_which_nothing_more_happens(page, how):
    stage = free_play(page, "two-generals")
    stage.page.locator("#speed").select_option("4")
    expect(page.locator("#play")).to_have_attribute("data-at-rest", "")
    page.locator("#speed").select_option("0.25")
    page.locator("#speed").blur()
    end = stage.at()
    if how == "button":
        page.locator("#play").click()
    else:
        page.keyboard.press("Space")
    expect(page.locator("#play")).to_contain_text("Pause")
    assert stage.at() < end


def test_a_long_run_pauses_while_a_dropped_message_and_its_resend_are_in_sight(person):
    page = person(viewport=WINDOWS["laptop"])
    stage = free_play(page, "coffee-shop")
    name = "payment~server.ActivityCompleted"
    page.locator("#speed").select_option("8")
    expect(page.locator("#play")).to_have_attribute("data-at-rest", "", timeout=30_000)
    page.locator(".dg-scroll").evaluate("(box) => box.scrollTo(0, 0)")
    stage.grasp(name)
    stage.action("drop").click()
    expect(stage.arrow("payment~server.ActivityCompleted.2")).to_be_visible(timeout=30_000)
    expect(page.locator("#play")).to_contain_text("Play")
    expect(page.locator("#play")).not_to_have_attribute("data-at-rest", "")
    expect(stage.arrow(name)).to_be_in_viewport()


def test_a_suggestion_can_replay_the_run_with_other_parameters(page):
    free_play(page, "byzantine-generals")
    page.get_by_role("button", name="One of only three generals lies").click()
    expect(page.locator(".dg-node")).to_have_count(3)
    expect(page.locator("#narration")).to_contain_text("Broken", timeout=30_000)
