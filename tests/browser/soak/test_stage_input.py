"""Changing a run by the keyboard alone, by double clicks and by touch."""

import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect

import protocols
from tests.support.browser.double_click import double_click
from tests.support.browser.lesson import Profile, begin
from tests.support.browser.own_question import ask, press
from tests.support.browser.profiles import Person, Profiles
from tests.support.browser.stage import Stage, promised, situation_of
from tests.support.rooms.captioned_run import FIGURE_8

LOYAL = "byzantine-generals/?n=4&m=1&order=attack&seed=1"
TURNED = "traitor:2:always_retreat"
LOST = "drop:3~1.Order"
BROKEN = f"{LOYAL}&do={LOST}&do={TURNED}"
AGREEMENT = protocols.get("byzantine-generals").properties[0].title
SENTENCE = situation_of(BROKEN)["text"]
WIDE = {"viewport": {"width": 1440, "height": 900}, "reduced_motion": "reduce"}
STILL = {"reduced_motion": "reduce"}
BULLY = "bully/?n=5&t_ok=3&t_coord=6&tell_all=0&seed=3&net=3-6&do=request:2:elect@0"
HEAD = "2~5.Election"
Point = tuple[float, float]


def falls(stage: Stage) -> None:
    """Agreement has fallen, in red and in words."""
    assert re.sub(r"&live=1&until=\d+", "", stage.text()) == BROKEN
    assert stage.digest() == promised(BROKEN).digest()
    card = stage.card(AGREEMENT)
    expect(stage.page.locator("#narration")).to_contain_text(SENTENCE)
    red, plain = (colour(card.locator(part)) for part in (".verdict", ".property-name"))
    assert red != plain
    expect(stage.page.locator("#budget .budget-word")).to_contain_text("does not tolerate")


def colour(part: Locator) -> str:
    return str(part.evaluate("part => getComputedStyle(part).color"))


def shared(stage: Stage, share: Callable[[], None]) -> str:
    """The link that the Share button puts on the clipboard."""
    share()
    expect(stage.page.locator(".share-status")).to_contain_text("Copied")
    stage.page.keyboard.press("Escape")
    return str(stage.page.evaluate("navigator.clipboard.readText()"))


def opens_alike(link: str, mine: Stage, other: Person) -> None:
    theirs = Stage(other.new_page()).open(link)
    assert theirs.digest() == mine.digest() == promised(BROKEN).digest()
    assert theirs.at() == mine.at()
    assert theirs.verdicts() == mine.verdicts()
    expect(theirs.card(AGREEMENT)).to_be_visible()
    expect(theirs.page.locator("#narration")).to_contain_text(SENTENCE)
    expect(theirs.rows()).to_have_count(2)
    expect(theirs.page.locator("#toasts > *")).to_have_count(0)


def test_by_keyboard_alone(profile: Profiles):
    person = profile(**WIDE, permissions=["clipboard-read", "clipboard-write"]).new_page()
    stage = Stage(person).open(f"/{LOYAL}")
    keys = person.keyboard
    tab_to(person, stage.head("2"))
    keys.press("Enter")
    expect(stage.menu).to_be_visible()
    keys.press("Escape")
    expect(stage.menu).to_be_hidden()
    expect(stage.head("2")).to_be_focused()
    keys.press("Enter")
    keys.press("t")  # the menu's own letter opens its small form
    expect(stage.menu.get_by_label("Strategy")).to_be_focused()
    keys.press("Home")
    keys.press("ArrowDown")
    expect(stage.menu.get_by_label("Strategy")).to_have_value("always_retreat")
    stage.after(lambda: keys.press("Enter"))
    assert stage.changes() == [TURNED]
    expect(stage.head("2")).to_be_focused()

    tab_to(person, person.locator(".dg-arrow[tabindex='0']"))
    walk_to(stage, "3~1.Order")
    keys.press("Enter")
    expect(stage.menu).to_be_visible()
    keys.press("Escape")
    expect(stage.arrow("3~1.Order")).to_be_focused()
    stage.after(lambda: keys.press("d"))
    expect(stage.arrow("3~1.Order")).to_be_focused()
    falls(stage)
    tab_to(person, person.locator("#share"), "Shift+Tab")
    link = shared(stage, lambda: keys.press("Enter"))
    opens_alike(link, stage, profile(**WIDE))


def tab_to(page: Page, goal: Locator, key: str = "Tab") -> None:
    """Tab, as often as it takes; the focus is on something at every stop."""
    for _ in range(60):
        if goal.evaluate("goal => goal === document.activeElement"):
            return
        page.keyboard.press(key)
        assert page.evaluate("document.hasFocus()")
    pytest.fail(f"Tab does not reach {goal}")


def walk_to(stage: Stage, name: str) -> None:
    """The arrow keys go from message to message, and the focus goes with them."""
    for key in ["ArrowUp"] * 20 + ["ArrowDown"] * 20:
        here = stage.page.evaluate("document.activeElement.getAttribute('data-name')")
        assert here, "the focus was lost between two messages"
        if here == name:
            return
        stage.page.keyboard.press(key)
    pytest.fail(f"the arrow keys do not reach {name}")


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


