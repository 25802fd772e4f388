"""What a lecture costs: `python -m benchmarks.class_costs [SLUG:MINUTES …] [--steps STEP …]`.

The run has a request each minute and a short crash every five minutes. Chromium at 390×844 with a
warm cache is the student's phone. A relay counts TCP's payload to it. Times are the server's
processor time, which includes sending to a projector. The checkout in the folder BASELINE, if that
is set, is measured in turn; most targets are shares of its costs. Needs Linux.

  watch     the class's last minute, which the teacher extends by 20 ticks at a time
  join      a late join at its end
  fault     a crash that is held, and the end of the hold
  ask       "Ask the class" during that hold, until the teacher is offered questions
  explore   "Explore" on the phone
  link      the run as a link, at its end: the first visitor, and a second after the first has left
  generals  `parley run` of ten Byzantine generals with three traitors, whatever the cases
"""

from __future__ import annotations

import argparse
import asyncio
import os
import resource
import signal
import subprocess
import sys
from collections.abc import Callable, Coroutine, Iterator
from functools import partial
from math import inf
from pathlib import Path
from statistics import median
from typing import Any, Final, NamedTuple

from benchmarks.support.baseline import checkouts, free_play, servers_of
from benchmarks.support.metered_phone import Cost, MeteredPhone, metered_phone
from benchmarks.support.school import Measure
from tests.support.library.hour_of_play import MINUTE_TICKS
from tests.support.rooms.lecture_run import AHEAD_TICKS, ROLES, START_TICKS, LectureRun
from tests.support.rooms.light_page import LightPage
from tests.support.rooms.room_client import new_room
from tests.support.serving import Site

CASES: Final = ("raft:10", "raft:45", "pbft:10", "pbft:45", "streamlet:10", "token-ring:10")
CLASS_STEPS: Final = ("watch", "join", "fault", "ask", "explore")
STEPS: Final = (*CLASS_STEPS, "link", "generals")
GENERALS: Final = (
    *("run", "byzantine-generals", "n=10", "m=3", "--format", "json"),
    *("--do", "traitor:7:flip", "--do", "traitor:8:flip", "--do", "traitor:9:flip"),
)
GENERALS_MAX_S: Final = 600
GENERALS_MAX_PERCENT: Final = 50
SECOND_VISITOR_MAX_PERCENT: Final = 20
"""of the first visitor's processor time"""

WATCH: Final = "watching a minute"
JOIN: Final = "a late join"
HELD: Final = "a held fault"
ASK: Final = "Ask"
REVEAL: Final = "a revealed fault"
EXPLORE: Final = "Explore"
LINK: Final = "a link"
SECOND_VISITOR: Final = "its second visitor"

Costs = dict[str, Cost]
"""by the name of the figure"""


class Case(NamedTuple):
    slug: str
    minutes: int


class Target(NamedTuple):
    """The most that a figure may cost. The percentages are of its costs in BASELINE."""

    kilobytes: float = inf
    bytes_percent: float = inf
    time_percent: float = inf


def target_of(figure: str, case: Case) -> Target:
    is_ten_minutes = case.minutes == 10
    targets = {JOIN: Target(kilobytes=150), WATCH: Target(bytes_percent=100 / 6)}
    if is_ten_minutes:
        targets[LINK] = Target(bytes_percent=10)
    if is_ten_minutes and case.slug in ("streamlet", "token-ring"):
        targets[ASK] = Target(time_percent=12.5)
    if case.slug == "raft":
        targets[REVEAL] = Target(kilobytes=30)
    if case.slug == "pbft":
        targets[EXPLORE] = Target(time_percent=25)
    return targets.get(figure, Target())


class Classroom(NamedTuple):
    """The teacher is a socket that does not pass the relay. It gets the run as a projector does."""

    phone: MeteredPhone
    teacher: LightPage
    code: str

    async def present(self, show: dict[str, Any]) -> None:
        """While the phone is away."""
        await self.phone.leave()
        shown = await self.teacher.do(show=show)
        await self.teacher.until(partial(self.teacher.has_all, shown["revision"]))

    async def join_at(self, show: dict[str, Any]) -> Cost:
        await self.present(show)
        joining = self.phone.page.goto(f"/j/{self.code}")
        return await self.phone.cost_of(joining, show["playhead"]["count"])

    async def change_to(self, show: dict[str, Any]) -> Cost:
        return await self.phone.cost_of(self.teacher.do(show=show), show["playhead"]["count"])

    async def watch_last_minute(self, run: LectureRun) -> Cost:
        start = max(run.scenario.until - MINUTE_TICKS, START_TICKS)

        async def extend() -> None:
            for until in range(start + AHEAD_TICKS, run.scenario.until + 1, AHEAD_TICKS):
                await self.teacher.do(show=(show := run.up_to(until)))
                await self.phone.reach(show["playhead"]["count"])

        await self.join_at(run.up_to(start))
        return await self.phone.cost_of(extend(), run.count)


async def class_costs(steps: list[str], phone: MeteredPhone, run: LectureRun) -> Costs:
    created = await new_room(phone.site.url, run.opening)
    teacher = LightPage(phone.site.port, code=created["code"], secret=created["host"], screen=True)
    room, costs = Classroom(phone, teacher, created["code"]), {}
    async with teacher.opened():
        await teacher.do(future=False)
        await room.join_at(run.up_to(START_TICKS))  # fills the browser's cache
        if "watch" in steps:
            costs[WATCH] = await room.watch_last_minute(run)
        if set(steps) & set(CLASS_STEPS) == {"watch"}:
            return costs
        costs[JOIN] = await room.join_at(run.whole())
        if "fault" in steps or "ask" in steps:
            costs[HELD] = await room.change_to(run.with_held_fault())
            if "ask" in steps:
                costs[ASK] = await phone.cost_of(teacher.do(questions=run.count + 1), run.count + 1)
            costs[REVEAL] = await room.change_to(run.with_fault())
        if "explore" in steps:
            await room.change_to(run.whole())
            press = phone.page.get_by_role("button", name="Explore").click()
            costs[EXPLORE] = await phone.cost_of(press, run.count)
    return costs


