"""A backup is restored under another role, into another database, or into a new file."""

import sqlite3
import subprocess
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.database_script import PASSWORD, Account, PasswordServer, parley, script, succeed

pytestmark = pytest.mark.slow

TABLES = """
    CREATE TABLE django_migrations (name text);
    CREATE TABLE playground_room (code text PRIMARY KEY);
    CREATE TABLE playground_shortlink (id text PRIMARY KEY);
    INSERT INTO playground_shortlink VALUES ('first');
"""
LINKS = "SELECT id FROM playground_shortlink"
OWNERS = "SELECT DISTINCT tableowner FROM pg_tables WHERE schemaname = 'public'"
LIKE_STATEMENTS = (
    "ALTER TABLE public.playground_room OWNER TO alice;",
    "GRANT ALL ON TABLE public.playground_room TO alice;",
    "SET transaction_timeout = 0;",
    "COPY public.playground_room (code) FROM stdin;",
    "it's\nREVOKE ALL ON SCHEMA public FROM PUBLIC;\n\\.\n-- \"\nGRANT a TO b;\né",
    "\\.",
)


@pytest.fixture(scope="module")
def server() -> Iterator[PasswordServer]:
    made = PasswordServer()
    yield made
    made.stop()


@pytest.fixture
def alice(server: PasswordServer) -> Account:
    made = server.account("alice")
    made.sql(TABLES)
    return made


@pytest.fixture
def bob(server: PasswordServer) -> Account:
    return server.account("bob")


def dump(account: Account, file: Path, *options: str) -> None:
    """Write a backup with pg_dump itself, which names owners and privileges."""
    place = ["-h", account.socket, "-U", "postgres", account.name]
    subprocess.run(["pg_dump", "--clean", "--if-exists", "-f", file, *options, *place], check=True)


@pytest.mark.parametrize(
    "query", ["", "&options=-c%20statement_timeout%3D9000", "&sslpassword=a%20b"]
)
def test_a_backup_of_one_role_is_restored_under_another(alice, bob, tmp_path: Path, query: str):
    succeed("backup", alice.url + query, "file", folder=tmp_path)
    assert alice.role not in (tmp_path / "file").read_text("utf-8")
    succeed("restore", bob.url + query, "file", folder=tmp_path)
    assert (bob.sql(LINKS), bob.sql(OWNERS)) == ([("first",)], [(bob.role,)])


def test_a_wrong_password_is_refused_and_not_printed(alice: Account, tmp_path: Path):
    done = parley("backup", alice.url.replace("4711@", "4712@"), "file", folder=tmp_path)
    assert done.returncode and "password authentication failed" in done.stderr
    assert "Sec" not in done.stderr and "4712" not in done.stderr


@pytest.mark.soak
def test_the_password_may_be_in_the_variable_of_libpq(alice: Account, tmp_path: Path):
    url = f"postgres://{alice.role}@/{alice.name}?host={alice.socket}"
    succeed("backup", url, "file", folder=tmp_path, PGPASSWORD=PASSWORD)


@pytest.mark.soak
@pytest.mark.parametrize("options", [[], ["--inserts"], ["--use-set-session-authorization"]])
def test_owners_and_privileges_are_skipped_and_rows_like_them_are_kept(
    server: PasswordServer, alice: Account, bob: Account, tmp_path: Path, options: list[str]
):
    reader = f'"the school\'s reader of {alice.role}"'
    body = "\nGRANT SELECT ON playground_room TO PUBLIC; -- it's\nGRANT a TO b;\n"
    server.administrator(alice.name).sql(f"""
        CREATE ROLE {reader};
        GRANT SELECT ON playground_room TO {reader};
        ALTER TABLE django_migrations OWNER TO {reader};
        ALTER SCHEMA public OWNER TO {alice.role};
        COMMENT ON SCHEMA public IS 'two\nlines';
        REVOKE ALL ON SCHEMA public FROM PUBLIC;
        ALTER DEFAULT PRIVILEGES FOR ROLE {alice.role} GRANT SELECT ON TABLES TO {reader};
        CREATE FUNCTION share() RETURNS void LANGUAGE sql AS $${body}$$;
    """)
    for text in LIKE_STATEMENTS:
        alice.sql("INSERT INTO playground_shortlink VALUES (%s)", text)
    server.administrator(bob.name).sql(
        f"ALTER SCHEMA public OWNER TO postgres; GRANT ALL ON SCHEMA public TO {bob.role}"
    )
    dump(alice, tmp_path / "file", *options)
    succeed("restore", bob.url, "file", folder=tmp_path)
    assert set(bob.sql(LINKS)) == {(one,) for one in ("first", *LIKE_STATEMENTS)}
    assert bob.sql("SELECT prosrc FROM pg_proc WHERE proname = 'share'") == [(body,)]
    assert bob.sql(OWNERS) == [(bob.role,)]

    succeed("backup-links", alice.url, "file", folder=tmp_path)
    bob.sql("DELETE FROM playground_shortlink")
    succeed("restore", bob.url, "file", folder=tmp_path)
    assert set(bob.sql(LINKS)) == set(alice.sql(LINKS))


