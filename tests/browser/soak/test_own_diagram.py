"""A drawn diagram under a finger, in a class, in embeds and saved pages, and told in steps."""

import re
from functools import partial

import pytest
from playwright.sync_api import expect

from protocols import preset
from tests.support.browser.lesson import PHONE, begin
from tests.support.browser.own_diagram import VECTOR, Drawing, labelled, write
from tests.support.browser.saved_pages import page_of
from tests.support.browser.share import open_share
from tests.support.variants import in_long_soak

EXAMPLE = preset("diagram", "example").text

INCONSISTENT = "Inconsistent: The cut includes the receipt i, but not its send g."


def test_a_class_gets_the_answers_only_when_the_host_shows_them(profile):
    lesson = begin(profile, f"{EXAMPLE}&answers=0")
    host, phone = Drawing(lesson.host.page), Drawing(lesson.phone().page)
    expect(phone.headline).to_have_text("Is the cut consistent?")
    expect(phone.event("m")).to_be_attached()
    assert not VECTOR.search("".join(lesson.frames[phone.page]))
    host.after(host.page.get_by_role("checkbox", name="Answers").check)
    expect(phone.headline).to_have_text(INCONSISTENT)


NAMED = f"{EXAMPLE}#name=a:%3Cb%3EBilling&label=a1b:charge&note=2:First&note.start=1"


def test_a_finger_names_and_crashes_a_process(person):
    page = person(viewport=PHONE, has_touch=True)
    drawing = Drawing(page).open("/diagram/?n=3")
    page.get_by_role("button", name="Rename B").tap()
    drawing.after(lambda: write(page, "Redis"))
    drawing.after(lambda: page.touchscreen.tap(*drawing.point(("B", 1))))
    page.wait_for_timeout(400)  # a double tap would not count
    drawing.after(drawing.event("a").tap)
    drawing.after(page.get_by_role("button", name="Crash").tap)
    drawing.swipe(("A", 2), ("B", 3))
    expect(drawing.event("b")).to_have_attribute(*labelled("A sends to Redis (never received)"))
    drawing.after(drawing.event("b").tap)
    page.get_by_role("button", name="Deliver").tap()
    expect(page.locator("#toasts")).to_contain_text("Redis would have an event while it is down")
    drawing.after(lambda: page.touchscreen.tap(*drawing.point(("B", 4))))
    expect(drawing.event("c")).to_have_attribute(*labelled("Redis restarts"))


def test_a_tap_counts_after_a_drag_during_which_the_diagram_was_drawn_again(person):
    page = person(viewport=PHONE, has_touch=True)
    drawing = Drawing(page).open("/diagram/?n=3")
    resize = partial(page.locator(".od-scroll").evaluate, "one => one.style.marginRight = '1px'")
    drawing.swipe(("A", 2), ("B", 3), meanwhile=lambda: drawing.after(resize))
    drawing.event("b").tap()
    expect(drawing.event("b")).to_have_attribute("aria-pressed", "true")


@pytest.mark.parametrize("place", ["embed", "saved page", *in_long_soak("saved embed")])
def test_embeds_and_saved_pages_show_the_names_and_steps(page, tmp_path, place):
    link = f"/embed/{NAMED}"
    if place != "embed":
        file = tmp_path / "diagram.html"
        file.write_text(page_of(NAMED, embed=place == "saved embed"), "utf-8")
        link = file.as_uri()
    Drawing(page).open(link)
    expect(page.locator(".od-name").first).to_have_text("<b>Billing")
    expect(page.locator(".od-label")).to_have_text(["charge"])
    page.get_by_role("button", name="Explain step by step").click()
    expect(page.locator(".watch-caption")).to_have_text("First")
    expect(page.locator('[data-part="own"] .od-label')).to_be_visible()
    expect(page.locator(".od-message[data-part=later]")).to_have_count(4)


def test_a_step_scrolls_to_its_events(page):
    rows = "do=request:a:local@1&do=request:a:send:to=b@30&do=deliver:a~b.Note@31"
    link = f"/diagram/?n=2&lamport=0&vector=0&{rows}#note=31:Late&note.start=30&label=b1:x&step=1"
    expect(Drawing(page).open(link).event("c")).to_be_in_viewport()


