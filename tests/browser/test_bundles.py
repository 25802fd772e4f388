"""Which scripts a page requests, and which modules are in them."""

import json
from collections import Counter
from functools import cache
from pathlib import Path

from playwright.sync_api import Page, Route, expect

from tests.support.browser.stage import Stage
from tests.support.serving import run_bundler

STAGE_SCRIPTS_MAX = 4  # with the page and its style sheet, the six connections of HTTP/1.1
SIDE_PANEL = "**/stage-fill-side-panel.*.js"
SIDE_PANEL_STYLES = "**/after-first-diagram.*.css"
SIDE_PANEL_SCRIPTS_MAX = 2
PLACES = """all => all.map((one) => JSON.stringify(one.getBoundingClientRect()))"""


def requested_scripts(page: Page) -> list[str]:
    """A list that grows with the name of each bundled script that the page requests."""
    names = []

    def note(request):
        if "/bundles/" in request.url and request.url.endswith(".js"):
            names.append(request.url.rpartition("/")[2])

    page.on("request", note)
    return names


@cache
def modules_by_bundle() -> dict[str, list[str]]:
    return json.loads(run_bundler("--modules"))


def module_counts(names: list[str]) -> Counter[str]:
    committed = (f"{name.partition('.')[0]}.content-hash.js" for name in names)
    return Counter(module for name in committed for module in modules_by_bundle()[name])


def test_the_stage_names_its_few_scripts_in_its_html_except_the_side_panel(page: Page):
    names = requested_scripts(page)
    Stage(page).open("/bully/")
    html = page.request.get("/bully/").text()
    first = [name for name in names if name in html]
    later = [name for name in names if name not in html]
    assert 0 < len(first) <= STAGE_SCRIPTS_MAX
    assert len(later) <= SIDE_PANEL_SCRIPTS_MAX
    assert {
        "js/branches/diff/diff.js",
        "js/diagram/draw/causality.js",
        "js/diagram/input/drag.js",
        "js/interventions/actions.js",
        "js/panels/node-state.js",
        "js/state-view/state-views.js",
    } <= module_counts(later).keys()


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


def test_the_front_page_does_not_download_the_diagram(page: Page):
    page.route("**/embed/**", lambda route: route.fulfill(body=""))  # the frame has its own scripts
    names = requested_scripts(page)
    page.goto("/")
    counts = module_counts(names)
    assert "js/pages/catalogue.js" in counts
    assert "js/diagram/diagram.js" not in counts
