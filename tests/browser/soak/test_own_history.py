"""Your own history with two fingers, and with a long pasted log."""

from playwright.sync_api import Page, expect

from tests.support.browser.own_history import checked, point

DESK = {"viewport": {"width": 1366, "height": 768}}
PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}


def paste(page: Page, text: str) -> None:
    """Through the clipboard, because `fill` is too slow for thousands of lines."""
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.locator("#history-text").select_text()
    page.evaluate("text => navigator.clipboard.writeText(text)", text)
    page.keyboard.press("ControlOrMeta+V")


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
