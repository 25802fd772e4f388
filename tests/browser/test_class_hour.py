"""A class goes on with its free play after an hour."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.lesson import PHONE, Profile, open_lobby, play_on
from tests.support.browser.stage import Stage
from tests.support.library.hour_of_play import HourOfPlay

LOAD_MS = 180_000


@pytest.mark.soak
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
