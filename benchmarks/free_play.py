"""What free play costs a worker: `python -m benchmarks.free_play [--visitors N] [--speed TIMES]`.

This checkout and that in `BASELINE` take turns. First one visitor acts in a short and in a long
live run, on a bare socket; benchmarks/clicks.py does so in Chromium.
Then many visitors watch a different Raft each. With `--command-seconds 30` each of them also sends
a command twice a minute. With `--speed` they play the same ticks faster, and the worker's CPU time
is still divided by the time at normal speed. `--visitors 0` leaves out the many visitors.
`--hour SLUG …` instead opens the link of an hour of free play in Chromium, and acts at its end.
Needs Linux.
"""

from __future__ import annotations

import argparse
import asyncio
import json
import os
from pathlib import Path
from random import Random
from statistics import median, quantiles
from time import perf_counter
from typing import Any, Final

from playwright.sync_api import Page, sync_playwright
from websockets.asyncio.client import ClientConnection, connect

from benchmarks.clicks import CLICK
from benchmarks.support.baseline import both_checkouts
from playground.infrastructure.transport import socket_limits
from tests.support.chromium import launched
from tests.support.library.hour_of_play import HourOfPlay
from tests.support.serving import Site

TICKS_PER_S: Final = 4
STEP_TICKS: Final = 20
"""by which a page extends its run"""
COMMAND_TICKS: Final = 50
"""between two commands of the single visitor"""
SAMPLES: Final = 40
CLICK_MAX_MS: Final = 100
CLICK_PAUSE_MS: Final = 800
VISITORS: Final = 300
CORES_MAX: Final = 0.5
RATIO_MAX: Final = 0.8
"""of the processor time to that of the other checkout"""
TURNS: Final = 10
MEMORY_MAX_MB: Final = 500
OPEN_MAX_MS: Final = 300_000
PLAY_MS: Final = 5_000
SCRUB: Final = """async (share) => {
    const [scrubber, began] = [document.querySelector("#scrubber"), performance.now()];
    scrubber.value = Math.floor(share * scrubber.max);
    scrubber.dispatchEvent(new Event("input"));
    await new Promise(requestAnimationFrame);
    return scheduler.postTask(() => performance.now() - began, { priority: "user-blocking" });
}"""


class Visitor:
    """Plays a five-server Raft, and sends commands to its leader unless `command_ticks` is 0."""

    def __init__(self, socket: ClientConnection, seed: int, command_ticks: int) -> None:
        self.command_ticks = command_ticks
        self.socket, self.seed, self.dice = socket, seed, Random(seed)
        self.until, self.leader = 0, "s1"
        self.asked = self.commands = self.bytes = 0

    async def ask(self, **command: Any) -> float:
        """The milliseconds until the last event of the answer. It also waits for the account."""
        await asyncio.sleep(1 / socket_limits.commands_per_second)
        self.asked += 1
        began = perf_counter()
        await self.socket.send(json.dumps({"id": str(self.asked), **command}))
        while True:
            text = await self.socket.recv()
            self.bytes += len(text)
            frame = json.loads(text)
            if "refusal" in frame or "error" in frame:
                raise RuntimeError(text)
            trace = frame.get("trace", {})
            for event in trace.get("events", ()):
                if isinstance(event, dict) and event.get("state", {}).get("role") == "leader":
                    self.leader = event["node"]
            if "report" in trace:
                ended = perf_counter()
            if trace.get("done") and not trace.get("explaining"):
                self.until = trace["until"]
                return 1000 * (ended - began)

    def request(self, ticks_ago: int) -> str:
        command = self.dice.choice("abcde")
        return f"request:{self.leader}:submit:command={command}@{self.until - ticks_ago}"

    async def play(self, until: int, step_s: float = 0) -> None:
        if not self.until:
            await self.ask(open={"scenario": f"raft/?n=5&seed={self.seed}&live=1"})
        due = perf_counter() + self.dice.random() * step_s
        while self.until < until:
            await asyncio.sleep(due - perf_counter())
            due += step_s
            await self.ask(extend=self.until + STEP_TICKS)
            if self.command_ticks and self.commands < self.until // self.command_ticks:
                self.commands += 1
                await self.ask(add=self.request(STEP_TICKS))


