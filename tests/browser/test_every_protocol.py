"""Every protocol's stage, in one page each: clean and accessible in every dress, showing of each
preset what the kernel says of it, and letting a message be lost. One page for all, for a new one
costs more than most of this. How fast it opens: `./dev bench benchmarks/stage.py`.
"""

import json
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from playwright.sync_api import Browser, Page

from protocols import catalogue, describe
from tests.browser.conftest import Watch, new_profile
from tests.browser.labels import can_judge, judged
from tests.browser.stage import Stage, promised
from tests.serving import Site

# By type and final status: the word on a property's card at the end of the run.
WORDS = {
    ("safety", "holds"): "holds",
    ("safety", "violated"): "broken",
    ("liveness", "holds"): "holds",
    ("liveness", "pending"): "not reached",
    ("liveness", "violated"): "broken",
    ("witness", "witnessed"): "occurred",
    ("witness", "pending"): "did not occur",
}
DESK, PHONE, PROJECTOR = (1440, 900), (390, 844), (1920, 1080)
WINDOWS = [(1366, 768), PROJECTOR, PHONE, (844, 390)]


@pytest.fixture(scope="session")
def only_stage(browser: Browser, shared_site: Site, ears: Watch) -> Stage:
    # Without motion: a colour on its way from light to dark is neither.
    profile = new_profile(browser, shared_site, ears, {"reduced_motion": "reduce"})
    return Stage(can_judge(profile.new_page()))


@pytest.fixture
def stage(only_stage: Stage, site: Site, watch: Watch) -> Iterator[Stage]:
    """As somebody new would find it."""
    only_stage.page.emulate_media(color_scheme="light")
    yield only_stage
    only_stage.page.evaluate("localStorage.clear(); sessionStorage.clear()")


@pytest.mark.parametrize("slug", catalogue())
def test_the_stage_of(
    slug: str, stage: Stage, accessible: Callable[..., None], ruler: Page
) -> None:
    page = stage.open(f"/{slug}/").page
    assert page.context.cookies() == []
    fits_and_is_accessible(page, accessible)
    shows_what_the_kernel_says_of_every_preset(stage, describe(slug)["presets"])
    loses_a_message(stage)
    assert not judged(ruler, slug)


def fits_and_is_accessible(page: Page, accessible: Callable[..., None]) -> None:
    """In every dress; all of axe once, then what the dark may break, where it is narrow."""
    for size in (PROJECTOR, DESK, PHONE):
        resize(page, *size)
        wide = page.evaluate("document.documentElement.scrollWidth - window.innerWidth")
        assert wide <= 0, f"the page is {wide} px wider than the screen of {size[0]} px"
        if size == DESK:
            accessible(page)
    page.emulate_media(color_scheme="dark")
    accessible(page, colours=True)


def resize(page: Page, width: int, height: int) -> None:
    page.set_viewport_size({"width": width, "height": height})


FIRST_SCREENS = """async ([presets, patience]) => {
    const { judgeDrawn } = await import("/js-as-it-is/geometry.js");
    const one = (what) => document.querySelector(what);
    const wrong = [];
    for (const { name, query, events, beside } of presets) {
        one(`#presets a[data-preset="${name}"]`).click();
        const isOpen = () => location.pathname.slice(1) + decodeURI(location.search) === query
            && Number(one("#scrubber").max) === events && (!beside || one(".dg-split-line"));
        const end = performance.now() + patience;
        do await new Promise(requestAnimationFrame);
        while (!isOpen() && performance.now() < end);
        wrong.push(...(isOpen() ? judgeDrawn() : ["never opens"]).map((it) => `${name}: ${it}`));
    }
    return wrong;
}"""


