"""Parley's wheel with all its pinned packages, in Python for Windows, under Wine."""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from subprocess import DEVNULL, PIPE, STDOUT, Popen
from threading import Thread
from uuid import uuid4

from scripts.local_servers import MissingProgram, program, wait_for
from tests.support.installed import environment, run
from tests.support.serving import COMPLAINT, ROOT

PYTHON = ROOT / "var/windows-python/python.exe"  # from ./dev soak --long
CONSOLE = Path(__file__).with_name("console.py")
USER = "Jörg Müller"
CODE_PAGE = "cp1252"
START_S, STOP_S, COMMAND_S = 300, 15, 1_800
MISSING_LIBRARY = "EXPORTS\nProcessPrng = advapi32.SystemFunction036\n"
"""Packages in Rust take random bytes from bcryptprimitives.dll, which Wine 8 lacks."""


class Command:
    """A program in a console of its own. Its output goes to a pipe."""

    def __init__(self, words: list[str | Path], folder: Path, variables: dict[str, str]) -> None:
        self.output, self.mark = "", uuid4().hex
        self.console = Popen(
            [program("wine"), PYTHON, CONSOLE, *words],
            cwd=folder,
            env=variables | {"TEST_COMMAND": self.mark},
            stdin=PIPE,
            stdout=PIPE,
            stderr=STDOUT,
            encoding=CODE_PAGE,
            errors="replace",
        )
        self.reader = Thread(target=self._read, daemon=True)
        self.reader.start()

    def _read(self) -> None:
        with self.console.stdout as lines:
            for line in lines:
                self.output += line

    def printed(self, pattern: str) -> str:
        """Waits for a text that matches."""
        with suppress(TimeoutError):
            is_over = lambda: re.search(pattern, self.output) or not self.reader.is_alive()
            wait_for(is_over, pattern, START_S)
        found = re.search(pattern, self.output)
        assert found, self.output
        return found[0]

    @property
    def url(self) -> str:
        return self.printed(r"http://127\.0\.0\.1:\d+/")

    def processes(self) -> str:
        """The command lines of all that it has started. To Linux, they are not its children."""
        found = []
        for folder in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                words = (folder / "cmdline").read_bytes()
                if self.mark.encode() in (folder / "environ").read_bytes():
                    found.append(os.fsdecode(words).replace("\0", " "))
        return "\n".join(found)

    def stop(self, how: str) -> int:
        """By "Ctrl+C" or "kill"."""
        print(how, file=self.console.stdin, flush=True)
        return self.wait(STOP_S)

    def wait(self, seconds: float) -> int:
        """The exit status. No process may be left."""
        with suppress(subprocess.TimeoutExpired, TimeoutError):
            self.console.wait(seconds)
            wait_for(lambda: not self.processes(), "the end", STOP_S)
        assert not self.processes(), f"{self.processes()}\n{self.output}"
        self.reader.join(STOP_S)
        return self.console.returncode


class Windows:
    """A Wine prefix. The paths of the installation and of its data have a space and umlauts."""

    def __init__(self, prefix: Path) -> None:
        if not PYTHON.exists():
            raise MissingProgram("Python for Windows")
        self.prefix, self.home = prefix, prefix / "drive_c/users" / USER
        self.variables = {
            name: value for name, value in environment().items() if not name.startswith("PIP_")
        } | {
            "LC_ALL": "C.UTF-8",
            "USER": USER,
            "WINEPREFIX": str(prefix),
            "WINEPATH": rf"C:\users\{USER}\venv\Scripts",
            "WINEDEBUG": "-all",
            "WINEDLLOVERRIDES": "mscoree=;mshtml=;winemenubuilder.exe=",
        }

    def _control(self, name: str, *words: str) -> None:
        """Without pipes, which Wine's services would keep open."""
        streams = dict.fromkeys(("stdin", "stdout", "stderr"), DEVNULL)
        command = [program(name), *words]
        subprocess.run(command, env=self.variables, check=True, timeout=START_S, **streams)

    @contextmanager
    def booted(self) -> Iterator[None]:
        self._control("wineserver", "--persistent")
        try:
            self._control("wine", "winecfg", "-v", "win10")
            system = self.prefix / "drive_c/windows/system32"
            (system / "exports.def").write_text(MISSING_LIBRARY, "ascii")
            link = (program("x86_64-w64-mingw32-ld"), "--shared", "--entry=0", "exports.def")
            run(*link, "-o", "bcryptprimitives.dll", cwd=system)
            yield
        finally:
            self._control("wineserver", "--kill")

    def install(self, wheel: Path) -> None:
        """Linux downloads the pinned packages. Windows' pip checks that the wheel needs no more."""
        self.run(PYTHON, "-m", "venv", "venv")
        run(
            *(sys.executable, "-m", "uv", "pip", "install", "--target=venv/Lib/site-packages"),
            *("--python-platform=windows", "--python-version=3.14", "--only-binary=:all:"),
            *("--require-hashes", "-r", ROOT / "requirements.txt"),
            cwd=self.home,
        )
        self.run("pip", "install", "--quiet", "--no-index", "--no-compile", wheel)

    @contextmanager
    def started(self, *words: str | Path) -> Iterator[Command]:
        """A path among the words is one of Linux."""
        words = [f"Z:{one}" if isinstance(one, Path) else one for one in words]
        command = Command(words, self.home, self.variables)
        try:
            yield command
        finally:
            command.console.stdin.close()
            command.wait(STOP_S)
            print(command.output)

    def run(self, *words: str | Path, status: int = 0) -> str:
        """What the command prints."""
        with self.started(*words) as command:
            assert command.wait(COMMAND_S) == status, command.output
        return command.output

    @contextmanager
    def serving(self, *words: str) -> Iterator[Command]:
        """`parley serve`, which must log no complaint."""
        with self.started("parley", "serve", "--no-browser", "--port=23000", *words) as server:
            yield server
        assert not COMPLAINT.search(server.output), server.output
