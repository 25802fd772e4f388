"""DATABASE_URL and REDIS_URL: what they mean, and how a wrong one is refused."""

import asyncio
import subprocess
import sys
from pathlib import Path
from urllib.parse import quote

import psycopg
import pytest
from django.core.exceptions import ImproperlyConfigured

from playground.infrastructure.config import redis_client
from playground.infrastructure.config.database import database
from tests.support.local_servers import PostgresServer, RedisServer
from tests.support.serving import ROOT, environment

UNUSED = Path("unused")
SECRETS = ("Sec", "ret", "4711")


def read(url: str) -> dict[str, object]:
    found = database(url, UNUSED)
    return found | found["OPTIONS"]


@pytest.mark.parametrize(
    ("url", "meaning"),
    [
        ("postgres://u:pa#ss@h/db", {"PASSWORD": "pa#ss", "HOST": "h", "NAME": "db"}),
        ("postgres://u:pa?s[s@h/db", {"PASSWORD": "pa?s[s", "HOST": "h"}),
        ("postgres://u:p@h:1,g:2/db", {"HOST": "h,g", "PORT": "1,2"}),
        ("postgres://h/db?user=u&password=a+b", {"USER": "u", "PASSWORD": "a+b"}),
        ("postgres://h/db?options=-c%20a%3Db", {"options": "-c a=b"}),
        ("postgresql://u:a%2Fb@[::1]:5/db", {"PASSWORD": "a/b", "HOST": "::1", "PORT": "5"}),
        ("postgres://u@/db?host=/run/a%40b/c&port=5", {"HOST": "/run/a@b/c", "PORT": "5"}),
        ("postgres://%2Frun/db?connect_timeout=9", {"HOST": "/run", "connect_timeout": "9"}),
        ("postgres://u%40g:a%40b%20100%25@h/db", {"USER": "u@g", "PASSWORD": "a@b 100%"}),
        ("sqlite:///my%20rooms", {"NAME": "my rooms"}),
        ("SQLite:////tmp/rooms?x", {"NAME": "/tmp/rooms"}),
    ],
)
def test_what_the_address_of_a_database_means(url, meaning):
    assert meaning.items() <= read(url).items()


def assert_keeps_the_secret(refusal: BaseException) -> None:
    assert not [one for one in SECRETS if one in str(refusal)]
    assert refusal.__cause__ is None and refusal.__context__ is None


@pytest.mark.parametrize(
    "url",
    [
        *(f"postgres://u:{one}@h/db" for one in ("Sec/ret", "4711/ret", "/ret==", "Sec@ret/ret")),
        *(f"postgres://u:{one}@h/db" for one in ("4711/Sec?ret", "4711/a?Sec=ret", "Sec%ff")),
        *("postgres://u:4711/ret@h", "postgres://u:Sec/db", "postgres://u:Sec@h:70000/db"),
        *("postgres://u:Sec@h", "postgres://u:Sec@[::1/db", "mysql://u:Sec[@h/db", "Sec:ret@h"),
        *(f"postgres://u:{one}@h/db" for one in ("Sec@ret", "Sec@", "@ret", "a@Sec:4711")),
        *(f"postgres://u:{one}@h/db" for one in ("a@b/c?user=ret", "4711/a?host=ret", "Sec ret")),
        *("postgres://u:Sec%@h/db", "postgres://u:Sec\udcff@h/db", "host=h dbname=d password=Sec"),
        *(
            f"postgres://u:Sec@h/db?{one}"
            for one in ("assume_role=a", "options=-c+a=b", "user=a@b")
        ),
        *("sqlite://", "sqlite://u:Sec[@h/db"),
    ],
)
def test_a_wrong_address_of_a_database_is_refused_without_its_password(url):
    with pytest.raises(ImproperlyConfigured, match=r"^DATABASE_URL .*%40.*%2F") as refused:
        database(url, UNUSED)
    assert_keeps_the_secret(refused.value)


