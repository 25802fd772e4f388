"""Removes the bytes of deleted rows from SQLite's files.

A deleted row stays in the write-ahead log and in the unused parts of pages. `PRAGMA secure_delete`
misses the copies that SQLite leaves when it moves rows between pages, so the file is rebuilt.
"""

from __future__ import annotations

import logging
from contextlib import suppress
from typing import ClassVar, Final

from django.db import DatabaseError, connection

from playground.infrastructure.config.database import WAIT_S
from playground.infrastructure.database.database_threads import Database
from playground.infrastructure.database.refusals import Busy

logger = logging.getLogger("parley.database")
PATIENCE_MS: Final = 200
"""milliseconds to wait for another program, such as a backup: all classes wait meanwhile"""


class Erasure:
    """Whether the files may hold deleted rows. At the start, an earlier process may have left
    some.
    """

    is_due: ClassVar[bool] = True


async def erase_deleted_rows(database: Database) -> None:
    """Call this after a deletion is committed. If it fails, `Erasure.is_due` stays set."""
    if connection.vendor == "sqlite":
        Erasure.is_due = True
        with suppress(Busy):
            Erasure.is_due = not await database.run(_rebuild)


def _rebuild() -> bool:
    """Whether the files now hold only the present rows."""
    with connection.cursor() as cursor:
        cursor.execute(f"PRAGMA busy_timeout={PATIENCE_MS}")
        try:
            cursor.execute("VACUUM")
            cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)")
            is_blocked, *_ = cursor.fetchone()
        except DatabaseError as error:  # classes may still work, so this is no outage
            logger.warning("SQLite cannot erase deleted rows yet: %s", error)
            return False
        finally:
            cursor.execute(f"PRAGMA busy_timeout={WAIT_S * 1_000}")
    return not is_blocked
