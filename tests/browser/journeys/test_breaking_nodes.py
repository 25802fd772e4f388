"""Users crash, isolate and turn nodes, and read what came of it."""

import re

from playwright.sync_api import expect

from tests.support.browser.live import RAFT, changes, leader, play, tick
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, account_of, line_texts, promised
from tests.support.library.player import Player

LAPTOP = {"viewport": {"width": 1366, "height": 768}}
STILL = {**LAPTOP, "reduced_motion": "reduce"}
UNMARKED = "rgba(0, 0, 0, 0)"


def count_after(stage, kind):
    """The playhead just after the first event of this kind."""
    return [event.kind for event in promised(stage.text()).events].index(kind) + 1


def expect_account(stage, count):
    """The page leaves out the timeouts that the opened link has moved."""
    stage.seek(count)
    account = account_of(stage.text(), count)
    lines = line_texts({"lines": [one for one in account["lines"] if one["sort"] != "timing"]})
    expect(stage.page.locator("#account .account-link")).to_have_text(lines)


def test_a_teacher_crashes_and_isolates_raft_servers_and_goes_through_the_faults(
    person, accessible
):
    page = person(**STILL)
    stage = Stage(page).open(
        "/raft/?n=3&until=14&do=fire:s1.election@2&do=request:s1:submit:command=a@6"
    )
    page.keyboard.press("End")
    expect(stage.head("s1")).to_contain_text("leader, term 1")

    # An action at the end makes the run longer. S2 keeps its log and vote through the crash.
    stage.seize("s2")
    expect(stage.action("recover")).to_contain_text("S2 is up")
    for action, kind, status in (
        ("crash", "node-crashed", "down"),
        ("recover", "node-recovered", "up"),
    ):
        assert "live=1" in stage.after(stage.action(action).click).text()
        stage.seek(count_after(stage, kind))
        stage.seize("s2")
        expect(stage.head("s2")).to_have_attribute("data-status", status)
        expect(page.locator('#node [data-field="log"] .entry')).to_have_text(["1a"])
        expect(page.locator('#node th:text-is("voted for") + td')).to_have_text("s1")

    page.keyboard.press("End")
    stage.seize("s1")
    stage.after(stage.action("cut").click)
    page.keyboard.press("Escape")
    page.keyboard.press("End")
    others = stage.head("s2").or_(stage.head("s3"))
    expect(others.filter(has_text="leader, term 2")).to_have_count(1)
    expect(stage.head("s1")).to_contain_text("leader, term 1")
    crash, cut = (one for one in stage.changes() if one.startswith(("crash:", "cut:")))
    open_share(page).get_by_label("Title").fill("Two leaders")
    page.keyboard.press("Escape")
    expect(page).to_have_url(re.compile("title=Two"))

    # The list is Python's account of the tick at the playhead, and leads to each fault.
    end = len(promised(stage.text()).events)
    for count in (count_after(stage, "node-crashed"), count_after(stage, "node-recovered"), end):
        expect_account(stage, count)
    accessible(page)
    stage.row(crash).locator(".account-link").click()
    expect(page.locator("#place")).to_have_text(f"Tick {crash.partition('@')[2]}, paused")
    expect(page.locator("#account .fault-number")).to_have_count(1)
    page.get_by_role("button", name="Back to tick").click()
    expect(page.locator("#account .fault-number")).to_have_count(2)
    page.locator("#view-map").click()
    expect(page.locator(".mp-wall").first).to_be_attached()

    # A fault that lasts offers its repair, and a repaired one is removed with its repair.
    button, now = stage.row(cut).locator(".button"), tick(page)
    expect(button).to_have_text("Heal")
    assert f"heal@{now + 1}" in stage.after(lambda: button.press("Enter")).changes()
    expect(page.locator("#why-panel")).to_be_focused()
    expect(button).to_have_accessible_name(re.compile("^Remove: "))
    assert not [one for one in stage.remove(crash).changes() if ":s2@" in one]
    stage.until(lambda: sorted(changes(page)) == stage.changes())
    page.reload()
    expect(page.locator("#account-title")).to_have_text("Two leaders")


