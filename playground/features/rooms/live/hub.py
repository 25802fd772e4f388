"""Reads new changes of the rooms that somebody watches in this process, and wakes their sockets.

A hint names a room that has something new. Without hints all rooms are read twice a second, so a
hint that is late, lost or doubled delays a change but never loses one.
"""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import Coroutine, Iterable
from contextlib import suppress
from time import monotonic
from typing import Any, Final

from playground.features.rooms.live.live_room import LiveRoom, Waker
from playground.features.rooms.live.run_cache import RunCache
from playground.features.rooms.live.wake_ups import WakeUps
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.refusals import no_room
from playground.features.rooms.model.state import RoomChange
from playground.features.rooms.storage import store
from playground.infrastructure.database.database_threads import Database
from playground.infrastructure.database.refusals import Busy
from playground.infrastructure.monitoring import metrics
from playground.infrastructure.transport.close_codes import CloseCode

logger = logging.getLogger("parley.rooms")
BATCH: Final = 100
"""rooms asked for in one query"""


class Hub:
    """The rooms that somebody watches in this process."""

    def __init__(self, database: Database, wake_ups: WakeUps) -> None:
        self.database = database
        self.wake_ups = wake_ups
        self.run_cache = RunCache()
        self.rooms: dict[str, LiveRoom] = {}
        self.opening: dict[str, asyncio.Task[LiveRoom]] = {}
        self.hinted: set[int] = set()
        self.bell = asyncio.Event()
        self.looked = self.looked_alive = monotonic()
        metrics.ROOMS.set_function(lambda: len(self.rooms))
        self.tasks: list[asyncio.Task[None]] = []
        self.start(self._run(), *wake_ups.jobs(self.hint, self.hint_all))

    def start(self, *jobs: Coroutine[Any, Any, None]) -> None:
        """Run these jobs for as long as the process lives."""
        self.tasks += [asyncio.create_task(job) for job in jobs]

    async def enter(self, code: str, waker: Waker) -> LiveRoom:
        """The room with this code, up to date. From now on `waker` is called when it changes.

        When a whole class comes at once, the log is read only once. Raises NoRoom or Busy.
        """
        room = self.rooms.get(code)
        if room is None:
            read = await asyncio.shield(self._opening(code))
            room = self.rooms.setdefault(code, read)
        room.wakers.add(waker)
        return room

    def _opening(self, code: str) -> asyncio.Task[LiveRoom]:
        task = self.opening.get(code)
        if task is None:
            task = self.opening[code] = asyncio.create_task(self._read(code))
            task.add_done_callback(lambda done: self._opened(code, done))
        return task

    def _opened(self, code: str, done: asyncio.Task[LiveRoom]) -> None:
        del self.opening[code]
        if not done.cancelled():
            done.exception()  # no warning if everybody who waited has gone

    async def _read(self, code: str) -> LiveRoom:
        row = await self.database.run(store.find, code)
        if row is None:
            raise no_room()
        room = LiveRoom(row)
        room.take((await self.database.run(store.since, {row.id: 0}))[row.id])
        return room

    def leave(self, room: LiveRoom, waker: Waker) -> None:
        """Stop calling this waker. A room that nobody watches is dropped: its log is in the
        database.
        """
        room.wakers.discard(waker)
        if not room.wakers and self.rooms.get(room.row.code) is room:
            del self.rooms[room.row.code]

    def deleted(self, room: LiveRoom) -> None:
        """This process has deleted the room: tell the others."""
        self.wake_ups.publish(-room.row.id)
        self.lost(room)

    def hint(self, room: int) -> None:
        """There may be news in the room with this id; a negative id: the room may be gone."""
        if room < 0:
            self.looked_alive = 0
        self.hinted.add(room)
        self.bell.set()

    def hint_all(self) -> None:
        """Hints may have been lost: look at every room."""
        for room in self.rooms.values():
            self.hint(room.row.id)
        self.looked_alive = 0

    def lost(self, room: LiveRoom, ended: CloseCode = CloseCode.GONE) -> None:
        """The room was deleted, or the database was restored to an earlier state: close all its
        sockets.
        """
        room.ended = ended
        if self.rooms.get(room.row.code) is room:
            del self.rooms[room.row.code]
        room.wake()

    async def refresh(self, room: LiveRoom) -> None:
        """Read this room's new changes now."""
        await self._look([room])

    def caught_up(self, room: LiveRoom, news: Iterable[RoomChange]) -> None:
        """Apply these changes to the room and wake its sockets."""
        if room.take(news):
            room.wake()

    async def _run(self) -> None:
        """Look for news for as long as the process lives, whatever goes wrong once."""
        while True:
            try:
                await self._turn()
            except Busy:
                await asyncio.sleep(room_limits.poll_seconds)
            except Exception:
                logger.exception("an error in the hub of the rooms")
                await asyncio.sleep(room_limits.poll_seconds)

    async def _turn(self) -> None:
        due = await self._due()
        for start in range(0, len(due), BATCH):
            await self._look(due[start : start + BATCH])
        await self._look_alive()
        await asyncio.sleep(room_limits.flush_seconds)

    async def _due(self) -> list[LiveRoom]:
        """The rooms with hints; every half second all rooms."""
        with suppress(TimeoutError):
            async with asyncio.timeout(self.looked + room_limits.poll_seconds - monotonic()):
                await self.bell.wait()
        self.bell.clear()
        hinted, self.hinted = self.hinted, set()
        polled = monotonic() >= self.looked + room_limits.poll_seconds
        metrics.LOOKS.labels("poll" if polled else "hint").inc()
        if not polled:
            return [room for room in self.rooms.values() if room.row.id in hinted]
        self.looked = monotonic()
        return list(self.rooms.values())

    async def _look(self, rooms: list[LiveRoom]) -> None:
        if not rooms:
            return
        asked = {room.row.id: room.state.revision for room in rooms}
        found = await self.database.run(store.since, asked)
        for room in rooms:
            news = [one for one in found[room.row.id] if one.revision > room.state.revision]
            if news:
                metrics.AGE.observe(max(0.0, time.time() - news[0].at / 1_000))
            self.caught_up(room, news)

    async def _look_alive(self) -> None:
        """Check that the rooms still exist and that the database was not restored to an earlier
        state.
        """
        now = monotonic()
        if now - self.looked_alive < room_limits.alive_seconds or not self.rooms:
            return
        self.looked_alive = now
        known = {room.row.id: (room, room.state.revision) for room in self.rooms.values()}
        heads = await self.database.run(store.heads, list(known))
        for number, (room, revision) in known.items():
            epoch, head = heads.get(number, (0, 0))
            if epoch != room.row.epoch:
                self.lost(room)
            elif head < revision:
                self.lost(room, CloseCode.RESTART)
        await self.database.run(store.touch, list(heads), int(time.time()))
