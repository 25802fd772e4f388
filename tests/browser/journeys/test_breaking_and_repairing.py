"""Users break a run in free play, and repair it."""

import re

from playwright.sync_api import expect

from protocols import describe
from tests.support.browser.live import FAST_FORWARD, changes, let_ticks_pass, tick
from tests.support.browser.stage import Stage, choose, promised, unfold
from tests.support.library.progress import progress_of

LAPTOP = {"viewport": {"width": 1366, "height": 768}}
PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "reduced_motion": "reduce"}


def tick_of_added(stage, act):
    """Waits for the one intervention that `act` adds. A playing run also grows without it."""
    before = set(stage.changes())
    act()
    stage.until(lambda: set(stage.changes()) - before)
    (added,) = set(stage.changes()) - before
    return int(added.rpartition("@")[2])


def test_a_teacher_blocks_two_phase_commit_with_try_this_and_takes_the_way_out(person, accessible):
    page, progress = person(**LAPTOP), progress_of("two-phase-commit")
    stage, situation = Stage(page), page.locator("#situation")
    tries, way_out = page.locator("#try-this-list button"), page.locator("#way-out")
    page.add_init_script(FAST_FORWARD)
    page.goto(f"/{describe('two-phase-commit')['free_play']}")
    let_ticks_pass(stage, 20)
    tick_of_added(stage, page.locator("#usual-request").click)
    requests = stage.changes()
    let_ticks_pass(stage, 40)
    expect(page.locator(".dg-heading")).to_have_text("Transaction 2")
    expect(tries.first).to_have_attribute("title", "Replays transaction 2")
    footer = page.locator("#transport").bounding_box()

    # A second suggestion takes the place of the first.
    stage.after(tries.nth(2).click)
    expect(tries.nth(2)).to_have_attribute("aria-current", "true")
    unfold(page, "#try-this")
    stage.after(tries.first.click)
    expect(tries.first).to_have_attribute("aria-current", "true")
    (crash,) = set(stage.changes()) - set(requests)
    let_ticks_pass(stage, 30)
    expect(page.locator(".narration[data-tone=warn] #situation")).to_contain_text("Waiting: ")
    expect(situation.locator(".causes")).to_contain_text("the crash of the Coordinator")
    stage.until(lambda: stage.verdicts()["Termination"] == "not yet")
    expect(page.locator("#diagram")).not_to_contain_text("is broken")
    expect(way_out).to_be_in_viewport(ratio=1)
    assert page.locator("#transport").bounding_box() == footer
    accessible(page, "#transport")

    restart = page.get_by_role("button", name="Restart the Coordinator")
    now = tick_of_added(stage, lambda: restart.press("Enter"))
    expect(page.locator("#play")).to_be_focused()
    let_ticks_pass(stage, now + progress.settles_in)
    expect(situation).not_to_contain_text("Waiting")
    expect(way_out).to_be_hidden()

    repaired = set(stage.changes())
    since = tick_of_added(stage, page.locator("#usual-request").click)
    let_ticks_pass(stage, since + progress.settles_in)
    assert progress.has_served(promised(stage.text()), since)
    stage.until(lambda: sorted(changes(page)) == stage.changes())

    for left in (sorted(repaired), sorted([*requests, crash])):
        page.locator("#undo").click()
        stage.until(lambda left=left: stage.changes() == left)


