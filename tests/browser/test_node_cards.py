"""The cards above the lifelines: nothing hides their buttons or cuts their texts."""

import pytest
from playwright.sync_api import expect

from protocols import catalogue, describe
from tests.support.browser.labels import WHOLE
from tests.support.browser.stage import Stage
from tests.support.variants import in_soak

PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}
LAPTOP = {"viewport": {"width": 1366, "height": 768}}
CUT = """all => all
    .filter(it => it.scrollWidth > it.clientWidth + 1 || it.scrollHeight > it.clientHeight + 2)
    .map(it => it.textContent)"""
USUAL = ("choreography", "raft")
SLUGS = [*USUAL, *in_soak(*(slug for slug in catalogue() if slug not in USUAL))]


def opened(person, device, link):
    return Stage(person(**device, reduced_motion="reduce")).open(link)


@pytest.mark.parametrize("slug", SLUGS)
def test_a_phone_shows_every_head_as_one_button(person, slug):
    page = opened(person, PHONE, f"/{describe(slug)['free_play']}#e=20").page
    expect(page.locator("#diagram .node-controls:visible")).to_have_count(0)
    for head in page.locator(".dg-node").all():
        expect(head).to_be_in_viewport(ratio=WHOLE)


def test_on_a_phone_an_action_closes_the_sheet_and_shows_now(person):
    stage = opened(person, PHONE, "/raft/?live=1&until=60#e=70")
    page = stage.page
    stage.head("s2").tap()
    expect(page.locator("#selected")).to_be_visible()
    stage.after(page.locator("#selected").get_by_role("button", name="Crash").tap)
    expect(page.locator("#selected")).to_be_hidden()
    expect(stage.head("s2")).to_contain_text("down")
    expect(page.locator(".dg-pointer")).to_be_in_viewport(ratio=WHOLE)


def test_a_card_with_a_ring_keeps_its_crash_button(person):
    page = opened(person, LAPTOP, "/two-phase-commit/?live=1&until=30#e=12").page
    with_ring = page.locator("#diagram .node-overlay:has(.countdown)")
    expect(with_ring.first).to_be_attached()
    for overlay in with_ring.all():
        expect(overlay.get_by_role("button", name="Crash")).to_be_in_viewport(ratio=WHOLE)


@pytest.mark.parametrize("link", ["raft/?n=5", *in_soak("pbft/?f=1")])
def test_a_ring_cuts_no_text_of_its_card(person, link):
    stage = opened(person, LAPTOP, f"/{link}&live=1&until=40#e=0")
    texts = stage.page.locator(".dg-node")
    for count in range(5, 40, 5):
        stage.seek(count)
        assert texts.evaluate_all(CUT) == []


def test_the_diagram_makes_room_for_the_parameters_and_stays_usable(person):
    stage = opened(person, LAPTOP, "/raft/?live=1&until=60#e=70")
    page = stage.page
    page.locator("#parameters-open").click()
    for node in ("s1", "s3"):
        expect(stage.head(node)).to_be_in_viewport(ratio=WHOLE)
    drawer = page.locator("#setup").bounding_box()
    assert stage.head("s1").bounding_box()["x"] > drawer["x"] + drawer["width"]
    stage.after(page.locator('.node-control[data-node="s1"]').click)
    expect(stage.head("s1")).to_contain_text("down")
    expect(page.locator("#setup")).to_be_visible()


def test_a_long_reason_below_the_main_button_is_not_cut(person):
    requests = "".join(f"&do=request:{node}:want@1" for node in "012")
    stage = opened(person, LAPTOP, f"/lamport-mutex/?n=3&live=1&until=20{requests}#e=12")
    stage.page.locator("#usual-request").click(force=True)
    reason = stage.page.locator("#request-reason")
    expect(reason).to_contain_text("already")
    assert reason.evaluate_all(CUT) == []


def test_a_request_lists_nodes_by_their_titles(person):
    stage = opened(person, LAPTOP, "/chandy-lamport/?live=1#e=3")
    stage.head("0").click()
    stage.page.get_by_role("button", name="Send money…", exact=True).click()
    titles = stage.page.locator(".dg-title").all_inner_texts()
    expect(stage.page.locator('select[name="to"] option')).to_have_text(titles[1:])
