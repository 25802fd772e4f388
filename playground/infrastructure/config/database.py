"""Django's database settings from DATABASE_URL: SQLite for one process, PostgreSQL for several."""

from __future__ import annotations

import re
from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from django.core.exceptions import ImproperlyConfigured

POSTGRES = re.compile(r"postgres(ql)?://([^@/]*@)?[^@]*")
"""An @ may only end the login. libpq ends a password at its first @ or /, takes the rest for a
host, a port or a name, and quotes those in its errors."""
WAIT_S = 20
"""seconds that a writer of SQLite waits for another"""
CONNECT_S = 3
"""seconds to reach PostgreSQL"""
TCP_TIMEOUTS = {
    "keepalives_idle": 4,  # seconds
    "keepalives_interval": 2,  # seconds
    "keepalives_count": 3,
    "tcp_user_timeout": 10_000,  # milliseconds
}
"""the kernel closes a connection to a vanished machine after 10 seconds instead of 15 minutes"""


def database(url: str, fallback: Path) -> dict[str, Any]:
    """The settings of the database. Without a URL it is the SQLite file `fallback`.

    Raises ImproperlyConfigured for a URL that cannot be read.
    """
    if name := sqlite_file(url) if url else str(fallback):
        return _sqlite(name)
    return _postgres(postgres_parameters(url))


def sqlite_file(url: str) -> str:
    """The name of the file, or nothing if this is no address of SQLite."""
    with suppress(ValueError):
        parts = urlsplit(url)
        if parts.scheme == "sqlite":
            return unquote(parts.path[1:])
    return ""


def postgres_parameters(url: str) -> dict[str, str]:
    """What psycopg reads from the address. Raises ImproperlyConfigured, which quotes none of it."""
    if POSTGRES.fullmatch(url):
        from psycopg import ProgrammingError  # noqa: PLC0415 - only PostgreSQL needs the package
        from psycopg.conninfo import conninfo_to_dict  # noqa: PLC0415

        with suppress(ProgrammingError, ValueError):  # their texts may quote the password
            found = {name: str(value) for name, value in conninfo_to_dict(url).items()}
            # Without @host, libpq takes the password for the port.
            ports = filter(None, found.get("port", "").split(","))
            if found.get("dbname") and all(0 <= int(one) < 65536 for one in ports):
                return found
    raise ImproperlyConfigured(
        "DATABASE_URL must look like sqlite:////folder/file or "
        "postgres://user:password@host:port/name, with only parameters that PostgreSQL knows. "
        "In the password and the other parts, write %40 for @, %2F for /, %25 for %, %3D for = "
        "and %20 for a space."
    )


def _sqlite(name: str) -> dict[str, Any]:
    """With a write-ahead log readers never wait. Every transaction locks the file when it begins,
    so two writers queue instead of failing with "database is locked".
    """
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    pragmas = ("journal_mode=WAL", "synchronous=NORMAL", "foreign_keys=ON")
    return {
        "ENGINE": "django.db.backends.sqlite3",
        "NAME": name,
        "CONN_MAX_AGE": None,
        "OPTIONS": {
            "transaction_mode": "IMMEDIATE",
            "timeout": WAIT_S,
            "init_command": "".join(f"PRAGMA {pragma};" for pragma in pragmas),
        },
        "TEST": {"NAME": f"{name}.test"},
    }


def _postgres(parameters: dict[str, Any]) -> dict[str, Any]:
    return {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": parameters.pop("dbname"),
        "USER": parameters.pop("user", ""),
        "PASSWORD": parameters.pop("password", ""),
        "HOST": parameters.pop("host", ""),
        "PORT": parameters.pop("port", ""),
        "CONN_MAX_AGE": None,
        "DISABLE_SERVER_SIDE_CURSORS": True,  # they outlive a transaction, which poolers break
        "OPTIONS": {"connect_timeout": CONNECT_S, **TCP_TIMEOUTS, **parameters},
    }
