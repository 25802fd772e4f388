"""Choosing the run on the stage: links, the parameter form, given states and scenarios."""

import re

import pytest
from playwright.sync_api import expect

import protocols
from tests.support.browser.labels import WHOLE
from tests.support.browser.saved_pages import preset_link
from tests.support.browser.stage import Stage, choose, promised, unfold

LAPTOP = {"viewport": {"width": 1366, "height": 768}, "reduced_motion": "reduce"}
FIGURE_8 = preset_link("raft", "figure-8")
TOPS = "all => all.map((one) => one.getBoundingClientRect().top)"


def enter(page, field, text):
    page.locator(field).fill(text)
    page.locator(field).press("Enter")


def test_a_student_repairs_a_garbled_link_in_the_parameter_form(person, watch, accessible):
    watch.allow("status of 400")
    stage = Stage(person(**LAPTOP))
    page = stage.open(
        "/byzantine-generals/?n=<img/src=x onerror=alert(1)>&m=1"
        "&do=<script>alert(1)</script>&do=drop:0~3.Order"
    ).page
    notice = page.get_by_role("alert")
    expect(notice).to_contain_text("<img/src=x")
    expect(page.locator("#notices img, #notices script")).to_have_count(0)
    assert stage.changes() == ["drop:0~3.Order"]
    notice.get_by_role("button", name="Dismiss").click()
    expect(notice).to_have_count(0)

    page.locator("#parameters-open").click()
    generals, before = page.locator("#p-n"), stage.text()
    enter(page, "#p-n", "99")
    expect(generals).to_have_attribute("aria-invalid", "true")
    expect(generals).to_have_accessible_description(re.compile("99"))
    accessible(page, "#setup")
    assert stage.text() == before
    stage.after(lambda: enter(page, "#p-n", "5"))
    expect(page.locator("#p-n_error")).to_have_count(0)
    expect(page.locator(".dg-node")).to_have_count(5)
    expect(page.locator("#chips")).to_contain_text("Generals: 5")
    assert stage.changes() == ["drop:0~3.Order"]

    # With three generals the dropped order has no receiver. Undo brings both back.
    stage.after(lambda: enter(page, "#p-n", "3"))
    assert stage.changes() == []
    expect(page.locator("#parameters")).to_contain_text("1 earlier change was left out")
    stage.after(page.locator("#undo").click)
    expect(generals).to_have_value("5")
    assert stage.changes() == ["drop:0~3.Order"]

    page.locator("#parameters-open").click()
    stage.after(lambda: enter(page, "#p-seed", "8"))
    expect(page).to_have_url(re.compile("seed=8"))
    stage.after(page.locator("#p-fifo").click)
    expect(page.locator("#chips")).to_contain_text("in order")
    text, digest = stage.text(), stage.digest()
    assert digest == promised(text).digest()

    # A link whose digest does not fit the run warns, and then gets the right one.
    page.goto("about:blank")
    page.goto(f"/{text}#e=12&b=00c0ffee")
    expect(page.locator("#toasts")).to_contain_text("The protocol has changed")
    stage.until(lambda: stage.place()[1] == f"e=12&b={digest[:8]}")


