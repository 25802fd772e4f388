"""Counts how many students have voted, accused or solved a task, for hosts and projectors."""

from __future__ import annotations

import asyncio
import logging

from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.poll_shapes import RoomPoll
from playground.features.rooms.model.polls import open_round
from playground.features.rooms.model.presence import NOBODY
from playground.features.rooms.storage import lessons, votes
from playground.infrastructure.database.refusals import Busy

logger = logging.getLogger("parley.rooms")


async def keep_counting(hub: Hub) -> None:
    """Count at a fixed rate, however many people vote, for as long as the process lives."""
    while True:
        await asyncio.sleep(room_limits.vote_count_seconds)
        try:
            for room in [one for one in hub.rooms.values() if one.has_host]:
                if counted := await _count(hub, room):
                    room.polled(counted)
        except Busy:
            pass
        except Exception:
            logger.exception("an error while counting votes")


async def _count(hub: Hub, room: LiveRoom) -> RoomPoll | None:
    state, absent = room.state, set((room.seen_crowd or NOBODY).away)
    if state.question and (now := open_round(state)):
        about = (room.row.id, state.question.number, now)
        voted = present = await hub.database.run(votes.count_votes, *about, state.removed)
        if state.game and absent:
            present = await hub.database.run(votes.count_votes, *about, [*state.removed, *absent])
        return RoomPoll(state.question.number, now, voted, max(0, voted - present))
    if (play := room.play) and state.game:
        away = sum(absent.issuperset(play.cast[node]) for node in play.accusations)
        return RoomPoll(play.number, 0, len(play.accusations), away)
    if state.lesson and not state.question:
        task = (room.row.id, state.lesson, state.removed)
        return RoomPoll(state.lesson.since, 0, await hub.database.run(lessons.count_solved, *task))
    return None
