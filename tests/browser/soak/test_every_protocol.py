"""Every protocol's stage, in one page each: clean and accessible in every dress, showing of its
presets what the kernel says of them, and letting a message be lost. One page for all, for a new one
costs more than most of this. How fast it opens: `./dev bench benchmarks/stage.py`.
"""

import json
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from playwright.sync_api import Browser, Page

from protocols import catalogue, describe
from protocols.frontends.stage.stream import final_report
from tests.browser.conftest import Watch, new_profile
from tests.support.browser.labels import can_judge, judged
from tests.support.browser.stage import Stage, promised
from tests.support.chromium import PATIENCE_MS
from tests.support.serving import Site
from tests.support.variants import in_long_soak, sampled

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
# Their state views are of different kinds.
UNLIKE = ("coffee-shop", "tendermint")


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


@pytest.mark.parametrize("slug", sampled(catalogue()))
def test_the_stage_fits_and_shows_the_verdicts_of_the_kernel(slug: str, stage: Stage) -> None:
    """Each protocol shows its first and its longest preset in one of the windows, in turn.

    The long soak opens all of them."""
    first, *others = describe(slug)["presets"]
    others.sort(key=lambda preset: len(promised(preset["query"]).events))
    resize(stage.page, *WINDOWS[catalogue().index(slug) % len(WINDOWS)])
    page = stage.open(f"/{slug}/").page
    assert page.context.cookies() == []
    assert_fits(page)
    shows_what_the_kernel_says(stage, [first, *others[-1:]])


@pytest.mark.long_soak
@pytest.mark.parametrize("slug", catalogue())
def test_no_label_is_cut_or_covers_another(slug, ruler, published):
    assert judged(ruler, slug, published) == []


@pytest.mark.parametrize(
    "slug",
    [
        *UNLIKE,
        *in_long_soak(*(one for one in catalogue() if one not in UNLIKE)),
    ],
)
def test_the_stage_is_accessible_and_drops_a_message(
    slug: str, stage: Stage, accessible: Callable[..., None]
) -> None:
    page = stage.open(f"/{slug}/").page
    fits_and_is_accessible(page, accessible)
    resize(page, 1024, 400)  # there is less to paint
    loses_a_message(stage)


@pytest.mark.long_soak
@pytest.mark.parametrize("slug", catalogue())
def test_every_preset_in_every_window(slug: str, stage: Stage) -> None:
    page = stage.open(f"/{slug}/").page
    for window in WINDOWS:
        resize(page, *window)
        shows_what_the_kernel_says(stage, describe(slug)["presets"])


def fits_and_is_accessible(page: Page, accessible: Callable[..., None]) -> None:
    """All of axe once, and its colour rules on a phone in the dark scheme."""
    for size in (PROJECTOR, DESK, PHONE):
        resize(page, *size)
        assert_fits(page)
        if size == DESK:
            accessible(page)
    page.emulate_media(color_scheme="dark")
    accessible(page, colours=True)


def assert_fits(page: Page) -> None:
    wide = page.evaluate("document.documentElement.scrollWidth - window.innerWidth")
    assert wide <= 0, f"the page is {wide} px wider than the screen of {page.viewport_size}"


def resize(page: Page, width: int, height: int) -> None:
    page.set_viewport_size({"width": width, "height": height})


# --- Presets: all in one go, for each call from here costs as much as the drawing.

SHOW_ALL = """async ([presets, promises, patience]) => {
    const { judgeDrawn } = await import("/js-as-it-is/geometry.js");
    const one = (what) => document.querySelector(what);
    const all = (what) => [...document.querySelectorAll(what)];
    const text = (what) => document.querySelector(what)?.textContent.trim().replace(/\\s+/g, " ");
    const shown = () => ({
        address: location.pathname.slice(1) + decodeURI(location.search),
        chosen: all("#presets a[aria-current=true]").map((it) => it.dataset.preset),
        place: text("#place"),
        verdicts: all("#properties .property").map((it) =>
            `${it.querySelector(".property-name").textContent}: `
            + it.querySelector(".verdict").textContent).sort(),
        changes: new Set(all("#account [data-changes]")
            .flatMap((it) => it.dataset.changes.split(" "))).size,
        told: text("#transcript-range").replace(/^.* of /, ""),
    });
    const until = async (condition) => {
        const end = performance.now() + patience;
        do await new Promise(requestAnimationFrame);
        while (!condition() && performance.now() < end);
    };
    const overlaps = [], endings = [];
    for (const [index, { name, query, beside }] of presets.entries()) {
        const promise = promises[index];
        one(`#presets a[data-preset="${name}"]`).click();
        const isOpen = () => shown().address === query && one("#scrubber").max === promise.told
            && (!beside || one(".dg-split-line"));
        await until(isOpen);
        overlaps.push(...(isOpen() ? judgeDrawn() : ["never opens"]).map((it) => `${name}: ${it}`));
        one("#tab-log").click();
        const endsAsPromised = () => {
            one("#to-end").click();
            return JSON.stringify(shown()) === JSON.stringify(promise);
        };
        if (!endsAsPromised()) await until(endsAsPromised);
        endings.push(shown());
        one("#tab-why").click();
        one("#sheet-close").click();
    }
    return [overlaps, endings];
}"""


def shows_what_the_kernel_says(stage: Stage, presets: list[Any]) -> None:
    """Opens each preset once: no labels overlap on its first screen, and it ends as in Python."""
    presets = [*presets[1:], presets[0]]  # the first is open already
    promises = [promise(one) for one in presets]
    overlaps, endings = stage.page.evaluate(SHOW_ALL, [presets, promises, PATIENCE_MS])
    assert overlaps == [], stage.page.viewport_size
    assert endings == promises
    heard = {text: trace for text, trace in stage.runs().items() if trace["done"]}
    for one in presets:
        run, last = promised(one["query"]), heard[one["query"]]
        assert last["digest"] == run.digest(), one["query"]
        assert last["report"] == json.loads(json.dumps(final_report(run))), one["query"]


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


def word_of(line: dict[str, Any]) -> str:
    return WORDS[line["type"], line["status"]] if line.get("judged", True) else "not judged"


def promise(preset: dict[str, Any]) -> dict[str, Any]:
    """What the stage must show at the end of the preset's run."""
    run = promised(preset["query"])
    count = len(run.events)
    lines = run.report()["properties"]
    return {
        "address": preset["query"],
        "chosen": [preset["name"]],
        "place": f"Tick {run.events[-1].at} of {run.events[-1].at}",
        "verdicts": sorted(f"{line['title']}: {word_of(line)}" for line in lines),
        "changes": len(run.scenario.do),
        "told": str(count),
    }