def test_a_teacher_sets_up_an_election_from_given_logs_and_shows_the_wrong_rule(person, accessible):
    stage = Stage(person(**LAPTOP)).open("/raft/?n=5&live=1&until=20#e=5")
    page, views = stage.page, stage.page.locator("#state-views")
    page.locator("#parameters-open").click()
    drawer = page.locator("#setup")
    enter(page, "#p-logs", "111, 11322, 1123")
    expect(page.locator("#p-logs_error")).to_contain_text("fall from 3 to 2")
    expect(page.locator("#p-logs")).to_have_value("111, 11322, 1123")
    stage.after(lambda: enter(page, "#p-logs", "111, 11222, 1123"))
    expect(page.locator("#p-n")).to_have_value("3")
    stage.until(lambda: stage.head("s1").bounding_box()["x"] > drawer.bounding_box()["width"])
    page.locator("#setup-close").click()
    expect(page.locator("#place")).to_contain_text("Tick 0, paused")
    expect(views.get_by_role("rowheader")).to_contain_text(["S1", "S2", "S3"])
    cells = views.locator("svg text").filter(has_text=re.compile(r"^\dx$"))
    expect(cells).to_have_count(12)
    expect(cells.last).to_be_in_viewport(ratio=WHOLE)
    accessible(page, "#state-views")

    # The run waits for the teacher to choose who times out first.
    stage.head("s2").click()
    first = page.locator("#node-buttons button:visible, #action-list button:visible").first
    expect(first).to_have_text("Trigger the election timeout now")
    stage.after(first.click)
    assert stage.changes() == ["fire:s2.election@1"]
    expect(page.locator("#narration")).to_contain_text("S2 leads term 4")

    # A scenario shows what happens if the longest log wins instead.
    page.locator("#scenario-open").click()
    page.locator('#presets a[data-preset="longest-log"]').click()
    expect(page.locator('.dg-remark[data-kind="bug"]')).to_be_visible()
    stage.until(lambda: "mutation" in stage.text())
    stage.settle().page.keyboard.press("Escape")  # only the keyboard's focus selects
    page.locator('.dg-arrow[data-name^="s1~s3.RequestVote"]').last.focus()
    expect(page.locator("#selected")).to_contain_text("Without the bug: S3 refuses")
    page.locator('.dg-arrow[data-name^="s3~s1.VoteReply"]').last.focus()
    expect(page.locator("#selected")).not_to_contain_text("Without the bug")
    page.keyboard.press("Escape")
    choose(page, "#raw-fields")
    expect(page.locator(".dg-label").filter(has_text="prev term").first).to_be_attached()
    other_question = protocols.get("raft").state_views[1].question
    views.get_by_role("combobox").select_option(index=1)
    expect(views.locator("h2")).to_have_text([other_question])

    # Any other bug is named on a plate, which also offers to fix it.
    page.locator("#parameters-open").click()
    stage.after(lambda: page.locator("#p-mutation").select_option(index=1))
    expect(page.locator("#mutation")).to_contain_text("Deliberate bug")
    stage.after(page.get_by_role("button", name="Fix the bug").click)
    assert "mutation" not in stage.text()
    expect(page.locator("#mutation")).to_be_hidden()
    expect(page.locator("#p-mutation")).to_have_value("none")


@pytest.mark.soak
def test_a_student_changes_figure_8_and_finds_the_way_back_to_the_scenario(person):
    stage = Stage(person(**LAPTOP)).open(f"/{FIGURE_8}")
    page, scripted = stage.page, stage.changes()
    faults = page.locator("#account-lines [data-changes]")
    expect(faults).to_have_count(3)
    for count in (0, 2):
        page.keyboard.press("s")
        expect(page.locator("#next-fault:visible, #scenario-text:visible")).to_have_count(count)
    page.get_by_role("button", name="Next: S1 crashes at tick 46").click()
    expect(faults).to_have_count(4)

    # The rows at the foot of the panel open upwards, and so stay under the pointer.
    rows = page.locator(".foot-fold > summary")
    tops = rows.evaluate_all(TOPS)
    unfold(page, "#properties-fold")
    expect(page.locator(".foot-fold[open] > div")).to_be_in_viewport(ratio=WHOLE)
    stage.until(lambda: rows.evaluate_all(TOPS) == tops)
    page.locator("#properties-fold > summary").click()

    # The first action turns the scenario into free play, and one Undo returns.
    count = sum(one.at <= 57 for one in promised(FIGURE_8).events)
    stage.seek(count)
    stage.after(page.locator('.node-control[data-node="s5"]').first.click)
    assert "live=1" in stage.text()
    expect(page.locator("#situation")).to_contain_text("S2 leads term 6")
    expect(page.locator("#scenario-text")).to_contain_text("You changed this scenario at tick 58")
    expect(stage.row("crash:s5@58")).to_have_attribute("data-newest", "row")
    expect(stage.ghosts()).to_have_count(0)
    assert stage.after(page.locator("#undo").click).text() == FIGURE_8
    expect(stage.scrubber).to_have_value(str(count))

    stage.seek(sum(one.at <= 44 for one in promised(FIGURE_8).events))
    stage.seize("s2")
    stage.after(stage.menu.get_by_role("button", name="Trigger the").first.click)
    page.keyboard.press("Escape")
    stage.after(lambda: page.locator('[data-sort="timing"] > .button').press("Enter"))
    assert stage.changes() == scripted

    stage.after(page.locator('.node-control[data-node="s4"]').first.click)
    expect(page).to_have_url(re.compile("crash:s4"))
    page.reload()
    page.get_by_role("button", name="Back to the scenario").click()
    expect(page.locator("#place")).to_contain_text("Tick 44 of")
