"""The stage while its later scripts and styles are slow or missing, and what is in them."""

import json
from pathlib import Path

from playwright.sync_api import Page, Route, expect

from tests.support.browser.bundles import module_counts, requested_scripts
from tests.support.browser.stage import Stage

SIDE_PANEL = "**/stage-fill-side-panel.*.js"
SIDE_PANEL_STYLES = "**/after-first-diagram.*.css"
PLACES = """all => all.map((one) => JSON.stringify(one.getBoundingClientRect()))"""


def test_a_click_and_a_key_before_the_side_panels_code_are_kept(page: Page):
    held: list[Route] = []
    page.route(SIDE_PANEL, lambda route: held.append(route))  # noqa: PLW0108 (not a built-in)
    stage = Stage(page)
    page.goto("/bully/")
    stage.until(lambda: held)
    stage.head("2").click()
    expect(stage.head("2")).to_have_attribute("data-chosen", "true")
    page.keyboard.press("X")
    expect(page.locator("#why-panel")).to_be_hidden()
    stage.after(held[0].continue_)
    assert any(change.startswith("crash:2@") for change in stage.changes())
    expect(page.locator("#account")).to_be_visible()


def test_the_side_panel_waits_for_its_styles_and_then_moves_nothing(page: Page):
    held: list[Route] = []
    page.route(SIDE_PANEL_STYLES, lambda route: held.append(route))  # noqa: PLW0108 (as above)
    stage = Stage(page)
    with page.expect_response(SIDE_PANEL):
        page.goto("/raft/", wait_until="commit")
    stage.until(lambda: held)
    page.keyboard.press("n")
    parts = page.locator(".dg-node, .dg-paper, #narration, #scrubber, #side-panel, #tab-log")
    before = parts.evaluate_all(PLACES)
    expect(page.locator("#why-panel")).to_be_hidden()
    held[0].continue_()
    expect(page.locator("#account")).to_be_visible()
    expect(page.locator(".dg-clock").first).to_be_visible()
    assert parts.evaluate_all(PLACES) == before


def test_the_diagram_works_if_the_side_panels_code_does_not_come(page: Page, watch):
    watch.allow("stage-fill-side-panel|Failed to load resource")
    page.route(SIDE_PANEL, lambda route: route.abort())
    page.goto("/bully/")
    expect(page.locator("#toasts")).to_contain_text("The side panel could not be loaded.")
    Stage(page).seek(1)


def test_no_module_is_loaded_twice_with_lazy_parts_or_a_second_script(page: Page, statics: Path):
    names = requested_scripts(page)
    Stage(page).open("/bully/")
    index = json.loads((statics / "bundles/index.json").read_bytes())
    hashed = json.loads((statics / "staticfiles.json").read_bytes())["paths"]
    later = [
        f"/static/{hashed[files[0]]}"
        for source, files in index.items()
        if source.startswith("js/") and not source.startswith(("js/pages/", "js/sandbox/worker/"))
    ]
    second = f"/static/{hashed[index['js/pages/plain.js'][0]]}"
    page.evaluate("all => Promise.all(all.map((one) => import(one)))", [*later, second])
    counts = module_counts(names)
    assert {"js/ui/dom.js", "js/room/enter-room.js", "js/pages/plain.js"} <= counts.keys()
    assert [module for module, count in counts.items() if count > 1] == []
