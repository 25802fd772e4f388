"""How many visitors one core serves: ./dev bench benchmarks/pages.py

One worker answers requests for pages, first directly and then behind nginx. Another holds open
stages and simulates their edits. Rates are per second of the servers' processor time, so the
client's own work does not count. The kinds of pages take turns for ROUNDS rounds, so that a change
in the machine's speed affects them alike. STAGES sets the number of open stages.
"""

from __future__ import annotations

import asyncio
import re
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from itertools import count, cycle, islice, repeat
from pathlib import Path
from typing import NamedTuple
from urllib.request import urlopen

from benchmarks.support.browsing import computed
from benchmarks.support.school import Measure, judge, memory, number, one_worker
from playground.features.pages.protocol_list import first_scenario
from protocols import catalogue
from scripts import local_servers
from tests.support.child_processes import children_of
from tests.support.serving import Site, static_root
from tests.support.socket_client import Page, page_on

ROUNDS = number("ROUNDS", 4)
STAGES = number("STAGES", 150)
REQUESTS_PER_ROUND = 3 * len(catalogue())
NGINX_REQUESTS = 30_000
TIMEOUT_S = 60  # for one batch of requests; reached if nginx does not cache
CONNECTIONS = 4
KNOWN = ("/", "/raft/", "/challenges/", "/glossary/", "/compare/raft/paxos/")
SEEDS = count(1_000)


class Load(NamedTuple):
    """One kind of request. With an ETag the answer must be 304, else 200."""

    name: str
    addresses: Iterator[str]
    etag: str = ""


class Cost(NamedTuple):
    """What one request took on average."""

    cpu_seconds: float
    seconds: float


async def main() -> list[Measure]:
    """Pages, pages behind nginx, and open stages."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        site = Site(static_root(folder / "static"), folder / "log")
        try:
            measures = await pages(site) + await behind_nginx(site, folder)
        finally:
            site.stop()
    return measures + stages()


def loads(site: Site) -> list[Load]:
    """Every kind of request; the first is the baseline."""
    with urlopen(f"{site.url}raft/") as answer:
        etag = answer.headers["ETag"]
    never_seen = {
        "stages of all protocols": (f"/{new_scenario(slug)}" for slug in cycle(catalogue())),
        "Raft": (f"/raft/?n=5&seed={seed}&do=crash:s1@{seed % 50}" for seed in SEEDS),
        "comparison": (f"/compare/raft/paxos/?seed={seed}" for seed in SEEDS),
    }
    return [
        Load("/healthz", repeat("/healthz")),
        *(Load(address, repeat(address)) for address in KNOWN),
        Load("/raft/ again (304)", repeat("/raft/"), etag),
        *(Load(f"new: {name}", links) for name, links in never_seen.items()),
        Load("new: search without results", (f"/?q=leader+{seed}" for seed in SEEDS)),
    ]


def new_scenario(slug: str) -> str:
    """The protocol's first preset with a seed that the server has never seen."""
    text, replaced = re.subn(r"\bseed=\d+", f"seed={next(SEEDS)}", first_scenario(slug))
    assert replaced, text
    return text


async def pages(site: Site) -> list[Measure]:
    """The rate of each kind of request, and its ratio to that of /healthz."""
    kinds = loads(site)
    for load in kinds:  # the first requests import protocols and fill the caches
        await cost(load, len(catalogue()), site.port, [site.pid])
    spent = dict.fromkeys(kinds, 0.0)
    for load in kinds * ROUNDS:
        spent[load] += (await cost(load, REQUESTS_PER_ROUND, site.port, [site.pid])).cpu_seconds
    baseline, *others = kinds
    rates = [Measure(f"{one.name}, per CPU-second", round(ROUNDS / spent[one])) for one in kinds]
    return rates + [
        Measure(f"{one.name}, to /healthz", spent[baseline] / spent[one], "x") for one in others
    ]


