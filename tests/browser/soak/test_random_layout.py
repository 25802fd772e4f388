"""The stage stays readable in runs that nobody has prepared, on a laptop and on a phone."""

from collections.abc import Callable, Iterator
from itertools import cycle, islice
from math import dist
from pathlib import Path
from random import Random
from statistics import mean, median
from typing import NamedTuple

import pytest
from playwright.sync_api import Page, expect

from protocols import catalogue, describe
from protocols.kernel.scenario.intervention import Request
from tests.support.browser.stage import Stage
from tests.support.library.player import Player
from tests.support.library.random_faults import disturbed
from tests.support.seeds import seeded
from tests.support.serving import ROOT
from tests.support.variants import in_long_soak

WINDOWS = {
    "laptop": {"viewport": {"width": 1366, "height": 768}},
    "phone": {"viewport": {"width": 390, "height": 844}, "is_mobile": True, "has_touch": True},
}
RAFT_CONTROLS_MAX = {"laptop": 40, "phone": 20}
CLEAN_SHARE_MIN = 0.95
SHIFT_MAX_PX = 5
CROSSED_PER_SCREEN_MAX = 0.6
SAMPLE_RUNS, SOAK_RUNS = 2, 200
SCRIPTS = ROOT / "tests/support/browser"
MEASURE = "async () => (await import('/measuring/measure-stage.js')).measureStage()"
PLANT = """() => {
    const one = (selector) => document.querySelector(selector);
    const write = (text, parent, { x, y }, style) => {
        const made = parent.appendChild(document.createElement("div"));
        made.textContent = text;
        made.style.cssText = `position: fixed; z-index: 99; left: ${x}px; top: ${y}px;
            translate: -50% -50%; ${style}`;
    };
    const middle = (element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return { x: x + width / 2, y: y + height / 2 };
    };
    const { body } = document, paper = one(".dg-scroll");
    const arrow = middle([...paper.querySelectorAll(".dg-arrow .dg-line")].at(-1));
    write("sliced", body, { x: 500, y: 20 }, "width: 20px; overflow: hidden");
    write("two lines", body, { x: 600, y: 20 }, "width: 3em; height: 1lh; overflow: hidden");
    write("tiny", body, { x: 700, y: 20 }, "font-size: 11px");
    write("notice", body, middle(one("#play")), "background: white");
    write("first", paper, arrow, "");
    write("second", paper, arrow, "");
    one('button[aria-label^="S1, "]').style.transform = "translateY(-9px)";
}"""


class Screen(NamedTuple):
    """The lists name texts or controls. `diagram_share` is of the height, without the heads."""

    cut: list[str]
    covered: list[str]
    overlapping: list[str]
    crossed: list[str]
    small: list[str]
    controls: list[str]
    places: dict[str, list[float]]
    diagram_share: float
    situation_px: float

    def flaws(self, plain: Screen) -> dict[str, list[str]]:
        """Empty if the screen is clean. `plain` shows the same run without faults."""
        found = {"cut": self.cut, "covered": self.covered, "overlapping": self.overlapping}
        found["shifted"] = [
            name
            for name, place in plain.places.items()
            if dist(place, self.places.get(name, place)) > SHIFT_MAX_PX
        ]
        return {kind: names for kind, names in found.items() if names}


def stage_in(person: Callable[..., Page], window: str) -> Stage:
    page = person(**WINDOWS[window], reduced_motion="reduce")
    page.route("**/measuring/*", lambda one: one.fulfill(path=SCRIPTS / Path(one.request.url).name))
    return Stage(page)


def link_of(player: Player) -> str:
    return f"/{player.scenario.text}#e={len(player.run.events)}"


def measured(stage: Stage, link: str) -> Screen:
    stage.page.goto("about:blank")  # the same address would not load again
    return Screen(**stage.open(link).page.evaluate(MEASURE))


def generator_for(count: int) -> Random:
    """A few runs may have flaws, so only a large sample is drawn anew with the soak's seed."""
    return seeded("1") if count > SAMPLE_RUNS else Random("1")


