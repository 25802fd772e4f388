"""Nothing that a user has typed or done on the stage is lost, whatever the user does next."""

import re

import pytest
from playwright.sync_api import expect

import protocols
from tests.support.browser.slow_connection import slow_connection
from tests.support.browser.stage import Stage

PAUSED = "/raft/?n=5&seed=8&live=1&until=40#e=60"
CAPTIONED = [one for one in protocols.describe("raft")["presets"] if one.get("has_captions")]


def crashed(stage):
    return [one.split(":")[1].split("@")[0] for one in stage.changes() if one.startswith("crash:")]


def type_into(page, name, value):
    if not page.locator(f"#p-{name}").is_visible():
        page.locator("#parameters-open").click()
    page.locator(f"#p-{name}").fill(value)


@pytest.fixture
def connection(site, watch):
    with slow_connection(site.url, watch, round_trip_s=0) as relay:
        yield relay


@pytest.mark.parametrize("is_offline", [False, True])
def test_a_refused_action_does_not_take_later_ones_with_it(page, connection, is_offline):
    def refuse_s1(page_side):
        server = page_side.connect_to_server()
        page_side.on_message(lambda said: server.send(said.replace("crash:s1", "crash:s9")))

    page.route_web_socket("**/ws/", refuse_s1)
    stage = Stage(page).open(connection.url + "/raft/?n=5&seed=8&until=40#e=60")
    connection.round_trip_s = 0.5
    if is_offline:
        connection.cut()
        expect(page.locator("#connection")).to_contain_text("Your changes are sent")
    for node in ("s2", "s1", "s3", "s4"):
        stage.head(node).press("x")
    connection.restore()
    expect(page.locator("#toasts .toast-bad")).to_contain_text("the run has no such node")
    for node in ("S2", "S3", "S4"):
        expect(page.locator("#account")).to_contain_text(f"{node} is down")
    assert crashed(stage) == ["s2", "s3", "s4"]
    page.locator("#undo").click()
    stage.until(lambda: crashed(stage) == ["s2", "s3"])


def test_a_field_belongs_to_its_user_and_a_refusal_is_in_sight(page):
    stage = Stage(page).open(PAUSED)
    type_into(page, "loss", "7")
    page.keyboard.press("Escape")
    expect(page.locator("#p-loss_error")).to_be_in_viewport()
    stage.after(lambda: stage.head("s2").press("x"))
    page.locator("#undo").click()
    stage.until(lambda: not crashed(stage))
    expect(page.locator("#p-loss")).to_have_value("7")
    expect(page.locator("#p-loss_error")).to_be_attached()


def test_undo_returns_from_how_it_works_to_the_place_that_was_left(page):
    stage = Stage(page).open(
        "/raft/?n=5&seed=8&live=1&until=90&do=crash:s1@20&do=crash:s2@20&do=crash:s3@20"
        "&do=request:s5:submit:command=a@21#e=9999"
    )
    expect(page.locator("#situation")).to_contain_text("Waiting")
    count = stage.at()
    page.locator("[data-introduction]").first.dispatch_event("click")
    expect(page.locator("#watch-card")).to_contain_text("1 of")
    page.locator("#undo").click()
    expect(page.locator("#situation")).to_contain_text("Waiting")
    expect(stage.scrubber).to_have_value(str(count))


def test_back_and_forward_return_to_steps(page):
    card = page.locator("#watch-card")
    page.goto(f"/{CAPTIONED[0]['query']}#step=2")
    expect(card).to_contain_text("2 of")
    page.locator("[data-drawer=scenarios]:visible").first.click()
    page.locator("#presets").get_by_text(CAPTIONED[1]["title"], exact=True).click()
    expect(card).to_be_hidden()
    page.locator("#scenario-play").click()
    expect(card).to_contain_text("1 of")
    expect(page).to_have_url(re.compile("step=1"))
    for go, number in ((page.go_back, 2), (page.go_forward, 1)):
        go()
        expect(card).to_contain_text(f"{number} of")
        expect(card).to_be_visible()
        expect(page).to_have_url(re.compile(f"step={number}"))


def test_the_link_of_a_step_does_not_show_the_verdict_first(page):
    held = []
    page.route(re.compile(r"/watch[\w.-]*\.css"), lambda route: held.append(route))  # noqa: PLW0108 - Playwright needs a plain function
    broken = next(one for one in CAPTIONED if "mutation=" in one["query"])
    page.goto(f"/{broken['query']}#step=1", wait_until="commit")
    expect(page.locator("#situation")).to_contain_text("Broken")
    expect(page.locator(".narration")).to_have_css("opacity", "0")
    page.wait_for_timeout(600)
    assert "step=1" in page.url
    held.pop().continue_()
    expect(page.locator("#watch-card")).to_contain_text("1 of")
    expect(page.locator("#diagram")).to_have_css("opacity", "1")
