"""A question late in a lecture on Raft, with the whole class on one Wi-Fi.

The students join. The teacher crashes the leader, which holds the run, and asks the first question
that Parley offers. All vote at once, the teacher reveals the answer, and all reload at once.
"""

from __future__ import annotations

import asyncio
import json
from collections import Counter
from collections.abc import AsyncIterator, Awaitable
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from time import monotonic, time
from typing import Any, Final, NamedTuple

import protocols
from playground.features.rooms.model.poll_shapes import RoomQuestion
from playground.features.rooms.model.state import RoomState
from tests.support.reference_client import line_of, whole
from tests.support.relay import Relay, relay_to
from tests.support.rooms.lecture_run import LectureRun
from tests.support.rooms.light_page import LightPage
from tests.support.rooms.room_client import new_room
from tests.support.serving import Site

PHONES: Final = 200
MINUTES: Final = 45
WIFI_BITS_PER_S: Final = 50_000_000
LECTURE_MAX_S: Final = 900
COMPARED_EVENTS: Final = 100
"""at the end of each phone's run. A newcomer has only some of the earlier ones"""


class Step(NamedTuple):
    """For each phone the seconds until it had the step's result, and the mean of their bytes."""

    seconds: list[float]
    bytes_each: float


class Ending(NamedTuple):
    """What a phone has of the run. `last_events`: as the lines that count for the digest."""

    event_count: int
    digest: str
    last_events: tuple[str, ...]


class Lecture(NamedTuple):
    """`choices`: each student's option. `counted`: the votes for each option in the reveal.
    `ballots`: each student's option as the server gives it after the reload. `drops`: connections
    that the server has ended.
    """

    join: Step
    fault: Step
    ideas_s: float
    vote: Step
    reveal: Step
    reload: Step
    choices: list[int]
    counted: list[int]
    ballots: list[int | None]
    right_ending: Ending
    after_reveal: list[Ending]
    after_reload: list[Ending]
    drops: int

    @property
    def lost_votes(self) -> int:
        uncounted = Counter(self.choices) - Counter(dict(enumerate(self.counted)))
        forgotten = sum(one != other for one, other in zip(self.choices, self.ballots, strict=True))
        return max(uncounted.total(), forgotten)

    @property
    def wrong_endings(self) -> int:
        return sum(one != self.right_ending for one in self.after_reveal + self.after_reload)


class Hall(NamedTuple):
    """The teacher's socket is also the projector's, which has followed the run from its start."""

    wifi: Relay
    teacher: LightPage
    phones: list[LightPage]

    @asynccontextmanager
    async def phones_opened(self) -> AsyncIterator[None]:
        async with AsyncExitStack() as stack:
            for phone in self.phones:
                await stack.enter_async_context(phone.opened())
            yield

    async def timed(self, *waits: Awaitable[float], then: int) -> Step:
        """Each wait gives the clock at its end. The bytes count until all have revision `then`."""
        began, sent = monotonic(), self.wifi.bytes_to_clients
        ends = await asyncio.gather(*waits)
        await asyncio.gather(*self._all_having(then))
        carried = self.wifi.bytes_to_clients - sent
        return Step([end - began for end in ends], carried / len(self.phones))

    async def loading(self) -> Step:
        """Of phones that have just been opened, until they have all that the server sends."""
        return await self.timed(*self._all_having(self.revision), then=self.revision)

    async def change(self, **command: Any) -> Step:
        """From the teacher's command until each phone can draw its result."""
        revision = self.revision + 1  # nobody else changes the room
        drawn = (one.until(partial(one.has_playhead, revision)) for one in self.phones)
        step, _ = await asyncio.gather(
            self.timed(*drawn, then=revision), self.teacher.do(**command)
        )
        await self.teacher.until(partial(self.teacher.has_all, revision))
        return step

    async def vote(self, choices: list[int]) -> Step:
        """Until each phone is told that its vote is stored."""

        async def cast(phone: LightPage, option: int) -> float:
            about = {"question": self.question.number, "round": 1, "at": int(time() * 1_000)}
            await phone.do(vote=about | {"option": option})
            return monotonic()

        return await self.timed(*map(cast, self.phones, choices), then=self.revision)

    def _all_having(self, revision: int) -> list[Awaitable[float]]:
        return [one.until(partial(one.has_all, revision)) for one in self.phones]

    @property
    def state(self) -> RoomState:
        assert self.teacher.state
        return self.teacher.state

    @property
    def revision(self) -> int:
        return self.state.revision

    @property
    def question(self) -> RoomQuestion:
        assert self.state.question
        return self.state.question

    def endings(self) -> list[Ending]:
        return [
            Ending(one.count, one.digest, tuple(map(line_of, one.events()[-COMPARED_EVENTS:])))
            for one in self.phones
        ]


def ending_of(scenario: str) -> Ending:
    run = whole(scenario)
    lines = (line_of(json.loads(line)) for line in run.lines[-COMPARED_EVENTS:])
    return Ending(len(run.events), run.digest(), tuple(lines))


async def give_lecture(site: Site, phones: int = PHONES, minutes: int = MINUTES) -> Lecture:
    """Raises TimeoutError after LECTURE_MAX_S."""
    run = LectureRun(protocols.parse(protocols.describe("raft")["free_play"]), minutes)
    async with asyncio.timeout(LECTURE_MAX_S), relay_to(site.port, WIFI_BITS_PER_S) as wifi:
        room = await new_room(site.url, run.opening)
        teacher = LightPage(wifi.port, code=room["code"], secret=room["host"], screen=True)
        students = [LightPage(wifi.port, code=room["code"], present=True) for _ in range(phones)]
        async with teacher.opened():
            await teacher.do(future=False)
            shown = await teacher.do(show=run.whole())
            await teacher.until(partial(teacher.has_all, shown["revision"]))
            return await _ask_and_reload(Hall(wifi, teacher, students), run)


async def _ask_and_reload(hall: Hall, run: LectureRun) -> Lecture:
    async with hall.phones_opened():
        join = await hall.loading()
        fault = await hall.change(show=run.with_held_fault())
        began = monotonic()
        offer = await hall.teacher.do(questions=hall.state.playhead.count)
        ideas_s = monotonic() - began
        about = {"scenario": offer["scenario"], "count": offer["count"], "made": "run"}
        await hall.change(ask=offer["ideas"][0] | about)
        choices = [place % len(hall.question.options) for place in range(len(hall.phones))]
        vote = await hall.vote(choices)
        reveal = await hall.change(phase={"question": hall.question.number, "to": "reveal"})
        after_reveal = hall.endings()
    async with hall.phones_opened():
        reload = await hall.loading()
        ballots = await asyncio.gather(*(one.do(ballot=True) for one in hall.phones))
        after_reload = hall.endings()
    return Lecture(
        join=join,
        fault=fault,
        ideas_s=ideas_s,
        vote=vote,
        reveal=reveal,
        reload=reload,
        choices=choices,
        counted=hall.question.rounds[0],
        ballots=[one["chosen"][0] for one in ballots],
        right_ending=await asyncio.to_thread(ending_of, hall.state.scenario),
        after_reveal=after_reveal,
        after_reload=after_reload,
        drops=sum(one.drops for one in (hall.teacher, *hall.phones)),
    )
