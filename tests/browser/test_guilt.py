"""“Who is guilty?” names the traitor after a violation, and leads to both messages."""

from playwright.sync_api import expect

from tests.support.browser.stage import Stage

LINK = "tendermint/?too_few=1&do=twin:0:1/2@0"
UNMARKED = "rgba(0, 0, 0, 0)"


def test_the_two_messages_are_marked_until_the_playhead_goes_before_the_violation(
    person, accessible
):
    page = person(viewport={"width": 1366, "height": 768})
    stage, panel = Stage(page).open(LINK), page.locator("#guilt")
    panel.get_by_text("Who is guilty?").click()
    expect(panel).to_contain_text("Validator 0 signed two prevotes in round 0")
    first, second, innocent = (
        stage.arrow(f"{way}.Prevote").locator(".dg-hit") for way in ("0~1", "0_b~2", "1~2")
    )
    expect(first).not_to_have_css("stroke", UNMARKED)
    expect(second).not_to_have_css("stroke", UNMARKED)
    expect(innocent).to_have_css("stroke", UNMARKED)
    accessible(page)

    panel.get_by_role("button", name="to Validator 2").click()
    expect(stage.arrow("0_b~2.Prevote")).to_have_attribute("data-chosen", "true")
    page.locator("#deselect").click()
    expect(panel).to_be_visible()

    stage.seek(30)
    expect(panel).to_be_hidden()
    expect(first).to_have_css("stroke", UNMARKED)
