"""Commands that start Redis, PostgreSQL and nginx with all their files in one folder.

They use nothing of the machine's own services: no port, no configuration, no data. The tests and
`./dev cluster` use the same commands.
"""

import os
import pwd
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from string import Template
from urllib.parse import quote

NGINX = Path(__file__).resolve().parent.parent / "deploy" / "nginx.conf.template"
OWNER = "postgres"  # who PostgreSQL runs as where we are root, which it refuses
QUIET = ["--loglevel", "warning"]
START_S = 20


class MissingProgram(Exception):
    """Something that the system's package manager must install."""

    def __init__(self, name: str) -> None:
        super().__init__(f"{name} is not installed")
        self.name = name


def program(name: str) -> str:
    """The path of a program, also where Debian keeps it outside PATH. Raises MissingProgram."""
    hidden = sorted(map(str, Path("/usr/lib/postgresql").glob(f"*/bin/{name}")))
    path = shutil.which(name, path=f"{os.environ.get('PATH', os.defpath)}:/usr/sbin")
    found = path or (hidden[-1] if hidden else "")
    if not found:
        raise MissingProgram(name)
    return found


def short_folder() -> Path:
    """A temporary folder that other users may enter, with a path short enough for a socket file."""
    folder = Path(tempfile.mkdtemp(prefix="pp"))
    folder.chmod(0o755)
    return folder


def redis(folder: Path) -> list[str]:
    """A Redis at `folder/r.sock` that stores nothing on disk."""
    place = ["--port", "0", "--unixsocket", f"{folder}/r.sock", "--dir", str(folder)]
    return [program("redis-server"), *place, "--save", "", "--unixsocketperm", "700", *QUIET]


def initdb(data: Path) -> list[str]:
    """Creates the data folder of a PostgreSQL, once."""
    return [program("initdb"), "-D", str(data), "-A", "trust", "-U", OWNER, "--no-sync"]


def postgres(folder: Path, data: Path) -> list[str]:
    """A PostgreSQL whose socket file in `folder` only its owner may use."""
    place = ["-k", str(folder), "-c", "listen_addresses=", "-c", "unix_socket_permissions=0700"]
    return [program("postgres"), "-D", str(data), *place]


def postgres_url(folder: Path, name: str = OWNER) -> str:
    """DATABASE_URL of one of its databases."""
    return f"postgres://{OWNER}@/{name}?host={quote(str(folder))}"


def give(*folders: Path) -> None:
    """Make the user who runs PostgreSQL the owner of these folders."""
    if os.geteuid() == 0:
        owner = pwd.getpwnam(OWNER)
        for folder in folders:
            os.chown(folder, owner.pw_uid, owner.pw_gid)


def as_owner(command: list[str]) -> list[str]:
    """The command, run as the user who may run PostgreSQL."""
    return ["runuser", "-u", OWNER, "--", *command] if os.geteuid() == 0 else command


def run_as_owner(command: list[str], out: Path) -> None:
    """Run a command to its end. Raises SystemExit with its output if it fails."""
    with out.open("w") as told:
        done = subprocess.run(
            as_owner(command),
            stdout=told,
            stderr=told,
            stdin=subprocess.DEVNULL,
            cwd="/",
            check=False,
        )
    said = out.read_text("utf-8")
    out.unlink()
    if done.returncode:
        raise SystemExit(f"{command[0]}: {said}")


def nginx(folder: Path, listen: str, workers: list[str]) -> list[str]:
    """The proxy in front of two workers; its configuration is written to `folder/nginx.conf`."""
    names = {"FOLDER": str(folder), "LISTEN": listen, "OUTER": "192.0.2.1", "SCHEME": "http"}
    names |= {f"WORKER_{place}": worker for place, worker in enumerate(workers, 1)}
    conf = folder / "nginx.conf"
    conf.write_text(Template(NGINX.read_text("utf-8")).safe_substitute(names), "utf-8")
    more = "daemon off;" + (" user root;" if os.geteuid() == 0 else "")
    return [program("nginx"), "-p", str(folder), "-e", "stderr", "-c", str(conf), "-g", more]


def wait_for(condition: Callable[[], bool], what: str, seconds: float = START_S) -> None:
    """Wait until the condition holds. Raises TimeoutError."""
    ends = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > ends:
            raise TimeoutError(f"{what} did not come up")
        time.sleep(0.02)
