"""Users break a prepared run by what they do to its messages."""

import re

from playwright.sync_api import expect

import protocols
from tests.support.browser.double_click import double_click
from tests.support.browser.stage import Stage, choose, promised, situation_of, unfold

WIDE = {"viewport": {"width": 1440, "height": 1000}, "reduced_motion": "reduce"}
GENERALS = "byzantine-generals/?n=4&m=1&order=attack&seed=1"
BULLY = "bully/?n=5&t_ok=3&t_coord=6&tell_all=0&seed=3&net=3-6"


def middle(part):
    box = part.bounding_box()
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def wait_for_frame(page):
    page.evaluate("new Promise(done => requestAnimationFrame(() => setTimeout(done)))")


def height_of_tick(page, tick):
    return middle(page.locator(".dg-tick").filter(has_text=re.compile(f"^{tick}$")))[1]


def drag(page, start, *points):
    """The button stays down."""
    page.mouse.move(*start)
    page.mouse.down()
    for point in points:
        page.mouse.move(*point, steps=4)


def head_in_flight(stage, name):
    """Puts the playhead just after tick 0, and returns where the message's head then is."""
    stage.seek(sum(event.at == 0 for event in promised(stage.text()).events))
    head = stage.page.locator(f'.dg-head[data-name="{name}"]')
    head.hover(force=True)
    wait_for_frame(stage.page)
    return middle(head)


def test_a_student_breaks_the_generals_and_sends_the_link(person):
    traitor, harmless, harmful = "traitor:2:always_retreat", "drop:0~2.Order", "drop:3~1.Order"
    broken = f"{GENERALS}&do={harmful}&do={traitor}"
    agreement, validity = (one.title for one in protocols.get("byzantine-generals").properties[:2])
    page = person(**WIDE, permissions=["clipboard-read", "clipboard-write"])
    stage, undo, redo = Stage(page).open(f"/{GENERALS}"), *map(page.locator, ("#undo", "#redo"))
    expect(undo).to_be_disabled()
    assert set(stage.verdicts().values()) == {"holds"}

    stage.grasp("1~2.Order")
    expect(stage.action("say")).to_have_role("paragraph")
    expect(stage.action("say")).to_contain_text("only a traitor lies")
    page.keyboard.press("Escape")
    stage.seize("2")
    stage.action("traitor").click()
    stage.menu.get_by_label("Strategy").select_option("always_retreat")
    stage.after(stage.menu.get_by_role("button", name="Make it lie", exact=True).click)
    expect(stage.head("2")).to_have_attribute("data-status", "traitor")

    # Losing the traitor's own order does no harm, so the student takes it back in three ways.
    page.keyboard.press("End")
    page.keyboard.press("Escape")
    stage.arrow("0~2.Order").locator(".dg-line").hover(force=True)
    drop = page.locator(".message-controls button:visible")
    expect(drop).to_have_text("Drop")
    assert stage.after(drop.click).changes() == [harmless, traitor]
    assert stage.remove(harmless).changes() == [traitor]
    expect(page.locator("#why-panel")).to_be_focused()
    assert stage.after(undo.click).changes() == [harmless, traitor]
    assert stage.after(lambda: page.keyboard.press("Control+z")).changes() == [traitor]
    assert stage.after(lambda: choose(page, "#redo")).changes() == [harmless, traitor]
    page.keyboard.press("End")
    stage.grasp("0~2.Order", 0.3)
    assert stage.after(stage.action("undo-drop").click).changes() == [traitor]

    page.keyboard.press("End")
    stage.grasp("3~1.Order")
    expect(page.locator("#selected")).to_contain_text("Lieutenant 3 → Lieutenant 1")
    assert stage.after(stage.action("drop").click).digest() == promised(broken).digest()
    expect(redo).to_be_disabled()
    expect(page.locator("#narration")).to_contain_text(situation_of(broken)["text"])
    expect(page.locator("#situation .tone-bad").first).to_be_in_viewport(ratio=0.99)
    expect(page.locator("#budget .budget-word")).to_contain_text("does not tolerate")

    # The second click of a double click must not close the dialog that the first one opens.
    page.keyboard.press("Escape")
    dialog = page.locator("#share-dialog")
    double_click(page.locator("#share"), dialog.wait_for)
    expect(dialog.locator(".share-status")).to_contain_text("Copied")
    expect(dialog).to_be_visible()
    friend = Stage(person(**WIDE)).open(page.evaluate("navigator.clipboard.readText()"))
    assert friend.digest() == stage.digest()
    expect(friend.scrubber).to_have_value(str(stage.at()))
    expect(friend.rows()).to_have_count(2)
    expect(friend.page.locator("#account [data-sort=violation]").first).to_be_in_viewport()
    expect(friend.card(agreement)).to_be_visible()
    unfold(friend.page, "#properties-fold")
    friend.page.locator(".property", has_text=validity).click()
    expect(friend.page.locator("#selected-title")).to_have_text(validity)

    # The browser's Back undoes all changes at once, wherever the playhead has been since.
    page.keyboard.press("Escape")
    stage.seek(12)
    stage.until(lambda: stage.place()[1].startswith("e=12"))
    assert stage.after(page.go_back).text() == GENERALS
    assert stage.after(page.go_forward).changes() == [harmful, traitor]