@pytest.mark.soak
def test_settings_that_only_the_first_server_has_are_skipped(alice, bob, tmp_path: Path):
    file = tmp_path / "file"
    dump(alice, file)
    settings = "SET transaction_timeout = 0;\nSET default_tablespace = fast_disk;"
    text = file.read_text("utf-8")
    assert "SET default_tablespace = '';" in text
    file.write_text(text.replace("SET default_tablespace = '';", settings), "utf-8")
    succeed("restore", bob.url, file, folder=tmp_path)
    assert bob.sql(LINKS) == [("first",)]


@pytest.mark.soak
def test_an_administrator_restores_the_tables_for_parleys_role(server, alice, bob, tmp_path: Path):
    succeed("backup", alice.url, "file", folder=tmp_path)
    server.administrator().sql(f"ALTER DATABASE {alice.name} OWNER TO postgres")
    for account in (alice, bob):  # the owner of the tables, and that of an empty database
        succeed("restore", server.administrator(account.name).url, "file", folder=tmp_path)
        assert (account.sql(LINKS), account.sql(OWNERS)) == ([("first",)], [(account.role,)])


@pytest.mark.soak
def test_the_role_in_the_options_reads_and_owns_the_tables(server, alice, bob, tmp_path: Path):
    login = server.account("login")
    server.administrator().sql(
        f"ALTER ROLE {login.role} NOINHERIT; GRANT {alice.role}, {bob.role} TO {login.role}"
    )
    for action, account in (("backup", alice), ("restore", bob)):
        url = f"{replace(account, role=login.role).url}&options=-c%20role%3D{account.role}"
        succeed(action, url, "file", folder=tmp_path)
    assert (bob.sql(LINKS), bob.sql(OWNERS)) == ([("first",)], [(bob.role,)])


@pytest.mark.soak
def test_tables_are_restored_only_where_parley_finds_them(alice, bob, tmp_path: Path):
    in_school = f"{bob.url}&options=-c%20search_path%3Dschool"
    bob.sql(f"CREATE SCHEMA school; SET search_path = school; {TABLES}")
    succeed("backup", alice.url, "file", folder=tmp_path)
    assert "search_path" in parley("restore", in_school, "file", folder=tmp_path).stderr
    assert bob.sql(OWNERS) == []
    succeed("backup", in_school, "file", folder=tmp_path)
    bob.sql("DELETE FROM school.playground_shortlink")
    succeed("restore", in_school, "file", folder=tmp_path)
    assert bob.sql("TABLE school.playground_shortlink") == [("first",)]


@pytest.mark.parametrize("path", ["parley.sqlite", "new/var/parley.sqlite3"])
def test_a_restore_says_when_it_has_created_a_file(tmp_path: Path, path: str):
    with closing(sqlite3.connect(tmp_path / "file")) as backup:
        backup.executescript(TABLES)
    said = script("restore", path, "file", folder=tmp_path).stdout
    assert f"Created a new database: {tmp_path / path}\n" in said
    with closing(sqlite3.connect(tmp_path / path)) as restored:
        assert restored.execute(LINKS).fetchall() == [("first",)]
    assert script("restore", path, "file", folder=tmp_path).stdout.startswith("Restored ")


def test_a_refused_restore_creates_nothing(tmp_path: Path):
    (tmp_path / "file").write_text("no database", "ascii")
    assert script("restore", "var/parley.sqlite3", "file", folder=tmp_path).returncode
    assert parley("restore", "sqlite:///var/parley.sqlite3", "file", folder=tmp_path).returncode
    assert [one.name for one in tmp_path.iterdir()] == ["file"]
