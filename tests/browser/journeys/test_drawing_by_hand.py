"""Your own diagram and your own history: drawn, judged and passed on."""

import re

from playwright.sync_api import expect

from tests.support.browser.own_diagram import VECTOR, Drawing, labelled, write
from tests.support.browser.own_history import checked, point

DESK = {"width": 1366, "height": 768}
PHONE = {"width": 390, "height": 844}
STALE_READ = "P1: W(x)1 [0,2]  W(x)2 [3,10]\nP2: R(x)2 [4,5]\nP3: R(x)1 [6,7]"


def test_a_teacher_draws_a_diagram_and_sets_it_as_a_question(person, accessible):
    page, sent = person(viewport=DESK), []
    page.on("websocket", lambda socket: socket.on("framesent", lambda one: sent.append(str(one))))
    page.on("request", lambda one: sent.append(f"{one.url.partition('#')[0]} {one.post_data}"))
    drawing = Drawing(page).open("/diagram/?n=3")
    for start, end in ["A1", "B2"], ["A2", "C3"], ["B3", "C4"], ["C5", "A6"], ["A7", "B8"]:
        drawing.drag((start[0], int(start[1])), (end[0], int(end[1])))
    expect(drawing.event("j")).to_have_attribute(*labelled("clock 8, vector clock (4, 3, 3)"))
    drawing.after(lambda: page.mouse.click(*drawing.point(("C", 8))))
    drawing.after(drawing.event("k").click)
    expect(drawing.headline).to_have_text("Event k is concurrent with h, i and j.")
    drawing.after(page.locator("#undo").click)  # selecting is no step
    expect(drawing.event("k")).to_have_count(0)

    page.get_by_role("button", name="Add an event…").press("Enter")
    page.get_by_label("Received").select_option("never")
    drawing.after(lambda: page.get_by_role("button", name="Add", exact=True).press("Enter"))
    expect(drawing.event("k")).to_have_attribute(*labelled("A sends to B (never received)"))

    drawing.after(page.get_by_role("checkbox", name="Cut").check)
    drawing.drag(("B", 5.5), ("B", 9))
    expect(drawing.headline).to_contain_text("includes the receipt j, but not its send i")
    accessible(page)
    drawing.after(page.get_by_role("button", name="Move the cut below i").click)
    expect(drawing.headline).to_contain_text("consistent, with no message in transit")
    drawing.after(lambda: page.get_by_role("slider", name="Cut at B").press("ArrowUp"))
    expect(drawing.headline).to_contain_text("consistent, with 1 message in transit")

    page.locator(".od-name").first.dblclick()
    write(page, "x" * 25)
    expect(page.get_by_role("dialog")).to_contain_text("the limit is 24")
    page.keyboard.press("ControlOrMeta+a")
    drawing.after(lambda: write(page, "<b>Billing"))
    page.mouse.click(*drawing.between(("A", 7), ("B", 8)))
    page.keyboard.type("paid")
    page.get_by_role("button", name="Drop the message", exact=True).click()
    expect(drawing.event("i")).to_have_attribute(*labelled("“paid” to B (never received)"))
    page.locator("#undo").click()
    expect(drawing.event("i")).not_to_have_attribute(*labelled("never received"))
    page.keyboard.press("Control+Shift+z")
    expect(page.locator(".od-label")).to_have_text(["paid"])
    drawing.after(page.get_by_role("checkbox", name="Answers").uncheck)
    expect(page).to_have_url(re.compile("answers=0.*name=a:"))

    # Links and pictures have the names, but the server gets them only to draw a picture.
    page.locator("#share").click()
    page.get_by_role("button", name="Short link").click()
    expect(page.locator("#share-link")).to_have_value(re.compile(r"/s/\w+#.*name=a:.*label="))
    short = page.locator("#share-link").input_value()
    assert not [one for one in sent if "Billing" in one]
    with page.expect_response(lambda one: ".svg" in one.url and "qr" not in one.url) as picture:
        page.get_by_role("tab", name="Picture").click()
    assert ">&lt;b&gt;Billing<" in picture.value.text()
    assert "Billing" not in picture.value.url + page.request.get(picture.value.url).text()

    phone = person(viewport=PHONE, has_touch=True)
    student = Drawing(phone).open(short)
    expect(student.headline).to_have_text("Is the cut consistent?")
    expect(phone.locator(".od-name").first).to_have_text("<b>Billing")
    expect(phone.locator(".od-label")).to_have_text(["paid"])
    assert not VECTOR.search(phone.content())


