"""Prevents two processes from serving with one SQLite file.

SQLite before 3.51.3 can lose committed data when two connections reset its write-ahead log at the
same moment (https://sqlite.org/wal.html#walresetbug), and without Redis the processes cannot wake
each other. So a serving process holds a lock on a file beside the database; the kernel releases it
when the process ends in any way.
"""

from __future__ import annotations

import os
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.checks import Error, Tags, register
from django.core.files import locks
from django.db import connection


def lock_database() -> int | None:
    """Lock the database if it is a file; the lock's descriptor. Raises SystemExit if another
    process has it.
    """
    path = _file()
    if not path:
        return None
    lock = os.open(f"{path}.lock", os.O_RDWR | os.O_CREAT, 0o600)
    if not locks.lock(lock, locks.LOCK_EX | locks.LOCK_NB):
        os.close(lock)
        raise SystemExit(why_not(path))
    return lock


def lock_free_database() -> Path | None:
    """Lock the database. If another process has it, use the first free one of NAME-2, NAME-3, …
    beside it instead, and return that file. Call it before the first query.
    """
    usual = Path(connection.settings_dict["NAME"])
    numbers, spare = count(2), None
    while True:
        with suppress(SystemExit):
            lock_database()
            return spare
        spare = usual.with_stem(f"{usual.stem}-{next(numbers)}")
        connection.settings_dict["NAME"] = str(spare)  # the connections of all threads share it


def why_not(path: Path) -> str:
    """The message for the person who started the second process."""
    cluster = "" if settings.FOLDERS.installed else " For several workers ./dev cluster shows how."
    return (
        f"Another process of Parley serves from {path.name} already, and SQLite is for one. "
        "Use that process, stop it with Ctrl+C in its terminal, or name another file in "
        f"DATABASE_URL, as in sqlite:///other.sqlite3.{cluster}"
    )


@register(Tags.database)
def check_nobody_serves(app_configs: Any, **about: Any) -> list[Error]:
    """A system check, run before `migrate` changes the tables: nobody may be serving with them."""
    if not about.get("databases"):
        return []
    try:
        lock = lock_database()
    except SystemExit as why:
        return [Error(str(why), id="parley.E001")]
    if lock is not None:
        os.close(lock)
    return []


def _file() -> Path | None:
    """The database's file, if it is one."""
    if connection.vendor != "sqlite" or connection.is_in_memory_db():  # type: ignore[attr-defined]
        return None
    return Path(connection.settings_dict["NAME"])
