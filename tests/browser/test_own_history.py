"""Your own history: drawn by mouse, keyboard and finger, typed, undone and shared."""

import re

from playwright.sync_api import Page, expect

DESK = {"viewport": {"width": 1366, "height": 768}}
PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}
STALE_READ = "P1: W(x)1 [0,2]  W(x)2 [3,10]\nP2: R(x)2 [4,5]\nP3: R(x)1 [6,7]"


def checked(page: Page) -> None:
    expect(page.locator("main")).to_have_attribute("aria-busy", "false", timeout=30_000)


def paste(page: Page, text: str) -> None:
    """Through the clipboard, because `fill` is too slow for thousands of lines."""
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.locator("#history-text").select_text()
    page.evaluate("text => navigator.clipboard.writeText(text)", text)
    page.keyboard.press("ControlOrMeta+V")


def point(page: Page, client: str, time: float) -> tuple[float, float]:
    zero, second = (page.locator(".drawing-ticks > div").nth(n) for n in (0, 1))
    left, line = zero.bounding_box()["x"], page.locator(f"[data-line={client}]").bounding_box()
    unit = (second.bounding_box()["x"] - left) / float(second.inner_text())
    return left + time * unit, line["y"] + line["height"] / 2


def drag(page: Page, start: tuple[str, float], end: tuple[str, float]) -> None:
    page.mouse.move(*point(page, *start))
    page.mouse.down()
    page.mouse.move(*point(page, *end), steps=3)
    page.mouse.up()
    checked(page)


def draw_stale_read(page: Page) -> None:
    drag(page, ("P1", 0), ("P1", 2))
    drag(page, ("P1", 3), ("P1", 10))
    drag(page, ("P2", 4), ("P2", 5))
    page.get_by_role("radio", name="Read").click()
    checked(page)
    drag(page, ("P3", 6), ("P3", 7))
    page.keyboard.type("1")
    checked(page)


def test_a_history_is_drawn_typed_and_shared(person, accessible):
    page = person(**DESK)
    text, sentence = page.locator("#history-text"), page.locator("#situation")
    page.goto("/history/")
    checked(page)
    expect(sentence).to_contain_text("Not linearizable: ")
    text.focus()
    text.dispatch_event("paste")
    page.keyboard.insert_text("A: W(y)1")
    expect(text).to_have_value("A: W(y)1")
    page.get_by_role("button", name="Start again").click()
    checked(page)
    page.reload()
    checked(page)
    draw_stale_read(page)
    expect(text).to_have_value(STALE_READ)
    expect(sentence).to_contain_text("Not linearizable: P3’s R(x)1 reads the value 1, but")
    expect(page.locator("[data-conflict]")).to_have_count(4)
    accessible(page)
    page.get_by_role("button", name="Is it sequentially consistent?").click()
    expect(page.locator(".operation-place")).to_have_text(["1", "3", "4", "2"])

    page.get_by_role("button", name="Is it linearizable?").click()
    drag(page, ("P3", 6.02), ("P3", 4.02))
    expect(text).to_have_value(STALE_READ.replace("[6,7]", "[4,7]"))
    expect(sentence).to_contain_text("Linearizable: ")
    page.get_by_role("button", name="Undo").click()
    checked(page)
    drag(page, ("P3", 6.5), ("P1", 6.5))
    expect(page.locator(".toast")).to_contain_text("one operation at a time")
    expect(text).to_have_value(STALE_READ)

    page.get_by_role("button", name="P3: R(x)1").focus()
    for key in ("ArrowRight", "ArrowUp", "Shift+ArrowRight"):
        page.keyboard.press(key)
    expect(text).to_have_value(re.compile(re.escape("P2: R(x)2 [4,5]  R(x)1 [7,9]\nP3:")))
    page.keyboard.press("Delete")
    expect(page.locator(".operation")).to_have_count(3)

    typed = "# from the slides\nA: cas(x,0,1) -> true\nB: get(x)"
    text.fill(typed)
    expect(sentence).to_contain_text("Line 3: “get(x)” needs its result")
    expect(text).to_have_value(typed)
    text.fill(f"{typed} → 1")
    expect(page.locator("[data-model=linearizable]")).to_contain_text("Cannot be judged")
    page.get_by_role("button", name="Add times").click()
    checked(page)
    timed = "# from the slides\ninitial x=0\nA: CAS(x,0,1)→true [1,3]\nB: R(x)1 [1,3]"
    expect(text).to_have_value(timed)
    expect(sentence).to_contain_text("Linearizable with these invented times: ")

    phone = person(**PHONE)
    phone.goto(page.url)
    checked(phone)
    touch = phone.context.new_cdp_session(phone)
    for kind, time in (("touchStart", 4), ("touchMove", 5), ("touchMove", 8), ("touchEnd", None)):
        at = [] if time is None else [dict(zip("xy", point(phone, "B", time), strict=True))]
        touch.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": at})
    expect(phone.locator("#history-text")).to_have_value(f"{timed}  W(x)2 [4,8]")
    assert phone.evaluate("document.documentElement.scrollWidth") == PHONE["viewport"]["width"]


