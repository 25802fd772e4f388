"""An nginx, a Redis and a PostgreSQL for the tests, which kill, freeze and restart them.

If a program is not installed the test fails and says how to install it; it is never skipped.
"""

import os
import shutil
import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.parse import urlsplit

from playground.infrastructure.transport.listening import listen_at
from scripts import local_servers
from tests.support.child_processes import children_of


@contextmanager
def nginx(*worker_ports: int) -> Iterator[str]:
    """nginx with the deployment's configuration in front of two workers; its URL."""
    folder = local_servers.short_folder()
    with listen_at("127.0.0.1", 0) as free:
        port = free.getsockname()[1]
    workers = [f"127.0.0.1:{one}" for one in worker_ports]
    with subprocess.Popen(local_servers.nginx(folder, f"127.0.0.1:{port}", workers)) as process:
        try:
            local_servers.wait_for((folder / "nginx.pid").exists, "nginx")
            yield f"http://127.0.0.1:{port}/"
        finally:
            process.terminate()
    shutil.rmtree(folder)


@contextmanager
def pgbouncer(postgres: PostgresServer, *settings: str) -> Iterator[str]:
    """PgBouncer with its default settings and these, before a new database; its URL there."""
    name = urlsplit(postgres.database()).path[1:]
    folder = postgres.folder / name
    folder.mkdir()
    local_servers.give(folder)
    (folder / "users").write_text(f'"{local_servers.OWNER}" ""\n', "utf-8")
    lines = ["[databases]", f"{name} = host={postgres.folder}", "[pgbouncer]", *settings]
    lines += [f"unix_socket_dir = {folder}", "auth_type = trust", f"auth_file = {folder}/users"]
    (folder / "pgbouncer.ini").write_text("\n".join([*lines, ""]), "utf-8")
    user = ["-u", local_servers.OWNER] if os.geteuid() == 0 else []
    command = [local_servers.program("pgbouncer"), "-q", *user, str(folder / "pgbouncer.ini")]
    with subprocess.Popen(command) as process:
        try:
            local_servers.wait_for((folder / ".s.PGSQL.6432").exists, "pgbouncer")
            yield f"{local_servers.postgres_url(folder, name)}&port=6432"
        finally:
            process.kill()


class RedisServer:
    """One redis-server on a socket file; `kill` and `start` again keep the address."""

    def __init__(self) -> None:
        self.folder = local_servers.short_folder()
        self.url = f"unix://{self.folder}/r.sock"
        self.start()

    def start(self) -> None:
        path = self.folder / "r.sock"
        path.unlink(missing_ok=True)
        self.process = subprocess.Popen(
            local_servers.redis(self.folder), stdout=subprocess.DEVNULL, stdin=subprocess.DEVNULL
        )
        local_servers.wait_for(path.exists, "redis-server")

    def kill(self) -> None:
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()

    def freeze(self, frozen: bool) -> None:
        """It stands still, or goes on: it takes what it is sent and answers nothing."""
        self.process.send_signal(signal.SIGSTOP if frozen else signal.SIGCONT)

    def stop(self) -> None:
        self.kill()
        shutil.rmtree(self.folder, ignore_errors=True)


class PostgresServer:
    """One PostgreSQL of its own."""

    def __init__(self) -> None:
        local_servers.program("initdb")  # without PostgreSQL, its user is missing too
        self.folder = local_servers.short_folder()
        local_servers.give(self.folder)
        self.data = self.folder / "data"
        self.run(*local_servers.initdb(self.data))
        self.made = 0
        self.start()

    def start(self) -> None:
        options = f"-k {self.folder} -c listen_addresses= -c fsync=off -c max_connections=200"
        log = self.folder / "log"
        self.run("pg_ctl", "-D", self.data, "-o", options, "-l", log, "-w", "start")

    def halt(self) -> None:
        """At once, as when the machine goes."""
        self.run("pg_ctl", "-D", self.data, "-m", "immediate", "-w", "stop")

    def stop(self) -> None:
        self.halt()
        shutil.rmtree(self.folder, ignore_errors=True)

    def database(self, like: str = "/template1") -> str:
        """The URL of a new database: empty, or a copy of what is at the URL `like`."""
        self.made += 1
        name = f"room{self.made}"
        self.run(
            "createdb", "-h", self.folder, "-U", "postgres", "-T", urlsplit(like).path[1:], name
        )
        return local_servers.postgres_url(self.folder, name)

    def freeze(self, frozen: bool) -> None:
        """All its processes stand still, or go on: it accepts connections and answers nothing."""
        head = int((self.data / "postmaster.pid").read_text("ascii").split()[0])
        wanted = signal.SIGSTOP if frozen else signal.SIGCONT
        os.kill(head, wanted)
        for child in children_of(head):
            with suppress(ProcessLookupError):
                os.kill(child, wanted)

    def run(self, name: str, *arguments: str | Path) -> None:
        command = [local_servers.program(name), *map(str, arguments)]
        local_servers.run_as_owner(command, self.folder.parent / f"{self.folder.name}.out")
