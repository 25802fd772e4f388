"""State views, a node's fields and its own view: by pointer, in a class and from visitors' code."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.own_file.test_dag_view import COMMIT_GRAPH
from tests.support.browser.editor import TEMPLATE, opened, write
from tests.support.browser.lesson import Class, Profile, begin
from tests.support.browser.stage import Stage, choose, promised


@pytest.fixture
def stage(page: Page) -> Stage:
    page.set_viewport_size({"width": 1440, "height": 1000})
    return Stage(page)


def shape(stage: Stage, field: str) -> Locator:
    return stage.page.locator(f'#node [data-field="{field}"]')


def last_change(stage: Stage, node: str, field: str) -> int:
    """How many events have happened when the node has changed the field for the last time."""
    events = promised(stage.text()).events
    changed = [
        seq for seq, e in enumerate(events) if e.node == node and field in dict(e.state or ())
    ]
    return changed[-1] + 1


def test_who_knows_what_is_a_grid_of_everybody_and_of_each(
    stage: Stage, accessible: Callable[[Page], None]
):
    stage.open("/gossip/?n=4&mode=telephone&schedule=optimal&bound=1")
    stage.seek(last_change(stage, "3", "known"))
    whole = stage.page.locator(".state-view > svg").first
    expect(whole.get_by_role("button").first).to_be_visible()
    accessible(stage.page)
    stage.seize("3")
    expect(whole).to_be_visible()
    expect(shape(stage, "known")).to_contain_text("4 of 4")
    expect(shape(stage, "known").locator(".was")).to_have_text("was 2")
    expect(shape(stage, "known").locator(".cell.fresh")).to_have_text(
        ["0 known, just now", "1 known, just now"]
    )


def test_a_history_folds_what_is_long_ago_and_unfolds_it(
    stage: Stage, accessible: Callable[[Page], None]
):
    stage.open("/durable-execution/")
    stage.seek(last_change(stage, "server", "history"))
    stage.seize("server")
    history = shape(stage, "history")
    expect(history.locator("li.fresh").last).to_contain_text("new")
    expect(history.locator("ol > li")).to_have_count(8)
    fold = history.locator("summary")
    expect(fold).to_have_text("24 earlier")
    fold.click()
    expect(history.locator("li")).to_have_count(32)
    stage.seek(stage.at() - 1)
    expect(history.locator("details")).to_have_attribute("open", "")
    accessible(stage.page)


def test_a_class_gets_the_view_of_the_step(profile: Profile):
    host = Stage(profile(viewport={"width": 1366, "height": 768}).new_page())
    host.page.goto("/learn/why-impossible/1")
    choose(host.page, "#tour-teach")
    expect(host.page.locator("#lesson-next")).to_have_text("Start the tour")
    lesson = Class(profile, host, host.page.url.split("/")[-2])
    screen, phone = lesson.screen(), lesson.phone()
    host.page.locator("#lobby").get_by_role("button", name="Begin").click()
    host.page.locator("#lesson-next", has_text="Next step").click()
    for stage, runs in ((host, 2), (screen, 2), (phone, 1)):
        expect(stage.page.locator("#sees-switch")).to_have_text("Only what Lieutenant 1 sees")
        expect(stage.page.locator(".sees-pane:visible")).to_have_count(runs)


def cell(page, name):
    return page.locator("#state-views").get_by_role("button", name=re.compile(name))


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


def test_a_list_marks_what_came_last_on_a_phone_too(
    stage: Stage, accessible: Callable[[Page], None]
):
    stage.page.set_viewport_size({"width": 390, "height": 844})
    stage.open("/durable-execution/")
    stage.seek(last_change(stage, "payment", "known") + 1)
    stage.seize("payment")
    expect(shape(stage, "known").locator("li")).to_have_text("order-1/ProcessPaymentnewest")
    wide = stage.page.evaluate("document.documentElement.scrollWidth - window.innerWidth")
    assert wide <= 0, f"the page is {wide} px wider than the screen"
    accessible(stage.page)
