"""`parley backup` and `parley restore` read DATABASE_URL, and keep its password secret.

A recorder takes the place of pg_dump and psql, so nothing connects to these addresses.
"""

import os
import socket
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from psycopg.conninfo import conninfo_to_dict

from tests.support.database_script import parley, script, succeed

pytestmark = pytest.mark.slow

RECORDER = """#!/bin/sh
service=$(cat "${PGSERVICEFILE:-/dev/null}")
printf '%s\\0' "$PGPASSWORD" "$service" "$(tr '\\0' ' ' </proc/$PPID/cmdline)" "$@" >record
exit 1
"""
DUMP = "-- Data for Name: playground_shortlink;\n-- PostgreSQL database dump complete\n"


@pytest.fixture
def path(tmp_path: Path) -> str:
    """A PATH that has the recorder."""
    for name in ("pg_dump", "psql"):
        (tmp_path / name).write_text(RECORDER, "ascii")
        (tmp_path / name).chmod(0o755)
    (tmp_path / "file").write_text(DUMP, "ascii")
    return f"{tmp_path}:{os.environ['PATH']}"


@pytest.mark.parametrize("action", ["backup", "restore"])
def test_the_client_gets_the_address_and_no_process_shows_a_secret(tmp_path, path, action: str):
    url = "postgres://u:Sec%40'$x%0A@h:1,[::1]:2/my%20db?sslpassword=Sec%20b&options=-c%20a%3Db"
    assert parley(action, url, "file", folder=tmp_path, PATH=path).returncode == 1
    record = (tmp_path / "record").read_text("utf-8")
    password, service, caller, *arguments = record.split("\0")[:-1]
    secrets = {"password": password, "sslpassword": service.removeprefix("[parley]\nsslpassword=")}
    assert conninfo_to_dict(arguments[-1]) | secrets == conninfo_to_dict(url)
    assert "database.sh" in caller and "Sec" not in " ".join([caller, *arguments])


@pytest.mark.soak
@pytest.mark.parametrize(
    ("url", "words", "reason"),
    [
        ("postgres://u:a@Sec@h/db", ["file"], "%40"),
        ("postgres://h/db?service=a&sslpassword=Sec", ["file"], "only one service"),
        ("", ["file"], "is empty"),
        ("docker", ["file"], "must look like"),
        ("sqlite:///:memory:", ["file"], "no plain file"),
        ("sqlite:///file:rooms%3Fmode=rwc", ["file"], "no plain file"),
        ("postgres://h/db", ["postgres://u:Sec@h/db"], "FILE looks like an address"),
        ("postgres://h/db", ["postgres://u:Sec@h/db", "file"], "belongs in the variable"),
        ("postgres://h/db", ["file", "postgres://u:Sec@h/db"], "belongs in the variable"),
    ],
)
def test_a_refusal_is_one_line_without_the_password(tmp_path, path, url, words, reason):
    done = parley("backup", url, *words, folder=tmp_path, PATH=path)
    assert done.returncode == 2 and not done.stdout and not (tmp_path / "record").exists()
    assert reason in done.stderr and done.stderr.count("\n") == 1 and "Sec" not in done.stderr


@pytest.mark.parametrize("action", ["backup", "backup-links", "restore"])
@pytest.mark.parametrize(
    "database", ["DATABASE_URL", "postgres://u:Sec@h/db", "sqlite:/rooms", "host=h password=Sec"]
)
def test_the_script_names_the_command_for_an_address(tmp_path: Path, action: str, database: str):
    done = script(action, database, "file", folder=tmp_path)
    assert done.returncode == 2
    assert f"parley {action} FILE" in done.stderr and "Sec" not in done.stderr
    assert not list(tmp_path.iterdir())


@pytest.mark.soak
@pytest.mark.parametrize(
    ("url", "name"), [("sqlite:///docker", "docker"), ("sqlite:///{}/a:b@c%20d?x", "a:b@c d")]
)
def test_an_address_of_sqlite_names_its_file(tmp_path: Path, url: str, name: str):
    with closing(sqlite3.connect(tmp_path / "file")) as backup:
        backup.execute("CREATE TABLE playground_room AS SELECT 'kept'")
    succeed("restore", url.format(tmp_path), "file", folder=tmp_path)
    succeed("backup", url.format(tmp_path), "again", folder=tmp_path)
    for one in (name, "again"):
        with closing(sqlite3.connect(tmp_path / one)) as opened:
            assert opened.execute("SELECT * FROM playground_room").fetchall() == [("kept",)]


@pytest.fixture
def rooms(tmp_path: Path) -> Path:
    with closing(sqlite3.connect(tmp_path / "rooms")) as database:
        database.execute("CREATE TABLE playground_room AS SELECT 'kept'")
    return tmp_path / "rooms"


def test_a_backup_renews_the_file_behind_a_link(tmp_path: Path, rooms: Path):
    (tmp_path / "real").write_text("old", "ascii")
    (tmp_path / "latest").symlink_to("real")
    assert script("backup", rooms, "latest", folder=tmp_path).returncode == 0
    assert (tmp_path / "latest").is_symlink()
    assert b"kept" in (tmp_path / "real").read_bytes()


@pytest.mark.parametrize("target", ["missing", "latest", "rooms", "in-use", "socket", "."])
def test_a_link_to_what_cannot_hold_a_backup_is_refused(tmp_path, rooms, monkeypatch, target: str):
    monkeypatch.chdir(tmp_path)  # a socket's path must be short
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind("socket")
    for name in ("in-use", "in-use-wal"):
        Path(name).write_text("data", "ascii")
    Path("latest").symlink_to(target)
    done = script("backup", rooms, "latest", folder=tmp_path)
    assert (done.returncode, done.stderr.count("\n")) == (2, 1)
    assert Path("latest").is_symlink() and Path("in-use").read_text("ascii") == "data"


def test_a_missing_program_exits_with_1(tmp_path: Path, path: str):
    (tmp_path / "pg_dump").write_text("#!/bin/sh\nexit 127\n", "ascii")
    assert (
        script("backup", "--libpq", "new", folder=tmp_path, PATH=path, LIBPQ_CONNINFO="").returncode
        == 1
    )
