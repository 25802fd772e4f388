"""A reader opens somebody's link, watches its account, tries something, and returns."""

import re

from playwright.sync_api import Page, expect

from tests.support.browser.saved_pages import offline_page, page_of
from tests.support.browser.stage import situation_of

RUN = (
    "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=80&do=cut:s1,s2,s3/s4,s5@30"
    "&do=request:s5:submit:command=a@14&do=request:s5:submit:command=b@47"
)
END = "522"
TITLE = "Two leaders"
NOTE = "<b>S5</b> never notices"
FAULT = "S4 and S5 are cut off"
LINK = f"{RUN}#e={END}&title=Two%20leaders"
NOTED = f"{LINK}&note=30f:%3Cb%3ES5%3C%2Fb%3E%20never%20notices"
PHONE = {"viewport": {"width": 390, "height": 844}, "reduced_motion": "reduce"}


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def watch_until(page: Page, text: str) -> None:
    card = page.locator("#watch-card")
    progress = card.locator(".watch-progress")
    expect(progress).to_contain_text("1 of")
    for _ in range(int(progress.locator("progress").get_attribute("max"))):
        if text not in card.inner_text():
            page.keyboard.press("ArrowRight")
    expect(card).to_contain_text(text)


def test_a_phone_shows_the_list_then_the_moments_then_the_stage(person, accessible):
    page = person(**PHONE)
    page.goto(f"/{LINK}")
    card, scrubber = page.locator("#watch-card"), page.locator("#scrubber")
    expect(page.locator(".watch-head").get_by_role("heading", name=TITLE)).to_be_visible()
    expect(card.get_by_role("listitem").filter(has_text=FAULT)).to_contain_text("tick 30")
    expect(page.locator(".watch-ending")).to_have_text(situation_of(RUN, int(END))["text"])
    expect(page.locator("#diagram text", has_text="becomes").last).to_be_in_viewport()
    accessible(page)

    press(page, "Play from the start")
    watch_until(page, FAULT)
    assert page.locator("#diagram").bounding_box()["height"] > PHONE["viewport"]["height"] / 2
    accessible(page)
    press(page, "Next")
    expect(card).not_to_contain_text(FAULT)
    press(page, "Back")
    expect(card).to_contain_text(FAULT)
    watch_until(page, "Take over at tick")
    card.get_by_role("button", name="Take over").click()
    expect(scrubber).to_have_value(END)

    page.locator("#transport").get_by_role("button", name="Heal").first.click()
    expect(page).to_have_url(re.compile("do=heal@"))
    expect(card).to_be_hidden()
    press(page, "Back to the shared run")
    expect(page).to_have_url(re.compile(rf"until=80(?!.*heal).*#title=Two.*&e={END}"))


def test_watch_hides_what_comes_later_and_escape_returns(person):
    page = person(reduced_motion="no-preference")
    page.goto(f"/{LINK}")
    expect(page.locator("#watch-card")).to_be_hidden()
    page.locator("#watch").click()
    watch_until(page, FAULT)
    expect(page.locator("#side-panel .account-line[aria-current]")).to_contain_text(FAULT)
    expect(page.locator("#place")).to_have_text(re.compile("^Tick 31"))
    assert "term 4" not in page.locator("body").inner_text()
    page.keyboard.press("Escape")
    expect(page.locator("#scrubber")).to_have_value(END)
    expect(page.locator("#watch")).to_be_focused()
    press(page, "Crash S2")
    expect(page.locator("#watch")).to_be_hidden()


def test_a_phone_shows_a_note_in_the_list_and_as_a_step(person, accessible):
    page = person(**PHONE)
    page.goto(f"/{NOTED}&note=10:early")
    card = page.locator("#watch-card")
    card.get_by_role("listitem").filter(has_text=NOTE).get_by_text(FAULT).click()
    expect(card).to_contain_text("Step 2 of 3")
    expect(card.locator(".watch-caption")).to_have_text(NOTE)
    for words in ("partition", "blocked"):
        expect(page.locator("#diagram text", has_text=words).first).to_be_in_viewport()
    accessible(page)
    press(page, "Next")
    expect(card).to_contain_text(situation_of(RUN, int(END))["text"])


def test_a_small_phone_scrolls_to_the_last_of_many_notes(person):
    page = person(viewport={"width": 320, "height": 568})
    page.goto(f"/{NOTED}" + "".join(f"&note={tick}:{'long+' * 20}" for tick in range(50, 80, 5)))
    notes = page.locator("#watch-card .senders-note")
    expect(notes).to_have_count(7)
    page.locator("#diagram").hover()
    page.mouse.wheel(0, 5_000)
    expect(notes.last).to_be_in_viewport(ratio=0.99)
    page.get_by_role("button", name="Take over").click()
    expect(page.locator("#scrubber")).to_have_value(END)
    expect(page.locator("#share")).to_be_in_viewport()


def test_a_phone_shows_no_list_for_a_challenge_or_ones_own_run(person):
    page = person(**PHONE)
    for link in (f"/{RUN}#goal=election_safety&with=drop.1", "/coffee-shop/", "/raft/"):
        page.goto(link)
        expect(page.locator("#play")).to_be_visible()
    page.locator('.dg-node[data-id="s2"]').click()
    page.get_by_role("button", name="Crash").first.click()
    expect(page).to_have_url(re.compile("do=crash:s2"))
    page.reload()
    expect(page.locator("#situation")).not_to_be_empty()
    expect(page.locator("#play")).to_be_visible()


def test_an_embed_without_faults_cannot_be_taken_over(page):
    page.goto(f"/embed/{LINK}")
    expect(page.get_by_role("heading", level=1)).to_contain_text(TITLE)
    press(page, "Play from the start")
    watch_until(page, "Go to tick")
    page.keyboard.press("ArrowRight")
    with page.expect_popup() as opened:
        page.get_by_role("link", name="Open in Parley").click()
    expect(opened.value).to_have_url(re.compile(f"#title=Two.*&e={END}"))


def test_a_recording_can_be_watched(browser, watch, tmp_path):
    path = tmp_path / "run.html"
    path.write_text(page_of(NOTED), "utf-8")
    with offline_page(browser, watch, tmp_path, viewport=PHONE["viewport"]) as page:
        page.goto(path.as_uri())
        press(page, "Explain step by step")
        expect(page.locator("#watch-card .watch-caption")).to_contain_text(NOTE)
