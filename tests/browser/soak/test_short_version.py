"""The diagram of a broken run shows why it broke: the short version, and the remarks."""

import re
from collections.abc import Callable

from playwright.sync_api import Page, expect

import protocols
from tests.support.browser.stage import Stage

LAPTOP = {"viewport": {"width": 1366, "height": 768}}
FIGURE_8 = f"/{protocols.preset('raft', 'figure-8-broken').text}"
LYING_SHIPPING = (
    "/durable-execution/?seed=1&live=1&until=80&do=request:customer:next_order@42"
    "&do=traitor:shipping:false_refusal@41"
)
SHORT = re.compile(r"Short version: \d+ of \d+ messages")


def notice(page: Page):
    return page.locator("#diagram .dg-short")


def remark(page: Page, kind: str):
    return page.locator(f'#diagram .dg-remark[data-kind="{kind}"]')


def test_free_play_shows_it_at_the_pause_and_the_whole_run_while_it_plays(
    person: Callable[..., Page],
):
    page = person(**LAPTOP)
    stage = Stage(page).open("/durable-execution/?seed=1&live=1&until=40#e=999")
    page.keyboard.type(">>>")
    stage.switch("shipping").click()
    expect(notice(page)).to_contain_text(SHORT)
    expect(remark(page, "lie")).to_have_text("instead of “done”")
    expect(remark(page, "lie")).to_be_in_viewport()
    page.locator("#play").click()
    expect(notice(page)).to_be_hidden()


def test_an_embed_and_a_phones_first_screen_have_it(person: Callable[..., Page]):
    phone = person(viewport={"width": 390, "height": 780})
    phone.goto(f"{LYING_SHIPPING}#e=171")
    expect(phone.locator("#watch-card")).to_be_visible()
    expect(notice(phone)).to_contain_text(SHORT)
    expect(phone.locator(".dg-now")).to_be_in_viewport()

    embed = person(viewport={"width": 900, "height": 600})
    embed.goto(f"/embed{FIGURE_8}")
    expect(notice(embed)).to_contain_text(SHORT)


def test_a_quorum_shows_only_for_a_selected_step_or_a_wait(page: Page):
    stage = Stage(page).open("/raft/?n=3&t=6&h=3&seed=8&live=1&until=24#e=999")
    expect(page.locator("#diagram .dg-remark")).to_have_count(0)
    page.locator("#diagram .dg-mark", has_text="becomes leader").dispatch_event("click")
    expect(remark(page, "quorum")).to_contain_text("has 2 votes")

    stage.open("/raft/?n=3&seed=1&live=1&until=60&do=crash:s1@1&do=crash:s2@1#e=999")
    expect(remark(page, "wait")).to_contain_text(re.compile("has 1 of 2 votes: ?S3"))
    expect(notice(page)).to_be_hidden()
