"""The large sentence, its way out and “Try this”: what each click changes, and who gets them."""

import json

import pytest
from playwright.sync_api import Locator, Page, WebSocketRoute, expect

import protocols
from protocols.own_file.template import protocol_text
from tests.support.browser.editor import write
from tests.support.browser.labels import WHOLE
from tests.support.browser.lesson import Class, Profile, start_free_play
from tests.support.browser.live import tick
from tests.support.browser.stage import Stage
from tests.support.chromium import PYTHON_START_MS
from tests.support.variants import in_long_soak

LAPTOP, PHONE = {"width": 1366, "height": 768}, {"width": 390, "height": 844}
FREE_PLAY = protocols.describe("two-phase-commit")["free_play"]
BLOCKED = "two-phase-commit/?n=3&tries=1&presume=1&do=crash:c@3"
LONGEST = (
    "3 confirmed writes of Client 1 and Client 2 are gone, because Replica 2 became the master "
    "without them while a partition lasted."
)
IS_CUT = "one => one.scrollHeight > one.clientHeight + 1"
RECORD_PLACES = """() => {
    window.places = [];
    new MutationObserver(() => places.push(place.textContent)).observe(place, {childList: true});
}"""


def test_a_parameter_as_the_way_out_keeps_the_fault_and_plays_from_before_the_trouble(person):
    page = person(viewport=LAPTOP)
    stage = Stage(page).open("/token-ring/?live=1&until=60&do=drop:4~0.Token.8#e=999")
    expect(page.locator("#situation")).to_contain_text("Stuck: ")
    lost_at = tick(page)
    page.evaluate(RECORD_PLACES)
    stage.after(page.locator("#way-out").click)
    assert "regeneration=1" in stage.text()
    assert stage.changes() == ["drop:4~0.Token.8"]
    stage.until(lambda: f"Tick {lost_at - 1}, running" in page.evaluate("places"))


def test_an_added_parameter_leaves_the_link_at_its_default_and_comes_back(person):
    free_play = protocols.describe("chain-replication")["free_play"]
    page = person(viewport=LAPTOP, reduced_motion="reduce")
    stage = Stage(page).open(f"/{free_play}")
    page.locator("#parameters-open").click()
    assert "rejoin" not in stage.after(page.locator("#p-rejoin").uncheck).text()
    expect(page.locator("#p-rejoin")).not_to_be_checked()
    page.locator("#setup-close").click()
    assert "rejoin=1" in stage.after(page.locator("#undo").click).text()
    expect(page.locator("#p-rejoin")).to_be_checked()


def show_sentence(page: Page, sentence: str) -> Locator:
    """Opens a run whose problem has this sentence."""

    def lengthen(route: WebSocketRoute) -> None:
        def hear(text: str | bytes) -> None:
            frame = json.loads(text)
            for event in frame.get("trace", {}).get("events", []):
                if event.get("situation", {}).get("word"):
                    event["situation"] |= {"word": "Inconsistent", "text": sentence}
                    event["situation"]["way_out"]["label"] = "Restart the Coordinator"
            route.send(json.dumps(frame))

        route.connect_to_server().on_message(hear)

    page.route_web_socket("**/ws/", lengthen)
    page.goto(f"/{BLOCKED}")
    situation = page.locator("#situation")
    expect(situation).to_contain_text(sentence)
    expect(situation).to_contain_text("Cause")  # it comes later, and the line is then drawn anew
    if page.locator("body[data-watch]").count():  # a phone first shows what happened
        page.locator("#watch-card").wait_for()
        page.keyboard.press("Escape")
    return situation


