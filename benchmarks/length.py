"""What ten times the length of free play costs: `python -m benchmarks.length [SLUG …]`.

Each row compares two links, as the server opens them for a page: with views, situation and buttons.
They differ in their ticks, or in how often a button was pressed. Each measurement has a new
process, so no cache is warm. Memory is the peak of what Python allocates. Needs `fork`.
"""

from __future__ import annotations

import argparse
import gc
import tracemalloc
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from statistics import median
from time import process_time
from typing import Final, TypeVar

import protocols
from protocols.story.readers.request_button import BUTTONS_MAX
from tests.support.library.long_play import after_each_press, free_play, open_link

T = TypeVar("T")
TIMES: Final = 10
TICKS: Final = 10_000
REQUEST_TICKS: Final = 20
"""between two requests"""
MEASURED_MIN_S: Final = 0.3
"""a shorter run is repeated until all together have taken this long"""
SERVER_GC_OBJECTS: Final = 20_000


def in_new_process(function: Callable[..., T], *args: object) -> T:
    with ProcessPoolExecutor(1, get_context("fork")) as pool:
        return pool.submit(function, *args).result()


def pairs_of_links(slug: str, ticks: int, request_ticks: int) -> list[tuple[str, str, str]]:
    """What grows, the short link and the long one."""
    pairs = []
    scenario = free_play(slug)._replace(until=ticks)
    world = protocols.Run(scenario).finish().world
    if world.ended != "quiescence":
        short = (ticks if world.ended == "horizon" else world.now - 1) // TIMES
        few, many = (scenario._replace(until=until) for until in (short, TIMES * short))
        pairs.append((f"{TIMES * short:,} ticks", few.text, many.text))
    for button in range(BUTTONS_MAX):
        runs = list(after_each_press(slug, button, request_ticks))
        if short := len(runs) // TIMES:
            few, many = runs[short - 1], runs[TIMES * short - 1]
            request = str(many.do[-1]).partition("@")[0].split(":")[2]
            pairs.append((f"{TIMES * short} × {request}", few.text, many.text))
    return pairs


def seconds(link: str) -> float:
    scenario, began = protocols.parse(link), process_time()
    open_link(scenario)
    return process_time() - began


def megabytes(link: str) -> float:
    scenario = protocols.parse(link)
    tracemalloc.start()
    open_link(scenario)
    return tracemalloc.get_traced_memory()[1] / 1e6


def repeated_seconds(link: str) -> float:
    times: list[float] = []
    while sum(times) < MEASURED_MIN_S:
        times.append(in_new_process(seconds, link))
    return median(times)


def print_ratios(slug: str, options: argparse.Namespace) -> None:
    open_link(free_play(slug)._replace(until=1))  # imports and compiles before the measurements
    gc.freeze()
    pairs = in_new_process(pairs_of_links, slug, options.ticks, options.request_ticks)
    if not pairs:
        print(f"{slug:24} comes to rest, and no button works {TIMES} times", flush=True)
    for what, *links in pairs:
        row = f"{slug:24} {what:22}"
        measured = {"s": [repeated_seconds(link) for link in links]}
        if not options.no_memory:
            measured["MB"] = [in_new_process(megabytes, link) for link in links]
        for unit, (short, long) in measured.items():
            row += f" {short:6.2f} → {long:6.2f} {unit} × {long / short:4.1f}"
        print(row, flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("slugs", nargs="*", default=protocols.catalogue())
    parser.add_argument("--ticks", type=int, default=TICKS, help="of the long run")
    parser.add_argument("--request-ticks", type=int, default=REQUEST_TICKS, help="between two")
    parser.add_argument("--no-memory", action="store_true", help="takes a quarter of the time")
    options = parser.parse_args()
    gc.set_threshold(SERVER_GC_OBJECTS)
    for slug in options.slugs:
        print_ratios(slug, options)


if __name__ == "__main__":
    main()
