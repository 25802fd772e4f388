"""Installs Parley outside the checkout, as its users do.

By default nothing is downloaded. The fresh environment gets links to those packages of this one
that Parley asks for, with all that they need, and to no others. So a dependency that is not
declared is missing there, too.
"""

import os
import re
import shutil
import subprocess
import sys
import tomllib
import venv
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from importlib.metadata import distribution
from pathlib import Path
from sysconfig import get_path
from tempfile import mkdtemp
from urllib.request import urlopen

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from scripts.local_servers import wait_for
from tests.support.serving import COMPLAINT, ROOT, once, require_current_bundles

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
START_S = 60
COMMAND_S = 600  # enough for pip to download every dependency


def build(folder: Path, target: str = "wheel") -> None:
    """Build the wheel or the sdist into the folder."""
    require_current_bundles()
    run(sys.executable, "-m", "hatchling", "build", "-t", target, "-d", folder, cwd=ROOT)


def wheel(builds: Path) -> Path:
    """The wheel, which is built once for all tests."""
    return next(once(builds / "dist", build).glob("*.whl"))


def wheel_environment(builds: Path) -> Path:
    """A virtual environment in which the wheel is installed once for all tests."""

    def install(link: Path) -> None:  # an environment cannot be renamed, but a link to it can
        folder = Path(mkdtemp(dir=builds))
        link.symlink_to(Installation(folder, wheel(builds), PROJECT["dependencies"]).folder)

    return once(builds / "environment", install).resolve()


def run(*words: str | Path, cwd: Path, **env: str) -> str:
    """What the command prints. Fails with all that it said if its status is not 0."""
    done = subprocess.run(
        words,
        cwd=cwd,
        env=environment(**env),
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
        timeout=COMMAND_S,
    )
    assert done.returncode == 0, f"{done.stdout}\n{done.stderr}"
    return done.stdout


def environment(**more: str) -> dict[str, str]:
    """Nothing in it leads to this checkout or sets Parley up."""
    ours = re.compile(r"PARLEY_|PYTHON|DJANGO_|DATABASE_URL|REDIS_URL|XDG_|DISPLAY|WAYLAND|BROWSER")
    return {k: v for k, v in os.environ.items() if not ours.match(k)} | more


def link_packages(wanted: Iterable[str], folder: Path) -> None:
    """Link to the installed packages that fulfil these requirements, and to what they need."""
    ahead, seen = [Requirement(one) for one in wanted], set()
    while ahead:
        one = ahead.pop()
        extras = {"", *one.extras}
        key = (canonicalize_name(one.name), *sorted(extras))
        if key in seen or not (one.marker is None or one.marker.evaluate({"extra": ""})):
            continue
        seen.add(key)
        found = distribution(one.name)
        for top in {file.parts[0] for file in found.files or ()} - {"..", "__pycache__"}:
            if not (folder / top).exists():
                (folder / top).symlink_to(found.locate_file(top))
        for text in found.requires or ():
            needed = Requirement(text)
            marker, needed.marker = needed.marker, None
            if marker is None or any(marker.evaluate({"extra": extra}) for extra in extras):
                ahead.append(needed)


class InstalledParley:
    """A virtual environment with Parley in it, and the home folder of its user."""

    def __init__(self, folder: Path, home: Path) -> None:
        self.folder, self.home = folder, home
        places = {"base": str(folder), "platbase": str(folder)}
        self.packages = Path(get_path("purelib", "venv", places))

    def parley(self, *words: str | Path) -> str:
        """What the command `parley` prints."""
        return self.program("parley", *words)

    def program(self, name: str, *words: str | Path) -> str:
        """What a program of the environment prints. It finds no Node, nor any other program."""
        programs = self.folder / "bin"
        places = {"HOME": str(self.home), "PATH": str(programs)}
        return run(programs / name, *words, cwd=self.home, **places)

    def reuse_compressed_files(self, statics: Path) -> None:
        """Spares the first start most of its time. These files are named after their content, and
        are served only beside an original, which Parley must still collect itself."""
        for file in (*statics.glob("bundles/*.br"), *statics.glob("vendor/pyodide/*.gz")):
            copy = self.home / ".local/share/parley/static" / file.relative_to(statics)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, copy)

    @contextmanager
    def serving(self) -> Iterator[str]:
        """The address of its server, which must log no complaint."""
        log = self.home / "log"
        no_node = str(self.folder / "bin")
        with log.open("w") as out:
            server = subprocess.Popen(
                [self.folder / "bin" / "parley", "serve", "--port", "22000", "--no-browser"],
                cwd=self.home,
                env=environment(HOME=str(self.home), PYTHONUNBUFFERED="1", PATH=no_node),
                stdin=subprocess.DEVNULL,
                stdout=out,
                stderr=out,
            )
        try:
            wait_for(
                lambda: server.poll() is not None or "Parley: " in log.read_text("utf-8"),
                "parley",
                START_S,
            )
            found = re.search(
                r"^Parley: (http://127\.0\.0\.1:\d+/) ", log.read_text("utf-8"), re.MULTILINE
            )
            assert found, log.read_text("utf-8")
            urlopen(f"{found[1]}healthz", timeout=START_S).close()  # it listens before it answers
            yield found[1]
        finally:
            server.terminate()
            server.wait(20)
        assert not COMPLAINT.search(log.read_text("utf-8")), log.read_text("utf-8")


class Installation(InstalledParley):
    """In a new environment, for a new user."""

    def __init__(
        self, folder: Path, source: Path | str, needs: Iterable[str], *, download: bool = False
    ) -> None:
        """Install from `source`, a file or an address that pip takes. With `download`, pip gets
        the requirements `needs` from its index."""
        super().__init__(folder / "environment", folder / "home")
        self.home.mkdir(parents=True)
        venv.create(self.folder, with_pip=False, symlinks=True)
        pip = [sys.executable, "-m", "pip", "--python", str(self.folder / "bin" / "python")]
        if download:
            run(*pip, "install", "--no-compile", "--quiet", source, *needs, cwd=folder)
            return
        link_packages(needs, self.packages)
        tools = folder / "build"  # for a source that must be built, and for that alone
        tools.mkdir()
        link_packages(["hatchling"], tools)
        how = ["--no-index", "--no-build-isolation", "--no-compile", "--quiet"]
        # Without --no-deps: pip looks whether all that the metadata ask for is there.
        run(*pip, "install", *how, source, cwd=folder, PYTHONPATH=str(tools))
        shutil.rmtree(tools)
