"""Actions and controls that only some protocols or runs have."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

import protocols
from tests.support.browser.profiles import Profiles
from tests.support.browser.stage import Stage, promised

OVERFLOWING = """bar => [...bar.querySelectorAll(".free-play button")].filter((one) => {
  const { right, bottom } = one.getBoundingClientRect();
  return one.scrollWidth > one.clientWidth || one.scrollHeight > one.clientHeight
    || right > innerWidth || bottom > innerHeight;
}).map((one) => one.textContent)"""
COMMIT = "/three-phase-commit/?live=1&until=20#e=999"
SEARCH_MS = 40_000
"""milliseconds to wait for a search on a busy machine"""
TWIN = "do=twin:s2:s1/s3@30"
S1_LEADS = "/raft/?n=3&until=400&do=fire:s1.election@2"
ALL_CRASH = "tendermint/?" + "&".join(f"do=crash:{node}@2" for node in range(4))


@pytest.fixture
def opened(page: Page) -> Callable[[str], Stage]:
    def make(text: str) -> Stage:
        page.emulate_media(reduced_motion="reduce")  # an action then jumps to its consequence
        return Stage(page).open(f"/{text}")

    return make


def made(stage: Stage, added: str) -> None:
    """The change is in the link, in the list, and the run is the kernel's."""
    assert added in stage.changes()
    assert stage.digest() == promised(stage.text()).digest()
    stage.until(lambda: sorted(stage.listed()) == stage.changes())


def test_power_loss_empty_disk_and_clock(opened: Callable[[str], Stage]):
    stage = opened("raft-kv/?clients=1&until=30&do=request:s1:campaign@2")
    stage.seek(sum(event.at <= 6 for event in promised(stage.text()).events) - 1)
    stage.page.locator("#step-on").click()  # after a step, a fault does not start play
    stage.seize("s2")
    stage.after(stage.action("powerloss").click)
    stage.until(lambda: "request:c1:write:value=a@8" in stage.changes())  # the system was idle
    made(stage, "powerloss:s2@7")
    expect(stage.head("s2")).to_have_accessible_name(re.compile("no power since tick 7"))
    stage.seize("s3")
    stage.action("clock").click()
    stage.after(stage.menu.locator("[type=submit]").click)
    made(stage, "clock:s3:25@9")
    expect(stage.head("s3")).to_have_accessible_name(re.compile("clock at 25"))
    stage.seize("s2")
    stage.after(stage.action("wipe").click)
    made(stage, "wipe:s2@10")
    expect(stage.head("s2")).to_have_attribute("data-status", "up")
    expect(stage.head("s2")).to_contain_text("term 0")


def free_play_at(page: Page, slug: str, at: int) -> Stage:
    scenario = protocols.parse(protocols.describe(slug)["free_play"])._replace(until=at + 30)
    stage = Stage(page).open(f"/{scenario.text}#e=0")
    seek_tick(stage, at)
    return stage


def seek_tick(stage: Stage, at: int) -> None:
    stage.seek(sum(event.at <= at for event in promised(stage.text()).events))


@pytest.mark.parametrize("width", [1366, 390])
def test_a_disabled_button_keeps_its_label_and_the_bar_its_height(page: Page, width: int):
    page.set_viewport_size({"width": width, "height": 768})
    stage = free_play_at(page, "raft-membership", 1)
    bar, main = page.locator("#transport"), page.locator("#usual-request")
    expect(main).to_be_disabled()
    expect(main).to_have_text("Send a command")
    page.keyboard.press("r")
    expect(page.locator("#request-reason")).to_have_text("There is no leader.")
    height = bar.bounding_box()["height"]
    assert bar.evaluate(OVERFLOWING) == []

    seek_tick(stage, 25)
    expect(main).to_be_enabled()
    expect(page.locator("#request-reason")).to_be_empty()
    assert (bar.bounding_box()["height"], bar.evaluate(OVERFLOWING)) == (height, [])
    stage.after(page.locator(".further-requests").get_by_role("button", name="Add S4").click)
    assert re.fullmatch(r"request:s\d:add:server=s4@\d+", stage.changes()[-1])


