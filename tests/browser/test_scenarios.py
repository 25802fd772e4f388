"""A scenario explains itself on a card, and goes on as free play at the first action."""

import json
import re

import pytest
from playwright.sync_api import expect

from protocols import describe
from tests.support.browser.saved_pages import preset_link
from tests.support.browser.stage import Stage, is_last_frame, promised, situation_of

FIGURE_8 = preset_link("raft", "figure-8")


@pytest.fixture
def stage(person):
    return Stage(person(viewport={"width": 1366, "height": 768}, reduced_motion="reduce"))


def crash(stage, node):
    return stage.after(stage.page.locator(f'.node-control[data-node="{node}"]').first.click)


def test_figure_8_goes_on_to_the_next_leader_and_one_undo_returns(stage):
    page = stage.open(f"/{FIGURE_8}").page
    count = sum(one.at <= 57 for one in promised(FIGURE_8).events)
    stage.seek(count)
    assert "live=1" in crash(stage, "s5").text()
    expect(page.locator("#situation")).to_contain_text("S2 leads term 6")
    expect(page.locator("#scenario-text")).to_contain_text("You changed this scenario at tick 58")
    expect(stage.ghosts()).to_have_count(0)
    assert stage.after(page.locator("#undo").click).text() == FIGURE_8
    assert stage.at() == count


def test_the_first_click_is_answered_up_to_its_effect_and_loads_no_locale(stage):
    """Later events and the browser's data for languages would each delay the picture."""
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


def test_the_account_stops_at_the_playhead_and_a_hidden_future_is_not_told(stage):
    page = stage.open(f"/{FIGURE_8}").page
    told, rows = "#next-fault:visible, #scenario-text:visible", "#account-lines [data-changes]"
    expect(page.locator(rows)).to_have_count(3)
    for count in (0, 2):
        page.keyboard.press("s")
        expect(page.locator(told)).to_have_count(count)
    page.get_by_role("button", name="Next: S1 crashes at tick 46").click()
    expect(page.locator(rows)).to_have_count(4)


def test_the_own_fault_stays_highlighted_and_the_way_back_outlasts_a_reload(stage):
    page = crash(stage.open(f"/{FIGURE_8}"), "s4").page
    expect(page.locator('#account-lines [data-changes~="crash:s1@46"]')).to_be_attached()
    expect(stage.row("crash:s4@45")).to_have_attribute("data-newest", "row")
    page.reload()
    page.get_by_role("button", name="Back to the scenario").click()
    expect(page.locator("#place")).to_contain_text("Tick 44 of")


def test_a_timer_that_the_user_has_moved_can_be_removed(stage):
    stage.open(f"/{FIGURE_8}").seize("s2")
    before = stage.changes()
    stage.after(stage.menu.get_by_role("button", name="Trigger the").first.click)
    stage.page.keyboard.press("Escape")
    remove = stage.page.locator('[data-sort="timing"] > .button')
    assert stage.after(lambda: remove.press("Enter")).changes() == before


@pytest.mark.parametrize("slug", ["two-phase-commit", "coffee-shop"])
def test_the_suggested_change_has_one_button_and_keeps_the_end(stage, slug):
    preset, page = describe(slug)["presets"][0], stage.open(f"/{slug}/").page
    button = page.locator("#suggested-change:visible, #way-out:visible")
    expect(button).to_have_text([preset["action"]["label"]])
    assert stage.after(button.click).text() == preset["action"]["query"]
    original = situation_of(preset["query"])["text"]
    expect(page.locator("#narrated")).to_have_text(f"Original: {original}")
    expect(page.locator("#scenario-text")).to_contain_text(preset["hint"])
    expect(stage.ghosts()).to_have_count(0)


def test_the_parameter_that_allows_requests_is_offered(stage):
    page = stage.open("/tendermint/").page
    assert "endless=1" in stage.after(page.locator("#allow-requests").click).text()
    expect(page.locator("#usual-request")).to_be_visible()
    expect(page.locator("#scenario-back")).to_be_visible()


def test_a_challenge_opens_at_its_start_and_plays_on_when_it_is_solved(stage):
    challenges = describe("two-phase-commit")["challenges"]
    link = next(one["link"] for one in challenges if one["title"].startswith("Block a participant"))
    page = stage.open(f"/{link}").page
    expect(page.locator("#challenge")).to_be_visible()
    expect(page.locator("#place")).to_have_text(re.compile("^Tick 0 of"))
    assert "live=1" not in crash(stage, "c").text()
    expect(page.locator("#situation")).to_contain_text("Broken")


def test_a_crash_with_the_playhead_in_a_fold_continues_the_scenario(stage):
    stage.open(f"/{preset_link('paxos', 'duel')}").seek(134)
    crash(stage, "p2")
    expect(stage.head("p2")).to_have_attribute("data-status", "down")
    expect(stage.page.locator("#undo")).to_be_enabled()


@pytest.mark.parametrize("name", ["paxos:twin-acceptor", "streamlet:finalises-third"])
def test_the_first_cause_is_in_sight_beside_many_faults(stage, name):
    stage.open(f"/{preset_link(*name.split(':'))}")
    first = stage.page.locator('#account-lines > [data-sort="fault"]').first
    expect(first).to_have_attribute("data-needed", "")
    expect(first).to_be_in_viewport(ratio=0.9)
    expect(first).to_have_css("opacity", "1")


def test_a_traitor_that_has_not_lied_says_so_in_a_crowded_account(stage):
    link = preset_link("suzuki-kasami", "looks-not-back")
    stage.open(f"/{link}").seek(sum(one.at <= 1 for one in promised(link).events))
    stage.after(stage.switch("1").click)
    expect(stage.page.locator("#account-lines").get_by_text("It has not lied.")).to_be_visible()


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
