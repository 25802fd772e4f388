"""State views follow the playhead and lead to events, wherever a run is shown."""

import re

import pytest
from playwright.sync_api import expect

import protocols
from tests.browser.test_editor_page import TEMPLATE, opened, write
from tests.own_file.test_dag_view import COMMIT_GRAPH
from tests.support.browser.lesson import begin
from tests.support.browser.stage import Stage, choose

GENERALS = "/byzantine-generals/?n=4&m=1"
LONG_LOG = "/raft/?n=3&do=fire:s1.election@1" + "".join(
    f"&do=request:s1:submit:command=a@{tick}" for tick in range(6, 18)
)


def cell(page, name):
    return page.locator("#state-views").get_by_role("button", name=re.compile(name))


def test_a_cell_leads_to_its_message_and_shows_what_dropping_it_changes(person, accessible):
    stage = Stage(person(viewport={"width": 1366, "height": 768})).open(GENERALS)
    page, at = stage.page, stage.at()
    report = page.locator('[data-group="cell 2/1"]')
    report.hover()
    expect(stage.arrow("2~1.Order")).to_have_attribute("data-hover", "true")
    page.locator('[data-group="cell 2/3"] .sv-ring').press("ArrowLeft")
    expect(report.get_by_role("button")).to_be_focused()
    page.keyboard.press("Enter")
    expect(stage.arrow("2~1.Order")).to_have_attribute("data-chosen", "true")
    expect(report).to_have_attribute("data-linked", "true")
    assert stage.at() == at
    for part in (report, stage.action("drop")):
        expect(part).to_be_in_viewport(ratio=0.99)
    accessible(page)

    stage.after(stage.action("drop").click)
    page.keyboard.press("End")
    choose(page, "#compare")
    choose(page, "#future")
    changed = cell(page, "In the original run: .*attack").locator("..")
    expect(changed).to_have_attribute("data-group", "cell 2/1")
    choose(page, "#future")
    expect(page.locator(".sv-differs")).to_have_count(0)
    stage.seek(0)
    expect(cell(page, "attack")).to_have_count(0)


