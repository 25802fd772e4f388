"""What if: the run before a change as ghosts, where the two part, and who could not tell."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage, choose, promised, unfold
from tests.support.variants import in_soak

LOYAL = "byzantine-generals/?n=4&m=1&order=attack&seed=1"
LOST = LOYAL.replace("&seed", "&do=drop:0~1.Order&seed")
SENTENCE = (
    "Order from Commander to Lieutenant 1 is dropped at tick 3. That is the first difference."
)
DRESSES = {
    "light": {"color_scheme": "light"},
    "dark": {"color_scheme": "dark"},
    "phone": {"viewport": {"width": 390, "height": 844}, "has_touch": True},
}


@pytest.fixture
def stage(page: Page) -> Stage:
    return Stage(page).open(f"/{LOYAL}")


def lose(stage: Stage, name: str = "0~1.Order") -> None:
    """By keyboard alone: the arrow, its menu, the key in it."""
    stage.arrow(name).focus()
    stage.page.keyboard.press("Enter")
    expect(stage.menu).to_be_visible()
    stage.after(lambda: stage.page.keyboard.press("d"))


def compared(stage: Stage) -> Stage:
    """A link that compares two runs with an end."""
    stage.page.goto("about:blank")
    return stage.open(f"/{LOST}#vs={LOYAL.partition('?')[2].replace('&', '%26')}")


def ghosts(stage: Stage) -> list[str]:
    return sorted(one.get_attribute("data-ghost") or "" for one in stage.ghosts().all())


def test_a_change_is_compared_only_on_request(stage: Stage):
    page, panel = stage.page, stage.page.locator("#differences")
    page.emulate_media(reduced_motion="reduce")
    lose(stage)
    page.keyboard.press("End")
    expect(page.locator("#differences:visible, .dg-ghost")).to_have_count(0)
    choose(page, "#compare")
    unfold(page, "#differences")
    expect(panel).to_contain_text(SENTENCE)
    assert ghosts(stage) == ["0~1.Order", "1~2.Order", "1~3.Order"]
    expect(page.locator(".dg-split")).to_contain_text("First difference")
    assert page.locator(".dg-ghosts [tabindex]").count() == 0

    panel.get_by_role("button", name="Go to tick 3").click()
    run = promised(stage.text())
    assert run.events[stage.at() - 1].kind == "message-dropped"
    page.keyboard.press("ArrowLeft")  # only a step tells its event
    page.keyboard.press("ArrowRight")
    expect(page.locator("#narration")).to_contain_text(run.tell(stage.at() - 1))

    page.keyboard.press("End")
    page.keyboard.press("g")
    expect(stage.ghosts()).to_have_count(0)
    expect(page.locator("#compare")).to_have_attribute("aria-pressed", "false")
    page.keyboard.press("g")
    expect(stage.ghosts()).to_have_count(3)

    page.get_by_role("button", name="Stop comparing").click()
    assert stage.changes() == ["drop:0~1.Order"]
    expect(panel).to_be_hidden()
    expect(stage.ghosts()).to_have_count(0)


def test_who_sees_the_same(stage: Stage):
    unfold(compared(stage).page, "#differences")
    views = stage.page.locator(".views")
    expect(views.locator("li", has_text="Commander")).to_contain_text("no difference")
    views.get_by_role("button", name="Lieutenant 2").click()
    expect(stage.page.locator("#situation")).to_contain_text("Lieutenant 2 sees the first differ")
    expect(stage.page.locator(".sees-pane")).to_have_count(2)
    stage.page.get_by_role("button", name="Back to the whole run").click()
    expect(stage.page.locator(".sees-pane")).to_have_count(0)


@pytest.mark.parametrize("dress", ["phone", *in_soak("light", "dark")])
def test_what_changed_is_accessible(
    dress: str, person: Callable[..., Page], accessible: Callable[[Page], None]
):
    page = person(reduced_motion="reduce", **DRESSES[dress])
    stage = compared(Stage(page))
    expect(stage.ghosts()).to_have_count(3)
    unfold(page, "#differences")
    accessible(page)
    page.locator(".views").get_by_role("button", name="Lieutenant 2").click()
    expect(page.locator("#seen")).to_contain_text("What has Lieutenant 2 seen?")
    accessible(page)


def shown(page: Page) -> str:
    return page.locator(".versions [aria-pressed=true]").text_content()


def test_one_key_flips_between_two_runs(stage: Stage):
    page = stage.page
    page.keyboard.press("b")
    expect(page.locator("#toasts")).to_contain_text("There is only this run so far")
    lost = compared(stage).digest()
    expect(stage.ghosts()).to_have_count(3)
    assert lost == promised(LOST).digest()
    stage.seek(14)
    drawn = page.locator(".dg-paper").inner_html()
    page.keyboard.press("b")
    # From memory, with the key itself: no server is asked first.
    assert (shown(page), stage.at()) == ("Original", 14)
    stage.until(lambda: stage.text() == LOYAL and stage.last()["done"])
    assert stage.digest() == promised(LOYAL).digest()
    assert stage.last()["events"] == []
    stage.after(lambda: page.keyboard.press("b"))
    assert (shown(page), stage.at(), stage.digest()) == ("Changed", 14, lost)
    assert page.locator(".dg-paper").inner_html() == drawn

    lose(stage, "1~2.Order")
    assert "live=1" not in stage.text()
    assert shown(page) == "Changed"
    stage.until(lambda: "vs=" in stage.place()[1])  # the address is written a moment later


@pytest.mark.parametrize("dress", ["light", *in_soak("dark", "phone")])
def test_a_link_carries_two_runs(
    dress: str,
    stage: Stage,
    person: Callable[..., Page],
    accessible: Callable[[Page], None],
):
    compared(stage).until(lambda: "vs=" in stage.place()[1])
    other = person(reduced_motion="reduce", **DRESSES[dress])
    sockets: list[bool] = []
    other.on("websocket", lambda socket: socket.on("close", lambda _: sockets.append(True)))
    other.goto(stage.page.url)
    if dress == "phone":  # it first lists the moments
        other.locator("#watch-card").wait_for()
        other.keyboard.press("Escape")
    expect(other.locator(".dg-ghost")).to_have_count(3)
    assert shown(other) == "Changed"
    other.wait_for_timeout(100)
    assert sockets == [True], "the second socket closed after its run"
    unfold(other, "#differences")
    expect(other.locator("#differences")).to_contain_text(SENTENCE)
    accessible(other)
    other.keyboard.press("b")
    assert shown(other) == "Original"
    expect(other.locator(".dg-ghost")).to_have_count(0)


def test_a_second_run_that_is_none_is_refused(page: Page):
    page.goto(f"/{LOYAL}#vs=n=4%26do=drop:9~9.Nothing")
    expect(page.locator("#toasts")).to_contain_text("The run to compare with could not be loaded.")
    expect(page.locator("#differences")).to_be_hidden()
    expect(page.locator("#scrubber")).to_have_attribute("max", "36")


def test_a_preset_opens_beside_its_sibling(page: Page):
    page.goto("/two-generals/")
    page.locator("#scenario-open").click()
    page.locator('#presets [data-preset="five-last-lost"]').click()
    expect(page.locator(".dg-ghost")).to_have_count(1)
    unfold(page, "#differences")
    rows = page.locator(".views li")
    expect(rows.filter(has_text="General A")).to_contain_text("no difference")
    expect(rows.filter(has_text="General B")).to_contain_text("none up to tick")
    rows.get_by_role("button", name="General A").press("Enter")
    expect(page.locator("#situation")).to_have_text("General A sees exactly the same in both runs.")
    page.get_by_role("button", name="Back to the whole run").click()
    page.locator("#scenario-open").click()
    page.locator('#presets [data-preset="nothing-lost"]').click()
    expect(page.locator(".versions")).to_have_count(0)
    expect(page.locator("#differences")).to_be_hidden()
