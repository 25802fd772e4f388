"""Runs Parley with several workers on this machine: python scripts/cluster.py [PORT]

It starts PostgreSQL, Redis, two web workers behind nginx, and a lab worker. Whatever ends by itself
is started again. Ctrl+C stops all in an order in which nobody loses anything. On Linux all
processes end with this one, however it ends.
"""

import argparse
import asyncio
import os
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from http.client import HTTPConnection
from pathlib import Path

import local_servers

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))

from playground.infrastructure.transport import listening  # noqa: E402

AGAIN_S = 0.5
"""seconds before what ended is started again"""
START_S = 60.0
"""seconds to come up in"""
PATIENCE_S = 10.0
"""seconds to end in, when told to"""
LAST_LINES_S = 2.0
"""seconds to wait for the output of children that have left the process group"""
WIDTH = 9  # of the names before the lines of a log


@dataclass
class Part:
    """A program that is started again whenever it ends."""

    name: str
    command: list[str]
    end: signal.Signals = signal.SIGTERM
    owner: bool = False
    env: dict[str, str] = field(default_factory=dict)
    process: asyncio.subprocess.Process | None = None
    stopping: bool = False

    async def keep(self) -> None:
        """Run it again and again, until it is stopped."""
        while not self.stopping:
            code = await self.live()
            if not self.stopping:
                say(self.name, f"ended with {code}; it is started again")
                await asyncio.sleep(AGAIN_S)

    async def live(self) -> int:
        """Run it once; its exit status."""
        # Not asyncio's pipe: with it, `wait` also waits for the children that hold it open.
        reading, writing = os.pipe()
        lines = asyncio.StreamReader()
        pipe, _ = await asyncio.get_running_loop().connect_read_pipe(
            lambda: asyncio.StreamReaderProtocol(lines),
            os.fdopen(reading, "rb"),
        )
        relaying = asyncio.create_task(relay(self.name, lines))
        with os.fdopen(writing, "wb") as output:
            self.process = await asyncio.create_subprocess_exec(
                *bound(self.command, self.end, self.owner),
                cwd="/" if self.owner else ROOT,
                env={**os.environ, **self.env},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,  # Ctrl+C is for us alone: we say who ends when
            )
        say(self.name, f"process {self.process.pid}")
        if self.stopping:  # told so while it was being started
            self.process.send_signal(self.end)
        code = await self.process.wait()
        kill_group(self.process.pid)  # its children would keep its port
        await asyncio.wait([relaying], timeout=LAST_LINES_S)
        pipe.close()
        await relaying
        return code

    async def stop(self) -> None:
        """Tell it to end, and kill it if it does not."""
        self.stopping = True
        if self.process is None or self.process.returncode is not None:
            return
        self.process.send_signal(self.end)
        try:
            async with asyncio.timeout(PATIENCE_S):
                await self.process.wait()
        except TimeoutError:
            say(self.name, "does not end; it is killed")
            kill_group(self.process.pid)


async def relay(name: str, lines: asyncio.StreamReader) -> None:
    """Print a program's output until it ends."""
    async for line in lines:
        say(name, line.decode(errors="replace").rstrip())


def kill_group(leader: int) -> None:
    """Kill what is left of a process group."""
    with suppress(ProcessLookupError, PermissionError):  # macOS refuses a group of zombies
        os.killpg(leader, signal.SIGKILL)


def bound(command: list[str], end: signal.Signals, owner: bool) -> list[str]:
    """The command, told by the kernel to end when this process dies, if the system has
    `setpriv`.
    """
    setpriv = shutil.which("setpriv")
    if not setpriv:
        return local_servers.as_owner(command) if owner else command
    user: list[str] = []
    if owner and os.geteuid() == 0:
        user = [f"--reuid={local_servers.OWNER}", f"--regid={local_servers.OWNER}", "--init-groups"]
    return [setpriv, *user, "--pdeathsig", end.name.removeprefix("SIG"), "--", *command]


def say(name: str, line: str) -> None:
    """Print a line of this program's output."""
    print(f"{name:{WIDTH}}| {line}", flush=True)


def free_ports(first: int, number: int) -> list[int]:
    """So many ports from `first` on that are free now."""
    held = [listening.listen(first)]
    while len(held) < number:
        held.append(listening.listen(held[-1].getsockname()[1] + 1))
    ports = [one.getsockname()[1] for one in held]
    for one in held:
        one.close()
    return ports


