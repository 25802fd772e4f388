"""Deletes rooms that nobody has used for PARLEY_ROOM_HOURS."""

from __future__ import annotations

import asyncio
import time
from contextlib import suppress
from random import uniform

from django.conf import settings
from django.db.models import Q

from playground.features.rooms.storage import store
from playground.infrastructure.database.database_threads import Database
from playground.infrastructure.database.refusals import Busy

ROUND_S = 600.0
"""seconds between two rounds, give or take: several processes need not go together"""


async def delete_expired_rooms(database: Database) -> None:
    """Delete them every few minutes, for as long as the process lives."""
    while True:
        await delete_expired(database, int(time.time()))
        await asyncio.sleep(ROUND_S * uniform(0.5, 1.0))  # noqa: S311 - no secret


async def delete_expired(database: Database, now: int) -> int:
    """Delete them once; how many there were."""
    expired = Q(touched__lt=now - settings.ROOM_HOURS * 3_600)
    deleted = 0
    with suppress(Busy):
        while some := await database.run(store.delete_rooms, expired):
            deleted += some
    return deleted
