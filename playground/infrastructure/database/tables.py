"""Creates the database's tables, and tells whether they are there."""

from __future__ import annotations

from typing import ClassVar

from django.core.management import call_command
from django.db import connection
from django.db.migrations.executor import MigrationExecutor

from playground.infrastructure.database.database_threads import the_database
from playground.infrastructure.database.refusals import Busy


def create_tables() -> None:
    """Apply the migrations that are missing. Servers that start together take turns: on PostgreSQL
    by the command's lock, and on SQLite by `lock_database` before. Raises DatabaseError.
    """
    try:
        call_command("migrate", interactive=False, verbosity=0)
    finally:
        connection.close()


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
