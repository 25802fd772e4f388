"""The stage while a run plays, frames are late or the server fails."""

import json
import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

import protocols
from tests.support.browser.profiles import Profiles
from tests.support.browser.saved_pages import preset_link
from tests.support.browser.stage import LONGEST_S, Stage, is_last_frame, promised
from tests.support.browser.wire import Wire
from tests.support.variants import in_long_soak

RUN = (
    "byzantine-generals/?n=4&m=1&order=attack&seed=1&do=drop:2~1.Order&do=traitor:3:always_retreat"
)
RUNNING = "document.getAnimations().filter(one => one.playState === 'running').length"
FIGURE_8 = preset_link("raft", "figure-8")
BULLY = "bully/?n=5&seed=1"
WINDOWS = {"laptop": {"width": 1366, "height": 768}, "phone": {"width": 360, "height": 640}}


def test_a_live_band_counts_up_in_place_and_a_heartbeat_below_it_can_be_dropped(page: Page):
    run = "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=40"
    stage = Stage(page).open(f"/{run}#e={len(promised(run).events)}")
    band = page.locator(".dg-fold").last
    expect(band).to_contain_text("ticks 9–3")
    place = band.bounding_box()
    page.locator("#play").click()
    expect(band).to_contain_text(re.compile("ticks 9–4[3-9]"), timeout=LONGEST_S * 1_000)
    page.locator("#play").click()
    assert band.bounding_box() == place
    page.locator(".dg-arrow").last.focus()
    page.keyboard.press("Enter")
    stage.after(stage.action("drop").click)
    assert stage.changes()[0].startswith("drop:")


def test_end_goes_to_the_end_of_a_run_that_is_still_arriving(page: Page):
    wire = Wire(page, holds_after_first_frame=True)
    page.goto("/gossip/?n=14&mode=push#e=0")
    expect(page.locator(".mp-node")).to_have_count(14)
    page.keyboard.press("End")
    assert " of " not in page.locator("#place").inner_text()
    wire.release()
    expect(page.locator(".mp-node[data-filled]")).to_have_count(14)
    assert Stage(page).at() == len(promised("gossip/?n=14&mode=push").events)


@pytest.fixture
def stage(page: Page) -> Stage:
    return Stage(page).open(f"/{RUN}")


def test_nothing_moves_while_paused(stage: Stage):
    page = stage.page
    cdp = page.context.new_cdp_session(page)
    cdp.send("Performance.enable")
    press = page.keyboard.press
    press("Home")
    press("Space")
    stage.until(lambda: page.evaluate(RUNNING) > 0 and stage.at() > 6)
    press("Space")
    stage.until(lambda: page.evaluate(RUNNING) == 0)
    # If the last tick has added a line to the account, that list scrolls in the next frames.
    page.evaluate(
        """async () => {
            for (let left = 5; left > 0; left -= 1) await new Promise(requestAnimationFrame);
            window.asked = 0;
            const frame = window.requestAnimationFrame;
            window.requestAnimationFrame = (act) => { window.asked += 1; return frame(act); };
        }"""
    )
    before, here = layouts(cdp), stage.at()
    page.wait_for_timeout(400)  # time in which nothing must happen
    assert page.evaluate("window.asked") == 0
    assert page.evaluate(RUNNING) == 0
    assert stage.at() == here
    assert layouts(cdp) - before <= 1


def layouts(cdp: Any) -> float:
    found = cdp.send("Performance.getMetrics")["metrics"]
    return next(one["value"] for one in found if one["name"] == "LayoutCount")


@pytest.mark.parametrize("by", ["mouse", *in_long_soak("key")])
def test_a_click_counts_though_the_run_goes_on_meanwhile(stage: Stage, by: str):
    """What is being pressed is not drawn anew before it is let go."""
    page = stage.page
    press, let_go = {
        "mouse": (page.mouse.down, page.mouse.up),
        "key": (lambda: page.keyboard.down("Space"), lambda: page.keyboard.up("Space")),
    }[by]
    stage.seek(19)
    page.locator("#step-on").click()  # the first step moves the reason to the top of the panel
    page.click("#why-fold > summary")
    why = page.locator("#why")
    step = why.locator(".step").first
    step.hover()
    step.focus()
    press()
    before = why.inner_text()
    page.keyboard.press("ArrowRight")
    expect(stage.scrubber).to_have_value("21")
    assert why.inner_text() == before
    let_go()
    expect(page.locator("#selected")).to_be_visible()


def test_what_a_tap_does_is_drawn_at_once(person: Callable[..., Page]):
    """What acts on it then, as a focus does, finds what is new."""
    stage = Stage(person(has_touch=True)).open("/two-phase-commit/")
    page = stage.after(stage.page.locator("#way-out").tap).page
    page.keyboard.press("g")
    page.evaluate("""addEventListener("click", () => {
      window.drawn = document.querySelector('[data-key="Original"]').ariaPressed;
    })""")
    page.locator("#next-step").get_by_role("button", name="Original").tap()
    page.wait_for_function("window.drawn === 'true'", timeout=2_000)


def crash(stage, node):
    return stage.after(stage.page.locator(f'.node-control[data-node="{node}"]').first.click)


