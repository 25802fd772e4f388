"""A class follows its host's free play."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Watch
from tests.support.browser.lesson import Class, Profile, at, play_on, start_free_play
from tests.support.browser.stage import Stage, choose
from tests.support.serving import Site

LAPTOP = {"width": 1366, "height": 768}
STILL = {"reduced_motion": "reduce"}
RINGS = "#diagram .countdown:visible"
RECONNECT_MS = 40_000
"""The longer the server takes to start again, the longer a page waits between its attempts."""


@pytest.fixture
def site(own_site: Site) -> Site:
    return own_site


def begin(profile: Profile, protocol: str) -> Class:
    host = Stage(profile(viewport=LAPTOP, **STILL).new_page())
    return Class(profile, host, start_free_play(host.page, protocol))


def pause(host: Stage, *followers: Stage) -> None:
    host.page.keyboard.press("k")
    for one in followers:
        at(one, int(host.scrubber.input_value()))
        expect(one.page.locator("#narration")).to_have_text(
            host.page.locator("#narration").text_content()
        )


@pytest.mark.soak
def test_a_class_follows_raft_through_a_killed_worker_and_a_question(
    profile: Profile, site: Site, watch: Watch
):
    watch.allow("ERR_CONNECTION|WebSocket connection to")
    lesson = begin(profile, "Raft")
    host, screen, phone = lesson.host, lesson.screen(**STILL), lesson.phone(**STILL)
    expect(phone.page.locator("#narration")).not_to_contain_text("Play")
    host.page.locator("#speed").select_option("2")
    host.page.locator("#play").click()
    play_on(phone)
    assert sum("header" in frame for frame in phone.traces()) == 1
    expect(phone.page.locator(RINGS).first).to_be_visible()
    expect(screen.page.locator(".node-controls > :visible, #usual-request:visible")).to_have_count(
        0
    )

    host.page.locator("#usual-request").click()
    site.kill()
    host.page.get_by_role("button", name="Crash S1").click()
    site.start()
    for one in (host, screen, phone):
        expect(one.rows()).to_have_count(2, timeout=RECONNECT_MS)
    host.page.reload()
    for one in (host, screen, phone):
        expect(one.page.locator("#situation")).to_contain_text("S1 is down since")
    host.page.get_by_role("button", name="Show what happens").click()
    expect(phone.page.locator("#account-lines [data-sort=verdict]").first).to_be_attached()
    host.page.locator("#play").click()
    play_on(phone)
    pause(host, screen, phone)
    expect(screen.page.locator(RINGS)).to_have_text(host.page.locator(RINGS).all_text_contents())

    phone.page.get_by_role("button", name="Explore").click()
    phone.page.locator("#play").click()
    play_on(phone)

    host.page.get_by_role("button", name="Ask a question", exact=True).click()
    host.page.get_by_role("button", name="Ask: ").first.click()
    expect(phone.page.locator("#question")).to_be_in_viewport(ratio=0.99)
    phone.page.locator("#question").get_by_role("radio").first.check()
    for one in (host, screen, phone):
        expect(one.page.locator(f"{RINGS}, #usual-request:visible")).to_have_count(0)
    expect(phone.scrubber).to_have_attribute("max", host.scrubber.input_value())
    expect(host.page.locator(".question-count")).to_contain_text("1 of 1")
    host.page.locator('#question [data-key="reveal"]').click()
    host.page.locator('#question [data-key="done"]').click()
    host.page.locator("#play").click()
    play_on(phone)
    expect(screen.page.locator(RINGS).first).to_be_visible()


@pytest.mark.soak
def test_all_who_follow_see_the_map_when_the_host_does(profile: Profile):
    lesson = begin(profile, "Raft")
    host, screen = lesson.host.page, lesson.screen(**STILL).page
    host.locator("[data-menu=protocol-menu]").click()
    host.keyboard.press("m")  # no shortcut while the menu is open
    host.keyboard.press("Escape")
    host.keyboard.press("m")
    host.keyboard.press("Shift+ArrowRight")
    expect(screen.locator("#map .countdown:visible")).to_have_count(5)
    phone = lesson.phone(**STILL).page
    host.reload()
    for page in (phone, host):
        expect(page.locator("#map .mp-node")).to_have_count(5)

    phone.get_by_role("button", name="Explore").click()
    host.keyboard.press("m")
    expect(screen.locator("#map")).to_be_hidden()
    expect(phone.locator("#map")).to_be_visible()
    host.get_by_role("button", name="Everyone back to me").click()
    expect(phone.locator("#map")).to_be_hidden()


@pytest.mark.soak
def test_a_traitor_and_a_game_in_the_free_play_of_the_generals(profile: Profile):
    lesson = begin(profile, "Byzantine generals")
    host, phone = lesson.host, lesson.phone()
    host.page.keyboard.press("m")
    expect(phone.page.locator("#map")).to_be_visible()
    host.page.locator("#speed").select_option("8")
    host.page.locator("#play").click()
    host.page.get_by_role("switch", name="Traitor: Lieutenant 3").click()
    expect(phone.rows()).to_have_count(1)
    choose(host.page, "#clear-faults")
    expect(phone.rows()).to_have_count(0)
    choose(host.page, "#replay")
    at(phone, int(host.scrubber.get_attribute("max") or 0))

    lesson.host.page.locator("#room").get_by_role("button", name="Traitor game").click()
    host.page.get_by_role("dialog", name="Traitor game").get_by_text("Start the game").click()
    expect(phone.page.locator("#game")).to_contain_text("You are")
    expect(host.page.locator("#map")).to_be_hidden()
    expect(host.page.locator(".node-controls > :visible, #clear-faults:visible")).to_have_count(0)


@pytest.mark.soak
def test_a_class_sees_a_named_lie_once_the_host_shows_what_happens(profile: Profile):
    lesson = begin(profile, "Two-phase commit")
    host, phone = lesson.host, lesson.phone(**STILL)
    expect(host.page.locator("#room")).to_contain_text("1 student")
    host.scrubber.press("End")
    host.switch("c").click()
    expect(phone.page.locator("#situation")).to_contain_text("tells some sites commit")
    expect(phone.page.locator('.dg-arrow[data-lie="true"]')).to_have_count(0)
    host.page.get_by_role("button", name="Show what happens").click()
    expect(phone.page.locator("#situation")).to_contain_text("Sites 1 and 3 have aborted")


def test_only_the_hosts_break_pauses_the_class(profile: Profile):
    lesson = begin(profile, "Two-phase commit")
    host, explorer, phone = lesson.host, lesson.phone(), lesson.phone()
    host.page.locator("#speed").select_option("4")
    host.page.locator("#play").click()
    # A copy that is taken before the Play has arrived stays paused in the first transaction.
    expect(explorer.page.locator("#place")).not_to_contain_text("paused")
    explorer.page.get_by_role("button", name="Explore").click()
    explorer.switch("c").dispatch_event("click")
    explorer.page.locator("#usual-request").click()
    expect(explorer.page.locator("#situation")).to_contain_text("Broken")
    expect(explorer.page.locator("#place")).to_contain_text("paused")
    for follower in (host, phone):
        expect(follower.page.locator("#place")).not_to_contain_text("paused")

    host.switch("c").click()
    host.page.get_by_role("button", name="Show what happens").click()
    for follower in (host, phone):
        expect(follower.page.locator("#situation")).to_contain_text("Broken")
        expect(follower.page.locator("#place")).to_contain_text("paused")