@pytest.mark.parametrize("all_windows", [False, pytest.param(True, marks=pytest.mark.soak)])
@pytest.mark.parametrize("slug", catalogue())
def test_no_labels_overlap_on_the_first_screen_of_any_preset(
    slug: str, all_windows: bool, stage: Stage
) -> None:
    """`./dev check` gives each protocol one of the windows, in turn."""
    page = stage.open(f"/{slug}/").page
    presets = [
        one | {"events": len(promised(one["query"]).events)} for one in describe(slug)["presets"]
    ]
    for window in WINDOWS if all_windows else [WINDOWS[catalogue().index(slug) % len(WINDOWS)]]:
        resize(page, *window)
        assert page.evaluate(FIRST_SCREENS, [presets[::-1], PATIENCE_MS]) == [], window


# --- Presets: all in one go, for each call from here costs as much as the drawing.

SHOW_ALL = """async ([promises, patience]) => {
    const all = (what) => [...document.querySelectorAll(what)];
    const text = (what) => document.querySelector(what)?.textContent.trim().replace(/\\s+/g, " ");
    const shown = () => ({
        address: location.pathname.slice(1) + decodeURI(location.search),
        chosen: all("#presets a[aria-current=true]").map((it) => it.dataset.preset),
        place: text("#place"),
        verdicts: all("#properties .property, #broken .broken-card").map((it) =>
            `${it.querySelector(".property-name").textContent}: `
            + (it.querySelector(".verdict")?.textContent ?? "broken")).sort(),
        changes: all("#changes-list > li").length,
        told: text("#transcript-range").replace(/^.* of /, ""),
    });
    const seen = [];
    for (const promise of promises) {
        document.querySelector("#tab-why").click();
        document.querySelector(`#presets a[data-preset="${promise.chosen[0]}"]`).click();
        document.querySelector("#tab-log").click();
        const wanted = JSON.stringify(promise);
        const end = performance.now() + patience;
        do {
            await new Promise((go) => setTimeout(go, 5));
            document.querySelector("#to-end").click();
            seen[promises.indexOf(promise)] = shown();
        } while (JSON.stringify(shown()) !== wanted && performance.now() < end);
    }
    return seen;
}"""
PATIENCE_MS = 10_000


def shows_what_the_kernel_says_of_every_preset(stage: Stage, presets: list[Any]) -> None:
    promises = [promise(one) for one in [*presets[1:], presets[0]]]
    resize(stage.page, 1024, 400)  # there is less to paint
    assert stage.page.evaluate(SHOW_ALL, [promises, PATIENCE_MS]) == promises
    heard = {text: trace for text, trace in stage.runs().items() if trace["done"]}
    for one in presets:
        run, last = promised(one["query"]), heard[one["query"]]
        assert last["digest"] == run.digest(), one["query"]
        assert last["report"] == json.loads(json.dumps(run.report())), one["query"]


def loses_a_message(stage: Stage) -> None:
    """The first thing that anybody tries: take hold of an arrow, and drop it."""
    page, run = stage.page, promised(stage.text())
    came = [event.message for event in run.events if event.kind == "message-delivered"]
    stage.seek(0)
    drawn = page.locator(".dg-arrow").evaluate_all("all => all.map((it) => it.dataset.name)")
    name = next(one for one in drawn if one in came)
    stage.arrow(name).focus()
    page.keyboard.press("Enter")
    stage.after(stage.action("drop").click)
    assert f"drop:{name.removesuffix('.1')}" in stage.changes()
    assert stage.digest() == promised(stage.text()).digest()


def promise(preset: dict[str, Any]) -> dict[str, Any]:
    """What the stage must show at the end of the preset's run."""
    run = promised(preset["query"])
    count = len(run.events)
    lines = run.report()["properties"]
    return {
        "address": preset["query"],
        "chosen": [preset["name"]],
        "place": f"Tick {run.events[-1].at} of {run.events[-1].at}",
        "verdicts": sorted(
            f"{line['title']}: {WORDS[line['type'], line['status']]}" for line in lines
        ),
        "changes": len(run.scenario.do),
        "told": str(count),
    }