def test_the_first_click_is_answered_up_to_its_effect_and_loads_no_locale(person):
    """Later events and the browser's data for languages would each delay the picture."""
    stage = Stage(person(viewport=WINDOWS["laptop"], reduced_motion="reduce"))
    traces = []
    stage.page.add_init_script("Number.prototype.toLocaleString = null")
    stage.page.on("websocket", lambda socket: socket.on("framereceived", note_trace))

    def note_trace(text):
        traces.extend([json.loads(text)["trace"]] if '"trace"' in text else [])

    stage.open("/pbft/")
    crash(stage, "2")
    events = next(one for one in traces if one.get("until"))["events"]
    (crashed,) = (one for one in events if one["kind"] == "node-crashed")
    assert events[-1]["at"] == crashed["at"]


def test_the_account_of_an_earlier_tick_is_not_shown_as_the_present(page):
    sockets, frames = [], []

    def hold_back(socket):
        sockets.append(socket)
        socket.connect_to_server().on_message(
            lambda text: frames.append(text) if '"trace"' in text else socket.send(text)
        )

    def has_all():
        trace = frames and json.loads(frames[-1]).get("trace")
        return trace and is_last_frame(trace)

    page.route_web_socket(re.compile("/ws/$"), hold_back)
    page.goto(f"/{FIGURE_8}")
    Stage(page).until(has_all)
    last_events = next(at for at, one in enumerate(frames) if '"done":true' in one)
    for one in frames[: last_events + 1]:
        sockets[-1].send(one)
    expect(page.locator("#account-lines")).to_have_css("opacity", "0")
    for one in frames[last_events + 1 :]:
        sockets[-1].send(one)
    expect(page.locator("#account-lines")).to_have_css("opacity", "1")


def test_a_second_change_counts_while_the_first_is_unanswered(page: Page):
    stage = Stage(page).open("/bully/?n=5&seed=3")
    page.locator("#parameters-open").click()
    page.route(lambda url: "seed=8" in url and "net=2-4" not in url, lambda _: None)
    for field, value in (("#p-seed", "8"), ("#p-net", "2-4")):
        page.locator(field).fill(value)
        page.locator(field).press("Enter")
    expect(page).to_have_url(re.compile("seed=8&net=2-4"))
    assert stage.digest() == promised(stage.text()).digest()


@pytest.mark.parametrize("scheme", ["light", *in_long_soak("dark")])
def test_a_silent_server_shows_lifelines_and_a_full_one_says_when_it_tries_again(
    scheme: str,
    profile: Profiles,
    accessible: Callable[[Page], None],
):
    page = profile(color_scheme=scheme, reduced_motion="reduce").new_page()
    doors: list[WebSocketRoute] = []
    page.route_web_socket("**/ws/", lambda door: doors.append(door))  # noqa: PLW0108
    page.goto(f"/{BULLY}")
    expect(page.locator("#loading")).to_be_visible()
    expect(page.locator(".skeleton i")).to_have_count(5)
    doors[-1].close(code=4503)
    banner = page.locator("#connection")
    expect(banner).to_contain_text("The server is full")
    expect(banner).to_contain_text(re.compile(r"Trying again in \d+ s"))
    accessible(page)
    before = len(doors)
    banner.get_by_role("button").click()
    page.wait_for_timeout(50)
    assert len(doors) == before + 1


def test_a_fault_of_ours_stays_with_the_line_that_shows_it_again(
    profile: Profiles, accessible: Callable[[Page], None]
):
    page = profile().new_page()
    fault = {"revision": 1, "sentence": "The run broke at tick 7.", "scenario": BULLY}

    def answer(door: WebSocketRoute) -> None:
        door.on_message(lambda _: door.send(json.dumps({"error": fault})))

    page.route_web_socket("**/ws/", answer)
    page.goto(f"/{BULLY}")
    notice = page.locator("#fault")
    expect(notice).to_contain_text("The run broke at tick 7.")
    expect(notice.locator("code")).to_have_text(f"parley run '{BULLY}'")
    expect(page.locator("#loading")).to_be_hidden()
    accessible(page)
    notice.get_by_role("button", name="Dismiss").click()
    expect(notice).to_be_hidden()


def free_play(page, slug):
    return Stage(page).open(f"/{protocols.describe(slug)['free_play']}")


def test_a_long_run_pauses_while_a_dropped_message_and_its_resend_are_in_sight(person):
    page = person(viewport=WINDOWS["laptop"])
    stage = free_play(page, "coffee-shop")
    name = "payment~server.ActivityCompleted"
    page.locator("#speed").select_option("8")
    expect(page.locator("#play")).to_have_attribute("data-at-rest", "", timeout=30_000)
    page.locator(".dg-scroll").evaluate("(box) => box.scrollTo(0, 0)")
    stage.grasp(name)
    stage.action("drop").click()
    expect(stage.arrow("payment~server.ActivityCompleted.2")).to_be_visible(timeout=30_000)
    expect(page.locator("#play")).to_contain_text("Play")
    expect(page.locator("#play")).not_to_have_attribute("data-at-rest", "")
    expect(stage.arrow(name)).to_be_in_viewport()
