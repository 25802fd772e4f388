"""The parameter form, links with mistakes in them, and links from before a protocol changed."""

import re
from collections.abc import Callable

from playwright.sync_api import Page, expect

from protocols import catalogue, preset
from tests.browser.conftest import Watch
from tests.support.browser.stage import Stage, promised

GENERALS = "byzantine-generals/?n=4&m=1&order=attack&seed=1"


def test_a_changed_parameter_opens_the_new_run(page: Page):
    stage = Stage(page).open(f"/{GENERALS}&do=drop:0~1.Order")
    page.locator("#parameters-open").click()
    n = page.locator("#p-n")

    def six() -> None:
        n.fill("6")
        n.press("Enter")

    stage.after(six)
    assert stage.text() == GENERALS.replace("n=4", "n=6") + "&do=drop:0~1.Order"
    expect(page.locator(".dg-node")).to_have_count(6)
    expect(page.locator("#chips")).to_contain_text("Generals: 6")
    expect(page.locator("#p-n")).to_have_value("6")
    stage.after(page.locator("#undo").click)
    expect(page.locator(".dg-node")).to_have_count(4)
    expect(page.locator("#p-n")).to_have_value("4")


def test_a_change_that_no_longer_fits_is_left_out_and_named(page: Page):
    stage = Stage(page).open(f"/{GENERALS}&do=drop:0~3.Order")
    page.locator("#parameters-open").click()
    stage.after(lambda: (page.locator("#p-n").fill("3"), page.locator("#p-n").press("Enter")))
    assert stage.changes() == []
    expect(page.locator("#parameters")).to_contain_text("drop:0~3.Order")


def test_a_value_out_of_range_names_its_field(page: Page):
    stage = Stage(page).open(f"/{GENERALS}")
    page.locator("#parameters-open").click()
    heard = len(stage.traces())
    page.locator("#p-n").fill("99")
    page.locator("#p-n").press("Enter")
    error = page.locator("#p-n_error")
    expect(error).to_be_visible()
    expect(error).to_contain_text(re.compile(r"\b3\b.*\b10\b"))
    expect(error).to_contain_text("99")
    expect(page.locator("#p-n")).to_have_attribute("aria-invalid", "true")
    expect(page.locator("#p-n")).to_have_accessible_description(re.compile("99"))
    assert len(stage.traces()) == heard  # the run on the stage stays
    assert stage.text() == GENERALS
    stage.after(lambda: (page.locator("#p-n").fill("5"), page.locator("#p-n").press("Enter")))
    assert stage.text() == GENERALS.replace("n=4", "n=5")
    expect(page.locator("#p-n_error")).to_have_count(0)


def test_seed_and_network(page: Page):
    stage = Stage(page).open("/bully/?n=5&seed=3&do=request:2:elect@0")
    page.locator("#parameters-open").click()
    stage.after(lambda: (page.locator("#p-seed").fill("8"), page.locator("#p-seed").press("Enter")))
    assert "&seed=8" in stage.text()
    stage.after(lambda: (page.locator("#p-net").fill("2-4"), page.locator("#p-net").press("Enter")))
    assert "net=2-4" in stage.text()
    stage.after(page.locator("#p-fifo").click)
    assert "fifo=1" in stage.text()
    assert stage.digest() == promised(stage.text()).digest()
    expect(page.locator("#chips")).to_contain_text("in order")


def test_a_second_change_counts_while_the_first_is_unanswered(page: Page):
    stage = Stage(page).open("/bully/?n=5&seed=3")
    page.locator("#parameters-open").click()
    page.route(lambda url: "seed=8" in url and "net=2-4" not in url, lambda _: None)
    for field, value in (("#p-seed", "8"), ("#p-net", "2-4")):
        page.locator(field).fill(value)
        page.locator(field).press("Enter")
    expect(page).to_have_url(re.compile("seed=8&net=2-4"))
    assert stage.digest() == promised(stage.text()).digest()


def test_a_link_with_mistakes_shows_them_and_the_nearest_run(page: Page, watch: Watch):
    watch.allow("status of 400")
    stage = Stage(page)
    answer = page.goto("/byzantine-generals/?n=44&m=1&do=drop:9~1.Order&do=drop:0~1.Order")
    assert answer is not None
    assert answer.status == 400
    stage.settle()
    notice = page.get_by_role("alert")
    expect(notice).to_contain_text("n=44")
    expect(notice).to_contain_text("drop:9~1.Order")
    assert stage.changes() == ["drop:0~1.Order"]
    expect(page.locator(".dg-arrow").first).to_be_attached()
    notice.get_by_role("button", name="Dismiss").click()
    expect(notice).to_have_count(0)