def random_links(count: int) -> Iterator[tuple[str, str]]:
    """Each run with its faults and without them. The protocols take turns."""
    rng = generator_for(count)
    for slug in islice(cycle(rng.sample(sorted(catalogue()), len(catalogue()))), count):
        player = disturbed(slug, rng.randrange(1_000_000))
        plain = player.fork()
        plain.remove([str(one) for one in player.scenario.do if not isinstance(one, Request)])
        yield link_of(player), link_of(plain)


@pytest.mark.parametrize("runs", [SAMPLE_RUNS, *in_long_soak(SOAK_RUNS)])
@pytest.mark.parametrize("window", WINDOWS)
def test_random_runs_are_readable(person, window, runs):
    stage, screens, flawed = stage_in(person, window), {}, []
    for link, plain in random_links(runs):
        screens[link] = measured(stage, link)
        if flaws := screens[link].flaws(measured(stage, plain)):
            flawed.append(f"{link} {flaws}")
    assert runs - len(flawed) >= CLEAN_SHARE_MIN * runs, "\n".join(flawed)
    assert {link: one.small for link, one in screens.items() if one.small} == {}
    assert len({one.situation_px for one in screens.values()}) == 1
    assert median(one.diagram_share for one in screens.values()) >= 0.5
    if runs == SOAK_RUNS:  # one crowded run would decide the mean of a sample
        assert mean(len(one.crossed) for one in screens.values()) <= CROSSED_PER_SCREEN_MAX


@pytest.mark.parametrize("count", [1, *in_long_soak(25)])
@pytest.mark.parametrize("window", WINDOWS)
def test_scenarios_are_readable_as_opened_and_after_a_crash(person, window, count):
    stage, rng, flawed = stage_in(person, window), generator_for(count), []
    page, described = stage.page, map(describe, sorted(catalogue()))
    presets = [one for about in described if "crash" in about["menu"] for one in about["presets"]]
    for preset in rng.sample(presets, count):
        opened = measured(stage, f"/{preset['query']}")
        expect(page.locator("#scenario-title")).to_have_text(preset["title"])
        expect(page.locator("#scenario-title")).to_be_in_viewport(ratio=0.99)
        rng.choice(page.locator("#diagram .dg-node").all()).dispatch_event("click")
        stage.after(lambda: page.keyboard.press("x"))
        page.keyboard.press("Escape")
        screens = {preset["query"]: opened, stage.text(): Screen(**page.evaluate(MEASURE))}
        flawed += [f"{at} {one.flaws(opened)}" for at, one in screens.items() if one.flaws(opened)]
        expect(page.locator("#scenario-title")).to_be_in_viewport(ratio=0.99)
    assert len(flawed) <= (1 - CLEAN_SHARE_MIN) * 2 * count, "\n".join(flawed)


@pytest.mark.parametrize("window", WINDOWS)
def test_raft_has_few_controls_and_half_the_height_for_its_diagram(person, window):
    stage, player = stage_in(person, window), Player("raft").wait(11)
    for link in (link_of(player), link_of(player.do("crash:s5").wait(12))):
        screen = measured(stage, link)
        own = [one for one in screen.controls if one != "Play from the start"]  # only for a link
        assert len(own) <= RAFT_CONTROLS_MAX[window], " | ".join(own)
        assert screen.diagram_share >= 0.5


def test_planted_flaws_are_found(person):
    stage = stage_in(person, "laptop")
    plain = measured(stage, link_of(Player("raft").wait(9)))
    stage.page.evaluate(PLANT)
    screen = Screen(**stage.page.evaluate(MEASURE))
    flaws = screen.flaws(plain)
    assert {"sliced", "two lines"} <= set(flaws["cut"])
    assert any(one.endswith("under notice") for one in flaws["covered"])
    assert "first / second" in flaws["overlapping"]
    assert flaws["shifted"] == ["s1"]
    assert "tiny" in screen.small
    assert "first" in screen.crossed