@pytest.mark.parametrize(
    "url",
    [
        *(f"redis://:{one}@h/0" for one in ("Sec/ret", "4711/ret", "/ret==", "#ret", "Sec[ret")),
        *(f"redis://:{one}@h/0" for one in ("4711?ret", "4711?Sec=ret")),
        *("h:6379", "unix://:Sec/ret@/run/r.sock", "redis://:Sec@h?socket_timeout=ret"),
    ],
)
def test_a_wrong_address_of_redis_is_refused_without_its_password(url):
    with pytest.raises(ImproperlyConfigured, match=r"^REDIS_URL .*%2F") as refused:
        redis_client.checked_redis_url(url)
    assert_keeps_the_secret(refused.value)


@pytest.mark.parametrize(
    "url",
    [
        *("", "redis://h", "redis://:a@b@h:1/2", "redis://h:1/0?password=a@b/c"),
        *("rediss://u:a%2Fb@h?ssl_cert_reqs=none&max_connections=9", "unix:///run/a@b/r?db=1"),
    ],
)
def test_addresses_of_redis(url):
    assert redis_client.checked_redis_url(url) == url


@pytest.mark.soak
@pytest.mark.parametrize(
    ("command", "name", "url"),
    [
        ("playground --no-browser", "REDIS_URL", "localhost:6379"),
        ("playground.server --listen 127.0.0.1:0", "DATABASE_URL", "postgres://u:Sec/ret@/db"),
        ("playground --no-browser", "DATABASE_URL", "postgres://u:a@Sec@/db"),
        ("playground.lab.worker", "REDIS_URL", "unix://:Sec/ret@/none"),
    ],
)
def test_each_program_refuses_in_one_line_before_it_starts(command, name, url, tmp_path):
    variables = {"DATABASE_URL": f"sqlite:///{tmp_path}/db", name: url}
    done = subprocess.run(
        [sys.executable, "-m", *command.split()], cwd=ROOT, env=environment(tmp_path, **variables),
        capture_output=True, text=True, check=False, timeout=60,
    )  # fmt: skip
    status = 2 if command.startswith("playground ") else 1  # `parley`, or a worker
    assert (done.returncode, done.stdout, done.stderr.count("\n")) == (status, "", 1)
    assert done.stderr.startswith(f"Parley cannot start: {name} ") and "Sec" not in done.stderr


SHOW = """
from django.db import connection
with connection.cursor() as cursor:
    cursor.execute("SELECT user, current_setting('search_path'), current_setting(%s)", [name])
    print(*cursor.fetchone())
"""


@pytest.mark.soak
def test_postgresql_gets_the_password_and_both_sets_of_options(tmp_path):
    server = PostgresServer()
    try:
        with psycopg.connect(server.database(), autocommit=True) as owner:
            owner.execute("CREATE USER u PASSWORD 'a#b?c+d@e/f'")
        (server.data / "pg_hba.conf").write_text("local all all scram-sha-256\n")
        server.halt()
        server.start()
        folder = quote(str(server.folder), safe="")
        hosts = f"{folder}:1,{folder}:5432"  # only the second has a socket file
        url = f"postgres://u:a#b?c+d%40e%2Ff@{hosts}/room1?options=-c%20search_path%3Dparley"
        code = f"name = 'statement_timeout'{SHOW}"
        done = subprocess.run(
            [sys.executable, "manage.py", "shell", "-v0", "-c", code], cwd=ROOT, text=True,
            env=environment(tmp_path, DATABASE_URL=url), capture_output=True, check=False,
        )  # fmt: skip
    finally:
        server.stop()
    assert done.stdout == "u parley 5s\n", done.stderr


@pytest.mark.slow
def test_redis_gets_an_escaped_password():
    async def answers(url: str) -> bool:
        async with redis_client.redis_client(url, 5) as client:
            await client.config_set("requirepass", "a/b#c")
        url = redis_client.checked_redis_url(url.replace("//", "//:a%2Fb%23c@", 1))
        async with redis_client.redis_client(url, 5) as client:
            return await client.ping()

    server = RedisServer()
    try:
        assert asyncio.run(answers(server.url))
    finally:
        server.stop()
