"""Every guided tour, tours on phones and with late answers, and own tours in a class."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from playground.features.pages.tour_list import TOURS, tour_markdown
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.spans import plain_text
from tests.support.browser.lesson import Class, Profile
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, choose, promised
from tests.support.browser.tours import (
    click_in_sight,
    expect_moment,
    intervene,
    predict,
    press,
    solve,
)
from tests.support.browser.wire import Wire
from tests.support.variants import in_long_soak

CONTROLS = (
    ":is(button, input, select, summary, .bar a):not(.tour-option, :disabled, .dg-part):visible"
    ":not(.skip, .visually-hidden)"  # these appear only with the keyboard's focus
    ":not(.node-switch)"  # a head counts once, also where a task needs its switch Traitor
)
CONTROLS_MAX = 15
UNLIKE = ("byzantine-generals", "raft-election")

LESSON = """\
# Blocks

## One is lost

[Both attack tonight.](/two-generals/?r=3#e=3)

%% SECRET %%

```python
if ack:
    attack()
```

| messages | safe |
|---|---|
| 3 | no |

- generals
  - A
  - B

הגנרל [General B](#b) לא קיבל את ההודעה.

Who attacks?

- [ ] Both
- [x] Only A
"""
WARNING = "This looks like a note"


@pytest.mark.parametrize(
    "name",
    [
        *UNLIKE,
        *in_long_soak(*(one for one in TOURS if one not in UNLIKE)),
    ],
)
def test_a_reader_takes_a_tour(person: Callable[..., Page], name: str) -> None:
    lesson = read_lesson(tour_markdown(name))["lesson"]
    page = person(reduced_motion="reduce")
    page.goto("/learn/#failures")
    page.locator(f"[data-tour={name}]").get_by_role("link").click()
    for number, step in enumerate(lesson["steps"], 1):
        expect(page).to_have_url(f"/learn/{name}/{number}")
        expect(page.locator("#tour-heading")).to_have_text(step["title"])
        expect_moment(page, step["moment"])
        assert page.locator(CONTROLS).count() <= CONTROLS_MAX
        for hint in step["hints"]:
            page.get_by_role("button", name="hint").click()
            expect(page.locator("#tour-activity")).to_contain_text(plain_text(hint))
        if step["question"]:
            predict(page, step["question"], wrong_first=number % 2 == 0)
        if step["task"]:
            solve(page, step["task"])
        page.locator("#tour-next").click()
    following = TOURS[(TOURS.index(name) + 1) % len(TOURS)]
    expect(page).to_have_url("/learn/#failures" if name == TOURS[-1] else f"/learn/{following}/1")
    page.goto("/learn/")
    expect(page.locator(f"[data-tour={name}]")).to_contain_text("Done")
    expect(page.locator("[data-offered]")).to_have_attribute("data-tour", following)


def test_a_phone_shows_the_situation_the_button_and_the_view(
    person: Callable[..., Page], accessible: Callable[..., None]
) -> None:
    page = person(viewport={"width": 390, "height": 844}, has_touch=True, reduced_motion="reduce")
    page.goto("/embed/learn/failure-kafka-kip-101/4")
    expect(page.locator("#situation")).to_contain_text("Broken")
    expect(page.locator("#situation")).to_be_in_viewport()
    expect(page.locator("#tour-apply")).to_be_in_viewport(ratio=0.99)
    page.goto("/embed/learn/raft-log/9")
    for part in (".state-view > svg", ".tour-options"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.99)
    press(page, "Nobody")
    expect(page.locator(".tour-option[aria-pressed=true]")).to_contain_text("Wrong")
    expect(page.locator("#tour-reply")).to_be_in_viewport(ratio=0.99)
    click_in_sight(page.locator("#view-toggle"))
    expect(page.locator("#diagram")).to_be_visible()
    accessible(page)

    page.set_viewport_size({"width": 320, "height": 256})  # a laptop at 400 %
    press(page, "Next")
    for part in ("#tour-title", "#tour-heading", "#tour-next"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.99)
    assert page.evaluate("document.documentElement.scrollWidth") <= 320


def test_a_phone_shows_what_a_step_refers_to(person: Callable[..., Page]) -> None:
    page = person(viewport={"width": 390, "height": 780}, has_touch=True, reduced_motion="reduce")
    stage, scroller = Stage(page), page.locator("#tour-scroll")
    stage.open("/learn/event-driven/3")
    expect(scroller).to_have_attribute("data-more-options", "")
    scroller.evaluate("(element) => element.scrollTo(0, element.scrollHeight)")
    expect(scroller).not_to_have_attribute("data-more-options", "")

    page.set_viewport_size({"width": 390, "height": 640})  # too low for the whole run
    stage.open("/learn/event-driven/6")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    link = page.locator("#tour-text").get_by_role("link", name="Ack")
    arrow = stage.arrow(link.get_attribute("href").removeprefix("#"))
    expect(arrow).not_to_be_in_viewport(ratio=0.99)
    link.click()
    expect(arrow).to_be_in_viewport(ratio=0.99)

    page.set_viewport_size({"width": 390, "height": 780})
    stage.open("/learn/gossip/2")
    press(page, "Show a hint")
    intervene(stage, "request:0:call:to=2@3")
    expect(page.get_by_text("Not solved yet")).to_be_in_viewport()
    expect(page.locator("#tour-text")).to_be_in_viewport(ratio=0.99)
    expect(page.get_by_role("button", name="Another hint")).to_be_in_viewport(ratio=0.99)


def test_playing_a_live_run_is_no_change_of_the_task(page: Page) -> None:
    stage = Stage(page).open("/learn/failure-etcd-broken-link/3")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    start = stage.text()
    stage.seek(len(promised(start).events) - 1)
    page.locator("#play").click()
    stage.until(lambda: stage.text() != start)
    page.locator("#play").click()
    expect(page.locator("#tour-return")).to_be_empty()
    expect(page.locator("#tour-reply")).to_be_empty()
    stage.page.locator('.dg-arrow[data-name^="s1~s3."]').last.press("Enter")
    click_in_sight(stage.action("cut"))
    page.locator("#play").click()
    expect(page.locator("#tour-reply").get_by_text("Solved.")).to_be_visible()


def test_a_late_run_does_not_hide_the_actions_of_the_next_selection(page: Page) -> None:
    wire, stage = Wire(page), Stage(page)
    page.goto("/learn/failure-nats-fsync/3")
    expect(page.locator("#diagram")).to_have_attribute("aria-busy", "false")
    wire.hold(also_new=True)
    intervene(stage, "powerloss:s2@13")
    stage.seize("s2")
    wire.release()
    expect(page.locator("#tour-reply")).to_contain_text("Not solved yet")
    click_in_sight(stage.action("recover"))
    expect(page.locator("#tour-reply").get_by_text("Solved.")).to_be_visible()


def test_next_and_back_never_wait_for_a_run_or_an_animation(page: Page) -> None:
    steps = read_lesson(tour_markdown("raft-election"))["lesson"]["steps"]
    Stage(page).open("/learn/raft-election/4")
    for key in ["PageDown"] * 4 + ["PageUp", "PageUp", "PageDown", "PageDown"]:
        page.keyboard.press(key)
    expect_moment(page, steps[5]["moment"])
    page.keyboard.press("PageDown")
    expect_moment(page, steps[5]["question"]["outcome"])
    expect(page.locator("#play")).not_to_contain_text("Pause")
    expect_moment(page, steps[5]["question"]["outcome"])
    expect(page.locator("#tour-return")).to_be_empty()
    expect(page.locator("#undo")).to_be_disabled()


def test_moments_become_a_lesson(page: Page, accessible: Callable[..., None]) -> None:
    for link in ("/two-generals/?r=3&do=drop:a~b.Ack#e=14&vs=r=3", "/raft/?n=3#e=10"):
        Stage(page).open(link)
        open_share(page).locator("#add-moment").click()
        press(page, "Check")
    expect(page.get_by_text("No mistakes in 2 steps.")).to_be_visible()
    accessible(page)
    press(page, "Copy the link for students")
    page.goto(page.get_by_label("Link for students").input_value())
    expect(page.locator("#scrubber")).to_have_value("14")
    expect(page.locator(".dg-ghost")).to_have_count(1)
    accessible(page)
    choose(page, "#tour-teach")
    expect(page).to_have_url(re.compile("/room/.*/host"))
    expect(page.locator("#lesson-title")).to_have_text("My tour")


def expect_blocks(page: Page) -> None:
    code = page.locator(".lesson-code:visible")
    expect(code).to_have_js_property("innerText", "if ack:\n    attack()")
    expect(page.locator(".lesson-table:visible td")).to_have_text(["3", "no"])
    expect(page.locator(".lesson-line:visible")).to_have_text(["• A", "• B"])
    assert "SECRET" not in page.locator("body").inner_text()


def test_from_the_editor_to_the_class(profile: Profile):
    host = Stage(profile(viewport={"width": 1366, "height": 768}).new_page())
    page = host.page
    page.goto("/learn/own/")
    page.get_by_label("The tour in Markdown").fill(LESSON)
    for label in ("Check", "Copy the link for students", "Try the tour"):
        page.get_by_role("button", name=label).click()
        expect(page.get_by_role("listitem").filter(has_text=f"Line 7 {WARNING}")).to_be_visible()
    page.get_by_role("button", name="Try it anyway").click()
    expect_blocks(page)
    expect(page.locator("#tour-text p").last).to_have_css("direction", "rtl")

    choose(page, "#tour-teach")
    expect(page.get_by_role("alertdialog")).to_contain_text(f"Line 7: {WARNING}")
    page.get_by_role("button", name="Open it anyway").click()
    expect(page.locator("#lesson-next")).to_have_text("Start the tour")
    lesson = Class(profile, host, page.url.split("/")[-2])
    screen, phone = lesson.screen(reduced_motion="reduce"), lesson.phone(reduced_motion="reduce")
    page.locator("#lobby").get_by_role("button", name="Begin").click()
    for stage in (host, screen, phone):
        expect_blocks(stage.page)
    assert not any("SECRET" in "".join(frames) for frames in lesson.frames.values())
