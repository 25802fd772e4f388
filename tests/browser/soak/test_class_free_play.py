"""A class follows its host's free play, also with a hidden tab and after an hour."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Watch
from tests.support.browser.lecture import HIDDEN_TAB, extensions, set_hidden, tick
from tests.support.browser.lesson import (
    LAPTOP,
    PHONE,
    STILL,
    Class,
    Profile,
    at,
    open_lobby,
    play_on,
    start_free_play,
    words,
)
from tests.support.browser.stage import Stage
from tests.support.library.hour_of_play import HourOfPlay
from tests.support.serving import Site

RINGS = "#diagram .countdown:visible"
RECONNECT_MS = 40_000
"""The longer the server takes to start again, the longer a page waits between its attempts."""

LOAD_MS = 180_000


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
    host.page.locator('#question [data-key="done"]', has_text="Done").click()
    host.page.locator("#play").click()
    play_on(phone)
    expect(screen.page.locator(RINGS).first).to_be_visible()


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


def begin_with_hideable_tab(profile: Profile, protocol: str) -> Class:
    host = Stage(profile(viewport={"width": 1366, "height": 768}, **STILL).new_page())
    host.page.add_init_script(path=HIDDEN_TAB)
    return Class(profile, host, start_free_play(host.page, protocol))


def play_and_hide(lesson: Class, follower: Stage, speed: str) -> None:
    lesson.host.page.locator("#speed").select_option(speed)
    lesson.host.page.locator("#play").click()
    expect(follower.page.locator("#place")).to_contain_text("running")
    set_hidden(lesson.host, True)


def host_returns_and_pauses(lesson: Class, *followers: Stage) -> None:
    host, reached = lesson.host, tick(followers[0])
    assert tick(host) < reached
    set_hidden(host, False)
    host.until(lambda: tick(host) >= reached)
    expect(host.page.locator("#place")).to_contain_text("running")
    host.page.keyboard.press("k")
    for one in followers:
        expect(one.page.locator("#place")).to_contain_text("paused")
        at(one, int(host.scrubber.input_value()))
        assert tick(one) >= reached


def test_without_a_projector_the_phones_say_that_the_run_waits(profile: Profile):
    lesson = begin_with_hideable_tab(profile, "Raft")
    phone = lesson.phone(**STILL)
    play_and_hide(lesson, phone, "8")
    expect(words(phone)).to_contain_text("The run waits for the teacher", timeout=30_000)
    expect(phone.page.locator("#place")).to_contain_text("waiting")
    reached, known = int(phone.scrubber.input_value()), len(extensions(lesson, phone))
    host_returns_and_pauses(lesson, phone)
    playheads = [one["body"].get("playhead") for one in extensions(lesson, phone)[known:]]
    assert all(one["count"] >= reached for one in playheads if one), "the class was pulled back"
    expect(words(phone)).to_contain_text("You follow the teacher")


@pytest.mark.long_soak
@pytest.mark.timeout(600)
def test_a_late_phone_follows_an_action_after_an_hour_of_raft(profile: Profile):
    hour = HourOfPlay("raft")
    host, phone = (
        Stage(profile(viewport=size, reduced_motion="reduce").new_page())
        for size in ({"width": 1366, "height": 768}, PHONE)
    )

    def wait_for_the_end(stage: Stage) -> None:
        expect(stage.scrubber).to_have_value(str(hour.event_count), timeout=LOAD_MS)

    host.page.goto(f"/{hour.scenario.text}#e={hour.event_count}")
    wait_for_the_end(host)
    open_lobby(host.page).get_by_role("button", name="Begin").click()
    wait_for_the_end(host)
    phone.page.goto(f"/j/{host.page.url.split('/')[-2]}")
    wait_for_the_end(phone)

    host.page.locator("#play").click()
    play_on(phone)
    host.page.locator("#usual-request").click()
    expect(phone.page.locator("#narration")).to_contain_text("committed 60", timeout=LOAD_MS)
    play_on(phone)
