"""Creates the database's tables, and tells whether they are there."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from typing import ClassVar, Final

from django.core.management import call_command
from django.db import connection, transaction
from django.db.migrations.executor import MigrationExecutor

from playground.infrastructure.database.database_threads import the_database
from playground.infrastructure.database.refusals import Busy
from playground.infrastructure.database.server_timeouts import TIMEOUTS

MIGRATION_LOCK: Final = int.from_bytes(b"parley")
"""the key of PostgreSQL's advisory lock"""


def create_tables() -> None:
    """Apply the migrations that are missing. Servers that start together take turns: on PostgreSQL
    by a lock here, and on SQLite by `lock_database` before. Raises DatabaseError.
    """
    try:
        with _migration_lock() if connection.vendor == "postgresql" else nullcontext():
            call_command("migrate", interactive=False, verbosity=0)
    finally:
        connection.close()


@contextmanager
def _migration_lock() -> Iterator[None]:
    """One transaction: a pooler would pass a session's lock and settings on to other clients."""
    with transaction.atomic(), connection.cursor() as cursor:
        for name in TIMEOUTS:  # they would end the wait for the lock, or a long migration
            cursor.execute("SELECT set_config(%s, '0', true)", [name])
        cursor.execute("SELECT pg_advisory_xact_lock(%s)", [MIGRATION_LOCK])
        # A table with deferred checks from one migration could not be altered by the next.
        cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")
        yield


class Tables:
    """Once seen, the tables count as present: runs need no database, so a later failure of it must
    not take all workers out of service.
    """

    seen: ClassVar[bool] = False

    @classmethod
    async def problem(cls) -> str:
        """Why rooms and short links cannot be stored; empty if they can."""
        if cls.seen:
            return ""
        try:
            if await the_database().run(_lacks_migrations):
                return "no tables: run python manage.py migrate, or start the server with --migrate"
        except Busy:
            return "the database does not answer"
        cls.seen = True
        return ""


def _lacks_migrations() -> bool:
    executor = MigrationExecutor(connection)
    return bool(executor.migration_plan(executor.loader.graph.leaf_nodes()))
