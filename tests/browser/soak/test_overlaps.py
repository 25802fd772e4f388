"""In short versions and close-ups, no label is struck through or seems to be another node's."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.captions import WINDOWS, settle
from tests.support.browser.labels import overlaps
from tests.support.browser.saved_pages import preset_link
from tests.support.variants import in_long_soak

STEPS = [
    "raft figure-8-broken 4 laptop",
    *in_long_soak("sentinel ignores-offset 5 laptop"),
    "dynamo stale-read 5 phone",
    *in_long_soak("three-phase-commit no-ack-aborts 5 laptop", "tendermint ignores-lock 6 laptop"),
    *in_long_soak("sentinel ignores-epoch 4 phone", "casper-ffg leak-partition 5 phone"),
]
PRESETS = ["mysticeti one-certificate 190", "reliable-broadcast small-quorum 192"]
CHANGED = {
    "link": "crdt/?data=g-counter&n=3&start=apart&every=20&live=1&until=39"
    "&do=crash:c@15&do=cut:a,c/b@19&do=cut:a/b@19&do=request:a:increment:by=1@14#e=22",
    "lie": "lease/?n=2&lease=10&work=3&retry=15&live=1&until=80&do=request:c1:change:value=a@0"
    "&do=request:c1:change:value=x@42&do=request:c2:change:value=y@43"
    "&do=traitor:lock:double_grant@41#e=45",
    "ring": "choreography/?redelivery=1&dedup=1&compensation=1&retry=6&live=1&until=80"
    "&do=request:customer:next_order@42&do=traitor:notification:false_cancellation@41#e=152",
}
NUMBERS = """() => [...document.querySelectorAll("#diagram .fault-number")]
    .sort((a, b) => a.getBoundingClientRect().y - b.getBoundingClientRect().y)
    .map((one) => Number(one.textContent))"""


def opened(person, link: str, window: str = "laptop") -> Page:
    page = person(viewport=WINDOWS[window], reduced_motion="reduce")
    page.goto(f"/{link}")
    shown = ".watch-caption" if "#step" in link else "#account-lines .account-line"
    expect(page.locator(shown)).not_to_have_count(0)
    expect(page.locator("#why-panel")).not_to_have_attribute("aria-busy", "true")
    settle(page)
    return page


def at_event(scenario: str) -> str:
    slug, name, count = scenario.split()
    return f"{preset_link(slug, name)}#e={count}"


@pytest.mark.parametrize("step", STEPS)
def test_the_labels_of_a_step_are_clear(person, step):
    slug, name, number, window = step.split()
    page = opened(person, f"{preset_link(slug, name)}#step={number}", window)
    assert overlaps(page) == []


@pytest.mark.parametrize("name", [PRESETS[0], "lie", *in_long_soak(*PRESETS[1:], "link", "ring")])
def test_the_labels_of_a_harm_are_clear(person, name):
    assert overlaps(opened(person, CHANGED.get(name) or at_event(name))) == []


@pytest.mark.parametrize("scenario", ["kafka kip-279 139", "dynamo item-returns 138"])
def test_the_margin_of_a_short_version_has_its_faults_in_order(person, scenario):
    page = opened(person, at_event(scenario))
    expect(page.locator(".dg-short")).to_contain_text("Short version")
    numbers = page.evaluate(NUMBERS)
    assert numbers
    assert numbers == sorted(numbers)
