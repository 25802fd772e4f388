"""A folder that `parley publish` wrote, and a plain file server for it."""

import gzip
import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Thread

from playground.features.web_page.recorded_runs import recording_key
from protocols import parse
from protocols.exams.diagram import OwnDiagram
from tests.support.installed import InstalledParley, wheel_environment
from tests.support.serving import ROOT

SUB_PATH = "/course/parley/"
PUBLISHED_SAMPLE = ("raft", "paxos", "two-phase-commit", "byzantine-generals")
"""all that the tests open in the published folder"""
OWN_FILES = Path(__file__).parent / "published_files"
"""a teacher's protocol and lessons, which the tests' folder also has"""


def publish_command(*, whole: bool) -> list[str]:
    """Python's arguments. Unless `whole`, only the sample and the drawn diagram get a stage."""
    if whole:
        return ["-m", "playground", "publish"]
    script = Path(__file__).with_name("publish_some.py")
    return ["-P", str(script), ",".join((*PUBLISHED_SAMPLE, OwnDiagram.slug())), "publish"]


def run_publish(
    *arguments: str | Path, cwd: Path = ROOT, whole: bool = True
) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, *publish_command(whole=whole), *map(str, arguments)]
    env = os.environ | {"PYTHONPATH": str(cwd)}
    return subprocess.run(command, cwd=cwd, env=env, capture_output=True, text=True, check=False)


def copy_of_parley(root: Path) -> Path:
    """A checkout in which `run_publish` works, and whose files may be changed."""
    for name in ("docs", "playground", "protocols", "static", "templates"):
        shutil.copytree(ROOT / name, root / name)
    shutil.copy(ROOT / "LICENSE", root)
    return root


def publish_for_tests(folder: Path, builds: Path, *, whole: bool) -> None:
    """By an installed Parley: from a wheel, outside the checkout and without Node."""
    with TemporaryDirectory() as home:
        installed = InstalledParley(wheel_environment(builds), Path(home))
        own = (*sorted(OWN_FILES.glob("*.md")), *OWN_FILES.glob("*.py"))
        installed.program("python", *publish_command(whole=whole), folder, *own)
        assert not any(installed.home.iterdir()), "publish wrote outside its folder"


def stage_pages(slugs: Iterable[str]) -> set[str]:
    """The paths of the stages, embeds and editors of these protocols."""
    return {f"{page}/index.html" for one in slugs for page in (one, f"embed/{one}", f"{one}/edit")}


def page_data(page: bytes) -> dict:
    """What a page of the folder knows about its recordings; empty if it has none."""
    found = re.search(rb'<script id="published"[^>]*>(.*?)</script>', page)
    return json.loads(found[1]) if found else {}


def recorded_frames(folder: Path, slug: str, texts: Iterable[str]) -> Iterator[dict]:
    """Each of these runs as one frame of the wire, from the recordings of the protocol's stage."""
    paths = page_data((folder / slug / "index.html").read_bytes())["recordings"]
    for scenario in map(parse, texts):
        packed = (folder / paths[recording_key(scenario)][1:]).read_bytes()
        recording = json.loads(gzip.decompress(packed))
        end = next(one for one in recording["ends"] if one["until"] in (0, scenario.until))
        whole = {"revision": 1, "keep": 0, "done": True, "header": recording["header"]}
        yield end | whole | {"events": recording["events"][: end["count"]]}


class Handler(SimpleHTTPRequestHandler):
    server: FileServer

    def translate_path(self, path: str) -> str:
        self.directory = str(self.server.folder)
        prefix = self.server.sub_path
        return super().translate_path(path.removeprefix(prefix)) if path.startswith(prefix) else ""

    def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
        self.server.asked.append(self.path)
        if int(code) >= 400:
            self.server.missing.append(f"{code} {self.command} {self.path}")

    def log_message(self, *_: object) -> None:
        pass


class FileServer(ThreadingHTTPServer):
    """As `python -m http.server`, under a sub-path. `asked` has every path that was requested,
    and `missing` each request that failed."""

    request_queue_size = 128

    def __init__(self, folder: Path, sub_path: str = SUB_PATH, handler: type = Handler) -> None:
        super().__init__(("127.0.0.1", 0), handler)
        self.folder, self.sub_path = folder, sub_path
        self.asked: list[str] = []
        self.missing: list[str] = []
        Thread(target=self.serve_forever, daemon=True).start()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server_port}{self.sub_path}"

    def handle_error(self, *arguments) -> None:
        if not isinstance(sys.exception(), ConnectionError):  # a page was closed while it loaded
            super().handle_error(*arguments)

    def stop(self) -> None:
        self.shutdown()
        self.server_close()
