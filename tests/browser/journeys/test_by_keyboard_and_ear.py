"""The stage for somebody who has only keys and a screen reader."""

from playwright.sync_api import expect

from tests.support.browser.screen_reader import LISTEN, heard
from tests.support.browser.stage import Stage, situation_of

GENERALS = "byzantine-generals/?n=3&m=1&live=1"
BETRAYED = f"{GENERALS}&do=traitor:2:flip"


def press(page, keys):
    for key in keys.split():
        page.keyboard.press(key)


def test_a_blind_student_hears_a_violation_repairs_it_and_tries_other_faults(page):
    stage, log, way_out = Stage(page), page.get_by_role("log"), page.locator("#way-out")
    broken = situation_of(BETRAYED)
    page.add_init_script(LISTEN)
    page.goto(f"/{BETRAYED}")
    expect(page.locator("#place")).to_contain_text("waiting")
    expect(log).to_contain_text("Nothing more happens until you act")
    expect(log).to_contain_text(broken["causes"]["text"])
    offer, said = f"Press H for “{way_out.text_content()}”.", " ".join(heard(page))
    for sentence in (f"Broken: {broken['text']}", broken["causes"]["text"], offer):
        assert said.count(sentence) == 1

    # The third skip link leads to the repair, whose result is the last thing said.
    press(page, "Tab Tab Tab Enter")
    expect(way_out).to_be_focused()
    stage.after(lambda: press(page, "h"))
    expect(way_out).to_be_hidden()
    expect(page.locator("#play")).to_be_focused()
    expect(page.locator("#place")).to_contain_text("waiting")
    expect(log).to_contain_text(result := situation_of(stage.text())["text"])
    assert " ".join(heard(page)).count(result) == 1

    press(page, "Home")
    expect(page.locator("#situation")).to_have_text("Nothing has happened yet.")
    expect(log).to_contain_text("Paused at tick 0.")
    assert heard(page) == ["Paused at tick 0."]
    stage.head("1").focus()
    stage.after(lambda: press(page, "x"))
    expect(log).to_contain_text("Lieutenant 1 crashes")
    assert sum("Lieutenant 1 crashes" in one for one in heard(page)) == 1

    # Without single keys, a skip link and a number choose a message.
    page.evaluate("localStorage.setItem('parley.single-keys', 'off')")
    stage.open("/byzantine-generals/?n=4&m=1")
    press(page, "Tab Tab Enter")
    row = page.get_by_role("dialog").get_by_text("from Lieutenant 2 to Lieutenant 3")
    page.keyboard.type(row.inner_text().partition(".")[0])
    stage.after(lambda: press(page, "Enter Enter"))
    assert stage.changes() == ["drop:2~3.Order"]
    page.locator("#undo").press("Enter")
    expect(page.locator("#undo")).to_be_disabled()
    expect(page.locator("#diagram")).to_be_focused()

    # At a zoom of 400 %, no sheet covers what has the focus.
    page.set_viewport_size({"width": 320, "height": 256})
    press(page, "Tab")
    expect(stage.head("0")).to_be_focused()
    expect(page.locator("#side-panel")).to_be_hidden()
    press(page, "Enter")
    expect(page.locator("#node-buttons").get_by_text("Crash")).to_be_in_viewport()
