"""The menu's “From the start”, “Clear faults” and “Map”, and traitors who collude."""

from playwright.sync_api import Page, expect

from tests.support.browser.live import tick
from tests.support.browser.stage import Stage, choose

REQUEST = "request:s5:submit:command=a@14"
RAFT = f"/raft/?n=5&t=6&h=3&seed=8&live=1&until=60&do=cut:s1,s2/s3,s4,s5@30&do=heal@40&do={REQUEST}"
GENERALS = "/byzantine-generals/?n=4&net=3&live=1&do=traitor:0:mislead&do=traitor:2:mislead"


def test_a_phone_clears_the_faults_undoes_that_and_replays_them(person):
    page = person(viewport={"width": 390, "height": 844}, reduced_motion="reduce")
    stage = Stage(page).open(f"{RAFT}#e=9999")
    changes, now, clear = stage.changes(), tick(page), page.locator("#clear-faults")
    assert stage.after(lambda: choose(page, "#clear-faults")).changes() == [REQUEST]
    expect(page.locator("#toasts")).to_contain_text("Removed 1 fault and 1 repair.")
    expect(clear).to_be_disabled()
    expect(page.locator("[data-menu=more-menu]")).to_be_focused()
    assert now - 5 < tick(page) <= now
    assert stage.after(page.locator("#undo").click).changes() == changes

    choose(page, "#step-controls")
    page.locator("#speed").select_option("0.25")
    choose(page, "#replay")
    expect(page.locator("#play")).to_have_accessible_name("Pause")
    assert (tick(page) < 30, stage.changes()) == (True, changes)

    for name, pressed in (("map", "true"), ("diagram", "false")):
        choose(page, "#map-item")
        expect(page.locator(f"#{name}")).to_be_visible()
        expect(page.locator("#map-item")).to_have_attribute("aria-pressed", pressed)


def test_traitors_collude_and_clearing_takes_back_the_way_out(page: Page):
    page.emulate_media(reduced_motion="reduce")
    stage = Stage(page).open(f"{GENERALS}#e=999")
    stage.after(page.get_by_role("button", name="Make the traitors collude").click)
    page.keyboard.press("End")
    expect(page.locator("#situation")).to_contain_text("Broken: ")
    assert "n=7" in stage.after(page.locator("#way-out").click).text()
    for _ in range(2):
        assert "n=4" in stage.after(lambda: choose(page, "#clear-faults")).text()
        assert stage.changes() == []
        assert "n=7" in stage.after(page.locator("#undo").click).text()
