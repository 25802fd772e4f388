"""A user makes a node tell its lie, or lies in one message."""

import re

from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage

RAFT = "/raft/?n=5&t=6&h=3&seed=8&live=1&until=24#e=999"
COMMIT = "/three-phase-commit/?live=1&until=20#e=999"


def test_one_press_shows_the_lie_of_rafts_leader_and_one_undo_takes_all_back(page: Page):
    stage = Stage(page).open(RAFT)
    heads = [one.bounding_box() for one in page.locator(".dg-node").all()]
    expect(stage.switch("s1")).to_have_attribute("title", re.compile("by claiming a higher term"))
    stage.switch("s5").click()

    expect(page.locator("#situation")).to_contain_text("is 1z on S1, but 1a on S2")
    expect(page.locator('.dg-arrow[data-lie="true"]').first).to_be_attached()
    expect(stage.head("s5")).to_contain_text("traitor: leader")
    assert [one.bounding_box() for one in page.locator(".dg-node").all()] == heads
    row = stage.rows().first
    expect(row).to_contain_text("it sends some followers another command")
    expect(row).to_contain_text("Raft assumes no traitors.")
    expect(row.get_by_role("link")).to_have_attribute("href", re.compile("^/pbft/.*equivocate"))
    expect(page.locator("#added-request")).to_have_text("Parley pressed “Send a command” for you.")

    stage.after(stage.switch("s5").click)
    expect(stage.head("s5")).to_contain_text("stopped lying")
    stage.after(page.locator("#undo").click)
    stage.after(page.locator("#undo").click)
    assert stage.changes() == []


def test_a_lie_that_repeats_pauses_at_its_first_violation(page: Page):
    stage = Stage(page).open("/swim/?seed=1&live=1&until=24#e=999")
    stage.switch("a").click()
    expect(page.locator("#situation")).to_contain_text("never crashed")
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()
    expect(page.locator('.dg-arrow[data-lie="true"]')).to_have_count(1)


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