def test_the_page_judges_what_the_text_means(person):
    page = person(**DESK)
    text, sentence = page.locator("#history-text"), page.locator("#situation")
    page.goto("/history/")
    checked(page)
    text.fill("P1:    W(x)a\nP2:             R(x)NIL     R(x)a")
    expect(sentence).to_contain_text("Sequentially consistent if x starts as nil: ")
    expect(page.locator("[data-model=causal]")).to_contain_text("Yes, if x starts as nil.")
    page.get_by_role("button", name="State the initial values").click()
    expect(sentence).to_contain_text("Sequentially consistent: ")
    page.get_by_role("button", name="Add times").click()
    expect(text).to_have_value("initial x=nil\nP1: W(x)a [1,2]\nP2: R(x)nil [3,4]  R(x)a [5,6]")
    expect(sentence).to_contain_text("Not linearizable with these invented times: ")

    text.fill("P1: W(x)1 [0,2)\nP2: R(x)0 [2,4)")
    expect(sentence).to_contain_text("Not linearizable: ")
    page.get_by_role("button", name="Add a client").click()
    expect(text).to_have_value("initial x=0\nP1: W(x)1 [0,2)\nP2: R(x)0 [2,4)\nP3:")
    checked(page)

    text.fill("P1: W(x)1 [0,2]\nP2: R(X)1 [3,4]")
    expect(sentence).to_contain_text("Check line 2: x and X count as two keys.")
    expect(page.locator("#narrated")).to_have_text(
        "As it is written: Not causally consistent if X starts as nil."
    )
    page.get_by_role("button", name="Go to line 2").click()
    assert text.evaluate("field => field.selectionStart") == len("P1: W(x)1 [0,2]\n")
    page.get_by_role("button", name="Is it linearizable?").click()
    expect(sentence).to_contain_text("Not linearizable if X starts as nil: ")
    expect(page.locator("#doubts")).to_contain_text("Line 2: x and X")


def test_a_second_finger_cancels_a_drag(person):
    phone = person(**PHONE)
    phone.goto("/history/#text=")
    checked(phone)
    touch = phone.context.new_cdp_session(phone)

    def fingers(kind: str, *places: tuple[str, float]) -> None:
        points = (point(phone, *one) for one in places)
        at = [{"x": x, "y": y, "id": number} for number, (x, y) in enumerate(points)]
        touch.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": at})

    fingers("touchStart", ("P1", 1))
    fingers("touchMove", ("P1", 4))
    fingers("touchStart", ("P1", 4), ("P2", 8))
    fingers("touchEnd")
    fingers("touchStart", ("P3", 2))
    fingers("touchMove", ("P3", 6))
    fingers("touchEnd")
    expect(phone.locator("#history-text")).to_have_value("P1:\nP2:\nP3: W(x)1 [2,6]")


def test_a_jepsen_history_is_pasted_and_its_failed_write_changed(person):
    page = person(**DESK)
    text, sentence = page.locator("#history-text"), page.locator("#situation")
    page.goto("/history/")
    checked(page)
    text.fill("0\t:invoke\t:write\t1\n0\t:fail\t:write\t1\n1 :invoke :read nil\n1 :ok :read 1")
    expect(sentence).to_contain_text("P0’s W(x)1→failed had no effect")
    page.get_by_role("button", name="P0: W(x)1→failed, from 1 to 2, has no effect").click()
    page.get_by_label("Never returns").check()
    expect(sentence).to_contain_text("Linearizable: ")
    page.get_by_label("No effect", exact=True).check()
    expect(sentence).to_contain_text("had no effect")
    expect(text).to_have_value(re.compile(r"initial exactly nil\nP0: W\(x\)1→failed \[1,"))


def test_adding_a_client_keeps_the_verdicts_also_of_a_long_log(person):
    page = person(**DESK)
    text, sentence = page.locator("#history-text"), page.locator("#situation")
    page.goto("/history/")
    checked(page)
    events = "0 :invoke :read nil\n0 :ok :read 0\n1 :invoke :write 1\n1 :ok :write 1"
    trace = "\n\tat shelf.client.Session.read(Session.java:41)" * 2_000
    for pasted in (events, events + trace):
        paste(page, pasted)
        expect(sentence).to_contain_text("Check line 1: R(x)0 finds 0")
        page.get_by_role("button", name="Add a client").click()
        expect(text).to_have_value("initial exactly nil\nP0: R(x)0 [1,2]\nP1: W(x)1 [3,4]\nP3:")
        checked(page)
        expect(page.locator("main")).to_contain_text("Not linearizable")
        expect(page.locator("main")).to_contain_text("Not sequentially consistent")
        expect(page.locator("main")).to_contain_text("Not causally consistent")
        expect(page.get_by_role("button", name="P0: R(x)0")).to_be_visible()
    paste(page, f"{events}{trace}\n{'é' * 100_000}")
    expect(sentence).to_contain_text("at most 120,000 bytes")
