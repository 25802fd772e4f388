"""One click makes a partition where the user points, and it is drawn as a wall."""

from collections.abc import Callable

from playwright.sync_api import Locator, Page, expect

from tests.support.browser.stage import Stage

FIRST_ELECTION_AT_20 = "raft/?n=3&until=40"
S1_LEADS = "raft/?n=3&until=40&do=fire:s1.election@2"


def partition_button(page: Page) -> Locator:
    return page.locator('#menu [data-action="cut"]')


def between_lifelines(page: Page, right: int) -> tuple[float, float]:
    """An empty point before the first election, left of the lifeline with this index."""
    one, other = (page.locator(".dg-node").nth(at).bounding_box() for at in (right - 1, right))
    assert one
    assert other
    return (one["x"] + one["width"] + other["x"]) / 2, one["y"] + one["height"] + 60


def test_pointing_between_lifelines_offers_a_partition_and_then_its_healing(page: Page):
    stage = Stage(page).open(f"/{FIRST_ELECTION_AT_20}")
    stage.seek(0)
    expect(stage.gap("s1")).to_have_css("opacity", "0")
    place = between_lifelines(page, 1)
    page.mouse.move(*place)
    expect(stage.gap("s1")).to_have_css("opacity", "1")
    stage.after(lambda: page.mouse.click(*place))
    assert stage.changes() == ["cut:s1/s2,s3@0"]
    stage.seek(10)
    expect(stage.gap("s1")).to_have_text("Heal")
    stage.after(lambda: stage.gap("s1").press("Enter"))
    assert stage.changes()[1].startswith("heal@")


def test_pointing_at_a_cross_shows_the_receivers_of_a_broadcast(page: Page):
    Stage(page).open("/byzantine-generals/?n=4&m=0&do=cut:0/1,2,3@0")
    page.keyboard.press("End")
    expect(page.locator(".dg-cross")).to_have_count(1)
    page.locator(".dg-cross").hover(force=True)
    expect(page.locator(".dg-receiver")).to_have_count(3)


def test_two_taps_make_a_partition(person: Callable[..., Page]):
    page = person(viewport={"width": 390, "height": 844}, has_touch=True)
    stage = Stage(page).open(f"/{FIRST_ELECTION_AT_20}")
    stage.seek(0)
    page.touchscreen.tap(*between_lifelines(page, 2))
    page.wait_for_timeout(400)  # a double tap would not count
    stage.after(stage.gap("s2").tap)
    assert stage.changes()[0].startswith("cut:s1,s2/s3@")


def test_two_clicks_make_a_partition_on_the_map(page: Page):
    stage = Stage(page).open(f"/{S1_LEADS}")
    page.keyboard.press("End")
    page.locator("#view-map").click()
    page.locator(".mp-part").click()
    stage.after(partition_button(page).click)
    page.keyboard.press("End")
    expect(page.locator(".mp-wall")).to_have_attribute("data-look", "solid")


def test_one_key_makes_a_partition_in_an_embed(page: Page):
    page.goto(f"/embed/{S1_LEADS}#e=0&faults=1")
    page.locator('.dg-part[data-left="s1"]').press("Enter")
    expect(page.locator(".dg-wall")).to_have_attribute("data-look", "solid")