def test_a_student_finds_how_many_generals_two_traitors_need(person):
    page = person(**LAPTOP, reduced_motion="reduce")
    traitors = "do=traitor:0:mislead&do=traitor:3:mislead"
    stage = Stage(page).open(f"/byzantine-generals/?n=4&net=3&live=1&{traitors}#e=999")
    situation, notice, undo = map(page.locator, ("#situation", "#lost-changes", "#undo"))

    def enter(name, value):
        if not page.locator(f"#p-{name}").is_visible():
            page.locator("#parameters-open").click()
        page.locator(f"#p-{name}").fill(value)
        page.keyboard.press("Enter")

    faults = stage.after(
        page.get_by_role("button", name="Make the traitors collude").click
    ).changes()
    page.keyboard.press("End")
    expect(situation).to_contain_text("Broken: ")

    # The way out is more generals. The traitors stay, and no longer do harm.
    assert "n=7" in stage.after(page.locator("#way-out").click).text()
    assert stage.changes() == faults
    page.keyboard.press("End")
    expect(page.locator('#diagram .node-switch[aria-checked="true"]')).to_have_count(2)
    expect(situation).not_to_contain_text("Broken")
    expect(notice).to_be_hidden()
    assert "n=4" in stage.after(lambda: choose(page, "#clear-faults")).text()
    assert stage.changes() == []
    assert "n=7" in stage.after(undo.click).text()

    for typed, said in (("", "“Generals” needs a number"), ("99", "“Generals” must be a whole")):
        enter("n", typed)
        expect(page.locator("#p-n_error")).to_contain_text(said)
    assert "n=7" in stage.text()

    # With too few generals a traitor is left out; a notice beside the drawer says so.
    stage.after(lambda: enter("n", "4"))
    stage.after(lambda: enter("m", "1"))
    stage.after(lambda: enter("n", "3"))
    expect(notice).to_contain_text(re.compile("Left out: .*Lieutenant 3"))
    drawer = page.locator("#setup").bounding_box()
    stage.until(lambda: notice.bounding_box()["x"] > drawer["x"] + drawer["width"])
    stage.until(lambda: sorted(changes(page)) == stage.changes())
    assert "traitor:0" in stage.text()
    assert "traitor:3" not in stage.text()
    assert stage.after(undo.click).changes() == faults
    expect(page.locator("#p-n")).to_have_value("4")
    expect(notice).to_be_hidden()

    # A fault whose message is no longer sent is kept.
    page.keyboard.press("End")
    stage.arrow("1~2.Order").press("Enter")
    stage.after(stage.action("drop").click)
    stage.after(lambda: enter("m", "0"))
    expect(notice).to_contain_text(re.compile("Kept, but without effect: .*Lieutenant 1"))
    expect(stage.row("drop:1~2.Order")).to_contain_text("no effect")
    stage.after(lambda: enter("m", "1"))
    expect(notice).to_be_hidden()


def test_a_student_repairs_clears_and_replays_the_faults_of_a_link_on_a_phone(person):
    page, request, cut = person(**PHONE), "request:s5:submit:command=a@14", "cut:s1,s2/s3,s4,s5@20"
    run = "raft/?n=5&t=6&h=3&seed=8&live=1&until=36"
    stage = Stage(page).open(f"/{run}&do={request}&do={cut}&do=crash:s5@26#e=9999")
    newest, causes = page.locator("#newest-fault"), page.locator("#situation .causes")
    expect(newest).to_contain_text("is down since tick 26")
    expect(causes).to_contain_text(re.compile("1 the partition and 2 the crash of S5"))

    repair, now = newest.get_by_role("button", name="Restart"), tick(page)
    expect(repair).to_be_in_viewport(ratio=1)
    assert f"recover:s5@{now + 1}" in stage.after(repair.tap).changes()
    expect(newest).to_contain_text("was down")
    expect(repair).to_have_count(0)
    page.locator("#sheet-open").click()
    expect(stage.row(cut).get_by_role("button", name="Heal")).to_be_visible()
    page.keyboard.press("Escape")

    before = stage.changes()
    left = stage.after(lambda: choose(page, "#clear-faults")).changes()
    assert request in left
    assert left == [one for one in before if one.startswith("request:")]
    expect(page.locator("#toasts")).to_contain_text("Removed 2 faults and 1 repair.")
    expect(page.locator("#clear-faults")).to_be_disabled()
    expect(page.locator("[data-menu=more-menu]")).to_be_focused()
    expect(causes).to_have_count(0)
    assert stage.after(page.locator("#undo").click).changes() == before

    for name, pressed in (("map", "true"), ("diagram", "false")):
        choose(page, "#map-item")
        expect(page.locator(f"#{name}")).to_be_visible()
        expect(page.locator("#map-item")).to_have_attribute("aria-pressed", pressed)

    choose(page, "#step-controls")
    page.locator("#speed").select_option("0.25")
    choose(page, "#replay")
    stage.until(lambda: tick(page) < 20)
    assert sorted(changes(page)) == before
