"""Asking the stage why: causes, selections, a node's own view, and what a change would do."""

import re

from playwright.sync_api import expect

import protocols
from tests.support.browser.labels import WHOLE
from tests.support.browser.stage import Stage, choose, promised, unfold

LAPTOP = {"viewport": {"width": 1366, "height": 768}, "reduced_motion": "reduce"}
LOYAL = "byzantine-generals/?n=4&m=1&order=attack&seed=1"
BETRAYED = f"{LOYAL}&do=drop:2~1.Order&do=traitor:3:always_retreat"
SPLIT_VOTE = "raft/?n=4&do=crash:s1@0&do=fire:s2.election@14&do=fire:s3.election@14"
REFUSAL = "s4~s3.VoteReply"
TELLING = re.compile(r"traitor|\blie\b|broken|guilty", re.IGNORECASE)
PICTURE = """() => [...document.querySelectorAll(".dg-arrow, .dg-label, .dg-cross, .dg-node")]
    .map((one) => [one.textContent, one.ariaLabel, one.dataset.hue, one.dataset.fate].join())
    .sort()"""


def test_a_student_traces_a_violation_back_to_what_one_lieutenant_saw(person, accessible):
    stage = Stage(person(**LAPTOP)).open(f"/{BETRAYED}")
    page, events = stage.page, promised(BETRAYED).events
    counts = {one.name: count for count, one in enumerate(events, 1)}
    broken = next(n for n, one in enumerate(events, 1) if one.kind == "property-violated")
    chain, legend = page.locator("#selected-chain"), page.locator(".dg-legend")
    stage.seek(broken)
    page.locator(".dg-alarm").first.click()
    expect(page.locator(".dg-bracket-end")).to_have_count(2)
    expect(chain).to_contain_text(f"29 of the {broken - 1} events")
    page.get_by_role("button", name="Show them in the diagram").click()
    expect(legend).to_contain_text("causes29")
    expect(stage.arrow("3~1.Order")).to_have_attribute("data-cone", "past")
    accessible(page)

    # One of the two contradicting decisions has fewer causes, which lead back to a report.
    chain.locator(".step").last.click()
    expect(legend).to_contain_text("causes26")
    expect(stage.arrow("1~3.Order")).to_have_attribute("data-cone", "apart")
    decided = stage.at()
    assert ("decision", "attack") in events[decided - 1].state
    page.keyboard.press("Escape")
    page.keyboard.press("v")
    expect(page.locator(".dg [data-cone]")).to_have_count(0)
    stage.seek(decided - 1)
    page.click("#step-on")
    page.click("#why-fold > summary")
    page.locator("#why .step").nth(1).click()
    expect(stage.scrubber).to_have_value(str(counts["sent 1~2.Order"]))
    expect(stage.arrow("1~2.Order")).to_have_attribute("data-chosen", "true")
    expect(page.locator("#selected-title")).to_be_focused()

    # The clocks and the axis of causal steps show the same order in numbers.
    stage.seek(decided)
    stage.seize("2")
    page.keyboard.press("n")
    choose(page, "#clocks")
    known = protocols.clocks(events[:decided], textbook=True)
    last = max((clock for clock in known if "2" in clock), key=lambda clock: clock["2"])
    vector = " ".join(str(last.get(node, 0)) for node in "0123")
    expect(page.locator(".clock-now")).to_contain_text(f"[{vector}]")
    expect(page.locator(".dg-clock").first).to_be_attached()
    choose(page, "#steps")
    expect(page.locator("#clock")).to_contain_text("step")
    expect(stage.scrubber).to_have_value(str(decided))
    page.locator("body").press("a")
    expect(page.locator("#clock")).not_to_contain_text("step")

    # The other lieutenant waited for a lost report, and could not know who had lied.
    stage.seek(counts["delivered 0~1.Order"])
    stage.seize("1")
    expect(page.locator("#node")).to_contain_text("Waits for 2 of 2 reports")
    stage.seek(broken)
    body = page.locator("body")
    expect(body).to_contain_text(TELLING, use_inner_text=True)
    page.get_by_role("button", name="Only what it sees").click()
    expect(page.locator("#sees .dg-arrow").first).to_be_attached()
    expect(page).to_have_url(re.compile("sees=1"))
    stage.until(lambda: not TELLING.search(body.inner_text() + body.aria_snapshot() + page.title()))
    choose(page, "#view-sees")
    expect(page.locator("#situation")).to_contain_text("Broken")