def drag(page, start, end):
    page.mouse.move(*point(page, *start))
    page.mouse.down()
    page.mouse.move(*point(page, *end), steps=3)
    page.mouse.up()
    checked(page)


def test_an_engineer_draws_a_stale_read_and_then_checks_a_log(person, accessible):
    page = person(viewport=DESK)
    text, sentence = page.locator("#history-text"), page.locator("#situation")
    page.goto("/history/")
    expect(sentence).to_contain_text("Not linearizable: ")
    page.get_by_role("button", name="Start again").click()
    expect(page.locator(".operation")).to_have_count(0)
    checked(page)
    drag(page, ("P1", 0), ("P1", 2))
    drag(page, ("P1", 3), ("P1", 10))
    drag(page, ("P2", 4), ("P2", 5))
    page.get_by_role("radio", name="Read").click()
    checked(page)
    drag(page, ("P3", 6), ("P3", 7))
    page.keyboard.type("1")
    expect(text).to_have_value(STALE_READ)
    expect(sentence).to_contain_text("Not linearizable: P3’s R(x)1 reads the value 1, but")
    expect(page.locator("[data-conflict]")).to_have_count(4)
    accessible(page)
    page.get_by_role("button", name="Is it sequentially consistent?").click()
    expect(page.locator(".operation-place")).to_have_text(["1", "3", "4", "2"])

    page.get_by_role("button", name="Is it linearizable?").click()
    drag(page, ("P3", 6.02), ("P3", 4.02))
    expect(sentence).to_contain_text("Linearizable: ")
    page.get_by_role("button", name="Undo").click()
    expect(text).to_have_value(STALE_READ)
    checked(page)
    page.get_by_role("button", name="P3: R(x)1").focus()
    for key in ("ArrowRight", "ArrowUp", "Shift+ArrowRight"):
        page.keyboard.press(key)
    expect(text).to_have_value(re.compile(re.escape("P2: R(x)2 [4,5]  R(x)1 [7,9]\nP3:")))
    checked(page)

    # A typed text is judged by what it means, and the page says what it has assumed.
    text.fill("P1: W(x)1 [0,2]\nP2: R(X)1 [3,4]")
    expect(sentence).to_contain_text("Not linearizable if X starts as nil: ")
    expect(page.locator("#doubts")).to_contain_text("Line 2: x and X")
    text.fill("P1:    W(x)a\nP2:             R(x)NIL     R(x)a")
    expect(page.locator("[data-model=causal]")).to_contain_text("Yes, if x starts as nil.")
    page.get_by_role("button", name="State the initial values").click()
    expect(text).to_have_value(re.compile("^initial x=nil"))
    checked(page)
    page.get_by_role("button", name="Add times").click()
    expect(text).to_have_value("initial x=nil\nP1: W(x)a [1,2]\nP2: R(x)nil [3,4]  R(x)a [5,6]")
    expect(sentence).to_contain_text("Not linearizable with these invented times: ")

    # Rewriting a Jepsen log keeps its verdict, and so does the link.
    text.fill("0\t:invoke\t:write\t1\n0\t:fail\t:write\t1\n1 :invoke :read nil\n1 :ok :read 1")
    expect(sentence).to_contain_text("P0’s W(x)1→failed had no effect")
    page.get_by_role("button", name="Add a client").click()
    expect(text).to_have_value(re.compile(r"initial exactly nil\nP0: W\(x\)1→failed .*\n.*\nP3:"))
    checked(page)
    expect(sentence).to_contain_text("had no effect")
    page.get_by_role("button", name="P0: W(x)1→failed, from 1 to 2, has no effect").click()
    page.get_by_label("Never returns").check()
    expect(sentence).to_contain_text("Linearizable: ")
    expect(page).not_to_have_url(re.compile("failed|fail"))
    other = person(viewport=PHONE)
    other.goto(page.url)
    expect(other.locator("#history-text")).to_have_value(text.input_value())
    expect(other.locator("#situation")).to_contain_text("Linearizable: ")
    assert other.evaluate("document.documentElement.scrollWidth") == PHONE["width"]
