"""Runs the commands for backups, and starts a PostgreSQL whose roles need their passwords."""

import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psycopg

from tests.support.local_servers import PostgresServer
from tests.support.serving import ROOT

PASSWORD = "Sec@r/et 4711"
TYPED_PASSWORD = "Sec%40r%2Fet%204711"


def script(*arguments: str | Path, folder: Path, **variables: str):
    return _run([ROOT / "deploy/database.sh", *arguments], folder, variables)


def parley(action: str, url: str, *arguments: str | Path, folder: Path, **variables: str):
    """Run `parley ACTION ARGUMENTS` with this DATABASE_URL."""
    variables |= {"DATABASE_URL": url, "PYTHONPATH": str(ROOT)}
    return _run([sys.executable, "-m", "playground", action, *arguments], folder, variables)


def succeed(action: str, url: str, file: str | Path, *, folder: Path, **variables: str) -> None:
    done = parley(action, url, file, folder=folder, **variables)
    assert done.returncode == 0, done.stderr


def _run(command: list[str | Path], folder: Path, variables: dict[str, str]):
    return subprocess.run(
        command, cwd=folder, env={"PATH": os.environ["PATH"], **variables},
        stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace", check=False,
        start_new_session=True,
    )  # fmt: skip


@dataclass(frozen=True)
class Account:
    """A role and the database that it uses."""

    socket: Path
    role: str
    name: str

    @property
    def url(self) -> str:
        return f"postgres://{self.role}:{TYPED_PASSWORD}@/{self.name}?host={self.socket}"

    def sql(self, statements: str, *values: object) -> list[tuple[Any, ...]]:
        login = {"host": str(self.socket), "user": self.role, "password": PASSWORD}
        with psycopg.connect(dbname=self.name, autocommit=True, **login) as connection:
            cursor = connection.execute(statements, values or None)
            return cursor.fetchall() if cursor.description else []


class PasswordServer(PostgresServer):
    """A PostgreSQL that trusts only its administrator."""

    def start(self) -> None:
        rules = "local all postgres trust\nlocal all all scram-sha-256\n"
        (self.data / "pg_hba.conf").write_text(rules, "ascii")
        super().start()

    def administrator(self, name: str = "postgres") -> Account:
        return Account(self.folder, "postgres", name)

    def account(self, name: str) -> Account:
        """Create a role without special rights, and an empty database that it owns."""
        self.made += 1
        made = Account(self.folder, f"{name}{self.made}", f"of_{name}{self.made}")
        self.administrator().sql(f"CREATE ROLE {made.role} LOGIN PASSWORD '{PASSWORD}'")
        self.administrator().sql(f"CREATE DATABASE {made.name} OWNER {made.role}")
        return made
