"""Frames a second while the densest steps of the library play, beside the same page at rest.

./dev bench benchmarks/steps.py
"""

from __future__ import annotations

import os
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final

from playwright.sync_api import Browser, sync_playwright

import protocols
from benchmarks.support.browsing import serving, visit
from tests.support.chromium import launched
from tests.support.library.captions import captioned, run_and_steps

STEPS: Final = 3
TURNS: Final = 5
FRAMES_A_SECOND: Final = """async (plays) => {
    if (plays) document.querySelector("[data-key=repeat]").click();
    const began = await new Promise(requestAnimationFrame);
    let [frames, now] = [0, began];
    while (plays ? document.querySelector("[data-moving]") : now - began < 1000) {
        now = await new Promise(requestAnimationFrame);
        frames += 1;
    }
    return (1000 * frames) / (now - began);
}"""


def densest_steps() -> list[tuple[int, str, str, int]]:
    """The number of drawn events, the protocol, the scenario and the step."""
    steps = (
        (len(step.events), slug, preset.name, step.number)
        for slug in protocols.catalogue()
        for preset in captioned(slug)
        for step in run_and_steps(slug, preset.name)[1]
        if step.picture == "diagram"
    )
    return sorted(steps, reverse=True)[:STEPS]


def frames_a_second(browser: Browser, link: str) -> tuple[float, float]:
    """The medians at rest, and while the step plays."""
    with visit(browser) as page:
        page.goto(link)
        page.locator("[data-key=repeat]").wait_for()
        at_rest, playing = (
            median(page.evaluate(FRAMES_A_SECOND, plays) for _ in range(TURNS))
            for plays in (False, True)
        )
    return at_rest, playing


def main() -> None:
    steps = densest_steps()
    with TemporaryDirectory() as folder, serving(Path(folder)) as site, sync_playwright() as driver:
        browser = launched(driver)
        for events, slug, name, number in steps:
            link = f"{site.url}{protocols.preset(slug, name).text}#step={number}"
            at_rest, playing = frames_a_second(browser, link)
            said = f"{playing:.0f} frames a second, {at_rest:.0f} at rest"
            print(f"{slug} {name}, step {number}, {events} events: {said}")
    print(f"load average {os.getloadavg()[0]:.1f}, CPUs {os.cpu_count()}")


if __name__ == "__main__":
    main()
