"""A real Daphne for the tests that look at Parley from outside: sockets and browsers.

A plain subprocess on a socket bound here: no port race, no polling until it is up (the kernel
queues the first connection), and nothing shared with the test's own event loop.
"""

import fcntl
import os
import re
import shutil
import subprocess
import sys
import urllib.request
from collections.abc import Callable
from functools import cache
from pathlib import Path
from socket import socket

from playground.infrastructure.transport.listening import listen_at

ROOT = Path(__file__).resolve().parents[2]
COMPLAINT = re.compile(r"Traceback|\b(ERROR|CRITICAL|WARNING)\b|Exception|Error:")
ADVICE = re.compile(r".*parley\.advice.*\n")  # due whenever a test names a foreign host or origin
SERVER = "playground.server"
START_S = 120  # until the first answer; a start needs 7 s of a core, which a busy machine shares


def once(path: Path, make: Callable[[Path], object]) -> Path:
    """What takes seconds to make and is never changed: by whoever is the first of several
    processes to ask for it, while the others wait."""
    with path.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not path.exists():
            make(half := path.with_suffix(".half"))
            half.rename(path)
    return path


def output_of_module(script: str) -> str:
    """What this JavaScript prints."""
    options = {"input": script, "stdout": subprocess.PIPE, "encoding": "utf-8"}
    return str(subprocess.run(["node", "--input-type=module"], check=True, **options).stdout)


def run_bundler(option: str) -> str:
    arguments = ["scripts/bundle.js", option]
    done = subprocess.run(
        ["node", *arguments], check=False, cwd=ROOT, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stderr
    return str(done.stdout)


@cache
def require_current_bundles() -> None:
    """A server sends static/bundles/, so with stale bundles a test would not see a change.

    `./dev` installs the bundler. After a mere `pip install`, tests take the bundles as they are.
    """
    if (ROOT / "node_modules/esbuild").exists():
        run_bundler("--check")


def static_root(folder: Path, root: Path = ROOT) -> Path:
    """Collect the static files of the checkout `root` into `folder`."""
    if root == ROOT:
        require_current_bundles()
    subprocess.run(
        [sys.executable, "manage.py", "collectstatic", "--noinput", "-v", "0"],
        cwd=root,
        env=environment(folder),
        check=True,
    )
    return folder


def environment(statics: Path, **more: str) -> dict[str, str]:
    bare = {k: v for k, v in os.environ.items() if k not in ("DATABASE_URL", "REDIS_URL")}
    return {
        **bare,
        "PARLEY_DEBUG": "0",
        "PARLEY_SECRET_KEY": "only-for-the-tests",
        "PARLEY_STATIC_ROOT": str(statics),
        **more,
    }


def migrate(statics: Path, root: Path = ROOT, **more: str) -> None:
    """Prepare the database that the environment names. `root`: a checkout of Parley.

    Django's checks would import the whole server."""
    subprocess.run(
        [sys.executable, "manage.py", "migrate", "--noinput", "--skip-checks", "-v", "0"],
        cwd=root,
        env=environment(statics, **more),
        check=True,
    )


def copy_blank_database(statics: Path, path: Path) -> None:
    """Write a SQLite file that is ready for rooms. The original stays beside the static files."""

    def create(blank: Path) -> None:
        migrate(statics, DATABASE_URL=f"sqlite:///{blank}")

    shutil.copy(once(statics.with_name("blank.sqlite3"), create), path)


class Site:
    """One server process of the checkout `root`; `kill` and `start` again keep the address."""

    launcher: tuple[str, ...] = ()  # a command that runs the server's command
    module = ""  # that is run instead of SERVER

    def __init__(self, statics: Path, log: Path, root: Path = ROOT, **more: str) -> None:
        self.statics, self.log, self.root = statics, log, root
        self.more = {"DATABASE_URL": f"sqlite:///{log.with_suffix('.sqlite3')}", **more}
        if "DATABASE_URL" not in more:
            copy_blank_database(statics, log.with_suffix(".sqlite3"))
        self.port = 0
        self.read = 0  # bytes of the log that earlier tests have answered for
        self.start()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}/"

    @property
    def socket_url(self) -> str:
        return f"ws://127.0.0.1:{self.port}/ws/"

    @property
    def pid(self) -> int:
        return self.process.pid

    def start(self) -> None:
        variables = environment(self.statics, **self.more)
        with listen_at("127.0.0.1", self.port) as listener:
            self.port = listener.getsockname()[1]
            self.process = self.new_process(self.module or SERVER, listener, variables)
        with urllib.request.urlopen(self.url + "healthz", timeout=START_S) as answer:
            assert answer.status == 200

    def new_process(
        self, module: str, listener: socket, variables: dict[str, str]
    ) -> subprocess.Popen[bytes]:
        with self.log.open("ab") as log:
            return subprocess.Popen(
                [*self.launcher, sys.executable, "-m", module, "--fd", str(listener.fileno())],
                cwd=self.root,
                env=variables,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                pass_fds=[listener.fileno()],
            )

    def kill(self) -> None:
        """As `kill -9` does: no goodbye to anybody."""
        self.process.kill()
        self.process.wait()

    def stop(self) -> None:
        self.process.terminate()
        try:
            self.process.wait(10)
        except subprocess.TimeoutExpired:
            self.kill()

    def forget(self) -> None:
        self.read = self.log.stat().st_size

    def complaints(self) -> str:
        """What the server has logged since `forget`, if a line of it is a complaint."""
        with self.log.open("rb") as log:
            log.seek(self.read)
            text = log.read().decode(errors="replace")
        text = ADVICE.sub("", text)
        return text if COMPLAINT.search(text) else ""


class SharedSite(Site):
    """A server for many tests, none of which may fail for the rooms that earlier ones opened."""

    module = "tests.support.shared_server"