def test_a_view_is_a_table_in_which_the_reader_keeps_the_place(person, accessible):
    page = person(viewport={"width": 1366, "height": 768})
    Stage(page).open(f"{LONG_LOG}&do=crash:s2@5")
    views, scrubber = page.locator("#state-views"), page.locator("#scrubber")
    expect(views.get_by_role("rowheader")).to_have_text(["S1, leader", "S2, down", "S3"])
    expect(views.get_by_role("row").nth(2).get_by_role("cell")).to_have_text(["empty"] * 7)
    expect(views.get_by_role("columnheader").nth(1)).to_have_text("index 6")
    said = views.aria_snapshot()
    assert "Left out: index 1 to index 5." in said and said.count("1a is command a") == 1
    accessible(page, "#state-views")

    entry = views.locator('[data-group="cell s3/6"] .sv-ring').element_handle()
    entry.focus()
    step_back = """(one) => {
        one.value -= 4;
        one.dispatchEvent(new Event("input", {bubbles: true}));
        return new Promise(requestAnimationFrame);
    }"""
    for _ in range(int(scrubber.input_value()) // 4):
        if not entry.evaluate("(one) => one === document.activeElement"):
            break
        scrubber.evaluate(step_back)
    expect(views.locator('[data-group="cell s3/6"]')).to_have_count(0)
    expect(views.locator('[data-group^="cell s3/"] :focus')).to_have_count(1)


def test_a_phone_reaches_the_commit_and_the_whole_log_and_collapses_the_view(person):
    page = person(viewport={"width": 390, "height": 844}, has_touch=True)
    Stage(page).open(LONG_LOG)
    page.get_by_role("button", name="State view").tap()
    cell(page, "Show the whole view").first.tap()
    expect(page.locator(".whole-view text", has_text=re.compile("^1a$"))).to_have_count(36)
    expect(page.locator(".whole-view").get_by_role("cell", name="1a")).to_have_count(36)
    page.get_by_role("button", name="Close", exact=True).tap()
    cell(page, ", committed").first.tap()
    written = page.locator("#selected-kind").text_content()
    page.locator("#sheet-close").tap()
    cell(page, ", committed").first.tap()
    expect(page.locator("#selected-kind")).not_to_have_text(written)
    page.locator("#sheet-close").tap()
    page.get_by_role("button", name="State view").tap()
    expect(cell(page, ", committed")).to_have_count(0)


def test_a_class_sees_the_view_at_the_hosts_playhead(profile):
    lesson = begin(profile, count=1)
    pages = [lesson.screen().page, lesson.phone().page]
    for page in pages:
        expect(page.locator(".state-view > svg")).to_be_in_viewport()
        expect(cell(page, "attack")).to_have_count(0)
    lesson.host.page.keyboard.press("End")
    for page in pages:
        expect(cell(page, "attack").first).to_be_in_viewport()


def test_a_visitors_view_is_text_and_its_mistake_does_not_stop_the_run(python_page):
    page = opened(python_page, "/new/")
    view = """
    from protocols.kernel import state_view

    @state_view("Which <i>tags</i>?")
    def tags(self, view):
        from protocols.kernel import Cell, Grid
        return Grid({"row": {n: Cell("<b>") for n in range(30)}})

    n: int"""
    code = TEMPLATE.replace("\n    n: int", view, 1)
    write(page, code)
    expect(page.get_by_role("heading", name="Which <i>tags</i>?")).to_be_visible()
    cell(page, "Show the whole view").first.click()
    expect(page.locator(".whole-view text", has_text="<b>")).to_have_count(30)
    page.keyboard.press("Escape")

    write(page, code.replace("range(30)", "range(1 // 0)"))
    line = code.partition("range(30)")[0].count("\n") + 1
    for place in (".sv-stopped:visible", "#source-status"):
        expect(page.locator(place)).to_contain_text(f"line {line}:")
    expect(page.locator("#situation[data-prefix]")).to_have_count(0)


def test_the_title_chooses_the_view_and_nothing_moves(person):
    page = person(viewport={"width": 1366, "height": 768})
    Stage(page).open(LONG_LOG)
    first, second = (one.question for one in protocols.get("raft").state_views)
    views = page.locator("#state-views")
    expect(views.locator("h2")).to_have_text([first])
    box = views.bounding_box()
    views.get_by_role("combobox").press("ArrowDown")
    expect(views.locator("h2")).to_have_text([second])
    assert views.bounding_box() == box


def test_a_low_view_shows_its_answer_and_slices_no_row(person):
    page = person(viewport={"width": 1366, "height": 768})
    Stage(page).open(GENERALS)
    views = page.locator("#state-views")
    views.evaluate("(box) => { box.style.maxHeight = '140px'; }")
    expect(views.locator("text", has_text="3 to 0").first).to_be_in_viewport(ratio=0.9)
    views.evaluate("(box) => { box.scrollTop = 34; }")
    expect(views.locator("text", has_text="Commander")).to_have_css("opacity", "0")


@pytest.mark.soak
def test_pointing_at_a_block_of_a_visitors_dag_shows_its_related_blocks(python_page, accessible):
    page = opened(python_page, "/new/")
    write(page, COMMIT_GRAPH)
    view = page.locator('[data-view="graph"]')
    expect(page.locator("#state-views[data-wide]")).to_be_visible()
    page.locator("#scrubber").press("End")
    names = view.locator('[data-group="related names"] text')
    lit = view.locator('[data-group^="cell"]:not([opacity]) text:first-of-type')
    merge = view.locator('[data-group="cell a/a3"]')
    merge.hover()
    expect(names).to_have_text(["merges (2): a2, b1", re.compile("children")])
    named = re.findall(r"[abc]\d", " ".join(names.all_text_contents()))
    assert sorted(lit.all_text_contents()) == sorted(["a3", *named])
    expect(view.locator('[data-group="related blocks"] rect')).to_have_count(len(named))
    accessible(page, "#state-views")
    page.mouse.move(0, 0)
    expect(view.locator("[opacity]")).to_have_count(0)

    merge.get_by_role("button").press("ArrowLeft")
    expect(names).to_have_text(["parents (1): a1"])
    merge.click()
    page.mouse.move(0, 0)
    page.locator("#scrubber").fill("28")
    expect(names).to_have_text(["merges (2): a2, b1", "children: none"])
    view.locator(".sv-foot > svg").click()
    expect(names).to_have_count(0)


def test_the_first_tap_on_a_block_shows_its_votes_and_the_second_selects(person):
    page = person(viewport={"width": 390, "height": 844}, has_touch=True)
    Stage(page).open("/mysticeti/?n=4")
    page.get_by_role("button", name="State view").tap()
    leader = cell(page, r"; votes \(4\)").first
    leader.tap()
    names = page.locator('[data-group="related names"] text')
    for part in (leader, names.filter(has_text="certificates (4)")):
        expect(part).to_be_in_viewport(ratio=0.9)
    expect(page.get_by_role("button", name="Final at tick")).to_have_count(0)
    expect(page.locator("#sheet-close")).to_be_hidden()
    leader.tap()
    expect(page.locator("#sheet-close")).to_be_visible()