def test_a_student_predicts_a_split_vote_reads_why_it_failed_and_intervenes(person):
    stage = Stage(person(**LAPTOP)).open(f"/{SPLIT_VOTE}")
    page, events = stage.page, promised(SPLIT_VOTE).events
    at_14, at_16 = (sum(one.at <= tick for one in events) for tick in (14, 16))

    # Nothing gives the outcome away while the future is hidden, not even a reload.
    page.keyboard.press("s")
    expect(page.locator("#future")).to_have_attribute("aria-pressed", "true")
    stage.open(f"/{SPLIT_VOTE}&seed=1#e={at_14}")
    expect(page.locator(".dg-arrow").first).to_have_accessible_name(re.compile("in flight$"))
    expect(page.locator(".dg-cross:visible")).to_have_count(0)
    stage.seek(at_16)
    expect(page.locator(".dg-status-bar title")).to_have_text([re.compile("^Candidate:")] * 2)
    expect(page.locator("#diagram")).not_to_contain_text(re.compile(r"Leader|term 2|\d\d\sticks"))
    choose(page, "#future")
    stage.until(lambda: page.locator(".dg-scroll").evaluate("b => b.scrollWidth <= b.clientWidth"))

    choose(page, "[data-tab=tab-log]")
    stage.grasp(REFUSAL)
    selected = page.locator("#selected")
    expect(page.locator("#selected-kind")).to_have_text("Message, tick 15 to 16")
    expect(selected).to_contain_text("already voted for S2")
    expect(selected.locator("cite")).to_contain_text("§5.2")
    expect(selected.locator(".cause")).to_contain_text("S4 votes for S2")
    expect(page.locator(".dg-cause")).to_have_text("1")
    expect(stage.action("drop")).to_be_in_viewport(ratio=WHOLE)
    page.get_by_role("button", name="Deselect").click()
    expect(page.locator("#transcript")).to_be_visible()
    expect(page.locator(".dg-cause")).to_have_count(0)
    expect(stage.scrubber).to_have_value(str(at_16))

    # The student's keyboard is Cyrillic, so the shortcuts go by the keys' positions.
    stage.head("s1").press("Tab")
    expect(stage.head("s2")).to_have_attribute("data-chosen", "true")
    stage.arrow(REFUSAL).focus()
    expect(stage.arrow(REFUSAL)).to_have_attribute("data-chosen", "true")
    stage.after(lambda: page.dispatch_event(":focus", "keydown", {"key": "в", "code": "KeyD"}))
    assert f"drop:{REFUSAL}" in stage.changes()
    undo = {"key": "я", "code": "KeyZ", "ctrlKey": True}
    stage.after(lambda: page.dispatch_event("body", "keydown", undo))
    assert f"drop:{REFUSAL}" not in stage.changes()

    stage.seek(len(events))
    page.locator('.dg-status-bar[data-lasts="holding"]').dispatch_event("click")
    expect(page.locator("#selected-kind")).to_have_text("S3, tick 29")
    expect(stage.action("crash")).to_be_visible()
    stage.seize("s4")
    expect(stage.menu.get_by_role("button", name="Trigger the election timeout")).to_have_count(1)

    # A form keeps its values while the playhead moves, and acts at the new tick.
    stage.seize("s2")
    stage.action("pause").click()
    ticks = stage.menu.get_by_label("For how many ticks")
    ticks.fill("7")
    stage.seek(0)
    stage.after(lambda: ticks.press("Enter"))
    assert "pause:s2@0-7" in stage.changes()


def test_a_student_drops_a_report_compares_both_runs_and_sends_the_pair(person, accessible):
    stage = Stage(person(**LAPTOP)).open(f"/{LOYAL}")
    page, press = stage.page, stage.page.keyboard.press
    press("b")
    expect(page.locator("#toasts")).to_contain_text("only this run")

    report = page.locator('[data-group="cell 2/1"]')
    report.hover()
    expect(stage.arrow("2~1.Order")).to_have_attribute("data-hover", "true")
    page.locator('[data-group="cell 2/3"] .sv-ring').press("ArrowLeft")
    expect(report.get_by_role("button")).to_be_focused()
    press("Enter")
    expect(stage.arrow("2~1.Order")).to_have_attribute("data-chosen", "true")
    expect(report).to_have_attribute("data-linked", "true")
    stage.after(stage.action("drop").click)
    press("End")
    expect(page.locator("#differences:visible, .dg-ghost")).to_have_count(0)

    choose(page, "#compare")
    choose(page, "#future")
    expect(stage.ghosts()).to_have_attribute("data-ghost", "2~1.Order")
    expect(page.locator(".dg-split")).to_contain_text("First difference")
    expect(report.get_by_role("button")).to_have_accessible_name(re.compile("original.*attack"))
    unfold(page, "#differences")
    panel = page.locator("#differences")
    expect(panel).to_contain_text("Lieutenant 2 to Lieutenant 1 is dropped")
    expect(panel.locator(".views li", has_text="Commander")).to_contain_text("no difference")
    accessible(page, "#side-panel")
    panel.get_by_role("button", name="Lieutenant 1").click()
    expect(page.locator(".sees-pane")).to_have_count(2)
    expect(page.locator("#situation")).to_contain_text("Lieutenant 1 sees the first difference")
    accessible(page, "#sees")
    page.get_by_role("button", name="Back to the whole run").click()
    expect(page.locator(".sees-pane")).to_have_count(0)

    # Whoever gets the link sees the same picture, with nothing left over from the older run.
    stage.seek(14)
    stage.until(lambda: re.search("e=14.*vs=", stage.place()[1]))
    friend = Stage(person(**LAPTOP)).open(page.url)
    for one in (stage, friend):
        one.page.locator("body").press("End")
        expect(one.ghosts()).to_have_count(1)
    stage.until(lambda: page.evaluate(PICTURE) == friend.page.evaluate(PICTURE))
    version = friend.page.locator(".versions [aria-pressed=true]")
    friend.seek(14)
    for name, faults in (("Original", 0), ("Changed", 1)):
        friend.after(lambda: friend.page.keyboard.press("b"))
        expect(version).to_have_text(name)
        expect(friend.scrubber).to_have_value("14")
        assert len(friend.changes()) == faults

    unfold(page, "#differences")
    page.get_by_role("button", name="Stop comparing").click()
    expect(page.locator("#differences:visible, .dg-ghost")).to_have_count(0)
    assert stage.changes() == ["drop:2~1.Order"]