@pytest.mark.parametrize("size", [LAPTOP, PHONE], ids=["laptop", "phone"])
def test_a_long_sentence_fits_and_a_longer_one_opens_on_a_tap_at_the_same_size(person, size):
    page = person(viewport=size, has_touch=True)
    situation = show_sentence(page, LONGEST)
    expect(page.locator("#way-out")).to_be_in_viewport(ratio=1)
    expect(situation.locator(".long-sentence")).to_have_count(0)
    assert not situation.evaluate(IS_CUT)
    font_size = situation.evaluate("one => getComputedStyle(one).fontSize")
    assert float(font_size.removesuffix("px")) >= 13

    page.goto("about:blank")
    words = show_sentence(page, f"{LONGEST} {LONGEST}").locator(".long-sentence > span")
    for is_cut in (True, False, True):
        assert words.evaluate(IS_CUT) == is_cut
        expect(words).to_have_css("font-size", font_size)
        for part in (words, page.locator("#way-out"), page.locator("#play")):
            expect(part).to_be_in_viewport(ratio=WHOLE)
        words.tap()


def test_a_phone_reaches_try_this_and_sees_the_replay(person):
    page = person(viewport=PHONE, has_touch=True)
    stage = Stage(page).open(f"/{FREE_PLAY}")
    page.locator("#sheet-open").tap()
    page.locator("#try-this-list button").first.tap()
    expect(page.locator("#side-panel")).to_be_hidden()
    stage.until(lambda: "crash:c@3" in stage.changes())
    expect(page.locator("#way-out")).to_be_in_viewport(ratio=1)


def test_an_embed_waits_for_the_causes(page: Page):
    page.goto(f"/embed/{BLOCKED}")
    expect(page.locator("#situation .causes")).to_have_text(
        "Cause: 1 the crash of the Coordinator."
    )


@pytest.mark.parametrize(
    "link", [f"/{BLOCKED}#goal=agreement&with=drop.1", *in_long_soak(f"/embed/{BLOCKED}")]
)
def test_a_challenge_and_a_plain_embed_have_no_way_out(page: Page, link: str):
    page.goto(link)
    expect(page.locator("#situation")).to_contain_text("Broken: ")
    expect(page.locator("#way-out")).to_be_hidden()


def test_only_the_host_has_the_buttons_and_a_question_hides_the_situation(
    profile: Profile, accessible
):
    host = Stage(profile(viewport=LAPTOP).new_page())
    lesson = Class(profile, host, start_free_play(host.page, "Two-phase commit"))
    phone = lesson.phone().page
    expect(host.page.locator("#room-say")).to_have_text("1 student here")
    host.page.locator("#try-this-list button").first.click()
    expect(phone.locator("#situation")).to_contain_text("is down since")
    accessible(host.page)
    accessible(phone)
    host.page.get_by_role("button", name="Show what happens").click()
    expect(phone.locator("#situation")).to_contain_text("Waiting: ")
    expect(phone.locator("#way-out, #try-this").filter(visible=True)).to_have_count(0)
    host.page.locator("#way-out").click()
    expect(phone.locator("#situation")).to_contain_text("commit")
    expect(phone.locator("#situation")).not_to_contain_text("Waiting")

    host.seek(12)
    expect(phone.locator("#situation")).to_contain_text("collects the votes")
    host.page.get_by_role("button", name="Ask a question", exact=True).click()
    host.page.get_by_role("button", name="Ask: ").first.click()
    for page in (host.page, phone):
        expect(page.locator("#situation")).not_to_contain_text("collects the votes")
        expect(page.locator("#try-this")).to_have_attribute("hidden", "")


def test_an_own_protocol_has_both_buttons_and_is_told_its_mistakes(python_page: Page):
    page, template = python_page, protocol_text("my_protocol")
    page.goto("/new/?n=2&live=1")
    status, situation = page.locator("#source-status"), page.locator("#situation")
    expect(status).to_contain_text("No errors", timeout=PYTHON_START_MS)
    page.locator("#sheet-open").click()
    page.get_by_role("button", name="The server crashes").click()
    expect(situation).to_contain_text("gets no answer. Cause: 1 the crash of the Server.")
    page.get_by_role("button", name="Undo the crash").click()
    expect(situation).to_have_text("No client waits for an answer.")

    write(page, template.replace('["crash:server@1"]', '["crash:nobody@1"]'))
    expect(status).to_contain_text("Parley cannot offer the fault server_crashes")
    write(page, template.replace('return "No client waits for an answer."', "return 1"))
    expect(status).to_contain_text("Parley cannot show the situation how_things_stand")