def test_each_quick_click_on_next_counts(profile: Profile):
    stage = Stage(profile(**STILL).new_page()).open(f"/{FIGURE_8}")
    press(stage, "Explain step by step")
    card = stage.page.locator("#watch-card")
    card.get_by_role("button", name="Next").click(click_count=3)
    expect(card).to_contain_text("Step 4 of")


@pytest.fixture
def opened(profile: Profiles) -> Callable[..., Stage]:
    """A page of its own: a drag is about what the page does in the very moment."""

    def make(text: str, on: Page | None = None) -> Stage:
        return Stage(on or profile().new_page()).open(f"/{text}")

    return make


@pytest.fixture
def finger(profile: Profiles) -> Page:
    return profile(
        viewport={"width": 390, "height": 844}, has_touch=True, is_mobile=True
    ).new_page()


def middle(part: Locator) -> Point:
    box = part.bounding_box()
    assert box
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def head(stage: Stage, name: str = HEAD) -> Locator:
    return stage.page.locator(f'.dg-head[data-name="{name}"]')


def in_flight(stage: Stage, name: str = HEAD) -> Point:
    """Puts the playhead where the message is on its way, and says where its head is then."""
    lines = [line.decode() for line in promised(stage.text()).lines]
    sent = next(k for k, line in enumerate(lines) if f'"message":"{name}"' in line)
    stage.seek(next(k for k in range(sent + 1, len(lines)) if '"at":0' not in lines[k]))
    return middle(head(stage, name))


def said(stage: Stage) -> Locator:
    return stage.page.locator(".dg-tag")


def touch(page: Page) -> Callable[..., None]:
    session = page.context.new_cdp_session(page)

    def send(kind: str, point: Point | None = None) -> None:
        points: list[dict[str, Any]] = [{"x": point[0], "y": point[1]}] if point else []
        session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})

    return send


def test_a_finger_lifts_then_drags(opened: Callable[..., Stage], finger: Page):
    stage = opened(BULLY, finger)
    x, y = in_flight(stage)
    send = touch(finger)
    send("touchStart", (x, y))
    expect(finger.locator("#diagram")).to_have_attribute("data-lifted", "message")
    for step in range(1, 9):
        send("touchMove", (x, y + step * 4))
    expect(said(stage)).to_have_text(re.compile(r"^arrives at tick \d+ \(−\d+\)$"))
    stage.after(lambda: send("touchEnd"))
    assert any(one.startswith(f"deliver:{HEAD}@") for one in stage.changes())


def test_a_finger_that_does_not_wait_scrolls_and_one_that_only_waits_has_the_menu(
    opened: Callable[..., Stage], finger: Page
):
    stage = opened(BULLY, finger)
    x, y = in_flight(stage, "2~3.Election")
    send = touch(finger)
    top = "box => box.scrollTop"
    before = finger.locator(".dg-scroll").evaluate(top)
    send("touchStart", (x, y))
    for step in range(1, 9):
        send("touchMove", (x, y - step * 12))
    send("touchEnd")
    stage.until(lambda: finger.locator(".dg-scroll").evaluate(top) > before + 20)
    assert stage.changes() == ["request:2:elect@0"]
    finger.wait_for_timeout(400)
    finger.locator(".dg-scroll").evaluate("box => box.scrollTo(0, 0)")
    send("touchStart", middle(head(stage, "2~3.Election")))
    expect(finger.locator("#diagram")).to_have_attribute("data-lifted", "message")
    expect(stage.menu).to_be_hidden()
    send("touchEnd")
    expect(stage.menu).to_be_visible()
    expect(finger.locator(".dg-arrow[data-chosen]")).to_have_attribute(
        "data-name", re.compile("^2~")
    )


def test_two_clicks_leave_a_prepared_run_unchanged(page: Page) -> None:
    stage = Stage(page).open("/gossip/?n=4")
    stage.head("0").click()
    stage.head("1").click()
    expect(page.locator("#selected-title")).to_have_text("Person 1")
    assert "request" not in page.url


def drag(page: Page, start: Point, *ways: Point) -> None:
    page.mouse.move(*start)
    page.mouse.down()
    for x, y in ways:
        page.mouse.move(x, y, steps=4)


def test_the_end_of_the_chosen_arrow_moves_up_as_well(opened: Callable[..., Stage]):
    stage = opened(BULLY)
    in_flight(stage)
    stage.grasp(HEAD, 0.6)
    grip = stage.page.locator(".dg-grip")
    x, y = middle(grip)
    drag(stage.page, (x, y), (x, y - 20), (x, y - 60))
    expect(said(stage)).to_have_text(re.compile(r"^arrives at tick \d \(−\d\)"))
    stage.after(stage.page.mouse.up)
    assert any(one.startswith(f"deliver:{HEAD}@") for one in stage.changes())
