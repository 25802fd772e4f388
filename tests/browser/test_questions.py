"""A question to the class: asked, voted on twice, answered; and what no wire carries too early."""

import csv
from collections.abc import Callable
from io import StringIO
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import Watch
from tests.support.browser.lesson import Class, Profile, at, begin, confirm, words
from tests.support.browser.stage import Stage

DARK = {"color_scheme": "dark", "reduced_motion": "reduce"}
HOSTILE = "<img src=x onerror=alert(1)>"
REASON = "Lieutenant 1 decides"  # as the run says it, long after the moment


def asked(stage: Stage) -> Locator:
    on_projector = stage.page.url.endswith("/screen")
    return stage.page.locator("body" if on_projector else "#question")


def press(lesson: Class, name: str) -> None:
    asked(lesson.host).get_by_role("button", name=name, exact=True).click()


def open_desk(lesson: Class) -> Locator:
    lesson.host.page.get_by_role("button", name="Ask a question", exact=True).click()
    return lesson.host.page.get_by_role("dialog", name="Ask what happens next")


def unfold(desk: Locator, title: str) -> None:
    expect(desk).not_to_contain_text("Looking ahead")
    for folded in desk.locator("details:not([open]) > summary", has_text=title).all():
        folded.click()


def vote(stage: Stage, option: str) -> None:
    asked(stage).get_by_role("radio", name=option).check()
    expect(asked(stage)).to_contain_text("choice is in")


def test_a_class_votes_twice_and_is_answered(
    profile: Profile, accessible: Callable[[Page], None], watch: Watch
):
    lesson = begin(profile, reduced_motion="reduce")
    host, early = lesson.host, lesson.phone()
    desk = open_desk(lesson)
    expect(desk.get_by_text("What does Lieutenant 1 decide?")).to_be_visible()
    accessible(host.page)
    desk.get_by_role("button", name="What does Lieutenant 1 decide?").first.click()
    expect(asked(early)).to_contain_text("What does Lieutenant 1 decide?")
    for stage in (host, early):
        expect(asked(stage).get_by_role("heading")).to_be_focused()
    late, screen = lesson.phone(**DARK), lesson.screen(**DARK)
    known = len(lesson.frames[early.page])  # what somebody has seen nobody can take back
    vote(early, "attack")
    first = late.page.get_by_role("radio", name="attack").element_handle()
    first.focus()
    late.page.keyboard.press("ArrowDown")  # by key alone: the next one
    expect(asked(late)).to_contain_text("Your choice is in: C")
    assert first.evaluate("radio => radio.isConnected"), "a new ballot would be read aloud again"
    for stage in (host, screen):
        expect(asked(stage)).to_contain_text("2 of 2 have voted")
        at(stage, 9)
    late.page.reload()
    expect(asked(late)).to_contain_text("Your choice is in: C")  # the server knows it
    accessible(late.page)
    accessible(screen.page)
    host.page.keyboard.press("ArrowRight")
    expect(host.page.locator("#toasts")).to_contain_text("A question is open")
    host.page.reload()
    press(lesson, "Close the vote and discuss")
    for stage in (early, late, screen):
        expect(asked(stage)).to_contain_text("with your neighbour")
    accessible(late.page)
    press(lesson, "Vote again")
    expect(asked(late)).to_contain_text("your first vote")
    vote(early, "attack")
    vote(late, "attack")
    expect(asked(screen)).to_contain_text("2 of 2 have voted")
    for stage, since in ((early, known), (late, 0), (screen, 0)):
        heard = "".join(lesson.frames[stage.page][since:])
        assert REASON not in heard, "neither the answer nor what follows is sent before it is shown"
        assert '"rounds":[[' not in heard, "nor how anybody voted at first"
    answered(lesson, early, late, screen)
    expect(asked(late)).to_contain_text("You were right: B, “attack”.")
    expect(asked(late).get_by_role("heading")).to_be_focused()
    expect(asked(late).get_by_role("cell", name="2 votes")).to_be_visible()
    expect(asked(screen).get_by_role("img", name="Second vote: 2 votes of 2")).to_be_visible()
    for stage in (host, late, screen):
        accessible(stage.page)
    assert late.page.evaluate("document.documentElement.scrollWidth") <= 390
    press(lesson, "Done")
    expect(asked(late)).to_have_count(0)
    expect(words(late)).to_be_focused()
    own_question(lesson, late)


