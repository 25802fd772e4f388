"""Logs the cause of a database's failures once for each outage, and the outage's end."""

from __future__ import annotations

import logging
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Final

from playground.infrastructure.database import database_limits

logger = logging.getLogger("parley.database")
CHANGING: Final = ("INSERT", "UPDATE", "DELETE")


@dataclass
class Writes:
    """What one job's statements did. It is a wrapper for Django's `execute_wrapper`."""

    attempted: bool = False
    changed_rows: bool = False

    def __call__(
        self, execute: Callable[..., Any], sql: str, params: Any, many: bool, context: Any
    ) -> Any:
        """Runs one statement, on the job's thread."""
        self.attempted |= not sql.startswith("SELECT")
        result = execute(sql, params, many, context)
        # SQLite counts the rows of INSERT … RETURNING only once they are fetched.
        if sql.startswith(CHANGING) and (context["cursor"].rowcount > 0 or "RETURNING" in sql):
            self.changed_rows = True
        return result


class OutageLog:
    """A full disk still answers reads. So once a write has failed, only a write ends the outage."""

    def __init__(self) -> None:
        self._is_out = False
        self._awaits_write = False

    def failed(self, error: Exception, writes: Writes) -> None:
        """A job has failed or has taken too long."""
        if not self._is_out:
            logger.error("The database fails, so classes cannot save: %s", _cause(error))
        self._is_out = True
        self._awaits_write |= writes.attempted

    def succeeded(self, writes: Writes) -> None:
        """A job has ended, and what it wrote is committed."""
        if self._is_out and (writes.changed_rows or not self._awaits_write):
            self._is_out = self._awaits_write = False
            logger.warning("The database works again.")


def _cause(error: Exception) -> str:
    """Only the first line: PostgreSQL's further lines may quote the values of a row."""
    if isinstance(error, TimeoutError):
        return f"no answer within {database_limits.database_seconds:g} seconds"
    return str(error).partition("\n")[0] or type(error).__name__
