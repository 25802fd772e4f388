"""Drawing a diagram with mouse, keyboard and finger, and passing it on."""

import re
from functools import partial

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


NAMED = f"{EXAMPLE}#name=a:%3Cb%3EBilling&label=a1b:charge&note=2:First&note.start=1"


def write(page, text):
    page.keyboard.type(text)
    page.keyboard.press("Enter")


def test_a_click_on_an_arrow_offers_to_drop_it_and_keeps_the_typed_label(page):
    drawing = Drawing(page).open("/diagram/?n=3")
    drawing.drag(("A", 3), ("B", 4))
    page.mouse.click(*drawing.between(("A", 3), ("B", 4)))
    page.keyboard.type("paid")
    page.get_by_role("button", name="Drop the message", exact=True).click()
    expect(drawing.event("a")).to_have_attribute(*labelled("“paid” to B (never received)"))


def test_names_and_labels_follow_edits_undo_and_the_link(person, accessible):
    page = person(viewport={"width": 1366, "height": 768})
    sent = []
    page.on("websocket", lambda socket: socket.on("framesent", lambda one: sent.append(str(one))))
    page.on("request", lambda request: sent.append(f"{request.url} {request.post_data}"))
    drawing = Drawing(page).open("/diagram/?n=3")
    heads, labels = page.locator(".od-name"), page.locator(".od-label")
    drawing.drag(("A", 3), ("B", 4))
    heads.first.dblclick()
    write(page, "x" * 25)
    expect(page.get_by_role("dialog")).to_contain_text("25 characters; the limit is 24")
    accessible(page)
    page.keyboard.press("ControlOrMeta+a")
    write(page, "Billing")
    expect(heads).to_have_text(["Billing", "B", "C"])
    page.mouse.click(*drawing.between(("A", 3), ("B", 4)))
    write(page, "charge")
    expect(drawing.event("a")).to_have_attribute(*labelled("Billing sends “charge” to B"))

    drawing.after(lambda: page.mouse.click(*drawing.point(("A", 1))))
    expect(page).to_have_url(re.compile("name=a:Billing&label=a2b:charge"))
    page.locator("#undo").click()
    expect(page).to_have_url(re.compile("name=a:Billing&label=a1b:charge"))
    expect(drawing.event("a")).to_have_attribute(*labelled("sends “charge” to B"))
    page.locator("#undo").click()
    expect(labels).to_have_count(0)
    page.locator("#undo").click()
    expect(heads).to_have_text(["A", "B", "C"])
    expect(drawing.event("b")).to_be_visible()
    page.keyboard.press("Control+Shift+z")
    expect(heads.first).to_have_text("Billing")

    drawing.after(lambda: drawing.event("b").press("Enter"))
    page.keyboard.press("F2")
    page.get_by_role("textbox", name="Event b").fill("<i>paid")
    page.keyboard.press("Enter")
    expect(page).to_have_url(re.compile("label=b1:"))
    page.reload()
    expect(labels).to_have_text(["<i>paid"])
    expect(page.locator("#why-panel")).to_contain_text("a at Billing")
    assert not [one for one in sent if "Billing" in one.partition("#")[0]]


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


@pytest.mark.parametrize("place", ["embed", "saved page", "saved embed"])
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


@pytest.mark.soak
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


def test_share_gives_the_names_to_links_and_pictures_but_not_to_the_server(page):
    Drawing(page).open(f"/{NAMED}")
    with page.expect_request("**/s/") as stored:
        page.locator("#share").click()
        page.get_by_role("button", name="Short link").click()
    assert "Billing" not in stored.value.post_data
    expect(page.locator("#share-link")).to_have_value(re.compile(r"/s/\w+#.*name=a:.*label=a1b"))
    short = page.locator("#share-link").input_value()
    with page.expect_response(lambda one: ".svg" in one.url and "qr" not in one.url) as picture:
        page.get_by_role("tab", name="Picture").click()
    assert ">&lt;b&gt;Billing<" in picture.value.text()
    assert "Billing" not in picture.value.url + page.request.get(picture.value.url).text()
    Drawing(page).open(short)
    expect(page.locator(".od-label")).to_have_text(["charge"])
