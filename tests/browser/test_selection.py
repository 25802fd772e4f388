"""A selection says what it is, why it happened and what can be done, in this order."""

from playwright.sync_api import expect

from tests.support.browser.labels import WHOLE
from tests.support.browser.stage import Stage, choose

SPLIT = "/raft/?n=4&do=crash:s1@0&do=fire:s2.election@14&do=fire:s3.election@14"
REFUSAL = "s4~s3.VoteReply"


def test_a_refused_vote_names_its_reason_its_rule_and_its_cause(page):
    stage = Stage(page).open(SPLIT)
    stage.grasp(REFUSAL)
    expect(page.locator("#selected-kind")).to_have_text("Message, tick 15 to 16")
    why = page.locator("#selected")
    expect(why).to_contain_text("S4 has already voted for S2 in term 1.")
    expect(why.locator("cite")).to_contain_text("§5.2")
    expect(why.locator(".cause")).to_contain_text("S4 votes for S2")
    parts = (page.locator("#selected-title"), why.locator(".because"), stage.action("drop"))
    tops = [part.bounding_box()["y"] for part in parts]
    assert tops == sorted(tops)
    expect(stage.action("drop")).to_be_in_viewport(ratio=WHOLE)


def test_closing_it_returns_to_the_tab_and_keeps_the_playhead(page):
    stage = Stage(page).open(f"{SPLIT}#e=40")
    choose(page, "[data-tab=tab-log]")
    stage.grasp(REFUSAL)
    page.get_by_role("button", name="Deselect").click()
    expect(page.locator("#transcript")).to_be_visible()
    assert stage.at() == 40


def test_a_form_keeps_its_values_and_acts_at_the_present_tick(page):
    stage = Stage(page).open(SPLIT)
    stage.seize("s2")
    stage.action("pause").click()
    ticks = stage.menu.get_by_label("For how many ticks")
    ticks.fill("7")
    stage.seek(0)
    stage.after(lambda: ticks.press("Enter"))
    assert "pause:s2@0-7" in stage.changes()


def test_it_works_without_popovers_and_on_a_cyrillic_keyboard(page):
    page.add_init_script("delete HTMLElement.prototype.showPopover")
    stage = Stage(page).open(SPLIT)
    stage.grasp(REFUSAL)
    stage.after(lambda: page.dispatch_event(":focus", "keydown", {"key": "в", "code": "KeyD"}))
    assert f"drop:{REFUSAL}" in stage.changes()
    undo = {"key": "я", "code": "KeyZ", "ctrlKey": True}
    stage.after(lambda: page.dispatch_event("body", "keydown", undo))
    assert f"drop:{REFUSAL}" not in stage.changes()


def test_a_timer_that_was_set_again_is_offered_once(page):
    stage = Stage(page).open(SPLIT)
    stage.seize("s4")
    expect(stage.menu.get_by_role("button", name="Trigger the election timeout")).to_have_count(1)


def test_a_status_bar_offers_the_actions_of_its_node_at_that_tick(page):
    stage = Stage(page).open(SPLIT)
    page.locator('.dg-status-bar[data-lasts="holding"]').dispatch_event("click")
    expect(page.locator("#selected-kind")).to_have_text("S3, tick 29")
    stage.after(stage.action("crash").click)
    assert "crash:s3@30" in stage.changes()
