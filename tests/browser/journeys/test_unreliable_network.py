"""A request that fails changes nothing and says so, and trying again works."""

import re
from functools import partial

import pytest
from playwright.sync_api import expect

from tests.support.browser.failures import (
    BROWSER_COMPLAINTS,
    COMPLAINT,
    FAILURES,
    close_complaint,
    failed,
)
from tests.support.browser.share import drop
from tests.support.browser.stage import Stage

LONG_LOG = "/raft/?n=3&seed=1&do=fire:s1.election@1" + "".join(
    f"&do=request:s1:submit:command=a@{tick}" for tick in range(6, 18)
)
TOUR = """# Two generals

## Two losses

[Drop two orders.](/two-generals/?r=1&k=2#goal=agreement&with=drop.2)
"""


@pytest.fixture
def page(person, watch):
    watch.allow(f"{BROWSER_COMPLAINTS}|could not be loaded")
    page = person(reduced_motion="reduce")
    page.clock.install()
    return page


def test_a_student_on_a_train_changes_a_run_and_shares_it_at_the_second_attempt(page):
    page.goto("/", wait_until="networkidle")
    query = page.locator("#query")
    with failed(page, re.compile(r"\?q="), "no answer", partial(query.fill, "raft")):
        expect(page.locator("#protocols")).to_contain_text("The search failed")
        expect(query).to_have_value("raft")
    query.press("Enter")
    expect(page.locator("#protocols")).to_contain_text("Raft")

    stage, view = Stage(page).open(LONG_LOG), page.locator(".whole-view")
    show = page.locator("#state-views").get_by_role("button", name="Show the whole view").first
    with failed(page, "**/view.svg?*", "error status", show.click):
        expect(view).to_contain_text(COMPLAINT)
    view.get_by_role("button", name="Close").click()
    show.click()
    expect(view.locator("svg")).to_be_visible()
    view.get_by_role("button", name="Close").click()

    page.locator("#parameters-open").click()
    seed, alert = (
        page.locator("#parameters [name=seed]"),
        page.locator("#setup").get_by_role("alert"),
    )
    with failed(
        page, "**/parameters/**", "proxy's page", lambda: (seed.fill("7"), seed.press("Tab"))
    ):
        expect(alert).to_contain_text(COMPLAINT)
        expect(seed).to_have_value("7")
        expect(page).to_have_url(re.compile("seed=1"))
        expect(page).to_have_title(re.compile("Raft"))
    stage.after(page.get_by_role("button", name="Try again").click)
    expect(page).to_have_url(re.compile("seed=7"))
    expect(alert).to_have_count(0)

    # The dialog's script comes only after a reload, which keeps the run.
    share, dialog = page.locator("#share"), page.locator("dialog.share")
    with (
        failed(page, "**/share-dialog.*", "lost connection", share.click),
        page.expect_event("load"),
    ):
        page.get_by_role("alertdialog").get_by_role("button", name="Reload").click()
    expect(page).to_have_url(re.compile("seed=7"))
    expect(page.locator(".dg-node").first).to_be_visible()

    # The dialog opens although its style sheet gets no answer.
    sheet, held = f"**{share.get_attribute('data-sheet')}", []
    page.route(sheet, lambda route: held.append(route))  # noqa: PLW0108
    share.click()
    stage.until(lambda: held)
    page.clock.fast_forward(20_000)
    expect(dialog).to_be_visible()
    with page.expect_response(sheet):
        held.pop().continue_()

    shorten = dialog.get_by_role("button", name="Make a short link")
    with failed(page, "**/s/", "lost connection", shorten.click):
        expect(dialog).to_contain_text(COMPLAINT)
    shorten.click()
    expect(dialog.locator(".share-foot input")).to_have_value(re.compile("/s/"))

    tab, preview = dialog.get_by_role("tab", name="Picture"), page.locator(".share-preview")
    with failed(page, re.compile(r"raft/.*\.svg\?"), "proxy's page", tab.click):
        expect(preview).to_contain_text("error 502")
    tab.click()
    expect(preview.get_by_role("img")).to_be_visible()
    dialog.get_by_role("tab", name="File").click()
    save = dialog.get_by_role("button", name="Save as a web page")
    with failed(page, "**/web-page/*", "error status", save.click):
        expect(dialog).to_contain_text("error 500")
    with page.expect_download():
        save.click()


@pytest.mark.soak
def test_a_teacher_prepares_a_tour_and_starts_one_class_although_requests_fail(page):
    page.goto("/learn/own/", wait_until="networkidle")
    field, body = page.get_by_label("The tour in Markdown"), page.locator("#lesson-body")
    field.fill(TOUR)
    check = page.get_by_role("button", name="Check", exact=True)
    for way, words in zip(
        FAILURES, ("error 500", "error 502", "not answer", "not answer"), strict=True
    ):
        with failed(page, "**/learn/read", way, check.click):
            expect(body).to_contain_text(words)
            expect(field).to_have_value(TOUR)
    check.click()
    expect(body).to_contain_text("No mistakes")

    page.goto("/teach/")
    start = page.get_by_role("button", name="Start the tour")
    with failed(page, "**/learn/*.md", "proxy's page", start.click):
        expect(page.locator("#start-tour .error")).to_contain_text(COMPLAINT)
    start.click()
    expect(page.locator("#lobby")).to_be_visible()

    # If the page cannot learn whether that class is still open, it starts no second one unasked.
    page.goto("/teach/")
    expect(page.get_by_role("link", name="Your class is open")).to_be_visible()
    start = page.get_by_role("button", name="Start the demonstration")
    with failed(page, "**/room/*/host", "lost connection", start.click):
        expect(page.get_by_role("dialog")).to_contain_text(COMPLAINT)
    page.get_by_role("button", name="Cancel").click()
    start.click()
    expect(page.get_by_role("dialog", name="Your class is open")).to_be_visible()
    page.get_by_role("button", name="Cancel").click()

    # Before the students come, she tries her own tour from its file.
    drop_tour = partial(drop, page, "tour.md", TOUR.encode())
    with failed(page, "**/learn/read", "error status", drop_tour):
        close_complaint(page)
    drop_tour()
    expect(page).to_have_title(re.compile("step 1"))
    ask = page.get_by_role("button", name=re.compile("^(Show solution|Try again)"))
    with failed(page, "**/learn/solve", "lost connection", ask.click):
        expect(page.locator("#tour-reply")).to_contain_text(COMPLAINT)
    ask.click()
    expect(page.locator("#tour-reply")).to_contain_text("change 1 of 2")
