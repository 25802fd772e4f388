"""Deletes rooms that nobody has used for PARLEY_ROOM_HOURS, and their results after
PARLEY_RESULTS_DAYS more.
"""

from __future__ import annotations

import asyncio
import logging
import time
from contextlib import suppress
from random import uniform

from django.conf import settings
from django.db import transaction

from playground.features.rooms.storage import kept_results, store
from playground.infrastructure.database.database_threads import Database
from playground.infrastructure.database.erasure import Erasure, erase_deleted_rows
from playground.infrastructure.database.refusals import Busy
from playground.infrastructure.database.tables import Tables
from playground.models import Room

logger = logging.getLogger("parley.rooms")
ROUND_S = 600.0
"""seconds between two rounds, give or take: several processes need not go together"""
DAY_S = 24 * 3_600


async def delete_expired_rooms(database: Database) -> None:
    """Delete them now and every few minutes, for as long as the process lives."""
    while True:
        try:
            if not await Tables.problem():
                await delete_expired(database, int(time.time()))
        except Exception:
            logger.exception("an error while deleting expired classes")
        await asyncio.sleep(ROUND_S * uniform(0.5, 1.0))  # noqa: S311 - no secret


async def delete_expired(database: Database, now: int) -> None:
    """Delete them once. Each room is a job of its own, so that no class in progress waits long."""
    with suppress(Busy):
        while await database.run(_expire_one, now):
            Erasure.is_due = True
        if await database.run(kept_results.delete_old, now - settings.RESULTS_DAYS * DAY_S):
            Erasure.is_due = True
    if Erasure.is_due:
        await erase_deleted_rows(database)


def _expire_one(now: int) -> bool:
    """Replace one expired room by its results; whether there was one."""
    lifetime = settings.ROOM_HOURS * 3_600
    expired = Room.objects.filter(touched__lt=now - lifetime)
    if not expired.exists():  # without a transaction, which would lock SQLite for writing
        return False
    with transaction.atomic():
        room = expired.select_for_update(skip_locked=True).first()
        if room is None:
            return False
        if room.keeps_results:
            kept_results.keep(room, room.touched + lifetime)
        store.delete(room.id)
    return True
