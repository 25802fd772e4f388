"""Counts the viewers of a room over all processes, for its hosts.

Each process writes the number of its own viewers to the database. Processes with a host or a game
add them up, and read from the stored seats who else has joined. The numbers may be a second old.
"""

from __future__ import annotations

import asyncio
import logging
import secrets
from collections import deque
from contextlib import suppress
from time import monotonic, time
from typing import Final

import msgspec

from playground.features.rooms.live.game_clock import pass_turns
from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.presence import NOBODY, RoomCrowd, add_up, with_away
from playground.features.rooms.model.state import Seated
from playground.features.rooms.storage import store
from playground.infrastructure.database.refusals import Busy
from protocols import errors

logger = logging.getLogger("parley.rooms")
ABSENT_COUNTS: Final = 3
"""counts in a row that must miss a player before the turn passes on; a reload takes fewer"""


class PresenceCounter:
    """The counts that this process writes and reads."""

    def __init__(self, hub: Hub) -> None:
        self.hub = hub
        self.worker = secrets.token_hex(8)
        self.written: dict[int, tuple[RoomCrowd, float]] = {}
        self.seats: dict[store.RoomRow, list[Seated]] = {}  # of the rooms that are added up here
        self.away: dict[store.RoomRow, deque[set[int]]] = {}  # at the latest counts of each game

    async def keep(self) -> None:
        """Count every second, for as long as the process lives."""
        while True:
            await asyncio.sleep(room_limits.census_seconds)
            try:
                rooms = list(self.hub.rooms.values())
                await self._write(rooms)
                await self._read([room for room in rooms if room.has_host or room.state.game])
                await self._pass_turns([room for room in rooms if room.state.game])
            except Busy:
                pass
            except Exception:
                logger.exception("an error while counting viewers")

    async def _write(self, rooms: list[LiveRoom]) -> None:
        """Write counts that have changed. Others are renewed now and then: an old entry is that of
        a dead process.
        """
        now = monotonic()
        fresh: dict[int, tuple[RoomCrowd, float]] = {}
        for room in rooms:
            crowd = room.crowd()
            before, when = self.written.get(room.row.id, (NOBODY, now))
            due = crowd != before or (
                crowd.here and now - when > room_limits.census_stale_seconds / 3
            )
            if due:
                body = msgspec.json.encode(crowd).decode()
                about = (room.row.id, self.worker, int(time()), body)
                await self.hub.database.run(store.put_crowd, *about)
            fresh[room.row.id] = (crowd, now if due else when)
        for gone in self.written.keys() - fresh.keys():
            await self.hub.database.run(store.drop_crowd, gone, self.worker)
        self.written = fresh

    async def _read(self, rooms: list[LiveRoom]) -> None:
        self.seats = {room.row: self.seats.get(room.row, []) for room in rooms}
        if not rooms:
            return
        await self._read_new_seats()
        oldest = int(time() - room_limits.census_stale_seconds)
        found = await self.hub.database.run(store.crowds, [room.row.id for room in rooms], oldest)
        for room in rooms:
            bodies = found.get(room.row.id, [])
            crowd = add_up(msgspec.json.decode(body, type=RoomCrowd) for body in bodies)
            room.counted(with_away(crowd, self.seats[room.row], room.state))

    async def _read_new_seats(self) -> None:
        """Seats are stored in the order of their numbers and never change, so each is read once."""
        known = {row.id: seats[-1].number if seats else 0 for row, seats in self.seats.items()}
        found = await self.hub.database.run(store.seats_after, known)
        for row, seats in self.seats.items():
            seats.extend(found[row.id])

    async def _pass_turns(self, rooms: list[LiveRoom]) -> None:
        self.away = {
            room.row: self.away.get(room.row, deque(maxlen=ABSENT_COUNTS)) for room in rooms
        }
        for room in rooms:
            crowd, counts = room.seen_crowd or NOBODY, self.away[room.row]
            counts.append(set(crowd.away))
            if len(counts) == ABSENT_COUNTS and (absent := set.intersection(*counts)):
                with suppress(errors.Refused):  # the next count tries again
                    await pass_turns(self.hub, room, absent, set(crowd.seats))
