"""From a click to its painted effect, early and late in free play, against another checkout.

BASELINE=../parley-93925c3b python -m benchmarks.clicks [--protocols SLUG …] [--ticks TICK …]
The two checkouts take turns. All protocols at both ticks take about twenty minutes.
"""

from __future__ import annotations

import argparse
import os
from collections import defaultdict
from collections.abc import Iterator
from statistics import geometric_mean, median, quantiles
from typing import Final, NamedTuple

from playwright.sync_api import Browser, Page, sync_playwright

from benchmarks.support.baseline import both_checkouts
from protocols import Run, parse
from tests.support.chromium import launched


class Play(NamedTuple):
    link: str
    crashed: str
    request: str
    """of the main button; empty if the protocol has none"""


PLAYS: Final = {
    "raft": Play("raft/?n=5&live=1&do=fire:s1.election@2", "s2", "s1:submit:command=a"),
    "pbft": Play("pbft/?endless=1&live=1", "2", "client:submit"),
    "streamlet": Play("streamlet/?endless=1&live=1", "v2", ""),
    "coffee-shop": Play("coffee-shop/?live=1", "worker", "customer:next_order"),
}
REQUEST_TICKS: Final = 50
"""between two requests in the past of a run"""
AHEAD_TICKS: Final = 20
PLAY_MS: Final = 400
"""before each click, and after the last one of a turn"""
OPEN_MAX_MS: Final = 300_000
RATIO_MAX: Final = 0.7
"""to the other checkout, at the first tick"""
GROWTH_MAX: Final = 1.3
"""from the first tick to a later one"""

# The first frame of a changed run has a header, and the page draws it in the next animation frame.
# The task that follows that frame comes after the browser's layout and painting. Polling with
# animation frames would make the browser render frames that a user does not cause.
CLICK: Final = """async (button) => {
    const [parse, began] = [JSON.parse, performance.now()];
    await new Promise((answered, failed) => {
        JSON.parse = (...given) => {
            const value = parse(...given);
            if (value?.trace?.header) answered();
            return value;
        };
        setTimeout(() => failed(new Error(`${button} has had no effect`)), 60000);
        document.querySelector(button).click();
    });
    JSON.parse = parse;
    await new Promise(requestAnimationFrame);
    return scheduler.postTask(() => performance.now() - began, { priority: "user-blocking" });
}"""
# In older checkouts, Play rewinds a run that is paused at its end. So a run that comes to rest
# is opened before its end, and is not paused there.
BEFORE_END_EVENTS: Final = 2
PRESS: Final = """(label) => document.querySelector("#place").textContent.includes("waiting")
    || document.querySelector(`#play[aria-label="${label}"]`)?.click()"""

Times = dict[str, list[float]]
"""milliseconds, by action"""


def link_at(play: Play, tick: int) -> str:
    ticks = range(10, tick, REQUEST_TICKS) if play.request else ()
    requests = "".join(f"&do=request:{play.request}@{at}" for at in ticks)
    scenario = parse(f"{play.link}&until={tick + AHEAD_TICKS}{requests}")
    count = sum(event.at <= tick for event in Run(scenario).finish().events[:-BEFORE_END_EVENTS])
    return f"{scenario.text}#e={count}"


def opened(browser: Browser, url: str) -> Page:
    page = browser.new_page(viewport={"width": 1366, "height": 768})
    page.set_default_timeout(OPEN_MAX_MS)
    page.goto(url)
    count = url.rpartition("=")[2]
    page.locator(f'#scrubber[aria-valuetext^="event {count} "]').wait_for(state="attached")
    page.locator("#why-panel:not([aria-busy])").wait_for()
    return page


def turn(page: Page, play: Play) -> Iterator[tuple[str, float]]:
    """Each action is undone, so all turns meet the same run. Only one page plays at a time."""
    buttons = [("fault", f'.node-control[data-node="{play.crashed}"]'), ("Undo", "#undo")]
    if play.request:
        buttons += [("request", "#usual-request"), ("Undo", "#undo")]
    for action, button in buttons:
        page.evaluate(PRESS, "Play")
        page.wait_for_timeout(PLAY_MS)
        yield action, page.evaluate(CLICK, button)
    page.wait_for_timeout(PLAY_MS)
    page.evaluate(PRESS, "Pause")


def measure(pages: list[Page], play: Play, clicks: int) -> list[Times]:
    results: list[Times] = [defaultdict(list) for _ in pages]
    for _ in range(clicks):
        for page, times in zip(pages, results, strict=True):
            for action, took in turn(page, play):
                times[action].append(took)
    for page in pages:
        page.close()
    return results


def p95(times: list[float]) -> float:
    return quantiles(times, n=20, method="inclusive")[-1]


def report(slug: str, ticks: list[int], results: list[Times]) -> Iterator[tuple[str, float]]:
    """Prints a line for each action and tick, and yields the ratios that have a target."""
    for action in results[0]:
        for tick, old, new in zip(ticks, results[::2], results[1::2], strict=True):
            line = f"{slug:<12}{action:<8} tick {tick:>5,}"
            for figure in (median, p95):
                before, now = figure(old[action]), figure(new[action])
                is_first = tick == ticks[0]
                ratio = now / (before if is_first else figure(results[1][action]))
                basis = "the baseline" if is_first else f"tick {ticks[0]:,}"
                line += f"   {figure.__name__} {before:4.0f} → {now:4.0f} ms,"
                line += f" {ratio:.2f} of {basis:<12}"
                most = RATIO_MAX if is_first else GROWTH_MAX
                yield f"{figure.__name__} at tick {tick:,} (at most {most} of {basis})", ratio
            print(line.rstrip(), flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--protocols", nargs="+", choices=PLAYS, default=list(PLAYS))
    parser.add_argument("--ticks", nargs="+", type=int, default=[100, 5_000])
    parser.add_argument("--clicks", type=int, default=25, help="for each action and tick")
    options = parser.parse_args()
    ratios = defaultdict(list)
    with both_checkouts() as sites, sync_playwright() as playwright:
        browser = launched(playwright)
        for slug in options.protocols:
            links = [link_at(PLAYS[slug], tick) for tick in options.ticks]
            pages = [opened(browser, site.url + link) for link in links for site in sites]
            results = measure(pages, PLAYS[slug], options.clicks)
            for name, ratio in report(slug, options.ticks, results):
                ratios[name].append(ratio)
    for name, found in ratios.items():
        print(f"{name}: geometric mean {geometric_mean(found):.2f}, worst {max(found):.2f}")
    print(f"load average {os.getloadavg()[0]:.1f}, CPUs {os.cpu_count()}")


if __name__ == "__main__":
    main()
