"""Keeps a room's game going: acts for late players, and passes on the turns of absent ones.

Every process with somebody in the room does this. The first to append the change wins; the others
then find that the game has gone on.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Collection
from time import time

from playground.features.rooms.live.change_log import append_due
from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.commands import Decision
from playground.features.rooms.model.game import moves as game_moves
from playground.features.rooms.model.game.node_assignment import stand_ins
from protocols import errors

logger = logging.getLogger("parley.rooms")


async def keep_time(hub: Hub) -> None:
    """Look at all games again and again, for as long as the process lives."""
    while True:
        await asyncio.sleep(room_limits.clock_seconds)
        now = int(time() * 1_000)
        for room in [one for one in hub.rooms.values() if one.play and one.play.due(now)]:
            try:
                await _late(hub, room)
            except errors.Refused:
                pass
            except Exception:
                logger.exception("an error in the clock of the games")


async def pass_turns(
    hub: Hub, room: LiveRoom, absent: Collection[int], connected: Collection[int]
) -> None:
    """Give each turn of an absent seat to a connected one that shares its node. Raises Refused."""

    def decided() -> Decision | None:
        seats = stand_ins(room.play, absent, connected) if room.play else None
        return Decision("standin", {"seats": seats}) if seats else None

    await append_due(hub, room, f"standin:{room.state.revision}", decided)


async def _late(hub: Hub, room: LiveRoom) -> None:
    play = room.play
    if play is None or play.at is None:
        return
    at = play.at

    def decided() -> Decision | None:
        body = game_moves.act_by_rule(room.play, at)
        return Decision("late", body) if body else None

    await append_due(hub, room, f"late:{play.number}:{at}:{len(play.settled)}", decided)
