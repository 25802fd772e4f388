"""Sets PostgreSQL's timeouts on each new connection.

They are no startup parameters, because PgBouncer refuses a connection that has those.
"""

from __future__ import annotations

from typing import Any, Final

from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.signals import connection_created
from django.dispatch import receiver

TIMEOUTS: Final = {
    "statement_timeout": "5s",
    # Releases the locks of a worker that has vanished in a transaction.
    "idle_in_transaction_session_timeout": "10s",
}
SET_UNLESS_IN_OPTIONS: Final = (
    "SELECT set_config(name, %s, false) FROM pg_settings WHERE name = %s AND source <> 'client'"
)


@receiver(connection_created)
def set_timeouts(connection: BaseDatabaseWrapper, **_signal: Any) -> None:
    """A timeout that the `options` of DATABASE_URL have set stays."""
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            for name, value in TIMEOUTS.items():
                cursor.execute(SET_UNLESS_IN_OPTIONS, [value, name])