def test_a_student_makes_the_leader_of_a_playing_run_lie_and_takes_it_back(person):
    page = person(**LAPTOP)
    stage, place, situation = Stage(page), page.locator("#place"), page.locator("#situation")
    play(page, RAFT)
    liar = leader(page)

    stage.switch(liar).click()
    expect(situation).to_contain_text("Broken")
    expect(place).to_contain_text("paused")
    expect(page.locator('.dg-arrow[data-lie="true"]').first).to_be_attached()
    expect(stage.head(liar)).to_contain_text("traitor: leader")
    expect(page.locator("#added-request")).to_contain_text("Send a command")
    pbft = stage.rows().first.get_by_role("link")
    expect(pbft).to_have_attribute("href", re.compile("^/pbft/.*equivocate"))
    words = {at: word for at, word, _ in Player(stage.text()).situations()}
    assert tick(page) == next(at for at, word in words.items() if word == "Broken")

    # The address has the moment of the harm, so another tab shows it too.
    stage.until(lambda: stage.place()[1].startswith(f"e={stage.at()}&"))
    now, lied, tab = tick(page), changes(page), page.context.new_page()
    assert len(lied) == 2
    tab.goto(page.url)
    expect(tab.locator("#place")).to_have_text(f"Tick {now}, paused")
    expect(tab.locator("#situation")).to_contain_text("Broken")
    tab.close()

    # Switching it off keeps the lies so far.
    stage.switch(liar).click()
    expect(stage.head(liar)).to_contain_text("stopped lying")
    expect(stage.switch(liar)).not_to_be_checked()
    stage.until(lambda: {*lied, f"traitor:{liar}:person@{now + 1}"} <= set(changes(page)))
    page.locator("#undo").click()
    stage.until(lambda: changes(page) == lied)

    # One more Undo removes the lie and the request that Parley has added.
    page.locator("#undo").click()
    expect(stage.rows()).to_have_count(0)
    expect(situation).not_to_contain_text("Broken")
    stage.until(lambda: changes(page) == [])


def test_a_student_runs_a_validator_as_two_copies_and_sees_its_guilt_proved(person, accessible):
    page = person(**STILL)
    stage, guilt = Stage(page).open("/tendermint/?too_few=1#e=0"), page.locator("#guilt")
    switch = page.get_by_role("switch", name="Traitor: Validator 0")

    stage.seize("0")
    stage.after(page.get_by_role("button", name="Run it as two copies").click)
    assert stage.changes() == ["twin:0:1/2@0"]
    expect(switch).to_be_checked()
    expect(stage.head("0")).to_contain_text("runs as two copies")
    expect(page.locator(".dg-twin-side")).to_contain_text(["Validator 1", "Validator 2"])
    expect(page.locator("#situation")).to_contain_text("Broken")

    # The proof marks the two messages that contradict each other, and no other.
    page.keyboard.press("Escape")
    guilt.get_by_text("Who is guilty?").click()
    expect(guilt).to_contain_text("Validator 0 signed two prevotes")
    first, second, innocent = (
        stage.arrow(f"{way}.Prevote").locator(".dg-hit") for way in ("0~1", "0_b~2", "1~2")
    )
    expect(first).not_to_have_css("stroke", UNMARKED)
    expect(second).not_to_have_css("stroke", UNMARKED)
    expect(innocent).to_have_css("stroke", UNMARKED)
    accessible(page, "#guilt")
    guilt.get_by_role("button", name="to Validator 2").click()
    expect(stage.arrow("0_b~2.Prevote")).to_have_attribute("data-chosen", "true")
    page.locator("#deselect").click()
    stage.seek(count_after(stage, "property-violated") // 2)
    expect(guilt).to_be_hidden()
    expect(first).to_have_css("stroke", UNMARKED)

    stage.seize("0")
    stage.action("twin").click()
    page.get_by_role("checkbox", name="Validator 1").check()
    stage.after(lambda: page.keyboard.press("Enter"))
    assert "twin:0:/1,2@" in stage.text()

    assert stage.after(switch.click).changes() == []
    expect(page.locator(".dg-copy")).to_have_count(0)
    expect(page.locator("#toasts")).to_contain_text("never been a traitor")
    stage.after(page.locator("#undo").click)
    page.locator("#view-map").click()
    expect(page.locator(".mp-node[data-status=traitor]")).to_have_count(2)