def test_a_changed_link_keeps_its_words_with_one_click_and_its_picture_has_them(page):
    run = "n=3&do=request:a:send:to=b@1&do=crash:c@3&do=recover:c@4&do=request:b:local@5"
    words = "title=Twice&note=2:First&note.start=1&note=5:Last&note.start=5"
    Drawing(page).open(f"/diagram/?{run}#{words}&name=a:אבי&name=b:בני")
    lefts = page.locator(".od-legend .od-sample", has_text="אבי").evaluate(
        """(legend) => ["אבי", "בני"].map((name) => {
            const [range, at] = [new Range(), legend.textContent.indexOf(name)];
            range.setStart(legend.firstChild, at);
            range.setEnd(legend.firstChild, at + 1);
            return range.getBoundingClientRect().left;
        })"""
    )
    assert lefts == sorted(lefts)
    page.get_by_role("button", name="Add an event…").click()
    page.get_by_role("textbox", name="Label").press("Enter")
    page.get_by_role("button", name=re.compile("Keep .* as mine")).click()
    expect(page).to_have_url(re.compile(re.escape(words)))
    preview = open_share(page, "Picture").get_by_alt_text("The picture of this run")
    expect(page.get_by_label("Storyboard")).to_be_checked()
    expect(preview).to_have_attribute("src", re.compile("Twice.*First.*Last.*restart"))


def test_an_incident_is_told_in_steps_without_python(person, accessible):
    page = person(viewport={"width": 1366, "height": 768})
    drawing = Drawing(page).open("/diagram/?n=3&lamport=0&vector=0")
    for letter, name in zip("ABC", ["Redis", "Billing", "Card"], strict=True):
        page.get_by_role("button", name=f"Rename {letter}", exact=True).click()
        write(page, name)
    for kind, label in ("Crash", "out of memory"), ("Restart", "read only"):
        page.get_by_role("button", name="Add an event…").click()
        page.get_by_role("combobox", name="Event").select_option(kind)
        page.get_by_role("textbox", name="Label").fill(label)
        drawing.after(lambda: page.keyboard.press("Enter"))
    for receiver, received, label in [
        ("Card", "at the end", "charge"),
        ("Redis", "never", "credit"),
        ("Card", "at the end", "charge again"),
    ]:
        page.get_by_role("button", name="Add an event…").click()
        page.get_by_role("combobox", name="Process").select_option("Billing")
        page.get_by_role("combobox", name="To", exact=True).select_option(receiver)
        page.get_by_role("combobox", name="Received").select_option(received)
        page.get_by_role("textbox", name="Label").fill(label)
        drawing.after(lambda: page.keyboard.press("Enter"))

    steps = {
        "b": ("Redis comes back empty.", ["crash: out of memory", "restart: read only"]),
        "e": ("The card is charged, but the credit is lost.", ["charge", "credit"]),
        "g": ("So Billing charges again.", ["charge again"]),
    }
    own = page.locator('[data-part="own"] .od-label')
    for letter, (text, labels) in steps.items():
        drawing.after(drawing.event(letter).click)
        page.locator("#transport").get_by_role("button", name="Add a step").click()
        page.get_by_role("textbox", name="Text of this step").fill(text)
        expect(page.locator(".step-hint")).to_contain_text("a faint one to add it.")  # no cells
        expect(own).to_have_text(labels)
        if letter == "e":
            for shown in (["credit"], labels):
                page.mouse.click(*drawing.middle_of("charge"))
                expect(own).to_have_text(shown)
        page.get_by_role("button", name="Done").click()
        expect(page.locator(".watch-caption")).to_have_text(text)
        drawing.after(lambda: page.keyboard.press("Escape"))
    expect(page).to_have_url(re.compile(r"charges\+again.*name=a:Redis(?!.*step=)"))

    phone = person(viewport=PHONE, has_touch=True)
    reading = Drawing(phone).open(page.url)
    expect(phone.get_by_role("button", name="Explain step by step")).to_be_visible()
    reading.settle()  # this button resizes the diagram
    reading.after(reading.event("a").tap)  # a reader's selection hides no step
    phone.get_by_role("button", name="Explain step by step").tap()
    for number, (text, labels) in enumerate(steps.values(), 1):
        expect(phone.locator(".watch-caption")).to_have_text(text)
        shown = phone.locator('[data-part="own"]:not([data-awaited]):has(.od-label)')
        expect(shown).to_have_count(len(labels))
        if number < len(steps):
            expect(reading.event("g")).to_be_hidden()
            phone.get_by_role("button", name="Next", exact=True).press("Enter")
    expect(phone.locator(".od-name")).to_have_text(["Redis", "Billing", "Card"])
    accessible(phone)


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


def test_an_embed_shows_the_diagram_and_may_allow_changes(page):
    drawing = Drawing(page).open(f"/embed/{EXAMPLE}#faults=1")
    expect(drawing.headline).to_have_text(INCONSISTENT)
    drawing.after(page.get_by_role("button", name="Move the cut below g").click)
    expect(drawing.headline).to_contain_text("The cut is consistent")
