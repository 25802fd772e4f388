"""A student counts the messages of an election, and slows one link down."""

from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage, choose

ELECTION = "/bully/?n=7&t_ok=2&skips=1&do=crash:7@0&do=request:4:elect@0"


def test_messages_are_counted_and_a_link_gets_its_delay(page: Page):
    stage = Stage(page).open(ELECTION)
    choose(page, "[data-tab=tab-log]")
    page.get_by_text("Count the messages so far").click()
    sent = page.locator("#message-tables table").first
    expect(sent.locator("thead th")).to_have_text(
        ["Sent by", "all", "Election", "Ok", "Coordinator"]
    )
    expect(sent.locator("tbody tr").nth(5).locator("td")).to_have_text(["8", "1", "2", "5"])
    expect(sent).to_be_in_viewport(ratio=0.5)
    expect(sent.locator("tfoot td")).to_have_text(["13", "5", "3", "5"])
    stage.grasp("4~5.Election")
    stage.action("delay").click()
    stage.menu.get_by_label("this link").check()
    page.get_by_label("Ticks for every message from Node 4 to Node 5").fill("4")
    stage.after(lambda: page.keyboard.press("Enter"))
    assert "lag:4~5:4" in stage.changes()
