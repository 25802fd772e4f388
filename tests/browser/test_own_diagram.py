"""Drawing a diagram with mouse, keyboard and finger, and passing it on."""

import re

import pytest
from playwright.sync_api import expect

from protocols import preset
from tests.support.browser.lesson import PHONE, begin
from tests.support.browser.own_diagram import Drawing
from tests.support.browser.saved_pages import page_of
from tests.support.browser.stage import choose

EXAMPLE = preset("diagram", "example").text
VECTOR = re.compile(r"\(\d, ?\d, ?\d\)")
INCONSISTENT = "Inconsistent: The cut includes the receipt i, but not its send g."


def labelled(text):
    return "aria-label", re.compile(re.escape(text))


def test_a_teacher_draws_a_diagram_and_sets_it_as_a_question(person, accessible):
    page = person(viewport={"width": 1366, "height": 768})
    page.goto("/?q=vector+clock")
    drawing = Drawing(page).open(
        page.get_by_role("link", name="Your own diagram").get_attribute("href")
    )
    expect(drawing.event("m")).to_be_visible()
    drawing.after(page.get_by_role("button", name="Start again").click)
    for start, end in ["A1", "B2"], ["A2", "C3"], ["B3", "C4"], ["C5", "A6"], ["A7", "B8"]:
        drawing.drag((start[0], int(start[1])), (end[0], int(end[1])))
    expect(drawing.event("j")).to_have_attribute(*labelled("clock 8, vector clock (4, 3, 3)"))

    drawing.after(lambda: page.mouse.click(*drawing.point(("C", 8))))
    drawing.after(drawing.event("k").click)
    expect(drawing.headline).to_have_text("Event k is concurrent with h, i and j.")
    drawing.after(page.locator("#undo").click)  # selecting is no step
    expect(drawing.event("k")).to_have_count(0)
    drawing.after(lambda: choose(page, "#redo"))
    drawing.after(lambda: page.keyboard.press("Delete"))
    expect(drawing.event("k")).to_have_count(0)

    page.get_by_role("button", name="Add an event…").press("Enter")
    page.get_by_label("Received").select_option("never")
    accessible(page)
    drawing.after(lambda: page.get_by_role("button", name="Add", exact=True).press("Enter"))
    expect(drawing.event("k")).to_have_attribute(*labelled("A sends to B (never received)"))

    drawing.after(page.get_by_role("checkbox", name="Cut").check)
    drawing.drag(("B", 5.5), ("B", 9))
    expect(drawing.headline).to_contain_text("includes the receipt j, but not its send i")
    accessible(page)
    drawing.after(page.get_by_role("button", name="Move the cut below i").click)
    expect(drawing.headline).to_have_text("The cut is consistent, with no message in transit.")
    drawing.after(lambda: page.get_by_role("slider", name="Cut at B").press("ArrowUp"))
    expect(page.get_by_role("slider", name="Cut at B")).to_be_focused()
    expect(drawing.headline).to_have_text("The cut is consistent, with 1 message in transit.")

    drawing.after(page.get_by_role("checkbox", name="Answers").uncheck)
    expect(page).to_have_url(re.compile("cut=4-2-3&answers=0"))
    page.reload()
    expect(drawing.headline).to_have_text("Is the cut consistent?")
    assert not VECTOR.search(page.content())


def test_a_finger_draws_and_moves(person):
    page = person(viewport=PHONE, has_touch=True)
    drawing = Drawing(page).open("/diagram/?n=3&cut=0-0-0")
    drawing.swipe(("A", 4), ("C", 2))
    drawing.after(lambda: page.touchscreen.tap(*drawing.point(("C", 1))))
    expect(drawing.event("c")).to_have_attribute(*labelled("clock 2, vector clock (1, 0, 2)"))
    drawing.swipe(("C", 1), ("C", 7))
    expect(drawing.event("c")).to_have_attribute(*labelled("C has a local event"))
    drawing.swipe(("C", 2.5), ("C", 6))
    expect(drawing.headline).to_contain_text("Inconsistent")


def test_a_class_gets_the_answers_only_when_the_host_shows_them(profile):
    lesson = begin(profile, f"{EXAMPLE}&answers=0")
    host, phone = Drawing(lesson.host.page), Drawing(lesson.phone().page)
    expect(phone.headline).to_have_text("Is the cut consistent?")
    expect(phone.event("m")).to_be_attached()
    assert not VECTOR.search("".join(lesson.frames[phone.page]))
    host.after(host.page.get_by_role("checkbox", name="Answers").check)
    expect(phone.headline).to_have_text(INCONSISTENT)


def test_an_embed_shows_the_diagram_and_may_allow_changes(page):
    drawing = Drawing(page).open(f"/embed/{EXAMPLE}#faults=1")
    expect(drawing.headline).to_have_text(INCONSISTENT)
    drawing.after(page.get_by_role("button", name="Move the cut below g").click)
    expect(drawing.headline).to_contain_text("The cut is consistent")


@pytest.mark.parametrize("embed", [False, True])
def test_a_saved_page_shows_the_diagram(page, tmp_path, embed):
    (file := tmp_path / "diagram.html").write_text(page_of(EXAMPLE, embed=embed), "utf-8")
    expect(Drawing(page).open(file.as_uri()).headline).to_have_text(INCONSISTENT)
