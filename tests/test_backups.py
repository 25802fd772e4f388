"""The manual's backup and restore succeed completely, or fail and change nothing."""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.support.local_servers import PostgresServer
from tests.support.serving import ROOT

pytestmark = pytest.mark.slow

MANUAL = (ROOT / "docs/deployment.md").read_text("utf-8")
TABLES = """
    CREATE TABLE django_migrations (name text);
    CREATE TABLE playground_room (code text PRIMARY KEY);
    CREATE TABLE playground_shortlink (id text PRIMARY KEY);
    INSERT INTO playground_shortlink VALUES ('first');
"""
ADD_LINK = "INSERT INTO playground_shortlink VALUES ('second')"
DOCKER = """#!/bin/sh
[ "$1 $2 $3 $4" = "compose exec -T postgres" ] || exit 2
shift 4
exec "$@"
"""


@dataclass(frozen=True)
class Operator:
    """Types commands in a folder that is like a checkout with a database."""

    kind: str
    folder: Path
    variables: dict[str, str]

    def shell(self, line: str, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            ["sh", "-c", line, "sh", *arguments],
            cwd=self.folder, env=self.variables, capture_output=True, text=True, check=False,
        )  # fmt: skip

    def command(self, action: str) -> str:
        """Return the line of the manual for this action and this kind of database."""
        start = rf"deploy/database.sh {action} \S*{self.kind}"
        if self.kind == "DATABASE_URL":
            start = f"parley {action} "
        [line] = re.findall(rf"(?m)^{start}[^#\n]*", MANUAL)
        return str(line)

    def succeeds(self, action: str) -> bool:
        return self.shell(self.command(action)).returncode == 0

    def sql(self, statements: str) -> list[str]:
        client = "sqlite3 var/parley.sqlite3" if self.kind == "sqlite" else "psql -XAt parley -c"
        done = self.shell(f'{client} "$1"', statements)
        assert done.returncode == 0, done.stderr
        return done.stdout.split()

    def links(self) -> list[str]:
        return self.sql("SELECT id FROM playground_shortlink ORDER BY id")

    @property
    def backup(self) -> Path:
        return self.folder / self.command("backup").split()[-1]


@pytest.fixture(scope="module")
def server() -> Iterator[PostgresServer]:
    made = PostgresServer()
    made.run("createuser", "-h", made.folder, "-U", "postgres", "parley")
    made.run("createdb", "-h", made.folder, "-U", "postgres", "-O", "parley", "parley")
    yield made
    made.stop()


@pytest.fixture(params=["DATABASE_URL", "docker", "sqlite"])
def operator(request: pytest.FixtureRequest, server: PostgresServer, tmp_path: Path) -> Operator:
    """An operator who has backed up one short link, after which a second was added."""
    folder = tmp_path / "the school's server"
    shutil.copytree(ROOT / "deploy", folder / "deploy")
    (folder / "var").mkdir()
    (tmp_path / "docker").write_text(DOCKER, "utf-8")
    (tmp_path / "docker").chmod(0o755)
    variables = {
        "PATH": f"{tmp_path}:{Path(sys.executable).parent}:{os.environ['PATH']}",
        "PYTHONPATH": str(ROOT),
        "PGHOST": str(server.folder),
        "PGUSER": "parley",
        "DATABASE_URL": "postgres:///parley",
    }
    made = Operator(request.param, folder, variables)
    reset = "PRAGMA journal_mode=WAL;" if made.kind == "sqlite" else "DROP OWNED BY parley;"
    made.sql(reset + TABLES)
    assert made.succeeds("backup")
    made.sql(ADD_LINK)
    return made


@pytest.mark.soak
def test_a_backup_is_restored_also_after_an_update_has_added_a_table(operator: Operator):
    later_table = "CREATE TABLE playground_later (room text REFERENCES playground_room)"
    operator.sql(later_table)
    assert operator.succeeds("restore")
    assert operator.links() == ["first"]
    operator.sql(later_table)  # the update can be made again