def test_a_student_writes_the_orders_of_a_traitor(person, accessible):
    page, by_hand = person(**WIDE), "traitor:0:person"
    stage, desk = Stage(page).open(f"/{GENERALS}"), page.locator("#desk")
    honest, lies = stage.digest(), desk.locator(".desk-lie")

    # A loyal node turns with its first lie, and one Undo takes back both.
    stage.seize("0")
    stage.action("desk").click()
    assert by_hand in stage.after(desk.get_by_role("button", name="Flip all").click).changes()
    expect(lies).to_have_count(3)
    accessible(page, "#desk")
    assert stage.after(desk.get_by_role("button", name="Undo").click).digest() == honest

    cell = desk.locator('[data-key="0~2.Order value"]')
    stage.after(lambda: cell.press("ArrowDown"))
    assert stage.changes() == ["say:0~2.Order:value=retreat", by_hand]
    assert stage.digest() == promised(stage.text()).digest() != honest
    expect(cell).to_be_focused()
    expect(lies).to_contain_text("should say attack")
    stage.after(lambda: page.keyboard.press("ArrowUp"))
    expect(lies).to_have_count(0)

    face = desk.get_by_label("Lieutenant 3 hears in every message")
    assert "say:0~3.Order:nothing" in stage.after(lambda: face.select_option("nothing")).changes()
    expect(desk.locator(".desk-silent")).to_contain_text("should say attack")
    strategy = desk.locator(".desk-strategy", has_text="halves swapped")
    assert stage.after(strategy.click).changes() == ["traitor:0:split_odd"]
    expect(strategy).to_have_attribute("aria-pressed", "true")
    expect(strategy).to_be_focused()
    assert stage.after(desk.get_by_role("button", name="Tell the truth").click).changes() == [
        by_hand
    ]
    page.keyboard.press("Escape")
    expect(desk).to_be_hidden()

    # A single lie needs no desk.
    page.keyboard.press("End")
    stage.arrow("0~1.Order").press("Enter")
    stage.action("say").click()
    stage.menu.get_by_label("value").select_option("retreat")
    stage.after(stage.menu.get_by_role("button", name="Change what it says", exact=True).click)
    expect(stage.arrow("0~1.Order")).to_have_accessible_name(re.compile("retreat.*lie"))

    # A crash in the middle of the broadcast keeps the later orders from being sent.
    stage.arrow("0~1.Order").press("Enter")
    assert "crash:0@0~1.Order" in stage.after(stage.action("crash-after").click).changes()
    expect(stage.arrow("0~2.Order")).to_have_count(0)
    stage.after(page.locator("#undo").click)

    stage.head("0").press("Enter")
    page.keyboard.press("t")
    expect(lies).to_have_count(1)
    page.set_viewport_size({"width": 390, "height": 844})
    fits = """desk => {
        const { left, right } = desk.getBoundingClientRect();
        return left >= 0 && left < right && right <= 390 && desk.scrollWidth <= desk.clientWidth;
    }"""
    stage.until(lambda: desk.evaluate(fits))


