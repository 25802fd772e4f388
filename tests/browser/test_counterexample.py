"""“Find a counterexample” searches beside the stage. What it finds is a run like any other."""

from collections.abc import Callable

from playwright.sync_api import BrowserContext, Page, expect


def test_an_attack_is_found_opened_and_shared(
    profile: Callable[..., BrowserContext], accessible: Callable[[Page], None]
):
    page = profile(reduced_motion="reduce").new_page()
    page.goto("/byzantine-generals/?n=4&m=1")
    expect(page.locator("#diagram .dg-sheet").first).to_be_visible()
    page.locator("#tab-counterexample").click()
    find, status = (
        page.get_by_role("button", name="Start the search"),
        page.locator("#attack-body [role=status]"),
    )

    page.get_by_label("traitors").fill("1")
    find.click()
    expect(status).to_contain_text("No counterexample exists within these bounds")
    expect(page.locator(".attack")).to_have_count(0)

    page.get_by_label("traitors").fill("2")
    find.click()
    expect(page.locator(".attack h3")).to_have_text("Two traitors are enough.")
    expect(page.locator(".attack")).to_contain_text("No counterexample has fewer faults")
    accessible(page)
    expect(page.locator("#narration")).to_contain_text("Broken:")
    assert "do=traitor:" in page.url
    page.locator(".attack-moment").last.click()
    expect(page.locator(".broken-card")).to_have_count(1)

    page.get_by_role("button", name="Find another").click()
    expect(page.locator(".attack")).to_have_count(2)
    expect(page.locator(".attack").first.locator(".attack-moment").first).to_be_visible()
    page.go_back()
    page.go_back()
    expect(page.locator("#changes-title")).to_contain_text("none")


def test_a_search_is_stopped_and_a_run_is_shrunk(profile: Callable[..., BrowserContext]):
    page = profile(reduced_motion="reduce").new_page()
    more = "&do=traitor:3:flip&do=traitor:2:flip&do=drop:0~1.Order"
    page.goto(f"/byzantine-generals/?n=4&m=1{more}")
    page.locator("#tab-counterexample").click()
    page.get_by_role("button", name="Remove unneeded changes").click()
    expect(page.locator("#changes-list li")).to_have_count(2)
    expect(page.locator("#attack-body [role=status]")).to_contain_text("suffice")

    page.goto("/raft/")
    page.locator("#tab-counterexample").click()
    page.get_by_role("button", name="Start the search").click()
    expect(page.locator("#attack-body [role=status]")).to_contain_text("steps a second")
    page.get_by_role("button", name="Stop", exact=True).click()
    expect(page.get_by_role("button", name="Start the search")).to_be_enabled()
