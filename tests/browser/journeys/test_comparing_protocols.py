"""The table “Which protocol?”, two of its rows side by side, and one fault in two protocols."""

import re

from playwright.sync_api import expect

from protocols import describe
from tests.support.browser.comparison import WATCH_PICTURE, expect_arrows, opened, shared_comparison
from tests.support.browser.stage import promised

CLIPBOARD = ["clipboard-read", "clipboard-write"]
PHONE = {"width": 390, "height": 844}
FITS = "document.documentElement.scrollWidth <= innerWidth"
TICK_PLACES = """side => Object.fromEntries([...document.querySelectorAll(
    `#${side} .dg-tick`)].map(tick => [tick.textContent, tick.getAttribute("y")]))"""


def cell(page, slug, column):
    return page.locator(f"#{slug} [data-column={column}] a:visible")


def look(accident):
    """Where to look when this happens to Raft."""
    return next(one["look"] for one in describe("raft")["accidents"] if one["name"] == accident)


def test_an_engineer_chooses_between_pbft_and_hotstuff(person, accessible):
    page = person(permissions=CLIPBOARD)
    page.goto("/compare/#pbft,zap")
    expect(page.get_by_role("alert")).to_contain_text("no protocol “zap”")
    expect(page.get_by_role("checkbox", name="PBFT")).to_be_checked()
    headline = page.locator("#explanation-headline")
    cell(page, "hotstuff", "messages").hover()
    expect(headline).to_contain_text("HotStuff sends 18 messages")
    expect(page.locator("#explanation-picture svg")).to_be_visible()
    page.get_by_role("radio", name="2").check()
    expect(headline).to_contain_text("HotStuff sends 36 messages")
    cell(page, "hotstuff", "messages").press("ArrowUp")
    expect(headline).to_contain_text("Casper FFG sends 96")
    page.get_by_role("checkbox", name="HotStuff").check()
    accessible(page)
    words, table = shared_comparison(page)
    assert "3 84 42 HotStuff" in words and "Tendermint" not in words
    assert table.endswith("/?f=2#pbft,hotstuff")

    page.get_by_role("button", name="Open side by side").click()
    expect(page.locator("h1")).to_have_text("PBFT needs fewer delays, HotStuff fewer messages")
    expect_arrows(page, 84, 36)
    page.get_by_role("radio", name="1").check()
    expect_arrows(page, 24, 18)
    accessible(page)
    page.get_by_role("slider").press("ArrowLeft")
    expect(page.get_by_text("Replica 0 commits first.")).to_be_hidden()
    words, link = shared_comparison(page)
    assert "All 4 replicas commit." in words and "Replica 0 commits first." not in words
    page.get_by_role("slider").press("Home")
    page.goto(link)
    expect(page.locator("#delay-words")).to_have_text("Message delay 5 of 6")
    page.get_by_role("button", name="Play both").click()
    expect(page.get_by_text("Replica 0 commits first.")).to_be_visible()

    page.get_by_role("radio", name="Leader crashes").check()
    page.get_by_role("button", name="HotStuff").click()
    page.get_by_role("link", name="Nakamoto").click()
    expect(page).to_have_url(re.compile(r"/compare/pbft/nakamoto/\?workload=leader&f=1$"))
    expect_arrows(page, 12, 0)
    page.get_by_role("button", name="Share").click()
    page.get_by_role("button", name="Copy picture and link").click()
    expect(page.get_by_role("dialog")).to_contain_text("Picture and link copied.")
    types = page.evaluate("navigator.clipboard.read().then(([item]) => item.types)")
    assert sorted(types) == ["image/png", "text/html", "text/plain"]
    accessible(page, ".share-comparison")

    # A colleague opens the table's link on a phone, where a tap explains a cell.
    phone = person(viewport=PHONE, has_touch=True)
    phone.goto(table)
    expect(phone.locator("#chosen")).to_have_text("PBFT and HotStuff are chosen.")
    cell(phone, "hotstuff", "progress").tap()
    expect(phone.locator("#explanation")).to_contain_text("rotating leaders")
    assert phone.evaluate(FITS)
    phone.get_by_role("link", name="Open this run").tap()
    expect(phone).to_have_url(re.compile(r"/hotstuff/\?n=7.*crash"))


