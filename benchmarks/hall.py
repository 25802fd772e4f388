"""A full lecture hall votes: ./dev bench benchmarks/hall.py

1,000 students vote at random moments within three seconds, each over a WebSocket of their own, and
the teacher reveals as soon as the last vote is sent. That is done ten times on one worker with
SQLite, on one with PostgreSQL, and on two. As a page does, each student asks for the ballot when
the question comes, and sends a command again after a second if the server is busy.

With BASELINE, 998 students, as many as 2.0.0 takes, vote on both checkouts in turn instead. The
teacher then reveals only after the last answer, and the processor time until that answer counts.
STUDENTS and TRIALS make it smaller.
"""

import asyncio
import json
from collections import Counter
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractContextManager, AsyncExitStack, asynccontextmanager
from functools import partial
from random import Random
from statistics import median
from time import monotonic
from typing import Any, NamedTuple

from benchmarks.support.baseline import checkouts
from benchmarks.support.school import Measure, School, judge, number, one_worker, several_workers
from benchmarks.support.server_usage import cpu_s
from protocols.operating_system.process_limits import raise_open_files_limit
from tests.support.rooms.fast_viewers import FastViewer, join_viewers, leave
from tests.support.rooms.room_client import Person, new_room, people

STUDENTS = number("STUDENTS", 1_000 if len(checkouts()) == 1 else 998)
TRIALS = number("TRIALS", 10)
VOTING_S = 3
RETRY_S = 1
OPTIONS = ["commit", "abort", "neither"]
Start = Callable[..., AbstractContextManager[School]]
SERVERS: dict[str, Start] = {
    "SQLite": one_worker,
    "PostgreSQL": partial(several_workers, 1),
    "two workers": several_workers,
}


class Student(FastViewer):
    """Has one command on its way at a time."""

    answer: asyncio.Future[dict[str, Any]] | None = None

    def command(self, **what: Any) -> asyncio.Future[dict[str, Any]]:
        assert not self.lost, self.refused
        self.sent = {"id": "c", **what}
        self.answer = asyncio.get_running_loop().create_future()
        self.say(self.sent)
        return self.answer

    def connection_lost(self, error: Exception | None) -> None:
        super().connection_lost(error)
        if self.answer and not self.answer.done():
            self.answer.set_exception(ConnectionError(f"a student was sent away: {self.refused}"))

    def hear(self, frame: bytes, now: float) -> None:
        if b'"Busy"' in frame and frame.startswith(b'{"refusal":{"id":"c"'):
            asyncio.get_running_loop().call_later(RETRY_S, self.say, self.sent)
        elif frame.startswith((b'{"ballot":', b'{"refusal":{"id":"c"')):
            self.answer.set_result(json.loads(frame))
        else:
            super().hear(frame, now)


class Projector(Person):
    """Notes when it first has each count of votes."""

    def __init__(self, *about: Any, **join: Any) -> None:
        super().__init__(*about, **join)
        self.counts: dict[tuple[int, int], float] = {}

    async def hear(self, wire: Any, frame: dict[str, Any]) -> None:
        if poll := frame.get("poll"):
            self.counts.setdefault((poll["question"], poll["voted"]), monotonic())
        await super().hear(wire, frame)


class Hall(NamedTuple):
    school: School
    teacher: Person
    projector: Projector
    students: list[Student]

    @property
    def cpu_s(self) -> float:
        return sum(map(cpu_s, self.school.sites))


class Trial(NamedTuple):
    """`agrees`: the revealed counts are those of the votes that students were told count."""

    counted: int
    agrees: bool
    cpu_s: float
    full_count_s: float


@asynccontextmanager
async def filled(school: School) -> AsyncIterator[Hall]:
    room = await new_room(school.urls[0], "two-phase-commit/?")
    teacher = Person(school.urls[:1], room["code"], secret=room["host"])
    async with people(teacher):
        projector = Projector(school.urls[-1:], room["code"], secret=teacher.welcome["projector"])
        async with people(projector):
            students = await join_viewers(school.urls, room["code"], STUDENTS, 10, Student)
            yield Hall(school, teacher, projector, students)
            await leave(students)


