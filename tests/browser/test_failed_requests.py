"""A request that fails changes nothing and says so, and trying again works."""

import re

import pytest
from playwright.sync_api import expect

PROXY_PAGE = "<html><head><title>502 Bad Gateway</title></head><body><h1>nginx</h1></body></html>"
FAILURES = {
    "error status": lambda route: route.fulfill(status=500, body=""),
    "proxy's page": lambda route: route.fulfill(
        status=502, content_type="text/html", body=PROXY_PAGE
    ),
    "lost connection": lambda route: route.abort(),
    "no answer": lambda _: None,
}
COMPLAINT = re.compile("answered with error 50|did not answer")
LONGER_THAN_ANY_WAIT_MS = 100_000


@pytest.fixture
def fail_each_way(page, watch):
    """Yields after each way in which the requests that `act` makes have failed."""
    watch.allow("Failed to load resource|htmx|timeout|Failed to fetch")
    page.clock.install()

    def failures(pattern, act):
        for way, handler in FAILURES.items():
            title = page.title()
            page.route(pattern, handler)
            with page.expect_request(pattern):
                act()
            if way == "no answer":
                page.clock.fast_forward(LONGER_THAN_ANY_WAIT_MS)
            yield way
            assert page.title() == title
            page.unroute(pattern)

    return failures


def open_parameters(page):
    page.goto("/raft/?n=3&seed=1")
    page.locator("[data-menu=more-menu]").click()
    page.locator("[data-drawer=parameters]").locator("visible=true").first.click()


def test_the_parameter_form_keeps_what_was_typed(page, fail_each_way):
    open_parameters(page)
    seed, seeds = page.locator("#parameters [name=seed]"), iter(range(70, 80))

    def type_seed():
        seed.fill(str(next(seeds)))
        seed.press("Tab")

    for _ in fail_each_way("**/parameters/**", type_seed):
        expect(page.locator("#setup").get_by_role("alert")).to_contain_text(COMPLAINT)
        assert seed.input_value().startswith("7")
        assert "seed=1" in page.url
    page.get_by_role("button", name="Try again").click()
    expect(page).to_have_url(re.compile("seed=73"))
    expect(page.locator("#setup").get_by_role("alert")).to_have_count(0)


def test_the_parameter_form_loads_its_script_again(page, watch):
    watch.allow("Failed to load resource")
    page.route("**/htmx.min*", lambda route: route.abort(), times=1)
    open_parameters(page)
    page.get_by_role("button", name="Try again").click()
    expect(page.locator("#parameters [name=seed]")).to_be_enabled()


def test_a_comparison_keeps_both_runs(page, fail_each_way):
    page.goto("/compare/raft/paxos/")
    expect(page.locator(".dg-node").first).to_be_visible()
    accident, pair = page.locator("#accident"), page.locator("#pair")
    before = pair.text_content()
    for _ in fail_each_way("**/compare/raft/paxos/pair/*", lambda: accident.select_option(index=2)):
        expect(page.locator(".toast")).to_contain_text(COMPLAINT)
        assert pair.text_content() == before
        page.locator(".toast").get_by_role("button").click()
    accident.select_option(index=2)
    expect(pair).not_to_have_text(before)


def test_the_search_keeps_its_words(page, fail_each_way):
    page.goto("/")
    query, words = page.locator("#query"), iter(("raft", "paxos", "bully", "kafka"))
    for _ in fail_each_way(re.compile(r"\?q="), lambda: query.fill(next(words))):
        expect(page.locator("#protocols")).to_contain_text("The search failed")
        assert query.input_value()
    query.press("Enter")
    expect(page.locator("#protocols")).to_contain_text("Kafka")


def test_a_short_link_can_be_made_at_the_next_attempt(page, fail_each_way):
    page.goto("/raft/?n=3&seed=1")
    page.locator("#share").click()
    dialog = page.locator("dialog.share")
    shorten = dialog.get_by_role("button", name="Make a short link")
    for _ in fail_each_way("**/s/", shorten.click):
        expect(dialog).to_contain_text(COMPLAINT)
    shorten.click()
    expect(dialog.locator(".share-foot input")).to_have_value(re.compile("/s/"))