def cluster(folder: Path, sockets: Path, ports: list[int]) -> list[list[Part]]:
    """The programs in the order in which they start; each group is stopped together."""
    front, *behind = (f"{listening.HOST}:{port}" for port in ports)
    env = {
        "DATABASE_URL": local_servers.postgres_url(sockets),
        "REDIS_URL": f"unix://{sockets}/r.sock",
        "PARLEY_PROXY": listening.HOST,
        "PARLEY_LAB": "workers",
        "PARLEY_STATIC_ARCHIVE": str(folder.resolve() / "static-archive"),
    }
    command = [sys.executable, "-m", "playground.server", "--listen"]
    workers = [
        Part(f"worker{place}", [*command, place_at], env=env)
        for place, place_at in enumerate(behind, 1)
    ]
    workers.append(Part("lab", [sys.executable, "-m", "playground.lab.worker"], env=env))
    fast = signal.SIGINT  # does not wait for those who are connected
    data = local_servers.postgres(sockets, folder / "data")
    kept = [Part("postgres", data, fast, owner=True), Part("redis", local_servers.redis(sockets))]
    return [kept, workers, [Part("nginx", local_servers.nginx(sockets, front, behind))]]


def prepare(folder: Path, sockets: Path) -> None:
    """Create an empty database, the first time."""
    folder.mkdir(parents=True, exist_ok=True)
    data = folder / "data"
    if not (data / "PG_VERSION").exists():
        shutil.rmtree(data, ignore_errors=True)
        data.mkdir()
        local_servers.give(data)
        if subprocess.run(
            local_servers.as_owner(["test", "-r", str(data)]), check=False
        ).returncode:
            raise SystemExit(
                f"{local_servers.OWNER} may not enter {folder}: name another by --folder"
            )
        local_servers.run_as_owner(local_servers.initdb(data), sockets / "initdb.out")
    local_servers.give(sockets)


def migrated(env: dict[str, str]) -> bool:
    """Whether the tables could be made."""
    command = [sys.executable, "manage.py", "migrate", "--noinput", "-v", "0"]
    return not subprocess.run(command, cwd=ROOT, env={**os.environ, **env}, check=False).returncode


async def run(groups: list[list[Part]], sockets: Path, ports: list[int]) -> None:
    """Start everything, wait for the signal to end, and stop everything in reverse order."""
    ending = asyncio.Event()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        asyncio.get_running_loop().add_signal_handler(number, ending.set)
    kept, workers, front = groups
    tasks = begin(kept)
    try:
        ready = (sockets / "r.sock", sockets / ".s.PGSQL.5432")
        await come_up(ending, lambda: all(path.exists() for path in ready), "Redis or PostgreSQL")
        if not await asyncio.to_thread(migrated, workers[0].env) and not ending.is_set():
            raise SystemExit("the database could not be prepared")
        tasks += begin(workers) + begin(front)
        # nginx last: it would avoid a worker that has refused one request for ten seconds.
        await come_up(ending, lambda: all(map(is_ready, reversed(ports))), "a worker")
        if not ending.is_set():
            database = f"DATABASE_URL={shlex.quote(local_servers.postgres_url(sockets))}"
            print(f"{addresses(ports)}\nFor backups and commands: export {database}", flush=True)
        await ending.wait()
    finally:
        for group in reversed(groups):
            await asyncio.gather(*(part.stop() for part in group))
        with suppress(asyncio.CancelledError):
            await asyncio.gather(*tasks)


async def come_up(ending: asyncio.Event, up: Callable[[], bool], what: str) -> None:
    """Wait until this part is up, or until we are told to end."""
    try:
        await asyncio.to_thread(
            local_servers.wait_for, lambda: ending.is_set() or up(), what, START_S
        )
    except TimeoutError as late:
        raise SystemExit(str(late)) from None


def is_ready(port: int) -> bool:
    """Whether visitors are served there. A worker listens seconds before it answers."""
    with suppress(OSError), closing(HTTPConnection(listening.HOST, port, START_S)) as server:
        server.request("GET", "/readyz")
        return server.getresponse().status == HTTPStatus.OK
    return False


def addresses(ports: list[int]) -> str:
    """The text with the addresses to open."""
    front, *behind = (f"http://{listening.HOST}:{port}/" for port in ports)
    each = [f"worker{place}: {url}readyz" for place, url in enumerate(behind, 1)]
    return "\n".join([f"Parley: {front}  (Ctrl+C stops all of it)", *each])


def begin(group: list[Part]) -> list[asyncio.Task[None]]:
    """Start these parts, each in a task of its own."""
    return [asyncio.create_task(part.keep()) for part in group]


def main() -> None:
    parser = argparse.ArgumentParser(
        prog="./dev cluster",
        description="Runs nginx, two web workers, a lab worker, PostgreSQL and Redis on 127.0.0.1.",
        formatter_class=argparse.ArgumentDefaultsHelpFormatter,
    )
    parser.add_argument(
        "port", nargs="?", type=int, default=listening.FIRST, help="the first port to try"
    )
    parser.add_argument(
        "--folder", type=Path, default=ROOT / "var" / "cluster", help="for the database"
    )
    asked = parser.parse_args()
    ports = free_ports(asked.port, 3)
    sockets = local_servers.short_folder()
    try:
        prepare(asked.folder, sockets)
        asyncio.run(run(cluster(asked.folder, sockets, ports), sockets, ports))
    finally:
        shutil.rmtree(sockets, ignore_errors=True)


if __name__ == "__main__":
    main()
