"""The stage does not say “holds” of a property that has nothing to judge."""

from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage, promised

ALL_CRASH = "tendermint/?" + "&".join(f"do=crash:{node}@2" for node in range(4))


def test_termination_is_not_judged_once_every_node_is_down(page: Page):
    stage = Stage(page).open(f"/{ALL_CRASH}")
    card = page.locator("#properties .property", has_text="Termination")
    stage.seek(len(promised(ALL_CRASH).events))
    page.locator("#properties-fold > summary").click()
    expect(card.locator(".verdict")).to_have_text("not judged")
    expect(card).to_contain_text("No honest node is running.")
    stage.seek(1)
    expect(card.locator(".verdict")).to_have_text("not yet")
