"""Users add their own actions to a live run, one after the other."""

import re

from playwright.sync_api import expect

from protocols import describe
from tests.support.browser.double_click import double_click
from tests.support.browser.live import changes
from tests.support.browser.slow_connection import slow_connection
from tests.support.browser.stage import Stage, choose

STILL = {"viewport": {"width": 1366, "height": 768}, "reduced_motion": "reduce"}


def crashed(interventions):
    return sorted(re.findall(r"crash:(\w+)@", " ".join(interventions)))


def test_a_student_solves_the_telephone_puzzle(person):
    page = person(**STILL)
    stage, situation = (
        Stage(page).open(f"/{describe('gossip')['free_play']}"),
        page.locator("#situation"),
    )

    stage.after(page.get_by_role("button", name="Make the calls yourself").click)
    expect(situation).to_contain_text("every secret in 6 calls")

    # The keyboard reaches a call among the caller's buttons.
    stage.head("4").press("Enter")
    page.keyboard.press("ArrowDown")
    expect(page.get_by_role("button", name="Call Person 0")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page).to_have_url(re.compile("do=request:4:call:to=0@"))
    expect(situation).to_contain_text("After 1 call")
    page.keyboard.press("Escape")

    # With the mouse a call takes two clicks.
    for made, call in enumerate(["01", "23", "02", "13", "04"], 2):
        for head in map(stage.head, call):
            head.click()
        expect(situation).to_contain_text(f"fter {made} calls")
    expect(situation).to_contain_text("the fewest possible")

    page.locator("#undo").click()
    expect(situation).to_contain_text("After 5 calls")
    stage.settle().after(page.get_by_role("button", name="Show a best solution").click)
    page.keyboard.press("End")
    expect(situation).to_contain_text("every secret after 6 calls")


def test_an_impatient_user_on_a_slow_connection_loses_no_action(person, site, watch):
    page = person(viewport=STILL["viewport"])
    stage, seed = Stage(page), page.locator("#p-seed")

    def simulated(text, down):
        stage.until(lambda: text in stage.text() and crashed(stage.changes()) == down)

    with slow_connection(site.url, watch, round_trip_s=0) as connection:
        stage.open(f"{connection.url}/{describe('paxos')['free_play']}")
        expect(page.locator("#situation")).to_contain_text("learned")
        page.locator("#parameters-open").click()

        # Parley adds a request to the crash while the seed still waits for the server's verdict.
        verdicts = []
        page.route("**/parameters/*", lambda route: verdicts.append(route))  # noqa: PLW0108 - Playwright needs a plain function
        connection.round_trip_s = 2
        stage.head("a1").press("x")
        seed.fill("123")
        seed.press("Enter")
        stage.until(lambda: page.url.count("request:") == 2)
        # The page writes its address twice in one task, and `page.url` may still be the first.
        assert "seed=123" in page.evaluate("location.href")
        connection.round_trip_s = 0.3
        page.emulate_media(reduced_motion="reduce")
        stage.until(lambda: verdicts)
        verdicts.pop().continue_()
        page.unroute("**/parameters/*")
        simulated("seed=123", ["a1"])

        # A crash right after typing applies after the parameter, so Undo leaves the parameter.
        seed.fill("124")
        stage.head("a2").press("x")
        simulated("seed=124", ["a1", "a2"])
        expect(page.locator("#lost-changes")).to_be_hidden()
        page.locator("#undo").click()
        simulated("seed=124", ["a1"])

        expect(seed).to_be_hidden()
        page.locator("#parameters-open").click()
        connection.cut()
        expect(page.locator("#connection")).to_contain_text("Your changes are sent")
        stage.head("a3").press("x")
        seed.fill("125")
        seed.press("Enter")
        connection.restore()
        simulated("seed=125", ["a1", "a3"])
        expect(seed).to_have_value("125")
        page.keyboard.press("Escape")

        # “Clear faults” and Undo also count a fault that has no answer yet.
        stage.head("a2").press("x")
        choose(page, "#clear-faults")
        simulated("seed=125", [])
        page.locator("#undo").click()
        simulated("seed=125", ["a1", "a2", "a3"])

        # A reload shows what the user has asked for, although the server never heard of it.
        connection.cut()
        page.locator("#undo").click()
        stage.until(lambda: crashed(changes(page)) == ["a1", "a3"])
        connection.round_trip_s = 0
        connection.restore()
        page.reload()
        expect(stage.rows().first).to_be_attached()
        expect(page.locator("#why-panel:not([aria-busy])")).to_be_attached()
        page.keyboard.press("End")
        down = page.locator('.dg-node[data-status="down"]')
        expect(down).to_have_count(2)

        # The second click of a double click on “Crash” does not press “Restart”.
        restart = page.locator('#diagram [data-node="a2"]').get_by_text("Restart")
        double_click(page.locator("#diagram [data-control=crash][data-node=a2]"), restart.wait_for)
        stage.head("p2").press("x")
        expect(down).to_have_count(4)
        expect(page).to_have_url(re.compile("seed=125"))
        expect(page).not_to_have_url(re.compile("recover:"))
        page.close()
