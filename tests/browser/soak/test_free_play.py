"""Free play: the run goes on, and an action takes effect at the playhead."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.live import RAFT, changes, leader, pause, play, reach_tick, tick
from tests.support.browser.raft_lecture import give_raft_lecture
from tests.support.browser.stage import Stage, choose, promised
from tests.support.browser.wire import Wire
from tests.support.variants import in_long_soak


def test_the_raft_lecture_takes_few_clicks_and_its_link_opens_the_same_history(
    person: Callable[..., Page],
):
    page = person(viewport={"width": 1366, "height": 768})
    stage = give_raft_lecture(page)
    other = Stage(person()).open(page.url)
    assert f"b={other.digest()[:8]}" in page.url
    assert (other.at(), other.changes()) == (stage.at(), stage.changes())


def test_after_a_step_an_action_shows_only_its_effect_and_undo_keeps_the_time(page: Page):
    page.emulate_media(reduced_motion="reduce")
    stage = Stage(page).open(RAFT)
    expect(page.locator("#place")).to_have_text("Tick 0, paused")
    expect(page).to_have_title(re.compile("^Free play"))
    page.keyboard.press("End")
    page.keyboard.press("ArrowLeft")
    now, first = tick(page), leader(page)
    page.locator("#usual-request").evaluate("button => { button.click(); button.click(); }")
    expect(stage.rows()).to_have_count(2)
    stage.head(first).press("x")
    expect(stage.head(first)).to_have_attribute("data-status", "down")
    assert promised(stage.text()).events[stage.at() - 1].kind == "node-crashed"
    assert tick(page) == now + 2
    page.keyboard.press("End")
    expect(page.locator("#place")).not_to_contain_text(f"Tick {now + 2},")
    end = tick(page)
    for left in (2, 1):
        page.locator("#undo").click()
        expect(stage.rows()).to_have_count(left)
    assert changes(page) == [f"request:{first}:submit:command=a@{now + 1}"]
    assert end - 5 < tick(page) <= end

    expect(page.locator("#compare")).to_have_attribute("aria-pressed", "false")
    choose(page, "#compare")
    expect(page.locator("#compare")).to_have_attribute("aria-pressed", "true")
    for _ in range(2):
        page.keyboard.press("End")
        page.locator("#scenario-open").click()
        page.locator("#free-play").click()
        expect(page.locator("#place")).to_have_text("Tick 0, paused")
        expect(stage.rows()).to_have_count(0)


def test_bar_diagram_and_actions_agree_on_a_tick_without_events(page: Page):
    stage = Stage(page).open("/bully/?live=1&until=200&do=crash:1@0&do=recover:1@190#e=0")
    stage.seek(sum(event.at < 190 for event in promised(stage.text()).events))
    last_event = tick(page)
    page.locator("#speed").select_option("0.25")
    page.locator("#play").click()
    reach_tick(page, last_event + 5)
    page.locator("#play").click()
    expect(page.locator("#place")).to_contain_text("paused")
    now = tick(page)
    expect(page.locator(".dg-pointer")).to_have_text(str(now))
    stage.seize("2")
    expect(page.locator("#selected-kind")).to_have_text(f"Node, tick {now}")
    expect(page.locator("#actions-when")).to_have_text(f"Takes effect at tick {now + 1}.")
    page.keyboard.press("Escape")
    stage.after(page.get_by_role("button", name="Restart Node 1").click)
    assert f"recover:1@{now + 1}" in stage.changes()


@pytest.mark.long_soak
def test_at_the_limit_of_events_nothing_can_be_requested_or_crashed(page: Page):
    page.goto("/raft/?n=7&t=6&h=1&seed=8&live=1&until=3000&do=crash:s5@2900#e=90000")
    expect(page.locator("#cut")).to_contain_text("This run has stopped", timeout=200_000)
    expect(page.locator("#cut")).to_contain_text("before 1 planned action could take effect")
    expect(page.locator("#other-changes-list")).to_contain_text("cut short before this")
    expect(page.locator("#usual-request")).to_be_disabled()
    expect(page.get_by_role("button", name="Crash S1")).to_be_disabled()
    page.keyboard.press("r")
    Stage(page).head("s1").press("x")
    expect(page.locator("#toasts")).to_contain_text("the run has reached its limit")
    assert changes(page) == ["crash:s5@2900"]


def test_a_hidden_page_does_not_extend_its_run(page: Page):
    page.add_init_script(
        "Object.defineProperty(document, 'hidden', {get: () => !window.isVisible})"
    )
    stage = Stage(page)
    play(page)
    expect(page.locator("#step-on")).to_be_disabled()
    assert stage.last()["until"] == 40
    page.evaluate("window.isVisible = true")
    reach_tick(page, 45)


def test_the_address_is_written_at_an_action_a_pause_and_on_leaving_but_not_while_playing(
    page: Page,
):
    play(page)
    leader(page)
    page.keyboard.press("r")
    Stage(page).until(lambda: changes(page))
    reach_tick(page, tick(page) + 10)
    page.wait_for_timeout(700)  # the address follows until the playhead has passed the request
    address = page.url
    reach_tick(page, tick(page) + 60)
    assert page.url == address
    page.evaluate("dispatchEvent(new Event('blur'))")  # as at a click into the address bar
    expect(page).not_to_have_url(address)
    pause(page)
    page.keyboard.press("k")
    reached = tick(page) + 30
    reach_tick(page, reached + 5)
    page.goto("/glossary/")
    page.go_back()
    reach_tick(page, reached)
    expect(page.locator("#place")).to_contain_text("paused")


@pytest.mark.parametrize("connection", ["dead", *in_long_soak("slow")])
def test_an_unanswered_action_waits_in_its_tick_and_is_not_blamed(page: Page, connection: str):
    wire, stage = Wire(page), Stage(page)
    play(page)
    first = leader(page)
    wire.hold(also_new=connection == "slow")
    stage.head(first).press("x")
    clicked = tick(page)
    if connection == "slow":
        expect(page.locator("#connection")).to_contain_text("The server does not answer.")
        expect(page.locator("#place")).to_have_text(f"Tick {clicked}, reconnecting")
        wire.release()
    expect(stage.head(first)).to_have_attribute("data-status", "down")
    expect(page.locator("#connection")).to_be_hidden()
    assert changes(page) == [f"crash:{first}@{clicked + 1}"]
    reach_tick(page, clicked + 60)
    expect(page.locator("#toasts > *")).to_have_count(0)


def test_a_full_link_offers_a_new_run(page: Page):
    play(page, RAFT + "".join(f"&do=heal@{1000 + n}" for n in range(200)))
    leader(page)
    page.locator("#usual-request").click()
    page.locator("#cut").get_by_role("button", name="Start a new run").click()
    expect(page.locator("#cut")).to_be_hidden()
    expect(page.locator("#place")).to_contain_text("running")
    assert changes(page) == []


def test_a_run_pauses_after_five_minutes_without_an_action_unless_it_waits(page: Page):
    place, notice = page.locator("#place"), page.locator("#cut[role=status]")
    page.clock.install()
    page.goto(RAFT)
    expect(place).to_contain_text("running")
    for button in ("#play", "#usual-request"):
        page.clock.fast_forward("04:00")
        expect(place).to_contain_text("running")
        page.clock.fast_forward("01:00")
        expect(place).to_contain_text("paused")
        expect(notice).to_be_visible()
        expect(notice).to_have_text(
            "The run is paused after five minutes without an action. Press Play to continue."
        )
        page.locator(button).click()
        expect(place).to_contain_text("running")
        expect(notice).to_be_hidden()

    play(page, "/byzantine-generals/?live=1")
    expect(place).to_contain_text("waiting")
    page.clock.fast_forward("05:00")
    expect(place).to_contain_text("waiting")
    expect(notice).to_be_hidden()