def test_a_student_gives_raft_and_paxos_the_same_faults(person, accessible, watch):
    page = person(reduced_motion="reduce", permissions=CLIPBOARD)
    place, changes = page.locator("#place"), page.locator("#changes-list li")
    opened(page, "/compare/raft/paxos/")
    expect(page.locator("#look")).to_have_text(look("leader-dies"))
    expect(place).to_contain_text("Tick 23 of")
    raft = promised(page.locator("#pair").get_attribute("data-left"))
    [now] = [raft.tell(seq) for seq, event in enumerate(raft.events) if event.at == 23]
    expect(page.locator("#left-say")).to_have_text(now)
    accessible(page)
    left, right = (page.evaluate(TICK_PLACES, side) for side in ("left", "right"))
    in_both = left.keys() & right.keys()
    assert len(in_both) > 3 and all(left[tick] == right[tick] for tick in in_both)

    page.evaluate(WATCH_PICTURE)
    words, link = shared_comparison(page)
    assert link == page.evaluate("navigator.clipboard.readText()") and link.endswith("#t=23")
    assert words.partition("Tick 23 of")[0].split().count("crashes") >= 2
    assert [part["ticks"][0] for part in page.evaluate("parts")] == [0, 0]
    assert max(tick for part in page.evaluate("parts") for tick in part["ticks"]) == 23

    # One playhead moves both diagrams and both state views, whose cells lead to their arrows.
    stored = page.locator('#left-views [data-group="cell s2/1"]').get_by_role("button", name="1a")
    accepted = page.locator('#right-views [data-group$="/a1"]').get_by_role("button", name="x")
    expect(accepted).to_be_visible()
    stored.click()
    arrow = page.locator('#left .dg-arrow[data-name="s1~s2.AppendEntries.2"]')
    expect(arrow).to_have_attribute("data-chosen", "true")
    page.keyboard.press("Home")
    expect(page.locator("#step-back")).to_be_disabled()
    expect(stored.or_(accepted)).to_have_count(0)

    # A change that does not reach the server is no step for Undo.
    watch.allow("Failed to load resource|Failed to fetch")
    page.select_option("#accident", "rivals")
    expect(page.locator("#look")).to_have_text(look("rivals"))
    page.route(re.compile("accident=none"), lambda route: route.abort(), times=1)
    page.select_option("#accident", "none")
    page.locator(".toast-bad").get_by_role("button", name="Dismiss").click()
    expect(page.locator("#accident")).to_have_value("rivals")
    page.locator("#undo").click()
    expect(page.locator("#look")).to_have_text(look("leader-dies"))

    # A narrow window shows one diagram at a time.
    page.set_viewport_size(PHONE)
    page.locator('[data-show="right"]').click()
    expect(page.locator("#right-picture")).to_be_visible()
    expect(page.locator("#left-picture")).to_be_hidden()
    assert page.evaluate(FITS)

    # Where both protocols have a node, its crash goes to both. A dropped message belongs to one.
    page.set_viewport_size({"width": 1280, "height": 720})
    opened(page, "/compare/choreography/durable-execution/?accident=none#t=3")
    page.locator('#right .dg-node[data-id="payment"]').click()
    page.locator('#menu [data-action="crash"]').click()
    expect(changes).to_contain_text(["Both"])
    for side in ("left", "right"):
        expect(page.locator(f"#{side} [data-kind='node-crashed']")).to_have_count(1)
    page.locator('#left .dg-arrow[data-name="customer~order.PlaceOrder"]').press("Enter")
    page.locator('#menu [data-action="drop"]').click()
    expect(changes).to_contain_text(["Both", "Choreography only"])
    expect(page).to_have_url(re.compile("left.do=drop:customer%7Eorder.PlaceOrder"))
    for count in (1, 0):
        changes.last.get_by_role("button").click()
        expect(changes).to_have_count(count)
    page.keyboard.press("End")
    page.select_option("#accident", "payment-result-lost")
    expect(page.locator("#pair")).to_have_attribute("data-accident", "payment-result-lost")
    for what, both in [
        ("Shipping Service", ["^not shipped", "^shipped"]),
        ("Termination", ["broken", "holds"]),
    ]:
        row = page.locator("#differs tr").filter(has=page.get_by_role("rowheader", name=what))
        expect(row.first.locator("td")).to_have_text([re.compile(one) for one in both])