async def trial(hall: Hall, seed: int, *, reveals_at_once: bool) -> Trial:
    async def vote(student: Student, delay: float, option: int) -> asyncio.Future[dict[str, Any]]:
        await asyncio.sleep(delay)
        return student.command(vote={"question": question, "round": 1, "option": option, "at": 1})

    _, teacher, projector, students = hall
    asked = {"scenario": teacher.state.scenario, "count": 5, "text": "And now?", "options": OPTIONS}
    question = (await teacher.do(ask=asked))["ack"]["revision"]
    await projector.at(question)
    await asyncio.gather(*(one.command(ballot=True) for one in students))
    await asyncio.sleep(2)  # the students acknowledge the question

    random, cpu_before = Random(seed), hall.cpu_s
    choices = [(random.uniform(0, VOTING_S), random.randrange(len(OPTIONS))) for _ in students]
    sent = await asyncio.gather(
        *(vote(one, *its) for one, its in zip(students, choices, strict=True))
    )
    last_vote, reveal = monotonic(), {"question": question, "to": "reveal"}
    if reveals_at_once:
        await teacher.do(phase=reveal)
    answers = await asyncio.gather(*sent)
    cpu = hall.cpu_s - cpu_before
    if not reveals_at_once:
        await projector.until(lambda: (question, len(students)) in projector.counts)
        await teacher.do(phase=reveal)
    await projector.until(lambda: projector.state.question.phase == "reveal")

    counts = projector.state.question.rounds[0]
    told = Counter(answer["ballot"]["chosen"][0] for answer in answers if "ballot" in answer)
    full = projector.counts.get((question, len(students)), projector.arrived[projector.revision])
    agrees = counts == [told[option] for option in range(len(OPTIONS))]
    return Trial(sum(counts), agrees, cpu, full - last_vote)


async def revealed_at_once(name: str, start: Start) -> list[Measure]:
    with start() as school:
        async with filled(school) as hall:
            trials = [await trial(hall, seed, reveals_at_once=True) for seed in range(TRIALS)]
        complaints = school.complaints
    complete = sum(one.counted == STUDENTS for one in trials)
    agreeing, slowest = sum(one.agrees for one in trials), max(one.full_count_s for one in trials)
    return [
        Measure(f"{name}: trials in which all votes count", complete, least=TRIALS),
        Measure(f"{name}: students are told what is counted", agreeing, least=TRIALS),
        Measure(f"{name}: the projector's full count, at worst", slowest, "s", most=1),
        Measure(f"{name}: lines in the logs", complaints, most=0),
    ]


async def beside_baseline(name: str, start: Start) -> list[Measure]:
    async with AsyncExitStack() as stack:
        # A start blocks this process, so students who had joined would miss their pings.
        schools = [stack.enter_context(start(root=one)) for one in checkouts()]
        halls = [await stack.enter_async_context(filled(one)) for one in schools]
        turns = [
            [await trial(hall, seed, reveals_at_once=False) for hall in halls]
            for seed in range(TRIALS)
        ]
    old, new = (median(one.cpu_s for one in some) for some in zip(*turns, strict=True))
    before, now = (max(one.full_count_s for one in some) for some in zip(*turns, strict=True))
    return [
        Measure(f"{name}: processor time of the baseline", old, "s"),
        Measure(f"{name}: processor time", new, "s"),
        Measure(f"{name}: share of the baseline's", new / old, most=0.25),
        Measure(f"{name}: the baseline's full count, at worst", before, "s"),
        Measure(f"{name}: the projector's full count, at worst", now, "s", most=1),
    ]


async def main() -> list[Measure]:
    raise_open_files_limit()
    measure = revealed_at_once if len(checkouts()) == 1 else beside_baseline
    return [one for name, start in SERVERS.items() for one in await measure(name, start)]


if __name__ == "__main__":
    judge(main)