def test_hostile_text_in_a_link_stays_text(page: Page, watch: Watch):
    watch.allow("status of 400")
    Stage(page).open("/bully/?n=<img/src=x onerror=alert(1)>&do=<script>alert(1)</script>")
    expect(page.get_by_role("alert")).to_contain_text("<img/src=x")
    assert page.locator("#notices img, #notices script").count() == 0


def test_an_unknown_protocol_is_not_found(page: Page, watch: Watch):
    watch.allow("status of 404")
    answer = page.goto("/byzantine-majors/?n=4")
    assert answer is not None
    assert answer.status == 404
    expect(page.get_by_role("main")).to_contain_text("byzantine-majors")
    page.get_by_role("link", name="All protocols").click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("lets you break them")


def test_a_link_older_than_the_protocol_says_so(page: Page):
    stage = Stage(page).open(f"/{GENERALS}#e=12&b=00c0ffee")
    toast = page.locator("#toasts > *")
    expect(toast).to_contain_text("The protocol has changed since this link was made.")
    assert stage.at() == 12
    stage.until(lambda: stage.place()[1] == f"e=12&b={stage.digest()[:8]}")


def test_a_link_with_the_digest_of_an_older_release_opens_without_a_warning(page: Page):
    """Its digest covered the texts too, so it can differ although the run is the same."""
    stage = Stage(page).open(f"/{GENERALS}#e=12&d=00c0ffee")
    stage.until(lambda: stage.place()[1] == f"e=12&b={stage.digest()[:8]}")
    assert stage.at() == 12
    expect(page.locator("#toasts > *")).to_have_count(0)
    expect(page.get_by_text("The protocol has changed")).to_have_count(0)


def test_from_the_catalogue_to_a_run_and_back(page: Page):
    page.goto("/")
    cards = page.locator("#protocols .family li")
    expect(cards).to_have_count(len(catalogue()))
    stage = Stage(page)
    page.get_by_role("link", name="Byzantine generals", exact=True).click()
    stage.settle()
    assert stage.text().startswith("byzantine-generals/")
    page.get_by_role("link", name="Parley: all protocols").click()
    expect(cards).to_have_count(len(catalogue()))


def test_a_run_with_a_deliberate_bug_says_so_and_the_bug_can_be_fixed(page: Page):
    scenario = preset("raft", "forgotten-vote").doing([])
    stage = Stage(page).open(f"/{scenario.text}")
    plate = page.locator("#mutation")
    expect(plate).to_contain_text("Deliberate bug: A server does not save its vote to disk.")
    expect(page.locator("#budget")).to_contain_text("deliberate bug")
    stage.after(page.get_by_role("button", name="Fix the bug").click)
    assert stage.text() == scenario.mended().text
    expect(plate).to_be_hidden()
    expect(page.locator("#p-mutation")).to_have_value("none")


def test_a_bug_that_needs_another_value_offers_it(page: Page, accessible: Callable[..., None]):
    stage = Stage(page).open("/crdt/?data=g-counter")
    page.locator("#parameters-open").click()
    page.locator("#p-mutation").select_option("remove-wins")
    offer = page.get_by_role("button", name="Set “Data type” to or-set")
    expect(offer).to_be_in_viewport()
    accessible(page, "#setup")
    stage.after(offer.click)
    assert {"data=or-set", "mutation=remove-wins"} <= set(re.split("[?&]", stage.text()))
    expect(offer).to_have_count(0)
    expect(page.locator("#p-data")).to_have_value("or-set")


def test_a_bug_without_effect_says_so_until_the_parameters_change(page: Page):
    stage = Stage(page).open("/payments/?keys=0")
    note = page.get_by_text("This bug has no effect with these parameters.")
    for button in ("#undo", ".row-offer"):
        page.locator("#parameters-open").click()  # a click outside closes the drawer
        stage.after(lambda: page.locator("#p-mutation").select_option("short-lived-keys"))
        expect(note).to_be_in_viewport()
        page.locator(button).click()
        expect(note).to_have_count(0)
    expect(page.locator("#p-keys")).to_be_checked()
