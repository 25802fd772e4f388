"""`python manage.py migrate`, which a server also runs when it updates its tables at the start."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from typing import Any, Final

from django.core.management.commands.migrate import Command as DjangoCommand
from django.db import connection, transaction

from playground.infrastructure.database.server_timeouts import TIMEOUTS

MIGRATION_LOCK: Final = int.from_bytes(b"parley")
"""the key of PostgreSQL's advisory lock"""


class Command(DjangoCommand):
    """On PostgreSQL, migrations that start together take turns, and no timeout ends them."""

    def handle(self, *args: Any, **options: Any) -> None:
        """Takes the arguments of Django's command."""
        with _migration_lock() if connection.vendor == "postgresql" else nullcontext():
            super().handle(*args, **options)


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
