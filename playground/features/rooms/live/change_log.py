"""Appends changes to a room's log, each at exactly the next revision.

A command is decided with what this process knows of the room. If another process was first, the
missing changes are read and the command is decided again; it may be refused then. A change is
acknowledged only after it is committed.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from random import uniform
from time import perf_counter
from typing import Final

from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.commands import UNCHANGED, Decision, Request, decide
from playground.features.rooms.model.polls import closes_round
from playground.features.rooms.model.refusals import no_room
from playground.features.rooms.storage import store
from playground.features.rooms.storage.store import Outcome
from playground.infrastructure.database.refusals import busy
from playground.infrastructure.monitoring import metrics
from playground.infrastructure.transport.close_codes import CloseCode
from protocols import errors

NOBODY: Final = 0
"""the seat of a change that the clock has made"""


async def append(hub: Hub, room: LiveRoom, asked: Request) -> int:
    """Append what a command comes to; the change's revision. Raises errors.Refused.

    In one process commands for a room wait for each other, so only other processes can be first. A
    command that is sent again with the same id gets the same answer.
    """
    if closes_round(room.state, asked.name, asked.wanted):
        await _await_last_votes(hub, room)
    began = perf_counter()
    change_id = f"{asked.seat.number}:{asked.command.id}"
    async with room.appending:
        for tried in range(room_limits.tries_max):
            decided = await _decided(hub, room, change_id, asked)
            if isinstance(decided, int):
                return decided
            revision = await _write(hub, room, change_id, asked.seat.number, decided)
            if revision:
                metrics.APPENDED.observe(perf_counter() - began)
                return revision
            await _out_of_step(tried)
    raise busy()


async def _await_last_votes(hub: Hub, room: LiveRoom) -> None:
    room.closing = True
    if room.seen_poll:
        room.polled(room.seen_poll)
    try:
        await room.votes.await_last_votes(hub.database)
    finally:
        room.closing = False  # the change that follows tells the hosts, or else the next count


async def append_due(
    hub: Hub, room: LiveRoom, change_id: str, decided: Callable[[], Decision | None]
) -> None:
    """Append a change that the clock makes, unless `decided` says that none is due any more. Raises
    errors.Refused.
    """
    async with room.appending:
        for tried in range(room_limits.tries_max):
            due = decided()
            if due is None or await _write(hub, room, change_id, NOBODY, due):
                return
            await _out_of_step(tried)
    raise busy()


async def _out_of_step(tried: int) -> None:
    """Wait a random time, longer after each attempt: other processes are writing too."""
    most = room_limits.jitter_seconds * min(2**tried, room_limits.jitter_growth_max)
    await asyncio.sleep(uniform(0, most))  # noqa: S311 - no secret


async def _decided(hub: Hub, room: LiveRoom, change_id: str, asked: Request) -> Decision | int:
    """What to write. For a command that was sent again and can only be done once: the revision that
    it has already. For one that changes nothing: the room's revision.
    """
    try:
        decided = decide(room.state, asked, room.play)
    except errors.Refused:
        if room.state.kind_of(asked.seat) == "viewer":
            raise
        revision = await hub.database.run(store.revision_of, room.row.id, change_id)
        if not revision:
            raise
        return revision
    return room.state.revision if decided == UNCHANGED else decided


async def _write(
    hub: Hub, room: LiveRoom, change_id: str, actor: int, decided: Decision
) -> int | None:
    """The revision, or None if another process was first."""
    about = (room.row.id, room.state.revision + 1, change_id, actor, decided)
    written = await hub.database.run(store.insert, *about)
    hub.caught_up(room, written.news)
    match written.fate:
        case Outcome.WRITTEN:
            hub.wake_ups.publish(room.row.id)
        case Outcome.TAKEN:
            return None
        case Outcome.GONE:
            hub.lost(room)
            raise no_room()
        case Outcome.RESTORED:
            hub.lost(room, CloseCode.RESTART)
            raise busy()
    return written.revision
