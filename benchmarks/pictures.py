"""The speed of link previews, and their cost to others: ./dev bench benchmarks/pictures.py

One worker draws the previews of ten protocols, then sends them from its cache. Then a crawler asks
for LINKS unknown links, page and picture, over CONNECTIONS connections. Meanwhile a visitor edits a
run on the stage and asks for new pictures from another address.

First it compares the processor time that the renderer needs for a link with until=1000000 and with
until=100, for the free play of every protocol. With SERVER=0 it measures only that.
"""

from __future__ import annotations

import asyncio
import gc
import tempfile
import time
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from contextlib import closing, suppress
from http.client import HTTPConnection
from itertools import cycle, islice
from multiprocessing import get_context
from pathlib import Path
from statistics import median

from benchmarks.pages import new_scenario
from benchmarks.searching import steps
from benchmarks.support.school import Measure, judge, number, percentile
from playground.features.pages.link_preview import preview_path
from playground.infrastructure.render_pool import child, render_limits
from playground.infrastructure.render_pool.job import Job
from protocols import Refused, catalogue, describe, parse
from protocols.pictures import PictureOptions
from tests.support.serving import Site, static_root
from tests.support.socket_client import SMALL, page_on

LINKS = number("LINKS", 1_000)
CONNECTIONS = number("CONNECTIONS", 16)
SERVER = number("SERVER", 1)
ROUNDS = number("ROUNDS", 3)
LONG_RATIO_MAX = 2
LONG_JOBS = {
    "preview.png": PictureOptions(),
    "story.json": PictureOptions(),
    "run.svg": PictureOptions(ticks=(0, 50)),
}
FIRST_MS, STEP_MS = 300, 100
VISITOR, CRAWLER = "127.0.0.1", "127.0.0.2"
HEADERS = {"Accept-Encoding": "gzip", "User-Agent": "Slackbot-LinkExpanding 1.0"}


async def main() -> list[Measure]:
    """Previews on an idle server, and a stage on a busy one."""
    measures = [one for kind in LONG_JOBS for one in long_links(kind)]
    if not SERVER:
        return measures
    with tempfile.TemporaryDirectory() as folder:
        site = Site(static_root(Path(folder, "static")), Path(folder, "log"))
        try:
            milliseconds(site, "/")  # imports the protocols
            await asyncio.sleep(render_limits.warm_up_after_seconds + 2)
            measures += previews(site) + beside_a_crawler(site)
        finally:
            site.stop()
        complaints = len(site.complaints().splitlines())
    return [*measures, Measure("lines of complaint in the log", complaints, most=0)]


def long_links(kind: str) -> list[Measure]:
    """Each link has a crash at tick 30 and a restart at tick 49. The two lengths take turns."""
    spent: dict[str, list[float]] = {}
    for slug in catalogue():
        scenario = parse(describe(slug)["free_play"])
        node = list(scenario.protocol.places)[-1]
        with suppress(Refused):  # the protocol has no such faults
            scenario = scenario.add(f"crash:{node}@30").add(f"recover:{node}@49")
        links = [scenario._replace(until=until).text for until in (100, 1_000_000)]
        jobs = [Job(kind, link, LONG_JOBS[kind]) for link in links]
        rounds = [list(map(rendering_seconds, jobs)) for _ in range(ROUNDS)]
        spent[slug] = [median(column) for column in zip(*rounds, strict=True)]
    short, long = map(sum, zip(*spent.values(), strict=True))
    ratio, worst = max((times[1] / times[0], slug) for slug, times in spent.items())
    return [
        Measure(f"{kind}, long to short, all protocols", long / short, "×", LONG_RATIO_MAX),
        Measure(f"{kind}, long to short, worst ({worst})", ratio, "×", LONG_RATIO_MAX),
    ]


def rendering_seconds(job: Job) -> float:
    """The processor time of a job, which must succeed."""
    gc.collect()
    began = time.process_time()
    assert not isinstance(child.answer(job), Exception), job
    return time.process_time() - began


def previews(site: Site) -> list[Measure]:
    """The first and the later requests for ten pictures."""
    paths = [preview_path(new_scenario(slug)) for slug in catalogue()[::3][:10]]
    first = [milliseconds(site, path) for path in paths]
    cached = [milliseconds(site, path) for path in paths * 20]
    return [
        Measure("a new preview, p50", median(first), "ms"),
        Measure("a new preview, slowest of ten", max(first), "ms", FIRST_MS),
        Measure("a cached preview, p50", median(cached), "ms"),
        Measure("a cached preview, p99", percentile(cached, 0.99), "ms"),
        Measure("/healthz, p50", median(milliseconds(site, "/healthz") for _ in cached), "ms"),
    ]


def beside_a_crawler(site: Site) -> list[Measure]:
    """The crawler has its own process, so that its threads do not delay the visitor's clock."""
    scenarios = [new_scenario(slug) for slug in islice(cycle(catalogue()), LINKS)]
    busy: list[float] = []
    pictures: list[float] = []
    with page_on(site) as page, ProcessPoolExecutor(1, get_context("spawn")) as process:
        page.say(id="open", open={"scenario": SMALL})
        page.whole_run()
        quiet = steps(page)
        crawling = process.submit(crawl, site.port, scenarios)
        while not crawling.done():
            busy += steps(page)
            pictures.append(milliseconds(site, preview_path(new_scenario("raft"))))
    statuses = crawling.result()
    drawn, refused = statuses.count(200), statuses.count(429) + statuses.count(503)
    return [
        Measure("unknown links: drawn", drawn),
        Measure("unknown links: refused for now", refused),
        Measure("unknown links: other answers", LINKS - drawn - refused, most=0),
        Measure("a step on an idle server, p99", percentile(quiet, 0.99), "ms"),
        Measure("a step beside the crawler, p50", median(busy), "ms"),
        Measure("a step beside the crawler, p99", percentile(busy, 0.99), "ms", STEP_MS),
        Measure("a step beside the crawler, slowest", max(busy), "ms"),
        Measure("another address's new preview, slowest", max(pictures), "ms"),
    ]


def crawl(port: int, scenarios: list[str]) -> list[int]:
    """Request each page and its picture; the statuses of the pictures."""

    def visit(scenario: str) -> int:
        assert status_of(port, f"/{scenario}", CRAWLER) == 200
        return status_of(port, preview_path(scenario), CRAWLER)

    with ThreadPoolExecutor(CONNECTIONS) as pool:
        return list(pool.map(visit, scenarios))


def milliseconds(site: Site, path: str) -> float:
    """How long a request of the visitor takes. It must succeed."""
    began = time.perf_counter()
    assert status_of(site.port, path, VISITOR) == 200, path
    return (time.perf_counter() - began) * 1_000


def status_of(port: int, path: str, source: str) -> int:
    """Request the path from this source address, and read the whole answer."""
    with closing(HTTPConnection("127.0.0.1", port, 30, (source, 0))) as connection:
        connection.request("GET", path, headers=HEADERS)
        answer = connection.getresponse()
        answer.read()
        return answer.status


if __name__ == "__main__":
    judge(main)