def cpu_s(site: Site) -> float:
    fields = Path(f"/proc/{site.pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def memory_mb(site: Site) -> float:
    pages = int(Path(f"/proc/{site.pid}/statm").read_text().split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE") / 1e6


async def one_visitor(site: Site, tick: int) -> bool:
    async with connect(site.socket_url, origin=site.url.rstrip("/")) as socket:
        visitor = Visitor(socket, 1, COMMAND_TICKS)
        await visitor.play(tick)
        cpu, clicks = cpu_s(site), []
        for number in range(SAMPLES // 2):
            crash = f"crash:{visitor.leader}@{visitor.until - number}"
            change = visitor.request(number) if number % 2 else crash
            clicks += [await visitor.ask(add=change), await visitor.ask(remove=change)]
        slow = quantiles(clicks, n=20)[-1]
        print(f"{site.root}, at tick {tick:,} with {visitor.commands} commands")
        used = 1000 * (cpu_s(site) - cpu) / SAMPLES
        print(f"  action: p95 {slow:.0f} ms (at most {CLICK_MAX_MS}), {used:.1f} ms of CPU")
        cpu, size = cpu_s(site), visitor.bytes
        steps = [await visitor.ask(extend=visitor.until + STEP_TICKS) for _ in range(SAMPLES)]
        used, size = 1000 * (cpu_s(site) - cpu) / SAMPLES, (visitor.bytes - size) // SAMPLES
        print(f"  extension: median {median(steps):.0f} ms, {used:.1f} ms of CPU, {size:,} bytes")
    return slow <= CLICK_MAX_MS


def after_an_hour(site: Site, slug: str) -> None:
    """Opens the link of an hour with one action a minute, and goes on from its end."""
    hour = HourOfPlay(slug)
    with sync_playwright() as playwright:
        page = launched(playwright).new_page(viewport={"width": 1366, "height": 768})
        tools = page.context.new_cdp_session(page)
        tools.send("Performance.enable", {"timeDomain": "threadTicks"})

        def metric(name: str) -> float:
            metrics = tools.send("Performance.getMetrics")["metrics"]
            return float(next(one["value"] for one in metrics if one["name"] == name))

        cpu, began = cpu_s(site), perf_counter()
        page.goto(f"{site.url}{hour.scenario.text}#e={hour.event_count}")
        at_end = page.locator(f'#scrubber[aria-valuetext^="event {hour.event_count} "]')
        at_end.wait_for(timeout=OPEN_MAX_MS)
        print(f"An hour of {slug}: {hour.event_count:,} events, {hour.bytes / 1e6:.0f} MB")
        used = f"{cpu_s(site) - cpu:.1f} s of server, {metric('TaskDuration'):.1f} s of page"
        print(f"  opens in {perf_counter() - began:.1f} s; CPU: {used}")
        tools.send("HeapProfiler.collectGarbage")
        heap = metric("JSHeapUsedSize") / 1e6
        print(f"  memory: {heap:.0f} MB of heap, {memory_mb(site):.0f} MB in the worker")
        page.locator("#play").click()
        busy = metric("TaskDuration")
        page.wait_for_timeout(PLAY_MS)
        print(f"  playing on: {1000 * (metric('TaskDuration') - busy) / PLAY_MS:.0%} of a core")
        _print_times(page, "action", CLICK, ["#usual-request"] * 10)
        _print_times(page, "scrubbing", SCRUB, [tenth / 10 for tenth in (9, 5, 1, 7, 0, 3, 10)])


def _print_times(page: Page, name: str, script: str, arguments: list[Any]) -> None:
    times = []
    for argument in arguments:
        page.wait_for_timeout(CLICK_PAUSE_MS)
        times.append(page.evaluate(script, argument))
    print(f"  {name}: median {median(times):.0f} ms, at most {max(times):.0f} ms")


async def many_visitors(sites: list[Site], options: argparse.Namespace) -> bool:
    count: int = options.visitors
    seconds, command_ticks = options.seconds, options.command_seconds * TICKS_PER_S
    idle = [(cpu_s(site), memory_mb(site)) for site in sites]
    groups = []
    for site in sites:
        origin = site.url.rstrip("/")
        sockets = [await connect(site.socket_url, origin=origin) for _ in range(count)]
        groups.append([Visitor(one, seed, command_ticks) for seed, one in enumerate(sockets, 2)])
    step_s = STEP_TICKS / TICKS_PER_S / options.speed
    for turn in range(1, TURNS + 1):
        until = seconds * TICKS_PER_S * turn // TURNS
        for visitors in groups:
            await asyncio.gather(*(one.play(until, step_s) for one in visitors))
    print(f"{count} visitors; {VISITORS} may use {CORES_MAX} cores and {MEMORY_MAX_MB} MB")
    cores = []
    for site, (cpu, idle_mb) in zip(sites, idle, strict=True):
        cores.append((cpu_s(site) - cpu) / seconds)
        memory = memory_mb(site) - idle_mb
        print(f"  {site.root}: {cores[-1]:.3f} cores, {memory:.0f} MB more than before")
    await asyncio.gather(*(one.socket.close() for visitors in groups for one in visitors))
    before, now = cores
    print(f"  {now / before:.2f} of the baseline's processor time (at most {RATIO_MAX})")
    return (
        bool(now <= min(RATIO_MAX * before, CORES_MAX * count / VISITORS))
        and memory <= MEMORY_MAX_MB
    )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--visitors", type=int, default=VISITORS)
    parser.add_argument("--seconds", type=int, default=600, help="of play at normal speed")
    parser.add_argument("--command-seconds", type=int, default=0, help="between two commands")
    parser.add_argument("--speed", type=float, default=1)
    parser.add_argument("--ticks", type=int, nargs="*", default=(100, 5_000), help="of one visitor")
    parser.add_argument("--hour", nargs="+", metavar="SLUG", help="protocols to play for an hour")
    options = parser.parse_args()
    with both_checkouts() as sites:
        if options.hour:
            for slug in options.hour:
                after_an_hour(sites[-1], slug)
            return 0
        passed = []
        for tick in options.ticks:
            passed += [asyncio.run(one_visitor(site, tick)) for site in sites][-1:]
        if options.visitors:
            passed.append(asyncio.run(many_visitors(sites, options)))
    return int(not all(passed))


if __name__ == "__main__":
    raise SystemExit(main())
