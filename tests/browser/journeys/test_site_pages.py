"""The front page with its search, and the pages that list what there is to learn."""

import re

from playwright.sync_api import expect

from playground.features.pages.tour_list import FAILURES
from protocols import catalogue
from tests.support.browser.bundles import module_counts, requested_scripts

CONTROLS = "a[href], button, input, select"
CONTROLS_MAX = 29
ON_FIRST_SCREEN = """all => all.filter(one => {
    const { top, bottom } = one.getBoundingClientRect();
    return one.checkVisibility() && bottom > 0 && top < innerHeight;
}).length"""
NOTE_PLAYING = """setInterval(() => document.querySelector("#demo iframe")?.contentDocument
    ?.querySelector("#play[aria-label=Pause]")?.setAttribute("data-played", ""), 100)"""
"""an init script: the demonstration is so short that a look at its button could miss it"""


def test_a_visitor_tries_the_demonstration_and_searches_for_a_scenario(person, accessible, watch):
    page = person(
        viewport={"width": 1440, "height": 900}, permissions=["clipboard-read", "clipboard-write"]
    )
    sockets, scripts = [], requested_scripts(page)
    page.on("websocket", lambda socket: sockets.append(socket.url))
    page.add_init_script(NOTE_PLAYING)
    page.goto("/")
    demo = page.frame_locator("#demo iframe")
    expect(demo.locator("#play")).to_have_attribute("data-played", "")
    expect(demo.locator(".dg-arrow")).to_have_count(9)
    expect(page.locator(".featured")).to_be_in_viewport(ratio=0.99)
    inside = demo.locator(".node-controls > *, .transport :is(button, input)")
    counts = [one.evaluate_all(ON_FIRST_SCREEN) for one in (page.locator(CONTROLS), inside)]
    assert sum(counts) <= CONTROLS_MAX
    assert "js/pages/catalogue.js" in module_counts(scripts)
    assert "js/diagram/diagram.js" not in module_counts(scripts)

    # The demonstration connects only when the visitor acts.
    assert sockets == []
    demo.get_by_role("switch", name="Lieutenant 3").click()
    expect(page.locator("#open-demo")).to_have_attribute("href", re.compile("do=traitor:3"))
    assert len(sockets) == 1
    demo.get_by_role("button", name="Share").click()
    expect(page.locator("#demo-note")).to_contain_text("Link copied")
    assert "do=traitor:3" in page.evaluate("navigator.clipboard.readText()")
    page.locator("#theme").dblclick()
    expect(demo.locator("html")).to_have_css("color-scheme", "dark")

    # The first search does not reach the server, and Enter repeats it.
    watch.allow("ERR_FAILED|Failed to fetch")
    field, heading = page.get_by_role("searchbox"), page.locator("#protocols h2").first
    page.route(re.compile("q=double"), lambda route: route.abort(), times=1)
    field.fill("double charge")
    expect(heading).to_contain_text("The search failed")
    field.press("Enter")
    expect(page.locator("#announcement")).to_contain_text("scenarios for “double charge”")
    expect(page.locator("#scenarios .card").first).to_contain_text("Broken:")
    expect(page.locator(".family")).to_have_count(0)
    expect(field).to_be_focused()
    expect(page).to_have_url("/?q=double+charge")
    page.get_by_role("link", name="Clear the search").click()
    expect(page.locator(".family li")).to_have_count(len(catalogue()))
    page.go_back()
    expect(field).to_have_value("double charge")
    expect(heading).to_contain_text("“double charge”")
    assert len(scripts) == len(set(scripts)), "the search loaded the page again"

    field.fill("paxso")
    page.locator("#nothing").get_by_role("link", name="paxos").click()
    expect(page.locator("#protocols")).to_be_focused()
    expect(heading).to_contain_text("“paxos”")
    field.fill("can raft have two leaders during a network split")
    expect(heading).to_contain_text("The nearest scenarios for “can raft")
    accessible(page, "#protocols")
    page.locator("#scenarios .card").first.click()
    expect(page).to_have_url(re.compile("/raft/.*do=cut:"))
    assert page.context.cookies() == []


def test_a_student_with_a_phone_finds_what_to_learn_next(person, accessible, watch):
    page = person(viewport={"width": 390, "height": 844}, reduced_motion="reduce", has_touch=True)
    page.goto("/learn/raft-election/10")
    expect(page.locator("#tour-next")).to_have_text("Next tour")
    page.locator("#tour-following").tap()
    expect(page.locator("#tour-place")).to_have_text("1 of 10")

    page.goto("/learn/")
    expect(page.locator("#crashes [data-count=tour]")).to_contain_text("1 of ")
    expect(page.locator("[data-offered]")).to_contain_text("Raft 2")
    failures = page.locator("#failures [data-tour]:visible")
    expect(failures).to_have_count(3)
    page.get_by_role("link", name="more tours").press("Enter")
    expect(failures).to_have_count(len(FAILURES))
    accessible(page)
    page.locator("#crashes").get_by_role("link", name="coding exercises").tap()
    expect(page.locator("[data-item]:visible")).to_contain_text(["Grant a vote", "Commit an entry"])

    # The filter of the glossary does not hide the term that a link names.
    page.goto("/glossary/?q=heartbeat#quorum")
    expect(page.locator("#quorum")).to_be_in_viewport()
    expect(page.locator("#heartbeat")).to_be_visible()
    expect(page.locator("#majority")).to_be_hidden()
    accessible(page)

    # An address that does not exist leads to the front page, which offers the unfinished tour.
    watch.allow("status of 404")
    assert page.goto("/learn/no-such-tour/1").status == 404
    page.get_by_role("link", name="Search", exact=True).tap()
    expect(page.locator("#query")).to_be_focused()
    expect(page.get_by_role("link", name="Start the first tour")).to_have_count(0)
    demo = page.frame_locator("#demo iframe")
    page.locator("#demo").scroll_into_view_if_needed()
    expect(demo.locator(".dg-arrow")).to_have_count(9)
    expect(demo.locator("#play")).not_to_have_text("Pause")
    demo.locator(".dg-arrow").last.tap(force=True)
    demo.get_by_role("button", name="Drop").tap()
    expect(page.locator("#open-demo")).to_have_attribute("href", re.compile("do=drop:"))

    page.get_by_role("link", name="Privacy").press("Enter")
    expect(page.get_by_role("main")).to_contain_text("how far you have come in each tour")
    accessible(page)
    page.goto("/write/")
    expect(page.get_by_role("link", name="Open the editor")).to_have_attribute("href", "/new/")
    assert page.context.cookies() == []