async def behind_nginx(site: Site, folder: Path) -> list[Measure]:
    """Known pages from the worker alone, and from nginx and the worker together."""
    load = Load("known pages", cycle(KNOWN))
    direct = await cost(load, ROUNDS * REQUESTS_PER_ROUND, site.port, [site.pid])
    with nginx(site, folder) as (port, pid):
        await cost(load, REQUESTS_PER_ROUND, port, [])
        proxied = await cost(load, NGINX_REQUESTS, port, [site.pid, *children_of(pid)])
    by_cpu, by_clock = direct.cpu_seconds / proxied.cpu_seconds, direct.seconds / proxied.seconds
    return [
        Measure("behind nginx, per CPU-second", round(1 / proxied.cpu_seconds)),
        Measure("behind nginx, to one worker", by_cpu, "x"),
        Measure("behind nginx, per second (limited by this client)", round(1 / proxied.seconds)),
        Measure("behind nginx, to one worker, by the clock", by_clock, "x"),
    ]


@contextmanager
def nginx(site: Site, folder: Path) -> Iterator[tuple[int, int]]:
    """The port and process id of an nginx with the deployment's configuration."""
    with socket.create_server(("127.0.0.1", 0)) as unused:
        port = unused.getsockname()[1]
    command = local_servers.nginx(folder, f"127.0.0.1:{port}", [f"127.0.0.1:{site.port}"] * 2)
    with subprocess.Popen(command) as process:
        try:
            local_servers.wait_for((folder / "nginx.pid").exists, "nginx")
            yield port, process.pid
        finally:
            process.terminate()


async def cost(load: Load, requests: int, port: int, pids: list[int]) -> Cost:
    """Send so many requests over several connections, and measure these processes."""
    left = list(islice(load.addresses, requests))
    cpu_before, began = cpu_seconds(pids), time.perf_counter()
    async with asyncio.timeout(TIMEOUT_S):
        while left:  # nginx closes a connection after 1,000 requests
            await asyncio.gather(*(fetch(port, left, load.etag) for _ in range(CONNECTIONS)))
    seconds = time.perf_counter() - began
    return Cost((cpu_seconds(pids) - cpu_before) / requests, seconds / requests)


async def fetch(port: int, left: list[str], etag: str) -> None:
    """Take addresses from the list and request them over one connection, while it stays open."""
    headers = f"Host: 127.0.0.1:{port}\r\nAccept-Encoding: gzip, deflate, br, zstd\r\n"
    headers += f"If-None-Match: {etag}\r\n" if etag else ""
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    head = b""
    while left and b"connection: close" not in head:
        address = left.pop()
        writer.write(f"GET {address} HTTP/1.1\r\n{headers}\r\n".encode())
        head = (await reader.readuntil(b"\r\n\r\n")).lower()
        assert head.startswith(b"http/1.1 304" if etag else b"http/1.1 200"), (address, head)
        if not etag:
            await reader.readexactly(int(head.partition(b"content-length:")[2].split()[0]))
    writer.close()
    await writer.wait_closed()


def stages() -> list[Measure]:
    """Visitors open runs of all protocols, no two the same, and each drops a message."""
    with one_worker() as school, ExitStack() as sockets:
        (site,) = school.sites

        def visit(slug: str) -> Page:
            page = sockets.enter_context(page_on(site))
            page.say(id="open", open={"scenario": new_scenario(slug)})
            page.whole_run()
            return page

        for slug in catalogue():  # the first run of a protocol imports it
            visit(slug)
        megabytes, began = memory(school), cpu_seconds([site.pid])
        visitors = [visit(slug) for slug in islice(cycle(catalogue()), STAGES)]
        grown, opened = memory(school) - megabytes, cpu_seconds([site.pid])
        for page in visitors:
            drop_a_message(page)
        edited = cpu_seconds([site.pid])
    return [
        Measure("memory of a worker", round(megabytes), "MB"),
        Measure("memory per open stage", round(grown * 1_024 / STAGES), "KB"),
        Measure("stages opened per CPU-second", round(STAGES / (opened - began))),
        Measure("edits per CPU-second", round(STAGES / (edited - opened))),
    ]


def drop_a_message(page: Page) -> None:
    """Drop the message in the middle of the run, and wait for the changed run."""
    events = page.folder.events
    delivered = [event["message"] for event in events if event["kind"] == "message-delivered"]
    page.say(id="edit", add=f"drop:{delivered[len(delivered) // 2]}")
    page.whole_run()


def cpu_seconds(pids: list[int]) -> float:
    """The processor time that these processes have used."""
    return sum(map(computed, pids)) / 1_000


if __name__ == "__main__":
    judge(main)
