"""`parley backup`, `backup-links` and `restore`, for the database in DATABASE_URL.

They read the address as the server does, and leave the work to deploy/database.sh, which must also
run where there is no Python. No password becomes an argument, because all users can read those.
"""

from __future__ import annotations

import os
import signal
import sys
from argparse import ArgumentParser
from collections.abc import Sequence
from pathlib import Path
from typing import Final, NoReturn

from django.core.exceptions import ImproperlyConfigured

from playground.infrastructure.config.database import postgres_parameters, sqlite_file
from playground.infrastructure.config.environment import database_url
from playground.infrastructure.config.folders import folders

SCRIPT: Final = folders().files / "deploy/database.sh"
SERVICE_SECRETS: Final = {
    "oauth_client_secret",
    "scram_client_key",
    "scram_server_key",
    "sslpassword",
}
"""libpq has no variables for these, so they reach it in a service file"""


def main(action: str, purpose: str, words: Sequence[str], program: str) -> NoReturn:
    """Become the script, which thereby gets the signals and gives the exit status."""
    parser = ArgumentParser(
        prog=f"{program} {action}",
        description=f"This command {purpose}. It succeeds completely, or changes nothing.",
        allow_abbrev=False,
    )
    parser.add_argument("file", metavar="FILE", help="the backup")
    options, others = parser.parse_known_args(words)
    try:
        if others:  # argparse would quote them, and one may be an address
            _refuse("Give only FILE. The address belongs in the variable DATABASE_URL.")
        if sys.platform == "win32" or not SCRIPT.is_file():
            _refuse("This does not run on Windows or in the image. See “Backups” in the manual.")
        database, variables = _for_the_script(database_url())
    except ImproperlyConfigured as wrong:
        parser.exit(2, f"{parser.prog}: {wrong}\n")
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)  # Python ignores it, and so would the script
    command = ["sh", str(SCRIPT), action, database, options.file]
    os.execve("/bin/sh", command, os.environ | variables)  # noqa: S606 - the words stay separate


def _for_the_script(url: str) -> tuple[str, dict[str, str]]:
    """The script's argument DATABASE, and its variables. Raises ImproperlyConfigured."""
    if not url:  # the server's default would let a job back up another database unnoticed
        _refuse("The variable DATABASE_URL is empty, or not exported.")
    name = sqlite_file(url)
    if name == ":memory:" or name.startswith("file:"):  # SQLite gives these another meaning
        _refuse("DATABASE_URL names no plain file. Give the file's path to deploy/database.sh.")
    if name:
        return str(Path(name).absolute()), {}
    return "--libpq", _libpq_variables(postgres_parameters(url))


def _libpq_variables(parameters: dict[str, str]) -> dict[str, str]:
    from psycopg.conninfo import make_conninfo  # noqa: PLC0415 - only PostgreSQL needs the package

    secrets = sorted(SERVICE_SECRETS & set(parameters))
    if secrets and (parameters.get("service") or os.environ.get("PGSERVICE")):
        _refuse(f"libpq reads only one service, so move {secrets[0]} from DATABASE_URL into yours.")
    public = {name: parameters[name] for name in parameters.keys() - {"password", *secrets}}
    return {
        "LIBPQ_CONNINFO": make_conninfo("", **public),
        "LIBPQ_SERVICE": "".join(f"{name}={parameters[name]}\n" for name in secrets),
        **({"PGPASSWORD": parameters["password"]} if parameters.get("password") else {}),
    }


def _refuse(reason: str) -> NoReturn:
    raise ImproperlyConfigured(reason)