def test_a_student_drags_messages_until_an_election_has_two_winners(person):
    page, name, request = person(**WIDE), "2~5.Election", "request:2:elect@0"
    stage, tag = Stage(page).open(f"/{BULLY}&do={request}"), page.locator(".dg-tag")
    calm = stage.digest()

    def undo():
        stage.after(lambda: page.keyboard.press("Control+z"))

    # At the edge a message is lost, unless Escape cancels the drag.
    start = head_in_flight(stage, name)
    edge = (middle(page.locator("#side-panel"))[0], start[1])
    drag(page, start, edge)
    expect(tag).to_have_text("dropped")
    page.keyboard.press("Escape")
    expect(tag).to_be_hidden()
    page.mouse.up()
    expect(stage.menu).to_be_hidden()
    drag(page, start, edge)
    assert stage.after(page.mouse.up).changes() == [f"drop:{name}", request]
    undo()

    (x, y), lane = head_in_flight(stage, name), middle(stage.head("5"))[0]
    drag(page, (x, y), (x + 40, y + 60), (lane, y + 60))
    page.keyboard.down("Alt")
    expect(tag).to_have_text("duplicated")
    assert stage.after(page.mouse.up).changes() == [f"copy:{name}", request]
    page.keyboard.up("Alt")
    undo()
    assert stage.digest() == calm

    # Dragging down between two lifelines makes a partition, and its edge sets the end.
    page.keyboard.press("Escape")
    page.keyboard.press("Home")
    expect(stage.scrubber).to_have_value("0")
    stage.gap("3").focus()
    wait_for_frame(page)
    x, y = middle(stage.gap("3"))
    until = min(one for one in map(int, page.locator(".dg-tick").all_text_contents()) if one > 3)
    drag(page, (x, y), (x + 20, y), (x, height_of_tick(page, until)))
    expect(tag).to_have_text(f"partition from tick 0 to {until}")
    assert {"cut:1,2,3/4,5@0", f"heal@{until}"} <= set(stage.after(page.mouse.up).changes())
    page.keyboard.press("End")
    page.locator(".dg-edge").press("Enter")
    stage.action("heal-at").click()
    stage.menu.get_by_label("Heals at tick").fill("19")
    assert "heal@19" in stage.after(lambda: page.keyboard.press("Enter")).changes()
    assert f"heal@{until}" not in stage.changes()
    assert stage.digest() == promised(stage.text()).digest()
    undo()
    undo()

    x, y = head_in_flight(stage, name)
    drag(page, (x, y), (lane, y + 20), (lane, height_of_tick(page, 9)))
    expect(tag).to_contain_text("arrives at tick 9 (+")
    delay, _ = stage.after(page.mouse.up).changes()
    expect(page.locator("#situation")).to_contain_text(re.compile("Broken|Inconsistent"))
    page.keyboard.press("End")
    expect(stage.arrow(name)).to_have_accessible_name(re.compile("delivered at tick 9$"))

    # The menu's form shows the dragged delay, refuses 0, and replaces it with another.
    stage.arrow(name).press("Enter")
    stage.action("delay").click()
    ticks = stage.menu.get_by_label("Extra delay in ticks")
    expect(ticks).to_be_focused()
    expect(ticks).to_have_value(delay.removeprefix(f"delay:{name}:"))
    ticks.fill("0")
    page.keyboard.press("Enter")
    ticks.fill("1")
    stage.after(lambda: page.keyboard.press("Enter"))
    assert stage.changes() == [f"delay:{name}:1", request]
