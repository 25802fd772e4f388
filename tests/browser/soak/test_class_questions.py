"""A question to the class on a small phone, on a mirrored laptop, and about a restart."""

from playwright.sync_api import expect

from tests.support.browser.lesson import STILL, Profile, at, begin, confirm, words
from tests.support.browser.questions import ask_yes_or_no, asked, open_desk, press, unfold, vote


def test_a_vote_is_not_covered_and_a_mirrored_laptop_gives_nothing_away(profile: Profile):
    lesson = begin(profile, reduced_motion="reduce")
    host, phone = lesson.host, lesson.phone()
    phone.page.set_viewport_size({"width": 360, "height": 640})
    expect(words(host)).to_have_text("1 student here")
    host.grasp("0~2.Order")
    host.action("drop").click()
    host.page.get_by_role("button", name="Show what happens").click()
    expect(host.rows()).to_have_count(1)
    host.page.keyboard.press("Escape")
    expect(host.rows()).to_be_visible()
    end = int(host.scrubber.get_attribute("max") or 0)
    host.seek(end)
    phone.page.get_by_role("button", name="Explore").click()
    phone.seize("1")
    phone.page.locator(".bar [data-menu]:visible").first.click()

    ask_yes_or_no(lesson)
    expect(phone.page.locator("#actions:visible, .drop-menu:visible")).to_have_count(0)
    vote(phone, "yes")
    host.page.locator("#tab-why").click()
    expect(host.page.locator("#account-lines > *")).to_be_hidden()
    host.page.locator("#tab-class").click()

    host.page.get_by_text("How they have voted").click()
    counts = asked(host).locator("td b")
    expect(counts).to_have_text(["1", "0"])
    second = asked(phone).locator(".choice").last
    second.tap(position={"x": 2, "y": 20})  # the finger also touches the first option
    expect(counts).to_have_text(["0", "1"])
    expect(asked(host)).to_contain_text("Everybody has voted")  # until then, “Reveal” asks first

    before = len(lesson.frames[phone.page])
    press(lesson, "Reveal")
    press(lesson, "Done")
    ask_yes_or_no(lesson)
    vote(phone, "no")
    at(phone, end)
    assert '"playing":true' not in "".join(lesson.frames[phone.page][before:])
    expect(host.page.locator(".question-counts")).not_to_have_attribute("open", "")


def test_a_question_about_a_restart_adds_the_restart_to_the_run(profile: Profile):
    run = "coffee-shop/?keys=1&live=1&until=9&do=crash:worker@7"
    lesson = begin(profile, run, 0, reduced_motion="reduce")
    screen = lesson.screen(viewport={"width": 1366, "height": 768}, reduced_motion="reduce")
    desk = open_desk(lesson)
    unfold(desk, "Other questions")
    desk.get_by_role("button", name="restarts").first.click()
    expect(asked(screen)).to_contain_text("The Worker restarts at tick 32.")
    press(lesson, "Reveal")
    confirm(lesson.host.page, "Reveal")
    expect(asked(screen)).to_contain_text("The Barista finishes the coffee")

    press(lesson, "Done")
    expect(lesson.host.row("recover:worker@32")).to_have_attribute("data-sort", "fault")


HOLD_BACK_VOTES = """() => {
  const send = WebSocket.prototype.send;
  WebSocket.prototype.send = function (frame) {
    if (frame.includes('"vote"')) window.sendVote = () => send.call(this, frame);
    else send.call(this, frame);
  };
}"""


def test_a_vote_that_arrives_after_the_close_is_never_shown_as_counted(profile):
    lesson = begin(profile, **STILL)
    host, phone = lesson.host, lesson.phone(**STILL)
    open_desk(lesson).get_by_role("button", name="Ask: ").first.click()
    phone.page.evaluate(HOLD_BACK_VOTES)
    asked(phone).get_by_role("radio").first.check()
    host.page.get_by_role("button", name="Close the vote and discuss").evaluate(
        "button => { button.click(); button.click(); }"
    )
    expect(asked(phone)).to_contain_text("with your neighbour")
    assert "your vote" not in asked(phone).inner_text()
    phone.page.evaluate("sendVote()")
    expect(phone.page.locator("#toasts")).to_contain_text("after the close and does not count")
    press(lesson, "Vote again")
    expect(asked(phone)).to_contain_text("Vote again")
    for stage in (phone, host):
        expect(stage.page.locator("#toasts")).to_be_empty()