async def link_costs(phone: MeteredPhone, run: LectureRun) -> Costs:
    async def visit(scenario: str, count: int) -> Cost:
        await phone.leave()
        return await phone.cost_of(phone.page.goto(f"/{scenario}#e={count}"), count)

    await visit(run.opening, 1)  # imports the protocol, and fills the browser's cache
    return {figure: await visit(run.scenario.text, run.count) for figure in (LINK, SECOND_VISITOR)}


Part = Callable[[MeteredPhone, LectureRun], Coroutine[Any, Any, Costs]]


def costs_on(site: Site, run: LectureRun, steps: list[str]) -> Costs:
    """The class and the link each get a new server process, which has kept no run."""

    async def measure(part: Part) -> Costs:
        async with metered_phone(site) as phone:
            return await part(phone, run)

    parts: list[Part] = [partial(class_costs, steps)] if set(steps) & set(CLASS_STEPS) else []
    costs: Costs = {}
    for part in [*parts, link_costs] if "link" in steps else parts:
        site.stop()
        site.start()
        costs |= asyncio.run(measure(part))
    assert not site.complaints(), site.complaints()
    return costs


def medians(rounds: list[Costs]) -> Costs:
    return {
        figure: Cost(*map(median, zip(*(one[figure] for one in rounds), strict=True)))
        for figure in rounds[0]
    }


def share(new: float, old: float, unit: str, most: float) -> Measure:
    return Measure(f"    of the baseline's {old:,.2f} {unit}", 100 * new / old, "%", most)


def case_measures(case: Case, costs: Costs, baseline: Costs | None) -> Iterator[Measure]:
    for figure, (kilobytes, seconds) in costs.items():
        target, old = target_of(figure, case), baseline[figure] if baseline else None
        if figure != ASK:  # the phone gets nothing
            yield Measure(f"{figure}: to the phone", kilobytes, "KB", target.kilobytes)
        if figure != ASK and old:
            yield share(kilobytes, old.kilobytes, "KB", target.bytes_percent)
        yield Measure(f"{figure}: the server", seconds, "s")
        if old:
            yield share(seconds, old.seconds, "s", target.time_percent)
    if LINK in costs:
        percent = 100 * costs[SECOND_VISITOR].seconds / costs[LINK].seconds
        most = SECOND_VISITOR_MAX_PERCENT if case.minutes >= 10 else inf
        yield Measure("    of the first visitor's", percent, "%", most)


def measure_cases(cases: list[Case], steps: list[str], rounds: int) -> Iterator[Measure]:
    with servers_of(checkouts()) as sites:
        for case in cases:
            print(f"{case.slug} at minute {case.minutes}", flush=True)
            run = LectureRun(free_play(case.slug), case.minutes)
            turns = [[costs_on(site, run, steps) for site in sites] for _ in range(rounds)]
            *baseline, costs = (medians(list(one)) for one in zip(*turns, strict=True))
            yield from case_measures(case, costs, baseline[0] if baseline else None)


def generals_s(checkout: Path) -> float:
    def children_s() -> float:
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime

    began = children_s()
    subprocess.run(
        [sys.executable, "-m", "protocols", *GENERALS],
        cwd=checkout,
        env=os.environ | {"PYTHONPATH": "."},
        stdout=subprocess.DEVNULL,
        timeout=GENERALS_MAX_S,
        check=True,
    )
    return children_s() - began


def measure_generals(rounds: int) -> Iterator[Measure]:
    print("parley", *GENERALS, flush=True)
    turns = [[generals_s(checkout) for checkout in checkouts()] for _ in range(rounds)]
    *baseline, seconds = map(median, zip(*turns, strict=True))
    yield Measure("processor time", seconds, "s")
    yield from (share(seconds, old, "s", GENERALS_MAX_PERCENT) for old in baseline)


def case_of(text: str) -> Case:
    slug, _, minutes = text.partition(":")
    if slug not in ROLES or not minutes.isdecimal() or not int(minutes):
        allowed = f"one of {', '.join(ROLES)}, a colon and at least 1 minute"
        raise argparse.ArgumentTypeError(f"a case is {allowed}, not {text!r}")
    return Case(slug, int(minutes))


def measures(cases: list[Case], steps: list[str], rounds: int) -> Iterator[Measure]:
    if set(steps) != {"generals"}:
        yield from measure_cases(cases, steps, rounds)
    if "generals" in steps:
        yield from measure_generals(rounds)


def main() -> int:
    """1 if a target is missed."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    usual_cases = [case_of(one) for one in CASES]
    parser.add_argument("cases", nargs="*", type=case_of, default=usual_cases, metavar="CASE")
    parser.add_argument("--steps", nargs="+", choices=STEPS, default=list(STEPS), metavar="STEP")
    parser.add_argument("--rounds", type=int, choices=range(1, 10), default=1, metavar="N")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the servers are stopped too
    all_met = True
    for measure in measures(options.cases, options.steps, options.rounds):
        print(measure, flush=True)
        all_met &= measure.met
    return int(not all_met)


if __name__ == "__main__":
    raise SystemExit(main())
