"""The button that performs a scenario's suggestion; “Original” is the run that was opened."""

import pytest
from playwright.sync_api import expect

import protocols
from tests.support.browser.stage import Stage, choose, large_sentence, situation_of

SLUG = "two-phase-commit"
PRESETS = {one["name"]: one for one in protocols.describe(SLUG)["presets"]}


def button(stage, name):
    return stage.page.locator("#next-step").get_by_role("button", name=name)


@pytest.mark.parametrize(
    "name",
    ["blocked", "doubt-aborts"],
    ids=["a fault", "a parameter"],
)
def test_it_is_performed_undone_and_compared(page, name):
    original, action = PRESETS[name]["query"], PRESETS[name]["action"]
    stage = Stage(page).open(f"/{original}")
    assert stage.after(button(stage, action["label"]).click).text() == action["query"]
    expect(page.locator("#situation")).to_have_text(large_sentence(situation_of(stage.text())))
    expect(page.locator("#narrated")).to_have_text(f"Original: {situation_of(original)['text']}")
    expect(page.locator("#scenario-name")).to_have_text(f"{PRESETS[name]['title']}, changed")

    assert stage.after(page.locator("#undo").click).text() == original
    expect(button(stage, action["label"])).to_be_visible()
    stage.after(lambda: choose(page, "#redo"))
    assert stage.after(button(stage, "Original").click).text() == original
    assert stage.after(button(stage, "Changed").click).text() == action["query"]


def test_the_original_may_have_more_faults_than_the_changed_run(page):
    stage = Stage(page).open(f"/{SLUG}/")
    stage.remove("crash:c@2")
    stage.grasp("c~p1.Prepare")
    stage.after(stage.action("drop").click)
    assert stage.after(button(stage, "Original").click).text() == PRESETS["blocked"]["query"]


def test_leaving_a_run_clears_its_comparison_and_undo_restores_it(page):
    stage = Stage(page).open(f"/{SLUG}/")
    stage.after(button(stage, "Restart").click)
    page.locator("#scenario-open").click()
    stage.after(page.locator("[data-preset=commit]").click)
    expect(page.locator("#whatif")).to_be_hidden()
    expect(button(stage, PRESETS["commit"]["action"]["label"])).to_be_visible()
    stage.after(page.locator("#undo").click)
    assert stage.after(button(stage, "Original").click).text() == PRESETS["blocked"]["query"]

    page.goto("/")
    stage.open(f"/{SLUG}/")
    expect(page.locator(".branch")).to_have_count(0)