def test_one_message_becomes_a_lie_of_another_kind_and_honest_again(page: Page):
    stage = Stage(page).open(COMMIT)
    stage.grasp("c~p1.CanCommit")
    expect(stage.action("say")).to_have_count(0)
    stage.grasp("c~p2.DoCommit")
    stage.after(page.get_by_role("button", name="Lie in this message only").click)
    assert [one.split(":")[0] for one in stage.changes()] == ["say", "traitor"]
    expect(page.locator("#situation")).to_contain_text("Site 2 has aborted")

    stage.grasp("c~p2.Abort")
    expect(page.locator("#selected-what")).to_contain_text("An honest node would send “")
    stage.seize("p2")
    expect(page.locator("#selected")).to_contain_text("has received a lie, and concludes that")
    stage.grasp("c~p2.Abort")
    stage.after(page.get_by_role("button", name="Undo this lie").click)
    assert stage.changes() == []


def test_a_role_without_a_lie_has_no_switch_and_a_miner_points_to_the_double_spend(page: Page):
    stage = Stage(page).open("/pbft/?live=1&until=5#e=999")
    expect(stage.switch("0")).to_be_visible()
    expect(stage.switch("client")).to_be_hidden()

    stage.open("/nakamoto/?live=1&until=5#e=999")
    expect(page.get_by_role("switch", name="Traitor")).to_have_count(0)
    stage.seize("a")
    expect(stage.action("twin")).to_contain_text("Run it as two copies")
    stage.after(page.locator("#selected").get_by_role("button", name="Double spend").click)
    assert "attack=double-spend" in stage.text()


@pytest.mark.parametrize(
    ("second", "word", "marked"), [("c", "tolerates", 0), ("b3", "does not tolerate", 2)]
)
def test_two_crashes_are_too_many_only_if_both_nodes_count(page: Page, second, word, marked):
    Stage(page).open(f"kafka/?until=10&do=crash:b2@2&do=crash:{second}@3")
    expect(page.locator("#budget .budget-word")).to_contain_text(word)
    expect(page.locator("#budget .over-budget")).to_have_count(marked)


def test_the_button_opens_a_run_that_the_twin_breaks_and_undo_returns(profile: Profiles):
    page = profile(reduced_motion="reduce").new_page()
    page.goto(f"/raft/?n=3&t=6&h=3&seed=8&live=1&until=40&{TWIN}#e=9999")
    button, situation = page.locator("#find-harm"), page.locator("#situation")
    expect(button).to_have_text("Search for a violation")

    button.click()
    expect(situation).to_contain_text("Broken:", timeout=SEARCH_MS)
    expect(page.locator("#toasts")).to_contain_text("The search found a violation.")
    assert TWIN in page.url and "live=1" in page.url

    page.get_by_role("button", name="Undo", exact=True).click()
    expect(situation).not_to_contain_text("Broken:")
    expect(button).to_have_text("Search for a violation")
    assert page.url.count("do=") == 1


def test_the_map_does_not_call_a_crashed_leader_a_follower(page: Page):
    Stage(page).open(f"{S1_LEADS}&do=crash:s1@10")
    page.keyboard.press("End")
    page.locator("#view-map").click()
    server = page.locator('.mp-node[data-id="s1"]')
    expect(server).to_have_accessible_name("S1, down, since tick 10")
    server.click()
    expect(page.locator("#node")).to_contain_text("Persisted: log, term, voted for.")


def test_a_panel_disables_ignored_requests_and_offers_a_choice_that_works(page: Page):
    stage = free_play_at(page, "raft-membership", 25)
    leader = page.locator(".dg-node").filter(has_text="leader").get_attribute("data-id")
    stage.seize("s1" if leader != "s1" else "s2")
    request = stage.menu.get_by_role("button", name="Add a server")
    expect(request).to_be_disabled()
    expect(request).to_contain_text("is not the leader.")
    page.keyboard.press("Escape")
    stage.seize(leader)
    stage.action("request-add").click()
    expect(stage.menu.get_by_label("server")).to_have_value("s4")


def test_termination_is_not_judged_once_every_node_is_down(page: Page):
    stage = Stage(page).open(f"/{ALL_CRASH}")
    card = page.locator("#properties .property", has_text="Termination")
    stage.seek(len(promised(ALL_CRASH).events))
    page.locator("#properties-fold > summary").click()
    expect(card.locator(".verdict")).to_have_text("not judged")
    expect(card).to_contain_text("No honest node is running.")
    stage.seek(1)
    expect(card.locator(".verdict")).to_have_text("not yet")