def answered(lesson: Class, *some: Stage) -> None:
    """Everybody sees the answer and both votes beside each other, and the reason."""
    press(lesson, "Reveal")
    expect(lesson.host.page.locator("#future")).to_have_attribute("aria-pressed", "false")
    for stage in some:
        expect(asked(stage)).to_contain_text(REASON)
        expect(asked(stage).locator(".is-right")).to_contain_text("✓")
        expect(stage.scrubber).not_to_have_value("9")  # the run shows the deciding tick
        counts = asked(stage).locator(".is-right b:not(.letter)")
        assert counts.all_inner_texts() == ["1", "2"]


def own_question(lesson: Class, phone: Stage) -> None:
    """In the host's own words, shown as they stand there; and the table of everything."""
    desk = open_desk(lesson)
    unfold(desk, "Write your own")
    desk.get_by_label("Question").fill(HOSTILE)
    desk.get_by_label("Option A", exact=True).fill("=1+1")
    desk.get_by_role("button", name="Ask this").click()
    expect(desk.get_by_role("alert")).to_contain_text("two different options")
    expect(desk.get_by_role("alert")).to_contain_text("Option B is empty")
    expect(desk.get_by_label("Option B", exact=True)).to_be_focused()
    desk.get_by_label("Option B", exact=True).fill("לא!")
    expect(desk.get_by_label("Option B", exact=True)).to_have_css("direction", "rtl")
    desk.get_by_role("button", name="Ask this").click()
    expect(asked(phone).get_by_role("heading", name=HOSTILE)).to_be_visible()
    assert asked(phone).locator("img").count() == 0
    expect(asked(phone).get_by_text("לא!")).to_have_css("direction", "rtl")
    press(lesson, "Withdraw")
    confirm(lesson.host.page, "Withdraw the question")
    expect(asked(phone)).to_have_count(0)
    lesson.host.page.get_by_role("button", name="Code and students").click()
    with lesson.host.page.expect_download() as download:
        lesson.host.page.get_by_role("button", name="Save all results").click()
    rows = list(csv.reader(StringIO(Path(download.value.path()).read_text("utf-8"))))
    assert [row[3:7] for row in rows[1:4]] == [
        ["No decision", "", "0", "0"],
        ["attack", "yes", "1", "2"],
        ["retreat", "", "1", "0"],
    ]
    assert [row[0] for row in rows[-2:]] == [HOSTILE, HOSTILE]
    assert rows[-2][3] == "'=1+1"


def ask_yes_or_no(lesson: Class) -> None:
    desk = open_desk(lesson)
    unfold(desk, "Write your own")
    for label, text in (("Question", "Do they agree?"), ("Option A", "yes"), ("Option B", "no")):
        desk.get_by_label(label, exact=True).fill(text)
    desk.get_by_role("button", name="Ask this").click()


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


@pytest.mark.soak
def test_the_reveal_plays_beyond_the_end_of_free_play_and_stops_at_the_answer(profile: Profile):
    lesson = begin(profile, "raft/?n=5&seed=1&live=1&until=5", 0, reduced_motion="reduce")
    size = {"width": 1366, "height": 768}
    screen = lesson.screen(viewport=size, reduced_motion="no-preference").page
    open_desk(lesson).get_by_role("button", name="leader?").first.click()
    expect(screen.locator("#projector-headline")).to_contain_text("leader?")
    press(lesson, "Reveal")
    confirm(lesson.host.page, "Reveal")
    expect(screen.locator("#projector:not(:has(.is-right))")).to_contain_text("Watch what happens")
    expect(screen.locator(".is-right")).to_be_visible()
    at(lesson.host, int(screen.locator("#scrubber").input_value()))
    screen.reload()
    expect(screen.locator("#state-views")).to_contain_text("leader")
    for part in (".is-right", "#projector-foot p", ".state-view > svg", ".dg-node"):
        expect(screen.locator(part).last).to_be_in_viewport(ratio=0.99)

    lesson.host.page.get_by_role("button", name="Crash S1").click()
    expect(screen.locator(".is-right")).to_have_count(0)


@pytest.mark.soak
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