@pytest.mark.soak
def test_a_cut_or_wrong_file_is_refused(operator: Operator):
    whole = operator.backup.read_bytes()
    ends = [*range(0, len(whole) - 200, len(whole) // 7), len(whole) - 200]
    of_another_program = whole.replace(b"playground_", b"playgarden_")
    for content in [*(whole[:end] for end in ends), b"SELECT 1;\n", of_another_program]:
        operator.backup.write_bytes(content)
        assert not operator.succeeds("restore"), len(content)
    operator.backup.unlink()
    assert not operator.succeeds("restore")
    assert operator.links() == ["first", "second"]


@pytest.mark.soak
def test_a_failed_backup_keeps_the_earlier_one(operator: Operator):
    earlier, files = operator.backup.read_bytes(), set(operator.folder.iterdir())
    operator.sql("DROP TABLE playground_room")
    assert not operator.succeeds("backup")
    (operator.folder / "var/parley.sqlite3").unlink(missing_ok=True)
    operator.variables["PGHOST"] = str(operator.folder)  # no server listens there
    assert not operator.succeeds("backup")
    assert operator.backup.read_bytes() == earlier
    assert set(operator.folder.iterdir()) == files


def test_a_new_backup_replaces_the_earlier_one(operator: Operator):
    assert operator.succeeds("backup")
    operator.sql("DELETE FROM playground_shortlink")
    assert operator.succeeds("restore")
    assert operator.links() == ["first", "second"]


@pytest.mark.soak
@pytest.mark.parametrize("operator", ["DATABASE_URL"], indirect=True)
def test_a_dump_with_an_error_or_without_rows_is_refused(operator: Operator):
    operator.backup.write_bytes(operator.backup.read_bytes().replace(b"first\n", b"same\nsame\n"))
    assert not operator.succeeds("restore")
    for option in ("--schema-only", "--create"):
        assert operator.shell(f"pg_dump --clean {option} parley > parley.sql").returncode == 0
        assert not operator.succeeds("restore")
    assert operator.links() == ["first", "second"]


@pytest.mark.parametrize("operator", ["docker"], indirect=True)
def test_a_restore_whose_input_is_interrupted_changes_nothing(operator: Operator):
    interrupted = DOCKER.replace('exec "$@"', "sed '/^COPY/,$d' | \"$@\"")
    (operator.folder.parent / "docker").write_text(interrupted, "utf-8")
    assert not operator.succeeds("restore")
    assert operator.links() == ["first", "second"]


@pytest.mark.parametrize("operator", ["DATABASE_URL"], indirect=True)
def test_a_dump_made_by_the_manual_of_an_earlier_release_is_restored(operator: Operator):
    operator.shell('pg_dump --clean --if-exists "$DATABASE_URL" > parley.sql')
    operator.sql("DELETE FROM playground_shortlink")
    assert operator.succeeds("restore")
    assert operator.links() == ["first", "second"]


@pytest.mark.soak
@pytest.mark.parametrize("operator", ["DATABASE_URL"], indirect=True)
def test_a_backup_of_links_only_adds_the_missing_ones(operator: Operator):
    operator.shell(operator.command("backup").replace(" backup ", " backup-links ", 1))
    operator.sql("UPDATE playground_shortlink SET id = 'third' WHERE id = 'second'")
    assert operator.succeeds("restore")
    assert operator.links() == ["first", "second", "third"]


@pytest.mark.parametrize(
    "wrapping",
    [
        "mkdir disk; mv $1 disk/real; ln -s real disk/link; ln -s disk/link $1; COMMAND",
        # Without a writer, the reader would wait for ever.
        "mkdir disk; rm $1; mkfifo $1; timeout 60 cat $1 > disk/real & COMMAND && wait",
        # This is how Linux defines /dev/stdout.
        "mkdir disk; ln -sf /proc/self/fd/1 $1; COMMAND | cat > disk/real",
        "mkdir disk; ln -sf /proc/self/fd/1 $1; COMMAND > disk/real",
    ],
    ids=["links", "pipe", "piped output", "redirected output"],
)
@pytest.mark.soak
def test_a_backup_is_written_through_links_and_into_pipes(operator: Operator, wrapping: str):
    line = wrapping.replace("COMMAND", operator.command("backup"))
    done = operator.shell(line, operator.backup.name)
    assert done.returncode == 0, done.stderr
    assert operator.backup.is_symlink() or operator.backup.is_fifo()
    assert b"Wrote" not in (operator.folder / "disk/real").read_bytes()
    (operator.folder / "disk/real").replace(operator.backup)
    operator.sql("DELETE FROM playground_shortlink")
    assert operator.succeeds("restore")
    assert operator.links() == ["first", "second"]


@pytest.mark.soak
def test_a_failed_backup_ends_its_pipe_without_a_byte(operator: Operator):
    operator.sql("DROP TABLE playground_room")
    line = f"rm $1; mkfifo $1; {operator.command('backup')} & timeout 60 cat $1 && wait $!"
    done = operator.shell(line, operator.backup.name)
    assert (done.returncode, done.stdout) == (1, "")


@pytest.mark.soak
def test_a_restore_that_the_database_rejects_exits_with_1(operator: Operator):
    operator.backup.write_bytes(b"\xef\xbb\xbf" + operator.backup.read_bytes())
    assert operator.shell(operator.command("restore")).returncode == 1
