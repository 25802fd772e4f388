"""A double click does what one click does, and repeated clicks on an unchanged button all count."""

from playwright.sync_api import Page, expect

from tests.support.browser.double_click import double_click
from tests.support.browser.lesson import Profile, begin
from tests.support.browser.own_question import ask, press
from tests.support.browser.stage import Stage
from tests.support.rooms.captioned_run import FIGURE_8

STILL = {"reduced_motion": "reduce"}


def test_the_next_phase_of_a_question_does_not_get_the_second_click(profile: Profile):
    host = begin(profile, **STILL).host
    ask(host)
    question = host.page.locator("#question")
    for name, phase in (("Close the vote and discuss", "Discuss"), ("Vote again", "Second vote")):
        title = question.locator(".over", has_text=phase)
        double_click(question.get_by_role("button", name=name), title.wait_for)
        press(host, "Everyone back to me")
        host.page.reload()
        expect(title).to_be_visible()


def test_restart_does_not_get_the_second_click_on_crash(profile: Profile):
    stage = Stage(profile(**STILL).new_page()).open("/raft/?live=1&until=60#e=40")
    controls = stage.page.locator(".node-controls")
    restart = controls.get_by_text("Restart")
    double_click(controls.get_by_text("Crash").first, restart.wait_for)
    controls.get_by_text("Crash").last.click()
    expect(stage.rows().filter(has_text="is down")).to_have_count(2)
    expect(restart).to_have_count(2)


def test_a_dialog_that_opens_under_the_pointer_stays_open(page: Page):
    stage = Stage(page).open(f"/{FIGURE_8}")
    dialog = page.get_by_role("dialog")
    double_click(page.get_by_role("button", name="Share", exact=True), dialog.wait_for)
    expect(dialog).to_be_visible()
    page.keyboard.press("Escape")
    more = page.locator(".bar [aria-expanded]:visible").last
    double_click(more)
    expect(more).to_have_attribute("aria-expanded", "true")
    page.keyboard.press("Escape")
    double_click(stage.head("s2"))
    expect(stage.action("pause")).to_be_visible()


def test_each_quick_click_on_next_counts(profile: Profile):
    stage = Stage(profile(**STILL).new_page()).open(f"/{FIGURE_8}")
    press(stage, "Explain step by step")
    card = stage.page.locator("#watch-card")
    card.get_by_role("button", name="Next").click(click_count=3)
    expect(card).to_contain_text("Step 4 of")
